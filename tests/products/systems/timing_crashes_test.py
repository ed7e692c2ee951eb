#!/usr/bin/env python3
"""The crashes that a team's product has only for timing happen only if a user asks for them."""

import json

from program import ProgramTest, main
from tiers import slow


class TimingCrashes(ProgramTest):
    def rows(self, command, *options):
        done = self.succeed(command, "kubernetes-leader-election", "--set", "duration=1d", "--format", "json", *options)
        return [row for row in json.loads(done.out) if row["state"] == "replaced"]

    def test_crash_experiments_time_the_product(self):
        row, = self.rows("run")
        self.assertIsNone(row["crash_detection_time_mean_s"])
        # The lease lasts 15 s, and a standby reads it every 4.4 s at most, before and after the crash.
        self.assertLess(row["detection_time_p99_s_hi"], 15 + 2 * 4.4)

    @slow
    def test_a_setting_or_an_axis_makes_the_crashes_happen(self):
        for row in self.rows("run", "--set", "down=5m") + self.rows("sweep", "--axis", "down=1m,5m"):
            self.assertIsNotNone(row["crash_detection_time_mean_s"])


if __name__ == "__main__":
    main()
