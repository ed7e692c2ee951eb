#!/usr/bin/env python3
"""Estimates of teams whose members are down for hours or days, and rates of which only a bound is known."""

import json

from program import ProgramTest, main
from tiers import slow

RATE = "false_alarms_per_node_month"
GOSSIP = {"gossip": {"fail_after": "12500ms"}}


def team(watch, size, loss, **crash):
    (name, keys), = watch.items()
    return {"name": "team", "nodes": {"n": size}, "watch": {name: {"members": "n", **keys}}, "duration": "2m",
            "link": {"delay": "2ms", "loss": loss}, "faults": [{"crash": crash}] if crash else []}


class Repairs(ProgramTest):
    def rows(self, scenario, *options):
        done = self.succeed("run", self.write("s.json", scenario), "--format", "json", "-q", *options)
        return {row["state"]: row for row in json.loads(done.out)}

    def estimate(self, scenario, state="first"):
        return self.rows(scenario, "--down-to", "1/year")[state]

    def count_with_one_down(self, watch, loss):
        """The rate of the two other members, within 15 %."""
        row = self.rows({**team(watch, 3, loss, node="n/0", at="1s"), "duration": "20d"})["first"]
        self.assertLess(row[RATE + "_hi"], 1.15 * row[RATE])
        return row[RATE]

    def check_rate(self, row, truth):
        """The truth is a count, so the interval gets 15 % more on each side."""
        self.assertLess(row[RATE + "_hi"], 3 * row[RATE + "_lo"])
        self.assertLess(row[RATE + "_lo"] / 1.15, truth)
        self.assertGreater(row[RATE + "_hi"] * 1.15, truth)

    @slow
    def test_gossip_is_wasted_on_a_member_in_repair(self):
        # Each member is down for 1 % of the time. The whole team has next to no false alarms.
        self.check_rate(self.estimate(team(GOSSIP, 3, 0.02, nodes="n", mean_time_between="99d", down="1d")),
                        2 * 0.01 * 0.99 * self.count_with_one_down(GOSSIP, 0.02))

    @slow
    def test_a_probe_has_no_other_way_while_the_third_member_is_down(self):
        # The count has the same share of time in repair. A whole team has a quarter of that rate.
        swim = {"swim": {"suspicion": "0s"}}
        count = self.rows({**team(swim, 3, 1e-4, nodes="n", mean_time_between="19h", down="1h"), "duration": "100d"})
        self.check_rate(self.estimate(team(swim, 3, 1e-4, nodes="n", mean_time_between="38d", down="2d")),
                        count["first"][RATE])

    @slow
    def test_gossip_to_the_dead_does_not_stand_for_a_whole_repair(self):
        members = {"memberlist": {"disable_tcp_pings": True, "reconnect_interval": "30s"}}
        crashes = team(members, 3, 0.05, nodes="n", mean_time_between="8h", down="2h")
        count = self.rows({**crashes, "duration": "20d"})["first"]
        self.assertLess(self.estimate(crashes)[RATE + "_lo"], count[RATE + "_hi"])

    @slow
    def test_a_repair_at_set_times_has_an_honest_bound(self):
        scenario = team(GOSSIP, 3, 0.02, node="n/0", at="1m", every="30d", recover_after="2d")
        truth = 2 / 30 * 2 / 3 * self.count_with_one_down(GOSSIP, 0.02)
        self.assertGreater(self.estimate(scenario)[RATE + "_hi"], truth)

    @slow
    def test_a_rate_far_below_what_the_trials_may_have_missed_has_no_figure(self):
        # Loss alone gives less than 1e-20 a month. Two crashes overlap about once in 13 years.
        scenario = team({"raft": {"election_timeout": "1s"}}, 3, 0.001, nodes="n", mean_time_between="7d", down="5m")
        row = self.estimate(scenario, "replaced")
        self.assertGreater(row[RATE + "_hi"], 0.002)
        self.assertTrue(row[RATE] is None or row[RATE] > 0.0002, row[RATE])


if __name__ == "__main__":
    main()
