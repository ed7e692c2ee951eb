#!/usr/bin/env python3
"""A partition with "each" cuts off every node at times of its own."""

import csv

from fleets import OUTAGES, TUNNELS, FleetTest, fleet, hourly
from program import main

RATE = "mistake_rate_per_hour"


class OwnCuts(FleetTest):
    def minutes_of_alarms(self):
        with open(self.out / "mistakes.csv", newline="") as table:
            return {float(row["start"]) // 60 for row in csv.DictReader(table)}

    def test_nodes_lose_their_links_apart_so_the_interval_is_narrow(self):
        apart = self.row(fleet(50))
        self.assertGreater(len(self.minutes_of_alarms()), 800)
        self.near(apart[RATE], hourly(7200), 0.1)  # 1,190 cuts: 3.4 standard deviations
        self.assertEqual(apart["mistakes"], apart["mistakes_by_partition"])
        self.assertLess(apart[RATE + "_hi"] / apart[RATE + "_lo"], 1.25)
        together = self.row(fleet(50, faults=[{"partition": OUTAGES}]))
        self.assertLess(len(self.minutes_of_alarms()), 80)
        self.assertGreater(together[RATE + "_hi"] / together[RATE + "_lo"], 1.8)

    def test_without_an_alarm_every_node_counts_for_the_bound(self):
        short = {"length": "1s"}
        apart = self.row(fleet(50, faults=[{"partition": {**TUNNELS, **short}}]))
        together = self.row(fleet(50, faults=[{"partition": {**OUTAGES, **short}}]))
        self.near(together[RATE + "_hi"] / apart[RATE + "_hi"], 50, 0.01)

    def test_the_direction_and_either_side_can_be_chosen(self):
        self.assertEqual(self.row(fleet(5, faults=[{"partition": {**TUNNELS, "direction": "b_to_a"}}]))["mistakes"], 0)
        servers = {**TUNNELS, "a": "server", "b": "phone", "mean_time_between": "30m"}
        rows = self.rows(fleet(2, nodes={"phone": 2, "server": 2}, faults=[{"partition": servers}]))
        alarms = {row["state"]: row["mistakes"] for row in rows}
        self.assertLess(alarms["all"], alarms["first"] / 10)

    def test_both_engines_and_the_stored_scenario_give_the_same_rows(self):
        scenario = fleet(5, duration="12h")
        rows = self.rows(scenario)
        self.assertEqual(self.rows(self.resolved()), rows)
        self.assertEqual(self.rows(scenario, "--engine", "event"), rows)

    def test_members_of_a_team_are_cut_off_apart(self):
        cuts = {**TUNNELS, "mean_time_between": "1h"}
        team = fleet(6, watch={"swim": {"members": ["phone", "server"], "period": "1s"}}, duration="3h")
        del team["detectors"]
        alone = {**cuts, "a": "phone/0", "each": False}
        first = self.row({**team, "faults": [{"partition": {**alone, "each": True}}]})
        every = self.row({**team, "faults": [{"partition": cuts}]})
        self.assertLess(every["delivered_ratio"], first["delivered_ratio"])

    def test_rare_cuts_are_estimated(self):
        rare = fleet(50, duration="1h", faults=[{"partition": {**TUNNELS, "mean_time_between": "300d"}}])
        self.near(self.row(rare, "--down-to", "1/year")["false_alarms_per_node_month"], 0.1, 0.15)

    def test_a_set_time_is_refused(self):
        once = {"a": "phone", "b": "server", "each": True, "at": "1h", "length": "60s"}
        self.refuse(3, ["run", self.write("s.json", fleet(5, faults=[{"partition": once}]))],
                    "/faults/0/partition/each", "one time for all", "mean_time_between")


if __name__ == "__main__":
    main()
