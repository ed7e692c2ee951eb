#!/usr/bin/env python3
"""What a monitor does when it wakes, against the shares of senders that real monitors suspected after SIGSTOP."""

import json

from program import ProgramTest, main

SENDERS, PAUSES = 100, 200
TIMER = {"fixed_timeout": {"timeout": "300ms"}, "label": "timer"}
SWEEP = {"fixed_timeout": {"timeout": "300ms"}, "check_every": "100ms", "label": "sweep"}


class Waking(ProgramTest):
    def shares(self, length, **keys):
        """The share of the senders that a pause makes each detector suspect."""
        stall = {"node": "monitor", "at": "1s", "every": "1413ms", "times": PAUSES, "length": length}
        self.write("s.json", {"nodes": {"sender": SENDERS, "monitor": 1}, "link": {"delay": "50us"},
                              "watch": {"push": {"from": "sender", "to": "monitor", "interval": "100ms", **keys}},
                              "faults": [{"stall": stall}], "detectors": [TIMER, SWEEP], "duration": "300s"})
        rows = json.loads(self.succeed("run", "s.json", "--down-to", "none", "--format", "json").out)
        return [row["mistakes"] / SENDERS / PAUSES for row in rows]

    def test_timers_fire_first_by_default(self):
        self.assertEqual(self.shares("600ms"), [1, 1])

    def test_a_check_that_fell_due_looks_at_once(self):
        """Real timers suspected 47 to 59 %, and real sweeps 52 %."""
        for share in self.shares("250ms"):
            self.assertAlmostEqual(share, 0.5, delta=0.03)

    def test_a_pause_without_a_check_leaves_the_deadline_to_the_next_one(self):
        """The deadlines of 30 % pass in the pause. A check falls into 4 of 10 pauses, and else comes too late."""
        self.write("s.json", {
            "nodes": {"sender": SENDERS, "monitor": 1}, "link": {"delay": "50us"}, "duration": "1000s",
            "watch": {"push": {"from": "sender", "to": "monitor", "interval": "100ms"}},
            "faults": [{"stall": {"node": "monitor", "at": "1s", "every": "1413ms", "times": 700, "length": "80ms"}}],
            "detectors": [{"fixed_timeout": {"timeout": "150ms"}, "check_every": "200ms"}]})
        row, = json.loads(self.succeed("run", "s.json", "--down-to", "none", "--format", "json").out)
        self.assertAlmostEqual(row["mistakes"] / SENDERS / 700, 0.3 * 0.4, delta=0.015)

    def test_a_monitor_that_drains_suspects_nobody(self):
        self.assertEqual(self.shares("600ms", on_monitor_wake="drain"), [0, 0])


if __name__ == "__main__":
    main()
