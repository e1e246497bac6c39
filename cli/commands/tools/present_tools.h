// Finds out which tools are installed and whether their versions fit, and formats the result as text or JSON.
#pragma once

#include <string>
#include <vector>

#include "cli/wiring/needed_tools.h"
#include "providers/support/tools/local_tools.h"
#include "specs/base/described.h"
#include "specs/base/text_layout.h"

namespace tbx {

enum class ToolVerdict {
  fits,
  missing,
  too_old,
  too_new,
  broken,  ///< the tool does not run, or reports no version
};
BOOST_DESCRIBE_ENUM(ToolVerdict, fits, missing, too_old, too_new, broken)

struct PresentTool {
  NeededTool needed;
  ToolVerdict verdict = ToolVerdict::missing;
  std::string version;  ///< "1.13.12"; empty if the tool is missing or broken
  std::string program;  ///< the tool's path; empty if the tool is missing
};

/// Finds each tool, and asks it for its version.
std::vector<PresentTool> look_for_tools(const std::vector<NeededTool>& needed);

/// The tools, with the cluster and the versions that they have to fit.
struct ToolsOfCluster {
  std::string cluster;
  std::string talos;       ///< the version of Talos, with the leading v
  std::string kubernetes;  ///< the version of Kubernetes, with the leading v
  std::vector<PresentTool> tools;
};

std::string tools_to_text(const ToolsOfCluster& found, const TextStyle& style);
std::string tools_to_json(const ToolsOfCluster& found);

/// Formats a version without the leading v.
std::string plain_version(const Version& version);

}  // namespace tbx
