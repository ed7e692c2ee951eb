# What is shipped: the installed package, headers that stand alone, results that do not depend on the build.
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(python Python3::Interpreter -B)

add_test(NAME product.busy COMMAND ${python} ${here}/busy_test.py ${PROJECT_SOURCE_DIR})
add_test(NAME product.threads COMMAND ${python} ${here}/digest_test.py $<TARGET_FILE:flatline> threads)
add_test(NAME long.product.builds
         COMMAND ${python} ${here}/digest_test.py $<TARGET_FILE:flatline> builds ${PROJECT_SOURCE_DIR}
                 ${CMAKE_CURRENT_BINARY_DIR}/builds ${CMAKE_CXX_COMPILER_ID}-$<CONFIG>)
set_tests_properties(long.product.builds PROPERTIES LABELS long TIMEOUT 7200)

if(TARGET flatline_standalone)
  add_test(NAME product.standalone
           COMMAND ${python} ${here}/standalone_test.py $<TARGET_FILE:flatline_standalone> $<TARGET_FILE:flatline>)
  set_tests_properties(product.standalone PROPERTIES SKIP_RETURN_CODE 77)
endif()

set(flags "${CMAKE_CXX_FLAGS}")
if(FLATLINE_SANITIZE)
  string(APPEND flags " -fsanitize=${FLATLINE_SANITIZE}")
endif()
if(FLATLINE_INSTALL)
  add_test(NAME product.shipped COMMAND ${python} ${here}/shipped_test.py ${PROJECT_BINARY_DIR})
  add_test(NAME product.install
           COMMAND ${python} ${here}/install_test.py ${PROJECT_BINARY_DIR} ${CMAKE_CXX_COMPILER} "${flags}")
  set_tests_properties(product.shipped product.install PROPERTIES LABELS thorough)
endif()

# Each of 150 headers alone takes three minutes. tools/lint compiles those that were changed.
add_test(NAME long.product.headers
         COMMAND ${CMAKE_COMMAND} --build ${PROJECT_BINARY_DIR} --target all_verify_interface_header_sets)
set_tests_properties(long.product.headers PROPERTIES LABELS long TIMEOUT 3600)
