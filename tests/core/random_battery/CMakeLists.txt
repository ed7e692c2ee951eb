# The generator against TestU01 (L'Ecuyer and Simard, 2007). SmallCrush is a long test. Crush and BigCrush take hours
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
  add_test(NAME long.random.smallcrush COMMAND random_battery smallcrush)
else()
  add_test(NAME long.random.smallcrush
           COMMAND sh -c "echo 'skipped: TestU01 (libtestu01-0-dev) was not found by CMake'; exit 77")
endif()
set_tests_properties(long.random.smallcrush PROPERTIES LABELS long SKIP_RETURN_CODE 77 TIMEOUT 3600)
