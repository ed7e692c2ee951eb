#!/usr/bin/env python3
"""--no-detection-csv leaves out that table and nothing else; the same command without it brings the table."""

import json
import shutil

from program import ProgramTest, main, small
from tiers import slow

WITHOUT = "--no-detection-csv"
WORLDS = small(duration="10m", sweep={"loss": [0, 0.05, 0.1, 0.2]})
ONE = small(duration="2m", replications=40)  # Shards share its one world, and merge makes the rows.


class NoDetection(ProgramTest):
    def whole(self, scenario):
        self.write("s.json", scenario)
        for name in ("whole", "out"):
            shutil.rmtree(self.folder / name, ignore_errors=True)
        self.succeed("sweep", "s.json", "--out", "whole")

    def sweep(self, *options):
        return self.succeed("sweep", "s.json", "--out", "out", *options)

    def shards(self, *options):
        for number in (1, 2):
            self.sweep("--shard", f"{number}/2", *options)

    def check(self, has_detection):
        def files(name):
            return {path.name: path.read_bytes() for path in (self.folder / name).iterdir()
                    if path.name not in ("manifest.json", ".flatline-files")
                    and path.suffix not in (".svg", ".png", ".html")
                    and path.name not in ("conclusion.json", "curves.csv", "summary.md")}

        expected = files("whole")
        if not has_detection:
            del expected["detection.csv"]
        self.assertEqual(files("out"), expected)
        manifest = json.loads((self.folder / "out/manifest.json").read_text())
        self.assertEqual(manifest["detection_sha256"] is not None, has_detection)

    def test_the_folder_is_shown_reported_compared_and_completed(self):
        self.whole(WORLDS)
        self.sweep(WITHOUT)
        self.check(False)
        self.assertIn("already contains", self.sweep(WITHOUT).err)
        self.succeed("status", "out")
        self.succeed("compare", "whole", "out")
        self.succeed("report", "out")
        self.assertIn("needs detection.csv", (self.folder / "out/report.html").read_text())
        self.sweep()
        self.check(True)
        self.assertIn("already contains", self.sweep(WITHOUT).err)
        self.check(True)

    def test_merge_follows_the_shards(self):
        for scenario in (WORLDS, ONE):
            self.whole(scenario)
            self.shards(WITHOUT)
            self.assertIn("no detection.csv", self.succeed("merge", "out").err)
            self.check(False)
            self.shards()
            self.check(False)
            self.sweep()
            self.check(True)

    @slow
    def test_unfinished_work_goes_on_with_and_without(self):
        for scenario in (WORLDS, ONE):
            for first, then in (([WITHOUT], []), ([], [WITHOUT]), ([WITHOUT], [WITHOUT])):
                self.whole(scenario)
                self.sweep("--shard", "1/2", *first)
                self.sweep(*then)
                self.check(not then)
            self.whole(scenario)
            self.shards(WITHOUT)
            self.shards()
            self.succeed("merge", "out")
            self.check(True)

    def test_merge_leaves_it_out_even_after_a_preview(self):
        self.whole(WORLDS)
        self.sweep("--shard", "1/2")
        self.succeed("merge", "out", "--partial")
        self.sweep("--shard", "2/2")
        self.succeed("merge", "out", WITHOUT)
        self.check(False)

    def test_other_commands_that_write_it(self):
        self.write("s.json", small())
        self.write("t.csv", "".join(f"{1000 * i + i % 7}\n" for i in range(200)))
        for command in (["run", "s.json", "--within", "10s", "--until-decided"],
                        ["replay", "t.csv", "--unit", "ms", "--detector", "fixed_timeout", "--set", "timeout=3s"]):
            for options in ([WITHOUT], []):
                self.succeed(*command, "--out", command[0], *options)
                self.assertEqual((self.folder / command[0] / "detection.csv").exists(), not options)
        self.assertIn(WITHOUT, self.succeed("submit", "s.json", "--to", "parallel", "--print", WITHOUT).out)


if __name__ == "__main__":
    main()
