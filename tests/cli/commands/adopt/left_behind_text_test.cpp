// The commands that tbx adopt shows for things that scripts left behind.
#include <gtest/gtest.h>

#include "tests/cli/commands/adopt/anns_leftovers.h"

namespace tbx::test {
namespace {

TEST(LeftBehindText, AdoptListsEachLeftoverWithTheCommandThatRemovesIt) {
  EXPECT_EQ(left_by_anns_scripts(), R"(
Left over from the scripts that made this cluster. tbx deletes none of this. To
remove what you don't need, run the commands in PowerShell, as administrator:

  - etcd still counts talos-7tr-1ab as a member, but its VM is gone.
      talosctl --talosconfig 'C:\Ann''s lab\talosconfig' -e 172.28.16.11 `
        -n 172.28.16.11 etcd remove-member 00000000000000a2
  - Kubernetes still lists the Node talos-7tr-1ab, but its VM is gone.
      kubectl --context 'admin@Ann''s lab' --server https://172.28.16.11:6443 `
        delete node talos-7tr-1ab
  - No VM uses the disk lab-cp-02. It may still hold data from pods.
      Remove-Item -LiteralPath 'C:\Ann’’s disks\lab-cp-02.vhdx'
  - The hosts file still maps grafana.talos.local and 1 other name to
    172.17.31.240, an address that the Default Switch no longer has.
      (Get-Content -Encoding Oem -LiteralPath `
        'C:\Windows\System32\drivers\etc\hosts') | Where-Object { $_ -notmatch `
        '^\s*172\.17\.31\.240\s.*# talos-sandbox-ingress\s*$' } | Set-Content `
        -Encoding Oem -LiteralPath 'C:\Windows\System32\drivers\etc\hosts'
)");
}

}  // namespace
}  // namespace tbx::test
