// A bug report shows the trouble, but nobody's name.
#include "cli/commands/doctor/pseudonyms.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

struct Told {
  std::string before;
  std::string after;
};

TEST(Pseudonyms, RedactionReplacesKnownClusterUserAndVmNamesWithPseudonyms) {
  Pseudonyms names;
  names.add("cluster", "Contoso-Lab");
  names.add("user", "ann");
  names.add("user", "admin");
  names.add("machine", "contoso-lab-old");
  const std::vector<Told> table{
      {"contoso-lab-cp-01 is off", "cluster-1-cp-01 is off"},
      {"CONTOSO-LAB, contoso-lab-old", "cluster-1, machine-1"},
      {"ann's annual plan", "user-1's annual plan"},
      {"the admin group", "the admin group"},
  };
  for (const Told& each : table) EXPECT_EQ(names(each.before), each.after);
}

TEST(Pseudonyms, RedactionGivesUsersDomainsAndAddressesStablePseudonyms) {
  const std::vector<Told> table{
      {"C:\\Users\\bob\\lab", "C:\\Users\\user-1\\lab"},
      {"{\"p\":\"C:\\\\Users\\\\bob\\\\lab\"}", "{\"p\":\"C:\\\\Users\\\\user-1\\\\lab\"}"},
      {"/home/bob/lab: exit code 0", "/home/user-1/lab: exit code 0"},
      {"write to bob@example.com.", "write to mail-1."},
      {"https://charts.contoso.com:8443/x", "https://domain-1:8443/x"},
      {"https://github.com/siderolabs/talos", "https://github.com/siderolabs/talos"},
      {"grafana.contoso.com and charts.contoso.com", "domain-2 and domain-1"},
      {"cluster.yaml, deployment.replicas, apps/v1", "cluster.yaml, deployment.replicas, apps/v1"},
      {"from 203.0.114.7:443 to 10.77.3.11", "from address-1:443 to 10.77.3.11"},
      {"version 1.12.4 at 2026-12-22T19:00:01.250Z", "version 1.12.4 at 2026-12-22T19:00:01.250Z"},
      {"00:15:5d:0a:0b:0c", "address-2"},
      {"S-1-5-21-1004336348-1177238915-682003330-1001 and S-1-5-32-544", "sid-1 and S-1-5-32-544"},
  };
  Pseudonyms names;
  for (const Told& each : table) EXPECT_EQ(names(each.before), each.after);
}

TEST(Pseudonyms, RedactionRemovesKeysTokensAndPasswordsAndKeepsOtherText) {
  Pseudonyms names;
  const std::string key = "-----BEGIN EC PRIVATE KEY-----\nMHcCAQEE\nAwEHoUQD\n-----END EC PRIVATE KEY-----";
  EXPECT_EQ(names("a\n" + key + "\nb"), "a\n(secret)\nb");
  EXPECT_EQ(names("token abcdef.0123456789abcdef\n\nUsage: all of it"), "token (secret)\n\nUsage: all of it");
  EXPECT_EQ(names("https://me:word@github.com/x"), "https://(secret)@github.com/x");
}

}  // namespace
}  // namespace tbx
