#!/usr/bin/env python3
"""Asks seeded, ordinary questions, and prints the median, the 95th percentile and the slowest of their CPU times.

It also counts how often `--dry-run` foresees the time of a sweep within a factor of 2, or within 2 s.
"""

import argparse
import math
import os
import re
import resource
import shutil
import statistics
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple, Optional

from random_questions import question_of

ANSWERS = (0, 10, 12)  # The exit codes of targets that are met, missed and undecided.


class Timing(NamedTuple):
    seconds: float
    code: int
    foreseen: Optional[float]

    def is_foreseen(self) -> bool:
        return self.foreseen is not None and (abs(self.foreseen - self.seconds) <= 2
                                              or self.seconds / 2 <= self.foreseen <= 2 * self.seconds)


def foreseen_seconds(command: list[str], folder: Path) -> Optional[float]:
    plan = subprocess.run([*command, "--dry-run"], cwd=folder, capture_output=True, text=True, check=False).stdout
    found = re.search(r"about ([\d.]+) (s|min|h) on one core", plan)
    return float(found[1]) * {"s": 1, "min": 60, "h": 3600}[found[2]] if found else None


def ask(seed: int, options: argparse.Namespace, top: Path) -> Timing:
    question, folder = question_of(seed), top / str(seed)
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    for name, text in question.files.items():
        (folder / name).write_text(text)
    command = [options.flatline, *question.words, "-q", "-j1"]
    foreseen = foreseen_seconds(command, folder) if question.words[0] == "sweep" and options.dry_run else None
    with open(folder / "answer.txt", "w") as answer:
        process = subprocess.Popen(command, cwd=folder, stdout=answer, stderr=answer)
        resource.prlimit(process.pid, resource.RLIMIT_CPU, (options.limit, options.limit))
        _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    timing = Timing(usage.ru_utime + usage.ru_stime, process.returncode, foreseen)
    plan = "" if foreseen is None else f"foreseen {foreseen:.1f} s"
    line = f"{seed:5} {timing.seconds:6.1f} s {plan:17} exit {timing.code:<3}{question.about}: "
    print(line + " ".join(question.words) + "\n", end="", flush=True)
    return timing


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("flatline", type=lambda path: str(Path(path).resolve()))
    parser.add_argument("seeds", nargs="+", help="such as 1-100, or 7 12")
    parser.add_argument("--keep", type=Path, help="a folder that keeps each question and its answer, for a profiler")
    parser.add_argument("--limit", type=int, default=120, help="stop a question after so many seconds of CPU time")
    parser.add_argument("--jobs", type=int, default=1, help="questions at once")
    parser.add_argument("--no-dry-run", dest="dry_run", action="store_false")
    options = parser.parse_args()
    spans = [[int(end) for end in span.split("-")] for span in options.seeds]
    seeds = [seed for span in spans for seed in range(span[0], span[-1] + 1)]
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(options.jobs) as pool:
        timings = list(pool.map(lambda seed: ask(seed, options, options.keep or Path(scratch)), seeds))
    seconds = sorted(timing.seconds for timing in timings)
    tail = seconds[math.ceil(0.95 * len(seeds)) - 1]
    print(f"median {statistics.median(seconds):.1f} s, 95th percentile {tail:.1f} s, slowest {seconds[-1]:.1f} s; "
          f"{sum(timing.code not in ANSWERS for timing in timings)} without an answer")
    if plans := [timing for timing in timings if timing.foreseen is not None]:
        print(f"--dry-run foresaw {sum(timing.is_foreseen() for timing in plans)} of {len(plans)} sweeps")


if __name__ == "__main__":
    main()
