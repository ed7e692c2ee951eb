#!/usr/bin/env python3
"""Scenarios as a user writes them down, beside trials of real systems (tests/data/trials)."""

import collections
import csv
import statistics

from program import ProgramTest, main
from real_trials import trials
from tiers import slow


class Trials(ProgramTest):
    def times(self, *arguments, is_closed=False):
        """Mean, median and 90 % quantile until a crash is noticed, in seconds. Closed connections have only a mean."""
        folder = f"r{len(list(self.folder.iterdir()))}"
        self.succeed("run", *arguments, "--out", folder, "--quiet")
        with open(self.folder / folder / "cells.csv", newline="", encoding="utf-8") as file:
            row = next(row for row in csv.DictReader(file) if row["state"] in ("suspected", "pull"))
        if is_closed:
            return [float(row["crash_detection_time_mean_s"])]
        return [float(row[f"detection_time_{part}_s"]) for part in ("mean", "p50", "p90")]

    def hold_against(self, times, simulated, delta):
        tenths = statistics.quantiles(times, n=10)
        for real, value in zip((statistics.mean(times), tenths[4], tenths[8]), simulated):
            with self.subTest(real=real):
                self.assertAlmostEqual(value / real, 1, delta=delta)

    def down(self, inter_ms, notice):
        """The same until a server that crashes is DOWN."""
        # Without `timeout check` a check may take as long as the interval, and the next one begins that long after it.
        checks = {"from": "balancer", "to": "server", "interval": f"{inter_ms}ms", "timeout": f"{inter_ms}ms",
                  "next": "after_reply", "fall": 3, "rise": 2}
        crash = {"nodes": "server", "mean_time_between": "10m", "down": "1m", "notice": notice}
        self.write("s.json", {"name": "checks", "duration": "4h", "nodes": {"server": 40, "balancer": 1},
                              "link": {"delay": "100us"}, "watch": {"pull": checks}, "faults": [{"crash": crash}]})
        return self.times("s.json", is_closed=notice == "closed")

    @slow
    def test_a_server_that_fails_is_down_when_haproxy_says_so(self):
        seen = collections.defaultdict(list)
        for trial in trials("haproxy"):
            if trial["down_ms"] is not None:  # A tcp check never sees a frozen server.
                notice = "closed" if trial["failure"] == "killed" else "none"
                seen[trial["inter_ms"], notice].append(trial["down_ms"] / 1000)
        self.assertEqual(len(seen), 4)
        for (inter_ms, notice), times in sorted(seen.items()):
            with self.subTest(inter_ms=inter_ms, notice=notice):
                # A hundred trials tell the quantiles to 4 %.
                self.hold_against(times, self.down(inter_ms, notice), 0.05)

    @slow
    def test_a_node_that_is_frozen_is_down_when_erlang_says_so(self):
        # The machine was shared, and stalled now and then.
        frozen = [trial["down_ms"] / 1000 for trial in trials("erlang")
                  if trial["failure"] == "frozen" and trial["stall_ms"] <= 250]
        self.assertGreater(len(frozen), 15)
        simulated = self.times("erlang", "--set", "net_ticktime=8", "--set", "nodes=100", "--set", "/faults=[]",
                               "--set", "duration=10m")
        # Twenty trials tell the mean to 2 %, and quantiles to 4 %.
        self.hold_against(frozen, simulated, 0.08)


if __name__ == "__main__":
    main()
