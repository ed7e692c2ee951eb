#!/usr/bin/env python3
"""Relations between the figures of one scenario, or of two similar ones, that hold whatever the truth is.

A count and an estimate share much code, so their agreement cannot show a fault in it. These relations can. Those on
single false alarms are exact. Two rates agree if their 95 % intervals overlap, after each end has moved out by a tenth.
"""

import csv
import json

from program import ProgramTest, flowing, main
from protocols import PAIRS, PROTOCOLS, TEAMS, WITH_LEADER, calm, troubled
from tiers import exhaustive, slow

RATE, WORST = "false_alarms_per_node_month", "worst_group_false_alarms_per_node_month"
PAUSE = {"stall": {"mean_time_between": "10d", "length": "40s"}}
RESTART = {"crash": {"mean_time_between": "10d", "down": "100ms", "slow_start": "40s"}}
DEPLOY = {"crash": {"at": "10m", "every": "10d", "recover_after": "100ms", "slow_start": "40s"}}


def of(nodes, fault):
    (kind, keys), = fault.items()
    return {kind: {"nodes": nodes, **keys}}


class Relations(ProgramTest):
    runs = 0

    def simulate(self, scenario, *options):
        """The rows of a run by their state, and its folder."""
        self.runs += 1
        out = f"run-{self.runs}"
        done = self.flatline("run", self.write("s.json", scenario), "--out", out, "--format", "json", "-q", "-j1",
                             "--no-detection-csv", *options)
        self.assertIn(done.code, (0, 10), (scenario, done))
        return {row["state"]: row for row in json.loads(done.out)}, self.folder / out

    def judged(self, scenario, *options):
        """The row that a limit on false alarms judges."""
        rows, _ = self.simulate(scenario, "--at-most", "1/month", *options)
        return next(row for row in rows.values() if row["targets"])

    def alarms(self, scenario):
        """All false alarms by their state, each as its node, start and end."""
        rows, folder = self.simulate(scenario)
        found = {state: [] for state in rows}
        for row in csv.DictReader((folder / "mistakes.csv").read_text().splitlines()):
            found[row["state"]].append((row["monitored"], float(row["start"]), float(row["end"] or "inf")))
        self.assertEqual({state: len(own) for state, own in found.items()},
                         {state: row["mistakes"] for state, row in rows.items()})
        return found

    def assert_covered(self, alarms, by):
        """Each of the alarms begins during one of the others. One from the warm-up is not listed."""
        settled_s = 60
        for node, start, _ in alarms:
            self.assertTrue(start < settled_s or any(node == other and begin <= start <= end
                                                     for other, begin, end in by), (node, start))

    def assert_agree(self, one, other, name=RATE, other_name=RATE):
        ends = [(row[own + "_lo"] or 0, row[own + "_hi"]) for row, own in ((one, name), (other, other_name))]
        self.assertLessEqual(0.9 * max(lo for lo, _ in ends), 1.1 * min(hi for _, hi in ends), ends)


class SingleAlarms(Relations):
    def check_states(self, seeds):
        for protocol in PROTOCOLS:
            seen = 0
            for seed in seeds:
                with self.subTest(protocol=protocol, seed=seed):
                    found = self.alarms(troubled(protocol, seed))
                    seen += sum(map(len, found.values()))
                    if "first" not in found or protocol in WITH_LEADER:
                        continue
                    self.assert_covered(found.get("dead", found.get("suspected", [])), found["first"])
                    for fewer, more in (("first", "majority"), ("majority", "all")):
                        if fewer in found:
                            self.assert_covered(found.get(more, []), found[fewer])
            self.assertGreater(seen, 0, protocol)

    def test_first_has_each_alarm_of_a_pair_and_a_larger_quorum_has_no_other(self):
        self.check_states(range(1, 4))

    @exhaustive
    def test_the_same_in_many_worlds(self):
        self.check_states(range(4, 100))

    def test_a_further_monitor_removes_no_alarm(self):
        """Pairs draw by their names, so the first monitors meet the same faults and losses in both clusters.

        Pings over UDP are the exception, because their draws are numbered across all pairs."""
        for protocol in ("push", "pull", "ring"):
            for seed in range(1, 5):
                scenario, before = troubled(protocol, seed), []
                if protocol == "pull":
                    scenario["link"]["transport"] = "tcp"
                for monitors in (1, 2, 3):
                    with self.subTest(protocol=protocol, seed=seed, monitors=monitors):
                        if protocol == "ring":
                            scenario["watch"]["ring"]["successors"] = monitors
                        else:
                            scenario["nodes"]["monitor"] = monitors
                        found = self.alarms(scenario)
                        now = found.get("first", found["suspected"])
                        self.assertTrue(now)
                        self.assert_covered(before, now)
                        before = now

    def test_a_longer_timeout_adds_no_alarm(self):
        for protocol in sorted(set(PAIRS) - {"pull"}):
            for seed in range(1, 4):
                with self.subTest(protocol=protocol, seed=seed):
                    short, long = (self.alarms({**troubled(protocol, seed),
                                                "detectors": [{"fixed_timeout": {"timeout": timeout}}]})
                                   for timeout in ("2.5s", "6.5s"))
                    for state, alarms in long.items():
                        self.assert_covered(alarms, short[state])


class Rates(Relations):
    def test_each_monitor_that_pauses_adds_its_alarms(self):
        """The pauses are rare, so those of two monitors hardly ever meet."""
        for monitors in (1, 2, 5):
            for options in ([], ["--down-to", "none", "--set", "duration=5d"]):
                with self.subTest(monitors=monitors, options=options):
                    scenario = calm("push", nodes={"a": 1, "b": 1, "monitor": monitors}, faults=[
                        {"stall": {"nodes": "monitor", "mean_time_between": "1h", "length": "8s"}}])
                    truth = 720 * monitors
                    self.assert_agree(self.judged(scenario, *options), {RATE + "_lo": truth, RATE + "_hi": truth})

    @slow
    def test_the_worst_group_is_found_whatever_sets_it_apart(self):
        """Only one node in five has false alarms, so its rate is five times the average."""
        for protocol in sorted(set(PROTOCOLS) - set(WITH_LEADER)):
            for fault in (PAUSE, RESTART, DEPLOY):
                with self.subTest(protocol=protocol, fault=fault):
                    row = self.judged(calm(protocol, faults=[of("b", fault)]))
                    self.assertGreaterEqual(row[WORST + "_hi"], row[RATE + "_hi"])
                    if not row[RATE]:
                        continue
                    self.assertGreaterEqual(row[WORST], row[RATE])
                    self.assertGreaterEqual(row[WORST + "_lo"], row[RATE + "_lo"])
                    if protocol not in PAIRS or fault is not PAUSE:  # There a waking monitor trips the others.
                        self.assertEqual(row["worst_group"], "b")
                        self.assert_agree(row, {RATE + end: 5 * row[RATE + end] for end in ("_lo", "_hi")}, WORST)

    @slow
    def test_further_quiet_groups_leave_the_worst_rate_as_it_is(self):
        def sites(count, **link):
            names = [f"site{i}" for i in range(count)]
            return calm("push", nodes={**dict.fromkeys(names, 2), "monitor": 1}, faults=[of("site1", PAUSE)],
                        watch={"push": {"from": names, "to": "monitor", "interval": "1s"}}, link=link,
                        links=[{"from": name, "to": "monitor", "delay": f"{i + 1}ms"} for i, name in enumerate(names)])

        for count in (2, 12, 13, 40):
            with self.subTest(sites=count):
                row = self.judged(sites(count, loss=0.001))
                self.assertEqual(row["worst_group"], "site1")
                self.assertAlmostEqual(row[WORST] / 3, 1, delta=0.25)
        # Nodes that fill one queue cannot be simulated alone. Their worst rate is unknown, and not the average.
        shared = sites(5, queue={"bytes_per_second": 1_000_000, "buffer_bytes": 100_000, "shared": "uplink"})
        shared["faults"][0]["stall"]["mean_time_between"] = "5m"
        row = self.judged({**shared, "duration": "10h"})
        self.assertEqual((row["worst_group"], row[WORST], row["targets"]), (None, None, "missed"))
        self.assertTrue(row[WORST + "_lo"] < 5 * row[RATE] < row[WORST + "_hi"], row)
        screen = self.flatline("run", "s.json", "--at-most", "1/month", "--summary").out
        self.assertRegex(flowing(screen), "not measured one by one, so the worst rate is unknown")

    @slow
    def test_without_alarms_a_longer_run_or_an_estimate_never_gives_a_looser_bound(self):
        """An estimate gives no bound below a tenth of its depth."""
        for protocol in PROTOCOLS:
            with self.subTest(protocol=protocol):
                scenario = calm(protocol, link={"delay": "1ms..3ms", "loss": 1e-5})
                long = "3h" if protocol == "totem" else "2d"
                short, longer, counted = (
                    self.judged({**scenario, "duration": duration}, *options)
                    for duration, options in (("10m", []), (long, []), (long, ["--down-to", "none"])))
                self.assertEqual(counted["mistakes"], 0)
                self.assertLessEqual(longer[RATE + "_hi"], short[RATE + "_hi"] * 1.001)
                self.assertLessEqual(longer[RATE + "_hi"], counted[RATE + "_hi"])

    @slow
    def test_a_longer_run_never_lowers_the_lower_end_of_an_estimate(self):
        """The run meets a few of the pauses, and often fewer than are due. The estimate knows their rate."""
        scenario = calm("vrrp", nodes={"a": 1, "b": 1}, link={"delay": "1ms", "loss": 0.002}, faults=[
            {"stall": {"nodes": ["a", "b"], "mean_time_between": "20d", "length": "20s"}}])
        for seed in range(1, 6):
            with self.subTest(seed=seed):
                short, long = (self.judged({**scenario, "seed": seed, "duration": time}) for time in ("10m", "50d"))
                self.assertGreaterEqual(long[RATE + "_lo"], short[RATE + "_lo"])
                self.assertTrue(long[RATE + "_lo"] < long[RATE] < long[RATE + "_hi"], long)

    @slow
    def test_the_rate_of_faults_at_set_times_does_not_depend_on_the_duration(self):
        """The daily pause is harmless. The monthly cut, or the slow restart, trips a node once."""
        pause = {"stall": {"nodes": "b", "at": "1m", "every": "1d", "length": "100ms"}}
        cut = {"partition": {"a": "a/0", "b": "others", "at": "10m", "every": "30d", "length": "3m"}}
        restart = of("a/0", {"crash": {**DEPLOY["crash"], "every": "30d"}})
        for protocol, monthly in (*((one, cut) for one in PROTOCOLS), ("push", restart), ("swim", restart)):
            with self.subTest(protocol=protocol, monthly=monthly):
                alone, short, long = (self.judged(calm(protocol, faults=own, duration=duration)) for own, duration in (
                    ([monthly], "20m"), ([pause, monthly], "20m"), ([pause, monthly], "3h")))
                self.assert_agree(short, alone)
                self.assert_agree(long, alone)
                self.assertLess(short[RATE] or 0, 1.5)

    def test_a_count_of_faults_at_set_times_gets_whole_periods(self):
        """Synchronised heartbeats leave only a count."""
        scenario = calm("push", nodes={"a": 4, "b": 1, "monitor": 1}, faults=[
            {"stall": {"nodes": ["a", "b"], "at": "10m", "every": "30d", "length": "20s"}}])
        scenario["watch"]["push"]["phase"] = "synchronised"
        screen = self.flatline("run", self.write("s.json", scenario), "--at-most", "20/month", "--summary").out
        self.assertIn("--set duration=30d", flowing(screen))
        del scenario["duration"]
        self.assertAlmostEqual(self.judged(scenario)[RATE], 1, places=3)


class WhatTheScenarioSays(Relations):
    @slow
    def test_a_gray_failure_is_named_whatever_the_duration(self):
        def says(command, scenario, *options):
            done = self.flatline(command, self.write("s.json", scenario), "--within", "2m", *options)
            self.assertIn(done.code, (0, 10, 12), done)
            return "gray failure" in flowing(done.out)

        for protocol in PROTOCOLS:
            for between in ("365d", "1m"):
                with self.subTest(protocol=protocol, between=between):
                    scenario = calm(protocol, down_to="none", duration="5m", faults=[
                        {"gray_failure": {"nodes": "a", "mean_time_between": between, "length": "30s"}}])
                    self.assertTrue(says("run", scenario, "--summary", "--no-margins"))
                    if between == "365d" and protocol in ("push", "swim"):
                        self.assertTrue(says("check", scenario))
                        self.assertTrue(says("tune", scenario))
                    if protocol in ("push", "pull"):
                        scenario["watch"][protocol]["reports_health" if protocol == "push" else "deep"] = True
                        self.assertFalse(says("run", scenario, "--summary", "--no-margins"))

    @slow
    def test_a_lost_majority_misses_in_every_command_whatever_the_duration(self):
        """Most crashes have a failover, so the median time alone would meet the limit."""
        for between, duration in (("5m", "1h"), ("30d", "20s")):
            self.write("s.json", calm("quorum", duration=duration, places={"site": ["b", "monitor/0", "monitor/1"]},
                                      faults=[{"crash": {key: value, "mean_time_between": between, "down": "1m"}}
                                              for key, value in (("places", "site"), ("nodes", "a"))]))
            for command in (["run", "--summary"], ["check"], ["tune"], ["tune", "--search", "interval"]):
                with self.subTest(duration=duration, command=command):
                    done = self.flatline(command[0], "s.json", *command[1:], "--within", "p50:10m")
                    self.assertEqual(done.code, 10, done)
                    self.assertIn("majority is lost", done.out)
                    self.assertNotRegex(flowing(done.out), "not proved|may be enough")

    @slow
    def test_the_search_of_tune_has_the_verdict_of_run(self):
        """Each setting is far inside the limit. The tally of a team has more rows than its table."""
        for protocol in TEAMS[1:]:
            with self.subTest(protocol=protocol):
                scenario = calm(protocol, duration="5m", down_to="none", faults=[{"crash": {"node": "b", "at": "10s"}}])
                limit = "p50:10m" if protocol == "controller" else "p50:40s"  # The search tries waits up to it.
                rows, _ = self.simulate(scenario, "--within", limit)
                done = self.succeed("tune", "s.json", "--within", limit, "--search", "interval", "--format", "json")
                self.assertEqual({row["targets"] for row in rows.values()} - {None}, {json.loads(done.out)["verdict"]})


if __name__ == "__main__":
    main()
