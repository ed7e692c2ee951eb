"""How often the settings hold that tune names from a record, in generated clusters with a known truth."""

import importlib
import pathlib
import sys
from typing import Any

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "tests" / "support"))
promised = importlib.import_module("promised")

HEAD = ["recording", "decided", "`met` holds", "ratio", "too short: estimate holds", "ratio"]


def row(name: str, answers: list[Any]) -> list[str]:
    one = promised.figures(answers)
    return [name, f"{one['decided']}/{one['asked']}", f"{one['held']}/{one['met']}", f"{one['ratio']:.2f}",
            f"{one['short held']}/{one['short']}", f"{one['short ratio']:.2f}"]


def compare(page: Any, flatline: str, clusters: int) -> None:
    answers = [one for record in promised.LIMITS for seed in range(clusters)
               for one in promised.answers(flatline, record, seed)]
    page.heading("Promises from a recording")
    page.text(f"`tune` reads the recordings of generated clusters ({clusters} for each kind of recording), "
              "whose true rates follow from their distributions (`tests/support/troubled_clusters.py`). "
              "Nodes send every 2 s, and the product is `kafka-broker` without its check loop, or none. "
              "`./tools/test from_records --exhaustive` checks such figures.")
    page.text("- Alarms: 24 nodes for 30 days. The limits are 1 and 0.25 a month; the recording is too short for 0.1.\n"
              "- GC logs: 6 nodes for 5 days. The limit is 10 a month; the recording is too short for 1.\n"
              "- Heartbeats: 6 nodes for 12 hours. The limit is 100 a month; the recording is too short for 1.\n"
              "- The ratio is the median of the named timeout over the shortest that truly keeps the limit. For "
              "alarms, that is never taken below today's.")
    page.table(HEAD, [*(row(name, [one for one in answers if one.record == name]) for name in promised.LIMITS),
                      row("all", answers)])
    shapes = dict.fromkeys(one.shape for one in answers)
    page.table(["cluster", *HEAD[1:]],
               [row(name, [one for one in answers if one.shape == name]) for name in shapes])
    page.text("A recording that has not seen a bad week cannot allow for one. With a bad node, the limit is that of "
              "the mean of all nodes.")
