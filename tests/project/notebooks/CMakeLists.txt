# The ordinary tests look at the module beside the notebooks, and whether these are stored with pictures. Under the label
# "notebooks" they are executed, where Python has what they need (tools/test --notebooks installs it).
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
set(here ${CMAKE_CURRENT_SOURCE_DIR})
add_test(NAME notebooks.stored
         COMMAND Python3::Interpreter -B ${here}/stored_test.py ${PROJECT_SOURCE_DIR}/notebooks)
add_test(NAME notebooks.module
         COMMAND Python3::Interpreter -B ${here}/module_test.py $<TARGET_FILE:flatline> ${PROJECT_SOURCE_DIR})
add_test(NAME notebooks.drawing COMMAND Python3::Interpreter -B ${here}/drawing_test.py ${PROJECT_SOURCE_DIR})
set_tests_properties(notebooks.drawing PROPERTIES SKIP_RETURN_CODE 77)
add_test(NAME notebooks.run
         COMMAND Python3::Interpreter -B ${here}/run_notebooks.py $<TARGET_FILE:flatline> ${PROJECT_SOURCE_DIR})
set_tests_properties(notebooks.run PROPERTIES LABELS notebooks SKIP_RETURN_CODE 77 TIMEOUT 1800)
