#include "engine/adopt/left_behind.h"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

#include "engine/adopt/adoption.h"
#include "engine/adopt/lost_machines.h"
#include "engine/facts/shell_words.h"
#include "specs/base/text_layout.h"
#include "specs/ip.h"
#include "specs/names.h"

namespace tbx {

namespace {

using Words = std::vector<std::string>;

/// Quotes the text if PowerShell would not read it literally.
std::string shell_word(const std::string& text) {
  const auto is_plain = [](unsigned char letter) {
    return std::isalnum(letter) != 0 ||
           std::string_view("._-:/\\").find(static_cast<char>(letter)) != std::string::npos;
  };
  return !text.empty() && text.front() != '-' && std::ranges::all_of(text, is_plain) ? text : shell_quoted(text);
}

void add_option(Words& command, const std::string& option, const std::string& value) {
  if (!value.empty()) command.push_back(option + " " + shell_word(value));
}

/// The address of a node with a healthy, voting etcd member; failing that, the first node's address.
std::string address_to_ask(const FoundCluster& cluster) {
  const auto is_healthy = [&](const FoundNode& node) {
    const auto& members = cluster.etcd.members;
    const auto member = std::ranges::find(members, node.talos.hostname, &EtcdMember::node);
    return member != members.end() && member->healthy && !member->learner;
  };
  const auto node = std::ranges::find_if(cluster.nodes, is_healthy);
  return node == cluster.nodes.end() ? cluster.nodes.front().address : node->address;
}

/// Appends ", but its VM is gone" to the fact, or a more careful ending if that is not certain.
std::string with_whereabouts(const std::string& fact, Whereabouts where) {
  return where == Whereabouts::gone
             ? fact + ", but its VM is gone."
             : fact + ", but no VM on this computer matches it. Remove it only if no other computer runs it.";
}

void find_members(const FoundCluster& cluster, const ScriptTraces& traces, const HostState& host, LeftBehinds& left) {
  if (!cluster.etcd.has_leader) return;  // Without a leader, etcd can't remove a member.
  for (const EtcdMember& member : cluster.etcd.members) {
    const Whereabouts where = whereabouts_of(member, cluster, host);
    if (where == Whereabouts::there || where == Whereabouts::unclear) continue;
    const std::string address = address_to_ask(cluster);
    Words command{"talosctl"};
    add_option(command, "--talosconfig", traces.talosconfig);
    add_option(command, "-e", address);
    add_option(command, "-n", address);
    command.insert(command.end(), {"etcd", "remove-member", shell_word(member.id)});
    const std::string name =
        member.node.empty() ? "an etcd member that never started" : printable(member.node) + " as a member";
    left.things.push_back({with_whereabouts("etcd still counts " + name, where), std::move(command)});
  }
}

void find_nodes(const FoundCluster& cluster, const ScriptTraces& traces, const HostState& host, LeftBehinds& left) {
  const KubernetesState& kubernetes = cluster.kubernetes;
  if (kubernetes.presence != Presence::present) {
    left.unchecked.push_back(
        as_sentence("tbx could not search for Nodes without a VM: " +
                    (kubernetes.reason.empty() ? "the Kubernetes API does not answer" : kubernetes.reason)));
  }
  for (const KubernetesNode& node : kubernetes.nodes) {
    const Whereabouts where = whereabouts_of(node, cluster, host);
    if (where == Whereabouts::there || where == Whereabouts::unclear) continue;
    Words command{"kubectl"};
    add_option(command, "--kubeconfig", traces.kubeconfig);
    // talosctl gives the context this name in the user's own kubeconfig.
    if (traces.kubeconfig.empty()) add_option(command, "--context", "admin@" + cluster.name);
    add_option(command, "--server", fmt::format("https://{}:{}", address_to_ask(cluster), api_port));
    command.insert(command.end(), {"delete", "node", shell_word(node.name)});
    left.things.push_back(
        {with_whereabouts("Kubernetes still lists the Node " + printable(node.name), where), std::move(command)});
  }
}

std::string without_number(std::string name) {
  name.resize(name.find_last_not_of("0123456789") + 1);
  return lower_case(name);
}

/// Returns "lab-worker-03" for C:\disks\lab-worker-03.vhdx.
std::string name_of_disk(const std::string& path) {
  const std::string file = path.substr(path.find_last_of("\\/") + 1);
  return file.substr(0, file.rfind('.'));
}

/// Whether the disk is named like the cluster's VMs. False if a VM on the host has the disk's name, because that VM may
/// be about to attach the disk again.
bool was_of_cluster(const std::string& path, const FoundCluster& cluster, const HostState& host) {
  const std::string name = name_of_disk(path);
  const auto has_its_name = [&](const Machine& machine) { return lower_case(machine.name) == lower_case(name); };
  if (std::ranges::any_of(host.machines, has_its_name) || std::ranges::count(host.disks, path, &Disk::path) != 0) {
    return false;
  }
  return is_named_like_a_node(cluster.name, name) || std::ranges::any_of(cluster.nodes, [&](const FoundNode& node) {
           return name != without_number(name) && without_number(node.machine.name) == without_number(name);
         });
}

void find_disks(const FoundCluster& cluster, const ScriptTraces& traces, const HostState& host, LeftBehinds& left) {
  if (!traces.disks_reason.empty()) {
    left.unchecked.push_back(as_sentence("tbx could not search for disks without a VM: " + traces.disks_reason));
  }
  for (const std::string& path : traces.unused_disks) {
    if (!was_of_cluster(path, cluster, host)) continue;
    left.things.push_back(
        {fmt::format("No VM uses the disk {}. It may still hold data from pods.", printable(name_of_disk(path))),
         {"Remove-Item", "-LiteralPath", shell_quoted(path)}});
  }
}

/// Whether the address is dead: the Default Switch has moved to another subnet, and every VM that the address could
/// mean is on that switch.
bool is_out_of_reach(const std::string& address, const FoundCluster& cluster, const HostState& host) {
  const auto subnet = parse_ipv4_network(host.switch_subnet);
  const auto place = parse_ipv4_address(address);
  const auto may_serve = [&](const Machine& machine) {
    const bool is_elsewhere = machine.mark.cluster.empty() && machine.switch_name != HypervSpec().switch_name;
    return is_elsewhere || std::ranges::count(machine.addresses, address) != 0;
  };
  return subnet && place && !contains(*subnet, *place) && is_on_default_switch(cluster) &&
         std::ranges::none_of(host.machines, may_serve) && std::ranges::count(host.neighbours, address) == 0;
}

/// Builds the command that deletes the scripts' lines for this address and keeps all other lines. Windows PowerShell
/// and PowerShell 7 both know the encoding Oem, and it changes no byte of the file.
Words command_without_lines(const std::string& file, const std::string& address) {
  std::string pattern = "^\\s*";
  for (const char letter : address) pattern += letter == '.' ? "\\." : std::string(1, letter);
  pattern += fmt::format("\\s.*# {}\\s*$", hosts_comment_of_scripts);
  const std::string path = shell_quoted(file);
  return {"(Get-Content",
          "-Encoding",
          "Oem",
          "-LiteralPath",
          path + ")",
          "|",
          "Where-Object",
          "{",
          "$_",
          "-notmatch",
          shell_quoted(pattern),
          "}",
          "|",
          "Set-Content",
          "-Encoding",
          "Oem",
          "-LiteralPath",
          path};
}

void find_hosts(const FoundCluster& cluster, const ScriptTraces& traces, const HostState& host, LeftBehinds& left) {
  for (const ScriptHosts& hosts : traces.hosts) {
    if (hosts.names.empty() || !is_out_of_reach(hosts.address, cluster, host)) continue;
    const std::size_t others = hosts.names.size() - 1;
    left.things.push_back(
        {fmt::format("The hosts file still maps {}{} to {}, an address that the Default Switch no longer has.",
                     printable(hosts.names.front()), others == 0 ? "" : " and " + counted(others, "other name"),
                     hosts.address),
         command_without_lines(traces.hosts_file, hosts.address)});
  }
}

}  // namespace

LeftBehinds left_behind_by_scripts(const FoundCluster& cluster, const ScriptTraces& traces, const HostState& host) {
  LeftBehinds left;
  find_members(cluster, traces, host, left);
  find_nodes(cluster, traces, host, left);
  find_disks(cluster, traces, host, left);
  find_hosts(cluster, traces, host, left);
  return left;
}

}  // namespace tbx
