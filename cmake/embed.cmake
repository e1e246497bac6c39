# Builds the schemas, the catalogue, the lists of releases and of Talos' fields, the examples, the scripts for PowerShell, the style
# and the script of the page, and the page about the safety rules into the binary, see specs/embedded.h.
function(tbx_embed target)
  set(files)
  foreach(pattern schemas/*.schema.json specs/catalogue/*.yaml specs/releases.yaml specs/talos/*.txt
          examples/*/cluster.yaml providers/hyperv/scripts/*.ps1
          engine/views/page/*.css engine/views/page/*.js docs/safety-rules.md)
    file(GLOB found CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/${pattern}")
    list(APPEND files ${found})
  endforeach()
  set(output "${CMAKE_BINARY_DIR}/generated/embedded_files.cpp")
  set(script "${CMAKE_SOURCE_DIR}/cmake/embed_files.cmake")
  # The list is an input too: a removed file must lead to another output.
  set(list_file "${CMAKE_BINARY_DIR}/generated/embedded_files.txt")
  list(JOIN files "\n" list_text)
  file(CONFIGURE OUTPUT "${list_file}" CONTENT "${list_text}\n" @ONLY)
  add_custom_command(
    OUTPUT "${output}"
    COMMAND "${CMAKE_COMMAND}" "-DOUTPUT=${output}" "-DROOT=${CMAKE_SOURCE_DIR}" "-DLIST_FILE=${list_file}" -P "${script}"
    DEPENDS "${script}" "${list_file}" ${files}
    COMMENT "Embedding schemas, catalogue, releases, examples and scripts"
    VERBATIM)
  target_sources(${target} PRIVATE "${output}")
  add_custom_target(tbx_embedded DEPENDS "${output}")
  set_source_files_properties("${output}" PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
endfunction()
