"""Trials of real etcd, memberlist and keepalived on lossy links, and what flatline expects of them."""

import gzip
import json
import math
import subprocess
import tempfile

from program import DATA

# Alarms come in groups, so a count may vary this many times as much as one of independent events.
SCATTER = {"leader_changes": 2, "seconds_without_leader": 10, "suspicions": 3, "dead_to_first": 2, "takeovers": 1}
HOURS = {"etcd": 10, "memberlist": 4, "keepalived": 100}


def records():
    return json.loads(gzip.decompress((DATA / "trials/lossy-teams.json.gz").read_bytes()))["records"]


def protocol_of(record):
    given = record["parameters"]
    if record["program"] == "etcd":
        return "raft", {"heartbeat_interval": f"{given['heartbeat_ms']}ms", "pre_vote": given["pre_vote"],
                        "election_timeout": f"{given['election_ms']}ms"}
    if record["program"] == "memberlist":
        return "memberlist", {"suspicion_mult": given["suspicion_mult"], "phase": given["phase"],
                              "disable_tcp_pings": not given["tcp_pings"]}
    return "vrrp", {"advert_interval": f"{given['advert_s']}s", "down_timer_adverts": given["down_timer_adverts"]}


def expected(flatline, record):
    """The counts that the simulation has in the time of the trial. Each replication is as long as one real run."""
    (protocol, keys), hours, nodes = protocol_of(record), HOURS[record["program"]], record["parameters"]["nodes"]
    scenario = {"duration": "12m", "replications": 5 * hours, "warm_up": "20s", "nodes": nodes,
                "link": {"delay": "50us", "loss": record["loss"], "transport": "tcp" if protocol == "raft" else "udp"},
                "watch": {protocol: {"members": "all", **keys}}}
    with tempfile.TemporaryDirectory() as out:
        done = subprocess.run([flatline, "run", "-", "--out", out + "/r", "--format", "json", "-q", "-j1"],
                              input=json.dumps(scenario), capture_output=True, text=True, check=True)
    row = next(one for one in json.loads(done.stdout)
               if one["state"] == ("first" if protocol == "memberlist" else "replaced"))
    seconds = record["cluster_seconds"]
    alarms = row["mistakes"] * seconds / 3600 / hours
    if protocol == "raft":
        return {"leader_changes": alarms, "seconds_without_leader": (row["no_leader_share"] or 0) * seconds}
    if protocol == "vrrp":
        return {"takeovers": alarms}
    return {"suspicions": (row["suspicions_per_member_hour"] or 0) * nodes * seconds / 3600, "dead_to_first": alarms}


def agrees(record, counts):
    """Tolerance: each count is within a factor of 1.5, or within three standard deviations."""
    def is_near(name):
        low, high = sorted((record["counts"][name], counts[name]))
        return high <= 1.5 * low or 2 * (math.sqrt(high) - math.sqrt(low)) <= 3 * math.sqrt(SCATTER[name])
    return all(map(is_near, counts))
