# Puts files into a library, so that the program needs none beside it.
if(NOT CMAKE_SCRIPT_MODE_FILE)
  # flatline_embed(TARGET FUNCTION FOLDER NAME...): FUNCTION gives the files FOLDER/NAME (base/built_in.hpp). A NAME with
  # a full path goes by its last part. The files have an object of their own, so a change to them compiles nothing else.
  function(flatline_embed target function folder)
    set(source ${PROJECT_BINARY_DIR}/generated/${target}_files.cpp)
    set(paths ${ARGN})
    list(TRANSFORM paths PREPEND ${folder}/ REGEX "^[^/]")
    add_custom_command(
      OUTPUT ${source}
      COMMAND ${CMAKE_COMMAND} -DFUNCTION=${function} -DFOLDER=${folder} "-DNAMES=${ARGN}" -DSOURCE=${source}
              -P ${CMAKE_CURRENT_FUNCTION_LIST_FILE}
      DEPENDS ${paths} ${CMAKE_CURRENT_FUNCTION_LIST_FILE}
      COMMENT "Embedding the files of ${target}" VERBATIM)
    target_sources(${target} PRIVATE ${source})
    set_source_files_properties(${source} PROPERTIES COMPILE_OPTIONS -Wno-overlength-strings)
  endfunction()

  # flatline_embed_shipped(TARGET): scenarios/, the drivers, and the licences of what is linked in. A page needs only the products.
  function(flatline_embed_shipped target)
    set(patterns *.json traces/*)
    if(EMSCRIPTEN)
      set(patterns layers/*.json systems/*.json troubles/*.json)
    endif()
    list(TRANSFORM patterns PREPEND ${PROJECT_SOURCE_DIR}/scenarios/)
    file(GLOB_RECURSE names CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} ${patterns})
    list(SORT names)
    if(NOT EMSCRIPTEN)
      foreach(driver IN ITEMS FlatlineDriver.java flatline_driver.go flatline_driver.js flatline_driver.py)
        list(APPEND names tools/drivers/${driver})
      endforeach()
      set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/cmake/notices.txt)
      file(READ ${PROJECT_SOURCE_DIR}/cmake/notices.txt notices)
      foreach(file IN ITEMS doc/libyaml-dev/copyright doc/nlohmann-json3-dev/copyright
                            doc/rapidjson-dev/copyright doc/libutf8proc-dev/copyright
                            doc/zlib1g/copyright doc/libc6/copyright common-licenses/LGPL-2.1)
        set(text "This system lacked the file when the program was built. The site above has the terms.\n")
        if(EXISTS /usr/share/${file})
          file(READ /usr/share/${file} text)
        endif()
        string(APPEND notices "\n======== ${file}\n\n${text}")
      endforeach()
      file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/generated/notices.txt CONTENT "@notices@" @ONLY)
      list(PREPEND names ${PROJECT_BINARY_DIR}/generated/notices.txt)
    endif()
    flatline_embed(${target} flatline::built_in_table ${PROJECT_SOURCE_DIR} ${names})
  endfunction()
  return()
endif()

# From here on: what the build runs, as a script.
set(entries "")
foreach(name IN LISTS NAMES)
  cmake_path(ABSOLUTE_PATH name BASE_DIRECTORY ${FOLDER} OUTPUT_VARIABLE path)
  if(IS_ABSOLUTE ${name})
    cmake_path(GET name FILENAME name)
  endif()
  file(READ "${path}" bytes HEX)
  string(LENGTH "${bytes}" digits)
  string(REGEX REPLACE "(..)" "\\\\x\\1" bytes "${bytes}")
  string(APPEND entries "      {\"${name}\", {\"${bytes}\", ${digits} / 2}},\n")
endforeach()
string(REGEX MATCH "(.*)::(.*)" parts ${FUNCTION})
file(WRITE ${SOURCE} "// Made by the build.
#include \"base/built_in.hpp\"

namespace ${CMAKE_MATCH_1} {

std::span<const BuiltInFile> ${CMAKE_MATCH_2}() {
  static constexpr BuiltInFile kFiles[] = {
${entries}  };
  return kFiles;
}

}
")
