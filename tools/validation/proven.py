"""Every product that has trials in tests/data/loops: the real program beside what flatline says."""

import importlib
import statistics
import sys
import tempfile
from typing import Any

from lab import TRIALS

sys.path.append(str(TRIALS.parents[1] / "support"))
proofs = importlib.import_module("proofs")


def label(proof: Any, case: Any) -> str:
    dial = proof.truth["dial"]
    value = [f"`{dial}={case['settings'][dial]}`"] if dial in case["settings"] else []
    return ", ".join(filter(None, [case["case"], *value]))


def cases(proof: Any, part: str) -> list[Any]:
    others = proof.truth.get("not_simulated", {}).get(part, [])
    return [*proof.truth[part], *({**case, "case": f"not simulated: {case['case']}"} for case in others)]


def detection(proof: Any) -> list[list[str]]:
    lines = []
    for case in cases(proof, "detection"):
        real, said = case["seconds"], proof.explained(case)["detection_time_s"]
        lines.append([label(proof, case), str(len(real)), f"{statistics.mean(real):.2f}, {max(real):.2f} s",
                      f"{said['mean']:.2f}, {said['max']:.2f} s"])
    return lines


def pauses(proof: Any) -> list[list[str]]:
    lines = []
    for case in cases(proof, "pauses"):
        first = next(i for i, (_, _, alarms) in enumerate(case["freezes"]) if alarms > 0)
        tried = ["none tried"] + [f"{length:g} s ({alarms} of {count})" for length, count, alarms in case["freezes"]]
        lines.append([label(proof, case), *tried[first:first + 2], f"{proof.explained(case)['survives_s']:.2f} s"])
    return lines


def counts(proof: Any) -> list[list[str]]:
    """One line for all logs of the product. The forecast is for the setting of run B, from the logs of run A."""
    runs = proof.truth["runs"]
    read = [proof.read(name) for name in runs]
    real = [sum(run["false_alarm_count"] for run in runs.values()), sum(len(run["crashes"]) for run in runs.values())]
    if any(one["false_alarms"] is None for one in read):
        said = f"{sum(one['alarms'] for one in read)} alarms of unknown kind"
    else:
        said = ", ".join(str(sum(one[key] for one in read)) for key in ("false_alarms", "crashes"))
    doubted = sum(bool(one["doubts"]) for one in read)
    return [[f"{len(runs)}, {doubted}", f"{real[0]}, {real[1]}", said,
             f"{proof.predicted():.0f}, {runs['B']['false_alarm_count']}"]]


# Each table: what makes its lines, the text above it, and its head.
TABLES = (
    (detection, "Times until the verdict, for crashes that the timeout found. `flatline explain system NAME` says more "
     "on the cases that are not simulated.", ["case", "crashes", "real: mean, longest", "simulated"]),
    (pauses, "Pauses that are survived:",
     ["case", "real: last without an alarm", "real: first with alarms", "`survives_s`"]),
    (counts, "Counts from the logs of runs with pauses, crashes and restarts. If a log cannot tell a dead host from a "
     "pause, as with RabbitMQ, `inspect` counts a false alarm and raises a doubt. For the last column, `tune` reads "
     "one run and forecasts the false alarms at a longer timeout. A second run has that timeout and the same pauses.",
     ["runs, those with a doubt", "real: false alarms, crashes", "`inspect`", "forecast, real"]),
)


def compare(page: Any, lab: Any) -> None:
    page.heading("Trials with logs")
    page.text("The scripts in `tools/trials` freeze, kill and restart real programs on loopback, and count the "
              "verdicts without flatline. Each archive in `tests/data/loops` has the logs and the method.")
    notes = []
    tables: list[list[list[str]]] = [[] for _ in TABLES]
    for archive in proofs.ARCHIVES:
        with tempfile.TemporaryDirectory() as folder:
            proof = proofs.Proof(lab.flatline, archive, folder)
            notes.append("- `{system}`: {version}. The verdict: {verdict_is}.".format(**proof.truth))
            for lines, (part, _, _) in zip(tables, TABLES):
                lines += [[proof.system, *line] for line in part(proof)]
    page.text("\n".join(notes))
    for lines, (_, text, head) in zip(tables, TABLES):
        page.text(text)
        page.table(["product", *head], lines)
