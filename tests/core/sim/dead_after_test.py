#!/usr/bin/env python3
"""A node is dead once its suspicion has lasted, and stays so until the suspicion ends."""

import json

from program import ProgramTest, main, small


class DeadAfter(ProgramTest):
    def test_a_target_that_has_to_rise_after_a_restart_does_not_die_again(self):
        """The second success comes a second after the restart, which is later than dead_after."""
        check = {"product": "kubernetes", "interval": "1s", "timeout": "500ms", "fall": 3, "rise": 2}
        self.write("s.json", small(link={"delay": "1ms"}, detectors=[{"health_check": check, "dead_after": "700ms"}],
                                   faults=[{"crash": {"nodes": "worker", "mean_time_between": "5m", "down": "50s"}}]))
        rows = json.loads(self.succeed("run", "s.json", "--format", "json", "-q").out)
        self.assertEqual([(row["state"], row["mistakes"]) for row in rows], [("suspected", 0), ("dead", 0)])


if __name__ == "__main__":
    main()
