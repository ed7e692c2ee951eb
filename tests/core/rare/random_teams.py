#!/usr/bin/env python3
"""Holds the estimates and the crash experiments of random teams against long counts.

    random_teams.py PROGRAM FIRST_SEED LAST_SEED [FOLDER]

The seed picks the protocol in turn. The faults are frequent enough for a count of some seconds, which FOLDER keeps for
the next time.
"""

import csv
import io
import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path

RATE, P99 = "false_alarms_per_node_month", "detection_time_p99_s"
FEWEST = 12  # counted false alarms of a row that is compared
MESSAGES = 2.5e7  # of one count
KINDS = ["swim", "raft", "lease", "memberlist", "session", "vrrp", "counters", "raft", "lease", "totem", "cassandra",
         "quorum", "controller"]


def random_watch(draw, kind, size):
    """The protocol, further keys, the usual loss, and about how many messages it sends in a second."""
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
    if kind == "vrrp":
        return {"vrrp": {"members": members, "preempt": draw.random() < 0.5}}, {}, [0, 0.002, 0.03], size
    if kind == "totem":
        return {"totem": {"members": members}}, {}, [0, 0.002], 10 * size
    if kind == "quorum":
        product = draw.choice(["sentinel", "sentinel", "redis_cluster", "orleans"])
        sides = {"monitors": "b", "of": "a"} if product == "sentinel" else {"monitors": members, "of": members}
        return {"quorum": {"product": product, **sides, "timeout": "4s"}}, {}, [0, 0.002], 3 * size * size
    if kind == "controller":
        watch = {"controller": "a", "nodes": "b", "interval": "2s", "grace": "6s", "check_every": "1s",
                 "evict": {"toleration": "10s"}}
        return {"controller": watch}, {}, [0, 0.002], 2 * size
    if kind == "session":
        watch = {"clients": "b", "servers": "a", "timeout": "4s", "tick": "500ms"}
        return {"session": watch}, {}, [0, 0.002], 4 * size
    return {"lease": {"holders": "b", "grantors": "a", "ttl": "6s"}}, {}, [0, 0.002], 2 * size


def random_faults(draw, can_split):
    def length(median_s):
        return draw.choice([{"lognormal": {"median": f"{median_s}s", "sigma": 1.1}},
                            {"exponential": {"mean": f"{2 * median_s}s"}}])

    def fault(kind, share, gaps, **keys):
        return [{kind: {**keys, "mean_time_between": draw.choice(gaps)}}] if draw.random() < share else []

    groups = ["a", "b", ["a", "b"]]
    start = {"slow_start": "1s..8s"} if draw.random() < 0.25 else {}
    # A partition can split SWIM for good, and the count is then no steady rate.
    return (fault("stall", 0.6, ["10m", "1h"], nodes=draw.choice(groups[1:]), length=length(0.8))
            + fault("stall", 0.4, ["5m", "20m"], nodes="b/0", length=length(3))
            + fault("stall", 0.25, ["3h", "12h"], nodes=draw.choice(groups), length=length(60))
            + fault("overload", 0.2, ["4h"], nodes=draw.choice(groups), length="3s..15s",
                    drain=draw.choice([0.1, 0.5]))
            + fault("partition", 0 if can_split else 0.3, ["1h"], a="a", b="b", length=length(draw.choice([1.5, 30])))
            + fault("crash", 0.75, ["40m", "2h"], nodes=draw.choice([["a", "b"], ["a", "b"], "b"]),
                    down=draw.choice(["2m", "5m", "1m..4m"]), **start))


def random_team(seed):
    draw, kind = random.Random(seed), KINDS[seed % len(KINDS)]
    few, size = draw.choice([1, 2]), draw.choice([5, 6, 9, 14])
    if kind in ("raft", "vrrp", "totem", "quorum"):
        few, size = 1, draw.choice([4, 6] if kind == "quorum" else [3, 5])
    if kind in ("lease", "session", "controller"):
        few = 1 if kind == "controller" else draw.choice([1, 3])
        size = few + (draw.choice([2, 3]) if kind == "lease" else size - 1)
    watch, more, losses, messages = random_watch(draw, kind, size)
    link = {"delay": {"lognormal": {"median": "3ms", "sigma": 0.6}}, "loss": draw.choice(losses)}
    extra = draw.choice(["", "", "", "", "bursts", "jitter", "tcp", "bad link"])
    if extra == "bursts":
        bursts = {"good_mean": "20m", "bad_mean": "2s", "loss_good": link["loss"], "loss_bad": 0.9}
        link["loss"] = {"gilbert_elliott": bursts}
    if extra == "jitter":
        link["delay"] = {"lognormal": {"median": "20ms", "sigma": 1.1}}
    if extra == "tcp":
        link["transport"] = "tcp"
    if extra == "bad link":
        more["links"] = [{"from": "a/0", "to": "b", "loss": 0.1, "both_ways": True}]
    slower = 3 if extra in ("bursts", "tcp") else 1
    faults = random_faults(draw, kind in ("swim", "memberlist"))
    if draw.random() < 0.4:  # Repairs take far longer than a trial follows them.
        repair = {"nodes": ["a", "b"], "mean_time_between": "12h", "down": draw.choice(["2h", "10m..90m"])}
        faults = [fault for fault in faults if "crash" not in fault] + [{"crash": repair}]
    return {"name": f"team-{seed}", "nodes": {"a": few, "b": size - few}, "watch": watch, "link": link,
            "faults": faults, "replications": 2,
            "duration": f"{int(MESSAGES / messages / slower / 2)}s", **more}


def rows_of(program, scenario):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "s.json").write_text(json.dumps(scenario))
        done = subprocess.run([program, "run", "s.json", "-qj1", "--format", "csv"], cwd=folder, text=True,
                              stdout=subprocess.PIPE, check=True)
    return list(csv.DictReader(io.StringIO(done.stdout)))


def compare(program, seed, kept=None):
    """For each figure that the count knows: whether the two intervals overlap, and a line on it."""
    scenario = random_team(seed)
    file = Path(kept or "/nonexistent", f"{seed}.json")
    counts = json.loads(file.read_text()) if file.exists() else rows_of(program, scenario)
    if kept:
        file.write_text(json.dumps(counts))
    estimates = rows_of(program, {**scenario, "duration": "10s", "replications": 1, "down_to": "1/year"})
    for count, estimate in zip(counts, estimates):
        has_rate = int(count["mistakes"]) >= FEWEST and not float(count["lasting_mistake_share"] or 0)
        # With enough crashes of its own, a long run has no crash experiments.
        own_mean = count["crash_detection_time_mean_s"]
        has_time = own_mean and abs(float(own_mean) - float(count["detection_time_mean_s"])) < 1e-6
        for measure in [RATE] * has_rate + [P99] * bool(has_time):
            ends = (("", 0), ("_lo", 0), ("_hi", "inf"))
            true, found = ([float(row[measure + end] or absent) for end, absent in ends] for row in (count, estimate))
            is_estimated = measure == P99 or "counted" not in estimate["estimated"]
            said = " against ".join("{:.3g} ({:.3g} to {:.3g})".format(*one) for one in (found, true))
            yield (is_estimated and found[1] <= true[2] and true[1] <= found[2],
                   f"{seed} {count['kind']} {count['state']} {'rate' if measure == RATE else 'p99'}: {said}")


if __name__ == "__main__":
    results = []
    for number in range(int(sys.argv[2]), int(sys.argv[3]) + 1):
        for result in compare(str(Path(sys.argv[1]).resolve()), number, *sys.argv[4:]):
            results.append(result[0])
            print("holds " if result[0] else "MISSES", result[1], flush=True)
    print(sum(results), "of", len(results), "intervals overlap")
