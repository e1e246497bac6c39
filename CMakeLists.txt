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
set(TBX_TEST_FILES "" CACHE STRING "Regular expression: tbx_tests gets only the test files that it matches, for quick rounds")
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

# What is included where: specs <- engine <- providers <- cli (tests/tidy/tidy_test.cpp holds it).
set_source_files_properties(specs/versions/version.cpp PROPERTIES
  SKIP_PRECOMPILE_HEADERS ON COMPILE_DEFINITIONS "TBX_VERSION=\"${PROJECT_VERSION}\"")
tbx_library(specs fast specs specs/*)
target_link_libraries(tbx_specs ${tbx_specs_scope} tbx_libraries)
tbx_embed(tbx_specs)
set(beside_planner adopt drift explain health overview page run saved watch)  # their speed matters little
list(TRANSFORM beside_planner PREPEND engine/)
tbx_library(engine_light light ${beside_planner})
target_link_libraries(tbx_engine_light PUBLIC tbx_specs)
tbx_library(engine fast engine/* EXCEPT ${beside_planner})
target_sources(tbx_engine PRIVATE $<TARGET_OBJECTS:tbx_engine_light>)
target_link_libraries(tbx_engine ${tbx_engine_scope} tbx_specs)

# spdlog without the copy of fmt that it brings.
set_source_files_properties(providers/support/tools/call_log.cpp PROPERTIES
  SKIP_PRECOMPILE_HEADERS ON COMPILE_DEFINITIONS SPDLOG_FMT_EXTERNAL)
set(shared_rooms process local credentials kubectl powershell)  # what several providers use
list(TRANSFORM shared_rooms PREPEND providers/ OUTPUT_VARIABLE shared_folders)
tbx_library(providers light providers ${shared_folders})
target_link_libraries(tbx_providers ${tbx_providers_scope} tbx_engine ZLIB::ZLIB)
if(TARGET Boost::filesystem)
  target_link_libraries(tbx_providers ${tbx_providers_scope} Boost::filesystem)
else()
  # With the standard library's paths, Boost.Process needs no library of Boost's.
  target_compile_definitions(tbx_providers ${tbx_providers_scope} BOOST_PROCESS_USE_STD_FS)
endif()
if(TARGET Boost::process)
  target_link_libraries(tbx_providers ${tbx_providers_scope} Boost::process)
endif()
if(WIN32)
  target_link_libraries(tbx_providers ${tbx_providers_scope} ws2_32 mswsock bcrypt ntdll)
endif()
file(GLOB provider_folders CONFIGURE_DEPENDS "${CMAKE_CURRENT_SOURCE_DIR}/providers/*")
set(providers)
foreach(folder IN LISTS provider_folders)
  get_filename_component(provider "${folder}" NAME)
  if(IS_DIRECTORY "${folder}" AND NOT provider IN_LIST shared_rooms)
    set(goal light)
    if(provider STREQUAL "downloads")  # it unpacks disk images
      set(goal fast)
    endif()
    tbx_library(${provider} ${goal} providers/${provider} providers/${provider}/*)
    target_link_libraries(tbx_${provider} ${tbx_${provider}_scope} tbx_providers)
    list(APPEND providers tbx_${provider})
  endif()
endforeach()
target_link_libraries(tbx_downloads PUBLIC tbx_zstd)
target_link_libraries(tbx_images PUBLIC tbx_archive ZLIB::ZLIB)

tbx_library(cli light cli cli/* cli/*/* EXCEPT cli/main.cpp)
target_link_libraries(tbx_cli ${tbx_cli_scope} ${providers} tbx_providers CLI11::CLI11)

if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/cli/main.cpp")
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
endif()

enable_testing()
include(tests)
include(package)
