#!/usr/bin/env python3
"""What `flatline timeline` costs beside the ordinary run of the same world: processor time on one core, and memory.

    python3 bench/timeline.py build/release/flatline
"""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

LINK = {"delay": {"uniform": ["10ms", "30ms"]}, "loss": 0.02}
CRASH = {"crash": {"node": "a/1", "at": "20m"}}
PAUSES = {"stall": {"nodes": "a", "mean_time_between": "1h", "length": {"lognormal": {"median": "200ms", "sigma": 1}}}}
SPLIT = {"partition": {"a": "a", "b": "b", "at": "10m", "length": "30s"}}
DETECTORS = [{"fixed_timeout": {"timeout": "3s"}}, {"phi_normal": {"threshold": 8}}]
WORLDS: dict[str, dict[str, object]] = {
    "5 nodes, all to all, 30 days": {
        "nodes": {"a": 5}, "watch": {"all_to_all": {"members": "a", "interval": "1s"}}, "faults": [CRASH],
        "detectors": DETECTORS, "duration": "30d"},
    "200 nodes, one monitor, 10 days": {
        "nodes": {"a": 200, "b": 1}, "watch": {"push": {"from": "a", "to": "b", "interval": "1s"}},
        "faults": [SPLIT, CRASH, PAUSES], "detectors": [{"fixed_timeout": {"timeout": "5s"}}], "duration": "10d"},
    "20 clients, pings over TCP, 30 days": {
        "nodes": {"a": 20, "b": 1}, "link": LINK | {"transport": "tcp"}, "faults": [SPLIT, CRASH, PAUSES],
        "watch": {"pull": {"from": "b", "to": "a", "interval": "5s", "timeout": "5s", "fall": 1}}, "duration": "30d"},
    "SWIM, 200 members, split, 2 hours": {
        "nodes": {"a": 100, "b": 100}, "watch": {"swim": {"members": ["a", "b"], "suspicion": "10s"}},
        "faults": [SPLIT, CRASH], "duration": "2h"},
    "Raft, 5 members, 2 days": {
        "nodes": {"a": 5}, "watch": {"raft": {"members": "a"}}, "faults": [CRASH, PAUSES], "duration": "2d"},
}
COMMANDS = {"run": ["run", "--down-to", "none", "--out", "run"], "story": ["timeline"],
            "page": ["timeline", "--html", "page.html"], "CSV": ["timeline", "--format", "csv"]}


def cost(program: Path, words: list[str], folder: str) -> tuple[float, float]:
    """Seconds and megabytes."""
    with subprocess.Popen([program, *words, "s.json", "-j1", "-q"], cwd=folder, stdout=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f"flatline {' '.join(words)} failed")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    print(f"{'':38}" + "".join(f"{name:>16}" for name in COMMANDS))
    for name, world in WORLDS.items():
        with tempfile.TemporaryDirectory() as folder:
            (Path(folder) / "s.json").write_text(json.dumps({"link": LINK, **world}))
            costs = [cost(Path(sys.argv[1]).resolve(), words, folder) for words in COMMANDS.values()]
        print(f"{name:38}" + "".join(f"{seconds:7.2f} s{memory:4.0f} MB" for seconds, memory in costs), flush=True)


if __name__ == "__main__":
    main()
