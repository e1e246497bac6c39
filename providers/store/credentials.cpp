#include "providers/store/credentials.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <mutex>
#include <utility>

#include <fmt/format.h>

#include "providers/store/api_server.h"
#include "providers/store/certificate.h"
#include "providers/support/files/private_file.h"
#include "providers/support/files/private_work_folder.h"
#include "specs/base/json_place.h"
#include "specs/base/sha256.h"
#include "specs/load/load.h"
#include "specs/text/document.h"

namespace tbx {

namespace {

namespace fs = std::filesystem;

Result<nlohmann::json> yaml_mapping(const std::string& text, const fs::path& path) {
  ReadDocuments read = read_yaml(make_source(path.string(), text), DocumentCount::one);
  if (read.documents.empty() || !read.documents.front().value.is_object()) {
    return failure(ErrorKind::malformed_answer,
                   fmt::format("{} can't be used: it is not a YAML mapping", path.string()));
  }
  return std::move(read.documents.front().value);
}

Result<nlohmann::json> read_yaml_file(const fs::path& path) {
  return read_private_file(path).and_then([&](const std::string& text) { return yaml_mapping(text, path); });
}

Presence presence_of(const fs::path& path, const Result<nlohmann::json>& read) {
  std::error_code error;
  if (read) {
    return Presence::present;
  }
  return fs::exists(path, error) || error ? Presence::unknown : Presence::absent;
}

std::vector<std::string> endpoints_in(const nlohmann::json& talosconfig) {
  std::vector<std::string> endpoints;
  std::string context = text_at(talosconfig, {"context"});
  if (!talosconfig.contains("contexts") || !talosconfig["contexts"].contains(context)) {
    return endpoints;
  }
  for (const nlohmann::json& endpoint : talosconfig["contexts"][context].value("endpoints", nlohmann::json::array())) {
    if (endpoint.is_string()) {
      endpoints.push_back(endpoint.get<std::string>());
    }
  }
  std::ranges::sort(endpoints);
  return endpoints;
}

/// The client certificate of a talosconfig's own context, as base64 of a PEM block.
std::string client_certificate(const nlohmann::json& talosconfig) {
  std::string context = text_at(talosconfig, {"context"});
  return talosconfig.contains("contexts") && talosconfig["contexts"].contains(context)
             ? text_at(talosconfig["contexts"][context], {"crt"})
             : "";
}

/// Tools stop working when the certificate expires. A short-lived one is renewed in the last third of its life. A
/// certificate that can't be read, as in the simulated world, never expires.
bool expires_soon(const std::string& certificate) {
  constexpr std::chrono::hours most_days_before(24 * 30);
  const auto validity = validity_of_certificate(certificate);
  if (!validity) return false;
  const auto third = (validity->ends - validity->begins) / 3;
  return validity->ends - std::chrono::system_clock::now() <
         std::min<std::chrono::system_clock::duration>(third, most_days_before);
}

Result<ClusterSecrets> secrets_in(const nlohmann::json& document, const fs::path& path) {
  ClusterSecrets secrets{text_at(document, {"cluster", "id"}), text_at(document, {"cluster", "secret"}),
                         text_at(document, {"certs", "k8s", "crt"})};
  // Talos' own key is the last entry: a file that was cut off lacks it, and could never add a node.
  if (!secrets.id.empty() && text_at(document, {"certs", "os", "key"}).empty()) {
    return failure(ErrorKind::malformed_answer,
                   fmt::format("{} is incomplete, its end is missing: restore it from a backup", text_from_path(path)));
  }
  if (secrets.id.empty() || secrets.secret.empty()) {
    return failure(
        ErrorKind::malformed_answer,
        fmt::format("{} is not a secrets bundle of talosctl: cluster.id or cluster.secret is missing", path.string()));
  }
  return secrets;
}

}  // namespace

CredentialPaths credential_paths(const fs::path& folder) {
  return {folder / "secrets.yaml",   folder / "talosconfig",  folder / "kubeconfig",     folder / "snapshots",
          folder / "applied.json",   folder / "watch.json",   folder / "branch",         folder / "merged-into",
          folder / "last-run.jsonl", folder / "history.json", folder / "before-adoption"};
}

std::string cluster_id_from(const std::string& id) { return sha256_hex(id).substr(0, 16); }

Result<ClusterSecrets> read_secrets(const fs::path& folder) {
  const fs::path path = credential_paths(folder).secrets;
  const auto document = read_yaml_file(path);
  return document ? secrets_in(*document, path) : tl::unexpected(document.error());
}

Result<ClusterSecrets> read_secrets_text(const std::string& text, const std::string& name) {
  const fs::path path = path_from_text(name);
  return yaml_mapping(text, path).and_then([&](const nlohmann::json& document) { return secrets_in(document, path); });
}

std::optional<FingerprintKey> read_fingerprint_key(const fs::path& folder) {
  auto secrets = read_secrets(folder);
  if (!secrets) {
    return std::nullopt;
  }
  return fingerprint_key_from(secrets->secret);
}

/// What the files of a folder said. No private key is kept.
struct CredentialFiles {
  using Stamps = CredentialReader::Stamps;

  Stamps stamps = {};
  CredentialState state = {};  ///< without what the time changes: whether certificates expire soon
  std::optional<FingerprintKey> key = {};
  std::string talos_certificate = {};
  std::string kubernetes_certificate = {};
};

namespace {

CredentialFiles::Stamps stamps_of(const CredentialPaths& paths) {
  CredentialFiles::Stamps stamps;
  for (const fs::path& path : {paths.secrets, paths.talosconfig, paths.kubeconfig}) {
    std::error_code error;
    const fs::file_time_type changed = fs::last_write_time(path, error);
    if (!error) stamps[fs::absolute(path, error)] = {changed, fs::file_size(path, error)};
  }
  return stamps;
}

void take_secrets(const fs::path& path, CredentialFiles& files) {
  const auto document = read_yaml_file(path);
  const auto secrets = document ? secrets_in(*document, path) : tl::unexpected(document.error());
  std::error_code error;
  files.state.secrets = secrets                            ? Presence::present
                        : fs::exists(path, error) || error ? Presence::unknown
                                                           : Presence::absent;
  // The ID is read from a damaged file, too: only the ID tells this cluster from another one of the same name.
  const std::string id = document ? text_at(*document, {"cluster", "id"}) : "";
  files.state.cluster_id = id.empty() ? "" : cluster_id_from(id);
  files.key = secrets ? std::optional(fingerprint_key_from(secrets->secret)) : std::nullopt;
}

CredentialFiles read_files(const CredentialPaths& paths, CredentialFiles::Stamps stamps) {
  CredentialFiles files{.stamps = std::move(stamps)};
  CredentialState& state = files.state;
  take_secrets(paths.secrets, files);
  const auto talosconfig = read_yaml_file(paths.talosconfig);
  files.talos_certificate = talosconfig ? client_certificate(*talosconfig) : "";
  // talosctl creates an empty talosconfig where it is told to use one that does not exist.
  const bool is_empty = talosconfig && files.talos_certificate.empty();
  state.talosconfig = is_empty ? Presence::absent : presence_of(paths.talosconfig, talosconfig);
  if (talosconfig) state.talosconfig_endpoints = endpoints_in(*talosconfig);
  const auto kubeconfig = read_yaml_file(paths.kubeconfig);
  state.kubeconfig = presence_of(paths.kubeconfig, kubeconfig);
  if (kubeconfig) {
    state.kubeconfig_server = text_at(first_of(at(*kubeconfig, {"clusters"})), {"cluster", "server"});
    files.kubernetes_certificate = text_at(first_of(at(*kubeconfig, {"users"})), {"user", "client-certificate-data"});
  }
  return files;
}

/// Whatever is written later has another time, also where the file system counts in coarse steps.
bool are_settled(const CredentialFiles::Stamps& stamps) {
  constexpr std::chrono::seconds longest_step{2};
  const auto now = fs::file_time_type::clock::now();
  return std::ranges::all_of(stamps, [&](const auto& stamp) { return now - stamp.second.changed > longest_step; });
}

/// What could not be read may be readable next time, without having changed.
bool is_whole(const CredentialState& state) {
  return state.secrets != Presence::unknown && state.talosconfig != Presence::unknown &&
         state.kubeconfig != Presence::unknown;
}

/// The files that were read last in this process: each provider has readers of its own, and all want the same files.
class LastRead {
 public:
  std::shared_ptr<const CredentialFiles> get(const CredentialPaths& paths, CredentialFiles::Stamps stamps) {
    const std::lock_guard lock(mutex_);
    if (files_ && files_->stamps == stamps) return files_;
    auto files = std::make_shared<const CredentialFiles>(read_files(paths, std::move(stamps)));
    if (is_whole(files->state) && are_settled(files->stamps)) files_ = files;
    return files;
  }

 private:
  std::mutex mutex_;
  std::shared_ptr<const CredentialFiles> files_;
};

}  // namespace

const CredentialState& CredentialReader::observe() {
  refresh();
  return state_;
}

std::optional<FingerprintKey> CredentialReader::fingerprint_key() {
  refresh();
  return key_;
}

void CredentialReader::refresh() {
  static LastRead last_read;
  const CredentialPaths paths = credential_paths(folder_);
  Stamps stamps = stamps_of(paths);
  if (looked_ && stamps == stamps_) return;
  looked_ = true;
  const std::shared_ptr<const CredentialFiles> files = last_read.get(paths, stamps);
  stamps_ = std::move(stamps);
  key_ = files->key;
  state_ = files->state;
  state_.talosconfig_expires_soon = expires_soon(files->talos_certificate);
  state_.kubeconfig_expires_soon = expires_soon(files->kubernetes_certificate);
}

Status write_kubeconfig(const fs::path& folder, std::string_view printed, const std::string& address) {
  constexpr std::string_view key = "server: ";
  std::size_t begin = printed.find(key);
  std::size_t end = std::min(printed.find('\n', begin), printed.size());
  bool is_of_one_cluster = begin != std::string_view::npos && printed.find(key, end) == std::string_view::npos &&
                           printed.find("certificate-authority-data: ") != std::string_view::npos;
  if (!is_of_one_cluster) {
    return failure(ErrorKind::malformed_answer,
                   "tbx can't read talosctl's answer: its kubeconfig does not have exactly one cluster");
  }
  return write_private_file(
      credential_paths(folder).kubeconfig,
      fmt::format("{}{}https://{}:{}{}", printed.substr(0, begin), key, address, api_port, printed.substr(end)));
}

std::vector<fs::path> credential_files(const fs::path& folder) {
  CredentialPaths paths = credential_paths(folder);
  std::vector<fs::path> files;
  std::error_code error;
  for (const fs::path& path : {paths.secrets, paths.talosconfig, paths.kubeconfig}) {
    if (fs::exists(path, error)) {
      files.push_back(path);
    }
  }
  for (const auto& entry : fs::directory_iterator(paths.snapshots, error)) {
    if (entry.path().extension() == ".snapshot") {
      files.push_back(entry.path());
    }
  }
  for (const auto& entry : fs::directory_iterator(credential_paths(folder).before_adoption, error))
    files.push_back(entry.path());
  std::ranges::sort(files);
  return files;
}

Status remove_credentials(const fs::path& folder) {
  std::error_code error;
  for (const fs::path& path : credential_files(folder)) {
    fs::remove(path, error);
    if (error) {
      return failure(ErrorKind::rejected, fmt::format("cannot remove {}", path.string()), error.message());
    }
  }
  PrivateWorkFolder::remove_all(folder);
  const CredentialPaths paths = credential_paths(folder);
  for (const fs::path& path :
       {paths.merged_into, paths.applied, paths.watch, paths.branch, paths.journal, paths.history}) {
    fs::remove_all(path, error);
  }
  // Where the folder above belongs to the user, tbx wrote a .gitignore into this one.
  if (std::distance(fs::directory_iterator(folder, error), {}) == 1) fs::remove(folder / ".gitignore", error);
  // Only empty folders are removed: a file that tbx does not know stays.
  fs::remove(paths.snapshots, error);
  fs::remove(paths.before_adoption, error);
  fs::remove(folder, error);
  return {};
}

}  // namespace tbx
