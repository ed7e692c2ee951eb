#!/usr/bin/env python3
"""What a user sees while an estimate and its margins run, and is told before."""

import json
import re
import resource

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

    def report(self, *options):
        """The conclusion that `report` writes, and its processor time."""
        before = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime
        self.succeed("report", "a", *options)
        seconds = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime - before
        return [(self.folder / "a" / name).read_text() for name in ("conclusion.json", "report.html")], seconds

    @slow
    def test_a_report_repeats_no_simulation_for_the_same_question(self):
        self.write("s.json", {**GRID, "link": {"loss": 0.01, "transport": "tcp"}, "headroom": 1.5})
        self.succeed("sweep", "s.json", "--all", "--out", "a")
        first, simulating = self.report()
        again, reading = self.report()
        self.assertEqual(again, first)
        self.assertLess(reading, simulating / 2)
        for question in (["--at-most", "1/day"], ["--headroom", "3"]):
            other = self.report(*question)[0]
            (self.folder / "a/.flatline-findings").unlink()
            self.assertEqual(self.report(*question)[0], other)
            self.assertNotEqual(other, first)
        self.assertEqual(self.report()[0], first)
        cells = (self.folder / "a/cells.csv").read_text()
        header, *_, last = cells.splitlines(keepends=True)
        self.write("a/cells.csv", header + last)
        of_one_row = self.report()[0]
        (self.folder / "a/.flatline-findings").unlink()
        self.assertEqual(self.report()[0], of_one_row)
        self.write("a/cells.csv", cells)
        self.report()
        with open(self.folder / "a/.flatline-findings", "r+") as findings:
            findings.seek(70)
            findings.write("9 9 9 9")
        self.assertEqual(self.report()[0], first)

    def test_equal_entries_of_links_give_the_estimate_of_one_entry(self):
        def rates(entries):
            links = [{"from": nodes, "to": "monitor", "loss": 0.05} for nodes in entries]
            self.write("s.json", {**GRID, "nodes": {"worker": 6, "monitor": 1}, "links": links})
            rows = self.succeed("sweep", "s.json", "--format", "json", "--out", f"of-{len(entries)}").out
            return [row["false_alarms_per_node_month_hi"] for row in json.loads(rows)]
        far = ["worker/3", "worker/4", "worker/5"]
        self.assertEqual(rates(far), rates([far]))

    def test_only_a_long_estimate_is_proposed_with_its_cost(self):
        for timeouts, is_long in (("8s,9s", False), ("8s,2h", True)):
            self.write("s.json", {**GRID, "link": {"loss": 0.01, "transport": "tcp"}})
            shown = self.succeed("sweep", "s.json", "--down-to", "none", "--axis", f"timeout={timeouts}", "--summary")
            proposal = re.search(r"To estimate .* --down-to", flowing(shown.out))[0]
            self.assertEqual("on one core" in proposal, is_long, proposal)

    @slow
    def test_the_choice_comes_before_the_margins_and_the_bar_never_goes_back(self):
        self.succeed("init", "--transport", "tcp")
        for command in ("tune", "sweep"):
            shown = self.written_to_terminal(command, "scenario.json", "-j1")[1]
            percents = [int(one) for one in re.findall(r"\r\x1b\[K\S+ +(\d+) %", shown)]
            self.assertGreater(len(percents), 2)
            self.assertEqual(percents, sorted(percents))
        self.assertEqual(shown.count("Recommended:"), 1)
        self.assertLess(shown.index("Recommended:"), shown.index("trying worse faults"))


if __name__ == "__main__":
    main()
