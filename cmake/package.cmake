# Links tbx for distribution, and installs the files that ship with it (make install, scripts/package.sh). On Linux, tbx
# needs only the machine's C library. It therefore starts without the build's packages, and on a Debian release that has
# other versions of them.

# tbx_link_archive(LIBRARY ARCHIVE): makes the imported target LIBRARY link the static library ARCHIVE, if that exists,
# instead of its shared library. The packages' own static targets define other macros, so using them would recompile
# everything.
function(tbx_link_archive library archive)
  find_library(${archive}_FILE ${archive})
  if(NOT TARGET ${library} OR NOT ${archive}_FILE)
    return()
  endif()
  get_target_property(configurations ${library} IMPORTED_CONFIGURATIONS)
  set_property(TARGET ${library} PROPERTY IMPORTED_LOCATION "${${archive}_FILE}")
  foreach(configuration IN LISTS configurations)
    set_property(TARGET ${library} PROPERTY IMPORTED_LOCATION_${configuration} "${${archive}_FILE}")
  endforeach()
endfunction()

if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT TBX_SANITIZE)
  tbx_link_archive(ZLIB::ZLIB libz.a)
  tbx_link_archive(Boost::filesystem libboost_filesystem.a)
  tbx_link_archive(Boost::atomic libboost_atomic.a)
  get_target_property(fmt_type fmt::fmt TYPE)
  if(fmt_type STREQUAL "SHARED_LIBRARY")
    add_library(tbx_fmt STATIC cmake/fmt_archive.cpp)
    target_include_directories(tbx_fmt SYSTEM PRIVATE $<TARGET_PROPERTY:fmt::fmt,INTERFACE_INCLUDE_DIRECTORIES>)
    # fmt_archive.cpp does not call its inline functions, but other files do, so the compiler must keep them.
    target_compile_options(tbx_fmt PRIVATE -fkeep-inline-functions -ffunction-sections)
    set(libtbx_fmt.a_FILE "${CMAKE_BINARY_DIR}/libtbx_fmt.a")
    tbx_link_archive(fmt::fmt libtbx_fmt.a)
    add_dependencies(fmt::fmt tbx_fmt)
  endif()
  target_link_options(tbx PRIVATE -static-libstdc++ -static-libgcc -Wl,--gc-sections)
  set_target_properties(tbx PROPERTIES SKIP_BUILD_RPATH ON)
endif()

# These folders have the package's name, not the program's, because talos-box also installs a program named tbx.
install(FILES LICENSE DESTINATION share/doc/tbx-hyperv RENAME copyright)
install(FILES schemas/cluster.schema.json DESTINATION share/tbx-hyperv)
if(NOT CMAKE_CROSSCOMPILING)
  # tbx generates its own completion scripts. The folder is made at configure time, and old files are removed first,
  # because root may run one install and an ordinary user the next.
  set(completions "${CMAKE_BINARY_DIR}/completions")
  file(MAKE_DIRECTORY "${completions}")
  foreach(shell bash zsh fish)
    install(CODE "file(REMOVE \"${completions}/${shell}\")
      execute_process(COMMAND \"$<TARGET_FILE:tbx>\" completion ${shell} OUTPUT_FILE \"${completions}/${shell}\"
                      COMMAND_ERROR_IS_FATAL ANY)")
  endforeach()
  install(FILES "${completions}/bash" DESTINATION share/bash-completion/completions RENAME tbx)
  install(FILES "${completions}/zsh" DESTINATION share/zsh/site-functions RENAME _tbx)
  install(FILES "${completions}/fish" DESTINATION share/fish/vendor_completions.d RENAME tbx.fish)
endif()
