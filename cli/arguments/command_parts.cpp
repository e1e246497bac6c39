#include "cli/arguments/command_parts.h"

namespace tbx {

std::vector<OptionInfo> with_sim(std::vector<OptionInfo> options) {
  options.push_back({.name = "--sim",
                     .value = "FILE",
                     .kind = ValueKind::file,
                     .help = "rehearse in a simulated world (host and cluster), which is kept in FILE; a new FILE "
                             "begins with an empty host [TBX_SIM]"});
  options.push_back(
      {.name = "--sim-systems",
       .value = "LIST",
       .help = "simulate only these systems: hyperv,talos,kubernetes,helm,access (hosts file, dashboards) [all]"});
  options.push_back({.name = "--pace",
                     .value = "N",
                     .kind = ValueKind::number,
                     .help = "run the simulated clock N times as fast as a real one [as fast as possible]"});
  options.push_back(
      {.name = "--log",
       .value = "FILE",
       .kind = ValueKind::file,
       .help = "log rounds, retries, refusals and each call of a tool or server in FILE, without secrets [TBX_LOG]"});
  return options;
}

OptionInfo format_option(std::string_view help, std::vector<std::string_view> formats) {
  return {
      .name = "--format", .value = "FORMAT", .kind = ValueKind::choice, .help = help, .choices = std::move(formats)};
}

}  // namespace tbx
