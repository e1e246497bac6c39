#include <fmt/format.h>

#include <algorithm>

#include "specs/did_you_mean.h"
#include "specs/load/load_steps.h"
#include "specs/names.h"
#include "specs/quantity.h"
#include "specs/versions/releases.h"
#include "specs/versions/versions.h"

namespace tbx {
namespace {

void load_name(Loading& loading, const Field& name) {
  const auto text = text_of(name);
  if (!text) return;
  loading.spec.name = *text;
  if (!is_dns_label(*text)) {
    complain(loading, name.path,
             in_quotes(*text) +
                 " is not a valid cluster name: use at most 53 lower-case letters, digits and hyphens, beginning and "
                 "ending with a letter or digit");
  } else if (is_windows_device(*text)) {
    complain(loading, name.path, in_quotes(*text) + " is not a valid cluster name: Windows reserves it for a device");
  }
}

/// Empty if the file names no version or an invalid one.
std::string load_talos_version(Loading& loading, const Field& field) {
  const auto text = text_of(field);
  if (!text) return {};
  const auto version = parse_talos_version(*text);
  if (!version) complain(loading, field.path, version.error());
  const std::string guess = version ? why_talos_is_a_guess(*version) : "";
  if (!guess.empty()) warn(loading, field.path, guess);
  const std::string doubt = version ? why_talos_is_doubtful(*version) : "";
  if (!doubt.empty()) warn(loading, field.path, doubt);
  const std::string trouble = version ? known_trouble_with_talos(*version) : "";
  if (!trouble.empty()) warn(loading, field.path, trouble);
  return version.value_or("");
}

/// If the file names no Talos, it is enough that some known Talos supports the Kubernetes: an existing cluster may run
/// it, even if the default Talos does not fit.
void load_kubernetes_version(Loading& loading, const Field& field, const std::string& talos) {
  const auto text = text_of(field);
  if (!text) return;
  const auto version = parse_kubernetes_version(*text, talos);
  if (version) loading.spec.kubernetes_version = *version;
  const std::string doubt = version ? why_kubernetes_is_doubtful(*version) : "";
  if (!doubt.empty()) warn(loading, field.path, doubt);
  if (!version) complain(loading, field.path, version.error());
  if (version && talos.empty() && default_talos_version(*version).empty()) {
    complain(loading, field.path,
             fmt::format("tbx knows no Talos release that supports Kubernetes {}: set talos.version to one that does, "
                         "or choose another Kubernetes version",
                         *version));
  }
}

void load_versions(Loading& loading, const Field& spec) {
  const Field talos = member(spec, "talos");
  const std::string named = load_talos_version(loading, member(talos, "version"));
  load_kubernetes_version(loading, member(member(spec, "kubernetes"), "version"), named);
  loading.spec.arch = text_of(member(talos, "arch")).value_or("");
  loading.spec.starts_from_iso = text_of(member(talos, "boot")) == "iso";
  loading.spec.talos_version = named.empty() ? default_talos_version(loading.spec.kubernetes_version) : named;
  loading.spec.talos_version_from = named.empty() ? VersionFrom::tbx : VersionFrom::file;
}

void load_schematic(Loading& loading, const Field& schematic) {
  const auto text = text_of(schematic);
  if (!text) return;
  const bool is_digest = text->size() == 64 && text->find_first_not_of("0123456789abcdef") == std::string::npos;
  if (is_digest) {
    loading.spec.schematic = *text;
  } else {
    complain(loading, schematic.path,
             in_quotes(*text) + " is not a schematic ID: copy the 64 hexadecimal digits from factory.talos.dev");
  }
}

void load_hyperv(Loading& loading, const Field& hyperv) {
  std::string& name = loading.spec.hyperv.switch_name;
  name = text_of(member(hyperv, "switch")).value_or(name);
}

void load_deadlines(Loading& loading, const Field& deadlines) {
  const auto& kinds = loading.options.action_kinds;
  const std::vector<std::string> known(kinds.begin(), kinds.end());
  for (const Field& deadline : children(deadlines)) {
    const std::string kind = key_of(deadline);
    const bool is_known = known.empty() ? is_kebab_case(kind) : kinds.contains(kind);
    if (!is_known) {
      complain_at_key(loading, deadline.path, "unknown kind of action " + in_quotes(kind) + did_you_mean(kind, known));
    }
    const auto text = text_or_number_of(deadline);
    if (!text) continue;
    const auto seconds = parse_duration_seconds(*text);
    if (seconds) loading.spec.deadline_seconds[kind] = *seconds;
    if (!seconds) complain(loading, deadline.path, seconds.error());
  }
}

}  // namespace

void load_settings(Loading& loading, const Field& root) {
  const Field spec = member(root, "spec");
  load_name(loading, member(member(root, "metadata"), "name"));
  load_versions(loading, spec);
  load_schematic(loading, member(member(spec, "talos"), "schematic"));
  load_hyperv(loading, member(spec, "hyperv"));
  load_deadlines(loading, member(spec, "deadlines"));
  loading.spec.is_protected = flag_of(member(spec, "protect")).value_or(false);
}

}  // namespace tbx
