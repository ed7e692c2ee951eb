# The tools for developers.
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
add_test(NAME tools.compare_builds
         COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/compare_builds_test.py $<TARGET_FILE:flatline>)
add_test(NAME tools.tidy COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/tidy_test.py)
set_tests_properties(tools.tidy PROPERTIES SKIP_RETURN_CODE 77)

# The gates that others run: the action, the job of GitLab and the hook.
foreach(name action hook)
  add_test(NAME tools.${name}
           COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py $<TARGET_FILE:flatline>)
  set_tests_properties(tools.${name} PROPERTIES SKIP_RETURN_CODE 77)
endforeach()
set_tests_properties(tools.compare_builds tools.tidy tools.action tools.hook PROPERTIES LABELS thorough)
