# How our own code is compiled, and how a folder becomes a library.
add_library(tbx_options INTERFACE)
target_include_directories(tbx_options INTERFACE "${CMAKE_SOURCE_DIR}")
if(MSVC)
  # fmt wants /utf-8, large sources /bigobj. Nobody of us sees this compiler's warnings: none of them is an error.
  target_compile_options(tbx_options INTERFACE /utf-8 /bigobj /permissive- /Zc:__cplusplus /Zc:preprocessor /EHsc /W3)
else()
  target_compile_options(tbx_options INTERFACE -Wall -Wextra -Wconversion $<$<BOOL:${TBX_WERROR}>:-Werror>)
endif()
if(WIN32)
  tbx_add_windows_options(tbx_options)
endif()
# What watches our own code. The tests are compiled without it, as for a release, so that ccache has them already; only
# ThreadSanitizer has to see all that runs.
add_library(tbx_sanitizer INTERFACE)
if(NOT MSVC)
  # Assertions name their file from the root of the tree, so that a program is the same wherever it was built.
  target_compile_options(tbx_sanitizer INTERFACE "-ffile-prefix-map=${CMAKE_SOURCE_DIR}/=")
endif()
if(TBX_SANITIZE)
  target_compile_options(tbx_sanitizer INTERFACE
    -O1 -g1 -fsanitize=${TBX_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  # GCC sees uninitialized values in libstdc++'s own regex where its instrumentation stands (GCC bug 105562). The release
  # and clang builds keep every warning an error.
  target_compile_options(tbx_sanitizer INTERFACE -Wno-error)
  add_link_options(-fsanitize=${TBX_SANITIZE})
endif()
# A library is optimised fully ("fast") or lightly. Code that spends its time waiting for programs or people gains nothing
# from -O2, which takes g++ much longer.
add_library(tbx_fast INTERFACE)
add_library(tbx_light INTERFACE)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT TBX_SANITIZE)
  # Below -O2, g++ takes checked values of std::optional for uninitialised (GCC bug 80635).
  target_compile_options(tbx_light INTERFACE "$<$<CONFIG:Release>:-O1;-Wno-maybe-uninitialized>")
endif()
if(TBX_PRECOMPILE)
  # What ccache needs, so that a file which uses a precompiled header can be served from the cache.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    target_compile_options(tbx_options INTERFACE -fpch-preprocess)
  elseif(CMAKE_CXX_COMPILER_ID MATCHES "Clang")
    target_compile_options(tbx_options INTERFACE "SHELL:-Xclang -fno-pch-timestamp")
  endif()
endif()

if(TBX_UNITY)
  # A compiler needs up to 1.5 GB for such a unit: no more of them run at once than the memory holds.
  cmake_host_system_information(RESULT megabytes QUERY TOTAL_PHYSICAL_MEMORY)
  math(EXPR compilers "(${megabytes} + 1499) / 1500")
  set_property(GLOBAL APPEND PROPERTY JOB_POOLS compilers=${compilers})
  set(CMAKE_JOB_POOL_COMPILE compilers)
endif()

# tbx_precompile(TARGET HEADER ...): the headers that most files of the target include anyway.
function(tbx_precompile target)
  if(TBX_PRECOMPILE)
    target_precompile_headers(${target} PRIVATE ${ARGN})
  endif()
endfunction()

# tbx_unit_size(VARIABLE COUNT MOST): the size of equal units that hold COUNT files, with at most MOST in each.
function(tbx_unit_size variable count most)
  set(size ${most})
  if(count GREATER most)
    math(EXPR units "(${count} + ${most} - 1) / ${most}")
    math(EXPR size "(${count} + ${units} - 1) / ${units}")
  endif()
  set(${variable} ${size} PARENT_SCOPE)
endfunction()

# tbx_unite(VARIABLE NAME SOURCE ...): sources that include up to 32 others each, by their names in the tree. CMake's own unity
# builds name the folder of the clone in them, and no other clone could use what is compiled then.
function(tbx_unite variable name)
  set(sources)
  set(includes)
  foreach(source IN LISTS ARGN)
    get_source_file_property(stays_alone "${source}" SKIP_UNITY_BUILD_INCLUSION)
    if(stays_alone)
      list(APPEND sources "${source}")
    else()
      file(RELATIVE_PATH file "${CMAKE_SOURCE_DIR}" "${source}")
      list(APPEND includes "#include \"${file}\"\n")
    endif()
  endforeach()
  list(LENGTH includes count)
  tbx_unit_size(size ${count} 32)
  set(first 0)
  while(first LESS count)
    list(SUBLIST includes ${first} ${size} text)
    list(JOIN text "" text)
    set(file "${CMAKE_BINARY_DIR}/united/${name}_${first}.cpp")
    file(CONFIGURE OUTPUT "${file}" CONTENT "${text}" @ONLY)
    list(APPEND sources "${file}")
    math(EXPR first "${first} + ${size}")
  endwhile()
  set(${variable} ${sources} PARENT_SCOPE)
endfunction()

# tbx_join_tests(VARIABLE NAME SOURCE ...): sources that hold the text of up to 32 test files each.
function(tbx_join_tests variable name)
  set(script "${CMAKE_SOURCE_DIR}/cmake/join_tests.cmake")
  set(joined)
  list(LENGTH ARGN count)
  tbx_unit_size(size ${count} 32)
  set(first 0)
  while(first LESS count)
    list(SUBLIST ARGN ${first} ${size} sources)
    set(output "${CMAKE_BINARY_DIR}/united/${name}_${first}.cpp")
    list(TRANSFORM sources REPLACE "^${CMAKE_SOURCE_DIR}/" "" OUTPUT_VARIABLE names)
    list(JOIN names "\n" text)
    file(CONFIGURE OUTPUT "${output}.txt" CONTENT "${text}\n" @ONLY)
    add_custom_command(
      OUTPUT "${output}"
      COMMAND "${CMAKE_COMMAND}" "-DOUTPUT=${output}" "-DROOT=${CMAKE_SOURCE_DIR}" "-DLIST_FILE=${output}.txt" -P "${script}"
      DEPENDS "${script}" "${output}.txt" ${sources}
      COMMENT ""
      VERBATIM)
    list(APPEND joined "${output}")
    math(EXPR first "${first} + ${size}")
  endwhile()
  set(${variable} ${joined} PARENT_SCOPE)
endfunction()

# tbx_sources(VARIABLE PATH ... [EXCEPT PATH ...]): all sources in these folders and below them.
function(tbx_sources variable)
  cmake_parse_arguments(arg "" "" "EXCEPT" ${ARGN})
  list(TRANSFORM arg_UNPARSED_ARGUMENTS REPLACE ".+" "${CMAKE_SOURCE_DIR}/\\0/*.cpp")
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS RELATIVE "${CMAKE_SOURCE_DIR}" ${arg_UNPARSED_ARGUMENTS})
  foreach(path IN LISTS arg_EXCEPT)
    list(FILTER sources EXCLUDE REGEX "^${path}(/|$)")
  endforeach()
  list(TRANSFORM sources PREPEND "${CMAKE_SOURCE_DIR}/")
  set(${variable} ${sources} PARENT_SCOPE)
endfunction()

# tbx_library(NAME fast|light PATH ... [EXCEPT PATH ...]): the library tbx_NAME of these sources.
function(tbx_library name goal)
  tbx_sources(sources ${ARGN})
  if(TBX_UNITY)
    tbx_unite(sources ${name} ${sources})
  endif()
  add_library(tbx_${name} STATIC ${sources})
  target_link_libraries(tbx_${name} PRIVATE tbx_options tbx_sanitizer tbx_${goal})
  if(TBX_PRECOMPILE)
    target_precompile_headers(tbx_${name} REUSE_FROM tbx_${goal}_headers)
    target_link_libraries(tbx_${name} PRIVATE $<TARGET_NAME_IF_EXISTS:tbx_json_templates>)
  endif()
endfunction()

# One precompiled header for the fast libraries, and one for the light ones. It holds the project's own headers that most
# files read, too; what a file may include is checked without it (tests, lint).
if(TBX_PRECOMPILE)
  foreach(goal fast light)
    add_library(tbx_${goal}_headers OBJECT "${CMAKE_SOURCE_DIR}/cmake/headers.cpp")
    target_link_libraries(tbx_${goal}_headers PRIVATE tbx_options tbx_sanitizer tbx_${goal} tbx_libraries)
    tbx_precompile(tbx_${goal}_headers <fmt/format.h> <nlohmann/json.hpp> <tl/expected.hpp> <algorithm> <functional> <map>
                   <optional> <set> <string> <variant> <vector> <engine/plan/plan.h> <engine/run/provider.h>
                   $<$<CXX_COMPILER_ID:GNU>:<cmake/json_templates.h$<ANGLE-R>>)
  endforeach()
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    add_library(tbx_json_templates STATIC "${CMAKE_SOURCE_DIR}/cmake/json_templates.cpp")
    target_link_libraries(tbx_json_templates PRIVATE tbx_options tbx_sanitizer tbx_libraries)
  endif()
endif()
