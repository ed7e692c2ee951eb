#!/usr/bin/env python3
"""Completion: what the program proposes, and what the scripts of the shells make of it."""

import shutil
import subprocess
import unittest

import program
from program import ProgramTest, main, small

# Does what bash does when somebody presses TAB behind the line, and prints what it would offer.
PRESS_TAB = r"""
source <("$1" completion bash)
COMP_LINE=$2
COMP_POINT=${#COMP_LINE}
_flatline "$1"
printf '%s\n' "${COMPREPLY[@]}"
"""


class Completion(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write("s.json", small())
        self.write("two words.json", small())
        (self.folder / "old").mkdir()

    def proposed(self, *typed):
        """What the shell adds, and the words that the program proposes."""
        lines = self.succeed("completion", "candidates", *typed).out.splitlines()
        return lines[0], [line.split("\t")[0] for line in lines[1:]]

    def pressed(self, line):
        done = subprocess.run(["bash", "--norc", "-c", PRESS_TAB, "bash", program.FLATLINE, line], cwd=self.folder,
                              capture_output=True, text=True, check=False)
        self.assertEqual((done.returncode, done.stderr), (0, ""), line)
        return done.stdout.splitlines()

    def test_commands_and_their_options_are_those_of_the_help(self):
        help_text = self.succeed("help").out
        commands = self.proposed("")[1]
        self.assertGreater(len(commands), 15)
        for command in commands:
            self.assertIn(f"\n  {command} ", help_text)
            options = self.proposed(command, "--")[1]
            self.assertLessEqual({"--help", "--color"}, set(options))
            own_help = self.succeed(command, "--help", "--all").out
            for option in options:
                self.assertIn(option, own_help + "--color")
        self.assertEqual(self.proposed("ru")[1], ["run"])
        self.assertIn("--renew-every", self.proposed("explain", "lease", "--")[1])

    def test_values_are_proposed_where_they_are_known(self):
        for typed, expected in [
            (["submit", "s.json", "--to", ""], ["slurm", "kubernetes", "parallel"]),
            (["run", "s.json", "--format", "nd"], ["ndjson"]),
            (["run", "s.json", "--format=nd"], ["--format=ndjson"]),
            (["run", "s.json", "--color", "a"], ["auto", "always"]),
            (["run", "kuber"], ["kubernetes-like", "kubernetes", "kubernetes-leader-election", "kubernetes-probes"]),
            (["run", "s.json", "--set", "time"], ["timeout="]),
            (["run", "kubernetes", "--set", "node-monitor-g"], ["node-monitor-grace-period="]),
            (["run", "s.json", "--set", "round"], ["round_trip="]),
            (["replay", "t.csv", "--detector", "akka", "--set", "thr"], ["threshold="]),
            (["explain", "detector", "phi_n"], ["phi_normal"]),
            (["explain", "system", "etc"], ["etcd"]),
            (["explain", "protocol", "sw"], ["swim"]),
            (["list", "me"], ["measures"]),
            (["help", "tu"], ["tune"]),
            (["completion", ""], ["bash", "zsh", "fish"]),
            (["run", "s.json", "--seed", ""], []),
            (["frobnicate", ""], []),
        ]:
            with self.subTest(typed=typed):
                self.assertEqual(self.proposed(*typed)[1], expected)
        self.assertEqual(self.proposed("run", "")[0], "files")
        self.assertEqual(self.proposed("run", "s.json", "--out", "")[0], "folders")
        self.assertEqual(self.proposed("run", "s.json", "--seed", "")[0], "words")

    def test_every_option_with_a_value_says_what_it_takes(self):
        for command in self.proposed("")[1]:
            self.assertNotRegex(self.succeed(command, "--help", "--all").out, r"--[a-z-]+ arg\b", command)

    def test_bash_offers_what_the_program_proposes(self):
        for line, expected in [
            ("flatline ru", ["run"]),
            ("flatline submit s.json --to ", ["slurm", "kubernetes", "parallel"]),
            ("flatline run s.json --set time", ["timeout="]),
            # Bash puts in only what follows the last = or :.
            ("flatline run s.json --format=nd", ["ndjson"]),
            ("flatline validate tw", ["two words.json"]),
            ("flatline status o", ["old"]),
            ("flatline status s", []),
        ]:
            with self.subTest(line=line):
                self.assertEqual([word for word in self.pressed(line) if word], expected)

    def test_the_scripts_are_valid_where_their_shells_are_installed(self):
        for shell, check in (("bash", ["-n"]), ("zsh", ["-n"]), ("fish", ["--no-execute"])):
            self.write(f"script.{shell}", self.succeed("completion", shell).out)
            if shutil.which(shell) is None:
                continue
            done = subprocess.run([shell, *check, f"script.{shell}"], cwd=self.folder, capture_output=True, text=True,
                                  check=False)
            self.assertEqual((done.returncode, done.stderr), (0, ""), shell)
        self.refuse(2, ["completion", "tcsh"], "bash, zsh or fish")
        self.refuse(2, ["completion"], "shell is missing")


class ManualPage(ProgramTest):
    def test_it_has_every_command_and_option(self):
        page = self.succeed("help", "--format", "man").out.replace("\\-", "-")
        lines = self.succeed("completion", "candidates", "").out.splitlines()[1:]
        for command in [line.split("\t")[0] for line in lines]:
            self.assertIn(f".SS flatline {command}", page)
            for option in self.succeed("completion", "candidates", command, "--").out.splitlines()[1:]:
                self.assertIn(option.split("\t")[0], page)
        for code in ("0", "10", "130"):
            self.assertIn(f"\\fB{code}\\fR", page)
        self.refuse(2, ["help", "run", "--format", "man"], "covers all commands")

    @unittest.skipIf(shutil.which("groff") is None, "groff is not installed")
    def test_groff_sets_it_without_a_warning(self):
        page = self.succeed("help", "--format", "man").out
        done = subprocess.run(["groff", "-man", "-ww", "-z", "-Tutf8"], input=page, capture_output=True, text=True,
                              check=False)
        self.assertEqual((done.returncode, done.stderr), (0, ""))


if __name__ == "__main__":
    main()
