#!/usr/bin/env python3
"""Nodes differ by what their entries say, and not by which entries name them."""

import json

from program import ProgramTest, main, small

ENTRIES = (
    ("faults", lambda group, n: {"stall": {"nodes": group, "mean_time_between": "1h", "length": f"{n}s"}}),
    ("faults", lambda group, n: {"partition": {"a": group, "b": "hub", "mean_time_between": f"{n}h", "length": "1s"}}),
    ("links", lambda group, n: {"from": group, "to": "hub", "loss": n / 100}),
    ("links", lambda group, n: {"from": group, "to": "hub", "queue": {"bytes_per_second": n * 9000, "shared": group}}),
    ("clocks", lambda group, n: {"nodes": group, "drift_ppm": n}))


class NodeKinds(ProgramTest):
    def test_equal_copies_of_an_entry_make_no_difference(self):
        for key, entry in ENTRIES:
            for value in 1, 2:
                scenario = small(nodes={"east": 2, "west": 2, "hub": 1}, duration="10m",
                                 watch={"push": {"from": ["east", "west"], "to": "hub", "interval": "1s"}},
                                 **{key: [entry("east", 1), entry("west", value)]})
                row, = json.loads(self.succeed("run", self.write("s.json", scenario), "--format", "json").out)
                self.assertEqual("worst_group" in row, value != 1, scenario)


if __name__ == "__main__":
    main()
