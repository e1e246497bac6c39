// Hyper-V behind the engine's seam: one request looks at everything, one more for each op.
#pragma once

#include <filesystem>
#include <utility>

#include "engine/run/provider.h"
#include "providers/hyperv/host_looks.h"
#include "providers/hyperv/image_makers.h"
#include "providers/hyperv/shutdown_help.h"
#include "providers/support/powershell/host_files.h"

namespace tbx {

class HypervProvider : public Provider {
 public:
  /// `downloads`: another one, since a boot image may keep it for minutes, and looks and ops are not to wait for that.
  /// `credentials`: the folder `_out/<cluster>` beside the spec. `where`: another one where Talos is simulated.
  HypervProvider(PowerShell& powershell, PowerShell& downloads, HostFiles& files,
                 const std::filesystem::path& credentials, WhereTalosAnswers where = where_talos_answers,
                 ShutdownHelp shutdown = {}, ImageMakers makers = {})
      : host_{powershell, credentials},
        downloads_{downloads, credentials},
        files_(files),
        looks_(std::move(where)),
        shutdown_(std::move(shutdown)),
        makers_(std::move(makers)) {}

  System system() const override { return System::hyperv; }
  /// All of the host, whatever the scope: it costs one request for one VM as for a hundred. None where a recent look
  /// serves.
  void observe(const ClusterSpec& wanted, const Scope& scope, Observed& found, const std::stop_token& stop) override;
  Status apply(const Op& op, const ApplyContext& context, std::stop_token stop) override;
  /// The host's path of an image of HostState::images, whether the file exists or not.
  Result<std::string> path_of_image(const ClusterSpec& spec, const std::string& image);

 private:
  Host host_;
  Host downloads_;
  HostFiles& files_;
  HostLooks looks_;
  ShutdownHelp shutdown_;
  ImageMakers makers_;
};

}  // namespace tbx
