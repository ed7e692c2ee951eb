#!/usr/bin/env python3
"""inspect, tune and check use all that the files hold, and count it by one rule."""

import csv
import io
import json
import subprocess
from datetime import timedelta

import program
from checking import BEGIN, BROKEN, CANNOT_TELL, DAY, HELD, CheckTest, haproxy_log, spread
from program import WIDE, main
from tiers import slow

HAPROXY = "backend shop\n  server s0 10.0.0.1:80 check inter {}\n"
USUAL = {"inter": "2s", "fall": "3"}  # HAProxy's defaults


def cassandra_line(second, source, text):
    return f"INFO  [main] {BEGIN + timedelta(seconds=second):%Y-%m-%d %H:%M:%S},000 {source} - {text}\n"


def collection(end, length):
    return cassandra_line(end, "GCInspector.java:282",
                          f"G1 Old Generation GC in {length * 1000}ms.  G1 Old Gen: 9 -> 5;")


def cassandra_log(alarms, pauses=(), days=30):
    """`alarms`: second, node and length, or None if the node is not back. `pauses`: the end and the length."""
    lines = [(at, cassandra_line(at, "Memtable.java:1", "Completed flushing")) for at in (0, days * DAY)]
    lines += [(end, collection(end, length)) for end, length in pauses]
    for at, node, length in alarms:
        for second, state in [(at, "DOWN")] + ([] if length is None else [(at + length, "UP")]):
            lines.append((second, cassandra_line(second, "Gossiper.java:1", f"InetAddress /{node} is now {state}")))
    return "".join(line for _, line in sorted(lines))


def sick_node():
    """25 alarms of three nodes, 18 of them of the first."""
    return [(100_000 * (i + 1), f"10.0.0.{1 if i < 18 else 2 + i % 2}", 12) for i in range(25)]


class EvidenceTest(CheckTest):
    def ask(self, *arguments, code=0):
        done = self.flatline(*arguments, "--format", "json", "-q")
        self.assertEqual(done.code, code, done)
        return json.loads(done.out)

    def said(self, *arguments):
        return self.flatline(*arguments, **WIDE).out


class Kinds(EvidenceTest):
    def setUp(self):
        super().setUp()
        self.write("system.log", cassandra_log(sick_node(), [(50_000 * i + 777, 1) for i in range(1, 41)]))
        self.write("cassandra.yaml", "phi_convict_threshold: 8\n")

    def test_alarms_lead_and_pauses_stand_beside_them(self):
        found = self.ask("inspect", "system.log")
        self.assertEqual([found[key] for key in ("kind", "false_alarms", "open", "beyond_timeout", "doubts")],
                         ["alarms", 25, 0, 0, []])
        self.assertEqual([(one["kind"], one["pauses"], one["doubts"]) for one in found["also"]], [("pauses", 40, [])])
        found = self.ask("inspect", "system.log", "--kind", "pauses")
        self.assertEqual((found["kind"], [one["kind"] for one in found["also"]]), ("pauses", ["alarms"]))
        self.refuse(2, ["inspect", "system.log", "--kind", "pause"], "pauses")
        self.refuse(3, ["inspect", "system.log", "--kind", "heartbeats"], "heartbeats")

    @slow
    def test_each_command_names_what_it_leaves_aside(self):
        check = ["check", "cassandra.yaml", "--evidence", "system.log", "--at-most", "1/month"]
        self.assertIn("also holds 40 pauses", " ".join(self.judged(BROKEN, *check[1:])["sentences"]))
        self.assertIn("also holds 25 alarms", self.said(*check, "--kind", "pauses"))
        self.assertIn("also holds 40 pauses", self.said("tune", "system.log", "--why"))
        self.assertIn("also holds 25 alarms", self.succeed("fit", "system.log", **WIDE).out)

    def test_the_lines_that_were_taken(self):
        text = (self.folder / "system.log").read_text().splitlines()
        lines = self.ask("inspect", "system.log", "--lines")["lines"]
        self.assertEqual([one["line"] for one in lines if one["kind"] == "alarms"],
                         [number for number, line in enumerate(text, 1) if "is now" in line])
        for one in lines:
            self.assertEqual((one["file"], one["text"]), ("system.log", text[one["line"] - 1]))
        shown = {form: self.said("inspect", "system.log", "--lines", "--format", form)
                 for form in ("table", "markdown", "csv", "ndjson")}
        self.assertEqual([json.loads(line) for line in shown["ndjson"].splitlines()], lines)
        self.assertEqual([row["text"] for row in csv.DictReader(io.StringIO(shown["csv"]))],
                         [one["text"] for one in lines])
        for form in ("table", "markdown"):
            self.assertIn(f"system.log:{lines[0]['line']}: {lines[0]['taken_for']}", shown[form])

    def test_options_of_logs_need_a_log(self):
        for option in (["--in", "30d"], ["--on", "3"], ["--kind", "alarms"]):
            self.refuse(2, ["tune", "cassandra", *option], option[0])
        self.refuse(2, ["tune", "system.log", "--prefer", "nonsense"], "--prefer")
        self.refuse(2, ["tune", "system.log", "--detector", "nonsense"], "no detector")


class Causes(EvidenceTest):
    def test_the_node_with_most_alarms_leads(self):
        self.write("system.log", cassandra_log(sick_node()))
        found = self.ask("tune", "system.log")
        self.assertTrue(found["sentences"][0].startswith("18 of 25 false alarms are of 10.0.0.1."), found["sentences"])
        value = found["setting"]["phi_convict_threshold"]
        self.assertTrue(found["sentences"][1].startswith(f"Set phi_convict_threshold to {value}."), found["sentences"])
        self.assertEqual(found["causes"]["node"], {"name": "10.0.0.1", "alarms": 18, "stands_out": True})
        self.write("even.log", cassandra_log([(100_000 * (i + 1), f"10.0.0.{i % 3}", 12) for i in range(25)]))
        self.assertFalse(self.ask("inspect", "even.log")["causes"]["node"]["stands_out"])

    def test_alarms_fall_into_pauses(self):
        alarms = sick_node()
        self.write("observer/system.log", cassandra_log(alarms, [(at - 1, 25) for at, *_ in alarms[-2:]]))
        self.write("10.0.0.1/system.log", cassandra_log([], [(at + 11, 30) for at, *_ in alarms[:15]]))
        files = ["observer/system.log", "10.0.0.1/system.log"]
        self.assertEqual(self.ask("inspect", *files)["causes"]["in_pauses"], {"of_that_node": 15, "of_other_logs": 2})
        self.assertIn("15 of 25 fall into a pause of the node that was given up", self.said("inspect", *files))

    def test_one_hour_of_one_day_is_no_habit(self):
        self.write("log", haproxy_log([(100 * i, i % 10) for i in range(1, 20)]))
        self.assertIsNone(self.ask("inspect", "log")["causes"]["hour"])

    def test_a_long_id_is_shortened_for_people(self):
        node = "3f2a1b7c" * 5
        self.write("outages.csv", f"node,down,up\n{node},2026-03-01 10:00,2026-03-01 10:01\n")
        self.assertRegex(self.said("inspect", "outages.csv"), r" 3f2a1b7c ")
        self.assertIn(node, self.said("inspect", "outages.csv", "--format", "csv"))


class Tune(EvidenceTest):
    def remaining(self, *arguments):
        found = self.ask("tune", *arguments)["alarms"]["remaining"]
        return [(one["setting"], one["false_alarms"]) for one in found]

    @slow
    def test_the_values_of_an_axis_come_last(self):
        self.write("log", haproxy_log(spread(6), length=20))
        # With inter 2s, a server is UP 3 s after its return, and each second more makes DOWN come 5.5 s later.
        # So these alarms need 17 s more, or an inter of 5.1 s.
        found = self.remaining("log", "--axis", "inter=5200ms,1s,2s,5s,2400ms")
        self.assertEqual([left for _, left in found[-5:]], [0, None, 6, 6, 6])
        self.assertEqual([setting["inter"] for setting, _ in found].count(found[-1][0]["inter"]), 1)
        self.assertEqual(self.remaining("log", "--axis", "fall=7,8,2")[-3:],
                         [({"inter": "2s", "fall": fall}, left) for fall, left in (("7", 6), ("8", 0), ("2", None))])
        self.refuse(2, ["tune", "log", "--axis", "intre=3s"], "inter")

    @slow
    def test_check_counts_as_tune_does(self):
        self.write("log", haproxy_log(spread(6), length=20))
        self.write("before.cfg", HAPROXY.format("2s"))
        for inter, left in (("5s", 6), ("5200ms", 0)):
            found = self.judged(HELD, self.write("now.cfg", HAPROXY.format(inter)), "--against", "before.cfg",
                                "--evidence", "log", "--on", "10", "--at-most", "1/month")
            self.assertEqual(found["evidence"]["false_alarms"], left)

    def test_time_and_nodes_that_the_log_does_not_show(self):
        self.write("log", haproxy_log(spread(2, days=3), days=3))
        found = self.ask("tune", "log", "--in", "30d", "--on", "100", "--at-most", "1/month")
        self.assertEqual((found["verdict"], found["setting"]), ("met", USUAL))
        self.assertEqual((found["evidence"]["record_s"], found["evidence"]["nodes"]), (30 * DAY, 100))
        self.refuse(2, ["tune", "log", "--in", "1d"], "3 days")
        self.refuse(2, ["tune", "log", "--on", "1"], "2 nodes")

    @slow
    def test_a_quiet_log_has_an_answer(self):
        for log in ("", haproxy_log([])):
            found = self.ask("tune", self.write("log", log), "--system", "haproxy", "--in", "30d", "--on", "10",
                             "--at-most", "1/month")
            self.assertEqual((found["alarms"]["seen"], found["setting"]), (0, USUAL))

    def test_a_count_without_lengths_keeps_its_rate(self):
        log = cassandra_log([(70_000 * i, "10.0.0.1", None) for i in range(1, 4)], days=2.5)
        found = self.ask("tune", self.write("log", log), "--axis", "phi_convict_threshold=12,8")
        self.assertEqual([one["false_alarms"] for one in found["alarms"]["remaining"]], [None, 3])
        self.assertAlmostEqual(found["simulated"][0]["false_alarms_per_month"], 36, places=3)
        self.assertEqual(found["alarms"]["seen"], 3)
        self.assertIn("The log has 3 alarms in 60 hours, or 36 a month", " ".join(found["sentences"]))

    def test_a_slow_election_is_simulated_too(self):
        found = self.ask("tune", "mongodb", "--set", "heartbeatIntervalMillis=800",
                         "--axis", "electionTimeoutMillis=14000")
        self.assertAlmostEqual(found[0]["noticed_after_s"], 14.5, delta=1)


class Check(EvidenceTest):
    def setUp(self):
        super().setUp()
        self.write("haproxy.cfg", HAPROXY.format("2s"))

    def test_logs_among_the_configurations_are_evidence(self):
        alarms = spread(20)
        self.write("a.log", haproxy_log(alarms[:1]))
        self.write("b.log", "")
        self.write("syslog", haproxy_log(alarms[1:]))
        found = self.judged(BROKEN, "haproxy.cfg", "--evidence", "a.log", "b.log", "syslog", "--at-most", "1/month")
        self.assertEqual((found["evidence"]["false_alarms"], found["file"]), (20, "haproxy.cfg"))
        self.assertIn("Taken as evidence, not as configurations: b.log and syslog.", found["sentences"])
        self.assertIn("flatline tune a.log b.log syslog --system haproxy --now inter=2s", found["sentences"][-1])
        self.refuse(2, ["check", "--evidence", "a.log", "syslog", "--at-most", "1/month"], "syslog is a log")

    @slow
    def test_a_doubt_stops_held_and_met(self):
        asked = [self.write("a.log", haproxy_log(spread(2))), "--on", "100", "--at-most", "1/month"]
        self.judged(HELD, "haproxy.cfg", "--evidence", *asked)
        self.assertEqual(self.ask("tune", *asked)["verdict"], "met")
        asked.insert(1, self.write("b.log", "words that nobody knows\n" * 20))
        self.assertIn("b.log", " ".join(self.judged(CANNOT_TELL, "haproxy.cfg", "--evidence", *asked)["doubts"]))
        found = self.ask("tune", *asked, code=10)
        self.assertEqual((found["verdict"], found["setting"]), ("undecided", USUAL))
        self.assertIn("b.log", " ".join(found["doubts"]))

    def test_an_open_alarm_may_be_false(self):
        log = haproxy_log(spread(10) + [(30 * DAY - 5, 3)]).splitlines(keepends=True)[:-1]
        found = self.judged(CANNOT_TELL, "haproxy.cfg", "--evidence", self.write("log", "".join(log)),
                            "--at-most", "1/month")
        self.assertEqual((found["evidence"]["false_alarms"], found["evidence"]["at_most"]), (10, 11))

    @slow
    def test_sessions_are_no_nodes(self):
        lines = ["%s [myid:1] - INFO  [SessionTracker:ZooKeeperServer@610] - %s\n" % (
                 f"{BEGIN + timedelta(days=day, seconds=later):%Y-%m-%d %H:%M:%S},000", text)
                 for day in range(31) for later, text in (
                     (0, f"Expiring session 0x1000{day:04x}, timeout of 20000ms exceeded"),
                     (5, f"Invalid session 0x1000{day:04x} for client /10.0.0.1:4000, probably expired"))]
        self.assertIsNone(self.ask("inspect", self.write("zk.log", "".join(lines)))["nodes"])
        asked = [self.write("zoo.cfg", "tickTime=2000\nclientPort=2181\n"), "--set", "sessionTimeout=20000",
                 "--system", "zookeeper", "--evidence", "zk.log", "--at-most", "1/month"]
        self.assertIn("the number of nodes is not known", self.judged(CANNOT_TELL, *asked)["sentence"])
        self.assertIn("with sessionTimeout 20000 (--set), ", self.judged(BROKEN, *asked, "--on", "3")["sentence"])
        self.judged(HELD, *asked, "--on", "100")

    def test_an_endless_pipe_is_no_configuration(self):
        done = subprocess.run([program.FLATLINE, "check", "-", "--within", "60s"], input=b"ttl: 30\n" * 600_000,
                              capture_output=True, check=False)
        self.assertEqual(done.returncode, 3)
        self.assertIn(b"gives more than 4 MB", done.stderr)


if __name__ == "__main__":
    main()
