#!/usr/bin/env python3
"""Silences of real TCP connections on Linux 7.3 beside flatline's (docs/reference/VALIDATION.md).

Each packet was delayed by a lognormal time and dropped independently. `push` stands for heartbeats on a socket, and
`pull` for the pongs of the library ws 8.23, whose server pinged on a grid.
"""

import json

from program import ProgramTest, main
from tiers import slow

# The way, the interval in s, the loss, the connection-hours, and how many silences were longer than so many seconds.
UNDER_LOSS = [
    ("push", 1, 0.1, 50.0, {2: 356}),
    ("push", 1, 0.25, 50.0, {2: 6225, 5: 1327, 7: 1151, 20: 257}),
    ("push", 5, 0.25, 66.7, {7: 527, 20: 88}),
    ("push", 0.25, 0.25, 8.3, {2: 1230, 5: 611, 10: 358, 20: 196}),
    ("pull", 1, 0.25, 33.3, {2: 8331, 5: 974, 7: 470, 20: 54}),
    ("pull", 5, 0.25, 50.0, {7: 1381, 20: 76}),
]
# The way, the interval in s, the length of a cut in s, and the median silence in s.
AROUND_CUTS = [
    ("push", 1, 3, 5.44),
    ("push", 5, 3, 6.09),
    ("pull", 1, 3, 5.45),
    ("push", 1, 15, 18.53),
    ("push", 5, 15, 22.54),
    ("pull", 1, 15, 18.54),
]
WORKERS, CUTS = 50, 10


class RealConnections(ProgramTest):
    def silences(self, way, interval, longer_than, **keys):
        """How many silences are longer than each of these times."""
        ends = {"from": "worker", "to": "monitor"} if way == "push" else {"from": "monitor", "to": "worker"}
        self.write("s.json", {
            "name": "tcp", "nodes": {"worker": WORKERS, "monitor": 1},
            "watch": {way: {**ends, "interval": f"{interval}s"}},
            "link": {"delay": {"lognormal": {"median": "30ms", "sigma": 0.3}}, "loss": keys.pop("loss", 0),
                     "transport": "tcp"},
            "detectors": [{"fixed_timeout": {"timeout": f"{time:.3f}s"}} for time in longer_than], **keys})
        self.runs = getattr(self, "runs", 0) + 1
        rows = json.loads(self.succeed("run", "s.json", "--format", "json", "-q", "--out", f"out-{self.runs}").out)
        return [row["mistakes"] for row in rows if row["kind"] == "fixed_timeout"]

    @slow
    def test_the_rates_under_loss_agree_within_a_factor_of_two(self):
        for way, interval, loss, hours, real in UNDER_LOSS:
            simulated = self.silences(way, interval, real, loss=loss, duration=f"{2 * interval}h")
            for (time, seen), count in zip(real.items(), simulated):
                ratio = (seen / hours) / (count / (WORKERS * 2 * interval))
                self.assertTrue(0.5 < ratio < 2, (way, interval, loss, time, ratio))

    @slow
    def test_the_median_silence_around_a_cut_agrees_within_a_tenth(self):
        for way, interval, length, median in AROUND_CUTS:
            cut = {"a": "worker", "b": "monitor", "at": "30s", "every": "60.37s", "times": CUTS, "length": f"{length}s"}
            above_less, above_more = self.silences(way, interval, [median / 1.1, median * 1.1],
                                                   faults=[{"partition": cut}], duration=f"{61 * CUTS}s")
            self.assertTrue(above_less > WORKERS * CUTS / 2 > above_more, (way, interval, length))


if __name__ == "__main__":
    main()
