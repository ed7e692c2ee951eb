"""Small grids of different shapes, for the tests of the curves."""

import copy

PAUSES = {"stall": {"nodes": "worker", "mean_time_between": "1h",
                    "length": {"lognormal": {"median": "300ms", "sigma": 0.9}}}}
CRASHES = {"crash": {"nodes": "worker", "mean_time_between": "6h", "down": "2m"}}
TIMEOUT = {"fixed_timeout": {"timeout": "3s"}}
PHI = {"phi_exponential": {"threshold": 8, "window": 200, "first_beat_estimate": "1s"}}
PHI_NORMAL = {"phi_normal": {"threshold": 8, "window": 200, "min_deviation": "200ms", "first_beat_estimate": "1s"}}
TIMEOUTS = ["750ms", "1s", "1.5s", "2.5s", "3.5s", "5s", "7s", "10s", "15s"]
INTERVALS = ["250ms", "1s", "2s"]
LONG_ENOUGH = "timeout >= 1.2 * interval"

BASE = {
    "seed": 1,
    "duration": "1d",
    "nodes": {"worker": 5, "monitor": 1},
    "link": {"delay": {"lognormal": {"median": "20ms", "sigma": 0.6}}, "loss": 0.02},
    "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s", "jitter": {"ratio": 0.1}}},
    "faults": [PAUSES, CRASHES],
    "detectors": [TIMEOUT],
}


def grid(name, **changes):
    return copy.deepcopy({**BASE, "name": name, "down_to": "none", **changes})


GRIDS = {
    "one-axis": grid("one axis", duration="40d", sweep={"timeout": TIMEOUTS[2:]}),
    "three-detectors": grid("three detectors", detectors=[TIMEOUT, PHI, PHI_NORMAL],
                            sweep={"interval": INTERVALS, "timeout": TIMEOUTS, "threshold": [1, 2, 3, 4, 8, 12, 16],
                                   "where": LONG_ENOUGH}),
    "two-conditions": grid("two conditions", detectors=[TIMEOUT, PHI],
                           sweep={"loss": [0.001, 0.1], "interval": INTERVALS, "timeout": TIMEOUTS,
                                  "threshold": [1, 2, 4, 8], "where": LONG_ENOUGH}),
    "all-watch-all": grid("all watch all", duration="6h", nodes={"worker": 5},
                          watch={"all_to_all": {"members": "worker", "interval": "1s"}},
                          faults=[PAUSES, CRASHES, {"partition": {"a": ["worker/0", "worker/1"], "at": "1h",
                                                                  "b": ["worker/2", "worker/3", "worker/4"],
                                                                  "length": "30s"}}],
                          sweep={"interval": INTERVALS, "timeout": TIMEOUTS, "where": LONG_ENOUGH}),
    "gossip": grid("gossip", duration="1h", nodes={"worker": 8},
                   watch={"gossip": {"members": "worker", "interval": "1s", "fail_after": "6s"}},
                   faults=[PAUSES, {"crash": {"nodes": "worker", "mean_time_between": "20m", "down": "1m"}}],
                   sweep={"interval": ["500ms", "1s"], "fail_after": ["3s", "4s", "6s", "9s", "14s"]}),
    "2000-cells": grid("2,000 cells", duration="4h", detectors=[TIMEOUT, PHI],
                       sweep={"interval": {"from": "200ms", "to": "2s", "points": 20, "scale": "log"},
                              "timeout": {"from": "500ms", "to": "20s", "points": 60, "scale": "log"},
                              "threshold": {"from": 0.5, "to": 20, "step": 0.5}}),
}
del GRIDS["gossip"]["detectors"]  # Its members judge by themselves.
