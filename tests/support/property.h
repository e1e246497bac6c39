// Properties: tests of many generated cases.
#pragma once

#include <gtest/gtest.h>
#include <rapidcheck.h>

namespace tbx::test {

/// Checks 100 cases from a fixed seed, and fails the test with a counterexample. With TBX_THOROUGH in the environment,
/// it checks `thorough_cases` from a random seed. RC_PARAMS="seed=N max_success=M" asks for other cases.
void check_property(const rc::detail::Property& property, int thorough_cases);

}  // namespace tbx::test

/// As RC_GTEST_PROP, with the number of cases for a thorough run.
#define TBX_PROPERTY(Suite, Name, cases, ArgumentList)                                                            \
  void property_##Suite##_##Name ArgumentList;                                                                    \
  TEST(Suite, Name) { ::tbx::test::check_property(::rc::detail::toProperty(&property_##Suite##_##Name), cases); } \
  void property_##Suite##_##Name ArgumentList
