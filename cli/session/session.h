// What every command that looks at a cluster begins with: the spec, the outside, the folder of its credentials.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <span>
#include <stop_token>
#include <string>

#include "cli/session/load_spec.h"
#include "cli/terminal/terminal.h"
#include "cli/wiring/wire.h"
#include "engine/run/converge.h"
#include "specs/load/load.h"

namespace tbx {

struct Session {
  std::unique_ptr<SecretKeeper> secrets;  ///< first, so that all else ends before they are forgotten
  std::string spec_file;
  std::string command;                        ///< "apply"
  std::string command_line;                   ///< to run it again: "tbx apply cluster.yaml --sim world.json"
  NeededSecrets needed = NeededSecrets::all;  ///< of the values from outside the file
  ClusterSpec spec = {};                      ///< with its secrets
  std::vector<ValueOrigin> origins = {};      ///< where the spec's values were written
  Sources sources = {};                       ///< the texts of the spec and what lies beside it, as they were read
  std::filesystem::path folder = {};          ///< of the cluster's files: see cluster_folder.h
  std::unique_ptr<Outside> outside = nullptr;
  Mask mask = {};
  SimArguments sim = {};  ///< as they were given

  /// At least a part of it is simulated.
  bool is_rehearsal() const { return !sim.file.empty(); }
};

/// " in the simulated world w.json", for questions; empty if anything is real.
std::string in_world(const Session& session);

/// With a mistyped world the cluster seems to be gone: warns if the file is missing and another one has nearly its
/// name.
void say_mistyped_world(const SimArguments& sim, const Streams& streams);

/// The options of the simulated world as they were given, with a space before them; empty without one.
std::string sim_words(const SimArguments& sim);

/// Says on stderr that TBX_SIM names the world, since the user may have forgotten that. Silent with --sim.
void say_world_of_variable(const SimArguments& sim, const Streams& streams);

/// `command`: its name, such as "apply". `planned`: the spec of a saved plan, which decides the versions that the file
/// leaves open; null: there is none. Says on stderr what is wrong; empty then.
std::optional<Session> open_session(const std::string& spec_file, const SimArguments& sim, const std::string& command,
                                    const Streams& streams, NeededSecrets needed = NeededSecrets::all,
                                    const ClusterSpec* planned = nullptr);

/// The same with a spec that was read already, maybe from elsewhere: `spec_file` says whose cluster it is. Pre: it has
/// no errors, and `secrets` kept those of its files.
std::optional<Session> session_of(LoadedSpec loaded, std::unique_ptr<SecretKeeper> secrets,
                                  const std::string& spec_file, const SimArguments& sim, const std::string& command,
                                  const Streams& streams);

/// What became of a session's file that was read again.
struct NewVersion {
  bool is_taken = false;          ///< false: the session goes on with the version that it had
  std::vector<Problem> problems;  ///< warnings only, where it is taken
  Sources sources;                ///< what they point into, for format_problems
};

/// For a session that outlives a version of its file: reads the file, and has the session want what it says now. The
/// outside stays the same, unless the file names another cluster, host, version or addon. Providers and runner of
/// before are gone then. Pre: nothing runs.
NewVersion read_again(Session& session, const Streams& streams);

/// Secrets into fingerprints, by the key that lies in `folder` at that time.
Mask mask_with_secrets_of(const std::filesystem::path& folder);

/// A new name in the file is a new cluster: says on stderr which cluster this file made before, and that it stays.
void say_what_stays(const ClusterSpec& spec, const Observed& found, const Streams& streams);

/// A look at everything, or at what `providers` see. Says on stderr when it takes long. `stop`: as for look(); a
/// command that changes nothing needs none, since Ctrl-C ends the program.
Observed look_at(const Session& session, std::span<Provider* const> providers, const Streams& streams,
                 const Scope& scope = {}, const std::stop_token& stop = {});

}  // namespace tbx
