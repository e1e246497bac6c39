// The ops that take over a VM which tbx did not make, and give it back. Only the records about the VM change.
#pragma once

#include <string>
#include <vector>

#include "engine/facts/observed_host.h"
#include "engine/ops/op_traits.h"
#include "specs/base/boxed.h"

namespace tbx {

/// Makes the VM the node that `mark` names, and keeps the VM's old notes for ReleaseMachine.
struct AdoptMachine {
  std::string target;
  std::string machine_id;
  Boxed<Mark> mark;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const AdoptMachine&) const = default;
};
/// Restores the VM's old notes, so that tbx no longer manages it.
struct ReleaseMachine {
  std::string target;
  std::string machine_id;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const ReleaseMachine&) const = default;
};

inline constexpr auto adoption_ops = [] {
  using namespace op_columns;
  return op_table(
      System::hyperv, row<AdoptMachine>("adopt-machine", 2, 120, 1, node, of_host, harmless, guarded, machines, change),
      row<ReleaseMachine>("release-machine", 2, 120, 1, node, of_host, harmless, guarded, machines, change));
}();

}  // namespace tbx
