#!/usr/bin/env python3
"""Recurring restarts in the estimate, against formulas and long counts. The ordinary run is far too short for them."""

import json

from program import ProgramTest, flowing, main
from tiers import slow

RATE = "false_alarms_per_node_month"
TIMEOUT, PHI = {"fixed_timeout": {"timeout": "5s"}}, {"phi_normal": {"threshold": 4}}


def world(detector, *crashes, monitors=1, **keys):
    return {"nodes": {"node": 4, "monitor": monitors}, "link": {"round_trip": "80ms", "jitter": "10ms"},
            "watch": {"push": {"from": "node", "to": "monitor", "interval": "1s"}}, "detectors": [detector],
            "faults": [{"crash": crash} for crash in crashes], "duration": "10m", "down_to": "1/year", **keys}


def crash(nodes, between, down, **keys):
    return {"nodes": nodes, "mean_time_between": between, "down": down, **keys}


class Restarts(ProgramTest):
    runs = 0

    def row(self, scenario, *options, state="suspected"):
        self.write("s.json", scenario)
        self.runs += 1
        rows = json.loads(self.succeed("run", "s.json", "--out", f"{self.runs}", "--format", "json", *options).out)
        return next(row for row in rows if row["state"] == state)

    def assert_rate(self, row, monthly, tolerance=0.2):
        self.assertEqual(row["estimated"], "down to 1/year")
        self.assertAlmostEqual(row[RATE] / monthly, 1, delta=tolerance)

    def test_each_slow_start_after_a_short_crash_is_a_false_alarm(self):
        row = self.row(world(TIMEOUT, crash("node", "3d", "1s", slow_start="20s")))
        self.assert_rate(row, 10)
        self.assertEqual(row["share_by_restart"], 1)

    def test_so_is_each_one_of_a_weekly_deploy(self):
        deploy = {"nodes": "node", "at": "5m", "every": "7d", "stagger": "1s", "recover_after": "1s",
                  "slow_start": "20s"}
        self.assert_rate(self.row(world(TIMEOUT, deploy)), 30 / 7)

    def test_a_crash_that_was_detected_makes_none(self):
        row = self.row(world(TIMEOUT, crash("node", "3d", "1m", slow_start="20s")))
        self.assertEqual((row["estimated"], row[RATE]), ("down to 1/year", None))
        self.assertLess(row[RATE + "_hi"], 30 / 365)

    def test_restarts_and_other_faults_add_up(self):
        scenario = world(TIMEOUT, crash("node", "3d", "1s", slow_start="20s"))
        scenario["faults"].append({"stall": {"nodes": "node", "mean_time_between": "1d", "length": "10s"}})
        row = self.row(scenario)
        self.assert_rate(row, 40)
        self.assertAlmostEqual(row["share_by_restart"], 0.25, delta=0.05)

    def test_nodes_that_restart_alone_are_the_worst_group(self):
        row = self.row(world(TIMEOUT, crash("node/0", "3d", "1s", slow_start="20s")))
        self.assert_rate(row, 2.5)
        self.assertAlmostEqual(row["worst_group_" + RATE], 10, delta=2)

    def test_the_rate_is_one_of_the_time_that_is_watched(self):
        """The monitor is down half of the time, and then sees no restart."""
        scenario = world(TIMEOUT, crash("node", "3d", "1s", slow_start="20s"), crash("monitor", "5d", "5d"))
        self.assert_rate(self.row(scenario), 10)

    def test_all_monitors_err_at_once(self):
        scenario = world(TIMEOUT, crash("node", "3d", "1s", slow_start="20s"), monitors=3)
        for state in ("suspected", "first", "all"):
            self.assert_rate(self.row(scenario, state=state), 10)

    def test_the_answer_names_an_empty_window_only_if_it_is_the_cause(self):
        patient = {"phi_normal": {"threshold": 8, "min_deviation": "200ms"}}
        for number, (scenario, is_named) in enumerate((
                (world(PHI, crash("node", "1d", "1m")), True), (world(PHI, crash("monitor", "1d", "1m")), True),
                (world(patient, crash("node", "1d", "1s", slow_start="20s")), False))):
            self.write("s.json", scenario)
            said = flowing(self.succeed("run", "s.json", "--out", f"{number}", "--summary", "--no-margins").out)
            self.assertEqual("the empty window after a restart" in said, is_named, said)

    def test_a_fault_at_set_times_keeps_its_place_beside_a_deploy(self):
        """Pause and restart are harmless alone. Right after the restart, the pause delays the first heartbeat."""
        deploy = {"nodes": "node", "at": "1m", "every": "7d", "recover_after": "2s"}
        for at, every, meets in (("62s", "1d", True), ("2s", "1m", True), ("9m", "1d", False), ("30s", "1m", False)):
            scenario = world(TIMEOUT, deploy)
            scenario["faults"].append({"stall": {"nodes": "node", "at": at, "every": every, "length": "3.5s"}})
            row = self.row(scenario)
            if meets:
                self.assert_rate(row, 30 / 7)
            else:
                self.assertLess(row[RATE + "_hi"], 30 / 365)

    def test_a_deploy_of_one_node_counts_for_that_node(self):
        for node in ("node/0", "node/3"):
            deploy = {"node": node, "at": "5m", "every": "1d", "recover_after": "1s", "slow_start": "20s"}
            row = self.row(world(TIMEOUT, deploy))
            self.assert_rate(row, 30 / 4)
            self.assertAlmostEqual(row["worst_group_" + RATE], 30, delta=5)

    def test_a_monitor_that_restarts_with_a_deploy_misses_only_the_nodes_of_that_moment(self):
        deploy = {"nodes": "node", "at": "1m", "every": "1d", "stagger": "1m", "recover_after": "1s",
                  "slow_start": "20s"}
        monitor = {"node": "monitor", "at": "1m", "every": "1d", "recover_after": "10s"}
        self.assert_rate(self.row(world(TIMEOUT, deploy, monitor)), 30 * 3 / 4, 0.15)

    def test_a_bare_count_allows_for_a_deploy_that_it_has_met_too_often(self):
        deploy = {"nodes": "node", "at": "5m", "every": "7d", "recover_after": "1s", "slow_start": "20s"}
        row = self.row(world(TIMEOUT, deploy, down_to="none"))
        self.assertTrue(row[RATE + "_lo"] < 30 / 7 < row[RATE + "_hi"], row[RATE + "_lo"])

    def test_threads_change_no_figure(self):
        scenario = world(PHI, crash("node", "1d", "1m"))
        self.assertEqual(self.row(scenario, "-j1"), self.row(scenario, "-j3"))

    @slow
    def test_an_empty_window_errs_as_often_as_in_a_long_count(self):
        """The count has about 1,000 false alarms, so 25 % are four standard errors of both."""
        for restarts in crash("node", "1d", "1m"), crash("monitor", "1d", "1m"), crash("node", "10m", "1m"):
            days = 1200 if restarts["mean_time_between"] == "1d" else 10
            counted = self.row(world(PHI, restarts, duration=f"{days}d", down_to="none"))
            self.assertGreater(counted["mistakes_by_restart"], 0.95 * counted["mistakes"])
            self.assert_rate(self.row(world(PHI, restarts)), counted[RATE], 0.25)


if __name__ == "__main__":
    main()
