# The page in Chromium, under the label "playground": tools/test --playground makes it and runs these.
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
foreach(name curves answers files use lecture speed)
  add_test(NAME playground.${name}
           COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py $<TARGET_FILE:flatline>)
  set_tests_properties(playground.${name} PROPERTIES LABELS playground TIMEOUT 3600 SKIP_RETURN_CODE 77
    ENVIRONMENT "PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/cli;FLATLINE_SITE=${PROJECT_SOURCE_DIR}/build/playground")
endforeach()
set_tests_properties(playground.speed PROPERTIES RUN_SERIAL ON)
