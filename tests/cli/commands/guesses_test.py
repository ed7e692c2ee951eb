#!/usr/bin/env python3
"""What a new user writes into a scenario or types by guessing either works, or leads to what does."""

import csv
import json
import re
import shlex

from program import ProgramTest, digest, flowing, main, small
from tiers import slow

CALM = {"delay": "1ms"}
TIMEOUTS = [{"fixed_timeout": {"timeout": "1.05s"}, "label": "tight"},
            {"fixed_timeout": {"timeout": "1.21s"}, "label": "loose"}]
STALL = {"stall": {"nodes": "worker", "mean_time_between": "10m",
                   "length": {"lognormal": {"median": "1s", "sigma": 1}}}}
CRASH = {"crash": {"nodes": "worker", "mean_time_between": "1h", "down": "1m"}}


class ScenarioTest(ProgramTest):
    def resolved(self, scenario, *options):
        return json.loads(self.succeed("validate", self.write("s.json", scenario), "--resolved", *options).out)

    def rows(self, scenario, *options):
        done = self.succeed("sweep", self.write("s.json", scenario), "--format", "json", "-q", *options)
        return json.loads(done.out)


class Jitter(ScenarioTest):
    def test_gaps_stray_as_far_as_the_jitter_says_and_no_further(self):
        # Two times that are each up to 0.1 s off the grid are more than 1.05 s apart in (1 - 0.05 / 0.2)^2 / 2 of all
        # cases, and never 1.2 s. A gap that is drawn by itself is longer than 1.05 s in a quarter.
        watches = {"push": {"from": "worker/0", "to": "worker/1"}, "pull": {"from": "worker/0", "to": "worker/1"},
                   "all_to_all": {"members": "worker"}, "ring": {"members": "worker"},
                   "tree": {"members": "worker", "group": 2}}
        for kind, keys in watches.items():
            for jitter, share in ((0.1, 0.28125), ({"ratio": 0.1, "of": "interval"}, 0.25)):
                with self.subTest(kind=kind, jitter=jitter):
                    rows = self.rows(small(watch={kind: {**keys, "interval": "1s", "jitter": jitter}}, link=CALM,
                                           detectors=TIMEOUTS))
                    found = {row["label"]: row for row in rows if row["state"] == "suspected"}
                    # 3,600 gaps at least: four standard errors are 0.03.
                    self.assertAlmostEqual(found["tight"]["mistakes_per_heartbeat"], share, delta=0.03)
                    self.assertEqual(found["loose"]["mistakes"], 0)

    def test_members_that_gossip_or_probe_keep_their_pace_with_jitter(self):
        for kind, keys in (("gossip", {"fail_after": "2s"}), ("swim", {}), ("gossip", {"style": "cassandra"})):
            with self.subTest(kind=kind, keys=keys):
                scenario = small(nodes={"worker": 4}, watch={kind: {"members": "worker", **keys}}, faults=[CRASH])
                if "style" not in keys:
                    del scenario["detectors"]
                steady, strayed = (self.rows(scenario, *more)[0] for more in ([], ["--set", "jitter=0.4"]))
                self.assertNotEqual(steady, strayed)
                self.assertAlmostEqual(strayed["messages_per_s"] / steady["messages_per_s"], 1, delta=0.03)

    def test_a_number_is_the_ratio(self):
        def push(jitter):
            return small(watch={"push": {"from": "worker", "to": "monitor", "interval": "1s", "jitter": jitter}})

        whole = self.resolved(push({"ratio": 0.2}))
        self.assertEqual(self.resolved(push(0.2)), whole)
        self.assertEqual(self.resolved(push("20%")), whole)
        self.assertEqual(self.resolved(push(0.1), "--set", "jitter=0.2"), whole)
        self.refuse(3, ["validate", self.write("s.json", push(0.5))], "below 0.5")
        self.refuse(3, ["validate", self.write("s.json", push("100ms"))], '"10%"')

    def test_a_check_is_never_so_late_that_it_counts_as_failed(self):
        pull = {"from": "monitor", "to": "worker", "interval": "10s", "timeout": "1s", "jitter": 0.1}
        self.refuse(3, ["validate", self.write("s.json", small(watch={"pull": pull}))], "/watch/pull/jitter", "timeout")

    def test_a_product_shows_the_line_to_write(self):
        for kind in ("raft", "memberlist", "vrrp", "totem"):
            self.write("s.json", small(watch={kind: {"members": "worker", "jitter": 0.1}}))
            self.refuse(3, ["validate", "s.json"], "timers of its product", '"link": {"delay": {"uniform"')


class Keys(ScenarioTest):
    def test_a_key_in_the_wrong_place_shows_its_place(self):
        for key, place in (("partitions", '"faults": [{"partition"'), ("pauses", '"faults": [{"stall"'),
                           ("latency", '"link": {"delay"'), ("interval", '"watch": {"push"'),
                           ("timeout", '"detectors": [{'), ("grid", 'expected "sweep"')):
            self.refuse(3, ["validate", self.write("s.json", small(**{key: 1}))], f'unknown key "{key}"', place)

    def test_a_part_of_the_wrong_form_gets_an_example(self):
        pull = {"pull": {"from": "monitor", "to": "worker", "interval": "1s"}}
        for changes, line in (({"zones": ["eu"]}, '"round_trips": [['), ({"zones": {"eu": ["worker"]}}, '"names": ['),
                              ({"watch": "gossip"}, '"watch": {"push"'), ({"targets": {}}, '["detection_time'),
                              ({"faults": [{"type": "crash"}]}, '"faults": [{"stall"'),
                              ({"links": [{"between": []}]}, '"both_ways": true'),
                              ({"watch": {"gossip": {"members": "worker"}}}, '"style": "cassandra"'),
                              ({"watch": pull, "sweep": {"timeout": ["2s"]}}, "such as fixed_timeout.timeout")):
            self.refuse(3, ["validate", self.write("s.json", small(**changes))], line)

    def test_round_trips_in_the_scenario_give_the_rows_of_a_file(self):
        def zoned(trips):
            return small(link={"loss": 0.02, "delay": "3ms"},
                         zones={"round_trips": trips, "names": ["worker", "monitor"]})

        self.write("rtt.tsv", "0.5 800.25\n- -\n")
        expected = self.rows(zoned("rtt.tsv"))
        self.assertEqual(self.rows(zoned([[0.5, 800.25], [None, None]]), "--out", "r"), expected)
        self.assertEqual(self.rows(zoned([["500us", "800.25ms"], [None, None]])), expected)
        self.succeed("verify", "r")
        for trips, cause in (([[1, 2]], "2 by 2"), ([[1, -2], [2, 1]], "no round trip"), ([1, 2], "not a list"),
                             ([[1, "far"], [2, 1]], "/zones/round_trips/0/1"), (80, "[[1, 80], [80, 1]]"),
                             ([[1, 1e300], [2, 1]], "no round trip"), ([], "2 by 2")):
            self.refuse(3, ["validate", self.write("s.json", zoned(trips))], cause)


class Settings(ScenarioTest):
    def test_nodes_is_the_number_of_watched_nodes(self):
        for faults in ([], [STALL], [STALL, CRASH]):
            self.assertEqual(self.resolved(small(faults=faults), "--set", "nodes=300"),
                             self.resolved(small(faults=faults, nodes={"worker": 300, "monitor": 1})))
        pull = small(watch={"pull": {"from": "monitor", "to": "worker", "interval": "1s"}})
        self.assertEqual(self.resolved(pull, "--set", "nodes=7"), self.resolved(pull, "--set", "worker=7"))

    def test_nodes_still_names_the_nodes_of_a_fault(self):
        changed = self.resolved(small(faults=[STALL]), "--set", "nodes=monitor")
        self.assertIn("monitor", json.dumps(changed["faults"]))

    def test_several_watched_groups_keep_their_proportions(self):
        def zones(eu, us):
            return small(nodes={"eu": eu, "us": us}, watch={"ring": {"members": ["eu", "us"], "interval": "1s"}})

        self.assertEqual(self.resolved(zones(4, 2), "--set", "nodes=300"), self.resolved(zones(200, 100)))
        self.assertEqual(self.resolved(zones(99, 1), "--set", "nodes=2"), self.resolved(zones(1, 1)))
        self.refuse(2, ["validate", "s.json", "--set", "nodes=1"], "too few")
        self.refuse(3, ["sweep", "s.json", "--axis", "nodes=10,20"], "eu or us")

    def test_an_axis_of_nodes_is_one_of_sizes(self):
        self.write("s.json", small(faults=[STALL, CRASH]))
        tables = []
        for name in ("nodes", "worker"):
            self.succeed("sweep", "s.json", "--axis", f"{name}=2,5", "--out", name)
            with open(self.folder / name / "cells.csv", encoding="utf-8") as file:
                tables.append(list(csv.reader(file)))
        self.assertEqual(tables[0][1:], tables[1][1:])
        self.assertEqual(len(set(tables[0][0])), len(tables[0][0]), "no two columns have one name")
        self.succeed("sweep", "nodes/scenario.json", "--out", "again")
        self.assertEqual(digest(self.folder / "again"), digest(self.folder / "nodes"))

    def test_pauses_have_the_names_that_products_use(self):
        scenario = small(faults=[CRASH, STALL])
        short = ["--set", "pause_length=200ms", "--set", "pause_every=1d", "--set", "crash_length=5m"]
        whole = ["--set", "/faults/1/stall/length/lognormal/median=200ms", "--set", "/faults/0/crash/down=5m",
                 "--set", "/faults/1/stall/mean_time_between=1d"]
        self.assertEqual(self.resolved(scenario, *short), self.resolved(scenario, *whole))
        self.refuse(2, ["validate", "s.json", "--set", "partition_every=1d"], "flatline explain scenario partition")

    def test_a_setting_that_the_sweep_overrules_is_named(self):
        self.write("s.json", small(sweep={"timeout": ["2s", "3s"]}))
        self.assertIn("--axis timeout=5s", flowing(self.succeed("sweep", "s.json", "--set", "timeout=5s").err))
        self.assertNotIn("overruled", self.succeed("sweep", "s.json", "--set", "interval=500ms").err)
        self.assertNotIn("overruled", self.succeed("run", "s.json", "--set", "timeout=5s").err)

    def test_tune_does_not_wait_longer_for_nothing(self):
        cut = {"partition": {"a": "worker", "b": "monitor", "at": "1h", "length": "30s"}}
        self.write("s.json", small(faults=[cut], link=CALM, duration="1d", sweep={"timeout": ["2s", "3s", "5s"]}))
        done = self.flatline("tune", "s.json", "--within", "6s", "--at-most", "2/day", "-q")
        self.assertIn("the best is timeout 2 s", flowing(done.out))


class Reference(ProgramTest):
    def test_the_overview_fits_a_screen_and_leads_to_the_whole(self):
        overview = self.succeed("explain", "scenario").out
        self.assertLessEqual(len(overview.splitlines()), 24)
        whole = self.succeed("explain", "scenario", "all").out
        for row in json.loads(self.succeed("explain", "scenario", "--format", "json").out):
            self.assertIn(row["key"], whole)
        for key in json.loads(self.succeed("schema").out)["properties"]:
            self.assertIn(key, overview)

    def test_every_key_of_a_file_can_be_looked_up(self):
        keys = set(re.findall(r'"([a-z_]+)":', self.succeed("init", "-").out)) - {"worker", "monitor"}
        for key in sorted(keys | set(json.loads(self.succeed("schema").out)["properties"])):
            self.assertIn(key, self.succeed("explain", "scenario", key).out)
        for word, found in (("faults", '"partition": {"a"'), ("links", "both_ways"), ("pauses", "stall.length"),
                            ("/faults/0/stall/length", "lognormal"), ("targets", "per node-month")):
            self.assertIn(found, flowing(self.succeed("explain", "scenario", word).out))


class Commands(ProgramTest):
    def proposed(self, *arguments):
        """The commands that an error lists."""
        done = self.flatline(*arguments)
        self.assertIn(done.code, (2, 4), done)
        commands = [shlex.split(line)[1:] for line in done.err.splitlines() if line.startswith("  flatline ")]
        self.assertTrue(commands, done)
        return commands

    @slow
    def test_every_command_proposed_for_a_file_runs(self):
        files = {
            "my scenario.json": small(duration="10m"),
            "system.log": "".join(f"INFO  [GossipStage:1] 2026-03-0{day} 10:0{minute}:00,000 Gossiper.java:1011 - "
                                  f"InetAddress /10.0.0.7 is now {state}\n"
                                  for day in range(1, 9) for minute, state in ((0, "DOWN"), (1, "UP"))),
            "few.csv": "arrival_ms\n0\n1000\n2000\n",
            "many.csv": "arrival_ms\n" + "".join(f"{i * 1000 + i % 7}\n" for i in range(1200)),
            "rtt.tsv": "0\t20\t90\n20\t0\t80\n90\t80\t0\n",
            "sentinel.conf": "sentinel monitor mymaster 10.0.0.5 6379 2\n"
                             "sentinel down-after-milliseconds mymaster 30000\n"}
        for name, content in files.items():
            for command in self.proposed(self.write(name, content)):
                with self.subTest(command=command):
                    self.assertIn(self.flatline(*command).code, (0, 10))
        self.assertEqual(self.proposed("results/small"), [["report", "results/small"]])
        self.refuse(2, [self.write("notes.txt", "hello\n")], "does not recognise")

    def test_a_setting_without_its_option_gets_the_whole_line(self):
        self.assertEqual(self.proposed("tune", "kubernetes", "nodes=300", "--now", "a=b"),
                         [["tune", "kubernetes", "--set", "nodes=300", "--now", "a=b"]])
        self.write("s.json", small())
        (command,) = self.proposed("sweep", "s.json", "timeout=2s,3s")
        self.succeed(*command)
        self.succeed("run", self.write("loss=high.json", small()))

    @slow
    def test_now_without_a_count_compares_today_with_the_proposal(self):
        out = self.succeed("tune", "zookeeper", "--now", "sessionTimeout=10000").out
        self.assertRegex(out, r"(?m)^  10000, current ")
        self.assertRegex(out, r"(?m)^> \d+")

    def test_a_name_of_several_products_lists_them(self):
        self.refuse(4, ["tune", "postgres"], "patroni")
        self.refuse(4, ["tune", "redis"], "redis-cluster", "redis-sentinel")
        self.refuse(2, ["explain", "system", "redis"], "redis-cluster", "redis-sentinel")
        self.assertEqual(self.proposed("PostgreSQL"), [["tune", "patroni"]])

    @slow
    def test_a_product_that_is_not_known_leads_to_the_nearest(self):
        for word, said in (("proxmox", ("corosync", "/etc/pve/corosync.conf")),
                           ("ScyllaDB", ("heartbeat", "failure_detector_timeout_in_ms")),
                           ("ceph", ("flatline tune heartbeat", "flatline list systems"))):
            for code, command in ((4, ["tune"]), (4, ["run"]), (4, ["sweep"]), (2, []), (2, ["explain"]),
                                  (2, ["explain", "system"]), (2, ["inspect", self.write("a.log", "x"), "--system"])):
                with self.subTest(word=word, command=command):
                    self.refuse(code, [*command, word], *said)
        self.refuse(3, ["check", self.write("ceph.conf", "osd_heartbeat_grace = 20\n")], "--system heartbeat")
        self.succeed("validate", "corosync", "--set", "token_coefficient=125")
        self.succeed("validate", "heartbeat", "--set", "interval=2s", "--set", "timeout=22s")

    def test_new_writes_a_scenario_and_plot_draws_results(self):
        self.assertEqual(self.proposed("plot"), [["init"], ["sweep", "scenario.json"]])
        self.succeed("new")
        self.assertEqual((self.folder / "scenario.json").read_text(), self.succeed("init", "-").out)
        self.succeed("run", self.write("s.json", small()))
        self.assertIn("results/small/report.html", self.succeed("plot").out)
        self.assertIn("drawn/report.html", self.succeed("plot", "s.json", "--out", "drawn").out)
        (command,) = self.proposed("report", "s.json")
        self.succeed(*command)


if __name__ == "__main__":
    main()
