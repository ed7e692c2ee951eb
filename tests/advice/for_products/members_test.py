#!/usr/bin/env python3
"""Products whose members judge by themselves: tune names the fastest setting, and people find the words for theirs."""

import json

from program import ProgramTest, flowing, main
from tiers import slow

HOURLY = ["--set", "pause_every=1h", "--set", "pause_length=500ms"]


class Members(ProgramTest):
    def noticed(self, *settings):
        options = [word for setting in settings for word in ("--set", setting)]
        told = json.loads(self.succeed("explain", "system", "etcd", *options, "--format", "json").out)
        return told["detection_time_s"]["p50"]

    @slow
    def test_the_fastest_setting_that_keeps_the_rate_is_named(self):
        answer = json.loads(self.succeed("tune", "etcd", *HOURLY, "--at-most", "20/month", "--format", "json").out)
        self.assertEqual(answer["verdict"], "met")
        # Pauses of half a second in the median, sigma 1.2, once an hour: a leader is replaced 20 times a month at
        # 3.5 s, 13 times at 5 s; to prove it, less than 20 have to be sure.
        self.assertTrue(3500 <= int(answer["setting"]["election-timeout"]) <= 5500, answer["setting"])

    @slow
    def test_each_offer_is_quieter_than_the_one_before(self):
        rows = json.loads(self.succeed("tune", "etcd", "--format", "json", "-q").out)
        rates = [row["false_alarms_per_node_month"] for row in rows]
        self.assertGreaterEqual(len(rates), 3)
        self.assertEqual(rates, sorted(set(rates), reverse=True))

    def test_a_setting_that_is_proved_is_named_before_one_that_is_not(self):
        done = self.succeed("tune", "haproxy", "--within", "10s", "--at-most", "1/month", "--format", "json", "-q")
        self.assertEqual(json.loads(done.out)["verdict"], "met")

    @slow
    def test_a_timeout_with_which_nobody_is_elected_is_not_chosen(self):
        done = self.succeed("tune", "etcd", "--set", "nodes=5", "--set", "disk_write=1500ms", "--axis",
                            "election-timeout=1000,3000", "-q")
        self.assertTrue(done.out.startswith("Of these values, election-timeout 3000 "), done)
        self.assertIn("election-timeout 1000 (1 s), is broken: it cannot keep a single leader", flowing(done.out))

    @slow
    def test_the_values_that_were_asked_about_are_answered_first(self):
        done = self.succeed("tune", "redis-sentinel", "--set", "machines=rough", "--axis",
                            "down-after-milliseconds=5000,10000", "--html", "p", "-q")
        self.assertTrue(flowing(done.out).startswith("Of these values, down-after-milliseconds 10000 (10 s) makes "
                                                     "the fewest false alarms."), done)
        self.assertIn("The rates are assumed, not measured. If you see more, ", flowing(done.out))

    @slow
    def test_a_crash_outlasts_a_long_timeout(self):
        # Between one and two timeouts, and some for a vote that is split: 16 to 32 s.
        told = json.loads(self.succeed("explain", "system", "etcd", "--set", "election-timeout=16000", "--format",
                                       "json").out)
        self.assertTrue(16 < told["detection_time_s"]["mean"] < 32)
        # No crash waits for another member that is down.
        self.assertLess(told["chain"][0]["over_p99_s"], 32)

    @slow
    def test_an_answer_has_the_same_figures_when_it_is_stored(self):
        asked = ["tune", "keepalived", "--at-most", "1/month", "--format", "json", "-q"]
        self.assertEqual(self.succeed(*asked, "--out", "kept").out, self.succeed(*asked).out)
        # The scenario beside the answer is the one that was asked about.
        scenario = json.loads((self.folder / "kept" / "scenario.json").read_text())
        stalls = [fault["stall"] for fault in scenario["faults"] if "stall" in fault]
        self.assertEqual([stall["mean_time_between"] for stall in stalls], ["1d", "60d"])
        for chart in ("trade_off.svg", "causes.svg"):
            self.assertTrue((self.folder / "kept" / chart).exists(), chart)

    @slow
    def test_a_round_trip_is_twice_the_delay(self):
        usual, far, same = self.noticed(), self.noticed("round_trip=80ms"), self.noticed("delay=40ms")
        self.assertEqual(far, same)
        # A candidate asks whether it may stand, then for votes, and tells the others: two round trips and a half.
        # Split votes add to the mean, so this is the median.
        self.assertAlmostEqual(far - usual, 2.5 * 0.08, delta=0.1)
        self.refuse(2, ["run", "etcd", "--set", "round_trip=80"], "--set round_trip=80", "unit")

    def test_a_wrong_name_lists_those_that_there_are(self):
        self.refuse(2, ["run", "etcd", "--set", "latency=80ms"], "expected one of nodes, heartbeat-interval, "
                    "election-timeout, ", " round_trip, ", " delay, ")
        self.refuse(2, ["explain", "system", "etcd", "--set", "electiontimeout=1000"],
                    "expected one of election-timeout, nodes, ", 'did you mean "election-timeout"?')

    @slow
    def test_the_cure_is_told_beside_the_setting(self):
        self.assertIn("Give the agents enough CPU", flowing(self.succeed("explain", "system", "consul").out)[:900])
        told = flowing(self.succeed("tune", "consul", "--axis", "suspicion_mult=4", "--why").out)
        self.assertRegex(told, "If you see more, .*Give the agents enough CPU")

    def test_rows_say_what_they_mean(self):
        done = self.succeed("run", "etcd", "--set", "duration=1d")
        self.assertIn("replaced: another node has taken its place", done.out)
        self.assertNotIn("majority", done.out)
        self.assertIn("False alarms come from faults and loss", done.out)

    def test_products_and_protocols_are_told_apart(self):
        for name, protocol in (("etcd", "raft"), ("consul", "memberlist")):
            self.refuse(2, ["explain", "protocol", name], f"explain protocol {protocol}", f"explain system {name}")
        wrong = {"name": "s", "nodes": {"member": 5}, "duration": "1h", "link": {"delay": "1ms"},
                 "watch": {"rafft": {"members": "member"}}}
        done = self.flatline("validate", self.write("s.json", wrong))
        self.assertEqual((done.code, done.err.count("\n")), (3, 1), done)
        self.assertIn('did you mean "raft"?', done.err)

    def test_causes_are_those_of_members_held_dead(self):
        scenario = {"name": "s", "nodes": {"member": 5}, "duration": "1d", "link": {"delay": "1ms"},
                    "watch": {"swim": {"members": "member"}},
                    "faults": [{"stall": {"nodes": "member", "mean_time_between": "1h", "length": "6s"}}]}
        done = self.succeed("explain", "causes", self.write("s.json", scenario))
        self.assertRegex(" ".join(done.out.split()),
                         r"^Without faults/0 stall member, [\d.]+ % of the false alarms of 'swim, first'")


if __name__ == "__main__":
    main()
