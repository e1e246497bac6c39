// What every op of Hyper-V works with, and the ways to the host that they share.
#pragma once

#include <stop_token>
#include <string>
#include <string_view>

#include "engine/run/provider.h"
#include "providers/hyperv/host_looks.h"
#include "providers/hyperv/image_makers.h"
#include "providers/hyperv/shutdown_help.h"
#include "providers/support/powershell/host_files.h"

namespace tbx {

struct HostWork {
  const Host& host;
  HostFiles& files;
  HostLooks& looks;
  const ApplyContext& context;
  std::stop_token stop;
  const ShutdownHelp& shutdown;
  const ImageMakers& makers;

  /// By the secrets, which may be younger than the second look. Where they are lost, by the marks of this name, if
  /// all of them are one cluster's.
  std::string cluster_id() const;
  /// Its text, with what the plan did not know: the cluster's ID, and which file this is done for.
  std::string new_mark_text(Mark mark) const;
  /// As Host::ask, for this cluster. After a change of the node that `arguments` names, earlier looks no longer count.
  Result<nlohmann::json> ask(std::string_view script, nlohmann::json arguments, ToolEffect effect,
                             double deadline_seconds = usual_deadline_seconds) const;
  /// Changes a node, where only success counts.
  Status change(std::string_view script, const std::string& node, nlohmann::json arguments,
                double deadline_seconds = usual_deadline_seconds) const;
};

}  // namespace tbx
