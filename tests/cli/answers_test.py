#!/usr/bin/env python3
"""The finished answers of results/: the commands of its README make them again, to the byte."""

import re
import shlex
from pathlib import Path

from program import ProgramTest, main

SHIPPED = Path(__file__).resolve().parent.parent.parent / "results"


class Answers(ProgramTest):
    def check_again(self, name):
        commands = re.findall(r"^ +flatline (.*)$", (SHIPPED / "README.md").read_text(), re.MULTILINE)
        command = next(c for c in commands if c.endswith(f"results/{name}"))
        (self.folder / "results").mkdir()
        self.succeed(*shlex.split(command))
        made = self.folder / "results" / name
        # Whether there are PNG files is up to the machine.
        files = sorted(p.name for p in made.iterdir() if p.suffix != ".png")
        self.assertEqual(files, sorted(p.name for p in (SHIPPED / name).iterdir() if p.suffix != ".png"))
        files.remove(".flatline-files")  # It lists the PNG files too.
        different = [file for file in files if (made / file).read_bytes() != (SHIPPED / name / file).read_bytes()]
        self.assertEqual(different, [], "if that is meant, run the commands of results/README.md and look at the pages")

    def test_kubernetes(self):
        self.check_again("kubernetes")

    def test_long_cassandra(self):
        self.check_again("cassandra")


if __name__ == "__main__":
    main()
