#!/usr/bin/env python3
"""The search where the estimate cannot serve: its answers keep to a formula, and are near the best setting."""

import json
import math

from program import ProgramTest, main, small
from tiers import exhaustive, slow

MEAN_S = 0.6
PAUSES = {"stall": {"nodes": "worker", "mean_time_between": "1h", "length": {"exponential": {"mean": "600ms"}}}}
# The estimate refuses a scenario that was made from a record. This one is too long to limit anything.
WORLD = {"link": {"delay": {"exponential": {"mean": "1ms"}}}, "evidence": {"record": "9000d"}}


def monthly(timeout, interval=1.0):
    """False alarms from 720 pauses a month, which begin at any time between two heartbeats."""
    return 720 * MEAN_S / interval * (math.exp(-(timeout - interval) / MEAN_S) - math.exp(-timeout / MEAN_S))


def seconds(answer, key):
    return float(answer["setting"][key].removesuffix("s"))


class ByOccurrence(ProgramTest):
    def tuned(self, *arguments, **changes):
        self.write("s.json", small(faults=[PAUSES], **WORLD, **changes))
        done = self.flatline("tune", "s.json", "--at-most", "1/month", *arguments, "--format", "json", "-q")
        return json.loads(done.out)

    @slow
    def test_a_free_timeout_keeps_the_limit_and_is_within_five_per_cent_of_the_best(self):
        answer = self.tuned()
        timeout = seconds(answer, "timeout")
        self.assertEqual(answer["verdict"], "met")
        self.assertLessEqual(monthly(timeout), 1)
        self.assertGreater(monthly(timeout / 1.05), 1)

    @slow
    def test_a_monitor_that_looks_now_and_then_needs_no_longer_timeout(self):
        # A look every 0.5 s misses some silences, so the best timeout is up to 0.5 s below the usual 4.52 s.
        answer = self.tuned(detectors=[{"fixed_timeout": {"timeout": "3s"}, "check_every": "500ms"}])
        self.assertEqual(answer["verdict"], "met")
        self.assertTrue(4.02 < seconds(answer, "timeout") < 4.52 * 1.05, answer["setting"])

    @exhaustive
    def test_the_cheapest_interval_is_within_five_per_cent_of_the_longest_possible(self):
        answer = self.tuned("--within", "10s", "--search", "interval", "--prefer", "cheap")
        interval = seconds(answer, "interval")
        self.assertEqual(answer["verdict"], "met")
        self.assertLessEqual(monthly(seconds(answer, "timeout"), interval), 1)
        self.assertGreater(monthly(10, interval * 1.05), 1)

    @slow
    def test_a_missed_limit_shows_both_ends(self):
        answer = self.tuned("--within", "3.5s")
        self.assertEqual((answer["verdict"], seconds(answer, "timeout")), ("missed", 3.5))
        self.assertTrue(any(one["false_alarms_per_node_month"]["hi"] <= 1 for one in answer["neighbours"]))


if __name__ == "__main__":
    main()
