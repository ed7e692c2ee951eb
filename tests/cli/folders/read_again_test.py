#!/usr/bin/env python3
"""A folder that is read again gives the answer of its sweep, or says why it cannot."""

import json
import re

from program import ProgramTest, flowing, main
from tiers import slow

PUSH = {"name": "push", "duration": "1h", "nodes": {"w": 2, "m": 1}, "link": {"delay": "5ms", "loss": 0.05},
        "watch": {"push": {"from": "w", "to": "m", "interval": "1s"}},
        "detectors": [{"fixed_timeout": {"timeout": "3s"}}], "sweep": {"timeout": ["1.5s", "2.5s", "6.5s"]}}
TEAM = {"name": "team", "duration": "5m", "nodes": {"n": 4}, "link": {"delay": "5ms"},
        "watch": {"memberlist": {"members": "n"}}, "sweep": {"profile": ["lan", "wan"]},
        "faults": [{"crash": {"node": "n/1", "at": "1m"}}]}
HUGE = {"name": "huge", "duration": "1m", "nodes": {"n": 1_000_000}, "link": {"delay": "5ms"},
        "watch": {"gossip": {"members": "n", "fail_after": "20s"}}}
POD = ("--to", "kubernetes", "--image", "a", "--claim", "r", "--print")


class ReadAgain(ProgramTest):
    def test_a_written_default_is_another_plan_if_an_axis_would_change_it(self):
        first = self.succeed("sweep", self.write("team.json", TEAM)).out
        self.assertEqual(self.succeed("sweep", "results/team/scenario.json", "--out", "again").out, first)
        self.assertNotEqual(self.succeed("sweep", "team.json", "--set", "suspicion_mult=4").out, first)

    def test_the_timeline_shows_the_latest_choice(self):
        self.succeed("sweep", self.write("push.json", PUSH), "--within", "2s", "--summary", "--out", "f")
        self.succeed("sweep", "push.json", "--within", "3s", "--out", "f")
        self.assertIn("timeout 2.5 s", flowing(self.succeed("timeline", "f").out))

    def test_changed_files_are_named(self):
        self.write("delays.txt", "5ms\n7ms\n")
        self.succeed("sweep", self.write("push.json", {**PUSH, "link": {"delay": {"empirical": "delays.txt"}}}),
                     "--out", "f")
        self.assertNotIn("changed", self.succeed("report", "f").err)
        self.write("f/delays.txt", "5s\n7s\n")
        self.refuse(3, ["timeline", "f"], "delays.txt was changed")
        self.write("f/cells.csv", "".join((self.folder / "f/cells.csv").read_text().splitlines(True)[:-1]))
        self.assertRegex(flowing(self.succeed("report", "f").err), "cells.csv was changed.*delays.txt was changed")

    @slow
    def test_every_command_refuses_what_cannot_fit_into_memory(self):
        self.write("huge.json", HUGE)
        for command in (["timeline"], ["tune"], ["explain", "causes"], ["compare", "huge.json"]):
            self.refuse(1, [*command, "huge.json"], "out of memory", "12 TB")

    def test_a_shard_gets_the_memory_of_the_forecast(self):
        """20,000 members keep 12 bytes about each other, which is 4.8 GB."""
        command = ("submit", self.write("huge.json", HUGE), "--set", "nodes=20000", "--to", "slurm", "--print")
        self.assertIn(int(re.search(r"--mem=(\d+)G", self.succeed(*command).out)[1]), range(5, 10))
        self.assertIn("too little", flowing(self.succeed(*command, "--memory", "2G").err))

    def test_each_variant_of_a_job_has_its_own_folder(self):
        self.write("push.json", PUSH)
        jobs = [self.succeed("submit", "push.json", *POD, *more).out
                for more in ((), ("--seed", "2"), ("--down-to", "1/year"))]
        self.assertEqual(len({json.loads(re.search(r'"--out", ?("[^"]*")', job)[1]) for job in jobs}), 3)


if __name__ == "__main__":
    main()
