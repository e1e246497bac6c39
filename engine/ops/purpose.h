// The purpose of a plan, and what that purpose allows. The rules, the observers and the apply loop consult it.
#pragma once

namespace tbx {

enum class Purpose {
  converge,  ///< make the cluster match the file
  destroy,   ///< delete everything that belongs to the cluster
  sleep,     ///< shut down all VMs of the cluster, and keep their data
  wake,      ///< start the VMs as they were; edits of the file wait for an apply
};

struct PurposeTraits {
  bool keeps_running = true;   ///< the cluster goes on working: etcd keeps its quorum
  bool deletes_all = false;    ///< the plan may delete nodes that the file names, even the last one
  bool needs_secrets = false;  ///< the plan needs the values that the file takes from secrets
};

constexpr PurposeTraits traits_of(Purpose purpose) {
  switch (purpose) {
    case Purpose::converge:
      return {.needs_secrets = true};
    case Purpose::destroy:
      return {.keeps_running = false, .deletes_all = true};
    case Purpose::sleep:
      return {.keeps_running = false};
    case Purpose::wake:
      break;
  }
  return {};
}

}  // namespace tbx
