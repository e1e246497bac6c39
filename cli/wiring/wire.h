// What a command talks to: everything outside that concerns one cluster.
#pragma once

#include <filesystem>
#include <initializer_list>
#include <memory>
#include <stop_token>
#include <string>
#include <utility>
#include <vector>

#include "cli/arguments/arguments.h"
#include "engine/run/provider.h"
#include "engine/run/runner.h"
#include "providers/support/images/bundle.h"
#include "providers/support/images/image_store.h"
#include "specs/base/error.h"
#include "specs/cluster_spec.h"

namespace tbx {

/// Everything outside that one cluster needs. It owns the providers, the runner and the lock, and may live for weeks.
class Outside {
 public:
  explicit Outside(ClusterSpec spec) : spec_(std::move(spec)) {}
  virtual ~Outside() = default;
  Outside(const Outside&) = delete;
  Outside& operator=(const Outside&) = delete;

  /// In the order of looking.
  virtual const std::vector<Provider*>& providers() const = 0;
  /// Those of these systems, in the same order.
  std::vector<Provider*> only(std::initializer_list<System> systems) const;
  virtual Runner& runner() = 0;
  virtual ClusterLock& lock() = 0;

  /// From now on this is what the cluster should be. False where that takes another outside, since the cluster's name,
  /// its host, its versions or its addons are others: then nothing has changed. Pre: nothing runs in the runner.
  bool go_on_with(const ClusterSpec& spec);
  /// To be called after changes, when nothing runs any more.
  virtual Status finish() = 0;

  /// All of it: its time is virtual, its credentials open nothing.
  virtual bool is_simulated() const { return false; }
  /// Seconds of the runner's time that pass in a second; 0: it does not wait.
  virtual double rate() const { return 1; }

  /// What whoever asked for the changes has to know when they are over, such as that a VM lost its power. Each is given
  /// once.
  virtual std::vector<std::string> take_warnings() { return {}; }
  /// What whoever agrees to a plan should know of it that the plan does not say; empty: nothing.
  virtual std::string foresee(const Plan&) { return {}; }
  /// Releases of Talos that a look found on real machines, also where talosctl does not fit them.
  virtual std::vector<std::string> running_talos() { return {}; }
  /// What a bundle for another machine holds, with these images of the host.
  virtual Result<BundledFiles> files_to_carry(const std::vector<std::string>& images, const std::stop_token& stop);
  /// Where a file of a bundle belongs on this machine.
  virtual Result<std::filesystem::path> place_of_carried(const std::string& name);
  /// Makes a file of a bundle usable after it was unpacked to that place.
  virtual Status install_carried(const std::string& name, const std::filesystem::path& place,
                                 const std::stop_token& stop);
  /// Those on the medium that this command made.
  virtual std::vector<StoredImage> fetched_images() { return {}; }

 protected:
  /// With its secrets. The runner and the lock refer to it.
  const ClusterSpec& spec() const { return spec_; }

 private:
  ClusterSpec spec_;
};

/// The error for a bundle that is to be packed or unpacked while Hyper-V is simulated.
tl::unexpected<Error> no_bundle_of_simulated_host();

/// That of --log, else of TBX_LOG; where all is simulated, one of that name beside the world. Empty: none is wanted.
std::string call_log_file(const SimArguments& sim);

/// From now on calls are written there. Error: the file can't be written.
Status open_call_log(const SimArguments& sim);

/// `folder`: _out/<cluster>, where secrets and credentials lie. `command`: what the lock tells others, "tbx apply".
/// Errors: those of opening the world's file, where one is named.
Result<std::unique_ptr<Outside>> wire(const SimArguments& sim, const ClusterSpec& spec,
                                      const std::filesystem::path& folder, const std::string& command);

}  // namespace tbx
