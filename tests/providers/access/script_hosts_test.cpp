// Which lines of a hosts file scripts wrote for a cluster's dashboards.
#include "providers/access/script_hosts.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

TEST(ScriptHosts, OnlyHostsFileLinesTaggedByTheSetupScriptAreRead) {
  const auto hosts = read_script_hosts(
      "127.0.0.1 localhost\r\n"
      "172.17.31.240  grafana.talos.local  # talos-sandbox-ingress\r\n"
      "172.17.31.240  hubble.talos.local  # talos-sandbox-ingress\r\n"
      "172.17.31.240  shop.local  # not talos-sandbox-ingress\r\n"
      "# talos-sandbox-ingress\r\n"
      "172.17.31.9  old.talos.local traefik.talos.local# talos-sandbox-ingress");
  EXPECT_EQ(hosts, (std::vector<ScriptHosts>{{"172.17.31.240", {"grafana.talos.local", "hubble.talos.local"}},
                                             {"172.17.31.9", {"old.talos.local", "traefik.talos.local"}}}));
}

}  // namespace
}  // namespace tbx
