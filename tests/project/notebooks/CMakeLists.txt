# These tests look at the module beside the notebooks, and whether these are stored with pictures.
# tools/test --notebooks installs what executes them.
set(here ${CMAKE_CURRENT_SOURCE_DIR})
add_dependencies(tests_notebooks flatline)
flatline_add_test(stored quick ${python} ${here}/stored_test.py ${PROJECT_SOURCE_DIR}/notebooks)
flatline_add_test(module slow ${python} ${here}/module_test.py $<TARGET_FILE:flatline> ${PROJECT_SOURCE_DIR})
flatline_add_test(classes slow ${python} ${here}/classes_test.py $<TARGET_FILE:flatline> ${PROJECT_SOURCE_DIR})
flatline_add_test(drawing slow ${python} ${here}/drawing_test.py ${PROJECT_SOURCE_DIR})
flatline_add_test(pandas slow ${python} ${here}/pandas_test.py $<TARGET_FILE:flatline> ${PROJECT_SOURCE_DIR})
flatline_add_test(run notebooks ${python} ${here}/run_notebooks.py $<TARGET_FILE:flatline> ${PROJECT_SOURCE_DIR})
set_tests_properties(notebooks.run PROPERTIES TIMEOUT 1800)
