#!/usr/bin/env python3
"""A detection time is met only with a proof, whatever phases and troubles one run happens to have."""

import json
import re

from program import ProgramTest, flowing, main
from tiers import slow

P99 = "detection_time_p99_s"


def scenario(detector, interval="1s", nodes=1, monitors=1, **more):
    return {"name": "proof", "nodes": {"node": nodes, "monitor": monitors}, "duration": "12h", "detectors": [detector],
            "watch": {"push": {"from": "node", "to": "monitor", "interval": interval}}, **more}


def partition(between, length):
    return [{"partition": {"a": "node", "b": "monitor", "mean_time_between": between, "length": length}}]


class Proof(ProgramTest):
    def rows(self, *options):
        rows = json.loads(self.succeed("run", "s.json", "--format", "json", *options).out)
        return {row["state"]: row for row in rows}

    def test_a_trouble_that_the_run_may_have_missed_leaves_the_time_open_and_the_advice_bounds_it(self):
        phi = {"phi_normal": {"threshold": 8, "min_deviation": "100ms", "acceptable_pause": "1s"}}
        self.write("s.json", scenario(phi, faults=partition("20h", "50s"), down_to="none"))
        for within in ("max:100s", "100s"):
            done = self.flatline("run", "s.json", "--within", within, "--summary")
            self.assertEqual(done.code, 10, done)
            self.assertIn("not proved", done.out)
        (longer,) = re.findall(r"run again with --set (duration=\w+)", flowing(done.out))
        self.succeed("run", "s.json", "--within", "100s", "--set", longer)

    def test_a_trouble_that_is_too_rare_to_move_the_time_decides_nothing(self):
        self.write("s.json", scenario({"phi_exponential": {"threshold": 3}}, faults=partition("30d", "5s")))
        self.succeed("run", "s.json", "--within", "10s")

    def test_checks_in_step_with_the_heartbeats_give_the_time_of_all_phases(self):
        self.write("s.json", scenario({"fixed_timeout": {"timeout": "12s"}, "check_every": "4s"}, "4s"))
        truth = 12.001 + 4 - 4 * 0.02 ** 0.5  # The difference of two uniform times is triangular.
        for seed in "123":
            row = self.rows("--seed", seed)["suspected"]
            self.assertAlmostEqual(row[P99], truth, delta=0.1)
            self.assertAlmostEqual(row["detection_time_mean_s"], 12.001, delta=0.02)

    def test_the_checks_of_several_monitors_meet_in_all_phases(self):
        self.write("s.json", scenario({"fixed_timeout": {"timeout": "5s"}, "check_every": "4s"}, monitors=3))
        for seed in "123":
            rows = self.rows("--seed", seed)
            # The first of three uniform waits takes a quarter of their range on average.
            for state, wait in (("first", 1), ("majority", 2), ("all", 3)):
                self.assertAlmostEqual(rows[state]["detection_time_mean_s"], 4.5 + wait, delta=0.08)

    @slow
    def test_the_interval_allows_for_the_phases_of_several_monitors_that_ping(self):
        pull = {"from": "monitor", "to": "node", "interval": "4s", "timeout": "1s", "fall": 1}
        self.write("s.json", {"name": "pings", "nodes": {"node": 1, "monitor": 3}, "watch": {"pull": pull},
                              "duration": "1h"})
        truth = 1 + 4 * (1 - 0.01 ** (1 / 3))
        for seed in "123456":
            row = self.rows("--seed", seed)["first"]
            self.assertTrue(row[P99 + "_lo"] <= truth <= row[P99 + "_hi"], row)

    def test_figures_of_two_states_say_so(self):
        self.write("s.json", scenario({"fixed_timeout": {"timeout": "5s"}, "check_every": "4s"}, nodes=9, monitors=3))
        targets = ("--within", "8s", "--at-most", "1/day of majority")
        text = flowing(self.succeed("run", "s.json", "--summary", *targets).out)
        self.assertIn("In the state first, it detects 99 % of crashes within 7.", text)
        self.assertIn("In the state majority, a healthy node is called dead", text)
        self.assertRegex(text, r"In the state majority, the detection time is 8\.\d s, and has no limit")

    def test_dead_after_runs_on_until_trust_returns(self):
        # The silence ends after 7.5 s of suspicion or so, and trust takes 4 s more.
        detector = {"fixed_timeout": {"timeout": "2.5s"}, "dead_after": "10s", "trust_after": 5}
        cuts = [{"partition": {"a": "node", "b": "monitor", "at": "10m", "every": "20m", "length": "9s"}}]
        self.write("s.json", scenario(detector, faults=cuts))
        rows = self.rows("--engine", "stream")
        self.assertEqual((rows["suspected"]["mistakes"], rows["dead"]["mistakes"]), (36, 36))
        suspected, dead = (rows[state]["mistake_duration_mean_s"] for state in ("suspected", "dead"))
        self.assertAlmostEqual(suspected - dead, 10)
        self.assertEqual(self.rows("--engine", "event", "--out", "event"), rows)
        self.assertEqual(self.rows("--set", "trust_after=3")["dead"]["mistakes"], 0)


if __name__ == "__main__":
    main()
