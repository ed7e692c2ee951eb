#!/usr/bin/env python3
"""What a conclusion proposes must work with the other commands."""

import csv
import json

from decisions import CUT, PAUSES, Deciding, world
from program import digest, main
from tiers import slow


class Proposals(Deciding):
    @slow
    def test_a_step_has_the_real_name_of_the_axis_and_reaches_beyond_its_end(self):
        raft = {"raft": {"members": "db", "heartbeat_interval": "500ms", "election_timeout": "3s"}}
        team = world(nodes={"db": 3}, watch=raft, detectors=None, duration="4h", down_to="1/month",
                     sweep={"/watch/raft/election_timeout": ["3s", "4s"]})
        answer = self.decide(team, "--no-margins", targets=("--within", "60s", "--at-most", "2/week"))
        added = json.loads((answer.folder / "conclusion.json").read_text())["next"]["add"]
        self.assertEqual(answer.code, 10)
        self.assertRegex(" ".join(added), "^--axis /watch/raft/election_timeout=3s,4s,")
        self.succeed("sweep", "s.json", "--within", "60s", "--at-most", "2/week", *added)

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
        self.assertEqual(json.loads((self.folder / "r/conclusion.json").read_text())["choice"]["set"], ["misses=9"])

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
