#!/usr/bin/env python3
"""What a user sees while an estimate and its margins run, and is told before."""

import json
import re

from program import ProgramTest, flowing, main, small
from tiers import slow

PAUSES = {"stall": {"nodes": "worker", "mean_time_between": "2h",
                    "length": {"lognormal": {"median": "200ms", "sigma": 1}}}}
GRID = small(faults=[PAUSES], link={"loss": 0.01}, sweep={"timeout": ["3s", "6s", "12s"]}, down_to="1/year")


class Waiting(ProgramTest):
    def margins(self, folder):
        return json.loads((self.folder / folder / "conclusion.json").read_text())["margins"]

    @slow
    def test_threads_change_no_byte_and_margins_can_be_left_out(self):
        self.write("s.json", GRID)
        for folder, option in (("a", "-j1"), ("b", "-j3"), ("c", "--no-margins")):
            self.succeed("sweep", "s.json", "--summary", "--out", folder, option)
        self.assertEqual(len({(self.folder / folder / "cells.csv").read_bytes() for folder in "abc"}), 1)
        self.assertEqual(self.margins("a"), self.margins("b"))
        self.assertTrue(self.margins("a"))
        self.assertEqual(self.margins("c"), [])

    def test_only_a_long_estimate_is_proposed_with_its_cost(self):
        for timeouts, is_long in (("8s,9s", False), ("8s,2h", True)):
            self.write("s.json", {**GRID, "link": {"loss": 0.01, "transport": "tcp"}})
            shown = self.succeed("sweep", "s.json", "--down-to", "none", "--axis", f"timeout={timeouts}", "--summary")
            proposal = re.search(r"Add --down-to [^.]*", flowing(shown.out))[0]
            self.assertEqual("on one core" in proposal, is_long, proposal)

    @slow
    def test_the_choice_comes_before_the_margins_and_the_bar_never_goes_back(self):
        self.succeed("init", "--transport", "tcp")
        for command in ("tune", "sweep"):
            shown = self.written_to_terminal(command, "scenario.json", "-j1")[1]
            percents = [int(one) for one in re.findall(r"\r\x1b\[K\S+ +(\d+) %", shown)]
            self.assertGreater(len(percents), 2)
            self.assertEqual(percents, sorted(percents))
        self.assertEqual(shown.count("Send every"), 1)
        self.assertLess(shown.index("Send every"), shown.index("trying worse faults"))


if __name__ == "__main__":
    main()
