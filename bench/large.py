#!/usr/bin/env python3
"""The CPU time and memory of each command and of the Python module, on a small and on a ten times larger input.

    large.py FLATLINE [WORD]

With a WORD, it runs only the jobs whose names have it. Work that grows in step with its input takes at most ten times
as long.
"""

import glob
import json
import os
import random
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

NOTEBOOKS = Path(__file__).resolve().parents[1] / "notebooks"
LIMITS = "--within 10s --at-most 1/month"
ANSWERS = (0, 10, 12)
Scenario = dict[str, Any]


def pause(nodes: Any, hours: int = 3, median_ms: int = 200) -> Scenario:
    length = {"lognormal": {"median": f"{median_ms}ms", "sigma": 1}}
    return {"stall": {"nodes": nodes, "mean_time_between": f"{hours}h", "length": length}}


def write_scenario(**changes: Any) -> None:
    usual = {"nodes": {"worker": 20, "monitor": 1}, "link": {"round_trip": "40ms", "jitter": "10ms", "loss": 0.02},
             "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}}, "faults": [pause("worker")]}
    Path("s.json").write_text(json.dumps(usual | changes))


def nodes(size: int) -> None:
    write_scenario(nodes={"worker": size, "monitor": 1})


def links(size: int) -> None:
    own = [{"from": f"worker/{i}", "to": "monitor", "round_trip": f"{30 + i % 300}ms", "loss": 0.02 * (i + 1) / size}
           for i in range(size)]
    write_scenario(nodes={"worker": size, "monitor": 1}, links=own)


def faults(size: int) -> None:
    write_scenario(faults=[pause("worker", 3 * size + i, 100 + i % 50) for i in range(size)])


def mesh(size: int) -> None:
    write_scenario(nodes={"worker": size}, watch={"all_to_all": {"members": "worker", "interval": "1s"}})


def swim(size: int) -> None:
    write_scenario(nodes={"worker": size}, watch={"swim": {"members": "worker", "period": "500ms"}})


def entries(size: int) -> None:
    names = [f"group{i}" for i in range(size)]
    write_scenario(nodes=dict.fromkeys(names, 3) | {"monitor": 1}, faults=[pause(names)],
                   watch=[{"push": {"from": name, "to": "monitor", "interval": f"{500 + 5 * (i % 100)}ms"}}
                          for i, name in enumerate(names)])


def rows(size: int) -> None:
    write_scenario(duration="1h", down_to="none", detectors=[{"fixed_timeout": {"timeout": "3s"}}],
                   sweep={"timeout": {"from": "2s", "to": "60s", "points": size}})
    subprocess.run([os.environ["FLATLINE"], "sweep", "s.json", "--out", "r", "-q"], check=True, capture_output=True)


def pings(size: int) -> None:
    draw = random.Random(1)
    with open("log", "w") as log:
        log.write("PING 192.0.2.1 (192.0.2.1) 56(84) bytes of data.\n")
        for i in range(size):
            ms = 20 * draw.lognormvariate(0, 0.3)
            if draw.random() > 0.005:
                log.write(f"[{1.7e9 + i + ms / 1000:.6f}] 64 bytes from 192.0.2.1: icmp_seq={(i + 1) % 65536} ttl=60 "
                          f"time={ms:.1f} ms\n")


def manifests(size: int) -> None:
    Path("pods").mkdir()
    for i in range(size):
        Path(f"pods/{i}.yaml").write_text(
            f"apiVersion: v1\nkind: Pod\nmetadata:\n  name: app{i}\nspec:\n  containers:\n  - name: app\n"
            "    image: app\n    livenessProbe:\n      httpGet: {path: /, port: 80}\n"
            f"      periodSeconds: {2 + i % 10}\n      failureThreshold: {2 + i // 10 % 6}\n")


class Job(NamedTuple):
    name: str
    prepare: Callable[[int], None]
    size: int  # of the large input
    command: str  # or, with a space in front, an expression of Python


JOBS = [
    Job("`sweep`: nodes", nodes, 100_000, f"sweep s.json --summary {LIMITS} -q -j1"),
    Job("`sweep`: nodes with links of their own", links, 300, f"sweep s.json --summary {LIMITS} -q -j1"),
    Job("`sweep`: faults", faults, 300, f"sweep s.json --summary {LIMITS} -q -j1"),
    Job("`sweep`: members of a mesh", mesh, 300, f"sweep s.json --summary {LIMITS} -q -j1"),
    Job("`sweep`: members of SWIM", swim, 300, f"sweep s.json --summary {LIMITS} -q -j1"),
    Job("`sweep`: entries of `watch`", entries, 30, f"sweep s.json --summary {LIMITS} -q -j1"),
    Job("`validate`: entries of `watch`", entries, 1000, "validate s.json"),
    Job("`run`: nodes", nodes, 100_000, "run s.json -q -j1"),
    Job("`timeline`: nodes", nodes, 100_000, "timeline s.json"),
    Job("`explain causes`: nodes", nodes, 100_000, "explain causes s.json"),
    Job("`tune`: nodes", nodes, 100_000, f"tune s.json {LIMITS} -q -j1"),
    Job("`inspect`: pings", pings, 2_000_000, "inspect log"),
    Job("`replay`: pings", pings, 2_000_000, "replay log --detector phi_normal --set threshold=8 -q"),
    Job("`fit`: pings", pings, 2_000_000, "fit log"),
    Job("`tune`: pings", pings, 2_000_000, f"tune log {LIMITS} -q -j1"),
    Job("`check`: manifests, with 60 settings", manifests, 2000, "check pods/*.yaml --within 60s -q"),
    Job("`report`: rows", rows, 20_000, "report r"),
    Job("`compare`: rows", rows, 20_000, "compare r r"),
    Job("`figure`: rows", rows, 20_000, "figure r"),
    Job("`verify`: rows", rows, 20_000, "verify r -j1"),
    Job("Python, `sweep`: nodes", nodes, 100_000, " flatline.sweep('s.json', within='10s', at_most='1/month', jobs=1)"),
    Job("Python, `read`: rows", rows, 20_000, " flatline.read('r').rows"),
    Job("Python, `.detection`: rows", rows, 20_000, " flatline.read('r').detection"),
]


def cost_of(job: Job, size: int) -> tuple[float, int]:
    """Seconds and megabytes."""
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        job.prepare(size)
        words = [path for word in job.command.split() for path in (sorted(glob.glob(word)) or [word])]
        command = ([sys.executable, "-B", "-c", "import flatline;" + job.command] if job.command.startswith(" ")
                   else [os.environ["FLATLINE"], *words])
        with open("said", "w") as said:
            process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=said)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode not in ANSWERS:
            sys.exit(f"no answer to {job.name}: {Path('said').read_text()}")
        os.chdir(NOTEBOOKS)
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss // 1024


def main(flatline: str, word: str = "") -> None:
    os.environ.update(FLATLINE=os.path.abspath(flatline), PYTHONPATH=str(NOTEBOOKS))
    print("| job | size | CPU time | with a tenth | memory |")
    for job in JOBS:
        if word in job.name:
            (small, _), (large, megabytes) = cost_of(job, job.size // 10), cost_of(job, job.size)
            print(f"| {job.name} | {job.size:,} | {large:.1f} s | {small:.1f} s | {megabytes} MB |", flush=True)


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    main(*sys.argv[1:])
