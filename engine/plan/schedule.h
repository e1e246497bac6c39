// Which action starts next, within the limits. Used by one thread only, so it has no lock.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <queue>
#include <string>
#include <vector>

#include "engine/plan/plan.h"

namespace tbx {

/// An action that will not run, and the one whose failure is the cause.
struct Skipped {
  ActionId action = 0;
  ActionId because = 0;
  bool operator==(const Skipped&) const = default;
};

/// Hands out the actions of a plan: longest remaining path first, ties by plan order. Blocked ones, and what depends on
/// them, are never handed out. Each call costs O(log n), and O(1) for each dependency it frees; fail() costs O(n).
class Schedule {
 public:
  /// `parallel`: actions of all systems that run at once; 0: only the limits of systems and kinds hold.
  /// Pre: `plan` outlives the schedule.
  explicit Schedule(const Plan& plan, int parallel = 0);

  /// The next action that may start now; it counts as running. Empty: nothing has room, is ready, or may start.
  std::optional<ActionId> next();

  /// Gives the room of a running action to others, until it is resumed: it waits to be tried again.
  void pause(ActionId running);
  void resume(ActionId paused);

  void succeed(ActionId running);
  /// Also for a paused one. Returns everything that will not run because of it, each action once over all calls.
  std::vector<Skipped> fail(ActionId started);

  /// Nothing starts any more.
  void stop() { is_stopping_ = true; }
  bool is_stopping() const { return is_stopping_; }
  std::size_t running_count() const { return running_count_; }

 private:
  enum class State { waiting, blocked, ready, running, paused, finished, skipped };

  struct Ready {
    double remaining_seconds;
    ActionId action;
    /// Of two the more urgent is the greater.
    bool operator<(const Ready& other) const {
      return remaining_seconds != other.remaining_seconds ? remaining_seconds < other.remaining_seconds
                                                          : action > other.action;
    }
  };

  static constexpr std::size_t kind_count = std::variant_size_v<AnyOp>;

  void make_ready(ActionId action);
  void leave(ActionId action, State state);
  bool has_room(std::size_t kind) const;
  std::size_t kind_of(ActionId action) const { return plan_.actions[action].op.index(); }

  const Plan& plan_;
  std::size_t parallel_;
  bool is_stopping_ = false;
  std::vector<State> states_;
  std::vector<std::size_t> waiting_on_;
  std::vector<double> remaining_seconds_;
  std::vector<std::size_t> kinds_;  ///< the kinds of action that occur in the plan
  std::array<std::priority_queue<Ready>, kind_count> ready_;
  std::array<int, kind_count> running_of_kind_{};
  std::array<int, 5> running_of_system_{};
  std::size_t running_count_ = 0;
};

/// Of Talos' disk image, as it travels: by it the line is measured.
inline constexpr int megabytes_of_disk_image = 100;

/// What a host has shown of itself.
struct HostTimes {
  double line_mbit = 50;                       ///< that come down its line in a second
  std::map<std::string, double> seconds = {};  ///< that something took, by remembered_as()
};

/// Whether its new machines have container images in their drives.
bool has_images_at_hand(const Plan& plan);

/// A release by its name, all else by its kind; apart from others where images are at hand.
std::string remembered_as(const Op& op, bool are_images_at_hand);

/// How long each action takes: as on this host before, else by its kind and the line. A wait is shorter by what passes
/// before it begins.
std::vector<double> estimated_seconds(const Plan& plan, const HostTimes& times = {});

/// How long the plan would take if every estimate were right. Blocked actions don't count.
double simulated_makespan(const Plan& plan, int parallel = 0, const HostTimes& times = {});

/// About how much comes down the line: boot images, and the container images of Kubernetes and the catalogue's addons.
int megabytes_to_come(const Plan& plan);

/// No schedule within the limits is faster: the longest path, or the work of one system or kind through its limit.
/// Programs that read a plan as JSON find it there as `lower_bound_s`.
double makespan_lower_bound(const Plan& plan);

}  // namespace tbx
