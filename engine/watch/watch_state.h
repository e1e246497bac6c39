// The state that the watch keeps between checks, in `_out/<cluster>/watch.json`. In the names of members, a "look" is a
// check, and "told" means reported.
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

/// A trouble that the watch tracks across checks. The code also calls it a finding.
struct LastingTrouble {
  std::string thing = {};
  std::string text = {};  ///< the text from the last check that showed the trouble
  Gravity gravity = Gravity::differs;
  std::vector<System> systems = {};  ///< every system that ever showed the trouble; all must answer to close it
  bool is_address = false;
  bool is_open = false;             ///< enough checks showed the trouble, so it was reported
  Gravity told = Gravity::differs;  ///< the gravity that was last reported
  /// The number of consecutive checks that showed the trouble. A negative number counts the consecutive checks in which
  /// its systems answered and the trouble was gone.
  int looks = 0;
  int worse_looks = 0;             ///< consecutive checks in which `gravity` was worse than `told`
  std::int64_t since_seconds = 0;  ///< when a check first showed the trouble
  bool is_drift = false;           ///< the thing differs from the last applied file; false if it is only unhealthy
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
  std::int64_t until_seconds = 0;  ///< when the end of the trouble was reported
  bool operator==(const PastTrouble&) const = default;
};
BOOST_DESCRIBE_STRUCT(PastTrouble, (), (thing, text, since_seconds, until_seconds))

struct Silence {
  System system = System::hyperv;
  std::int64_t since_seconds = 0;
  bool is_told = false;
  int answers = 0;  ///< consecutive checks in which the system answered again
  bool operator==(const Silence&) const = default;
};
BOOST_DESCRIBE_STRUCT(Silence, (), (system, since_seconds, is_told, answers))

/// The last applied cluster file. The watch needs it to distinguish drift from edits that are not applied yet.
struct AppliedSpec {
  std::string version = {};                     ///< the commit, or the digest of the file; empty if not known yet
  std::string spec = {};                        ///< the spec as canonical JSON, with its secrets masked
  std::vector<std::string> open_versions = {};  ///< the versions that the file leaves for tbx to choose
  bool operator==(const AppliedSpec&) const = default;
};
BOOST_DESCRIBE_STRUCT(AppliedSpec, (), (version, spec, open_versions))

/// The progress of applying the newest version of the file. `is_told` ensures that the version is reported only once.
struct ChangeState {
  std::string version = {};
  int attempts = 0;  ///< attempts to apply this version
  std::int64_t last_attempt_seconds = 0;
  bool is_told = false;            ///< the watch reported that the version waits for a person, or failed
  std::int64_t since_seconds = 0;  ///< when the watch first saw this version
  bool operator==(const ChangeState&) const = default;
};
BOOST_DESCRIBE_STRUCT(ChangeState, (), (version, attempts, last_attempt_seconds, is_told, since_seconds))

/// Counts the watch's attempts to repair drift. The count restarts after a day without an attempt.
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
  std::int64_t fetched_seconds = 0;  ///< when the remote last answered; 0 if it never did
  /// When the remote stopped answering; 0 while it answers. The time starts again after the computer has slept.
  std::int64_t silent_seconds = 0;
  bool is_silence_told = false;
  std::int64_t pushed_seconds = 0;  ///< when the snapshot was last pushed
  std::string pushed_digest = {};   ///< the digest of the last pushed state
  bool operator==(const BranchState&) const = default;
};
BOOST_DESCRIBE_STRUCT(BranchState, (),
                      (commit, good, rejected, fetched_seconds, silent_seconds, is_silence_told, pushed_seconds,
                       pushed_digest))

struct WatchState {
  int format_version = 1;
  std::string cluster = {};
  std::int64_t looked_seconds = 0;    ///< when the last check ran; 0 if none has
  std::int64_t compared_seconds = 0;  ///< when a check last compared releases with their live objects
  std::int64_t settling_seconds = 0;  ///< when the watch began to wait for the nodes to start; 0 if it is not waiting
  std::int64_t messages = 0;          ///< the number of messages so far, used in their IDs
  std::vector<LastingTrouble> findings = {};
  std::vector<PastTrouble> past = {};  ///< the troubles of the last 30 days, newest first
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

/// Parses the state. If the text has another format, fails with malformed_answer and names `file` and the place in it.
Result<WatchState> watch_state_from_json(std::string_view text, std::string_view file);

/// Adds the trouble to the history, and forgets the oldest entries: see keep_recent().
void keep_as_past(WatchState& state, const LastingTrouble& finding, std::int64_t now_seconds);

/// Queues a message: sets its ID, time and cluster, and shortens its list of things.
void tell(WatchState& state, Message message, std::int64_t now_seconds);

}  // namespace tbx
