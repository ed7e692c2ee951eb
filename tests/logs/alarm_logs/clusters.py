"""Excerpts of the logs of seven real products under known pauses, crashes and restarts (tests/data/README.md)."""

import json
import tarfile
from pathlib import Path

from program import DATA

with tarfile.open(DATA / "clusters.tar.gz") as archive:
    FILES = {member.name: archive.extractfile(member).read().decode() for member in archive}
TRUTH = json.loads(FILES.pop("truth.json"))


def logs_of(run):
    """The text of each log of a run, by the name of its file."""
    return {Path(name).name: text for name, text in FILES.items() if name.startswith(run + "/")}
