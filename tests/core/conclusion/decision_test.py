#!/usr/bin/env python3
"""One decision: all views agree, the setting is exact, and names, orders and spellings change nothing."""

import json
import re

from decisions import PAUSES, Deciding, timeout, world
from program import main

LOSSY = {"link": {"delay": "1ms..9ms", "loss": 0.03}, "faults": [], "current": "none"}


class ExactSetting(Deciding):
    def test_the_advice_has_the_digits_that_were_simulated(self):
        for values in (["10.05s", "15.075s", "25.1s"], {"from": "7s", "to": "33s", "points": 3, "scale": "log"}):
            answer = self.decide(world(**LOSSY, sweep={"timeout": values}))
            simulated = answer.rows[answer.choice["cell"]]["fixed_timeout.timeout_s"]
            self.assertEqual(answer.headline, f"Recommended: a timeout of {simulated} s.")
        for nines in ("0.99999", "0.999999999999"):
            answer = self.decide(world(**LOSSY, detectors=[{"ed": {"threshold": 0.9, "window": 50}}], sweep=None),
                                 "--axis", "threshold=0.8," + nines, targets=("--at-most", "2/day"))
            self.assertIn(f"threshold {nines}.", answer.headline)

    def test_run_with_the_set_of_the_choice_has_its_row(self):
        scenario = world(detectors=[timeout("2m", label="slow"), timeout(label="own", dead_after="1s")], sweep={
            "loss": [0, 0.001], "/watch/push/interval": ["4s"], "own.timeout": ["9s", "70s"],
            "own.dead_after": ["1s", "17s"]})
        choice = self.decide(scenario, "--prefer", "quiet").choice
        self.assertEqual((choice["label"], choice["set"]),
                         ("own", ["/watch/push/interval=4s", "own.timeout=9s", "own.dead_after=17s"]))
        again = self.decide(scenario, *(f"--set={one}" for one in choice["set"]), command="run")
        self.assertEqual((again.choice["label"], again.choice["targets"]), ("own", "met"))

    def test_a_row_of_a_condition_names_a_setting_that_is_not_the_choice(self):
        answer = self.decide(world(sweep={"timeout": ["25s", "60s"], "loss": [0, 0.1],
                                          "where": "timeout > 30s or loss == 0"}), "--prefer", "quiet")
        self.assertIn("loss 0 %: timeout 25 s", answer.text)

    def test_axes_that_where_ties_are_one_line(self):
        answer = self.decide(world(sweep={"interval": ["2s", "8s", "16s"], "timeout": ["6s", "24s", "48s"],
                                          "where": "timeout == 3 * interval"}, prefer="fast"))
        self.assertIn("The grid jumps from timeout 6 s to 24 s", answer.text)
        self.assertNotIn("flatline tune", answer.text)


class OneVerdict(Deciding):
    def test_the_exit_code_needs_a_setting_for_every_condition(self):
        answer = self.decide(world(sweep={"timeout": ["20s", "25s"], "loss": [0, 0.4]}))
        self.assertEqual((answer.code, answer.rows[1]["targets"]), (10, "met"))
        self.assertIn(answer.headline, answer.verdict)

    def test_a_setting_that_is_never_chosen_changes_nothing(self):
        alone, beside = (self.decide(world(sweep={"timeout": values}), targets=("--within", "9s"))
                         for values in (["30s"], ["2s", "30s"]))
        self.assertEqual((beside.code, beside.choice["set"]), (10, alone.choice["set"]))

    def test_the_table_of_all_rows_names_the_choice(self):
        answer = self.decide(world(), targets=("--within", "40s"))
        self.assertIn(answer.headline, answer.verdict)

    def test_a_missing_state_is_the_answer(self):
        answer = self.decide(world(), targets=("--at-most", "1/day of dead"))
        self.assertEqual((answer.code, answer.choice), (10, None))
        for text in (answer.text, answer.verdict):
            self.assertIn("needs detectors with dead_after", text)

    def test_fast_enough_is_within_all_limits_in_any_order(self):
        limits = ["--within=80s", "--within=p50:10s"]
        a, b = (self.decide(world(), targets=(*order, "--at-most", "2/day")) for order in (limits, limits[::-1]))
        self.assertEqual(a.choice, b.choice)
        for answer in (a, b):
            self.assertRegex(answer.text, r"timeout 8 s .* quietest in time")
            self.assertIn("--within p50:18s", answer.text)

    def test_the_proposed_estimate_decides_a_limit_of_the_cluster(self):
        fleet = world(nodes={"db": 600, "boss": 1}, sample_nodes=4, sweep={"timeout": ["2m"]})
        targets = ("--at-most", "1/month per cluster")
        depth = re.search(r"--down-to (\S+)", self.decide(fleet, targets=targets).text)[1]
        self.assertEqual(depth, "0.02/year")
        self.succeed("sweep", "s.json", *targets, "--down-to", depth)


class Facts(Deciding):
    def test_no_order_breaks_a_tie(self):
        both = [timeout("15s", label="a"), timeout("15.2s", label="b")]
        for order in (1, -1):
            answer = self.decide(world(**LOSSY, detectors=both[::order], sweep=None), "--prefer", "fast",
                                 targets=("--at-most", "30/day"))
            self.assertEqual(answer.choice["label"], "b")
            answer = self.decide(world(faults=[], current="none", sweep={"trust_after": [1, 2][::order]}))
            self.assertEqual(answer.choice["set"], ["trust_after=1"])

    def test_the_same_world_has_the_same_words(self):
        pull = {"pull": {"from": "boss", "to": "db", "interval": "5s", "fall": 1, "rise": 1}}
        pings = world(watch=pull, detectors=None, link={"transport": "tcp"}, sweep={"timeout": ["1s", "40s"]},
                      duration="8h")
        rule = {"from": "db", "to": "boss", "both_ways": True, "transport": "tcp"}
        for other in ({}, {"watch": [pull]}, {"link": {}, "links": [rule]},
                      {"sweep": {"/watch/pull/timeout": ["1s", "PT40S"]}}):
            answer = self.decide({**pings, **other})
            self.assertEqual(answer.headline,
                             "Recommended: ping every 5 s on one connection, and wait 40 s for the answer.")
            self.assertIn("is disconnected", answer.text)

    def test_a_group_is_counted_whatever_its_name(self):
        fleet = world(nodes={"db": 300, "boss": 1}, sample_nodes=5, faults=[])
        for name in ("db", "accounts", "pod_s"):
            named = json.loads(json.dumps(fleet).replace('"db"', f'"{name}"'))
            self.assertIn("5 of 900 nodes were simulated", self.decide(named, "--axis", name + "=900").text)
        answer = self.decide(named, "--axis", "pod_s=300,600")
        self.assertNotIn("10 min", answer.text + self.flatline(*answer.line, "--all").out)

    def test_the_question_is_printed_and_gray_failures_come_first(self):
        gray = {"gray_failure": {"nodes": "db", "mean_time_between": "6h", "length": "5m"}}
        answer = self.decide(world(faults=[PAUSES, gray], why="Which one?", expect="None.",
                                   sweep={"timeout": ["40s", "60s"]}))
        self.assertTrue(answer.headline.startswith("No setting detects gray failures."), answer.text)
        self.assertIn("The question: Which one?\nExpected: None.", answer.text)


if __name__ == "__main__":
    main()
