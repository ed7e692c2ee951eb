# The commands of the core are compiled once, for two programs. flatline-core has only them, and links no other group.
set(cli ${PROJECT_SOURCE_DIR}/src/cli)
file(GLOB_RECURSE other_sources CONFIGURE_DEPENDS ${cli}/*.cpp)
file(GLOB core_sources CONFIGURE_DEPENDS ${cli}/core/*.cpp)
list(REMOVE_ITEM other_sources ${core_sources})
list(REMOVE_ITEM core_sources ${cli}/core/core_program.cpp)

# flatline_commands(TARGET SOURCE...)
function(flatline_commands target)
  target_sources(${target} PRIVATE ${ARGN})
  target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR}/include ${PROJECT_SOURCE_DIR}/src
                                               ${PROJECT_SOURCE_DIR}/src/core ${PROJECT_BINARY_DIR}/generated)
  target_link_libraries(${target} PRIVATE flatline_build_flags Boost::program_options nlohmann_json::nlohmann_json)
  set_target_properties(${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
  flatline_cold_level(${target} -Og)
  flatline_join(${target} ${ARGN})
endfunction()

add_library(flatline_core_commands OBJECT)
flatline_commands(flatline_core_commands ${core_sources})

if(NOT FLATLINE_CORE_ONLY)
  add_executable(flatline $<TARGET_OBJECTS:flatline_core_commands>)
  if(EMSCRIPTEN)
    # A browser has no sockets and starts no programs. whole_program.cpp lists the commands that remain.
    list(FILTER other_sources EXCLUDE REGEX "/(record|watch|submit|compare|bound|figure|verify|driver)\\.cpp$")
  endif()
  flatline_commands(flatline ${other_sources})
  target_include_directories(flatline PRIVATE ${PROJECT_SOURCE_DIR}/src/extras ${PROJECT_SOURCE_DIR}/src/logs)
  target_link_libraries(flatline PRIVATE flatline_all)
endif()

if(FLATLINE_TESTS OR FLATLINE_CORE_ONLY)
  add_library(flatline_without_add_ons OBJECT)
  flatline_commands(flatline_without_add_ons ${PROJECT_SOURCE_DIR}/src/core/study/without_add_ons.cpp)
  add_executable(flatline-core $<TARGET_OBJECTS:flatline_core_commands>)
  flatline_commands(flatline-core ${cli}/core/core_program.cpp)
  target_link_libraries(flatline-core PRIVATE flatline_without_add_ons flatline_conclusion_part flatline_plugin)
endif()
