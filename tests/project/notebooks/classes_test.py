#!/usr/bin/env python3
"""notebooks/flatline.py runs a detector's class that only this process knows.

    classes_test.py FLATLINE SOURCE
"""

import json
import os
import shlex
import sys
import tempfile
import threading
import time
import unittest
from pathlib import Path
from time import monotonic

SOURCE = Path()
SCENARIO = json.dumps({
    "nodes": {"worker": 3, "monitor": 1},
    "link": {"delay": {"exponential": {"mean": "300ms"}}, "loss": 0.1},
    "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}},
    "detectors": [{"fixed_timeout": {"timeout": "2s"}}],
    "duration": "20m",
    "seed": 3,
})
SETTINGS = [1.5, 2, 3]
AXES = {"mine.setting": SETTINGS, "timeout": [f"{setting}s" for setting in SETTINGS]}


class Timeout:
    def __init__(self, timeout=2):
        self.timeout = timeout

    def heartbeat(self, now):
        self.last = now

    def is_available(self, now):
        return now - self.last <= self.timeout


class Silence:
    """It gives a level, reads the clock and prints."""

    def heartbeat(self):
        self.last = monotonic()
        print("a heartbeat")

    def level(self):
        return time.monotonic() - self.last


def alarms(rows, label):
    return [row["mistakes"] for row in rows if row["label"] == label]


class Classes(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="flatline-classes-")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def tearDown(self):
        with self.assertRaises(ChildProcessError, msg="a fork is left"):
            os.waitpid(-1, os.WNOHANG)
        for thread in set(threading.enumerate()) - {threading.current_thread()}:
            thread.join(5)
            self.assertFalse(thread.is_alive())

    def assert_built_in(self, rows, label="mine"):
        """The false alarms are exactly those of the built-in timeout."""
        self.assertEqual(alarms(rows, label), alarms(rows, "fixed_timeout"))
        self.assertGreater(min(alarms(rows, label)), 5)

    def test_a_class_a_function_and_a_command(self):
        (self.folder / "mine.py").write_text("class Mine:\n  def heartbeat(self, now): self.last = now\n"
                                             "  def level(self, now): return now - self.last\n")
        command = shlex.join([sys.executable, "-B", str(SOURCE / "tools/drivers/flatline_driver.py"),
                              f"{self.folder}/mine.py:Mine"])
        for program in ({"mine": Timeout}, {"mine": Silence}, {"mine": lambda setting: Timeout(setting)},
                        {"mine": command}, "mine=" + command):
            self.assert_built_in(flatline.sweep(SCENARIO, program=program, axis=AXES, jobs=2).rows)
        self.assertIs(time.monotonic, monotonic)
        self.assertGreater(time.time(), 1e9, "only the forks have the driver's clock")

    def test_a_plain_class_has_its_own_name_and_defaults(self):
        self.assert_built_in(json.loads(flatline.run("run", "-", stdin=SCENARIO, program=Timeout, format="json")),
                             "Timeout")

    def test_several_classes(self):
        rows = flatline.sweep(SCENARIO, program=[Timeout, Silence], axis={"Silence.setting": [2, 60]}).rows
        self.assert_built_in(rows, "Timeout")
        self.assertEqual(alarms(rows, "Silence"), [*alarms(rows, "Timeout"), 0])

    def test_the_settings_lie_on_one_curve(self):
        panels = flatline._panels(flatline.sweep(SCENARIO, program={"mine": Timeout}, axis=AXES).rows)
        self.assertEqual([row["mine.setting"] for row in panels["mine", "mine.setting"][""]], SETTINGS)

    def test_replay_and_figure(self):
        trace = self.folder / "trace.csv"
        trace.write_text("received_ms\n" + "".join(f"{1000 * i + 700 * (i % 10 == 0)}\n" for i in range(1, 200)))
        options = {"program": {"mine": Timeout}, "axis": {"mine.setting": [1.5, 2]}, "set": {"mine.window": 5},
                   "interval": "1s"}
        # Every tenth heartbeat comes 1.7 s after the one before.
        self.assertEqual(alarms(flatline.replay(trace, **options), "mine"), [19, 0])
        flatline.run("figure", trace, **options, out=self.folder / "figure")
        # The other detectors of a figure are warm after 20 heartbeats.
        self.assertEqual(alarms(flatline.read(self.folder / "figure").rows, "mine"), [17, 0])

    def test_verify_notices_another_class(self):
        flatline.sweep(SCENARIO, out=self.folder / "results", program={"mine": Timeout}, axis=AXES)
        for make, verdict in ((Timeout, "same"), (lambda setting: Timeout(setting + 1), "different")):
            said = flatline.run("verify", self.folder / "results", program={"mine": make}, format="json")
            self.assertEqual(json.loads(said)["verdict"], verdict)

    def test_the_traceback_reaches_the_caller(self):
        class Broken(Timeout):
            def heartbeat(self, now):
                raise KeyError("out of order")

        with self.assertRaises(flatline.Failed) as caught:
            flatline.sweep(SCENARIO, program={"mine": Broken})
        self.assertEqual(caught.exception.code, 1)
        for fragment in ("classes_test.py", "in heartbeat", "KeyError: 'out of order'"):
            self.assertIn(fragment, str(caught.exception))

    def test_a_class_that_ends_or_hangs_leaves_no_fork(self):
        for heartbeat in (lambda self, now: os._exit(3), lambda self, now: time.sleep(600)):
            with self.assertRaises(flatline.Failed) as caught:
                flatline.sweep(SCENARIO, program=type("Stuck", (Timeout,), {"heartbeat": heartbeat}),
                               program_timeout="500ms")
            self.assertEqual(caught.exception.code, 1)


if __name__ == "__main__":
    os.environ["FLATLINE"], SOURCE = str(Path(sys.argv.pop(1)).resolve()), Path(sys.argv.pop(1)).resolve()
    sys.path.insert(0, str(SOURCE / "notebooks"))
    import flatline

    unittest.main()
