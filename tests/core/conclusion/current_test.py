#!/usr/bin/env python3
"""The answer leads from the current setting to the recommended one: on the screen, in the charts and in summary.md."""

import json
import re

from program import ProgramTest, estimated, flowing, main
from tiers import slow

PAUSES = {"stall": {"nodes": "worker", "mean_time_between": "1h", "length": {"exponential": {"mean": "700ms"}}}}
LIMITS = ("--within", "12s", "--at-most", "1/week")
TIMEOUT, PHI = {"fixed_timeout": {"timeout": "3s"}}, {"phi_exponential": {"threshold": 8, "window": 100}}


def cluster(**changes):
    return estimated(**{"faults": [PAUSES], "link": {"round_trip": "20ms", "jitter": "5ms", "loss": 0.001},
                        "detectors": [TIMEOUT], "sweep": {"timeout": ["2s", "6s", "11s"]}, **changes})


class Answer(ProgramTest):
    def sweep(self, scenario, *options, out="r"):
        done = self.flatline("sweep", self.write("s.json", scenario), "--summary", "--no-margins", "--out", out,
                             *options)
        self.assertIn(done.code, (0, 10), done)
        self.assertLessEqual(len(done.out.split()), 150, done.out)
        done.text = flowing(done.out)
        shortlist = json.loads(self.read("conclusion.json", out))["shortlist"]
        done.current = next((row for row in shortlist if "now" in row["roles"]), None)
        return done

    def read(self, name, folder="r"):
        return (self.folder / folder / name).read_text().replace("\u00a0", " ")


class Current(Answer):
    def test_an_unlisted_setting_has_the_figures_that_a_sweep_of_it_has(self):
        unlisted = self.sweep(cluster(), *LIMITS)
        listed = self.sweep(cluster(sweep={"timeout": ["3s", "11s"]}), *LIMITS, out="listed").current
        own = unlisted.current
        self.assertEqual((own["cell"], own["setting"], own["targets"]), (None, "timeout 3 s", "missed"))
        self.assertAlmostEqual(own["detection_time_s"], listed["detection_time_s"], delta=0.05)
        rate = "false_alarms_per_node_month"
        self.assertLess(own[rate + "_lo"], listed[rate + "_hi"])
        self.assertGreater(own[rate + "_hi"], listed[rate + "_lo"])
        self.assertRegex(unlisted.text, r"timeout 3 s [\d.]+ s [\d.,]+ 2 current, missed")
        self.assertNotIn(",3,", "".join(line[:40] for line in self.read("cells.csv").splitlines()))
        chart = self.read("latency_mistakes.svg")
        for mark in 'class="current"', "current: timeout 3 s", "recommended: ":
            self.assertIn(mark, chart)

    def test_an_unlisted_setting_that_holds_gives_exit_code_0(self):
        done = self.sweep(cluster(detectors=[{"fixed_timeout": {"timeout": "9s"}}], sweep={"timeout": ["2s", "3s"]}),
                          *LIMITS)
        self.assertEqual((done.code, done.current["targets"]), (0, "met"))
        self.assertRegex(done.text, "^Keep your current setting: timeout 9 s meets your limits.* > timeout 9 s")
        self.assertNotIn("again with", done.text)

    def test_neither_a_single_value_nor_a_where_hides_it(self):
        single = {"timeout": ["6s"]}
        partly = {"timeout": ["3s", "11s"], "loss": [0, 0.1], "where": "timeout > 5s or loss < 0.01"}
        for out, axes in ("single", single), ("partly", partly):
            self.assertRegex(self.sweep(cluster(sweep=axes), *LIMITS, out=out).text, r"timeout 3 s .* current, missed")

    def test_the_note_of_a_reused_folder_has_the_command_of_its_own_answer(self):
        self.sweep(cluster(), *LIMITS)
        self.sweep(cluster(), "--within", "7s", "--at-most", "1/week")
        self.assertIn("--within 7s", self.read("summary.md"))
        self.assertNotIn("--within 12s", self.read("summary.md"))

    @slow
    def test_a_chosen_grid_varies_each_wait_that_there_is(self):
        two = ["detection_time p99 <= 3s of suspected", "detection_time p99 <= 15s of dead",
               "false_alarms <= 1 per node-month of dead"]
        push = {"from": "worker", "to": "monitor", "interval": "1s"}
        cases = {"dead_after": {"detectors": [{**TIMEOUT, "dead_after": "30s"}], "targets": two},
                 "threshold": {"detectors": [{"phi_normal": {"threshold": 8, "min_deviation": "300ms", "window": 50}}]},
                 "timeout": {"nodes": {"worker": 1, "far": 1, "monitor": 1},
                             "watch": [{"push": push}, {"push": {**push, "from": "far", "interval": "2s"}}]},
                 "suspicion": {"nodes": {"worker": 3}, "watch": {"swim": {"members": "worker"}}}}
        for key, changes in cases.items():
            bare = {"nodes": {"worker": 1, "monitor": 1}, "watch": {"push": push}, "faults": [PAUSES],
                    "link": {"round_trip": "20ms", "loss": 0.001}, **changes}
            limits = () if "targets" in bare else ("--within", "12s", "--at-most", "1/day")
            done = self.flatline("sweep", self.write("s.json", bare), "--out", key, *limits)
            self.assertEqual(done.code, 0, done)
            self.assertGreater(len(json.loads(self.read("scenario.json", key))["sweep"][key]), 1, key)

    def test_it_has_its_worst_condition_and_an_interval_that_no_axis_varies(self):
        done = self.sweep(cluster(sweep={"interval": ["500ms"], "timeout": ["6s", "11s"], "loss": [0, 0.2]}), *LIMITS)
        self.assertEqual(done.current["setting"], "timeout 3 s, every 1 s")
        # Two losses in a row trip it: 0.8 * 0.2^2 of the 2.6 million heartbeats of a month, or a fifth of that if
        # the third comes just in time.
        self.assertTrue(16_000 < done.current["false_alarms_per_node_month"] < 84_000, done.current)

    def test_a_scenario_without_detectors_has_none(self):
        scenario = cluster()
        del scenario["detectors"]
        self.assertIsNone(self.sweep(scenario, *LIMITS).current)
        self.assertNotIn('class="current"', self.read("latency_mistakes.svg"))


class Comparison(Answer):
    def test_phi_that_only_counts_intervals_is_no_better_than_a_timeout(self):
        done = self.sweep(cluster(detectors=[TIMEOUT, PHI], sweep={"timeout": ["3s", "9s"], "threshold": [1, 4]}),
                          *LIMITS)
        self.assertIn("At equal detection time, phi is no better than a fixed timeout here.", done.text)
        self.assertTrue(done.text.startswith("Recommended: a timeout of 9 s, in place of 3 s."), done.text)

    def test_a_detector_that_checks_rarely_is_worse(self):
        lazy = {"fixed_timeout": {"timeout": "3s"}, "check_every": "4s", "label": "lazy"}
        done = self.sweep(cluster(detectors=[TIMEOUT, lazy], faults=[], link={"round_trip": "20ms", "loss": 0.2},
                                  sweep={"timeout": ["2.5s", "10.5s"]}), *LIMITS)
        self.assertIn("At equal detection time, lazy has more false alarms than a fixed timeout here.", done.text)

    def test_a_detector_that_is_too_slow_never_reaches_the_limits(self):
        done = self.sweep(cluster(detectors=[TIMEOUT, PHI], sweep={"timeout": ["3s", "9s"], "threshold": [12, 16]}),
                          *LIMITS)
        self.assertIn("No listed setting of phi meets your limits.", done.text)


class Summary(Answer):
    def test_it_has_both_settings_a_chart_the_assumptions_and_the_commands(self):
        self.sweep(cluster(name="<b>*db*"), *LIMITS)
        note = self.read("summary.md")
        for part in ("**Recommended: a timeout of 11 s, in place of 3 s. Keep the heartbeat at 1 s.**",
                     "Current: timeout 3 s.", "That misses your limits.",
                     "false alarms of one node a week", "a pause of", "flatline sweep s.json --summary", "&lt;b>\\*db"):
            self.assertIn(part, note)
        self.assertTrue((self.folder / "r" / re.search(r"`(\S+)` is the chart", note)[1]).is_file())
        self.assertLess(len(note.split()), 350)
        self.succeed("report", "r", "--no-margins", "--within", "7s")
        for name in "summary.md", "report.html":
            self.assertIn("flatline report r --within 7s", self.read(name).replace("&#8209;", "-"))


class TwoWaits(Answer):
    def test_each_limit_has_a_column_and_each_state_a_chart(self):
        done = self.sweep(cluster(
            detectors=[{**TIMEOUT, "dead_after": "1s"}], sweep={"timeout": ["2s", "3s"], "dead_after": ["1s", "8s"]},
            targets=["detection_time p99 <= 4s of suspected", "false_alarms <= 2 per node-hour of suspected",
                     "detection_time p99 <= 15s of dead", "false_alarms <= 1 per node-month of dead"]))
        self.assertIn("your limits 4 s 2 15 s 1", done.text)
        self.assertRegex(done.text, r"dead_after 8 s [23]\.\d+ s [\d.]+ 1[01]\.\d s")
        for file, state in ("latency_mistakes.svg", "dead"), ("limits_of_suspected.svg", "suspected"):
            self.assertIn(f"Detection time (p99), state {state}", self.read(file))
            self.assertIn(f"of one node, state {state}", self.read(file))


if __name__ == "__main__":
    main()
