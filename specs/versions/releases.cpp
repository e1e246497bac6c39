#include "specs/versions/releases.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "specs/did_you_mean.h"
#include "specs/embedded.h"
#include "specs/text/document.h"

namespace tbx {
namespace {

using nlohmann::json;

/// Reads a list of releases. Each problem is reported with its place, and reading continues after it.
class Reading {
 public:
  explicit Reading(const Document& document) : document_(document) {}

  ReadReleases read() {
    const json& root = document_.value;
    if (!is_object(root, "", {"defaultTalos", "talos", "kubernetes"})) return {std::nullopt, std::move(problems_)};
    KnownReleases known;
    for (const std::string& path : items_of("talos")) {
      if (const auto release = talos_release(path)) known.talos.push_back(*release);
    }
    for (const std::string& path : items_of("kubernetes")) {
      if (const auto version = version_at(path)) known.kubernetes.push_back(*version);
    }
    std::ranges::sort(known.talos, {}, &TalosRelease::latest);
    std::ranges::sort(known.kubernetes);
    check_talos(known);
    check_kubernetes(known);
    if (const auto version = default_talos(known)) known.default_talos = format_version(*version);
    if (has_errors(problems_)) return {std::nullopt, std::move(problems_)};
    return {std::move(known), std::move(problems_)};
  }

 private:
  void complain(const std::string& path, std::string message) {
    problems_.push_back(make_problem(*document_.source, value_position(document_, path), path, std::move(message)));
  }

  bool is_object(const json& value, const std::string& path, const std::vector<std::string>& keys) {
    if (!value.is_object()) {
      complain(path, fmt::format("this has to be a mapping with {}", fmt::join(keys, ", ")));
      return false;
    }
    for (const auto& [key, ignored] : value.items()) {
      if (std::ranges::count(keys, key) == 0) {
        complain(child_path(path, key), fmt::format("unknown key {}{}", in_quotes(key), did_you_mean(key, keys)));
      }
    }
    for (const std::string& key : keys) {
      if (!value.contains(key)) complain(path, fmt::format("{} is missing", key));
    }
    return true;
  }

  std::vector<std::string> items_of(const std::string& key) {
    const std::string path = child_path("", key);
    const auto list = document_.value.find(key);
    std::vector<std::string> items;
    if (list == document_.value.end()) return items;
    for (std::size_t i = 0; list->is_array() && i < list->size(); ++i) {
      items.push_back(child_path(path, std::to_string(i)));
    }
    if (items.empty()) complain(path, fmt::format("{} has to be a list of versions", key));
    return items;
  }

  std::string text_at(const std::string& path) const {
    const json::json_pointer pointer(path);
    const bool is_text = document_.value.contains(pointer) && document_.value.at(pointer).is_string();
    return is_text ? document_.value.at(pointer).get<std::string>() : "";
  }

  std::optional<Version> version_at(const std::string& path) {
    const auto version = parse_version(text_at(path));
    if (version && version->major == 1) return version;
    complain(path, "write a full version, like v1.13.12");
    return std::nullopt;
  }

  /// "v1.36"
  std::optional<int> minor_at(const std::string& path) {
    const auto version = parse_version(text_at(path) + ".0");
    if (version && version->major == 1 && version->patch == 0) return version->minor;
    complain(path, "write a minor release, like v1.36");
    return std::nullopt;
  }

  std::optional<TalosRelease> talos_release(const std::string& path) {
    const json& written = document_.value.at(json::json_pointer(path));
    if (!is_object(written, path, {"latest", "kubernetes", "etcd"}) || written.size() != 3) return std::nullopt;
    const std::string range = child_path(path, "kubernetes");
    const json& ends = written.at("kubernetes");
    if (!ends.is_array() || ends.size() != 2) {
      complain(range, "write the oldest and the newest Kubernetes release, like [v1.31, v1.36]");
      return std::nullopt;
    }
    const auto latest = version_at(child_path(path, "latest"));
    const auto oldest = minor_at(child_path(range, "0"));
    const auto newest = minor_at(child_path(range, "1"));
    const std::string etcd = text_at(child_path(path, "etcd"));
    if (!parse_version(etcd + ".0")) complain(child_path(path, "etcd"), "write a minor release, like v3.6");
    if (!latest || !oldest || !newest) return std::nullopt;
    if (*oldest > *newest) complain(range, "this range of Kubernetes releases is reversed: write the older one first");
    return TalosRelease{*latest, *oldest, *newest, etcd};
  }

  void check_talos(const KnownReleases& known) {
    for (std::size_t i = 1; i < known.talos.size(); ++i) {
      const int minor = known.talos[i].latest.minor;
      const int before = known.talos[i - 1].latest.minor;
      if (minor != before + 1) {
        complain("/talos",
                 minor == before
                     ? fmt::format("Talos 1.{} is listed twice", minor)
                     : fmt::format("the list lacks Talos 1.{}: add it, because an upgrade can't skip a minor release",
                                   before + 1));
      }
    }
  }

  std::optional<Version> default_talos(const KnownReleases& known) {
    if (!document_.value.contains("defaultTalos")) return std::nullopt;
    const auto wanted = version_at("/defaultTalos");
    const bool is_known = wanted && std::ranges::any_of(known.talos, [&](const TalosRelease& release) {
                            return release.latest.minor == wanted->minor;
                          });
    if (wanted && !is_known)
      complain("/defaultTalos",
               "this minor version of Talos is missing from the list under \"talos:\" in this file: add one of its "
               "releases there");
    return wanted;
  }

  void check_kubernetes(const KnownReleases& known) {
    for (std::size_t i = 1; i < known.kubernetes.size(); ++i) {
      const int minor = known.kubernetes[i].minor;
      if (minor == known.kubernetes[i - 1].minor) {
        complain("/kubernetes", fmt::format("Kubernetes 1.{} is listed twice", minor));
      }
    }
  }

  const Document& document_;
  std::vector<Problem> problems_;
};

/// A warning if the patch release is much newer than the newest known one. Some releases may have come out since this
/// tbx was built, but not that many.
std::string why_doubtful(std::string_view what, std::string_view text, const std::vector<Version>& latest) {
  constexpr int most_since = 10;
  const auto version = parse_version(text);
  const auto is_same_minor = [&](const Version& each) { return version && each.minor == version->minor; };
  const auto known = std::ranges::find_if(latest, is_same_minor);
  if (known == latest.end() || version->patch <= known->patch + most_since) return "";
  return fmt::format("{} {} is newer than the newest release that tbx knows, {}: check that it exists", what, text,
                     format_version(*known));
}

[[noreturn]] void broken_list(const std::vector<Problem>& problems) {
  fmt::print(stderr, "tbx has a bug: its built-in list of releases is broken: {}\nPlease report it.\n",
             problems.front().message);
  std::abort();
}

const KnownReleases& built_in() {
  static const KnownReleases releases = [] {
    ReadReleases read = read_releases(make_source("releases.yaml", std::string(embedded_releases())));
    if (!read.releases) broken_list(read.problems);
    return *std::move(read.releases);
  }();
  return releases;
}

std::optional<KnownReleases>& instead() {
  static std::optional<KnownReleases> releases;
  return releases;
}

}  // namespace

ReadReleases read_releases(const std::shared_ptr<const Source>& source) {
  ReadDocuments read = read_yaml(source, DocumentCount::one);
  if (read.documents.empty() && read.problems.empty()) {
    read.problems.push_back(make_problem(*source, {}, "", "the file is empty: it has to list releases of Talos"));
  }
  if (has_errors(read.problems) || read.documents.empty()) return {std::nullopt, std::move(read.problems)};
  return Reading(read.documents.front()).read();
}

const KnownReleases& known_releases() { return instead() ? *instead() : built_in(); }

/// Source: siderolabs/talos, "fix: shutdown/reboot via usermode helpers", in v1.13.6 and v1.14.0.
std::string known_trouble_with_talos(std::string_view talos_version) {
  const auto talos = parse_version(talos_version);
  const bool is_deaf = talos && *talos >= Version{1, 13, 0, ""} && *talos < Version{1, 13, 6, ""};
  return is_deaf ? "Talos 1.13.0 to 1.13.5 ignore Hyper-V's request to shut down: when Windows restarts, the nodes are "
                   "powered off hard. Set talos.version to v1.13.6 or newer"
                 : "";
}

std::string why_talos_is_doubtful(std::string_view talos_version) {
  std::vector<Version> latest;
  std::ranges::transform(known_releases().talos, std::back_inserter(latest), &TalosRelease::latest);
  return why_doubtful("Talos", talos_version, latest);
}

std::string why_kubernetes_is_doubtful(std::string_view kubernetes_version) {
  return why_doubtful("Kubernetes", kubernetes_version, known_releases().kubernetes);
}

void use_releases(std::optional<KnownReleases> releases) { instead() = std::move(releases); }

}  // namespace tbx
