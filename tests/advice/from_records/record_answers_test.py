#!/usr/bin/env python3
"""An answer from a record shows what decided, whose alarms it counts, and the limit as it was typed."""

import json
import math
import random
import re

from program import ProgramTest, estimated, flowing, main
from tiers import slow

# A ping every 20 ms. A burst of loss begins with the first chance, and goes on with the second.
INTERVAL, BEGINS, GOES_ON = 0.02, 0.004, 0.6


class RecordTest(ProgramTest):
    def told(self, *arguments, code=0):
        done = self.flatline("tune", *arguments, "-q")
        self.assertEqual(done.code, code, done)
        self.assertLessEqual(len(done.out.splitlines()), 23, done.out)
        self.assertLessEqual(max(map(len, done.out.splitlines())), 80, done.out)
        return flowing(done.out)

    def data(self, *arguments):
        return json.loads(self.flatline("tune", *arguments, "-q", "--format", "json").out)


class Workers(RecordTest):
    """A day of three workers that send every 10 s, and pause for up to 89 s."""

    def setUp(self):
        super().setUp()
        draws, lines = random.Random(1), ["worker,timestamp"]
        for worker in "abc":
            at = 0
            while at < 86400:
                lines.append(f"{worker},{1790000000 + at}")
                at += 10 + (draws.randrange(5, 90) if draws.random() < 0.003 else 0)
        self.write("beats.csv", "\n".join(lines) + "\n")

    @slow
    def test_the_estimate_that_decided_is_shown(self):
        asked = ("beats.csv", "--at-most", "1/week per cluster")
        told = self.told(*asked, code=10)
        self.assertRegex(told, r"With timeout 100 s there is none either\. The rest is a margin")
        self.assertIn("estimate, a week", told)
        answer = self.data(*asked)
        estimates = [one["false_alarms_per_node_month"]["estimate"] for one in answer["neighbours"]]
        self.assertEqual(estimates, sorted(estimates, reverse=True))
        self.assertLessEqual(answer["false_alarms_per_node_month"]["estimate"] * 3 * 7 / 30, 1)

    @slow
    def test_the_page_draws_the_estimate_and_writes_minutes_in_one_way(self):
        self.flatline("tune", "beats.csv", "--at-most", "1/week per cluster", "--html", "page.html")
        page = (self.folder / "page.html").read_text()
        self.assertIn("The dashed line is a cautious estimate", page)
        self.assertNotRegex(re.sub("<title>.*?</title>", "", page), r"\d\.\d+\smin\b")

    @slow
    def test_without_a_target_a_row_is_marked(self):
        told = self.told("beats.csv")
        self.assertRegex(told, r"^Of these settings, timeout (\d+) s is the quickest without a false alarm\..* > \1 s")
        self.assertRegex(told, r"The longest silence was \d+ s, and this setting outlasts it\.")
        for words in ("3 nodes", "per node", "--false-alarm-costs"):
            self.assertIn(words, told)
        self.assertEqual(sum(row["chosen"] for row in self.data("beats.csv")), 1)

    @slow
    def test_each_row_has_its_cost(self):
        asked = ("beats.csv", "--false-alarm-costs", "30m", "--crashes", "1/week")
        self.assertIn("time lost", self.told(*asked))
        answer = self.data(*asked)
        lost = answer["time_lost_s_per_node_month"]
        self.assertAlmostEqual(lost, answer["detection_time_s"]["mean"] * 30 / 7
                               + 1800 * answer["false_alarms_per_node_month"]["hi"], delta=1)
        self.assertLessEqual(lost, min(one["time_lost_s_per_node_month"] for one in answer["neighbours"]))


class Bursts(RecordTest):
    def setUp(self):
        super().setUp()
        draws, lines, is_lost = random.Random(1), [], False
        for number in range(1, 20001):
            is_lost = draws.random() < (GOES_ON if is_lost else BEGINS)
            delay = draws.uniform(2, 6)
            if not is_lost:
                lines.append(f"[{1790000000 + number * INTERVAL + delay / 1000:.6f}] 64 bytes from 10.0.0.2: "
                             f"icmp_seq={number} ttl=64 time={delay:.2f} ms\n")
        self.write("ping.txt", "".join(lines))

    @slow
    def test_a_time_limit_alone_is_used_in_full(self):
        self.assertEqual(self.data("ping.txt", "--within", "200ms")["setting"]["timeout"], "190ms")

    @slow
    def test_a_rare_limit_gets_an_assumed_timeout(self):
        told = self.told("ping.txt", "--within", "120ms", "--at-most", "1/1000h", code=10)
        self.assertRegex(told, r"in 1,?000 hours \([\d,]+ to [\d,]+\); your limit is 1\.")
        bursts = 1000 * 3600 / INTERVAL * BEGINS
        truth = INTERVAL * (2 + math.log(bursts) / -math.log(GOES_ON))
        named = float(re.search(r"Assumed, not measured: .* a timeout of about (\d+) ms", told)[1]) / 1000
        self.assertAlmostEqual(named / truth, 1, delta=0.3)  # 50 silences tell their mean to 14 %.

    @slow
    def test_a_shorter_interval_that_spares_nothing_is_not_named(self):
        told = self.told("ping.txt", "--within", "120ms", "--at-most", "1/1000h", "--search", "interval", code=10)
        self.assertIn("Sending more often does not help, because losses come in bursts.", told)

    @slow
    def test_a_timeout_at_the_limit_is_too_slow_by_the_delay(self):
        self.assert_too_slow("ping.txt", "--axis", "timeout=500ms,600ms", limit="600ms", shorter="500ms")

    @slow
    def test_the_same_holds_in_a_scenario(self):
        self.write("small.json", estimated(link={"delay": "20ms", "loss": 0.05}))
        self.assert_too_slow("small.json", "--axis", "timeout=4s,5s", limit="5s", shorter="4s")

    def assert_too_slow(self, *asked, limit, shorter):
        for within in (limit, f"max:{limit}"):
            self.assertEqual(self.data(*asked, "--within", within)["setting"]["timeout"], shorter)


if __name__ == "__main__":
    main()
