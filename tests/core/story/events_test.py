#!/usr/bin/env python3
"""The events of `flatline timeline` against the tables of `flatline run`, in random worlds of every protocol.

The false suspicions must be the rows of mistakes.csv, to the digit. The right ones must give the run's mean detection
time, within 1e-6 s: both tables round their times. FLATLINE_SEEDS=FIRST-LAST chooses other worlds.
"""

import csv
import io
import os
import random
from collections import Counter, defaultdict

from program import ProgramTest, main
from tiers import slow

BEATS = {"members": "a", "interval": "1s"}
WATCH = {
    "push": {"push": {"from": "a", "to": "b", "interval": "1s"}},
    "pull": {"pull": {"from": "b", "to": "a", "interval": "1s", "timeout": "700ms", "fall": 2}},
    "all_to_all": {"all_to_all": BEATS},
    "ring": {"ring": {**BEATS, "successors": 2}},
    "tree": {"tree": {**BEATS, "group": 3}},
    "cassandra": {"gossip": {**BEATS, "style": "cassandra"}},
    "gossip": {"gossip": {**BEATS, "fail_after": "5s"}},
    "swim": {"swim": {"members": "a", "period": "1s", "suspicion": "3s"}},
    "memberlist": {"memberlist": {"members": "a"}},
    "raft": {"raft": {"members": "a", "heartbeat_interval": "300ms", "election_timeout": "1500ms"}},
    "lease": {"lease": {"holders": "a", "grantors": "b", "ttl": "4s"}},
    "client_go": {"lease": {"holders": "a", "grantors": "b/0", "ttl": "6s", "give_up_after": "4s", "renew_every": "1s",
                            "product": "client_go"}},
    "session": {"session": {"clients": "a", "servers": "b", "timeout": "4s", "tick": "1s"}},
    "sentinel": {"quorum": {"monitors": "b", "of": "a", "timeout": "3s"}},
    "orleans": {"quorum": {"monitors": "a", "of": "a", "timeout": "1s", "product": "orleans"}},
    "controller": {"controller": {"controller": "b/0", "nodes": "a", "interval": "1s", "grace": "4s",
                                  "check_every": "1s", "evict": {"toleration": "5s"}}},
    "vrrp": {"vrrp": {"members": "a"}},
    "totem": {"totem": {"members": "a", "token": "1s"}},
}
JUDGED_BY_DETECTORS = ("push", "pull", "all_to_all", "ring", "tree", "cassandra")
OF_PAIRS = ("suspected", "dead")
DURATION_S = 600


def random_world(protocol, transport, seed):
    draw = random.Random(f"{protocol} {transport} {seed}")

    def now_and_then(longest):
        return {"mean_time_between": f"{draw.randint(200, 900)}s", "length": {"uniform": ["1s", f"{longest}s"]}}

    faults = [{"crash": {"node": f"a/{node}", "at": f"{draw.randint(1, 560)}.{node + 1}s",
                         **({"recover_after": f"{draw.randint(1, 60)}s"} if node > 0 else {})}} for node in range(4)]
    faults += draw.sample([
        {"crash": {"node": "b/0", "at": f"{draw.randint(1, 560)}s", "recover_after": "8s"}},
        {"stall": {"nodes": "a", **now_and_then(9)}},
        {"stall": {"nodes": "b", **now_and_then(9)}},
        {"partition": {"a": ["a/1", "a/2"], "b": ["a/0", "a/3", "a/4", "b"], "at": "200s", "length": "12s"}},
        {"partition": {"a": "a", "b": "b", "each": True, **now_and_then(9)}},
        {"hold_up": {"from": "a", "to": "b", **now_and_then(6)}},
        {"overload": {"nodes": "a/4", **now_and_then(12)}},
        {"clock_step": {"nodes": "b", "at": "90s", "every": "100s", "forward": "5s"}}], 4)
    world = {"nodes": {"a": 6, "b": draw.choice([1, 3])}, "watch": WATCH[protocol], "faults": faults, "seed": seed,
             "link": {"delay": {"exponential": {"mean": "20ms"}}, "loss": draw.choice([0.01, 0.06]),
                      "transport": transport}, "duration": f"{DURATION_S}s"}
    if protocol in JUDGED_BY_DETECTORS and (protocol != "pull" or seed % 2):
        world["detectors"] = [{"fixed_timeout": {"timeout": "2500ms"}, "dead_after": "2s", "clock": "wall"},
                              {"phi_normal": {"threshold": 8, "window": 20}, "check_every": "200ms"},
                              {"nfd_e": {"safety_margin": "1500ms", "window": 10}, "trust_after": 2}]
    return world


def detection_times(events, label, state, lone_monitor):
    """For each crash and each witness, the start of the suspicion that stands when the node or the witness is back."""
    down, standing, witnesses, times = {}, {}, {}, []

    def is_watched():
        return lone_monitor not in down

    def settle(node, by):
        if (node, by) in standing:
            times.append(max(0.0, standing[node, by] - down[node]))

    for event in events:
        node, by, time = event["node"], event["by"] if state in OF_PAIRS else "", float(event["time_s"])
        if event["event"] == "crash":
            for other in down:
                if node in witnesses[other]:
                    settle(other, node)
                    witnesses[other].remove(node)
            standing = {pair: since for pair, since in standing.items() if pair[1] != node}
            down[node] = time
            witnesses[node] = {f"{group}/{i}" for group in "ab" for i in range(6)} - set(down) if state in OF_PAIRS \
                else {""}
        elif event["event"] == "recover":
            for witness in witnesses[node] if is_watched() else ():
                settle(node, witness)
            del down[node]
        elif event["event"] == "leader" and event["label"] == label:
            standing = {pair: since for pair, since in standing.items() if pair[0] != node}
        elif (event["label"], event["state"]) == (label, state):
            if event["event"] == "trust":
                standing.pop((node, by), None)
            else:
                standing[node, by] = time
    for node in down:
        for witness in witnesses[node]:
            settle(node, witness)
    return times


class Events(ProgramTest):
    def table(self, name):
        with (self.folder / name).open(newline="") as file:
            return list(csv.DictReader(file))

    def check_world(self, protocol, transport, seed, seen):
        out = f"{protocol}-{transport}-{seed}"
        world = random_world(protocol, transport, seed)
        name = self.write(f"{out}.json", world)
        self.succeed("run", name, "--out", out, "-q", "--no-detection-csv", "-j1", "--down-to", "none")
        events = list(csv.DictReader(io.StringIO(self.succeed("timeline", name, "--format", "csv").out)))
        times = [float(event["time_s"]) for event in events]
        self.assertEqual(times, sorted(times))

        rows, mistakes = self.table(f"{out}/cells.csv"), self.table(f"{out}/mistakes.csv")
        self.assertLess(len(mistakes), 10_000)
        has_pairs = any(row["state"] in OF_PAIRS for row in rows)
        told = [row for row in rows if not has_pairs or row["state"] not in ("first", "majority", "all")]
        states = {row["state"] for row in told}
        listed = Counter((row["label"], row["state"], row["monitored"], row["monitor"], row["start"], row["cause"])
                         for row in mistakes if row["state"] in states)
        false = Counter((one["label"], one["state"], one["node"], one["by"], one["time_s"], one["cause"])
                        for one in events if one["event"] in ("suspect", "dead", "acted") and one["cause"] != "crash")
        self.assertEqual((false - listed, listed - false), (Counter(), Counter()))
        seen[protocol, "false alarms"] += sum(false.values())

        lone_monitor = protocol == "controller" or protocol in ("session", "sentinel") and world["nodes"]["b"] == 1
        monitor_restarts = protocol not in ("push", "pull") or any(
            one["event"] == "crash" and one["node"] == "b/0" for one in events)
        for row in told:
            # After its monitor's restart, nfd_e suspects until the first heartbeat. That is no event.
            if row["label"] == "nfd_e" and monitor_restarts:
                continue
            times = detection_times(events, row["label"], row["state"], "b/0" if lone_monitor else None)
            self.assertEqual(bool(times), bool(row["crash_detection_time_mean_s"]), (row["label"], row["state"]))
            if times:
                self.assertAlmostEqual(sum(times) / len(times), float(row["crash_detection_time_mean_s"]), delta=1e-6,
                                       msg=(row["label"], row["state"]))
                seen[protocol, "detections"] += 1

    def check_seeds(self, seeds):
        seen = defaultdict(int)
        for protocol in WATCH:
            for transport in ("udp", "tcp"):
                for seed in seeds:
                    with self.subTest(protocol=protocol, transport=transport, seed=seed):
                        self.check_world(protocol, transport, seed, seen)
        return seen

    @slow
    def test_one_world_of_each_protocol_and_transport(self):
        self.assertGreater(sum(self.check_seeds([1]).values()), 1000)

    @slow
    def test_more_worlds_meet_false_alarms_and_detections_in_each_protocol(self):
        first, last = map(int, os.environ.get("FLATLINE_SEEDS", "2-5").split("-"))
        seen = self.check_seeds(range(first, last + 1))
        self.assertEqual([(protocol, what) for protocol in WATCH for what in ("false alarms", "detections")
                          if not seen[protocol, what]], [])


if __name__ == "__main__":
    main()
