// Checks the keys and values of a patch against the release of Talos that will read it.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "specs/did_you_mean.h"
#include "specs/patches/patch_rules.h"
#include "specs/secrets/unknown_secret.h"
#include "specs/talos/config_types.h"
#include "specs/talos/talos_values.h"
#include "specs/versions/versions.h"

namespace tbx {
namespace {

using nlohmann::json;

/// The release that reads the patch.
struct Reader {
  int minor = 0;
  bool is_open = false;   ///< the file names no Talos version, so an existing cluster may run another release
  bool is_newer = false;  ///< the version is newer than all releases in config_types.txt
};

Reader reader_of(const ClusterSpec& spec) {
  const MinorReleases described = described_talos_releases();
  const auto version = parse_version(spec.talos_version);
  const int minor = version ? version->minor : described.last;
  return {std::clamp(minor, described.first, described.last), spec.talos_version_from != VersionFrom::file,
          minor > described.last};
}

/// Whether the value consists only of `$patch: delete`. Talos does not check the keys of such a value.
bool only_deletes(const json& value) {
  return value.is_structured() && !value.empty() &&
         (is_patch_deletion(value) ||
          std::ranges::all_of(value, [](const json& member) { return only_deletes(member); }));
}

std::string kind_of_value(const json& value) {
  if (value.is_object()) return "a mapping";
  if (value.is_array()) return "a list";
  if (value.is_boolean()) return "true or false";
  return value.is_number() ? "a number" : "a string";
}

class FieldCheck {
 public:
  FieldCheck(Loading& loading, const Patch& patch)
      : loading_(loading), patch_(patch), reader_(reader_of(loading.spec)) {}

  void check_document() {
    if (is_patch_deletion(patch_.value)) return;
    const json kind = patch_.value.value("kind", json());
    if (!kind.is_string()) return check_mapping(main_talos_document(), patch_.value, "");
    const TalosType* type = find_talos_document(kind.get<std::string>());
    if (type == nullptr) {
      return complain("/kind", fmt::format("Talos has no document of the kind {}{}", in_quotes(kind.get<std::string>()),
                                           did_you_mean(kind.get<std::string>(), talos_document_kinds())));
    }
    if (!type->releases.has(reader_.minor)) return complain_of_release("/kind", type->name, type->releases);
    if (patch_.value.value("apiVersion", json("v1alpha1")) != "v1alpha1") {
      complain("/apiVersion", fmt::format("{} needs apiVersion: v1alpha1", type->name));
    }
    if (type->name == "VolumeConfig") check_volume(patch_.value.value("name", json()));
    check_mapping(*type, patch_.value, "");
  }

 private:
  /// Source: Talos 1.11 to 1.14, Validate in pkg/machinery/config/types/block/volume_config.go.
  void check_volume(const json& name) {
    constexpr std::array<std::string_view, 3> ever{"EPHEMERAL", "IMAGECACHE", "STATE"};
    constexpr std::array<std::string_view, 4> later{"CRI", "ETCD", "KUBELET", "LOG"};
    constexpr MinorReleases since{14, 99};
    const std::string volume = name.is_string() ? name.get<std::string>() : "";
    if (std::ranges::count(ever, volume) > 0) return;
    if (std::ranges::count(later, volume) == 0) {
      complain(name.is_null() ? "/kind" : "/name",
               "a VolumeConfig is for Talos' own volumes, such as EPHEMERAL: write a UserVolumeConfig for yours");
    } else if (!since.has(reader_.minor)) {
      complain_of_release("/name", "a VolumeConfig of " + volume, since);
    }
  }

  void check_mapping(const TalosType& type, const json& mapping, const std::string& path) {
    for (const auto& [key, value] : mapping.items()) {
      if (path.empty() && (key == "kind" || key == "apiVersion")) continue;
      const auto fields = find_talos_fields(type, key);
      const std::string place = child_path(path, key);
      if (fields.empty()) {
        complain(place, unknown_key(type, key), only_deletes(value) ? Problem::warning : Problem::error);
      } else {
        check_field(fields, value, place);
      }
    }
  }

  /// `fields` has several entries if the key's type differs between releases.
  void check_field(std::span<const TalosField> fields, const json& value, const std::string& path) {
    const auto field =
        std::ranges::find_if(fields, [&](const TalosField& each) { return each.releases.has(reader_.minor); });
    if (field == fields.end()) return complain_of_release(path, fields.front().name, fields.front().releases);
    const bool was_certain = is_certain_;
    is_certain_ = is_certain_ && (fields.size() == 1 || !reader_.is_open);
    check_value(field->word, field->part, value, path);
    is_certain_ = was_certain;
  }

  void check_value(std::string_view word, const TalosType* part, const json& value, const std::string& path) {
    if (value.is_null() || is_patch_deletion(value) || word == "any" || value == unknown_secret) return;
    if (word.starts_with('[')) return check_items(word.substr(1, word.size() - 2), part, value, path);
    if (word.starts_with('{')) return check_members(word.substr(1, word.size() - 2), part, value, path);
    if (part != nullptr) {
      return value.is_object() ? check_mapping(*part, value, path) : complain_of_type(path, "a mapping", value);
    }
    if (word == "argument" && value.is_array()) return check_items("text", nullptr, value, path);
    if (value.is_structured()) return complain_of_type(path, "a single value", value);
    check_single(without_star(word), value, path);
  }

  void check_items(std::string_view word, const TalosType* part, const json& list, const std::string& path) {
    if (!list.is_array()) return complain_of_type(path, "a list", list);
    for (std::size_t i = 0; i < list.size(); ++i) check_value(word, part, list[i], child_path(path, std::to_string(i)));
  }

  void check_members(std::string_view word, const TalosType* part, const json& mapping, const std::string& path) {
    if (!mapping.is_object()) return complain_of_type(path, "a mapping", mapping);
    for (const auto& [key, value] : mapping.items()) check_value(word, part, value, child_path(path, key));
  }

  void check_single(std::string_view word, const json& value, const std::string& path) {
    const std::string wanted = wanted_instead(word, value);
    if (wanted.empty()) return;
    const std::vector<std::string> choices = choices_of(word);
    if (choices.empty()) return complain_of_type(path, wanted, value);
    // A value from an environment variable or a file may be a secret, so it is not shown.
    const bool is_shown = value.is_string() && !patch_.document.secrets.contains(patch_.path + path);
    const std::string hint = is_shown ? did_you_mean(value.get<std::string>(), choices) : "";
    complain(path, hint.empty()
                       ? fmt::format("{} has to be one of {}", name_of(path), fmt::join(choices, ", "))
                       : fmt::format("{} can't be {}{}", name_of(path), in_quotes(value.get<std::string>()), hint));
  }

  /// How a message names the place: its key, or "this entry" within a list.
  static std::string name_of(const std::string& path) {
    const std::string step = json::json_pointer(path).back();
    return step.find_first_not_of("0123456789") == std::string::npos ? "this entry" : step;
  }

  static std::string unknown_key(const TalosType& type, const std::string& key) {
    constexpr std::size_t most_shown = 12;
    std::vector<std::string> known;
    for (const TalosField& field : type.fields) {
      if (known.empty() || known.back() != field.name) known.emplace_back(field.name);
    }
    std::string hint = did_you_mean(key, known);
    if (hint.empty() && known.size() <= most_shown)
      hint = fmt::format("; Talos accepts here: {}", fmt::join(known, ", "));
    return fmt::format("unknown key {}{}", in_quotes(key), hint.empty() ? ": Talos has no such key here" : hint);
  }

  void complain_of_type(const std::string& path, const std::string& wanted, const json& value) {
    const bool is_quoted_number = wanted == "a whole number" && value.is_string() &&
                                  value.get<std::string>().find_first_not_of("0123456789") == std::string::npos;
    const bool is_kind = wanted.find(" like ") == std::string::npos && !wanted.starts_with("from ") &&
                         !wanted.starts_with("at least ") && !wanted.starts_with("in ");
    const std::string why = is_quoted_number ? ": leave the quotes out" : ", not " + kind_of_value(value);
    complain(path, fmt::format("{} has to be {}{}", name_of(path), wanted, is_kind ? why : ""));
  }

  void complain_of_release(const std::string& path, std::string_view name, const MinorReleases& releases) {
    const bool is_gone = releases.last < reader_.minor;
    const std::string when = is_gone ? fmt::format("{} was removed in Talos 1.{}", name, releases.last + 1)
                                     : fmt::format("{} needs Talos 1.{}", name, releases.first);
    const std::string& version = loading_.spec.talos_version;
    if (reader_.is_open) {
      complain(path,
               fmt::format("{}, but a new cluster gets Talos {} by default: set talos.version to a release that "
                           "supports this setting",
                           when, version),
               Problem::warning);
    } else {
      complain(path, fmt::format("{}, but talos.version is {}", when, version));
    }
  }

  /// Adds nothing if a rule has already reported a problem there, or for a mapping around it.
  void complain(const std::string& path, std::string message, Problem::Severity severity = Problem::error) {
    const std::string whole = patch_.path + path;
    const bool is_spoken_of = std::ranges::any_of(loading_.problems, [&](const Problem& problem) {
      return problem.file == patch_.document.source->file && problem.path.size() > patch_.path.size() &&
             (whole + "/").starts_with(problem.path + "/");
    });
    if (is_spoken_of) return;
    const bool is_sure = is_certain_ && !reader_.is_newer;
    complain_about(loading_, patch_, path, std::move(message), is_sure ? severity : Problem::warning);
  }

  Loading& loading_;
  const Patch& patch_;
  Reader reader_;
  bool is_certain_ = true;  ///< false if the patch may be read by a release in which the key has another type
};

}  // namespace

void check_fields(Loading& loading, const Patch& patch) { FieldCheck(loading, patch).check_document(); }

}  // namespace tbx
