#!/usr/bin/env python3
"""Products take a pause for a crash as often as the real programs did when they were frozen and woken."""

import json
import math

from products import ProductTest
from program import DATA, main
from tiers import exhaustive, slow

REAL = json.loads((DATA / "pauses.json").read_text())["products"]


def telling(freezes):
    """The longest pause that was always survived, and the one that was survived most nearly half of the time."""
    harmless = [one for one in freezes if one[2] == 0][-1:]
    return [*harmless, min(freezes, key=lambda one: abs(one[2] / one[1] - 0.5))]


class Freezes(ProductTest):
    def share_of_false_alarms(self, real, seconds, pauses):
        scenario = self.explained(real["system"], *real["set"])["scenario"]
        apart = real["apart_s"]
        pause = {"nodes": real["nodes"], "length": f"{seconds}s"}
        if "raft" in scenario["watch"]:
            # A member keeps its random timeout for a whole term, so crashes end the terms here.
            crash = {"nodes": real["nodes"], "mean_time_between": "100s", "down": "1s"}
            faults = [{"stall": {**pause, "mean_time_between": f"{apart}s"}}, {"crash": crash}]
        else:
            faults = [{"stall": {**pause, "time_between": {"uniform": [f"{apart * 0.9:g}s", f"{apart * 1.1:g}s"]}}}]
        scenario.update(faults=faults, warm_up="2m", duration=f"{math.ceil((apart + seconds) * pauses)}s")
        row = self.rows(self.write("pauses.json", scenario))[real["state"]]
        alarms = row["mistakes_by_sender_stall" if len(faults) > 1 else "mistakes"]
        return min(1, alarms * real["one_in"] / (pauses * scenario["nodes"].get(real["nodes"], 1)))

    def check_pauses_make_as_many_false_alarms_as_in_the_real_program(self, is_full):
        pauses = 400 if is_full else 200
        for real in REAL:
            for seconds, trials, alarms in real["freezes"] if is_full else telling(real["freezes"]):
                with self.subTest(system=real["system"], seconds=seconds):
                    ours = self.share_of_false_alarms(real, seconds, pauses)
                    # Three standard errors of the trials and the simulation together, and at least 15 points.
                    error = math.sqrt(max(ours * (1 - ours), 0.02) * (1 / trials + 1 / pauses))
                    self.assertAlmostEqual(ours, alarms / trials, delta=max(0.15, 3 * error))

    @slow
    def test_pauses_make_as_many_false_alarms_as_in_the_real_program(self):
        self.check_pauses_make_as_many_false_alarms_as_in_the_real_program(is_full=False)

    @exhaustive
    def test_pauses_of_every_length_do_so(self):
        self.check_pauses_make_as_many_false_alarms_as_in_the_real_program(is_full=True)

    @slow
    def test_the_survived_pause_lies_where_real_freezes_begin_to_make_alarms(self):
        for real in REAL:
            with self.subTest(system=real["system"]):
                first = next(i for i, (_, _, alarms) in enumerate(real["freezes"]) if alarms > 0)
                survives = self.explained(real["system"], *real["set"])["survives_s"]
                self.assertLess(survives, real["freezes"][first][0])
                # Two dozen freezes without an alarm still allow a chance of 10 %, so a shorter pause may be right.
                if first > 0:
                    self.assertGreater(survives, 0.85 * real["freezes"][first - 1][0])

    def test_a_sweep_lists_the_survived_pause_of_each_setting(self):
        sweep = ("sweep", "kafka-consumer", "--axis", "session.timeout.ms=10000,45000", "--set", "duration=1d",
                 "--out", "swept")
        rows = json.loads(self.succeed(*sweep, "--format", "json").out)
        for row, timeout in zip(rows, (10, 45), strict=True):
            self.assertAlmostEqual(row["survives_s"], timeout - 0.99 * 3, delta=0.01 * timeout)
        self.assertEqual(rows[1]["survives_s"], float(f"{self.explained('kafka-consumer')['survives_s']:.10g}"))
        self.assertRegex(self.succeed(*sweep, "--summary").out, r"timeout 45 s .* 42 s ")
        self.assertIn("survives", (self.folder / "swept" / "report.html").read_text())
        self.assertEqual(self.succeed(*sweep, "--format", "csv").out, (self.folder / "swept/cells.csv").read_text())

    @slow
    def test_the_first_of_many_erlang_nodes_notices_a_crash_sooner_than_a_given_one(self):
        for nodes in (2, 3, 10):
            mean = self.explained("erlang", f"nodes={nodes}")["detection_time_s"]["mean"]
            # The last tick is 7.5 s old, and the first of the others checks 15 s / nodes after the timeout.
            self.assertAlmostEqual(mean, 60 - 7.5 + 15 / nodes, delta=0.4)


if __name__ == "__main__":
    main()
