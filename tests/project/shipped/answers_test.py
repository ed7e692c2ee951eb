#!/usr/bin/env python3
"""The finished answers of results/: the commands of its README make them again, to the byte.

With --write, the folders of results/ get what the commands make now.
"""

import re
import shlex
import sys

from program import SOURCE, ProgramTest, main
from tiers import exhaustive

SHIPPED = SOURCE / "results"
COMMANDS = re.findall(r"^ +flatline (.*)$", (SHIPPED / "README.md").read_text(), re.MULTILINE)
# The large tables of a sweep, the manifest, which names the commit, and what only saves time.
NOT_SHIPPED = {"detection.csv", "mistakes.csv", "timeline.csv", "manifest.json", ".flatline-findings"}
# A sweep's page names the compiler of the program, and has a checksum of itself.
BUILD = re.compile(rb"Compiler</th><td>[^<]*|[0-9a-f]{32} -->")
WRITE = "--write" in sys.argv


def files_of(folder):
    """Whether there are PNG files is up to the machine."""
    return {path.name: path.read_bytes() for path in folder.glob("*")
            if path.suffix != ".png" and path.name not in NOT_SHIPPED}


class Answers(ProgramTest):
    def check_again(self, name, commands, folder):
        (self.folder / "results").mkdir()
        for command in commands:
            self.succeed(*shlex.split(command), PATH="")  # Without a converter there are no PNG files.
        made = files_of(self.folder / "results" / folder)
        self.assertIn("report.html", made)
        made[".flatline-files"] = re.sub(rb"(?m)^.*findings.*\n", b"", made[".flatline-files"])
        if WRITE:
            (SHIPPED / name).mkdir(exist_ok=True)
            for file in files_of(SHIPPED / name):
                (SHIPPED / name / file).unlink()
            for file, content in made.items():
                (SHIPPED / name / file).write_bytes(content)
        shipped = files_of(SHIPPED / name)
        self.assertEqual(sorted(made), sorted(shipped))
        del made[".flatline-files"]  # It has the checksum of the page, and so of the compiler's name.
        different = [file for file in made if BUILD.sub(b"", made[file]) != BUILD.sub(b"", shipped[file])]
        self.assertEqual(different, [], "if that is meant, run tools/renew and look at the pages")

    def check_answer(self, name):
        self.check_again(name, [command for command in COMMANDS if command.endswith(f"results/{name}")], name)

    def test_curves(self):
        commands = [command for command in COMMANDS if "--out" not in command and "designs" not in command]
        self.check_again("curves", commands, "my-cluster")

    @exhaustive
    def test_designs(self):
        self.check_again("designs", [command for command in COMMANDS if "designs" in command], "designs")

    def test_story(self):
        self.check_answer("story")

    def test_kubernetes(self):
        self.check_answer("kubernetes")

    @exhaustive
    def test_cassandra(self):
        self.check_answer("cassandra")


if __name__ == "__main__":
    if WRITE:
        sys.argv[2:] = [f"Answers.{name}" for name in vars(Answers) if name.startswith("test_")]  # of all tiers
    main()
