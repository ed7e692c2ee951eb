#!/usr/bin/env python3
"""A sample of nodes stands for a fleet."""

import resource

from fleets import OUTAGES, TUNNELS, FleetTest, fleet, hourly, two_groups
from program import main
from tiers import slow

RATE, CLUSTER = "mistake_rate_per_hour", "false_alarms_per_cluster_week"
LOAD = ("messages_per_s", "bytes_per_s", "messages_per_s_busiest", "link_share")
PULL = {"pull": {"from": "server", "to": "phone", "interval": "10s", "timeout": "5s", "fall": 2}}


def processor_seconds():
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


class Fleet(FleetTest):
    def test_a_sample_has_the_counts_of_few_nodes_and_the_cluster_of_all(self):
        for watch in (fleet(1)["watch"], PULL):
            few = self.row(fleet(20, watch=watch))
            sample = self.row(fleet(50000, watch=watch, sample_nodes=20))
            for name, value in few.items():
                if name in LOAD or name.startswith(CLUSTER):
                    self.near(sample[name], 2500 * value, 1e-6, name)
                else:
                    self.assertEqual(sample[name], value, name)

    def test_a_sample_that_holds_all_nodes_changes_nothing(self):
        self.assertEqual(self.rows(fleet(20, sample_nodes=20)), self.rows(fleet(20)))

    def test_groups_weigh_as_in_the_full_run(self):
        full = self.row(two_groups(1900, 100, duration="1d"))
        sample = self.row(two_groups(1900, 100, duration="1d", sample_nodes=80))
        self.assertEqual(sample["heartbeats"], 160 * 8640)
        self.near(sample["mistakes"], 80 * 24 * (hourly(7200) + hourly(900)), 0.05)
        # The phones of the sample have 950 cuts, so 8 % are 3.5 standard deviations of the whole rate.
        for name in (RATE, CLUSTER, "false_alarms_per_node_month", "mistakes_per_heartbeat", "good_period_mean_s"):
            self.near(sample[name], full[name], 0.08, name)
            self.covers(sample, name, full[name])
        for name in (*LOAD, "detection_time_mean_s", "detection_time_p99_s", "delivered_ratio", "query_accuracy"):
            self.near(sample[name], full[name], 0.003, name)

    @slow
    def test_checks_agree_with_the_full_run(self):
        watch = {"pull": {**PULL["pull"], "to": ["phone", "robot"]}}
        scenario = {**two_groups(1900, 100, duration="6h"), "watch": watch}
        full, sample = self.row(scenario), self.row({**scenario, "sample_nodes": 200})
        self.covers(sample, CLUSTER, full[CLUSTER])
        for name in LOAD:
            self.near(sample[name], full[name], 0.003, name)

    def test_a_shared_fault_is_one_event_however_many_it_strikes(self):
        outages = [{"partition": {**OUTAGES, "a": ["phone", "robot"]}}]
        full = self.row({**two_groups(1900, 100), "faults": outages})
        sample = self.row({**two_groups(1900, 100, sample_nodes=50), "faults": outages})
        for name in (CLUSTER, CLUSTER + "_lo", CLUSTER + "_hi"):
            self.near(sample[name], full[name], 0.03, name)
        self.assertGreater(sample[CLUSTER + "_hi"] / sample[CLUSTER + "_lo"], 1.8)

    def test_a_named_node_stands_only_for_itself(self):
        for node in ("phone/3", "phone/1999"):
            faults = [{"partition": {**OUTAGES, "a": node}}]
            full, sample = self.row(fleet(2000, faults=faults)), self.row(fleet(2000, faults=faults, sample_nodes=10))
            self.assertEqual(sample["heartbeats"], 11 * 2 * 8640)
            self.assertEqual(sample["mistakes"], full["mistakes"])
            self.near(sample[CLUSTER], full[CLUSTER], 1e-4)

    def test_the_estimate_weighs_the_groups(self):
        row = self.row(two_groups(49000, 1000, duration="1h", sample_nodes=20), "--down-to", "1/year")
        self.near(row[CLUSTER], 168 * (49000 * hourly(7200) + 1000 * hourly(900)), 0.1)

    def test_the_stored_scenario_describes_the_fleet(self):
        faults = [{"crash": {"nodes": "phone", "at": "1h", "recover_after": "5m"}},
                  {"stall": {"nodes": ["phone/700", "phone"], "at": "2h", "length": "1m"}}, {"partition": TUNNELS}]
        rows = self.rows(fleet(1000, faults=faults, duration="6h", sample_nodes=5))
        stored = self.resolved()
        self.assertEqual(stored["nodes"]["phone"], {"count": 1000})
        self.assertEqual(self.rows(stored), rows)
        self.assertEqual(self.resolved(), stored)
        del stored["sample_nodes"]
        self.assertEqual(self.rows(stored), self.rows(fleet(1000, faults=faults, duration="6h")))

    def test_threads_and_engines_do_not_change_the_rows(self):
        scenario = two_groups(3001, 70, duration="3h", replications=3, sample_nodes=11)
        rows = self.rows(scenario)
        self.assertEqual(self.rows(scenario, "--engine", "event"), rows)
        self.succeed("run", "s.json", "--out", "threads", "--jobs", "3", "-q")
        self.assertEqual((self.folder / "threads/cells.csv").read_bytes(), (self.out / "cells.csv").read_bytes())

    def test_an_axis_of_nodes_is_sampled_world_by_world(self):
        rows = self.rows(fleet(5, sample_nodes=10), "--axis", "nodes=5,1000,900000", command="sweep")
        self.assertEqual([row["heartbeats"] / 17280 for row in rows], [5, 10, 10])
        self.assertEqual([round(row["messages_per_s"] * 10) for row in rows], [5, 1000, 900000])

    def test_nodes_that_cannot_be_sampled_are_refused(self):
        crash = {"nodes": "phone", "at": "1h", "stagger": "1s", "recover_after": "1m"}
        queue = {"queue": {"bytes_per_second": 1000000, "shared": "uplink"}}
        push = fleet(1)["watch"]["push"]
        for cause, changes in {
                "how many others": {"watch": {"all_to_all": {"members": "phone", "interval": "1s"}}},
                "is a monitor too": {"watch": {"push": {**push, "to": "phone/0"}}},
                "share a queue": {"link": queue},
                'places "rack"': {"places": {"rack": {"of": "phone", "size": 50}}},
                "stagger": {"faults": [{"crash": crash}]},
                "a clock of its own": {"clocks": [{"nodes": "phone", "drift_spread_ppm": 100}]},
                "single nodes": {"watch": {"push": {**push, "from": ["phone", "phone/0"]}}}}.items():
            self.refuse(3, ["run", self.write("s.json", fleet(100, sample_nodes=10, **changes))],
                        "/sample_nodes", "cannot be sampled", cause)

    def test_a_problem_speaks_of_the_whole_group(self):
        crash = {"crash": {"node": "phone/100", "at": "1h"}}
        self.refuse(3, ["run", self.write("s.json", fleet(100, sample_nodes=10, faults=[crash]))], '"phone/99"')

    @slow
    def test_a_dry_run_of_a_fleet_is_quick_and_points_to_the_sample(self):
        self.write("s.json", fleet(50000, watch=PULL, duration="100d"))
        before = processor_seconds()
        said = " ".join(self.succeed("sweep", "s.json", "--dry-run").out.split())
        self.assertLess(processor_seconds() - before, 5)
        self.assertRegex(said, r"about [\d.]+ (h|d) on one core")
        self.assertIn("With --set sample_nodes=200, only 200 are", said)
        said = self.succeed("sweep", "s.json", "--dry-run", "--set", "sample_nodes=200").out
        self.assertIn("sample: 200 of 50,000 watched nodes", said)
        self.assertNotIn("--set", said)


if __name__ == "__main__":
    main()
