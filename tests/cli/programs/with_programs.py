"""What the tests of --program share."""

import json
import shlex
import sys
from pathlib import Path

from program import ProgramTest, small

DETECTORS = f"{shlex.quote(sys.executable)} -S {shlex.quote(str(Path(__file__).with_name('detectors.py')))}"
ROUGH = {"delay": {"exponential": {"mean": "500ms"}}, "loss": 0.08, "duplicate": 0.02}
CRASHES = {"crash": {"nodes": "worker", "mean_time_between": "15m", "down": "20s"}}


def mine(*arguments, label="mine", settings="2,3.5"):
    return ["--program", f"{label}={DETECTORS} {shlex.join(arguments)}", "--axis", f"{label}.setting={settings}"]


def rough(**changes):
    """One heartbeat in fifteen is overtaken."""
    return small(**{"link": ROUGH, "faults": [CRASHES], "warm_up": "2m",
                    "sweep": {"fixed_timeout.timeout": ["2s", "3.5s"]}, **changes})


class WithPrograms(ProgramTest):
    def rows(self, *arguments, **environment):
        return json.loads(self.succeed(*arguments, "--format", "json", "-q", **environment).out)

    def tables(self, folder):
        return {path.name: path.read_bytes() for path in (self.folder / folder).glob("*.csv")}

    def assert_twins(self, rows, label, built_in, tolerance, causes=("loss", "restart")):
        """The same false alarms, and detection times within a relative tolerance."""
        ours, theirs = ([row for row in rows if row["label"] == one] for one in (label, built_in))
        self.assertEqual(len(ours), len(theirs))
        self.assertGreater(sum(row["mistakes"] for row in theirs), 10)
        for own, other in zip(ours, theirs):
            for column in ("state", "mistakes", *(f"mistakes_by_{cause}" for cause in causes)):
                self.assertEqual(own[column], other[column], (column, label))
            for column in ("detection_time_mean_s", "detection_time_p99_s"):
                if own[column] != other[column]:
                    self.assertAlmostEqual(own[column], other[column], delta=tolerance * other[column], msg=column)
