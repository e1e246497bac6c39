# Concatenates the test sources that LIST_FILE names into OUTPUT. Their anonymous namespaces would merge in one source,
# so each is named after its file.
file(STRINGS "${LIST_FILE}" files)
file(WRITE "${OUTPUT}.new" "")
foreach(file IN LISTS files)
  file(READ "${ROOT}/${file}" text)
  string(MAKE_C_IDENTIFIER "${file}" name)
  string(REPLACE "\nnamespace {\n" "\nnamespace ${name} {\n" text "${text}")
  file(APPEND "${OUTPUT}.new" "#line 1 \"${file}\"\n${text}")
endforeach()
file(RENAME "${OUTPUT}.new" "${OUTPUT}")
