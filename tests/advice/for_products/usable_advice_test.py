#!/usr/bin/env python3
"""Advice that can be followed: it counts lost heartbeats, trusts measured lengths, and passes `check`."""

import json

from products import ProductTest, sets
from program import flowing, main
from tiers import slow

ONE = sets("nodes=1")
NODES = {"nodes": {"worker": 3, "monitor": 1}, "link": {"delay": "5ms"}, "duration": "2h"}


class AnswerTest(ProductTest):
    def tuned(self, *arguments):
        done = self.flatline("tune", *arguments, "--format", "json", "-q")
        self.assertIn(done.code, (0, 10, 12), done)
        answer = json.loads(done.out)
        return {**answer, "text": " ".join(answer["sentences"])}


class LostHeartbeats(AnswerTest):
    @slow
    def test_a_heartbeat_on_the_deadline_is_late(self):
        for timeout, lost, words in (("20s", 0, "unless the timeout is above 20 s"), ("31s", 2, "2 lost heartbeats in"),
                                     ("30s", 1, "1 lost heartbeat, and 2 with a slightly longer timeout")):
            with self.subTest(timeout):
                answer = self.tuned("heartbeat", *ONE, "--now", "interval=10s", "--now", "timeout=" + timeout)
                self.assertEqual(answer["now"]["survives_lost_heartbeats"], lost)
                self.write("a.conf", f"interval=10s\ntimeout={timeout}\n")
                checked = self.succeed("check", "a.conf", "--system", "heartbeat", *ONE, "--within", "1m")
                self.assertIn(words, flowing(checked.out))

    @slow
    def test_what_is_open_is_turned_and_what_is_set_is_named(self):
        def asked(interval, check_every):
            return self.tuned("heartbeat", *ONE, interval, "interval=30s", check_every, "check_every=30s",
                              "--now", "timeout=60s", "--within", "70s")
        for ways, turned in ((("--now", "--now"), "check_every"), (("--now", "--set"), "interval")):
            answer = asked(*ways)
            self.assertEqual((answer["verdict"], answer["survives_lost_heartbeats"]), ("met", 1))
            self.assertNotEqual(answer["setting"].get(turned), "30s")
        answer = asked("--set", "--set")
        self.assertEqual((answer["setting"]["check_every"], answer["survives_lost_heartbeats"]), ("30s", 0))
        self.assertRegex(answer["text"], r"take check_every \d s and timeout 63 s.*A single lost heartbeat")

    def test_pings_have_no_such_count(self):
        self.assertNotIn("survives_lost_heartbeats", self.tuned("websocket", *ONE, "--within", "1m"))


class Counts(AnswerTest):
    @slow
    def test_measured_lengths_are_outlasted_however_long_they_are(self):
        for now, seen, least in (("2m", "12/day: 5s to 90s", 200), ("5s", "20/hour: 1s to 60s", 62),
                                 ("5s", "3/day: 10m", 600)):
            with self.subTest(seen):
                answer = self.tuned("heartbeat", *ONE, *sets("interval=1s"), "--now", "timeout=" + now, "--seen", seen,
                                    "--at-most", "1/week")
                self.assertGreaterEqual(answer["survives_s"], least)

    @slow
    def test_a_cycle_with_lengths_names_what_would_outlast_them(self):
        answer = self.tuned("heartbeat", *ONE, "--now", "timeout=50s", "--seen", "60/hour: 1s to 9s",
                            "--at-most", "1/day")
        self.assertEqual((answer["verdict"], answer["setting"]["timeout"]), ("undecided", "50s"))
        self.assertRegex(answer["text"], "slow link.*timeout 60 s would outlast")


class OneVerdict(AnswerTest):
    @slow
    def test_check_passes_what_tune_calls_met(self):
        for within, verdict, code in (("2s", "met", 0), ("900ms", "undecided", 12)):
            with self.subTest(within):
                answer = self.tuned("socket.io", *ONE, "--within", within)
                self.write("server.js", 'require("socket.io");\nnew Server(3000, {\n%s\n});\n' % answer["snippet"])
                checked = self.flatline("check", "server.js", *ONE, "--within", within)
                self.assertEqual((answer["verdict"], checked.code), (verdict, code))


class Elections(AnswerTest):
    @slow
    def test_a_timeout_of_many_heartbeats_survives_a_pause_of_nearly_its_length(self):
        # The first election comes late. The tolerance covers one interval and the random part of the timeout.
        for product, interval, key, seconds in (
                ("mongodb", "heartbeatIntervalMillis=2000", "electionTimeoutMillis", 35),
                ("etcd", "heartbeat-interval=100", "election-timeout", 5)):
            with self.subTest(product):
                answer = self.tuned(product, *sets(interval), "--axis", f"{key}={1000 * seconds}", "--within", "5m")
                self.assertAlmostEqual(answer["survives_s"], seconds, delta=0.1 * seconds)


class Useless(AnswerTest):
    def test_a_setting_that_always_suspects_has_no_detection_time(self):
        self.write("s.json", json.dumps({
            **NODES, "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}},
            "detectors": [{"fixed_timeout": {"timeout": "3s"}}], "sweep": {"timeout": ["3s", "5s"]},
            "faults": [{"partition": {"a": "worker", "b": "monitor", "at": "1s", "length": "3h"}}]}))
        answer = self.tuned("s.json", "--within", "10s")
        self.assertEqual((answer["verdict"], answer["detection_time_s"]), ("missed", {"mean": None, "p99": None}))
        self.assertFalse(answer["targets"][0]["met"])
        self.assertNotRegex(answer["text"], "within 0 s|at most")

    def test_a_wait_below_the_round_trip_is_refused(self):
        pull = {"from": "monitor", "to": "worker", "interval": "5s", "timeout": "1ms"}
        for more in ({}, {"down_to": "1/year"}, {"link": {"delay": "5ms", "transport": "tcp"}}):
            self.write("s.json", json.dumps({**NODES, "watch": {"pull": pull}, "sweep": {"fall": [1, 2]}, **more}))
            self.refuse(3, ["tune", "s.json", "--within", "30s"], "no check is answered within a wait of 1 ms")
        self.write("s.json", json.dumps({**NODES, "watch": {"pull": pull}, "sweep": {"timeout": ["1ms", "11ms"]}}))
        answer = self.tuned("s.json", "--within", "30s")
        self.assertEqual((answer["verdict"], answer["setting"]["timeout"]), ("met", "11ms"))


if __name__ == "__main__":
    main()
