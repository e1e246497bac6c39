#include "providers/sim/systems/sim_credentials.h"

#include <sodium.h>

#include <algorithm>
#include <fstream>

#include <fmt/format.h>

#include "engine/adopt/adoption.h"
#include "providers/store/credentials.h"
#include "providers/support/files/private_file.h"
#include "specs/base/base64.h"
#include "specs/load/load.h"

namespace tbx::sim {

namespace {

constexpr std::string_view comment = "# Of a simulated cluster, made by tbx --sim: it opens no real one.\n";

std::string url_safe(std::string base64) {
  std::ranges::replace(base64, '+', '-');
  std::ranges::replace(base64, '/', '_');
  return base64;
}

std::string random_bytes(std::size_t count) {
  std::string bytes(count, '\0');
  randombytes_buf(bytes.data(), bytes.size());
  return bytes;
}

std::string secret(std::size_t count) { return to_base64(random_bytes(count)); }

/// Like kubeadm's tokens: six letters, a dot, sixteen letters.
std::string token() {
  static constexpr std::string_view letters = "abcdefghijklmnopqrstuvwxyz0123456789";
  std::string text;
  for (int i = 0; i < 22; ++i) {
    text += i == 6 ? "." : "";
    text += letters[randombytes_uniform(static_cast<std::uint32_t>(letters.size()))];
  }
  return text;
}

/// A PEM block, as Talos' files hold it: in base64 once more.
std::string pem(std::string_view kind) {
  return to_base64(fmt::format("-----BEGIN {0}-----\n{1}\n-----END {0}-----\n", kind, secret(48)));
}

std::string pair(std::string_view name, std::string_view key_kind) {
  return fmt::format("    {}:\n        crt: {}\n        key: {}\n", name, pem("CERTIFICATE"), pem(key_kind));
}

bool has_randomness() { return sodium_init() >= 0; }

}  // namespace

bool is_of_simulated_cluster(std::string_view text) {
  return text.starts_with(comment.substr(0, comment.find(':'))) || text.starts_with(snapshot_heading);
}

bool is_of_simulated_cluster(const std::filesystem::path& file) {
  std::string beginning(comment.size(), '\0');
  std::ifstream(file, std::ios::binary).read(beginning.data(), static_cast<std::streamsize>(beginning.size()));
  return is_of_simulated_cluster(std::string_view(beginning));
}

Status write_secrets(const std::filesystem::path& folder, const std::string& talos_id) {
  auto path = credential_paths(folder).secrets;
  std::error_code error;
  if (std::filesystem::exists(path, error)) {
    return read_secrets(folder).and_then([&](const ClusterSecrets& there) -> Status {
      if (talos_id.empty() || there.id == talos_id) return {};
      return failure(ErrorKind::rejected,
                     fmt::format("{} has the secrets of another cluster: move them away", text_from_path(path)));
    });
  }
  if (!has_randomness()) {
    return failure(ErrorKind::rejected, "the operating system could not provide random numbers");
  }
  std::string text(comment);
  text += fmt::format("cluster:\n    id: {}\n    secret: {}\n",
                      talos_id.empty() ? url_safe(to_base64(random_bytes(32))) : talos_id, secret(32));
  text += fmt::format("secrets:\n    bootstraptoken: {}\n    secretboxencryptionsecret: {}\n", token(), secret(32));
  text += fmt::format("trustdinfo:\n    token: {}\ncerts:\n", token());
  text += pair("etcd", "EC PRIVATE KEY") + pair("k8s", "EC PRIVATE KEY") + pair("k8saggregator", "EC PRIVATE KEY");
  text += fmt::format("    k8sserviceaccount:\n        key: {}\n", pem("RSA PRIVATE KEY"));
  text += pair("os", "ED25519 PRIVATE KEY");
  return write_private_file(path, text);
}

Status write_state_before_adoption(const std::filesystem::path& folder, const FoundCluster& cluster) {
  const std::filesystem::path before = credential_paths(folder).before_adoption;
  const std::vector<std::string> names = names_by_tbx(cluster);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::string text = fmt::format("{}machine:\n    type: {}\n", comment,
                                         cluster.nodes[i].role == Role::control_plane ? "controlplane" : "worker");
    if (Status written = write_private_file(before / (names[i] + ".yaml"), text); !written) return written;
  }
  return write_private_file(before / "etcd.snapshot", fmt::format("{}{}\n", snapshot_heading, cluster.name));
}

Status write_talosconfig(const std::filesystem::path& folder, const std::string& cluster,
                         const std::vector<std::string>& endpoints) {
  if (!has_randomness()) {
    return failure(ErrorKind::rejected, "the operating system could not provide random numbers");
  }
  std::string text = fmt::format("{}context: {}\ncontexts:\n    {}:\n        endpoints:", comment, cluster, cluster);
  text += endpoints.empty() ? " []\n" : "\n";
  for (const std::string& endpoint : endpoints) {
    text += fmt::format("            - {}\n", endpoint);
  }
  text += fmt::format("        ca: {}\n        crt: {}\n        key: {}\n", pem("CERTIFICATE"), pem("CERTIFICATE"),
                      pem("ED25519 PRIVATE KEY"));
  return write_private_file(credential_paths(folder).talosconfig, text);
}

Status write_kubeconfig(const std::filesystem::path& folder, const std::string& cluster, const std::string& address) {
  if (!has_randomness()) {
    return failure(ErrorKind::rejected, "the operating system could not provide random numbers");
  }
  // A cluster keeps its certificate authority for life.
  const auto secrets = read_secrets(folder);
  const std::string authority = secrets && !secrets->authority.empty() ? secrets->authority : pem("CERTIFICATE");
  std::string text = fmt::format(
      "{0}apiVersion: v1\nclusters:\n- cluster:\n    certificate-authority-data: {2}\n    server: https://{3}:6443\n"
      "  name: {1}\ncontexts:\n- context:\n    cluster: {1}\n    namespace: default\n    user: admin@{1}\n"
      "  name: admin@{1}\ncurrent-context: admin@{1}\nkind: Config\nusers:\n- name: admin@{1}\n  user:\n"
      "    client-certificate-data: {4}\n    client-key-data: {5}\n",
      comment, cluster, authority, address, pem("CERTIFICATE"), pem("EC PRIVATE KEY"));
  return write_private_file(credential_paths(folder).kubeconfig, text);
}

}  // namespace tbx::sim
