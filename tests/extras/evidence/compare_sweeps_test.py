#!/usr/bin/env python3
"""`compare` of two sweeps begins with the edit and both choices, and the other commands show the page's choice."""

import json

from decisions import TARGETS, world
from program import ProgramTest, flowing, main, small
from tiers import slow

LINK = {"round_trip": "4ms", "jitter": "1ms", "loss": 0.01}
FIRST = world(link=LINK, duration="10d")
LOSSY = {**FIRST, "link": {**LINK, "loss": 0.2}}


class TwoSweeps(ProgramTest):
    def sweep(self, scenario, *options):
        return self.succeed("sweep", self.write("s.json", scenario), *TARGETS, "--summary", "--no-margins", *options)

    def test_compare_judges_both_choices_in_both_worlds(self):
        self.sweep(FIRST, "--out", "a", "--prefer", "fast")
        self.sweep(LOSSY, "--out", "b", "--prefer", "fast")
        done = self.succeed("compare", "a", "b")
        said = flowing(done.out)
        self.assertTrue(said.startswith("From A to B, you changed loss from 1 % to 20 %. A's choice, timeout 20 s, no "
                                        "longer holds in B. B's choice, timeout 35 s, holds in both."), said)
        self.assertNotIn("sooner", said)
        self.assertNotIn("different rules", said)
        self.assertEqual(sum(line.lstrip(" >").startswith("timeout") for line in done.out.splitlines()), 4)
        self.assertEqual(self.flatline("compare", "a", "b", "--fail-if", "worse").code, 10)
        self.assertTrue(json.loads(self.succeed("compare", "a", "b", "--format", "json").out)["worse"])
        self.sweep(FIRST, "--out", "a", "--prefer", "cheap")
        self.assertIn("A and B differ in their preference", flowing(self.succeed("compare", "a", "b").out))

    @slow
    def test_tune_and_figure_follow_the_preference(self):
        scenario = world(prefer="quiet", down_to="1/year", current="none")
        headline = self.sweep(scenario, "--out", "r").out.splitlines()[0]
        self.assertEqual(headline, "Recommended: a timeout of 35 s.")
        self.assertIn(headline, self.succeed("tune", "s.json", *TARGETS).out)
        rings = []
        for prefer in "quiet", "fast":
            self.succeed("report", "r", "--prefer", prefer, "--no-margins")
            self.succeed("figure", "r", "--out", prefer)
            rings.append((self.folder / prefer / "curves.svg").read_text())
        self.assertNotEqual(*rings)
        self.sweep(scenario, "--out", "again")
        self.assertIn("differ in their preference", flowing(self.succeed("compare", "r", "again").out))

    @slow
    def test_two_sweeps_with_costs_compare_their_losses(self):
        hangs = {"stall": {"nodes": "worker", "mean_time_between": "1h", "length": {"exponential": {"mean": "10s"}}}}
        name = self.write("job.json", small(faults=[hangs], down_to="1/year", sweep={"timeout": ["20s", "60s", "3m"]}))
        for out, cost in ("cheap", "1s"), ("dear", "1h"):
            self.succeed("sweep", name, "--false-alarm-costs", cost, "--crashes", "1/50d", "--summary", "--out", out)
        self.assertRegex(flowing(self.succeed("compare", "cheap", "dear").out),
                         r"A's choice, timeout \w+ \w+, loses [\d.]+ % of the time in A, and [\d.]+ % in B")


if __name__ == "__main__":
    main()
