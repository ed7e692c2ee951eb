#!/usr/bin/env python3
"""Trouble that is rare: answers keep to the formula, and no run that ends before it calls a target met."""

import json
import math

from program import ProgramTest, estimated, flowing, main
from tiers import slow

CALM = {"delay": "1ms"}
# Each 20 days all nodes are cut off, for 40 s on average; each 5 minutes a node pauses for half a second.
CUTS = {"partition": {"a": "worker", "b": "monitor", "mean_time_between": "20d",
                      "length": {"exponential": {"mean": "40s"}}}}
PAUSES = {"stall": {"nodes": "worker", "mean_time_between": "5m", "length": {"exponential": {"mean": "0.5s"}}}}
BACKUPS = {"stall": {"nodes": "worker", "time_between": "7d", "length": "30s"}}


def seconds(text):
    minutes, _, rest = text.rpartition("m")
    return 60 * float(minutes or 0) + float(rest.removesuffix("s") or 0)


class Rare(ProgramTest):
    def tuned(self, faults, *wish):
        self.write("s.json", estimated(link=CALM, faults=faults))
        return json.loads(self.flatline("tune", "s.json", *wish, "--format", "json", "-q").out)

    @slow
    def test_a_wide_range_of_settings_cuts_no_trouble_short(self):
        # 1.5 cuts a month, of which exp(-(timeout - 0.5 s) / 40 s) outlast the timeout: 0.3 a month at 65 s.
        for within in ("10m", "30m"):
            answer = self.tuned([CUTS], "--within", within, "--at-most", "0.3/month", "--prefer", "fast")
            self.assertEqual(answer["verdict"], "met")
            timeout = seconds(answer["setting"]["timeout"])
            self.assertTrue(0.2 < 1.5 * math.exp(-(timeout - 0.5) / 40) <= 0.3, timeout)

    @slow
    def test_a_count_of_short_alarms_leaves_long_troubles_as_they_are(self):
        answer = self.tuned([PAUSES, CUTS], "--at-most", "1/month", "--seen", "6/month: 1s", "--now", "timeout=5s")
        # The cuts alone make one a month at 16.7 s.
        timeout = seconds(answer["setting"]["timeout"])
        self.assertTrue(16.7 <= timeout <= 20, timeout)
        self.assertAlmostEqual(answer["false_alarms_per_node_month"]["value"], 1.5 * math.exp(-(timeout - 0.5) / 40),
                               delta=0.15)

    @slow
    def test_the_nearest_setting_meets_what_can_be_met(self):
        answer = self.tuned([BACKUPS], "--within", "10s", "--at-most", "2/month")
        self.assertEqual([target["met"] for target in answer["targets"]], [True, False])

    @slow
    def test_runs_that_end_before_the_first_trouble_prove_nothing(self):
        # 30 days have 4.3 backups, and each is a false alarm.
        self.write("s.json", estimated(link=CALM, faults=[BACKUPS], duration="1d", replications=60, down_to="none"))
        asked = ["run", "s.json", "--at-most", "2/month", "--format", "json"]
        done = self.flatline(*asked, "--out", "short")
        self.assertEqual(json.loads(done.out)[0]["targets"], "undecided")
        self.assertIn("stalls first come after about 7d", flowing(done.err))
        row = json.loads(self.flatline(*asked, "--set", "replications=1", "--until-decided", "--out", "long").out)[0]
        self.assertEqual(row["targets"], "missed")
        self.assertAlmostEqual(row["false_alarms_per_node_month"], 30 / 7, delta=0.01)

    @slow
    def test_a_loose_target_gets_a_setting(self):
        self.succeed("tune", "corosync", "--at-most", "100/month", "-q")

    @slow
    def test_akka_is_no_slower_than_it_has_to_be(self):
        answer = json.loads(self.succeed("tune", "akka", "--at-most", "0.15/month", "--format", "json", "-q").out)
        self.assertEqual(answer["verdict"], "met")
        quicker = [one for one in answer["neighbours"]
                   if one["detection_time_mean_s"] < answer["detection_time_s"]["mean"]]
        self.assertGreater(quicker[-1]["false_alarms_per_node_month"]["hi"], 0.15)
        self.assertGreater(quicker[-1]["detection_time_mean_s"], 0.75 * answer["detection_time_s"]["mean"])

    def test_what_heals_a_partition_of_consul_is_listed_as_missing(self):
        self.assertIn("Serf's reconnect", self.succeed("explain", "system", "consul").out)


if __name__ == "__main__":
    main()
