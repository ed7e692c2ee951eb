// The output of fping -D, in samples written for these tests.

#include <vector>

#include "logs/trace/files.hpp"
#include "trace/heartbeats/arrivals.hpp"

using namespace flatline;
using namespace flatline::trace;
using namespace flatline::test;

namespace {

struct FpingRead {
  std::vector<Arrival> rows;
  TraceFacts facts;
  std::string problem;  // without the folder
};

FpingRead read_fping(const std::string& text, const ArrivalOptions& options = {}) {
  const TemporaryFolder folder;
  write_plain(folder / "p", text);
  FpingRead out;
  Result<ArrivalReader> reader = ArrivalReader::open(folder / "p", options);
  const auto take = [&](const Problems& problems) {
    out.problem = problems.front().text().substr((folder / "").size());
    return out;
  };
  if (!reader) return take(reader.problems());
  while (true) {
    const Result<std::optional<Arrival>> next = reader.value().next();
    out.facts = reader.value().facts();
    if (!next) return take(next.problems());
    if (!next.value()) return out;
    out.rows.push_back(*next.value());
  }
}

const std::string kOne =
    "[1609459200.12345] one.one : [0], 64 bytes, 12.3 ms (12.3 avg, 0% loss)\n"
    "[1609459201.62345] one.one : [1], timed out (12.3 avg, 50% loss)\n"
    "ICMP Host Unreachable from 10.0.0.1 for ICMP Echo sent to one.one\n"
    "[1609459202.12345] one.one : [2], 64 bytes, 0.45 ms (6.4 avg, 33% loss)\n"
    "[1609459203.62345] one.one : [3], timed out (6.4 avg, 50% loss)\n";

const std::string kTwo =
    "[1609459200.10000] a.example   : [0], 64 bytes, 10.0 ms (10.0 avg, 0% loss)\n"
    "[1609459200.20000] bbb.example : [0], 84 bytes, 20.0 ms (20.0 avg, 0% loss)\n"
    "[1609459201.10000] a.example   : [1], 64 bytes, 10.0 ms (10.0 avg, 0% loss)\n"
    "[1609459201.20000] bbb.example : [1], 84 bytes, 21.0 ms (20.5 avg, 0% loss)\n"
    "\n"
    "a.example   : xmt/rcv/%loss = 2/2/0%, min/avg/max = 10.0/10.0/10.0\n";

}  // namespace

TEST_CASE("fping: replies and time outs of one target") {
  const FpingRead r = read_fping(kOne);
  REQUIRE(r.problem.empty());
  REQUIRE(r.rows.size() == 2);
  CHECK(r.facts.format == Format::fping);
  CHECK(r.facts.clocks == Clocks::one);
  CHECK(r.facts.round_trip);
  CHECK(r.rows[0].at.ns == 1'609'459'200'123'450'000);
  CHECK((r.rows[0].at - *r.rows[0].sent).ns == 12'300'000);
  CHECK(r.rows[0].seq == 0);
  CHECK(r.rows[1].seq == 2);
  CHECK((r.rows[1].at - *r.rows[1].sent).ns == 450'000);
  // The last one timed out: four were sent.
  CHECK(r.facts.sent_total == 4);
}

TEST_CASE("fping: one of several targets is named") {
  const FpingRead both = read_fping(kTwo);
  REQUIRE(both.rows.size() == 4);
  CHECK(both.rows[2].sender == 0);
  CHECK(both.rows[3].sender == 1);
  CHECK(both.rows[3].seq == 1);
  ArrivalOptions options;
  options.target = "bbb.example";
  const FpingRead r = read_fping(kTwo, options);
  REQUIRE(r.rows.size() == 2);
  CHECK((r.rows[1].at - *r.rows[1].sent).ns == 21'000'000);
  options.target = "c";
  CHECK(read_fping(kTwo, options).problem.find("expected one of a.example, bbb.example") !=
        std::string::npos);
  CHECK(read_fping("rx_ms\n1\n2\n", options).problem.find("p: a target is named") == 0);
}

TEST_CASE("fping: what cannot be read is refused with its line") {
  CHECK(read_fping(kOne + "one.one : [4], 64 bytes, 12.3 ms (12.3 avg, 0% loss)\n")
            .problem.find("p:6: stamp: only some replies have a time stamp") == 0);
  CHECK(read_fping(kOne + "[1609459204.0] one.one : [4], 64 bytes, x ms (6 avg, 50% loss)\n")
            .problem.find("p:6: \"64 bytes, x ms") == 0);
  CHECK(read_fping(kOne + "[1609459000.0] one.one : [4], 64 bytes, 1 ms (6 avg, 50% loss)\n")
            .problem.find("p:6: stamp: time goes backwards by more than 1 s") == 0);
  CHECK(read_fping("[1609459203.62345] one.one : [3], timed out (NaN avg, 100% loss)\n")
            .problem.find("p:1: the file holds no arrivals") == 0);
  ArrivalOptions columns;
  columns.column = "rx";
  CHECK(read_fping(kOne, columns).problem.find("this is the output of fping") != std::string::npos);
}

TEST_CASE("fping: a last line that is cut off is left out") {
  const FpingRead r = read_fping(kOne + "[1609459204.00000] one.one : [4], 64 byt");
  CHECK(r.problem.empty());
  CHECK(r.rows.size() == 2);
  REQUIRE(r.facts.repairs.size() == 1);
  CHECK(r.facts.repairs[0].what == "last line cut off");
}

TEST_CASE("tables with send times: a row without an arrival is a lost message") {
  ArrivalOptions options;
  options.column = "rx_ms";
  options.send_column = "tx_ms";
  for (const std::string missing : {"", "-", "NaN", "lost", "timeout", "NULL", "*"}) {
    CAPTURE(missing);
    const FpingRead r = read_fping(
        "tx_ms,rx_ms\n0,5\n100," + missing + "\n200,206\n300," + missing + "\n", options);
    REQUIRE(r.problem.empty());
    REQUIRE(r.rows.size() == 2);
    CHECK(r.rows[1].seq == 2);
    CHECK(r.facts.lost_rows == 2);
    CHECK(r.facts.numbered_by_rows);
    CHECK(r.facts.sent_total == 4);
  }
  options.seq_column = "n";
  const FpingRead numbered = read_fping("n,tx_ms,rx_ms\n7,0,5\n8,100,\n9,200,206\n", options);
  REQUIRE(numbered.rows.size() == 2);
  CHECK(numbered.rows[1].seq == 9);
  CHECK_FALSE(numbered.facts.numbered_by_rows);
  // What was refused before is refused still.
  CHECK(read_fping("n,tx_ms,rx_ms\n7,0,5\n8,100,x\n", options).problem.find("p:3: rx_ms: \"x\"") ==
        0);
  CHECK(read_fping("n,tx_ms,rx_ms\n7,0,5\n8,,\n", options).problem.find("p:3: tx_ms: \"\"") == 0);
  options = {};
  options.column = "rx_ms";
  CHECK(
      read_fping("n,rx_ms\n7,5\n8,\n", options).problem.find("p:3: rx_ms: \"\" is not a number") ==
      0);
}

TEST_CASE("fping without stamps, as JSON and as a list: numbers are a second apart") {
  for (const std::string& text :
       {std::string("db : [0], 64 bytes, 12.3 ms (12.3 avg, 0% loss)\n"
                    "db : [2], 64 bytes, 10.1 ms (11.2 avg, 33% loss)\n"),
        std::string("{\"resp\": {\"host\": \"db\", \"seq\": 0, \"size\": 64, \"rtt\": 12.3}}\n"
                    "{\"timeout\": {\"host\": \"db\", \"seq\": 1}}\n"
                    "{\"resp\": {\"host\": \"db\", \"seq\": 2, \"size\": 64, \"rtt\": 10.1}}\n"),
        std::string("\ndb : 12.3 - 10.1\n")}) {
    CAPTURE(text);
    const FpingRead r = read_fping(text);
    REQUIRE(r.problem.empty());
    REQUIRE(r.rows.size() == 2);
    CHECK(r.rows[0].at.ns == 12'300'000);
    CHECK(r.rows[1].at.ns == 2'010'100'000);
    CHECK(r.rows[1].seq == 2);
    CHECK(r.facts.sent_total == 3);
  }
  // "fping -p 200" stands above.
  const FpingRead quick = read_fping(
      "$ fping -c 3 -p 200 db\ndb : [0], 64 bytes, 1.0 ms (1 avg)\ndb : [1], 64 bytes, 1.0 ms (1 "
      "avg)\n");
  REQUIRE(quick.rows.size() == 2);
  CHECK(quick.rows[1].at.ns == 201'000'000);
}

TEST_CASE("fping: a damaged stamp is no name of a target, and all targets have stamps or none") {
  const std::string answer = " : [1], 64 bytes, 12.3 ms (12.3 avg, 0% loss)\n";
  const FpingRead damaged = read_fping(kOne + "[16094x9201.12345] one.one" + answer);
  CHECK(damaged.problem.empty());
  CHECK(damaged.rows.size() == read_fping(kOne).rows.size());
  CHECK(read_fping(kOne + "two.two" + answer).problem ==
        "p:6: stamp: only some replies have a time stamp; expected the output of ping -D");
}

TEST_CASE("averages are refused with the command that tells more") {
  for (const std::string& text :
       {std::string("db : xmt/rcv/%loss = 3/3/0%, min/avg/max = 0.02/0.03/0.04\n"),
        std::string("db is alive\nweb is unreachable\n"),
        std::string("Start: 2026-12-23T03:17:49+0000\n"
                    "HOST: vm              Loss%   Snt   Last   Avg  Best  Wrst StDev\n"
                    "  1.|-- db             0.0%     3    0.0   0.0   0.0   0.0   0.0\n")}) {
    CAPTURE(text);
    CHECK(read_fping(text).problem.find("this tells of many pings together") != std::string::npos);
    CHECK(read_fping(text).problem.find("mtr --raw") != std::string::npos);
  }
}
