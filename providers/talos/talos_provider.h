// Talos and etcd, through talosctl.
#pragma once

#include <filesystem>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "engine/run/provider.h"
#include "providers/store/credentials.h"
#include "providers/store/talosconfig.h"
#include "providers/support/tools/tools.h"
#include "providers/talos/images_of_node.h"
#include "providers/talos/tool/client_version.h"
#include "providers/talos/tool/machine_configs.h"
#include "providers/talos/tool/talosctl.h"

namespace tbx {

struct TalosWork;

/// Has another talosctl take the place of the one in use, one of these releases; false: there is none.
using ChangeTalosctl = std::function<bool(const ReleaseRange& fitting)>;

/// Needs the host's facts: machines are found by their marks, and asked at the addresses that the host found.
class TalosProvider : public Provider {
 public:
  /// `folder`: _out/<cluster>, where secrets and credentials lie.
  TalosProvider(Tools& tools, const std::filesystem::path& folder, ChangeTalosctl change_talosctl = {},
                ImagesOfNode images = {});

  System system() const override { return System::talos; }
  /// Looks into `folder`, too: found.credentials.
  void observe(const ClusterSpec& wanted, const Scope& scope, Observed& found, const std::stop_token& stop) override;
  Status apply(const Op& op, const ApplyContext& context, std::stop_token stop) override;
  /// For the host, which stops machines: has Talos on this node shut down. See ask_to_shut_down() in shut_down.h.
  Status shut_down(const std::string& node, const ApplyContext& context, std::stop_token stop);

  /// What whoever agrees to the plan should know of its end: that another talosctl is due half way. Empty: nothing.
  std::string foresee(const Plan& plan);

  /// Of Talos, which the machines ran at the last look, also where talosctl did not fit them.
  std::vector<std::string> running_releases();

 private:
  TalosWork begin(const ApplyContext& context, std::stop_token stop);
  Result<ClientVersion> client(const std::stop_token& stop = {});
  /// Whether another talosctl is in use now, which fits these releases of Talos.
  bool has_changed_talosctl(const std::vector<std::string>& talos_versions);
  CredentialState credentials();
  std::optional<FingerprintKey> fingerprint_key();

  Tools& tools_;
  std::filesystem::path folder_;
  ChangeTalosctl change_talosctl_;
  ImagesOfNode images_;
  Talosctl talosctl_;
  MachineConfigs configs_;
  UsableTalosconfig talosconfig_;
  std::mutex mutex_;  ///< of what follows
  CredentialReader reader_;
  std::optional<ClientVersion> client_;
  std::vector<std::string> running_releases_;
};

}  // namespace tbx
