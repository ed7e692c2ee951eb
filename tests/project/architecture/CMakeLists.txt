# Rules that no compiler checks, and a test that the checker finds what breaks them.
foreach(name house house_test)
  flatline_add_test(${name} quick ${python} ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py ${PROJECT_SOURCE_DIR}
                    ${PROJECT_BINARY_DIR}/compile_commands.json)
endforeach()
