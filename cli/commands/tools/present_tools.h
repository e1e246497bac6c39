// Which tools are there, and whether they fit; as text and as JSON.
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
  broken,  ///< it does not run, or tells no version
};
BOOST_DESCRIBE_ENUM(ToolVerdict, fits, missing, too_old, too_new, broken)

struct PresentTool {
  NeededTool needed;
  ToolVerdict verdict = ToolVerdict::missing;
  std::string version;  ///< "1.13.12"; empty: it is missing or broken
  std::string program;  ///< its path; empty: it is missing
};

/// Asks each for its version.
std::vector<PresentTool> look_for_tools(const std::vector<NeededTool>& needed);

/// For whom they are.
struct ToolsOfCluster {
  std::string cluster;
  std::string talos;       ///< with the leading v
  std::string kubernetes;  ///< the same
  std::vector<PresentTool> tools;
};

std::string tools_to_text(const ToolsOfCluster& found, const TextStyle& style);
std::string tools_to_json(const ToolsOfCluster& found);

/// Without the leading v.
std::string plain_version(const Version& version);

}  // namespace tbx
