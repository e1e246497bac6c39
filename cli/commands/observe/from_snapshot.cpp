#include "cli/commands/observe/from_snapshot.h"

#include <fmt/format.h>

#include "cli/commands/observe/facts_age.h"
#include "cli/commands/observe/snapshot_file.h"
#include "cli/session/cluster_folder.h"
#include "cli/session/load_spec.h"
#include "cli/terminal/messages.h"
#include "providers/store/credentials.h"
#include "specs/secrets/mask.h"
#include "specs/secrets/unknown_secret.h"

namespace tbx {
namespace {

/// Masks secrets with the folder's key only if it belongs to the snapshot's cluster. With a wrong key, or with none,
/// every secret would look changed.
ClusterSpec masked_for(const CredentialState& of_snapshot, const ClusterSpec& spec,
                       const std::filesystem::path& folder) {
  CredentialReader reader(folder);
  const std::optional<FingerprintKey> key = reader.fingerprint_key();
  const bool is_of_snapshot = of_snapshot.cluster_id.empty() || reader.observe().cluster_id == of_snapshot.cluster_id;
  if (key && is_of_snapshot) return masked(spec, &*key);
  return of_snapshot.secrets == Presence::absent ? masked(spec, nullptr) : masked_without_key(spec);
}

void say_what_it_tells(const FromSnapshot& opened, const std::string& snapshot_file, const Streams& streams) {
  if (const std::string age = age_of_facts(opened.snapshot.taken_at); !age.empty()) {
    say(streams, fmt::format("{} was taken {}.", snapshot_file, age));
  }
  if (lacks_secrets(opened.wanted)) {
    say(streams,
        "Some secrets that the cluster file refers to are missing on this computer, so tbx did not compare them.");
  }
}

}  // namespace

std::optional<FromSnapshot> open_snapshot(const std::string& snapshot_file, const std::string& spec_file,
                                          const SimArguments& sim, const Streams& streams) {
  std::optional<LoadedSpec> loaded = load_spec_with_origins(spec_file, streams, NeededSecrets::none);
  if (!loaded) return {};
  Result<Snapshot> snapshot = read_snapshot_file(snapshot_file, loaded->spec->name);
  if (!snapshot) {
    say_error(streams, snapshot.error());
    return {};
  }
  const auto folder = cluster_folder_to_compare(spec_file, sim, loaded->spec->name, streams);
  if (!folder) {
    say_error(streams, folder.error());
    return {};
  }
  ClusterSpec wanted = masked_for(snapshot->observed.credentials, *loaded->spec, *folder);
  FromSnapshot opened{*std::move(loaded), std::move(wanted), *std::move(snapshot), *folder};
  say_what_it_tells(opened, snapshot_file, streams);
  return opened;
}

}  // namespace tbx
