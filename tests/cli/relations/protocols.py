"""A small seeded scenario of each of the 15 protocols. The watched nodes are the groups `a` and `b`."""

import random

NODES = ["a", "b"]
PAIRS = ("push", "pull", "all_to_all", "ring", "tree")
TEAMS = ("gossip", "swim", "memberlist", "raft", "lease", "session", "quorum", "controller", "vrrp", "totem")
PROTOCOLS = PAIRS + TEAMS
# Only their leader is watched, so they have no groups.
WITH_LEADER = ("raft", "lease", "vrrp")

WATCH = {
    "push": {"from": NODES, "to": "monitor", "interval": "1s"},
    "pull": {"from": "monitor", "to": NODES, "interval": "1s", "timeout": "500ms", "fall": 3},
    "all_to_all": {"members": NODES, "interval": "1s"},
    "ring": {"members": NODES, "interval": "1s", "successors": 2},
    "tree": {"members": NODES, "interval": "1s", "group": 3, "watched_by": "group"},
    "gossip": {"members": NODES, "interval": "500ms", "fail_after": "8s"},
    "swim": {"members": NODES, "suspicion": "4s"},
    "memberlist": {"members": NODES},
    "raft": {"members": NODES, "heartbeat_interval": "500ms", "election_timeout": "3s"},
    "lease": {"holders": NODES, "grantors": "monitor", "ttl": "6s"},
    "session": {"clients": NODES, "servers": "monitor", "timeout": "6s"},
    "quorum": {"monitors": "monitor", "of": NODES, "timeout": "4s"},
    "controller": {"controller": "monitor/0", "nodes": NODES, "interval": "1s", "grace": "4s", "evict": {}},
    "vrrp": {"members": NODES, "advert_interval": "1s"},
    "totem": {"members": NODES, "token": "3s"},
}


def calm(protocol, **changes):
    """A cluster on clean links, without faults."""
    watch = dict(WATCH[protocol])
    has_monitors = any(str(value).startswith("monitor") for value in watch.values())
    scenario = {"nodes": {"a": 4, "b": 1, **({"monitor": 3} if has_monitors else {})}, "watch": {protocol: watch},
                "link": {"delay": "1ms..3ms"}, "duration": "20m"}
    if protocol in PAIRS and protocol != "pull":
        scenario["detectors"] = [{"fixed_timeout": {"timeout": "3.5s"}}]
    return {**scenario, **changes}


def troubled(protocol, seed):
    """Frequent pauses and cuts of all nodes, and some loss. Nothing crashes, so each suspicion is a false alarm."""
    draws = random.Random(f"{protocol}/{seed}")

    def pick(*choices):  # Only random() gives the same numbers in every version of Python.
        return choices[int(draws.random() * len(choices))]

    scenario = calm(protocol, seed=seed, down_to="none")
    scenario["link"]["loss"] = pick(0, 0.01, 0.05)
    if protocol not in ("memberlist", "vrrp", "totem"):
        scenario["link"]["transport"] = pick("udp", "udp", "tcp")
    groups = list(scenario["nodes"])
    scenario["places"] = {"rack": groups[1:]}
    scenario["faults"] = [
        {"stall": {"nodes": groups, "mean_time_between": pick("4m", "10m"), "length": pick("1s..20s", "15s")}},
        pick({"stall": {"places": "rack", "mean_time_between": "5m", "length": "2s..15s"}},
             {"partition": {"a": "a/0", "b": "others", "mean_time_between": "5m", "length": "2s..15s"}})]
    if "detectors" in scenario:
        scenario["detectors"] = [pick({"fixed_timeout": {"timeout": "3.5s"}},
                                      {"fixed_timeout": {"timeout": "2.5s"}, "check_every": "700ms"},
                                      {"phi_exponential": {"threshold": 2, "window": 50}},
                                      {"nfd_e": {"safety_margin": "1500ms", "window": 20}})]
    return scenario
