// Reports patches that Talos accepts alone, but not together with another patch or with what tbx writes.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "specs/patches/patch_rules.h"
#include "specs/versions/versions.h"

namespace tbx {
namespace {

using nlohmann::json;

enum class WrittenBy { tbx, tbx_on_control_planes, tbx_with_addresses, patches };

/// A document of the newer layout, and the field of the older layout with the same settings.
struct Conflict {
  std::string_view kind;
  std::string_view older;  ///< JSON pointer
  WrittenBy by;
  std::string_view key = "";  ///< JSON pointer; if set, the document conflicts only if it has this key
};

/// Source: V1Alpha1ConflictValidate of each document below pkg/machinery/config/types, Talos 1.12 to 1.14; what tbx
/// writes is in engine/configs/generated_config.cpp.
constexpr std::array<Conflict, 36> conflicts{{
    {"CRIBaseRuntimeSpecConfig", "/machine/baseRuntimeSpecOverrides", WrittenBy::patches},
    {"DiscoveryIdentityConfig", "/cluster/id", WrittenBy::tbx},
    {"DiscoveryServiceConfig", "/cluster/discovery", WrittenBy::tbx},
    {"ImageCacheConfig", "/machine/features/imageCache", WrittenBy::patches},
    {"KubeAPIServerCAConfig", "/cluster/ca", WrittenBy::tbx},
    {"KubeAPIServerConfig", "/cluster/apiServer", WrittenBy::tbx_on_control_planes},
    {"KubeAdmissionControlConfig", "/cluster/apiServer/admissionControl", WrittenBy::tbx_on_control_planes},
    {"KubeAggregatorCAConfig", "/cluster/aggregatorCA", WrittenBy::tbx_on_control_planes},
    {"KubeAuditPolicyConfig", "/cluster/apiServer/auditPolicy", WrittenBy::tbx_on_control_planes},
    {"KubeAuthorizerConfig", "/cluster/apiServer/admissionControl", WrittenBy::tbx_on_control_planes},
    {"KubeClusterConfig", "/cluster/clusterName", WrittenBy::tbx},
    {"KubeControllerManagerConfig", "/cluster/controllerManager", WrittenBy::tbx_on_control_planes},
    {"KubeCoreDNSConfig", "/cluster/coreDNS", WrittenBy::patches},
    {"KubeCredentialProviderConfig", "/machine/kubelet", WrittenBy::tbx},
    {"KubeEtcdEncryptionConfig", "/cluster/secretboxEncryptionSecret", WrittenBy::tbx_on_control_planes},
    {"KubeFlannelCNIConfig", "/cluster/network", WrittenBy::tbx},
    {"KubeNetworkConfig", "/cluster/network", WrittenBy::tbx},
    {"KubeNodeConfig", "/machine/kubelet/nodeIP", WrittenBy::tbx_with_addresses},
    {"KubeNodeConfig", "/machine/nodeAnnotations", WrittenBy::patches},
    {"KubeNodeConfig", "/machine/nodeLabels", WrittenBy::patches},
    {"KubeNodeConfig", "/machine/nodeTaints", WrittenBy::patches},
    {"KubePrismConfig", "/machine/features/kubePrism", WrittenBy::tbx},
    {"KubeProxyConfig", "/cluster/proxy", WrittenBy::tbx_on_control_planes},
    {"KubeSchedulerConfig", "/cluster/scheduler", WrittenBy::tbx_on_control_planes},
    {"KubeServiceAccountConfig", "/cluster/serviceAccount", WrittenBy::tbx_on_control_planes},
    {"KubeSpanConfig", "/machine/network/kubespan", WrittenBy::patches},
    {"KubeTalosAPIAccessConfig", "/machine/features/kubernetesTalosAPIAccess", WrittenBy::patches},
    {"KubeletConfig", "/machine/kubelet", WrittenBy::tbx},
    {"ResolverConfig", "/machine/features/hostDNS", WrittenBy::tbx, "/hostDNS"},
    {"ResolverConfig", "/machine/network/disableSearchDomain", WrittenBy::patches},
    {"ResolverConfig", "/machine/network/nameservers", WrittenBy::patches},
    {"ResolverConfig", "/machine/network/searchDomains", WrittenBy::patches},
    {"TimeSyncConfig", "/machine/time/bootTimeout", WrittenBy::patches},
    {"TimeSyncConfig", "/machine/time/disabled", WrittenBy::patches},
    {"TimeSyncConfig", "/machine/time/servers", WrittenBy::patches},
    {"UnattendedInstallConfig", "/machine/install", WrittenBy::tbx},
}};

/// "/machine/kubelet" -> "machine.kubelet"
std::string in_words(std::string_view pointer) {
  std::string words(pointer.substr(1));
  std::ranges::replace(words, '/', '.');
  return words;
}

class ConflictCheck {
 public:
  ConflictCheck(Loading& loading, std::span<const LoadedPatch> patches, bool are_workers, bool have_addresses)
      : loading_(loading), are_workers_(are_workers), have_addresses_(have_addresses) {
    for (const LoadedPatch& patch : patches) patches_.emplace_back(json::parse(patch.text), &patch.place);
  }

  void check() {
    for (const auto& [document, place] : patches_) {
      if (!document.contains("kind") || is_patch_deletion(document)) continue;
      for (const Conflict& conflict : conflicts) {
        if (document["kind"] == std::string(conflict.kind) &&
            document.contains(json::json_pointer(std::string(conflict.key)))) {
          check_conflict(conflict, *place);
        }
      }
    }
  }

 private:
  void check_conflict(const Conflict& conflict, const Problem& place) {
    const bool is_of_tbx = is_written(conflict.by) && !is_deleted(conflict.older);
    if (!is_of_tbx && !is_patched(conflict.older)) return;
    const std::string older = in_words(conflict.older);
    Problem problem = place;
    problem.message =
        is_of_tbx
            ? fmt::format(
                  "Talos does not accept {0} together with {1}, which tbx sets: remove this document, and set the same "
                  "options in a patch under {1}",
                  conflict.kind, older)
            : fmt::format("Talos does not accept {} together with {}, which another patch sets: remove one of them",
                          conflict.kind, older);
    loading_.problems.push_back(std::move(problem));
  }

  bool is_written(WrittenBy by) const {
    return by == WrittenBy::tbx || (by == WrittenBy::tbx_on_control_planes && !are_workers_) ||
           (by == WrittenBy::tbx_with_addresses && have_addresses_);
  }

  /// A patch may delete the older field, and then the document is accepted.
  bool is_deleted(std::string_view pointer) const {
    for (json::json_pointer at{std::string(pointer)}; !at.empty(); at.pop_back()) {
      const auto deletes = [&](const auto& patch) {
        return !patch.first.contains("kind") && patch.first.contains(at) && is_patch_deletion(patch.first.at(at));
      };
      if (std::ranges::any_of(patches_, deletes)) return true;
    }
    return false;
  }

  bool is_patched(std::string_view pointer) const {
    const json::json_pointer at{std::string(pointer)};
    return std::ranges::any_of(patches_, [&](const auto& patch) {
      if (patch.first.contains("kind") || !patch.first.contains(at)) return false;
      const json& value = patch.first.at(at);
      return !value.is_null() && value != false && !value.empty() && !is_patch_deletion(value);
    });
  }

  Loading& loading_;
  std::vector<std::pair<json, const Problem*>> patches_;
  bool are_workers_;
  bool have_addresses_;
};

}  // namespace

void check_conflicts(Loading& loading, std::span<const LoadedPatch> patches, bool are_workers) {
  const bool has_document = std::ranges::any_of(
      patches, [](const LoadedPatch& patch) { return patch.text.find("\"kind\"") != std::string::npos; });
  if (!has_document) return;
  const Field network = member(member(root_field(loading.document), "spec"), "network");
  const bool have_addresses = text_of(member(network, "nodeSubnet")) != "none";
  ConflictCheck(loading, patches, are_workers, have_addresses).check();
}

}  // namespace tbx
