# The commit and CITATION.cff go into the module results as a source of their own, so that a new commit compiles nothing else.
if(NOT CMAKE_SCRIPT_MODE_FILE)
  set(commit_source ${PROJECT_BINARY_DIR}/generated/version.cpp)
  add_custom_target(flatline_commit
    COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -DVERSION=${PROJECT_VERSION} -DSOURCE=${commit_source}
            -P ${CMAKE_CURRENT_LIST_FILE}
    BYPRODUCTS ${commit_source} COMMENT "Noting the commit" VERBATIM)
  target_sources(flatline_results PRIVATE ${commit_source})
  add_dependencies(flatline_results flatline_commit)
  return()
endif()

# From here on: what the build runs, as a script. git archive fills in the next line.
set(commit "$Format:%H$")
if(EXISTS ${ROOT}/.git)
  execute_process(COMMAND git rev-parse HEAD WORKING_DIRECTORY ${ROOT} OUTPUT_VARIABLE commit
                  OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  execute_process(COMMAND git --no-optional-locks status --porcelain -- CITATION.cff CMakeLists.txt cmake include src scenarios
                  WORKING_DIRECTORY ${ROOT} OUTPUT_VARIABLE changes ERROR_QUIET)
endif()
if(NOT commit MATCHES "^[0-9a-f]+$")
  set(commit unknown)
elseif(changes)
  string(APPEND commit +changes)
endif()
file(READ ${ROOT}/CITATION.cff cff)
foreach(key IN ITEMS title abstract name)
  string(REGEX MATCH "[\n ]${key}: ([^\n]+)" line "${cff}")
  set(${key} ${CMAKE_MATCH_1})
endforeach()
file(CONFIGURE OUTPUT ${SOURCE} CONTENT [[// Made by the build.
#include "results/version.hpp"

std::string flatline::results::commit() {
  return "${commit}";
}

std::string flatline::results::citation() {
  return R"(@misc{flatline,
  author = {{${name}}},
  title = {{${title}}: ${abstract}},
  note = {Version ${VERSION}, commit ${commit}}
}
)";
}
]])
