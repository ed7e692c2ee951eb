#include "results/store.hpp"

#include <unistd.h>

#include <filesystem>
#include <limits>
#include <random>
#include <set>

#include "core/results/folders.hpp"
#include "results/sha256.hpp"
#include "support/catch.hpp"
#include "support/temporary_folder.hpp"

using namespace flatline;
using namespace flatline::results;
using namespace flatline::test;
namespace fs = std::filesystem;

namespace {

std::string refusal(const std::string& path, const std::string& plan) {
  const Result<ResultsFolder> folder = ResultsFolder::open(path, plan);
  REQUIRE_FALSE(folder.ok());
  return text_of(folder.problems());
}

const std::string kCells = "cell\n0\n";
const std::string kTimeline = "time_s\n0\n";
const std::string kScenario = "{\"name\": \"x\"}\n";

// Both tables in two pieces.
FinishedFiles files() {
  FinishedFiles files{{}, kTimeline, kScenario};
  files.tables = [next = 0]() mutable -> Result<std::optional<TablePiece>> {
    ++next;
    if (next == 1) return std::optional(TablePiece{"cell\n", "detection\n1", "mistakes\n"});
    if (next == 2) return std::optional(TablePiece{"0\n", "\n"});
    return std::optional<TablePiece>();
  };
  return files;
}

const std::set<std::string> kWorkingNames{"plan.json", ".flatline-parts"};
Manifest sample_manifest() {
  Manifest m;
  m.name = "a \"quoted\" name";
  m.seed = std::numeric_limits<std::uint64_t>::max();
  m.replications = 4;
  m.engine = "event";
  m.version = "0.1.0";
  m.compiler = "g++ 12";
  m.build_type = "Release";
  m.rows = 1;
  m.worlds = 3;
  m.duration = "30d";
  m.command = "flatline run x.json";
  m.conditions = {"loss", "/zones/jitter_s"};
  m.scenario_sha256 = m.digest = m.detection_sha256 = m.mistakes_sha256 = m.plan_sha256 = kPlan;
  return m;
}

std::string manifest_problem(const std::string& text) {
  const Result<Manifest> m = manifest_from_json(text, "m.json");
  REQUIRE_FALSE(m.ok());
  return text_of(m.problems());
}

std::string with(const std::string& from, const std::string& to) {
  std::string text = to_json(sample_manifest());
  const auto at = text.find(from);
  REQUIRE(at != std::string::npos);
  return text.replace(at, from.size(), to);
}

}  // namespace

TEST_CASE("Manifest: what is written is read back, the largest seed too") {
  const Result<Manifest> back = manifest_from_json(to_json(sample_manifest()));
  INFO((back ? "" : text_of(back.problems())));
  REQUIRE(back.ok());
  CHECK(back.value() == sample_manifest());
  CHECK(to_json(sample_manifest()).find("\n  \"seed\": 18446744073709551615,\n") !=
        std::string::npos);
}

TEST_CASE("Manifest: reading is strict and names the key") {
  CHECK(manifest_problem(with("\"rows\": 1", "\"rows\": -1")) ==
        "m.json: /rows: the value is of the wrong kind; expected a whole number from 0 to 2^64 - "
        "1\n");
  for (const char* bad : {"\"rows\": 2.9", "\"rows\": \"1\"", "\"rows\": 18446744073709551616"}) {
    CHECK(manifest_problem(with("\"rows\": 1", bad)).find("/rows") != std::string::npos);
  }
  CHECK(manifest_problem(with("\"rows\": 1", "\"row\": 1")) ==
        "m.json: /rows: the key is missing; expected a whole number from 0 to 2^64 - 1; if an "
        "earlier flatline made this folder, run it again\n"
        "m.json: /row: unknown key \"row\"; did you mean \"rows\"?\n");
  CHECK(manifest_problem(with("\"rows\": 1", "\"rows\": 1, \"rows\": 1")) ==
        "m.json: /rows: the key is there twice\n");
  CHECK(manifest_problem(with("\"complete\": false", "\"complete\": 0")) ==
        "m.json: /complete: the value is of the wrong kind; expected true or false\n");
  CHECK(manifest_problem(with(kPlan, "ABC")) ==
        "m.json: /scenario_sha256: the value is of the wrong kind; expected 64 lower-case hex "
        "digits\n");
  CHECK(manifest_problem("{").find("m.json: not valid JSON") == 0);
  CHECK(manifest_problem("[]").find("m.json: not a JSON object") == 0);
}

TEST_CASE("Manifest: one that names no edition is of the first") {
  const Result<Manifest> old =
      manifest_from_json(with(",\n  \"edition\": " + std::to_string(kEdition), ""));
  REQUIRE(old.ok());
  CHECK(old.value().edition == 1);
}

TEST_CASE("ResultsFolder: what was begun is handed over to another plan, and kept inside") {
  const TemporaryFolder temporary;
  const std::string path = temporary / "r";
  const ResultsFolder old = taken(path);
  REQUIRE(old.write_part(3, "old").ok());
  REQUIRE(old.keep_scenario(kScenario).ok());
  REQUIRE(old.hand_over("earlier-1", kOtherPlan).ok());
  const ResultsFolder next = taken(path, kOtherPlan);
  CHECK_FALSE(next.has_part(3));
  CHECK(read_file(path + "/scenario.json").value() == kScenario);
  CHECK(taken(path + "/earlier-1").read_part(3).value() == "old");
}

TEST_CASE("ResultsFolder: opening creates nothing") {
  const TemporaryFolder temporary;
  CHECK_FALSE(opened(temporary / "a/b").complete());
  CHECK(names_below(temporary.path()).empty());
}

TEST_CASE("ResultsFolder: a run stopped after some parts leaves the plan and them, and resumes") {
  const TemporaryFolder temporary;
  const std::string path = temporary / "a/b";
  REQUIRE(taken(path).write_part(7, "first\nbytes").ok());
  REQUIRE(taken(path).write_part(0, "").ok());
  CHECK(names_below(path) == kWorkingNames);
  const ResultsFolder resumed = taken(path);
  CHECK_FALSE(resumed.complete());
  CHECK(resumed.has_part(0));
  CHECK_FALSE(resumed.has_part(2));
  CHECK(resumed.read_part(7).value() == "first\nbytes");
  CHECK(resumed.read_part(0).value().empty());
  REQUIRE_FALSE(resumed.read_part(2).ok());
}

TEST_CASE(
    "ResultsFolder: a part damaged in any byte, or cut, is absent, and can be written again") {
  const TemporaryFolder temporary;
  const std::string file = temporary / "r/.flatline-parts";
  REQUIRE(taken(temporary / "r").write_part(3, "content").ok());
  const std::string good = read_file(file).value();
  const std::size_t begin = good.find("\npart ") + 1;
  REQUIRE(begin < good.size());
  for (std::size_t i = begin; i < good.size(); ++i) {
    std::string bad = good;
    bad[i] = static_cast<char>(bad[i] ^ 1);
    for (const std::string& bytes : {bad, good.substr(0, i)}) {
      REQUIRE(write_file(file, bytes).ok());
      const ResultsFolder folder = taken(temporary / "r");
      REQUIRE_FALSE(folder.has_part(3));
      REQUIRE(folder.write_part(3, "content").ok());
      REQUIRE(folder.write_part(4, "more").ok());
    }
    const ResultsFolder again = taken(temporary / "r");
    REQUIRE(again.read_part(3).value() == "content");
    REQUIRE(again.read_part(4).value() == "more");
  }
}

TEST_CASE("ResultsFolder: large parts stay whole when they are read, also for the next run") {
  const TemporaryFolder temporary;
  std::mt19937_64 random(47);
  std::vector<std::string> parts(3, std::string((std::size_t{1} << 20) + 7, '\0'));
  const auto check_all = [&](const ResultsFolder& folder) {
    for (std::size_t i = 0; i < 2 * parts.size(); ++i)
      CHECK((folder.read_part(i % parts.size()).value() == parts[i % parts.size()]));
  };
  {
    const ResultsFolder folder = taken(temporary / "r");
    for (std::size_t i = 0; i < parts.size(); ++i) {
      for (char& byte : parts[i]) byte = static_cast<char>(random());
      REQUIRE(folder.write_part(i, parts[i]).ok());
    }
    check_all(folder);
  }
  check_all(taken(temporary / "r"));
}

TEST_CASE("ResultsFolder: a damaged part costs none of those behind it") {
  const TemporaryFolder temporary;
  const std::string file = temporary / "r/.flatline-parts";
  {
    const ResultsFolder folder = taken(temporary / "r");
    for (std::uint64_t i = 0; i < 3; ++i)
      REQUIRE(folder.write_part(i, "content " + std::to_string(i)).ok());
  }
  std::string bytes = read_file(file).value();
  bytes[bytes.find("content 1")] = 'C';
  REQUIRE(write_file(file, bytes).ok());
  const ResultsFolder folder = taken(temporary / "r");
  CHECK(folder.has_part(0));
  CHECK_FALSE(folder.has_part(1));
  CHECK(folder.has_part(2));
}

TEST_CASE("ResultsFolder: one process at a time works in a folder, and others are told which") {
  const TemporaryFolder temporary;
  const std::string path = temporary / "r";
  {
    const ResultsFolder first = taken(path);
    const ResultsFolder copy = first;
    CHECK(copy.take().ok());
    const auto second = opened(path).take();
    REQUIRE_FALSE(second.ok());
    const std::string text = text_of(second.problems());
    INFO(text);
    CHECK(text.find(path + ": process " + std::to_string(::getpid()) + " on ") == 0);
    CHECK(text.find(" is at work in this folder; expected another folder") != std::string::npos);
  }
  const ResultsFolder next = taken(path);
  const ResultsFolder late = opened(path);
  REQUIRE(next.finish(files(), sample_manifest()).ok());
  // Finished by another: nothing is taken, and nothing left behind.
  CHECK(late.take().value() == ResultsFolder::Taken::complete);
  CHECK(names_below(path) == kFinishedNames);
}

TEST_CASE("ResultsFolder: files that are kept stay when the run is finished") {
  const TemporaryFolder temporary;
  REQUIRE(write_file(temporary / "delays.txt", "1ms\n").ok());
  const ResultsFolder folder = taken(temporary / "r");
  REQUIRE(folder.keep_file("recorded/delays.txt", temporary / "delays.txt").ok());
  CHECK_FALSE(folder.keep_file("absent.txt", temporary / "absent.txt").ok());
  REQUIRE(folder.finish(files(), sample_manifest()).ok());
  CHECK(read_file(temporary / "r/recorded/delays.txt").value() == "1ms\n");
  CHECK_FALSE(fs::exists(temporary / "r/absent.txt"));
}

TEST_CASE("ResultsFolder: a finished run gets new texts, and its manifest follows") {
  const TemporaryFolder temporary;
  const ResultsFolder folder = opened(temporary / "r");
  REQUIRE(folder.finish(files(), sample_manifest()).ok());
  REQUIRE(folder.renew_texts("better", "{}\n").ok());
  CHECK(names_below(temporary / "r") == kFinishedNames);
  CHECK(folder.complete());
  const Manifest manifest = read_manifest(temporary / "r").value();
  CHECK(manifest.name == "better");
  CHECK(manifest.scenario_sha256 == sha256_hex("{}\n"));
  CHECK(read_file(temporary / "r/scenario.json").value() == "{}\n");
}

TEST_CASE(
    "ResultsFolder: finishing leaves the result files only, with a digest that sha256sum gives "
    "too") {
  const TemporaryFolder temporary;
  const ResultsFolder folder = taken(temporary / "r/");
  REQUIRE(folder.write_part(0, "content").ok());
  Manifest given = sample_manifest();
  given.plan_sha256.clear();
  const Result<Manifest> written = folder.finish(files(), given);
  REQUIRE(written.ok());
  CHECK(names_below(temporary / "r") == kFinishedNames);
  const Result<Manifest> manifest = read_manifest(temporary / "r");
  REQUIRE(manifest.ok());
  CHECK(manifest.value() == written.value());
  CHECK(manifest.value().complete);
  CHECK(manifest.value().plan_sha256 == kPlan);
  CHECK(manifest.value().digest ==
        "641c4f25631f1352ea2d81fd1ed15eb6eaa085913c71abeb25b0e63b9c1c2e52");
  CHECK(manifest.value().scenario_sha256 == sha256_hex(kScenario));
  CHECK(read_file(temporary / "r/cells.csv").value() == kCells);
  CHECK(read_file(temporary / "r/detection.csv").value() == "detection\n1\n");
  CHECK(read_file(temporary / "r/timeline.csv").value() == kTimeline);
  CHECK(opened(temporary / "r").complete());
}

TEST_CASE(
    "ResultsFolder: a finished run whose rows were changed, or whose file is gone, is not "
    "complete") {
  const TemporaryFolder temporary;
  const ResultsFolder folder = opened(temporary / "r");
  REQUIRE(folder.finish(files(), sample_manifest()).ok());
  REQUIRE(write_file(temporary / "r/cells.csv", "cell\n1\n").ok());
  CHECK_FALSE(opened(temporary / "r").complete());
  // The changed table stays until its owner removes it.
  CHECK_FALSE(folder.finish(files(), sample_manifest()).ok());
  CHECK(read_file(temporary / "r/cells.csv").value() == "cell\n1\n");
  fs::remove(temporary / "r/cells.csv");
  REQUIRE(folder.finish(files(), sample_manifest()).ok());
  CHECK(folder.complete());
  fs::remove(temporary / "r/detection.csv");
  CHECK_FALSE(folder.complete());
}

TEST_CASE("ResultsFolder: a run killed while finishing resumes") {
  const TemporaryFolder temporary;
  const std::string path = temporary / "r";
  REQUIRE(taken(path).write_part(0, "content").ok());
  REQUIRE(write_file(path + "/cells.csv", kCells).ok());
  CHECK_FALSE(opened(path).complete());
  CHECK(taken(path).has_part(0));
  const std::string plan = read_file(path + "/plan.json").value();
  REQUIRE(opened(path).finish(files(), sample_manifest()).ok());
  // Killed after the manifest, before the parts were removed.
  REQUIRE(write_file(path + "/plan.json", plan).ok());
  REQUIRE(write_file(path + "/.flatline-parts", "").ok());
  CHECK(opened(path).complete());
  CHECK(opened(path).finish(files(), sample_manifest()).ok());
  CHECK(names_below(path) == kFinishedNames);
}

TEST_CASE("ResultsFolder: another plan is refused, running or finished, and nothing is touched") {
  const TemporaryFolder temporary;
  const std::string path = temporary / "r";
  const ResultsFolder folder = taken(path);
  const std::string expected = path +
                               ": this folder holds the results of another plan; expected a new "
                               "folder, or one of the same plan\n";
  CHECK(refusal(path, kOtherPlan) == expected);
  CHECK(names_below(path) == kWorkingNames);
  REQUIRE(folder.finish(files(), sample_manifest()).ok());
  CHECK(refusal(path, kOtherPlan) == expected);
  CHECK(names_below(path) == kFinishedNames);
}

TEST_CASE("ResultsFolder: a folder with other things in it, and a file, are refused") {
  const TemporaryFolder temporary;
  fs::create_directory(temporary / "r");
  CHECK(ResultsFolder::open(temporary / "r", kPlan).ok());
  REQUIRE(write_file(temporary / "r/.flatline-tmp-1-0", "left by a kill").ok());
  CHECK(ResultsFolder::open(temporary / "r", kPlan).ok());
  REQUIRE(write_file(temporary / "r/thesis.tex", "precious").ok());
  CHECK(refusal(temporary / "r", kPlan).find("this folder is not empty and holds no results") !=
        std::string::npos);
  CHECK(refusal(temporary / "r/thesis.tex", kPlan).find("this is not a folder") !=
        std::string::npos);
  REQUIRE(write_file(temporary / "r/manifest.json", "not JSON").ok());
  CHECK(refusal(temporary / "r", kPlan).find("manifest.json in this folder names no plan") !=
        std::string::npos);
}

TEST_CASE("ResultsFolder: a folder taken by another plan after opening is refused") {
  const TemporaryFolder temporary;
  const ResultsFolder late = opened(temporary / "r");
  REQUIRE(taken(temporary / "r", kOtherPlan).write_part(0, "theirs").ok());
  CHECK_FALSE(late.take().ok());
  CHECK_FALSE(late.finish(files(), sample_manifest()).ok());
  CHECK(taken(temporary / "r", kOtherPlan).read_part(0).value() == "theirs");
}

TEST_CASE("ResultsFolder: a place that cannot be written is a problem with its path") {
  const TemporaryFolder temporary;
  REQUIRE(write_file(temporary / "file", "x").ok());
  CHECK(refusal(temporary / "file/r", kPlan).find("Not a directory") != std::string::npos);
  // Opened while the way was free, then blocked: works for root too, whom permissions do not stop.
  const ResultsFolder folder = opened(temporary / "way/r");
  REQUIRE(write_file(temporary / "way", "x").ok());
  const auto blocked = folder.take();
  REQUIRE_FALSE(blocked.ok());
  CHECK(text_of(blocked.problems()).find("Not a directory") != std::string::npos);
  CHECK(text_of(blocked.problems()).find(temporary / "way") == 0);
  CHECK_FALSE(folder.finish(files(), sample_manifest()).ok());
}

TEST_CASE(
    "ResultsFolder: temporaries that killed processes left are gone when the run is finished") {
  const TemporaryFolder temporary;
  const ResultsFolder folder = taken(temporary / "r");
  REQUIRE(write_file(temporary / "r/.flatline-tmp-1-0", "left by a kill").ok());
  REQUIRE(folder.finish(files(), sample_manifest()).ok());
  CHECK(names_below(temporary / "r") == kFinishedNames);
}

TEST_CASE("ResultsFolder: parts of a folder that is not ours are a broken contract") {
  const TemporaryFolder temporary;
  const ResultsFolder folder = opened(temporary / "r");
  CHECK_THROWS_AS(folder.has_part(0), ContractViolation);
  CHECK_THROWS_AS(folder.write_part(0, ""), ContractViolation);
  CHECK_THROWS_AS(ResultsFolder::open(temporary / "r", "abc"), ContractViolation);
}
