"""Runs the program for the Python tests: each test in a folder of its own, nothing inherited that matters."""

import copy
import fcntl
import json
import os
import pty
import re
import struct
import subprocess
import sys
import tempfile
import termios
import unittest
from pathlib import Path

import tiers

FLATLINE = ""
SOURCE = Path(__file__).resolve().parents[2]
DATA = SOURCE / "tests/data"

# Small and quick; tests change what they are about.
SMALL = {
    "name": "small",
    "nodes": {"worker": 2, "monitor": 1},
    "link": {"delay": {"exponential": {"mean": "20ms"}}, "loss": 0.02},
    "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}},
    "detectors": [{"fixed_timeout": {"timeout": "2s"}}],
    "duration": "1h",
    "down_to": "none",
}

# The environment of a terminal on which every sentence and every row of a table has one line.
WIDE = {"COLUMNS": "1000"}


def flowing(text):
    """The text without the line breaks and the padding that fit it to a terminal."""
    return " ".join(text.split())


def small(**changes):
    """SMALL with other values for some keys, as a dictionary of its own."""
    return {**copy.deepcopy(SMALL), **changes}


def estimated(**changes):
    """small() with the estimate that comes by itself."""
    return {**{key: value for key, value in small().items() if key != "down_to"}, **changes}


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
        self.environment["TERM"] = "xterm"
        self.environment["PATH"] = f"{SOURCE}/tests/support/no_converter:{os.environ['PATH']}"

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

    def on_terminal(self, *arguments):
        """The exit code, and the lines that stay on a terminal of 80 x 24."""
        code, shown = self.written_to_terminal(*arguments)
        return code, [line.rpartition("\r\033[K")[2] for line in shown.split("\r\n")[:-1]]

    def written_to_terminal(self, *arguments):
        outer, inner = pty.openpty()
        fcntl.ioctl(inner, termios.TIOCSWINSZ, struct.pack("HHHH", 24, 80, 0, 0))
        shown = b""
        with subprocess.Popen([FLATLINE, *arguments], cwd=self.folder, env=self.environment,
                              stdin=subprocess.DEVNULL, stdout=inner, stderr=inner) as running:
            os.close(inner)
            try:
                while piece := os.read(outer, 4096):
                    shown += piece
            except OSError:  # The program has closed the terminal.
                pass
        os.close(outer)
        return running.returncode, shown.decode()

    def helps(self):
        """The help of every command, and of the topics of explain that have options of their own."""
        listed = self.succeed("help").out.split("Usage: ")[1].split("A TIME is")[0]
        commands = [*re.findall(r"^  ([a-z]+) ", listed, re.MULTILINE), "explain alarm", "explain causes",
                    "explain lease"]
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


def build_folder():
    """The folder in which CMake built the program."""
    return Path(FLATLINE).parent


def build_setting(name):
    """A variable of CMake in that folder."""
    return re.search(rf"^{name}:\w+=(.*)$", (build_folder() / "CMakeCache.txt").read_text(), re.MULTILINE)[1]


def main():
    """First argument: the program. The others are those of tiers.run."""
    global FLATLINE
    FLATLINE = str(Path(sys.argv[1]).resolve())
    tiers.run(sys.argv[2:])
