// Who kept PowerShell from working, told by what is left of it.
#include "providers/support/powershell/powershell_refusal.h"

#include <gtest/gtest.h>

namespace tbx {
namespace {

bool contains(const std::string& text, const char* part) { return text.find(part) != std::string::npos; }

TEST(PowerShellRefusal, OfAnErrorInConstrainedLanguageModeNamesTheMode) {
  // As 5.1 prints it, broken where the console would end.
  const std::string printed =
      "Der Methodenaufruf kann nicht ausgef\xC3\xBChrt werden.\r\n    + CategoryInfo          : InvalidOperation: (:) "
      "[], "
      "RuntimeException\r\n    + FullyQualifiedErrorId : MethodInvocationNotSupportedInConstrainedLangua\r\n   ge\r\n";
  EXPECT_TRUE(contains(why_it_ended(printed), "Constrained Language Mode")) << why_it_ended(printed);
}

TEST(PowerShellRefusal, OfAScannersErrorAndOfSilenceNamesTheScanner) {
  for (const char* printed : {"    + FullyQualifiedErrorId : ScriptContainedMaliciousContent", "", "\r\n"}) {
    EXPECT_TRUE(contains(why_it_ended(printed), "virus scanner")) << printed;
  }
}

TEST(PowerShellRefusal, IsNotToldWhereSomethingElseIsSaid) { EXPECT_EQ(why_it_ended("no such flag"), ""); }

TEST(PowerShellRefusal, OfAProcessThatCanNotBeStartedNamesWhoMayForbidIt) {
  const auto told = [](int code) { return why_not_started({code, std::system_category()}); };
  EXPECT_TRUE(contains(told(225), "virus scanner")) << "ERROR_VIRUS_INFECTED";
  EXPECT_TRUE(contains(told(1260), "a policy of this computer")) << "ERROR_ACCESS_DISABLED_BY_POLICY";
  EXPECT_TRUE(contains(why_not_started(std::make_error_code(std::errc::permission_denied)), "no right to run it"));
  EXPECT_EQ(why_not_started(std::make_error_code(std::errc::no_such_file_or_directory)), "");
}

TEST(PowerShellRefusal, IsToldFromAQuestionThatFailed) {
  const auto trouble = [](ErrorKind kind, const std::string& message) {
    return shell_trouble_of({{kind, message, ""}, std::nullopt});
  };
  const std::string forbidden = "can't be started: " + why_not_started({1260, std::system_category()});
  EXPECT_EQ(trouble(ErrorKind::rejected, forbidden), ShellTrouble::policy);
  EXPECT_EQ(trouble(ErrorKind::unreachable, "it ended: " + why_it_ended("")), ShellTrouble::scanner);
  EXPECT_EQ(trouble(ErrorKind::unreachable, "it ended"), ShellTrouble::other);
  EXPECT_EQ(trouble(ErrorKind::timed_out, "took longer than 10 s"), ShellTrouble::none);
  EXPECT_EQ(shell_trouble_of({{}, PowerShellFailure{"ScriptContainedMaliciousContent", {}, {}, {}}}),
            ShellTrouble::scanner);
  EXPECT_EQ(shell_trouble_of({{}, PowerShellFailure{"OperationFailed", {}, {}, {}}}), ShellTrouble::none);
}

}  // namespace
}  // namespace tbx
