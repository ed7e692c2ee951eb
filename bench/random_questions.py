"""Seeded, ordinary questions: what an engineer might write down for a service, and then ask.

All times are drawn in heartbeat intervals. The same seed gives the same question with every version of Python.
"""

import json
import math
import random
from typing import Any, NamedTuple, TypeVar

Json = dict[str, Any]
Choice = TypeVar("Choice")

PAIRS = ("push",) * 4 + ("pull",) * 3 + ("all_to_all", "ring")
TEAMS = ("quorum", "gossip", "cassandra", "swim", "memberlist", "raft", "lease", "session")
PRODUCTS = ("etcd", "zookeeper", "kubernetes", "haproxy", "websocket", "mqtt", "grpc", "redis-sentinel", "cassandra",
            "kafka", "rabbitmq", "consul")


class Question(NamedTuple):
    about: str
    words: list[str]
    files: dict[str, str]


class Draws:
    def __init__(self, seed: int) -> None:
        self.source = random.Random(seed)

    def sometimes(self, chance: float) -> bool:
        return self.source.random() < chance

    def pick(self, *choices: Choice) -> Choice:
        return choices[int(self.source.random() * len(choices))]

    def exponential(self) -> float:
        return -math.log(1 - self.source.random())


class Scenario:
    """The watched nodes are the groups `a` and `b`. Monitors and servers are the group `m`."""

    def __init__(self, seed: int, draws: Draws) -> None:
        self.draws = draws
        self.way = draws.pick(*PAIRS, *PAIRS, *TEAMS)
        self.interval_s = draws.pick(0.1, 0.25) if self.way == "raft" else draws.pick(0.5, 1, 1, 1, 2, 5, 25)
        self.nodes = {"a": draws.pick(3, 4, 5, 10, 30) if self.way in ("push", "pull", "swim") else draws.pick(3, 5)}
        if draws.sometimes(0.35):
            self.nodes["b"] = 2
        self.watched = list(self.nodes)
        self.keys: Json = {"name": f"question-{seed}", "seed": seed, "nodes": self.nodes, "sweep": {},
                           "duration": self.time(draws.pick(3600, 8000, 40_000))}
        self.add_watch()
        self.add_links()
        self.add_faults()

    def time(self, intervals: float) -> str:
        return f"{round(intervals * self.interval_s * 1000)}ms"

    def sweep(self, key: str, *intervals: float) -> None:
        self.keys["sweep"][key] = [self.time(one) for one in intervals]

    def add_detectors(self) -> None:
        self.keys["detectors"] = [{"fixed_timeout": {"timeout": self.time(3)}}]
        self.sweep("timeout", 2.5, 3.5, 5.5, 8.5, 12.5, 20.5)
        if self.draws.sometimes(0.4):
            phi = self.draws.pick("phi_exponential", "phi_normal")
            self.keys["detectors"].append({phi: {"threshold": 8, "window": self.draws.pick(100, 200, 1000)}})
            self.keys["sweep"]["threshold"] = [2, 3, 5, 8]
        if self.draws.sometimes(0.3):
            self.sweep("interval", 0.5, 1, 2)

    def add_watch(self) -> None:
        interval, members = self.time(1), self.watched
        if self.way in ("push", "pull", "quorum", "lease", "session"):
            self.nodes["m"] = 3 if self.way == "quorum" or self.draws.sometimes(0.2) else 1
        if self.way in ("push", "all_to_all", "ring", "cassandra"):
            self.add_detectors()
        ways: dict[str, Json] = {
            "push": {"from": members, "to": "m", "interval": interval},
            "pull": {"from": "m", "to": members, "interval": interval, "timeout": interval,
                     "fall": self.draws.pick(1, 2, 3), "rise": 1},
            "all_to_all": {"members": members, "interval": interval},
            "ring": {"members": members, "interval": interval, "successors": 2},
            "cassandra": {"members": members, "interval": interval, "style": "cassandra"},
            "gossip": {"members": members, "interval": interval, "fail_after": self.time(12)},
            "swim": {"members": members, "period": interval, "suspicion": self.time(5)},
            "memberlist": {"members": members},
            "raft": {"members": members, "heartbeat_interval": interval, "election_timeout": self.time(10),
                     "product": self.draws.pick("etcd", "hashicorp")},
            "quorum": {"monitors": "m", "of": members, "votes": 2, "timeout": self.time(5)},
            "lease": {"holders": members, "grantors": "m", "ttl": self.time(10)},
            "session": {"clients": members, "servers": "m", "timeout": self.time(6), "tick": interval}}
        self.keys["watch"] = {"gossip" if self.way == "cassandra" else self.way: ways[self.way]}
        waits = {"pull": ("timeout", 1, 2, 4, 8, 12, 20), "gossip": ("fail_after", 8, 12, 16, 20),
                 "swim": ("suspicion", 2, 3, 5, 8, 12), "raft": ("election_timeout", 5, 10, 20, 50),
                 "quorum": ("timeout", 3, 5, 10), "lease": ("ttl", 5, 10, 20), "session": ("timeout", 4, 8, 16)}
        if self.way in waits:
            key, *values = waits[self.way]
            self.sweep(str(key), *(float(str(value)) for value in values))
        if self.way == "memberlist":
            self.keys["sweep"]["suspicion_mult"] = [2, 4, 6]

    def add_links(self) -> None:
        draws = self.draws
        link: Json = {"delay": draws.pick({"lognormal": {"median": "2ms", "sigma": 0.4}}, "10ms..30ms"),
                      "transport": draws.pick("udp", "udp", "tcp"), "loss": draws.pick(0, 0.001, 0.01, 0.02)}
        if draws.sometimes(0.35):
            link["loss"] = {"gilbert_elliott": {"good_mean": draws.pick("1h", "6h"), "bad_mean": self.time(1),
                                                "loss_good": draws.pick(0, 0.005), "loss_bad": draws.pick(0.5, 1)}}
        elif draws.sometimes(0.2):
            self.keys["sweep"]["loss"] = [0.001, 0.02]
        self.keys["link"] = link
        if "b" in self.nodes and "loss" not in self.keys["sweep"] and draws.sometimes(0.6):
            self.keys["links"] = [{"from": "b", "to": "m" if "m" in self.nodes else "a", "both_ways": True,
                                   "delay": "20ms..45ms", "loss": 0.03}]
        if draws.sometimes(0.1):
            self.keys["clocks"] = [{"nodes": "a", "drift_ppm": -50}]

    def add_faults(self) -> None:
        draws, time = self.draws, self.time
        pause = draws.pick({"lognormal": {"median": time(0.5), "sigma": 0.7}}, {"exponential": {"mean": time(0.7)}},
                           {"weibull": {"shape": 0.7, "scale": time(0.4)}})
        faults: list[Json] = [
            {"stall": {"nodes": self.watched, "mean_time_between": draws.pick("1h", "6h"), "length": pause}},
            {"crash": {"nodes": self.watched, "mean_time_between": "7d", "down": "5m"}}]
        if "m" in self.nodes and draws.sometimes(0.3):
            faults.append({"stall": {"nodes": "m", "mean_time_between": "12h",
                                     "length": {"exponential": {"mean": time(1)}}}})
        if len(self.nodes) > 1 and draws.sometimes(0.4):
            faults.append({"partition": {"a": "a", "b": list(self.nodes)[-1], "length": f"{time(1)}..{time(8)}",
                                         "mean_time_between": draws.pick("2d", "30d")}})
        self.keys["faults"] = faults


def targets_of(draws: Draws, within: str) -> list[str]:
    return ["--within", within, "--at-most", draws.pick("1/month", "1/month", "1/week", "4/year", "2/day")]


def scenario_question(seed: int, draws: Draws) -> Question:
    scenario = Scenario(seed, draws)
    command = draws.pick("sweep", "sweep", "sweep", "sweep", "tune")
    words = [command, "scenario.json", *(["--summary"] if command == "sweep" else [])]
    if draws.sometimes(0.8):
        scenario.keys["down_to"] = "1/year"
    if command == "tune" or draws.sometimes(0.8):
        words += targets_of(draws, scenario.time(150 if scenario.way == "raft" else draws.pick(15, 25, 40)))
        words += ["--headroom", "1.5"] if draws.sometimes(0.5) else []
    detectors = [next(iter(one)) for one in scenario.keys.get("detectors", [])[1:]]
    groups = "+".join(f"{count}{name}" for name, count in scenario.nodes.items())
    return Question(" ".join([scenario.way, scenario.keys["link"]["transport"], groups, *detectors]), words,
                    {"scenario.json": json.dumps(scenario.keys, indent=1)})


def ping_question(draws: Draws) -> Question:
    """A log of `ping -D`, with single losses, outages and slow replies."""
    count, usual_ms, loss = draws.pick(600, 3000, 10_000, 30_000), draws.pick(1, 15, 80), draws.pick(0, 0.002, 0.02)
    lines, outage = ["PING example.net (192.0.2.1) 56(84) bytes of data."], 0
    for number in range(1, count + 1):
        outage = max(outage - 1, draws.pick(2, 3, 8, 30) if draws.sometimes(0.0005) else 0)
        round_trip_ms = min(900, usual_ms * (1 + draws.exponential() * (5 if draws.sometimes(0.02) else 0.1)))
        if outage == 0 and not draws.sometimes(loss):
            lines.append(f"[{1_700_000_000 + number + round_trip_ms / 1000:.6f}] 64 bytes from 192.0.2.1: "
                         f"icmp_seq={number} ttl=57 time={round_trip_ms:.1f} ms")
    words = ["tune", "ping.log", *(targets_of(draws, draws.pick("10s", "60s")) if draws.sometimes(0.7) else [])]
    if draws.sometimes(0.4):
        words += ["--system", draws.pick("heartbeat", "websocket", "haproxy", "etcd")]
    return Question(f"{count} pings", words, {"ping.log": "\n".join(lines) + "\n"})


def product_question(draws: Draws) -> Question:
    product = draws.pick(*PRODUCTS)
    words = ["tune", product, *(["--set", "loss=0.01"] if draws.sometimes(0.4) else [])]
    if product in ("websocket", "mqtt") and draws.sometimes(0.5):
        words += ["--set", "partition_every=1d", "--set", f"partition_length={draws.pick('5s..20s', '5m..6m')}"]
    words += targets_of(draws, draws.pick("30s", "100s")) if draws.sometimes(0.7) else []
    return Question("product", words, {})


def question_of(seed: int) -> Question:
    draws = Draws(seed)
    kind = draws.pick(*["scenario"] * 8, "ping", "product")
    if kind == "scenario":
        return scenario_question(seed, draws)
    return ping_question(draws) if kind == "ping" else product_question(draws)
