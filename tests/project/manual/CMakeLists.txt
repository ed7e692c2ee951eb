# Pages whose commands are run: each as its reader would, and what the program says is compared to the byte.
set(here ${CMAKE_CURRENT_SOURCE_DIR})
add_dependencies(tests_manual flatline)

file(GLOB pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/README.md ${PROJECT_SOURCE_DIR}/docs/*/*.md)
foreach(page IN LISTS pages)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${page})
  file(STRINGS ${page} shows_output REGEX "^```console$")
  if(shows_output)
    get_filename_component(name ${page} NAME_WE)
    string(TOLOWER ${name} name)
    flatline_add_test(${name} slow ${python} ${here}/pages.py $<TARGET_FILE:flatline> ${page})
  endif()
endforeach()

flatline_add_test(commands slow ${python} ${here}/commands.py $<TARGET_FILE:flatline>)
flatline_add_test(reference quick ${python} ${here}/reference.py $<TARGET_FILE:flatline>)
flatline_add_test(links quick ${python} ${here}/links.py ${PROJECT_SOURCE_DIR})
flatline_add_test(itself quick ${python} ${here}/itself_test.py)
