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


def detection(page: Any, proof: Any) -> None:
    lines = []
    for case in cases(proof, "detection"):
        real, said = case["seconds"], proof.explained(case)["detection_time_s"]
        lines.append([label(proof, case), str(len(real)), f"{statistics.mean(real):.2f}, {max(real):.2f} s",
                      f"{said['mean']:.2f}, {said['max']:.2f} s"])
    page.table(["time until the verdict", "crashes", "real: mean, longest", "simulated"], lines)


def pauses(page: Any, proof: Any) -> None:
    lines = []
    for case in cases(proof, "pauses"):
        first = next(i for i, (_, _, alarms) in enumerate(case["freezes"]) if alarms > 0)
        tried = ["none tried"] + [f"{length:g} s ({alarms} of {count})" for length, count, alarms in case["freezes"]]
        lines.append([label(proof, case), *tried[first:first + 2], f"{proof.explained(case)['survives_s']:.2f} s"])
    page.table(["pauses", "real: last without an alarm", "real: first with alarms", "`survives_s`"], lines)


def counts(page: Any, proof: Any) -> None:
    lines = []
    for name, run in proof.truth["runs"].items():
        read = proof.read(name)
        said = f"{read['false_alarms']}, {read['crashes']}"
        if read["false_alarms"] is None:
            said = f"{read['alarms']} alarms of unknown kind"
        lines.append([f"{name}: {label(proof, run)}", f"{run['false_alarm_count']}, {len(run['crashes'])}",
                      said + (", with a doubt" if read["doubts"] else "")])
    page.table(["run", "real: false alarms, crashes", "`inspect`"], lines)
    page.text(f"From the logs of A, `tune` expects {proof.predicted():.0f} false alarms with the setting of B. "
              f"B had {proof.truth['runs']['B']['false_alarm_count']}.")


def compare(page: Any, lab: Any) -> None:
    page.heading("Products on their real programs")
    page.text("The scripts in `tools/trials` freeze, kill and restart real programs on loopback, and count the "
              "verdicts without flatline. Runs A and B have the same pauses, a killed process, a dead host and a "
              "rolling restart. Run Q has no pauses. A crash counts if the timeout found it. `python3 tools/validation "
              "--only proven` writes this section from `tests/data/loops`.")
    for archive in proofs.ARCHIVES:
        with tempfile.TemporaryDirectory() as folder:
            proof = proofs.Proof(lab.flatline, archive, folder)
            page.heading(f"`{proof.system}`", 3)
            page.text("{version}. The verdict: {verdict_is}. {method}".format(**proof.truth))
            for part in (detection, pauses, counts):
                part(page, proof)
