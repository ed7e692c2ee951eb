# What `pip install .` installs (pyproject.toml): the module, and the program among the environment's commands.
install(FILES ${PROJECT_SOURCE_DIR}/notebooks/flatline.py DESTINATION . COMPONENT python)
install(TARGETS flatline RUNTIME DESTINATION ${SKBUILD_SCRIPTS_DIR} COMPONENT python)

# A wheel may go to a machine without these libraries.
foreach(library IN ITEMS Boost::program_options yaml::yaml utf8proc::utf8proc)
  flatline_prefer_archive(${library} has_archive)
endforeach()
# The other libraries are loaded from where the build found them, such as a conda environment.
set_target_properties(flatline PROPERTIES INSTALL_RPATH_USE_LINK_PATH ON)
