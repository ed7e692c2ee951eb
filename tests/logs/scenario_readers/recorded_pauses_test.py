#!/usr/bin/env python3
"""Recorded pauses cannot be made worse, so they give no headroom."""

import json

from program import ProgramTest, flowing, main, small


class RecordedPauses(ProgramTest):
    def test_the_conclusion_names_them(self):
        for name, values in (("delays.csv", ["0.002", "0.003"] * 50), ("stalls.csv", ["0"] * 99 + ["4"])):
            self.write(name, "delay_s\n" + "\n".join(values) + "\n")
        link = {"delay": {"empirical": "delays.csv"},
                "stretches": {"length": "1m", "spacing": "1s", "sender_stalls": {"empirical": "stalls.csv"}}}
        self.write("s.json", small(link=link, faults=[], duration="2d", sweep={"timeout": ["3s", "8s"]},
                                   detectors=[{"fixed_timeout": {"timeout": "3s"}}]))
        for out, more in (("plain", ()), ("asked", ("--headroom", "2"))):
            text = flowing(self.flatline("sweep", "s.json", "--at-most", "9/day", "--summary", "--out", out, *more).out)
            self.assertNotIn("holds even if", text)
            self.assertIn("the recorded pauses cannot be made worse", text)
        self.assertIsNone(json.loads((self.folder / "asked/conclusion.json").read_text())["choice"]["headroom"])


if __name__ == "__main__":
    main()
