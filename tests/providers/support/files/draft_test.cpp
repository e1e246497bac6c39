// Finds the drafts that killed processes left, but none that a process may still write.
#include "providers/support/files/draft.h"

#include "tests/support/command_line.h"

namespace tbx::test {
namespace {

class LeftDrafts : public CommandTest {
 protected:
  static std::vector<std::string> of(std::string_view name = {}) {
    std::vector<std::string> names;
    for (const auto& file : left_drafts(".", being_written, name)) names.push_back(file.filename().string());
    std::ranges::sort(names);
    return names;
  }

  /// Returns this system's ID, which follows the process number in a draft's name.
  static std::string place_of_count() {
    const std::string own = draft_beside("a").string();
    return own.substr(own.rfind('.'));
  }
};

TEST_F(LeftDrafts, OnlyTemporaryFilesOfDeadLocalProcessesCountAsAbandoned) {
  write("disk.new-999999999" + place_of_count(), "");
  write("tool.new-999999999", "of an earlier release");
  write("tool.new-999999999.wsl2", "of another distribution, where it may live");
  write("tool.new-notes", "somebody's own");
  write(draft_beside("tool").string(), "this process writes it");
  EXPECT_EQ(of(), (std::vector<std::string>{"disk.new-999999999" + place_of_count(), "tool.new-999999999"}));
  EXPECT_EQ(of("tool"), std::vector<std::string>{"tool.new-999999999"});
}

}  // namespace
}  // namespace tbx::test
