// Tells the loader which kinds of action there are, and shows what it finds.
#include "cli/session/load_spec.h"

#include <fmt/format.h>

#include "cli/terminal/messages.h"
#include "engine/ops/op.h"
#include "providers/support/process/clock.h"
#include "providers/support/tools/local_tools.h"
#include "specs/base/time_text.h"
#include "specs/secrets/unknown_secret.h"

namespace tbx {

namespace {

/// sops prints the decrypted file, and writes nothing to disk. It may have to get a key from a service.
tl::expected<std::string, std::string> decrypt_with_sops(const std::filesystem::path& path) {
  constexpr double seconds_for_keys = 60;
  const bool is_json = path.extension() == ".json";
  LocalTools tools;
  const auto output = tools.run({.tool = "sops",
                                 .arguments = {"--decrypt", is_json ? "--input-type=json" : "--input-type=yaml",
                                               "--output-type=yaml", text_from_path(path)},
                                 .deadline_seconds = seconds_for_keys});
  if (!output) return tl::unexpected(output.error().message);
  if (output->exit_code == 0) return output->out;
  const std::string why = output->err.substr(0, output->err.find_last_not_of(" \r\n") + 1);
  return tl::unexpected(why.empty() ? "sops failed without a message" : fmt::format("sops says: {}", why));
}

}  // namespace

std::string today() { return day_text(seconds_now()); }

LoadOptions load_options(NeededSecrets needed) {
  LoadOptions options;
  options.read_variable = [needed](const std::string& name) -> std::optional<std::string> {
    const bool is_of_file = name == "!file" || name == "sops";
    const bool may_be_missing =
        (is_of_file && needed == NeededSecrets::none) || (name == "!env" && needed != NeededSecrets::all);
    return may_be_missing ? std::string(unknown_secret) : read_environment(name);
  };
  options.decrypt = decrypt_with_sops;
  options.today = today();
  for (const OpTraits& traits : all_ops.rows) options.action_kinds.emplace(traits.name);
  return options;
}

std::optional<LoadedSpec> load_spec_with_origins(const std::string& file, const Streams& streams,
                                                 NeededSecrets needed) {
  LoadedSpec loaded = load_cluster_file(path_from_text(file), load_options(needed));
  say_problems(streams, loaded.problems, loaded.sources);
  if (!loaded.spec) return {};
  return loaded;
}

std::optional<ClusterSpec> load_spec(const std::string& file, const Streams& streams, NeededSecrets needed) {
  std::optional<LoadedSpec> loaded = load_spec_with_origins(file, streams, needed);
  return loaded ? std::move(loaded->spec) : std::nullopt;
}

}  // namespace tbx
