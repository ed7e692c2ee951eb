"""Runs the program for the tests in this folder: each test in a folder of its own, nothing inherited that matters."""

import copy
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

FLATLINE = ""

# Small and quick; tests change what they are about.
SMALL = {
    "name": "small",
    "nodes": {"worker": 2, "monitor": 1},
    "link": {"delay": {"exponential": {"mean": "20ms"}}, "loss": 0.02},
    "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}},
    "detectors": [{"fixed_timeout": {"timeout": "2s"}}],
    "duration": "1h",
}

# The environment of a terminal on which every sentence and every row of a table has one line.
WIDE = {"COLUMNS": "1000"}


def flowing(text):
    """The text without the line breaks and the padding that fit it to a terminal."""
    return " ".join(text.split())


def small(**changes):
    """SMALL with other values for some keys, as a dictionary of its own."""
    return {**copy.deepcopy(SMALL), **changes}


def digest(folder):
    return json.loads((Path(folder) / "manifest.json").read_text())["digest"]


class Done:
    def __init__(self, process):
        self.code, self.out, self.err = process.returncode, process.stdout, process.stderr

    def __repr__(self):
        return f"exit {self.code}\nstdout: {self.out[:2000]}\nstderr: {self.err[:2000]}"


class ProgramTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="flatline-cli-")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.environment = {k: v for k, v in os.environ.items() if k not in ("NO_COLOR", "FLATLINE_DATA", "COLUMNS")}

    def write(self, name, content):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        if isinstance(content, bytes):
            path.write_bytes(content)
        else:
            path.write_text(content if isinstance(content, str) else json.dumps(content, indent=1))
        return name

    def flatline(self, *arguments, timeout=300, **environment):
        process = subprocess.run([FLATLINE, *arguments], cwd=self.folder, env={**self.environment, **environment},
                                 stdin=subprocess.DEVNULL, capture_output=True, timeout=timeout, check=False)
        process.stdout = process.stdout.decode()
        process.stderr = process.stderr.decode()
        return Done(process)

    def succeed(self, *arguments, **environment):
        done = self.flatline(*arguments, **environment)
        self.assertEqual(done.code, 0, done)
        return done

    def helps(self):
        """The help of every command, and of the topics of explain that have options of their own."""
        listed = self.succeed("help").out.split("Usage: ")[1].split("A TIME is")[0]
        commands = [*re.findall(r"^  ([a-z]+) ", listed, re.MULTILINE), "explain causes", "explain lease"]
        return {command: self.succeed(*command.split(), "--help", "--all").out for command in commands}

    def refuse(self, code, arguments, *fragments):
        """It ends with `code`, prints no data, says all `fragments` and leaves the folder as it was."""
        before = sorted(self.folder.rglob("*"))
        done = self.flatline(*arguments)
        self.assertEqual(done.code, code, (arguments, done))
        self.assertEqual(done.out, "", arguments)
        self.assertTrue(done.err.startswith("flatline: "), done)
        for fragment in fragments:
            self.assertIn(fragment, done.err, arguments)
        self.assertEqual(sorted(self.folder.rglob("*")), before, f"{arguments} left something behind")


def thorough(test):
    """Marks a test that takes seconds. tools/test leaves it to tools/test --thorough."""
    test.is_thorough = True
    return test


class TierLoader(unittest.TestLoader):
    """Loads only the thorough tests, or only the others."""

    def __init__(self, is_thorough):
        super().__init__()
        self.is_thorough = is_thorough

    def getTestCaseNames(self, testCaseClass):
        return [name for name in super().getTestCaseNames(testCaseClass)
                if getattr(getattr(testCaseClass, name), "is_thorough", False) == self.is_thorough]


def main():
    """First argument: the program. Then --quick or --thorough may choose tests. The others are unittest's."""
    global FLATLINE
    FLATLINE = str(Path(sys.argv[1]).resolve())
    others = sys.argv[2:]
    loader = unittest.defaultTestLoader
    if others[:1] in (["--quick"], ["--thorough"]):
        loader = TierLoader(others.pop(0) == "--thorough")
    unittest.main(module="__main__", argv=sys.argv[:1] + others, testLoader=loader)
