# Flags for our own sources only. They are linked privately behind BUILD_INTERFACE, so a project that
# uses an installed flatline never sees them.
add_library(flatline_build_flags INTERFACE)
# A header is included as "MODULE/NAME.hpp". tests/project/architecture checks who may include which module.
foreach(folder IN ITEMS include src/core src/products src/logs src/advice src/extras)
  target_include_directories(flatline_build_flags INTERFACE ${PROJECT_SOURCE_DIR}/${folder})
endforeach()
target_include_directories(flatline_build_flags INTERFACE ${PROJECT_BINARY_DIR}/generated)
# Contraction would let one compiler fuse a multiply and an add that another does not: results differ.
target_compile_options(flatline_build_flags INTERFACE -ffp-contract=off
  -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion -Wnon-virtual-dtor -Wold-style-cast
  -Woverloaded-virtual -Wcast-align)
if(CMAKE_SYSTEM_PROCESSOR MATCHES "^(aarch64|arm64)$")
  # As on x86-64: a char has a sign, and Eigen fuses no multiply and add. Its NEON code would do so despite the flag.
  target_compile_options(flatline_build_flags INTERFACE -fsigned-char -DEIGEN_DONT_VECTORIZE -Wno-psabi)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # __int128 holds exact sums of squared nanoseconds; -Wpedantic rejects it only in g++.
  target_compile_options(flatline_build_flags INTERFACE -Wno-pedantic)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_UNITY_BUILD)
  # g++ collects its own garbage less often. That takes a quarter more memory, and makes the same code sooner.
  target_compile_options(flatline_build_flags INTERFACE --param=ggc-min-heapsize=1048576)
elseif(CMAKE_UNITY_BUILD)
  # clang would hold the local names of one source against the private names of another.
  target_compile_options(flatline_build_flags INTERFACE -Wno-shadow)
endif()
find_program(FLATLINE_GCC g++)
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND LINUX AND PROJECT_IS_TOP_LEVEL AND FLATLINE_GCC)
  # clang would take the system's libstdc++, which may be older than that of g++.
  execute_process(COMMAND ${FLATLINE_GCC} -print-libgcc-file-name OUTPUT_VARIABLE archive)
  execute_process(COMMAND ${FLATLINE_GCC} -print-file-name=libstdc++.so OUTPUT_VARIABLE shared OUTPUT_STRIP_TRAILING_WHITESPACE)
  cmake_path(GET archive PARENT_PATH gcc_folder)
  file(REAL_PATH ${shared} shared)
  cmake_path(GET shared PARENT_PATH library_folder)
  add_compile_options(--gcc-install-dir=${gcc_folder})
  add_link_options(--gcc-install-dir=${gcc_folder} -L${library_folder} LINKER:-rpath,${library_folder})
endif()
if(FLATLINE_DEVELOPER)
  target_compile_options(flatline_build_flags INTERFACE -Werror)
endif()
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  string(REPLACE "-DNDEBUG" "" CMAKE_CXX_FLAGS_RELEASE "${CMAKE_CXX_FLAGS_RELEASE}")
endif()
if(FLATLINE_SANITIZE)
  add_compile_options(-fsanitize=${FLATLINE_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
  add_link_options(-fsanitize=${FLATLINE_SANITIZE})
endif()
