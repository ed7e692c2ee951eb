#!/usr/bin/env python3
"""Faults that happen once. The oracle is the same scenario without them, whose figures must match exactly."""

import re

from decisions import CUT, PAUSES, TARGETS, Deciding, world
from program import WIDE, digest, main
from tiers import slow

FREEZE = {"stall": {"nodes": "db", "at": "5m", "length": "45s"}}
SWIM = {"watch": {"swim": {"members": "db", "period": "1s"}}, "detectors": None, "duration": "1h",
        "sweep": {"/watch/swim/suspicion": ["4s", "2m"]}}


class OneOffs(Deciding):
    @slow
    def test_the_recurring_columns_are_those_of_a_run_without_the_fault(self):
        for keys in ({}, {"link": {"transport": "tcp", "loss": 0.05}}, {"nodes": {"db": 4, "boss": 3}}, SWIM,
                     {"nodes": {"db": 500, "boss": 1}, "sample_nodes": 8}):
            without, answer = (self.decide(world(**keys, faults=faults), targets=TARGETS[2:])
                               for faults in ([PAUSES], [FREEZE, PAUSES]))
            self.assertNotIn("one_off_mistakes", without.rows[0])
            for plain, row in zip(without.rows, answer.rows):
                own = {name.removeprefix("recurring_"): row[name] for name in row if name.startswith("recurring_")}
                self.assertIn("false_alarms_per_node_month_hi", own)
                self.assertEqual(own, {name: plain[name] for name in own})
                self.assertEqual(row["targets_recurring"], plain["targets"])

    def test_the_answer_names_the_fastest_setting_that_outlasts_the_fault(self):
        for fault, name in ((CUT, "partition"), (FREEZE, "stall")):
            answer = self.decide(world(faults=[PAUSES, fault]), targets=())
            self.assertEqual([(row["tripped_by"], row["one_off_mistakes"]) for row in answer.rows],
                             [(name + " at 5m", 8)] * 3 + [(None, 0)])
            self.assertIn(f"has false alarms during the {name} at 5 min", answer.text)
            self.assertRegex(answer.text, "avoids them is timeout 60 s ")
        self.assertIn("60 s survives", (answer.folder / "latency_mistakes.svg").read_text().replace("\xa0", " "))
        self.assertIn("This setting outlasts the", self.decide(world(faults=[CUT]), "--axis", "timeout=1m,70s").text)
        self.assertIn("No listed setting avoids them", self.decide(world(faults=[CUT]), "--axis=timeout=9s,20s").text)

    def test_members_that_act_on_each_other_are_never_said_to_outlast_a_fault(self):
        stall = {"stall": {"node": "db/0", "at": "5m", "length": "1s"}}
        text = self.decide(world(**SWIM, faults=[stall]), targets=TARGETS[2:]).text
        self.assertIn("Whether that always holds is unknown", text)
        self.assertNotIn("setting outlasts", text)

    def test_a_long_fault_that_hides_other_alarms_still_trips(self):
        answer = self.decide(world(faults=[PAUSES, {"stall": {"node": "db/0", "at": "1m", "length": "20h"}}]))
        self.assertLess(answer.rows[0]["mistakes"], answer.rows[0]["recurring_mistakes"])
        self.assertEqual(answer.rows[0]["tripped_by"], "stall at 1m")

    @slow
    def test_a_fault_trips_whatever_its_phase_and_its_place_in_the_run(self):
        short = {"partition": {**CUT["partition"], "a": "db/0", "length": "16s"}}
        late = {"stall": {**FREEZE["stall"], "at": "23h59m58s"}}
        halves = [{"stall": {**FREEZE["stall"], "length": "11s"}},
                  {"partition": {**CUT["partition"], "at": "5m11s", "length": "11s"}}]
        for faults, name in (([short], "partition at 5m"), ([late], "stall at 23h59m58s"),
                             (halves, "stall at 5m with partition at 5m11s")):
            for seed in (1, 2, 3):
                rows = self.decide(world(faults=[PAUSES, *faults], seed=seed, sweep={"timeout": ["22s", "1m"]})).rows
                self.assertEqual([row["tripped_by"] for row in rows], [name, None])

    def test_no_false_alarm_leaves_the_rates_without_a_word(self):
        crash = {"crash": {"node": "db/0", "at": "5m", "recover_after": "10s", "slow_start": "30s"}}
        rows = self.decide(world(faults=[crash])).rows
        self.assertGreater(rows[1]["mistakes"], 0)
        self.assertEqual([(row["one_off_mistakes"], bool(row["tripped_by"])) for row in rows],
                         [(row["mistakes"], row["mistakes"] > 0) for row in rows])

    def test_a_fault_that_fills_the_run_proves_no_detection_time(self):
        answer = self.decide(world(faults=[{"partition": {**CUT["partition"], "length": "21h"}}]),
                             targets=("--within", "mean:5s"))
        self.assertEqual((answer.code, answer.choice), (10, None))

    def test_members_are_tripped_only_by_a_fault_that_is_long_enough(self):
        often = {"stall": {**PAUSES["stall"], "mean_time_between": "10m"}}
        for length, tripped in (("10ms", [False, False]), ("40s", [True, False])):
            once = {"stall": {"node": "db/2", "at": "5m", "length": length}}
            rows = self.decide(world(**SWIM, faults=[often, once])).rows
            self.assertEqual([bool(row["tripped_by"]) for row in rows if row["state"] == "first"], tripped)

    def test_a_fault_of_a_bystander_excuses_nobody(self):
        nodes = {"db": 8, "boss": 1, "idle": 1}
        asleep = {"stall": {"nodes": "idle", "at": "1m", "length": "23h"}}
        self.assertEqual(*(self.decide(world(nodes=nodes, faults=faults)).choice
                           for faults in ([PAUSES], [PAUSES, asleep])))

    def test_an_axis_can_give_the_fault_a_rate(self):
        answer = self.decide(world(faults=[CUT]), "--axis", "/faults/0/partition/every=30m",
                             targets=("--at-most", "9/day"))
        self.assertEqual(answer.choice["set"], ["timeout=60s"])

    def test_names_spellings_and_a_full_list_of_alarms_change_nothing(self):
        crowd = world(nodes={"db": 1500, "boss": 1}, faults=[FREEZE], duration="7m")
        for changes in ({}, {"name": "long_stalls", "sweep": {"timeout": [f"PT{n}S" for n in (1, 2, *range(8, 16))],
                                                              "loss": [0], "trust_after": [1]}}):
            self.assertIn("Apart from the stall at 5 min, the best is timeout 8 s.",
                          self.decide({**crowd, **changes}, targets=("--within", "8.5s", *TARGETS[2:])).text)

    def test_a_tripped_setting_misses_a_limit_on_false_alarms_in_every_view(self):
        answer = self.decide(world(faults=[CUT]))
        self.assertEqual((answer.choice["set"], answer.choice["targets"], answer.code), (["timeout=60s"], "met", 0))
        self.assertEqual([(row["targets"], row["targets_recurring"]) for row in answer.rows],
                         [("missed", "met")] * 3 + [("met", "met")])
        self.assertIn('<td class="met choice"', (answer.folder / "report.html").read_text(encoding="utf-8"))
        table = self.flatline(*answer.line, "--all", **WIDE).out
        self.assertEqual(len(re.findall(r"(?m)^missed .* none seen", table)), 3, table)

    def test_if_the_fault_leaves_no_setting_the_answer_says_so_first(self):
        answer = self.decide(world(faults=[CUT]), targets=("--within", "40s", *TARGETS[2:]))
        self.assertEqual((answer.code, answer.headline),
                         (10, "No setting meets your limits, because of the partition at 5 min."))
        self.assertRegex(answer.text, r"Apart from the partition at 5 min, the best is timeout \d+ s")
        self.assertNotIn("exit code", answer.text)

    def test_without_a_limit_on_false_alarms_the_fault_changes_no_choice(self):
        tripped, calm = (self.decide(world(faults=faults), targets=("--within", "40s"))
                         for faults in ([PAUSES, CUT], [PAUSES]))
        self.assertEqual((tripped.code, tripped.choice["set"]), (0, calm.choice["set"]))

    def test_threads_engines_and_a_longer_run_give_the_same_bytes(self):
        self.write("s.json", world(faults=[PAUSES, CUT], replications=2))
        ways = {"a": ["--jobs", "1"], "b": ["--jobs", "3", "--engine", "event"], "c": ["--until-decided"]}
        for out, options in ways.items():
            self.succeed("run", "s.json", "--out", out, "--within", "1h", *options)
        self.assertEqual(len({digest(self.folder / out) for out in ways}), 1)


if __name__ == "__main__":
    main()
