#!/usr/bin/env python3
"""The detection times of a team are bounded only by enough independent crashes."""

import json

from program import ProgramTest, main
from tiers import slow

RAFT = {"raft": {"members": "node", "heartbeat_interval": "2s", "election_timeout": "10s"}}
SWIM = {"swim": {"members": "node", "period": "5s", "suspicion": "10s"}}


class TeamCrashes(ProgramTest):
    def rows(self, scenario, *options, command="run"):
        name = self.write("s.json", {"nodes": {"node": 5}, **scenario})
        return json.loads(self.flatline(command, name, "--format", "json", "-q", *options).out)

    def are_own(self, crashes, nodes=("node/0",)):
        """Whether the times come from the run's own crashes. Either way, 99 % have a bound and 99.9 % have none."""
        faults = [{"crash": {"node": node, "at": "1s", "every": "301s", "recover_after": "150s"}} for node in nodes]
        rows = self.rows({"watch": SWIM, "faults": faults, "duration": f"{301 * crashes}s"})
        for row in rows:
            self.assertLess(row["detection_time_p99_s"], 60)
            # A pair misses the crashes in which its own monitor goes down.
            if len(nodes) == 1 or row["state"] not in ("suspected", "dead"):
                self.assertIsNotNone(row["detection_time_p99_s_hi"])
            self.assertIsNone(row["detection_time_p999_s_hi"])
        (found,) = {abs(row["detection_time_mean_s"] - row["crash_detection_time_mean_s"]) < 1e-6 for row in rows}
        return found

    def test_a_bound_needs_crashes_and_not_pairs(self):
        self.assertEqual([self.are_own(crashes) for crashes in (5, 367, 368)], [False, False, True])

    def test_members_that_crash_together_count_once(self):
        self.assertEqual([self.are_own(crashes, ("node/0", "node/1")) for crashes in (200, 368)], [False, True])

    def test_experiments_prove_a_limit_and_further_ones_that_on_all_crashes(self):
        crash = {"crash": {"nodes": "node", "mean_time_between": "1h", "down": "2m"}}
        few = {"watch": RAFT, "faults": [crash], "duration": "8h"}
        for options, verdict in {"3m": "met", "max:3m": "met", "5s": "missed"}.items():
            self.assertEqual(self.rows(few, "--within", options)[-1]["targets"], verdict, options)

    @slow
    def test_intervals_of_short_runs_hold_the_times_of_a_long_one(self):
        crash = {"crash": {"nodes": "node", "mean_time_between": "1h", "down": "2m"}}
        world = {"watch": SWIM, "faults": [crash], "duration": "10h"}
        short = self.rows({**world, "sweep": {"/seed": list(range(2, 42))}}, command="sweep")
        for true in self.rows({**world, "duration": "30d"}):
            for time in "mean", "p50", "p90", "p99":
                key = f"detection_time_{time}_s"
                # With their experiments, the short runs are nearly as precise as the long one.
                held = sum(row[key + "_lo"] <= true[key + "_hi"] and true[key + "_lo"] <= row[key + "_hi"]
                           for row in short if row["state"] == true["state"])
                self.assertGreaterEqual(held, 37, (true["state"], time))  # of 40; two intervals overlap in 99 %


if __name__ == "__main__":
    main()
