# Plain programs that print tables; each says what it compares. None of them is a test.
add_executable(bench_h1 h1.cpp baseline.cpp troubles.cpp cells.cpp grid_baseline.cpp grid_sweep.cpp process.cpp
               sweeps.cpp)
target_link_libraries(bench_h1 PRIVATE flatline_sim flatline_build_flags)
target_compile_definitions(bench_h1 PRIVATE FLATLINE_PROGRAM="$<TARGET_FILE:flatline>"
                                            FLATLINE_GRID="${CMAKE_CURRENT_SOURCE_DIR}/grid.json")
add_dependencies(bench_h1 flatline)
add_executable(bench_pings pings.cpp baseline.cpp grid_sweep.cpp process.cpp)
target_link_libraries(bench_pings PRIVATE flatline_build_flags)
target_compile_definitions(bench_pings PRIVATE FLATLINE_PROGRAM="$<TARGET_FILE:flatline>"
                                               FLATLINE_PINGS="${CMAKE_CURRENT_SOURCE_DIR}/pings.json")
add_dependencies(bench_pings flatline)
add_executable(bench_hold hold.cpp)
target_include_directories(bench_hold PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(bench_hold PRIVATE flatline_engine flatline_random flatline_build_flags)
add_executable(bench_draws draws.cpp)
target_link_libraries(bench_draws PRIVATE flatline_protocol flatline_world flatline_random flatline_build_flags)
add_executable(bench_detectors detectors.cpp)
target_link_libraries(bench_detectors PRIVATE flatline_detect flatline_random flatline_build_flags)
add_executable(bench_models models.cpp troubles.cpp)
target_link_libraries(bench_models PRIVATE flatline_sim flatline_build_flags)
add_executable(bench_swim swim.cpp swim_baseline.cpp)
target_link_libraries(bench_swim PRIVATE flatline_sim flatline_build_flags)
