#!/usr/bin/env python3
"""The choice by costs, and its lost time beside closed forms."""

import csv
import json
import math

from decisions import Deciding, timeout, world
from program import flowing, main
from tiers import slow

NODES, MEAN, GAP, RESTART = 200, 10, 3600, 600
CRASHES = 1 / (50 * 86400)  # of a node, per second
LENGTH = {"exponential": {"mean": f"{MEAN}s"}}
OF_CLUSTER = ("--false-alarm-costs", f"{RESTART}s per cluster", "--crashes", "1/50d")
OF_NODE = ("--false-alarm-costs", f"{RESTART}s", "--crashes", "1/50d")
CHECKPOINT = {"stall": {"places": "job", "mean_time_between": f"{GAP}s", "length": LENGTH}}
HANGS = {"stall": {"nodes": "db", "mean_time_between": f"{GAP}s", "length": LENGTH}}


def job(*faults, **changes):
    keys = {"nodes": {"db": NODES, "boss": 1}, "places": {"job": ["db"]}, "faults": list(faults),
            "watch": {"push": {"from": "db", "to": "boss", "interval": "1s"}}, "link": {"delay": "1ms"},
            "detectors": [timeout("5m")], "sweep": None, "duration": None, "down_to": None}
    return world(**{**keys, **changes})


def of_one_node(wait, mean=MEAN):
    """The chance that a pause trips a node: its silence began up to one interval before the pause."""
    return math.exp(-wait / mean) * mean * (math.exp(1 / mean) - 1)


def of_any_node(wait, mean=MEAN):
    """Among so many nodes, one has been silent for nearly a whole interval."""
    return math.exp(-(wait - 1) / mean)


def seconds(row):
    return round(row["detection_time_s"])


class Costs(Deciding):
    def weigh(self, scenario, *options):
        out = f"r{next(self.numbers)}"
        said = self.flatline("sweep", self.write("s.json", scenario), "--out", out, "--summary", *options)
        self.assertIn(said.code, (0, 10), said)
        answer = json.loads((self.folder / out / "conclusion.json").read_text())
        return {**answer, "said": flowing(said.out), "code": said.code, "folder": self.folder / out}

    def assert_losses(self, answer, restarts, crashes=NODES * CRASHES):
        """Each row of the shortlist. Rates are estimated within 25 %. A crash during a pause is detected sooner,
        which takes up to 2 % off the mean."""
        for row in answer["shortlist"]:
            lost, wait = row["time_lost"], seconds(row)
            with self.subTest(wait=wait):
                self.assertAlmostEqual(lost["to_crashes"] / (crashes * (wait - 0.5)), 1, delta=0.02)
                self.assertAlmostEqual(lost["to_false_alarms"], RESTART * restarts(wait),
                                       delta=0.25 * RESTART * restarts(wait) + 0.02 * lost["share"])

    def assert_least(self, answer, restarts, crashes=NODES * CRASHES):
        """The choice loses at most 5 % more than any wait does with faults that are 1.2 times as bad."""
        def loss(wait):
            return crashes * (wait - 0.5) + RESTART * restarts(wait)

        least = min(loss(wait) for wait in range(2, 600))
        self.assertLess(loss(seconds(answer["shortlist"][0])), 1.05 * least)
        self.assertAlmostEqual(answer["choice"]["time_lost"]["with_headroom"] / least, 1, delta=0.08)

    def test_a_shared_hang_is_one_restart(self):
        answer = self.weigh(job(CHECKPOINT), *OF_CLUSTER)
        self.assert_losses(answer, lambda wait: of_any_node(wait) / (GAP + MEAN))
        self.assert_least(answer, lambda wait: of_any_node(wait, 1.2 * MEAN) / (GAP / 1.2 + 1.2 * MEAN))
        self.assertRegex(answer["said"], r"The cluster loses 0\.\d+ % of its time, in place of 1\.4 %")
        self.assertEqual((answer["prefer"], answer["costs"]["per"], answer["code"]), ("costs", "cluster", 0))
        self.assertIn("to needless restarts", (answer["folder"] / "lost_time.svg").read_text())
        self.assertIn("`lost_time.svg`", (answer["folder"] / "summary.md").read_text())

    def test_each_independent_hang_is_a_restart(self):
        answer = self.weigh(job(HANGS), *OF_CLUSTER)
        self.assert_losses(answer, lambda wait: NODES * of_one_node(wait) / (GAP + MEAN))
        self.assert_least(answer, lambda wait: NODES * of_one_node(wait, 1.2 * MEAN) / (GAP / 1.2 + 1.2 * MEAN))

    @slow
    def test_costs_of_a_node_count_each_alarm(self):
        answer = self.weigh(job(CHECKPOINT), *OF_NODE)
        self.assert_losses(answer, lambda wait: of_one_node(wait) / (GAP + MEAN), CRASHES)

    @slow
    def test_faults_at_set_times(self):
        every = {"at": "1m", "every": f"{GAP}s", "length": LENGTH}
        waits = {"timeout": ["30s", "60s", "90s"]}
        together = self.weigh(job({"stall": {"places": "job", **every}}, sweep=waits), *OF_CLUSTER)
        self.assert_losses(together, lambda wait: of_any_node(wait) / GAP)
        each = self.weigh(job({"stall": {"nodes": "db", **every}}, sweep=waits), *OF_CLUSTER)
        self.assert_losses(each, lambda wait: (1 - (1 - of_one_node(wait)) ** NODES) / GAP)

    @slow
    def test_places_of_unequal_size_stall_in_one_event(self):
        racks = job({"stall": {"places": "rack", "at": "1m", "every": f"{GAP}s", "length": "70s"}},
                    places={"rack": {"of": "db", "size": 64}}, sweep={"timeout": ["60s", "100s"]},
                    detectors=[timeout("60s")])
        answer = self.weigh(racks, *OF_CLUSTER)
        self.assert_losses(answer, lambda wait: (wait < 70) / GAP)
        self.assertIn("a pause of each of 4 places such as", (answer["folder"] / "summary.md").read_text())

    @slow
    def test_a_pause_in_a_mesh_is_one_restart(self):
        mesh = job(HANGS, nodes={"db": 6}, places=None, watch={"all_to_all": {"members": "db", "interval": "1s"}},
                   sweep={"timeout": ["30s", "60s", "90s"]}, detectors=[timeout("30s")])
        answer = self.weigh(mesh, *OF_CLUSTER)
        self.assert_losses(answer, lambda wait: 6 * of_any_node(wait) / (GAP + MEAN), 6 * CRASHES)

    def test_upper_bounds_choose_nothing(self):
        short = job(HANGS, sweep={"timeout": ["200s", "300s"]}, duration="1h", down_to="none")
        answer = self.weigh(short, *OF_CLUSTER)
        self.assertIn("Your costs did not choose: the run is too short", answer["said"])
        self.assertNotIn("Recommended", answer["said"])
        self.assertTrue(answer["choice"]["time_lost"]["is_upper_bound"])

    @slow
    def test_restarts_agree_with_the_alarms_of_a_run(self):
        """With loss, racks and a monitor that pauses. A run sees over 500 restarts, so 15 % is over three sigma."""
        pause = {"mean_time_between": "6h", "length": LENGTH}
        scenario = job({"stall": {"places": "rack", **pause}}, {"partition": {"a": "db", "b": "boss", **pause}},
                       {"stall": {"nodes": "db", **pause, "mean_time_between": "10d"}},
                       nodes={"db": 20, "boss": 1}, places={"rack": {"of": "db", "size": 5}},
                       link={"delay": "1ms", "loss": 0.02}, detectors=[timeout("15s")])
        answer = self.weigh(scenario, *OF_CLUSTER, "--axis", "timeout=15s,60s", "--headroom", "none")
        lost = next(row["time_lost"] for row in answer["shortlist"] if seconds(row) == 15)
        starts = []
        for seed in range(40):
            self.succeed("run", "s.json", "--set", f"seed={seed}", "--set", "duration=3d", "--out", f"run{seed}")
            with open(self.folder / f"run{seed}" / "mistakes.csv") as file:
                starts += sorted(float(row["start"]) + 1e6 * seed for row in csv.DictReader(file))
        restarts = 1 + sum(later - earlier > 30 for earlier, later in zip(starts, starts[1:]))
        self.assertGreater(len(starts), 3 * restarts)
        self.assertAlmostEqual(lost["to_false_alarms"] / RESTART * 120 * 86400 / restarts, 1, delta=0.15)

    @slow
    def test_headroom_keeps_away_from_a_cliff(self):
        cliff = job({"stall": {**HANGS["stall"], "length": "10s..90s"}})
        self.assertIn(seconds(self.weigh(cliff, *OF_CLUSTER)["shortlist"][0]), range(109, 125))
        bare = self.weigh(cliff, *OF_CLUSTER, "--headroom", "none")
        self.assertIn(seconds(bare["shortlist"][0]), range(91, 101))
        self.assertIsNone(bare["costs"]["headroom"])

    @slow
    def test_limits_come_first(self):
        answer = self.weigh(job(HANGS), *OF_CLUSTER, "--within", "80s")
        self.assertIn(seconds(answer["shortlist"][0]), range(77, 81))
        self.assertEqual(answer["choice"]["targets"], "met")
        quiet = self.weigh(job(HANGS), "--false-alarm-costs", "1s", "--crashes", "1/day", "--at-most", "1/month")
        self.assertIn("Your limits cost time", quiet["said"])
        self.assertIn(seconds(quiet["shortlist"][0]), range(65, 76))  # 66 s make one a month
        missed = self.weigh(job(HANGS), *OF_CLUSTER, "--within", "10s", "--at-most", "1/month")
        self.assertEqual(missed["code"], 10)

    def test_the_crashes_of_the_scenario_count(self):
        crash = {"crash": {"nodes": "db", "mean_time_between": "50d"}}
        listed = job(HANGS, crash, sweep={"timeout": ["60s", "130s", "200s"]},
                     costs={"false_alarm": f"{RESTART}s", "per": "cluster"})
        answer = self.weigh(listed)
        self.assertAlmostEqual(answer["costs"]["crashes_per_month"], NODES * 0.6, delta=0.1)
        self.assertEqual(answer["choice"]["setting"], "timeout 130 s")
        self.assertIn("A wait that you have not listed may lose less", answer["said"])
        self.assertIn("in place of 1.4 %", answer["said"])  # No axis lists the current setting.
        self.assertIn("lose", self.succeed("report", answer["folder"], "--summary").out)
        self.assertNotIn("lose", self.succeed("report", answer["folder"], "--summary", "--prefer", "fast").out)

    @slow
    def test_a_current_setting_near_the_best_stays(self):
        for sweep in (None, {"timeout": ["60s", "130s", "200s"]}):
            answer = self.weigh(job(HANGS, detectors=[timeout("131s")], sweep=sweep), *OF_CLUSTER)
            self.assertIn("Keep your current setting: timeout 131 s", answer["said"])

    @slow
    def test_alarms_that_cannot_be_joined_are_named(self):
        route = {"route_change": {"from": "db", "to": "boss", "mean_time_between": "1d", "length": "1m",
                                  "extra": "20s"}}
        self.assertIn("Each false alarm from route changes counts as a restart",
                      self.weigh(job(route), *OF_CLUSTER)["said"])

    def test_refusals(self):
        path = self.write("s.json", job(HANGS))
        self.refuse(2, ["sweep", path, "--false-alarm-costs", "1m"], "--crashes 1/90d")
        self.refuse(2, ["sweep", path, "--crashes", "1/50d"], "expected --false-alarm-costs")
        self.refuse(2, ["sweep", path, "--false-alarm-costs", "1m per rack", "--crashes", "1/50d"], "per cluster")


class RandomLengths(Deciding):
    def test_a_fault_at_set_times_draws_its_length(self):
        """Counted and estimated. The count sees over 500 occurrences that are too long: 15 % is over three sigma."""
        every = {"at": "30s", "every": "100.618s", "length": LENGTH}
        for fault in ({"stall": {"nodes": "db", **every}}, {"stall": {"places": "job", **every}},
                      {"partition": {"a": "db", "b": "boss", **every}}):
            for down_to, wait in (("none", 20), ("1/year", 80)):
                with self.subTest(fault=fault, down_to=down_to):
                    scenario = job(fault, nodes={"db": 2, "boss": 1}, detectors=[timeout(f"{wait}s")],
                                   duration="5d" if down_to == "none" else "1h", down_to=down_to)
                    row, = json.loads(self.succeed("run", self.write("s.json", scenario), "--format", "json").out)
                    # After a partition, the next heartbeat comes up to one interval later.
                    chance = of_one_node(wait - 0.5 if "partition" in fault else wait)
                    self.assertAlmostEqual(row["false_alarms_per_node_month"] * 100.618 / (30 * 86400) / chance, 1,
                                           delta=0.15 if down_to == "none" else 0.3)

    def test_the_resolved_scenario_gives_the_same_rows(self):
        every = {"at": "30s", "every": "100s", "length": "1s..30s"}
        scenario = job({"stall": {"places": "rack", **every}}, {"stall": {"nodes": "db", **every}},
                       nodes={"db": 4, "boss": 1}, places={"rack": {"of": "db", "size": 2}},
                       detectors=[timeout("20s")], duration="1d", down_to="none")
        self.succeed("run", self.write("s.json", scenario), "--out", "first")
        self.succeed("run", "first/scenario.json", "--out", "again", "--engine", "event")
        self.assertEqual(*((self.folder / name / "cells.csv").read_text() for name in ("first", "again")))


if __name__ == "__main__":
    main()
