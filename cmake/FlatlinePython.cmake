# What `pip install .` installs (pyproject.toml): the module, and the program among the environment's commands.
install(FILES ${PROJECT_SOURCE_DIR}/notebooks/flatline.py DESTINATION . COMPONENT python)
install(TARGETS flatline RUNTIME DESTINATION ${SKBUILD_SCRIPTS_DIR} COMPONENT python)

# A wheel may go to a machine without these libraries, so an archive beside the shared library takes its place.
foreach(library IN ITEMS Boost::program_options yaml::yaml utf8proc::utf8proc)
  get_target_property(shared ${library} LOCATION_RELEASE)
  string(REGEX REPLACE "\\.(so[.0-9]*|dylib)$" .a archive ${shared})
  if(EXISTS ${archive})
    set_target_properties(${library} PROPERTIES IMPORTED_LOCATION ${archive} IMPORTED_LOCATION_RELEASE ${archive})
  endif()
endforeach()
# The other libraries are loaded from where the build found them, such as a conda environment.
set_target_properties(flatline PROPERTIES INSTALL_RPATH_USE_LINK_PATH ON)
