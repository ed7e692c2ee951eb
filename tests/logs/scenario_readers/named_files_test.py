#!/usr/bin/env python3
"""A scenario may name files of recorded durations. They belong to its plan and to its results folder."""

import shutil

from program import ProgramTest, digest, main, small


class NamedFiles(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write("a.txt", "1ms\n1ms\n")
        self.write("b.txt", "900ms\n900ms\n")

    def sweep(self, *arguments):
        return self.succeed("sweep", "s.json", "--format", "csv", *arguments).out

    def check_follows(self, *arguments):
        """What b.txt holds decides the result, also of the same command in the same place."""
        slow = self.sweep(*arguments)
        self.write("b.txt", "1ms\n1ms\n")
        fast = self.sweep(*arguments)
        self.assertNotEqual(slow, fast)
        self.refuse(4, ["sweep", "s.json", *arguments, "--out", "results/small"], "another plan")

    def test_a_file_that_only_an_axis_names_is_read_again_when_it_has_changed(self):
        self.write("s.json", small(link={"delay": {"empirical": "a.txt"}},
                                   sweep={"delay": [{"empirical": "a.txt"}, {"empirical": "b.txt"}]}))
        self.check_follows()

    def test_a_file_that_an_axis_over_names_takes_is_read_again_when_it_has_changed(self):
        self.write("s.json", small(link={"delay": {"empirical": "a.txt"}}, sweep={"empirical": ["a.txt", "b.txt"]}))
        self.check_follows()

    def test_a_file_that_a_setting_names_is_read_again_when_it_has_changed(self):
        self.write("s.json", small())
        self.check_follows("--set", 'delay={"empirical": "b.txt"}')

    def test_the_stored_scenario_runs_where_it_lies(self):
        self.write("outside.txt", "20ms\n30ms\n")
        self.write("here/recorded/a.txt", "1ms\n2ms\n")
        self.write("here/b.txt", "900ms\n900ms\n")
        self.write("here/s.json", small(
            link={"delay": {"empirical": "../outside.txt"}},
            sweep={"empirical": ["recorded/a.txt", "b.txt"], "timeout": ["2s", "3s"]}))
        self.succeed("sweep", "here/s.json", "--out", "out")
        shutil.move(self.folder / "out", self.folder / "elsewhere/out")
        shutil.rmtree(self.folder / "here")
        (self.folder / "outside.txt").unlink()
        self.succeed("sweep", "elsewhere/out/scenario.json", "--out", "again")
        self.assertEqual(digest(self.folder / "again"), digest(self.folder / "elsewhere/out"))


if __name__ == "__main__":
    main()
