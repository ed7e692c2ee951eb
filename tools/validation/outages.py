"""The outages of the API server and of etcd that real leaders of Kubernetes survived."""

import json
from pathlib import Path
from typing import Any

DATA = Path(__file__).resolve().parents[2] / "tests/data/trials/kubernetes-outages.json"
OUTAGES = {"api-refuses": "connections are refused", "api-frozen": "the API server is frozen",
           "etcd-frozen": "etcd is frozen", "election": "etcd elects"}


def compare(page: Any, _lab: Any) -> None:
    trials = json.loads(DATA.read_text(encoding="utf-8"))
    page.heading("Outages below a leader of Kubernetes")
    page.text(f"The programs were {trials['version']}. Each led without a standby, while its API server or etcd was "
              "away. The bound is (floor(renew deadline / retry period) - 1) x retry period. Leaders with the same "
              "settings were often in step, so the trials are not independent.")
    groups: dict[tuple[str, int, int], list[Any]] = {}
    for case in trials["cases"]:
        deadline, retry = (int(case["settings"][f"leader-elect-{name}"].rstrip("s"))
                           for name in ("renew-deadline", "retry-period"))
        groups.setdefault((OUTAGES[case["outage"]], deadline, retry), []).append(case)
    lines = []
    for (outage, deadline, retry), cases in sorted(groups.items()):
        survived, exited = ([length for case in cases for length in case[key]] for key in ("survived", "exited"))
        # Where every outage was far too long, the trials say nothing about the bound.
        if survived and exited:
            lines.append([outage, f"{deadline} s, {retry} s", f"{(deadline // retry - 1) * retry} s",
                          f"{min(exited):.2f} s", f"{max(survived):.2f} s"])
    page.table(["outage", "renew deadline, retry period", "bound", "shortest with an exit", "longest survived"], lines)
    page.text("The bound is safe, but not tight. A leader outlasts refused connections until its last try before the "
              "deadline, and a hang for the whole deadline.")
