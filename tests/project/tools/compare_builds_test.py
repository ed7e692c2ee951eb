#!/usr/bin/env python3
"""tools/compare-builds, with the program as OLD and the program behind a filter as NEW."""

import json
import subprocess
import sys

import program
from program import SOURCE
from tiers import slow

sys.path.insert(0, str(SOURCE / "tools/comparison"))
import differences  # noqa: E402
import samples  # noqa: E402

BEATS = "arrival_ms\n" + "".join(f"{i * 1000}\n" for i in range(40))
# A test of another checkout. It makes one call in two formats, one on stdin, and one that is no sample.
CALLER = """
import pathlib, subprocess, sys, tempfile
with tempfile.TemporaryDirectory() as folder:
    pathlib.Path(folder, "beats.csv").write_text(BEATS)
    pathlib.Path(folder, "unread.txt").write_text("")
    subprocess.run([sys.argv[1], "inspect", "beats.csv"], cwd=folder)
    subprocess.run([sys.argv[1], "inspect", folder + "/beats.csv", "--format", "csv"], cwd=folder)
    subprocess.run([sys.argv[1], "version"], cwd=folder)
    piped = subprocess.run([sys.argv[1], "inspect", "-"], cwd=folder, input=BEATS.encode())
    pathlib.Path(__file__).with_name("piped").write_text(str(piped.returncode))
"""


class Tool(program.ProgramTest):
    def setUp(self):
        super().setUp()
        self.write("checkout/tests/cli/some_test.py", f"BEATS = {BEATS!r}\n{CALLER}")

    def script(self, name, body):
        self.write(name, f"#!/bin/sh\nPATH=/usr/bin:/bin\nflatline='{program.FLATLINE}'\n{body}\n")
        (self.folder / name).chmod(0o755)
        return name

    def compare(self, new, *options, old=None, parts="answers"):
        done = subprocess.run([sys.executable, SOURCE / "tools/compare-builds", old or program.FLATLINE, new, "--parts",
                               parts, "--tests", "checkout", "--samples", "kept", *options], cwd=self.folder,
                              capture_output=True, text=True, check=False)
        self.assertNotIn("Traceback", done.stderr)
        return done.returncode, done.stdout

    @slow
    def test_the_calls_of_the_tests_become_samples(self):
        self.assertEqual(self.compare(program.FLATLINE, "--text"), (0, "2 equal, 0 different, 0 refused by OLD\n"))
        piped, named = samples.stored(self.folder / "kept")
        self.assertEqual((piped.arguments, (piped.folder / "stdin").read_text()), (["inspect", "-"], BEATS))
        self.assertEqual((named.origin, named.arguments), ("some_test", ["inspect", "beats.csv"]))
        self.assertEqual([path.name for path in (named.folder / "files").iterdir()], ["beats.csv"])
        self.assertEqual((self.folder / "checkout/tests/cli/piped").read_text(), "0")

    @slow
    def test_a_changed_field_is_listed_and_a_new_field_is_not(self):
        added = self.script("added", '"$flatline" "$@" | sed \'0,/{/s//{"more": 1,/\'')
        self.assertEqual(self.compare(added)[0], 0)
        code, said = self.compare(program.FLATLINE, "--only", "beats.csv", old=added)
        self.assertEqual(code, 1)
        self.assertRegex(said, r"^\w{8} some_test: inspect beats.csv\n  \S*\.more: 1 -> missing\n0 equal, 1 different")
        self.assertEqual(self.compare(program.FLATLINE, "--but", "more", old=added)[0], 0)

    @slow
    def test_another_exit_code_comes_with_its_message(self):
        code, said = self.compare(self.script("refuses", "echo 'flatline: not today' >&2; exit 3"))
        self.assertEqual((code, said.count("\n  exit code: 0 -> 3 (not today)\n")), (1, 2))

    @slow
    def test_text_is_compared_on_request(self):
        talks = self.script("talks", 'echo "A remark." >&2; exec "$flatline" "$@"')
        self.assertEqual(self.compare(talks)[0], 0)
        self.assertIn("\n  message, only NEW: A remark.\n", self.compare(talks, "--text")[1])

    @slow
    def test_a_second_run_does_not_run_old(self):
        counted = self.script("counted", f'echo >> "{self.folder}/calls"; exec "$flatline" "$@"')
        first = self.compare(program.FLATLINE, old=counted)
        (self.folder / "calls").unlink()
        self.assertEqual(self.compare(program.FLATLINE, old=counted), first)
        self.assertFalse((self.folder / "calls").exists())

    @slow
    def test_further_files_and_chosen_commands(self):
        self.write("more/deep/a.txt", "nothing to read\n")
        self.assertIn("5 equal", self.compare(program.FLATLINE, "--add", "more")[1])
        self.assertIn("2 equal", self.compare(program.FLATLINE, "--commands", "tune,check")[1])
        self.assertEqual(self.compare(program.FLATLINE, "--commands", "run")[0], 2)

    @slow
    def test_a_slow_sample_is_counted_apart(self):
        self.compare(program.FLATLINE)
        spins = self.script("spins", "while :; do :; done")
        self.assertEqual(self.compare(program.FLATLINE, "--seconds", "1", "--only", "beats.csv", old=spins),
                         (0, "0 equal, 0 different, 0 refused by OLD, 1 too slow for OLD\n"))

    @slow
    def test_worlds_on_both_engines(self):
        self.assertIn("2 equal", self.compare(program.FLATLINE, "--worlds", "1", parts="worlds")[1])
        other_seed = self.script("other", 'exec "$flatline" "$@" --seed 99')
        code, said = self.compare(other_seed, "--worlds", "1", parts="worlds")
        self.assertEqual(code, 1)
        self.assertIn("world 1, stream\n  cells.csv: ", said)
        self.assertFalse((self.folder / "kept").exists())

    @slow
    def test_a_sweep_is_compared_with_its_screen_and_its_page(self):
        options = ("--questions", "1", "--first", "2", "--only", "question-2")
        self.assertIn("1 equal, 0 different", self.compare(program.FLATLINE, *options, parts="sweeps")[1])
        adds = self.script("adds", '"$flatline" "$@"; code=$?; echo More | tee -a out/report.html; exit $code')
        code, said = self.compare(adds, *options, parts="sweeps")
        self.assertEqual(code, 1)
        self.assertIn("\n  sweep, only NEW: More\n", said)
        self.assertIn("\n  out/report.html, only NEW: More\n", said)

    @slow
    def test_a_sample_has_the_files_that_its_files_name(self):
        self.write("work/etc/main.conf", "include conf.d/*.conf\n")
        self.write("work/etc/conf.d/a.conf", "")
        self.write("work/etc/other.conf", "")
        outside = self.folder / self.write("old.conf", "")
        samples.keep(self.folder / "kept", "here", ["check", "etc/main.conf", f"--against={outside}"],
                     self.folder / "work")
        [sample] = samples.stored(self.folder / "kept")
        files = sample.folder / "files"
        self.assertEqual({path.name for path in files.rglob("*.conf")}, {"main.conf", "a.conf", "old.conf"})
        self.assertTrue((files / sample.arguments[2].removeprefix("--against=")).is_relative_to(files))

    @slow
    def test_lines_are_short(self):
        old = {"rows": [{"n": i, "on": True} for i in range(9)], "say": "x" * 200 + " before", "gone": None}
        new = json.loads(json.dumps(old).replace("true", "1").replace("before", "after").replace("null", "0"))
        new["rows"].pop()
        self.assertEqual(differences.of_json(old, new, set()), [
            ".rows: 9 -> 8 items", ".rows[0].on: true -> 1 (and 7 more)",
            f'.say: ...{"x" * 19} before" -> ...{"x" * 19} after"', ".gone: null -> 0"])


if __name__ == "__main__":
    program.main()
