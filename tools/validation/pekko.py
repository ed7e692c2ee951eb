"""Members that a real Apache Pekko cluster marked unreachable, beside those of the products of Akka."""

import importlib
import sys
from typing import Any

from lab import TRIALS

sys.path.append(str(TRIALS.parents[1] / "support"))
trial = importlib.import_module("pekko_trials")


def line_of(record: dict[str, Any], marks: float) -> list[str]:
    network = f"cuts of {record['cut']['length_s']} s" if record["cut"] else f"{100 * record['loss']:.0f} % loss"
    return [f"`{record['product']}`", str(record["nodes"]), f"{record['pause_s']} s",
            f"{1000 * record['delay']['median_s']:.0f} ms", network, str(record["marks"]),
            f"{marks:.0f}" if trial.agrees(record, marks) else f"**{marks:.0f}**"]


def compare(page: Any, lab: Any) -> None:
    page.heading("Akka under loss and cuts")
    page.text("Clusters of Apache Pekko 1.1.2 ran for 17.5 minutes each, with Artery over TCP. The table counts how "
              "often one observer marked one member unreachable. Bold counts differ by more than a factor of 1.5, and "
              "by more than chance.")
    pairs = [(record, trial.expected(lab.flatline, record)) for record in trial.records()]
    page.table(["product", "nodes", "pause", "delay", "network", "real", "simulated"],
               [line_of(*pair) for pair in pairs])
    lossy = [pair for pair in pairs if pair[0]["product"] == "akka" and pair[0]["loss"] >= 0.1]
    factor = sum(record["marks"] for record, _ in lossy) / sum(marks for _, marks in lossy)
    page.text(f"Of all {len(pairs)} records, {sum(trial.agrees(*pair) for pair in pairs)} agree. No number of the "
              f"[model](MODEL.md#tcp) is fitted. At 10 to 20 % loss, real clusters had {factor:.1f} times as many "
              "marks in all. The cause is not known; the model leaves out gossip and handshakes. Less loss made too "
              "few marks to judge, and `akka-cross-dc` was not measured.")
