// Arguments of the commands list, adopt, kubeconfig, open and notify.
#pragma once

#include <string>

#include "cli/arguments/sim_arguments.h"

namespace tbx {

enum class Question { ask, answered_yes };

struct ListArguments {
  SimArguments sim = {};
  std::string format = "text";
  bool operator==(const ListArguments&) const = default;
};

struct AdoptArguments {
  SimArguments sim = {};
  std::string talosconfig = {};  ///< if empty, tbx searches the usual places
  Question question = Question::ask;
  std::string undo = {};  ///< the file of the cluster to give back; empty when tbx adopts a cluster
  bool operator==(const AdoptArguments&) const = default;
};

struct KubeconfigArguments {
  enum What { show, merge, remove };
  std::string spec = {};
  SimArguments sim = {};
  What what = show;
  bool operator==(const KubeconfigArguments&) const = default;
};
struct OpenArguments {
  std::string spec = {};
  std::string route = {};  ///< a dashboard's name or a host; if empty, tbx opens the only route
  SimArguments sim = {};
  bool operator==(const OpenArguments&) const = default;
};

struct NotifyArguments {
  enum What { list, add, remove, test };
  std::string spec = {};
  SimArguments sim = {};
  What what = list;
  std::string kind = {};      ///< the kind of the new receiver; if empty, tbx infers it from the address
  std::string receiver = {};  ///< the name of the receiver to remove
  bool operator==(const NotifyArguments&) const = default;
};

}  // namespace tbx
