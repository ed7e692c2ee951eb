#!/usr/bin/env python3
"""run and sweep conclude on a terminal, and print every row elsewhere."""

import json

from program import WIDE, ProgramTest, flowing, main, small
from tiers import slow

GRID = small(link={"delay": "20ms", "loss": 0.02}, down_to="1/year",
             sweep={"interval": ["500ms", "1s"], "timeout": ["2s", "3s", "5s", "8s"]})
TARGETS = ("--within", "4s", "--at-most", "1/month")


class Summary(ProgramTest):
    def test_a_terminal_gets_one_screen_and_the_page(self):
        self.write("s.json", GRID)
        for command, *options in (("sweep",), ("run", "--set", "timeout=3s")):
            code, lines = self.on_terminal(command, "s.json", "--out", command, *options)
            self.assertEqual(code, 0, lines)
            self.assertLessEqual(len(lines), 22, lines)
            self.assertLessEqual(max(map(len, lines)), 80, lines)
            self.assertIn(f"Report: {command}/report.html", lines)
            self.assertTrue((self.folder / command / "report.html").exists())

    def test_a_pipe_gets_every_row_and_no_page(self):
        self.write("s.json", GRID)
        piped = self.succeed("sweep", "s.json", "--out", "r").out
        self.assertEqual(sum(line.startswith("fixed_timeout") for line in piped.splitlines()), 8)
        self.environment.update(WIDE)
        self.assertEqual(self.on_terminal("sweep", "s.json", "--out", "r", "--all", "-q"), (0, piped.splitlines()))
        self.assertEqual(len(json.loads("".join(self.on_terminal("sweep", "s.json", "--out", "r", "-q", "--format",
                                                                 "json")[1]))), 8)
        self.assertFalse((self.folder / "r" / "report.html").exists())
        self.refuse(2, ["sweep", "s.json", "--all", "--summary"], "--summary and --all")

    def test_every_row_fits_a_narrow_terminal(self):
        self.write("s.json", GRID)
        code, lines = self.on_terminal("sweep", "s.json", "--out", "r", "--all", "-q")
        self.assertEqual((code, len([line for line in lines if line.startswith("fixed_timeout")])), (0, 8), lines)
        # The third heartbeat is due exactly on the deadline, so it is late. Two lost heartbeats in a row begin
        # 0.98 * 0.02^2 times a second, which is 1.4 times an hour, within 15 %.
        self.assertRegex("\n".join(lines), r"interval 1 s, timeout 3 s +3.01 s +1\.[2-6] an hour")
        self.assertIn("Only the main columns fit", lines[-1])
        several = ("sweep", "partition-and-crash", "--out", "p", "--all", "-q", "--axis", "timeout=2s,5s", *TARGETS)
        lines += self.on_terminal(*several)[1]
        self.assertLessEqual(max(map(len, lines)), 80, lines)
        self.assertEqual(sum(" majority " in line for line in lines), self.flatline(*several).out.count(" majority "))

    def test_the_exit_code_does_not_depend_on_the_view(self):
        self.write("s.json", GRID)
        for targets, code in ((TARGETS, 0), (("--within", "1s"), 10)):
            for view in ("--all", "--summary"):
                self.assertEqual(self.flatline("sweep", "s.json", *targets, view).code, code, (targets, view))

    def test_data_stays_alone_on_stdout(self):
        self.write("s.json", GRID)
        done = self.succeed("sweep", "s.json", *TARGETS, "--summary", "--format", "json", "--out", "r")
        self.assertEqual(len(json.loads(done.out)), 8)
        self.assertIn("Report: r/report.html", done.err)

    def test_a_page_of_the_user_stays(self):
        self.write("s.json", GRID)
        self.succeed("sweep", "s.json", "--summary", "--out", "r")
        self.write("r/report.html", "my notes")
        done = self.succeed("sweep", "s.json", "--summary", "--out", "r")
        self.assertIn("No page: r/report.html is yours", flowing(done.out))
        self.assertEqual((self.folder / "r" / "report.html").read_text(), "my notes")

    @slow
    def test_a_large_sweep_names_the_command_for_its_page(self):
        self.write("s.json", small(duration="10s", nodes={"worker": 1, "monitor": 2}))
        done = self.succeed("sweep", "s.json", "--axis", "timeout=2s:7s:1ms", "--summary", "--out", "r",
                            "--no-detection-csv")
        self.assertIn("flatline report r", done.out)
        self.assertFalse((self.folder / "r" / "report.html").exists())


if __name__ == "__main__":
    main()
