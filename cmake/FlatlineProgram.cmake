# What users of the program get, and nothing for those who link its libraries: the program, its scenarios, its manual,
# the notebooks, and the one header that a plug-in needs.
# `cmake --install` takes both, the Debian package (`cpack` in the build folder) only this.
set(manual ${PROJECT_BINARY_DIR}/manual)
file(MAKE_DIRECTORY ${manual}/docs/reference)
# The program writes them itself, so that nothing is missing. The pages on scenarios, commands and detectors are in docs.
set(pages "")
foreach(topic IN ITEMS protocols measures)
  string(TOUPPER ${topic} name)
  list(APPEND pages COMMAND flatline explain ${topic} --format markdown > ${manual}/docs/reference/${name}.md)
endforeach()
add_custom_command(
  OUTPUT ${manual}/flatline.1.gz ${manual}/flatline.bash ${manual}/_flatline ${manual}/flatline.fish
  COMMAND flatline help --format man | gzip -9n > ${manual}/flatline.1.gz
  COMMAND flatline completion bash > ${manual}/flatline.bash
  COMMAND flatline completion zsh > ${manual}/_flatline
  COMMAND flatline completion fish > ${manual}/flatline.fish
  ${pages}
  DEPENDS flatline COMMENT "Writing the manual page, the reference pages and the completions" VERBATIM)
add_custom_target(flatline_manual ALL DEPENDS ${manual}/flatline.1.gz)

set(share ${CMAKE_INSTALL_DATADIR})
install(TARGETS flatline RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT program)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/scenarios DESTINATION ${share}/flatline COMPONENT program)
install(FILES ${manual}/flatline.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT program)
install(FILES ${manual}/flatline.bash DESTINATION ${share}/bash-completion/completions RENAME flatline
        COMPONENT program)
# Debian's zsh looks in the second for what packages bring.
foreach(folder site-functions vendor-completions)
  install(FILES ${manual}/_flatline DESTINATION ${share}/zsh/${folder} COMPONENT program)
endforeach()
install(FILES ${manual}/flatline.fish DESTINATION ${share}/fish/vendor_completions.d COMPONENT program)
install(FILES ${PROJECT_SOURCE_DIR}/README.md ${PROJECT_SOURCE_DIR}/CITATION.cff ${PROJECT_SOURCE_DIR}/cmake/debian/copyright
        DESTINATION ${share}/doc/flatline COMPONENT program)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs DESTINATION ${share}/doc/flatline COMPONENT program)
install(FILES ${manual}/docs/reference/PROTOCOLS.md ${manual}/docs/reference/MEASURES.md
        DESTINATION ${share}/doc/flatline/docs/reference COMPONENT program)
# The page of a product takes simulations, so only an installation pays for it.
string(CONFIGURE [[
  get_filename_component(pages "@share@/doc/flatline/docs/reference" ABSOLUTE BASE_DIR "${CMAKE_INSTALL_PREFIX}/")
  file(INSTALL DESTINATION "${pages}/systems" TYPE DIRECTORY FILES "")
  file(GLOB products "@PROJECT_SOURCE_DIR@/scenarios/systems/*.json")
  foreach(product IN LISTS products)
    get_filename_component(name "${product}" NAME_WLE)
    set(page "${pages}/systems/${name}.md")
    message(STATUS "Writing: $ENV{DESTDIR}${page}")
    execute_process(COMMAND @CMAKE_CROSSCOMPILING_EMULATOR@ "$<TARGET_FILE:flatline>" explain system ${name} --format markdown
                    WORKING_DIRECTORY "@manual@" OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
    file(WRITE "$ENV{DESTDIR}${page}" "${text}")
    file(CHMOD "$ENV{DESTDIR}${page}" PERMISSIONS OWNER_READ OWNER_WRITE GROUP_READ WORLD_READ)
    list(APPEND CMAKE_INSTALL_MANIFEST_FILES "${page}")
  endforeach()
]] write_pages @ONLY)
install(CODE "${write_pages}" COMPONENT program)
# Users' scenarios may name this copy as their "$schema".
install(FILES ${PROJECT_SOURCE_DIR}/docs/scenario.schema.json DESTINATION ${share}/doc/flatline/docs/reference COMPONENT program)
# The notebooks name "../scenarios", so they lie beside that folder.
install(DIRECTORY ${PROJECT_SOURCE_DIR}/notebooks DESTINATION ${share}/flatline COMPONENT program
        FILES_MATCHING PATTERN *.ipynb PATTERN *.py PATTERN __pycache__ EXCLUDE PATTERN .ipynb_checkpoints EXCLUDE)
install(FILES ${PROJECT_SOURCE_DIR}/include/flatline/detect/plugin.h
        DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/flatline/detect COMPONENT program)

set(CPACK_GENERATOR DEB)
set(CPACK_COMPONENTS_ALL program)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_STRIP_FILES ON)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_PACKAGE_CONTACT "The flatline developers")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "${PROJECT_DESCRIPTION}")
set(CPACK_DEBIAN_PROGRAM_PACKAGE_NAME flatline)
set(CPACK_COMPONENT_PROGRAM_DESCRIPTION
"It simulates a cluster, runs failure detectors against it, and names the setting
that meets your targets: how soon a crash is noticed, and how often a healthy node
is taken for dead. It knows Kubernetes, Cassandra, etcd and others by name.")
set(CPACK_DEBIAN_PACKAGE_SECTION admin)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
if(FLATLINE_QUICK)
  set(CPACK_PROJECT_CONFIG_FILE ${PROJECT_BINARY_DIR}/FlatlinePackage.cmake)
  configure_file(${PROJECT_SOURCE_DIR}/cmake/FlatlinePackage.cmake.in ${CPACK_PROJECT_CONFIG_FILE} @ONLY)
endif()
include(CPack)
