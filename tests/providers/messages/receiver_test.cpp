// Which kind of receiver an address belongs to, and how receivers are stored.
#include "providers/messages/receiver.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "providers/support/files/private_file.h"
#include "tests/support/lab/sim_lab.h"

namespace tbx {
namespace {

TEST(Receiver, TheUrlDeterminesTheKindOfNotificationReceiver) {
  const struct {
    const char* address;
    std::optional<ReceiverKind> named;
    const char* host;  ///< the expected host, or the error if the address is refused
    ReceiverKind kind;
  } rows[] = {
      {"https://hooks.slack.com/services/T/B/x", {}, "hooks.slack.com", ReceiverKind::slack},
      {"https://ptb.discord.com/api/webhooks/1/x", {}, "ptb.discord.com", ReceiverKind::discord},
      {"https://prod-1.westeurope.logic.azure.com:443/workflows/x",
       {},
       "prod-1.westeurope.logic.azure.com",
       ReceiverKind::teams},
      {"https://a.b.environment.api.powerplatform.com/x",
       {},
       "a.b.environment.api.powerplatform.com",
       ReceiverKind::teams},
      {"https://ntfy.sh/topic", {}, "ntfy.sh", ReceiverKind::ntfy},
      {"https://user:pass@NTFY.example.org/topic", {}, "ntfy.example.org", ReceiverKind::ntfy},
      {"http://nas:8080/topic", ReceiverKind::ntfy, "nas", ReceiverKind::ntfy},
      {"http://[::1]:8080/x?a=@b", {}, "[::1]", ReceiverKind::webhook},
      {"https://notdiscord.com/x", {}, "notdiscord.com", ReceiverKind::webhook},
      {"", ReceiverKind::toast, "this computer", ReceiverKind::toast},
      {"hooks.slack.com/x", {}, "this address is incomplete: copy all of it, beginning with https://", {}},
      {"https://a.b/x y", {}, "this address is incomplete: copy all of it, beginning with https://", {}},
      {"https://ntfy.sh", {}, "an ntfy address has to end with the topic, as in https://ntfy.sh/my-topic", {}},
      {"https://team.webhook.office.com/x",
       {},
       "Microsoft has shut down the webhooks at team.webhook.office.com: in Teams, add the workflow \"Send webhook "
       "alerts to a channel\", and use the address that it shows",
       {}},
  };
  for (const auto& row : rows) {
    const auto made = make_receiver(row.address, row.named);
    EXPECT_EQ(made ? host_of(*made) : made.error().message, row.host) << row.address;
    if (!made) continue;
    EXPECT_EQ(made->kind, row.kind) << row.address;
    EXPECT_EQ(made->secret.empty(), row.kind != ReceiverKind::webhook) << row.address;
  }
}

TEST(Receivers, NotificationReceiversAreStoredInAPrivateFile) {
  const test::TemporaryFolder place;
  const std::filesystem::path folder = place / "lab";
  EXPECT_EQ(read_receivers(folder).value(), std::vector<Receiver>{});
  const std::vector<Receiver> both{make_receiver("https://a.org/1", {}).value(),
                                   make_receiver("https://a.org/2", {}).value()};
  ASSERT_TRUE(write_receivers(folder, both));
  EXPECT_EQ(read_receivers(folder).value(), both);
  EXPECT_EQ(names_of(both), (std::vector<std::string>{"a.org", "a.org#2"}));
#ifndef _WIN32
  EXPECT_EQ(std::filesystem::status(folder / "receivers.json").permissions(), std::filesystem::perms(0600));
#endif
  ASSERT_TRUE(write_private_file(folder / "receivers.json", "{\"receivers\": [{\"address\": \"https://secret"));
  EXPECT_NE(read_receivers(folder).error().message.find("is damaged: delete it"), std::string::npos);
}

}  // namespace
}  // namespace tbx
