// Arguments of the supporting commands: simulate, tools, fetch, doctor, world and completion.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/arguments/sim_arguments.h"

namespace tbx {

struct SimulateArguments {
  std::string spec = {};
  SimArguments sim = {};  ///< without a file, each run starts from an empty host
  int runs = 100;
  std::uint64_t seed = 1;  ///< the seed of the first run; each later run adds 1
  double faults = 0;       ///< the probability of each kind of fault, from 0 to 1
  bool kill = false;
  bool operator==(const SimulateArguments&) const = default;
};
struct ToolsArguments {
  std::string spec = {};
  SimArguments sim = {};
  std::string format = "text";
  bool install = false;
  bool operator==(const ToolsArguments&) const = default;
};
struct FetchArguments {
  std::string spec = {};
  SimArguments sim = {};
  std::string from = {};    ///< the bundle to unpack; if empty, tbx downloads everything
  std::string bundle = {};  ///< the bundle to write; if empty, tbx writes none
  bool operator==(const FetchArguments&) const = default;
};
struct DoctorArguments {
  std::string spec = {};  ///< if empty, tbx checks only the host
  SimArguments sim = {};
  std::string format = "text";
  std::string report = {};  ///< the archive to write for a bug report; if empty, tbx writes none
  bool operator==(const DoctorArguments&) const = default;
};
struct WorldArguments {
  std::string file = {};
  std::vector<std::string> verb = {};  ///< the verb, followed by its arguments
  bool operator==(const WorldArguments&) const = default;
};
struct CompletionArguments {
  std::string shell = {};
  bool operator==(const CompletionArguments&) const = default;
};

}  // namespace tbx
