#!/usr/bin/env python3
"""A range as the length of a trouble, and what else a short scenario may leave out."""

import json

from fleets import TUNNELS, FleetTest, fleet
from program import main

STALL = {"nodes": "phone", "mean_time_between": "1h", "length": {"lognormal": {"median": "20s", "sigma": 1.5}}}
UNIFORM = {"uniform": ["10s", "60s"]}


def stalling(**changes):
    return fleet(3, faults=[{"stall": {**STALL, **changes}}])


class Lengths(FleetTest):
    def test_a_range_replaces_the_distribution(self):
        rows = self.rows(stalling(length=UNIFORM))
        self.assertEqual(self.rows(stalling(length="10s..60s")), rows)
        for name in ("pause_length", "length", "/faults/0/stall/length"):
            self.assertEqual(self.rows(stalling(), "--set", name + "=10s..1m"), rows)
        crashes = fleet(3, faults=[{"crash": {"nodes": "phone", "mean_time_between": "1h", "down": "5m"}}])
        self.rows(crashes, "--set", "down=10s..60s")
        self.assertEqual(self.resolved()["faults"][0]["crash"]["down"], {"uniform": ["10s", "1m"]})

    def test_an_axis_takes_ranges_beside_medians(self):
        rows = self.rows(stalling(), "--axis", "pause_length=1s..5s,20s,10s..60s", command="sweep")
        self.assertEqual([row["mistakes"] for row in rows],
                         [0, self.row(stalling())["mistakes"], self.row(stalling(length=UNIFORM))["mistakes"]])

    def test_a_wrong_range_is_refused(self):
        self.write("s.json", stalling())
        for text, cause in {"60s..10s": "10s..60s", "10s..": "has no end", "..60s": "has no beginning",
                            "10..60s": "unit", "10s...60s": "too many dots"}.items():
            self.refuse(3, ["run", "s.json", "--set", "pause_length=" + text], f'the range "{text}"', cause)
        self.refuse(3, ["run", "s.json", "--set", "pause_every=1h..2h"], "one fixed time", "1h,2h")
        once = {"a": "phone", "b": "server", "at": "1h..2h", "length": "10s..60s"}
        self.refuse(3, ["run", self.write("s.json", fleet(3, faults=[{"partition": once}]))], "length of a fault")

    def test_messages_show_how_a_uniform_distribution_is_written(self):
        cuts = [{"partition": {**TUNNELS, "length": {"uniform": {"min": "10s", "max": "60s"}}}}]
        self.refuse(3, ["run", self.write("s.json", fleet(3, faults=cuts))], '["10s", "60s"]')

    def test_a_scenario_has_the_name_of_its_file(self):
        scenario = fleet(3)
        del scenario["name"]
        self.succeed("run", self.write("in/lossy.json", scenario), "-q")
        self.assertEqual(json.loads((self.folder / "results/lossy/scenario.json").read_text())["name"], "lossy")


if __name__ == "__main__":
    main()
