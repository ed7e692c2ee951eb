#include "logs/trace/files.hpp"
#include "trace/heartbeats/arrivals.hpp"
#include "trace/pauses/pauses.hpp"

using flatline::test::TemporaryFolder;
using flatline::test::write_plain;
namespace trace = flatline::trace;

TEST_CASE("a form is told by all lines, whatever stands first") {
  const TemporaryFolder folder;
  write_plain(folder / "x",
              "+ exec java -jar ingest.jar\n\n  ingest 4.2 - ready\n"
              "[1.500s][info][gc] GC(0) Pause Young (Normal) 24M->4M(64M) 3.456ms\n"
              "[2.500s][info][gc] GC(1) Pause Young (Normal) 24M->4M(64M) 4.567ms\n");
  CHECK(trace::format_of(folder / "x").value() == trace::Format::gc_unified);
  const auto log = trace::read_pauses({folder / "x"});
  REQUIRE(log.ok());
  CHECK(log.value().pauses.size() == 2);
}

TEST_CASE("a file without any row is refused") {
  const TemporaryFolder folder;
  write_plain(folder / "x", "[5");
  CHECK_FALSE(trace::ArrivalReader::open(folder / "x", {}).ok());
}
