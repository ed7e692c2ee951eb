#!/usr/bin/env python3
"""Each way to a rare false alarm that needs steering of its own, against a formula. And the rows that are only counted.

An estimate aims at an interval from 1 to 1.8 at worst, so it must lie within a factor of 1.5 of the formula."""

import json
import math

from program import ProgramTest, flowing, main
from tiers import slow

RATE = "false_alarms_per_node_month"
MONTH = 30 * 86400


def push(interval="1s"):
    return {"push": {"from": "node", "to": "monitor", "interval": interval}}


def pull(interval, wait, fall):
    return {"pull": {"from": "monitor", "to": "node", "interval": interval, "timeout": wait, "fall": fall, "rise": 1}}


def world(timeout=None, nodes=1, monitors=1, **keys):
    detectors = {"detectors": [{"fixed_timeout": {"timeout": timeout}}]} if timeout else {}
    return {"name": "way", "nodes": {"node": nodes, "monitor": monitors}, "watch": push(), "duration": "1m",
            "down_to": "1/year", **detectors, **keys}


def cut(between, length, monitor="monitor", **more):
    return {"partition": {"a": "node", "b": monitor, "mean_time_between": between, "length": length, **more}}


def stall(between, length, nodes="node", **more):
    return {"stall": {"nodes": nodes, "mean_time_between": between, "length": length, **more}}


class Ways(ProgramTest):
    def row(self, scenario, state="suspected", *options):
        self.write("s.json", scenario)
        rows = json.loads(self.succeed("run", "s.json", "--format", "json", "-q", "-j1", *options).out)
        return next(row for row in rows if row["state"] == state)

    def assert_estimates(self, monthly, scenario, state="suspected"):
        row = self.row(scenario, state)
        self.assertEqual(row["estimated"], "down to 1/year")
        self.assertTrue(monthly / 1.5 < (row[RATE] or 0) < monthly * 1.5, (row[RATE], monthly))

    @slow
    def test_one_bad_node_among_many_kinds(self):
        faults = [stall("1000d", "8s", f"node/{number}") for number in range(30)] + [stall("1h", "8s", "node/30")]
        self.assert_estimates((720 + 30 * 0.03) / 500, world("4s", nodes=500, faults=faults))

    def test_the_one_node_that_does_not_share_a_rack_with_its_monitor(self):
        racks = {"rack": {"of": ["monitor", "node"], "size": 100}}
        faults = [{"stall": {"places": "rack", "mean_time_between": "1d", "length": "8s", "on_wake": "burst"}}]
        scenario = world("4s", nodes=100, places=racks, faults=faults)
        counted = self.row(scenario | {"faults": [{"stall": faults[0]["stall"] | {"mean_time_between": "10m"}}],
                                       "duration": "2d"}, "suspected", "--down-to", "none", "--out", "counted")
        self.assert_estimates(counted[RATE] / 144, scenario)

    @slow
    def test_three_of_five_links_are_out_at_once(self):
        """An outage of mean 30 s is suspected from 3 s on average after its start, if it lasts that long."""
        outages = {"alternating": {"good": {"exponential": {"mean": "3h"}}, "bad": {"exponential": {"mean": "30s"}}}}
        monthly = MONTH / 10830 * math.exp(-3 / 30)
        suspected = monthly * 30 / MONTH
        self.assert_estimates(5 * 6 * monthly * suspected ** 2, world("3.5s", monitors=5, link={"loss": outages}),
                              "majority")

    def test_faults_at_set_times_keep_their_timetable(self):
        """One pause of 3 s is harmless, and two in a row trip the timeout. Days and weeks meet once a week."""
        def pauses(*timetable):
            return world("5s", duration="2h", faults=[
                {"stall": {"nodes": "node", "at": at, "every": every, "length": "3s"}} for at, every in timetable])

        self.assert_estimates(30, pauses(("10m", "1d"), ("603s", "1d")))
        self.assert_estimates(30 / 7, pauses(("10m", "1d"), ("603s", "7d")))
        self.assert_estimates(30 / 35, pauses(("10m", "5d"), ("603s", "7d"), ("1h", "30d")))
        apart = self.row(pauses(("10s", "1m"), ("40s", "2m")))
        self.assertEqual((apart["estimated"], apart[RATE]), ("down to 1/year", None))

    def test_a_timetable_meets_random_faults_by_chance(self):
        """A cut of 3 s trips the timeout if it lengthens either pause. A long count gives the truth, to about 5 %."""
        faults = [{"stall": {"nodes": "node", "at": at, "every": every, "length": "3s"}}
                  for at, every in (("10s", "100.3s"), ("50s", "200.6s"))]
        scenario = world("6s", faults=[*faults, cut("1h", "3s")])
        counted = self.row(scenario | {"duration": "1000d"}, "suspected", "--down-to", "none", "--out", "counted")
        self.assert_estimates(counted[RATE], scenario)

    @slow
    def test_several_cuts_in_a_row_over_tcp(self):
        """The silence needs three cuts or losses. A count of 500 nodes for 240 days gave 0.032 to 0.049 a month."""
        scenario = world("570s", watch=push("60s"), faults=[cut("1h", "20s..3m")], duration="1h",
                         link={"round_trip": "200ms", "jitter": "100ms", "loss": 0.01, "transport": "tcp"})
        rows = [self.row({**scenario, "seed": seed}) for seed in range(1, 7)]
        self.assertTrue(all(row[RATE + "_lo"] < 0.049 and row[RATE + "_hi"] > 0.032 for row in rows), rows)
        self.assertTrue(0.04 / 1.5 < sum(row[RATE] for row in rows) / len(rows) < 0.04 * 1.5)

    @slow
    def test_all_of_five_links_lose_the_same_heartbeats(self):
        self.assert_estimates(MONTH * 0.2 ** 10, world("2.5s", monitors=5, link={"loss": 0.2}), "all")

    @slow
    def test_replies_come_late_again_and_again(self):
        """The sum of two exponential delays of mean m exceeds w with probability (1 + w / m) exp(-w / m)."""
        late = 5 * math.exp(-4)
        scenario = world(watch=pull("3s", "400ms", 6), link={"delay": {"exponential": {"mean": "100ms"}}})
        self.assert_estimates(MONTH / 3 * (1 - late) * late ** 6, scenario)

    @slow
    def test_replies_over_tcp_come_late_again_and_again(self):
        late = 5 * math.exp(-4)
        link = {"delay": {"exponential": {"mean": "100ms"}}, "transport": "tcp"}
        self.assert_estimates(MONTH / 3 * (1 - late) * late ** 6, world(watch=pull("3s", "400ms", 6), link=link))

    @slow
    def test_short_pauses_fail_three_checks_in_a_row(self):
        """A pause of 2 s fails a check that comes in its first second, which is one check in 60."""
        self.assert_estimates(MONTH / 10 / 60 ** 3, world(watch=pull("10s", "1s", 3), faults=[stall("58s", "2s")]))

    def test_a_partition_follows_another(self):
        """Each takes two heartbeats. The next one is lost if a partition begins before it, after 0.5 s on average."""
        self.assert_estimates(720 * 0.5 / 3600, world("3.5s", faults=[cut("1h", "2s")]))

    @slow
    def test_frequent_short_pauses_fail_four_checks_in_a_row(self):
        """A pause of 0.6 s fails a check that comes in its first 0.1 s, which is one check in 30."""
        scenario = world(watch=pull("10s", "501ms", 4), faults=[stall("2.4s", "0.6s")])
        self.assert_estimates(MONTH / 10 / 30 ** 4, scenario)

    def test_a_partition_flaps(self):
        """Each comes back at once with a chance of 1 %, and a silence of 6.5 s needs four of them."""
        gaps = {"mixture": [{"weight": 0.01, "of": "1ms"}, {"weight": 0.99, "of": {"uniform": ["20s", "60s"]}}]}
        flaps = {"partition": {"a": "node", "b": "monitor", "time_between": gaps, "length": "1.5s"}}
        self.assert_estimates(MONTH / 41 * 0.01 ** 3, world("6.5s", faults=[flaps]))

    @slow
    def test_short_partitions_are_not_missed_beside_jitter(self):
        """They lose one heartbeat in 20. Steering cannot aim them, so the row must be right or only counted."""
        scenario = world("5.5s", faults=[cut("380ms", "20ms")])
        scenario["watch"]["push"]["jitter"] = {"ratio": 0.2}
        self.assertGreater(self.row(scenario)[RATE + "_hi"], MONTH * 0.95 * 0.05 ** 5 / 1.5)

    @slow
    def test_a_window_remembers_a_hold_up(self):
        scenario = world(link={"order": "fifo"}, detectors=[{"phi_exponential": {"threshold": 1, "window": 50}}])
        hold_up = {"from": "node", "to": "monitor", "length": "40s"}
        often = {"faults": [{"hold_up": hold_up | {"mean_time_between": "2h"}}], "duration": "50d"}
        counted = self.row(scenario | often, "suspected", "--down-to", "none", "--out", "counted")
        self.assertGreater(counted[RATE], 3 * 360)  # Most false alarms come after the hold-up.
        self.assert_estimates(counted[RATE] / 120,
                              scenario | {"faults": [{"hold_up": hold_up | {"mean_time_between": "10d"}}]})

    @slow
    def test_faults_peak_at_the_same_hour_or_at_opposite_hours(self):
        """The product of two rates averages 1.5 if they peak together, and 0.5 if one peaks 12 h later."""
        def monthly(peak):
            faults = [cut("2h", "30s", f"monitor/{number}", diurnal={"amplitude": 1, "peak": at})
                      for number, at in enumerate(("3h", peak))]
            return self.row(world("2.5s", monitors=2, faults=faults), "all", "--out", peak)[RATE]
        steady = 2 * 360 * 28.5 / 7200
        self.assertAlmostEqual(monthly("3h") / steady, 1.5, delta=0.3)
        self.assertAlmostEqual(monthly("15h") / steady, 0.5, delta=0.12)

    def test_no_pause_begins_during_another_in_busy_times(self):
        """Busy times are 1 % of all, and have gaps of 19.9 s, calm ones of 1990 s. Each pause is a false alarm."""
        bursty = {"calm_mean": "99h", "busy_mean": "1h", "factor": 100}
        row = self.row(world("3s", faults=[stall("1000s", "20s", bursty=bursty)]))
        self.assertAlmostEqual(row[RATE] / (MONTH * (0.01 / 39.9 + 0.99 / 2010)), 1, delta=0.12)

    def assert_only_counted(self, reason, scenario):
        row = self.row(scenario, "suspected", "--out", "estimated")
        counted = self.row(scenario, "suspected", "--down-to", "none", "--out", "counted")
        self.assertTrue(row["estimated"].startswith("short of 1/year; counted, because "), row["estimated"])
        self.assertIn(reason, row["estimated"])
        self.assertEqual((row[RATE], row[RATE + "_lo"]), (counted[RATE], counted[RATE + "_lo"]))
        self.assertIsNone(row["share_by_loss"])
        self.assertGreaterEqual(row[RATE + "_hi"], counted[RATE + "_hi"])
        self.assertIn(reason, flowing(self.succeed("run", "s.json", "--out", "said").err))

    def test_links_with_one_timetable_are_only_counted(self):
        link = {"loss": {"alternating": {"good": "50s", "bad": "3s"}}}
        self.assert_only_counted("fixed timetable", world("2.5s", monitors=2, link=link, duration="1h"))

    def test_a_fault_that_outlasts_its_hour_is_only_counted(self):
        self.assert_only_counted("follows the hour", world("3s", faults=[cut("4h", "3h", diurnal={"amplitude": 1})]))

    def test_a_nightly_fault_beside_a_diurnal_one_is_only_counted(self):
        nightly = {"partition": {"a": "node", "b": "monitor/0", "at": "10s", "every": "1d", "length": "10m"}}
        scenario = world("2.5s", monitors=2, faults=[nightly, cut("1h", "20s", "monitor/1", diurnal={"amplitude": 1})])
        self.assertEqual(self.row(scenario)["estimated"], "down to 1/year")
        self.assertIn("counted, because a fault at a set time meets", self.row(scenario, "all")["estimated"])

    @slow
    def test_rarely_long_reconnections_are_only_counted(self):
        reconnect = {"after": "1s", "takes": {"lognormal": {"median": "1s", "sigma": 1}}}
        self.assert_only_counted("reconnection", world("60s", faults=[stall("10m", "2s")], reconnect=reconnect))

    def test_restarts_that_end_before_the_run_are_only_counted(self):
        """A monitor that has just started knows few gaps, and errs."""
        crashes = {"node": "monitor", "at": "1m", "every": "1m", "times": 200, "recover_after": "5s"}
        scenario = world(link={"delay": {"uniform": ["1ms", "100ms"]}}, duration="6h", faults=[{"crash": crashes}],
                         detectors=[{"phi_normal": {"threshold": 12, "window": 100, "min_deviation": "1ms"}}])
        self.assert_only_counted("restarts that repeat only a few times", scenario)

    @slow
    def test_pings_over_tcp_that_fail_by_scattered_losses(self):
        """A count of 25,000 node-days had 682 false alarms. Three quarters need losses that are not in a row."""
        scenario = world(watch=pull("5s", "500ms", 2),
                         link={"transport": "tcp", "round_trip": "80ms", "jitter": "10ms", "loss": 0.01},
                         faults=[stall("3h", {"lognormal": {"median": "300ms", "sigma": 1}})])
        for seed in range(1, 7):
            self.assert_estimates(0.818, scenario | {"seed": seed, "name": f"seed-{seed}"})


if __name__ == "__main__":
    main()
