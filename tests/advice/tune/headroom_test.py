#!/usr/bin/env python3
"""tune with headroom, unlike groups and conditions."""

import json

from decisions import Deciding, world
from program import WIDE, main
from tiers import slow

JOBS = world(nodes={"db": 20, "far": 10, "boss": 1}, sample_nodes=5, down_to="1/year", duration="12h",
             watch={"push": {"from": ["db", "far"], "to": "boss", "interval": "5s", "jitter": 0.1}},
             link={"transport": "tcp", "delay": "20ms..60ms"}, sweep={"timeout": ["30s", "45s", "90s", "120s"]},
             faults=[{"partition": {"a": "far", "b": "boss", "mean_time_between": "7d", "length": "5s..60s"}}])
ASKED = ("--within", "130s", "--at-most", "0.8/month")


class Tune(Deciding):
    def tune(self, scenario, *options):
        return json.loads(self.succeed("tune", self.write("t.json", scenario), *options, "--format", "json").out)

    @slow
    def test_a_lucky_gap_between_retries_is_no_headroom(self):
        swept = self.decide(JOBS, "--headroom", "1.5", "--no-margins", targets=ASKED)
        tuned = self.tune(JOBS, *ASKED, "--headroom", "1.5")
        self.assertEqual((swept.choice["setting"], tuned["setting"]["timeout"]), ("timeout 2 min", "2m"))
        self.assertEqual(tuned["headroom"], swept.choice["headroom"])
        self.assertLess(tuned["headroom"], 1.5)
        self.assertCountEqual([group["name"] for group in tuned["groups"]], ["far", "db"])

    @slow
    def test_a_search_finds_headroom(self):
        # By the formula of core/conclusion/headroom_test.py, 12.4 s meet the target, and 18.9 s have headroom.
        found = self.tune(world(sweep=None, down_to=None), "--at-most", "1/day", "--headroom", "1.5")
        self.assertEqual(found["headroom"], 1.5)
        self.assertTrue(18.5 < found["detection_time_s"]["p99"] < 26, found["setting"])

    @slow
    def test_costs_under_two_conditions(self):
        said = self.succeed("tune", self.write("t.json", JOBS), "--axis", "partition_every=1w,1y", "--crashes",
                            "1/month", "--false-alarm-costs", "10m", "--now", "timeout=30s", "--out", "t",
                            **WIDE).out
        self.assertIn("worst case for partition_every", said)
        self.assertRegex(said, "alone, timeout 30 s would lose .* If that guess is wrong")
        self.assertIn("if a false alarm costs", (self.folder / "t" / "report.html").read_text())
        self.assertIn("partition_every from 1w to 1y", (self.folder / "t" / "settings.csv").read_text())

    @slow
    def test_tune_and_sweep_weigh_costs_alike(self):
        costs = ("--false-alarm-costs", "10m per cluster", "--crashes", "1/month")
        jobs = {**JOBS, "link": {"delay": "20ms"}, "sweep": {}}
        del jobs["duration"]
        swept = self.decide(jobs, *costs, targets=()).choice
        tuned = self.tune(jobs, *costs)
        self.assertEqual(["timeout=" + tuned["setting"]["timeout"]], swept["set"])
        self.assertAlmostEqual(tuned["time_lost_share"] / swept["time_lost"]["share"], 1, delta=0.001)
        self.refuse(2, ["tune", "etcd", *costs], "costs per cluster need a scenario")

    @slow
    def test_headroom_needs_a_target(self):
        said = self.succeed("tune", self.write("t.json", world()), "--headroom", "1.5", **WIDE).out
        self.assertIn("Headroom is not known: it needs --within or --at-most", said)

    @slow
    def test_tune_and_sweep_name_the_same_incident(self):
        swept = self.decide(JOBS, "--no-margins", "--axis", "timeout=30s,45s", targets=("--at-most", "2/month"))
        incident = json.loads((swept.folder / "conclusion.json").read_text())["incidents"]
        self.assertEqual(incident["nodes"], 10)
        self.assertEqual(self.tune(JOBS, "--axis", "timeout=30s,45s", "--at-most", "2/month")["incidents"], incident)

    def test_a_product_has_no_headroom(self):
        self.refuse(2, ["tune", "etcd", "--headroom", "1.5"], "expected a scenario")


if __name__ == "__main__":
    main()
