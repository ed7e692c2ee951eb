#!/usr/bin/env python3
"""A fitted scenario keeps the outages of its recording, and its sweep chooses no wait that has failed on them."""

import json
import random

from program import ProgramTest, flowing, main
from tiers import slow


def ping_log(seed, loss, outages=(), count=3600):
    """`outages` has the first number and the length of each."""
    dice = random.Random(seed)
    lines = ["PING 192.0.2.7 (192.0.2.7) 56(84) bytes of data.\n"]
    for number in range(1, count + 1):
        trip = 0.018 + dice.lognormvariate(-6, 0.6)
        if dice.random() >= loss and not any(first <= number < first + length for first, length in outages):
            lines.append(f"[{1_790_000_000 + number + trip:.6f}] 64 bytes from 192.0.2.7: icmp_seq={number} ttl=57 "
                         f"time={trip * 1000:.1f} ms\n")
    return "".join(lines)


class Outages(ProgramTest):
    def fit(self, log, out="f"):
        said = self.succeed("fit", self.write("ping.log", log), "--out", out).out
        return said, json.loads((self.folder / out / "fit.json").read_text())

    def chosen_timeout(self, *targets):
        self.flatline("sweep", "f/scenario.json", "--axis", "interval=1s", "--summary", "--out", "r", *targets)
        return json.loads((self.folder / "r/conclusion.json").read_text())["choice"]["set"][-1]

    def test_an_outage_becomes_a_fault_and_the_sweep_outlasts_it(self):
        said, numbers = self.fit(ping_log(1, 0.01, [(2000, 3)]))
        self.assertEqual((numbers["outages"]["seen"], numbers["outages"]["length_s"]["max"]), (1, 3))
        self.assertTrue(numbers["against_replay"]["agrees"], said)
        self.assertIn("The link had 1 outage of up to 3 s", flowing(said))
        self.assertEqual(said.count("  flatline "), 1, said)
        self.assertEqual(self.chosen_timeout(), "timeout=4.5s")
        self.assertEqual(self.chosen_timeout("--within", "9.5s", "--at-most", "1/day"), "timeout=9s")

    def test_a_choice_that_fails_on_a_long_outage_says_so(self):
        self.fit(ping_log(3, 0.005, [(1000, 70)]))
        self.assertEqual(self.chosen_timeout(), "timeout=1m20s")
        self.assertEqual(self.chosen_timeout("--within", "21s"), "timeout=20s")
        for targets in ["--within", "21s"], ["--at-most", "1000/day"]:
            said = flowing(self.succeed("report", "r", "--summary", *targets).out)
            self.assertIn("It fails on the record's longest silence of 71 s.", said)

    @slow
    def test_long_outages_are_no_bursts_whose_lengths_go_on_for_ever(self):
        for number, count in enumerate((1, 3, 20)):
            outages = [(100 + 170 * n, 8) for n in range(count)]
            numbers = self.fit(ping_log(4, 0.002, outages), f"f{number}")[1]
            self.assertEqual(numbers["outages"]["seen"], count)
            self.assertNotIn("gilbert_elliott", (self.folder / f"f{number}/scenario.json").read_text())

    @slow
    def test_tune_and_the_sweep_name_the_same_wait_and_approve_of_none(self):
        self.fit(ping_log(7, 0.003, [(400, 3), (900, 6), (1800, 47), (3000, 14)]))
        for within, wait in ("30s", ""), ("60s", "timeout 59 s"):
            limits = "--within", within, "--at-most", "1/month"
            for command in ("tune", "ping.log"), ("sweep", "f/scenario.json", "--summary"):
                self.assertRegex(flowing(self.flatline(*command, *limits, "--out", command[0] + within).out),
                                 rf"(^|Without that option: )No setting .*?The nearest is {wait}")

    def test_outages_on_a_clean_link_leave_no_loss(self):
        said, numbers = self.fit(ping_log(2, 0, [(500, 2), (2500, 6)]))
        self.assertEqual((numbers["outages"]["seen"], numbers["loss"]["lost"]), (2, 8))
        self.assertIn('"loss": 0\n', (self.folder / "f/scenario.json").read_text())
        self.assertTrue(numbers["against_replay"]["agrees"], said)

    @slow
    def test_independent_loss_rarely_gets_an_outage(self):
        # The rule allows one of 20. Three or more of 12 then have a chance of 2 %.
        invented = ["outages" in self.fit(ping_log(seed, 0.01 * (1 + seed % 4), count=600), f"f{seed}")[1]
                    for seed in range(12)]
        self.assertLessEqual(sum(invented), 2, invented)


if __name__ == "__main__":
    main()
