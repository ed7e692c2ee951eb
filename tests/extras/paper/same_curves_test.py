#!/usr/bin/env python3
"""figure prints the curves of a sweep's page."""

import csv
import re

from grids import GRIDS, grid
from program import ProgramTest, flowing, main, small
from tiers import slow


class SameCurves(ProgramTest):
    def read(self, name):
        return (self.folder / "r" / name).read_text(encoding="utf-8")

    @slow
    def test_figure_marks_the_choice_and_says_that_rates_are_estimated(self):
        self.succeed("init")
        self.succeed("sweep", "scenario.json", "--out", "own", "--summary")
        self.assertIn("are estimated, not counted", " ".join(self.succeed("figure", "own").out.split()))
        page, printed = ((self.folder / "own" / name).read_text(encoding="utf-8")
                         for name in ("latency_mistakes.svg", "curves.svg"))
        choice = re.search(r'class="chosen inside"[^>]*>recommended: ([^<]+<)', page).group(1)
        for text in (">" + choice, "your limits", "(estimated)"):
            self.assertIn(text, printed)
        self.assertRegex(printed, r'fill="#0B6BB8"[^>]*>every 500 ms<')

    def test_figure_says_when_it_cannot_use_the_curves(self):
        scenario = small(sweep={"timeout": ["2.5s", "4.5s"]})
        del scenario["down_to"]
        self.succeed("sweep", self.write("s.json", scenario), "--out", "r", "--summary", "--no-margins")
        curves = self.folder / "r" / "curves.csv"

        def said():
            done = self.succeed("figure", "r")
            return flowing(done.out + done.err)

        curves.write_bytes(curves.read_bytes().replace(b"\n", b"\r\n"))
        self.assertIn("curves.csv cannot be used", said())
        curves.unlink()
        self.assertIn("curves.csv is missing", said())
        self.succeed("report", "r")
        self.assertNotIn("only the listed settings", said())

    def test_figure_draws_the_worst_group_unless_the_limit_is_per_cluster(self):
        self.write("s.json", small(nodes={"worker": 4, "monitor": 1}, sweep={"timeout": ["1.5s", "2.5s"]},
                                   links=[{"from": "worker/0", "to": "monitor", "loss": 0.2}]))
        self.succeed("sweep", "s.json", "--out", "r")
        said = flowing(self.succeed("figure", "r").out)
        self.assertIn("that of the worst group", said)
        for row, point in zip(*(csv.DictReader(self.read(name).splitlines()) for name in ("cells.csv", "figure.csv"))):
            for whose in ("", "worst_group_"):
                self.assertAlmostEqual(float(point[whose + "mistake_rate_per_s"]) * 30 * 86400
                                       / float(row[whose + "false_alarms_per_node_month"]), 1)
            self.assertIn(f" {float(point['worst_group_mistake_rate_per_s']):.3g} [", said)
        self.flatline("sweep", "s.json", "--out", "r", "--at-most", "1/day per cluster")
        self.assertNotIn("worst group", flowing(self.succeed("figure", "r").out))

    def test_a_formula_takes_a_heartbeat_on_its_deadline_as_late(self):
        """Each rate has thousands of false alarms, so 10 % are many standard errors. A tie in time gives a fifth."""
        bursts = {"gilbert_elliott": {"good_mean": "4s", "bad_mean": "1s"}}
        for number, loss in enumerate((0.2, bursts)):
            self.write("s.json", small(link={"delay": "100ms", "loss": loss}, duration="1d", detectors=[
                {"fixed_timeout": {"timeout": "3s"}}, {"nfd_s": {"shift": "2100ms"}}]))
            self.succeed("run", "s.json", "--out", f"r/{number}")
            self.succeed("figure", f"r/{number}")
            for point in csv.DictReader(self.read(f"{number}/figure.csv").splitlines()):
                self.assertAlmostEqual(float(point["formula_mistake_rate_per_s"]) / float(point["mistake_rate_per_s"]),
                                       1, delta=0.1)

    def test_pings_have_a_line_for_each_interval(self):
        scenario = grid("pings", duration="1h", link={"loss": 0.2, "transport": "tcp"},
                        watch={"pull": {"from": "monitor", "to": "worker", "interval": "2s", "fall": 1}},
                        sweep={"interval": ["2s", "5s"], "timeout": ["1s", "2s", "4s"]})
        del scenario["detectors"]
        self.succeed("sweep", self.write("s.json", scenario), "--out", "r", "--quiet")
        self.succeed("figure", "r")
        for label in ("Ping and wait", "every 2 s", "every 5 s", "Disconnects of one node, by wait"):
            self.assertIn(label, self.read("curves.svg"))
        self.assertIn(">interval 5 s<", self.read("figure.svg").replace("pull, ", ""))

    @slow
    def test_figure_prints_the_same_curves_with_bands_on_request(self):
        self.succeed("sweep", self.write("s.json", GRIDS["three-detectors"]), "--out", "r", "--quiet")
        self.succeed("figure", "r", "--label", "phi_normal=Hayashibara", "--only", "interval=250ms", "--only",
                     "interval=2s")
        for name in ("curves.svg", "curves.tex"):
            for label in ("Fixed timeout", "Hayashibara", "every 250 ms", "every 2 s", "once an hour", "3.5 s"):
                self.assertIn(label, self.read(name))
            self.assertNotIn("every 1 s", self.read(name))
        for bands in ((), ("--bands",)):
            self.succeed("figure", "r", *bands)
            for name, band in (("curves.svg", 'opacity="0.12"'), ("figure.svg", 'opacity="0.12"'),
                               ("figure.tex", "opacity=.12")):
                self.assertEqual(band in self.read(name), bool(bands), name)
        # Nine lines are too many for one panel of a paper, so each detector has its own.
        self.assertIn(">interval 250 ms<", self.read("figure.svg"))
        self.assertIn(">fixed timeout<", self.read("figure.svg"))


if __name__ == "__main__":
    main()
