// What lies in _out/<cluster>: secrets.yaml, talosconfig, kubeconfig, in the formats of talosctl and kubectl.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "engine/facts/observed_access.h"
#include "specs/base/error.h"
#include "specs/secrets/mask.h"

namespace tbx {

struct CredentialPaths {
  std::filesystem::path secrets;
  std::filesystem::path talosconfig;
  std::filesystem::path kubeconfig;
  std::filesystem::path snapshots;  ///< the folder of etcd's snapshots
  std::filesystem::path applied;    ///< the cluster's file as it was applied last, without its secrets
  std::filesystem::path watch;      ///< what `tbx watch` knows so far
  std::filesystem::path branch;     ///< the folder of the commits that `tbx watch --branch` has read
  /// Has a line for each kubeconfig of the user's that `tbx kubeconfig --merge` changed.
  std::filesystem::path merged_into;
  std::filesystem::path journal;          ///< of the last run: see engine/run/run_record.h
  std::filesystem::path history;          ///< what was done in the last days: see engine/run/past_runs.h
  std::filesystem::path before_adoption;  ///< the folder for what `tbx adopt` saves before it takes a cluster over
};

CredentialPaths credential_paths(const std::filesystem::path& folder);

/// The first 16 digits of a hash: what marks and labels say. `id`: cluster.id of secrets.yaml.
std::string cluster_id_from(const std::string& id);

/// What secrets.yaml says, as far as tbx itself needs it.
struct ClusterSecrets {
  std::string id;
  std::string secret;
  std::string authority = {};  ///< base64 of Kubernetes' CA certificate; every kubeconfig of the cluster has it
};

/// `unreachable` when the file is not there, `malformed_answer` when it is no secrets bundle.
Result<ClusterSecrets> read_secrets(const std::filesystem::path& folder);

/// The same of a text that lies in no file. `name`: what a message calls it.
Result<ClusterSecrets> read_secrets_text(const std::string& text, const std::string& name);

/// The key of the fingerprints; empty before there are secrets.
std::optional<FingerprintKey> read_fingerprint_key(const std::filesystem::path& folder);

/// Looks at a folder. Files that did not change are not read again, also if another reader of this process read them.
class CredentialReader {
 public:
  explicit CredentialReader(std::filesystem::path folder) : folder_(std::move(folder)) {}
  /// Valid until the next call.
  const CredentialState& observe();
  std::optional<FingerprintKey> fingerprint_key();
  const std::filesystem::path& folder() const { return folder_; }

 private:
  friend struct CredentialFiles;
  struct Stamp {
    std::filesystem::file_time_type changed;
    std::uintmax_t size = 0;
    bool operator==(const Stamp&) const = default;
  };
  using Stamps = std::map<std::filesystem::path, Stamp>;  ///< of the files that are there, by full path
  void refresh();

  std::filesystem::path folder_;
  Stamps stamps_;
  bool looked_ = false;
  CredentialState state_;
  std::optional<FingerprintKey> key_;
};

/// Keeps a kubeconfig that Talos printed, with the server at `address`: the one that Talos writes is the control
/// plane's endpoint, which need not be reachable from here. malformed_answer when it is none of one cluster.
Status write_kubeconfig(const std::filesystem::path& folder, std::string_view printed, const std::string& address);

/// Deletes the files that tbx puts there and the snapshots, and the folder when nothing else lies in it.
Status remove_credentials(const std::filesystem::path& folder);

/// What remove_credentials would delete, sorted.
std::vector<std::filesystem::path> credential_files(const std::filesystem::path& folder);

}  // namespace tbx
