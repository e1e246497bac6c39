// A field whose value differs from the wanted value, or from an earlier one.
#pragma once

#include <string>

#include "engine/facts/value.h"

namespace tbx {

/// The kind of field that changed. Code must branch on the kind, never on the field's name. Add a kind when a decision
/// needs it.
enum class ChangeKind {
  other,
  address,         ///< an address that follows the host's network: in the hosts file, a credentials file or the pool
  power,           ///< the power state of a VM
  chart_version,   ///< the chart version of a release
  chart_value,     ///< one of the values of a release
  cluster_subnet,  ///< the pod or service subnets in a machine config
  boot_timeout,    ///< how long Talos waits for a time server at boot
  host_fact,       ///< a fact that the host reported differently in two observations
};

struct Change {
  std::string field;
  Value from;
  Value to;
  ChangeKind kind = ChangeKind::other;  ///< used only in memory; never printed or stored
  bool operator==(const Change&) const = default;
};

}  // namespace tbx
