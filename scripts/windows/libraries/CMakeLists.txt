# The libraries that have to be compiled for Windows, from the sources in SOURCES.
cmake_minimum_required(VERSION 3.25)
project(libraries LANGUAGES C CXX)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_POLICY_DEFAULT_CMP0077 NEW)  # otherwise these old projects ignore the variables below
# Keep the build path out of the objects, because it differs from machine to machine.
add_compile_options("-ffile-prefix-map=${SOURCES}=." -w)

set(FMT_TEST OFF)
set(FMT_DOC OFF)
set(FMT_INSTALL ON)
add_subdirectory("${SOURCES}/fmt" fmt)

set(YAML_CPP_BUILD_CONTRIB ON)
set(YAML_CPP_BUILD_TESTS OFF)
set(YAML_CPP_BUILD_TOOLS OFF)
add_subdirectory("${SOURCES}/yaml-cpp" yaml-cpp)
# As a subproject, yaml-cpp installs nothing by itself.
install(TARGETS yaml-cpp)
install(DIRECTORY "${SOURCES}/yaml-cpp/include/yaml-cpp" DESTINATION include)

set(BUILD_GMOCK OFF)
set(INSTALL_GTEST ON)
add_subdirectory("${SOURCES}/googletest" googletest)

# libsodium's own build needs autoconf. Its plain C code needs no configuration, and is fast enough.
set(sodium "${SOURCES}/libsodium/src/libsodium")
file(GLOB_RECURSE sodium_sources "${sodium}/*.c")
add_library(sodium STATIC ${sodium_sources})
target_compile_definitions(sodium PRIVATE CONFIGURED=1 SODIUM_STATIC)
target_include_directories(sodium PRIVATE "${sodium}/include" "${sodium}/include/sodium" "${SOURCES}/libsodium/builds/msvc")
install(TARGETS sodium)
install(FILES "${sodium}/include/sodium.h" DESTINATION include)
install(DIRECTORY "${sodium}/include/sodium" DESTINATION include FILES_MATCHING PATTERN "*.h")
install(FILES "${SOURCES}/libsodium/builds/msvc/version.h" DESTINATION include/sodium)

# Debian's source of zlib lacks a folder that zlib's own build needs for Windows.
file(GLOB zlib_sources "${SOURCES}/zlib/*.c")
add_library(z STATIC ${zlib_sources})
install(TARGETS z)
install(FILES "${SOURCES}/zlib/zlib.h" "${SOURCES}/zlib/zconf.h" DESTINATION include)

# tbx needs only the decompressor of zstd.
file(GLOB zstd_sources "${SOURCES}/zstd/lib/common/*.c" "${SOURCES}/zstd/lib/decompress/*.c")
add_library(zstd STATIC ${zstd_sources})
target_compile_definitions(zstd PRIVATE ZSTD_DISABLE_ASM)
install(TARGETS zstd)
install(FILES "${SOURCES}/zstd/lib/zstd.h" "${SOURCES}/zstd/lib/zstd_errors.h" DESTINATION include)

# tbx needs only the parts of libarchive that write ISO 9660, and read and write cpio. They use libarchive's own
# settings for a Windows host.
set(archive "${SOURCES}/libarchive")
set(archive_sources)
foreach(part IN ITEMS acl check_magic entry entry_sparse entry_xattr options rb read read_support_format_cpio string
                      string_sprintf util virtual windows write write_set_format_cpio_odc write_set_format_iso9660
                      write_set_options)
  list(APPEND archive_sources "${archive}/libarchive/archive_${part}.c")
endforeach()
add_library(archive STATIC ${archive_sources})
target_compile_definitions(archive PRIVATE LIBARCHIVE_STATIC "PLATFORM_CONFIG_H=\"${archive}/contrib/android/config/windows_host.h\"")
target_include_directories(archive PRIVATE "${archive}/libarchive" "${SOURCES}/zlib")
install(TARGETS archive)
install(FILES "${archive}/libarchive/archive.h" "${archive}/libarchive/archive_entry.h" DESTINATION include)
