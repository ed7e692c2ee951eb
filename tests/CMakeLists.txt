# Tests need Catch2, version 2 (Debian 12) or 3; tests/support/catch.hpp hides the difference.
find_package(Catch2 REQUIRED)
add_library(flatline_test_support STATIC support/main.cpp support/source_folder.cpp)
# Catch itself takes longer to compile than it ever runs. Only one file knows where the sources are: ccache shares all
# others between checkouts.
set_source_files_properties(support/main.cpp PROPERTIES COMPILE_OPTIONS -Og SKIP_UNITY_BUILD_INCLUSION ON)
set_source_files_properties(support/source_folder.cpp PROPERTIES
  COMPILE_DEFINITIONS FLATLINE_SOURCE_DIR="${PROJECT_SOURCE_DIR}" SKIP_UNITY_BUILD_INCLUSION ON)
target_include_directories(flatline_test_support PUBLIC ${CMAKE_CURRENT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/src)
target_link_libraries(flatline_test_support PUBLIC Catch2::Catch2)

# flatline_test(KIND/NAME [LIBRARIES...]): every .cpp in the folder, one program; ctest runs its ordinary tests as
# KIND.NAME, those tagged [apart:WORD] beside them as KIND.NAME.WORD, and those tagged [thorough] or [long] as
# thorough.KIND.NAME or long.KIND.NAME under that label.
function(flatline_test path)
  cmake_parse_arguments(TEST "" "" "LIBRARIES" ${ARGN})
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${path}/*.cpp)
  if(NOT sources)
    return()
  endif()
  string(REPLACE "/" "." name ${path})
  string(REPLACE "/" "_" target test_${path})
  add_executable(${target} ${sources})
  target_link_libraries(${target} PRIVATE flatline_test_support flatline_build_flags ${TEST_LIBRARIES})
  target_compile_options(${target} PRIVATE -Wno-conversion -Wno-sign-conversion)
  flatline_compile_quickly(${target})
  set(ordinary "~[long]~[thorough]")
  set(all_tagged "")
  foreach(source IN LISTS sources)
    file(STRINGS ${source} tagged REGEX "\\[(long|thorough|apart:[a-z]+)\\]")
    string(APPEND all_tagged "${tagged}")
    string(REGEX MATCHALL "apart:[a-z]+" words "${tagged}")
    foreach(word IN LISTS words)
      string(APPEND ordinary "~[${word}]")
      string(REPLACE "apart:" "" word ${word})
      add_test(NAME ${name}.${word} COMMAND ${target} "[apart:${word}]")
    endforeach()
  endforeach()
  add_test(NAME ${name} COMMAND ${target} ${ordinary})
  foreach(tier thorough long)
    if(all_tagged MATCHES "\\[${tier}\\]")
      add_test(NAME ${tier}.${name} COMMAND ${target} "[${tier}]")
      set_tests_properties(${tier}.${name} PROPERTIES LABELS ${tier} TIMEOUT 36000)
    endif()
  endforeach()
endfunction()

foreach(room IN LISTS flatline_rooms)
  flatline_test(unit/${room} LIBRARIES flatline_${room})
endforeach()
flatline_test(unit/web)
target_include_directories(test_unit_web PRIVATE ${PROJECT_SOURCE_DIR}/cmake)
# They replace operator new, which no other file may see.
set_source_files_properties(unit/trace/memory_test.cpp unit/detect/allocation_test.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
if(FLATLINE_SANITIZE)
  set_source_files_properties(unit/trace/memory_test.cpp PROPERTIES COMPILE_DEFINITIONS FLATLINE_SANITIZED)
endif()
# The longest first, here and in the other folders, so that none of them is left to run alone at the end.
set_tests_properties(unit.fit unit.sim PROPERTIES COST 100)
target_link_libraries(test_unit_fit PRIVATE Eigen3::Eigen)  # The maximiser speaks in its vectors.

# Every other folder of tests says for itself what it needs.
file(GLOB test_lists CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*/CMakeLists.txt)
foreach(list IN LISTS test_lists)
  get_filename_component(folder ${list} DIRECTORY)
  add_subdirectory(${folder})
endforeach()
