// Reads from a node's patches how its disks are encrypted.
#pragma once

#include "specs/cluster_spec.h"

namespace tbx {

/// Whether a patch of the node encrypts a disk by the node's ID. The key then derives from the machine's UUID, so no
/// other machine can open the disk. Source: Talos docs, "Disk Encryption".
bool encrypts_by_node_id(const NodeSpec& node);

}  // namespace tbx
