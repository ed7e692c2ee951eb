# A project that uses an installed flatline; install_test.py builds it.
cmake_minimum_required(VERSION 3.25)
project(flatline_consumer LANGUAGES CXX)
find_package(flatline 1.0 REQUIRED)

add_executable(simulation simulation.cpp)
target_link_libraries(simulation PRIVATE flatline::flatline)
