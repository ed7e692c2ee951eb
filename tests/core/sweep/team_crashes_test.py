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

    def bounded(self, crashes, nodes=("node/0",)):
        """The times that have an upper bound, which must be the same in all states."""
        faults = [{"crash": {"node": node, "at": "1s", "every": "301s", "recover_after": "150s"}} for node in nodes]
        rows = self.rows({"watch": SWIM, "faults": faults, "duration": f"{301 * crashes}s"})
        (found,) = {" ".join(time for time in ("mean", "p50", "p90", "p99", "p999")
                             if row[f"detection_time_{time}_s_hi"] is not None) for row in rows}
        return found

    def test_a_bound_needs_crashes_and_not_pairs(self):
        for crashes, times in {5: "", 6: "mean p50", 35: "mean p50", 36: "mean p50 p90", 367: "mean p50 p90",
                               368: "mean p50 p90 p99"}.items():
            self.assertEqual(self.bounded(crashes), times, crashes)

    def test_members_that_crash_together_count_once(self):
        self.assertEqual(self.bounded(30, ("node/0", "node/1")), "mean p50")

    def test_few_crashes_can_refute_a_limit_but_not_prove_it(self):
        crash = {"crash": {"nodes": "node", "mean_time_between": "1h", "down": "2m"}}
        few = {"watch": RAFT, "faults": [crash], "duration": "8h"}
        for options, verdict in {"1m": "undecided", "max:1m": "undecided", "5s": "missed",
                                 "3m --until-decided": "met"}.items():
            self.assertEqual(self.rows(few, "--within", *options.split())[0]["targets"], verdict, options)

    @slow
    def test_intervals_of_short_runs_hold_the_times_of_a_long_one(self):
        crash = {"crash": {"nodes": "node", "mean_time_between": "1h", "down": "2m"}}
        world = {"watch": SWIM, "faults": [crash], "duration": "10h"}
        short = self.rows({**world, "sweep": {"/seed": list(range(2, 42))}}, command="sweep")
        for true in self.rows({**world, "duration": "30d"}):
            for time in "mean", "p50", "p90", "p99":
                key = f"detection_time_{time}_s"
                held = sum(row[key + "_lo"] <= true[key] <= (row[key + "_hi"] or float("inf"))
                           for row in short if row["state"] == true["state"])
                self.assertGreaterEqual(held, 35, (true["state"], time))  # of 40; 38 at a coverage of 95 %


if __name__ == "__main__":
    main()
