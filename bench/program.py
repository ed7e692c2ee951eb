#!/usr/bin/env python3
"""What flatline itself takes beside a --program, which is timeouts.c here. It needs a C compiler.

    program.py FLATLINE
"""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

LAN: dict[str, object] = {"delay": {"lognormal": {"median": "20ms", "sigma": 0.6}}, "loss": 0.02}
TCP = dict(LAN, transport="tcp")
REORDERING = {"delay": {"exponential": {"mean": "500ms"}}, "loss": 0.02}
# The name, the link, monitors, days and settings.
CASES = [("one setting", LAN, 1, 30, 1), ("ten times as long", LAN, 1, 300, 1), ("eight settings", LAN, 1, 30, 8),
         ("three monitors", LAN, 3, 10, 1), ("tcp", TCP, 1, 30, 1),
         ("1 in 15 overtaken", REORDERING, 1, 30, 1)]


def measure(arguments: list[str]) -> tuple[float, float, int]:
    """The CPU seconds of flatline alone and of its programs, and the peak of memory in MB."""
    process = subprocess.Popen(arguments, stdout=subprocess.DEVNULL)
    os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)
    fields = Path(f"/proc/{process.pid}/stat").read_text().rpartition(") ")[2].split()
    user, system, children_user, children_system = (int(ticks) / os.sysconf("SC_CLK_TCK") for ticks in fields[11:15])
    _, process.returncode, usage = os.wait4(process.pid, 0)
    if process.returncode != 0:
        sys.exit("flatline failed")
    return user + system, children_user + children_system, usage.ru_maxrss // 1024


def main(flatline: str) -> None:
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["cc", "-O2", "-o", f"{folder}/timeouts", Path(__file__).with_name("timeouts.c")], check=True)
        print("ns of CPU time for each heartbeat and setting")
        print(f"{'':20}{'heartbeats':>12}{'flatline':>10}{'program':>9}{'memory':>9}")
        for number, (name, link, monitors, days, settings) in enumerate(CASES):
            Path(folder, "s.json").write_text(json.dumps({
                "nodes": {"worker": 1, "monitor": monitors}, "link": link, "duration": f"{days}d",
                "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}}}))
            own, program, megabytes = measure([
                flatline, "sweep", f"{folder}/s.json", "--program", f"c={folder}/timeouts", "--out",
                f"{folder}/{number}", "--axis", "c.setting=" + ",".join(str(2.5 + i) for i in range(settings)), "-j1",
                "-q"])
            heartbeats = monitors * days * 86400
            each = 1e9 / (heartbeats * settings)
            print(f"{name:20}{heartbeats:12,}{own * each:10.0f}{program * each:9.0f}{megabytes:6} MB")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
