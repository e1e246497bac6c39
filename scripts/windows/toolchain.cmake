# Compiles for Windows on Linux. scripts/windows/libraries.sh puts it beside the compilers and the libraries that it names.
set(CMAKE_SYSTEM_NAME Windows)
set(CMAKE_SYSTEM_PROCESSOR @PROCESSOR@)
foreach(tool IN ITEMS C_COMPILER:cc CXX_COMPILER:c++ AR:ar RANLIB:ranlib RC_COMPILER:rc)
  string(REPLACE ":" ";" pair "${tool}")
  list(GET pair 0 variable)
  list(GET pair 1 program)
  set(CMAKE_${variable} "${CMAKE_CURRENT_LIST_DIR}/bin/${program}")
endforeach()

# The first link takes minutes, because zig builds its runtime then. CMake's test compilations need no link.
set(CMAKE_TRY_COMPILE_TARGET_TYPE STATIC_LIBRARY)

# Never use the libraries and headers of the Debian host.
set(CMAKE_FIND_ROOT_PATH "${CMAKE_CURRENT_LIST_DIR}")
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
foreach(kind IN ITEMS LIBRARY INCLUDE PACKAGE)
  set(CMAKE_FIND_ROOT_PATH_MODE_${kind} ONLY)
endforeach()
set(CMAKE_EXE_LINKER_FLAGS_INIT "-static -s")
set(BUILD_SHARED_LIBS OFF)
