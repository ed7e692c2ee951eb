#!/usr/bin/env python3
"""A limit per node holds for the worst group, and a limit per cluster for the sum. Formulas give the truth."""

import csv
import json
import re
import resource
import statistics

from decisions import Deciding, timeout, world
from program import main
from tiers import slow

MONTH_S = 30 * 86400
RATE, WORST = "false_alarms_per_node_month", "worst_group_false_alarms_per_node_month"
TIMEOUTS = {"timeout": ["3.5s", "4.5s", "5.5s", "6.5s"]}


def push(senders):
    return {"push": {"from": senders, "to": "boss", "interval": "1s"}}


def monthly(loss, timeout_s):
    """One heartbeat arrives, and all those within the timeout are lost."""
    return MONTH_S * (1 - loss) * loss ** int(timeout_s)


def far_and_near(**more):
    return world(**{"nodes": {"near": 200, "far": 1, "boss": 1}, "watch": push(["near", "far"]), "faults": [],
                    "link": {"delay": "1ms..9ms", "loss": 0.001},
                    "links": [{"from": "far", "to": "boss", "loss": 0.05}],
                    "detectors": [timeout("4.5s")], "sweep": TIMEOUTS, "duration": "10m", "down_to": None,
                    "prefer": "fast", "current": "none", **more})


def read(path):
    return list(csv.DictReader(path.read_text().splitlines()))


def on_a_step(points):
    """The points between the listed settings that lie well inside a step of the staircase, with their timeouts."""
    found = [(float(point["fixed_timeout.timeout_s"]), point) for point in points if not point["cell"]]
    return [(value, point) for value, point in found if 0.05 < value % 1 < 0.95 and value < 5]


class Groups(Deciding):
    def test_one_far_node_misses_a_limit_that_the_average_meets(self):
        found = self.decide(far_and_near(), "--no-margins", targets=("--at-most", "2/month"))
        self.assertEqual([row["targets"] for row in found.rows], ["missed", "missed", "met", "met"])
        self.assertEqual((found.code, found.choice["set"]), (0, ["timeout=5.5s"]))
        for row in found.rows[:3]:
            truth = monthly(0.05, row["fixed_timeout.timeout_s"])
            self.assertEqual(row["worst_group"], "far")
            self.assertAlmostEqual(row[WORST] / truth, 1, delta=0.3)
        self.assertAlmostEqual(found.rows[0][RATE] / (monthly(0.05, 3.5) / 201), 1, delta=0.3)

    def test_a_group_with_one_monitor_has_its_rate_in_the_rows_of_nodes(self):
        """The two bosses watch the workers and each other, and only their own link is bad."""
        scenario = far_and_near(nodes={"near": 4, "boss": 2}, watch=push(["near", "boss"]),
                                links=[{"from": "boss", "to": "boss", "loss": 0.2}], duration="10h",
                                sweep={"timeout": ["2.5s", "3.5s"]})
        rows = json.loads(self.succeed("sweep", self.write("s.json", scenario), "--format", "json", "-q").out)
        self.assertEqual([row["state"] for row in rows], ["suspected", "first", "majority", "all"] * 2)
        for row in rows:
            self.assertEqual(row["worst_group"], "boss")
            self.assertAlmostEqual(row[WORST] / monthly(0.2, row["fixed_timeout.timeout_s"]), 1, delta=0.2)

    def test_the_screen_names_the_group_even_if_the_choice_has_only_a_bound(self):
        found = self.decide(far_and_near(sweep={"timeout": ["3.5s", "12s"]}), "--no-margins",
                            targets=("--at-most", "2/month", "--within", "20s"))
        self.assertEqual(found.choice["set"], ["timeout=12s"])
        self.assertIn("worst group, far", found.verdict)

    def test_the_curves_have_the_columns_of_the_table(self):
        folder = self.decide(far_and_near(), "--no-margins", targets=("--at-most", "2/month")).folder
        points = read(folder / "curves.csv")
        for point, row in zip([point for point in points if point["cell"]], read(folder / "cells.csv")):
            for name in (rate + end for rate in (RATE, WORST) for end in ("", "_lo", "_hi")):
                self.assertEqual(point[name], row[name])
        self.assertGreater(len(on_a_step(points)), 4)
        for value, point in on_a_step(points):
            for name, nodes in ((WORST, 1), (RATE, 201)):
                self.assertAlmostEqual(nodes * float(point[name]) / monthly(0.05, value), 1.25, delta=0.75)

    def test_a_report_measures_the_worst_group_that_the_curves_lack(self):
        folder = self.decide(far_and_near(), "--no-margins", targets=("--at-most", "25/month per cluster")).folder
        self.assertEqual({point[WORST] for _, point in on_a_step(read(folder / "curves.csv"))}, {""})
        self.succeed("report", folder, "--no-margins", "--at-most", "1/year")
        self.assertEqual({bool(point[WORST]) for _, point in on_a_step(read(folder / "curves.csv"))}, {True})

    def test_run_has_the_verdict_of_the_sweep(self):
        found = self.decide(far_and_near(), "--no-margins", targets=("--at-most", "2/month"), command="run")
        self.assertEqual((found.code, found.headline), (10, "The setting misses your limits."))
        self.assertIn("worst group, far", found.text)

    def test_a_count_judges_the_worst_group_too(self):
        found = self.decide(far_and_near(down_to="none", duration="1d", nodes={"near": 40, "far": 1, "boss": 1}),
                            "--set", "timeout=3.5s", targets=("--at-most", "50/month"), command="run")
        row, = found.rows
        self.assertLess(row[RATE + "_hi"], 50)
        self.assertLess(row[WORST + "_lo"], monthly(0.05, 3.5))
        self.assertGreater(row[WORST + "_hi"], monthly(0.05, 3.5))
        self.assertEqual((row["targets"], found.code), ("missed", 10))

    def test_a_limit_per_cluster_judges_the_sum_and_no_group(self):
        found = self.decide(far_and_near(), "--no-margins", targets=("--at-most", "25/month per cluster"))
        self.assertEqual([row["targets"] for row in found.rows], ["missed", "met", "met", "met"])

    def test_planning_a_large_cluster_takes_no_step_for_each_pair(self):
        """Ten billion pairs would take hours."""
        stall = {"stall": {"node": "node/0", "mean_time_between": "1h", "length": "1s"}}
        self.write("s.json", world(nodes={"node": 100_000}, faults=[stall], duration="1m",
                                   watch={"all_to_all": {"members": "node", "interval": "1s"}}))
        self.succeed("validate", "s.json")


class Systems(Deciding):
    def system(self, **more):
        return world(**{"nodes": {"a": 2, "b": 2, "boss": 1}, "watch": [push("a"), push("b")], "faults": [],
                        "sweep": TIMEOUTS, "link": {"delay": "1ms..9ms", "loss": 0.05}, "duration": "10m",
                        "down_to": None, "prefer": "fast", "current": "none", **more})

    def ask(self, most, **more):
        return self.decide(self.system(**more), "--no-margins", targets=("--at-most", f"{most}/month per cluster"))

    def test_a_limit_per_cluster_adds_up_the_entries(self):
        of_node = monthly(0.05, 4.5)
        self.assertEqual(self.ask(6 * of_node).choice["set"], ["timeout=4.5s"])
        # Each entry alone has two nodes, and would keep this limit.
        found = self.ask(3 * of_node)
        self.assertEqual((found.code, found.choice["set"]), (0, ["timeout=5.5s"]))
        self.assertEqual({row["targets"] for row in found.rows if row["fixed_timeout.timeout_s"] == 4.5}, {"missed"})

    def test_the_curves_store_each_entry_and_the_page_draws_their_sum(self):
        folder = self.ask(100, nodes={"a": 2, "b": 6, "boss": 1}).folder
        points, page = read(folder / "curves.csv"), (folder / "report.html").read_text()
        self.assertGreater(len(on_a_step(points)), 8)
        for value, point in on_a_step(points):
            self.assertAlmostEqual(float(point[RATE]) / monthly(0.05, value), 1.25, delta=0.75)
        for point, row in zip([point for point in points if point["cell"]], read(folder / "cells.csv")):
            self.assertAlmostEqual(float(point[RATE + "_hi"]) / float(row[RATE + "_hi"]), 1)
        drawn = re.findall(r'"timeout 4\.[1-8]\d* s\\n[^"]*? alarm about ([\d.]+) times an? (day|week|month)', page)
        daily = [float(count) / {"day": 1, "week": 7, "month": 30}[period] for count, period in drawn]
        self.assertAlmostEqual(statistics.median(daily), 8 * monthly(0.05, 4.5) / 30, delta=0.6)
        self.succeed("report", folder, "--no-margins")
        self.assertEqual(read(folder / "curves.csv"), points)

    def test_a_value_that_is_not_listed_keeps_the_limit_with_the_sum(self):
        """Each entry alone would keep the lower limit from 4 s on."""
        for times, expected in ((8, r"timeout=4\.[123]s"), (3, r"timeout=5\.[123]s")):
            folder = self.ask(times * monthly(0.05, 4.5), sweep={"timeout": ["3.5s", "6.5s"]}).folder
            self.assertRegex(json.loads((folder / "conclusion.json").read_text())["between"]["set"][0], expected)

    @slow
    def test_the_sums_of_many_settings_take_little_time(self):
        """A comparison of all pairs of settings took over ten times as long as the sweep."""
        self.write("s.json", self.system(down_to="none", sweep={"timeout": [f"{2000 + i}ms" for i in range(4000)]}))
        used = []
        for watch in ([], ["--set", "watch=" + json.dumps(push(["a", "b"]))]):
            before = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime
            self.flatline("sweep", "s.json", *watch, "--at-most", "1000/week per cluster", "--out", f"r{len(used)}")
            used.append(resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime - before)
        self.assertLess(used[0], 6 * used[1])

    def test_messages_are_those_of_all_entries(self):
        found = self.ask(1)
        self.assertIn("All nodes together send 4 messages a second", found.text)


if __name__ == "__main__":
    main()
