// Titles and steps of the actions on the user's own computer, as people read them.
#include "engine/ops/op_access.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "specs/base/text_layout.h"

namespace tbx {

std::string WriteHosts::describe() const {
  if (hosts.empty()) return fmt::format("remove host names of {} from the hosts file", target);
  return fmt::format("write hosts file: {}", fmt::join(hosts, ", "));
}
std::vector<std::string> WriteHosts::steps() const {
  return {"look up the address of the ingress",
          hosts.empty() ? std::string("remove the lines in tbx's own block; the rest of the hosts file stays")
                        : fmt::format("write {} into tbx's own block; the rest of the hosts file stays",
                                      counted(hosts.size(), "line"))};
}

std::string AwaitRoute::describe() const { return fmt::format("wait for http://{}{} to answer", target, path); }
std::vector<std::string> AwaitRoute::steps() const {
  return {fmt::format("send requests to http://{}{} until it answers", target, path)};
}

std::string RemoveCredentials::describe() const { return fmt::format("remove credentials of {}", target); }
std::vector<std::string> RemoveCredentials::steps() const {
  return {fmt::format("delete _out/{}: secrets, talosconfig, kubeconfig and snapshots", target)};
}

}  // namespace tbx
