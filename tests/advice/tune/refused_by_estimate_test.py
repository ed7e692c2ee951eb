#!/usr/bin/env python3
"""Scenarios that --down-to refuses: the answers of tune keep to a formula, and are near the best setting."""

import json
import math

from program import ProgramTest, estimated, flowing, main
from tiers import exhaustive, slow

MEAN_S = 0.6
PAUSES = {"stall": {"nodes": "worker", "mean_time_between": "1h", "length": {"exponential": {"mean": "600ms"}}}}
# The estimate refuses a scenario that was made from a record. This one is too long to limit anything.
WORLD = {"link": {"delay": {"exponential": {"mean": "1ms"}}}, "evidence": {"record": "9000d"}, "prefer": "fast"}


def monthly(timeout, interval=1.0):
    """False alarms from 720 pauses a month, which begin at any time between two heartbeats."""
    return 720 * MEAN_S / interval * (math.exp(-(timeout - interval) / MEAN_S) - math.exp(-timeout / MEAN_S))


def seconds(answer, key):
    return float(answer["setting"][key].removesuffix("s"))


class RefusedByEstimate(ProgramTest):
    def tuned(self, *arguments, **changes):
        self.write("s.json", estimated(**{"faults": [PAUSES], **WORLD, **changes}))
        done = self.flatline("tune", "s.json", "--at-most", "1/month", *arguments, "--format", "json", "-q")
        return json.loads(done.out)

    @slow
    def test_a_free_timeout_keeps_the_limit_and_is_near_the_best(self):
        answer = self.tuned()
        timeout = seconds(answer, "timeout")
        self.assertEqual(answer["verdict"], "met")
        self.assertLessEqual(monthly(timeout), 1)
        self.assertGreater(monthly(timeout / 1.35), 1)  # A count proves only a rate that is well below its limit.

    @slow
    def test_a_monitor_that_looks_now_and_then_needs_no_longer_timeout(self):
        # A look every 0.5 s misses some silences, so the best timeout is up to 0.5 s below the usual 4.52 s.
        answer = self.tuned(detectors=[{"fixed_timeout": {"timeout": "3s"}, "check_every": "500ms"}])
        self.assertEqual(answer["verdict"], "met")
        self.assertTrue(4.02 < seconds(answer, "timeout") < 4.52 * 1.35, answer["setting"])

    @slow
    def test_a_ladder_estimates_the_faults_where_only_the_links_need_a_count(self):
        """Delays of about 1 ms change nothing, so the formula holds."""
        self.write("s.json", estimated(faults=[PAUSES], link={**WORLD["link"], "correlation_time": "1m"},
                                       prefer="fast"))
        done = self.succeed("tune", "s.json", "--at-most", "1/month", "--now", "timeout=4900ms", "--survives", "1s",
                            "--why")
        self.assertIn("those of the links were counted", flowing(done.out))
        self.assertRegex(flowing(done.out), r"4\.9 s, current .{0,20} 0\.[4-6] a month")  # The formula gives 0.53.

    @slow
    def test_false_alarms_that_only_the_count_of_the_links_can_find_are_not_missed(self):
        """A slow swell of the delay makes false alarms that no forced fault shows. A long plain run is the truth."""
        link = {"delay": {"exponential": {"mean": "500ms"}}, "correlation_time": "15s"}
        self.write("s.json", estimated(faults=[], link=link, duration="300d",
                                       detectors=[{"fixed_timeout": {"timeout": "2600ms"}}]))
        (row,) = json.loads(self.succeed("run", "s.json", "--format", "json", "-q").out)
        done = self.flatline("tune", "s.json", "--at-most", "0.1/month", "--survives", "1s", "--axis", "timeout=2600ms",
                             "--format", "json", "-q")
        rate = json.loads(done.out)["false_alarms_per_node_month"]
        self.assertGreater(row["mistakes"], 20)
        self.assertLess(rate["lo"], row["false_alarms_per_node_month_hi"])
        self.assertGreater(rate["hi"], row["false_alarms_per_node_month_lo"])

    @exhaustive
    def test_the_cheapest_interval_is_near_the_longest_possible(self):
        answer = self.tuned("--within", "10s", "--search", "interval", "--prefer", "cheap")
        interval = seconds(answer, "interval")
        self.assertEqual(answer["verdict"], "met")
        self.assertLessEqual(monthly(seconds(answer, "timeout"), interval), 1)
        self.assertGreater(monthly(10, interval * 1.35), 1)

    @slow
    def test_a_missed_limit_shows_both_ends(self):
        answer = self.tuned("--within", "3.5s")
        self.assertEqual((answer["verdict"], seconds(answer, "timeout")), ("missed", 3.4))
        self.assertTrue(any(one["false_alarms_per_node_month"]["hi"] <= 1 for one in answer["neighbours"]))


if __name__ == "__main__":
    main()
