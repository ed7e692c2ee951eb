#!/usr/bin/env python3
"""Axes beside a list of protocols, and combinations that `where` leaves out."""

import json

from program import ProgramTest, flowing, main, small

PUSH = {"push": {"from": "worker", "to": "monitor", "interval": "1s"}}
PULL = {"pull": {"from": "monitor", "to": "worker", "interval": "1s", "timeout": "500ms"}}
GOSSIP = {"gossip": {"members": "worker", "interval": "1s", "fail_after": "10s"}}
JUDGED_GOSSIP = {"gossip": {"members": "worker", "style": "cassandra"}}
SWIM = {"swim": {"members": "worker", "suspicion": "5s"}}
AXES = {"interval": ["1s", "2s"], "timeout": ["3s", "5s"], "fail_after": ["6s", "9s", "12s"], "suspicion": ["2s", "4s"]}
FIGURES = ("kind", "state", "messages_per_s", "detection_time_mean_s", "mistakes")


class Ways(ProgramTest):
    def file(self, watch, sweep, **keys):
        faults = [{"crash": {"nodes": "worker", "mean_time_between": "2m", "down": "40s"}}]
        scenario = small(**{"nodes": {"worker": 4, "monitor": 1}, "duration": "5m", "warm_up": "10s", "watch": watch,
                            "sweep": sweep, "faults": faults, **keys})
        return self.write("s.json", {key: value for key, value in scenario.items() if value is not None})

    def rows(self, *command):
        return json.loads(self.succeed(*command, "--format", "json").out)

    def figures(self, *command):
        return [[row[name] for name in FIGURES] for row in self.rows(*command)]

    def test_each_protocol_has_the_rows_of_its_own_sweep(self):
        alone = []
        for way, names, more in ((SWIM, ["suspicion"], {"detectors": None}), (PUSH, ["interval", "timeout"], {}),
                                 (GOSSIP, ["interval", "fail_after"], {"detectors": None}),
                                 (JUDGED_GOSSIP, ["interval", "timeout"], {})):
            alone += self.figures("sweep", self.file(way, {name: AXES[name] for name in names}, **more))
        ways = [SWIM, PUSH, GOSSIP, JUDGED_GOSSIP]
        self.assertEqual(self.figures("sweep", self.file(ways, AXES)), alone)
        self.assertEqual(self.figures("sweep", self.file(SWIM, {"watch": ways, **AXES})), alone)

    def test_a_row_shows_no_value_that_it_did_not_have(self):
        rows = self.rows("sweep", self.file([PUSH, GOSSIP, SWIM], AXES))
        self.assertEqual({row["watch"] for row in rows}, {"push", "gossip", "swim"})
        for row in rows:
            self.assertEqual([row[name] is not None for name in ("interval_s", "fail_after_s", "suspicion_s")],
                             [row["watch"] != "swim", row["watch"] == "gossip", row["watch"] == "swim"])

    def test_a_pointer_means_one_entry_and_the_stored_scenario_keeps_it(self):
        other = {"swim": {**SWIM["swim"], "indirect": 1}}
        name = self.file([PUSH, SWIM, other], {"/watch/1/swim/suspicion": ["2s", "4s"],
                                               "/watch/2/swim/suspicion": ["1s", "3s", "6s"]})
        self.assertEqual(len({row["cell"] for row in self.rows("sweep", name, "--out", "one")}), 6)
        self.assertEqual(self.figures("sweep", "one/scenario.json"), self.figures("sweep", name))
        text = self.succeed("sweep", name, "--set", "/watch/2/swim/suspicion=9s").err
        self.assertIn("overruled by the axis /watch/2/swim/suspicion", flowing(text))

    def test_a_wrong_name_is_shown_as_written(self):
        for axis, said in (("/watch/0/gossip/fail_after", '"/watch/1/gossip/KEY"'),
                           ("gossip.fail_after", 'did you mean "fail_after"'), ("suspicion", "names nothing")):
            done = self.flatline("validate", self.file([PUSH, GOSSIP], {axis: ["5s", "6s"]}))
            self.assertIn(said, flowing(done.err))
            self.assertNotIn("~1", done.err)
        self.refuse(3, ["validate", self.file([PUSH, GOSSIP], {"fail_after": ["5s", "0s"]})], "with the value 0s")

    def test_the_values_of_a_choice_give_its_cell(self):
        for axis in ("fail_after", "/watch/1/gossip/fail_after"):
            where = f"{axis} > 1s and suspicion > 1s and {axis} > 7s and {axis} < 1m"
            name = self.file([PUSH, GOSSIP, SWIM], {axis: ["6s", "9s"], "suspicion": ["2s", "4s"], "where": where})
            only = ["--set", "watch=" + json.dumps(GOSSIP)]
            cell = [row for row in self.figures("sweep", name) if row[0] == "gossip"]
            self.assertEqual(self.figures("run", name, *only, "--set", "/watch/gossip/fail_after=9s"), cell)
            self.assertEqual(self.figures("sweep", name, *only), cell)

    def test_waits_of_pings_share_their_world_beside_another_protocol(self):
        axes, link = {"/watch/pull/timeout": ["1s", "2s", "4s"]}, {"transport": "tcp", "loss": 0.05}
        alone = self.figures("sweep", self.file(PULL, axes, link=link, detectors=None))
        name = self.file([SWIM, PULL], axes, link=link, detectors=None)
        self.assertEqual([row for row in self.figures("sweep", name) if row[0] != "swim"], alone)
        self.assertIn("2 simulations, 4 combinations", self.succeed("sweep", name, "--dry-run").out)

    def test_what_where_leaves_out_need_not_be_valid(self):
        raft = {"raft": {"members": "worker", "heartbeat_interval": "200ms", "election_timeout": "1s"}}
        axes = {"election_timeout": ["1s", "4s"], "heartbeat_interval": ["200ms", "800ms"]}
        for watch, keys, cells in ((raft, {"detectors": None}, 3), ([PUSH, raft], {}, 4)):
            name = self.file(watch, {**axes, "where": "election_timeout >= 5 * heartbeat_interval"}, **keys)
            self.assertIn(f"{cells} combinations", self.succeed("sweep", name, "--dry-run").out)
            name = self.file(watch, {**axes, "where": "election_timeout >= heartbeat_interval"}, **keys)
            self.refuse(3, ["sweep", name, "--dry-run"], "with the value 800ms")
        name = self.file(PULL, {"timeout": ["0s", "1s", "2s"], "where": "timeout > 0s"}, link={"transport": "tcp"},
                         detectors=None)
        self.assertIn("1 simulation, 2 combinations", self.succeed("sweep", name, "--dry-run").out)


if __name__ == "__main__":
    main()
