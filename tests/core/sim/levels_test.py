#!/usr/bin/env python3
"""run --levels writes the level of suspicion, which is above the threshold exactly while timeline.csv suspects."""

import csv

from program import ProgramTest, digest, main, small

THRESHOLDS = {"normal": 8, "exponential": 1}
SCENARIO = small(
    duration="10m", warm_up="2m",
    detectors=[{"fixed_timeout": {"timeout": "5s"}},
               {"label": "normal", "phi_normal": {"threshold": 8, "window": 20, "min_deviation": "300ms"}},
               {"label": "exponential", "phi_exponential": {"threshold": 1, "window": 20}}],
    faults=[{"stall": {"node": "worker/0", "at": "1m", "length": "6s"}},
            {"crash": {"node": "worker/0", "at": "90s", "recover_after": "10s"}}])


class Levels(ProgramTest):
    def rows(self, name):
        with (self.folder / name).open() as file:
            return list(csv.DictReader(file))

    def test_the_level_agrees_with_the_verdicts(self):
        self.succeed("run", self.write("s.json", SCENARIO), "--out", "out", "--levels", "levels.csv")
        levels = self.rows("levels.csv")
        self.assertEqual({row["label"] for row in levels}, set(THRESHOLDS))
        for label, threshold in THRESHOLDS.items():
            verdicts = [(float(row["time_s"]), row["event"]) for row in self.rows("out/timeline.csv")
                        if row["label"] == label and row["monitored"] == "worker/0"]
            self.assertGreaterEqual(len(verdicts), 4)
            for row in (row for row in levels if row["label"] == label):
                now = float(row["time_s"])
                if all(abs(now - at) > 1e-3 for at, _ in verdicts):  # The moment of a verdict has two levels.
                    last = [event for at, event in verdicts if at < now][-1:]
                    self.assertEqual(float(row["level"]) >= threshold, last == ["suspect"], row)
        self.succeed("run", "s.json", "--out", "plain")
        self.assertEqual(digest(self.folder / "out"), digest(self.folder / "plain"))

    def test_refusals(self):
        self.refuse(2, ["run", self.write("s.json", small()), "--levels", "l.csv"], "no detector has a level")
        stepped = {**SCENARIO, "detectors": [{**one, "clock": "wall"} for one in SCENARIO["detectors"]],
                   "faults": [{"clock_step": {"nodes": "monitor", "at": "1m", "back": "1s"}}]}
        self.refuse(2, ["run", self.write("s.json", stepped), "--levels", "l.csv"], "a clock is wrong")


if __name__ == "__main__":
    main()
