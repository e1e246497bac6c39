// What keeps others from reading secrets: modes here, the text of an access list on Windows.
#include "providers/support/files/private_access.h"

#include <gtest/gtest.h>

#include <cerrno>

#include <unistd.h>

#include "tests/support/lab/sim_lab.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;
using fs::perms;

TEST(PrivateAccess, OnWindowsIsForTheSystemItsAdministratorsAndTheUserAlone) {
  // D:P a list that takes nothing over from the folder above; A allow; FA all; SY the system; BA administrators.
  EXPECT_EQ(private_access_list("S-1-5-21-7-1001", PrivateKind::file),
            "D:P(A;;FA;;;SY)(A;;FA;;;BA)(A;;FA;;;S-1-5-21-7-1001)");
  // OICI: and so for all files and folders that are made in it.
  EXPECT_EQ(private_access_list("S-1-5-21-7-1001", PrivateKind::folder),
            "D:P(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)(A;OICI;FA;;;S-1-5-21-7-1001)");
}

TEST(PrivateAccess, OfANewFileIsTheOwnersFromTheFirstMoment) {
  const test::TemporaryFolder folder;
  EXPECT_EQ(::close(create_private_file(folder / "secret")), 0);
  EXPECT_EQ(fs::status(folder / "secret").permissions(), perms::owner_read | perms::owner_write);
  EXPECT_EQ(create_private_file(folder / "secret"), -1) << "one that is there is nobody's to take";
  EXPECT_EQ(errno, EEXIST);
}

TEST(PrivateAccess, OfAFolderThatOthersCouldReadIsTakenAway) {
  const test::TemporaryFolder folder;
  fs::create_directory(folder / "snapshots");
  EXPECT_FALSE(keep_folder_private(folder / "snapshots"));
  EXPECT_EQ(fs::status(folder / "snapshots").permissions(), perms::owner_all);
  EXPECT_TRUE(keep_folder_private(folder / "no-such-folder"));
}

}  // namespace
}  // namespace tbx
