// The facts that `tbx doctor` checks, about the host and about the machine that tbx runs on.
#pragma once

#include "engine/facts/host_health.h"

namespace tbx {

struct SwitchHealth {
  bool is_present = false;
  std::string name;
  bool is_default = false;
  int type = 0;                     ///< 0 private, 1 internal, 2 external
  std::vector<std::string> cards;   ///< the IDs of the host's own network cards on this switch
  std::vector<std::string> others;  ///< if this switch is missing, the names of the switches that exist
  bool operator==(const SwitchHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(SwitchHealth, (), (is_present, name, is_default, type, cards, others))

struct RunningMachine {
  std::string name;
  std::int64_t memory_mib = 0;
  bool is_node = false;      ///< the VM belongs to a cluster that tbx made
  std::string cluster = {};  ///< the name of that cluster
  bool operator==(const RunningMachine&) const = default;
};
BOOST_DESCRIBE_STRUCT(RunningMachine, (), (name, memory_mib, is_node, cluster))

struct DiskFileHealth {
  std::string node;
  std::int64_t size_mib = 0;  ///< the space that the file takes now
  bool operator==(const DiskFileHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(DiskFileHealth, (), (node, size_mib))

struct DiskFolderHealth {
  std::string path;
  bool is_compressed = false;
  bool is_encrypted = false;
  bool operator==(const DiskFolderHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(DiskFolderHealth, (), (path, is_compressed, is_encrypted))

struct DriveHealth {
  std::string letter;  ///< such as "C:"
  bool is_missing = false;
  bool is_network = false;
  std::int64_t free_mib = 0;
  std::string file_system;  ///< the file system's name: NTFS, ReFS, exFAT
  bool operator==(const DriveHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(DriveHealth, (), (letter, is_missing, is_network, free_mib, file_system))

/// A check that could not be made, and the reason.
struct Unchecked {
  std::string what;
  std::string reason;
  bool operator==(const Unchecked&) const = default;
};
BOOST_DESCRIBE_STRUCT(Unchecked, (), (what, reason))

/// The host's answers. A member without a value is unknown and produces no finding.
struct HostHealth {
  ShellTrouble shell_trouble = ShellTrouble::none;
  std::string shell_reason;
  std::optional<WindowsHealth> windows;
  std::optional<std::vector<ServiceHealth>> services;
  std::optional<int> feature;  ///< the state of the Hyper-V feature: 1 enabled, 2 disabled, 3 absent
  std::optional<HypervisorHealth> hypervisor;
  std::optional<RightsHealth> rights;
  std::optional<ProtectionHealth> protection;
  std::optional<std::vector<CardHealth>> cards;
  std::vector<RouteHealth> routes;
  std::optional<ProxyHealth> proxy;
  std::optional<HypervHealth> hyperv;
  std::optional<SwitchHealth> host_switch;
  std::vector<RunningMachine> running;
  std::vector<DiskFileHealth> disks;
  std::optional<DiskFolderHealth> disk_folder;
  std::vector<DriveHealth> drives;
  std::vector<Unchecked> unchecked;
  bool operator==(const HostHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(HostHealth, (),
                      (shell_trouble, shell_reason, windows, services, feature, hypervisor, rights, protection, cards,
                       routes, proxy, hyperv, host_switch, running, disks, disk_folder, drives, unchecked))

struct ToolHealth {
  std::string name;     ///< such as "talosctl"
  std::string version;  ///< with the leading v; empty if the tool reports no version
  std::string problem;  ///< why tbx could not ask the tool; empty if it answered
  bool operator==(const ToolHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(ToolHealth, (), (name, version, problem))

/// The machine that tbx runs on, as far as tbx sees it without PowerShell.
struct LocalHealth {
  std::string spec_file;                   ///< the cluster file as the user named it; empty without a file
  std::string folder;                      ///< the absolute path of the file's folder, or else of the working folder
  std::string windows_folder;              ///< the variable SystemRoot; empty if not set
  std::vector<std::string> cloud_folders;  ///< the folders that OneDrive syncs
  std::string proxy;                       ///< the variable HTTPS_PROXY, which the tools use; empty if not set
  std::string hosts_file;
  std::string hosts_problem;           ///< why tbx can't write the hosts file; empty if it can, or need not
  bool is_hosts_file_locked = false;   ///< the hosts file has the attribute "read-only"
  bool has_lockdown_variable = false;  ///< __PSLockdownPolicy is set
  std::vector<ToolHealth> tools;       ///< only the tools that are not simulated
  bool operator==(const LocalHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(LocalHealth, (),
                      (spec_file, folder, windows_folder, cloud_folders, proxy, hosts_file, hosts_problem,
                       is_hosts_file_locked, has_lockdown_variable, tools))

}  // namespace tbx
