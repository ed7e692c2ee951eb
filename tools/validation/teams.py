"""False alarms of real etcd, memberlist and keepalived on lossy links, beside the simulated ones."""

import importlib
import sys
from typing import Any

from lab import TRIALS

sys.path.append(str(TRIALS.parents[1] / "support"))
trial = importlib.import_module("lossy_teams")

GROUPS = [("etcd", 0, 15), ("etcd", 20, 30), ("memberlist", 0, 40), ("keepalived", 0, 40)]  # by per cent of loss


def compare(page: Any, lab: Any) -> None:
    page.heading("Teams on lossy links")
    page.text("etcd 3.4.23, memberlist 0.2.2 and keepalived 2.2.7 ran in network namespaces on Linux 7.3, and nftables "
              "dropped packets at random. No member paused or crashed. Most records cover 11 minutes, so the sums say "
              "more than a single record.")
    pairs = [(record, trial.expected(lab.flatline, record)) for record in trial.records()]
    lines = []
    for program, least, most in GROUPS:
        own = [pair for pair in pairs if pair[0]["program"] == program
               and least <= round(100 * pair[0]["loss"]) <= most]
        for name in own[0][1]:
            lines.append([program, f"{least} to {most} %", name.replace("_", " ").replace("to first", "to one member"),
                          f"{sum(record['counts'][name] for record, _ in own):,.0f}",
                          f"{sum(counts[name] for _, counts in own):,.0f}"])
    page.table(["program", "loss", "sum of", "real", "simulated"], lines)
    page.text(f"Of all {len(pairs)} records, {sum(trial.agrees(*pair) for pair in pairs)} agree within a factor of 1.5 "
              "or within chance. [The rules for etcd's connections](MODEL.md#tcp) come from its source, and have no "
              "fitted number. The simulated etcd is idle; a real one with six writes a second changed its leader less "
              "often. Bursts of loss and long round trips were not tried.")
