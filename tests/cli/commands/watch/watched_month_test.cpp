// A month of a laptop with three control planes and two workers, watched by tbx every five minutes: it sleeps at night,
// wakes up in another network, an autoscaler works, and systems stop answering. People hear of each planted drift once
// and within two looks, of its end once, and of nothing else.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <iostream>
#include <optional>
#include <random>

#include "cli/commands/watch/watcher.h"
#include "providers/sim/verbs/world_verbs.h"
#include "tests/support/command_line.h"
#include "tests/support/sanitizer.h"

namespace tbx::test {
namespace {

constexpr const char* cluster = R"(apiVersion: tbx/v1
kind: Cluster
metadata: {name: ha}
spec:
  controlPlane: {count: 3, memory: 4Gi}
  workers: {count: 2, cpus: 2, memory: 4Gi, disk: 40Gi}
  addons: [cilium, metallb, traefik]
  accept: [{thing: traefik, field: Deployment traefik/traefik spec.replicas, between: [1, 5], why: its autoscaler}]
)";

constexpr int looks_of_an_hour = 12;
constexpr int looks_of_a_day = 16 * looks_of_an_hour;  // then the laptop sleeps for 8 hours

struct Planted {
  std::string verb;
  std::string thing;      ///< the name in the messages
  std::string undone_by;  ///< empty: by an apply
};

const std::vector<Planted> kinds{{"set ha-worker-01 cpus=4", "ha-worker-01", "set ha-worker-01 cpus=2"},
                                 {"edit-release traefik logs.general.level=DEBUG", "traefik", ""},
                                 {"delete-machine ha-worker-02", "ha-worker-02", ""},
                                 {"power-off ha-cp-02", "ha-cp-02", "power-on ha-cp-02"},
                                 {"set ha-cp-03 memory=6Gi", "ha-cp-03", ""}};

/// The resident memory of this process; 0 if the system does not report it.
std::size_t resident_kibibytes() {
  std::ifstream file("/proc/self/statm");
  std::size_t all = 0;
  std::size_t resident = 0;
  file >> all >> resident;
  return resident * 4;
}

/// "ha-cp-02 differs", "ha-cp-02 no longer needs your attention", "Talos is silent", "Talos answers again"
std::string as_told(const MessageThing& thing) {
  if (thing.text == "no longer needs your attention" || thing.text == "answers again")
    return thing.name + " " + thing.text;
  return thing.name + (thing.text.starts_with("has not answered") ? " is silent" : " differs");
}

class WatchedMonth : public CommandTest {
 protected:
  using Told = std::vector<std::string>;

  WatchedMonth() {
    write("cluster.yaml", cluster);
    expect(0, "apply cluster.yaml --sim w.json --yes");
    world_ = sim::WorldFile::open("w.json").value();
    arguments_.sim = {.file = "w.json", .systems = {all_systems.begin(), all_systems.end()}};
    start_watch();
  }

  /// Starts a new watcher, as after a restart of the computer.
  void start_watch() {
    watcher_.reset();
    watcher_.emplace(arguments_, streams_, [this](const Message& message) {
      for (const MessageThing& thing : message.things) told_.push_back(as_told(thing));
      ++messages_;
      return Status{};
    });
  }

  void world(const std::string& verb) {
    const Result<std::string> said = sim::run_world_verb(world_, words_of(verb));
    EXPECT_TRUE(said) << verb << ": " << (said ? "" : said.error().message);
  }

  void look() {
    world("wait 5m");
    const bool is_moved = is_autoscaling_ && chance_() % looks_of_an_hour == 0;
    if (is_moved) world(fmt::format("autoscale traefik {}", 1 + chance_() % 5));
    ++looks_;
    ++looks_today_;
    EXPECT_EQ(watcher_->step(), ExitCode::done) << said_.str();
  }

  /// Runs `looks` checks, and expects exactly these messages.
  void hear(int looks, const Told& expected) {
    for (int i = 0; i < looks && told_.size() < expected.size(); ++i) look();
    EXPECT_EQ(told_, expected) << "on day " << day_ << ", look " << looks_today_;
    told_.clear();
  }

  void hear_nothing(int looks) {
    for (int i = 0; i < looks; ++i) look();
    hear(0, {});
  }

  void sleep(int hours) {
    hear_nothing(std::max(looks_of_a_day - looks_today_, 0));
    for (constexpr int day = 24; hours > 0; hours -= day) world(fmt::format("wait {}h", std::min(hours, day)));
    ASSERT_TRUE(world_.fold());
    looks_today_ = 0;
  }

  void plant(const Planted& planted) {
    world(planted.verb);
    hear(2, {planted.thing + " differs"});
    hear_nothing(any(looks_of_an_hour));
    if (planted.undone_by.empty()) {
      expect(0, "apply cluster.yaml --sim w.json --yes");
    } else {
      world(planted.undone_by);
    }
    hear(4, {planted.thing + " no longer needs your attention"});
    ++drifts_;
  }

  /// The systems are silent for so many looks. People hear of the first after an hour.
  void silence(const std::vector<std::string>& systems, const std::string& name, int looks) {
    for (const std::string& system : systems) world("hide " + system);
    if (looks > looks_of_an_hour) hear(looks_of_an_hour + 1, {name + " is silent"});
    hear_nothing(looks > looks_of_an_hour ? looks - looks_of_an_hour - 1 : looks);
    for (const std::string& system : systems) world("unhide " + system);
    if (looks > looks_of_an_hour) hear(2, {name + " answers again"});
  }

  const auto& any_of(const auto& all) { return all.at(chance_() % all.size()); }
  int any(int below) { return static_cast<int>(chance_() % static_cast<unsigned>(below)); }

  WatchArguments arguments_{.spec = "cluster.yaml"};
  std::istringstream in_;
  std::ostringstream said_;
  Streams streams_{.in = in_, .out = said_, .err = said_};
  sim::WorldFile world_ = sim::WorldFile::in_memory();
  std::optional<Watcher> watcher_;
  std::mt19937 chance_{static_cast<unsigned>(testing::UnitTest::GetInstance()->random_seed())};
  bool is_autoscaling_ = true;
  Told told_;
  int messages_ = 0;
  int drifts_ = 0;
  int looks_ = 0;
  int looks_today_ = 0;
  int day_ = 0;
};

/// What happens on single days, beside the planted drifts; on all others chance decides.
class EventfulMonth : public WatchedMonth {
 protected:
  void spend_afternoon() {
    constexpr int hour = looks_of_an_hour;
    switch (day_) {
      case 2:
        return silence({"kubernetes", "helm"}, "Kubernetes", 2 * hour);  // Helm asks through the same API
      case 6:
        return leave_the_range();
      case 4:
        world("hide talos ha-worker-02");
        return hear(hour + 1, {"Talos is silent"});
      case 5:
        world("unhide talos ha-worker-02");
        return hear(2, {"Talos answers again"});
      case 7:
        return silence({"hyperv"}, "", hour * 2 / 3);  // too short to be told
      case 13:
        return silence({"hyperv"}, "Hyper-V", 3 * hour);
      default:
        return disturb_a_little();
    }
  }

  /// An autoscaler causes a message only when it leaves the range in the file.
  void leave_the_range() {
    is_autoscaling_ = false;
    world("autoscale traefik 7");
    hear(2, {"traefik differs"});
    hear_nothing(looks_of_an_hour);
    world("autoscale traefik 3");
    hear(2, {"traefik no longer needs your attention"});
    is_autoscaling_ = true;
    ++drifts_;
  }

  void disturb_a_little() {
    constexpr std::array systems{"hyperv", "talos", "kubernetes", "helm", "access"};
    switch (any(4)) {
      case 0:
        silence({any_of(systems)}, "", 1 + any(looks_of_an_hour / 2));
        break;
      case 1:
        world("power-off ha-worker-01");
        world("at 60 power-on ha-worker-01");
        break;
      case 2:
        start_watch();
        break;
      default:
        break;
    }
    hear_nothing(looks_of_an_hour);
  }

  void spend_day() {
    if (day_ > 1) world("readdress");  // another network: the switch has another subnet
    hear_nothing(looks_of_an_hour + any(2 * looks_of_an_hour));
    const bool is_one_silent = day_ == 5;  // an apply would wait for its Talos
    if (day_ % 3 != 0) plant(is_one_silent ? kinds.front() : any_of(kinds));
    spend_afternoon();
  }
};

/// Ordinarily it ends after the first weekend, which the laptop sleeps through; `make proof` has the whole month.
TEST_F(EventfulMonth, WatchReportsEachInjectedDriftOnceAndNothingElse) {
  const bool is_whole = std::getenv("TBX_THOROUGH") != nullptr;
  constexpr int of_the_first_days = 3;
  constexpr int friday = 8;
  constexpr std::size_t most_growth_kibibytes = 2048;
  const int days = is_whole ? 30 : friday;
  const std::clock_t began = std::clock();
  std::size_t memory = 0;
  for (day_ = 1; day_ <= days && !HasFailure(); ++day_) {
    spend_day();
    sleep(day_ == friday ? 8 + 48 : 8);
    if (day_ == friday) day_ += 2;
    if (day_ == of_the_first_days) memory = resident_kibibytes();
  }
  EXPECT_EQ(drifts_, is_whole ? 20 : 7);
  const std::size_t now = resident_kibibytes();
  EXPECT_TRUE(is_sanitized || now < memory + most_growth_kibibytes) << now;
  std::cout << fmt::format(
      "{} looks, {} drifts, {} messages in {:.0f} s; {} KiB of memory after {} days, {} at the end\n", looks_, drifts_,
      messages_, static_cast<double>(std::clock() - began) / CLOCKS_PER_SEC, memory, of_the_first_days, now);
}

}  // namespace
}  // namespace tbx::test
