// Estimates how long each action will take. schedule.h declares these functions.
#include <algorithm>
#include <optional>
#include <set>

#include "engine/plan/schedule.h"
#include "specs/addons/catalogue.h"

namespace tbx {
namespace {

/// The shortest wait for a release: a pod on the last node, or an address, still needs this long.
constexpr double least_wait_seconds = 5;

/// Finds when a release's pods can start: once the release is installed and the first node is Ready.
class PodsStart {
 public:
  void note(const Op& before, double done_at) {
    if (std::holds_alternative<AwaitNode>(before)) {
      first_node_at_ = std::min(first_node_at_.value_or(done_at), done_at);
    } else if (std::holds_alternative<InstallRelease>(before) || std::holds_alternative<UpgradeRelease>(before)) {
      installed_at_ = done_at;
    }
  }
  std::optional<double> at() const {
    return installed_at_ ? std::optional(std::max(*installed_at_, first_node_at_.value_or(0))) : first_node_at_;
  }

 private:
  std::optional<double> installed_at_;
  std::optional<double> first_node_at_;
};

bool gives_images(const Action& action) {
  const auto* machine = std::get_if<CreateMachine>(&action.op);
  return machine != nullptr && !machine->image_cache.empty();
}

/// The part of an estimate that is not spent downloading. 0 means that the op's time does not depend on the network.
struct SecondsWithoutLine {
  double operator()(const DownloadImage&) const { return 2; }
  double operator()(const FetchImages&) const { return 20; }
  double operator()(const AwaitEtcdMember&) const { return 12; }
  double operator()(const AwaitApi&) const { return 20; }
  double operator()(const AwaitNode&) const { return 20; }
  double operator()(const AwaitRelease&) const { return 30; }
  double operator()(const PullImages& op) const { return op.of_all_pods ? 60 : 15; }
  double operator()(const auto&) const { return 0; }
};

bool is_download(const Op& op) {
  return std::holds_alternative<DownloadImage>(op) || std::holds_alternative<FetchImages>(op);
}

/// Scales an op's estimate, which assumes 50 Mbit/s, to the speed of the host's connection.
double seconds_on_line(const Op& op, double line_mbit, bool has_images) {
  constexpr double usual_line_mbit = 50;
  const double all = estimate_seconds(op);
  const double without_line = std::visit(SecondsWithoutLine(), op);
  if (without_line == 0) return all;
  const double share = has_images && !is_download(op) ? 0 : usual_line_mbit / line_mbit;
  return without_line + share * (all - without_line);
}

/// Compressed download sizes. The control plane's figure covers API server, controller manager, scheduler, etcd,
/// CoreDNS and pause, as the events of kubelet 1.32 report them. The kubelet's own figure is a guess.
constexpr int megabytes_of_control_plane = 125;
constexpr int megabytes_of_kubelet = 75;
constexpr int megabytes_of_installer = 100;
constexpr int megabytes_of_iso = 320;

class Line {
 public:
  void take(const Op& op) {
    if (const auto* image = std::get_if<DownloadImage>(&op)) once_ += image_of_disk(*image);
    if (const auto* machine = std::get_if<CreateMachine>(&op); machine != nullptr && machine->image_cache.empty()) {
      machines_.insert(machine->target);
      once_ += machine->image.empty() ? 0 : megabytes_of_installer;
    }
    const bool is_new_member = std::holds_alternative<AwaitEtcdMember>(op) && machines_.contains(target_of(op));
    once_pulled_ += is_new_member ? megabytes_of_control_plane : 0;
    const auto* release = std::get_if<InstallRelease>(&op);
    const CatalogueEntry* entry = release == nullptr ? nullptr : find_in_catalogue(release->target);
    if (entry == nullptr) return;
    once_pulled_ += entry->megabytes;
    on_each_node_ += entry->megabytes_on_each_node;
  }
  int megabytes(bool are_images_at_hand) const {
    // Even without new machines, at least one node pulls a new addon.
    const int machines = static_cast<int>(machines_.size());
    const int pulled = once_pulled_ + machines * megabytes_of_kubelet + std::max(machines, 1) * on_each_node_;
    return once_ + (are_images_at_hand ? 0 : pulled);
  }

 private:
  static int image_of_disk(const DownloadImage& image) {
    return is_disk_image(image.target) ? megabytes_of_disk_image : megabytes_of_iso;
  }

  int once_ = 0;
  int once_pulled_ = 0;
  int on_each_node_ = 0;
  std::set<std::string> machines_;  ///< the new machines that have no ISO of container images
};

}  // namespace

bool has_images_at_hand(const Plan& plan) { return std::ranges::any_of(plan.actions, gives_images); }

std::string remembered_as(const Op& op, bool are_images_at_hand) {
  const bool is_release = traits_of(op).about == About::release;
  const std::string name = is_release ? id_of(op) : std::string(traits_of(op).name);
  return are_images_at_hand ? name + " with images" : name;
}

std::vector<double> estimated_seconds(const Plan& plan, const HostTimes& times) {
  std::vector<double> seconds(plan.actions.size());
  std::vector<double> done_at(plan.actions.size());
  const bool has_images = has_images_at_hand(plan);
  for (ActionId id = 0; id < seconds.size(); ++id) {
    const Op& op = plan.actions[id].op;
    double starts_at = 0;
    PodsStart pods;
    for (const ActionId earlier : plan.graph.before(id)) {
      starts_at = std::max(starts_at, done_at[earlier]);
      pods.note(plan.actions[earlier].op, done_at[earlier]);
    }
    const auto before = times.seconds.empty() ? times.seconds.end() : times.seconds.find(remembered_as(op, has_images));
    if (before != times.seconds.end()) {
      seconds[id] = before->second;
    } else {
      seconds[id] = seconds_on_line(op, times.line_mbit, has_images);
      // Pods start while their release still waits for something else, such as an address or the last node.
      if (std::holds_alternative<AwaitRelease>(op) && pods.at()) {
        seconds[id] = std::max(least_wait_seconds, seconds[id] - (starts_at - *pods.at()));
      }
    }
    done_at[id] = starts_at + seconds[id];
  }
  return seconds;
}

int megabytes_to_come(const Plan& plan) {
  Line line;
  for (const Action& action : plan.actions) line.take(action.op);
  return line.megabytes(has_images_at_hand(plan));
}

}  // namespace tbx
