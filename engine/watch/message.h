// What `tbx watch` tells people. How it looks in Slack, in Teams or as a toast is decided where it is sent.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <boost/describe.hpp>

namespace tbx {

enum class MessageKind {
  drift_opened,   ///< something differs from what was last applied, or is not well
  drift_worse,    ///< what was told already grew worse
  drift_closed,   ///< all that was told is well again
  changes_wait,   ///< a commit asks for more than may be done unasked
  apply_done,     ///< a commit was applied
  apply_failed,   ///< a commit could not be applied; the last attempt waits for a person
  file_rejected,  ///< the branch's file has a mistake, is gone, or names another cluster
  history_rewritten,
  silent,  ///< a system has not answered for an hour, or the branch for a day
  trial,   ///< sent by hand, to see whether messages arrive
};
BOOST_DESCRIBE_ENUM(MessageKind, drift_opened, drift_worse, drift_closed, changes_wait, apply_done, apply_failed,
                    file_rejected, history_rewritten, silent, trial)

enum class Urgency { good, notice, warning, critical };  ///< decides colour and priority
BOOST_DESCRIBE_ENUM(Urgency, good, notice, warning, critical)

/// One thing that a message is about.
struct MessageThing {
  std::string name;  ///< "ha-worker-02"
  std::string text;  ///< "4 CPUs, should be 2"
  bool operator==(const MessageThing&) const = default;
};
BOOST_DESCRIBE_STRUCT(MessageThing, (), (name, text))

/// Texts hold what users wrote, so whoever renders them escapes them.
struct Message {
  std::string id = {};  ///< the same at each attempt to send it; unique for the cluster
  MessageKind kind = MessageKind::trial;
  Urgency urgency = Urgency::notice;
  std::int64_t time_seconds = 0;  ///< since 1970
  std::string cluster = {};
  std::string title = {};                 ///< one sentence: "ha: ha-worker-02 differs"
  std::vector<MessageThing> things = {};  ///< at most ten
  int more_things = 0;                    ///< how many things are not listed
  std::string command = {};               ///< what to run; empty: nothing is to be done
  bool operator==(const Message&) const = default;
};
BOOST_DESCRIBE_STRUCT(Message, (), (id, kind, urgency, time_seconds, cluster, title, things, more_things, command))

}  // namespace tbx
