#include "tests/support/fakes/stand_in_host.h"
#include "tests/support/places.h"

#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <fstream>
#include <thread>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "providers/support/powershell/powershell_envelope.h"
#include "providers/support/tools/local_tools.h"

namespace tbx::test {

namespace fs = std::filesystem;

namespace {

std::vector<std::string> lines_of_file(const fs::path& file) {
  std::ifstream stream(file);
  std::vector<std::string> lines;
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

}  // namespace

fs::path powershell_engine() {
  // The variable is read once, because later it names the program of a stand-in host.
  static const fs::path engine = [] {
    if (const char* named = std::getenv("TBX_POWERSHELL")) return fs::path(named);
    fs::path built = fs::path(source_root()) / "build/dependencies/powershell_engine/posh";
    return fs::exists(built) ? built : fs::path();
  }();
  return engine;
}

fs::path StandInHost::program_in(const fs::path& folder) {
  fs::create_directories(folder / "drives" / "C" / "iso");
  fs::create_directories(folder / "tmp");
  fs::create_directories(folder / "mounted");
  if (!fs::is_symlink(folder / "mounted" / "c")) {
    fs::create_directory_symlink(folder / "drives" / "C", folder / "mounted" / "c");
  }
  const fs::path program = folder / "powershell";
  std::ofstream(program) << fmt::format(
      "#!/bin/sh\nexec '{}/tests/hyperv_host/powershell.sh' '{}' '{}' watched \"$@\"\n", source_root(),
      powershell_engine().string(), folder.string());
  fs::permissions(program, fs::perms::owner_all);
  return program;
}

std::string StandInHost::own_loopback_address() {
  const int process = ::getpid();
  return fmt::format("127.{}.{}.1", 1 + process / 250 % 250, process % 250);
}

StandInHost::StandInHost(const fs::path& folder)
    : folder_(fs::absolute(folder)),
      powershell_("TBX_POWERSHELL", program_in(folder_).string()),
      control_("TBX_HOST_CONTROL", (folder_ / "powershell").string()),
      drives_("TBX_DRIVES", (folder_ / "mounted").string()) {}

std::string StandInHost::run(const std::string& script, const std::vector<std::string>& words,
                             double deadline_seconds) const {
  std::vector<std::string> arguments{"-NoProfile", "-NonInteractive", "-File",
                                     source_root() + "/tests/hyperv_host/" + script};
  arguments.insert(arguments.end(), words.begin(), words.end());
  const auto output =
      LocalTools().run({.tool = "host-control", .arguments = arguments, .deadline_seconds = deadline_seconds});
  EXPECT_TRUE(output && output->exit_code == 0) << (output ? output->out + output->err : output.error().message);
  return output ? output->out : "";
}

std::string StandInHost::control(const std::vector<std::string>& words) const { return run("control.ps1", words, 30); }

std::string StandInHost::selfcheck() const { return run("selfcheck.ps1", {}, 120); }

std::vector<std::string> StandInHost::command_lines() const {
  std::vector<std::string> lines = lines_of_file(folder_ / "command_lines.log");
  std::erase_if(lines, [](const std::string& line) { return line.find("/tests/hyperv_host/") != std::string::npos; });
  return lines;
}

std::vector<StandInHost::Request> StandInHost::requests() const {
  std::vector<Request> requests;
  for (const std::string& line : lines_of_file(folder_ / "requests.log")) {
    const auto request = nlohmann::json::parse(line, nullptr, false);
    EXPECT_TRUE(request.is_object()) << "not a request: " << line;
    const std::string script = request.value("script", "");
    if (script != empty_script) requests.push_back({script, request.value("args", nlohmann::json())});
  }
  return requests;
}

void StandInHost::forget_requests() const {
  fs::remove(folder_ / "requests.log");
  fs::remove(folder_ / "command_lines.log");
}

void StandInHost::kill_asker_after(int lines) const { std::ofstream(folder_ / "kill_after") << lines; }

void StandInHost::await_rest() const {
  const std::vector<std::string> process = lines_of_file(folder_ / "process");
  if (process.empty()) return;
  const fs::path status = fs::path("/proc") / process.front() / "stat";
  const auto lives = [&] {
    const std::vector<std::string> lines = lines_of_file(status);
    return !lines.empty() && lines.front().find(") Z ") == std::string::npos;
  };
  for (int patience = 1000; patience > 0 && lives(); --patience) {
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  EXPECT_FALSE(lives()) << "PowerShell does not end";
}

void StandInHost::set_environment(const std::vector<std::string>& assignments) const {
  std::ofstream file(folder_ / "environment");
  for (const std::string& assignment : assignments) file << "export '" << assignment << "'\n";
}

fs::path StandInHost::keep_output() const {
  const fs::path file = folder_ / "output.log";
  std::ofstream(file, std::ios::app).flush();
  return file;
}

void StandInHost::reset() const {
  fs::remove(state_file());
  for (const auto& entry : fs::directory_iterator(drive())) {
    if (entry.path().filename() != "iso") fs::remove_all(entry.path());
  }
}

}  // namespace tbx::test
