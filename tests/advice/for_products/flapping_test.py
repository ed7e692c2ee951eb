#!/usr/bin/env python3
"""Healthy nodes are called NotReady now and then: what somebody with Kubernetes 1.30 is told who wants that to end."""

import json

from program import ProgramTest, main
from tiers import slow

GRACE = "node-monitor-grace-period"
NODES = ["tune", "kubernetes", "--set", "nodes=120", "--quiet"]
SEEN = ["--seen", "3/week per cluster", "--now", f"{GRACE}=40s"]
WISH = ["--at-most", "1/month per cluster"]


class Flapping(ProgramTest):
    known = {}  # One search for each question is enough for all tests.

    def answer(self, *arguments, version="1.30"):
        asked = (version, *arguments)
        if asked not in self.known:
            done = self.flatline(*NODES, "--set", f"version={version}", *arguments, "--format", "json")
            self.assertIn(done.code, (0, 10), done)
            self.known[asked] = json.loads(done.out)
        found = self.known[asked]
        return float(found["setting"][GRACE].removesuffix("s")), " ".join(found["sentences"]), found

    @slow
    def test_a_wish_that_does_not_bind_changes_nothing(self):
        grace, told, found = self.answer(*SEEN, *WISH)
        # A count at 40 s proves nothing of another setting.
        self.assertEqual(found["verdict"], "undecided")
        # A hang of 45 s and a renewal every 10 s: the silence lasts for 55 s at most. Rare stops last longer.
        self.assertTrue(55 <= grace <= 70, grace)
        self.assertEqual(self.answer(*SEEN, *WISH, "--within", "100s")[0], grace)
        quick, _, found = self.answer(*SEEN, *WISH, "--within", "65s")
        self.assertTrue(55 <= quick <= grace and found["targets"][0]["met"], found)
        # One false alarm in years is no number to divide by.
        self.assertNotRegex(told, r"00 times as many|[\d,]{4,} years")

    @slow
    def test_the_answer_says_that_it_rests_on_how_long_false_alarms_last(self):
        told = self.answer(*SEEN, *WISH)[1]
        self.assertIn("the estimates assume how long your faults last", told)
        self.assertIn('--seen "3/week per cluster: 5s to 30s"', told)
        grace, _, found = self.answer(*SEEN, *WISH, "--set", "hang=100s", version="1.33")
        self.assertTrue(106 <= grace <= 120, grace)
        # Whatever lies between 40 and 100 s errs nearly as often as 40 s.
        rates = [one["false_alarms_per_node_month"]["value"] for one in found["neighbours"]
                 if one["detection_time_p99_s"] < 100]
        self.assertGreater(min(rates), 0.8 * max(rates))
        grace, told, _ = self.answer("--seen", "3/week per cluster: 50s to 70s", *SEEN[2:], *WISH)
        self.assertTrue(100 <= grace <= 120, grace)
        self.assertIn("rest on the lengths that you gave", told)

    @slow
    def test_who_upgrades_is_told_of_the_new_default(self):
        self.assertIn("50 s, default", self.succeed(*NODES, "--set", "version=1.33", *SEEN).out)
        self.assertNotIn("50 s, default", self.succeed(*NODES, "--set", "version=1.30", *SEEN).out)
        axis = ["--axis", f"{GRACE}=60s", "--format", "csv"]
        done = self.succeed(*NODES, "--set", "version=1.33", *SEEN, *axis)
        self.assertEqual(sorted(row.split(",")[0] for row in done.out.splitlines()[1:]), ["40s", "50s", "60s"])

    def test_what_is_no_setting_is_said_to_be_none(self):
        for option in ("--set", "--axis"):
            self.refuse(2, ["tune", "kubernetes", option, "pod-eviction-timeout=5m"], "removed this flag in 1.27",
                        "--set tolerationSeconds=300")
        self.refuse(2, ["tune", "kubernetes", "--set", "pause=100s"], "--set hang=100s")
        self.write("ping.txt", "64 bytes from a: icmp_seq=1 ttl=64 time=0.1 ms\n")
        self.refuse(2, ["tune", "ping.txt", "--system", "kubernetes", "--set", "hang=9s"], "--set hang=9s")

    def test_evictions_are_explained(self):
        self.refuse(2, ["explain", "eviction"], "flatline explain system kubernetes ")
        told = " ".join(self.succeed("explain", "kubernetes").out.split())
        self.assertIn("They are evicted only after", told)
        self.assertIn("hang ", told)


if __name__ == "__main__":
    main()
