#include "providers/hyperv/host_lock.h"

#include <random>

#include <fmt/format.h>

#include "specs/base/json_place.h"

namespace tbx {

namespace {

std::string holder_text(const nlohmann::json& answer, const std::string& cluster) {
  return fmt::format("another tbx is working on cluster {1}: {0}, since {2} ({3})", text_at(answer, {"who"}), cluster,
                     text_at(answer, {"since"}), text_at(answer, {"from"}));
}

}  // namespace

HostLock::HostLock(PowerShell& powershell, const ClusterSpec& spec, std::filesystem::path credentials,
                   std::string command, std::int64_t process)
    : host_{powershell, std::move(credentials)}, spec_(spec), command_(std::move(command)), process_(process) {
  std::random_device random;
  token_ = fmt::format("{:08x}{:08x}", random(), random());
}

Result<nlohmann::json> HostLock::ask(Wish wish) const {
  // Asking twice does no harm: the own lock does not change.
  return host_.ask("lock", spec_, "",
                   {{"token", token_},
                    {"from", command_},
                    {"process", process_},
                    {"release", wish == Wish::give_back},
                    {"look", wish == Wish::look}},
                   ToolEffect::looks, {});
}

Status HostLock::acquire(const std::string& cluster) {
  auto answer = ask(Wish::take);
  if (!answer) return tl::unexpected(answer.error());
  if (at(*answer, {"taken"}) == true) return {};
  std::string held = holder_text(*answer, cluster);
  // Where the host can't tell whether the holder still runs, a person has to decide.
  if (at(*answer, {"isKnown"}) == false)
    held += "; if that tbx does not run any more, delete " + text_at(*answer, {"file"});
  return failure(ErrorKind::busy, std::move(held));
}

Status HostLock::release(const std::string&) {
  auto answer = ask(Wish::give_back);
  return answer ? Status() : tl::unexpected(answer.error());
}

Result<std::string> HostLock::holder(const std::string& cluster) {
  const auto answer = ask(Wish::look);
  if (!answer) return tl::unexpected(answer.error());
  return at(*answer, {"isHeld"}) == true ? holder_text(*answer, cluster) : std::string();
}

}  // namespace tbx
