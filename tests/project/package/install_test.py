#!/usr/bin/env python3
"""Installs the build into an empty folder, and builds and runs another project with what is there."""

import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from program import SOURCE, build_folder, build_setting, main
from tiers import exhaustive, slow

BUILD = COMPILER = FLAGS = ""  # setUpModule sets them.
CONSUMER = Path(__file__).parent / "consumer"
MANUAL = SOURCE / "docs/reference/PLUGINS.md"
LISTED = (Path(__file__).parent / "headers.txt").read_text().split()
LOADING = """#include <cstdio>
#include "flatline/detect/plugin.hpp"
#include "flatline/plugin/load.hpp"
int main(int, char** words) {
  const auto added = flatline::detect::add_plugin(flatline::plugin::load(words[1]).value(), words[1]);
  std::puts(std::string(added.value()->name).c_str());
}
"""


def setUpModule():
    global BUILD, COMPILER, FLAGS
    BUILD, COMPILER = str(build_folder()), build_setting("CMAKE_CXX_COMPILER")
    sanitizers = build_setting("FLATLINE_SANITIZE")
    FLAGS = build_setting("CMAKE_CXX_FLAGS") + (f" -fsanitize={sanitizers}" if sanitizers else "")


class Install(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory(prefix="flatline-install-")
        cls.prefix = Path(cls.folder.name) / "prefix"
        cls.run_quietly(["cmake", "--install", BUILD, "--prefix", str(cls.prefix)])

    @classmethod
    def tearDownClass(cls):
        cls.folder.cleanup()

    @staticmethod
    def run_quietly(command):
        environment = {k: v for k, v in os.environ.items() if k not in ("CXXFLAGS", "LDFLAGS", "CPATH")}
        done = subprocess.run(command, capture_output=True, text=True, env=environment, check=False)
        if done.returncode != 0:
            raise AssertionError(f"{command}: exit {done.returncode}\n{done.stdout[-4000:]}{done.stderr[-4000:]}")
        return done.stdout

    @slow
    def test_another_project_builds_and_runs(self):
        build = Path(self.folder.name) / "consumer"
        # It is set to an older standard, and gets the one that the headers need.
        self.run_quietly(["cmake", "-S", str(CONSUMER), "-B", str(build), "-G", "Ninja",
                          f"-DCMAKE_PREFIX_PATH={self.prefix}", f"-DCMAKE_CXX_COMPILER={COMPILER}",
                          "-DCMAKE_CXX_STANDARD=17",
                          f"-DCMAKE_CXX_FLAGS={FLAGS} -Wall -Wextra -Werror", "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON"])
        self.run_quietly(["cmake", "--build", str(build)])
        mistakes = int(re.fullmatch(r"(\d+) mistakes\n", self.run_quietly([str(build / "simulation")]))[1])
        # A tenth of 7,200 heartbeats is lost, and the first loss of a row is a mistake: 648, within 4 deviations.
        self.assertAlmostEqual(mistakes, 648, delta=90)
        self.assertIn(f"```cpp\n{(CONSUMER / 'simulation.cpp').read_text()}```", MANUAL.read_text())
        # What was linked came from the installed package and brought no flags of ours.
        commands = (build / "compile_commands.json").read_text()
        self.assertIn(str(self.prefix), commands)
        self.assertNotIn("-ffp-contract", commands)

    def from_the_manual(self, folder):
        """Writes the monitor and the CMakeLists.txt of PLUGINS.md into a new folder; gives the commands."""
        manual = MANUAL.read_text().partition("## A simulation in your program")[0]
        blocks = {language: re.findall(rf"```{language}\n(.*?)```", manual, re.DOTALL)
                  for language in ("cpp", "cmake", "bash")}
        self.assertEqual([len(found) for found in blocks.values()], [1, 1, 1])
        self.assertLessEqual(len([line for line in blocks["cpp"][0].splitlines() if line]), 30)
        folder.mkdir()
        (folder / "main.cpp").write_text(blocks["cpp"][0])
        (folder / "CMakeLists.txt").write_text(blocks["cmake"][0])
        return blocks["bash"][0]

    def check_monitor(self, program):
        level = float(re.fullmatch(r"suspected, level (\d+\.\d{3})\n", self.run_quietly([str(program)])).group(1))
        self.assertGreaterEqual(level, 4)

    @slow
    def test_the_program_of_the_manual_builds_against_the_package_and_runs(self):
        folder = Path(self.folder.name) / "embedding"
        self.from_the_manual(folder)
        self.run_quietly(["cmake", "-S", str(folder), "-B", str(folder / "build"), "-G", "Ninja",
                          f"-DCMAKE_PREFIX_PATH={self.prefix}", f"-DCMAKE_CXX_COMPILER={COMPILER}",
                          f"-DCMAKE_CXX_FLAGS={FLAGS} -Wall -Wextra -pedantic -Werror"])
        self.run_quietly(["cmake", "--build", str(folder / "build")])
        self.check_monitor(folder / "build/monitor")

    @slow
    def test_two_libraries_are_all_that_the_program_of_the_manual_links(self):
        folder = Path(self.folder.name) / "by-hand"
        words = self.from_the_manual(folder).split()
        self.assertEqual(words[0], "c++")
        self.assertEqual(sum(word.endswith(".a") for word in words), 2)
        libraries = next(self.prefix.rglob("libflatline_detect.a")).parent  # lib, lib64 or lib/ARCHITECTURE
        words = [word.replace("PREFIX/lib", str(libraries)).replace("PREFIX", str(self.prefix)) for word in words[1:]]
        words = [str(folder / word) if word in ("main.cpp", "monitor") else word for word in words]
        self.run_quietly([COMPILER, *FLAGS.split(), *words])
        self.check_monitor(folder / "monitor")

    @slow
    def test_every_installed_target_asks_for_the_standard_and_the_manuals_name_it(self):
        targets = (next(self.prefix.rglob("flatlineTargets.cmake"))).read_text().split("add_library(")[1:]
        self.assertEqual(len(targets), 11)
        for target in targets:
            self.assertIn('INTERFACE_COMPILE_FEATURES "cxx_std_20"', target, target.split()[0])
        for manual in ("docs/development/DEVELOP.md", "docs/reference/PLUGINS.md"):
            self.assertIn("C++20", (SOURCE / manual).read_text(), manual)

    @slow
    def test_a_request_for_a_later_version_is_refused(self):
        major, minor = (int(build_setting(f"CMAKE_PROJECT_VERSION_{part}")) for part in ("MAJOR", "MINOR"))
        for version in (f"{major}.{minor + 1}", f"{major + 1}.0"):
            folder = Path(self.folder.name) / f"version-{version}"
            folder.mkdir()
            (folder / "CMakeLists.txt").write_text(
                "cmake_minimum_required(VERSION 3.25)\nproject(x LANGUAGES CXX)\n"
                f"find_package(flatline {version} REQUIRED)\n")
            with self.assertRaisesRegex(AssertionError, "compatible|version"):
                self.run_quietly(["cmake", "-S", str(folder), "-B", str(folder / "build"), "-G", "Ninja",
                                  f"-DCMAKE_PREFIX_PATH={self.prefix}", f"-DCMAKE_CXX_COMPILER={COMPILER}"])

    @slow
    def test_the_exported_targets_carry_no_flags_and_no_paths_of_the_build(self):
        files = list(self.prefix.rglob("*.cmake"))
        self.assertGreaterEqual(len(files), 3)
        for path in files:
            text = re.sub(r"#[^\n]*", "", path.read_text())
            for leak in ("-Werror", "-Wall", "-ffp-contract", "-fsanitize", "flatline_build_flags", "Boost::",
                         "Eigen3::", "nlohmann", str(BUILD)):
                self.assertNotIn(leak, text, path.name)
            self.assertEqual(re.findall(r"INTERFACE_COMPILE_(?:OPTIONS|DEFINITIONS)", text), [], path.name)

    @slow
    def test_the_program_and_its_scenarios_are_installed(self):
        program = self.prefix / "bin/flatline"
        self.assertRegex(self.run_quietly([str(program), "version"]), r"\Aflatline \d")
        scenarios = sorted((self.prefix / "share/flatline/scenarios").glob("*.json"))
        self.assertNotEqual(scenarios, [])
        for scenario in scenarios:
            self.run_quietly([str(program), "validate", str(scenario)])

    @slow
    def test_only_the_listed_headers_are_installed(self):
        installed = sorted(str(p.relative_to(self.prefix / "include/flatline"))
                           for p in (self.prefix / "include").rglob("*.h*"))
        self.assertEqual(installed, LISTED)

    @slow
    def test_a_program_loads_a_plug_in_as_the_manual_says(self):
        folder = Path(self.folder.name) / "loading"
        self.from_the_manual(folder)
        lists = folder / "CMakeLists.txt"
        lists.write_text(lists.read_text().replace("flatline::detect", "flatline::plugin").replace(" 1.0 ", " 0.1 "))
        (folder / "main.cpp").write_text(LOADING)
        self.run_quietly(["cmake", "-S", str(folder), "-B", str(folder / "build"), "-G", "Ninja",
                          f"-DCMAKE_PREFIX_PATH={self.prefix}", f"-DCMAKE_CXX_COMPILER={COMPILER}",
                          f"-DCMAKE_CXX_FLAGS={FLAGS}"])
        self.run_quietly(["cmake", "--build", str(folder / "build")])
        self.run_quietly(["cc", "-shared", "-fPIC", "-I", str(self.prefix / "include"), "-o", str(folder / "libk.so"),
                          str(SOURCE / "docs/examples/plugin/k_missed.c")])
        self.assertEqual(self.run_quietly([str(folder / "build/monitor"), str(folder / "libk.so")]), "k_missed\n")


class Headers(unittest.TestCase):
    def test_the_list_has_what_the_manual_shows_and_what_that_includes(self):
        folder = SOURCE / "include/flatline"
        table = (SOURCE / "docs/reference/COMPATIBILITY.md").read_text()
        waiting, needed = re.findall(r"`(\w+/\w+\.h(?:pp)?)`", table), set()
        while waiting:
            if (header := waiting.pop()) not in needed:
                needed.add(header)
                waiting += re.findall(r'#include "flatline/([^"]+)"', (folder / header).read_text())
        self.assertEqual(sorted(needed), LISTED)
        self.assertEqual(sorted(str(path.relative_to(folder)) for path in folder.glob("*/*")), LISTED)
        self.assertLessEqual(len(LISTED), 55)

    @exhaustive
    def test_each_public_header_compiles_alone(self):
        """tools/lint does the same for the headers that were changed."""
        Install.run_quietly(["cmake", "--build", BUILD, "--target", "all_verify_interface_header_sets"])


if __name__ == "__main__":
    main()
