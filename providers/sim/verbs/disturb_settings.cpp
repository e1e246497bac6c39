// Verbs that change the host's limits and settings of VMs by hand.
#include <algorithm>
#include <iterator>
#include <map>

#include <fmt/format.h>

#include "providers/sim/verbs/disturbances.h"
#include "providers/sim/world/rules.h"
#include "specs/base/described.h"
#include "specs/did_you_mean.h"
#include "specs/quantity.h"

namespace tbx::sim {

namespace {

/// What to change in a VM; 0 or nothing leaves a setting as it is.
struct Settings {
  int cpus = 0;
  std::int64_t memory_mib = 0;
  std::map<MachineSetting, bool> unfit;  ///< true: as Talos can't use it
};

Status read_cpus(const std::string& value, Settings& settings) {
  settings.cpus = std::atoi(value.c_str());
  if (settings.cpus >= 1 && settings.cpus <= 1024) {
    return {};
  }
  return failure(ErrorKind::rejected, fmt::format("\"{}\" is not a number of CPUs: write for example cpus=4", value));
}

Status read_memory(const std::string& value, Settings& settings) {
  auto memory = parse_memory_mib(value);
  settings.memory_mib = memory.value_or(0);
  return memory ? Status{} : failure(ErrorKind::rejected, memory.error());
}

Status read_switch(const std::string& name, const std::string& value, Settings& settings) {
  if (value != "on" && value != "off") {
    return failure(ErrorKind::rejected,
                   fmt::format("\"{}\" is neither on nor off: write for example {}=on", value, name));
  }
  settings.unfit[*enum_value<MachineSetting>(name)] = value == "on";
  return {};
}

/// `known`: the names of the settings that are allowed here.
Result<Settings> parse_settings(std::span<const std::string> words, const std::vector<std::string>& known) {
  Settings settings;
  for (const std::string& word : words) {
    const std::string name = word.substr(0, word.find('='));
    const std::string value = word.find('=') == std::string::npos ? "" : word.substr(name.size() + 1);
    if (std::ranges::find(known, name) == known.end()) {
      return failure(ErrorKind::rejected,
                     fmt::format("\"{}\" is not a setting of a VM: write for example cpus=4 memory=8Gi{}", name,
                                 did_you_mean(name, known)));
    }
    const Status read = name == "cpus"     ? read_cpus(value, settings)
                        : name == "memory" ? read_memory(value, settings)
                                           : read_switch(name, value, settings);
    if (!read) {
      return tl::unexpected(read.error());
    }
  }
  return settings;
}

void set_unfit(SimMachine& machine, MachineSetting setting, bool is_unfit) {
  std::erase(machine.unfit_settings, setting);
  if (is_unfit) {
    machine.unfit_settings.push_back(setting);
    std::ranges::sort(machine.unfit_settings);
  }
}

}  // namespace

Result<std::string> set_machine(LiveWorld& live, std::span<const std::string> arguments) {
  auto key = machine_of(live.world, arguments[0]);
  if (!key) {
    return tl::unexpected(key.error());
  }
  auto settings =
      parse_settings(arguments.subspan(1), {"cpus", "memory", "secure-boot", "dynamic-memory", "checkpoints"});
  if (!settings) {
    return tl::unexpected(settings.error());
  }
  // As if somebody had powered the VM off, changed it and started it again, and it was up again by now.
  SimMachine& machine = change_machine(live, *key);
  machine.cpu_count = settings->cpus > 0 ? settings->cpus : machine.cpu_count;
  machine.memory_mib = settings->memory_mib > 0 ? settings->memory_mib : machine.memory_mib;
  std::string more;
  for (const auto& [setting, is_unfit] : settings->unfit) {
    set_unfit(machine, setting, is_unfit);
    more += fmt::format(", {} {}", enum_name(setting), is_unfit ? "on" : "off");
  }
  return fmt::format("VM {} has {} CPU{} and {} MiB{}", machine.name, machine.cpu_count,
                     machine.cpu_count == 1 ? "" : "s", machine.memory_mib, more);
}

Result<std::string> limit_host(LiveWorld& live, std::span<const std::string> arguments) {
  auto settings = parse_settings(arguments, {"cpus", "memory"});
  if (!settings) {
    return tl::unexpected(settings.error());
  }
  SwitchedHost& host = change_host(live);
  host.processor_count = settings->cpus > 0 ? settings->cpus : host.processor_count;
  host.memory_mib = settings->memory_mib > 0 ? settings->memory_mib : host.memory_mib;
  const auto number = [](std::int64_t value) { return value == 0 ? "any number of" : std::to_string(value); };
  return fmt::format("the host has {} processors and {} MiB", number(host.processor_count), number(host.memory_mib));
}

Result<std::string> ignore_disk_images(LiveWorld& live, std::span<const std::string> /*arguments*/) {
  change_host(live).ignores_disk_images = true;
  return "from now on, new VMs fail to boot from Talos' disk image";
}

Result<std::string> switch_time_servers(LiveWorld& live, std::span<const std::string> arguments) {
  if (arguments[0] != "on" && arguments[0] != "off") {
    return failure(ErrorKind::rejected, fmt::format("\"{}\" is neither on nor off", arguments[0]));
  }
  const bool is_on = arguments[0] == "on";
  change_host(live).lacks_time_servers = !is_on;
  std::vector<std::string> keys;
  std::ranges::transform(live.world.machines, std::back_inserter(keys), [](const auto& entry) { return entry.first; });
  for (const std::string& key : keys) {
    settle_machine(live, key);
  }
  return is_on ? "time servers answer again" : "no time server answers any more";
}

Result<std::string> switch_administrator(LiveWorld& live, std::span<const std::string> arguments) {
  if (arguments[0] != "on" && arguments[0] != "off") {
    return failure(ErrorKind::rejected, fmt::format("\"{}\" is neither on nor off", arguments[0]));
  }
  const bool is_on = arguments[0] == "on";
  change_host(live).lacks_administrator = !is_on;
  return is_on ? "tbx runs as administrator" : "tbx now has no administrator rights on the simulated host";
}

Result<std::string> disconnect(LiveWorld& live, std::span<const std::string> arguments) {
  return machine_of(live.world, arguments[0]).map([&](const std::string& key) {
    connect(live, key, "");
    return fmt::format("the network card of {} is connected to no switch", arguments[0]);
  });
}

Result<std::string> make_checkpoint(LiveWorld& live, std::span<const std::string> arguments) {
  if (arguments.size() == 2 && arguments[1] != "--remove") {
    return failure(ErrorKind::rejected,
                   fmt::format("\"{}\" is not an option: use --remove to delete the checkpoint", arguments[1]));
  }
  auto key = machine_of(live.world, arguments[0]);
  if (!key) {
    return tl::unexpected(key.error());
  }
  const std::string disk = live.world.machines.at(*key).disk;
  if (!live.world.disks.contains(disk)) {
    return failure(ErrorKind::rejected, fmt::format("VM {} has no disk", arguments[0]));
  }
  change_disk(live, disk).has_checkpoint = arguments.size() == 1;
  return fmt::format("VM {} has {} checkpoint", arguments[0], arguments.size() == 1 ? "a" : "no");
}

}  // namespace tbx::sim
