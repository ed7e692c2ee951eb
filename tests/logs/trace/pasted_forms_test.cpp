// Tests reading the logs that people paste or export after an incident, on made-up samples.

#include <map>
#include <vector>

#include "logs/trace/pause_files.hpp"
#include "trace/alarms/alarms.hpp"
#include "trace/heartbeats/arrivals.hpp"
#include "trace/observe.hpp"

using flatline::Result;
using flatline::test::Lengths;
using flatline::test::read_pauses_of;
using flatline::test::TemporaryFolder;
using flatline::test::write_plain;
namespace trace = flatline::trace;

namespace {

using Instants = std::vector<double>;

struct Heard {
  std::map<std::string, Instants> senders;  // seconds from the first arrival on
  trace::TraceFacts facts;
  std::string problem;
};

Heard heard_in(const std::string& text) {
  const TemporaryFolder folder;
  write_plain(folder / "p", text);
  Heard out;
  Result<trace::ArrivalReader> reader = trace::ArrivalReader::open(folder / "p", {});
  if (!reader) {
    out.problem = reader.problems().front().text().substr((folder / "").size());
    return out;
  }
  std::optional<flatline::LocalInstant> first;
  while (true) {
    const auto next = reader.value().next();
    REQUIRE(next.ok());
    if (!next.value()) break;
    if (!first) first = next.value()->at;
    out.senders[reader.value().senders()[next.value()->sender]].push_back(
        (next.value()->at - *first).seconds());
  }
  out.facts = reader.value().facts();
  return out;
}

}  // namespace

TEST_CASE("an answer of Loki holds the lines of a log, the newest first") {
  // `from`: the seconds by which the stream starts after the first line.
  const auto stream = [](const std::string& host, double from) {
    std::string out = R"({"stream":{"app":"hb","host":")" + host + R"("},"values":[)";
    for (int second = 4; second >= 0; --second)
      out += "[\"" + std::to_string(17961692800 + static_cast<long>(10 * (from + second))) +
             "00000000\",\"heartbeat seq=" + std::to_string(second) + "\\n\"]" +
             (second > 0 ? "," : "]}");
    return out;
  };
  const std::string head = R"({"status":"success","data":{"resultType":"streams","result":[)";
  const Heard one = heard_in(head + stream("w-1", 0) + "]}}");
  REQUIRE(one.problem.empty());
  REQUIRE(one.senders.size() == 1);
  CHECK(one.senders.begin()->second == Instants{0, 1, 2, 3, 4});
  // The label that differs tells them apart.
  const Heard two = heard_in(head + stream("w-1", 0) + "," + stream("w-2", 0.5) + "]}}");
  REQUIRE(two.problem.empty());
  CHECK((two.senders == std::map<std::string, Instants>{{"w-1", {0, 1, 2, 3, 4}},
                                                        {"w-2", {0.5, 1.5, 2.5, 3.5, 4.5}}}));
}

TEST_CASE("senders named by all their labels are called by the one that differs") {
  std::string text = "Time,labels,Line\n";
  for (int second = 0; second < 3; ++second) {
    for (const std::string host : {"w-1", "w-2"})
      text += "2026-12-01T23:54:4" + std::to_string(second) + ".000Z,\"{app=\"\"hb\"\", host=\"\"" +
              host + "\"\"}\",heartbeat seq=" + std::to_string(second) + "\n";
  }
  CHECK(heard_in(text).senders ==
        std::map<std::string, Instants>{{"w-1", {0, 1, 2}}, {"w-2", {0, 1, 2}}});
}

TEST_CASE("stamps since the start, as the kernel and journald write them") {
  const Heard r = heard_in(
      "[86400.004352] mon-1 hb[812]: heartbeat from w-1 seq=1\n"
      "[86401.004352] mon-1 hb[812]: heartbeat from w-1 seq=2\n"
      "[86403.504352] mon-1 hb[812]: heartbeat from w-1 seq=4\n");
  REQUIRE(r.problem.empty());
  CHECK(r.senders == std::map<std::string, Instants>{{"w-1", {0, 1, 3.5}}});
}

TEST_CASE("dates as a spreadsheet keeps them, and fields in single quotes") {
  // A day has 86,400 s: these lie 0, 2 and 6 s behind the first.
  const Heard sheet =
      heard_in("Seq,Time\n1,46357.9962500000\n2,46357.9962731481\n4,46357.9963194444\n");
  REQUIRE(sheet.problem.empty());
  REQUIRE(sheet.senders.size() == 1);
  CHECK(sheet.senders.begin()->second == Instants{0, 2, 6});
  CHECK(heard_in("Seq,Time\n1,46357.5\n2,46358.5\n4,46360.5\n").problem.find("the unit") !=
        std::string::npos);
  const Heard quoted =
      heard_in("'time';'seq'\n'2026-12-01 23:54:40.000';'1'\n'2026-12-01 23:54:41.500';'2'\n");
  REQUIRE(quoted.problem.empty());
  CHECK(quoted.senders.begin()->second == Instants{0, 1.5});
}

TEST_CASE("Test-Connection: both tables of PowerShell") {
  const Heard seven = heard_in(
      "\n   Destination: db.example\n\n"
      "Ping Source           Address                   Latency BufferSize Status\n"
      "                                                   (ms)        (B)\n"
      "---- ------           -------                   ------- ---------- ------\n"
      "   1 ops-1            192.0.2.7                      12         32 Success\n"
      "   2 ops-1            *                               *         32 TimedOut\n"
      "   3 ops-1            192.0.2.7                       9         32 Success\n");
  REQUIRE(seven.problem.empty());
  CHECK(seven.facts.format == trace::Format::ping_powershell);
  CHECK(seven.facts.waits);
  CHECK(seven.facts.left_out == 0);
  REQUIRE(seven.senders.contains("db.example"));
  CHECK(seven.senders.at("db.example").size() == 2);
  CHECK_FALSE(seven.facts.numbered_by_rows);
  // Without the errors, the file does not show which pings were lost.
  const Heard five = heard_in(
      "Source        Destination     IPV4Address      IPV6Address          Bytes    Time(ms)\n"
      "------        -----------     -----------      -----------          -----    --------\n"
      "OPS-1         db.example      192.0.2.7                             32       12\n"
      "OPS-1         db.example      192.0.2.7                             32       9\n");
  REQUIRE(five.problem.empty());
  CHECK(five.senders.at("db.example").size() == 2);
  CHECK(five.facts.numbered_by_rows);
}

TEST_CASE("events of Java's Flight Recorder, and a table of pauses") {
  const auto event = [](const std::string& at, const std::string& length) {
    return "jdk.GarbageCollection {\n  startTime = " + at +
           " (2026-12-01)\n  duration = " + length +
           "\n  gcId = 0\n  name = \"G1New\"\n  sumOfPauses = " + length +
           "\n  longestPause = " + length + "\n}\n\n";
  };
  const auto events =
      read_pauses_of(event("06:02:49.769", "58.309 ms") + event("06:14:26.267", "1.25 s"));
  REQUIRE(events.problem.empty());
  CHECK(events.lengths() == Lengths{58'309'000, 1'250'000'000});
  const auto table = read_pauses_of(
      "time,pause_ms\n2026-12-01T06:02:49.769Z,58.309\n2026-12-01T06:14:26.267Z,80.5\n");
  REQUIRE(table.problem.empty());
  CHECK(table.lengths() == Lengths{58'309'000, 80'500'000});
  CHECK(read_pauses_of("time,host,pause_ms\n2026-12-01T06:02:49Z,a,58\n2026-12-01T06:14:26Z,b,80\n")
            .problem.find("several hosts") != std::string::npos);
}

TEST_CASE("promtool prints a series and its samples") {
  const TemporaryFolder folder;
  std::string text = "up{instance=\"n-1:9100\", job=\"node\"} =>\n";
  for (int i = 0; i < 20; ++i)
    text += std::string(i == 5 || i == 6 ? "0" : "1") + " @[" +
            std::to_string(1793812125 + 15 * i) + "]\n";
  write_plain(folder / "p", text);
  const auto seen = trace::observe({folder / "p"}, {{}, {}, trace::Kind::alarms});
  REQUIRE(seen.ok());
  CHECK(seen.value().alarms->nodes == 1);
  CHECK(seen.value().alarms->step == flatline::seconds(15));
}

TEST_CASE("a time may stand above what was told then, as date writes it in a loop") {
  const Heard r = heard_in(
      "23:54:40.004\nPONG\n23:54:41.004\nPONG\n23:54:42.004\n"
      "Could not connect to Redis at cache:6379: Connection refused\n23:54:43.504\nPONG\n");
  REQUIRE(r.problem.empty());
  REQUIRE(r.senders.size() == 1);
  CHECK(r.senders.begin()->second == Instants{0, 1, 3.5});
}

TEST_CASE("what several containers have heard does not count twice") {
  std::string text;
  for (int second = 0; second < 4; ++second) {
    for (const std::string monitor : {"mon-a", "mon-b"}) {
      // With regular heartbeats at both, each pair would be read by itself.
      if (monitor == "mon-b" && second != 1) continue;
      text += monitor + "  | 2026-12-01T23:54:4" + std::to_string(second) +
              ".000Z heartbeat from w-1 seq=" + std::to_string(second) + "\n";
    }
  }
  const TemporaryFolder folder;
  write_plain(folder / "p", text);
  Result<trace::ArrivalReader> reader = trace::ArrivalReader::open(folder / "p", {});
  REQUIRE(reader.ok());
  Result<std::optional<trace::Arrival>> next = reader.value().next();
  while (next.ok() && next.value()) next = reader.value().next();
  REQUIRE_FALSE(next.ok());
  CHECK(next.problems().front().text().find("several containers") != std::string::npos);
}

TEST_CASE("rows that come in bursts and days apart are no heartbeats") {
  std::string text = "Date,Title\n";
  for (int day = 1; day < 9; ++day)
    text += "2026-12-0" + std::to_string(day) + "T10:00:00Z,deploy\n2026-12-0" +
            std::to_string(day) + "T10:00:20Z,rollout\n";
  CHECK(heard_in(text).problem.find("no regular interval") != std::string::npos);
}

TEST_CASE("a form that is not read is called by its name") {
  CHECK(heard_in("INSERT INTO hb (id, at) VALUES (1, '2026-12-01 23:54:40');\n")
            .problem.find("psql --csv") != std::string::npos);
  CHECK(heard_in("heartbeat,host=w-1 seq=1i 1796169280004352000\n").problem.find("influx query") !=
        std::string::npos);
}

TEST_CASE("exports of alarms: JSON objects, alerts by column, rows of both states") {
  const TemporaryFolder folder;
  const auto alarms_in = [&](const std::string& text) {
    write_plain(folder / "p", text);
    const auto seen = trace::observe({folder / "p"}, {});
    REQUIRE(seen.ok());
    REQUIRE(seen.value().kind() == trace::Kind::alarms);
    std::vector<std::int64_t> lengths;
    for (const trace::Alarm& alarm : seen.value().alarms->alarms)
      lengths.push_back(alarm.length_ns / 1'000'000'000);
    return lengths;
  };
  using Seconds = std::vector<std::int64_t>;
  CHECK(alarms_in(R"([{"labels":{"alertname":"NodeDown","instance":"n-1:9100"},)"
                  R"("startsAt":"2026-11-04T17:08:37Z","endsAt":"2026-11-04T17:09:07Z"},)"
                  R"({"labels":{"alertname":"NodeDown","instance":"n-2:9100"},)"
                  R"("startsAt":"2026-11-05T17:08:37Z","endsAt":"2026-11-05T17:09:47Z"}])") ==
        Seconds{30, 70});
  std::string alerts = "\"Time\",\"ALERTS{alertname=\"\"NodeDown\"\", instance=\"\"n-1\"\"}\"\n";
  for (int second = 0; second < 6; ++second)
    alerts += "2026-11-04 17:08:" + std::to_string(10 + 5 * second) + "," +
              (second == 2 || second == 3 ? "1" : "") + "\n";
  CHECK(alarms_in(alerts) == Seconds{10});
  CHECK(alarms_in("Check,From,To,Status\n"
                  "n-1,2026-11-01 00:00:00,2026-11-04 17:00:00,up\n"
                  "n-1,2026-11-04 17:00:00,2026-11-04 17:00:40,down\n"
                  "n-1,2026-11-04 17:00:40,2026-11-06 00:00:00,up\n") == Seconds{40});
}
