// Checks the templates of charts in folders beside the cluster file, before anything is installed.
#pragma once

#include "specs/load/load.h"

namespace tbx {

/// Warns about charts whose pods need a privileged namespace. Reads the charts from disk. Pre: `loaded` comes from
/// `file`, and has a spec.
void check_local_charts(const std::filesystem::path& file, LoadedSpec& loaded);

}  // namespace tbx
