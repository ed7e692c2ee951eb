"""False DOWN marks of a real HAProxy on a lossy link, beside those of the product haproxy."""

import importlib
import sys
from typing import Any

from lab import TRIALS

sys.path.append(str(TRIALS.parents[1] / "support"))
trial = importlib.import_module("haproxy_checks")

SHOWN = 100  # the least count of a record in the table


def compare(page: Any, lab: Any) -> None:
    page.heading("HAProxy on a lossy link")
    page.text("HAProxy 2.6.12 on Linux 7.3 checked many addresses of one HTTP server across a veth pair, with `rise 2` "
              "and `timeout connect 4s`. nftables dropped packets in both directions. No server paused or crashed. "
              f"The table has the records with at least {SHOWN} false DOWN marks, as rates per server and hour.")
    pairs = [(record, trial.expected(lab.flatline, record)) for record in trial.records()]
    lines = []
    for record, expected in sorted(pairs, key=lambda pair: [pair[0][key] for key in ("loss", "inter_s", "fall")]):
        hours = record["server_seconds"] / 3600
        if record["count"] >= SHOWN:
            answer = f"{record['timeout_check_s']} s" if record["timeout_check_s"] else ""
            lines.append([f"{100 * record['loss']:.0f} %", f"{record['inter_s']} s", str(record["fall"]),
                          record["check"].upper(), answer,
                          f"{record['count'] / hours:.3g} ({record['count']})", f"{expected / hours:.3g}"])
    page.table(["loss", "`inter`", "`fall`", "check", "`timeout check`", "real (count)", "simulated"], lines)
    agreeing = sum(trial.agrees(record["count"], expected) for record, expected in pairs)
    page.text(f"Of all {len(pairs)} records, {agreeing} agree within 30 % and the noise of their counts. "
              "[The rules](MODEL.md#a-connection-for-each-check) have no fitted number. But the rule that a lost "
              "answer lengthens the monitor's round trip was inferred from these counts, not from packets.")
    page.text("Only HAProxy was run. The balancers of AWS need not use Linux's TCP, and the kubelet's one probe at a "
              "time comes from its source.")
