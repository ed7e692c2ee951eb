#!/usr/bin/env python3
"""The shades of the heat map fit its rates, and its marks stand apart from the words."""

import re

from program import ProgramTest, main, small


class HeatMap(ProgramTest):
    def test_frequent_false_alarms_have_different_shades(self):
        stall = {"stall": {"node": "worker/0", "at": "10m", "length": "20s"}}
        self.write("s.json", small(link={"delay": "1ms", "loss": 0.2}, faults=[stall],
                                   sweep={"timeout": ["2.5s", "3.5s", "4.5s", "30s"]}))
        self.succeed("sweep", "s.json", "--out", "r", "--summary", "--no-margins")
        chart = (self.folder / "r/heat_map.svg").read_text()
        shades = re.findall(r'class="[^"]*heat(\d)', chart)
        self.assertEqual((len(shades), shades[0], shades[-1]), (4, "7", "0"))
        self.assertEqual(shades, sorted(set(shades), reverse=True))
        self.assertIn("an hour (†)", chart)

    def test_of_many_values_it_shows_round_ones_and_says_so(self):
        self.write("s.json", small(link={"delay": "1ms", "loss": 0.5}, duration="6h",
                                   sweep={"timeout": {"from": "1.25s", "to": "15s", "step": "250ms"}}))
        self.flatline("sweep", "s.json", "--out", "r", "--summary", "--no-margins")
        chart = (self.folder / "r/heat_map.svg").read_text()
        self.assertLessEqual({"2 s", "3 s", "5 s", "10 s", "15 s"}, set(re.findall(">([^<]*)</text>", chart)))
        self.assertRegex(chart, r"These are 1\d of 56 settings; cells.csv has all")


if __name__ == "__main__":
    main()
