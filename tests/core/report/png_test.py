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
        charts = sorted((self.folder / "r").glob("*.svg"))
        self.assertTrue(charts)
        for chart in charts:
            self.assertEqual(chart.with_suffix(".png").read_bytes()[:4], b"\x89PNG", chart.name)


if __name__ == "__main__":
    main()
