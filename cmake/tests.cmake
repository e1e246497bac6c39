# The test programs and the benchmarks. They are left out, with a message, when their libraries are not installed.
if(TBX_TESTS)
  set(required REQUIRED)
endif()
find_package(GTest QUIET ${required})
if(WIN32)
  set(rapidcheck_FOUND TRUE)  # nobody has compiled it: the tests that want it are left out below
else()
  find_package(rapidcheck QUIET ${required})
endif()
find_package(benchmark QUIET)
if(NOT GTest_FOUND OR NOT rapidcheck_FOUND)
  message(STATUS "The tests are left out: GoogleTest or RapidCheck is missing (scripts/install_packages.sh test)")
  return()
endif()

set(source_root "${CMAKE_SOURCE_DIR}")
if(WIN32 AND CMAKE_CROSSCOMPILING)
  set(source_root "Z:${source_root}")  # as wine names it
  add_executable(powershell EXCLUDE_FROM_ALL tests/windows/powershell.cpp)
  target_link_libraries(powershell PRIVATE ws2_32)
endif()
set_source_files_properties(tests/support/places.cpp tests/support/sanitizer.cpp PROPERTIES
  SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)
set_source_files_properties(tests/support/places.cpp PROPERTIES COMPILE_DEFINITIONS
  "TBX_SOURCE_ROOT=\"${source_root}\";TBX_BUILT_PROGRAM=\"$<TARGET_FILE:tbx>\"")
set_source_files_properties(tests/support/sanitizer.cpp PROPERTIES COMPILE_DEFINITIONS "TBX_SANITIZER=\"${TBX_SANITIZE}\"")

# tbx_test_sources(VARIABLE PATH ... [EXCEPT PATH ...]): as tbx_sources, without what the platform can't compile or run.
function(tbx_test_sources variable)
  tbx_sources(sources ${ARGN})
  if(WIN32)
    # Random cases, programs of Linux, and modes of files.
    string(JOIN "|" not_for_windows rapidcheck "property\\.h" any_world "support/lab/[^s]" stand_in_host fake_powershell
           fake_talos_node packed_by_tar tool_publisher "[^_a-z]setenv" "unistd\\.h" "sys/[a-z]+\\.h"
           "bin/(ba)?sh" "perms::" "string git\\(")
    foreach(file IN LISTS sources)
      file(STRINGS "${file}" found LIMIT_COUNT 1 REGEX "${not_for_windows}")
      if(found AND NOT file MATCHES "support/(command_line|environment_variable)\\.cpp$")
        list(REMOVE_ITEM sources "${file}")
      endif()
    endforeach()
    list(FILTER sources EXCLUDE REGEX "/support/lab/[^s]")
  endif()
  set(${variable} ${sources} PARENT_SCOPE)
endfunction()

# How tests are compiled. Their speed matters little, and they take most of the time of a build.
add_library(tbx_test_options INTERFACE)
target_link_libraries(tbx_test_options INTERFACE tbx_options tbx_cli GTest::gtest $<$<NOT:$<BOOL:${WIN32}>>:rapidcheck>)
target_compile_options(tbx_test_options INTERFACE $<$<CONFIG:Release>:-O0>)
if(TBX_SANITIZE MATCHES thread)
  target_link_libraries(tbx_test_options INTERFACE tbx_sanitizer)
endif()

tbx_test_sources(support_sources tests/support)
if(WIN32)
  list(APPEND support_sources "${CMAKE_SOURCE_DIR}/tests/windows/no_lab.cpp")
endif()
if(TBX_UNITY)
  tbx_unite(support_sources support ${support_sources})
endif()
add_library(tbx_test_support OBJECT EXCLUDE_FROM_ALL ${support_sources})
target_link_libraries(tbx_test_support PUBLIC tbx_test_options)

# The header is compiled by a target of its own, so that no test waits for the support code.
if(TBX_PRECOMPILE)
  add_library(tbx_test_headers OBJECT EXCLUDE_FROM_ALL "${CMAKE_SOURCE_DIR}/cmake/headers.cpp")
  target_link_libraries(tbx_test_headers PRIVATE tbx_test_options)
  tbx_precompile(tbx_test_headers <fmt/format.h> <gtest/gtest.h> <nlohmann/json.hpp> <tl/expected.hpp> <algorithm>
                 <filesystem> <fstream> <functional> <map> <optional> <random> <regex> <set> <string> <variant> <vector>
                 <engine/plan/plan.h> <engine/run/provider.h> $<$<CXX_COMPILER_ID:GNU>:<cmake/json_templates.h$<ANGLE-R>>)
  target_precompile_headers(tbx_test_support REUSE_FROM tbx_test_headers)
endif()

# tbx_test_program(NAME PATH ... [EXCEPT PATH ...]): the program NAME, with the tests in these folders and below them.
function(tbx_test_program name)
  tbx_test_sources(sources ${ARGN})
  list(FILTER sources INCLUDE REGEX "_test\\.cpp$")
  if(TBX_TEST_FILES)
    list(FILTER sources INCLUDE REGEX "${TBX_TEST_FILES}")
  endif()
  if(TBX_UNITY)
    tbx_join_tests(sources ${name} ${sources})
  endif()
  add_executable(${name} EXCLUDE_FROM_ALL ${sources} $<TARGET_OBJECTS:tbx_test_support>)
  target_link_libraries(${name} PRIVATE tbx_test_options)
  if(TBX_PRECOMPILE)
    target_precompile_headers(${name} REUSE_FROM tbx_test_headers)
  endif()
  add_dependencies(${name} tbx)
endfunction()

tbx_test_program(tbx_tests tests EXCEPT tests/host tests/real tests/tidy tests/windows)
if(NOT WIN32)
  tbx_test_program(tbx_host_tests tests/host)     # need PowerShell
  tbx_test_program(tbx_lab_tests tests/real)      # need the real tools, or QEMU
  tbx_test_program(tbx_wine_tests tests/windows)  # need tbx.exe and wine

  # tbx_own_support(PROGRAM SUBJECT): adds tests/SUBJECT/support, which no other program needs.
  function(tbx_own_support program subject)
    tbx_sources(sources tests/${subject}/support)
    if(TBX_UNITY)
      tbx_unite(sources ${subject}_support ${sources})
    endif()
    target_sources(${program} PRIVATE ${sources})
  endfunction()
  tbx_own_support(tbx_host_tests host)
  tbx_own_support(tbx_lab_tests real)

  # The rules of the source tree are a linter, and need nothing of tbx.
  tbx_sources(tidy_sources tests/tidy)
  add_executable(tbx_tidy_tests EXCLUDE_FROM_ALL ${tidy_sources} tests/support/places.cpp)
  target_link_libraries(tbx_tidy_tests PRIVATE tbx_options fmt::fmt GTest::gtest GTest::gtest_main)
  target_compile_options(tbx_tidy_tests PRIVATE $<$<CONFIG:Release>:-O1>)
endif()

file(GLOB benchmark_sources CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/tests/benchmarks/*.cpp")
file(GLOB process_sources CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/tests/benchmarks/whole_process/*.cpp")
if(benchmark_FOUND)
  set(benchmark_support tests/support/worlds/converged_world.cpp tests/support/places.cpp)
  add_executable(tbx_benchmarks EXCLUDE_FROM_ALL ${benchmark_sources} ${benchmark_support})
  target_link_libraries(tbx_benchmarks PRIVATE tbx_options tbx_cli GTest::gtest rapidcheck benchmark::benchmark
                        benchmark::benchmark_main)
  add_executable(tbx_process_benchmarks EXCLUDE_FROM_ALL ${process_sources} ${benchmark_support})
  target_link_libraries(tbx_process_benchmarks PRIVATE tbx_options tbx_cli GTest::gtest rapidcheck)
  add_dependencies(tbx_process_benchmarks tbx)
endif()
