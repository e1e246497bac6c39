// Builds the providers of the real tools, and those of a simulated world for what is not real.
#include "cli/wiring/real_outside.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <mutex>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "cli/terminal/interrupt.h"
#include "cli/wiring/fetch_tools.h"
#include "cli/wiring/needed_tools.h"
#include "engine/facts/open_versions.h"
#include "engine/run/thread_runner.h"
#include "providers/access/access_provider.h"
#include "providers/helm/helm_provider.h"
#include "providers/hyperv/host_lock.h"
#include "providers/hyperv/hyperv_provider.h"
#include "providers/kubernetes/kubernetes_provider.h"
#include "providers/sim/sim_provider.h"
#include "providers/sim/systems/learn_machines.h"
#include "providers/sim/world_lock.h"
#include "providers/support/disks/unpack_disk.h"
#include "providers/support/images/fetch_images.h"
#include "providers/support/powershell/host_connection.h"
#include "providers/support/tools/local_tools.h"
#include "providers/support/tools/own_tools.h"
#include "providers/talos/talos_provider.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

constexpr std::string_view of_host = "host/";
constexpr std::string_view of_charts = "charts/";
constexpr std::string_view of_tools = "tools/";

/// Whether the path, appended to a folder, stays in that folder.
bool stays_below(const std::filesystem::path& path) {
  return path.is_relative() && !path.has_root_name() &&
         std::ranges::find(path, std::filesystem::path("..")) == path.end();
}

void make_executable(const std::filesystem::path& program) {
  using std::filesystem::perms;
  std::error_code ignored;
  std::filesystem::permissions(program, perms::owner_all | perms::group_exec | perms::others_exec,
                               std::filesystem::perm_options::add, ignored);
}

/// The tools of this computer, the connection to the host, and the providers that ask them.
class RealOutside : public Outside {
 public:
  RealOutside(std::optional<sim::WorldFile> world, const SimArguments& sim, const ClusterSpec& wanted,
              const std::filesystem::path& folder, const std::string& command)
      : Outside(wanted), folder_(folder), tools_(fitting_releases(wanted)) {
    if (world) simulate(*std::move(world), sim);
    for (const System system : all_systems) {
      if (!simulation_ || !sim.systems.contains(system)) owned_.push_back(provider(system));
    }
    for (const auto& each : owned_) providers_.push_back(each.get());
    if (simulation_ && sim.systems.contains(System::hyperv)) {
      lock_ = std::make_unique<sim::WorldLock>(*simulation_, command);
    } else {
      lock_ = std::make_unique<HostLock>(*powershell_, spec(), folder_, command, connection_->own_process());
    }
    runner_.emplace(spec(), providers_, most_that_runs_at_once(), &interrupt_count());
  }

  const std::vector<Provider*>& providers() const override { return providers_; }
  Runner& runner() override { return *runner_; }
  ClusterLock& lock() override { return *lock_; }
  Status finish() override { return simulation_ ? simulation_->file().fold() : Status(); }

  std::string foresee(const Plan& plan) override { return talos_ == nullptr ? "" : talos_->foresee(plan); }

  std::vector<std::string> running_talos() override {
    return talos_ == nullptr ? std::vector<std::string>() : talos_->running_releases();
  }

  std::vector<std::string> take_warnings() override {
    const std::scoped_lock lock(mutex_);
    return std::exchange(warnings_, {});
  }

  /// Collects the files for a bundle: these images of the host, the spec's charts, and the fitting tools in tbx's
  /// folder.
  Result<BundledFiles> files_to_carry(const std::vector<std::string>& images, const std::stop_token& stop) override {
    BundledFiles files;
    for (const std::string& image : images) {
      const auto file = path_on_host(image).and_then([&](const std::string& path) { return files_.get(path, stop); });
      if (!file) return tl::unexpected(file.error());
      files.emplace(std::string(of_host) + image, *file);
    }
    for (const std::filesystem::path& chart :
         helm_ == nullptr ? std::vector<std::filesystem::path>() : helm_->kept_charts(spec())) {
      files.emplace(std::string(of_charts) + text_from_path(chart.lexically_relative(own_folder("charts"))), chart);
    }
    for (const auto& [tool, fitting] : fitting_releases(spec())) {
      const std::filesystem::path program = fitting_own_tool(tool, fitting);
      if (!program.empty()) files.emplace(std::string(of_tools) + text_from_path(program.filename()), program);
    }
    return files;
  }

  Result<std::filesystem::path> place_of_carried(const std::string& name) override {
    if (host_ == nullptr) return no_bundle_of_simulated_host();
    const std::string rest = name.substr(std::min(name.size(), name.find('/') + 1));
    const std::filesystem::path below = path_from_text(rest);
    const bool is_one_file = !below.has_parent_path();
    if (!rest.empty() && stays_below(below) && !own_tools_folder().empty()) {
      if (name.starts_with(of_host) && is_one_file) {
        return path_on_host(rest).map([&](const std::string& path) { return files_.local_file(path); });
      }
      if (name.starts_with(of_charts)) return own_folder("charts") / below;
      if (name.starts_with(of_tools) && is_one_file) return own_tools_folder() / below;
    }
    return failure(ErrorKind::rejected,
                   fmt::format("tbx fetch did not make this bundle: it contains an unexpected file, {}", name));
  }

  Status install_carried(const std::string& name, const std::filesystem::path& place,
                         const std::stop_token& stop) override {
    if (name.starts_with(of_tools)) make_executable(place);
    if (!name.starts_with(of_host)) return {};
    return path_on_host(name.substr(of_host.size())).and_then([&](const std::string& path) {
      return files_.put(path, stop);
    });
  }

  std::vector<StoredImage> fetched_images() override {
    const std::scoped_lock lock(mutex_);
    return fetched_images_;
  }

 private:
  Result<std::string> path_on_host(const std::string& image) {
    return host_ == nullptr ? no_bundle_of_simulated_host() : host_->path_of_image(spec(), image);
  }

  void simulate(sim::WorldFile world, const SimArguments& sim) {
    simulation_.emplace(std::move(world),
                        sim::SimOptions{.credentials = std::make_unique<sim::CredentialFolder>(folder_),
                                        .systems = sim.systems,
                                        .pace = sim.pace > 0 ? sim.pace : 1});
    owned_ = sim::make_providers(*simulation_);
    if (!sim.systems.contains(System::talos)) return;
    // Nothing listens at the addresses of nodes whose Talos is simulated.
    where_ = [this](const std::vector<std::string>& addresses, const std::stop_token&) {
      const std::scoped_lock lock(simulation_->mutex());
      return sim::where_guests_answer(simulation_->world(), addresses);
    };
  }

  std::unique_ptr<Provider> provider(System system) {
    switch (system) {
      case System::hyperv: {
        auto host = std::make_unique<HypervProvider>(*powershell_, *downloads_, files_, folder_, where_,
                                                     shutdown_help(), image_makers());
        host_ = host.get();
        return host;
      }
      case System::talos: {
        auto talos = std::make_unique<TalosProvider>(
            tools_, folder_, [this](const ReleaseRange& fitting) { return tools_.change("talosctl", fitting); },
            images_of_node());
        talos_ = talos.get();
        return talos;
      }
      case System::kubernetes: {
        auto kubernetes = std::make_unique<KubernetesProvider>(tools_, folder_);
        kubernetes->take_charts_from([this](const AddonSpec& addon) {
          return helm_ == nullptr ? std::filesystem::path() : helm_->kept_chart_of(addon);
        });
        return kubernetes;
      }
      case System::helm: {
        auto helm = std::make_unique<HelmProvider>(tools_, folder_, own_folder("charts"));
        helm_ = helm.get();
        return helm;
      }
      case System::access:
        return std::make_unique<AccessProvider>(folder_);
    }
    return nullptr;
  }

  ImageMakers image_makers() {
    return {
        .unpack_disk = unpack_disk,
        .fetch_images = [this](const FetchImages& wish, const ApplyContext& context, const std::filesystem::path& iso,
                               const std::stop_token& stop) -> Status {
          if (helm_ == nullptr) return failure(ErrorKind::rejected, "Helm is simulated");
          const std::string talos = with_running_versions(context.spec, context.found).talos_version;
          context.waiting_for("tbx is looking for a version of talosctl that can list the images of Talos " + talos);
          const auto talosctl = exact_talosctl(tools_, talos, stop);
          if (!talosctl) return tl::unexpected(talosctl.error());
          const ImageSources sources{tools_, *talosctl, own_folder("images"),
                                     std::bind_front(&HelmProvider::images_of_charts, helm_)};
          const auto images = fetch_images(sources, wish, context, iso, stop);
          if (!images) return tl::unexpected(images.error());
          const std::scoped_lock lock(mutex_);
          std::ranges::copy(*images, std::back_inserter(fetched_images_));
          return {};
        }};
  }

  ImagesOfNode images_of_node() {
    return [this](const PullImages& op, const ApplyContext& context, const std::stop_token& stop) {
      return helm_ == nullptr ? std::vector<std::string>()
             : op.of_all_pods ? images_of_all_pods(with_running_versions(context.spec, context.found), stop)
                              : helm_->images_for(op.target, context, stop);
    };
  }

  /// The charts are rendered once for all nodes. Pre: the spec names its versions.
  std::vector<std::string> images_of_all_pods(const ClusterSpec& spec, const std::stop_token& stop) {
    const std::scoped_lock lock(images_mutex_);
    const std::string& kubernetes = spec.kubernetes_version;
    if (const auto known = images_of_all_pods_.find(kubernetes); known != images_of_all_pods_.end()) {
      return known->second;
    }
    const auto of_charts = helm_->images_of_charts(spec, kubernetes, stop);
    std::vector<std::string> images = of_charts.value_or(std::vector<std::string>());
    const std::filesystem::path talosctl = present_talosctl(tools_, spec.talos_version, stop);
    const auto own =
        talosctl.empty()
            ? std::vector<std::string>()
            : images_of_kubernetes(tools_, talosctl, spec, kubernetes, stop).value_or(std::vector<std::string>());
    std::ranges::copy(that_may_move(own), std::back_inserter(images));
    // Only a complete list is kept: for the next node, tbx asks again.
    if (of_charts && !own.empty()) images_of_all_pods_[kubernetes] = images;
    return images;
  }

  /// A Talos that is simulated can't shut a real VM down.
  ShutdownHelp shutdown_help() {
    return {.ask_guest = [this](const std::string& node, const ApplyContext& context, std::stop_token stop) -> Status {
              if (talos_ == nullptr) return failure(ErrorKind::unreachable, "Talos is simulated");
              return talos_->shut_down(node, context, std::move(stop));
            },
            .warn =
                [this](std::string warning) {
                  const std::scoped_lock lock(mutex_);
                  warnings_.push_back(std::move(warning));
                }};
  }

  std::filesystem::path folder_;
  std::optional<sim::Simulation> simulation_;  ///< simulates the systems that are not real
  WhereTalosAnswers where_ = where_talos_answers;
  LocalTools tools_;
  std::unique_ptr<HostConnection> connection_ = connect_to_host();
  HostFiles& files_ = connection_->files();
  std::unique_ptr<PowerShell> powershell_ = connection_->open_powershell(usual_start_seconds);
  std::unique_ptr<PowerShell> downloads_ = connection_->open_powershell(usual_start_seconds);  ///< for boot images
  HypervProvider* host_ = nullptr;  ///< these three pointers are null if their system is simulated
  TalosProvider* talos_ = nullptr;
  HelmProvider* helm_ = nullptr;
  std::mutex images_mutex_;                                             ///< guards images_of_all_pods_
  std::map<std::string, std::vector<std::string>> images_of_all_pods_;  ///< by the release of Kubernetes
  std::mutex mutex_;                                                    ///< guards warnings_ and fetched_images_
  std::vector<std::string> warnings_;
  std::vector<StoredImage> fetched_images_;
  std::vector<std::unique_ptr<Provider>> owned_;
  std::vector<Provider*> providers_;
  std::optional<ThreadRunner> runner_;
  std::unique_ptr<ClusterLock> lock_;
};

}  // namespace

std::unique_ptr<Outside> make_real_outside(std::optional<sim::WorldFile> world, const SimArguments& sim,
                                           const ClusterSpec& spec, const std::filesystem::path& folder,
                                           const std::string& command) {
  return std::make_unique<RealOutside>(std::move(world), sim, spec, folder, command);
}

}  // namespace tbx
