# The generator against TestU01 (L'Ecuyer and Simard, 2007). SmallCrush is an exhaustive test. Crush and BigCrush take hours
# and days, so they are run by hand: random_battery bigcrush.
# Debian: libtestu01-0-dev (non-free). Without it the test says that it was skipped.
find_path(TESTU01_INCLUDE_DIR testu01/bbattery.h)
find_library(TESTU01_LIBRARY testu01)
find_library(TESTU01_PROBDIST_LIBRARY NAMES testu01probdist probdist)
find_library(TESTU01_MYLIB_LIBRARY NAMES testu01mylib mylib)

if(TESTU01_INCLUDE_DIR AND TESTU01_LIBRARY AND TESTU01_PROBDIST_LIBRARY AND TESTU01_MYLIB_LIBRARY)
  add_executable(random_battery random_battery.cpp)
  target_include_directories(random_battery SYSTEM PRIVATE ${TESTU01_INCLUDE_DIR})
  target_link_libraries(random_battery PRIVATE flatline_random flatline_build_flags ${TESTU01_LIBRARY}
                        ${TESTU01_PROBDIST_LIBRARY} ${TESTU01_MYLIB_LIBRARY})
  add_dependencies(tests_random_battery random_battery)
  flatline_add_test(smallcrush exhaustive random_battery smallcrush)
else()
  flatline_add_test(smallcrush exhaustive sh -c "echo 'skipped: CMake did not find TestU01 (libtestu01-0-dev)' && exit 77")
endif()
