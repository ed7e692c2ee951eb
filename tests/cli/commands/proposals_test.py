#!/usr/bin/env python3
"""What a conclusion proposes must work with the other commands."""

import csv
import json
import re
import shlex

from decisions import CUT, PAUSES, Deciding, world
from program import WIDE, digest, main
from tiers import slow

CRASHES = {"crash": {"nodes": "db", "mean_time_between": "20m", "down": "2m"}}


class Proposals(Deciding):
    def follow(self, text):
        words = shlex.split(re.search(r"flatline (tune .*)", text)[1])
        done = self.flatline(*words)
        self.assertIn(done.code, (0, 10), done)
        return words

    @slow
    def test_the_command_has_the_real_name_of_the_axis_and_only_valid_values(self):
        raft = {"raft": {"members": "db", "heartbeat_interval": "2s", "election_timeout": "20s"}}
        team = world(nodes={"db": 3}, watch=raft, faults=[CRASHES], detectors=None, duration="4h",
                     sweep={"/watch/raft/election_timeout": ["20s", "1m"]})
        words = self.follow(self.decide(team, targets=("--at-most", "300/day")).text)
        self.assertRegex(words[-1], "^/watch/raft/election_timeout=.+,20s$")

    @slow
    def test_the_command_does_not_depend_on_how_the_sweep_was_called(self):
        targets = ["false_alarms <= 2 per node-day", "false_alarms <= 3 per node-day of suspected"]
        answer = self.decide(world(targets=targets), "-qj", "1", "--set=loss=0", targets=())
        self.assertEqual(self.follow(answer.text)[:4], ["tune", "s.json", "--set", "loss=0"])
        (self.folder / "s.json").unlink()
        self.follow(self.succeed("report", answer.folder.name, "--summary", **WIDE).out)

    @slow
    def test_a_file_that_begins_with_a_dash_can_be_pasted(self):
        self.write("-x.json", world())
        said = self.flatline("sweep", "--summary", "--at-most", "2/day", "--", "-x.json", **WIDE).out
        self.assertEqual(self.follow(said)[1], "./-x.json")

    def test_a_scenario_with_the_name_of_a_product_is_none(self):
        first = self.succeed("sweep", self.write("s.json", world(name="etcd")), "--out", "etcd", "--summary",
                             "--at-most", "2/day").out
        self.assertEqual(self.succeed("report", "etcd", "--summary").out.splitlines()[0], first.splitlines()[0])
        self.assertNotIn("survives a pause", " ".join(first.split()))

    def test_the_set_of_a_product_has_its_own_names_also_after_shards(self):
        for shard in ("1/2", "2/2"):
            self.succeed("sweep", "heartbeat", "--set", "duration=1h", "--axis", "misses=5,9", "--out", "r",
                         "--shard", shard)
        self.succeed("merge", "r", "--summary")
        self.assertEqual(json.loads((self.folder / "r/conclusion.json").read_text())["choice"]["set"], ["misses=5"])

    def test_shards_and_figure_have_the_rates_without_a_one_off_fault(self):
        whole = self.decide(world(faults=[PAUSES, CUT], replications=3))
        for shard in ("1/2", "2/2"):
            self.succeed("sweep", "s.json", "--out", "parts", "--shard", shard)
        self.succeed("merge", "parts")
        self.assertEqual(digest(self.folder / "parts"), digest(whole.folder))
        self.succeed("figure", "parts", "--out", "figures")
        point = next(csv.DictReader((self.folder / "figures/figure.csv").read_text().splitlines()))
        for prefix in ("", "recurring_"):
            self.assertAlmostEqual(3600 * float(point[prefix + "mistake_rate_per_s"]),
                                   whole.rows[0][prefix + "mistake_rate_per_hour"], places=6)


if __name__ == "__main__":
    main()
