# Plug-ins: the examples of the docs, and some that break their contract.
enable_language(C)
set(plugins ${PROJECT_BINARY_DIR}/tests/plugins)

function(flatline_test_plugin name source)
  add_library(test_plugin_${name} MODULE ${source})
  target_include_directories(test_plugin_${name} PRIVATE ${PROJECT_SOURCE_DIR}/include)
  target_compile_definitions(test_plugin_${name} PRIVATE ${ARGN})
  target_compile_options(test_plugin_${name} PRIVATE -Wall -Wextra -Wpedantic)
  set_target_properties(test_plugin_${name} PROPERTIES OUTPUT_NAME ${name} LIBRARY_OUTPUT_DIRECTORY ${plugins}
                        C_STANDARD 99 C_EXTENSIONS OFF UNITY_BUILD OFF)
  add_dependencies(tests_plugins test_plugin_${name})
endfunction()

flatline_test_plugin(k_missed ${PROJECT_SOURCE_DIR}/docs/examples/plugin/k_missed.c)
flatline_test_plugin(widest_gap ${PROJECT_SOURCE_DIR}/docs/examples/plugin/widest_gap.cpp)
flatline_test_plugin(bad bad_plugin.cpp)
flatline_test_plugin(no_symbol bad_plugin.cpp SYMBOL=something_else)
flatline_test_plugin(other_abi bad_plugin.cpp ABI=2u)
flatline_test_plugin(short_description bad_plugin.cpp SIZE=8)
flatline_test_plugin(taken_name bad_plugin.cpp NAME="fixed_timeout")
flatline_test_plugin(reserved_name bad_plugin.cpp NAME="link")
flatline_test_plugin(odd_name bad_plugin.cpp NAME="Not A Name")
flatline_test_plugin(bad_default bad_plugin.cpp DEFAULT="3")
flatline_test_plugin(bad_parameter bad_plugin.cpp PARAMETER="dead_after")
flatline_test_plugin(no_deadline bad_plugin.cpp DEADLINE=nullptr)

flatline_program_tests(${CMAKE_CURRENT_SOURCE_DIR})
