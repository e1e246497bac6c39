// tbx notify: who gets messages, without an address ever being shown.
#include "tests/support/command_line.h"
#include "tests/support/fakes/http_server.h"

namespace tbx::test {
namespace {

class Notify : public CommandTest {
 protected:
  void SetUp() override { write("cluster.yaml", "apiVersion: tbx/v1\nkind: Cluster\nmetadata: {name: lab}\n"); }
  static CommandResult notify(const std::string& options, int code = 0, const std::string& input = "") {
    CommandResult result = expect(code, "notify cluster.yaml " + options, input);
    EXPECT_EQ((result.out + result.err).find("SECRET"), std::string::npos) << result.out << result.err;
    return result;
  }
};

TEST_F(Notify, NotifyAddsListsAndRemovesReceiversByHostName) {
  EXPECT_EQ(notify("").err, "Nobody gets messages about lab yet. To add somebody, run tbx notify cluster.yaml --add\n");
  EXPECT_EQ(
      notify("--add", 0, "https://hooks.slack.com/services/SECRET\n").err,
      "hooks.slack.com (slack) gets messages about lab from now on. To try it, run tbx notify cluster.yaml --test\n");
  notify("--add --kind ntfy", 0, "https://nas.lan/SECRET");
  notify("--add --kind toast");
  notify("--add", 0, "https://hooks.slack.com/services/SECRET2\r\n");
  EXPECT_TRUE(contains(notify("--add --kind toast").err, "this computer already gets messages about lab."));
  EXPECT_EQ(notify("").out,
            "hooks.slack.com    slack\nnas.lan            ntfy\nthis computer      toast\nhooks.slack.com#2  slack\n");
  EXPECT_TRUE(contains(notify("--remove slack", 1).err,
                       "there is no receiver \"slack\": the list has hooks.slack.com, nas.lan, this computer, "
                       "hooks.slack.com#2"));
  notify("--remove hooks.slack.com");
  EXPECT_TRUE(contains(read("_out/lab/receivers.json"), "SECRET2")) << "the other one stays";
  EXPECT_EQ(read("_out/.gitignore"), "*\n");
  EXPECT_TRUE(contains(notify("--add", 1, "SECRET").err, "this address is incomplete: copy all of it"));
  EXPECT_TRUE(contains(notify("--add --test", 1).err, "--add, --remove and --test can't be combined"));
  EXPECT_TRUE(contains(notify("--kind slack", 1).err, "--kind works only with --add"));
}

TEST_F(Notify, ANewWebhookGetsASecretAndASignedTestMessage) {
  const HttpServer server([](const std::string& request) {
    return http_status(request.find("\r\nwebhook-signature: v1,") == std::string::npos ? 400 : 200);
  });
  const std::string address = "http://127.0.0.1:" + std::to_string(server.port()) + "/SECRET";
  const CommandResult added = notify("--add", 0, address);
  EXPECT_TRUE(added.out.starts_with("whsec_")) << added.out;
  EXPECT_TRUE(contains(added.err, "messages to 127.0.0.1 are not encrypted in transit"));
  EXPECT_EQ(notify("--test").err, "127.0.0.1 took the message.\n");
  EXPECT_TRUE(
      contains(server.heads().at(0), "\"title\":\"lab: this is a test. Messages of tbx watch will arrive here\""));
  notify("--add --kind slack", 0, address);
  EXPECT_TRUE(contains(notify("--test", 1).err, "127.0.0.1 refused the message: HTTP 400"));
}

}  // namespace
}  // namespace tbx::test
