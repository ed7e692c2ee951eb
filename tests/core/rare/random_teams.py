#!/usr/bin/env python3
"""Holds the estimates of random teams against long counts.

    random_teams.py PROGRAM FIRST_SEED LAST_SEED [FOLDER]

The faults are frequent enough for a count of some seconds, which FOLDER keeps for the next time.
"""

import csv
import io
import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path

RATE = "false_alarms_per_node_month"
FEWEST = 12  # counted false alarms of a row that is compared
MESSAGES = 2.5e7  # of one count


def random_watch(draw, size):
    """The protocol, further keys, the usual loss, and about how many messages it sends in a second."""
    kind = draw.choice(["swim", "swim", "memberlist", "counters", "cassandra", "raft", "raft", "session", "lease"])
    members = ["a", "b"]
    if kind == "swim":
        watch = {"members": members, "suspicion": draw.choice(["0s", "2s", "4s", "6s"]),
                 "indirect": draw.choice([1, 3])}
        return {"swim": watch}, {}, [0, 0.005, 0.02], 3 * size
    if kind == "memberlist":
        watch = {"members": members, "suspicion_mult": draw.choice([2, 4])}
        return {"memberlist": watch}, {}, [0, 0.01, 0.08], 5 * size
    if kind == "counters":
        fan_out = draw.choice([1, 1, 2])
        watch = {"members": members, "fan_out": fan_out, "fail_after": f"{draw.randint(11, 15) // fan_out}s"}
        return {"gossip": watch}, {}, [0, 0.01, 0.05], 3 * fan_out * size
    if kind == "cassandra":
        detector = draw.choice([{"cassandra": {"phi_convict_threshold": draw.choice([2.2, 3, 5])}},
                                {"fixed_timeout": {"timeout": draw.choice(["5s", "6s", "8s"])}}])
        watch = {"members": members, "style": "cassandra"}
        return {"gossip": watch}, {"detectors": [detector]}, [0, 0.01, 0.05], size * (6 + size)
    if kind == "raft":
        product = draw.choice(["etcd", "etcd", "hashicorp", "paper"])
        watch = {"members": members, "product": product, "heartbeat_interval": "250ms", "pre_vote": draw.random() < 0.5,
                 "election_timeout": draw.choice(["1250ms", "2s"])}
        return {"raft": watch}, {}, [0, 0.02, 0.1], 12 * size
    if kind == "session":
        watch = {"clients": "b", "servers": "a", "timeout": "4s", "tick": "500ms"}
        return {"session": watch}, {}, [0, 0.002], 3 * size
    return {"lease": {"holders": "b", "grantors": "a", "ttl": "6s"}}, {}, [0, 0.002], 3 * size


def random_team(seed):
    draw = random.Random(seed)
    size = draw.choice([5, 6, 9, 14])
    watch, more, losses, messages = random_watch(draw, size)
    few = 1 if "session" in watch or "lease" in watch else draw.choice([1, 2])
    if "raft" in watch:
        messages, size = messages / size * (3 if size < 9 else 5), 3 if size < 9 else 5

    def length(median_s):
        return draw.choice([{"lognormal": {"median": f"{median_s}s", "sigma": 1.1}},
                            {"exponential": {"mean": f"{2 * median_s}s"}}])

    link = {"delay": {"lognormal": {"median": "3ms", "sigma": 0.6}}, "loss": draw.choice(losses)}
    extra = draw.choice(["", "", "", "bursts", "jitter", "tcp", "bad member"])
    if extra == "bursts":
        bursts = {"good_mean": "20m", "bad_mean": "2s", "loss_good": link["loss"], "loss_bad": 0.9}
        link["loss"] = {"gilbert_elliott": bursts}
    if extra == "jitter":
        link["delay"] = {"lognormal": {"median": "20ms", "sigma": 1.1}}
    if extra == "tcp":
        link["transport"] = "tcp"
    if extra == "bad member":
        more["links"] = [{"from": "a/0", "to": "b", "loss": 0.1, "both_ways": True}]
    faults = [{"stall": {"nodes": draw.choice(["b", ["a", "b"]]), "mean_time_between": draw.choice(["10m", "1h"]),
                         "length": length(0.8)}}] if draw.random() < 0.6 else []
    # A partition can split SWIM without suspicion for good, and the count is then no steady rate.
    if draw.random() < 0.3 and watch.get("swim", {}).get("suspicion") != "0s":
        faults.append({"partition": {"a": "a", "b": "b", "mean_time_between": "1h", "length": length(1.5)}})
    slower = 4 if extra in ("bursts", "tcp") else 1
    return {"name": f"team-{seed}", "nodes": {"a": few, "b": size - few}, "watch": watch, "link": link,
            "faults": faults, "replications": 10, "duration": f"{int(MESSAGES / messages / slower / 10)}s", **more}


def rows_of(program, scenario):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "s.json").write_text(json.dumps(scenario))
        done = subprocess.run([program, "run", "s.json", "-qj1", "--format", "csv"], cwd=folder, text=True,
                              stdout=subprocess.PIPE, check=True)
    return list(csv.DictReader(io.StringIO(done.stdout)))


def compare(program, seed, kept=None):
    """For each row with enough counted alarms: whether the two intervals overlap, and a line on it."""
    scenario = random_team(seed)
    file = Path(kept or "/nonexistent", f"{seed}.json")
    counts = json.loads(file.read_text()) if file.exists() else rows_of(program, scenario)
    if kept:
        file.write_text(json.dumps(counts))
    estimates = rows_of(program, {**scenario, "duration": "10s", "replications": 1, "down_to": "1/year"})
    for count, estimate in zip(counts, estimates):
        if int(count["mistakes"]) >= FEWEST:
            true, found = ([float(row[RATE + end] or 0) for end in ("", "_lo", "_hi")] for row in (count, estimate))
            holds = found[1] <= true[2] and true[1] <= found[2] and "counted" not in estimate["estimated"]
            said = " against ".join("{:.3g} ({:.3g} to {:.3g})".format(*rate) for rate in (found, true))
            yield holds, f"{seed} {count['kind']} {count['state']}: {said}"


if __name__ == "__main__":
    results = []
    for number in range(int(sys.argv[2]), int(sys.argv[3]) + 1):
        for result in compare(str(Path(sys.argv[1]).resolve()), number, *sys.argv[4:]):
            results.append(result[0])
            print("holds " if result[0] else "MISSES", result[1], flush=True)
    print(sum(results), "of", len(results), "intervals overlap")
