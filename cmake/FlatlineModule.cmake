include(GNUInstallDirs)

# flatline_publish(NAME): makes the library flatline_NAME one that is installed, with the headers of include/flatline/NAME.
function(flatline_publish name)
  set(target flatline_${name})
  add_library(flatline::${name} ALIAS ${target})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name} VERIFY_INTERFACE_HEADER_SETS ON)
  target_compile_features(${target} PUBLIC cxx_std_20)
  target_include_directories(${target} PUBLIC $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
  file(GLOB headers CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/include/flatline/${name}/*.hpp
                                      ${PROJECT_SOURCE_DIR}/include/flatline/${name}/*.h)
  target_sources(${target} PUBLIC FILE_SET HEADERS BASE_DIRS ${PROJECT_SOURCE_DIR}/include FILES ${headers})
  set_property(GLOBAL APPEND PROPERTY FLATLINE_LIBRARIES ${target})
endfunction()

# flatline_module(GROUP/NAME [USES module...] [PRIVATE library...] [COLD LEVEL] [INSTALLED])
#
# The static library of the sources in and below src/GROUP/NAME. They are globbed, so that no file can be forgotten.
# flatline::NAME::embedded_files() gives the files of its folder embedded/.
#   PRIVATE   third parties, which stay inside src
#   COLD      its level of optimisation in a quick build
#   INSTALLED it is a part of the library that users link (flatline_publish)
function(flatline_module path)
  cmake_parse_arguments(ARG "INSTALLED" "COLD" "USES;PRIVATE" ${ARGN})
  cmake_path(GET path FILENAME name)
  set(folder ${PROJECT_SOURCE_DIR}/src/${path})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cpp)
  list(FILTER sources EXCLUDE REGEX "/without_add_ons\\.cpp$")
  set(target flatline_${name})
  add_library(${target} STATIC ${sources})
  # Our flags and header-only libraries are needed to build a module, but not to link it.
  foreach(library IN ITEMS flatline_build_flags ${ARG_PRIVATE})
    if(NOT library STREQUAL "${CMAKE_DL_LIBS}")
      set(library $<BUILD_INTERFACE:${library}>)
    endif()
    target_link_libraries(${target} PRIVATE ${library})
  endforeach()
  list(TRANSFORM ARG_USES PREPEND flatline_)
  target_link_libraries(${target} PUBLIC ${ARG_USES})
  if(ARG_COLD)
    flatline_cold_level(${target} ${ARG_COLD})
  endif()
  if(name IN_LIST FLATLINE_COVERAGE)  # tools/coverage sets this list of modules.
    target_compile_options(${target} PRIVATE --coverage -fprofile-update=atomic -fprofile-exclude-files=^/usr/ -Wno-error)
  endif()
  flatline_join(${target} ${sources})
  file(GLOB embedded CONFIGURE_DEPENDS RELATIVE ${folder}/embedded ${folder}/embedded/*)
  if(embedded)
    flatline_embed(${target} flatline::${name}::embedded_files ${folder}/embedded ${embedded})
  endif()
  set_property(GLOBAL APPEND PROPERTY FLATLINE_MODULES ${target})
  if(ARG_INSTALLED)
    flatline_publish(${name})
  endif()
endfunction()
