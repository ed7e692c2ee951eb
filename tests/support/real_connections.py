"""The trials of Socket.IO and Mosquitto in tests/data/trials/connections.json, each case as a scenario.

tests/core/against_trials and tools/validation compare both. Every value comes from the settings of the trials, or from
the source of the product.
"""

import csv
import json
import subprocess
import tempfile
from pathlib import Path

from program import DATA

TRIALS = json.loads((DATA / "trials/connections.json").read_text(encoding="utf-8"))
NODES, REPLICATIONS = 50, 60  # a replication has one phase of Mosquitto's scan


def cases(trouble):
    return [case for case in TRIALS["cases"] if case["trouble"].endswith(trouble)]


def judge(case):
    """The end whose rule decides: the one that is awake, or else the one that pings."""
    if case["patient"] or case["trouble"] == "client pause":
        return "server"
    return "client" if case["trouble"] == "server pause" or case["product"] == "mosquitto" else "server"


def rule(case, end):
    """How one end watches the other."""
    interval, wait = case["interval"], case["wait"]
    if (case["product"], end) in (("socket.io", "server"), ("mosquitto", "client")):
        return {"watch": {"pull": {"from": "judge", "to": "peer", "interval": f"{interval}s", "timeout": f"{wait}s",
                                   "next": "after_reply", "fall": 1, "rise": 1}}}
    push = {"from": "peer", "to": "judge", "interval": f"{interval}s", "on_monitor_wake": "timers"}
    detector = {"fixed_timeout": {"timeout": f"{interval + wait}s"}}
    if case["product"] == "mosquitto":
        detector["check_every"] = "6s"  # its scan, up to release 2.0.20
    return {"watch": {"push": push}, "detectors": [detector]}


def simulate(flatline, case, end, loss=0, **more):
    delay = {"lognormal": {"median": f"{TRIALS['delay']['median_s']}s", "sigma": TRIALS["delay"]["sigma"]}}
    scenario = {"name": "trial", "nodes": {"peer": NODES, "judge": 1}, **rule(case, end), **more,
                "link": {"transport": "tcp", "delay": delay, "loss": loss}}
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "trial.json").write_text(json.dumps(scenario), encoding="utf-8")
        done = subprocess.run([flatline, "run", "trial.json", "--quiet", "--jobs", "1", "--format", "csv"], cwd=folder,
                              check=True, stdout=subprocess.PIPE, text=True)
    return next(csv.DictReader(done.stdout.splitlines()))


def noticed_s(flatline, case, end):
    """Mean, median and 90 % quantile of the time in which this end notices a crash."""
    row = simulate(flatline, case, end, duration=f"{20 * case['interval']}s", replications=REPLICATIONS)
    return {part: float(row[f"detection_time_{part}_s"]) for part in ("mean", "p50", "p90")}


def share_lost(flatline, case):
    """The share of the connections that one pause or one cut ends."""
    end, when = judge(case), {"at": "5m", "length": f"{case['amount']}s"}
    fault = {"stall": {"nodes": "judge" if case["trouble"] == f"{end} pause" else "peer", **when}}
    if case["trouble"] == "cut":
        fault = {"partition": {"a": "peer", "b": "judge", **when}}
    row = simulate(flatline, case, end, faults=[fault], duration="10m", replications=REPLICATIONS)
    return int(row["mistakes"]) / (NODES * REPLICATIONS)


def disconnects_an_hour(flatline, case):
    """Per hour in which the peer is trusted: the real time counts only while the connection is open."""
    row = simulate(flatline, case, judge(case), case["amount"], duration=f"{1000 * case['interval']}s", replications=10)
    return float(row["mistake_rate_per_hour"] or 0) / float(row["query_accuracy"])
