# Every scenario that is shipped: it runs, and what its "expect" says is true (claims.py). The ordinary tests shorten
# the simulated time where the claim still holds; those under the label "long" run the files as they are.
file(GLOB scenario_files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/scenarios/*.json)
find_package(Python3 3.9 COMPONENTS Interpreter)

add_test(NAME scenarios.readme
         COMMAND ${CMAKE_COMMAND} -D FOLDER=${PROJECT_SOURCE_DIR}/scenarios
                 -P ${CMAKE_CURRENT_SOURCE_DIR}/readme.cmake)

foreach(file IN LISTS scenario_files)
  get_filename_component(name ${file} NAME_WE)
  if(Python3_Interpreter_FOUND)
    set(check ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/check.py $<TARGET_FILE:flatline> ${file})
  else()
    set(check sh -c "echo 'skipped: no Python 3 was found by CMake (Debian: python3)'; exit 77")
  endif()
  add_test(NAME scenarios.${name} COMMAND ${check})
  add_test(NAME long.scenarios.${name} COMMAND ${check} --full)
  set_tests_properties(scenarios.${name} long.scenarios.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600)
  set_tests_properties(long.scenarios.${name} PROPERTIES LABELS long)
endforeach()
set_tests_properties(scenarios.election-across-an-ocean scenarios.storm-after-a-false-alarm scenarios.gossip-of-cassandra
                     PROPERTIES LABELS thorough)
