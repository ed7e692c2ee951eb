#!/usr/bin/env python3
"""Teams whose past matters: their estimates, crash experiments and causes, against arithmetic."""

import json

from program import ProgramTest, flowing, main
from tiers import slow

RATE, P99 = "false_alarms_per_node_month", "detection_time_p99_s"


def world(nodes, watch, *faults, link=None, **more):
    return {"name": "team", "nodes": nodes, "watch": watch, "faults": list(faults), "duration": "20m",
            "link": {"delay": {"lognormal": {"median": "2ms", "sigma": 0.6}}, **(link or {})}, **more}


def lease(*faults, stores=1, **more):
    return world({"app": 2, "store": stores}, {"lease": {"holders": "app", "grantors": "store", "ttl": "15s"}}, *faults,
                 **more)


def raft(*faults, **more):
    return world({"n": 3}, {"raft": {"members": "n", "heartbeat_interval": "1s", "election_timeout": "5s"}}, *faults,
                 **more)


def swim(*faults, **more):
    return world({"a": 1, "b": 5}, {"swim": {"members": ["a", "b"], "suspicion": "2s"}}, *faults, **more)


def crashes(nodes, gap, down, **more):
    return {"crash": {"nodes": nodes, "mean_time_between": gap, "down": down, **more}}


def pauses(nodes, gap, length):
    return {"stall": {"nodes": nodes, "mean_time_between": gap, "length": length}}


class TeamTest(ProgramTest):
    def row(self, scenario, state, *options):
        done = self.flatline("run", self.write("s.json", scenario), "--format", "json", "-q", *options)
        self.assertIn(done.code, (0, 10), done)
        return next(row for row in json.loads(done.out) if row["state"] == state)

    def summary(self, scenario, *options):
        self.write("s.json", scenario)
        return flowing(self.flatline("sweep", "s.json", "--summary", "--no-margins", *options).out)

    def check(self, row, measure, truth):
        """The interval, 5 % wider on each side, holds the truth, and its ends lie within a factor of 2.2."""
        low, high = row[measure + "_lo"], row[measure + "_hi"]
        self.assertTrue(low / 1.05 < truth < high * 1.05 and high < 2.2 * low, (low, truth, high))


class Estimates(TeamTest):
    def estimate(self, scenario, state):
        row = self.row(scenario, state, "--down-to", "1/year")
        self.assertEqual(row["estimated"], "down to 1/year")
        return row

    def test_each_crash_of_the_only_store_ends_the_lease(self):
        row = self.estimate(lease(crashes("store", "30d", "1m")), "acted")
        self.check(row, RATE, 1)
        self.assertEqual((row["share_by_restart"], row["tripped_by"]), (1, None))

    def test_a_rolling_restart_keeps_its_nodes_in_step(self):
        def rolling(stagger):
            restart = {"nodes": "store", "at": "1m", "every": "30d", "recover_after": "1m", "stagger": stagger}
            return self.row(lease({"crash": restart}, stores=2), "acted", "--down-to", "1/year")

        # Each of two stores is needed for a majority, so two outages that touch are one.
        self.check(rolling("5m"), RATE, 2)
        self.check(rolling("30s"), RATE, 1)

    def test_restarts_overlap_across_the_end_of_their_period(self):
        restarts = [{"crash": {"node": f"store/{i}", "at": f"{59 + i}m", "every": "1h", "recover_after": "3m"}}
                    for i in range(2)]
        self.check(self.estimate(lease(*restarts, stores=3, duration="61m"), "acted"), RATE, 720)
        restarts[0]["crash"]["every"] = "90m"
        row = self.row(lease(*restarts, stores=3, duration="61m"), "acted", "--down-to", "1/year")
        self.assertIn("counted, because faults at set times come close to each other", row["estimated"])

    def test_outages_of_days_meet_each_other(self):
        # One of three stores crashes while just one of the two others is down, which each is for 7 of 37 days.
        row = self.estimate(lease(crashes("store", "30d", "7d"), stores=3), "acted")
        self.check(row, RATE, 3 * 30 / 37 * 2 * (7 / 37) * (30 / 37))

    def test_a_holder_that_often_pauses_seldom_holds(self):
        # Each pause of the holder hands the lease over, so a round trip takes 1 day plus 29 days.
        row = self.estimate(lease(pauses("app/0", "1d", "40s"), pauses("app/1", "29d", "40s")), "replaced")
        self.check(row, RATE, 2)

    @slow
    def test_frequent_crashes_undo_what_the_pauses_have_settled(self):
        # Crashes hand the lease over 30 times as often as the pauses of app/0, which thus holds about half of the time.
        row = self.estimate(lease(pauses("app/0", "30d", "40s"), crashes("app", "1d", "1m")), "replaced")
        self.check(row, RATE, 30 / 61)

    @slow
    def test_a_backlog_makes_false_alarms_until_it_has_drained(self):
        overload = {"overload": {"nodes": "store", "mean_time_between": "3h", "length": "20s", "drain": 0.05}}
        counted = self.row(lease(overload, duration="20d"), "acted")
        self.assertEqual(counted["mistakes_by_overload"], counted["mistakes"])
        self.assertAlmostEqual(self.estimate(lease(overload), "acted")[RATE] / counted[RATE], 1, delta=0.2)

    @slow
    def test_a_rate_is_per_time_in_which_the_node_is_up(self):
        # Every pause of a node that is up outlasts the wait, whatever share of the time the node is down.
        watch = {"session": {"clients": "app", "servers": "zk", "timeout": "4s", "tick": "1s"}}
        team = world({"app": 2, "zk": 1}, watch, pauses("app", "30d", "10s"), crashes("app", "10m", "5m"))
        row = self.row(team, "acted", "--down-to", "1/year")
        self.assertAlmostEqual(row[RATE], 1, delta=0.25)

    def test_headroom_makes_the_crashes_of_a_store_worse(self):
        scenario = lease(crashes("store", "40d", "1m"), down_to="1/year")
        self.assertIn("meets your limits", self.summary(scenario, "--at-most", "1/month"))
        self.assertNotIn("still meets", self.summary(scenario, "--at-most", "1/month", "--headroom", "1.5"))


class CrashExperiments(TeamTest):
    def test_a_standby_asks_at_any_phase(self):
        # The last renewal is 0 to 5 s old, and the next request comes 0 to 5 s after the lease has expired.
        self.assertAlmostEqual(self.row(lease(), "replaced")["detection_time_mean_s"], 15, delta=0.2)

    def test_a_crash_meets_a_long_pause_of_the_standby(self):
        # The standby pauses for a tenth of the time. So 10 % of the crashes wait for an even share of 10 min.
        self.check(self.row(lease(pauses("app", "90m", "10m")), "replaced"), P99, 545)

    def test_a_crash_of_the_leader_meets_another_crash(self):
        # One of two followers is down for 6.3 % of the time, and is back after an even share of 2 min.
        self.check(self.row(raft(crashes("n", "1h", "2m")), "replaced"), P99, 105)

    def test_a_state_that_the_team_skips_is_not_called_never_detected(self):
        # The crash outlasts the experiment's wait. A run of 10 days counts 25.8 s.
        watch = {"raft": {"members": "n", "heartbeat_interval": "50ms", "election_timeout": "300ms"}}
        row = self.row(world({"n": 3}, watch, pauses("n", "1m", "1s..2s"), crashes("n", "10m", "30s")), "first")
        self.assertEqual(row["never_detected"], 0)
        self.check(row, P99, 25.8)

    def test_a_crash_waits_for_a_member_that_is_down_for_a_day(self):
        # One of two followers is down for 9.5 % of the time, and is back after an even share of the day.
        row = self.row(raft(crashes("n", "20d", "1d")), "replaced")
        self.assertEqual(row["never_detected"], 0)
        self.check(row, P99, 0.89 * 86400)

    def test_a_crash_for_timing_never_happens(self):
        row = self.row(raft(crashes("n", "1m", "2m", timing_only=True)), "replaced")
        self.assertIsNone(row["crash_detection_time_mean_s"])
        self.assertLess(row[P99], 30)

    def test_a_ring_detects_every_crash(self):
        self.assertEqual(self.row(world({"n": 3}, {"totem": {"members": "n"}}), "first")["never_detected"], 0)

    def test_the_run_wins_against_the_experiments(self):
        away = {"stall": {"nodes": "store", "at": "5m", "length": "10m"}}
        text = self.summary(lease(away))
        self.assertIn("Detection times may leave out a crash during the stall at 5 min", text)
        both = lease(away, {"crash": {"node": "app/0", "at": "299s"}},
                     {"crash": {"node": "app/1", "at": "10s", "recover_after": "1m"}})
        row = self.row(both, "replaced")
        self.assertEqual(row["unforeseen_crashes"], 1)
        self.assertGreater(row["detection_time_max_s"], 600)
        self.assertIn("Crashes in the run took longer than all crash experiments", self.summary(both))


class Runs(TeamTest):
    def test_a_team_that_has_split_for_good_is_not_met(self):
        def cut(length):
            return swim({"partition": {"a": "a", "b": "b", "at": "2m", "length": length}}, duration="1d")

        limit = ("--at-most", "1000/month of majority")
        split, whole = (self.row(cut(length), "majority", *limit) for length in ("1m", "1s"))
        self.assertEqual((split["lasting_mistake_share"], split["targets"]), (1, "missed"))
        self.assertLess(whole["lasting_mistake_share"], 1)
        self.assertIn("the team can split for good", self.summary(cut("1m"), *limit))
        self.assertNotIn("split", self.summary(cut("1s"), *limit))

    def test_a_partition_that_lasts_is_no_split(self):
        team = swim({"partition": {"a": "a", "b": "b", "at": "2m", "length": "1h"}})
        self.assertEqual(self.row(team, "majority")["lasting_mistake_share"], 0)

    def test_the_estimate_counts_a_split_and_says_so(self):
        cuts = {"partition": {"a": "a", "b": "b", "mean_time_between": "30d", "length": "1m"}}
        row = self.row(swim(cuts), "majority", "--down-to", "1/year")
        self.check(row, RATE, 1 / 6)
        self.assertGreater(row["lasting_mistake_share"], 0.9)

    def test_a_leader_that_loses_its_followers_is_not_blamed_on_loss(self):
        row = self.row(raft(crashes("n", "10m", "45s"), duration="1d", link={"loss": 1e-12}), "replaced")
        self.assertTrue(0 < row["mistakes"] == row["mistakes_by_restart"], row["mistakes"])

    def test_a_store_that_was_away_accepts_the_holder_again(self):
        cuts = [{"partition": {"a": f"store/{i}", "b": "app", "at": f"{5 * i + 2}m", "length": "40s"}}
                for i in range(3)]
        self.assertEqual(self.row(lease(*cuts, stores=3, replications=40), "acted")["mistakes"], 0)


if __name__ == "__main__":
    main()
