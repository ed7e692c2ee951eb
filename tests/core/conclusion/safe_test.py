#!/usr/bin/env python3
"""The rule `safe` and its search, on worlds whose true rates follow from a formula."""

import csv
import json
import math
import re
import sys
from types import SimpleNamespace

from program import SOURCE, WIDE, ProgramTest, flowing, main
from tiers import slow

sys.path.insert(0, str(SOURCE / "tests/cli/relations"))
import protocols  # noqa: E402

LIMITS = ("--within", "30s", "--at-most", "1/month")
# A pause of length X, at a random phase of an interval I, makes a silence of X + U * I. For an exponential X with the
# mean M, a timeout T above I is then tripped by the share exp(-T / M) * (exp(I / M) - 1) * M / I of all pauses.
PAUSES = {"stall": {"nodes": "db", "mean_time_between": "1h", "length": {"exponential": {"mean": "1s"}}}}
SHORTEST_S = math.log(720 * (math.e - 1))


def cluster(timeout=None, interval="1s", **changes):
    own = {"detectors": [{"fixed_timeout": {"timeout": timeout}}]} if timeout else {}
    return {"name": "c", "nodes": {"db": 4, "boss": 1}, "link": {"delay": "2ms"}, "faults": [PAUSES],
            "watch": {"push": {"from": "db", "to": "boss", "interval": interval}}, **own, **changes}


def lossy(timeout):
    """k heartbeats in a row are lost 2.6e6 * 0.9 * 0.1 ** k times a month, at an interval of 1 s."""
    return cluster(timeout, faults=[], link={"delay": "2ms", "loss": 0.1})


def seconds(text):
    units = {"ms": 0.001, "s": 1, "m": 60}
    return sum(float(number) * units[unit] for number, unit in re.findall(r"([\d.]+)([a-z]+)", text))


class Asking(ProgramTest):
    def ask(self, scenario, *options):
        out = self.folder / f"r{len(list(self.folder.iterdir()))}"
        done = self.flatline("sweep", self.write("s.json", scenario), "--summary", "--no-margins", "--out", out.name,
                             *options, **WIDE)
        self.assertIn(done.code, (0, 10), done)
        data = json.loads((out / "conclusion.json").read_text())
        values = {key.split(".")[-1]: value for key, value in (pair.split("=") for pair in data["choice"]["set"])}
        with open(out / "cells.csv", newline="") as table:
            cells = {row["cell"] for row in csv.DictReader(table)}
        return SimpleNamespace(code=done.code, lines=done.out.splitlines(), text=flowing(done.out), data=data,
                               values=values, cells=cells, folder=out)


class Rule(Asking):
    def test_a_current_setting_that_meets_the_limits_stays(self):
        answer = self.ask(cluster("11s"), *LIMITS)
        self.assertEqual((answer.code, answer.data["prefer"], answer.values["timeout"]), (0, "safe", "11s"))
        self.assertTrue(answer.lines[0].startswith("Keep your current setting"), answer.lines)

    def test_a_current_setting_that_no_axis_lists_stays_too(self):
        scenario = cluster("14s", sweep={"timeout": ["2s", "3s"]}, duration="1d")
        answer = self.ask(scenario, *LIMITS)
        self.assertEqual((answer.code, answer.data["choice"]["cell"]), (0, None))
        self.succeed("sweep", "s.json", "--format", "csv", *LIMITS)

    def test_only_the_wait_changes_to_about_twice_the_shortest(self):
        """Round values lie up to a quarter from their aim."""
        answer = self.ask(cluster("3s"), *LIMITS)
        self.assertAlmostEqual(seconds(answer.values["timeout"]) / (2 * SHORTEST_S), 1, delta=0.25)
        self.assertEqual(answer.values["interval"], "1s")
        self.assertRegex(answer.lines[0], r"in place of 3 s\. Keep the heartbeat at 1 s\.$")

    def test_the_time_limit_bounds_the_wait(self):
        for limits in (("--within", "10s"), ("--within", "10s", "--at-most", "1/month")):
            with self.subTest(limits):
                self.assertTrue(8.5 <= seconds(self.ask(cluster("3s"), *limits).values["timeout"]) <= 10)

    def test_without_faults_the_wait_survives_two_lost_heartbeats(self):
        answer = self.ask(cluster(faults=[]), "--at-most", "1/month")
        self.assertTrue(3 < seconds(answer.values["timeout"]) <= 5, answer.values)

    def test_the_interval_shrinks_only_if_no_wait_does(self):
        answer = self.ask(lossy("3s"), "--within", "5s", "--at-most", "1/month")
        self.assertEqual(answer.code, 0)
        self.assertTrue(0.5 <= seconds(answer.values["interval"]) < 1, answer.values)
        self.assertEqual(self.ask(lossy("3s"), "--within", "9s", "--at-most", "1/month").values["interval"], "1s")

    def test_limits_that_cannot_both_be_met_get_the_time_limit_that_can(self):
        answer = self.ask(cluster("3s"), "--within", "4s", "--at-most", "1/month")
        self.assertEqual((answer.code, answer.data["choice"]["targets"]), (10, "missed"))
        self.assertRegex(answer.text, r"cannot both be met.*stalls.*quietest in time.*quiet enough")
        option, limit = answer.data["next"]["add"][:2]
        self.assertEqual(option, "--within")
        self.assertLess(seconds(limit), 1.5 * SHORTEST_S)
        self.assertEqual(self.ask(cluster("3s"), option, limit, "--at-most", "1/month").code, 0)

    def test_a_fault_that_happens_once_counts_only_with_a_limit_on_false_alarms(self):
        scenario = cluster("3s", faults=[PAUSES, {"stall": {"nodes": "db", "at": "10m", "length": "100s"}}])
        self.assertGreater(seconds(self.ask(scenario, "--at-most", "1/month").values["timeout"]), 100)
        self.assertLess(seconds(self.ask(scenario).values["timeout"]), 20)

    def test_listed_values_stay_as_they_are(self):
        answer = self.ask(cluster("3s", sweep={"timeout": ["3s", "9s", "15s", "29s"], "interval": ["500ms", "1s"]}),
                          *LIMITS)
        self.assertEqual((len(answer.cells), answer.values), (8, {"interval": "1s", "timeout": "15s"}))

    def test_three_preferences_share_one_table(self):
        answers = [self.ask(cluster("3s"), *LIMITS, "--prefer", rule) for rule in ("fast", "safe", "quiet")]
        self.assertEqual(len({(one.folder / "cells.csv").read_text() for one in answers}), 1)
        fast, safe, _ = (seconds(one.values["timeout"]) for one in answers)
        self.assertAlmostEqual(fast / SHORTEST_S, 1.05, delta=0.1)
        self.assertGreater(safe, 1.4 * fast)


class SecondSweep(Asking):
    def test_only_the_own_edit_is_named(self):
        self.succeed("sweep", self.write("s.json", cluster("3s")), "--summary", "--no-margins", *LIMITS)
        slower = {"stall": {**PAUSES["stall"], "length": {"exponential": {"mean": "2s"}}}}
        second = self.succeed("sweep", self.write("s.json", cluster("3s", faults=[slower])), "--summary",
                              "--no-margins", *LIMITS, **WIDE)
        change, = re.findall(r"You changed .*?\.(?= |$)", flowing(second.out))
        self.assertRegex(change, r"^You changed [^,]*mean[^,]* from 1 ?s to 2 ?s\.$")

    def test_other_limits_with_the_same_folder_are_named(self):
        self.succeed("sweep", self.write("s.json", cluster("3s")), "--out", "r", *LIMITS)
        done = self.flatline("sweep", "s.json", "--out", "r", "--within", "2m", "--at-most", "1/year")
        self.assertNotEqual(done.code, 0)
        self.assertRegex(flowing(done.err), r"chosen for .*<= 30s.* now the limits are .*<= 2m")


class Protocols(Asking):
    @slow
    def test_each_protocol_gets_a_curve_and_a_setting_that_is_met(self):
        for protocol in protocols.PROTOCOLS:
            scenario = protocols.calm(protocol, faults=[{"stall": {**PAUSES["stall"], "nodes": protocols.NODES}}])
            del scenario["duration"]
            with self.subTest(protocol):
                answer = self.ask(scenario, "--within", "90s", "--at-most", "1/week")
                self.assertEqual((answer.code, answer.data["choice"]["targets"]), (0, "met"))
                self.assertGreater(len(answer.cells), 1)

    def test_a_required_wait_may_be_left_out(self):
        scenario = {"nodes": {"db": 2, "store": 1}, "link": {"delay": "2ms"}, "faults": [PAUSES],
                    "watch": {"lease": {"holders": "db", "grantors": "store"}}}
        answer = self.ask(scenario, "--within", "60s", "--at-most", "1/week")
        self.assertEqual(answer.code, 0)
        self.assertIn("ttl", answer.values)
        self.assertFalse(any("now" in row["roles"] for row in answer.data["shortlist"]))


if __name__ == "__main__":
    main()
