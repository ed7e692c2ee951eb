#!/usr/bin/env python3
"""What a run cannot measure counts against a setting, so no verdict depends on the length of the run."""

import json
import random

from program import ProgramTest, flowing, main
from tiers import exhaustive, slow

P99, RATE = "detection_time_p99_s", "false_alarms_per_node_month"
LAN = {"delay": "1ms..2ms"}
FAR = {"nodes": {"near": 16, "far": 4, "lb": 1}, "link": {"round_trip": "10ms"}, "duration": "1h",
       "watch": {"pull": {"from": "lb", "to": ["near", "far"], "interval": "2s", "timeout": "250ms", "fall": 3}},
       "links": [{"from": "far", "to": "lb", "both_ways": True, "round_trip": "280ms"}]}
PUSH = {"nodes": {"node": 2, "monitor": 3}, "link": LAN, "duration": "10m",
        "watch": {"push": {"from": "node", "to": "monitor", "interval": "1s"}},
        "detectors": [{"fixed_timeout": {"timeout": "4s"}}]}
LEASE = {"nodes": {"app": 2, "store": 1}, "link": LAN, "duration": "2d",
         "watch": {"lease": {"holders": "app", "grantors": "store", "ttl": "15s", "renew_every": "5s"}}}


def crashes(nodes, gap, down):
    return {"crash": {"nodes": nodes, "mean_time_between": gap, "down": down}}


def random_world(seed):
    """A world with restarts sooner than the wait, outages of links, or a far group; and a wait in seconds."""
    draw = random.Random(seed)
    wait = draw.choice([4, 6, 10])
    both, time = ["near", "far"], f"{wait}s"
    ways = [{"push": {"from": both, "to": "hub", "interval": "1s"}},
            {"pull": {"from": "hub", "to": both, "interval": "2s", "timeout": "300ms", "fall": wait // 2}},
            {"swim": {"members": both, "ping_timeout": "300ms", "suspicion": time}},
            {"memberlist": {"members": both, "reconnect_interval": "30s"}},
            {"gossip": {"members": both, "fail_after": f"{2 * wait}s"}},
            {"raft": {"members": both, "heartbeat_interval": "500ms", "election_timeout": time}},
            {"lease": {"holders": both, "grantors": "hub", "ttl": time}},
            {"quorum": {"monitors": both, "of": "hub", "votes": 2, "timeout": time}},
            {"session": {"clients": both, "servers": "hub", "timeout": time}},
            {"vrrp": {"members": both}}]
    watch = ways[seed % len(ways)]
    world = {"nodes": {"near": 4, "far": 1, "hub": 1}, "watch": watch, "seed": seed, "down_to": "none",
             "link": {"delay": "1ms..3ms", "loss": draw.choice([0, 0.01, 0.05])},
             "faults": [crashes("hub" if "quorum" in watch else both, draw.choice(["10m", "1h"]),
                                draw.choice([f"{wait // 2}s", f"{wait + 1}s", f"1s..{3 * wait}s", "2m"]))],
             "links": [{"from": "far", "to": ["near", "hub"], "both_ways": True, "jitter": "10ms",
                        "round_trip": f"{draw.choice([40, 270, 290, 310, 340])}ms"}]}
    if draw.random() < 0.5:
        bursts = draw.choice([{"alternating": {"good": "30m..90m", "bad": "1m..4m", "shared": "line"}},
                              {"gilbert_elliott": {"good_mean": "1h", "bad_mean": "2m", "shared": "line"}}])
        world["link"]["loss"] = bursts
    if "push" in watch:
        world["detectors"] = [{"fixed_timeout": {"timeout": time}}]
    return world, wait


class HiddenFailures(ProgramTest):
    def rows(self, scenario, *options):
        done = self.flatline("run", self.write("s.json", scenario), "--format", "json", "-q", *options)
        return {row["state"]: row for row in json.loads(done.out)}

    def summary(self, scenario, *options, command="sweep"):
        done = self.flatline(command, self.write("s.json", scenario), "--summary", "-q", "--down-to", "none", *options)
        return done.code, flowing(done.out)

    def test_a_group_that_never_passes_a_check_is_named_and_misses_every_target(self):
        for target in ["--within", "10s"], ["--at-most", "1/h"]:
            row = self.rows(FAR, *target)["suspected"]
            self.assertEqual((row["never_trusted_nodes"], row["targets"]), (4, "missed"))
        code, text = self.summary({**FAR, "sweep": {"timeout": ["250ms", "500ms"]}}, "--within", "10s", "--no-margins")
        self.assertEqual(code, 0)
        self.assertRegex(text, "^Recommended: check every 2 s, wait 500 ms.* the nodes of group far are never trusted")

    def test_a_sample_counts_the_nodes_that_it_stands_for(self):
        fleet = {**FAR, "nodes": {"near": 1000, "far": 300, "lb": 1}, "sample_nodes": 10}
        self.assertEqual(self.rows(fleet)["suspected"]["never_trusted_nodes"], 300)

    def test_a_majority_outvotes_one_dead_link(self):
        rows = self.rows({**PUSH, "links": [{"from": "node/0", "to": "monitor/1", "loss": 1}]})
        self.assertEqual({state: row["never_trusted_nodes"] for state, row in rows.items()},
                         {"suspected": 1, "first": 1, "majority": 0, "all": 0})

    @slow
    def test_an_outage_that_fills_a_short_run_is_no_such_case(self):
        bursts = {"gilbert_elliott": {"good_mean": "1s", "bad_mean": "30d"}}
        rows = self.rows({**PUSH, "links": [{"from": "node/0", "to": "monitor", "loss": bursts}]})
        self.assertEqual({row["never_trusted_nodes"] for row in rows.values()}, {0})

    def test_a_member_that_is_cut_off_is_the_only_one_that_counts(self):
        team = {"members": ["near", "far"]}
        world = {"nodes": {"near": 6, "far": 1}, "link": LAN, "duration": "10m",
                 "links": [{"from": "far", "to": "near", "both_ways": True, "loss": 1}]}
        rows = self.rows({**world, "watch": {"swim": team}})
        self.assertEqual({row["never_trusted_nodes"] for row in rows.values()}, {1})
        row = self.rows({**world, "watch": {"vrrp": team}}, "--within", "20s")["replaced"]
        self.assertEqual(row["targets"], "missed")  # It has two masters all the time.

    def test_an_early_crash_does_not_hide_a_node_that_was_never_trusted(self):
        world = {**FAR, "nodes": {"near": 16, "far": 1, "lb": 1}, "duration": "6h",
                 "faults": [{"crash": {"node": "far/0", "at": "10m"}}]}
        self.assertEqual(self.rows(world)["suspected"]["never_trusted_nodes"], 1)

    @slow
    def test_frequent_short_restarts_leave_an_ordinary_team_its_verdict(self):
        world = {"nodes": 10, "watch": {"swim": {"members": "all"}}, "link": {**LAN, "loss": 0.01},
                 "faults": [crashes("all", "10m", "1s..2m")], "duration": "5d"}
        self.assertEqual(self.summary(world, "--within", "5s", command="run")[0], 0)

    def test_a_setting_that_mostly_suspects_misses_a_time_limit(self):
        self.assertEqual(self.rows(PUSH, "--set", "timeout=200ms", "--within", "3s")["first"]["targets"], "missed")

    def test_members_that_never_elect_are_not_told_to_add_a_crash(self):
        raft = {"members": "all", "product": "paper", "heartbeat_interval": "50ms", "election_timeout": "100ms"}
        world = {"nodes": 3, "link": {"round_trip": "300ms"}, "watch": {"raft": raft}, "duration": "2m"}
        code, text = self.summary(world, "--at-most", "10/day", command="run")
        self.assertEqual(code, 10)
        self.assertIn("cannot keep a single leader", text)

    def test_the_first_election_lies_in_the_warm_up(self):
        for watch in {"raft": {"members": "all"}}, {"vrrp": {"members": "all"}}:
            for seed in range(1, 6):
                rows = self.rows({"nodes": 3, "watch": watch, "duration": "1m", "seed": seed})
                self.assertEqual(rows["replaced"]["no_leader_share"], 0)

    def test_a_crash_that_ends_too_soon_does_not_shorten_the_times(self):
        world = {**LEASE, "faults": [crashes("app", "4m", "12s")]}
        row = self.rows(world, "--within", "14s")["acted"]
        self.assertGreater(row["missed"], 368)
        self.assertLess(row["crash_detection_time_mean_s"], 12)
        self.assertEqual(row["targets"], "missed")
        self.assertGreater(row[P99 + "_lo"], 19)  # the ttl, and nearly one more request

    def test_a_lease_with_two_holders_is_chosen_only_for_lack_of_another(self):
        cuts = {"partition": {"a": "app", "b": "store", "each": True, "mean_time_between": "1h", "length": "5s..20s"}}
        world = {**LEASE, "faults": [cuts], "current": "none"}
        code, text = self.summary(world, "--axis", "give_up_after=14s,20s", "--within", "30s")
        self.assertEqual(code, 0)
        self.assertRegex(text, "^Recommended: lease with give_up_after 14 s.* the lease has two holders")
        code, text = self.summary(world, "--axis", "give_up_after=20s,30s", "--within", "30s")
        self.assertRegex(text, "Recommended: lease with .* two holders. Shorten give_up_after")
        # The only setting that meets the targets has the verdict that a run of it has.
        code, text = self.summary(world, "--set", "give_up_after=20s", "--axis", "ttl=15s,2m", "--within", "30s")
        self.assertEqual(code, 0)
        self.assertRegex(text, "Recommended: lease with ttl 15 s.* two holders. Shorten give_up_after")

    def test_a_lease_that_a_late_answer_brings_back_can_be_lost_again(self):
        stall = {"stall": {"node": "store", "mean_time_between": "1h", "length": "8s"}}
        row = self.rows({**LEASE, "faults": [stall], "duration": "10d"}, "--set", "ttl=30s", "--set", "renew_every=10s",
                        "--set", "give_up_after=15s")["acted"]
        self.assertAlmostEqual(row["mistakes"], 72, delta=25)  # 3 of 10 pauses, within 3 deviations

    def test_a_restarted_agent_revives_nobody(self):
        faults = [{"crash": {"node": "n/1", "at": "1m", "recover_after": "3m"}}, {"crash": {"node": "n/2", "at": "2m"}}]
        world = {"nodes": {"n": 7}, "watch": {"memberlist": {"members": "n", "reconnect_interval": "30s"}},
                 "faults": faults, "duration": "10m"}
        events = json.loads(self.succeed("timeline", self.write("s.json", world), "--format", "json").out)["events"]
        self.assertEqual([one for one in events if one["node"] == "n/2" and one["time_s"] > 150], [])

    @slow
    def test_restarts_leave_no_trace_in_swim(self):
        world = {"nodes": 6, "watch": {"swim": {"members": "all", "suspicion": "6s"}}, "link": {**LAN, "loss": 0.03},
                 "faults": [crashes("all", "1h", "1m")], "duration": "20d"}
        self.assertLessEqual(self.rows(world)["first"]["mistakes"], 8)  # 2.3 on average; stale revisions made 28

    def differences(self, seed, run_seed=None):
        """How a run of 2 hours and one of 100 contradict each other."""
        world, wait = random_world(seed)
        targets = "--within", f"{2.5 * wait}s", "--at-most", "1/h", "--seed", run_seed or seed
        short, long = (self.rows({**world, "duration": duration}, *map(str, targets)) for duration in ("2h", "100h"))
        found = []
        for state, row in short.items():
            if row["targets"] is None:
                continue
            if {row["targets"], long[state]["targets"]} == {"met", "missed"}:
                found.append((state, row["targets"], long[state]["targets"]))
            for measure in P99, RATE:
                ends = [(float(one[measure + "_lo"] or 0), float(one[measure + "_hi"] or "inf"))
                        for one in (row, long[state])]
                # A time is read from bins of about 1 %.
                if max(low for low, _ in ends) > 1.03 * min(high for _, high in ends):
                    found.append((state, measure, ends))
        return found

    def expect_agreement(self, seeds):
        for seed in seeds:
            with self.subTest(world=random_world(seed)):
                # One pair of intervals in about 40 lies apart by chance.
                self.assertEqual(self.differences(seed) and self.differences(seed, 1000 + seed), [])

    @slow
    def test_short_and_long_runs_agree(self):
        self.expect_agreement((1, 3, 5, 7, 16, 19))

    @exhaustive
    def test_short_and_long_runs_agree_in_40_worlds(self):
        self.expect_agreement(range(40))


if __name__ == "__main__":
    main()
