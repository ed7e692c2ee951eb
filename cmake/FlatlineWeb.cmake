# What the build with emscripten has in place of the machine's libraries. tools/playground fetches the sources.
set(FLATLINE_WEB_SOURCES "" CACHE PATH "Holds the sources of zlib/, yaml/, utf8proc/ and program_options/")

# The compiler must see no other header of this machine, so it gets a folder of links.
set(linked_headers ${PROJECT_BINARY_DIR}/headers)
file(MAKE_DIRECTORY ${linked_headers})
file(CREATE_LINK /usr/include/boost ${linked_headers}/boost SYMBOLIC)
file(CREATE_LINK /usr/include/nlohmann ${linked_headers}/nlohmann SYMBOLIC)
file(CREATE_LINK /usr/include/rapidjson ${linked_headers}/rapidjson SYMBOLIC)
file(CREATE_LINK /usr/include/eigen3/Eigen ${linked_headers}/Eigen SYMBOLIC)
foreach(library IN ITEMS Boost::headers Eigen3::Eigen nlohmann_json::nlohmann_json rapidjson::rapidjson)
  add_library(${library} INTERFACE IMPORTED)
  target_include_directories(${library} INTERFACE ${linked_headers})
endforeach()
# Boost 1.74 does not know that libc++ has dropped std::unary_function.
target_compile_definitions(Boost::headers INTERFACE BOOST_NO_CXX98_FUNCTION_BASE)
add_library(Threads::Threads INTERFACE IMPORTED)

# Boost.Math adds its series in the same order as on x86-64 only with SSE2, which Eigen would take for an x86.
add_compile_options(-fwasm-exceptions -msimd128 -msse2)
target_compile_definitions(Eigen3::Eigen INTERFACE EIGEN_DONT_VECTORIZE)
add_link_options(-fwasm-exceptions)

enable_language(C)
file(GLOB zlib_sources ${FLATLINE_WEB_SOURCES}/zlib/*.c)
file(GLOB options_sources ${FLATLINE_WEB_SOURCES}/program_options/src/*.cpp)
list(FILTER options_sources EXCLUDE REGEX winmain)
add_library(web_zlib STATIC ${zlib_sources})
add_library(web_options STATIC ${options_sources})
file(GLOB yaml_sources ${FLATLINE_WEB_SOURCES}/yaml/src/*.c)
add_library(web_yaml STATIC ${yaml_sources})
add_library(web_utf8proc STATIC ${FLATLINE_WEB_SOURCES}/utf8proc/utf8proc.c)
target_include_directories(web_utf8proc SYSTEM PUBLIC ${FLATLINE_WEB_SOURCES}/utf8proc)
set_target_properties(web_zlib web_options web_yaml web_utf8proc
                      PROPERTIES UNITY_BUILD OFF COMPILE_OPTIONS "-fwasm-exceptions;-Oz;-w")
target_compile_definitions(web_zlib PUBLIC HAVE_UNISTD_H)  # It sets the size of offsets, for callers too.
target_include_directories(web_zlib SYSTEM PUBLIC ${FLATLINE_WEB_SOURCES}/zlib)
target_link_libraries(web_options PUBLIC Boost::headers)
# libyaml's own build writes its version into config.h. Nothing here asks for it.
target_compile_definitions(web_yaml PRIVATE YAML_VERSION_MAJOR=0 YAML_VERSION_MINOR=0 YAML_VERSION_PATCH=0
                                            YAML_VERSION_STRING="")
target_include_directories(web_yaml SYSTEM PUBLIC ${FLATLINE_WEB_SOURCES}/yaml/include)
add_library(yaml::yaml ALIAS web_yaml)
add_library(utf8proc::utf8proc ALIAS web_utf8proc)
add_library(ZLIB::ZLIB ALIAS web_zlib)
add_library(Boost::program_options ALIAS web_options)

# flatline_for_the_web(): makes the program one that a page loads, once all targets are there.
function(flatline_for_the_web)
  # The download should be small, so only the modules in which a question spends its time are made fast.
  set(fast_modules base random detect engine world protocol qos sim rare)
  # These modules mostly read settings, or put figures into words.
  set(small_modules scenario config systems results sweep init loading folders conclusion report product_study
                    recordings tune explain shards check core_commands)
  list(TRANSFORM flatline_modules REPLACE "^flatline_" "" OUTPUT_VARIABLE modules)
  foreach(module IN LISTS modules ITEMS core_commands)
    if(module IN_LIST fast_modules)
      target_compile_options(flatline_${module} PRIVATE -O3)
    elseif(module IN_LIST small_modules)
      target_compile_options(flatline_${module} PRIVATE -Oz)
    else()
      target_compile_options(flatline_${module} PRIVATE -Os)
    endif()
  endforeach()
  target_compile_options(flatline PRIVATE -Oz)
  # Sizes have 32 bits here, and each module is one file. The warnings about that would bury all others.
  target_compile_options(flatline_build_flags INTERFACE -Wno-shorten-64-to-32 -Wno-sign-conversion -Wno-sign-compare
                                                        -Wno-shadow)
  # A browser has no sockets and starts no programs.
  list(REMOVE_ITEM modules live watch evidence paper)
  list(TRANSFORM modules PREPEND flatline_)
  set_property(TARGET flatline_all PROPERTY INTERFACE_LINK_LIBRARIES flatline_add_ons ${modules})
  target_link_options(flatline PRIVATE -Os -sMODULARIZE=1 -sEXPORT_NAME=newFlatline -sINVOKE_RUN=0
    -sENVIRONMENT=web,worker -sDYNAMIC_EXECUTION=0 -sFORCE_FILESYSTEM=1 -sEXPORTED_RUNTIME_METHODS=ENV,FS,callMain
    -sALLOW_MEMORY_GROWTH=1 -sMAXIMUM_MEMORY=2GB -sSTACK_SIZE=8MB -sINITIAL_MEMORY=32MB)
endfunction()
