// Tests reading logs of process pauses beyond plain garbage collection logs, on made-up samples.

#include "logs/trace/pause_files.hpp"

using flatline::test::Lengths;
using flatline::test::read_pauses_of;
using flatline::test::ReadPauses;
using flatline::test::TemporaryFolder;
using flatline::test::write_gz;
using flatline::test::write_plain;
namespace trace = flatline::trace;

namespace {

std::string young(const std::string& stamp, int number, const std::string& length) {
  return "[" + stamp + "][info][gc] GC(" + std::to_string(number) +
         ") Pause Young (Normal) (G1 Evacuation Pause) 24M->4M(64M) " + length + "ms\n";
}

}  // namespace

TEST_CASE("unified logging: a locale may put commas into lengths and stamps") {
  const ReadPauses r = read_pauses_of(young("1,500s", 0, "3,456") + young("2,500s", 1, "4,5"));
  REQUIRE(r.problem.empty());
  CHECK(r.lengths() == Lengths{3'456'000, 4'500'000});
  CHECK(r.begins() == Lengths{1'496'544'000, 2'495'500'000});
}

TEST_CASE("unified logging: from JDK 25 on the threads follow the length of a stop") {
  const auto stop = [](const std::string& stamp, const std::string& total) {
    return "[" + stamp +
           "][info][safepoint] Safepoint \"G1CollectForAllocation\", Time since last: " +
           "9 ns, Reaching safepoint: 5 ns, At safepoint: 6 ns, Leaving safepoint: 7 ns, Total: " +
           total + " ns, Threads: 1 runnable, 12 total\n";
  };
  const ReadPauses r = read_pauses_of(stop("1.0s", "2000000") + stop("2.0s", "3000000"));
  REQUIRE(r.problem.empty());
  CHECK(r.lengths() == Lengths{2'000'000, 3'000'000});
  CHECK(r.log.safepoints == 2);
}

TEST_CASE("unified logging: threads that wait for the same memory are one pause") {
  const ReadPauses r = read_pauses_of(
      "[1.000s][info][gc] Allocation Stall (ingest-1) 50.000ms\n"
      "[1.000s][info][gc] Allocation Stall (ingest-2) 30.000ms\n"
      "[1.010s][info][gc] GC(1) y: Relocation Stall (ZWorkerYoung#0) 9.000ms\n"
      "[2.000s][info][gc] Relocation Stall (ingest-1) 4.000ms\n");
  REQUIRE(r.problem.empty());
  CHECK(r.lengths() == Lengths{50'000'000, 4'000'000});
  CHECK(r.log.stalls == 2);
}

TEST_CASE("unified logging: a young collection that became a full one is one pause") {
  const ReadPauses r = read_pauses_of(
      "[1.000s][info][gc] GC(5) Pause Full (Allocation Failure) 44M->6M(46M) 30.0ms\n"
      "[1.000s][info][gc] GC(4) Pause Young (Allocation Failure) 44M->6M(46M) 31.0ms\n" +
      young("2.0s", 6, "5.0"));
  CHECK(r.lengths() == Lengths{31'000'000, 5'000'000});
}

TEST_CASE("logs of pauses: other programs may stand in front of each line") {
  const auto unified = [](const std::string& first, const std::string& second) {
    return first + young("1.500s", 0, "3.0") + second + "INFO flushed 4120 rows in 18 ms\n" +
           second + young("2.500s", 1, "4.0");
  };
  const auto torn = [](const std::string& first, const std::string& second) {
    return first + "1.5: [GC 1.5: [ParNew: 9K->5K(11K), 0.01 secs]\n" + first +
           " 9K->5K(11K), 0.0300000 secs]\n" + second + "2.5: [GC 9K->5K(11K), 0.0400000 secs]\n";
  };
  for (const auto& [first, second] : std::vector<std::pair<std::string, std::string>>{
           {"2026-12-01T06:00:01.500000000Z ", "2026-12-01T06:00:02.500000000Z "},
           {"2026-12-01T06:00:01.5Z stdout F ", "2026-12-01T06:00:02.5Z stdout F "},
           {"db-1  | ", "db-1  | "},
           {"[pod/db-0/db] ", "[pod/db-0/db] "},
           {"Dec 01 06:00:01 node-1 java[812]: ", "Dec 01 06:00:02 node-1 java[812]: "}}) {
    CAPTURE(first);
    const ReadPauses r = read_pauses_of(unified(first, second));
    REQUIRE(r.problem.empty());
    CHECK(r.lengths() == Lengths{3'000'000, 4'000'000});
    CHECK(r.begins() == Lengths{1'497'000'000, 2'496'000'000});
    const ReadPauses old = read_pauses_of(torn(first, second));
    REQUIRE(old.problem.empty());
    CHECK(old.lengths() == Lengths{30'000'000, 40'000'000});
  }
  const std::string wrapped =
      R"({"log":"[1.5s][info][gc] GC(0) Pause Young 24M-\u003e4M(64M) 3.0ms\n",)"
      R"("stream":"stdout","time":"2026-12-01T06:00:01.5Z"})"
      "\n";
  const std::string later =
      R"({"log":"[2.5s][info][gc] GC(1) Pause Young 24M-\u003e4M(64M) 3.0ms\n",)"
      R"("stream":"stdout","time":"2026-12-01T06:00:02.5Z"})"
      "\n";
  CHECK(read_pauses_of(wrapped + later).lengths() == Lengths{3'000'000, 3'000'000});
}

TEST_CASE("logs of pauses: a process that was started again goes on in time") {
  const ReadPauses r = read_pauses_of(young("500.0s", 0, "3.0") + young("900.0s", 1, "3.0") +
                                      young("100.0s", 0, "3.0") + young("200.0s", 1, "3.0"));
  REQUIRE(r.problem.empty());
  CHECK(r.log.pauses.size() == 4);
  CHECK(r.log.watched.seconds() == Approx(500.003));
  REQUIRE(r.log.notes.size() == 1);
  CHECK(r.log.notes[0] == "the process was started 2 times");
}

TEST_CASE("logs of pauses: files that were rotated are one log, in the order of their stamps") {
  const TemporaryFolder folder;
  const std::string day = "2026-12-01T06:";
  write_plain(folder / "gc.log", young(day + "30:00.000+0000", 7, "4.0"));
  write_gz(folder / "gc.log.1.gz", young(day + "10:00.000+0000", 5, "2.0"));
  write_plain(folder / "gc.log.0", young(day + "20:00.000+0000", 6, "3.0"));
  write_plain(folder / "gc.log.2", "");
  write_plain(folder / "other.log", young("1.0s", 0, "5.0"));
  const std::vector<std::string> paths{folder / "gc.log", folder / "other.log",
                                       folder / "gc.log.1.gz", folder / "gc.log.0",
                                       folder / "gc.log.2"};
  const auto hosts = trace::files_by_host(paths);
  REQUIRE(hosts.ok());
  CHECK(hosts.value() == std::vector<std::vector<std::size_t>>{{0, 2, 3, 4}, {1}});
  const auto log = trace::read_pauses({paths[0], paths[2], paths[3], paths[4]});
  REQUIRE(log.ok());
  REQUIRE(log.value().pauses.size() == 3);
  CHECK(log.value().pauses[0].length_ns == 2'000'000);
  CHECK(log.value().pauses[2].length_ns == 4'000'000);
  CHECK(log.value().watched.seconds() == Approx(1200.002));
}

TEST_CASE("OpenJ9 and the older J9: what is exclusive stands still") {
  const ReadPauses r = read_pauses_of(
      "<?xml version=\"1.0\" ?>\n<verbosegc version=\"0.46.0\">\n"
      "<exclusive-start id=\"2\" timestamp=\"2026-12-01T06:00:01.000\" intervalms=\"5.1\">\n"
      "<gc-op id=\"5\" type=\"scavenge\" timems=\"9.000\" />\n"
      "<exclusive-end id=\"8\" timestamp=\"2026-12-01T06:00:01.012\" durationms=\"12.300\" />\n"
      "<exclusive-end id=\"9\" timestamp=\"2026-12-01T06:00:03.010\" durationms=\"10.000\" />\n");
  REQUIRE(r.problem.empty());
  CHECK(r.lengths() == Lengths{12'300'000, 10'000'000});
  const std::string old =
      "<af type=\"nursery\" id=\"35\" timestamp=\"Thu Aug 11 21:47:11 2005\" "
      "intervalms=\"10.361\">\n"
      "  <gc type=\"scavenger\" id=\"35\">\n    <time totalms=\"11.200\" />\n  </gc>\n"
      "  <time totalms=\"11.649\" />\n</af>\n";
  CHECK(read_pauses_of(old + old).lengths() == Lengths{11'649'000, 11'649'000});
}

TEST_CASE("products log their own pauses") {
  struct Sample {
    std::string form, first, second;
    Lengths lengths;
  };
  const std::string at = "2026-12-01 06:00:0", of = "[2026-12-01T06:00:0";
  for (const Sample& sample : std::vector<Sample>{
           {"a log of Cassandra",
            "INFO  [Service Thread] " + at +
                "1,123 GCInspector.java:284 - ParNew GC in 248ms.  CMS "
                "Old Gen: 5 -> 6",
            "WARN  [Service Thread] " + at +
                "9,123 GCInspector.java:283 - G1 Old Generation GC in "
                "3100ms.",
            {248'000'000, 3'100'000'000}},
           {"a log of Elasticsearch",
            of + "1,123][WARN ][o.e.m.j.JvmGcMonitorService] [es-1] [gc][young][12][3] duration "
                 "[1.2s], collections [1]/[1.9s], total [1.2s]/[5.6m]",
            of + "9,123][INFO ][o.e.m.j.JvmGcMonitorService] [es-1] [gc][20] overhead, spent "
                 "[300ms] collecting in the last [1s]",
            {1'200'000'000, 300'000'000}},
           {"a log with Hadoop's JvmPauseMonitor",
            at + "1,123 INFO util.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): "
                 "pause of approximately 1234ms\nNo GCs detected",
            at + "9,123 WARN util.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): "
                 "pause of approximately 2000ms",
            {1'234'000'000, 2'000'000'000}},
           {"a log of Neo4j",
            at + "1.123+0000 WARN Detected VM stop-the-world pause: {pauseTime=254, gcTime=0}",
            at + "9.123+0000 WARN Detected VM stop-the-world pause: {pauseTime=300, gcTime=0}",
            {254'000'000, 300'000'000}}}) {
    CAPTURE(sample.form);
    const ReadPauses r =
        read_pauses_of(sample.first + "\n" + at + "5,000 INFO started\n" + sample.second + "\n");
    REQUIRE(r.problem.empty());
    CHECK(r.log.format == sample.form);
    CHECK(r.lengths() == sample.lengths);
  }
  // The first and the last phase of Go's collector stop the program.
  const ReadPauses go = read_pauses_of(
      "gc 1 @1.000s 0%: 2.0+5.0+3.0 ms clock, 0.2+0/0.5/0+0.8 ms cpu, 4->4->0 MB, 5 MB goal, 8 "
      "P\n");
  CHECK(go.lengths() == Lengths{2'000'000, 3'000'000});
  CHECK(go.begins() == Lengths{1'000'000'000, 1'007'000'000});
}

TEST_CASE("each line with a length gives its pause") {
  struct Sample {
    std::string form, text;
    std::int64_t length_ms = 0;
  };
  for (
      const Sample& sample : std::vector<Sample>{
          {"Cassandra", "Not marking nodes down due to local pause of 7085000000 > 5000000000",
           7085},
          {"Cassandra", "due to local pause of 7085000000ns > 5000000000ns", 7085},
          {"Cassandra", "due to local pause of 7085 > 5000 (milliseconds)", 7085},
          {"Cassandra", "GCInspector.java (line 122) GC for ParNew: 248 ms for 1 collections", 248},
          {"Akka", "Previous heartbeat was sent [3456] ms ago, expected interval is [1000] ms.",
           2456},
          {"Akka", "Previous heartbeat was sent [2703,0] ms ago, expected interval is [1000] ms.",
           1703},
          {"a ZooKeeper client",
           "Client session timed out, have not heard from server in 4399ms for", 4399},
          {"ZooKeeper", "fsync-ing the write ahead log in SyncThread:1 took 2500ms which will",
           2500},
          {"etcd",
           "failed to send out heartbeat on time (exceeded the 300ms timeout for 1m7.3s, to e8b4)",
           67600},
          {"etcd",
           R"("msg":"leader failed to send out heartbeat on time; took too long","to":"f4f8",)"
           R"("heartbeat-interval":"300ms","expected-duration":"600ms","exceeded-duration":"8.77s"})",
           9070},
          {"corosync",
           "Corosync main process was not scheduled (@1798292733095) for 13090.0000 ms (thr",
           13090},
          {"corosync", "Corosync main process was not scheduled for 2500.0000 ms (threshold is",
           2500},
          {"Galera", "last inactive check more than PT1.5S ago (PT1M2.5S), skipping check", 62500},
          {"Galera",
           "last inactive check more than PT1.5S (3*evs.inactive_check_period) ago (PT3.5S),",
           3500},
          {"Hazelcast",
           "System clock apparently jumped from 1 to 2 since last heartbeat (+30193 ms)", 30193},
          {"keepalived", "A thread timer expired 11.250000 seconds ago", 11250},
          {"FRR",
           "CPU starvation: {(thread *)0x55} getting executed 4500ms late, warning threshold",
           4500},
          {"CockroachDB",
           "disk slowness detected: syncdata on file 3.log has been ongoing for 5.2s", 5200},
          {"Orleans", ".NET Thread Pool is exhibiting delays of 1.5s. This can indicate", 1500}}) {
    CAPTURE(sample.text);
    const ReadPauses r = read_pauses_of("2026-12-01 06:00:00,000 WARN " + sample.text +
                                        "\n2026-12-01 07:00:00,000 WARN " + sample.text + "\n");
    REQUIRE(r.problem.empty());
    CHECK(r.log.format == "a log of " + sample.form);
    CHECK(r.lengths() == Lengths(2, sample.length_ms * 1'000'000));
  }
}

TEST_CASE("several lines on one pause count once, and a stray line displaces nothing") {
  const ReadPauses r = read_pauses_of(
      "WARN 2026-12-01 06:00:00,000 GCInspector.java:283 - G1 Old Generation GC in 8000ms.\n"
      "WARN 2026-12-01 06:00:00,010 Not marking nodes down due to local pause of 8600000000 > 5\n"
      "gc 1 @1.000s 0%: 2.0+5.0+3.0 ms clock, 0.2+0/0.5/0+0.8 ms cpu, 4->4->0 MB, 5 MB goal, 8 P\n"
      "WARN 2026-12-01 06:30:00,000 Clock-Jump: -9000 ms, Reactor stalled for 50 ms\n"
      "INFO 2026-12-01 06:40:00,000 GCInspector.java:284 - ZGC Cycles GC in 900ms.\n"
      // The machine stopped: the collection is only a small part of that pause.
      "WARN 2026-12-01 07:00:00,000 Not marking nodes down due to local pause of 20000000000 > 5\n"
      "INFO 2026-12-01 07:00:00,010 GCInspector.java:284 - G1 Young Generation GC in 300ms.\n");
  REQUIRE(r.problem.empty());
  CHECK(r.log.format == "a log of Cassandra");
  CHECK(r.lengths() == Lengths{8'000'000'000, 20'000'000'000});
}
