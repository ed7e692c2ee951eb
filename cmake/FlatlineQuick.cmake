# flatline_compile_quickly(TARGET): for code that takes longer to compile than to run.
# In the build of tools/demo and tools/test, such targets share one precompiled header of the libraries that most of
# them read. Every other build still shows an #include that is missing.
if(PROJECT_IS_TOP_LEVEL AND flatline_is_unity_release)
  set(empty_source ${PROJECT_BINARY_DIR}/generated/precompiled.cpp)
  file(CONFIGURE OUTPUT ${empty_source} CONTENT "")
  add_library(flatline_precompiled OBJECT ${empty_source})
  target_link_libraries(flatline_precompiled PRIVATE flatline_build_flags nlohmann_json::nlohmann_json)
  target_compile_options(flatline_precompiled PRIVATE ${flatline_quick_to_compile})
  target_precompile_headers(flatline_precompiled PRIVATE
    <algorithm> <chrono> <cmath> <filesystem> <fstream> <functional> <map> <memory> <numeric> <optional> <set> <span>
    <sstream> <string> <variant> <vector> <nlohmann/json.hpp>)
endif()

function(flatline_compile_quickly target)
  target_compile_options(${target} PRIVATE ${flatline_quick_to_compile})
  if(TARGET flatline_precompiled)
    target_precompile_headers(${target} REUSE_FROM flatline_precompiled)
  endif()
endfunction()
