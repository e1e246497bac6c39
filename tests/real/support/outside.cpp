#include "tests/real/support/outside.h"

#include <filesystem>
#include <sstream>

#include <gtest/gtest.h>

#include "tests/support/places.h"
#include "tests/support/texts/text_of.h"

namespace tbx::test {

namespace {

namespace fs = std::filesystem;

/// Returns the URL in a line such as "ready http://127.0.0.1:40001".
std::string address_in(const std::string& printed) {
  const std::size_t place = printed.find("http://");
  return printed.substr(place, printed.find('\n', place) - place);
}

/// Returns the counter `name` from two lines of /proc/net/snmp: one has the names, the other the numbers.
std::int64_t number_of(const std::string& name, const std::string& names, const std::string& numbers) {
  std::istringstream all_names(names);
  std::istringstream all_numbers(numbers);
  std::string each;
  std::string number;
  while (all_names >> each && all_numbers >> number) {
    if (each == name) return std::stoll(number);
  }
  ADD_FAILURE() << "the kernel counts no " << name;
  return 0;
}

}  // namespace

Outside::Outside(const std::string& disk, const std::string& images)
    : program_("outside",
               {"--folder", "outside", "--charts", source_root() + "/tests/lab/charts", "--tools",
                lab_programs().string(), "--disk", disk, "--images", images},
               "outside.log"),
      proxy_("HTTPS_PROXY", address_in(program_.printed())),
      trusted_("SSL_CERT_FILE", fs::absolute("outside/ca.pem").string()),
      trusted_by_curl_("CURL_CA_BUNDLE", fs::absolute("outside/ca.pem").string()) {}

std::string Outside::requests() const { return text_of("outside/requests.log"); }

std::int64_t attempts_to_go_out() {
  std::istringstream table(text_of("/proc/net/snmp"));
  std::string names;
  std::string numbers;
  std::getline(table, names);
  std::getline(table, numbers);
  std::istringstream of_ipv6(text_of("/proc/net/snmp6"));
  std::string name;
  std::int64_t number = 0;
  while (of_ipv6 >> name >> number && name != "Ip6OutNoRoutes") {
  }
  return number_of("OutNoRoutes", names, numbers) + number;
}

}  // namespace tbx::test
