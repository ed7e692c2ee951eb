#!/usr/bin/env python3
"""tune on fleets, on nodes that lose their links by themselves, and with ranges of pauses."""

import json

from fleets import TUNNELS, FleetTest, fleet, hourly, two_groups
from program import main


class FleetTune(FleetTest):
    def found(self, scenario, limit):
        """The false alarms that tune finds for a timeout of 25 s, in the measure of the limit."""
        done = self.flatline("tune", self.write("s.json", scenario), "--axis", "timeout=25s", "--at-most", limit,
                             "--format", "json", "--jobs", "1")
        self.assertEqual(done.code, 0, done)
        return json.loads(done.out)["targets"][0]["value"]

    def test_rare_cuts_of_each_node_have_their_rate(self):
        cuts = [{"partition": {**TUNNELS, "mean_time_between": "300d"}}]
        self.near(self.found(fleet(50, faults=cuts), "1/month"), 0.1, 0.05)
        of_server = [{"partition": {**cuts[0]["partition"], "a": "server", "b": "phone"}}]
        self.near(self.found(fleet(50, faults=of_server), "1/month"), 0.1, 0.05)

    def test_a_limit_of_the_cluster_is_for_the_whole_fleet(self):
        found = self.found(fleet(50000, sample_nodes=200), "1000000/day per cluster")
        self.near(found, 168 * 50000 * hourly(7200), 0.05)

    def test_groups_weigh_as_in_the_fleet(self):
        cuts = [{"partition": {**TUNNELS, "a": group, "mean_time_between": gap}}
                for group, gap in (("phone", "100d"), ("robot", "5d"))]
        found = self.found({**two_groups(49000, 1000, sample_nodes=50), "faults": cuts}, "1000/day per cluster")
        self.near(found, 7 * (49000 / 100 + 1000 / 5), 0.05)

    def test_a_range_of_pauses_has_no_long_tail(self):
        pauses = ("--set", "pause_every=8h", "--set", "pause_length=10s..60s")
        said = " ".join(self.succeed("tune", "kafka-consumer", *pauses, "--at-most", "1/year", "--why").out.split())
        self.assertIn("stops for 10 s to 60 s, evenly spread", said)
        self.assertNotIn("many times as long", said)
        self.succeed("run", "kafka-consumer", *pauses, "--set", "duration=1h", "--out", "product", "-q")
        faults = json.loads((self.folder / "product/scenario.json").read_text())["faults"]
        self.assertEqual([fault["stall"]["length"] for fault in faults if "stall" in fault],
                         [{"uniform": ["10s", "1m"]}])

    def test_a_wrong_range_of_a_product_is_refused(self):
        self.refuse(2, ["tune", "etcd", "--set", "pause_length=60s..10s"], "pause_length", "is reversed")
        self.refuse(2, ["tune", "etcd", "--set", "pause_every=1h..2h"], "pause_every", "one fixed time")


if __name__ == "__main__":
    main()
