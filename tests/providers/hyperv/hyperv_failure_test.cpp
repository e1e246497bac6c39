// What a failed script means, in people's words and with the way out.
#include "providers/hyperv/hyperv_failure.h"

#include <gtest/gtest.h>

#include <set>

#include "engine/rules/rule_names.h"
#include "providers/support/powershell/powershell_envelope.h"
#include "specs/embedded.h"

namespace tbx {
namespace {

PowerShellError failed(const std::string& id, const std::string& message, const std::string& code = "") {
  return {{ErrorKind::rejected, message, ""}, PowerShellFailure{id, "NotSpecified", message, code, 12}};
}

TEST(HypervFailure, OfAScriptsOwnSaysWhatItSaid) {
  const Error error =
      hyperv_error(failed("TBX_NOT_OURS the disk C:\\x is in the way", "TBX_NOT_OURS the disk C:\\x is in the way"));
  EXPECT_EQ(error.kind, ErrorKind::refused);
  EXPECT_EQ(error.message, "the disk C:\\x is in the way");
  EXPECT_EQ(hyperv_error(failed("", "TBX_BUSY the VM x is Stopping")).kind, ErrorKind::busy);
  EXPECT_EQ(hyperv_error(failed("", "TBX_ABSENT there is no VM")).kind, ErrorKind::rejected);
  EXPECT_EQ(hyperv_error(failed("", "TBX_CHECKPOINT the VM x has a checkpoint")).kind, ErrorKind::rejected);
}

TEST(HypervFailure, ThatRefusesNamesTheRule) {
  for (const auto& [word, rule] :
       {std::pair("TBX_NOT_OURS", "not-ours"), {"TBX_ELSEWHERE", "disk-elsewhere"}, {"TBX_HAS_DATA", "identity"}}) {
    const Error error = hyperv_error(failed("", std::string(word) + " the disk x"));
    EXPECT_EQ(error.kind, ErrorKind::refused) << word;
    EXPECT_EQ(error.detail, rule) << word;
    EXPECT_TRUE(is_rule_name(error.detail)) << word;
  }
}

TEST(HypervFailure, IsKnownByItsIdWhateverLanguageWindowsSpeaks) {
  const Error error = hyperv_error(failed("OutOfMemory,Microsoft.HyperV.PowerShell.Commands.StartVM",
                                          "Nicht genug Arbeitsspeicher. (0x8007000E)", "0x8007000E"));
  EXPECT_EQ(error.kind, ErrorKind::rejected);
  EXPECT_NE(error.message.find("does not have enough free memory"), std::string::npos) << error.message;
  EXPECT_NE(error.detail.find("Nicht genug Arbeitsspeicher"), std::string::npos);
}

TEST(HypervFailure, OfAHeldFileMayBeTriedAgain) {
  const Error error =
      hyperv_error(failed("OperationFailed,Microsoft.Vhd.PowerShell.Cmdlets.NewVhd", "...", "0x80070020"));
  EXPECT_EQ(error.kind, ErrorKind::busy);
}

TEST(HypervFailure, TheCodeInAMessageDecidesTheAdviceAndWhetherToRetry) {
  struct Row {
    std::string message;
    std::string advice;
    ErrorKind kind = ErrorKind::rejected;
  };
  const std::vector<Row> table{
      {.message = "Die Datei ist vorhanden. (0x80070050)", .advice = "a file with this name already exists"},
      {.message = "Unzureichende Ressourcen (0x800705AA).", .advice = "does not have enough free memory"},
      {.message = "The file is sparse. (0xC03A001A)", .advice = "compressed or encrypted"},
      {.message = "Zugriff verweigert (0x80070005).", .advice = "give the Windows account SYSTEM read access"},
      {.message = "Limitation of the file system. (0x80070299)", .advice = "NTFS or ReFS"},
      {.message = "There is not enough space. (0x80070070)", .advice = "the drive is full"},
      {.message = "Der Dateiname ist zu lang (0x800700CE).", .advice = "the path is too long for Windows"},
      {.message = "Die Ressource wird verwendet. (0x800700AA)", .advice = "Dismount-VHD", .kind = ErrorKind::busy},
  };
  for (const Row& row : table) {
    const nlohmann::json thrown{{"id", "OperationFailed,Microsoft.Vhd.PowerShell.Cmdlets.NewVhd"},
                                {"message", row.message}};
    const auto answer = read_answer("@TBX1 " + nlohmann::json{{"n", 1}, {"ok", false}, {"error", thrown}}.dump());
    const Error error = hyperv_error({.error = {}, .failure = answer.value().failure});
    EXPECT_EQ(error.kind, row.kind) << row.message;
    EXPECT_NE(error.message.find(row.advice), std::string::npos) << error.message;
  }
}

TEST(HypervFailure, OfRightsSaysHowToGetThem) {
  const Error error = hyperv_error(failed("Unspecified,Microsoft.HyperV.PowerShell.Commands.GetVM", "..."));
  EXPECT_NE(error.message.find("Hyper-V Administrators"), std::string::npos) << error.message;
}

TEST(HypervFailure, OfAMissingModuleSaysHowToInstallIt) {
  const Error error =
      hyperv_error(failed("CouldNotAutoLoadModule", "Das Modul \"Hyper-V\" konnte nicht geladen werden."));
  EXPECT_NE(error.message.find("Microsoft-Hyper-V-Management-PowerShell"), std::string::npos) << error.message;
}

TEST(HypervFailure, OfAStartThatIsDeniedSaysWhoNeedsWhichRight) {
  const Error denied = hyperv_error(failed("AccessDenied,Microsoft.HyperV.PowerShell.Commands.StartVM", "..."));
  EXPECT_NE(denied.message.find("run tbx as administrator"), std::string::npos) << denied.message;
  const Error no_logon = hyperv_error(failed("OperationFailed,Microsoft.HyperV.PowerShell.Commands.StartVM",
                                             "Logon failure (0x80070569)", "0x80070569"));
  EXPECT_NE(no_logon.message.find("Log on as a service"), std::string::npos) << no_logon.message;
}

TEST(HypervFailure, OfAScriptThatAScannerStoppedNamesTheScanner) {
  const Error error = hyperv_error(failed(
      "ScriptContainedMaliciousContent,Microsoft.PowerShell.Commands.SetItemCommand", "This script contains ..."));
  EXPECT_NE(error.message.find("a virus scanner"), std::string::npos) << error.message;
}

TEST(HypervFailure, OfNoSwitchAtAllIsTheServices) {
  const Error error = hyperv_error(failed("ObjectNotFound,Microsoft.HyperV.PowerShell.Commands.GetVMSwitch", "..."));
  EXPECT_NE(error.message.find("Restart-Service vmms"), std::string::npos) << error.message;
}

TEST(HypervFailure, OfAnotherCmdletThatBeginsLikeOneIsNotTheSame) {
  const Error error =
      hyperv_error(failed("Unspecified,Microsoft.HyperV.PowerShell.Commands.GetVMHardDiskDrive", "..."));
  EXPECT_EQ(error.message, "Hyper-V refused: ...");
}

TEST(HypervFailure, KnowsEachWordThatAScriptThrows) {
  const std::string quote_and_word = "'TBX_";
  std::set<std::string> words;
  for (const EmbeddedFile& script : embedded_scripts()) {
    const std::string text(script.text);
    for (std::size_t at = text.find(quote_and_word); at != std::string::npos; at = text.find(quote_and_word, at + 1)) {
      words.insert(text.substr(at + 1, text.find(' ', at) - at));
    }
  }
  EXPECT_GE(words.size(), 6U);
  for (const std::string& word : words) EXPECT_EQ(hyperv_error(failed("", word + "so")).message, "so") << word;
}

TEST(HypervFailure, ThatNobodyKnowsIsToldAsItCame) {
  const Error error = hyperv_error(failed("Strange,Thing", "something new (0x80001234)", "0x80001234"));
  EXPECT_EQ(error.message, "Hyper-V refused: something new (0x80001234)");
  EXPECT_EQ(error.detail, "Strange,Thing (NotSpecified), line 12 of the script");
}

TEST(HypervFailure, OfTheTransportStaysWhatItIs) {
  const PowerShellError lost{{ErrorKind::outcome_unknown, "PowerShell ended", ""}, std::nullopt};
  EXPECT_EQ(hyperv_error(lost), lost.error);
}

}  // namespace
}  // namespace tbx
