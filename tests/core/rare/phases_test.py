#!/usr/bin/env python3
"""Timers that are in step with the heartbeats: counts and estimates give the mean over all phases."""

import json

from program import ProgramTest, flowing, main
from tiers import slow

RATE = "false_alarms_per_node_month"
MONTH_S = 30 * 86400
JITTER_S = 0.002  # Delays are uniform up to this.


def pushed(detector, loss, monitors=1, **more):
    return {"name": "in-step", "nodes": {"node": 1, "monitor": monitors}, "link": {"delay": "0ms..2ms", "loss": loss},
            "watch": {"push": {"from": "node", "to": "monitor", "interval": "1s"}}, "detectors": [detector],
            "duration": "10m", **more}


def checked(timeout):
    return {"fixed_timeout": {"timeout": timeout}, "check_every": "1s"}


def ticking(timeout):
    return {"session": {"timeout": timeout, "tick": "1s"}}


def two_checkers(pause):
    return {"name": "two-checkers", "nodes": {"node": 1, "monitor": 2}, "link": {"delay": "1ms", "loss": 0.0002},
            "watch": {"pull": {"from": "monitor", "to": "node", "interval": "10s", "timeout": "1s", "fall": 1,
                               "rise": 1}},
            "faults": [{"stall": {"nodes": "node", "mean_time_between": "1h", "length": pause}}], "duration": "10m"}


class Phases(ProgramTest):
    def rows(self, scenario, *options):
        done = self.succeed("run", self.write("s.json", scenario), "--format", "json", "-q", *options)
        return {row["state"]: row for row in json.loads(done.out)}

    def check_rate(self, row, truth):
        """The interval spans less than a factor of 2, and holds the truth with 5 % more on each side."""
        self.assertLess(row[RATE + "_hi"], 2 * row[RATE + "_lo"])
        self.assertLess(row[RATE + "_lo"] / 1.05, truth)
        self.assertGreater(row[RATE + "_hi"] * 1.05, truth)

    def test_a_count_meets_all_phases(self):
        # One lost heartbeat is overdue for 0.1 s, and two or more for longer than a second.
        truth = MONTH_S * 0.98 * (0.98 * 0.02 * 0.1 + 0.02 ** 2)
        for detector in (checked("1.9s"), ticking("1.9s")):
            for seed in "123":
                self.check_rate(self.rows(pushed(detector, 0.02, duration="3d"), "--seed", seed)["suspected"], truth)

    @slow
    def test_the_looks_of_a_controller_meet_all_phases(self):
        # A look falls between a heartbeat's due time and its arrival in 0.49 s / 6 of each 5 s.
        truth = MONTH_S / 10 * (0.005 * 0.49 / 6 / 5 + 0.005 ** 2)
        watch = {"controller": "server", "nodes": "agent", "interval": "10s", "grace": "20s", "check_every": "5s",
                 "evict": {}}
        scenario = {"nodes": {"agent": 1, "server": 1}, "link": {"delay": "10ms..500ms", "loss": 0.005},
                    "watch": {"controller": watch}, "duration": "200d"}
        for seed in "12":
            self.check_rate(self.rows(scenario, "--seed", seed)["dead"], truth)

    def test_a_run_whose_count_keeps_a_phase_is_estimated(self):
        checks = {"check_every": "100ms"}
        for more, phase, is_kept in (checks, "spread", True), ({}, "spread", False), (checks, "synchronised", False):
            scenario = pushed(ticking("1.9s") | more, 0.02, duration="10d")
            scenario["watch"]["push"]["phase"] = phase
            done = self.succeed("run", self.write("s.json", scenario), "--format", "json")
            self.assertEqual("estimated" in json.loads(done.out)[0], is_kept, done)

    @slow
    def test_an_estimate_finds_the_few_phases_that_carry_the_rate(self):
        # One lost heartbeat is overdue for a sixth of the jitter, on average. That is 77 % of the rate.
        truth = MONTH_S * 1e-4 * (JITTER_S / 6 + 1e-4)
        for detector in (checked("2s"), ticking("2s"), {**ticking("2s"), "guard": {"pause": "20s", "hold": "5s"}}):
            for seed in "12":
                row = self.rows(pushed(detector, 1e-4), "--down-to", "1/year", "--seed", seed)["suspected"]
                self.assertEqual(row["estimated"], "down to 1/year")
                self.check_rate(row, truth)

    def test_the_guard_of_a_session_does_not_take_its_ticks_for_a_pause(self):
        # Each pause of the monitor is shorter than the guard's limit, so the guard changes nothing.
        pauses = [{"stall": {"nodes": "monitor", "mean_time_between": "10s", "length": "100ms"}}]
        plain, guarded = (self.rows(pushed({**ticking("1.9s"), **more}, 0.02, faults=pauses, duration="1d"))
                          for more in ({}, {"guard": {"pause": "200ms", "hold": "5s"}}))
        self.assertGreater(plain["suspected"]["mistakes"], 100)
        self.assertEqual(guarded["suspected"]["mistakes"], plain["suspected"]["mistakes"])

    def test_a_session_that_stays_closed_gets_no_estimate(self):
        scenario = pushed({"session": {"timeout": "2.5s", "after_expiry": "closed"}}, 1e-4)
        done = self.flatline("run", self.write("s.json", scenario), "--down-to", "1/year")
        self.assertIn("a session that stays closed", flowing(done.err))

    @slow
    def test_each_monitor_has_its_own_phase(self):
        rows = self.rows(pushed(checked("2s"), 1e-4, monitors=3), "--down-to", "1/year")
        self.check_rate(rows["first"], 3 * MONTH_S * 1e-4 * (JITTER_S / 6 + 1e-4))

    def test_synchronised_heartbeats_keep_their_phase_to_the_ticks(self):
        # A heartbeat comes just after a tick, so the session outlives one lost heartbeat by almost a second.
        scenario = pushed(ticking("1.9s"), 0.02, duration="3d")
        scenario["watch"]["push"]["phase"] = "synchronised"
        scenario["link"]["delay"] = "200ms"
        self.check_rate(self.rows(scenario)["suspected"], MONTH_S * 0.98 * 0.02 ** 2)

    @slow
    def test_an_estimate_takes_the_mean_over_the_phases_of_two_checkers(self):
        # A pause fails the checks that begin in its first 0.2 s. Loss fails one check in 2,500.
        by_pause, by_loss = 720 * 0.02 * 0.02, MONTH_S / 10 * 0.0004 ** 2 * 1.8
        mixed = 720 * 0.02 * 0.0004 * 2 * 1.8
        for seed in "123":
            row = self.rows(two_checkers("1200ms"), "--down-to", "1/year", "--seed", seed)["all"]
            self.check_rate(row, by_pause + by_loss + mixed)

    @slow
    def test_a_count_of_two_checkers_allows_for_other_phases(self):
        scenario = two_checkers("1200ms") | {"duration": "1000d", "down_to": "none"}
        rows = self.rows(scenario)
        self.assertGreater(rows["all"][RATE + "_hi"], 720 * 0.02 * 0.8)

    def test_a_count_with_one_phase_replaces_no_estimate(self):
        # A pause of 0.6 s trips the timeout if it begins within 0.1 s before a heartbeat.
        pause = {"stall": {"node": "node/0", "at": "10s", "every": "1m", "length": "600ms"}}
        scenario = pushed({"fixed_timeout": {"timeout": "1.5s"}}, 0, faults=[pause], duration="1d")
        for seed in "123":
            self.check_rate(self.rows(scenario, "--down-to", "1/year", "--seed", seed)["suspected"], MONTH_S / 60 * 0.1)


if __name__ == "__main__":
    main()
