#!/usr/bin/env python3
"""The shortcuts that keep ordinary questions cheap give the figures of the long way."""

import csv
import io
import os
import subprocess

import program
from program import ProgramTest, estimated, main, small
from tiers import slow

RATE = "false_alarms_per_node_month"


class Shortcuts(ProgramTest):
    def rows(self, scenario, *options):
        done = self.succeed("sweep", self.write("s.json", scenario), "--format", "csv", *options)
        return list(csv.DictReader(io.StringIO(done.out)))

    def test_values_of_fall_share_a_world_and_have_the_counts_of_their_own(self):
        pull = {"from": "monitor", "to": "worker", "interval": "1s", "timeout": "300ms", "fall": 2}
        scenario = small(watch={"pull": pull}, link={"round_trip": "20ms", "loss": 0.1}, down_to="none",
                         warm_up="1m")
        del scenario["detectors"]
        # Older folders know their rows by number, so the last axis always changes fastest.
        first = self.rows({**scenario, "sweep": {"fall": [1, 2, 3], "interval": ["1s", "2s"]}})
        self.assertEqual([row["fall"] for row in first], list("112233"))
        together = self.rows({**scenario, "sweep": {"interval": ["1s", "2s"], "fall": [1, 2, 3]}})
        self.assertEqual([row["fall"] for row in together], list("123123"))
        for row in together:
            (alone,) = self.rows({**scenario, "sweep": {"fall": [int(row["fall"])],
                                                        "interval": [row["interval_s"] + "s"]}})
            self.assertEqual(row["mistakes"], alone["mistakes"], row)
        self.assertGreater(len({row["mistakes"] for row in together}), 3)

    def test_falls_and_waits_of_pings_keep_the_order_of_their_cells(self):
        pull = {"from": "monitor", "to": "worker", "interval": "1s", "timeout": "300ms", "fall": 2}
        scenario = small(watch={"pull": pull}, link={"round_trip": "20ms", "transport": "tcp"}, down_to="none",
                         sweep={"timeout": ["300ms", "600ms"], "fall": [1, 2]})
        del scenario["detectors"]
        self.assertEqual([(row["fall"], row["timeout_s"]) for row in self.rows(scenario)],
                         [("1", "0.3"), ("1", "0.6"), ("2", "0.3"), ("2", "0.6")])

    def test_the_timeline_of_a_shared_world_has_the_setting_of_the_choice(self):
        pull = {"from": "monitor", "to": "worker", "interval": "1s", "timeout": "300ms", "fall": 1}
        scenario = small(watch={"pull": pull}, link={"round_trip": "20ms", "loss": 0.1}, down_to="none",
                         sweep={"fall": [1, 4]})
        del scenario["detectors"]
        self.succeed("sweep", self.write("s.json", scenario), "--within", "10s", "--out", "swept")
        self.assertIn("4 failed checks", " ".join(self.succeed("timeline", "swept", "--format", "table").out.split()))

    def test_a_team_with_two_kinds_of_clients_gets_the_rates_of_both(self):
        watch = {"session": {"clients": ["a", "b"], "servers": "m", "timeout": "8s", "tick": "2s"}}
        scenario = {"nodes": {"a": 2, "b": 1, "m": 1}, "watch": watch, "duration": "1h", "down_to": "1/day",
                    "link": {"delay": "2ms", "loss": 0.1}, "sweep": {"timeout": ["8s", "32s"]},
                    "links": [{"from": "b", "to": "m", "both_ways": True, "loss": 0.2}]}
        self.succeed("sweep", self.write("s.json", scenario), "--summary", "--within", "60s", "--no-margins")

    @slow
    def test_plain_runs_agree_with_a_long_count(self):
        scenario = estimated(nodes={"worker": 1, "monitor": 1}, duration="2m", faults=[],
                             watch={"push": {"from": "worker", "to": "monitor", "interval": "100ms"}},
                             link={"delay": {"lognormal": {"median": "140ms", "sigma": 0.1}}, "loss": 0.0005,
                                   "correlation_time": "1s"},
                             detectors=[{"nfd_e": {"safety_margin": "50ms", "window": 1000}}],
                             sweep={"safety_margin": ["30ms", "45ms", "60ms"]})
        counts = self.rows({**scenario, "duration": "5d", "down_to": "none"})
        for estimate, count in zip(self.rows(scenario), counts, strict=True):
            self.assertEqual(estimate["estimated"], "down to 1/year")
            # Both intervals are narrower than 15 %, so a third allows for four standard errors.
            self.assertAlmostEqual(float(estimate[RATE]) / float(count[RATE]), 1, delta=1 / 3)

    def test_the_page_of_a_very_long_wait_needs_little_memory(self):
        scenario = small(detectors=[{"fixed_timeout": {"timeout": "3s"}, "dead_after": "365d"}], down_to="none",
                         sweep={"timeout": ["3s", "5s"]})
        # The address sanitizer would hold back 256 MB of freed memory.
        environment = {**self.environment, "ASAN_OPTIONS": "quarantine_size_mb=0"}
        command = [program.FLATLINE, "sweep", self.write("s.json", scenario), "--summary", "--out", "r", "--quiet"]
        with subprocess.Popen(command, cwd=self.folder, env=environment, stdout=subprocess.DEVNULL) as process:
            _, status, usage = os.wait4(process.pid, 0)
        self.assertEqual(status, 0)
        self.assertLess(usage.ru_maxrss, 500_000)  # kB
        self.assertTrue((self.folder / "r/report.html").is_file())


if __name__ == "__main__":
    main()
