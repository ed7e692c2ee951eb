#!/usr/bin/env python3
"""A few monitors, nodes or connections stand for all, and a dear sweep estimates only what is judged."""

import csv
import json
import math

from program import ProgramTest, flowing, main
from tiers import slow

RATE = "false_alarms_per_node_month"
MONTH_S = 30 * 86400


def mesh(size, loss, faults):
    return {"name": "mesh", "nodes": {"n": size}, "watch": {"all_to_all": {"members": "n", "interval": "1s"}},
            "link": {"delay": "2ms", "loss": loss}, "faults": faults, "duration": "1m", "down_to": "1/year",
            "detectors": [{"fixed_timeout": {"timeout": "3500ms"}}], "sweep": {"timeout": ["3500ms", "40s"]}}


class FewForAll(ProgramTest):
    def rows(self, command, scenario, *options):
        self.write("s.json", scenario)
        rows = json.loads(self.succeed(command, "s.json", "--format", "json", "-q", *options).out)
        return {row["state"]: row for row in reversed(rows)}

    def check_rate(self, row, truth):
        """The formulas are exact to a few per cent, so the interval gets 5 % more on each side."""
        self.assertEqual(row["estimated"], "down to 1/year")
        self.assertLess(row[RATE + "_lo"] / 1.05, truth)
        self.assertGreater(row[RATE + "_hi"] * 1.05, truth)

    @slow
    def test_a_loss_counts_for_each_monitor(self):
        rows = self.rows("sweep", mesh(120, 0.002, []))
        self.check_rate(rows["first"], 119 * MONTH_S * 0.002 ** 3)
        self.assertIn("no target needs this state", rows["majority"]["estimated"])

    def test_racks_that_pause_alike_at_set_times(self):
        def checkpoint(place, mean):
            return {"stall": {"places": place, "at": "9s", "every": "1h", "length": {"exponential": {"mean": mean}}}}

        def monthly(mean):  # The silence began up to one interval before the pause.
            return MONTH_S / 3600 * math.exp(-60 / mean) * mean * (math.exp(1 / mean) - 1)

        scenario = {"nodes": {"new": 1600, "old": 400, "boss": 1}, "link": {"delay": "1ms"}, "duration": "1m",
                    "places": {"fast": {"of": "new", "size": 8}, "slow": {"of": "old", "size": 8}},
                    "watch": {"push": {"from": ["new", "old"], "to": "boss", "interval": "1s"}},
                    "faults": [checkpoint("fast", "8s"), checkpoint("slow", "12s")], "down_to": "1/year",
                    "detectors": [{"fixed_timeout": {"timeout": "60s"}}]}
        self.check_rate(self.rows("run", scenario)["suspected"], 0.8 * monthly(8) + 0.2 * monthly(12))

    @slow
    def test_a_pause_and_one_loss_count_once(self):
        # After such a pause, some monitor mostly has the loss that trips it. `run` simulates them all.
        pause = {"stall": {"nodes": "n", "mean_time_between": "5m", "length": "2200ms"}}
        scenario = mesh(100, 0.02, [pause])
        scenario["detectors"][0]["fixed_timeout"]["timeout"] = scenario["sweep"]["timeout"][0] = "3600ms"
        few = self.rows("sweep", scenario)["first"]
        del scenario["sweep"]
        every = self.rows("run", scenario)["first"]
        self.assertLess(few[RATE + "_lo"], every[RATE + "_hi"])
        self.assertGreater(few[RATE + "_hi"], every[RATE + "_lo"])

    @slow
    def test_a_report_on_another_state_names_the_sweep_that_decides_it(self):
        self.write("s.json", mesh(60, 0.002, []))
        self.succeed("sweep", "s.json", "--out", "r")
        done = self.flatline("report", "r", "--at-most", "1/month of majority", "--summary")
        self.assertIn("sweep again with --at-most '1/month of majority'", flowing(done.out))
        self.succeed("sweep", "s.json", "--out", "r", "--at-most", "1/month of majority")
        with open(self.folder / "r/cells.csv") as table:
            joint = [row["estimated"] for row in csv.DictReader(table) if row["state"] == "majority"]
        self.assertNotIn("no target", joint[-1])

    @slow
    def test_the_wait_of_a_short_window_can_collapse(self):
        scenario = {**mesh(60, 0, []), "link": {"delay": "1ms..300ms"}, "sweep": {"threshold": [30, 40]},
                    "detectors": [{"phi_normal": {"threshold": 30, "window": 10}}]}
        counted = self.rows("sweep", scenario, "--down-to", "none", "--set", "duration=4h")["first"]
        self.assertGreater(self.rows("sweep", scenario)["first"][RATE + "_hi"], counted[RATE + "_lo"])

    def test_a_backup_router_misses_three_adverts(self):
        scenario = {"nodes": {"n": 3}, "watch": {"vrrp": {"members": "n"}}, "link": {"delay": "2ms", "loss": 0.002},
                    "duration": "1m", "down_to": "1/year"}
        self.check_rate(self.rows("run", scenario)["replaced"], 2 * MONTH_S * 0.002 ** 3)

    @slow
    def test_a_controller_of_5000_nodes_has_an_estimate(self):
        watch = {"controller": "m", "nodes": "n", "interval": "1s", "grace": "3500ms", "check_every": "100ms",
                 "evict": {}}
        scenario = {"nodes": {"n": 5000, "m": 1}, "watch": {"controller": watch},
                    "link": {"delay": "2ms", "loss": 0.005}, "duration": "10s", "down_to": "1/year"}
        self.check_rate(self.rows("run", scenario)["dead"], MONTH_S * 0.005 ** 3)

    def test_a_holder_fails_to_renew_three_times(self):
        watch = {"holders": "n", "grantors": "s", "ttl": "3500ms", "renew_every": "1s"}
        scenario = {"nodes": {"n": 2, "s": 1}, "watch": {"lease": watch}, "link": {"delay": "2ms", "loss": 0.002},
                    "duration": "1m", "down_to": "1/year"}
        self.check_rate(self.rows("run", scenario)["acted"], MONTH_S * (1 - 0.998 ** 2) ** 3)

    def check_against_count(self, scenario, state, duration):
        """Many short runs meet all phases. The two 95 % intervals must overlap."""
        estimate = self.rows("run", {**scenario, "duration": "10s"}, "--down-to", "1/year")[state]
        count = self.rows("run", {**scenario, "duration": duration, "replications": 500}, "--down-to", "none")[state]
        self.assertNotIn("counted", estimate["estimated"])
        self.assertGreater(count["mistakes"], 30)
        self.assertLess(estimate[RATE + "_lo"], count[RATE + "_hi"])
        self.assertGreater(estimate[RATE + "_hi"], count[RATE + "_lo"])
        return estimate

    @slow
    def test_a_late_report_of_a_follower_ends_many_sessions(self):
        watch = {"clients": "c", "servers": "zk", "timeout": "3s", "tick": "1s"}
        scenario = {"nodes": {"c": 120, "zk": 3}, "watch": {"session": watch},
                    "link": {"round_trip": "2ms", "loss": 0.08, "transport": "tcp"}}
        self.check_against_count(scenario, "acted", "1m")

    @slow
    def test_one_silent_connection_makes_a_sentinel_suspect(self):
        scenario = {"nodes": {"m": 2, "s": 3}, "watch": {"quorum": {"monitors": "s", "of": "m", "timeout": "2s"}},
                    "link": {"round_trip": "10ms", "loss": 0.1, "transport": "tcp"}}
        self.check_against_count(scenario, "suspected", "5m")
        scenario["link"]["loss"] = 0.005
        vote = self.rows("run", {**scenario, "duration": "10s"}, "--down-to", "1/year")["acted"]
        self.assertLess(vote[RATE + "_hi"], 0.1)

    @slow
    def test_a_large_team_loses_first_messages_too(self):
        # Only a cluster of over 256 nodes opens its connections late. Bystanders change nothing else.
        watch = {"members": "n", "suspicion": "2s", "indirect": 1}
        counts = [self.rows("run", {"nodes": {"n": 250, "idle": idle}, "watch": {"swim": watch}, "duration": "10s",
                                    "link": {"transport": "tcp", "round_trip": "100ms", "loss": 0.25}},
                            "--down-to", "none")["first"]["mistakes"] for idle in (1, 10)]
        self.assertGreater(min(counts), 15)
        self.assertLess(abs(counts[0] - counts[1]), 3 * math.sqrt(sum(counts)))  # Three standard deviations.


if __name__ == "__main__":
    main()
