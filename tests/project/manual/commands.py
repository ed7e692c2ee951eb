#!/usr/bin/env python3
"""Runs every `flatline ...` line that the manuals show, in the order of each manual, with files like its reader's.

    commands.py FLATLINE [MANUAL...]

A command that is still at work after a while is ended: by then it has read its options and files, and has found
nothing wrong. pages.py runs the blocks that show what the program says (```console). Standard library only.
"""

import gzip
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

from links import manuals

SOURCE = Path(__file__).resolve().parents[3]
BLOCK = re.compile(r"^```(?P<language>\w*)\n(?P<fenced>.*?)^```$|(?P<indented>(?:^ {4,}.*\n)+)",
                   re.MULTILINE | re.DOTALL)
WHILE_S = 0.3
QUICK_S, QUICK = 30, "flatline fit "  # comes to its end: later commands use what it writes
GOOD_EXITS = (0, 10, 75, 128 + signal.SIGTERM, -signal.SIGTERM)  # 10: no setting does what was asked; 75: ended
# What a manual writes for something that only its reader has.
OF_THE_READER = (("monitor-host:", "127.0.0.1:"), ("db2:", "127.0.0.1:"), ("/shared/", "shared/"),
                 ("results/NAME", "results/mine"), ("flatline submit", "flatline submit --print"))


def commands_of(manual):
    """The commands in the code blocks of a manual; a backslash at the end of a line joins it to the next."""
    found = []
    for block in BLOCK.finditer(manual):
        if block["language"] == "console":
            continue
        text = (block["fenced"] or block["indented"] or "").replace("\\\n", " ")
        for line in text.splitlines():
            line = line.strip().removeprefix("$ ")
            if line.startswith("flatline "):
                found.append(line)
    return found


def fill(folder, flatline):
    """The files that the manuals speak of."""
    def write(name, text):
        (folder / name).write_text(text)

    (folder / "scenarios").symlink_to(SOURCE / "scenarios")
    (folder / "docs").symlink_to(SOURCE / "docs")
    own = (SOURCE / "scenarios/database-failover.json").read_text()
    for name in ("scenario.json", "before.json", "after.json"):
        write(name, own)
    write("service.conf", "interval=5s\nmisses=4\n")
    write("mine.json", (SOURCE / "scenarios/systems/zookeeper.json").read_text())
    write("system.log", "".join(f"INFO  [GossipStage:1] 2026-03-0{day} 10:0{minute}:00,000 Gossiper.java:1011 - "
                                f"InetAddress /10.0.0.7 is now {state}\n"
                                for day in range(1, 9) for minute, state in ((0, "DOWN"), (1, "UP"))))
    (folder / "node1").mkdir()
    write("node1/system.log", (folder / "system.log").read_text())
    write("prometheus.json", json.dumps({"status": "success", "data": {"resultType": "matrix", "result": [
        {"metric": {"__name__": "kube_node_status_condition", "node": "node-7", "condition": "Ready",
                    "status": "unknown"},
         "values": [[1790000000 + 15 * step, str(int(step % 200 <= 3))] for step in range(9000)]}]}}))
    trace = (SOURCE / "scenarios/traces/busy-host.csv.gz").read_bytes()
    for name in ("mine.csv.gz", "lan.csv.gz", "my-host.csv.gz"):
        (folder / name).write_bytes(trace)
    write("ping.txt", "".join(f"[{1700000000 + i}.02] 64 bytes from h: icmp_seq={i} ttl=60 time=2{i % 7} ms\n"
                              for i in range(1, 2000)))
    for name in ("gc-1.log", "gc-2.log"):
        write(name, "".join(f"[{i * 60}.000s][info][gc] GC({i}) Pause Young (Normal) 9M->4M(64M) {50 + i % 7 * 9}.0ms\n"
                            for i in range(1, 400)))
    write("arrivals.csv", "arrival_ms\n0\n1000\n2000\n")
    write("service.log", "".join(f"{1772323200 + i} heartbeat from db-1\n" for i in range(20)))
    write("times.csv", "time_ms\n6000\n")
    write("pairs.csv", "tx_ms,rx_ms\n" + "".join(f"{i * 100},{i * 100 + 3 + i % 5}\n" for i in range(2000)))
    write("rtt.tsv", "0\t20\t90\n20\t0\t80\n90\t80\t0\n")
    beats = "".join(f"{i * 100_000_000 + i % 7 * 1_000_000},{i}\n" for i in range(5000))
    node = "timestamp_start_send,numseq\n" + beats
    (folder / "node5.csv.gz").write_bytes(gzip.compress(node.encode()))
    (folder / "data/Node5").mkdir(parents=True)
    write("data/Node5/sentinterval.csv", node)
    for plugin in Path(flatline).parent.glob("**/lib*.so"):
        if not (folder / plugin.name).exists():
            (folder / plugin.name).symlink_to(plugin)
    small = json.dumps({"name": "mine", "duration": "1h", "nodes": {"a": 1, "b": 1}, "link": {"delay": "1ms"},
                        "watch": {"push": {"from": "a", "to": "b", "interval": "1s"}},
                        "detectors": [{"fixed_timeout": {"timeout": "3s"}}]})
    write("small.json", small)
    for name in ("mine", "old", "new"):
        subprocess.run([flatline, "run", "small.json", "--out", f"results/{name}", "-q"], cwd=folder, check=True,
                       stdout=subprocess.DEVNULL)


def problem_of(command, folder, environment):
    """What goes wrong within a while, or None."""
    for shown, real in OF_THE_READER:
        command = command.replace(shown, real)
    command = command.removesuffix("&")  # what would go on behind is ended like the others
    if " record " in command:  # its file is there already, for those who read it later
        command = command.replace("--out ", "--out new-")
    if re.match(r"flatline init *($|#|--)", command):  # its reader has no scenario yet
        (folder / "scenario.json").unlink(missing_ok=True)
    with subprocess.Popen(["bash", "-c", f"exec {command}"], cwd=folder, env=environment, stdin=subprocess.DEVNULL,
                          stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as running:
        try:
            _, said = running.communicate(timeout=QUICK_S if QUICK in command else WHILE_S)
        except subprocess.TimeoutExpired:
            running.send_signal(signal.SIGTERM)
            _, said = running.communicate()
    return None if running.returncode in GOOD_EXITS else f"exit code {running.returncode}\n{said}"


def main(arguments):
    if not arguments:
        print(__doc__, file=sys.stderr)
        return 2
    flatline = Path(arguments[0]).resolve()
    # flatline writes summary.md, and its command needs the folder in which it was given.
    pages = [path for path in manuals(SOURCE) if path.name != "summary.md"]
    chosen = [Path(name).resolve() for name in arguments[1:]] or pages
    count = failed = 0
    for manual in chosen:
        commands = commands_of(manual.read_text(encoding="utf-8"))
        if not commands:
            continue
        with tempfile.TemporaryDirectory(prefix="flatline-manual-") as name:
            folder = Path(name)
            fill(folder, str(flatline))
            (folder / "programs").mkdir()
            (folder / "programs/flatline").symlink_to(flatline)
            environment = {**os.environ, "PATH": f"{folder}/programs:{os.environ['PATH']}"}
            for command in commands:
                count += 1
                problem = problem_of(command, folder, environment)
                if problem:
                    failed += 1
                    print(f"{manual.relative_to(SOURCE)}: $ {command}\n{problem}")
    print(f"{count} commands, {failed} failed")
    return 1 if failed or (count < 25 and not arguments[1:]) else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
