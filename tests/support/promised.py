"""Asks tune about clusters whose truth is known, and finds out how often its answers hold."""

import json
import re
import statistics
import subprocess
import tempfile
from pathlib import Path
from typing import NamedTuple

from troubled_clusters import DAY, HOUR, MONTH, Cluster

# The limits of each kind of record, in false alarms of a node in a month. The record is too short to prove the last.
LIMITS = {"3 alarms": (1, 0.25, 0.1), "15 alarms": (1, 0.25, 0.1), "200 alarms": (1, 0.25, 0.1),
          "GC logs": (10, 1), "heartbeats": (100, 1)}
DIAL = "broker.session.timeout.ms"
PRODUCT = "plain-broker.json"


class Answer(NamedTuple):
    record: str
    seed: int
    shape: str
    limit: float
    is_short: bool
    verdict: str
    timeout: float
    holds: bool
    ratio: float  # The timeout over the shortest that keeps the limit, and for alarms over today's at least.


def seconds_of(text):
    units = {"ms": 0.001, "s": 1, "m": 60, "h": HOUR}
    return sum(float(number) * units[unit] for number, unit in re.findall(r"([\d.]+)(ms|s|m|h)", text))


def plain_product():
    """kafka-broker without its check loop: the generated clusters raise an alarm as soon as the timeout ends."""
    text = (Path(__file__).resolve().parents[2] / "scenarios/systems/kafka-broker.json").read_text()
    product = json.loads(re.sub(r"(?m)^\s*//.*$", "", text))
    product["system"] = Path(PRODUCT).stem
    del product["also"]
    product["parameters"][DIAL]["sets"] = "/detectors/0/fixed_timeout/timeout"
    del product["scenario"]["detectors"][0]["check_every"]
    product["chain"] = [stage for stage in product["chain"] if stage["stage"] != "check loop"]
    return json.dumps(product)


def record_of(record, seed):
    """The cluster, its files, the options that go with them, and the timeout that wrote the files."""
    if record.endswith("alarms"):
        cluster = Cluster(seed, 24)
        now = round(cluster.shortest_timeout(int(record.split()[0]) / cluster.nodes), 1)
        options = ["--system", PRODUCT, "--now", f"{DIAL}={now * 1000:.0f}", "--in", "30d", "--on", "24"]
        return cluster, cluster.alarms(MONTH, now), options, now
    cluster = Cluster(seed, 6)
    files = cluster.gc_logs(5 * DAY) if record == "GC logs" else cluster.heartbeats(12 * HOUR)
    without_product = ["--detector", "fixed_timeout", *(["--set", "interval=2s"] if record == "GC logs" else [])]
    return cluster, files, without_product if seed // 6 % 2 else ["--system", PRODUCT], 0


def answers(flatline, record, seed):
    """One for each limit, from the loosest to the strictest."""
    cluster, files, options, now = record_of(record, seed)
    out = []
    with tempfile.TemporaryDirectory(prefix="flatline-promised-") as folder:
        for name, text in {**files, PRODUCT: plain_product()}.items():
            Path(folder, name).write_text(text)
        for limit in LIMITS[record]:
            command = [flatline, "tune", *files, *options, "--at-most", f"{limit}/month", "--format", "json"]
            done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
            if not done.stdout:
                raise RuntimeError(f"{record}, seed {seed}: {done.stderr}")
            told = json.loads(done.stdout)
            setting = told["setting"]
            timeout = seconds_of(setting["timeout"]) if "timeout" in setting else float(setting[DIAL]) / 1000
            out.append(Answer(record, seed, cluster.shape, limit, limit == LIMITS[record][-1], told["verdict"], timeout,
                              cluster.monthly(timeout) <= limit, timeout / max(now, cluster.shortest_timeout(limit))))
    return out


def figures(some):
    """Of the limits that the record can prove: how many were asked, decided, met and held, and the median ratio of
    those met. Of the others: how many were asked and held, and their median ratio."""
    provable, short = [one for one in some if not one.is_short], [one for one in some if one.is_short]
    met = [one for one in provable if one.verdict == "met"]
    return {"asked": len(provable), "decided": sum(one.verdict in ("met", "missed") for one in provable),
            "met": len(met), "held": sum(one.holds for one in met),
            "ratio": statistics.median(one.ratio for one in met),
            "short": len(short), "short held": sum(one.holds for one in short),
            "short ratio": statistics.median(one.ratio for one in short)}
