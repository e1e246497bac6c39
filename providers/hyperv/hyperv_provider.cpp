#include "providers/hyperv/hyperv_provider.h"

#include <fmt/format.h>

#include "engine/ops/visit_ops.h"
#include "providers/hyperv/perform.h"
#include "providers/store/credentials.h"
#include "specs/base/json_place.h"

namespace tbx {

namespace {

/// Behind what it is taken to mean, what Hyper-V said, which is the first of the detail's lines then.
std::string in_one_line(const Error& error) {
  const std::size_t end = error.detail.find('\n');
  return end == std::string::npos ? error.message : fmt::format("{} ({})", error.message, error.detail.substr(0, end));
}

}  // namespace

void HypervProvider::observe(const ClusterSpec& wanted, const Scope& scope, Observed& found,
                             const std::stop_token& stop) {
  found.credentials = CredentialReader(host_.credentials).observe();
  if (auto recent = looks_.recent(scope)) {
    found.host = *std::move(recent);
    return;
  }
  auto host = looks_.fresh(host_, wanted, found.credentials.cluster_id, found, stop);
  if (!host) {
    found.host = {};
    found.host.reason = in_one_line(host.error());
    return;
  }
  found.host = *std::move(host);
}

Status HypervProvider::apply(const Op& op, const ApplyContext& context, std::stop_token stop) {
  if (stop.stop_requested()) {
    return stopped_before_it_began(op);
  }
  const bool is_download = std::holds_alternative<DownloadImage>(op) || std::holds_alternative<FetchImages>(op);
  const Host& host = is_download ? downloads_ : host_;
  const HostWork work{host, files_, looks_, context, std::move(stop), shutdown_, makers_};
  Status status = visit_ops_of<System::hyperv, Status>(op, [&](const auto& each) { return perform(work, each); });
  if (is_download) looks_.forget();
  return status;
}

Result<std::string> HypervProvider::path_of_image(const ClusterSpec& spec, const std::string& image) {
  return host_.ask("image-place", spec, "", {{"image", image}}, ToolEffect::looks, {})
      .map([](const nlohmann::json& answer) { return text_at(answer, {"path"}); });
}

}  // namespace tbx
