#!/usr/bin/env python3
"""How much worse each trouble may be, held against real runs of the worse scenario."""

import copy
import json
import re
import shutil

from program import ProgramTest, flowing, main, small
from tiers import slow

UNITS = {"ms": 1e-3, "s": 1, "m": 60, "h": 3600, "d": 86400}
KINDS = {"pauses": "stall", "partitions": "partition", "crashes": "crash"}
# A run at a margin has noise of its own, so the test goes this part of the way. Beyond, the choice has to fail.
INSIDE, BEYOND = 0.85, 1.6
PAUSES = {"stall": {"nodes": "worker", "mean_time_between": "3h",
                    "length": {"lognormal": {"median": "300ms", "sigma": 0.9}}}}


def scaled(value, factor):
    """A time, or all times of a law."""
    if isinstance(value, dict):
        return {key: scaled(part, factor) for key, part in value.items()}
    if not isinstance(value, str):
        return value
    seconds = sum(float(number) * UNITS[unit] for number, unit in re.findall(r"([\d.]+)(ms|[smhd])", value))
    return f"{round(seconds * factor * 1e6)}us"


def worsened(scenario, margin, factor):
    out = copy.deepcopy(scenario)
    link, is_rate = out["link"], margin["aspect"] == "rate"
    if margin["trouble"] == "loss":
        has_bursts = isinstance(link["loss"], dict)
        place, key = (link["loss"]["gilbert_elliott"], "loss_good") if has_bursts else (link, "loss")
        place[key] *= factor
        return out
    if margin["trouble"] == "loss within bursts":
        bursts = link["loss"]["gilbert_elliott"]
        bursts["loss_bad"] = min(1, bursts["loss_bad"] * factor)
        return out
    if margin["trouble"] == "slow starts":
        (place,), key = [fault["crash"] for fault in out["faults"] if "crash" in fault], "slow_start"
    elif margin["trouble"] == "delays":
        place, key = link, "delay"
    elif margin["trouble"] == "bursts of loss":
        place, key = link["loss"]["gilbert_elliott"], "good_mean" if is_rate else "bad_mean"
    else:
        kind, _, nodes = margin["trouble"].partition(" of ")
        (place,) = [fault[KINDS[kind]] for fault in out["faults"]
                    if KINDS[kind] in fault and nodes in ("", fault[KINDS[kind]].get("nodes"))]
        key = "mean_time_between" if is_rate else "down" if kind == "crashes" else "length"
    place[key] = scaled(place[key], 1 / factor if is_rate else factor)
    return out


class Margins(ProgramTest):
    def conclude(self, *options, out="r"):
        text = self.succeed("sweep", "s.json", "--summary", "--out", out, *options).out
        self.assertLessEqual(len(text.splitlines()), 22, text)
        self.assertLessEqual(max(map(len, text.splitlines())), 80, text)
        return flowing(text), json.loads((self.folder / out / "conclusion.json").read_text())

    def hold_against_runs(self, conclusion, *chosen):
        scenario = json.loads((self.folder / "r/scenario.json").read_text())
        del scenario.get("detectors", [])[1:]
        scenario.pop("sweep", None)
        self.assertIn("found", [margin["end"] for margin in conclusion["margins"]])
        tightest = min(margin["factor"] for margin in conclusion["margins"] if margin["end"] == "found")
        for margin in conclusion["margins"]:
            self.assertTrue(margin["end"] != "unknown" or (margin["factor"] or 0) >= min(4, tightest), margin)
            trials = [(1 + INSIDE * (margin["factor"] - 1), 0)]
            if margin["end"] == "found":
                trials.append((BEYOND * margin["factor"], 10))
            for factor, code in trials:
                self.write("worse.json", worsened(scenario, margin, factor))
                done = self.flatline("run", "worse.json", "-q", "-j1", *(f"--set={value}" for value in chosen))
                self.assertEqual(done.code, code, (margin, factor, done))

    def test_a_counted_run_has_margins_too(self):
        self.write("s.json", small(duration="2d", sweep={"timeout": ["2.5s", "4.5s"]},
                                   targets=["false_alarms <= 100 per node-month"]))
        text, conclusion = self.conclude()
        self.assertRegex(text, r"It holds until loss is \S+ times as high")
        self.assertNotIn("example", text)
        self.hold_against_runs(conclusion, "timeout=4.5s")

    def test_report_and_any_number_of_threads_say_the_same(self):
        self.write("s.json", small(duration="2d", sweep={"timeout": ["2.5s", "4.5s"]}))
        text, conclusion = self.conclude("--at-most", "3/day", "--set", "loss=0.03", "-j1")
        self.assertEqual(self.conclude("--at-most", "3/day", "--set", "loss=0.03", "-j3", out="other")[1], conclusion)
        self.assertEqual(flowing(self.succeed("report", "r", "--summary").out), text)
        self.assertIn('id="margins"', (self.folder / "r/report.html").read_text(encoding="utf-8"))

    def test_a_wide_interval_is_no_failure(self):
        # The run expects a sixth of a false alarm, so its upper bound passes the limit long before the rate does.
        pauses = {"stall": {"nodes": "worker", "mean_time_between": "12d", "length": "10s"}}
        self.write("s.json", small(nodes={"worker": 1, "monitor": 1}, link={"delay": "5ms"}, faults=[pauses],
                                   duration="2d", targets=["false_alarms <= 70 per node-month"]))
        text, conclusion = self.conclude()
        (margin,) = [one for one in conclusion["margins"] if one["aspect"] == "rate"]
        self.assertEqual(margin["end"], "unknown")
        self.assertNotIn("holds until", text)

    def test_no_margin_is_below_the_headroom(self):
        self.write("s.json", small(link={"delay": "5ms"}, faults=[PAUSES], down_to="1/year",
                                   sweep={"timeout": ["6s", "8s", "12s", "20s"]}))
        _, conclusion = self.conclude("--at-most", "1/month", "--headroom", "1.75")
        self.assertEqual(conclusion["choice"]["headroom"], 1.75)
        self.assertEqual([one["factor"] >= 1.75 for one in conclusion["margins"]], [True, True])

    def test_a_choice_that_misses_has_no_margins(self):
        self.write("s.json", small(targets=["false_alarms <= 1 per node-month"]))
        self.assertEqual(self.flatline("run", "s.json", "--summary", "--out", "r").code, 10)
        self.assertEqual(json.loads((self.folder / "r/conclusion.json").read_text())["margins"], [])

    def test_only_troubles_with_the_values_of_init_are_called_examples(self):
        self.succeed("init", "s.json", "--interval", "100ms")

        def said(*changes):
            options = ("--summary", "--down-to", "none", "--set", "duration=1m")
            return flowing(self.flatline("run", "s.json", *options, *(f"--set={change}" for change in changes)).out)

        self.assertIn("This rests on the example faults of flatline init.", said())
        self.assertIn("The bursts of loss and partitions are still the examples", said("pause_length=30ms"))
        self.assertNotIn("example", said("pause_length=30ms", "partition_every=7d", "loss=0.01"))

    @slow
    def test_the_margins_of_init(self):
        self.succeed("init", "s.json")
        # The grid's 5 s make 0.98 false alarms a month, so chance decides whether a run finds them below 1.
        # Pauses may be about 4 times as frequent, so chance also decides whether an open end there counts as wide.
        text, conclusion = self.conclude("--prefer", "fast", "--axis", "timeout=3s,7s,9.6s", "--seed", "3")
        self.assertRegex(text, "Little margin: bursts .* This rests on the example faults of flatline init.")
        page, = self.folder.glob("**/report.html")
        self.assertRegex(page.read_text(encoding="utf-8"), "Little margin: bursts")
        timeout, interval = re.fullmatch(r"timeout (.*), every (.*)", conclusion["choice"]["setting"]).groups()
        self.assertEqual(len(conclusion["margins"]), 11)
        self.hold_against_runs(conclusion, f"timeout={timeout}", f"interval={interval}")

    @slow
    def test_the_margins_of_pings(self):
        self.succeed("init", "s.json", "--ping")
        _, conclusion = self.conclude("--headroom", "none")
        wait, interval = re.fullmatch(r"wait (.*), every (.*)", conclusion["choice"]["setting"]).groups()
        self.hold_against_runs(conclusion, f"timeout={wait}", f"interval={interval}")

    @slow
    def test_how_hard_a_fault_strikes_has_a_margin_too(self):
        """More and longer bursts or crashes would do no harm here."""
        bursts = {"gilbert_elliott": {"good_mean": "4h", "bad_mean": "60s", "loss_bad": 0.2}}
        restarts = {"crash": {"nodes": "worker", "mean_time_between": "1d", "down": "100ms", "slow_start": "5s"}}
        for trouble, changes in (("loss within bursts", {"link": {"delay": "1ms", "loss": bursts}}),
                                 ("slow starts", {"link": {"delay": "1ms"}, "faults": [restarts]})):
            with self.subTest(trouble=trouble):
                shutil.rmtree(self.folder / "r", ignore_errors=True)
                self.write("s.json", small(down_to="1/year", targets=["false_alarms <= 1/month"],
                                           detectors=[{"fixed_timeout": {"timeout": "14.5s"}}], **changes))
                text, conclusion = self.conclude()
                self.assertIn(f"It holds until {trouble}", text)
                self.hold_against_runs(conclusion)

    @slow
    def test_troubles_that_have_to_meet(self):
        cuts = {"partition": {"a": "monitor", "b": "worker", "each": True, "mean_time_between": "3h", "length": "20s"}}
        self.write("s.json", small(nodes={"worker": 1, "monitor": 2}, link={"delay": "5ms"}, faults=[cuts],
                                   down_to="1/year", targets=["false_alarms <= 3 per node-month of majority"]))
        self.hold_against_runs(self.conclude()[1])

    @slow
    def test_troubles_that_share_a_cause(self):
        others = {"stall": {"nodes": "batch", "mean_time_between": "1d", "length": {"exponential": {"mean": "1s"}}}}
        watch = {"push": {"from": ["worker", "batch"], "to": "monitor", "interval": "1s"}}
        self.write("s.json", small(nodes={"worker": 2, "batch": 2, "monitor": 1}, watch=watch, link={"delay": "5ms"},
                                   faults=[PAUSES, others], detectors=[{"fixed_timeout": {"timeout": "4s"}}],
                                   down_to="1/year", targets=["false_alarms <= 2 per node-month"]))
        _, conclusion = self.conclude()
        self.assertEqual({one["trouble"] for one in conclusion["margins"]}, {"pauses of worker", "pauses of batch"})
        self.hold_against_runs(conclusion)

    @slow
    def test_a_detector_that_learns_can_miss_its_time_first(self):
        phi = {"phi_normal": {"threshold": 8, "window": 100, "min_deviation": "100ms"}}
        self.write("s.json", small(duration="1d", detectors=[phi], targets=["detection_time p99 <= 2.8s"]))
        _, conclusion = self.conclude()
        self.assertEqual(conclusion["margins"][0]["end"], "found")
        self.hold_against_runs(conclusion)


if __name__ == "__main__":
    main()
