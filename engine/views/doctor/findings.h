// Problems that can stop or disturb an apply, each with the command that fixes it.
#pragma once

#include <string>
#include <vector>

#include <boost/describe.hpp>

#include "engine/facts/health.h"
#include "specs/cluster_spec.h"

namespace tbx {

/// `needed`: apply can't succeed until this is fixed.
enum class FindingLevel { needed, warning };
BOOST_DESCRIBE_ENUM(FindingLevel, needed, warning)

struct Finding {
  std::string id;  ///< identifies the finding for programs; stays the same from release to release
  FindingLevel level = FindingLevel::needed;
  std::string what;               ///< the problem, as a sentence
  std::string why;                ///< the effect of the problem, and how to fix it
  std::string command;            ///< a PowerShell command, ready to run
  bool as_administrator = false;  ///< whether the command needs an administrator's PowerShell
  std::string lines = {};         ///< lines to add below `spec` in the file that the command opens; may be empty
  bool operator==(const Finding&) const = default;
};
BOOST_DESCRIBE_STRUCT(Finding, (), (id, level, what, why, command, as_administrator, lines))

/// Everything that the checks read. Pre: the referenced objects outlive the Examination.
struct Examination {
  const HostHealth& host;
  const LocalHealth& local;
  const ClusterSpec* spec = nullptr;  ///< if null, only the checks that need no cluster file run
};

/// Problems that stop an apply come first, then warnings, each in the order in which they are best fixed. Unknown facts
/// give no finding.
std::vector<Finding> findings_of(const Examination& examination);

}  // namespace tbx
