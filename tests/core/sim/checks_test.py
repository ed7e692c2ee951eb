#!/usr/bin/env python3
"""Checks that each open a connection, against what follows from their rules (docs/reference/MODEL.md)."""

import json

from program import ProgramTest, digest, main, small
from tiers import slow

LINK = {"delay": "10ms", "transport": "tcp"}


def checks(link=None, faults=(), duration="1h", workers=1, **keys):
    pull = {"from": "monitor", "to": "worker", "interval": "10s", "timeout": "4s", "fall": 3, "rise": 1,
            "phase": "synchronised", "connection": "each_check", **keys}
    scenario = small(nodes={"worker": workers, "monitor": 1}, link=link or LINK, watch={"pull": pull},
                     faults=list(faults), duration=duration)
    del scenario["detectors"]
    return scenario


def lossy(loss, **keys):
    return checks({**LINK, "loss": loss}, **keys)


def stall(nodes, at, length):
    return {"stall": {"nodes": nodes, "at": at, "length": length}}


class OwnConnections(ProgramTest):
    def rows(self, scenario, *options):
        self.write("s.json", scenario)
        self.runs = getattr(self, "runs", 0) + 1
        self.out = self.folder / f"out-{self.runs}"
        return json.loads(self.succeed("sweep", "s.json", "--format", "json", "-q", "--out", self.out.name,
                                       *options).out)

    def mistakes(self, scenario):
        return self.rows(scenario)[0]["mistakes"]

    def test_a_crash_is_noticed_after_the_failed_checks(self):
        for keys, longest in (({}, 34), ({"next": "after_reply"}, 42), ({"timeout": "15s"}, 55),
                              ({"next": "after_reply", "interval_after_failure": "1s"}, 24),
                              ({"retries": 1}, 38), ({"connect_timeout": "1s"}, 34)):
            # Tolerance: the 40 ms that a check takes.
            self.assertAlmostEqual(self.rows(checks(**keys))[0]["detection_time_max_s"], longest, delta=0.04)
            crash = {"crash": {"nodes": "worker", "at": "0.1s"}}
            self.write("s.json", {**checks(faults=[crash], **keys), "warm_up": "0s"})
            events = self.succeed("timeline", "s.json", "--format", "json").out
            verdict, = (one for one in json.loads(events)["events"] if one["event"] == "suspect")
            self.assertAlmostEqual(verdict["time_s"], longest, delta=0.05, msg=keys)

    def test_a_wait_of_one_second_allows_no_retry(self):
        # A check fails if one of its two packets is lost. Tolerance: 3 %, which is 5 standard deviations.
        failure = 1 - 0.9**2
        row, = self.rows(lossy(0.1, timeout="1s", fall=1, exchange="connect", duration="20d"))
        self.assertAlmostEqual(row["mistakes"] / (20 * 8640 * failure * (1 - failure)), 1, delta=0.03)

    def test_each_failure_counts_once_however_long_it_takes(self):
        # Checks fail after 1 s, although a dead node is given 20 s. Tolerance: 8 %, 4 standard deviations.
        failure = 1 - 0.8**2
        keys = {"timeout": "20s", "connect_timeout": "1s", "exchange": "connect", "next": "after_reply"}
        row, = self.rows(lossy(0.2, duration="12d", **keys))
        count = 12 * 86400 / (10 + failure)
        self.assertAlmostEqual(row["mistakes"] / (count * (1 - failure) * failure**3), 1, delta=0.08)
        self.assertAlmostEqual(row["detection_time_max_s"], 90, delta=0.05)

    def test_a_pause_fails_the_checks_that_it_outlasts(self):
        # The third check begins at 120 s.
        for length, keys, alarms in (("28s", {}, 0), ("30s", {}, 1), ("25.5s", {"connect_timeout": "1s"}, 0),
                                     ("27s", {"connect_timeout": "1s"}, 1)):
            self.assertEqual(self.mistakes({**checks(faults=[stall("worker", "95s", length)], **keys),
                                            "warm_up": "10s"}), alarms, (length, keys))

    def test_a_paused_monitor_blames_nobody(self):
        """Unless a check is under way, and its timer fires before the answer is read."""
        for at, keys, alarms in (("95s", {}, 0), ("100.015s", {"on_monitor_wake": "drain"}, 0), ("100.015s", {}, 1)):
            self.assertEqual(self.mistakes(checks(faults=[stall("monitor", at, "5m")], fall=1, **keys)), alarms)

    def test_jitter_fails_no_check(self):
        self.assertEqual(self.mistakes(checks(timeout="100ms", fall=1, jitter=0.4)), 0)

    def test_both_engines_write_the_same_tables(self):
        faults = [{"stall": {"nodes": nodes, "mean_time_between": "5m", "length": "20s"}}
                  for nodes in ("worker", "monitor")]
        faults += [{"crash": {"nodes": nodes, "mean_time_between": "20m", "down": "1m"}}
                   for nodes in ("worker", "monitor")]
        for keys in ({}, {"next": "after_reply", "connect_timeout": "1s", "answer_timeout": "5s", "jitter": 0.2}):
            digests = []
            for engine in ("stream", "event"):
                row, = self.rows(lossy(0.2, faults=faults, duration="1d", workers=3, **keys), "--engine", engine)
                digests.append(digest(self.out))
            self.assertGreater(row["mistakes"], 10)
            self.assertEqual(*digests)

    @slow
    def test_the_estimate_agrees_with_a_count(self):
        # Tolerance: the intervals overlap.
        for loss, keys in ((0.03, {"timeout": "1s", "exchange": "connect"}), (0.1, {"timeout": "2s"}),
                           (0.15, {"timeout": "3s", "next": "after_reply", "fall": 2})):
            counted, = self.rows(lossy(loss, duration="400d", workers=4, **keys))
            estimated, = self.rows(lossy(loss, **keys), "--down-to", "1/year")
            low, high = (f"false_alarms_per_node_month_{end}" for end in ("lo", "hi"))
            self.assertTrue(counted[low] < estimated[high] and estimated[low] < counted[high], keys)
            self.assertLess(estimated[high], 2 * estimated[low])

    def test_a_health_check_counts_by_the_times_of_the_checks(self):
        alone = lossy(0.3, duration="1d", timeout="2s", next="after_reply")
        listed = {**alone, "detectors": [{"health_check": {"product": "haproxy", "rise": 1}}]}
        self.assertEqual(*([(row["mistakes"], row["detection_time_max_s"]) for row in self.rows(one)]
                           for one in (alone, listed)))
        self.write("s.json", {**alone, "detectors": [{"health_check": {"timeout": "3s"}}]})
        self.refuse(3, ["run", "s.json"], "is not that of the checks")

    def test_keys_without_their_connection_are_refused(self):
        self.write("s.json", checks(connection="kept", exchange="connect"))
        self.refuse(3, ["run", "s.json"], "each_check")


if __name__ == "__main__":
    main()
