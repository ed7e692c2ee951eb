"""HAProxy's timeouts, and whole stacks, beside what `flatline check` says of their configurations."""

import gzip
import importlib
import json
import pathlib
import statistics
import subprocess
import sys
import tempfile
from typing import Any

from lab import TRIALS

sys.path.append(str(TRIALS.parents[1] / "support"))
stack_files = importlib.import_module("stack_files")


def real(name: str) -> Any:
    with gzip.open(TRIALS / f"{name}.json.gz") as file:
        return json.load(file)


def checked(lab: Any, files: dict[str, str]) -> Any:
    with tempfile.TemporaryDirectory() as folder:
        for name, text in files.items():
            pathlib.Path(folder, name).write_text(text, encoding="utf-8")
        done = subprocess.run([lab.flatline, "check", folder, "--within", "mean:1h", "--format", "json"],
                              check=False, capture_output=True, text=True)
    return json.loads(done.stdout)


def timeouts(page: Any, lab: Any) -> None:
    page.heading("HAProxy's timeouts")
    page.text("HAProxy 2.6.12 checked 20 servers that hung, and 20 that dropped each new connection, for each row. "
              "The figures are mean times until DOWN, with `fall 3`. `flatline check` takes the slower case.")
    trials, lines = real("haproxy-timeouts")["trials"], []
    for settings in {str(trial["settings"]): trial["settings"] for trial in trials}.values():
        means = [statistics.mean(trial["down_ms"] / 1000 for trial in trials
                                 if (trial["settings"], trial["failure"]) == (settings, failure))
                 for failure in ("hang", "gone")]
        said = checked(lab, {"haproxy.cfg": stack_files.checked_server(settings)})["targets"][0]["value"]
        words = ", ".join(f"{key.replace('_', ' ')} {value / 1000:g}s"
                          for key, value in settings.items() if key != "fall")
        lines.append([f"`{words}`", *(f"{mean:.1f} s" for mean in (*means, said))])
    page.table(["settings", "real: hangs", "real: gone", "`check`"], lines)
    page.text("With `timeout check 1s`, the manual gives 10.5 s for a server that hangs. Releases before 2.8.16 and "
              "3.2.1 wait longer, because of a bug. The slower case is the same in all releases.")


def layers(page: Any, lab: Any) -> None:
    page.heading("Calibration of stacks")
    page.text("HAProxy 2.6.12 stood before Patroni 3.0.2 on etcd 3.4.23, or before Redis 7.0.15 with three sentinels. "
              "The primary was frozen at a random moment, and a client wrote all the time. The fixed parts of "
              "flatline's steps, such as 2.2 s for a promotion, come from these trials. So this table is no "
              "independent test.")
    sets, times, demotions = real("stacks")["sets"], [], []
    for name, one in sorted(sets.items(), key=lambda item: (item[0][0], item[1]["settings"].get("election_timeout"))):
        settings, trials = one["settings"], one["trials"]
        answer = checked(lab, stack_files.stack_of(settings))
        if name.startswith("b-"):
            verdicts = [conflict["verdict"] for conflict in answer["conflicts"] if conflict["name"] == "election"]
            demotions.append([str(settings["election_timeout"]), str(settings["retry_timeout"]),
                              "on" if settings["failsafe_mode"] else "off",
                              f"{sum(trial['demoted'] is not None for trial in trials)} of {len(trials)}",
                              verdicts[0] if verdicts else "none"])
            continue
        what = "Sentinel, 5 s" if name.startswith("r-") else f"Patroni, ttl {settings['ttl']}"
        said = answer["end_to_end_s"]
        if name.startswith("c-"):
            what += f", with etcd's leader (election-timeout {settings['election_timeout']})"
            said = answer["stacks"][0]["variants"][-1]["end_to_end_s"]
        ends = [trial["all_writes"] for trial in trials]
        times.append([what, str(len(ends)), f"{statistics.mean(ends):.1f}, {max(ends):.1f} s",
                      f"{said['mean']:.1f}, {said['p99']:.1f} s"])
    page.table(["all writes work again", "trials", "real: mean, longest", "`check`: mean, 99 %"], times)
    page.text("In these trials only the leader of etcd was frozen:")
    page.table(["election-timeout", "retry_timeout", "failsafe_mode", "healthy primary demoted", "conflict"], demotions)
