"""Runs each shipped scenario and checks its rows against what it claims.

Checked: "why" and "expect" are there; the sweep ends with exit code 0, prints as many rows as
`validate` announces, stores the same rows, and the claims of claims.py for this file hold. All but
the exhaustive test shorten the run by the settings that claims.py gives.
"""

import csv
import io
import pathlib
import re
import subprocess
import tempfile
import unittest

import claims
import program
from rows import Rows
from tiers import exhaustive, slow

SHIPPED = sorted((program.SOURCE / "scenarios").glob("*.json"))
SLOW = {"election-across-an-ocean", "storm-after-a-false-alarm", "gossip-of-cassandra"}


def output_of(*command):
    """What the command wrote to stdout and to stderr."""
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise AssertionError(f"{' '.join(command)}\nexit code {done.returncode}\n{done.stderr}")
    return done.stdout, done.stderr


def announced_rows(flatline, scenario, overrides):
    """Rows that `validate` makes one expect."""
    _, said = output_of(flatline, "validate", scenario, *overrides)
    found = re.search(r"is valid: .* (\d+) rows?", said)
    if not found:
        raise AssertionError(f"validate does not tell the number of rows: {said}")
    return int(found.group(1))


def failures_of(path, full):
    flatline, scenario = program.FLATLINE, str(path)
    text = path.read_text(encoding="utf-8")
    failures = [f'"{key}" is missing' for key in ("$schema", "name", "why", "expect")
                if not re.search(rf'^\s*"{re.escape(key)}": "..*"', text, re.MULTILINE)]
    if path.stem not in claims.CLAIMS:
        raise AssertionError(f"claims.py has no claims for {path.stem}")
    claim = claims.CLAIMS[path.stem]
    overrides = [] if full else [word for setting in claim.quick for word in ("--set", setting)]

    with tempfile.TemporaryDirectory() as folder:
        printed, _ = output_of(flatline, "sweep", scenario, *overrides, "--quiet",
                               "--format", "csv", "--out", folder + "/results")
        stored = pathlib.Path(folder, "results", "cells.csv").read_text(encoding="utf-8")
    rows = list(csv.DictReader(io.StringIO(printed)))
    if rows != list(csv.DictReader(io.StringIO(stored))):
        failures.append("the rows printed are not those stored")
    announced = announced_rows(flatline, scenario, overrides)
    if len(rows) != announced:
        failures.append(f"{len(rows)} rows, validate announces {announced}")

    return failures + [what for what, holds in claim.check(Rows(rows)) if not holds]


class Claims(unittest.TestCase):
    def check(self, paths, full):
        self.assertTrue(paths)
        for path in paths:
            with self.subTest(path.name):
                self.assertEqual(failures_of(path, full), [])

    def test_the_readme_names_every_scenario(self):
        script = pathlib.Path(__file__).with_name("readme.cmake")
        output_of("cmake", "-D", f"FOLDER={SHIPPED[0].parent}", "-P", str(script))

    @slow
    def test_shortened_runs(self):
        self.check([path for path in SHIPPED if path.stem not in SLOW], full=False)

    @slow
    def test_shortened_runs_of_large_teams(self):
        self.check([path for path in SHIPPED if path.stem in SLOW], full=False)

    @exhaustive
    def test_runs_of_full_length(self):
        self.check(SHIPPED, full=True)


if __name__ == "__main__":
    program.main()
