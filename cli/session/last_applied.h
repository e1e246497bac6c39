// `_out/<cluster>/applied.json`: the cluster's file as it was applied last.
#pragma once

#include <optional>

#include "cli/session/session.h"

namespace tbx {

/// Saves the spec as applied; call this when the cluster matches its file. Warns on stderr if the write fails.
void keep_as_applied(const Session& session, const Streams& streams);

/// Returns the last applied spec, with masked secrets. Empty if nothing was applied from this folder yet, or only by an
/// older tbx that kept no record.
std::optional<ClusterSpec> last_applied(const Session& session, const Streams& streams);

}  // namespace tbx
