#include "providers/talos/adopt/save_cluster.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "engine/adopt/adoption.h"
#include "providers/store/credentials.h"
#include "providers/store/talosconfig.h"
#include "providers/support/files/private_file.h"
#include "providers/support/files/private_work_folder.h"
#include "providers/talos/parse/parse_machine_config.h"
#include "providers/talos/tool/talosctl.h"
#include "specs/load/load.h"

namespace tbx {

namespace {

namespace fs = std::filesystem;

/// Asks a machine directly, with the machine as its own endpoint.
Result<std::string> ask_machine(Talosctl& talosctl, const std::string& address, std::vector<std::string> arguments,
                                const std::stop_token& stop, double deadline_seconds = talos_look_seconds) {
  ToolCall call = talosctl.authenticated({address, {address}}, std::move(arguments));
  call.deadline_seconds = deadline_seconds;
  auto answer = talosctl.ask(call, stop);
  return answer ? Result<std::string>(*std::move(answer)) : tl::unexpected(answer.error().error);
}

/// Holds the state of saving one cluster.
class Saving {
 public:
  Saving(Tools& tools, const fs::path& talosconfig, const fs::path& folder, const FoundCluster& cluster,
         const std::stop_token& stop)
      : tools_(tools),
        talosconfig_(talosconfig),
        talosctl_(tools, talosconfig),
        folder_(folder),
        cluster_(cluster),
        stop_(stop) {
    for (const FoundNode& node : cluster.nodes) {
      if (node.role == Role::control_plane) control_planes_.push_back(node.address);
    }
  }

  Status run() {
    if (Status free = folder_is_free(); !free) return free;
    for (const FoundNode& node : cluster_.nodes) {
      if (Status saved = save_config(node); !saved) return saved;
    }
    return save_etcd()
        .and_then([&] { return save_secrets(); })
        .and_then([&] { return save_talosconfig(); })
        .and_then([&] { return save_kubeconfig(); });
  }

 private:
  Result<std::string> ask(Talosctl& talosctl, const std::string& address, std::vector<std::string> arguments,
                          double deadline_seconds = talos_look_seconds) {
    return ask_machine(talosctl, address, std::move(arguments), stop_, deadline_seconds);
  }

  Status folder_is_free() const {
    const fs::path path = credential_paths(folder_).secrets;
    std::error_code error;
    if (!fs::exists(path, error)) return {};
    const auto there = read_secrets(folder_);
    if (there && cluster_id_from(there->id) == cluster_.id) return {};
    return failure(ErrorKind::rejected, fmt::format("{} has the secrets of another cluster: move this file away, then "
                                                    "run tbx adopt again",
                                                    text_from_path(path)));
  }

  /// The file is named after the node, because a VM's name may have characters that file names can't have.
  fs::path config_of(const FoundNode& node) const {
    const auto place = static_cast<std::size_t>(&node - cluster_.nodes.data());
    return credential_paths(folder_).before_adoption / (names_by_tbx(cluster_)[place] + ".yaml");
  }

  Status save_config(const FoundNode& node) {
    const auto output = ask(talosctl_, node.address, {"get", "machineconfig", "v1alpha1", "-o", "json"});
    if (!output) return tl::unexpected(output.error());
    return machine_config_text(*output, node.machine.name).and_then([&](const std::string& config) {
      return write_private_file(config_of(node), config);
    });
  }

  Status save_etcd() {
    const auto work = PrivateWorkFolder::make(folder_);
    if (!work) return tl::unexpected(work.error());
    const fs::path made = work->path() / "etcd.snapshot";
    const auto taken =
        ask(talosctl_, control_planes_.front(), {"etcd", "snapshot", text_from_path(made)}, etcd_snapshot_seconds);
    if (!taken) return tl::unexpected(taken.error());
    std::error_code error;
    fs::permissions(made, fs::perms::owner_read | fs::perms::owner_write, error);
    if (!error) fs::rename(made, credential_paths(folder_).before_adoption / "etcd.snapshot", error);
    if (!error) return {};
    return failure(ErrorKind::rejected, "the snapshot of etcd can't be saved", error.message());
  }

  /// Extracts the secrets from a control plane's config, since a worker's config lacks some. Source: siderolabs/talos
  /// 1.6 to 1.14, cmd/talosctl/cmd/mgmt/gen/secrets.go.
  Status save_secrets() {
    const auto work = PrivateWorkFolder::make(folder_);
    if (!work) return tl::unexpected(work.error());
    const fs::path made = work->path() / "secrets.yaml";
    const auto rebuilt = talosctl_.ask(
        Talosctl::offline({"gen", "secrets", "--from-controlplane-config",
                           text_from_path(config_of(cluster_.nodes.front())), "-o", text_from_path(made)}),
        stop_);
    if (!rebuilt) return tl::unexpected(rebuilt.error().error);
    return read_private_file(made).and_then([&](const std::string& text) -> Status {
      const auto secrets = read_secrets_text(text, "secrets.yaml");
      if (!secrets) return tl::unexpected(secrets.error());
      if (cluster_id_from(secrets->id) != cluster_.id) {
        return failure(ErrorKind::malformed_answer,
                       "the secrets that talosctl read from the machine config belong to another cluster");
      }
      return write_private_file(credential_paths(folder_).secrets, text);
    });
  }

  /// Keeps the new talosconfig only if the cluster accepts it: after a rotation of Talos' keys, the machine config may
  /// hold outdated ones.
  Status save_talosconfig() {
    std::vector<std::string> endpoints = control_planes_;
    std::ranges::sort(endpoints);
    const auto text = make_talosconfig(tools_, folder_, cluster_.name, endpoints, stop_);
    const auto work = PrivateWorkFolder::make(folder_);
    const auto made = !text  ? tl::unexpected(text.error())
                      : work ? work->write("talosconfig", *text)
                             : tl::unexpected(work.error());
    if (!made) return tl::unexpected(made.error());
    Talosctl ours(tools_, *made);
    const auto opened = ask(ours, control_planes_.front(), {"get", "machinestatus", "-o", "json"});
    if (!opened) {
      return failure(
          opened.error().kind == ErrorKind::cancelled ? ErrorKind::cancelled : ErrorKind::rejected,
          fmt::format("the cluster rejects credentials made from the secrets in the machine config of {}: {}",
                      cluster_.nodes.front().machine.name, opened.error().message));
    }
    return write_private_file(credential_paths(folder_).talosconfig, *text);
  }

  Status save_kubeconfig() {
    return save_foreign_kubeconfig(tools_, talosconfig_, folder_, control_planes_.front(), stop_);
  }

  Tools& tools_;
  const fs::path& talosconfig_;
  Talosctl talosctl_;
  const fs::path& folder_;
  const FoundCluster& cluster_;
  const std::stop_token& stop_;
  std::vector<std::string> control_planes_;  ///< the control planes' addresses; at least one
};

}  // namespace

Status save_foreign_cluster(Tools& tools, const fs::path& talosconfig, const fs::path& folder,
                            const FoundCluster& cluster, const std::stop_token& stop) {
  return Saving(tools, talosconfig, folder, cluster, stop).run();
}

Status save_foreign_kubeconfig(Tools& tools, const fs::path& talosconfig, const fs::path& folder,
                               const std::string& address, const std::stop_token& stop) {
  Talosctl talosctl(tools, talosconfig);
  return ask_machine(talosctl, address, {"kubeconfig", "--merge=false", "--force", "-"}, stop)
      .and_then([&](const std::string& text) { return write_kubeconfig(folder, text, address); });
}

}  // namespace tbx
