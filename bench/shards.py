#!/usr/bin/env python3
"""What shards cost: one process, two shards at once, and fifty one after the other, in turns. Medians of the ratios.

    python3 bench/shards.py build/flatline [ROUNDS]
"""

import json
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

BASE = {
    "down_to": "none",
    "nodes": {"worker": 10, "monitor": 1},
    "link": {"delay": {"gamma": {"shape": 2, "scale": "20ms"}}, "loss": 0.01},
    "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}},
    "detectors": [{"fixed_timeout": {"timeout": "3s"}}, {"phi_normal": {"threshold": 8}}],
}
SWEEPS = {
    "2,000 worlds": {"duration": "3h", "sweep": {"loss": {"from": 0.001, "to": 0.05, "points": 50},
                                                 "shape": {"from": 1, "to": 4, "points": 40}}},
    "1,000 replications": {"duration": "12h", "replications": 1000},
}


def processor_seconds():
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def main():
    program, rounds = str(Path(sys.argv[1]).resolve()), int(sys.argv[2]) if len(sys.argv) > 2 else 5
    for name, more in SWEEPS.items():
        ratios = {"two at once, time": [], "two at once, work": [], "fifty and merge, work": []}
        for _ in range(rounds):
            with tempfile.TemporaryDirectory() as folder:
                (Path(folder) / "s.json").write_text(json.dumps({"name": "shards", **BASE, **more}))

                def start(out, *options):
                    command = [program, "sweep", "s.json", "--out", out, "--jobs", "1", "--quiet", *options]
                    return subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL)

                def cost(work):
                    begun, used = time.monotonic(), processor_seconds()
                    work()
                    return time.monotonic() - begun, processor_seconds() - used

                def two():
                    for process in [start("two", "--shard", f"{i}/2") for i in (1, 2)]:
                        process.wait()

                def fifty():
                    for i in range(1, 51):
                        start("fifty", "--shard", f"{i}/50").wait()
                    subprocess.run([program, "merge", "fifty", "--quiet"], cwd=folder, stdout=subprocess.DEVNULL,
                                   check=True)

                one = cost(lambda: start("one").wait())
                both, many = cost(two), cost(fifty)
                ratios["two at once, time"].append(both[0] / one[0])
                ratios["two at once, work"].append(both[1] / one[1])
                ratios["fifty and merge, work"].append(many[1] / one[1])
        print(f"{name}: one process takes {one[1]:.0f} s")
        for what, each in ratios.items():
            print(f"  {what}: {statistics.median(each):.3f} of it")


if __name__ == "__main__":
    main()
