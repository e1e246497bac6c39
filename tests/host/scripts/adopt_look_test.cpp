// The script that finds unused disks beside the disks of the VMs that tbx adopts.
#include "tests/host/support/traced_scripts.h"

namespace tbx::test {
namespace {

class AdoptLookScript : public TracedScripts {
 protected:
  nlohmann::json look_beside_n1() {
    return ask("adopt-look", {{"disks", {"C:\\disks\\n1.vhdx", "D:\\gone\\n2.vhdx"}}});
  }
};

TEST_F(AdoptLookScript, AdoptFindsDisksThatNoVmAndNoOtherDiskNeeds) {
  run("$null = New-Item -ItemType Directory -Force C:\\disks, C:\\other\n"
      "$null = Hyper-V\\New-VM -Name n1 -Generation 2 -MemoryStartupBytes 4GB -NewVHDPath C:\\disks\\n1.vhdx "
      "-NewVHDSizeBytes 20GB\n"
      "$null = Hyper-V\\New-VM -Name old -Generation 1 -MemoryStartupBytes 4GB -NoVHD\n"
      "foreach ($name in 'left', 'base', 'parent') { $null = Hyper-V\\New-VHD -Path C:\\disks\\$name.vhdx -SizeBytes "
      "1GB "
      "-Dynamic }\n"
      "$null = Hyper-V\\New-VHD -Path C:\\disks\\child.vhdx -ParentPath C:\\disks\\parent.vhdx -Differencing\n"
      "$null = Hyper-V\\New-VHD -Path C:\\other\\n3.vhdx -ParentPath C:\\disks\\base.vhdx -Differencing\n"
      "$null = Hyper-V\\New-VM -Name n3 -Generation 2 -MemoryStartupBytes 4GB -VHDPath C:\\other\\n3.vhdx; @{}");
  const nlohmann::json seen = look_beside_n1();
  EXPECT_EQ(seen.at("unusedDisks").get<std::set<std::string>>(),
            (std::set<std::string>{"C:\\disks\\child.vhdx", "C:\\disks\\left.vhdx"}));
  EXPECT_EQ(seen.at("generation1").size(), 1U);
  put("C/disks/broken.vhdx", "no disk");
  EXPECT_TRUE(look_beside_n1().contains("thrown")) << "it may be based on any other";
}

}  // namespace
}  // namespace tbx::test
