#include "providers/support/images/image_names.h"

#include <algorithm>
#include <array>
#include <sstream>
#include <string_view>

#include <fmt/format.h>

#include "specs/addons/catalogue.h"

namespace tbx {

namespace {

bool holds(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

std::string tag_of(const std::string& image) { return image.substr(image.rfind(':') + 1); }

/// talosctl lists the images for its default Kubernetes release, but the cluster file may ask for another. Not each
/// image named kube-… belongs to a Kubernetes release.
void change_release(std::vector<std::string>& images, const std::string& kubernetes_version) {
  const auto of_release =
      std::ranges::find_if(images, [](const std::string& image) { return holds(image, "/kube-apiserver:"); });
  if (of_release == images.end()) return;
  const std::string release = tag_of(*of_release);
  for (std::string& image : images) {
    if (tag_of(image) == release) image.replace(image.size() - release.size(), release.size(), kubernetes_version);
  }
}

/// An addon for the network replaces Talos' own network, and usually kube-proxy, too.
bool is_replaced(std::string_view image, const ClusterSpec& spec) {
  const auto network = std::ranges::find_if(spec.addons, &AddonSpec::is_cni);
  if (network == spec.addons.end()) return false;
  return holds(image, "/flannel") || holds(image, "/kube-network-policies") ||
         (holds(image, "/kube-proxy") &&
          !leaves_services_to_kube_proxy(network->name, network->chart, network->values));
}

}  // namespace

Result<std::vector<std::string>> images_of_kubernetes(Tools& tools, const std::filesystem::path& talosctl,
                                                      const ClusterSpec& spec, const std::string& kubernetes_version,
                                                      const std::stop_token& stop) {
  const auto output = tools.run({.tool = "talosctl", .arguments = {"image", "default"}, .program = talosctl}, stop);
  if (!output) return tl::unexpected(output.error());
  std::vector<std::string> images;
  std::istringstream lines(output->out);
  for (std::string line; std::getline(lines, line);) {
    if (!line.empty() && line.back() == '\r') line.pop_back();
    if (holds(line, "/") && !is_replaced(line, spec)) images.push_back(line);
  }
  change_release(images, kubernetes_version);
  if (output->exit_code == 0 && !images.empty()) return images;
  return failure(ErrorKind::malformed_answer, "talosctl did not list the container images of Kubernetes", output->err);
}

std::vector<std::string> that_may_move(std::vector<std::string> images) {
  constexpr std::array<std::string_view, 4> bound{
      "/kube-apiserver:", "/kube-controller-manager:", "/kube-scheduler:", "/etcd:"};
  std::erase_if(images, [&](const std::string& image) {
    return std::ranges::any_of(bound, [&](std::string_view name) { return holds(image, name); });
  });
  return images;
}

}  // namespace tbx
