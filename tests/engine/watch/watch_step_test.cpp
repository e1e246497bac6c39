// What people are told, and when: looks go in as words, messages come out.
#include "engine/watch/watch_step.h"

#include <gtest/gtest.h>

#include <map>
#include <sstream>

#include "specs/base/described.h"

namespace tbx {
namespace {

constexpr std::int64_t start = 1'800'000'000;
constexpr std::int64_t minute = 60;

/// One look in words: "w2" differs, "w2=4" does so with another value, "-w2" is missing, "!w2" is refused, "~w2" is
/// not ready, "net" has only other addresses, "?helm" did not answer, "(helm" neither, for a known reason, "+30" came
/// 30 minutes later than usual.
struct WordedLook {
  explicit WordedLook(const std::string& words) {
    std::istringstream all(words);
    for (std::string word; all >> word;) take(word);
  }

  void take(const std::string& word) {
    const std::string rest = word.substr(1);
    if (word == "asleep") {
      look.is_asleep = true;
    } else if (word == "busy") {
      look.is_busy = true;
    } else if (word == "booting") {
      look.are_nodes_ready = false;
    } else if (word == "net") {
      look.troubles.push_back({.thing = "addresses", .systems = {System::access}, .is_address = true});
    } else if (word.front() == '+') {
      extra_minutes = std::stoi(rest);
    } else if (word.front() == '?' || word.front() == '(') {
      look.silent.push_back({*enum_value<System>(rest), "no answer", word.front() == '('});
    } else {
      take_trouble(word, rest);
    }
  }

  void take_trouble(const std::string& word, const std::string& rest) {
    const std::map<char, Gravity> marks{{'-', Gravity::missing}, {'!', Gravity::refused}, {'~', Gravity::not_ready}};
    const auto mark = marks.find(word.front());
    const std::string thing = mark == marks.end() ? word : rest;
    look.troubles.push_back({.thing = thing.substr(0, thing.find('=')),
                             .text = thing,
                             .gravity = mark == marks.end() ? Gravity::differs : mark->second,
                             .systems = {thing.starts_with("w") ? System::hyperv : System::helm}});
  }

  WatchLook look{.cluster = "ha"};
  int extra_minutes = 0;
};

/// "look number: title" of each message.
std::vector<std::string> told_by(const std::vector<std::string>& looks) {
  std::vector<std::string> told;
  WatchState state;
  std::int64_t now = start;
  for (std::size_t i = 0; i < looks.size(); ++i) {
    const WordedLook worded(looks[i]);
    now += (5 + worded.extra_minutes) * minute;
    state = watch_step(std::move(state), worded.look, {.now_seconds = now});
    state = watch_state_from_json(watch_state_to_json(state), "watch.json").value();  // as after each restart
    for (const Message& message : state.undelivered) told.push_back(std::to_string(i + 1) + message.title.substr(2));
    state.undelivered.clear();
  }
  return told;
}

struct Row {
  std::string name;
  std::vector<std::string> looks;
  std::vector<std::string> told;
};

const std::vector<Row> rows{
    {"told by the second look, its end by the second without it",
     {"", "w2", "w2", "w2", "", "", ""},
     {"3: w2 differs from what was applied", "6: all is well again"}},
    {"one look is chance", {"", "w2", "", "w2", "", ""}, {}},
    {"another value is no news", {"w2=3", "w2=4", "w2=5", "w2=3", "w2=9"}, {"2: w2 differs from what was applied"}},
    {"worse is told again, once",
     {"~w2", "~w2", "-w2", "-w2", "-w2", "~w2", "-w2", "-w2"},
     {"2: w2 is not ready", "4: w2 is missing"}},
    {"what one look finds is one message",
     {"w1 w2 traefik", "w1 w2 traefik", "traefik", "traefik", "", ""},
     {"2: 3 things need your attention", "4: 2 problems are resolved", "6: all is well again"}},
    {"not seen is not gone",
     {"traefik", "traefik", "?helm", "?helm", "?helm", "traefik", "", ""},
     {"2: traefik differs from what was applied", "8: all is well again"}},
    {"without the host nothing is known",
     {"traefik", "traefik", "?hyperv", "?hyperv", "?hyperv", "traefik"},
     {"2: traefik differs from what was applied"}},
    {"a system is told after an hour, and when it answers twice",
     {"", "?helm", "?helm +55", "?helm", "", "", ""},
     {}},  // 60 minutes are a pause, after which the hour begins anew
    {"addresses are not told", {"net", "net", "net", ""}, {}},
    {"a stopped cluster is quiet, and may take its time to start",
     {"", "asleep -w1 -w2", "asleep -w1 -w2", "booting ~w1", "booting ~w1", "", ""},
     {}},
    {"an apply by somebody else is none of our business", {"", "busy -w2", "busy -w2", "busy w2", "", ""}, {}},
    {"after a night nodes have ten minutes",
     {"", "+600 booting ~w1", "booting ~w1", "booting ~w1", "booting ~w1", ""},
     {"5: w1 is not ready"}},
    {"what was open before the night is not told again",
     {"w2", "w2", "+600 booting w2 ~w1", "w2", "w2", "", ""},
     {"2: w2 differs from what was applied", "7: all is well again"}},
    {"a refusal is for a person", {"!ha", "!ha"}, {"2: the cluster needs your attention"}},
};

TEST(WatchStep, WatchReportsEachProblemOnce) {
  for (const Row& row : rows) EXPECT_EQ(told_by(row.looks), row.told) << row.name;
}

TEST(WatchStep, WatchReportsUnreachableKubernetesAfterAnHourAndThenItsRecovery) {
  std::vector<std::string> looks(14, "?kubernetes");  // the 13th is an hour after the first
  looks.insert(looks.end(), {"", "?kubernetes", "", ""});
  EXPECT_EQ(told_by(looks), (std::vector<std::string>{"13: Kubernetes does not answer", "18: all is well again"}));
}

TEST(WatchStep, WatchDoesNotCountAnExplainedOutageTowardsItsOneHourThreshold) {
  std::vector<std::string> looks(14, "(talos");
  looks.insert(looks.end(), {"?talos", "?talos", ""});
  EXPECT_EQ(told_by(looks), std::vector<std::string>{});
}

TEST(WatchStep, WatchReportsAnOvernightTalosOutageOnlyOnce) {
  std::vector<std::string> looks(14, "?talos");
  looks.emplace_back("?talos +600");
  looks.insert(looks.end(), 14, "?talos");
  looks.insert(looks.end(), {"+600", "", ""});
  EXPECT_EQ(told_by(looks), (std::vector<std::string>{"13: Talos does not answer", "31: all is well again"}));
}

TEST(WatchStep, AWatchNotificationHasAnIdATitleDetailsAndAFixCommand) {
  WatchState state;
  for (std::int64_t look = 1; look <= 2; ++look) {
    const WordedLook worded("w2=cpus");
    state = watch_step(std::move(state), worded.look, {.now_seconds = start + look * 5 * minute});
  }
  ASSERT_EQ(state.undelivered.size(), 1U);
  const Message expected{.id = "ha-1800000600-1",
                         .kind = MessageKind::drift_opened,
                         .urgency = Urgency::warning,
                         .time_seconds = start + 10 * minute,
                         .cluster = "ha",
                         .title = "ha: w2 differs from what was applied",
                         .things = {{"w2", "w2=cpus"}},
                         .command = "tbx apply cluster.yaml"};
  EXPECT_EQ(state.undelivered.front(), expected);
}

TEST(WatchState, ADamagedOrNewerWatchStateFileIsRejected) {
  const auto told = [](const std::string& text) { return watch_state_from_json(text, "watch.json").error().message; };
  EXPECT_EQ(told(R"({"format_version": 2})"),
            "watch.json is damaged, or a newer tbx watch wrote it: update tbx, or delete the file, and tbx watch "
            "begins anew");
  EXPECT_EQ(told("[]"),
            "watch.json is damaged, or a newer tbx watch wrote it: update tbx, or delete the file, and tbx watch "
            "begins anew");
  EXPECT_EQ(told(R"({"format_version": 1, "findings": 3})").substr(0, 21), "watch.json: /findings");
}

}  // namespace
}  // namespace tbx
