// Helpers for the findings of `tbx doctor`.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "engine/facts/observed_host.h"
#include "engine/facts/shell_words.h"
#include "engine/views/doctor/findings.h"

namespace tbx {

using Found = std::optional<Finding>;

/// Looks for one problem; empty if the host does not have it.
using Check = Found (*)(const Examination&);

/// One list for each subject, in the order in which problems are best fixed.
std::span<const Check> hyperv_checks();
std::span<const Check> room_checks();
std::span<const Check> network_checks();
std::span<const Check> proxy_checks();
std::span<const Check> local_checks();
std::span<const Check> tool_checks();

/// The command that opens the cluster file in an editor. Pre: there is a cluster file.
std::string edit_command(const Examination& examination);

/// The command that starts a shell with administrator's rights in this folder.
std::string elevate_command(const Examination& examination);

/// Formats a size, such as "4Gi" or "1.5Gi".
std::string size_text(std::int64_t mib);

/// Finds one of Hyper-V's services. Returns null if the service is missing or the services are unknown.
const ServiceHealth* service_named(const HostHealth& host, std::string_view name);

/// Whether `path` is `folder` or is inside it. As in Windows, case and kind of slash don't matter.
bool lies_in(std::string_view path, std::string_view folder);

/// The drive that a path is on. Null if the drive is unknown or the path names none.
const DriveHealth* drive_of(const HostHealth& host, std::string_view path);

/// Whether the path is on a network drive or a share.
bool is_remote(const HostHealth& host, std::string_view path);

}  // namespace tbx
