// Reduces the observed facts to those that every reader of the cluster file may see: a snapshot may end up in a public
// repository.
#pragma once

#include <string>

#include "engine/facts/observed.h"

namespace tbx {

/// Removes other people's VMs, disks and addresses, and this machine's paths. A plan made from the result has the same
/// steps; only the addresses of a new cluster or a new address pool may differ.
Observed shareable(Observed found, const std::string& cluster);

}  // namespace tbx
