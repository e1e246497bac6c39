// The text that tbx adopt shows for a cluster whose scripts left one thing of each kind behind.
#pragma once

#include <string>

#include "cli/commands/adopt/left_behind_text.h"

namespace tbx::test {

inline constexpr const char* anns_hosts_file = "C:\\Windows\\System32\\drivers\\etc\\hosts";

/// The names and folders here need quoting. One has a typographic quote, which PowerShell treats as a plain quote.
inline std::string left_by_anns_scripts() {
  HostState host;
  host.switch_subnet = "172.28.16.0/20";
  FoundNode node;
  node.machine.name = "lab-cp-01";
  node.machine.id = "vm-1";
  node.machine.bios_guid = "bios-1";
  node.machine.switch_name = "Default Switch";
  node.address = "172.28.16.11";
  node.role = Role::control_plane;
  node.talos.hostname = "talos-4xk-9fz";
  host.machines = {node.machine};
  FoundCluster cluster{"Ann's lab", "0123456789abcdef", {node}, {}};
  cluster.etcd.has_leader = true;
  cluster.etcd.members = {{"00000000000000a1", "talos-4xk-9fz", true}, {"00000000000000a2", "talos-7tr-1ab"}};
  cluster.kubernetes.presence = Presence::present;
  cluster.kubernetes.nodes.emplace_back().name = "talos-7tr-1ab";
  cluster.kubernetes.nodes.back().system_uuid = "bios-2";
  ScriptTraces traces;
  traces.unused_disks = {"C:\\Ann’s disks\\lab-cp-02.vhdx", "C:\\Ann’s disks\\shop-01.vhdx"};
  traces.hosts = {{"172.17.31.240", {"grafana.talos.local", "hubble.talos.local"}}};
  traces.hosts_file = anns_hosts_file;
  traces.talosconfig = "C:\\Ann's lab\\talosconfig";
  return left_behind_text(left_behind_by_scripts(cluster, traces, host), {});
}

}  // namespace tbx::test
