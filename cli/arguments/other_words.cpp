#include "cli/arguments/other_words.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

namespace tbx {
namespace {

bool contains_word(std::string_view words, std::string_view word) {
  while (!words.empty()) {
    const std::size_t end = std::min(words.find(' '), words.size());
    if (words.substr(0, end) == word) return true;
    words.remove_prefix(std::min(end + 1, words.size()));
  }
  return false;
}

bool has_option(const CommandInfo& command, std::string_view name) {
  return std::ranges::find(command.options, name, &OptionInfo::name) != command.options.end();
}

std::string_view name_in(std::string_view word) { return word.substr(0, word.find('=')); }

std::string_view advice_in(const std::vector<OtherWords>& rows, std::string_view word, const CommandInfo* command) {
  const auto fits = [&](const OtherWords& each) {
    return contains_word(each.words, word) && (each.needs.empty() || has_option(*command, each.needs));
  };
  const auto row = std::ranges::find_if(rows, fits);
  return row == rows.end() ? std::string_view() : row->advice;
}

}  // namespace

const std::vector<OtherWords>& other_commands() {
  static const std::vector<OtherWords> rows{
      {"up create run deploy launch install new",
       "tbx apply cluster.yaml creates the cluster, and starts its machines if they are off; tbx init writes a "
       "cluster.yaml to begin with"},
      {"halt pause suspend shutdown poweroff sleep hibernate save",
       "tbx stop cluster.yaml shuts down all machines of the cluster and keeps their data; tbx start cluster.yaml "
       "starts them again"},
      {"resume unpause wake wakeup boot", "tbx start cluster.yaml starts the cluster again after tbx stop"},
      {"restart reboot", "run tbx stop cluster.yaml, then tbx start cluster.yaml"},
      {"repair fix heal sync reconcile refresh",
       "tbx apply cluster.yaml starts machines that are off, and repairs everything that differs from the file"},
      {"down",
       "tbx stop cluster.yaml shuts down all machines and keeps their data; tbx destroy cluster.yaml deletes the "
       "cluster"},
      {"delete rm del teardown uninstall clean purge prune",
       "tbx destroy cluster.yaml deletes the whole cluster, tbx remove cluster.yaml NODE removes one node"},
      {"ls ps clusters profile profiles",
       "tbx list shows all clusters of this host, tbx status cluster.yaml shows one of them"},
      {"get describe info top nodes node health show",
       "tbx status cluster.yaml shows machines, nodes, addons and dashboards"},
      {"diff preview dry-run whatif what-if",
       "tbx plan cluster.yaml shows what an apply would do, tbx drift cluster.yaml shows which fields differ"},
      {"check verify lint test",
       "tbx validate cluster.yaml checks the file, tbx doctor cluster.yaml checks this computer, tbx drift "
       "cluster.yaml checks the cluster"},
      {"config context use-context env credentials creds login auth talosconfig",
       "tbx kubeconfig cluster.yaml prints the path of the kubeconfig, and with --merge adds the cluster to your own. "
       "The talosconfig is in the same folder"},
      {"dashboard dashboards url urls service browse ui password",
       "tbx open cluster.yaml opens a dashboard, and shows its address and login"},
      {"ssh shell exec console attach logs log dmesg",
       "Talos has no shell. To look into a node: talosctl --talosconfig _out/CLUSTER/talosconfig -n ADDRESS dashboard"},
      {"upgrade update",
       "set talos.version or kubernetes.version in the cluster's file, then run tbx apply cluster.yaml"},
      {"import takeover", "tbx adopt takes over a cluster on this host that scripts made"},
      {"load image images push pull registry",
       "nodes pull images from registries: push your image to a registry. tbx fetch cluster.yaml downloads only the "
       "images of Talos, Kubernetes and the addons in advance"},
      {"add join node-add",
       "tbx scale cluster.yaml worker=3 writes three workers into the file; then run tbx apply cluster.yaml"},
      {"replace recreate rebuild reset taint", "tbx apply cluster.yaml --replace NODE replaces a node with a new one"},
      {"edit set patch", "edit the cluster's file, then run tbx apply cluster.yaml"},
      {"addon addons plugin plugins",
       "list the addons in the cluster's file, under the key addons, then run tbx apply cluster.yaml"},
      {"backup snapshot restore recover",
       "tbx has no command for that yet. To save etcd: talosctl --talosconfig _out/CLUSTER/talosconfig -n ADDRESS etcd "
       "snapshot FILE"},
      {"drain cordon uncordon", "tbx drains each node before it stops the node. By hand: kubectl drain NODE"},
      {"state output workspace history",
       "tbx keeps no state file: tbx status cluster.yaml shows the present state of the cluster"},
      {"generate gen template scaffold",
       "tbx init writes a cluster.yaml, and tbx apply cluster.yaml generates the Talos configuration from it"},
      {"demo try rehearse sim", "tbx apply cluster.yaml --sim world.json rehearses in a simulated world"},
  };
  return rows;
}

const std::vector<OtherWords>& other_options() {
  static const std::vector<OtherWords> rows{
      {"auto-approve approve assume-yes confirm force non-interactive no-input", "write --yes", "--yes"},
      {"auto-approve approve assume-yes confirm force non-interactive no-input y", "this command asks no questions"},
      {"json", "write --format json", "--format"},
      {"json yaml", "tbx observe cluster.yaml prints the state of the cluster as JSON"},
      {"f file filename config spec", "write the file's name without an option: tbx apply cluster.yaml"},
      {"dry-run dryrun whatif what-if check noop", "tbx plan cluster.yaml shows what an apply would do"},
      {"watch w follow", "tbx status cluster.yaml --watch shows the status of the cluster, and keeps it up to date"},
      {"v vv vvv verbose debug trace", "--log FILE logs each call of another program", "--log"},
      {"v vv vvv verbose debug trace", "this command has no verbose output"},
      {"out", "write --output FILE", "--output"},
      {"target", "a plan is always for the whole cluster; --replace NODE replaces one node", "--replace"},
      {"target", "a plan is always for the whole cluster"},
      {"refresh-only", "tbx drift cluster.yaml compares the cluster with its file, and changes nothing"},
      {"destroy", "tbx destroy cluster.yaml deletes the cluster"},
      {"var var-file set values",
       "write the values into the cluster's file; !env NAME there inserts an environment variable"},
      {"namespace n context cluster kubeconfig profile p", "the cluster's file decides which cluster tbx works on"},
      {"nodes workers memory cpus disk-size driver kubernetes-version",
       "set this in the cluster's file, for example workers: {count: 2, cpus: 2, memory: 4Gi}"},
      {"wait timeout", "tbx always waits; deadlines in the cluster's file say how long"},
      {"no-color no-colour color colour", "set the variable NO_COLOR=1"},
      {"quiet q silent", "progress goes to stderr: hide it with 2>/dev/null, in PowerShell with 2>$null"},
      {"simulate sim-file", "write --sim FILE", "--sim"},
  };
  return rows;
}

std::string_view advice_for_command(std::string_view word) { return advice_in(other_commands(), word, nullptr); }

std::string_view advice_for_option(const CommandInfo& command, std::string_view name) {
  name.remove_prefix(std::min(name.find_first_not_of('-'), name.size()));
  return advice_in(other_options(), name, &command);
}

std::string misread_option(const CommandInfo& command, std::string_view word) {
  const bool has_one_dash = word.size() > 2 && word[0] == '-' && word[1] != '-';
  if (!has_one_dash) return {};
  const std::string_view name = name_in(word).substr(1);
  const std::string meant = fmt::format("--{}", name == "out" ? "output" : name);
  return has_option(command, meant) ? fmt::format("-{} has to be {}, with two dashes", name, meant) : "";
}

std::string misread_file(const CommandInfo& command, std::string_view value) {
  constexpr std::array<std::string_view, 8> formats{"json", "yaml", "wide", "text", "table", "markdown", "dot", "name"};
  if (std::ranges::find(formats, value) == formats.end()) return {};
  const bool has_formats = has_option(command, "--format");
  return fmt::format("--output is the name of a file, so tbx writes a file called {0}. {1}", value,
                     has_formats ? "To choose a format, write --format" : "Without --output, tbx prints JSON");
}

}  // namespace tbx
