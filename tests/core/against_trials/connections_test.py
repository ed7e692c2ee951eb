#!/usr/bin/env python3
"""Scenarios over TCP beside trials of real Socket.IO and Mosquitto (docs/reference/VALIDATION.md)."""

import math

import program
import real_connections as real
from program import ProgramTest, main
from tiers import slow


def has_known_difference(case):
    """A frozen MQTT.js pings late, which flatline does not simulate."""
    return case["product"] == "mosquitto" and not case["patient"] and case["trouble"] == "client pause"


class Connections(ProgramTest):
    def test_each_end_notices_a_crash_when_the_real_one_does(self):
        for case in real.cases("crash"):
            for end, seen in case["noticed_s"].items():
                for part, seconds in real.noticed_s(program.FLATLINE, case, end).items():
                    with self.subTest(case=case, end=end, part=part):
                        # 300 crashes tell the widest of these distributions to 2 %.
                        self.assertAlmostEqual(seconds / seen[part], 1, delta=0.05)

    def hold_shares(self, cases):
        self.assertGreater(len(cases), 5)
        for case in cases:
            with self.subTest(case=case):
                seen, simulated = case["disconnects"] / case["connections"], real.share_lost(program.FLATLINE, case)
                self.assertEqual(simulated == 0, seen == 0)
                if not has_known_difference(case):
                    # The real phases are evenly spread, so 300 of them tell a share to about 2 points.
                    self.assertAlmostEqual(simulated, seen, delta=0.04)

    @slow
    def test_a_pause_ends_as_many_connections_as_a_real_one(self):
        self.hold_shares(real.cases("pause"))

    @slow
    def test_a_cut_ends_as_many_connections_as_a_real_one(self):
        self.hold_shares(real.cases("cut"))

    @slow
    def test_loss_never_ends_far_more_real_connections_and_at_a_tenth_about_as_many(self):
        for case in real.cases("loss"):
            with self.subTest(case=case):
                seen, expected = case["disconnects"], real.disconnects_an_hour(program.FLATLINE, case) * case["hours"]
                # A factor of 2, and three standard deviations of a count.
                self.assertLessEqual(seen, 2 * expected + 3 * math.sqrt(2 * expected))
                if case["amount"] <= 0.1:  # VALIDATION.md says why flatline has too many beyond that.
                    self.assertGreaterEqual(seen, expected / 2 - 3 * math.sqrt(expected / 2))


if __name__ == "__main__":
    main()
