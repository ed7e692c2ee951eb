#!/usr/bin/env python3
"""After an edit, the next sweep says what has changed, and whether the earlier choice still holds."""

import shutil

from decisions import PAUSES, TARGETS, world
from program import ProgramTest, flowing, main
from tiers import slow

LINK = {"round_trip": "4ms", "jitter": "1ms", "loss": 0.01}
FIRST = world(link=LINK, duration="10d", prefer="fast", current="none")
LOSSY = {**FIRST, "link": {**LINK, "loss": 0.2}}


class SecondSweep(ProgramTest):
    def sweep(self, scenario, *options):
        done = self.flatline("sweep", self.write("s.json", scenario), *TARGETS, "--summary", "--no-margins", *options)
        self.assertIn(done.code, (0, 10), done)
        return flowing(done.out)

    def test_it_names_the_edit_and_judges_the_last_choice(self):
        self.assertNotIn("Your last choice", self.sweep(FIRST))
        said = self.sweep(LOSSY)
        self.assertTrue(said.startswith("You changed loss from 1 % to 20 %. Your last choice, timeout 20 s, no longer "
                                        "holds."), said)
        self.assertRegex(said, r"timeout 20 s [^>]* before, missed")
        self.sweep(LOSSY, "--out", "alone")
        for name in "conclusion.json", "report.html":
            page = (self.folder / "results/usual-2" / name).read_text()
            self.assertNotIn("You changed", page)
        self.assertEqual((self.folder / "alone/conclusion.json").read_text(),
                         (self.folder / "results/usual-2/conclusion.json").read_text())

    def test_another_key_or_label_of_the_detector_keeps_the_last_choice_in_the_grid(self):
        base = {**FIRST, "duration": "1d"}
        for more, words in (({"check_every": "2m"}, "timeout 20 s, no longer holds."),
                            ({"label": "mine"}, "timeout 20 s, still holds.")):
            with self.subTest(words):
                shutil.rmtree(self.folder / "results", ignore_errors=True)
                self.sweep(base)
                self.assertIn(words, self.sweep({**base, "detectors": [{**base["detectors"][0], **more}]}))

    def test_groups_that_come_go_or_get_another_name(self):
        def cluster(**groups):
            return {**FIRST, "duration": "1h", "faults": [], "nodes": {**groups, "boss": 1},
                    "watch": {"push": {"from": list(groups), "to": "boss", "interval": "5s"}}}
        self.sweep(cluster(near=4))
        for groups, words in (({"near": 4, "far": 2}, "You added the group far."),
                              ({"near": 8, "far": 3}, "You changed nodes of near from 4 to 8 and nodes of far from 2"),
                              ({"near": 8, "remote": 3}, "You changed the name of the group far to remote."),
                              ({"near": 8}, "You removed the group remote.")):
            said = self.sweep(cluster(**groups))
            self.assertTrue(said.startswith(words), said)

    def test_a_sweep_that_has_only_its_table_still_judges_the_last_choice(self):
        """So it is after an interrupt."""
        self.sweep(FIRST)
        self.flatline("sweep", self.write("s.json", LOSSY), *TARGETS, "--all")
        self.assertTrue(self.sweep(LOSSY).startswith("You changed loss from 1 % to 20 %. Your last choice"))
        self.assertNotIn("Your last choice", self.sweep(LOSSY))

    @slow
    def test_edits_have_the_words_of_the_scenario(self):
        base = {**FIRST, "duration": "1d"}
        rarer = {"stall": {**PAUSES["stall"], "mean_time_between": "2h"}}
        cut = {"partition": {"a": "db", "b": "boss", "mean_time_between": "30d", "length": "1s"}}
        for changes, words in (({"faults": [cut, rarer]}, "changed mean_time_between of pauses from 1h to 2h, and "
                                                          "added partitions."),
                               ({"faults": []}, "removed pauses."),
                               ({"nodes": {"db": 9, "boss": 1}}, "changed nodes of db from 8 to 9."),
                               ({"link": {**LINK, "transport": "tcp"}}, "changed transport from udp to tcp."),
                               ({"sweep": {"timeout": ["35s", "60s"]}},
                                "changed the axis timeout. Your last choice, timeout 20 s, is not in this grid."),
                               ({"sweep": {**base["sweep"], "interval": ["1s", "5s"]}},
                                "added the axis interval. Your last choice, timeout 20 s, still holds.")):
            with self.subTest(words):
                shutil.rmtree(self.folder / "results", ignore_errors=True)
                self.sweep(base)
                said = self.sweep({**base, **changes})
                self.assertTrue(said.startswith("You " + words), said)
        self.assertRegex(said, r"timeout 20 s, every 5 s [^>]*? before")


if __name__ == "__main__":
    main()
