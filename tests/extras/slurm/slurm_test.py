#!/usr/bin/env python3
"""A sweep on a real Slurm, with two node daemons on this host: nothing that happens to them changes the results."""

import json
import signal
import subprocess
import sys
import tempfile
import unittest
from contextlib import ExitStack
from pathlib import Path

from cluster import Cluster, missing_programs

FLATLINE = ""
TABLES = ("cells.csv", "detection.csv", "mistakes.csv")
SHARDS = 4

# Each of its worlds takes a quarter of a second, each shard several seconds: time enough to disturb it.
SCENARIO = {
    "name": "a sweep",
    "nodes": {"worker": 20, "monitor": 1},
    "link": {"delay": {"exponential": {"mean": "20ms"}}, "loss": 0.02},
    "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}},
    "detectors": [{"fixed_timeout": {"timeout": "2s"}}, {"phi_normal": {"threshold": 8}}],
    "duration": "3d",
    "sweep": {"loss": {"from": 0, "to": 0.2, "points": 80}},
}


class Slurm(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        rooms = ExitStack()
        cls.addClassCleanup(rooms.close)
        cls.folder = Path(rooms.enter_context(tempfile.TemporaryDirectory(prefix="flatline-slurm-")))
        (cls.folder / "a sweep.json").write_text(json.dumps(SCENARIO))
        cls.flatline("sweep", "a sweep.json", "--out", "alone")
        cls.slurm = rooms.enter_context(Cluster(["n1", "n2"]))

    @classmethod
    def flatline(cls, *arguments, **options):
        done = subprocess.run([FLATLINE, *arguments], cwd=cls.folder, capture_output=True, text=True, check=False,
                              **options)
        assert done.returncode == 0, (arguments, done)
        return done.stdout

    def running_on(self, node):
        """The task of the array that runs there, as Slurm calls it: "7_2"; or nothing."""
        return self.slurm.run("squeue", "-h", "-t", "running", "-w", node, "-n", "a-sweep", "-o", "%i").strip()

    def begin(self, out, node):
        """Hands the sweep in. Gives the first task on that node, in the midst of its work."""
        self.flatline("submit", "a sweep.json", "--to", "slurm", "--shards", str(SHARDS), "--memory", "500M",
                      "--out", out, env=self.slurm.environment)
        self.slurm.wait_for(lambda: self.running_on(node), 30, f"a task runs on {node}")
        task = self.running_on(node)
        self.slurm.wait_for(lambda: self.worlds_done(out, task) > 0, 30, "the first of its simulations are done")
        self.assertEqual(self.running_on(node), task, "it was done before it could be disturbed")
        return task

    def worlds_done(self, out, task):
        if not (self.folder / out / "plan.json").exists():
            return 0
        shards = json.loads(self.flatline("status", out, "--format", "json"))
        return shards[int(task.split("_")[1]) - 1]["worlds_done"]

    def end(self, out, task):
        """The task comes back, the merge follows, and nobody can tell from the results."""
        state = ["squeue", "-h", "-j", task, "-o", "%T %r"]
        self.slurm.wait_for(lambda: self.slurm.run(*state).split() == ["PENDING", "BeginTime"], 60, "it is back")
        self.slurm.run("scontrol", "update", f"job={task}", "StartTime=now")  # Else Slurm waits for two minutes.
        self.slurm.wait_for(lambda: not self.slurm.run("squeue", "-h"), 300, "the queue is empty")
        self.assertIn(" Restarts=1 ", self.slurm.run("scontrol", "show", "job", "-o", task))
        logs = {log.name: log.read_text() for log in (self.folder / f"{out}.logs").iterdir()}
        for table in TABLES:
            self.assertTrue((self.folder / out / table).is_file(), logs)
            alone = (self.folder / "alone" / table).read_bytes()
            self.assertEqual((self.folder / out / table).read_bytes(), alone, table)

    def test_a_node_that_dies_changes_nothing(self):
        task = self.begin("power cut", "n2")
        self.slurm.kill_node("n2")
        self.end("power cut", task)
        self.slurm.start_node("n2")

    def test_a_shard_that_is_short_of_time_goes_on_later(self):
        task = self.begin("short of time", "n1")
        # As Slurm does it before the limit. scancel does not expect the task to leave, and would soon tell it again.
        self.slurm.try_run("timeout", "2", "scancel", "--batch", "--signal=USR1", task)
        self.end("short of time", task)


def main():
    global FLATLINE
    FLATLINE = str(Path(sys.argv[1]).resolve())
    missing = missing_programs()
    if missing:
        print(f"skipped: {', '.join(missing)} not found; tools/test --slurm installs Slurm")
        sys.exit(77)
    # Whoever ends this test wants the daemons to end, too.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])


if __name__ == "__main__":
    main()
