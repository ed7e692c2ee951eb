# Pages whose commands are run: each as its reader would, and what the program says is compared to the byte.
find_package(Python3 3.9 REQUIRED COMPONENTS Interpreter)
set(python Python3::Interpreter -B)
set(here ${CMAKE_CURRENT_SOURCE_DIR})

file(GLOB pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/README.md ${PROJECT_SOURCE_DIR}/docs/*/*.md)
foreach(page IN LISTS pages)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${page})
  file(STRINGS ${page} shows_output REGEX "^```console$")
  if(shows_output)
    get_filename_component(name ${page} NAME_WE)
    string(TOLOWER ${name} name)
    add_test(NAME guide.${name} COMMAND ${python} ${here}/pages.py $<TARGET_FILE:flatline> ${page})
  endif()
endforeach()

add_test(NAME guide.commands COMMAND ${python} ${here}/commands.py $<TARGET_FILE:flatline>)
add_test(NAME guide.links COMMAND ${python} ${here}/links.py ${PROJECT_SOURCE_DIR})
add_test(NAME guide.itself COMMAND ${python} ${here}/itself_test.py)
