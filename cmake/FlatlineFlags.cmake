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
  # -Wrestrict misfires on std::string concatenation in g++ 12 (GCC bug 105651).
  target_compile_options(flatline_build_flags INTERFACE -Wno-pedantic -Wno-restrict)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_UNITY_BUILD)
  # g++ collects its own garbage less often. That takes a quarter more memory, and makes the same code sooner.
  target_compile_options(flatline_build_flags INTERFACE --param=ggc-min-heapsize=1048576)
elseif(CMAKE_UNITY_BUILD)
  # clang would hold the local names of one source against the private names of another.
  target_compile_options(flatline_build_flags INTERFACE -Wno-shadow)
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
