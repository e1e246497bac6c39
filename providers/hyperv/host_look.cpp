#include "providers/hyperv/host_look.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "providers/hyperv/mark_text.h"
#include "specs/base/described.h"
#include "specs/base/json_place.h"
#include "specs/ip.h"
#include "specs/names.h"
#include "specs/quantity.h"

namespace tbx {

namespace {

using nlohmann::json;

/// Talos usually has an address after half a minute, on a slow host after a minute.
constexpr double seconds_of_silence = 120;

/// PowerShell sometimes turns a list with one item into that item, and an empty list into nothing.
std::vector<json> list_at(const json& value, std::string_view key) {
  const json& found = at(value, {key});
  if (found.is_array()) return found;
  return found.is_null() || (found.is_object() && found.empty()) ? std::vector<json>{} : std::vector<json>{found};
}

/// Reads Hyper-V's VMState. States that are not listed are transitions. Source: Microsoft.HyperV.PowerShell.VMState, as
/// the Terraform provider for Hyper-V lists it.
Power power_of(std::int64_t state) {
  constexpr std::int64_t running = 2, off = 3, saved = 6, paused = 9, running_critical = 32783, off_critical = 32784,
                         saved_critical = 32786, paused_critical = 32787;
  switch (state) {
    case running:
    case running_critical:
      return Power::running;
    case off:
    case off_critical:
      return Power::off;
    case saved:
    case saved_critical:
      return Power::saved;
    case paused:
    case paused_critical:
      return Power::paused;
    default:
      return Power::transition;
  }
}

/// Whether the host has heard from this neighbour. In the other states it has asked without an answer so far.
bool is_there(const json& neighbour) {
  constexpr std::array states{"Permanent", "Reachable", "Stale", "Delay", "Probe"};
  return std::ranges::find(states, text_at(neighbour, {"state"})) != states.end();
}

/// Leaves out the node address, which only the nodes use, addresses that a card without DHCP gives itself (RFC 3927),
/// and addresses of a former subnet of the switch, which the host can't reach.
bool may_come_from_dhcp(Ipv4Address address, const Mark& mark, const std::optional<Ipv4Network>& subnet) {
  const auto nodes = parse_ipv4_network(mark.node_subnet);
  return !contains(*parse_ipv4_network("169.254.0.0/16"), address) && !(nodes && contains(*nodes, address)) &&
         (!subnet || contains(*subnet, address));
}

/// Finds the addresses of a VM by its MAC among the host's neighbours, and in what the guest reports. First come
/// addresses that surely belong to the card: the host's DHCP gave them, or the guest reported them. Then come the
/// others in ascending order, since services use the end of the subnet. Which address the host used last says nothing.
std::vector<std::string> addresses_of(const json& row, const Machine& machine, const std::vector<json>& neighbours,
                                      const std::optional<Ipv4Network>& subnet) {
  std::map<Ipv4Address, bool> is_sure;
  const auto take = [&](const std::string& text, bool sure) {
    const auto address = parse_ipv4_address(text);
    if (address && may_come_from_dhcp(*address, machine.mark, subnet)) is_sure[*address] |= sure;
  };
  // On one switch, Linux answers on each card for the addresses of both.
  const std::string& other_mac = machine.has_own_card_outside ? machine.mark.own_mac : machine.mac;
  for (const json& neighbour : neighbours) {
    const std::string mac = normal_mac(text_at(neighbour, {"mac"}));
    const bool is_its = !mac.empty() && (mac == machine.mac || mac == other_mac);
    if (is_its && is_there(neighbour)) {
      take(text_at(neighbour, {"address"}), text_at(neighbour, {"state"}) == "Permanent");
    }
  }
  for (const json& address : list_at(row, "addresses")) {
    if (address.is_string()) take(address, true);
  }
  std::vector<std::string> addresses;
  for (const bool sure : {true, false}) {
    for (const auto& [address, is] : is_sure) {
      if (is == sure) addresses.push_back(format_address(address));
    }
  }
  return addresses;
}

/// A VM that `tbx adopt` took over keeps its name in Hyper-V; all else knows it by the node's. A copy of such a VM,
/// with the same notes, does not: its BIOS GUID is another one.
void call_by_node(Machine& machine) {
  const Mark& mark = machine.mark;
  const bool is_adopted = !mark.adopted_disk.empty() && mark.bios_guid == machine.bios_guid;
  if (is_adopted && machine.name != mark.node) machine.vm_name = std::exchange(machine.name, mark.node);
}

Machine machine_of_row(const json& row, const std::vector<json>& neighbours, const std::optional<Ipv4Network>& subnet) {
  Machine machine;
  machine.name = text_at(row, {"name"});
  machine.id = lower_case(text_at(row, {"id"}));
  machine.bios_guid = lower_case(text_at(row, {"guid"}));
  std::erase_if(machine.bios_guid, [](char letter) { return letter == '{' || letter == '}'; });
  machine.mac = normal_mac(text_at(row, {"mac"}));
  machine.power = power_of(number_at(row, {"state"}));
  machine.cpu_count = static_cast<int>(number_at(row, {"cpus"}));
  machine.memory_mib = number_at(row, {"memory"}) / mebibyte;
  const std::vector<json> disks = list_at(row, "disks");
  machine.disk_path = disks.empty() || !disks.front().is_string() ? "" : disks.front().get<std::string>();
  machine.switch_name = text_at(row, {"switch"});
  machine.mark = read_mark(text_at(row, {"mark"})).mark;
  // The mark in the folder may describe a former VM: a VM without notes is not complete yet.
  if (at(row, {"isHalfMade"}) == true) machine.mark.bios_guid.clear();
  for (const json& setting : list_at(row, "unfit")) {
    if (!setting.is_string()) continue;
    if (const auto known = enum_value<MachineSetting>(setting.get<std::string>()))
      machine.unfit_settings.push_back(*known);
  }
  machine.image_cache = text_at(row, {"imageCache"});
  machine.made_on = text_at(row, {"madeOn"});
  machine.reason = text_at(row, {"reason"});
  machine.has_own_card_outside = at(row, {"isOwnCardOutside"}) == true;
  if (machine.power == Power::running) machine.addresses = addresses_of(row, machine, neighbours, subnet);
  const json& uptime = at(row, {"uptime"});
  machine.is_silent = machine.power == Power::running && machine.addresses.empty() && uptime.is_number() &&
                      uptime.get<double>() >= seconds_of_silence;
  call_by_node(machine);
  return machine;
}

Disk disk_of_row(const json& row, const std::vector<Machine>& machines) {
  Disk disk;
  disk.node = text_at(row, {"node"});
  disk.path = text_at(row, {"path"});
  // A disk that can't be opened exists, but its size is unknown: 0 is a size that nobody asks for.
  disk.size_gib = std::max<std::int64_t>(number_at(row, {"size"}), 0) / gibibyte;
  const MarkText mark = read_mark(text_at(row, {"mark"}));
  disk.mark = mark.mark;
  disk.was_booted = mark.was_booted;
  if (!disk.mark.adopted_disk.empty()) disk.node = disk.mark.node;
  disk.has_checkpoint = at(row, {"hasCheckpoint"}) == true;
  disk.is_out_of_place = at(row, {"isOutOfPlace"}) == true;
  const auto holder = std::ranges::find_if(
      machines, [&](const Machine& machine) { return lower_case(machine.disk_path) == lower_case(disk.path); });
  disk.attached_to = holder == machines.end() ? "" : holder->id;
  return disk;
}

/// The subnet of the switch; empty where the host has no address on it.
std::optional<Ipv4Network> read_switch(const json& answer, HostState& host) {
  const json& row = at(answer, {"switch"});
  host.switch_presence = at(row, {"present"}) == true ? Presence::present : Presence::absent;
  const auto own = parse_ipv4_address(text_at(row, {"address"}));
  const std::int64_t prefix = number_at(row, {"prefix"});
  if (!own || prefix <= 0 || prefix > 30) return std::nullopt;
  const Ipv4Network subnet = network_of(*own, static_cast<int>(prefix));
  host.switch_subnet = format_network(subnet);
  host.switch_gateway = format_address(*own);
  std::set<Ipv4Address> neighbours;
  for (const json& neighbour : list_at(answer, "neighbours")) {
    const auto address = parse_ipv4_address(text_at(neighbour, {"address"}));
    if (address && is_there(neighbour) && contains(subnet, *address)) neighbours.insert(*address);
  }
  std::ranges::transform(neighbours, std::back_inserter(host.neighbours), format_address);
  std::ranges::sort(host.neighbours);
  return subnet;
}

OwnSwitch read_own_switch(const json& row) {
  OwnSwitch own;
  own.name = text_at(row, {"name"});
  const Mark mark = read_mark(text_at(row, {"notes"})).mark;
  own.cluster = mark.cluster;
  own.cluster_id = mark.cluster_id;
  own.card = text_at(row, {"card"});
  const auto address = parse_ipv4_address(text_at(row, {"address"}));
  const std::int64_t prefix = number_at(row, {"prefix"});
  if (address && prefix > 0 && prefix <= 30) {
    own.subnet = format_network(network_of(*address, static_cast<int>(prefix)));
  }
  return own;
}

}  // namespace

std::string normal_mac(std::string_view text) {
  std::string mac;
  for (const char letter : text) {
    if (!std::isxdigit(static_cast<unsigned char>(letter))) continue;
    if (mac.size() % 3 == 2) mac += ':';
    mac += static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  }
  constexpr std::size_t whole = 17;
  return mac.size() == whole && mac != "00:00:00:00:00:00" ? mac : "";
}

Result<HostState> read_host(const json& answer) {
  if (!answer.is_object() || !answer.contains("vmms")) {
    return failure(ErrorKind::malformed_answer, "PowerShell returned no information about the host");
  }
  if (const std::string service = text_at(answer, {"vmms"}); service != "Running") {
    return failure(
        ErrorKind::unreachable,
        service == "Absent"
            ? "Hyper-V is not installed on this host (Windows Home has none): run Enable-WindowsOptionalFeature "
              "-Online -FeatureName Microsoft-Hyper-V -All, then restart Windows"
            : fmt::format("Hyper-V's service vmms is {}: run Start-Service vmms", service));
  }
  if (at(answer, {"hypervisor"}) == false) {
    return failure(ErrorKind::unreachable,
                   "Hyper-V's hypervisor does not run: turn virtualization on in the firmware (if this Windows is a "
                   "VM: nested virtualization), run bcdedit /set hypervisorlaunchtype auto, then restart Windows");
  }
  HostState host;
  host.presence = Presence::present;
  host.arch = text_at(answer, {"arch"});
  host.processor_count = static_cast<int>(number_at(answer, {"processors"}));
  host.memory_mib = number_at(answer, {"memory"}) / mebibyte;
  host.administrator = at(answer, {"administrator"}) == true ? Presence::present : Presence::absent;
  for (const json& image : list_at(answer, "images")) {
    if (image.is_string()) host.images.push_back(image);
  }
  std::ranges::sort(host.images);
  const json& starts = at(answer, {"diskImagesStart"});
  if (starts.is_boolean()) host.disk_images_start = starts == true ? Presence::present : Presence::absent;
  host.own_switch = read_own_switch(at(answer, {"ownSwitch"}));
  const std::vector<json> neighbours = list_at(answer, "neighbours");
  const std::optional<Ipv4Network> subnet = read_switch(answer, host);
  for (const json& row : list_at(answer, "machines")) host.machines.push_back(machine_of_row(row, neighbours, subnet));
  std::ranges::sort(host.machines, {}, [](const Machine& machine) { return std::tie(machine.name, machine.id); });
  for (const json& row : list_at(answer, "disks")) host.disks.push_back(disk_of_row(row, host.machines));
  std::ranges::sort(host.disks, {}, [](const Disk& disk) { return std::tie(disk.node, disk.path); });
  return host;
}

}  // namespace tbx
