#include "results/own_files.hpp"

#include <filesystem>
#include <string>

#include "results/store.hpp"
#include "support/catch.hpp"
#include "support/temporary_folder.hpp"

namespace flatline::results {
using flatline::test::TemporaryFolder;

TEST_CASE("OwnFiles: a refusal writes nothing, and differs from a failure of the disk") {
  const TemporaryFolder folder;
  const OwnFiles files(folder.path(), "test");
  REQUIRE(write_file(folder / "b", "mine").ok());
  const auto refused = files.replace({{"a", "1"}, {"b", "2"}});
  REQUIRE_FALSE(refused.ok());
  CHECK(refused.problems().front().message == refusal(folder / "b", Origin::foreign).message);
  CHECK_FALSE(std::filesystem::exists(folder / "a"));
  const auto failed = OwnFiles(folder / "missing", "test").replace({{"a", "1"}});
  REQUIRE_FALSE(failed.ok());
  CHECK(failed.problems().front().expected != refused.problems().front().expected);
}

TEST_CASE("OwnFiles: a write that stops leaves old and new files known") {
  const TemporaryFolder folder;
  const OwnFiles files(folder.path(), "test");
  REQUIRE(files.replace({{"a", "1"}, {"c", "1"}}).ok());
  std::filesystem::create_directory(folder / "b");
  REQUIRE_FALSE(files.replace({{"a", "2"}, {"b", "2"}, {"c", "2"}}).ok());
  CHECK(read_file(folder / "a").value() == "2");
  CHECK(read_file(folder / "c").value() == "1");
  CHECK(origin_of(folder / "a") == Origin::own);
  CHECK(origin_of(folder / "c") == Origin::own);
}

TEST_CASE("OwnFiles: a group deletes only its own files, whatever their names") {
  const TemporaryFolder folder;
  const OwnFiles files(folder.path(), "test");
  REQUIRE(write_file(folder / "same", "1").ok());
  REQUIRE(OwnFiles(folder.path(), "other").replace({{"other", "1"}}).ok());
  REQUIRE(files.replace({{"same", "1"}, {"a\n\\n b", "1"}, {"./in/a", "1"}}).ok());
  REQUIRE(files.replace({}).ok());
  CHECK(origin_of(folder / "same") == Origin::foreign);
  CHECK(origin_of(folder / "other") == Origin::own);
  CHECK_FALSE(std::filesystem::exists(folder / "a\n\\n b"));
  CHECK_FALSE(std::filesystem::exists(folder / "in"));
}

TEST_CASE("a sealed file is not flatline's after a change of any byte") {
  const TemporaryFolder folder;
  const std::string text = sealed("first\nsecond\n", Comments::html);
  REQUIRE(write_own_file(folder / "a", text).ok());
  CHECK(origin_of(folder / "a") == Origin::own);
  for (std::size_t at = 0; at < text.size(); ++at) {
    for (const std::string& changed :
         {text.substr(0, at + 1) + "x", std::string(text).replace(at, 1, "~")}) {
      REQUIRE(write_file(folder / "a", changed).ok());
      CHECK_FALSE(check_replaceable(folder / "a").ok());
    }
  }
}

}  // namespace flatline::results
