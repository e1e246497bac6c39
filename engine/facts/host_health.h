// What a host tells of itself before anything is made on it: only for advice. Nothing is planned by it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <boost/describe.hpp>

namespace tbx {

/// What keeps PowerShell from answering at all.
enum class ShellTrouble { none, missing, language_mode, scanner, policy, other };
BOOST_DESCRIBE_ENUM(ShellTrouble, none, missing, language_mode, scanner, policy, other)

/// What Windows keeps for itself.
inline constexpr std::int64_t memory_of_windows_mib = 2048;

struct WindowsHealth {
  int edition = 0;  ///< OperatingSystemSKU
  bool is_server = false;
  std::int64_t memory_mib = 0;
  std::int64_t free_memory_mib = 0;
  std::string language_mode;  ///< of its PowerShell
  std::string arch;           ///< amd64 or arm64
  bool operator==(const WindowsHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(WindowsHealth, (), (edition, is_server, memory_mib, free_memory_mib, language_mode, arch))

struct ServiceHealth {
  std::string name;
  std::string state;  ///< Running, Stopped
  std::string start;  ///< Auto, Manual, Disabled
  bool operator==(const ServiceHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(ServiceHealth, (), (name, state, start))

struct HypervisorHealth {
  bool is_present = false;     ///< one runs, maybe below this Windows
  bool is_allowed = true;      ///< by the firmware; known only while none runs
  std::string machine_driver;  ///< state of the driver that VMs need: Running, Stopped; empty: not known
  std::string guest_name;      ///< what the Hyper-V host of this Windows calls it; empty: it is no such guest
  bool operator==(const HypervisorHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(HypervisorHealth, (), (is_present, is_allowed, machine_driver, guest_name))

struct RightsHealth {
  bool is_administrator = false;
  bool is_hyperv_administrator = false;
  bool is_new_member = false;  ///< of that group, since the last logon
  bool operator==(const RightsHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(RightsHealth, (), (is_administrator, is_hyperv_administrator, is_new_member))

/// Windows' "controlled folder access".
struct ProtectionHealth {
  bool is_on = false;
  std::string profile;               ///< the user's folder, whose Documents, Desktop and the like are protected
  std::vector<std::string> folders;  ///< protected besides
  std::vector<std::string> allowed;  ///< programs
  bool operator==(const ProtectionHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(ProtectionHealth, (), (is_on, profile, folders, allowed))

struct CardHealth {
  std::string name;
  std::string id;
  int index = 0;
  std::string status;  ///< Up, Disconnected, Disabled
  bool is_physical = false;
  std::vector<std::string> addresses;  ///< 192.168.1.20/24
  bool operator==(const CardHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(CardHealth, (), (name, id, index, status, is_physical, addresses))

struct RouteHealth {
  std::string destination;  ///< a CIDR; the way to everywhere is left out
  int card_index = 0;
  std::string card;
  bool operator==(const RouteHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(RouteHealth, (), (destination, card_index, card))

struct ProxyHealth {
  std::string server;  ///< as Windows has it: host:port, or a list by protocol; empty: none
  std::string script;  ///< the address of one that chooses a proxy; empty: none
  bool operator==(const ProxyHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(ProxyHealth, (), (server, script))

/// What Hyper-V's own commands say first.
struct HypervHealth {
  std::string error;  ///< the ID of what they failed with; empty: they work
  int processors = 0;
  std::string default_folder;  ///< of the host, for virtual disks
  bool operator==(const HypervHealth&) const = default;
};
BOOST_DESCRIBE_STRUCT(HypervHealth, (), (error, processors, default_folder))

}  // namespace tbx
