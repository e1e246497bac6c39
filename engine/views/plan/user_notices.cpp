#include "engine/views/plan/user_notices.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "engine/plan/schedule.h"
#include "engine/views/plan/plan_outline.h"
#include "specs/base/some_of.h"
#include "specs/quantity.h"

namespace tbx {
namespace {

using Names = std::set<std::string>;

/// The effects of a plan on the nodes and on everything else.
struct Noticed {
  Names made, deleted, control_planes, drained, restarted, others;
  std::int64_t memory_mib = 0;
  std::int64_t disk_gib = 0;
  std::size_t addons = 0;
  bool is_new_cluster = false;
  bool upgrades_kubernetes = false;
};

Names without(Names names, const Names& others) {
  std::erase_if(names, [&](const std::string& name) { return others.contains(name); });
  return names;
}

class Notices {
 public:
  Notices(const Plan& plan, const RenderOptions& options) : plan_(plan), options_(options) {
    for (const Action& action : plan.actions) take(action);
    // Sizes come last: a replaced node already has its memory and disk, and doesn't count as new.
    for (const Action& action : plan.actions) take_size(action.op);
  }

  std::vector<std::string> all() {
    const Names gone = without(noticed_.deleted, noticed_.made);
    const Names fresh = without(noticed_.made, noticed_.deleted);
    say_of(gone, "{} deleted, with all data on {}", "is", "are", "it", "them");
    say_of(without(noticed_.deleted, gone), "{} replaced, and {} data is lost", "is", "are", "its", "their");
    say_new(fresh);
    if (plan_.purpose == Purpose::sleep) {
      say_of(noticed_.restarted, "{} down; {} data stays", "shuts", "shut", "its", "their");
    } else {
      say_restarts(without(without(noticed_.restarted, noticed_.deleted), noticed_.made));
      say_of(without(without(noticed_.drained, noticed_.restarted), noticed_.deleted), "{} drained", "is", "are", "",
             "");
    }
    if (noticed_.upgrades_kubernetes) {
      const bool is_alone = options_.control_planes == 1;
      say(fmt::format("Kubernetes is upgraded node by node{}",
                      is_alone ? "; the Kubernetes API is briefly unavailable" : ""));
    }
    say_others();
    if (said_.empty() && !plan_.actions.empty()) say("no running node or pod is disturbed");
    if (options_.estimate_seconds > 0 && !plan_.actions.empty()) say(time_text(options_));
    return std::move(said_);
  }

 private:
  void say(std::string sentence) { said_.push_back(std::move(sentence)); }

  void take(const Action& action) {
    const std::string& target = target_of(action.op);
    if (std::holds_alternative<CreateMachine>(action.op)) noticed_.made.insert(target);
    if (std::holds_alternative<InstallRelease>(action.op)) ++noticed_.addons;
    if (std::holds_alternative<BootstrapEtcd>(action.op)) noticed_.is_new_cluster = true;
    if (std::holds_alternative<AwaitEtcdMember>(action.op)) noticed_.control_planes.insert(target);
    const bool is_lost = action.impact == Impact::data_loss;
    if (std::holds_alternative<UpgradeKubernetes>(action.op)) {
      noticed_.upgrades_kubernetes = true;
    } else if (is_about_node(action.op) && is_lost) {
      noticed_.deleted.insert(target);
    } else if (std::holds_alternative<DrainNode>(action.op)) {
      noticed_.drained.insert(target);
    } else if (action.impact >= Impact::restart) {
      (is_about_node(action.op) ? noticed_.restarted : noticed_.others).insert(target);
    }
  }

  void take_size(const Op& op) {
    if (noticed_.deleted.contains(target_of(op))) return;
    if (const auto* machine = std::get_if<CreateMachine>(&op)) noticed_.memory_mib += machine->memory_mib;
    if (const auto* disk = std::get_if<CreateDisk>(&op)) noticed_.disk_gib += disk->size_gib;
  }

  std::string named(const Names& names) const {
    std::vector<std::string> sorted(names.begin(), names.end());
    std::ranges::sort(sorted, natural_less);
    return printable(node_ranges(sorted, ellipsis(options_.style)));
  }

  /// `sentence` has a place for the verb and one for the pronoun.
  void say_of(const Names& names, fmt::string_view sentence, const char* verb, const char* verb_of_many,
              const char* pronoun, const char* pronoun_of_many) {
    if (names.empty()) return;
    const bool is_one = names.size() == 1;
    say(fmt::format(
        "{} {}", named(names),
        fmt::format(fmt::runtime(sentence), is_one ? verb : verb_of_many, is_one ? pronoun : pronoun_of_many)));
  }

  void say_new(const Names& fresh) {
    if (fresh.empty()) return;
    std::string sizes = memory_text(noticed_.memory_mib) + " of memory";
    if (noticed_.disk_gib > 0) sizes += fmt::format(", disks of up to {}Gi", noticed_.disk_gib);
    if (!noticed_.is_new_cluster) return say(fmt::format("new: {}, with {}", named(fresh), sizes));
    if (noticed_.addons > 0) sizes += ", " + counted(noticed_.addons, "addon");
    say(fmt::format("a new cluster: {}, {}", counted(fresh.size(), "VM"), sizes));
  }

  void say_restarts(Names restarted) {
    const Names with_the_api = without(restarted, without(restarted, noticed_.control_planes));
    if (options_.control_planes == 1 && with_the_api.size() == 1) {
      const std::string& node = *with_the_api.begin();
      say(fmt::format("the Kubernetes API is unavailable for about {}, while {} restarts",
                      duration_text(seconds_away(node)), printable(node)));
      restarted.erase(node);
    }
    if (restarted.empty()) return;
    say(named(restarted) + (restarted.size() == 1 ? " restarts" : " restart in turn"));
  }

  /// How long the node is away: from the first step that makes it unavailable until its etcd answers.
  double seconds_away(const std::string& node) const {
    const std::vector<double> seconds = estimated_seconds(plan_);
    double sum = 0;
    bool is_away = false;
    for (ActionId id = 0; id < plan_.actions.size(); ++id) {
      const Action& action = plan_.actions[id];
      if (target_of(action.op) != node) continue;
      is_away = is_away || action.impact == Impact::restart;
      if (is_away) sum += seconds[id];
      if (std::holds_alternative<AwaitEtcdMember>(action.op)) is_away = false;
    }
    return sum;
  }

  void say_others() {
    constexpr std::size_t most_named = 8;
    const std::vector<std::string> names(noticed_.others.begin(), noticed_.others.end());
    if (!names.empty()) say("affected: " + printable(some_of(names, most_named)));
  }

  const Plan& plan_;
  const RenderOptions& options_;
  Noticed noticed_;
  std::vector<std::string> said_;
};

}  // namespace

std::vector<std::string> notices_of(const Plan& plan, const RenderOptions& options) {
  return Notices(plan, options).all();
}

/// The estimates of the actions assume a fast enough internet connection. If it is too slow, the download time counts.
std::string time_text(const RenderOptions& options) {
  constexpr int least_megabytes = 20;  // Smaller downloads are not mentioned.
  constexpr int gigabyte = 1000;
  constexpr double much_longer = 1.1;
  const int megabytes = options.megabytes;
  if (megabytes < least_megabytes) return "about " + duration_text(options.estimate_seconds);
  const std::string size =
      megabytes < gigabyte ? fmt::format("{} MB", megabytes) : fmt::format("{:.1f} GB", megabytes / double{gigabyte});
  const double of_line = options.line_mbit > 0 ? megabytes * 8 / options.line_mbit : 0;
  if (of_line > much_longer * options.estimate_seconds) {
    return fmt::format("about {}; {} to download at {:.0f} Mbit/s", duration_text(of_line), size, options.line_mbit);
  }
  return fmt::format("about {}; {} to download", duration_text(options.estimate_seconds), size);
}

}  // namespace tbx
