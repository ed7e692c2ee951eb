#!/usr/bin/env python3
"""What a partition costs: members are cut in half for one minute of five. Processor time on one core, and its growth.

    python3 bench/partition.py build/flatline [MEMBERS...]

The time follows the protocol's own work, so the table has that, too: the false verdicts of death, the bytes sent, and
how long a verdict lasts that is taken back. SWIM probes nobody whom it holds dead. So its halves rejoin only if a
member still trusts one of the other half when the cut ends. Then every member contradicts its death, and all others
must hear that.
"""

import csv
import json
import resource
import subprocess
import sys
import tempfile
from pathlib import Path

SECONDS = 300


def halves(protocol: str, members: int) -> dict[str, object]:
    return {
        "name": "cut in half",
        "nodes": {"a": members // 2, "b": members - members // 2},
        "link": {"delay": {"lognormal": {"median": "500us", "sigma": 0.5}}},
        "watch": {protocol: {"members": ["a", "b"]}},
        "faults": [{"partition": {"a": "a", "b": "b", "at": "1m", "length": "1m"}}],
        "warm_up": "10s",
        "duration": f"{SECONDS}s",
    }


def run(program: Path, scenario: dict[str, object]) -> tuple[float, dict[str, str]]:
    """The processor time, and the row of the verdicts of death."""
    with tempfile.TemporaryDirectory() as folder:
        (Path(folder) / "s.json").write_text(json.dumps(scenario))
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        subprocess.run([program, "run", "s.json", "--down-to", "none", "--jobs", "1", "--quiet"], cwd=folder,
                       check=True, stdout=subprocess.DEVNULL)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        with next(Path(folder).rglob("cells.csv")).open(newline="") as cells:
            dead = next(row for row in csv.DictReader(cells) if row["state"] == "dead")
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime, dead


def main() -> None:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    program = Path(sys.argv[1]).resolve()
    sizes = [int(text) for text in sys.argv[2:]] or [400, 800, 1600]
    print(f"{'':12}{'members':>8}{'seconds':>9}{'growth':>8}{'deaths':>10}{'MB sent':>9}"
          f"{'ms per MB':>11}{'lasts s':>9}")
    for protocol in ("memberlist", "swim"):
        last = 0.0
        for members in sizes:
            seconds, dead = run(program, halves(protocol, members))
            growth = f"{seconds / last:.1f}" if last else ""
            sent = float(dead["bytes_per_s"]) * SECONDS / 1e6
            lasts = f"{float(dead['mistake_duration_mean_s']):.0f}" if dead["mistake_duration_mean_s"] else "no end"
            print(f"{protocol:12}{members:8}{seconds:9.2f}{growth:>8}{dead['mistakes']:>10}{sent:9.0f}"
                  f"{1e3 * seconds / sent:11.1f}{lasts:>9}", flush=True)
            last = seconds


if __name__ == "__main__":
    main()
