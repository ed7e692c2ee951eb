#!/usr/bin/env python3
"""Estimates and crash experiments of teams, against formulas and long counts."""

import json
import math

import random_teams
from program import FLATLINE, SOURCE, ProgramTest, digest, flowing, main
from tiers import exhaustive, slow

RATE = "false_alarms_per_node_month"
MONTH_S = 30 * 86400


def team(protocol, size, link=None, **more):
    (name, watch), = protocol.items()
    return {"name": "team", "nodes": {"n": size}, "watch": {name: {"members": "n", **watch}}, "duration": "2m",
            "link": {"delay": "2ms", **(link or {})}, **more}


def paper_raft(least, most):
    return {"product": "paper", "heartbeat_interval": "100ms", "election_timeout": least, "election_timeout_max": most}


def pauses(every, mean):
    return [{"stall": {"nodes": "n", "mean_time_between": every, "length": {"exponential": {"mean": mean}}}}]


class Teams(ProgramTest):
    def rows(self, scenario, *options):
        rows = json.loads(self.succeed("run", self.write("s.json", scenario), "--format", "json", "-q", *options).out)
        return {row["state"]: row for row in rows}

    def check_rate(self, row, truth):
        """The formulas are exact to a few per cent, so the interval gets 5 % more on each side."""
        self.assertEqual(row["estimated"], "down to 1/year")
        self.assertLess(row[RATE + "_lo"] / 1.05, truth)
        self.assertGreater(row[RATE + "_hi"] * 1.05, truth)

    @slow
    def test_an_upper_bound_hides_no_counted_false_alarm(self):
        done = self.flatline("run", str(SOURCE / "scenarios/election-across-an-ocean.json"), "--at-most", "1/month",
                             "--set", "duration=2d", "--format", "json", "-q")
        row = json.loads(done.out)[-1]
        self.assertNotIn("counted", row["estimated"])  # The estimate has only a wide bound, which the count narrows.
        for end in ("", "_lo", "_hi"):
            self.assertEqual(row[RATE + end], row["counted_" + RATE + end])
        self.assertEqual((done.code, row["targets"]), (10, "missed"))

    @slow
    def test_a_probe_fails_if_each_of_its_ways_loses_a_message(self):
        bursts = {"gilbert_elliott": {"good_mean": "99s", "bad_mean": "1s", "loss_bad": 0.6}}
        for link, loss in (({"loss": 0.005}, 0.005), ({"loss": bursts}, 0.006)):
            rows = self.rows(team({"swim": {"suspicion": "0s"}}, 12, link), "--down-to", "1/year")
            self.check_rate(rows["first"], MONTH_S * (1 - (1 - loss) ** 2) * (1 - (1 - loss) ** 4) ** 3)

    def test_a_follower_stands_after_a_run_of_lost_heartbeats(self):
        # The timeout ends between the third heartbeat that is missed and the fourth.
        raft = paper_raft("330ms", "370ms")
        rows = self.rows(team({"raft": raft}, 3, {"loss": 0.005}), "--down-to", "1/year")
        self.check_rate(rows["first"], 2 * 10 * MONTH_S * 0.005 ** 3)

    def test_pauses_that_outlast_the_timeout(self):
        # The last heartbeat before the pause is up to 100 ms old.
        raft = paper_raft("8s", "8100ms")
        rows = self.rows(team({"raft": raft}, 3, faults=pauses("1h", "1s")), "--down-to", "1/year")
        self.check_rate(rows["first"], 720 * math.exp(-7.983))
        self.assertEqual(rows["first"]["share_by_sender_stall"], 1)

    def test_three_members_that_gossip_avoid_one_by_chance(self):
        # A member hears nothing in a round with probability 1/4. Its other ways to miss news cost more.
        rates = [self.rows(team({"gossip": {"fail_after": wait}}, 3), "--down-to", "1/year")["first"][RATE]
                 for wait in ("11s", "13s")]
        self.assertAlmostEqual(math.log(rates[0] / rates[1], 4), 2, delta=0.4)

    @slow
    def test_members_that_exchange_their_news_against_a_count(self):
        """Many short runs, because each keeps its phases. Both intervals reach about 20 % to each side."""
        scenario = team({"gossip": {"style": "cassandra"}}, 5, {"loss": 0.03},
                        detectors=[{"fixed_timeout": {"timeout": "4.5s"}}])
        counted = self.rows({**scenario, "duration": "1h", "replications": 60})["first"]
        estimated = self.rows(scenario, "--down-to", "1/year")["first"]
        self.assertEqual(estimated["estimated"], "down to 1/year")
        self.assertAlmostEqual(estimated[RATE] / counted[RATE], 1, delta=0.3)

    def test_a_team_without_chance_has_only_a_bound(self):
        row = self.rows(team({"swim": {"suspicion": "5s"}}, 5), "--down-to", "1/year")["first"]
        self.assertEqual((row[RATE], row["estimated"]), (None, "down to 1/year"))

    def test_loss_that_is_only_counted_is_named(self):
        scenario = {**team({"totem": {}}, 3, {"loss": 0.001}), "down_to": "1/year"}
        text = flowing(self.succeed("run", self.write("s.json", scenario), "--summary").out)
        self.assertIn("from loss and delay alone are only counted", text)
        self.assertGreater(min(row[RATE + "_hi"] for row in self.rows(scenario).values()), 1 / 12)

    def test_crash_experiments_give_the_times_of_a_long_run(self):
        crashes = [{"crash": {"nodes": "n", "mean_time_between": "1h", "down": "1m"}}]
        swim = team({"swim": {"suspicion": "3s"}}, 5)
        own = self.rows({**swim, "faults": crashes, "duration": "4d"})["majority"]
        added = self.rows(swim)["majority"]
        self.assertAlmostEqual(own["crash_detection_time_mean_s"], own["detection_time_mean_s"], places=6)
        self.assertIsNone(added["crash_detection_time_mean_s"])
        self.assertIsNotNone(added["detection_time_p99_s_hi"])
        self.assertAlmostEqual(added["detection_time_mean_s"] / own["detection_time_mean_s"], 1, delta=0.04)

    def test_crash_experiments_take_the_leader(self):
        # The last heartbeat is 50 ms old on average, and the first of two timeouts ends after a third of their range.
        row = self.rows(team({"raft": paper_raft("1s", "1600ms")}, 3))["first"]
        self.assertAlmostEqual(row["detection_time_mean_s"], 1.152, delta=0.02)

    @slow
    def test_a_large_team_gets_enough_crashes_to_prove_its_time(self):
        self.write("s.json", team({"swim": {"suspicion": "3s"}}, 1000, duration="5s", sweep={"indirect": [1, 2, 3, 4]}))
        done = self.flatline("sweep", "s.json", "--within", "60s", "--summary")
        self.assertRegex(flowing(done.out), "^Keep your current setting: indirect 3 meets your limits")

    @slow
    def test_groups_headroom_and_the_same_bytes(self):
        scenario = {**team({"swim": {"members": ["n", "slow"], "suspicion": "5s"}}, 4), "nodes": {"n": 4, "slow": 2},
                    "faults": [{"stall": {**pauses("1h", "1s")[0]["stall"], "nodes": "slow"}}], "down_to": "1/year",
                    "headroom": 1.5, "sweep": {"suspicion": ["4s", "16s"]},
                    "targets": ["detection_time p99 <= 30s", "false_alarms <= 1 per node-month"]}
        self.write("s.json", scenario)
        self.succeed("sweep", "s.json", "-j1", "--summary", "--out", "one")
        self.succeed("sweep", "s.json", "-j3", "--out", "three")
        self.assertEqual(digest(self.folder / "one"), digest(self.folder / "three"))
        conclusion = json.loads((self.folder / "one/conclusion.json").read_text())
        self.assertEqual((conclusion["choice"]["targets"], conclusion["choice"]["headroom"]), ("met", 1.5))
        self.assertEqual(len(conclusion["groups"]), 2)
        self.assertTrue(conclusion["margins"])

    @exhaustive
    def test_random_teams_against_long_counts(self):
        """Two 95 % intervals of one rate overlap in 99 % of the cases, but the rows of a team err together."""
        results = [result for seed in range(1, 41) for result in random_teams.compare(FLATLINE, seed)]
        missed = [line for holds, line in results if not holds]
        self.assertLessEqual(len(missed), 0.05 * len(results), missed)


if __name__ == "__main__":
    main()
