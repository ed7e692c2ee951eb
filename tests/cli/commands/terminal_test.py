#!/usr/bin/env python3
"""Text for people fits the terminal, data keeps its bytes, and long work shows a sign of life."""

import fcntl
import os
import pty
import re
import struct
import subprocess
import termios

import program
from program import WIDE, ProgramTest, flowing, main, small
from tiers import slow

ANSWERS = (["help"], ["list", "systems"], ["list", "detectors"], ["list", "measures"], ["explain", "system", "etcd"],
           ["explain", "detector", "akka"], ["explain", "scenario"], ["explain", "scenario", "all"],
           ["explain", "causes", "s.json"], ["bound", "--seen", "0", "--in", "3h", "--on", "20"],
           ["tune", "zookeeper", "--axis", "sessionTimeout=10000,20000"], ["compare", "s.json", "s.json"])


def words(text):
    return sorted(text.replace("\\\n", "").split())


class Terminal(ProgramTest):
    def start_on_terminal(self, columns, *arguments):
        """The running program, and the other end of its terminal."""
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("HHHH", 24, columns, 0, 0))
        running = subprocess.Popen([program.FLATLINE, *arguments], cwd=self.folder, stdin=subprocess.PIPE,
                                   stdout=theirs, stderr=theirs, env={**self.environment, "NO_COLOR": "1"})
        os.close(theirs)
        return running, ours

    @staticmethod
    def rest_of(running, terminal, given=b""):
        running.stdin.write(given)
        running.stdin.close()
        shown = b""
        try:
            while piece := os.read(terminal, 65536):
                shown += piece
        except OSError:  # the program has closed its end
            pass
        running.wait()
        return shown.decode().replace("\r\n", "\n")

    def assert_fits(self, text, width):
        """Only a command or a single word may be wider."""
        for line in text.splitlines():
            if len(line.split()) > 1 and not re.match(r" *[(`]?flatline ", line):
                self.assertLessEqual(len(line), width, line)

    @slow
    def test_answers_and_remarks_fit_80_columns_where_no_width_is_known(self):
        self.write("s.json", small())
        for arguments in ANSWERS:
            with self.subTest(arguments=arguments):
                done = self.succeed(*arguments)
                self.assert_fits(done.out + done.err, 80)

    def test_help_fits_any_width_and_loses_no_word(self):
        for command, text in self.helps().items():
            with self.subTest(command=command):
                self.assertLessEqual(max(map(len, text.splitlines())), 80)
                narrow = self.succeed(*command.split(), "--help", "--all", COLUMNS="60").out
                self.assert_fits(narrow.replace(" \\\n", "\n"), 60)
                self.assertEqual(words(narrow), words(text))

    def test_the_width_comes_from_columns_before_the_terminal(self):
        at_50 = self.succeed("list", "protocols", COLUMNS="50").out
        self.assert_fits(at_50, 50)
        self.assertEqual(self.rest_of(*self.start_on_terminal(50, "list", "protocols")), at_50)
        self.environment["COLUMNS"] = "50"
        self.assertEqual(self.rest_of(*self.start_on_terminal(120, "list", "protocols")), at_50)
        usual = self.succeed("list", "protocols", COLUMNS="80").out
        for nonsense in ("", "0", "-3", "wide"):
            self.assertEqual(self.succeed("list", "protocols", COLUMNS=nonsense).out, usual)

    @slow
    def test_data_has_the_same_bytes_at_any_width(self):
        self.write("s.json", small())
        for arguments in (["run", "s.json"], ["run", "s.json", "--format", "csv"],
                          ["explain", "system", "etcd", "--format", "json"],
                          ["explain", "system", "etcd", "--format", "markdown"]):
            self.assertEqual(self.succeed(*arguments, COLUMNS="40").out, self.succeed(*arguments, **WIDE).out)

    def test_an_error_with_a_line_number_is_broken_only_on_a_terminal(self):
        self.write("s.json", small(link={"delay": "30ms", "sigma": "4ms"}))
        (line,) = self.flatline("validate", "s.json", COLUMNS="50").err.strip().splitlines()
        self.assertRegex(line, r"s\.json:\d+: ")
        shown = self.rest_of(*self.start_on_terminal(50, "validate", "s.json"))
        self.assert_fits(shown, 50)
        self.assertEqual(flowing(shown), line)

    @slow
    def test_silent_work_shows_a_line_that_makes_way_for_the_answer(self):
        running, terminal = self.start_on_terminal(30, "inspect", "-")
        first = os.read(terminal, 65536).decode()  # it waits for its input until then
        self.assertRegex(first, r"^\r\x1b\[Kinspect has run for \d+s")
        rest = self.rest_of(running, terminal, b"arrival_ms\n0\n1000\n2000\n")
        self.assertTrue(rest.split("\r\x1b[K")[-1].startswith("Heartbeats of"), rest)
        self.assertEqual(running.returncode, 0)


if __name__ == "__main__":
    main()
