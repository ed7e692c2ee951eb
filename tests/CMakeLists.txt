# Tests lie in GROUP/SUBJECT. A subject is a module, or a topic that spans modules. docs/development/DEVELOP.md has the rules.
# They need Catch2, version 2 (Debian 12) or 3; support/catch.hpp hides the difference.
find_package(Catch2 REQUIRED)
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
set(tests ${CMAKE_CURRENT_SOURCE_DIR})
set(python Python3::Interpreter -B)

add_library(flatline_test_support STATIC support/main.cpp support/source_folder.cpp)
# Catch itself takes longer to compile than it ever runs. Only one file knows where the sources are: ccache shares all
# others between checkouts.
set_source_files_properties(support/main.cpp PROPERTIES COMPILE_OPTIONS -Og)
set_source_files_properties(support/source_folder.cpp PROPERTIES COMPILE_DEFINITIONS FLATLINE_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
target_include_directories(flatline_test_support PUBLIC ${tests} PRIVATE ${PROJECT_SOURCE_DIR}/include)
target_link_libraries(flatline_test_support PUBLIC Catch2::Catch2)
set_target_properties(flatline_test_support PROPERTIES UNITY_BUILD OFF)

add_library(flatline_fuzz_replay OBJECT support/fuzz_replay.cpp)
target_include_directories(flatline_fuzz_replay PRIVATE ${tests})
target_link_libraries(flatline_fuzz_replay PRIVATE flatline_base flatline_build_flags)
set_target_properties(flatline_fuzz_replay PROPERTIES UNITY_BUILD OFF)

# What the C++ tests of a subject link beside its own module.
set(against_originals_links flatline_protocol ZLIB::ZLIB nlohmann_json::nlohmann_json)
set(against_trials_links flatline_sim ZLIB::ZLIB nlohmann_json::nlohmann_json)
set(estimate_formulas_links flatline_sim flatline_oracle)
set(member_formulas_links flatline_sim flatline_oracle)
set(mistake_formulas_links flatline_sim flatline_oracle)
set(conclusion_links flatline_without_add_ons flatline_report)
set(report_links flatline_without_add_ons)
set(config_links flatline_systems)
set(product_study_links flatline_add_ons)
set(tune_links flatline_add_ons)
set(evidence_links flatline_add_ons)
set(trace_links ZLIB::ZLIB)
set(fit_links Eigen3::Eigen)

# They replace operator new, which no other file may see.
set_source_files_properties(logs/trace/memory_test.cpp core/detect/allocation_test.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
if(FLATLINE_SANITIZE)
  set_source_files_properties(logs/trace/memory_test.cpp PROPERTIES COMPILE_DEFINITIONS FLATLINE_SANITIZED)
endif()

include(${PROJECT_SOURCE_DIR}/cmake/FlatlineTests.cmake)
set(groups core products logs advice extras cli project)
if(FLATLINE_CORE_ONLY)
  set(groups core)
endif()
foreach(group IN LISTS groups)
  flatline_test_group(${group})
endforeach()

set_tests_properties(sweep.cost_estimate.slow PROPERTIES RUN_SERIAL ON)  # It compares times.
