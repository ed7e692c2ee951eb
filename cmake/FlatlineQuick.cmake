# What makes a first build quicker.
set(flatline_quick_to_compile $<$<CONFIG:Release>:-Og>)
if(FLATLINE_SANITIZE)
  set(flatline_quick_to_compile -Og)
endif()
set(empty_source ${PROJECT_BINARY_DIR}/generated/empty.cpp)
file(CONFIGURE OUTPUT ${empty_source} CONTENT "")

# The build of tools/demo and tools/test precompiles the libraries that most sources read. Every other build still
# shows an #include that is missing.
if(PROJECT_IS_TOP_LEVEL AND flatline_is_unity_release)
  add_library(flatline_precompiled OBJECT ${empty_source})
  target_link_libraries(flatline_precompiled PRIVATE flatline_build_flags nlohmann_json::nlohmann_json)
  target_compile_options(flatline_precompiled PRIVATE ${flatline_quick_to_compile})
  target_precompile_headers(flatline_precompiled PRIVATE
    <algorithm> <chrono> <cmath> <filesystem> <fstream> <functional> <map> <memory> <numeric> <optional> <set> <span>
    <sstream> <string> <variant> <vector> <nlohmann/json.hpp>)
endif()

# flatline_compile_quickly(TARGET): for code that takes longer to compile than to run.
function(flatline_compile_quickly target)
  target_compile_options(${target} PRIVATE ${flatline_quick_to_compile})
  if(TARGET flatline_precompiled)
    target_precompile_headers(${target} REUSE_FROM flatline_precompiled)
  endif()
endfunction()

if(FLATLINE_ONE_UNIT AND CMAKE_UNITY_BUILD AND NOT EMSCRIPTEN)
  # Ninja starts this long unit early, because it is made before the rooms and waits for none of them.
  add_library(flatline_one_unit OBJECT)
  flatline_compile_quickly(flatline_one_unit)
endif()

# flatline_compile_as_one(HOST GUEST...): a unity build compiles these rooms together, and so makes their templates only
# once. The library of the room HOST gets all objects. A guest keeps its headers, and an empty library.
# No room that a guest uses may use the host, unless it is a guest too.
function(flatline_compile_as_one)
  list(TRANSFORM ARGN PREPEND flatline_ OUTPUT_VARIABLE members)
  foreach(property IN ITEMS SOURCES INCLUDE_DIRECTORIES LINK_LIBRARIES MANUALLY_ADDED_DEPENDENCIES)
    set(all_${property} "")
    foreach(member IN LISTS members)
      get_property(values TARGET ${member} PROPERTY ${property})
      list(APPEND all_${property} ${values})
    endforeach()
    list(REMOVE_DUPLICATES all_${property})
    list(REMOVE_ITEM all_${property} ${members})
  endforeach()

  list(POP_FRONT members host)
  set_target_properties(${host} PROPERTIES SOURCES $<TARGET_OBJECTS:flatline_one_unit>)
  foreach(source IN LISTS all_SOURCES)
    get_property(stands_alone SOURCE ${source} PROPERTY SKIP_UNITY_BUILD_INCLUSION)
    if(stands_alone)
      target_sources(${host} PRIVATE ${source})
    else()
      target_sources(flatline_one_unit PRIVATE ${source})
    endif()
  endforeach()
  target_include_directories(${host} PRIVATE ${all_INCLUDE_DIRECTORIES})
  target_link_libraries(${host} PRIVATE ${all_LINK_LIBRARIES})
  add_dependencies(${host} flatline_one_unit ${all_MANUALLY_ADDED_DEPENDENCIES})

  list(FILTER all_LINK_LIBRARIES EXCLUDE REGEX ^flatline_)
  target_include_directories(flatline_one_unit PRIVATE ${all_INCLUDE_DIRECTORIES})
  target_link_libraries(flatline_one_unit PRIVATE ${all_LINK_LIBRARIES})

  foreach(guest IN LISTS members)
    set_target_properties(${guest} PROPERTIES SOURCES ${empty_source} UNITY_BUILD OFF DISABLE_PRECOMPILE_HEADERS ON)
    target_link_libraries(${guest} PUBLIC ${host})
  endforeach()
endfunction()
