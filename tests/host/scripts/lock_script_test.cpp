// The lock beside a cluster's disks, as tbx's script takes it on a host that keeps state.
#include <unistd.h>

#include "tests/host/support/traced_scripts.h"

namespace tbx::test {
namespace {

using nlohmann::json;

class LockScript : public TracedScripts {};

TEST_F(LockScript, TheClusterLockIsExclusiveAndCanBeTakenFromADeadProcess) {
  const json mine{{"token", "a"}, {"from", "tbx apply"}, {"process", 0}, {"release", false}};
  const auto as = [&](const json& changed) {
    json all = mine;
    if (changed.is_object()) all.update(changed);
    return ask("lock", all);
  };
  EXPECT_EQ(as({}).at("taken"), true);
  EXPECT_EQ(as({}).at("taken"), true) << "again by the same one";
  EXPECT_EQ(as({{"look", true}}).at("isHeld"), false) << "by nobody else";
  EXPECT_EQ(as({{"look", true}, {"token", "b"}}).at("from"), "tbx apply") << "which takes nothing";
  const json refused = as({{"token", "b"}});
  EXPECT_EQ(refused.at("taken"), false) << "a process that Windows can't see is taken to live";
  EXPECT_EQ(refused.at("from"), "tbx apply");
  as({{"token", "b"}, {"release", true}});
  EXPECT_TRUE(is_there("C/vm/tbx/lab/lock.json")) << "somebody else's is not given back";
  as({{"release", true}});
  EXPECT_FALSE(is_there("C/vm/tbx"));

  EXPECT_EQ(as({{"process", 2'000'000'000}}).at("taken"), true);
  const auto change_lock = [&](const std::string& key, const json& value) {
    json lock = json::parse(read((host().drive() / "vm/tbx/lab/lock.json").string()));
    lock[key] = value;
    put("C/vm/tbx/lab/lock.json", lock.dump());
  };
  EXPECT_EQ(as({{"token", "b"}, {"process", ::getpid()}}).at("taken"), true) << "its holder is dead";
  EXPECT_EQ(as({}).at("isKnown"), true) << "this one lives";
  change_lock("started", 1);
  EXPECT_EQ(as({}).at("taken"), true) << "its number was given to another process";
  EXPECT_EQ(as({{"token", "b"}, {"process", ::getpid()}}).at("taken"), false);
  as({{"release", true}});
  EXPECT_EQ(as({{"token", "b"}, {"process", ::getpid()}}).at("taken"), true);
  run("$env:COMPUTERNAME = 'OTHER'");
  EXPECT_EQ(as({}).at("isKnown"), false) << "of another computer nothing is known";
  EXPECT_EQ(as({}).at("file"), "C:\\vm\\tbx\\lab\\lock.json");
  put("C/vm/tbx/lab/lock.json", "{broken");
  EXPECT_EQ(as({}).at("taken"), true);
  run("$global:held = [IO.File]::Open('C:\\vm\\tbx\\lab\\lock.json', 'Open', 'ReadWrite', 'None')");
  EXPECT_EQ(as({}).at("who"), "somebody") << "who judges its holder right now";
  run("$global:held.Dispose()");
  as({{"release", true}});
  expect_executed(95, {"lock"});
}

}  // namespace
}  // namespace tbx::test
