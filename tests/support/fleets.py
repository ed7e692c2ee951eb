"""Scenarios of many phones and one server, and their rows."""

import csv
import json

from program import ProgramTest

TUNNELS = {"a": "phone", "b": "server", "each": True, "mean_time_between": "2h", "length": "60s"}
OUTAGES = {**TUNNELS, "each": False}


def fleet(phones, **changes):
    """Phones that send every 10 s. Each cut of 60 s makes exactly one false alarm."""
    return {"name": "fleet", "seed": 3, "duration": "2d", "nodes": {"phone": phones, "server": 1},
            "watch": {"push": {"from": "phone", "to": "server", "interval": "10s"}},
            "detectors": [{"fixed_timeout": {"timeout": "25s"}}], "faults": [{"partition": TUNNELS}], **changes}


def two_groups(phones, robots, **changes):
    """Robots lose their link eight times as often as phones, and their heartbeats take 2 s longer."""
    return fleet(phones, nodes={"phone": phones, "robot": robots, "server": 1},
                 watch={"push": {"from": ["phone", "robot"], "to": "server", "interval": "10s"}},
                 links=[{"from": "robot", "to": "server", "delay": "2s"}],
                 faults=[{"partition": TUNNELS}, {"partition": {**TUNNELS, "a": "robot", "mean_time_between": "15m"}}],
                 **changes)


def hourly(seconds_between):
    """The cuts of 60 s that one node has in an hour."""
    return 3600 / (seconds_between + 60)


class FleetTest(ProgramTest):
    runs = 0

    def rows(self, scenario, *arguments, command="run"):
        self.runs += 1
        self.out = self.folder / f"out{self.runs}"
        self.succeed(command, self.write("s.json", scenario), "--out", self.out, "--jobs", "1", "-q", *arguments)
        with open(self.out / "cells.csv", newline="") as table:
            return [{key: number(text) for key, text in row.items()} for row in csv.DictReader(table)]

    def row(self, scenario, *arguments):
        return self.rows(scenario, *arguments)[0]

    def resolved(self):
        return json.loads((self.out / "scenario.json").read_text())

    def near(self, found, expected, tolerance, what=""):
        self.assertLessEqual(abs(found - expected), tolerance * expected, (what, found, expected))

    def covers(self, row, measure, expected):
        self.assertTrue(row[measure + "_lo"] <= expected <= row[measure + "_hi"],
                        (measure, expected, row[measure + "_lo"], row[measure + "_hi"]))


def number(text):
    try:
        return float(text)
    except ValueError:
        return text or None
