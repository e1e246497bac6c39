#include "specs/schema/other_keys.h"

#include <algorithm>
#include <array>

#include "specs/names.h"

namespace tbx {
namespace {

struct OtherKeys {
  std::string_view key;     ///< the key's name in tbx
  std::string_view others;  ///< other tools' names: lower case, no hyphens or underscores, between spaces
};

constexpr std::array keys{
    OtherKeys{"cpus", " cores core vcpus vcpu cpucores processors sockets threads "},
    OtherKeys{"memory", " ram mem memorysize memorymb memorymib "},
    OtherKeys{"disk", " size disksize storage hdd rootdisk disksizegb volumesize "},
    OtherKeys{"count", " replicas instances number amount quantity nodecount desired "},
    OtherKeys{"controlPlane", " master masters controllers controlplanes controlplanenodes servers cp "},
    OtherKeys{"workers", " agents nodes nodepools nodegroups workernodes pools machines minions "},
    OtherKeys{"addons", " charts apps plugins releases helm helmcharts applications components "},
    OtherKeys{"routes", " ingress ingresses hosts domains urls dashboards "},
    OtherKeys{"kubernetes", " k8s kubernetesversion kubeversion "},
    OtherKeys{"talos", " talosversion os talosconfig "},
    OtherKeys{"podSubnet", " podcidr podcidrs clustercidr podnetwork podsubnets "},
    OtherKeys{"serviceSubnet", " servicecidr servicecidrs servicenetwork servicesubnets "},
    OtherKeys{"switch", " vmswitch switchname virtualswitch bridge networkadapter "},
    OtherKeys{"path", " folder dir directory location vmpath datastore "},
    OtherKeys{"version", " tag chartversion targetrevision release "},
    OtherKeys{"repo", " repository repourl repositoryurl registry url "},
    OtherKeys{"valuesFile", " valuesfiles valuefiles valuefile "},
    OtherKeys{"values", " overrides settings valuesinline valuesobject set "},
    OtherKeys{"namespace", " ns targetnamespace "},
    OtherKeys{"patches", " configpatches machineconfig machineconfigpatches talospatches config "},
    OtherKeys{"protect", " protected locked deletionprotection preventdestroy "},
};

}  // namespace

std::string key_known_as(std::string_view key, std::span<const std::string> known) {
  std::string word = lower_case(key);
  std::erase_if(word, [](char letter) { return letter == '-' || letter == '_'; });
  word = " " + word + " ";
  for (const OtherKeys& each : keys) {
    const bool is_known_here = std::ranges::find(known, each.key) != known.end();
    if (is_known_here && each.others.find(word) != std::string_view::npos) return std::string(each.key);
  }
  return "";
}

}  // namespace tbx
