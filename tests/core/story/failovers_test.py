#!/usr/bin/env python3
"""Faults that name the leader, how answers judge a failover, and the rules that real programs follow after a cut."""

import json
import os

from program import ProgramTest, digest, flowing, main
from tiers import slow

CUT = {"partition": {"a": "leader", "b": "others", "at": "1m", "length": "20s"}}
CRASH = {"crash": {"node": "leader", "at": "2m"}}
RAFT = {"raft": {"members": "n"}}
LEASE = {"lease": {"holders": "n", "grantors": "store", "ttl": "6s"}}


def team(watch, *faults, nodes=5, **more):
    return {"nodes": nodes if isinstance(nodes, dict) else {"n": nodes}, "watch": watch, "faults": list(faults),
            "link": {"delay": "5ms..40ms"}, "duration": "3m", "warm_up": "20s", "down_to": "none", **more}


class Failovers(ProgramTest):
    def story(self, scenario):
        return json.loads(self.succeed("timeline", self.write("s.json", scenario), "--format", "json").out)

    def times(self, scenario, event):
        return [(one["time_s"], one["node"]) for one in self.story(scenario)["events"] if one["event"] == event]

    def first_chapter(self, scenario):
        return {row["name"]: row["cells"][0] for row in self.story(scenario)["story"][0]["rows"]}

    def rows(self, scenario, *more):
        return json.loads(self.succeed("run", self.write("s.json", scenario), "--format", "json", *more).out)


class NamedLeader(Failovers):
    def test_each_kind_of_fault_strikes_who_leads_then_in_each_protocol(self):
        again = {"at": "10s", "every": "40s"}
        faults = [{"partition": {"a": "others", "b": "leader", "length": "15s", **again}},
                  {"crash": {"node": "leader", "recover_after": "15s", **again}},
                  {"stall": {"nodes": ["leader"], "length": "15s", **again}},
                  {"overload": {"node": "leader", "length": "5s", **again}}]
        for seed, fault in enumerate(faults * 3):
            link = {"delay": "5ms..40ms", "loss": 0.2 * (seed % 3 > 0), "transport": "udp" if seed % 3 == 1 else "tcp"}
            events = self.story(team([RAFT, LEASE, {"vrrp": {"members": "n", "preempt": False}}], fault, seed=seed,
                                     nodes={"n": 3, "store": 1}, link=link))["events"]
            struck = [one for one in events if one["event"] in ("crash", "fault_begin")]
            self.assertEqual(len(struck), 15)
            for one in struck:
                leading, last = set(), None
                for change in events:
                    is_before = change["cell"] == one["cell"] and change["time_s"] < one["time_s"]
                    if is_before and "leader" in change["event"]:
                        leading, last = leading ^ {change["node"]}, change["node"]
                self.assertIn(one["node"], leading or {last}, (seed, one))

    @slow
    def test_many_faults_of_the_leader_take_as_long_each_as_few(self):
        def cpu_s(fault, times):
            (kind, keys), = fault.items()
            repeated = {kind: {**keys, "at": "30s", "every": "1m", "times": times}}
            before = os.times().children_user
            self.rows(team(RAFT, repeated, duration=f"{times + 1}m", link={"transport": "tcp", "loss": 0.01}))
            return os.times().children_user - before
        # A run from the start for each fault would take 100 times as long. The limit leaves room for a busy machine.
        for fault in CUT, {"crash": {"node": "leader", "recover_after": "20s"}}:
            self.assertLess(cpu_s(fault, 300), 30 * cpu_s(fault, 30) + 1)

    def test_the_story_has_the_majority_and_the_return(self):
        rows = self.first_chapter(team(RAFT, CUT))
        leader, _, wait = rows["next leader"].partition(" after ")
        self.assertEqual(rows["time without a leader"], wait)
        self.assertRegex(rows["the old leader, once back"], f"^follows {leader} after 20")
        self.assertEqual(self.first_chapter(team({"vrrp": {"members": "n"}}, CUT))["the old leader, once back"],
                         "goes on leading")

    def test_a_group_of_that_name_wins(self):
        scenario = team({"raft": {"members": ["others", "leader"]}}, CRASH, nodes={"others": 4, "leader": 1})
        self.assertEqual({self.times({**scenario, "seed": seed}, "crash")[0][1] for seed in range(4)}, {"leader/0"})

    def test_a_fault_before_the_first_election_is_left_out(self):
        scenario = team({"vrrp": {"members": "n"}}, {"crash": {"node": "leader", "at": "1s"}}, warm_up="0s")
        self.assertEqual(self.times(scenario, "crash"), [])
        self.assertIn("at 1s was left out", self.story(scenario)["notes"][0])
        self.assertIn("at 1s was left out", flowing(self.succeed("run", "s.json").err))

    def test_refusals(self):
        for scenario, words in (
                (team({"swim": {"members": "n"}}, CRASH), "has no leader"),
                (team(RAFT, {"stall": {"node": "leader", "mean_time_between": "1m", "length": "1s"}}), "at a set time"),
                (team(RAFT, {"partition": {**CUT["partition"], "b": "leader"}}), "the leader is on both sides"),
                (team(RAFT, {"partition": {**CUT["partition"], "a": "n"}}), "no other nodes"),
                (team(RAFT, {"partition": {**CUT["partition"], "every": "1m"}}, duration="1d"), "1439 times")):
            self.refuse(3, ["run", self.write("s.json", scenario)], words)

    @slow
    def test_the_stored_scenario_keeps_the_roles(self):
        scenario = team(RAFT, {"partition": {**CUT["partition"], "a": [1, "leader"]}}, CRASH, replications=3,
                        sweep={"/nodes/n/count": [5, 7]}, nodes={"n": {"count": 5}})
        self.succeed("sweep", self.write("s.json", scenario), "--out", "one", "-j1")
        self.succeed("sweep", "one/scenario.json", "--out", "two", "-j2")
        self.assertEqual(digest(self.folder / "one"), digest(self.folder / "two"))


class Outcome(Failovers):
    def test_raft_is_judged_by_its_new_leader(self):
        scenario = team(RAFT, CRASH)
        first, replaced = self.rows(scenario, "--within", "1m")
        self.assertEqual((first["targets"], replaced["targets"]), (None, "met"))
        self.assertAlmostEqual(replaced["no_leader_share"] * 180, self.times(scenario, "leader")[-1][0] - 120, places=5)
        said = flowing(self.succeed("run", "s.json", "--summary").out)
        self.assertIn("a new leader within", said)
        self.assertIn("needless election", said)

    def test_a_missing_side_is_reported_once(self):
        cut = {"partition": {"a": "leader", "at": "1m", "length": "20s"}}
        self.assertEqual(self.flatline("validate", self.write("s.json", team(RAFT, cut))).err.count("missing key"), 1)

    def test_a_lost_majority_comes_first(self):
        scenario = team({"quorum": {"monitors": "sentinel", "of": "master", "votes": 1, "timeout": "2s"}},
                        {"crash": {"places": "site", "mean_time_between": "5m", "down": "1m"}}, duration="1h",
                        nodes={"sentinel": 2, "master": 1}, places={"site": ["master", "sentinel/0"]})
        self.assertIsNone(self.rows(scenario, "--within", "30s of first")[0]["no_leader_share"])
        done = self.flatline("run", "s.json", "--within", "30s", "--summary")
        self.assertEqual(done.code, 10)
        self.assertRegex(flowing(done.out), "^No failover happens.*majority is lost: a crash of site leaves 1 of 2")
        scenario["faults"].append({"crash": {"nodes": "master", "mean_time_between": "5m", "down": "1m"}})
        self.assertEqual(self.flatline("run", self.write("s.json", scenario), "--within", "p50:10m").code, 10)

    def test_a_crash_without_any_failover_misses_the_target_but_a_brief_outage_does_not(self):
        cluster = {"quorum": {"monitors": "n", "of": "n", "product": "redis_cluster", "timeout": "5s"}}
        for watch, crashes, code, words in (
                (cluster, [{"node": 0, "at": "10s"}, {"node": 1, "at": "11s"}], 10, "majority is lost"),
                (RAFT, [{"nodes": [0, 1], "at": "10s"}], 10, "Nobody leads for 9"),
                (RAFT, [{"nodes": "n", "at": "10s", "recover_after": "1s"}], 0, "^The setting meets")):
            self.write("s.json", team(watch, *({"crash": crash} for crash in crashes), nodes=3))
            done = self.flatline("run", "s.json", "--within", "30s", "--summary")
            self.assertEqual(done.code, code, done)
            self.assertRegex(done.out, "(?m)" + words.replace(" ", r"\s"))


class RealRules(Failovers):
    def test_etcd_dials_again_after_a_cut(self):
        """The real one followed again 1.0 to 1.4 s after the cut. TCP's next retry comes 40 s later."""
        cut = {"partition": {**CUT["partition"], "length": "1m"}}
        rows = self.first_chapter(team(RAFT, cut, link={"delay": "1ms", "transport": "tcp"}))
        self.assertLess(float(rows["the old leader, once back"].split()[-2]), 61.5)

    def test_serf_heals_a_partition_and_the_bare_library_says_so(self):
        cut = {"partition": {"a": [0, 1], "b": "others", "at": "1m", "length": "3m"}}
        bare = team({"memberlist": {"members": "n"}}, cut, nodes=6, duration="10m")
        self.assertEqual(self.times(bare, "trust")[-1:] > [(240, "")], False)
        self.assertIn("reconnect_interval", self.story(bare)["notes"][0])
        serf = {**bare, "watch": {"memberlist": {"members": "n", "reconnect_interval": "30s"}}}
        healed = [at for at, _ in self.times(serf, "trust") if at > 240]
        self.assertEqual(len(healed), 2 * 16)  # suspected and dead, for each pair across the cut
        self.assertLess(max(healed), 240 + 45)

    def test_cassandra_gossips_with_live_members(self):
        scenario = team({"gossip": {"members": "n", "style": "cassandra"}}, nodes=30, duration="10m",
                        faults=[{"partition": {"a": [0, 1, 2], "b": "others", "at": "1m", "length": "8m"}}],
                        detectors=[{"cassandra": {}}])
        self.assertLess(max(self.times(scenario, "suspect"))[0], 120)

    def test_a_promoted_replica_votes(self):
        watch = {"quorum": {"monitors": "n", "of": "n", "product": "redis_cluster", "timeout": "5s"}}
        first = {"crash": {"node": 0, "at": "1m"}}
        acted = self.times(team(watch, first, {"crash": {"node": 1, "at": "2m"}}, nodes=3), "acted")
        self.assertEqual([(node, 5 < at % 60 < 11) for at, node in acted], [("n/0", True), ("n/1", True)])
        self.assertEqual(self.times(team(watch, first, {"crash": {"node": 1, "at": "1m"}}, nodes=3), "acted"), [])
        cut = {"partition": {"a": 1, "b": 2, "at": "2m", "length": "40s"}}
        self.assertEqual(len(self.times(team(watch, first, cut, nodes=3), "acted")), 1)

    def test_a_fraction_of_a_second_needs_version_3(self):
        self.assertIn("v3", self.story(team({"vrrp": {"members": "n", "advert_interval": "500ms"}}))["notes"][0])

    def test_client_go_outlasts_refused_connections_until_its_last_try(self):
        """Real leaders with these values first exited after an outage of 9.04 s."""
        watch = {"lease": {**LEASE["lease"], "product": "client_go", "ttl": "15s", "give_up_after": "10s",
                           "renew_every": "2s"}}
        for outage, exits in (("7.8s", 0), ("10.2s", 4)):
            crash = {"crash": {"node": "store", "at": "5s", "every": "45.5s", "recover_after": outage}}
            self.assertEqual(len(self.times(team(watch, crash, nodes={"n": 2, "store": 1}), "leader_end")), exits)


if __name__ == "__main__":
    main()
