// The ops that act on the user's own machine. The table at the end has one row for each; see op_traits.h.
#pragma once

#include <string>
#include <vector>

#include "engine/ops/op_traits.h"

namespace tbx {

struct WriteHosts {
  std::string target;
  std::vector<std::string> hosts;  ///< sorted; the address is looked up when the action starts
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const WriteHosts&) const = default;
};
struct AwaitRoute {
  std::string target;
  std::string path;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const AwaitRoute&) const = default;
};
struct RemoveCredentials {
  std::string target;
  std::string describe() const;
  std::vector<std::string> steps() const;
  bool operator==(const RemoveCredentials&) const = default;
};

inline constexpr auto access_ops = [] {
  using namespace op_columns;
  return op_table(
      System::access,
      row<WriteHosts>("write-hosts", 1, 60, 1, cluster, of_access, harmless, guarded, routes_and_access, change),
      row<AwaitRoute>("await-route", 8, 300, 4, cluster, of_access, harmless, unguarded, routes_and_access, wait),
      row<RemoveCredentials>("remove-credentials", 1, 60, 1, cluster, no_facts, harmless, guarded, removal,
                             Verb::remove));
}();

}  // namespace tbx
