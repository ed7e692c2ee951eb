#!/usr/bin/env python3
"""The same scenario and seed give the same bytes, whoever computes them."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import program
from program import SOURCE
from tiers import exhaustive, slow

SCENARIOS = sorted((Path(__file__).parent / "scenarios").glob("*.json"))
FILES = ("cells.csv", "detection.csv", "mistakes.csv", "timeline.csv", "scenario.json")
COMPILERS = ("g++", "clang++-22")
BUILD_TYPES = ("Debug", "Release")


def results(flatline, folder, scenario, *arguments):
    """What the program makes of the scenario: the digest and the bytes of its files."""
    done = subprocess.run([flatline, "sweep", str(scenario), "--out", str(folder), "--quiet", "--format", "csv",
                           *arguments], capture_output=True, check=False)
    if done.returncode != 0:
        raise AssertionError(f"{scenario.name} {arguments}: exit {done.returncode}: {done.stderr.decode()}")
    manifest = json.loads((folder / "manifest.json").read_text())
    files = {name: (folder / name).read_bytes() for name in FILES}
    return {"digest": manifest["digest"], "engine": manifest["engine"], **files}


def difference(a, b):
    """The first column and row in which two tables differ, for the message."""
    for number, (x, y) in enumerate(zip(a.decode().splitlines(), b.decode().splitlines()), 1):
        if x != y:
            header = a.decode().splitlines()[0].split(",")
            columns = [f"{h}: {p} and {q}" for h, p, q in zip(header, x.split(","), y.split(",")) if p != q]
            return f"line {number}: " + "; ".join(columns[:5])
    return "one is longer"


class DigestTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="flatline-digest-")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def same(self, a, b, what):
        for name in FILES:
            self.assertTrue(a[name] == b[name], f"{what}: {name} differs: {difference(a[name], b[name])}")
        self.assertEqual(a["digest"], b["digest"], what)


class Threads(DigestTest):
    known = {}  # With one thread: all tests compare with it.

    def usual(self, scenario, options):
        if (scenario, options) not in self.known:
            self.known[scenario, options] = results(program.FLATLINE, self.folder / f"{scenario.stem}-usual", scenario,
                                                    "--jobs", "1", *options)
        return self.known[scenario, options]

    def compare_threads(self, *options):
        for scenario in SCENARIOS:
            with self.subTest(scenario=scenario.name):
                one = self.usual(scenario, options)
                for jobs in ("2", "7"):
                    folder = self.folder / f"{scenario.stem}-{jobs}"
                    self.same(one, results(program.FLATLINE, folder, scenario, "--jobs", jobs, *options),
                              f"{scenario.name} with {jobs} threads")

    def compare_engines(self, *options):
        for scenario in SCENARIOS:
            with self.subTest(scenario=scenario.name):
                one = self.usual(scenario, options)
                for engine in ("event", "stream"):
                    folder = self.folder / f"{scenario.stem}-{engine}"
                    self.same(one, results(program.FLATLINE, folder, scenario, "--engine", engine, *options),
                              f"{scenario.name} on {engine}")
                    self.assertEqual(json.loads((folder / "manifest.json").read_text())["engine"], engine)
                self.assertEqual(one["engine"], "stream")

    def test_the_number_of_threads_changes_no_count(self):
        self.compare_threads("--down-to", "none")

    def test_the_engine_changes_no_count(self):
        self.compare_engines("--down-to", "none")

    @slow
    def test_the_number_of_threads_changes_no_estimate(self):
        self.compare_threads()

    @slow
    def test_the_engine_changes_no_estimate(self):
        self.compare_engines()

    def test_another_seed_gives_other_results(self):
        for scenario in SCENARIOS:
            with self.subTest(scenario=scenario.name):
                one, other = (results(program.FLATLINE, self.folder / f"{scenario.stem}-seed-{seed}", scenario,
                                      "--seed", seed, "--down-to", "none") for seed in ("1", "20260"))
                self.assertNotEqual(one["cells.csv"], other["cells.csv"])

    def test_the_scenarios_use_every_detector_and_law(self):
        text = "".join(path.read_text() for path in SCENARIOS)
        listed = subprocess.run([program.FLATLINE, "list", "detectors", "--format", "json"], capture_output=True,
                                text=True, check=True).stdout
        names = [row["name"] for row in json.loads(listed)]
        self.assertGreater(len(names), 3)
        laws = subprocess.run([program.FLATLINE, "list", "distributions"], capture_output=True, text=True,
                              check=True).stdout
        names += [line.split('"')[1] for line in laws.splitlines() if line.startswith('{"')]
        for name in [*names, "gilbert_elliott", "crash", "stall", "partition", "jitter", "duplicate", "fifo"]:
            self.assertIn(f'"{name}"', text)


class Builds(DigestTest):
    """The builds stay in the build folder for the next run."""

    def build(self, compiler, kind):
        folder = program.build_folder() / "builds" / f"{compiler}-{kind}"
        for command in (["cmake", "-S", SOURCE, "-B", str(folder), "-G", "Ninja", f"-DCMAKE_CXX_COMPILER={compiler}",
                         f"-DCMAKE_BUILD_TYPE={kind}", "-DCMAKE_CXX_FLAGS_DEBUG=-O0", "-DFLATLINE_TESTS=OFF",
                         "-DFLATLINE_BENCH=OFF", "-DCMAKE_UNITY_BUILD=ON"],
                        ["cmake", "--build", str(folder), "--target", "flatline", "--parallel",
                         str(os.cpu_count() or 1)]):
            done = subprocess.run(command, capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 0, done.stdout[-4000:] + done.stderr[-4000:])
        return str(folder / "flatline")

    @exhaustive
    def test_compilers_and_optimisation_change_nothing(self):
        compilers = [c for c in COMPILERS if shutil.which(c)]
        if len(compilers) < 2:
            print(f"only {compilers} found; the comparison of compilers is left out", file=sys.stderr)
        expected = {s: results(program.FLATLINE, self.folder / f"{s.stem}-own", s) for s in SCENARIOS}
        for compiler in compilers:
            for kind in BUILD_TYPES:
                built = self.build(compiler, kind)
                for scenario in SCENARIOS:
                    with self.subTest(scenario=scenario.name, compiler=compiler, kind=kind):
                        other = results(built, self.folder / f"{scenario.stem}-{compiler}-{kind}", scenario)
                        self.same(expected[scenario], other, f"{scenario.name} by {compiler}, {kind}")


if __name__ == "__main__":
    program.main()
