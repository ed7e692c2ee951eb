"""How often the choices of `flatline init` hold, with and without headroom, if the faults were guessed wrongly."""

import importlib
import pathlib
import sys
from typing import Any

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "tests" / "support"))
guessed = importlib.import_module("guessed_worlds")


def compare(page: Any, lab: Any) -> None:
    page.heading("Headroom")
    page.text("Each choice runs in 40 worlds. In each, every rate and every length of a fault or burst is off by a "
              "random factor from 1/2 to 2, drawn evenly in its logarithm. Only the verdict `met` counts. "
              "Both choices are those of `--prefer fast`.")
    page.table(["scenario", "choice with headroom 1.5", "holds in", "choice without", "that holds in"],
               [[f"`{' '.join(('init', *starter))}`",
                 *(str(one) for factor in ("1.5", "none") for one in guessed.worlds_met(lab.flatline, starter, factor))]
                for starter in guessed.STARTERS])
