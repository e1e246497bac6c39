// A mark keeps its text although the scripts rewrite it, whatever characters a folder's name has.
#include "providers/hyperv/mark_text.h"
#include "tests/host/support/traced_scripts.h"

namespace tbx::test {
namespace {

using nlohmann::json;

class MarkScripts : public TracedScripts {};

TEST_F(MarkScripts, SpecialCharactersInVmAndDiskMarksSurviveThePowerShellScripts) {
  Mark mark = read_mark(mark_of("c1")).mark;
  mark.made_from = "C:\\J\u00f6rg's \"lab\" ]]> <b>&amp;\r\n\t$(whoami) `n %TEMP% \u732b\\cluster.yaml";
  mark.is_protected = mark.is_asleep = true;
  mark.role = RoleMark::worker;
  mark.pool = "gpu";
  const json with_mark{{"mark", mark_text(mark)}};
  EXPECT_EQ(say("disk-create", with_mark), "created");
  EXPECT_EQ(say("machine-create", with_mark), "created");
  know_machine(look().at("machines").at(0).at("id"));
  EXPECT_EQ(say("machine-start"), "Running");
  EXPECT_EQ(say("machine-mark", with_mark), "marked");
  const json seen = look();
  for (const char* things : {"machines", "disks"}) {
    const Mark found = read_mark(seen.at(things).at(0).at("mark").get<std::string>()).mark;
    EXPECT_EQ(found.made_from, mark.made_from) << things;
    EXPECT_TRUE(found.is_protected && found.is_asleep) << things;
    EXPECT_TRUE(found.role == mark.role && found.pool == mark.pool) << things;
  }
  EXPECT_EQ(seen.at("machines").at(0).at("madeOn").get<std::string>().size(), std::string("2026-11-03").size());
}

}  // namespace
}  // namespace tbx::test
