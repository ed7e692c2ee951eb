# Every key of a scenario changes the result.
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
add_test(NAME knobs COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/knobs_test.py
                            $<TARGET_FILE:flatline>)
set_tests_properties(knobs PROPERTIES LABELS thorough)
