cmake_minimum_required(VERSION 4.4)
set(CMAKE_OSX_DEPLOYMENT_TARGET 13.3 CACHE STRING "The first macOS with to_chars() for a double")
# The version stands only in CITATION.cff, because that file cannot take it from another.
file(STRINGS CITATION.cff flatline_version REGEX "^version: ")
string(REPLACE "version: " "" flatline_version "${flatline_version}")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS CITATION.cff)
# pip builds with the system's compiler. If that is too old, it takes the one that tools/prepare has fetched.
if(SKBUILD AND NOT CMAKE_CXX_COMPILER)
  find_program(newer_compiler NAMES g++-16 g++ PATHS ${CMAKE_CURRENT_LIST_DIR}/build/toolchain/commands
               ${CMAKE_CURRENT_LIST_DIR}/build/second-gcc NO_DEFAULT_PATH NO_CACHE)
  execute_process(COMMAND sh -c "\${CXX:-c++} -dumpversion" OUTPUT_VARIABLE own_version ERROR_QUIET)
  if(newer_compiler AND NOT own_version VERSION_GREATER_EQUAL 16)
    set(CMAKE_CXX_COMPILER ${newer_compiler})
  endif()
endif()
project(flatline VERSION ${flatline_version} LANGUAGES CXX
        DESCRIPTION "Which heartbeat settings to run, by simulation")

option(FLATLINE_TESTS "Build the tests" ${PROJECT_IS_TOP_LEVEL})
option(FLATLINE_BENCH "Build the benchmarks" ${PROJECT_IS_TOP_LEVEL})
option(FLATLINE_INSTALL "Create the install rules" ${PROJECT_IS_TOP_LEVEL})
option(FLATLINE_DEVELOPER "Treat warnings as errors" OFF)
option(FLATLINE_QUICK "Optimise cold code less, which compiles sooner" OFF)
option(FLATLINE_CORE_ONLY "Build only the simulator, its tests and the program flatline-core" OFF)
option(FLATLINE_FUZZ "Make the fuzz targets with libFuzzer (clang)" OFF)
set(FLATLINE_SANITIZE "" CACHE STRING "Sanitizers to build with, for example address,undefined")

if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
endif()

# Cross compilers lag behind, so the checks for other machines take the newest that there is.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16 AND NOT CMAKE_CROSSCOMPILING)
  message(FATAL_ERROR "${CMAKE_CXX_COMPILER} is GCC ${CMAKE_CXX_COMPILER_VERSION}; expected 16 or later. "
                      "In a checkout, ./tools/prepare fetches it: pip then takes it by itself, and cmake if "
                      "the folder that it prints is first on the PATH.")
endif()
# The installed headers ask only for C++20, because they compile inside users' programs.
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # There are no C++ modules, and the scan would read every source twice.
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

if(PROJECT_IS_TOP_LEVEL)
  find_program(CCACHE_PROGRAM ccache)
  if(CCACHE_PROGRAM AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
    # ccache needs the sloppiness for a precompiled header. In its depend mode it reads no source twice. With
    # the base folder, several checkouts share their objects.
    execute_process(COMMAND ${CCACHE_PROGRAM} --get-config sloppiness OUTPUT_VARIABLE users_sloppiness)
    string(REGEX MATCHALL "[a-z_]+" sloppiness "${users_sloppiness} pch_defines time_macros")
    list(JOIN sloppiness , sloppiness)
    set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_DEPEND=1 CCACHE_SLOPPINESS=${sloppiness} CCACHE_BASEDIR=${PROJECT_SOURCE_DIR}
                                    ${CCACHE_PROGRAM})
  endif()
endif()

# A checkout may hold the core alone.
if(NOT EXISTS ${PROJECT_SOURCE_DIR}/src/products)
  message(STATUS "There is no src/products, so only the core is built")
  set(FLATLINE_CORE_ONLY ON)
endif()

if(EMSCRIPTEN)
  include(cmake/FlatlineWeb.cmake)
else()
  include(cmake/FlatlineFind.cmake)
  find_package(Threads REQUIRED)
  flatline_find(utf8proc utf8proc.h)
  if(FLATLINE_TESTS OR NOT FLATLINE_CORE_ONLY)
    find_package(ZLIB REQUIRED)
    flatline_find(yaml yaml.h)
    flatline_find(rapidjson rapidjson/reader.h HEADER_ONLY)
  endif()
  find_package(Boost 1.74 CONFIG REQUIRED COMPONENTS program_options)
  find_package(Eigen3 REQUIRED NO_MODULE)  # 3.4 or later. Eigen 5 refuses a request for 3.4.
  find_package(nlohmann_json 3.11 REQUIRED)
endif()

configure_file(cmake/build_info.hpp.in generated/build_info.hpp)
include(cmake/FlatlineFlags.cmake)
include(cmake/FlatlineQuick.cmake)
include(cmake/FlatlineEmbed.cmake)
include(cmake/FlatlineModule.cmake)

# These few sources compile alone. They come before the modules, which join all others.
# As objects of their own, these keep the scenarios and utf8proc out of a program that links the installed library.
set_source_files_properties(src/core/base/open_input.cpp src/core/base/layout.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# Boost's numbers of 50 digits settle only the few quantiles that a double leaves in doubt.
set_source_files_properties(src/core/random/exact_quantile.cpp PROPERTIES
  COMPILE_OPTIONS "$<$<BOOL:${FLATLINE_QUICK}>:-O1>;$<$<CXX_COMPILER_ID:GNU>:-fno-schedule-insns>")
if(FLATLINE_QUICK)
  # These lie in cold modules, but write or read every number of a table, or every heartbeat of a recording.
  set_source_files_properties(src/core/results/csv_reader.cpp src/core/results/sha256_blocks.cpp src/core/results/table.cpp
    src/core/results/rows.cpp src/core/results/row_cells.cpp src/core/sweep/tables.cpp
    src/logs/trace/heartbeats/senders.cpp
    src/logs/trace/text/json_object.cpp
    src/logs/fit/correlation.cpp src/logs/fit/loss_chain.cpp src/logs/fit/loss_runs.cpp src/logs/fit/stalls_lateness.cpp
    PROPERTIES COMPILE_OPTIONS -O3 SKIP_PRECOMPILE_HEADERS ON)
endif()

# The modules by group, and beside each the modules that it may include (docs/development/ARCHITECTURE.md).
# tests/project/architecture checks the same table against every #include.
set(json nlohmann_json::nlohmann_json)
flatline_module(core/base       INSTALLED                            PRIVATE Boost::headers utf8proc::utf8proc)
flatline_module(core/random     INSTALLED USES base                  PRIVATE Boost::headers)
flatline_module(core/detect     INSTALLED USES base)
flatline_module(core/plugin     INSTALLED USES base detect           PRIVATE ${CMAKE_DL_LIBS})
flatline_module(core/engine     INSTALLED USES base)
flatline_module(core/world      INSTALLED USES base random)
flatline_module(core/protocol   INSTALLED USES base detect           PRIVATE Boost::headers)
flatline_module(core/qos        INSTALLED USES base                  PRIVATE Boost::headers)
flatline_module(core/oracle     USES base                            PRIVATE Boost::headers Eigen3::Eigen COLD -O1)
flatline_module(core/scenario   INSTALLED USES base random detect world protocol qos PRIVATE ${json} COLD -Og)
flatline_module(core/sim        INSTALLED USES base random detect engine world protocol qos scenario PRIVATE Boost::headers)
flatline_module(core/rare       USES base random detect world protocol qos scenario sim COLD -O2)
flatline_module(core/results    USES base qos                        PRIVATE ${json} COLD -Og)
flatline_module(core/sweep      USES base random detect engine world protocol qos scenario sim rare results
                                PRIVATE ${json} Threads::Threads COLD -Og)
flatline_module(core/init       USES base scenario                   COLD -Og)
flatline_module(core/loading    USES base detect world qos scenario sim rare results sweep init PRIVATE ${json} COLD -Og)
flatline_module(core/folders    USES base world scenario sim rare results sweep loading PRIVATE ${json} COLD -Og)
flatline_module(core/conclusion USES base random detect world qos scenario sim rare results sweep init loading folders
                                PRIVATE ${json} Threads::Threads COLD -Og)
flatline_module(core/report     USES base detect qos results loading conclusion PRIVATE ${json} COLD -Og)
flatline_module(core/story      USES base random detect world protocol qos scenario sim results sweep folders conclusion
                                     report PRIVATE ${json} Threads::Threads COLD -O1)

flatline_embed_shipped(flatline_base)
include(cmake/FlatlineCommit.cmake)
# A draw is one long chain of steps. g++ interleaves several chains only if it is told to.
target_compile_options(flatline_random PRIVATE "$<$<CXX_COMPILER_ID:GNU>:-fschedule-insns;-fsched-pressure>")
# Nobody reads errno or the flags of the processor. Without them sqrt and floor work in vector lanes, with the same bits.
target_compile_options(flatline_world PRIVATE -fno-math-errno -fno-trapping-math)
target_compile_options(flatline_detect PRIVATE -fno-math-errno)
if(FLATLINE_QUICK AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # These two leave their inner loops to sim. The passes take a sixth of their time to compile, and gain them nothing.
  foreach(target IN ITEMS flatline_rare flatline_story)
    target_compile_options(${target} PRIVATE -fno-inline-functions-called-once -fno-thread-jumps -fno-tree-dominator-opts
                                             -fno-tree-pta -fno-ivopts -fno-schedule-insns2)
  endforeach()
endif()

get_property(flatline_libraries GLOBAL PROPERTY FLATLINE_LIBRARIES)
add_library(flatline_library INTERFACE)
add_library(flatline::flatline ALIAS flatline_library)
set_target_properties(flatline_library PROPERTIES EXPORT_NAME flatline)
target_compile_features(flatline_library INTERFACE cxx_std_20)
target_link_libraries(flatline_library INTERFACE ${flatline_libraries} Threads::Threads)

if(NOT FLATLINE_CORE_ONLY)
  flatline_module(products/config        USES base                      PRIVATE yaml::yaml ${json} COLD -Og)
  flatline_module(products/systems       USES base detect scenario config COLD -Og)
  flatline_module(products/product_study USES base random detect world qos oracle scenario sim results sweep init loading
                                              folders report systems PRIVATE ${json} COLD -Og)

  flatline_module(logs/trace             USES base random               PRIVATE ZLIB::ZLIB yaml::yaml ${json}
                                         rapidjson::rapidjson COLD -O1)
  flatline_module(logs/fit               USES base random world qos trace PRIVATE Boost::headers Eigen3::Eigen COLD -O1)
  flatline_module(logs/live              USES base trace                COLD -Og)
  flatline_module(logs/scenario_readers  USES base loading trace COLD -Og)
  flatline_module(logs/recordings        USES base random detect qos scenario sim results sweep loading conclusion report
                                              systems product_study trace fit PRIVATE ${json} COLD -Og)
  flatline_module(logs/watch             USES base detect qos scenario sim conclusion report product_study trace live
                                              recordings PRIVATE ${json} COLD -Og)

  flatline_module(advice/tune            USES base random world qos oracle scenario sim rare results sweep loading
                                              conclusion report story systems product_study trace recordings
                                         PRIVATE ${json} COLD -Og)
  flatline_module(advice/check           USES base qos scenario results sweep loading conclusion report config systems
                                              product_study trace recordings tune PRIVATE ${json} COLD -Og)

  flatline_module(extras/explain         USES base detect qos oracle scenario results sweep loading report story systems
                                              product_study PRIVATE ${json} COLD -Og)
  flatline_module(extras/evidence        USES base qos scenario sim results sweep conclusion report product_study
                                         PRIVATE ${json} COLD -Og)
  flatline_module(extras/shards          USES base results sweep report product_study PRIVATE ${json} COLD -Og)
  flatline_module(extras/paper           USES base detect world protocol qos oracle scenario sim results sweep loading
                                              folders conclusion report product_study recordings PRIVATE ${json} COLD -Og)

  # These modules define what the core asks for (src/core/loading/add_ons.hpp). As objects they are linked in any order.
  add_library(flatline_add_ons INTERFACE)
  foreach(module IN ITEMS flatline_product_study flatline_scenario_readers)
    target_link_libraries(flatline_add_ons INTERFACE $<TARGET_OBJECTS:${module}> ${module})
  endforeach()
  get_property(flatline_modules GLOBAL PROPERTY FLATLINE_MODULES)
  add_library(flatline_all INTERFACE)
  target_link_libraries(flatline_all INTERFACE flatline_add_ons ${flatline_modules})
endif()
include(cmake/FlatlineCli.cmake)

if(EMSCRIPTEN)
  flatline_for_the_web()
elseif(PROJECT_IS_TOP_LEVEL AND LINUX AND NOT FLATLINE_CORE_ONLY AND NOT EXISTS ${YAML_INCLUDE_DIR}/../conda-meta)
  # conda has no static libraries, and those of the system would not fit its headers.
  include(cmake/FlatlineStandalone.cmake)
endif()
if(FLATLINE_INSTALL AND NOT FLATLINE_CORE_ONLY)
  include(cmake/FlatlineInstall.cmake)
endif()
if(FLATLINE_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
if(FLATLINE_BENCH AND NOT FLATLINE_CORE_ONLY)
  add_subdirectory(bench)
endif()
if(SKBUILD)
  include(cmake/FlatlinePython.cmake)
endif()
