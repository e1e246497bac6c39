# Builds tbx. Sources are found by folder, so that adding a file needs no change here.
cmake_minimum_required(VERSION 3.25)
list(APPEND CMAKE_MODULE_PATH "${CMAKE_CURRENT_SOURCE_DIR}/cmake")
include(ccache)
include(windows)
project(tbx VERSION 0.1.0 DESCRIPTION "Makes a Talos Linux cluster on Hyper-V match one YAML file" LANGUAGES CXX)

option(TBX_WERROR "Treat warnings as errors" ON)
if(MSVC)
  # Its precompiled headers want the same definitions in every library, which ours do not have.
  option(TBX_PRECOMPILE "Use precompiled headers" OFF)
endif()
option(TBX_PRECOMPILE "Use precompiled headers" ON)
option(TBX_UNITY "Compile several sources of a library as one: half the time for all of them, more after a change" OFF)
option(TBX_TESTS "Fail when a library that only the tests need is missing, instead of leaving the tests out" OFF)
set(TBX_TEST_FILES "" CACHE STRING "Regular expression: the test programs get only the files that it matches, for quick rounds")
set(TBX_SANITIZE "" CACHE STRING "Value of -fsanitize=, such as address,undefined")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
# NDEBUG is left out on purpose: assertions stay on in a release.
set(CMAKE_CXX_FLAGS_RELEASE "-O2")

include(libraries)
include(targets)
include(embed)

# Includes go one way: specs <- engine <- providers <- cli. tests/tidy checks that.
set_source_files_properties(specs/versions/version.cpp PROPERTIES
  SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON COMPILE_DEFINITIONS "TBX_VERSION=\"${PROJECT_VERSION}\"")
# Boost.Graph stays in one file: in a unit, its names and its time would reach the other sources.
set_source_files_properties(specs/base/dag.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)
tbx_library(specs fast specs)
target_link_libraries(tbx_specs PUBLIC tbx_libraries)
tbx_embed(tbx_specs)

set(planner facts ops rules configs plan stages views/plan)  # the time of a large plan goes into these folders
list(TRANSFORM planner PREPEND engine/)
tbx_library(engine_light light engine EXCEPT ${planner})
target_link_libraries(tbx_engine_light PUBLIC tbx_specs)
tbx_library(engine fast ${planner})
target_sources(tbx_engine PRIVATE $<TARGET_OBJECTS:tbx_engine_light>)
target_link_libraries(tbx_engine PUBLIC tbx_specs)

# spdlog without the copy of fmt that it brings.
set_source_files_properties(providers/support/tools/call_log.cpp PROPERTIES
  SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON COMPILE_DEFINITIONS SPDLOG_FMT_EXTERNAL)
tbx_library(providers light providers/support providers/store EXCEPT providers/support/disks)
target_link_libraries(tbx_providers PUBLIC tbx_engine tbx_archive ZLIB::ZLIB)
if(TARGET Boost::filesystem)
  target_link_libraries(tbx_providers PUBLIC Boost::filesystem)
else()
  # With the standard library's paths, Boost.Process needs no library of Boost's.
  target_compile_definitions(tbx_providers PUBLIC BOOST_PROCESS_USE_STD_FS)
endif()
if(TARGET Boost::process)
  target_link_libraries(tbx_providers PUBLIC Boost::process)
endif()
if(WIN32)
  target_link_libraries(tbx_providers PUBLIC ws2_32 mswsock bcrypt ntdll)
endif()
tbx_library(disks fast providers/support/disks)  # it unpacks disk images
target_link_libraries(tbx_disks PUBLIC tbx_providers tbx_zstd)

tbx_library(cli light cli EXCEPT cli/main.cpp)
target_link_libraries(tbx_cli PUBLIC CLI11::CLI11)
foreach(provider access helm hyperv kubernetes messages sim talos)
  tbx_library(${provider} light providers/${provider})
  target_link_libraries(tbx_${provider} PUBLIC tbx_disks)
  target_link_libraries(tbx_cli PUBLIC tbx_${provider})
endforeach()

# Of a template that several libraries compile, the linker keeps the first copy: that should be a fast one.
add_executable(tbx $<TARGET_OBJECTS:tbx_engine> cli/main.cpp)
target_link_libraries(tbx PRIVATE tbx_cli tbx_options tbx_sanitizer)
if(WIN32)
  tbx_add_resources(tbx)
endif()
if(MINGW)
  target_link_options(tbx PRIVATE -static)
endif()
install(TARGETS tbx)

include(tests)
include(package)
