"""Compares what two programs make of a scenario or a recording. Each function returns the first difference, if any."""

import collections
import csv
import json
import subprocess
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import Union

import differences

TABLES = ("cells.csv", "detection.csv", "mistakes.csv")
KEY = ("cell", "label", "state")

# The differences, or the reason why there is nothing to compare.
Finding = Union[list[str], str]


def run(program: str, *arguments: object) -> "subprocess.CompletedProcess[str]":
    return subprocess.run([program, *map(str, arguments)], capture_output=True, text=True, check=False)


def table(path: Path, but: set[str]) -> dict[tuple[str, ...], list[dict[str, str]]]:
    """What stands in each shared column, by key; several rows of one key stay in order."""
    rows = collections.defaultdict(list)
    with open(path, newline="", encoding="utf-8") as file:
        for row in csv.DictReader(file):
            rows[tuple(row[k] for k in KEY)].append({c: v for c, v in row.items() if c not in but})
    return rows


def difference(old: Path, new: Path, but: set[str]) -> list[str]:
    """The first place where a folder of results says something else."""
    for name in TABLES:
        if not (old / name).exists():
            continue  # a build from before there was such a table
        before, after = table(old / name, but), table(new / name, but)
        for place, rows in before.items():
            if len(rows) != len(after.get(place, [])):
                return [f"{name}: {place} has {len(after.get(place, []))} rows, was {len(rows)}"]
            for a, b in zip(rows, after[place]):
                for column, value in a.items():
                    if b.get(column) != value:
                        return [f"{name}: {place} {column} is {b.get(column)}, was {value}"]
    return []


def compare_scenario(programs: Sequence[str], path: Path, engine: str, but: set[str]) -> Finding:
    with tempfile.TemporaryDirectory() as folder:
        outs = [Path(folder, name) for name in ("old", "new")]
        # Only a scenario that names a depth gets an estimate, which every release then makes.
        counts = [] if '"down_to"' in path.read_text(encoding="utf-8") else ["--down-to", "none"]
        old, new = [run(program, "run", path, *counts, "--engine", engine, "--jobs", 1, "--quiet", "--out", out)
                    for program, out in zip(programs, outs)]
        if old.returncode != 0:  # what only NEW takes is an ability, no difference
            return "refused by OLD"
        if new.returncode != 0:
            return [f"exit code {new.returncode}: {new.stderr}"]
        return difference(outs[0], outs[1], but)


def compare_recording(programs: Sequence[str], path: Path) -> Finding:
    with tempfile.TemporaryDirectory() as folder:
        fits = []
        for i, program in enumerate(programs):
            out = Path(folder, str(i))
            run(program, "fit", path, "--out", out)
            fits.append(json.loads((out / "fit.json").read_text(encoding="utf-8")))
        if found := differences.of_json(fits[0], fits[1], {"version"}):  # Two releases always differ in that field.
            return [f"fit.json: {found[0]}"]
    detectors = ["--detector", "fixed_timeout:timeout=200ms", "--detector", "phi_normal:threshold=3"]
    said = [json.loads(run(program, "replay", path, *detectors, "--format", "json").stdout or "[]")
            for program in programs]
    for a, b in zip(*said):
        changed = [key for key in a if a[key] != b.get(key)]
        if changed:
            return [f"replay: {changed[0]}"]
    return [] if len(said[0]) <= len(said[1]) else ["replay: rows are missing"]
