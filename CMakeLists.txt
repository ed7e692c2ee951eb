cmake_minimum_required(VERSION 3.25)
project(flatline VERSION 0.1.0 LANGUAGES CXX
        DESCRIPTION "Which heartbeat settings to run, by simulation")

option(FLATLINE_TESTS "Build the tests" ${PROJECT_IS_TOP_LEVEL})
option(FLATLINE_BENCH "Build the benchmarks" ${PROJECT_IS_TOP_LEVEL})
option(FLATLINE_INSTALL "Create the install rules" ${PROJECT_IS_TOP_LEVEL})
option(FLATLINE_DEVELOPER "Treat warnings as errors" OFF)
option(FLATLINE_ONE_UNIT "In a unity build, compile the upper rooms as one unit: quicker on few cores" OFF)
option(FLATLINE_FUZZ "Make the programs of tests/fuzz with libFuzzer (clang)" OFF)
set(FLATLINE_SANITIZE "" CACHE STRING "Sanitizers to build with, for example address,undefined")

if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
endif()

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

if(PROJECT_IS_TOP_LEVEL)
  find_program(CCACHE_PROGRAM ccache)
  if(CCACHE_PROGRAM AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    # ccache needs the sloppiness for a precompiled header. In its depend mode it reads no source twice.
    execute_process(COMMAND ${CCACHE_PROGRAM} --get-config sloppiness OUTPUT_VARIABLE users_sloppiness)
    string(REGEX MATCHALL "[a-z_]+" sloppiness "${users_sloppiness} pch_defines time_macros")
    list(JOIN sloppiness , sloppiness)
    set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_DEPEND=1 CCACHE_SLOPPINESS=${sloppiness} ${CCACHE_PROGRAM})
  endif()
endif()

if(EMSCRIPTEN)
  include(cmake/FlatlineWeb.cmake)
else()
  find_package(Threads REQUIRED)
  find_package(ZLIB REQUIRED)
  include(cmake/FlatlineYaml.cmake)
  find_package(Boost 1.74 REQUIRED COMPONENTS program_options)
  find_package(Eigen3 3.4 REQUIRED NO_MODULE)
  find_package(nlohmann_json 3.11 REQUIRED)
  find_package(fmt 9 REQUIRED)
endif()

include(cmake/FlatlineFlags.cmake)
include(cmake/FlatlineQuick.cmake)
include(cmake/FlatlineRoom.cmake)
# The program comes before the rooms, because Ninja would otherwise compile its large unit last, on one core.
include(cmake/FlatlineCli.cmake)

# The rooms, and beside each the rooms it may include (docs/development/ARCHITECTURE.md).
# tests/architecture checks the same table against every #include.
# Ninja compiles the rooms in this order. Small ones come late, so that no core waits long for the other.
flatline_room(base)
include(cmake/FlatlineBuiltIn.cmake)
flatline_room(random   USES base                                    PRIVATE Boost::headers)
flatline_room(detect   USES base)
flatline_room(plugin   USES base detect                             PRIVATE ${CMAKE_DL_LIBS})
flatline_room(engine   USES base)
flatline_room(world    USES base random)
# Nobody reads errno or the flags of the processor. Without them sqrt and floor work in vector lanes, with the same bits.
target_compile_options(flatline_world PRIVATE -fno-math-errno -fno-trapping-math)
target_compile_options(flatline_detect PRIVATE -fno-math-errno)
flatline_room(protocol USES base detect                             PRIVATE Boost::headers)
flatline_room(qos      USES base                                    PRIVATE Boost::headers)
flatline_room(scenario USES base random detect world protocol       PRIVATE nlohmann_json::nlohmann_json)
flatline_room(trace    USES base random                             PRIVATE ZLIB::ZLIB nlohmann_json::nlohmann_json)
include(cmake/FlatlineWords.cmake)
flatline_room(fit      USES base random world qos trace             PRIVATE Boost::headers Eigen3::Eigen)
flatline_room(sim      USES base random detect engine world protocol qos scenario
              PRIVATE Boost::headers)
flatline_room(rare     USES base random detect world protocol qos scenario sim)
flatline_room(config   USES base                                    PRIVATE yaml::yaml nlohmann_json::nlohmann_json)
flatline_room(oracle   USES base                                    PRIVATE Boost::headers Eigen3::Eigen)
flatline_room(live     USES base trace)
flatline_room(results  USES base                                    PRIVATE nlohmann_json::nlohmann_json)
flatline_room(systems  USES base detect scenario config             PRIVATE fmt::fmt-header-only)
include(cmake/FlatlineSystems.cmake)
flatline_room(sweep    USES base random detect engine world protocol qos scenario sim rare results
              PRIVATE nlohmann_json::nlohmann_json Threads::Threads)
flatline_room(report   USES base qos results                        PRIVATE nlohmann_json::nlohmann_json)
flatline_room(study    USES base random detect world qos oracle scenario systems trace sim results sweep report
              PRIVATE nlohmann_json::nlohmann_json fmt::fmt-header-only)
include(cmake/FlatlineCommit.cmake)
# What users ask, a room for each kind of question.
flatline_room(recordings USES base detect qos scenario systems trace fit sim results sweep report study
              PRIVATE nlohmann_json::nlohmann_json fmt::fmt-header-only)
flatline_room(tune     USES base random world qos oracle scenario systems trace sim rare results sweep report study recordings
              PRIVATE nlohmann_json::nlohmann_json fmt::fmt-header-only)
flatline_room(explain  USES base detect qos oracle scenario systems results sweep report study
              PRIVATE nlohmann_json::nlohmann_json fmt::fmt-header-only)
flatline_room(evidence USES base qos scenario sim results sweep report study PRIVATE nlohmann_json::nlohmann_json)
flatline_room(shards   USES base results sweep report study           PRIVATE nlohmann_json::nlohmann_json)
flatline_room(check    USES base qos scenario config systems trace sweep report study recordings tune
              PRIVATE nlohmann_json::nlohmann_json fmt::fmt-header-only)
flatline_room(watch    USES base detect qos scenario trace live sim report study recordings PRIVATE nlohmann_json::nlohmann_json)
flatline_room(paper    USES base world protocol qos oracle scenario sim results sweep report study recordings
              PRIVATE nlohmann_json::nlohmann_json)
set(question_rooms study recordings tune explain evidence shards check watch paper)
foreach(room IN LISTS question_rooms)
  target_include_directories(flatline_${room} PRIVATE ${PROJECT_BINARY_DIR}/generated)  # the version
endforeach()

# A draw is one long chain of steps. g++ interleaves several chains only if it is told to.
target_compile_options(flatline_random PRIVATE "$<$<CXX_COMPILER_ID:GNU>:-fschedule-insns;-fsched-pressure>")
# Rooms that read, write and explain take little of any run: optimising them further costs more time than it saves.
foreach(room IN ITEMS oracle trace fit)
  target_compile_options(flatline_${room} PRIVATE $<$<CONFIG:Release>:-O1>)
endforeach()
target_compile_options(flatline_rare PRIVATE $<$<CONFIG:Release>:-O2>)
set(upper_rooms results systems sweep report ${question_rooms})
foreach(room IN ITEMS scenario config live ${upper_rooms})
  flatline_compile_quickly(flatline_${room})
endforeach()
# But these files write or read every number of a table.
set_source_files_properties(src/results/csv_reader.cpp src/results/sha256_blocks.cpp src/results/table.cpp
  src/report/rows.cpp src/sweep/tables.cpp PROPERTIES COMPILE_OPTIONS $<$<CONFIG:Release>:-O3>
  SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)
if(TARGET flatline_one_unit)
  flatline_compile_as_one(${upper_rooms})
endif()
# Boost's numbers of 50 digits settle only the few quantiles that a double leaves in doubt.
set_source_files_properties(src/random/exact_quantile.cpp PROPERTIES
  COMPILE_OPTIONS "$<$<CONFIG:Release>:-O1>;$<$<CXX_COMPILER_ID:GNU>:-fno-schedule-insns>")

add_library(flatline_all INTERFACE)
add_library(flatline::flatline ALIAS flatline_all)
set_target_properties(flatline_all PROPERTIES EXPORT_NAME flatline)
target_compile_features(flatline_all INTERFACE cxx_std_20)
get_property(flatline_rooms GLOBAL PROPERTY FLATLINE_ROOMS)
foreach(room IN LISTS flatline_rooms)
  target_link_libraries(flatline_all INTERFACE flatline_${room})
endforeach()

if(EMSCRIPTEN)
  flatline_for_the_web()
elseif(PROJECT_IS_TOP_LEVEL)
  include(cmake/FlatlineStandalone.cmake)
endif()
if(FLATLINE_INSTALL)
  include(cmake/FlatlineInstall.cmake)
endif()
if(FLATLINE_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
if(FLATLINE_BENCH)
  add_subdirectory(bench)
endif()
