// Tests which values look like variables that the user expects tbx to fill in.
#include "specs/text/placeholders.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

std::string variable_in(const std::string& value, bool is_item = false) {
  const auto found = placeholder_in(value, is_item);
  return found ? found->name : "";
}

TEST(Placeholders, ShellAndWindowsVariableReferencesAreDetectedInValues) {
  const std::vector<std::pair<const char*, const char*>> cases{
      {"$GRAFANA_PASSWORD", "GRAFANA_PASSWORD"},
      {"$TOKEN", "TOKEN"},
      {"$DB_PASS_2", "DB_PASS_2"},
      {"$env:GRAFANA_PASSWORD", "GRAFANA_PASSWORD"},
      {"$Env:grafana", "grafana"},
      {"${env:GRAFANA_PASSWORD}", "GRAFANA_PASSWORD"},
      {"%GRAFANA_PASSWORD%", "GRAFANA_PASSWORD"},
      {"%TOKEN%", "TOKEN"},
      {"${token}", "token"},
      {"http://x:${TOKEN}@y", "TOKEN"},
  };
  for (const auto& [value, name] : cases) EXPECT_EQ(variable_in(value), name) << value;
}

TEST(Placeholders, PasswordsWithADollarSignAreNotVariables) {
  for (const char* value :
       {"$ecret",      "$uper$ecret", "pa$$word",  "$",          "$$",        "$1",
        "$A",          "$PA55W0RD",   "$XK3",      "a$TOKEN",    "$TOKEN!",   "$2a$10$N9qo8uLOickgx2ZMRZoMye",
        "$__interval", "$(POD_IP)",   "100%",      "%d%",        "%Y-%m-%d%", "% %",
        "%%",          "%2F%",        "env:TOKEN", "xenv:TOKEN", "$env:",     "rate(x[${interval}])",
        "a\n${HOME}"}) {
    EXPECT_EQ(variable_in(value), "") << value;
  }
  EXPECT_EQ(variable_in("$HOME", true), "") << "a shell in the container may fill it in";
}

}  // namespace
}  // namespace tbx
