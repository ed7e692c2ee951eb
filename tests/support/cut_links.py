"""Trials of six real programs on links that lose packets or are cut, and what their products expect of them."""

import gzip
import json
import math
import subprocess
import tempfile

from program import DATA

# By program: the product, the real count, the state that has it, and the hours to simulate.
PRODUCTS = {"corosync": ("corosync", "left_to_majority", "majority", 60),
            "sentinel": ("redis-sentinel", "failovers", "acted", 10),
            "sentinel-alone": ("redis-sentinel", "sdown", "suspected", 20),
            "zookeeper": ("zookeeper", "expired", "suspected", 400),
            "bird": ("bfd", "flaps", "suspected", 200),
            "etcd": ("etcd", "leader_changes", "replaced", 4),
            "serf": ("serf", "dead_to_majority", "majority", 8)}
NAMES = {"token_ms": "token", "down_after_ms": "down-after-milliseconds", "failover_timeout_ms": "failover-timeout",
         "timeout_ms": "sessionTimeout", "interval_ms": "transmit-interval", "multiplier": "detect-multiplier",
         "election_ms": "election-timeout"}
SENTINELS = 3


def records():
    return json.loads(gzip.decompress((DATA / "trials/cut-links.json.gz").read_bytes()))["records"]


def distribution(given):
    if "exponential" in given:
        return {"exponential": {"mean": f"{given['exponential']}s"}}
    return "{}s..{}s".format(*given["uniform"]) if len(set(given["uniform"])) > 1 else f"{given['uniform'][0]}s"


def network_of(record):
    """The loss and the faults of a trial."""
    cuts = record["cuts"]
    if not cuts:
        return record["loss"], []
    who, gap, length = cuts["who"], distribution(cuts["gap"]), distribution(cuts["length"])
    if who == "all":
        return {"gilbert_elliott": {"good_mean": gap["exponential"]["mean"], "bad_mean": length["exponential"]["mean"],
                                    "loss_bad": cuts.get("loss", 1), "shared": "switch"}}, []
    if who == "leader":
        every = cuts["gap"]["uniform"][0] + cuts["length"]["uniform"][0]
        return 0, [{"partition": {"a": who, "b": "others", "at": gap, "every": f"{every}s", "length": length}}]
    side = {"each": "member", "one": "neighbour" if record["program"] == "bird" else "member/1"}.get(who, who)
    return 0, [{"partition": {"a": side, "b": "others", "each": who == "each", "time_between": gap, "length": length}}]


def real(record):
    return record["counts"][PRODUCTS[record["program"]][1]]


def counted(flatline, product, settings, state):
    """The false alarms of a state in a run of the product."""
    options = [f"--set={key}={value if isinstance(value, str) else json.dumps(value)}"
               for key, value in settings.items()]
    with tempfile.TemporaryDirectory() as out:
        done = subprocess.run([flatline, "run", product, *options, "--out", out + "/r", "--format", "json", "-q",
                               "-j1"], capture_output=True, text=True, check=True)
    return next(row["mistakes"] for row in json.loads(done.stdout) if row["state"] == state)


def expected(flatline, record):
    """The count that the simulation has in the time of the trial."""
    program = record["program"]
    product, _, state, hours = PRODUCTS[program]
    settings = {NAMES.get(key, key): value for key, value in record["parameters"].items()}
    settings["/link/loss"], settings["/faults"] = network_of(record)
    settings |= {"duration": "20m", "replications": 3 * hours}
    settings |= {"sentinel-alone": {"quorum": SENTINELS}, "zookeeper": {"nodes": 1}, "bird": {"nodes": 1},
                 "etcd": {"heartbeat-interval": settings.get("election-timeout", 0) // 10}}.get(program, {})
    alarms = counted(flatline, product, settings, state)
    return alarms / (SENTINELS if program == "sentinel-alone" else 1) * record["cluster_seconds"] / 3600 / hours


def are_near(one, other):
    """Tolerance: two counts are within a factor of 1.5, or within two standard deviations of independent events."""
    low, high = sorted((one, other))
    return high <= 1.5 * low or math.sqrt(high + 3 / 8) - math.sqrt(low + 3 / 8) <= 1


def agrees(record, count):
    return are_near(real(record), count)
