#!/usr/bin/env python3
"""Detection times are those of a very long run, however short the scenario's duration is."""

import json

from program import ProgramTest, flowing, main

P99, MEAN = "detection_time_p99_s", "detection_time_mean_s"
TIMEOUT = {"fixed_timeout": {"timeout": "5s"}}
PHI = {"phi_normal": {"threshold": 8, "min_deviation": "200ms"}}
PUSH = {"push": {"from": "node", "to": "monitor", "interval": "1s"}}
PULL = {"pull": {"from": "monitor", "to": "node", "interval": "5s", "timeout": "1s", "fall": 2}}


def world(*faults, detectors=(TIMEOUT,), monitors=1, watch=PUSH, **keys):
    return {"nodes": {"node": 5, "monitor": monitors}, "watch": watch, "link": {"round_trip": "2ms", "jitter": "200us"},
            **({"detectors": list(detectors)} if detectors else {}), "faults": list(faults), "duration": "1h", **keys}


def pauses(between, length):
    return {"stall": {"nodes": "monitor", "mean_time_between": between, "length": length}}


def outages(between, down, **keys):
    return {"crash": {"nodes": "monitor", "mean_time_between": between, "down": down, **keys}}


CUTS = {"partition": {"a": "node", "b": "monitor", "mean_time_between": "12h", "length": "60s"}}


class LongTimes(ProgramTest):
    runs = 0

    def rows(self, scenario, *options, command="run"):
        self.write("s.json", scenario)
        self.runs += 1
        return json.loads(self.flatline(command, "s.json", "--out", f"{self.runs}", "--format", "json", *options).out)

    def assert_near(self, row, measure, truth, tolerance=0.15):
        self.assertAlmostEqual(row[measure] / truth, 1, delta=tolerance)
        self.assertTrue(row[measure + "_lo"] <= 1.02 * truth and 0.98 * truth <= row[measure + "_hi"], row)

    def test_a_crash_in_a_pause_of_the_monitor_waits_for_its_end(self):
        """Pauses fill 4 % of the time, so the slowest 1 % of crashes come in their first quarter."""
        nightly = {"stall": {"node": "monitor", "at": "50m", "every": "1000m", "length": "40m"}}
        for fault in pauses("16h", "40m"), nightly:
            row, = self.rows(world(fault))
            self.assert_near(row, P99, 1800)
            self.assert_near(row, MEAN, 4.5 + 0.04 * 1200)

    def test_a_bare_count_that_may_have_missed_them_has_no_upper_bound(self):
        row, = self.rows(world(pauses("16h", "40m")), "--down-to", "none", "--within", "6s")
        self.assertEqual((row[P99 + "_hi"], row["targets"]), (None, "undecided"))

    def test_many_short_replications_do_not_hide_a_long_pause(self):
        row, = self.rows(world(pauses("16h", "40m"), duration="2m", replications=4000))
        self.assert_near(row, P99, 1800)

    def test_a_pause_of_one_monitor_delays_only_the_states_that_need_it(self):
        rows = {row["state"]: row for row in self.rows(world(pauses("16h", "40m"), monitors=3))}
        self.assert_near(rows["first"], P99, 5, 0.02)
        self.assertGreater(rows["all"][P99], 1500)

    def test_a_monitor_that_was_down_never_misses_a_node_that_it_has_not_heard(self):
        row, = self.rows(world(outages("1d", "1h")), "--within", "1d")
        self.assertAlmostEqual(row["never_detected"], 0.04, delta=0.015)
        self.assertEqual(row["targets"], "missed")
        self.assertIn("forgotten the nodes", flowing(self.flatline("run", "s.json", "--within", "1d", "--summary").out))
        row, = self.rows(world(outages("1d", "1m")), "--within", "6s")
        self.assertEqual(row["targets"], "met")

    def test_restarts_of_the_monitor_end_many_long_waits(self):
        """It is hardly ever down, but one crash in 12 comes within the wait before a restart."""
        patient = {"fixed_timeout": {"timeout": "5m"}}
        row, = self.rows(world(outages("1h", "1s"), detectors=(patient,)), "--within", "6m")
        self.assertNotEqual(row["targets"], "met")

    def test_the_longest_time_is_open_if_the_run_may_have_missed_a_pause(self):
        for faults, standing in (((pauses("900d", "1m"),), "undecided"), ((), "met")):
            row, = self.rows(world(*faults), "--within", "max:6s")
            self.assertEqual(row["targets"], standing)

    def test_one_that_asks_misses_it_after_its_recovery(self):
        row, = self.rows(world(outages("240m", "10m"), watch=PULL, detectors=()))
        self.assert_near(row, P99, 450 + 11)
        self.assertEqual(row["never_detected"], 0)

    def test_so_does_a_controller(self):
        """It is down for 4 % of the time, and then gives each node a whole grace period."""
        controller = {"controller": {"controller": "monitor", "nodes": "node", "interval": "10s", "grace": "40s",
                                     "evict": {"toleration": "3s", "rate": 1}}}
        rows = {row["state"]: row for row in self.rows(world(outages("16h", "40m"), watch=controller, detectors=()))}
        self.assert_near(rows["dead"], P99, 1840, 0.25)

    def test_monitors_on_one_host_are_down_together(self):
        crash = {"crash": {"places": "host", "mean_time_between": "1d", "down": "1h"}}
        for fault, standing in ((crash, "missed"), (outages("1d", "1h"), "met")):
            rows = self.rows(world(fault, monitors=3, places={"host": "monitor"}), "--within", "6s")
            self.assertEqual({row["targets"] for row in rows if row["state"] == "first"}, {standing})

    def test_monitors_that_restart_at_one_set_time_are_down_together(self):
        for every, stagger, standing in (("1d", {}, "missed"), ("7d", {}, "met"), ("1d", {"stagger": "21m"}, "met")):
            deploy = {"crash": {"nodes": "monitor", "at": "5m", "every": every, "recover_after": "20m", **stagger}}
            rows = self.rows(world(deploy, monitors=3), "--within", "6s")
            self.assertEqual({row["targets"] for row in rows if row["state"] == "first"}, {standing}, (every, stagger))

    def test_a_monthly_pause_has_its_share_although_the_run_meets_it(self):
        pause = {"stall": {"node": "monitor", "at": "10m", "every": "30d", "length": "2h"}}
        self.assert_near(self.rows(world(pause))[0], P99, 5, 0.02)

    def test_a_run_that_times_no_crash_gets_a_longer_one(self):
        self.assert_near(self.rows(world(duration="10ms"))[0], P99, 5, 0.02)

    def test_the_end_of_a_run_leaves_no_crash_undetected(self):
        rows = self.rows(world(watch=PULL, detectors=(), monitors=3))
        self.assertEqual({row["never_detected"] for row in rows}, {0})

    def test_a_cut_stays_in_the_window_of_phi(self):
        """One gap of 61 s among 1,000 gives a deviation of 1.9 s, for 2.3 % of the time."""
        phi, timeout = self.rows(world(CUTS, detectors=(PHI, TIMEOUT)))
        self.assert_near(phi, P99, 11.3, 0.05)
        self.assert_near(timeout, P99, 5, 0.02)

    def test_a_run_of_one_setting_has_the_time_of_its_row_in_a_sweep(self):
        alone, = self.rows(world(CUTS, detectors=(PHI,)))
        swept = self.rows(world(CUTS, detectors=(PHI,)), "--axis", "threshold=8,12", command="sweep")
        self.assertAlmostEqual(swept[0][P99] / alone[P99], 1, delta=0.02)  # Within two bins.

    def test_a_time_without_an_upper_bound_is_never_the_fastest(self):
        self.write("s.json", world(CUTS, detectors=(PHI, TIMEOUT), down_to="none", prefer="fast",
                                   sweep={"threshold": [8, 12]}))
        self.flatline("sweep", "s.json", "--at-most", "10000/month", "--summary", "--no-margins", "--out", "r")
        choice = json.loads((self.folder / "r/conclusion.json").read_text())["choice"]
        self.assertNotIn("phi", choice["setting"])

    def test_a_time_limit_is_judged_by_a_silent_crash(self):
        crash = {"crash": {"nodes": "node", "mean_time_between": "10m", "down": "1m", "notice": "closed"}}
        row, = self.rows(world(crash, link={"transport": "tcp", "round_trip": "2ms"}), "--within", "1s")
        self.assertEqual(row["targets"], "missed")
        self.assert_near(row, P99, 5, 0.02)
        self.assertAlmostEqual(row["crash_detection_time_mean_s"], 0.001, delta=1e-4)


if __name__ == "__main__":
    main()
