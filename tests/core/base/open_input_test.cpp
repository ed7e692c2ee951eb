#include "base/open_input.hpp"

#include <algorithm>
#include <cerrno>
#include <string>

#include "support/catch.hpp"
#include "support/source_folder.hpp"

namespace flatline {

TEST_CASE("every built-in scenario and recording has the bytes of its source") {
  constexpr std::size_t kAll = 2 << 20;
  const auto paths = built_in_files();
  CHECK(std::is_sorted(paths.begin(), paths.end()));
  CHECK(std::count(paths.begin(), paths.end(), "built-in:scenarios/traces/busy-host.csv.gz") == 1);
  for (const std::string& path : paths) {
    const std::string name = path.substr(kBuiltIn.size());
    if (!name.starts_with("scenarios/")) continue;
    INFO(name);
    const std::string source = beginning_of_file(test::source_folder() + "/" + name, kAll);
    REQUIRE(!source.empty());
    CHECK((beginning_of_file(path, kAll) == source));
  }
}

TEST_CASE("a path that is not built in is missing like any file") {
  CHECK(is_plain_file("built-in:scenarios/traces/../monitoring.json"));
  for (const char* path : {"built-in:", "built-in:scenarios", "built-in:scenarios/none.json"}) {
    CHECK(!is_plain_file(path));
    const int file = open_input(path);
    const int error = errno;
    CHECK(file == -1);
    CHECK(error == ENOENT);
  }
}

TEST_CASE("each reader of a file in memory starts at its beginning") {
  const std::string path = "a pipe that was kept", bytes("a\0b", 3);
  keep_in_memory(path, bytes);
  CHECK(beginning_of_file(path, 1) == "a");
  CHECK(beginning_of_file(path, 9) == bytes);
  keep_in_memory(path, "");
  CHECK(is_plain_file(path));
  CHECK(beginning_of_file(path, 9).empty());
}

}  // namespace flatline
