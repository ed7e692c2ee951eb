// A folder that two plans want, or that is deleted and begun anew while somebody is at work in it.

#include <array>
#include <filesystem>
#include <thread>
#include <utility>

#include "core/results/folders.hpp"
#include "support/temporary_folder.hpp"

using namespace flatline;
using namespace flatline::results;
using namespace flatline::test;
namespace fs = std::filesystem;

namespace {

ResultsFolder shard_for(const std::string& path, const std::string& plan, const Shard& shard) {
  ResultsFolder folder = opened(path, plan);
  const auto taken = folder.join(shard);
  REQUIRE(taken.ok());
  REQUIRE(taken.value() == ResultsFolder::Taken::ours);
  return folder;
}

FinishedFiles files_with(const std::string& cells) {
  FinishedFiles files{{}, "time_s\n", "{}\n"};
  files.tables = [cells, done = false]() mutable -> Result<std::optional<TablePiece>> {
    if (std::exchange(done, true)) return std::optional<TablePiece>();
    return std::optional(TablePiece{cells, "detection\n", "mistakes\n"});
  };
  return files;
}

}  // namespace

TEST_CASE("ResultsFolder: of two plans that come at the same moment one gets the folder") {
  for (int round = 0; round < 50; ++round) {
    const TemporaryFolder temporary;
    std::array<bool, 2> is_in{};
    const auto come = [&](std::size_t i) {
      const auto folder = ResultsFolder::open(temporary / "r", i == 0 ? kPlan : kOtherPlan);
      is_in[i] = folder.ok() && folder.value().join({i + 1, 2}).ok();
    };
    std::thread other(come, 1);
    come(0);
    other.join();
    CHECK(is_in[0] != is_in[1]);
  }
}

TEST_CASE("ResultsFolder: what another plan has left is never taken for one's own") {
  const TemporaryFolder temporary;
  const std::string path = temporary / "r";
  {
    const ResultsFolder alone = taken(path, kOtherPlan);
    REQUIRE(alone.write_part(0, "theirs").ok());
    const ResultsFolder shard = shard_for(path, kOtherPlan, {1, 2});
    REQUIRE(shard.write_part(1, "theirs").ok());
  }
  // As `rm -r folder/*` leaves it: with the files whose names begin with a dot.
  for (const auto& entry : fs::directory_iterator(path))
    if (entry.path().filename().string().front() != '.') fs::remove(entry);
  REQUIRE_FALSE(fs::is_empty(path));
  CHECK_FALSE(shard_for(path, kPlan, {1, 2}).has_part(1));
  const ResultsFolder folder = taken(path, kPlan);
  CHECK_FALSE(folder.has_part(0));
  CHECK_FALSE(folder.has_part(1));
}

TEST_CASE("ResultsFolder: who works on in a deleted folder spoils nothing in the new one") {
  const TemporaryFolder temporary;
  const std::string path = temporary / "r";
  const ResultsFolder late_shard = shard_for(path, kOtherPlan, {1, 2});
  REQUIRE(late_shard.write_part(0, "theirs").ok());
  const ResultsFolder late = taken(path, kOtherPlan);
  REQUIRE(late.write_part(1, "theirs").ok());
  fs::remove_all(path);
  CHECK_FALSE(late_shard.deliver({0}).ok());
  CHECK_FALSE(late.finish(files_with("theirs\n"), {}).ok());
  const ResultsFolder shard = shard_for(path, kPlan, {1, 2});
  REQUIRE(shard.write_part(0, "ours").ok());
  REQUIRE(shard.deliver({0}).ok());
  CHECK_FALSE(late_shard.deliver({0}).ok());
  CHECK_FALSE(late.finish(files_with("theirs\n"), {}).ok());
  const ResultsFolder folder = taken(path, kPlan);
  CHECK(folder.read_part(0).value() == "ours");
  REQUIRE(folder.finish(files_with("ours\n"), {}).ok());
  CHECK_FALSE(late.finish(files_with("theirs\n"), {}).ok());
  CHECK(read_file(path + "/cells.csv").value() == "ours\n");
}

TEST_CASE("ResultsFolder: a shard that somebody else has done meanwhile leaves nothing behind") {
  const TemporaryFolder temporary;
  const std::string path = temporary / "r";
  const ResultsFolder twin = shard_for(path, kPlan, {1, 1});
  REQUIRE(twin.write_part(0, "part").ok());
  const ResultsFolder quicker = taken(path, kPlan);
  REQUIRE(quicker.finish(files_with("ours\n"), {}).ok());
  CHECK(twin.deliver({0}).ok());
  CHECK(names_below(path) == kFinishedNames);
}

TEST_CASE("ResultsFolder: a table that was changed makes a result incomplete") {
  for (const std::string_view table : kTables) {
    const TemporaryFolder temporary;
    const ResultsFolder folder = opened(temporary / "r", kPlan);
    REQUIRE(folder.finish(files_with("ours\n"), {}).ok());
    REQUIRE(folder.complete());
    REQUIRE(write_file(temporary / "r/" + std::string(table), "other\n").ok());
    CHECK_FALSE(folder.complete());
  }
}

TEST_CASE("ResultsFolder: a file of the user's that looks like a shard's stays") {
  const TemporaryFolder temporary;
  const ResultsFolder folder = taken(temporary / "r", kPlan);
  const std::string log = temporary / "r/shard-1-of-2.log";
  REQUIRE(write_file(log, "mine").ok());
  REQUIRE(folder.finish(files_with("ours\n"), {}).ok());
  CHECK(read_file(log).value() == "mine");
}
