#include "tests/support/property.h"

#include <algorithm>
#include <cstdlib>
#include <sstream>

#include <rapidcheck/detail/Configuration.h>

#include "tests/support/slow_property.h"

namespace tbx::test {

namespace {

bool is_thorough() { return std::getenv("TBX_THOROUGH") != nullptr; }

std::string asked_parameters() {
  const char* text = std::getenv("RC_PARAMS");
  return text == nullptr ? "" : text;
}

/// RapidCheck reads RC_PARAMS once, and draws a seed unless the variable names one.
const rc::detail::Configuration& configuration() {
  if (!is_thorough() && asked_parameters().find("seed=") == std::string::npos) {
    ::setenv("RC_PARAMS", ("seed=1 " + asked_parameters()).c_str(), 1);
  }
  return rc::detail::configuration();
}

void check(const rc::detail::Property& property, const rc::detail::TestParams& parameters) {
  const testing::TestInfo& test = *testing::UnitTest::GetInstance()->current_test_info();
  const rc::detail::TestMetadata metadata{std::string(test.test_suite_name()) + "/" + test.name(), test.name()};
  const bool is_repeated = configuration().reproduce.contains(metadata.id);
  const auto result = is_repeated ? rc::detail::checkProperty(property, metadata)
                                  : rc::detail::checkProperty(property, metadata, parameters);
  if (!result.is<rc::detail::SuccessResult>()) {
    std::ostringstream text;
    rc::detail::printResultMessage(result, text);
    FAIL() << text.str();
  }
}

}  // namespace

void check_property(const rc::detail::Property& property, int thorough_cases) {
  rc::detail::TestParams parameters = configuration().testParams;
  if (is_thorough()) parameters.maxSuccess = std::max(parameters.maxSuccess, thorough_cases);
  check(property, parameters);
}

void check_slow_property(const rc::detail::Property& property) {
  rc::detail::TestParams parameters = configuration().testParams;
  if (!is_thorough() && asked_parameters().find("max_success=") == std::string::npos) parameters.maxSuccess = 20;
  check(property, parameters);
}

}  // namespace tbx::test
