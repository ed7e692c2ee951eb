#!/usr/bin/env python3
"""flatline replaces or deletes only what it wrote and nobody changed."""

import json
import os
import re
import resource
import signal
import subprocess

import program
from program import ProgramTest, main, small
from tiers import slow

CONFIG = "backend web\n  server a 192.0.2.1:80 check inter 2s fall 3\n"
BEATS = "seq,arrival_s\n" + "".join(f"{i},{i + i * 7919 % 101 / 1000}\n" for i in range(400) if i % 50 != 7)
ALARMS = "node,down,up\n" + "".join(f"n{i},2026-11-{i:02} 07:42:00,2026-11-{i:02} 07:42:30\n" for i in range(1, 29, 9))
LIST = ".flatline-files"

# A quick call of every command that has an option for an output, and the input that it reads.
CALLS = {
    "tune": (["alarms.csv", "--system", "haproxy", "--at-most", "1/day"], "alarms.csv"),
    "check": (["haproxy.cfg", "--evidence", "alarms.csv", "--at-most", "1/day"], "haproxy.cfg"),
    "run": (["s.json"], "s.json"),
    "timeline": (["s.json"], "s.json"),
    "sweep": (["s.json", "--axis", "threshold=2,4"], "s.json"),
    "compare": (["s.json", "t.json"], "t.json"),
    "bound": (["--seen", "0", "--in", "3h"], None),
    "figure": (["beats.csv", "--detector", "fixed_timeout", "--axis", "timeout=2s,4s"], "beats.csv"),
    "replay": (["beats.csv", "--detector", "fixed_timeout", "--set", "timeout=2s"], "beats.csv"),
    "fit": (["beats.csv"], "beats.csv"),
    "explain": (["detector", "phi_normal"], None),
    "explain alarm": (["done", "1"], None),
    "explain causes": (["s.json"], "s.json"),
    "explain lease": (["--ttl", "10s"], None),
    "submit": (["s.json", "--to", "parallel", "--shards", "1", "--print"], "s.json"),
    "record": (["--listen", "127.0.0.1:0"], None),
}
# Options that name a file or a folder to read. Any other one counts as an output.
READ = {"against", "evidence", "plugin", "deadlines", "query"}
# These never replace a file, and so are not tried with one that they wrote.
ONLY_NEW = {("run", "record"), ("record", "out"), ("submit", "out")}


class Files(ProgramTest):
    def setUp(self):
        super().setUp()
        scenario = small(duration="10m", detectors=[{"phi_normal": {"threshold": 4, "window": 20}}])
        self.write("s.json", scenario)
        self.write("t.json", {**scenario, "seed": 5})
        self.write("haproxy.cfg", CONFIG)
        self.write("beats.csv", BEATS)
        self.write("alarms.csv", ALARMS)

    def read(self, name):
        return (self.folder / name).read_bytes()

    def edit(self, name):
        """Changes one byte in the middle, which no look at the ends or the size finds."""
        text = self.read(name)
        at = text.index(b"\n", len(text) // 2)
        self.write(name, text[:at] + b" " + text[at + 1:])
        return self.read(name)

    def files_in(self, name):
        return {p.name: p.read_bytes() for p in (self.folder / name).iterdir() if p.is_file()}

    def call(self, command, *more):
        return [*command.split(), *CALLS[command][0], *more]

    def answer(self, *arguments):
        done = self.flatline(*arguments)
        self.assertIn(done.code, (0, 10, 12), (arguments, done))
        return done

    def assert_kept(self, code, arguments, name, *fragments):
        before = self.read(name)
        self.refuse(code, arguments, *fragments)
        self.assertEqual(self.read(name), before, arguments)


class EveryOutput(Files):
    def outputs(self, kind):
        """Each command and option that its help shows with a FILE or a FOLDER to write."""
        self.succeed("run", "s.json", "--out", "done")
        found = [(command, option) for command, text in self.helps().items()
                 for option in re.findall(rf"^ +--([a-z-]+) {kind}\b", text, re.MULTILINE) if option not in READ]
        self.assertGreater(len(found), 10)
        self.assertLessEqual({command for command, _ in found}, set(CALLS), "add a call of the new command")
        return found

    @slow
    def test_files(self):
        for number, (command, option) in enumerate(self.outputs("FILE")):
            with self.subTest(command=command, option=option):
                name = f"file{number}"
                call = self.call(command, f"--{option}")
                self.assert_kept(4, [*call, self.write("mine", "groups: []\n")], "mine", "mine")
                if source := CALLS[command][1]:
                    os.symlink(source, self.folder / f"soft{number}")
                    os.link(self.folder / source, self.folder / f"hard{number}")
                    for path in (source, f"soft{number}", f"hard{number}"):
                        self.assert_kept(2, [*call, path], source, path, "would replace an input")
                if (command, option) in ONLY_NEW:
                    continue
                (self.folder / self.write(name, "")).chmod(0o600)  # as mktemp leaves it
                self.answer(*call, name)
                self.answer(*call, name)
                self.assertEqual((self.folder / name).stat().st_mode & 0o777, 0o600)
                self.edit(name)
                self.assert_kept(4, [*call, name], name, name, "was changed", "move or delete it")

    @slow
    def test_folders(self):
        for number, (command, option) in enumerate(self.outputs("FOLDER")):
            with self.subTest(command=command, option=option):
                call = self.call(command, f"--{option}")
                for name in ("answer.json", "fit.json", "report.html", "scenario.json", "cells.csv", "figure.tex"):
                    self.write(f"theirs/{name}", '{"mine": true}\n')
                before = self.files_in("theirs")
                self.refuse(4, [*call, "theirs"], "theirs")
                self.assertEqual(self.files_in("theirs"), before)
                if (command, option) in ONLY_NEW:
                    continue
                out = f"out{number}"
                self.answer(*call, out)
                self.write(f"{out}/notes.svg", "<svg/>")
                self.answer(*call, out)
                for name in set(self.files_in(out)) - {LIST, "manifest.json", "notes.svg"}:
                    self.edit(f"{out}/{name}")
                edited = self.files_in(out)
                self.refuse(4, [*call, out], out, "was changed")
                self.assertEqual(self.files_in(out), edited)


class SingleFiles(Files):
    def test_two_options_cannot_share_a_file(self):
        self.refuse(2, self.call("check", "--rules", "x", "--html", "./x"), "--html and --rules would both write")
        self.refuse(2, self.call("check", "--html", "x", "--out", "x"), "would both write")
        self.refuse(2, self.call("run", "--levels", "x", "--record", "x"), "would both write")
        (self.folder / "o").mkdir()
        self.refuse(2, self.call("check", "--rules", "o/report.html", "--out", "o"), "would both write")
        self.answer(*self.call("check", "--html", "o/report.html", "--out", "o"))

    def test_streams_are_written_and_never_replaced(self):
        self.assertIn("</html>", self.succeed(*self.call("bound", "--html", "/dev/stdout")).out)
        self.answer(*self.call("check", "--html", "/dev/null", "--rules", "/dev/null"))
        with open(self.folder / self.write("log", "earlier lines\n"), "a", encoding="utf-8") as log:
            subprocess.run([program.FLATLINE, *self.call("run", "--levels", "/dev/stdout", "-q")], stdout=log,
                           cwd=self.folder, check=True)
        self.assertRegex(self.read("log").decode(), r"(?s)^earlier lines\ntime_s,label,level\n.*detector")

    def test_a_link_stays_a_link(self):
        os.symlink("page.html", self.folder / "link.html")
        for seen in ("0", "1"):
            self.succeed("bound", "--seen", seen, "--in", "3h", "--html", "link.html")
            self.assertTrue((self.folder / "link.html").is_symlink())
        self.assertIn(b"</html>", self.read("page.html"))

    def test_levels_stay_plain_csv_and_follow_the_scenario(self):
        self.succeed("run", "s.json", "--levels", "l.csv")
        first = self.read("l.csv")
        self.succeed("run", "t.json", "--levels", "l.csv")
        self.assertNotEqual(self.read("l.csv"), first)
        self.assertTrue(self.read("l.csv").startswith(b"time_s,label,level\n"))
        subprocess.run(["sha256sum", "--check", "--strict", "--quiet", LIST], cwd=self.folder, check=True)


class Folders(Files):
    TUNE = ["tune", "s.json", "--within", "1m", "--at-most", "100/day", "--axis", "threshold=4,8", "--out", "t"]

    def test_another_answer_leaves_copies_and_edits(self):
        self.answer(*self.TUNE)
        chart = next(name for name in self.files_in("t") if name.endswith(".svg"))
        self.write("t/talk.svg", self.read(f"t/{chart}"))
        self.write("t/talk.png", "x")
        scenario = self.edit("t/scenario.json")
        self.assert_kept(4, self.TUNE, "t/scenario.json", "t/scenario.json", "was changed")
        self.succeed(*self.call("bound", "--out", "t"))
        self.succeed(*self.call("bound", "--out", "fresh"))
        self.assertEqual(set(self.files_in("t")), {*self.files_in("fresh"), "talk.svg", "talk.png", "scenario.json"})
        self.assertEqual(self.read("t/scenario.json"), scenario)

    def test_an_input_in_the_folder_stays(self):
        self.answer(*self.TUNE)
        self.assert_kept(2, ["explain", "causes", "t/scenario.json", "--out", "t"], "t/scenario.json", "an input")

    @slow
    def test_a_full_disk_does_not_block_the_folder(self):
        def limit():
            signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
            resource.setrlimit(resource.RLIMIT_FSIZE, (9000, 9000))
        for call in (self.TUNE, self.call("fit", "--out", "f")):
            cut = subprocess.run([program.FLATLINE, *call], cwd=self.folder, preexec_fn=limit, capture_output=True,
                                 check=False)
            self.assertEqual(cut.returncode, 4, cut)
            self.assertIn("scenario.json", self.files_in(call[-1]))
            self.answer(*call)
            self.assertIn("report.html", self.files_in(call[-1]))

    def test_an_edited_fit_keeps_its_default_folder(self):
        self.succeed("fit", "beats.csv")
        scenario = self.edit("results/fit-beats/scenario.json")
        self.assertIn("results/fit-beats-2", self.succeed("fit", "beats.csv").err)
        self.assertEqual(self.read("results/fit-beats/scenario.json"), scenario)

    def test_report_keeps_a_page_and_a_chart_of_the_user(self):
        self.succeed("run", "s.json", "--out", "r")
        self.assert_kept(4, ["report", "r"], self.write("r/report.html", "<p>mine</p>"), "r/report.html")
        (self.folder / "r/report.html").unlink()
        self.succeed("report", "r")
        chart = self.edit("r/timeline.svg")
        self.assertIn("kept r/timeline.svg", self.succeed("report", "r").err)
        self.assertEqual(self.read("r/timeline.svg"), chart)
        self.edit("r/report.html")
        self.assert_kept(4, ["report", "r"], "r/report.html", "was changed")

    def test_pictures_follow_their_charts(self):
        converter = self.folder / self.write("bin/rsvg-convert", '#!/bin/sh\ncat "$4" > "${3#--output=}"\n')
        converter.chmod(0o755)
        self.environment["PATH"] = f"{converter.parent}:{os.environ['PATH']}"
        self.succeed(*self.call("explain causes", "--out", "t"))
        self.assertEqual(self.read("t/tally.png"), self.read("t/tally.svg"))
        self.succeed(*self.call("bound", "--out", "t"))
        self.assertNotIn("tally.png", self.files_in("t"))
        self.write("t/tally.png", "mine")
        self.assertIn("kept t/tally.png", self.succeed(*self.call("explain causes", "--out", "t")).err)
        self.assertEqual(self.read("t/tally.png"), b"mine")

    def test_a_list_cannot_reach_out_of_its_folder(self):
        self.succeed(*self.call("bound", "--out", "t"))
        line = subprocess.run(["sha256sum", "../s.json"], cwd=self.folder / "t", capture_output=True, check=True).stdout
        self.write(f"t/{LIST}", self.read(f"t/{LIST}") + line)
        self.succeed(*self.call("bound", "--out", "t"))
        self.assertTrue((self.folder / "s.json").exists())


class ResultsFolders(Files):
    def test_an_edited_scenario_stays_when_the_texts_are_renewed(self):
        self.succeed("run", "s.json", "--out", "r")
        scenario = self.read("r/scenario.json").replace(b'"small"', b'"renamed"') + b"// my note\n"
        self.succeed("run", self.write("r/scenario.json", scenario), "--out", "r")
        self.assertEqual(self.read("r/scenario.json"), scenario)

    def test_an_unfinished_folder_knows_its_scenario(self):
        sweep = self.call("sweep", "--out", "r", "--shard")
        self.succeed(*sweep, "1/3")
        self.write("s.json", {**json.loads(self.read("s.json")), "why": "another text, the same plan"})
        self.succeed(*sweep, "2/3")
        self.assertIn(b"another text", self.read("r/scenario.json"))
        self.edit("r/scenario.json")
        self.assert_kept(4, [*sweep, "3/3"], "r/scenario.json", "r/scenario.json", "was changed")

    def test_a_file_in_the_way_of_finished_work_is_set_aside(self):
        self.succeed(*self.call("sweep", "--out", "r", "--shard", "1/1", "--no-detection-csv"))
        self.write("r/cells.csv", "mine")
        self.write("r/detection.csv", "mine too")
        self.succeed("merge", "r")
        self.assertEqual((self.read("r/cells.csv.~1~"), self.read("r/detection.csv")), (b"mine", b"mine too"))
        self.assert_kept(4, self.call("sweep", "--out", "r"), "r/detection.csv", "r/detection.csv")

    def test_a_deleted_table_is_made_again(self):
        self.succeed("run", "s.json", "--out", "r")
        before = self.files_in("r")
        (self.folder / "r/cells.csv").unlink()
        self.succeed("run", "s.json", "--out", "r")
        self.assertEqual(self.files_in("r"), before)


class EarlierVersions(Files):
    """flatline 0.1.0 wrote the same files without a list and without seals."""

    def unseal(self, *names):
        for name in names:
            self.write(name, re.sub(rb".*replaces this file only while.*\n", b"", self.read(name)))

    def test_the_same_command_leaves_nothing_behind(self):
        call = self.call("check", "--html", "p.html", "--rules", "r.yml", "--out", "t")
        self.answer(*call)
        before = self.files_in("."), self.files_in("t")
        self.unseal("p.html", "r.yml", "t/report.html")
        (self.folder / "t" / LIST).unlink()
        self.answer(*call)
        self.assertEqual((self.files_in("."), self.files_in("t")), before)

    def test_other_bytes_are_set_aside(self):
        self.succeed(*self.call("bound", "--html", "p.html", "--out", "t"))
        self.unseal("p.html", "t/report.html")
        (self.folder / "t" / LIST).unlink()
        before = {name: self.read(name) for name in ("p.html", "t/report.html", "t/answer.json")}
        done = self.succeed("bound", "--seen", "9", "--in", "3h", "--html", "p.html", "--out", "t")
        self.assertIn("p.html.~1~", done.err)
        for name, text in before.items():
            self.assertEqual(self.read(f"{name}.~1~"), text)
            self.assertNotEqual(self.read(name), text)

    @slow
    def test_an_edited_scenario_is_still_known(self):
        self.answer(*Folders.TUNE)
        self.unseal("t/report.html")
        (self.folder / "t" / LIST).unlink()
        scenario = self.read("t/scenario.json")
        self.edit("t/scenario.json")
        self.assert_kept(4, Folders.TUNE, "t/scenario.json", "t/scenario.json")
        self.write("t/scenario.json", scenario)
        self.answer(*Folders.TUNE, "--seed", "3")


if __name__ == "__main__":
    main()
