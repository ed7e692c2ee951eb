"""The pause that flatline says a product survives, beside real processes that were frozen and woken."""

import json
import subprocess
from typing import Any

from lab import TRIALS


def survived(page: Any, lab: Any) -> None:
    page.heading("The pause that is survived")
    page.text("`flatline explain system NAME --format json` gives `survives_s`, with the settings of "
              "`tests/data/pauses.json`. The table names the first of them. The real processes got SIGSTOP and later "
              "SIGCONT. In brackets: false alarms of all freezes of that length.")
    lines = []
    for real in json.loads((TRIALS.parent / "pauses.json").read_text(encoding="utf-8"))["products"]:
        settings = [word for setting in real["set"] for word in ("--set", setting)]
        done = subprocess.run([lab.flatline, "explain", "system", real["system"], *settings, "--format", "json"],
                              check=True, capture_output=True, text=True)
        first = next(i for i, (_, _, alarms) in enumerate(real["freezes"]) if alarms > 0)
        tried = ["none tried"] + [f"{length:g} s ({alarms} of {count})" for length, count, alarms in real["freezes"]]
        name = " ".join([real["system"], *(f"`{setting}`" for setting in real["set"][:1])])
        lines.append([name, *tried[first:first + 2], f"{json.loads(done.stdout)['survives_s']:.2f} s"])
    page.table(["product", "real: last without an alarm", "real: first with alarms", "`survives_s`"], lines)
    page.text("The rates that follow from the same curves agree with full simulations of every product within 15 %. "
              "`build/release/tests/test_product_study \"[exhaustive]\"` checks that.")
