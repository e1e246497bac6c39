// The ops that take over a VM which tbx did not make, and give it back. Nothing but the records about it changes.
#pragma once

#include <string>
#include <vector>

#include "engine/facts/observed_host.h"
#include "engine/ops/op_traits.h"
#include "specs/base/boxed.h"

namespace tbx {

/// From now on the VM is the node of this mark. What its notes said before is kept for ReleaseMachine.
struct AdoptMachine {
  std::string target;
  std::string machine_id;
  Boxed<Mark> mark;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const AdoptMachine&) const = default;
};
/// It is nobody's again, with the notes that it had.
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
