#!/usr/bin/env python3
"""Every kind of fault in the schema must act in every part of the simulator.

The compiler cannot know where a new kind has to take effect. So each failure here names the code that lacks the kind.
All seeds are fixed. An estimate must lie within a factor of 2 of a count, which has about 40 occurrences."""

import csv
import io
import json

from program import SOURCE, ProgramTest, main
from tiers import slow

# Each example delays or stops the heartbeats from n/2 to n/0 for longer than all timeouts below.
NODE, WAY = {"nodes": "n/2", "length": "20s"}, {"from": "n/2", "to": ["n/0", "n/1"], "length": "20s"}
EXAMPLES = {"stall": NODE, "partition": {"a": "n/2", "b": ["n/0", "n/1"], "length": "20s"}, "hold_up": WAY,
            "route_change": {**WAY, "extra": "20s"}, "overload": {**NODE, "growth": 20, "drain": 0.9}}
# A suspicion is right during the first two, and a clock step affects only detectors that read the wall clock.
WITHOUT_FALSE_ALARMS = {"crash", "gray_failure", "clock_step"}

PUSH = {"watch": {"push": {"from": ["n/1", "n/2"], "to": "n/0", "interval": "1s"}},
        "detectors": [{"fixed_timeout": {"timeout": "3500ms"}}]}
PULL = {"from": "n/0", "to": ["n/1", "n/2"], "interval": "1s", "timeout": "500ms", "fall": 3}
TCP = {"link": {"delay": "5ms", "transport": "tcp"}}
TEAM = {"watch": {"gossip": {"members": "n", "interval": "500ms", "fail_after": "14s"}}}  # SWIM would stay split.


class EveryFault(ProgramTest):
    def rows(self, *arguments):
        return list(csv.DictReader(io.StringIO(self.succeed(*arguments, "--format", "csv").out)))

    def simulate(self, kind, world, *options, duration="40h"):
        """Returns the first row. The results are in the folder self.out."""
        self.out = f"out{len(list(self.folder.iterdir()))}"
        self.write("s.json", {"nodes": {"n": 3}, "link": {"delay": "5ms"}, "duration": duration, **world,
                              "faults": [{kind: {**EXAMPLES[kind], "mean_time_between": "1h"}}]})
        return self.rows("run", "s.json", "--out", self.out, *options)[0]

    def test_each_kind_has_an_example_and_a_colour(self):
        kinds = json.loads(self.succeed("schema").out)["$defs"]["fault"]["properties"]
        self.assertEqual(set(kinds), {*EXAMPLES, *WITHOUT_FALSE_ALARMS}, "add the kind at the top of this test")
        style = (SOURCE / "src/core/report/embedded/chart.css").read_text()
        self.assertEqual([kind for kind in kinds if f".chart .{kind}" not in style], [], "report/embedded/chart.css")

    @slow
    def test_each_kind_causes_false_alarms_in_each_engine(self):
        worlds = {"world/link.cpp and sim/stage.cpp": PUSH, "world/one_way_connection.cpp": PUSH | TCP,
                  "sim/ping_pair.cpp": {"watch": {"pull": PULL}, **TCP},
                  "sim/check_pair.cpp": {"watch": {"pull": {**PULL, "connection": "each_check"}}, **TCP},
                  "world/network.cpp": TEAM}
        for kind in EXAMPLES:
            for place, world in worlds.items():
                with self.subTest(kind=kind, place=place):
                    row = self.simulate(kind, world, "--engine", "event", duration="10h")
                    self.assertGreater(int(row["mistakes"]), 0)
                    self.assertEqual(row, self.simulate(kind, world, duration="10h"), "sim/stream")

    @slow
    def test_each_kind_is_estimated_as_it_is_counted(self):
        for kind in EXAMPLES:
            for place, world in {"rare/fault_sources.cpp": PUSH, "rare/teams": TEAM}.items():
                if kind == "overload" and world is TEAM:
                    continue  # This backlog outlasts a trial. ESTIMATES.md names that limit under "Teams and gossip".
                with self.subTest(kind=kind, place=place):
                    rows = self.simulate(kind, world), self.simulate(kind, world, "--down-to", "1/day", duration="1m")
                    counted, estimated = (float(row["false_alarms_per_node_month"] or 0) for row in rows)
                    self.assertTrue(counted / 2 < estimated < counted * 2, (counted, estimated, rows[1]["estimated"]))

    @slow
    def test_each_kind_is_stored_and_told(self):
        for kind in EXAMPLES:
            row = self.simulate(kind, PUSH, duration="10h")
            with self.subTest(kind=kind, place="scenario/resolve_faults.cpp"):
                self.assertEqual(self.rows("run", f"{self.out}/scenario.json", "--out", kind)[0], row)
            with self.subTest(kind=kind, place="world/fault_history.cpp"):
                events = self.rows("timeline", "s.json")
                self.assertEqual({event["cause"] for event in events if event["event"] == "fault_begin"}, {kind})
            if kind == "route_change":
                continue  # Its false alarms have the cause "delay", and `explain alarm` shows only the late heartbeats.
            with self.subTest(kind=kind, place="sim/accounting/causes.hpp"):
                self.assertEqual(row["mistakes_by_delay"], "0")
            with self.subTest(kind=kind, place="sim/retrace.cpp and explain/alarm.cpp"):
                self.assertIn(kind, {event["event"] for event in self.rows("explain", "alarm", self.out, "1")})
            with self.subTest(kind=kind, place="kinds_of_nodes() in world/network.cpp, and sim/membership"):
                row = self.simulate(kind, TEAM, duration="10h")
                self.assertLess(int(row["mistakes_by_delay"]), int(row["mistakes"]))


if __name__ == "__main__":
    main()
