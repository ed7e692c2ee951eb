#!/usr/bin/env python3
"""A sweep measures its lines between the listed values. The oracle is the formula for independent loss and delay."""

import bisect
import csv
import json
import math
import re
from statistics import NormalDist

from program import WIDE, ProgramTest, main, small
from tiers import slow

LOSS, MEDIAN, SIGMA = 0.02, 0.05, 0.8
STEPS = small(link={"delay": {"lognormal": {"median": f"{MEDIAN}s", "sigma": SIGMA}}, "loss": LOSS},
              down_to="1/year", sweep={"timeout": ["1.5s", "3s", "7s"]}, prefer="fast")
RATE, TIMEOUT = "false_alarms_per_node_month", "fixed_timeout.timeout_s"
DELAYS = [MEDIAN * math.exp(SIGMA * NormalDist().inv_cdf((i + 0.5) / 200)) for i in range(200)]


def true_rate(timeout):
    """A heartbeat arrives, and each later one is lost or misses the deadline."""
    def fails(room):
        return 1 if room <= 0 else 1 - (1 - LOSS) * NormalDist(0, SIGMA).cdf(math.log(room / MEDIAN))

    silent = sum(math.prod(fails(timeout + own - k) for k in range(1, int(timeout) + 3)) for own in DELAYS)
    return (1 - LOSS) * silent / len(DELAYS) * 30 * 86400


class Curves(ProgramTest):
    def sweep(self, scenario, *options, out="a"):
        self.write("s.json", scenario)
        return self.flatline("sweep", "s.json", "--why", "--no-margins", "--out", out, *options, **WIDE)

    def text(self, name):
        return (self.folder / name).read_text(encoding="utf-8")

    def points(self, folder="a"):
        return list(csv.DictReader(self.text(f"{folder}/curves.csv").splitlines()))

    def between(self):
        return json.loads(self.text("a/conclusion.json"))["between"]

    def assert_true_line(self, first, last):
        """At 9 of 10 values, the line is within a factor of 2."""
        line = [(float(row[TIMEOUT]), float(row[RATE])) for row in self.points() if row[RATE]]
        near = 0
        for value in (first * (last / first) ** (i / 50) for i in range(50)):
            (x0, y0), (x1, y1) = line[bisect.bisect(line, (value, math.inf)) - 1:][:2]
            near += 0.5 < y0 * (y1 / y0) ** math.log(value / x0, x1 / x0) / true_rate(value) < 2
        self.assertGreaterEqual(near, 45)

    def test_the_line_is_true_and_names_a_value_that_holds_with_another_seed(self):
        said = self.sweep(STEPS, "--at-most", "1/month").out
        self.assert_true_line(1.5, 5)
        setting, = self.between()["set"]
        self.assertRegex(setting, r"^timeout=4\.[345]s$")
        self.assertRegex(said, rf"timeout {setting[8:-1]} s .* not listed")
        self.assertIn(f"--axis timeout=1.5s,3s,{setting[8:]},7s", said)
        self.assertNotIn("The grid jumps", said)
        self.succeed("run", "s.json", "--set", setting, "--seed", "2", "--at-most", "1/month")

    def test_a_scenario_without_axes_gets_a_line_and_a_value_if_it_misses(self):
        self.assertEqual(self.sweep({**STEPS, "sweep": {}}, "--at-most", "1/day").code, 10)
        self.assertAlmostEqual(float(self.points()[0][TIMEOUT]), 2 / 3, delta=0.02)  # It is a round value.
        self.assert_true_line(1.2, 5)
        self.succeed("run", "s.json", "--set", *self.between()["set"], "--at-most", "1/day")

    def test_the_value_holds_under_every_condition_and_within_the_time(self):
        self.sweep(STEPS, "--at-most", "1/month", "--axis", "loss=0.001,0.02")
        self.assertRegex(self.between()["set"][0], r"^timeout=4\.[345]s$")
        self.succeed("report", "a", "--no-margins", "--within", "4s")
        timeout, interval = self.between()["set"]  # No wait at the own interval is in time.
        self.assertRegex(f"{timeout} {interval}", r"^timeout=3\.\ds interval=\d+ms$")

    def test_no_value_is_named_that_a_partition_may_trip_if_the_choice_outlasts_it(self):
        cut = {"partition": {"a": "worker", "b": "monitor", "at": "30s", "length": "4s"}}
        self.assertIn("outlasts the partition", self.sweep({**STEPS, "faults": [cut]}).out)
        self.assertIsNone(self.between())

    def test_a_terminal_that_has_the_choice_early_still_gets_every_later_remark(self):
        pause = {"stall": {"nodes": "worker", "mean_time_between": "1h", "length": {"exponential": {"mean": "1s"}}}}
        self.write("s.json", {**STEPS, "faults": [pause], "sweep": {"timeout": ["3s", "4.6s"]}})
        asked = ["sweep", "s.json", "--at-most", "1/day", "--out", "a", "--quiet"]
        lines = self.on_terminal(*asked)[1]
        self.assertIn("Little margin: pauses", " ".join(lines))
        self.assertEqual(lines, self.succeed(*asked, "--summary").out.splitlines())

    def test_a_report_adds_the_same_curves_to_a_pipe_and_figure_draws_them(self):
        self.sweep(STEPS, "-j1")
        self.succeed("sweep", "s.json", "--out", "b")
        self.assertFalse((self.folder / "b/curves.csv").exists())
        for _ in range(2):  # The second report reads the file.
            self.succeed("report", "b", "--no-margins", "-j3")
            for name in ("cells.csv", "curves.csv", "latency_mistakes.svg"):
                self.assertEqual(self.text(f"b/{name}"), self.text(f"a/{name}"))
        self.succeed("figure", "b", "--out", "paper")
        for name in ("curves.tex", "figure.tex"):
            self.assertIn("measured between", " ".join(self.text(f"paper/{name}").split()))
        self.assertRegex(self.text("a/report.html"), r'class="readings">\[\[[^<]*"timeout 2\.\d+ s')

    def test_a_count_alone_joins_its_points_by_thin_and_dashed_lines(self):
        self.sweep(STEPS, "--down-to", "none", "--axis", "timeout=1.5s,2s,7s")
        self.assertEqual([row["cell"] for row in self.points()], ["0", "1", "2"])
        lines = re.findall(r'<polyline[^>]* class="s0 ((?:curve|thin)[^"]*)"', self.text("a/latency_mistakes.svg"))
        self.assertEqual(lines, ["curve thin", "thin bound"])

    @slow
    def test_the_waits_of_pings_agree_with_ordinary_settings_within_a_factor_of_two(self):
        pings = {**STEPS, "link": {**STEPS["link"], "transport": "tcp"}, "sweep": {"timeout": ["1s", "8s"]},
                 "watch": {"pull": {"from": "monitor", "to": "worker", "interval": "10s", "timeout": "5s", "fall": 1}}}
        del pings["detectors"]
        self.sweep(pings)
        points = [point for point in self.points() if point[RATE]]
        # A curve keeps only the points that it needs, so their number follows its noise.
        waits = [float(point["timeout_s"]) for point in points]
        self.assertEqual((waits[0], waits[-1] > 5), (1, True))
        self.assertLess(max(longer / shorter for shorter, longer in zip(waits, waits[1:])), 1.2)
        for point in points[4::6]:
            row, = json.loads(self.succeed("run", "s.json", "--set", f"timeout={point['timeout_s']}s", "--seed", "2",
                                           "--format", "json").out)
            if row[RATE] is None:  # So rare a rate has only a bound.
                self.assertLess(float(point[RATE]), 2 * row[RATE + "_hi"])
            else:
                self.assertLess(abs(math.log2(row[RATE] / float(point[RATE]))), 1)

    @slow
    def test_the_foot_of_a_step_is_within_a_factor_of_one_and_a_half(self):
        self.write("s.json", {**STEPS, "sweep": {}})
        for seed in range(1, 11):
            rows = json.loads(self.succeed("sweep", "s.json", "--axis", "timeout=1.2s:4.5s:100ms", "--seed", str(seed),
                                           "--format", "json").out)
            self.assertLess(abs(math.log(rows[30][RATE] / true_rate(4.2))), math.log(1.5), seed)


if __name__ == "__main__":
    main()
