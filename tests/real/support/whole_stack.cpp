#include "tests/real/support/whole_stack.h"
#include "tests/support/fakes/downloads/boot_images.h"

#include <cstdlib>
#include <filesystem>
#include <random>

#include <fmt/format.h>

#include "providers/access/hosts_file.h"
#include "providers/support/http/http_probe.h"
#include "providers/support/tools/local_tools.h"
#include "specs/versions/versions.h"
#include "tests/support/lab/lab.h"
#include "tests/support/lab/lab_charts.h"
#include "tests/support/only_cluster.h"
#include "tests/support/places.h"
#include "tests/support/texts/words.h"

namespace tbx::test {

namespace fs = std::filesystem;

namespace {

/// Returns the host's address in a random loopback subnet, so that concurrent tests rarely share one. The subnet that
/// the switch gets after a host restart is on the loopback device too.
std::string any_address_of_a_host() {
  std::random_device random;
  return fmt::format("127.{}.{}.1", 16 + random() % 16, 16 * (random() % 16));
}

constexpr double longest_command_seconds = 900;

}  // namespace

void WholeStack::SetUp() {
  if (the_lab() == nullptr) GTEST_SKIP() << "the real tools are not asked for: make whole";
  if (powershell_engine().empty()) GTEST_SKIP() << no_powershell_engine;
  fs::create_directory_symlink(source_root() + "/tests/lab/charts", "charts");
  ::setenv("TBX_UNDER_TEST", built_program().c_str(), 1);
  begin_on_a_host();
}

void WholeStack::begin_on_a_host() {
  begin_on_a_bare_host("host");
  for (const char* arch : {"amd64", "arm64"}) {
    put_boot_images(host().drive() / "iso", fmt::format("{}-{}", default_talos_version(), arch));
  }
  the_lab()->follow(host());
}

void WholeStack::begin_on_a_bare_host(const std::string& name) {
  host_.reset();
  host_.emplace(name);
  host().control({"switch-address", any_address_of_a_host()});
  host().control({"host", "freeBytes=68719476736"});
}

void WholeStack::use_published(const std::string& text) {
  const std::string folders = R"(path: 'C:\vm', isoPath: 'C:\iso')";
  const bool has_host = text.find("hyperv: {") != std::string::npos;
  write("cluster.yaml", has_host ? replaced(text, "hyperv: {", "hyperv: {" + folders + ", ")
                                 : replaced(text, "\nspec:\n", "\nspec:\n  hyperv: {" + folders + "}\n"));
}

void WholeStack::use(const std::string& text) {
  use_published(text);
  write("cluster.yaml", with_charts_of_the_lab(read("cluster.yaml")));
}

CommandResult WholeStack::tbx(int code, const std::string& line) {
  const auto output = LocalTools().run(
      {.tool = "under-test", .arguments = words_of(line), .deadline_seconds = longest_command_seconds});
  if (!output) {
    ADD_FAILURE() << "tbx " << line << ": " << output.error().message;
    return {};
  }
  EXPECT_EQ(output->exit_code, code) << "tbx " << line << "\n--- stdout\n"
                                     << output->out << "--- stderr\n"
                                     << output->err;
  return {output->exit_code, output->out, output->err};
}

void WholeStack::serve_on_loopback(const std::string& subnet) {
  const auto added = LocalTools().run(
      {.tool = "ip", .arguments = {"route", "add", "local", subnet, "dev", "lo"}, .deadline_seconds = 10});
  ASSERT_TRUE(added && added->exit_code == 0) << (added ? added->err : added.error().message);
}

void WholeStack::converge() {
  tbx(0, "apply cluster.yaml --yes");
  tbx(0, "plan cluster.yaml --detailed-exitcode");
}

std::string WholeStack::opened(const std::string& host, const std::string& path) {
  const std::string cluster = only_cluster_in("_out").filename().string();
  const auto lines = read_hosts_file(hosts_file_path(), {cluster, ""});
  if (!lines) return lines.error().message;
  for (const HostsEntry& entry : lines->ours) {
    if (entry.host == host) return probe_http({{entry.address, 80, host, path}}, 5).front().detail;
  }
  return "";
}

void WholeStack::open_dashboards(const std::string& domain, const std::vector<std::string>& names) {
  for (const std::string& name : names) {
    const std::string host = name + "." + domain;
    EXPECT_EQ(opened(host, name == "traefik" ? "/dashboard/" : "/"), "HTTP 200") << host;
  }
  tbx(0, "plan cluster.yaml --detailed-exitcode");
}

}  // namespace tbx::test
