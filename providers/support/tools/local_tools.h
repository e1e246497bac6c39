// Programs of this machine.
#pragma once

#include <filesystem>
#include <mutex>
#include <string>

#include "providers/support/tools/release_range.h"
#include "providers/support/tools/tools.h"

namespace tbx {

class LocalTools : public Tools {
 public:
  /// `fitting`: for which tools tbx' own folder is looked into, too, and which of their releases fit.
  explicit LocalTools(FittingReleases fitting = {}) : fitting_(std::move(fitting)) {}

  Result<CommandOutput> run(const ToolCall& call, std::stop_token stop = {}) override;

  /// The program that a call would start; empty: it is nowhere.
  std::filesystem::path program(const std::string& tool) const;
  /// From now on other releases of the tool fit, if it is one that tbx' own folder may have. Whether calls lead to
  /// another program now.
  bool change(const std::string& tool, const ReleaseRange& fitting);

 private:
  mutable std::mutex mutex_;  ///< of what follows
  FittingReleases fitting_;
};

/// TBX_TALOSCTL, TBX_KUBECTL, TBX_HELM name a program; else the PATH has it. Empty: it is nowhere.
std::filesystem::path find_tool(const std::string& tool);

/// The program that a variable names, which comes before all others; empty: it names none.
std::filesystem::path named_tool(const std::string& tool);

/// "TBX_TALOSCTL"
std::string variable_of(const std::string& tool);

}  // namespace tbx
