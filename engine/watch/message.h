// The messages that `tbx watch` sends. The code that delivers a message formats it for Slack, Teams or a toast.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <boost/describe.hpp>

namespace tbx {

enum class MessageKind {
  drift_opened,   ///< something differs from the last applied file, or is unhealthy
  drift_worse,    ///< a reported trouble got worse
  drift_closed,   ///< reported troubles are over
  changes_wait,   ///< a commit needs a change that the watch may not apply by itself
  apply_done,     ///< a commit was applied
  apply_failed,   ///< a commit could not be applied, and the watch has stopped trying
  file_rejected,  ///< the branch's file has a mistake, is gone, or names another cluster
  history_rewritten,
  silent,  ///< a system has not answered for an hour, or the branch for a day
  trial,   ///< a test message, which the user sends to see whether messages arrive
};
BOOST_DESCRIBE_ENUM(MessageKind, drift_opened, drift_worse, drift_closed, changes_wait, apply_done, apply_failed,
                    file_rejected, history_rewritten, silent, trial)

enum class Urgency { good, notice, warning, critical };  ///< sets a message's colour and priority
BOOST_DESCRIBE_ENUM(Urgency, good, notice, warning, critical)

/// One thing that a message is about.
struct MessageThing {
  std::string name;  ///< "ha-worker-02"
  std::string text;  ///< "4 CPUs, should be 2"
  bool operator==(const MessageThing&) const = default;
};
BOOST_DESCRIBE_STRUCT(MessageThing, (), (name, text))

/// A message's texts contain user input, so the code that renders them must escape them.
struct Message {
  std::string id = {};  ///< unique within the cluster; stays the same when a delivery is retried
  MessageKind kind = MessageKind::trial;
  Urgency urgency = Urgency::notice;
  std::int64_t time_seconds = 0;  ///< since 1970
  std::string cluster = {};
  std::string title = {};                 ///< one sentence: "ha: ha-worker-02 differs"
  std::vector<MessageThing> things = {};  ///< at most ten
  int more_things = 0;                    ///< how many things are not listed
  std::string command = {};               ///< the command that the reader should run; empty if there is nothing to do
  bool operator==(const Message&) const = default;
};
BOOST_DESCRIBE_STRUCT(Message, (), (id, kind, urgency, time_seconds, cluster, title, things, more_things, command))

}  // namespace tbx
