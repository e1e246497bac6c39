// Opens sessions.
#include "cli/session/session.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "cli/session/cluster_folder.h"
#include "cli/session/folder_as_seen.h"
#include "cli/terminal/messages.h"
#include "cli/terminal/progress.h"
#include "engine/facts/clusters_on_host.h"
#include "engine/facts/open_versions.h"
#include "engine/run/look.h"
#include "providers/store/credentials.h"
#include "specs/base/described.h"
#include "specs/base/text_layout.h"
#include "specs/did_you_mean.h"
#include "specs/load/load.h"
#include "specs/quantity.h"
#include "specs/secrets/mask.h"

namespace tbx {

namespace {

std::string systems_text(const SimArguments& sim) {
  std::vector<std::string> names;
  for (const System system : sim.systems) names.push_back(enum_name(system));
  return fmt::format("{}", fmt::join(names, ","));
}

bool is_partial(const SimArguments& sim) { return sim.systems.size() < all_systems.size(); }

}  // namespace

std::string sim_words(const SimArguments& sim) {
  if (sim.file.empty()) return {};
  std::string words = " --sim " + sim.file;
  if (is_partial(sim)) words += " --sim-systems " + systems_text(sim);
  return sim.pace > 0 ? words + fmt::format(" --pace {:g}", sim.pace) : words;
}

void say_world_of_variable(const SimArguments& sim, const Streams& streams) {
  if (!sim.is_from_variable) return;
  const std::string what =
      is_partial(sim) ? "only " + systems_text(sim) + " is simulated" : std::string("no real cluster is touched");
  say(streams, fmt::format("Rehearsing in {} (TBX_SIM): {}.", sim.file, what));
}

void say_mistyped_world(const SimArguments& sim, const Streams& streams) {
  std::error_code error;
  const std::filesystem::path world = path_from_text(sim.file);
  if (sim.file.empty() || std::filesystem::exists(world, error)) return;
  std::vector<std::string> names;
  const std::filesystem::path folder = world.has_parent_path() ? world.parent_path() : ".";
  for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error)) {
    if (entry->path().extension() == world.extension()) names.push_back(text_from_path(entry->path().filename()));
  }
  const std::string hint = did_you_mean(text_from_path(world.filename()), names);
  if (hint.empty()) return;
  say_warning(streams, fmt::format("there is no file {}, so tbx uses a new, empty simulated host{}", sim.file, hint));
}

namespace {

LoadedSpec load_for(const std::string& spec_file, NeededSecrets needed, const SecretKeeper& keeper) {
  LoadOptions options = load_options(needed);
  options.keeper = &keeper;
  return load_cluster_file(path_from_text(spec_file), options);
}

/// Has the session want what was loaded, in the same outside if that can go on with it. After an error the session is
/// as it was. Pre: `loaded` has a spec.
Status take_version(Session& session, LoadedSpec loaded, const Streams& streams) {
  ClusterSpec& spec = *loaded.spec;
  spec.file = shown_path(std::filesystem::absolute(path_from_text(session.spec_file)).lexically_normal());
  if (session.outside == nullptr || !session.outside->go_on_with(spec)) {
    auto folder = open_cluster_folder(session.spec_file, session.sim, spec.name, streams);
    if (!folder) return tl::unexpected(folder.error());
    auto outside = wire(session.sim, spec, *folder, "tbx " + session.command);
    if (!outside) return tl::unexpected(outside.error());
    session.outside = *std::move(outside);
    session.mask = mask_with_secrets_of(*folder);
    session.folder = *std::move(folder);
  }
  session.spec = std::move(spec);
  session.origins = std::move(loaded.origins);
  session.sources = std::move(loaded.sources);
  return {};
}

/// Says on stderr why not; empty then.
std::optional<Session> with_version(Session session, LoadedSpec loaded, const Streams& streams) {
  const Status taken = take_version(session, std::move(loaded), streams);
  if (taken) return session;
  say_error(streams, taken.error());
  return {};
}

}  // namespace

std::optional<Session> open_session(const std::string& spec_file, const SimArguments& sim, const std::string& command,
                                    const Streams& streams, NeededSecrets needed, const ClusterSpec* planned) {
  Session session{.secrets = std::make_unique<SecretKeeper>(),
                  .spec_file = spec_file,
                  .command = command,
                  .command_line = fmt::format("tbx {} {}{}", command, spec_file, sim_words(sim)),
                  .needed = needed,
                  .sim = sim};
  LoadedSpec loaded = load_for(spec_file, needed, *session.secrets);
  say_problems(streams, loaded.problems, loaded.sources);
  if (!loaded.spec) return {};
  if (planned != nullptr) take_open_versions(*planned, *loaded.spec);
  return with_version(std::move(session), std::move(loaded), streams);
}

std::optional<Session> session_of(LoadedSpec loaded, std::unique_ptr<SecretKeeper> secrets,
                                  const std::string& spec_file, const SimArguments& sim, const std::string& command,
                                  const Streams& streams) {
  Session session{.secrets = std::move(secrets),
                  .spec_file = spec_file,
                  .command = command,
                  .command_line = fmt::format("tbx {} {}{}", command, spec_file, sim_words(sim)),
                  .sim = sim};
  return with_version(std::move(session), std::move(loaded), streams);
}

NewVersion read_again(Session& session, const Streams& streams) {
  LoadedSpec loaded = load_for(session.spec_file, session.needed, *session.secrets);
  NewVersion version{.is_taken = false, .problems = loaded.problems, .sources = loaded.sources};
  if (!loaded.spec) return version;
  const Status taken = take_version(session, std::move(loaded), streams);
  if (!taken) {
    Problem problem;
    problem.file = session.spec_file;
    problem.message = taken.error().message;
    version.problems.push_back(std::move(problem));
  }
  version.is_taken = taken.has_value();
  return version;
}

std::string in_world(const Session& session) {
  return session.outside->is_simulated() ? fmt::format(" in the simulated world {}", session.sim.file) : "";
}

Mask mask_with_secrets_of(const std::filesystem::path& folder) {
  return [reader = std::make_shared<CredentialReader>(folder)](const ClusterSpec& spec) {
    const std::optional<FingerprintKey> key = reader->fingerprint_key();
    return masked(spec, key ? &*key : nullptr);
  };
}

void say_what_stays(const ClusterSpec& spec, const Observed& found, const Streams& streams) {
  const std::vector<ClusterOnHost> clusters = clusters_on_host(found.host);
  if (spec.file.empty() || std::ranges::count(clusters, spec.name, &ClusterOnHost::name) > 0) return;
  for (const ClusterOnHost& cluster : clusters) {
    if (cluster.made_from != spec.file || cluster.machines.empty()) continue;
    std::int64_t memory_mib = 0;
    for (const Machine* machine : cluster.machines) memory_mib += machine->memory_mib;
    say(streams,
        fmt::format("{0} is a new cluster. The cluster {1}, which was made from this file before, stays as it is: {2} "
                    "with {3} of memory. To delete {1}, set metadata.name back to {1} and run tbx destroy.",
                    spec.name, cluster.name, counted(cluster.machines.size(), "VM"), memory_text(memory_mib)));
  }
}

Observed look_at(const Session& session, std::span<Provider* const> providers, const Streams& streams,
                 const Scope& scope, const std::stop_token& stop) {
  const Patience patience(streams, fmt::format("Looking at cluster {}, which takes a while ...", session.spec.name));
  return look(providers, session.spec, scope, stop);
}

}  // namespace tbx
