#!/usr/bin/env python3
"""Complaints that a longer timeout does not cure, and advice that the real program can follow."""

import itertools
import json

from products import ProductTest, sets
from program import flowing, main
from tiers import slow

TCP = sets("transport=tcp")
SLOW_PINGS = {"nodes": {"node": 2, "monitor": 1}, "link": {"transport": "tcp", "delay": "30ms"}, "duration": "2d",
              "watch": {"push": {"from": "node", "to": "monitor", "interval": "3m"}},
              "detectors": [{"fixed_timeout": {"timeout": "7m"}}], "sweep": {"timeout": ["7m", "10m"]}}


class AnswerTest(ProductTest):
    def tuned(self, *arguments, code=0):
        done = self.flatline("tune", *arguments, "--format", "json", "-q")
        self.assertEqual(done.code, code, done)
        answer = json.loads(done.out)
        return {**answer, "text": " ".join(answer["sentences"])}


class Counts(AnswerTest):
    def assert_no_promise(self, answer, sign):
        self.assertIn("pauses do not explain", answer["sentences"][0])
        self.assertIn(sign, answer["sentences"][0])
        for cause in ("timer that is not reset", "idle timeout", "busy monitor", "behind data"):
            self.assertIn(cause, answer["sentences"][1])
        self.assertNotIn("would make about", answer["text"])
        others = [one for one in (answer, *answer["neighbours"]) if one["setting"] != answer["now"]["setting"]]
        for one in others:
            self.assertEqual((one["false_alarms_per_node_month"]["value"], one["broken"]), (None, None))

    def test_one_alarm_in_each_wait_is_a_cycle(self):
        answer = self.tuned("websocket", *sets("interval=5s", "nodes=6"), "--now", "wait=45s", "--seen", "72/hour",
                            "--within", "5m")
        self.assert_no_promise(answer, "hardly a heartbeat counts")
        self.assertEqual(answer["setting"], answer["now"]["setting"])
        self.assertAlmostEqual(answer["unexplained"]["every_s"], 50)
        self.assertAlmostEqual(answer["unexplained"]["silence_s"], 50, delta=1)

    def test_a_count_far_beyond_rough_machines_misses_its_limit_and_keeps_the_setting(self):
        answer = self.tuned("heartbeat", *sets("interval=2s"), "--now", "timeout=40s", "--seen", "9/hour",
                            "--at-most", "1/week", code=10)
        self.assert_no_promise(answer, "rough machines")
        self.assertEqual(answer["setting"]["timeout"], "40s")

    def test_a_silence_that_is_asked_for_still_moves_the_setting(self):
        answer = self.tuned("heartbeat", *sets("interval=10s", "nodes=1"), "--now", "timeout=50s", "--seen",
                            "100/hour: 1s to 10s", "--survives", "2m")
        self.assert_no_promise(answer, "leaves no time for a silence of 50 s")
        self.assertGreaterEqual(answer["survives_s"], 120)

    def test_a_scenario_does_not_explain_a_cycle_either(self):
        stalls = {"stall": {"nodes": "node", "mean_time_between": "30d", "length": "1m..20m"}}
        self.write("s.json", json.dumps({**SLOW_PINGS, "faults": [stalls]}))
        answer = self.tuned("s.json", "--now", "timeout=7m", "--seen", "8/hour", "--at-most", "1/week", code=10)
        self.assert_no_promise(answer, "hardly a heartbeat counts")

    def test_a_log_of_a_cycle_promises_nothing(self):
        # Each connection lasts one, two or three waits, so that no age is fixed.
        starts = list(itertools.accumulate((62, 122, 182, 122, 62, 182)[i % 6] for i in range(60)))
        rows = "".join(f"a,{1700000000 + at},{1700000002 + at}\n" for at in starts)
        self.write("drops.csv", "node,down,up\n" + rows)
        told = flowing(self.succeed("tune", "drops.csv", "--system", "websocket", "--now", "wait=20s").out)
        self.assertRegex(told, "^These alarms come about as fast.*timer that is not reset.*at best")

    def test_a_count_that_pauses_explain_gets_a_gain_and_the_other_causes(self):
        answer = self.tuned("heartbeat", *TCP, *sets("interval=2s", "nodes=80"), "--now", "timeout=15s", "--seen",
                            "160/week per cluster", "--within", "1m")
        self.assertNotIn("unexplained", answer)
        self.assertRegex(answer["text"], "not reset.*busy monitor.*behind data")


class Neighbours(AnswerTest):
    def test_a_setting_that_is_kept_still_gets_its_warning(self):
        self.assertIn("MinTime", self.tuned("grpc", "--now", "Time=10s")["text"])

    def test_a_scenario_over_tcp_warns_of_idle_timeouts(self):
        self.write("s.json", json.dumps(SLOW_PINGS))
        warning = "idle for 3 min"
        self.assertIn(warning, flowing(self.succeed("sweep", "s.json", "--summary", "--out", "r").out))
        self.assertIn(warning, flowing(self.succeed("report", "r", "--summary").out))
        self.assertIn(warning, self.tuned("s.json", "--within", "20m")["text"])
        # UDP has a warning of its own, on NATs.
        for change, word in ("transport=udp", "proxies"), ("interval=30s", "idle"):
            self.assertNotIn(word, self.succeed("sweep", "s.json", "--summary", "--set", change).out)

    def test_an_unknown_name_leads_to_heartbeat_even_if_another_is_near(self):
        self.refuse(4, ["tune", "storm"], "storm-after-a-false-alarm", "flatline tune heartbeat")


class Phoenix(AnswerTest):
    FEW = sets("nodes=3")

    @slow
    def test_only_a_longer_interval_outlasts_a_longer_cut(self):
        answer = self.tuned("phoenix", *self.FEW, "--survives", "spanning-tree")
        self.assertEqual([one["text"].splitlines()[-1] for one in answer["snippets"]],
                         ["heartbeatIntervalMs: 60000,", "websocket: [timeout: 120000]"])
        stuck = self.tuned("phoenix", *self.FEW, *sets("interval=30s", "timeout=5m"), "--survives", "spanning-tree",
                           code=10)
        self.assertLessEqual(stuck["targets"][0]["value"], 30)
        # The longer interval would miss the time limit, and gain nothing.
        both = self.tuned("phoenix", *self.FEW, "--survives", "spanning-tree", "--within", "60s", code=10)
        self.assertLessEqual(both["detection_time_s"]["p99"], 60)

    def test_check_reads_the_timeout_of_the_server_and_not_that_of_the_client(self):
        self.write("app.js", 'new Socket("/socket", {heartbeatIntervalMs: 20000, timeout: 5000})\n')
        asked = ["--system", "phoenix", *self.FEW, "--within", "2m"]
        # The server's timeout may stand in any other folder.
        self.assertIn("Cannot tell: timeout", self.flatline("check", "app.js", *asked).out)
        self.write("endpoint.ex", 'defmodule W do\n  socket "/s", W.Socket, websocket: [timeout: 90_000]\nend\n')
        told = flowing(self.succeed("check", "app.js", "endpoint.ex", *asked).out)
        self.assertRegex(told, "timeout 90 s.*survives a pause of 70 s")


class Gaps(AnswerTest):
    @slow
    def test_each_gap_that_outlasts_the_wait_is_a_false_alarm(self):
        gaps = sets("nodes=3", "partition_every=8h", "partition_length=5m..6m")
        for product in ("heartbeat", "mqtt"):
            self.assertIn("partition_every", self.tuned(product, *sets("nodes=3"), "--within", "2m")["text"])
            answer = self.tuned(product, *gaps, "--within", "100s", "--at-most", "1/month", code=10)
            self.assertIn("Gaps in coverage: every 8 h", answer["text"])
            # 89 gaps a month; the estimate is good to a fifth.
            self.assertAlmostEqual(answer["false_alarms_per_node_month"]["value"], 89, delta=18, msg=product)

    def test_gaps_keep_their_place_beside_any_pauses(self):
        for product, pauses in itertools.product(("websocket", "socket.io"), ((), ("pause_every=1d",))):
            faults = self.resolved(product, "partition_length=20s", *pauses)["faults"]
            lengths = [one["partition"]["length"] for one in faults if "partition" in one]
            self.assertEqual([one["lognormal"]["median"] for one in lengths], ["20s"])


if __name__ == "__main__":
    main()
