# What Windows needs beyond what the compiler knows by itself. Included before project(), where vcpkg's libraries are chosen.
if(CMAKE_HOST_WIN32 AND NOT DEFINED VCPKG_TARGET_TRIPLET)
  # One file that runs alone, wherever it is put: by default vcpkg's libraries are DLLs.
  if("$ENV{PROCESSOR_ARCHITECTURE}" STREQUAL "ARM64")
    set(VCPKG_TARGET_TRIPLET arm64-windows-static CACHE STRING "Which libraries vcpkg builds")
  else()
    set(VCPKG_TARGET_TRIPLET x64-windows-static CACHE STRING "Which libraries vcpkg builds")
  endif()
endif()
if(VCPKG_TARGET_TRIPLET MATCHES "-static$" AND NOT DEFINED CMAKE_MSVC_RUNTIME_LIBRARY)
  set(CMAKE_MSVC_RUNTIME_LIBRARY "MultiThreaded$<$<CONFIG:Debug>:Debug>")
endif()

# tbx_add_windows_options(TARGET): what holds for all of our sources there.
function(tbx_add_windows_options target)
  # Without the first two, windows.h makes macros of min and max, and brings sockets that Asio does not go with. The others
  # say that these libraries are no DLLs.
  target_compile_definitions(${target} INTERFACE NOMINMAX WIN32_LEAN_AND_MEAN)
  if(NOT VCPKG_TARGET_TRIPLET OR VCPKG_TARGET_TRIPLET MATCHES "-static$")
    target_compile_definitions(${target} INTERFACE SODIUM_STATIC YAML_CPP_STATIC_DEFINE LIBARCHIVE_STATIC)
  endif()
  if(CMAKE_CROSSCOMPILING)
    # The libraries' assertions name their files: without the folder of whoever compiled them.
    target_compile_options(${target} INTERFACE "-ffile-prefix-map=${CMAKE_FIND_ROOT_PATH}/=")
    # By default zig writes debug information, which the linker throws away, and adds UBSan to what is not optimised.
    target_compile_options(${target} INTERFACE -g0 -fno-sanitize=undefined)
  endif()
  if(MSVC)
    target_compile_definitions(${target} INTERFACE _WIN32_WINNT=0x0A00 _CRT_SECURE_NO_WARNINGS)
  endif()
endfunction()

# tbx_add_resources(TARGET): icon, version, and cli/tbx.manifest, by which its words are UTF-8.
macro(tbx_add_resources target)
  if(MSVC)
    target_sources(${target} PRIVATE "${CMAKE_SOURCE_DIR}/cli/tbx.manifest")  # its linker adds to it
  else()
    set(TBX_MANIFEST_RESOURCE "1 MANIFEST \"${CMAKE_SOURCE_DIR}/cli/tbx.manifest\"")
  endif()
  enable_language(RC)
  configure_file(cli/tbx.rc.in "${CMAKE_BINARY_DIR}/generated/tbx.rc" @ONLY)
  target_sources(${target} PRIVATE "${CMAKE_BINARY_DIR}/generated/tbx.rc")
endmacro()
