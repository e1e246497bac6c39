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

# tbx_unite(VARIABLE NAME SOURCE ...): sources that include up to 32 others each, by their names in the tree. CMake's own unity
# builds name the folder of the clone in them, and no other clone could use what is compiled then.
function(tbx_unite variable name)
  set(sources)
  set(includes)
  foreach(source IN LISTS ARGN)
    get_source_file_property(definitions "${source}" COMPILE_DEFINITIONS)
    if(definitions)
      list(APPEND sources "${source}")  # they would hold for its neighbours, too
    else()
      file(RELATIVE_PATH file "${CMAKE_SOURCE_DIR}" "${source}")
      list(APPEND includes "#include \"${file}\"\n")
    endif()
  endforeach()
  list(LENGTH includes count)
  set(size 32)
  if(count GREATER size)  # units of equal size
    math(EXPR units "(${count} + ${size} - 1) / ${size}")
    math(EXPR size "(${count} + ${units} - 1) / ${units}")
  endif()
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

# tbx_join_tests(VARIABLE SOURCE ...): sources that hold the text of ten tests each.
function(tbx_join_tests variable)
  set(script "${CMAKE_SOURCE_DIR}/cmake/join_tests.cmake")
  set(joined)
  list(LENGTH ARGN count)
  set(first 0)
  while(first LESS count)
    list(SUBLIST ARGN ${first} 10 sources)
    set(output "${CMAKE_BINARY_DIR}/united/tests_${first}.cpp")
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
    math(EXPR first "${first} + 10")
  endwhile()
  set(${variable} ${joined} PARENT_SCOPE)
endfunction()

# tbx_library(NAME fast|light FOLDER ... [EXCEPT PATH ...]): library tbx_NAME of all sources right in these folders, whose names
# may hold wildcards. Without sources it is an interface library. Sets tbx_NAME_scope to PUBLIC or INTERFACE, for
# target_link_libraries.
function(tbx_library name goal)
  cmake_parse_arguments(arg "" "" "EXCEPT" ${ARGN})
  list(TRANSFORM arg_UNPARSED_ARGUMENTS PREPEND "${CMAKE_SOURCE_DIR}/")
  list(TRANSFORM arg_UNPARSED_ARGUMENTS APPEND "/*.cpp")
  file(GLOB sources CONFIGURE_DEPENDS ${arg_UNPARSED_ARGUMENTS})
  foreach(path IN LISTS arg_EXCEPT)
    file(GLOB inside "${CMAKE_SOURCE_DIR}/${path}/*.cpp")
    list(REMOVE_ITEM sources "${CMAKE_SOURCE_DIR}/${path}" ${inside})
  endforeach()
  if(sources)
    if(TBX_UNITY)
      tbx_unite(sources ${name} ${sources})
    endif()
    add_library(tbx_${name} STATIC ${sources})
    target_link_libraries(tbx_${name} PRIVATE tbx_options tbx_sanitizer tbx_${goal})
    if(TBX_PRECOMPILE)
      target_precompile_headers(tbx_${name} REUSE_FROM tbx_${goal}_headers)
      target_link_libraries(tbx_${name} PRIVATE $<TARGET_NAME_IF_EXISTS:tbx_json_templates>)
    endif()
    set(tbx_${name}_scope PUBLIC PARENT_SCOPE)
  else()
    add_library(tbx_${name} INTERFACE)
    set(tbx_${name}_scope INTERFACE PARENT_SCOPE)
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
