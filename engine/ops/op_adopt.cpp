// Titles and steps of taking over a VM and giving it back, as people read them.
#include "engine/ops/op_adopt.h"

#include <fmt/format.h>

namespace tbx {

std::string AdoptMachine::describe() const { return fmt::format("take over machine {}", target); }
std::vector<std::string> AdoptMachine::steps() const {
  return {
      fmt::format("check that tbx does not already manage the VM with the ID {} in another cluster", machine_id),
      "keep a copy of the VM's current Hyper-V notes, for tbx adopt --undo",
      fmt::format("write into the notes that the VM is the node {} of {}; the VM goes on running, and keeps its name",
                  target, mark->cluster)};
}

std::string ReleaseMachine::describe() const { return fmt::format("give back machine {}", target); }
std::vector<std::string> ReleaseMachine::steps() const {
  return {
      fmt::format("check that the notes of the VM with the ID {} say that tbx took it over as {}", machine_id, target),
      "write back the notes that the VM had before; the VM goes on running"};
}

}  // namespace tbx
