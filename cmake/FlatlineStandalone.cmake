# flatline_standalone: the objects of the program, linked again with static libraries only. tools/standalone builds it.
set(archives "")
set(missing_archives "")
foreach(name IN ITEMS boost_program_options yaml utf8proc z c)
  find_library(FLATLINE_STATIC_${name} lib${name}.a)
  mark_as_advanced(FLATLINE_STATIC_${name})
  if(NOT FLATLINE_STATIC_${name})
    list(APPEND missing_archives lib${name}.a)
  elseif(NOT name STREQUAL "c")  # The compiler adds it.
    list(APPEND archives ${FLATLINE_STATIC_${name}})
  endif()
endforeach()
if(missing_archives)
  message(STATUS "No standalone program: it needs ${missing_archives}")
  return()
endif()
if(FLATLINE_SANITIZE)
  return()
endif()

add_executable(flatline_standalone ${PROJECT_SOURCE_DIR}/cmake/standalone/no_loading.cpp $<TARGET_OBJECTS:flatline>
                                   $<TARGET_OBJECTS:flatline_core_commands>)
# The modules are named as files, because as targets they would bring their shared libraries along.
set(module_archives "")
foreach(module IN LISTS flatline_modules)
  list(APPEND module_archives $<TARGET_FILE:${module}>)
endforeach()
add_dependencies(flatline_standalone flatline)
target_link_libraries(flatline_standalone PRIVATE flatline_build_flags -Wl,--start-group ${module_archives} -Wl,--end-group
                                                  ${archives} Threads::Threads)
target_link_options(flatline_standalone PRIVATE -static -s LINKER:--wrap=dlopen,--wrap=dlerror)
set_target_properties(flatline_standalone PROPERTIES OUTPUT_NAME flatline UNITY_BUILD OFF
                                                     RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/standalone)
if(NOT FLATLINE_TESTS)
  set_target_properties(flatline_standalone PROPERTIES EXCLUDE_FROM_ALL ON)
endif()
