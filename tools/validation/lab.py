"""Runs of flatline, and what they gave."""

import csv
import json
import pathlib
import statistics
import subprocess
import tempfile

TRIALS = pathlib.Path(__file__).resolve().parents[2] / "tests" / "data" / "trials"


def summary(seconds):
    """Mean, median and 90 % quantile."""
    tenths = statistics.quantiles(seconds, n=10)
    return statistics.mean(seconds), tenths[4], tenths[8]


class Results:
    """One run: a row for each state, and how detection times are distributed."""

    def __init__(self, folder):
        with open(folder / "cells.csv", newline="", encoding="utf-8") as file:
            self.rows = {row["state"]: row for row in csv.DictReader(file)}
        self.curves = {}
        with open(folder / "detection.csv", newline="", encoding="utf-8") as file:
            for row in csv.DictReader(file):
                point = int(row["detection_time_ns"]) / 1e9, int(row["cumulative_ns"]) / int(row["total_ns"])
                self.curves.setdefault(row["state"], []).append(point)

    def value(self, state, measure):
        return float(self.rows[state][measure])

    def summary(self, state):
        return tuple(self.value(state, f"detection_time_{part}_s") for part in ("mean", "p50", "p90"))


class Lab:
    def __init__(self, flatline):
        self.flatline = flatline

    def run(self, watch, nodes, **scenario):
        document = {"name": "validation", "nodes": nodes, "watch": watch, "down_to": "none", **scenario}
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder)
            (path / "scenario.json").write_text(json.dumps(document), encoding="utf-8")
            subprocess.run([self.flatline, "run", path / "scenario.json", "--quiet", "--out", path / "results"],
                           check=True, stdout=subprocess.DEVNULL)
            return Results(path / "results")


def crashes(nodes, every, down, **more):
    return {"crash": {"nodes": nodes, "mean_time_between": every, "down": down, **more}}


def crashes_in_turn(name, count, every, down):
    """Each node of a group, `every` seconds after the one before it, so that no two are down at once; at ever new moments
    between two heartbeats."""
    return [{"crash": {"node": f"{name}/{i}", "at": f"{every * (i + 0.5):.3f}s", "every": f"{every * count + 0.0309:.4f}s",
                       "recover_after": f"{down}s"}} for i in range(count)]
