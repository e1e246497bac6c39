// The facts that a host reports about itself before tbx makes anything on it. They feed advice, never a plan.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <boost/describe.hpp>

namespace tbx {

/// The reason why PowerShell does not answer at all.
enum class ShellTrouble { none, missing, language_mode, scanner, policy, other };
BOOST_DESCRIBE_ENUM(ShellTrouble, none, missing, language_mode, scanner, policy, other)

/// The memory that Windows keeps for itself.
inline constexpr std::int64_t memory_of_windows_mib = 2048;

struct WindowsHealth {
  int edition = 0;  ///< Windows' number for the edition (OperatingSystemSKU)
  bool is_server = false;
  std::int64_t memory_mib = 0;
  std::int64_t free_memory_mib = 0;
  std::string language_mode;  ///< PowerShell's language mode
  std::string arch;           ///< amd64 or arm64
  bool operator==(const WindowsHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(WindowsHealth, (), (edition, is_server, memory_mib, free_memory_mib, language_mode, arch))

struct ServiceHealth {
  std::string name;
  std::string state;  ///< the service's state: Running, Stopped
  std::string start;  ///< the start mode: Auto, Manual, Disabled
  bool operator==(const ServiceHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(ServiceHealth, (), (name, state, start))

struct HypervisorHealth {
  bool is_present = false;     ///< a hypervisor runs; this Windows may itself be its guest
  bool is_allowed = true;      ///< the firmware allows virtualization; known only while no hypervisor runs
  std::string machine_driver;  ///< the state of the driver that VMs need: Running, Stopped; empty if unknown
  std::string guest_name;      ///< this Windows' VM name on an outer Hyper-V host; empty if it is no such guest
  bool operator==(const HypervisorHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(HypervisorHealth, (), (is_present, is_allowed, machine_driver, guest_name))

struct RightsHealth {
  bool is_administrator = false;
  bool is_hyperv_administrator = false;
  bool is_new_member = false;  ///< the user joined the Hyper-V Administrators after the last logon
  bool operator==(const RightsHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(RightsHealth, (), (is_administrator, is_hyperv_administrator, is_new_member))

/// Windows' "controlled folder access".
struct ProtectionHealth {
  bool is_on = false;
  std::string profile;               ///< the user's folder; Windows protects its Documents, Desktop and the like
  std::vector<std::string> folders;  ///< further protected folders
  std::vector<std::string> allowed;  ///< the programs that may write to protected folders
  bool operator==(const ProtectionHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(ProtectionHealth, (), (is_on, profile, folders, allowed))

struct CardHealth {
  std::string name;
  std::string id;
  int index = 0;
  std::string status;  ///< the card's status: Up, Disconnected, Disabled
  bool is_physical = false;
  std::vector<std::string> addresses;  ///< such as 192.168.1.20/24
  bool operator==(const CardHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(CardHealth, (), (name, id, index, status, is_physical, addresses))

struct RouteHealth {
  std::string destination;  ///< a CIDR; the default route is left out
  int card_index = 0;
  std::string card;
  bool operator==(const RouteHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(RouteHealth, (), (destination, card_index, card))

struct ProxyHealth {
  std::string server;  ///< in Windows' format: host:port, or a list by protocol; empty if not set
  std::string script;  ///< the address of a script that chooses the proxy; empty if not set
  bool operator==(const ProxyHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(ProxyHealth, (), (server, script))

/// The first answers of Hyper-V's own cmdlets.
struct HypervHealth {
  std::string error;  ///< the ID of the cmdlets' error; empty if they work
  int processors = 0;
  std::string default_folder;  ///< the host's default folder for virtual disks
  bool operator==(const HypervHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(HypervHealth, (), (error, processors, default_folder))

}  // namespace tbx
