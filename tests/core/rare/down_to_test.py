#!/usr/bin/env python3
"""--down-to: estimates hold what formulas and long runs give, are tight, and leave the rest of a run alone."""

import csv
import io
import json
import re
import signal
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

import counted_worlds
import formula_worlds
import program
from program import ProgramTest, digest, flowing, main, small
from tiers import exhaustive, slow

RATE = "false_alarms_per_node_month"
YEARLY = 30 / 365
ESTIMATED = (RATE, "mistake_rate_per_hour", "false_alarms_per_cluster_week", "mistakes_per_heartbeat",
             "mistake_recurrence_mean_s")
STALLS = {"stall": {"nodes": "worker", "mean_time_between": "2h",
                    "length": {"lognormal": {"median": "200ms", "sigma": 1}}}}
GRID = small(faults=[STALLS], sweep={"interval": ["500ms", "1s"], "timeout": ["1.5s", "3.2s", "6.2s"]})


def interval(row):
    return row[RATE + "_lo"] or 0, row[RATE + "_hi"]


WELL_COUNTED = "counted, because the ordinary run has enough false alarms"


class DownTo(ProgramTest):
    def rows(self, scenario, *options, name="s"):
        self.write(name + ".json", scenario)
        return json.loads(self.succeed("sweep", name + ".json", "--format", "json", "-q", *options).out)

    def assert_tight(self, row):
        low, high = interval(row)
        self.assertTrue(high <= 2 * low or high < YEARLY, row)
        self.assertIn(row["estimated"], ("down to 1/year", "down to 1/year; " + WELL_COUNTED))

    def check_intervals_hold_the_formulas(self, is_full):
        """They are 95 % intervals. Nine in ten must hold, and no estimate may be off by half."""
        def check(job):
            (name, (keys, monthly), timeouts), seed = job
            scenario = small(name=name, seed=seed, duration="1m", link={},
                             sweep={"timeout": [formula_worlds.time(one) for one in timeouts]}) | keys
            rows = self.rows(scenario, "--down-to", "1/year", "-j1", name=f"{name} {seed}")
            return [(row, monthly(timeout)) for row, timeout in zip(rows, timeouts)]
        jobs = [(world, seed) for world in formula_worlds.WORLDS for seed in range(1, 11 if is_full else 2)]
        with ThreadPoolExecutor(2) as pool:
            found = [one for some in pool.map(check, jobs) for one in some]
        for row, truth in found:
            self.assert_tight(row)
            if truth >= YEARLY:
                self.assertTrue(truth / 1.5 < row[RATE] < truth * 1.5, (truth, row))
        hold = sum(interval(row)[0] <= truth <= interval(row)[1] for row, truth in found)
        print(f"{hold} of {len(found)} intervals hold the truth")
        self.assertGreaterEqual(hold, 0.9 * len(found))

    @slow
    def test_intervals_hold_the_formulas(self):
        self.check_intervals_hold_the_formulas(is_full=False)

    @exhaustive
    def test_intervals_of_ten_seeds_hold_the_formulas(self):
        self.check_intervals_hold_the_formulas(is_full=True)

    def check_estimates_agree_with_long_runs(self, is_full):
        """Two 95 % intervals of one rate hardly ever lie apart: 3 in 100 may, and then by less than a fifth."""
        def check(name):
            estimated = counted_worlds.scenario_of(name, duration="10m", down_to="1/year")
            counted = counted_worlds.scenario_of(name, duration="1d", replications=100 if is_full else 8)
            return [(name, interval(one), interval(other)) for one, other in
                    zip(self.rows(estimated, "-j1", "--out", name, name=name),
                        self.rows(counted, "-j1", "--out", name + " counted", name=name + " counted"))]
        with ThreadPoolExecutor(2) as pool:
            found = [one for some in pool.map(check, counted_worlds.WORLDS) for one in some]
        gaps = [(max(one[0], other[0]) / min(one[1], other[1]), name) for name, one, other in found]
        apart = [(gap, name) for gap, name in gaps if gap > 1]
        self.assertLessEqual(len(apart), 0.03 * len(found), apart)
        self.assertLess(max(gaps)[0], 1.2, apart)

    @slow
    def test_estimates_agree_with_long_runs(self):
        self.check_estimates_agree_with_long_runs(is_full=False)

    @exhaustive
    def test_estimates_agree_with_very_long_runs(self):
        self.check_estimates_agree_with_long_runs(is_full=True)

    @slow
    def test_a_longer_timeout_never_has_more_false_alarms(self):
        """Long pauses give all timeouts a rate of 1 a month, through several groups. The tolerance is 30 %."""
        pauses = {"stall": {"nodes": "worker", "mean_time_between": "30d", "length": "2m"}}
        for seed in (1, 2, 3):
            scenario = small(seed=seed, link={"delay": "5ms..50ms", "loss": 0.01}, faults=[pauses], down_to="1/year")
            rates = [row[RATE] for row in self.rows(scenario, "--axis", "timeout=log:1500ms:100s:40")]
            self.assertEqual(rates, sorted(rates, reverse=True))
            self.assertTrue(all(0.7 < rate < 1.3 for rate in rates[15:]), rates)

    def test_an_alarm_that_trips_all_timeouts_at_once_counts_once(self):
        """The monitor wakes, suspects all nodes, and trusts them in the same moment. Within 20 % of 3 a month."""
        scenario = small(faults=[{"stall": {"nodes": "monitor", "mean_time_between": "10d", "length": "30s"}}],
                         link={"delay": "1ms..3ms"}, down_to="1/year", sweep={"timeout": ["4s", "5s", "8s", "20s"]})
        scenario["watch"] = {"push": {**scenario["watch"]["push"], "on_monitor_wake": "timers"}}
        for seed in "123":
            rates = [row[RATE] for row in self.rows(scenario, "--seed", seed, "--out", seed)]
            self.assertEqual(rates, sorted(rates, reverse=True))
            self.assertTrue(2.4 < rates[-1] and rates[0] < 3.6, rates)

    def test_timeouts_beyond_a_very_quiet_one_share_its_bound(self):
        """Episodes for eight hours would pass the limit of work, and leave the row only counted."""
        scenario = small(link={"loss": 0.01}, faults=[], down_to="1/year", sweep={"timeout": ["9s", "8h"]})
        for row in self.rows(scenario):
            self.assertIsNone(row[RATE])
            self.assert_tight(row)

    def test_a_timeout_of_tcp_that_an_episode_has_raised_does_not_reach_the_next(self):
        """A silence of 12 s needs eight failed attempts in a row. Holes add some, so the tolerance is 60 %."""
        scenario = small(link={"delay": "20ms..50ms", "loss": 0.05, "transport": "tcp"}, faults=[], down_to="1/year")
        (row,) = self.rows(scenario, "--axis", "interval=500ms", "--axis", "timeout=12s")
        self.assert_tight(row)
        self.assertAlmostEqual(row[RATE] / ((1 - 0.95 ** 2) ** 8 * 2 * 86400 * 30), 1, delta=0.6)

    def test_all_else_is_that_of_an_ordinary_run(self):
        counted = self.rows(GRID, "--out", "counted")
        estimated = self.rows(GRID, "--out", "estimated", "--down-to", "once a year")
        for before, after in zip(counted, estimated):
            self.assert_tight(after)
            for column, value in before.items():
                if not column.startswith(ESTIMATED) and column != "none_seen":
                    self.assertEqual(after[column], value, column)
            if after[RATE] and WELL_COUNTED not in after["estimated"]:
                self.assertAlmostEqual(sum(after[column] for column in after if column.startswith("share_by")), 1)
                self.assertAlmostEqual(after["mistake_rate_per_hour"] * 720 / after[RATE], 1)
                self.assertAlmostEqual(after["false_alarms_per_cluster_week"] / after[RATE], 2 * 7 / 30)
                self.assertAlmostEqual(after["mistake_recurrence_mean_s"] * after[RATE] / (30 * 86400), 1)
        for name in ("detection.csv", "mistakes.csv", "timeline.csv"):
            self.assertEqual(*((self.folder / folder / name).read_bytes() for folder in ("counted", "estimated")))
        self.assertGreater(estimated[0]["share_by_loss"], 0.5)
        self.assertGreater(estimated[2]["share_by_sender_stall"], 0.8)
        self.rows({**GRID, "down_to": "1/year"}, "--out", "off", "--down-to", "none")
        self.assertEqual(digest(self.folder / "off"), digest(self.folder / "counted"))

    def test_a_one_off_fault_has_no_rate_and_restarts_have_one(self):
        once = {"partition": {"a": "worker", "b": "monitor", "at": "20m", "length": "4s"}}
        restarts = {"crash": {"nodes": "worker", "mean_time_between": "1m", "down": "1.5s"}}
        scenario = small(link={"delay": "500ms"}, down_to="1/year", sweep={"timeout": ["2.2s", "10s"]})
        plain = self.rows({**scenario, "faults": [STALLS]}, "--out", "plain")
        struck = self.rows({**scenario, "faults": [STALLS, once, restarts]}, "--out", "struck")
        self.assertTrue(struck[1][RATE + "_lo"] < plain[1][RATE + "_hi"] < 4 * struck[1][RATE + "_hi"])
        self.assertGreater(struck[0][RATE], 1000 * plain[0][RATE])
        self.assertEqual([row["tripped_by"] or "" for row in struck], ["partition at 20m", ""])
        self.assertEqual([row["mistakes_by_partition"] > 0 for row in struck], [True, False])

    def test_one_off_faults_that_meet_are_named_together(self):
        faults = [{"stall": {"nodes": "worker", "at": "10m", "length": "4s"}},
                  {"partition": {"a": "worker", "b": "monitor", "at": "603900ms", "length": "4s"}}]
        rows = self.rows(small(link={}, faults=faults, down_to="1/year", sweep={"timeout": ["2.5s", "6.5s", "12s"]}))
        self.assertEqual([row["tripped_by"] or "" for row in rows],
                         ["stall at 10m; partition at 10m3.9s", "stall at 10m with partition at 10m3.9s", ""])

    def test_a_fault_that_repeats_until_the_end_has_a_rate(self):
        hourly = {"stall": {"nodes": "worker", "at": "1m", "length": "5s", "every": "1h", "times": 3}}
        for duration, monthly in (("3h", 720), ("4h", 0)):
            row, = self.rows(small(link={}, faults=[hourly], duration=duration, down_to="1/year"), "--out", duration)
            self.assertTrue(interval(row)[0] <= monthly <= interval(row)[1], row)
            self.assertEqual(row["tripped_by"] or "", "" if monthly else "stall at 1m (3 times)")

    @slow
    def test_the_edge_of_the_jitter_is_counted(self):
        """A gap is the difference of two uniform draws, so (0.2 - x)^2 / 0.08 of them are longer than 1 + x."""
        scenario = small(link={}, duration="1m", down_to="1/year", sweep={"timeout": ["1.1995s", "1.25s"]})
        scenario["watch"]["push"]["jitter"] = {"ratio": 0.1}
        edge, beyond = self.rows(scenario)
        self.assertTrue(interval(edge)[0] <= 30 * 86400 * 0.0005 ** 2 / 0.08 <= interval(edge)[1], edge)
        self.assert_tight(edge)
        self.assertLess(interval(beyond)[1], YEARLY)

    def test_a_node_that_is_never_heard_has_no_rate(self):
        deaf = small(link={"loss": 0.1}, links=[{"from": "worker/0", "to": "monitor", "loss": 1}], down_to="1/year")
        row, = self.rows(deaf, "--out", "one")
        # The heartbeat after a single loss comes exactly on its deadline, and so is late.
        self.assertAlmostEqual(row[RATE] / (30 * 86400 * 0.9 * 0.1), 1, delta=0.15)
        row, = self.rows(small(link={"loss": 1}, down_to="1/year"), "--out", "all")
        self.assertEqual((row[RATE], row[RATE + "_hi"], row["estimated"]), (None, None, "short of 1/year"))
        said = flowing(self.succeed("run", "s.json", "--out", "said").err)
        self.assertIn("In 1 row no heartbeat ever arrives", said)
        self.assertNotIn("limit of work", said)

    def test_an_interrupted_estimate_goes_on(self):
        # The estimate of phi takes long enough for the signal to come, also on a fast machine.
        self.write("s.json", counted_worlds.scenario_of("all watch all", duration="1m", down_to="1/year",
                                                        detectors=[{"phi_normal": {"threshold": 8}}]))
        with subprocess.Popen([program.FLATLINE, "sweep", "s.json", "--out", "cut", "-q", "-j1"], cwd=self.folder,
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as running:
            while not (self.folder / "cut" / "scenario.json").exists() and running.poll() is None:
                time.sleep(0.005)
            time.sleep(0.05)
            running.send_signal(signal.SIGINT)
        self.assertEqual(running.returncode, 130)
        for folder in ("cut", "whole"):
            self.succeed("sweep", "s.json", "--out", folder)
        self.assertEqual(digest(self.folder / "cut"), digest(self.folder / "whole"))

    @slow
    def test_a_run_of_years_is_shortened_and_says_so(self):
        self.write("s.json", small(nodes={"worker": 100, "monitor": 1}, duration="400d",
                                   detectors=[{"fixed_timeout": {"timeout": "4.5s"}}]))
        done = self.succeed("run", "s.json", "--down-to", "1/year", "--out", "short", "--format", "csv")
        self.assertIn("The run lasts 3d, not 400d", flowing(done.err))
        self.assertEqual(next(csv.DictReader(io.StringIO(done.out)))["heartbeats"], str(100 * 3 * 86400))
        whole = self.succeed("sweep", "s.json", "--down-to", "1/year", "--set", "detection_times=sample", "--dry-run")
        self.assertIn("3,456,000,300 heartbeats", whole.out)

    @slow
    def test_a_shortened_run_keeps_every_repetition_of_a_fault(self):
        def lasts(sweep=None, **when):
            stall = {"stall": {"nodes": "worker/0", "length": "9s", "at": "1h", **when}}
            self.write("s.json", small(nodes={"worker": 100, "monitor": 1}, link={}, faults=[stall], duration="400d",
                                       down_to="1/year", **({"sweep": sweep} if sweep else {})))
            return re.search(r"The run lasts (\w+),", flowing(self.succeed("sweep", "s.json", "--dry-run").err))[1]
        self.assertEqual(lasts(every="1d", times=1000), "3d")  # It repeats until the end in either run.
        self.assertEqual(lasts({"/faults/0/stall/at": ["1h", "20d"]}), "23d")
        self.assertEqual(lasts(every="1d", times=5), "6d")
        row, = json.loads(self.succeed("run", "s.json", "--format", "json", "-q").out)
        self.assertEqual((row["tripped_by"], row["mistakes"], row[RATE]), ("stall at 1h (5 times)", 5, None))

    @slow
    def test_what_cannot_be_estimated_is_counted_with_its_reason(self):
        for reason, changes in {
            "more than 2000 members": {"nodes": {"node": 2001}, "watch": {"swim": {"members": "node"}},
                                       "detectors": None, "duration": "10s"},
            "queue": {"link": {"queue": {"bytes_per_second": 100000, "load": 0.5}}},
            "correlated": {"link": {"delay": {"exponential": {"mean": "20ms"}}, "correlation_time": "1m"}},
            "too irregular": {"faults": [{"stall": {"nodes": "worker", "at": "1m", "length": "1s", "every": every}}
                                         for every in ("10m", "601s")]},
            "rare values": {"faults": [{"route_change": {"from": "worker", "to": "monitor", "mean_time_between": "1h",
                                                         "length": "1m", "extra": {"exponential": {"mean": "1s"}}}}]},
            "made from a record": {"evidence": {"record": "30m"}},
            "clocks drift apart": {"clocks": [{"nodes": "worker", "drift_ppm": 50}],
                                   "detectors": [{"nfd_s": {"shift": "1s"}}]},
        }.items():
            self.write("s.json", {key: value for key, value in small(**changes).items() if value is not None})
            done = self.succeed("sweep", "s.json", "--down-to", "1/year", "--format", "json")
            self.assertRegex(json.loads(done.out)[0]["estimated"], "counted, because .*" + reason)

    def test_a_wrong_depth_is_refused(self):
        self.write("s.json", small(sweep={"down_to": ["1/day", "1/year"]}))
        self.refuse(3, ["sweep", "s.json"], "down_to")
        self.write("s.json", small())
        for rate, words in (("often", "is no rate"), ("0/year", "too rare"), ("1/year per cluster", "one node")):
            self.refuse(2, ["run", "s.json", "--down-to", rate], "--down-to", words)
        self.write("s.json", small(down_to="1/yaer"))
        self.refuse(3, ["run", "s.json"], "s.json:", "/down_to", "yaer")

    def test_the_late_heartbeats_of_a_route_change_do_not_rescue_the_next_episode(self):
        """Each change makes one false alarm, so one a day makes 30 a month. The estimate has an error of 4 %."""
        change = {"from": "worker", "to": "monitor", "mean_time_between": "1d", "length": "1m", "extra": "30s"}
        self.write("s.json", small(link={"delay": "5ms"}, faults=[{"route_change": change}]))
        (row,) = json.loads(self.succeed("run", "s.json", "--down-to", "1/year", "--format", "json", "-q").out)
        self.assertAlmostEqual(row["false_alarms_per_node_month"] / 30, 1, delta=0.12)


if __name__ == "__main__":
    main()
