// Snapshots as files: written by `tbx observe -o`, read wherever --from says so.
#pragma once

#include <string>

#include "engine/facts/observed_json.h"
#include "specs/base/error.h"

namespace tbx {

/// A look just now, as a document that may lie in a public repository.
std::string snapshot_document(const std::string& cluster, const Observed& found);

/// The error says that it can't be read, is no snapshot, or is one of another cluster.
Result<Snapshot> read_snapshot_file(const std::string& file, const std::string& cluster);

}  // namespace tbx
