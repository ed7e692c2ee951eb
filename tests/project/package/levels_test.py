#!/usr/bin/env python3
"""Only the preset of the scripts lowers the level of optimisation. These tests configure, and compile nothing."""

import json
import re
import subprocess

from program import SOURCE, ProgramTest, main
from tiers import slow


class Levels(ProgramTest):
    def levels(self, *options):
        """The level of each object of the program. The last -O of a command counts."""
        done = subprocess.run(["cmake", "-S", SOURCE, "-B", self.folder, "-G", "Ninja", "-DFLATLINE_TESTS=OFF",
                               "-DFLATLINE_BENCH=OFF", *options], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        commands = json.loads((self.folder / "compile_commands.json").read_text())
        return {entry["file"]: re.findall(r" (-O\w)\b", entry["command"])[-1] for entry in commands}

    @slow
    def test_a_plain_release_optimises_all_code(self):
        levels = self.levels("-DCMAKE_BUILD_TYPE=Release")
        self.assertGreater(len(levels), 500)
        self.assertEqual(set(levels.values()), {"-O3"})

    @slow
    def test_the_release_preset_undoes_the_quick_one_in_the_same_folder(self):
        quick = self.levels("--preset", "quick")
        self.assertEqual(quick[str(self.folder / "units/flatline_report_1.cpp")], "-Og")
        self.assertEqual(quick[str(self.folder / "units/flatline_sim_1.cpp")], "-O3")
        self.assertEqual(set(self.levels("--preset", "release").values()), {"-O3"})


if __name__ == "__main__":
    main()
