#include "specs/versions/versions.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <ranges>

#include "specs/text/problem.h"
#include "specs/versions/releases.h"

namespace tbx {
namespace {

/// How many minor releases after the last one in the list tbx accepts. It treats them like that last one.
constexpr int most_minors_ahead = 2;

std::optional<int> take_number(std::string_view& text) {
  int number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const auto length = static_cast<std::size_t>(end - text.data());
  const bool padded = length > 1 && text.front() == '0';
  if (error != std::errc{} || length == 0 || padded || text.front() == '-') return std::nullopt;
  text.remove_prefix(length);
  return number;
}

bool take(std::string_view& text, char expected) {
  if (!text.starts_with(expected)) return false;
  text.remove_prefix(1);
  return true;
}

bool is_pre_release(std::string_view text) {
  constexpr std::string_view allowed = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-";
  return !text.empty() && text.size() <= 40 && text.find_first_not_of(allowed) == std::string_view::npos;
}

std::optional<TalosRelease> release_of(const Version& talos) {
  const std::vector<TalosRelease>& listed = known_releases().talos;
  const auto same = std::ranges::find(listed, talos.minor, [](const TalosRelease& each) { return each.latest.minor; });
  if (talos.major != 1) return std::nullopt;
  if (same != listed.end()) return *same;
  const int ahead = talos.minor - listed.back().latest.minor;
  if (ahead < 1 || ahead > most_minors_ahead) return std::nullopt;
  return TalosRelease{talos, listed.back().oldest_kubernetes_minor + ahead,
                      listed.back().newest_kubernetes_minor + ahead, ""};
}

std::optional<TalosRelease> release_of(std::string_view talos_version) {
  const auto talos = parse_version(talos_version);
  return talos ? release_of(*talos) : std::nullopt;
}

/// Removes the build metadata, which does not matter when versions are compared.
std::string_view without_build(std::string_view version) { return version.substr(0, version.find('+')); }

/// `rc.10` comes after `rc.9`, and numbers come before words.
std::strong_ordering compare_pre_release(std::string_view left, std::string_view right) {
  while (!left.empty() && !right.empty()) {
    const std::string_view a = left.substr(0, left.find('.'));
    const std::string_view b = right.substr(0, right.find('.'));
    std::string_view a_rest = a;
    std::string_view b_rest = b;
    const auto a_number = take_number(a_rest);
    const auto b_number = take_number(b_rest);
    const bool a_numeric = a_number && a_rest.empty();
    const bool b_numeric = b_number && b_rest.empty();
    const auto order = a_numeric && b_numeric   ? *a_number <=> *b_number
                       : a_numeric != b_numeric ? b_numeric <=> a_numeric
                                                : a <=> b;
    if (order != 0) return order;
    left.remove_prefix(std::min(left.size(), a.size() + 1));
    right.remove_prefix(std::min(right.size(), b.size() + 1));
  }
  return left.size() <=> right.size();
}

}  // namespace

std::strong_ordering Version::operator<=>(const Version& other) const {
  if (const auto order = major <=> other.major; order != 0) return order;
  if (const auto order = minor <=> other.minor; order != 0) return order;
  if (const auto order = patch <=> other.patch; order != 0) return order;
  if (pre_release.empty() != other.pre_release.empty()) return pre_release.empty() <=> other.pre_release.empty();
  return compare_pre_release(pre_release, other.pre_release);
}

std::optional<Version> parse_version(std::string_view text) {
  take(text, 'v');
  Version version;
  const auto major = take_number(text);
  if (!major || !take(text, '.')) return std::nullopt;
  const auto minor = take_number(text);
  if (!minor || !take(text, '.')) return std::nullopt;
  const auto patch = take_number(text);
  if (!patch) return std::nullopt;
  version = {*major, *minor, *patch, ""};
  if (text.empty()) return version;
  if (!take(text, '-') || !is_pre_release(text)) return std::nullopt;
  version.pre_release = text;
  return version;
}

std::string format_version(const Version& version) {
  return fmt::format("v{}.{}.{}{}{}", version.major, version.minor, version.patch,
                     version.pre_release.empty() ? "" : "-", version.pre_release);
}

tl::expected<std::string, std::string> parse_talos_version(std::string_view text) {
  const auto version = parse_version(text);
  if (!version) {
    return tl::unexpected(fmt::format("{} is not a Talos version: write all three numbers, like {}", in_quotes(text),
                                      default_talos_version()));
  }
  if (!release_of(*version)) {
    const std::vector<TalosRelease>& listed = known_releases().talos;
    return tl::unexpected(fmt::format("Talos {} is not supported: tbx works with 1.{} to 1.{}",
                                      format_version(*version), listed.front().latest.minor,
                                      listed.back().latest.minor));
  }
  return format_version(*version);
}

tl::expected<std::string, std::string> parse_kubernetes_version(std::string_view text, std::string_view talos_version) {
  const auto version = parse_version(text);
  if (!version) {
    return tl::unexpected(fmt::format("{} is not a Kubernetes version: write all three numbers, like {}",
                                      in_quotes(text), default_kubernetes_version(default_talos_version())));
  }
  if (!release_of(talos_version) || takes_kubernetes(talos_version, text)) return format_version(*version);
  return tl::unexpected(fmt::format("Talos {} does not support Kubernetes {}: it supports {}", talos_version,
                                    format_version(*version), kubernetes_range_text(talos_version)));
}

tl::expected<std::string, std::string> parse_chart_version(std::string_view text) {
  if (parse_version(without_build(text))) return std::string(text);
  return tl::unexpected(
      fmt::format("{} is not an exact chart version: write all three numbers, like 1.21.1, so that every apply "
                  "installs the same chart",
                  in_quotes(text)));
}

bool is_same_chart_version(std::string_view left, std::string_view right) {
  const auto one = parse_version(without_build(left));
  return left == right || (one && one == parse_version(without_build(right)));
}

bool takes_kubernetes(std::string_view talos_version, std::string_view kubernetes_version) {
  const auto release = release_of(talos_version);
  const auto version = parse_version(kubernetes_version);
  return release && version && version->major == 1 && version->minor >= release->oldest_kubernetes_minor &&
         version->minor <= release->newest_kubernetes_minor;
}

std::string kubernetes_range_text(std::string_view talos_version) {
  const auto release = release_of(talos_version);
  return release ? fmt::format("1.{} to 1.{}", release->oldest_kubernetes_minor, release->newest_kubernetes_minor) : "";
}

std::string latest_talos_patch(int minor) {
  for (const TalosRelease& release : known_releases().talos) {
    if (release.latest.minor == minor) return format_version(release.latest);
  }
  return {};
}

std::string latest_kubernetes_patch(int minor) {
  const std::vector<Version>& listed = known_releases().kubernetes;
  const auto known = std::ranges::find(listed, minor, &Version::minor);
  return format_version(known == listed.end() ? Version{1, minor, 0, ""} : *known);
}

std::string default_talos_version(std::string_view kubernetes_version) {
  const KnownReleases& known = known_releases();
  if (kubernetes_version.empty() || takes_kubernetes(known.default_talos, kubernetes_version)) {
    return known.default_talos;
  }
  for (const TalosRelease& release : known.talos | std::views::reverse) {
    const std::string version = format_version(release.latest);
    if (takes_kubernetes(version, kubernetes_version)) return version;
  }
  return {};
}

std::string default_kubernetes_version(std::string_view talos_version) {
  const auto release = release_of(talos_version);
  return release ? latest_kubernetes_patch(release->newest_kubernetes_minor) : "";
}

std::string why_talos_is_a_guess(std::string_view talos_version) {
  const auto talos = parse_version(talos_version);
  const int newest = known_releases().talos.back().latest.minor;
  if (!talos || talos->minor <= newest) return {};
  return fmt::format(
      "tbx does not know Talos 1.{} yet, and treats it like 1.{}: update tbx, or set TBX_RELEASES to the path of a "
      "newer copy of specs/releases.yaml from the source code of tbx",
      talos->minor, newest);
}

bool share_etcd_data(std::string_view talos_version, std::string_view other_talos_version) {
  const auto release = release_of(talos_version);
  const auto other = release_of(other_talos_version);
  if (!release || !other) return false;
  const bool is_same_minor = release->latest.minor == other->latest.minor;
  return is_same_minor || (!release->etcd.empty() && release->etcd == other->etcd);
}

}  // namespace tbx
