#!/usr/bin/env python3
"""The time from a command to its whole answer, for ordinary questions.

    answers.py FLATLINE [OTHER_FLATLINE]

The other program runs each question in turn with the first, and adds the ratio of their CPU times.
"""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

STARTERS = {"init.json": "", "tcp.json": "--transport tcp", "checks.json": "--ping --transport udp",
            "ping.json": "--ping --nodes 50000"}
QUESTIONS = [*(f"sweep {name} --summary" for name in STARTERS),
             "sweep jobs.json --summary --within 90s --at-most 1/month",
             "sweep five.json --summary --down-to 1/year",
             "tune init.json",
             "tune small.json --within 10s --at-most 1000/month",
             "tune iot.json --within 20m --at-most 1/week --search between",
             "tune mqtt --set nodes=80000", "tune haproxy --set loss=0.02", "tune etcd"]


class Cost(NamedTuple):
    cpu: float
    elapsed: float
    megabytes: int


def cost_of(flatline: str, question: str, jobs: int, folder: str) -> Cost:
    shutil.rmtree(Path(folder, "results"), ignore_errors=True)
    begin = time.monotonic()
    process = subprocess.Popen([flatline, *question.split(), "-q", f"-j{jobs}"], cwd=folder, stdout=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode not in (0, 10):
        sys.exit(f"no answer to: {question}")
    return Cost(usage.ru_utime + usage.ru_stime, time.monotonic() - begin, usage.ru_maxrss // 1024)


def forecast(flatline: str, question: str, folder: str) -> str:
    if not question.startswith("sweep"):
        return ""
    plan = subprocess.check_output([flatline, *question.split(), "--dry-run"], cwd=folder, text=True)
    return str(re.findall(r"about (.*) on one core", plan)[0])


def main(flatline: str, other: str = "") -> None:
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(Path(__file__).with_name("answers"), folder, dirs_exist_ok=True)
        for name, options in STARTERS.items():
            subprocess.run([flatline, "init", name, *options.split()], cwd=folder, check=True, capture_output=True)
        print("| question | one thread | two threads | `--dry-run` | memory |" + (" faster by |" if other else ""))
        for question in QUESTIONS:
            one, two = (cost_of(flatline, question, jobs, folder) for jobs in (1, 2))
            cells = [f"`{question}`", f"{one.elapsed:.1f} s", f"{two.elapsed:.1f} s",
                     forecast(flatline, question, folder), f"{two.megabytes} MB"]
            if other:
                cells.append(f"{cost_of(other, question, 1, folder).cpu / one.cpu:.1f}")
            print(f"| {' | '.join(cells)} |", flush=True)


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    main(*(os.path.abspath(path) for path in sys.argv[1:]))
