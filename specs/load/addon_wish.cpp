#include "specs/load/addon_wish.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "specs/did_you_mean.h"
#include "specs/load/load_steps.h"
#include "specs/names.h"
#include "specs/versions/versions.h"

namespace tbx {
namespace {

constexpr std::size_t longest_release_name = 53;  // Helm's own limit

enum class ChartPlace { repository, registry, folder };

ChartPlace place_of(std::string_view chart, std::string_view repo) {
  if (chart.starts_with("oci://")) return ChartPlace::registry;
  const bool is_path = chart.starts_with('.') || chart.find_first_of("/\\") != std::string_view::npos;
  return is_path && repo.empty() ? ChartPlace::folder : ChartPlace::repository;
}

/// A hint on what the user probably meant by a folder that holds no chart.
std::string folder_hint(const Loading& loading, const std::string& chart) {
  if (chart.starts_with("~/")) return "; ~ is not expanded here: write the whole path";
  std::string slashed = chart;
  std::ranges::replace(slashed, '\\', '/');
  if (slashed != chart && loading.location.read_file(path_beside(loading.location, slashed + "/Chart.yaml"))) {
    return fmt::format("; write it as {}, which also works on Windows", slashed);
  }
  // As in `helm install web bitnami/nginx`.
  const std::size_t slash = std::min(chart.find('/'), chart.size());
  const std::string repo = chart.substr(0, slash);
  const std::string name = chart.substr(std::min(slash + 1, chart.size()));
  if (!is_dns_label(repo) || !is_dns_label(name)) return "";
  return fmt::format(
      ". If {} is a Helm repository, set chart to {} and repo to the repository's URL (helm repo list shows it)", repo,
      name);
}

void check_folder(Loading& loading, const AddonWish& wish, const std::string& path) {
  const std::string& chart = wish.addon.chart;
  const std::string file = chart.ends_with(".tgz") ? chart : chart + "/Chart.yaml";
  if (loading.location.read_file(path_beside(loading.location, file))) return;
  complain(loading, path,
           fmt::format("there is no chart in {}: {} can't be read{}", in_quotes(chart), in_quotes(file),
                       folder_hint(loading, chart)));
}

void check_repository(Loading& loading, const AddonWish& wish, const std::string& path) {
  const std::string& repo = wish.addon.repo;
  if (repo.empty()) {
    complain(loading, path,
             fmt::format("the chart {} has no repository: add repo, or write oci://… or a folder like ./{}",
                         in_quotes(wish.addon.chart), wish.addon.chart));
  } else if (!repo.starts_with("https://") && !repo.starts_with("http://")) {
    complain(
        loading, member(wish.field, "repo").path,
        in_quotes(repo) +
            " is not a chart repository: repo has to begin with https://. Put an oci:// address into chart instead");
  }
}

void load_chart(Loading& loading, AddonWish& wish) {
  const Field chart = member(wish.field, "chart");
  const Field repo = member(wish.field, "repo");
  const Field version = member(wish.field, "version");
  AddonSpec& addon = wish.addon;
  addon.chart = text_of(chart).value_or(addon.chart);
  // If a known chart is taken from elsewhere, such as a mirror, its usual repository no longer applies.
  const bool moved = chart && place_of(addon.chart, "") != ChartPlace::repository;
  addon.repo = text_of(repo).value_or(moved ? "" : addon.repo);
  addon.version_from = VersionFrom::tbx;
  if (const auto text = text_of(version)) {
    addon.version = *text;
    addon.version_from = VersionFrom::file;
  }
  const std::string path = chart ? chart.path : wish.field.path;
  const ChartPlace place = place_of(addon.chart, addon.repo);
  if (place == ChartPlace::folder) {
    addon.version.clear();
    if (version)
      complain_at_key(loading, version.path, "a chart in a folder has its version in Chart.yaml: leave version out");
    return check_folder(loading, wish, path);
  }
  if (place == ChartPlace::registry && repo) {
    complain_at_key(loading, repo.path, "an oci:// address already contains the repository: leave repo out");
  }
  if (place == ChartPlace::repository) check_repository(loading, wish, path);
  if (addon.version.empty()) {
    complain(loading, path,
             fmt::format("the addon {} needs a version, so that every apply installs the same chart",
                         in_quotes(addon.name)));
  } else if (const auto exact = parse_chart_version(addon.version); !exact) {
    complain(loading, version.path, exact.error());
  }
}

/// For an addon that tbx does not know, and for which the user names no chart.
void complain_unknown(Loading& loading, const Field& name, const std::string& text) {
  std::string hint = did_you_mean(text, catalogue_names());
  if (hint.empty()) hint = ": set its chart, or use one of the addons that tbx knows: ";
  if (hint.ends_with(": ")) {
    for (const std::string& known : catalogue_names()) hint += known + ", ";
    hint.erase(hint.size() - 2);
  }
  complain(loading, name.path, fmt::format("unknown addon {}{}", in_quotes(text), hint));
}

void load_namespace(Loading& loading, AddonWish& wish) {
  const Field field = member(wish.field, "namespace");
  AddonSpec& addon = wish.addon;
  if (addon.namespace_name.empty()) addon.namespace_name = addon.name;
  if (const auto text = text_of(field)) {
    addon.namespace_name = *text;
    if (!is_dns_label(*text)) {
      complain(loading, field.path,
               in_quotes(*text) +
                   " is not a valid namespace name: use lower-case letters, digits and hyphens, beginning and ending "
                   "with a letter or digit");
    }
  }
  if (const auto level = text_of(member(wish.field, "podSecurity")))
    addon.namespace_privileged = *level == "privileged";
  // Talos exempts kube-system from Pod Security, and tbx does not set labels on that namespace.
  if (addon.namespace_name == "kube-system") addon.namespace_privileged = false;
}

AddonWish read_wish(Loading& loading, const Field& field, const std::string& name) {
  AddonWish wish{{}, field, find_in_catalogue(name)};
  if (wish.entry != nullptr) wish.addon = wish.entry->addon;
  wish.addon.name = name;
  const Field name_field = field.value->is_object() ? member(field, "name") : field;
  if (wish.entry == nullptr && !member(field, "chart")) {
    complain_unknown(loading, name_field, name);
    return wish;
  }
  if (!is_dns_label(name) || name.size() > longest_release_name) {
    complain(loading, name_field.path,
             fmt::format("{} is not a valid name for a Helm release: use at most {} lower-case letters, digits and "
                         "hyphens, beginning and ending with a letter or digit",
                         in_quotes(name), longest_release_name));
  }
  load_chart(loading, wish);
  load_namespace(loading, wish);
  if (const Field pool = member(field, "pool"); pool && !wish.addon.is_load_balancer) {
    complain_at_key(
        loading, pool.path,
        fmt::format("{} is not a load balancer, and only metallb has an address pool: remove the key pool", name));
  }
  return wish;
}

}  // namespace

std::vector<AddonWish> read_addon_wishes(Loading& loading, const Field& addons) {
  std::vector<AddonWish> wishes;
  std::map<std::string, int> first_lines;
  for (const Field& field : children(addons)) {
    const Field name_field = field.value->is_object() ? member(field, "name") : field;
    const auto name = text_of(name_field);
    if (!name) continue;
    const int line = value_position(loading.document, name_field.path).line;
    const auto [first, is_new] = first_lines.emplace(*name, line);
    if (!is_new) {
      complain(loading, name_field.path,
               fmt::format("the addon {} is listed already, in line {}", in_quotes(*name), first->second));
      continue;
    }
    AddonWish wish = read_wish(loading, field, *name);
    if (flag_of(member(field, "enabled")).value_or(true)) wishes.push_back(std::move(wish));
  }
  return wishes;
}

}  // namespace tbx
