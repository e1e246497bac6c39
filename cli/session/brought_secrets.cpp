#include "cli/session/brought_secrets.h"

#include <fmt/format.h>

#include <cctype>
#include <nlohmann/json.hpp>

#include "cli/session/folder_as_seen.h"
#include "cli/session/load_spec.h"
#include "cli/terminal/messages.h"
#include "providers/sim/systems/sim_credentials.h"
#include "providers/store/credentials.h"
#include "providers/support/files/private_file.h"
#include "specs/load/load.h"
#include "specs/text/document.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

/// For the cluster home-lab, the variable is TBX_SECRETS_HOME_LAB.
std::string variable_with_secrets_of(const std::string& cluster) {
  std::string name = "TBX_SECRETS_" + cluster;
  for (char& letter : name) {
    const auto code = static_cast<unsigned char>(letter);
    letter = std::isalnum(code) != 0 ? static_cast<char>(std::toupper(code)) : '_';
  }
  return name;
}

/// Whether a key is unencrypted. Certificates and the cluster's ID are no secrets, and SOPS may leave them readable.
bool holds_clear_key(const nlohmann::json& value, const std::string& name) {
  if (value.is_string()) {
    const auto& text = value.get_ref<const std::string&>();
    return name != "crt" && name != "id" && !text.empty() && !text.starts_with("ENC[");
  }
  if (!value.is_object()) return false;
  for (const auto& [key, member] : value.items()) {
    if (key != "sops" && holds_clear_key(member, key)) return true;
  }
  return false;
}

Status must_be_encrypted(const fs::path& file) {
  const auto text = read_private_file(file);
  if (!text) return tl::unexpected(text.error());
  const std::string name = shown_path(file);
  const ReadDocuments read = read_yaml(make_source(name, *text), DocumentCount::one);
  if (read.documents.empty())
    return failure(ErrorKind::rejected, fmt::format("{} is damaged: replace it with a backup copy", name));
  if (!holds_clear_key(read.documents.front().value, "")) return {};
  return failure(
      ErrorKind::rejected,
      fmt::format("{0} contains unencrypted keys of the cluster. Encrypt it before you commit it: sops --encrypt "
                  "--in-place {0}",
                  name));
}

Result<std::string> decrypted(const fs::path& file) {
  auto text = load_options().decrypt(file);
  if (text) return *std::move(text);
  return failure(ErrorKind::unreachable,
                 fmt::format("sops can't decrypt {}, which contains the cluster's secrets: make the key available to "
                             "sops, for example with SOPS_AGE_KEY_FILE",
                             shown_path(file)),
                 text.error());
}

/// Parses the secrets. Errors never quote the text.
Result<ClusterSecrets> read_text(const std::string& text, const std::string& source) {
  if (sim::is_of_simulated_cluster(std::string_view(text))) {
    return failure(
        ErrorKind::rejected,
        fmt::format("{} contains the secrets of a simulated cluster, which don't work for a real one", source));
  }
  auto secrets = read_secrets_text(text, source);
  if (secrets) return secrets;
  return failure(ErrorKind::rejected,
                 fmt::format("{} does not contain a complete secrets.yaml, as talosctl gen secrets writes it", source));
}

/// Warns if the variable and the file differ. tbx uses the file, because the cluster may have been made with it.
void compare(const fs::path& folder, const std::string& variable, const std::string& text, const Streams& streams) {
  const auto own = read_secrets(folder);
  const auto named = read_text(text, variable);
  if (!own || !named || own->id == named->id) return;
  say_warning(streams,
              fmt::format("{0} and {1} contain the secrets of different clusters: tbx uses {1}, and ignores {0}",
                          variable, shown_path(credential_paths(folder).secrets)));
}

Status keep(const std::string& text, const std::string& source, const fs::path& folder, const Streams& streams) {
  if (const auto secrets = read_text(text, source); !secrets) return tl::unexpected(secrets.error());
  const fs::path file = credential_paths(folder).secrets;
  if (Status written = write_private_file(file, text); !written) return written;
  say(streams, fmt::format("Copied the cluster's secrets from {} to {}.", source, shown_path(file)));
  return {};
}

}  // namespace

Status bring_secrets(const fs::path& folder, const std::string& spec_file, const std::string& cluster,
                     const Streams& streams) {
  const fs::path beside = path_from_text(spec_file).parent_path() / path_from_text(cluster + ".secrets.sops.yaml");
  std::error_code ignored;
  const bool has_file = fs::exists(beside, ignored);
  if (Status hidden = has_file ? must_be_encrypted(beside) : Status(); !hidden) return hidden;
  const std::string variable = variable_with_secrets_of(cluster);
  const std::string named = read_environment(variable).value_or("");
  if (fs::exists(credential_paths(folder).secrets, ignored)) {
    if (!named.empty()) compare(folder, variable, named, streams);
    return {};
  }
  if (!named.empty()) return keep(named, variable, folder, streams);
  if (!has_file) return {};
  return decrypted(beside).and_then(
      [&](const std::string& text) { return keep(text, shown_path(beside), folder, streams); });
}

}  // namespace tbx
