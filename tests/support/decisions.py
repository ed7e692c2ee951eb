"""A small world for the tests that ask one question in two ways."""

import itertools
import json
from types import SimpleNamespace

from program import WIDE, ProgramTest

PUSH = {"push": {"from": "db", "to": "boss", "interval": "5s"}}
PAUSES = {"stall": {"nodes": "db", "mean_time_between": "1h", "length": {"exponential": {"mean": "3s"}}}}
CUT = {"partition": {"a": "db", "b": "boss", "at": "5m", "length": "45s"}}
TARGETS = ("--within", "80s", "--at-most", "2/day")


def timeout(value="15s", **more):
    return {"fixed_timeout": {"timeout": value}, **more}


def world(**changes):
    """A value of None removes its key."""
    keys = {"name": "usual", "seed": 5, "nodes": {"db": 8, "boss": 1}, "watch": PUSH, "link": {"delay": "2ms"},
            "faults": [PAUSES], "detectors": [timeout()], "sweep": {"timeout": ["8s", "20s", "35s", "60s"]},
            "duration": "1d", "down_to": "none", **changes}
    return {key: value for key, value in keys.items() if value is not None}


class Deciding(ProgramTest):
    numbers = itertools.count()

    def decide(self, scenario, *options, targets=TARGETS, command="sweep"):
        """The `text` of --why, its `code`, `headline` and `choice`, the `rows`, and the `verdict` below them."""
        out = f"r{next(self.numbers)}"
        line = [command, self.write("s.json", scenario), "--out", out, *targets, *options]
        summary, table = (self.flatline(*line, *view, **WIDE) for view in (["--why"], ["--format", "json"]))
        self.assertIn(summary.code, (0, 10), summary)
        self.assertEqual(table.code, summary.code)
        choice = json.loads((self.folder / out / "conclusion.json").read_text())["choice"]
        return SimpleNamespace(code=summary.code, text=summary.out, headline=summary.out.splitlines()[0], choice=choice,
                               rows=json.loads(table.out), verdict=table.err, folder=self.folder / out, line=line)
