"""Reads the trials of real systems in tests/data/trials."""

import gzip
import json

from program import DATA

TRIALS = DATA / "trials"


def trials(name):
    with gzip.open(TRIALS / f"{name}.json.gz") as file:
        return json.load(file)["trials"]
