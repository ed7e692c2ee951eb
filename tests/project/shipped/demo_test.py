#!/usr/bin/env python3
"""tools/demo, in a copy of the files that it needs and with the program that is built already."""

import csv
import re
import shutil
import subprocess

import program
from program import SOURCE, ProgramTest, main


class Demo(ProgramTest):
    def demo(self, folder):
        done = subprocess.run([self.root / "tools/demo"], cwd=folder, capture_output=True, text=True, check=False,
                              env={**self.environment, "FLATLINE": program.FLATLINE})
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        pages = re.findall(r"^Open (.*)$", done.stdout, re.MULTILINE)
        self.assertEqual([(folder / page).is_file() for page in pages], [True, True], done.stdout)
        return done.stdout.splitlines()

    def test_one_screen_twice(self):
        self.root = self.folder / "my copy"
        for name in ("tools/demo", "tools/lib.sh", "results/.gitignore", "scenarios/traces/busy-host.csv.gz"):
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(SOURCE / name, self.root / name)
        lines = self.demo(self.root)
        self.assertLess(len(lines), 24, "the prompt needs a line too")
        self.assertLessEqual(max(map(len, lines)), 80)
        self.assertEqual((self.root / "results/demo-scenario.json").read_text(), self.succeed("init", "-").out)
        whole = self.succeed("report", str(self.root / "results/my-cluster"), "--summary").out.splitlines()
        self.assertEqual(lines[2], whole[0])
        self.assertTrue((SOURCE / lines[0].split()[-1]).is_file(), lines[0])
        self.assertIn(next(line for line in whole if line.startswith("> ")), lines)
        with (self.root / "results/demo-recording/cells.csv").open() as file:
            counts = [row["mistakes"] for row in csv.DictReader(file)]
        self.assertEqual(re.findall(r"(\d+) at \d+ m?s", lines[-2]), counts)

        again = self.demo(self.root / "tools")
        self.assertEqual(*([line for line in said if "report.html" not in line] for said in (lines, again)))
        self.assertEqual(sorted(path.name for path in self.root.iterdir()), ["results", "scenarios", "tools"])


if __name__ == "__main__":
    main()
