#include "cli/commands/watch/commit_file.h"

#include <fmt/format.h>

#include <algorithm>

#include "cli/terminal/messages.h"
#include "specs/addons/chart_reference.h"
#include "specs/text/document.h"
#include "specs/text/encoding.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

bool is_within(const fs::path& path, const fs::path& folder) {
  std::error_code error;
  const fs::path real = fs::weakly_canonical(path, error);
  const fs::path root = error ? fs::path() : fs::weakly_canonical(folder, error);
  return !error && !root.empty() && std::ranges::mismatch(root, real).in1 == root.end();
}

ReadFile only_within(const fs::path& folder, ReadFile read) {
  return [folder, read = std::move(read)](const fs::path& path) -> tl::expected<std::string, std::string> {
    if (is_within(path, folder)) return read(path);
    return tl::unexpected<std::string>(
        "it is outside the repository. With --branch, tbx watch reads only files that are in the commit");
  };
}

/// Points local charts to the commit's files, so that Helm does not read the working folder.
void place_charts(const fs::path& files, const fs::path& file, LoadedSpec& loaded) {
  for (AddonSpec& addon : loaded.spec->addons) {
    if (!is_local_chart(addon)) continue;
    const fs::path chart = (file.parent_path() / path_from_text(addon.chart)).lexically_normal();
    if (!is_within(chart, files)) {
      loaded.problems.push_back(
          {.file = text_from_path(file),
           .path = "",
           .message = fmt::format("the chart of {} lies outside of the Git repository, so it is not part of the commit",
                                  addon.name)});
      loaded.spec.reset();
      return;
    }
    addon.chart = text_from_path(chart);
  }
}

}  // namespace

LoadedSpec load_commit_file(const fs::path& files, const std::string& name, const std::vector<std::string>& variables,
                            NeededSecrets needed, const SecretKeeper& keeper) {
  LoadOptions options = load_options(needed);
  options.keeper = &keeper;
  options.read_variable = [usual = options.read_variable, variables](const std::string& asked) {
    // Before the loader reads a variable, it asks whether this command needs values of that kind.
    const bool is_kind = asked == "!env" || asked == "!file" || asked == "sops";
    return is_kind || std::ranges::count(variables, asked) > 0 ? usual(asked) : std::nullopt;
  };
  options.decrypt = only_within(files, std::move(options.decrypt));
  const fs::path file = files / path_from_text(name);
  const ReadFile read = only_within(files, read_file_from_disk);
  const auto bytes = read(file);
  if (!bytes) {
    LoadedSpec missing;
    missing.problems.push_back({.file = name, .path = "", .message = "the file can't be read: " + bytes.error()});
    return missing;
  }
  LoadedSpec loaded = load_cluster_spec(*bytes, {text_from_path(file), read}, options);
  if (loaded.spec) place_charts(files, file, loaded);
  return loaded;
}

std::optional<std::string> cluster_name_in(const std::string& text) {
  const auto decoded = decode_text(text);
  if (!decoded) return {};
  const ReadDocuments read = read_yaml(make_source("", *decoded), DocumentCount::many);
  for (const Document& document : read.documents) {
    const nlohmann::json::json_pointer name("/metadata/name");
    if (document.value.is_object() && document.value.contains(name) && document.value[name].is_string()) {
      return document.value[name].get<std::string>();
    }
  }
  return {};
}

std::optional<std::string> read_cluster_name(const std::string& spec, const Streams& streams) {
  const auto text = read_file_from_disk(path_from_text(spec));
  std::optional<std::string> name = text ? cluster_name_in(*text) : std::nullopt;
  if (!name) {
    say_error(streams, fmt::format("{} {}", spec,
                                   text ? "has no cluster name: add metadata.name" : "can't be read: " + text.error()));
  }
  return name;
}

}  // namespace tbx
