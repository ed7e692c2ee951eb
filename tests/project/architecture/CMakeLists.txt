# Rules that no compiler checks, and a test that the checker finds what breaks them.
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
foreach(name house house_test)
  add_test(NAME architecture.${name}
           COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py ${PROJECT_SOURCE_DIR}
                   ${PROJECT_BINARY_DIR}/compile_commands.json)
endforeach()
