"""The trials in tests/data/loops, and what flatline says of each. proven_test.py and tools/validation compare them."""

import json
import subprocess
import tarfile
from pathlib import Path

from program import DATA

ARCHIVES = sorted((DATA / "loops").glob("*.tar.gz"))


def options(name, settings):
    return [word for key, value in settings.items() for word in (name, f"{key}={value}")]


class Proof:
    """One archive, unpacked into a folder."""

    def __init__(self, flatline, archive, folder):
        self.flatline, self.folder = flatline, Path(folder)
        with tarfile.open(archive) as tar:
            for member in tar:
                path = self.folder / member.name
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_bytes(tar.extractfile(member).read())
        self.truth = json.loads((self.folder / "truth.json").read_text(encoding="utf-8"))
        self.system = self.truth["system"]

    def ask(self, *arguments):
        done = subprocess.run([self.flatline, *arguments, "--format", "json"], capture_output=True, text=True,
                              stdin=subprocess.DEVNULL, timeout=300, check=False)
        # 10: tune misses its target, which does not matter here.
        if done.returncode not in (0, 10):
            raise RuntimeError(f"{arguments} ended with {done.returncode}: {done.stderr}")
        return json.loads(done.stdout)

    def logs(self, run):
        return sorted(map(str, (self.folder / run).iterdir()))

    def explained(self, case):
        """Has detection_time_s and survives_s, for the settings of one case."""
        return self.ask("explain", "system", self.system, *options("--set", case["settings"]))

    def read(self, run):
        return self.ask("inspect", *self.logs(run), "--system", self.system)

    def predicted(self):
        """The false alarms at the setting of run B, from the logs of run A."""
        dial, runs = self.truth["dial"], self.truth["runs"]
        now = {key: value for key, value in runs["A"]["settings"].items() if key != "nodes"}
        answer = self.ask("tune", *self.logs("A"), "--system", self.system, *options("--now", now),
                          "--axis", f"{dial}={runs['B']['settings'][dial]}")
        return answer["alarms"]["remaining"][-1]["false_alarms"]
