"""Sweeps shipped scenarios with two programs. Counts must be equal, and other figures within a billionth.

    other_machine.py PROGRAM OTHER_COMMAND...
"""

import csv
import math
import subprocess
import sys
import tempfile
from pathlib import Path

CASES = ("tutorial-monitor", "phi-against-fixed", "wan-ping-timeout", "leader-election", "rack-uplink", "clock-step",
         "tutorial-monitor --set transport=tcp --set duration=1h --down-to 1/day")


def cells(command, case):
    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run([*command, "sweep", *case.split(), "--all", "-q", "--out", folder],
                              stdout=subprocess.DEVNULL, check=False)
        if done.returncode not in (0, 10):
            sys.exit(f"{case}: {command[-1]} ended with {done.returncode}")
        return [(f"{table}, {column}", text) for table in ("cells.csv", "mistakes.csv")
                for row in csv.DictReader(Path(folder, table).read_text().splitlines()) for column, text in row.items()]


def is_rounding(a, b):
    try:
        return not (a.isdigit() and b.isdigit()) and math.isclose(float(a), float(b), rel_tol=1e-9)
    except ValueError:
        return False


def main(program, *other):
    for case in CASES:
        here, there = cells([program], case), cells(other, case)
        unequal = [(place, a, b) for (place, a), (_, b) in zip(here, there) if a != b]
        wrong = [one for one in unequal if not is_rounding(*one[1:])]
        if wrong or not here or len(here) != len(there):
            sys.exit(f"{case}: {len(here)} and {len(there)} values, and these differ: {wrong[:5]}")
        print(f"{case}: all counts are equal; {len(unequal)} of {len(here)} values differ by rounding", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
