#!/usr/bin/env python3
"""A detector as a program gets the rows of its built-in twin."""

import json
import os
import re
import subprocess

import program
from program import flowing, main, small
from tiers import slow
from with_programs import CRASHES, DETECTORS, ROUGH, WithPrograms, mine, rough

TIMEOUT = {"fixed_timeout": {"timeout": "2s"}}
PHI = {"phi_exponential": {"threshold": 1, "window": 50}}
NEWEST = {"fixed_timeout": {"timeout": "2s", "restart_on": "newest"}, "label": "newest"}
PAUSES = {"stall": {"nodes": "monitor", "mean_time_between": "5m", "length": {"uniform": ["1s", "6s"]}}}
CHECKS = {"pull": {"from": "monitor", "to": "worker", "interval": "1s", "timeout": "800ms"}}
WORLDS = {
    "monitors that pause and restart": {
        "nodes": {"worker": 2, "monitor": 3},
        "faults": [CRASHES, PAUSES, {"crash": {"nodes": "monitor", "mean_time_between": "20m", "down": "5s"}}]},
    "tcp": {"link": {"delay": "50ms", "loss": 0.25, "transport": "tcp"}},
    "a tie at every loss": {"link": {"delay": "10ms", "loss": 0.2}},
    "health checks": {"watch": CHECKS, "link": {"delay": "20ms", "loss": 0.2}},
    "pings over tcp": {"watch": CHECKS, "link": {"delay": "20ms", "loss": 0.2, "transport": "tcp"}},
    "all to all": {"nodes": {"worker": 3}, "watch": {"all_to_all": {"members": "worker", "interval": "1s"}}},
    "gossip that detectors judge": {
        "nodes": {"worker": 4}, "duration": "20m",
        "watch": {"gossip": {"members": "worker", "style": "cassandra", "interval": "1s"}}},
    "a shared queue": {"link": {**ROUGH, "queue": {"bytes_per_second": 1000, "buffer_bytes": 5000, "shared": "up"}}},
    "wrong clocks": {"clocks": [{"nodes": "monitor", "drift_ppm": 500, "granularity": "4ms"}]},
    "a sample of a fleet": {"nodes": {"worker": 500, "monitor": 1}, "sample_nodes": 3, "replications": 2},
}


class Twins(WithPrograms):
    @slow
    def test_a_timeout_and_phi_match_on_a_link_that_loses_reorders_and_restarts(self):
        self.write("s.json", rough(detectors=[TIMEOUT, PHI, NEWEST], duration="2h",
                                   sweep={"timeout": ["2s", "3.5s"], "threshold": [1, 1.5]}))
        rows = self.rows("sweep", "s.json", *mine("timeout"), *mine("phi", label="phi", settings="1,1.5"),
                         *mine("newest", label="late"))
        self.assert_twins(rows, "mine", "fixed_timeout", 1e-9)
        # flatline cannot see into a program, so it does not blame the empty window after a restart.
        self.assert_twins(rows, "phi", "phi_exponential", 0.01, causes=())
        self.assert_twins(rows, "late", "newest", 1e-9)

    @slow
    def test_a_timeout_matches_in_worlds_of_all_kinds(self):
        for name, changes in WORLDS.items():
            with self.subTest(name):
                self.write("s.json", rough(**changes))
                self.assert_twins(self.rows("sweep", "s.json", *mine("timeout")), "mine", "fixed_timeout", 1e-9)

    @slow
    def test_what_the_monitor_makes_of_a_verdict_holds_for_a_program_too(self):
        self.write("s.json", rough())
        for option in ("dead_after=500ms", "check_every=700ms", "trust_after=3"):
            rows = self.rows("sweep", "s.json", *mine("timeout"), "--set", option)
            self.assert_twins(rows, "mine", "fixed_timeout", 0.001)  # Rows of one line share a histogram.

    def test_a_replay_matches_too_and_pools_its_traces(self):
        self.write("s.json", rough(faults=[]))
        for seed in "12":
            self.succeed("run", "s.json", "--seed", seed, "--record", f"{seed}.csv")
        rows = self.rows("replay", "1.csv", "2.csv", "--detector", "fixed_timeout", "--axis", "timeout=2s,3.5s",
                         *mine("timeout"), "--out", "r")
        self.assert_twins(rows, "mine", "fixed_timeout", 1e-9)
        self.assertIn(",mine,", (self.folder / "r/timeline.csv").read_text())


class SameBytes(WithPrograms):
    @slow
    def test_threads_engines_and_buffering_change_no_byte(self):
        self.write("s.json", rough(nodes={"worker": 3, "monitor": 2}, duration="10m"))
        ways = [("-j1",), ("-j3",), ("--engine", "event")]
        for number, way in enumerate(ways):
            self.succeed("sweep", "s.json", *mine("phi"), *way, "--out", f"r{number}")
        self.succeed("sweep", "s.json", *mine("phi", "hoard"), "--out", "hoarded")
        for other in ("r1", "r2", "hoarded"):
            self.assertEqual(self.tables(other), self.tables("r0"), other)

    @slow
    def test_shards_merge_without_the_program(self):
        self.write("s.json", rough(nodes={"worker": 3, "monitor": 1}, duration="10m"))
        self.succeed("sweep", "s.json", *mine("phi"), "--out", "whole")
        self.succeed("sweep", "s.json", *mine("phi"), "--out", "r", "--shard", "1/2")
        other = self.flatline("sweep", "s.json", *mine("phi"), "--out", "r", "--shard", "2/2", SLACK="1")
        self.assertEqual((other.code, "other answers" in other.err), (4, True), other)
        self.succeed("sweep", "s.json", *mine("phi"), "--out", "r", "--shard", "2/2")
        self.succeed("merge", "r")
        self.assertEqual(self.tables("r"), self.tables("whole"))

    def test_the_other_detectors_keep_their_rows_and_their_estimate(self):
        self.write("s.json", small(down_to="1/year", warm_up="1m", nodes={"worker": 1, "monitor": 2}, duration="10m",
                                   detectors=[{"program": {}, "label": "mine"}, TIMEOUT], link={"loss": 0.02}))
        rows = self.rows("sweep", "s.json", *mine("timeout"))
        self.assertEqual({row["estimated"].split(", because ")[-1] for row in rows if row["label"] == "mine"},
                         {"the estimate cannot serve a program"})
        alone = self.rows("sweep", "s.json", "--set", f"/detectors={json.dumps([TIMEOUT])}")
        for own, other in zip(alone, [row for row in rows if row["label"] != "mine"], strict=True):
            self.assertEqual({**other, **own, "cell": 0}, {**other, "cell": 0})
        self.assertIn("cannot serve a program", flowing(self.succeed("sweep", "s.json", *mine("timeout")).err))


class Lines(WithPrograms):
    @slow
    def test_the_lines_are_those_of_the_manual(self):
        scenario = rough(nodes={"worker": 1, "monitor": 1}, link={"delay": "5ms", "loss": 0.1}, sweep={})
        del scenario["detectors"], scenario["warm_up"]
        self.write("s.json", scenario)
        listen = ["--program", f"mine=tee lines | {DETECTORS} timeout"]
        rows = self.rows("sweep", "s.json", *listen, "--axis", "mine.setting=2,0.00001,1000000,-1")
        self.assertEqual([(row["kind"], row["mine.setting"], row["mine.window"]) for row in rows],
                         [("program", setting, 1000) for setting in (2, 0.00001, 1000000, -1)])
        lines = (self.folder / "lines").read_text().splitlines()
        beats = [line for line in lines if line != "start 2 0.00001 1000000 -1"]
        self.assertTrue(lines[0].startswith("start") and 2 < len(lines) - len(beats) < 20)  # one for each restart
        self.assertTrue(all(re.fullmatch(r"beat [1-9]\d*\.\d{9} \d+", line) for line in beats))
        times = [float(line.split()[1]) for line in beats]
        self.assertEqual(times, sorted(times))
        self.assertAlmostEqual(times[-1], 3600 + 1500, delta=25)
        self.succeed("run", "s.json", *listen, "--set", "mine.window=100")
        lines = (self.folder / "lines").read_text().splitlines()
        self.assertEqual(lines[0], "start 0")
        self.assertAlmostEqual(float(lines[-1].split()[1]), 3600 + 150, delta=25)

    def test_numbers_may_be_written_as_languages_write_them(self):
        self.write("s.json", rough(duration="10m"))
        plain = self.rows("sweep", "s.json", *mine("timeout"))
        awk = """awk '$1 == "beat" { printf " %.12E\\t%.14f\\r\\n", $2 + 2, $2 + 3.5 }'"""
        self.assertEqual(self.rows("sweep", "s.json", "--program", f"mine={awk}", *mine()[2:]), plain)

    def test_the_window_of_another_detector_is_no_axis_of_the_program(self):
        self.write("s.json", rough(duration="10m", detectors=[PHI], sweep={"window": [10, 20]}))
        self.assertEqual([row["label"] for row in self.rows("sweep", "s.json", *mine("timeout", settings="2"))],
                         ["phi_exponential", "phi_exponential", "mine"])

    @slow
    def test_memory_does_not_grow_with_the_run(self):
        """Held in memory, the answers of the longer run would take 40 MiB more."""
        def peak_kib(duration):
            self.write("s.json", small(duration=duration, nodes={"worker": 1, "monitor": 2}))
            awk = """awk '$1 == "beat" { printf "%.3f %.3f %.3f %.3f\\n", $2 + 2, $2 + 3, $2 + 4, $2 + 5 }'"""
            process = subprocess.Popen(
                [program.FLATLINE, "sweep", "s.json", "--program", f"mine={awk}", "--axis", "mine.setting=2,3,4,5"],
                cwd=self.folder, env={**self.environment, "ASAN_OPTIONS": "quarantine_size_mb=0"},
                stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
            self.assertEqual(process.returncode, 0)
            return usage.ru_maxrss
        self.assertLess(peak_kib("6d") - peak_kib("1d"), 6 * 1024)


class Answers(WithPrograms):
    @slow
    def test_the_program_gets_a_curve_and_can_be_the_choice(self):
        self.write("s.json", rough(faults=[], sweep={"timeout": ["2s", "20s"]}))
        asked = [*mine("timeout", settings="2,4,9,12"), "--at-most", "200/day", "--summary", "--out", "r"]
        text = flowing(self.succeed("sweep", "s.json", *asked).out)
        self.assertRegex(text, r"^Recommended: mine with setting \d+\.")
        self.assertNotIn("flatline tune", text)
        self.assertIn(">mine<", (self.folder / "r/latency_mistakes.svg").read_text())
        self.assertTrue(text.startswith(flowing(self.succeed("report", "r", "--summary").out)))

    def test_a_missed_target_does_not_point_to_tune(self):
        self.write("s.json", rough(faults=[]))
        self.succeed("run", "s.json", "--record", "t.csv")
        for view in ([], ["--summary"]):
            done = self.flatline("replay", "t.csv", *mine("timeout"), "--within", "4s", "--at-most", "100/h", *view)
            self.assertEqual(done.code, 10)
            self.assertIn("The nearest limit that", flowing(done.out + done.err))
            self.assertNotIn("tune", done.out + done.err)

    def test_a_figure_has_the_usual_detectors_and_their_grids_beside_it(self):
        self.write("s.json", rough(faults=[]))
        self.succeed("run", "s.json", "--record", "t.csv")
        for out, named, labels in (("all", [], ["fixed_timeout", "phi_normal", "nfd_e", "bertier"]),
                                   ("two", ["--detector", "Chen=nfd_e", "--detector", "ed"], ["Chen", "ed"])):
            self.succeed("figure", "t.csv", *mine("timeout"), *named, "--out", out)
            rows = [line.split(",")[2] for line in (self.folder / out / "cells.csv").read_text().splitlines()[1:]]
            self.assertEqual(list(dict.fromkeys(rows)), [*labels, "mine"])
            self.assertGreater(min(map(rows.count, labels)), 5)

    @slow
    def test_compare_catches_a_detector_that_got_worse(self):
        scenario = rough(sweep={})
        del scenario["detectors"]
        self.write("s.json", scenario)
        for out, slack in (("before", 0), ("same", 0), ("worse", -10**9)):
            self.succeed("run", "s.json", *mine("timeout")[:2], "--set", "mine.setting=3.5", "--out", out,
                         SLACK=str(slack))
        self.succeed("compare", "before", "same", "--fail-if", "worse")
        self.assertEqual(self.flatline("compare", "before", "worse", "--fail-if", "worse").code, 10)
        self.succeed("run", "s.json", *mine("timeout")[:2], "--set", "mine.setting=3.5", "--out", "stuck",
                     SLACK="-3500000000")
        stuck = self.flatline("compare", "before", "stuck", "--fail-if", "worse")
        self.assertEqual((stuck.code, "B suspects healthy nodes" in flowing(stuck.out)), (10, True), stuck)
        self.succeed("compare", "stuck", "before", "--fail-if", "worse")

    def test_a_program_that_always_or_never_suspects_is_not_chosen(self):
        self.write("s.json", rough(faults=[], sweep={"timeout": ["4s"]}))
        text = self.succeed("sweep", "s.json", *mine("timeout", settings="0"), "--summary",
                            "--program", "blind=sed -n 's/^beat.*/never/p'").out
        self.assertRegex(text, r"(?m)^> timeout 4 s")

    @slow
    def test_a_program_joins_a_product(self):
        rows = self.rows("sweep", "heartbeat", *mine("timeout"), "--set", "duration=1h", "--set", "mine.window=10")
        self.assertEqual([row["mine.setting"] for row in rows if row["label"] == "mine"], [2, 3.5])


if __name__ == "__main__":
    main()
