include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

set(flatline_package_dir ${CMAKE_INSTALL_LIBDIR}/cmake/flatline)
foreach(library IN LISTS flatline_libraries)
  install(TARGETS flatline_${library} EXPORT flatlineTargets FILE_SET HEADERS
          ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})
endforeach()
install(TARGETS flatline_all EXPORT flatlineTargets)
install(EXPORT flatlineTargets NAMESPACE flatline:: DESTINATION ${flatline_package_dir})
configure_package_config_file(${PROJECT_SOURCE_DIR}/cmake/flatlineConfig.cmake.in
                              ${PROJECT_BINARY_DIR}/flatlineConfig.cmake INSTALL_DESTINATION ${flatline_package_dir})
# Every release keeps the interfaces of all earlier ones, so it also serves a request for 0.1.
write_basic_package_version_file(${PROJECT_BINARY_DIR}/flatlineConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
install(FILES ${PROJECT_BINARY_DIR}/flatlineConfig.cmake ${PROJECT_BINARY_DIR}/flatlineConfigVersion.cmake
              ${PROJECT_SOURCE_DIR}/cmake/FlatlineYaml.cmake
        DESTINATION ${flatline_package_dir})
include(cmake/FlatlineProgram.cmake)
