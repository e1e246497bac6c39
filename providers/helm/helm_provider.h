// Helm's releases, over the real helm and kubectl.
#pragma once

#include <filesystem>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "engine/run/provider.h"
#include "providers/helm/tool/chart_images.h"
#include "providers/helm/tool/helm_command.h"
#include "providers/helm/tool/release_record.h"
#include "providers/store/credentials.h"
#include "providers/support/kubectl/kubectl.h"
#include "providers/support/tools/tools.h"

namespace tbx {

class HelmProvider : public Provider {
 public:
  /// `credentials`: the folder `_out/<cluster>` beside the spec; charts in folders are relative to the spec. `charts`:
  /// where those lie that were fetched before.
  HelmProvider(Tools& tools, std::filesystem::path credentials, std::filesystem::path charts = {});

  System system() const override { return System::helm; }
  void observe(const ClusterSpec& wanted, const Scope& scope, Observed& found, const std::stop_token& stop) override;
  Status apply(const Op& op, const ApplyContext& context, std::stop_token stop) override;

  /// The images that pods of the addons which are not installed yet will need on this node, the largest first. Of
  /// several nodes that take pods nobody knows which gets one: then only what runs on each of them.
  std::vector<std::string> images_for(const std::string& node, const ApplyContext& context,
                                      const std::stop_token& stop);

  /// Those that all charts of the file name, each once. The charts are kept.
  Result<std::vector<std::string>> images_of_charts(const ClusterSpec& spec, const std::string& kubernetes_version,
                                                    const std::stop_token& stop);

  /// Where those lie, of the file's charts, that were fetched before.
  std::vector<std::filesystem::path> kept_charts(const ClusterSpec& spec) const;
  /// Empty: none is kept.
  std::filesystem::path kept_chart_of(const AddonSpec& addon) const;

 private:
  const std::vector<ChartImage>& images_to_come(const ApplyContext& context, const std::stop_token& stop);

  std::filesystem::path credentials_;
  Kubectl kubectl_;
  Helm helm_;
  std::mutex mutex_;  ///< of what follows
  std::optional<std::vector<ChartImage>> images_to_come_;
};

}  // namespace tbx
