# The page in Chromium: tools/test --playground makes it and runs these.
add_dependencies(tests_playground flatline)
foreach(name curves answers files use lecture speed)
  flatline_add_test(${name} playground ${python} ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py $<TARGET_FILE:flatline>)
  set_tests_properties(playground.${name} PROPERTIES TIMEOUT 3600
                                                     ENVIRONMENT FLATLINE_SITE=${PROJECT_SOURCE_DIR}/build/playground)
endforeach()
set_tests_properties(playground.speed PROPERTIES RUN_SERIAL ON)
