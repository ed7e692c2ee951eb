"""False alarms of six real programs under loss and short cuts, beside those of their products."""

import importlib
import sys
from typing import Any

from lab import TRIALS

sys.path.append(str(TRIALS.parents[1] / "support"))
trial = importlib.import_module("cut_links")

COUNTED = {"corosync": ("corosync", "members left out"), "sentinel-alone": ("Sentinel", "`+sdown`"),
           "sentinel": ("Sentinel", "failovers"), "zookeeper": ("ZooKeeper", "expired sessions"),
           "bird": ("BFD in BIRD", "flaps"), "etcd": ("etcd", "leader changes"), "serf": ("Serf", "failed to most")}
NETWORKS = ["cuts", "up to 10 % loss", "20 to 30 % loss"]


def network_of(record: dict[str, Any]) -> str:
    return NETWORKS[0 if record["cuts"] else 1 if record["loss"] < 0.2 else 2]


def compare(page: Any, lab: Any) -> None:
    page.heading("Products under loss and cuts")
    page.text("corosync 3.1.7, Redis Sentinel 7.0.15, ZooKeeper 3.8.0, BIRD 2.0.12, etcd 3.4.23 and Serf 0.9.4 ran in "
              "network namespaces on Linux 7.3. Their links lost packets at random, or were cut for some seconds. No "
              "member paused or crashed.")
    pairs = [(record, trial.expected(lab.flatline, record)) for record in trial.records()]
    lines = []
    for program, names in COUNTED.items():
        for network in NETWORKS:
            own = [pair for pair in pairs if pair[0]["program"] == program and network_of(pair[0]) == network]
            real, simulated = sum(trial.real(record) for record, _ in own), sum(count for _, count in own)
            if real + simulated >= 1:
                lines.append([*names, network, f"{real:,}", f"{simulated:,.0f}"])
    page.table(["program", "sum of", "network", "real", "simulated"], lines)
    page.text(f"Of all {len(pairs)} records, {sum(trial.agrees(*pair) for pair in pairs)} agree within a factor of 1.5 "
              "or within chance. The rules come from the programs' sources, and have no fitted number. From 20 % loss "
              "on, corosync with a short token has too many false alarms, and Sentinel has too few. BIRD varies its "
              "interval less than FRR, so it flaps less often with a large multiplier. In some records, etcd's time "
              "without a leader differs by a factor of 2.")
