#!/usr/bin/env python3
"""A program without a setting gets 0, and then never trusts a node. It must not look good."""

from program import flowing, main, small
from tiers import slow
from with_programs import DETECTORS, WithPrograms

HINT = "The program mine ran only with the setting 0. Sweep others with --axis mine.setting=A,B."


class NoSetting(WithPrograms):
    def sweep(self, *options):
        self.write("s.json", small(duration="1h", link={"delay": "5ms"}, sweep={"fixed_timeout.timeout": ["3s", "5s"]},
                                   current="none"))
        return self.flatline("sweep", "s.json", "--program", f"mine={DETECTORS} timeout", "--out", "r", *options)

    @slow
    def test_the_conclusion_names_it_and_does_not_count_it(self):
        text = flowing(self.sweep("--at-most", "30/h", "--summary").out)
        for said in ("Never chosen: mine, which suspects healthy nodes too often.", HINT):
            self.assertIn(said, text)
        self.assertIn("2 of 3 settings meet", self.sweep("--at-most", "30/h").err)
        self.assertRegex(flowing(self.sweep("--summary").out), "mine: setting 0 0 s all the time")

    def test_it_misses_a_limit_that_only_it_seems_to_keep(self):
        done = self.sweep("--within", "1s", "--at-most", "30/h")
        self.assertEqual(done.code, 10, done)
        self.assertRegex(done.out, r"(?m)^missed +mine ")
        self.assertIn(HINT, done.out)


if __name__ == "__main__":
    main()
