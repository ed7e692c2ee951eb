# What makes builds quicker: lower levels of optimisation for cold code, and sources that compile together.

# flatline_cold_level(TARGET LEVEL): for code that takes longer to compile than to run. Only a quick build and the
# sanitizers use the level.
function(flatline_cold_level target level)
  if(FLATLINE_QUICK OR (FLATLINE_SANITIZE AND level STREQUAL "-Og"))
    target_compile_options(${target} PRIVATE ${level})
    # At a higher level, g++ would take the header too, and make far slower code.
    if(TARGET flatline_precompiled AND level STREQUAL "-Og")
      target_precompile_headers(${target} REUSE_FROM flatline_precompiled)
    endif()
  endif()
endfunction()

# Those builds also precompile the libraries that most cold sources read. Both that and joining can hide a missing
# #include, so only a unity build does it.
if(PROJECT_IS_TOP_LEVEL AND CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU"
   AND (FLATLINE_QUICK OR FLATLINE_SANITIZE))
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/generated/empty.cpp CONTENT "")
  add_library(flatline_precompiled OBJECT ${PROJECT_BINARY_DIR}/generated/empty.cpp)
  set_target_properties(flatline_precompiled PROPERTIES UNITY_BUILD OFF)
  target_link_libraries(flatline_precompiled PRIVATE flatline_build_flags nlohmann_json::nlohmann_json)
  target_compile_options(flatline_precompiled PRIVATE -Og)
  target_precompile_headers(flatline_precompiled PRIVATE
    <algorithm> <chrono> <cmath> <filesystem> <fstream> <functional> <map> <memory> <numeric> <optional> <set> <span>
    <sstream> <string> <variant> <vector> <nlohmann/json.hpp>)
endif()

# A new build folder learns from git which sources are being edited.
set(flatline_uncommitted "")
if(CMAKE_UNITY_BUILD AND EXISTS ${PROJECT_SOURCE_DIR}/.git)
  execute_process(COMMAND git --no-optional-locks status --porcelain --no-renames --untracked-files=all -- *.cpp
                  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} OUTPUT_VARIABLE status ERROR_QUIET)
  string(REGEX MATCHALL "[^ \n]+\\.cpp" flatline_uncommitted "${status}")
endif()

# flatline_edited(RESULT RECORD NAME...): the sources that have changed since CMake last ran, and those that did so
# earlier. The file RECORD keeps them. Too many single sources take longer than their unit, so then they go back into it.
function(flatline_edited result record)
  set(most 6)
  set(earlier "")
  if(EXISTS ${record})
    file(READ ${record} earlier)
  endif()
  set(changed "")
  set(edited "")
  foreach(name IN LISTS ARGN)
    if(NOT ${record} IS_NEWER_THAN ${PROJECT_SOURCE_DIR}/${name}
       OR (NOT EXISTS ${record} AND name IN_LIST flatline_uncommitted))
      list(APPEND changed ${name})
    elseif(name IN_LIST earlier)
      list(APPEND edited ${name})
    endif()
  endforeach()
  list(APPEND edited ${changed})
  foreach(fewer IN ITEMS "${changed}" "")
    list(LENGTH edited count)
    if(count GREATER most)
      set(edited "${fewer}")
    endif()
  endforeach()
  file(WRITE ${record} "${edited}")
  set(${result} "${edited}" PARENT_SCOPE)
endfunction()

# flatline_add_unit(TARGET UNIT NAME...): the file UNIT includes these sources, and is compiled in their place.
function(flatline_add_unit target unit)
  # The names start at the top of the checkout, so that ccache can share the unit with other checkouts.
  set(text "")
  foreach(name IN LISTS ARGN)
    string(APPEND text "#include \"${name}\"\n")
    set_source_files_properties(${PROJECT_SOURCE_DIR}/${name} PROPERTIES HEADER_FILE_ONLY ON)
  endforeach()
  file(CONFIGURE OUTPUT ${unit} CONTENT "@text@" @ONLY)
  set_source_files_properties(${unit} PROPERTIES INCLUDE_DIRECTORIES ${PROJECT_SOURCE_DIR})
  target_sources(${target} PRIVATE ${unit})
endfunction()

# flatline_join(TARGET SOURCE...): in a unity build, these sources compile as one unit, which is quickest from nothing.
# Sources that are being edited stay alone, and so do those with options of their own or SKIP_UNITY_BUILD_INCLUSION.
function(flatline_join target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
  set(names "")
  foreach(source IN LISTS ARGN)
    get_property(options SOURCE ${source} PROPERTY COMPILE_OPTIONS)
    get_property(stands_alone SOURCE ${source} PROPERTY SKIP_UNITY_BUILD_INCLUSION)
    if(NOT options AND NOT stands_alone)
      file(RELATIVE_PATH name ${PROJECT_SOURCE_DIR} ${source})
      list(APPEND names ${name})
    endif()
  endforeach()
  list(LENGTH names count)
  if(NOT CMAKE_UNITY_BUILD OR count LESS 2)
    return()
  endif()
  set(stem ${PROJECT_BINARY_DIR}/units/${target})
  flatline_edited(edited ${stem}.edited ${names})
  # Who edits one source of a large module will edit another. Then only a quarter of the module compiles again.
  set(units 1)
  if(edited AND count GREATER_EQUAL 12)
    set(units 4)
  endif()
  foreach(number RANGE 1 ${units})
    math(EXPR first "(${number} - 1) * ${count} / ${units}")
    math(EXPR length "${number} * ${count} / ${units} - ${first}")
    list(SUBLIST names ${first} ${length} part)
    list(REMOVE_ITEM part ${edited})
    flatline_add_unit(${target} ${stem}_${number}.cpp ${part})
  endforeach()
endfunction()
