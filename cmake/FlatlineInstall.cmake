include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

set(flatline_package_dir ${CMAKE_INSTALL_LIBDIR}/cmake/flatline)
install(TARGETS flatline_library ${flatline_libraries} EXPORT flatlineTargets FILE_SET HEADERS
        ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR})
install(EXPORT flatlineTargets NAMESPACE flatline:: DESTINATION ${flatline_package_dir})
configure_package_config_file(${PROJECT_SOURCE_DIR}/cmake/flatlineConfig.cmake.in
                              ${PROJECT_BINARY_DIR}/flatlineConfig.cmake INSTALL_DESTINATION ${flatline_package_dir})
# A program that follows the manual of an earlier release still builds, so a request for that release is served.
write_basic_package_version_file(${PROJECT_BINARY_DIR}/flatlineConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
install(FILES ${PROJECT_BINARY_DIR}/flatlineConfig.cmake ${PROJECT_BINARY_DIR}/flatlineConfigVersion.cmake
        DESTINATION ${flatline_package_dir})
include(cmake/FlatlineProgram.cmake)
