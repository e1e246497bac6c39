// Chooses between the simulated world and the real tools, and builds the providers of the first.
#include "cli/wiring/wire.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <tuple>

#include "cli/terminal/interrupt.h"
#include "cli/wiring/real_outside.h"
#include "providers/sim/sim_provider.h"
#include "providers/sim/sim_runner.h"
#include "providers/sim/world_lock.h"
#include "providers/support/tools/call_log.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

/// A world, and all that lives in it.
class SimulatedOutside : public Outside {
 public:
  SimulatedOutside(sim::WorldFile file, const SimArguments& sim, const ClusterSpec& spec,
                   const std::filesystem::path& folder, const std::string& command)
      : Outside(spec),
        rate_(sim.pace),
        simulation_(std::move(file),
                    {.credentials = std::make_unique<sim::CredentialFolder>(folder), .systems = sim.systems}),
        owned_(sim::make_providers(simulation_)),
        runner_(simulation_, this->spec(), {.pace = sim.pace, .presses = &interrupt_count()}),
        lock_(simulation_, command) {
    for (const auto& provider : owned_) providers_.push_back(provider.get());
  }

  const std::vector<Provider*>& providers() const override { return providers_; }
  Runner& runner() override { return runner_; }
  ClusterLock& lock() override { return lock_; }
  Status finish() override { return simulation_.file().fold(); }
  bool is_simulated() const override { return true; }
  double rate() const override { return rate_; }

 private:
  double rate_;
  sim::Simulation simulation_;
  std::vector<std::unique_ptr<Provider>> owned_;
  std::vector<Provider*> providers_;
  sim::SimRunner runner_;
  sim::WorldLock lock_;
};

}  // namespace

tl::unexpected<Error> no_bundle_of_simulated_host() {
  return failure(ErrorKind::rejected, "a bundle can't be used with a simulated host: leave out --sim");
}

std::vector<Provider*> Outside::only(std::initializer_list<System> systems) const {
  std::vector<Provider*> found;
  std::ranges::copy_if(providers(), std::back_inserter(found), [&](const Provider* provider) {
    return std::ranges::find(systems, provider->system()) != systems.end();
  });
  return found;
}

bool Outside::go_on_with(const ClusterSpec& spec) {
  const auto what_it_was_made_for = [](const ClusterSpec& of) {
    return std::tie(of.name, of.hyperv, of.arch, of.talos_version, of.schematic, of.kubernetes_version, of.addons);
  };
  if (what_it_was_made_for(spec) != what_it_was_made_for(spec_)) return false;
  spec_ = spec;
  return true;
}

Result<BundledFiles> Outside::files_to_carry(const std::vector<std::string>&, const std::stop_token&) {
  return no_bundle_of_simulated_host();
}

Result<std::filesystem::path> Outside::place_of_carried(const std::string&) { return no_bundle_of_simulated_host(); }

Status Outside::install_carried(const std::string&, const std::filesystem::path&, const std::stop_token&) {
  return no_bundle_of_simulated_host();
}

std::string call_log_file(const SimArguments& sim) {
  if (!sim.log.empty()) return sim.log;
  std::string log = read_environment("TBX_LOG").value_or("");
  if (log.empty() || sim.systems.size() < all_systems.size()) return log;
  return text_from_path(path_from_text(sim.file + ".out") / path_from_text(log).filename());
}

Status open_call_log(const SimArguments& sim) { return log_calls_to(path_from_text(call_log_file(sim))); }

Result<std::unique_ptr<Outside>> wire(const SimArguments& sim, const ClusterSpec& spec,
                                      const std::filesystem::path& folder, const std::string& command) {
  if (Status is_open = open_call_log(sim); !is_open) return tl::unexpected(is_open.error());
  if (sim.file.empty()) return make_real_outside(std::nullopt, sim, spec, folder, command);
  Result<sim::WorldFile> file = sim::WorldFile::open(path_from_text(sim.file));
  if (!file) return tl::unexpected(file.error());
  if (sim.systems.size() < all_systems.size()) return make_real_outside(*std::move(file), sim, spec, folder, command);
  return std::make_unique<SimulatedOutside>(*std::move(file), sim, spec, folder, command);
}

}  // namespace tbx
