// What the watch remembers between two looks: one file, `_out/<cluster>/watch.json`.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <boost/describe.hpp>

#include "engine/watch/message.h"
#include "engine/watch/watch_look.h"
#include "specs/base/error.h"

namespace tbx {

/// A thing that is not as it should be, over several looks.
struct LastingTrouble {
  std::string thing = {};
  std::string text = {};  ///< the text from the last check that showed the trouble
  Gravity gravity = Gravity::differs;
  std::vector<System> systems = {};  ///< all systems that ever showed the trouble; it can only close when they answer
  bool is_address = false;
  bool is_open = false;             ///< enough looks have shown it
  Gravity told = Gravity::differs;  ///< how bad it was when it was told
  int looks = 0;        ///< checks in a row that showed it; below 0: checks in a row whose systems answered without it
  int worse_looks = 0;  ///< checks in a row that showed it worse than reported
  std::int64_t since_seconds = 0;  ///< when a check first showed the trouble
  bool is_drift = false;           ///< it differs from what was applied last; false: it is only not ready
  static constexpr std::array<std::string_view, 1> later_members{"is_drift"};
  bool operator==(const LastingTrouble&) const = default;
};
BOOST_DESCRIBE_STRUCT(LastingTrouble, (),
                      (thing, text, gravity, systems, is_address, is_open, told, looks, worse_looks, since_seconds,
                       is_drift))

/// A trouble that was reported and is over.
struct PastTrouble {
  std::string thing = {};
  std::string text = {};
  std::int64_t since_seconds = 0;
  std::int64_t until_seconds = 0;  ///< when it was told that all is well again
  bool operator==(const PastTrouble&) const = default;
};
BOOST_DESCRIBE_STRUCT(PastTrouble, (), (thing, text, since_seconds, until_seconds))

struct Silence {
  System system = System::hyperv;
  std::int64_t since_seconds = 0;
  bool is_told = false;
  int answers = 0;  ///< looks in a row that it answered
  bool operator==(const Silence&) const = default;
};
BOOST_DESCRIBE_STRUCT(Silence, (), (system, since_seconds, is_told, answers))

/// What was last applied, which tells drift from changes that wait.
struct AppliedSpec {
  std::string version = {};                     ///< the commit, or the digest of the file; empty: nothing is known yet
  std::string spec = {};                        ///< canonical JSON, its secrets masked
  std::vector<std::string> open_versions = {};  ///< the versions that the file leaves to tbx
  bool operator==(const AppliedSpec&) const = default;
};
BOOST_DESCRIBE_STRUCT(AppliedSpec, (), (version, spec, open_versions))

/// What became of the newest version of the file. Versions that were told of are kept, so that each is told once.
struct ChangeState {
  std::string version = {};
  int attempts = 0;  ///< attempts to apply this version
  std::int64_t last_attempt_seconds = 0;
  bool is_told = false;            ///< a message said that the version waits for a person, or failed
  std::int64_t since_seconds = 0;  ///< when it was first seen
  bool operator==(const ChangeState&) const = default;
};
BOOST_DESCRIBE_STRUCT(ChangeState, (), (version, attempts, last_attempt_seconds, is_told, since_seconds))

/// How often tbx brought back what differed, within a day.
struct MendingState {
  int attempts = 0;
  std::int64_t last_attempt_seconds = 0;
  bool operator==(const MendingState&) const = default;
};
BOOST_DESCRIBE_STRUCT(MendingState, (), (attempts, last_attempt_seconds))

struct BranchState {
  std::string commit = {};           ///< the newest commit that was fetched
  std::string good = {};             ///< the newest commit whose file could be read
  std::string rejected = {};         ///< the newest commit whose file was reported as unusable
  std::int64_t fetched_seconds = 0;  ///< when the remote last answered; 0: never
  std::int64_t silent_seconds = 0;   ///< when the remote fell silent, while the computer was awake; 0: it answers
  bool is_silence_told = false;
  std::int64_t pushed_seconds = 0;  ///< when the snapshot was last pushed
  std::string pushed_digest = {};   ///< the digest of what was last pushed
  bool operator==(const BranchState&) const = default;
};
BOOST_DESCRIBE_STRUCT(BranchState, (),
                      (commit, good, rejected, fetched_seconds, silent_seconds, is_silence_told, pushed_seconds,
                       pushed_digest))

struct WatchState {
  int format_version = 1;
  std::string cluster = {};
  std::int64_t looked_seconds = 0;    ///< when the last look was; 0: never
  std::int64_t compared_seconds = 0;  ///< when a look last compared releases with their live objects
  std::int64_t settling_seconds = 0;  ///< since when the nodes may still be starting; 0: they are judged
  std::int64_t messages = 0;          ///< how many messages there ever were, to number their IDs
  std::vector<LastingTrouble> findings = {};
  std::vector<PastTrouble> past = {};  ///< newest first, of the last 30 days
  std::vector<Silence> silences = {};
  std::vector<Message> undelivered = {};  ///< oldest first. A message leaves the state only after it was delivered
  AppliedSpec applied = {};
  ChangeState change = {};
  MendingState mending = {};
  BranchState branch = {};
  bool operator==(const WatchState&) const = default;
};
BOOST_DESCRIBE_STRUCT(WatchState, (),
                      (format_version, cluster, looked_seconds, compared_seconds, settling_seconds, messages, findings,
                       past, silences, undelivered, applied, change, mending, branch))

std::string watch_state_to_json(const WatchState& state);

/// Reads the state. malformed_answer, with `file` and the place in it, if the text is not in this format.
Result<WatchState> watch_state_from_json(std::string_view text, std::string_view file);

/// Adds the trouble to the history, and forgets the oldest entries: see keep_recent().
void keep_as_past(WatchState& state, const LastingTrouble& finding, std::int64_t now_seconds);

/// Queues a message: sets its ID, time and cluster, and shortens its list of things.
void tell(WatchState& state, Message message, std::int64_t now_seconds);

}  // namespace tbx
