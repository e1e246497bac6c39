#include "tests/host/support/shared_engine_host.h"

#include <sys/stat.h>
#include <unistd.h>

#include <fstream>
#include <mutex>
#include <optional>
#include <sstream>
#include <utility>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "providers/support/powershell/powershell_child.h"
#include "specs/embedded.h"
#include "tests/support/places.h"

namespace tbx::test {

namespace fs = std::filesystem;

namespace {

/// The engine knows its host's folder by a link, which each test points to its own.
class SharedEngine {
 public:
  SharedEngine() {
    fs::create_directories(folder_);
    std::ofstream(program()) << fmt::format(
        "#!/bin/sh\ncd '{0}' && exec '{1}/tests/hyperv_host/powershell.sh' '{2}' '{0}/host' direct \"$@\"\n",
        folder_.string(), source_root(), powershell_engine().string());
    fs::permissions(program(), fs::perms::owner_all);
  }
  ~SharedEngine() {
    child_.reset();
    std::error_code ignored;
    fs::remove_all(folder_, ignored);
  }
  SharedEngine(const SharedEngine&) = delete;
  SharedEngine& operator=(const SharedEngine&) = delete;

  void work_on(const fs::path& host) const {
    fs::remove(folder_ / "host");
    fs::create_directory_symlink(host, folder_ / "host");
  }

  /// Starts the engine if none runs, as after a planned crash.
  Exchange exchange(std::string line) {
    const std::scoped_lock lock(mutex_);
    const WithoutBrokenPipes guard;
    if (!child_) child_.emplace(program());
    Exchange result = child_->exchange(std::move(line), 300, {}, InputEnd::stays_open);
    if (result.end != ExchangeEnd::answered) child_.reset();
    return result;
  }

  /// The script's result. Fails the test if there is none.
  nlohmann::json run(std::string_view script, nlohmann::json arguments = {}) {
    Exchange result = exchange(request_line(1, {.script = script, .arguments = std::move(arguments)}).value());
    EXPECT_EQ(result.end, ExchangeEnd::answered) << script;
    EXPECT_FALSE(result.answer.failure) << result.answer.failure.value_or(PowerShellFailure{}).message;
    return std::move(result.answer.result);
  }

 private:
  fs::path program() const { return folder_ / "powershell"; }

  fs::path folder_ = fs::temp_directory_path() / fmt::format("tbx_shared_powershell_{}", ::getpid());
  std::mutex mutex_;
  std::optional<PowerShellChild> child_;
};

SharedEngine& shared_engine() {
  static SharedEngine engine;
  return engine;
}

/// A script that drops what would end with a process: the global variables of tbx's scripts, and the host's sockets.
std::string script_that_forgets() {
  const std::string_view sign = "$global:";
  std::string script = "foreach ($module in Get-Module NetTCPIP) { & $module { Close-Ears } }\n";
  for (const EmbeddedFile& file : embedded_scripts()) {
    for (std::size_t at = file.text.find(sign); at != std::string_view::npos; at = file.text.find(sign, at + 1)) {
      script += fmt::format("{} = $null\n", file.text.substr(at, file.text.find_first_of(" )\n", at) - at));
    }
  }
  return script;
}

/// The answer as providers/hyperv/scripts/bootstrap.ps1 writes it.
std::string line_of_answer(const PowerShellAnswer& answer) {
  nlohmann::json envelope{{"n", answer.number}, {"ok", !answer.failure}, {"result", answer.result}};
  if (const auto& failure = answer.failure) {
    envelope["error"] = {{"id", failure->id},
                         {"category", failure->category},
                         {"message", failure->message},
                         {"hresult", failure->code},
                         {"line", std::to_string(failure->line)}};
  }
  return "@TBX1 " + envelope.dump() + "\n";
}

/// Answers a client's requests until its input ends or the engine dies. `announcement`: "PROCESS USER COMPUTER".
void serve_client(const std::string& announcement, const fs::path& log) {
  std::string process;
  std::string user;
  std::string computer;
  std::istringstream(announcement) >> process >> user >> computer;
  const fs::path descriptors = fs::path("/proc") / process / "fd";
  const WithoutBrokenPipes guard;
  std::ifstream requests(descriptors / "0");
  std::ofstream answers(descriptors / "1");
  std::ofstream exit_code(descriptors / "3");
  shared_engine().run("$env:USERNAME, $env:COMPUTERNAME = $args[0]", nlohmann::json::array({user, computer}));
  for (std::string line; std::getline(requests, line);) {
    std::ofstream(log, std::ios::app) << line << '\n';
    const Exchange exchange = shared_engine().exchange(line + "\n");
    if (exchange.end != ExchangeEnd::answered) {
      exit_code << exchange.exit_code.value_or(1) << '\n';
      return;
    }
    answers << line_of_answer(exchange.answer) << std::flush;
  }
  shared_engine().run(script_that_forgets());
  exit_code << "0\n";
}

}  // namespace

SharedEngineHost::SharedEngineHost(const fs::path& folder) : StandInHost(folder) {
  shared_engine().work_on(this->folder());
  EXPECT_EQ(::mkfifo((this->folder() / "clients").c_str(), S_IRUSR | S_IWUSR), 0);
  server_ = std::thread([this] { serve_clients(); });
}

SharedEngineHost::~SharedEngineHost() {
  std::ofstream(folder() / "clients") << '\n';
  server_.join();
  fs::remove(folder() / "clients");
}

/// An empty line ends the loop. The pipe is open for writing too, so that it does not end with each client.
void SharedEngineHost::serve_clients() const {
  std::fstream clients(folder() / "clients");
  for (std::string line; std::getline(clients, line) && !line.empty();) serve_client(line, folder() / "requests.log");
}

std::string SharedEngineHost::control(const std::vector<std::string>& words) const {
  const nlohmann::json output = shared_engine().run(
      "$words = @($args[0].words); @(& $args[0].file @words | ForEach-Object { \"$_`n\" }) -join ''",
      {{"file", source_root() + "/tests/hyperv_host/control.ps1"}, {"words", words}});
  return output.is_string() ? output.get<std::string>() : "";
}

}  // namespace tbx::test
