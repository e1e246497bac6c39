#include "providers/hyperv/host.h"

#include <algorithm>

#include <fmt/format.h>

#include "providers/hyperv/host_look.h"
#include "providers/hyperv/host_scripts.h"
#include "providers/hyperv/hyperv_failure.h"
#include "providers/support/tools/call_log.h"
#include "specs/base/json_place.h"
#include "specs/load/load.h"

#ifdef _WIN32
#include <windows.h>
#endif

namespace tbx {

using nlohmann::json;

namespace {

/// A drive that the user mapped, or a share: neither is there for Hyper-V's service.
bool is_out_of_the_services_reach([[maybe_unused]] const std::filesystem::path& folder) {
#ifdef _WIN32
  return GetDriveTypeW(folder.root_path().c_str()) == DRIVE_REMOTE;
#else
  return false;
#endif
}

/// iso/ beside the spec, where the first releases kept boot images; empty: none of them could be used.
std::string former_image_folder(const std::filesystem::path& credentials) {
  const auto folder = (std::filesystem::absolute(credentials) / ".." / ".." / "iso").lexically_normal();
  return is_out_of_the_services_reach(folder) ? std::string() : text_from_path(folder);
}

std::vector<std::string> sorted_texts_at(const json& answer, std::string_view key) {
  std::vector<std::string> texts;
  for (const json& each : at(answer, {key})) texts.push_back(text_at(each, {}));
  std::ranges::sort(texts);
  return texts;
}

}  // namespace

Result<json> Host::ask(std::string_view script, const ClusterSpec& spec, const std::string& cluster_id, json arguments,
                       ToolEffect effect, const std::stop_token& stop, double deadline_seconds) const {
  arguments["root"] = spec.hyperv.path;
  arguments["cluster"] = spec.name;
  arguments["clusterId"] = cluster_id;
  arguments["isoFolder"] = spec.hyperv.iso_path;
  arguments["formerIsoFolder"] = former_image_folder(credentials);
  const LoggedCall logged;
  auto answer = powershell.ask({.script = host_script(script),
                                .arguments = std::move(arguments),
                                .deadline_seconds = deadline_seconds,
                                .effect = effect},
                               stop);
  logged.ended(fmt::format("PowerShell {}", script), answer ? "done" : answer.error().error.message);
  if (answer) return *std::move(answer);
  return tl::unexpected(hyperv_error(answer.error()));
}

Result<HostState> Host::look(const ClusterSpec& spec, const std::string& cluster_id,
                             const std::stop_token& stop) const {
  auto answer = ask("observe", spec, cluster_id, {{"switchName", spec.hyperv.switch_name}}, ToolEffect::looks, stop);
  return answer ? read_host(*answer) : tl::unexpected(answer.error());
}

Result<AdoptLook> Host::look_before_adoption(const std::vector<std::string>& disks, const std::stop_token& stop) const {
  return ask("adopt-look", ClusterSpec(), "", {{"disks", disks}}, ToolEffect::looks, stop).map([](const json& answer) {
    return AdoptLook{sorted_texts_at(answer, "generation1"), sorted_texts_at(answer, "unusedDisks")};
  });
}

}  // namespace tbx
