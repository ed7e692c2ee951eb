#!/usr/bin/env python3
"""Where rsvg-convert is installed, each chart gets a PNG file beside it."""

import os
import shutil
import unittest

from program import ProgramTest, main, small
from tiers import slow


class Pictures(ProgramTest):
    @slow
    @unittest.skipUnless(shutil.which("rsvg-convert"), "rsvg-convert is not installed")
    def test_the_real_converter_takes_every_chart(self):
        self.write("s.json", small(sweep={"timeout": ["2s", "3s"]}))
        self.succeed("sweep", "s.json", "--out", "r", "--summary", PATH=os.environ["PATH"])
        self.assertEqual([path.name for path in self.folder.glob("r/*.png")], ["latency_mistakes.png"])
        self.succeed("report", "r", "--png", PATH=os.environ["PATH"])
        charts = sorted((self.folder / "r").glob("*.svg"))
        self.assertTrue(charts)
        for chart in charts:
            self.assertEqual(chart.with_suffix(".png").read_bytes()[:4], b"\x89PNG", chart.name)

    def test_png_gives_pictures_or_says_what_to_install(self):
        self.succeed("run", self.write("s.json", small()), "--out", "r")
        tools = str(self.folder / "bin")
        self.assertNotIn(".png", self.succeed("report", "r", PATH=tools).out)
        for path, said in ((tools, "apt install librsvg2-bin"), (self.environment["PATH"], "failed on")):
            done = self.flatline("report", "r", "--png", "--quiet", PATH=path)
            self.assertEqual(done.code, 4, done)
            self.assertIn(said, done.err)
        (self.folder / self.write("bin/rsvg-convert", '#!/bin/sh\necho "$4" > "${3#--output=}"\n')).chmod(0o755)
        for view in ([], ["--summary"]):
            out = self.succeed("report", "r", "--png", *view, PATH=tools).out
            self.assertEqual(out.count(".png\n"), len(list(self.folder.glob("r/*.svg"))))
        self.succeed("report", "r", PATH=tools)
        self.assertEqual(*({path.stem for path in self.folder.glob(f"r/*.{kind}")} for kind in ("png", "svg")))

    def test_other_ways_to_ask_lead_to_the_option(self):
        self.write("s.json", small())
        for asked in ("report --format png", "report --format=PNG", "sweep s.json --format png", "run s.json --png"):
            self.refuse(2, asked.split(), "flatline report --png")


if __name__ == "__main__":
    main()
