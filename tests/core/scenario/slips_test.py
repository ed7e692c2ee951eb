#!/usr/bin/env python3
"""The usual slips in a first scenario are accepted, or get their fix. So do small faults of the first answer."""

import json

from program import ProgramTest, flowing, main, small

PUSH = {"from": "worker", "to": "monitor", "interval": "1s"}
PULL = {"from": "monitor", "to": "worker", "interval": "3m", "timeout": "10s", "fall": 2}
PAUSE = {"nodes": "worker", "mean_time_between": "1h", "length": "2s"}


class Slips(ProgramTest):
    def refusal(self, scenario):
        done = self.flatline("validate", self.write("s.json", scenario))
        self.assertEqual(done.code, 3, done)
        return flowing(done.err)

    def resolved(self, scenario, *options):
        return json.loads(self.succeed("validate", self.write("s.json", scenario), "--resolved", *options).out)

    def test_habits_of_other_languages_get_their_fix(self):
        for text, fix in (('"loss": 2%', '"2%"'), ('"loss": 2 % // a guess', '"2 %"'), ('"loss": 0,02', "0.02"),
                          ('"loss": .02', "0.02"), ('"loss": 0 # it\'s calm', "// in its place"),
                          ("# calm", "// in its place"), ('"transport": \'tcp\'', 'double quotes: "tcp"'),
                          ('"transport": tcp', '"tcp"'), ("loss: 0", '"loss"'), ('"delay": 40 ms', '"40 ms"'),
                          ('"delay": 1s..4s', '"1s..4s"'), ('"x": True', "true"), ('"x": 1,500', "1500 or 1.5"),
                          ('"loss": 0,5%', '"0.5%"'), ('"x": [3,5s]', '"5s"'), ('"x": 1,000,000', "1000000")):
            with self.subTest(text=text):
                told = self.refusal('{"nodes": 3,\n "link": {' + text + "\n}}")
                self.assertIn("s.json:2:", told)
                self.assertTrue(told.strip().endswith(f"expected {fix}"), told)
        for text in "# ours\n{}", "{}\n# ours\n":
            self.assertIn("// in its place", self.refusal(text))

    def test_a_wait_beside_the_interval_is_told_its_place(self):
        self.assertIn('"detectors": [{"fixed_timeout": {"timeout": "7s"}}]',
                      self.refusal(small(watch={"push": {**PUSH, "timeout": "7s"}})))
        self.assertIn('{"phi_exponential": {"threshold": 5}}', self.refusal(small(watch={"push": {**PUSH, "phi": 5}})))
        self.assertIn('"election_timeout"', self.refusal(small(watch={"raft": {"members": "worker", "timeout": "1s"}})))
        self.assertIn('{"timeout": "5000ms"}', self.refusal(small(watch={"push": PUSH, "timeoutMs": 5000})))
        self.assertIn('"fall" in "pull"', self.refusal(small(watch={"pull": {**PULL, "threshold": 3}})))
        lease = self.refusal(small(watch={"lease": {"holders": "worker", "grantors": "monitor", "timeout": "9s"}}))
        self.assertEqual(('"ttl"' in lease, "missing" in lease), (True, False), lease)

    def test_all_missing_keys_are_named_at_once(self):
        told = self.refusal(small(watch={"pull": {**PULL, "interval_after_failure": "15s"}}))
        self.assertRegex(told, "after_reply.*each_check.*TCP")
        self.assertRegex(self.refusal(small(faults=[{"pause": {}}])), "no nodes.*no time.*length")

    def test_other_spellings_give_the_same_scenario(self):
        usual = self.resolved(small(link={"transport": "tcp"}, faults=[{"stall": PAUSE}]))
        self.assertEqual(self.resolved(small(link={"transport": "TCP"}, faults=[{"pause": PAUSE}])), usual)
        other = small(link={}, faults=[{"pause": {**PAUSE, "length": "9s"}}])
        self.assertEqual(self.resolved(other, "--set", "/faults/0/pause/length=2s", "--set", "transport=TCP"), usual)
        both = [self.resolved(small(sweep={"transport": words})) for words in (["TCP", "UDP"], ["tcp", "udp"])]
        self.assertEqual(both[0], both[1])

    def test_an_axis_may_name_a_pause(self):
        file = self.write("s.json", small(faults=[{"pause": PAUSE}]))
        tables = [self.succeed("sweep", file, "--axis", f"/faults/0/{kind}/length=1s,9s", "--format", "csv").out
                  for kind in ("pause", "stall")]
        self.assertEqual(tables[0].splitlines()[1:], tables[1].splitlines()[1:])

    def test_a_controller_evicts_unless_it_copies(self):
        scenario = {"nodes": {"worker": 3, "boss": 1}, "duration": "1h",
                    "watch": {"controller": {"controller": "boss", "nodes": "worker"}}}
        self.assertIn("evict", self.resolved(scenario)["watch"]["controller"])
        copying = self.resolved(scenario, "--set", '/watch/controller/copy={"bytes": 1000}')["watch"]["controller"]
        self.assertEqual(("copy" in copying, "evict" in copying), (True, False))

    def test_a_quarter_has_90_days(self):
        limits = [self.resolved(small(targets=[f"false_alarms <= 1 per node-{period}"]))["targets"]
                  for period in ("quarter", "90d")]
        self.assertEqual(limits[0], limits[1])


class FirstAnswer(ProgramTest):
    def answer(self, scenario, *options):
        return flowing(self.flatline("sweep", self.write("s.json", scenario), "--summary", *options).out)

    def test_the_only_group_needs_no_name(self):
        lost = {"nodes": 3, "watch": {"ring": {"members": "node", "interval": "1s"}}, "link": {"loss": 1},
                "duration": "1m"}
        self.assertIn("the nodes are never trusted", self.answer(lost, "--down-to=none"))

    def test_only_a_kept_connection_is_idle(self):
        for connection in "kept", "each_check":
            scenario = {"nodes": {"worker": 2, "monitor": 1}, "watch": {"pull": {**PULL, "connection": connection}},
                        "link": {"transport": "tcp"}, "duration": "1d", "sweep": {"fall": [2, 3]}}
            told = self.answer(scenario, "--within=15m", "--out", connection)
            self.assertEqual("connection is idle" in told, connection == "kept", told)

    def test_the_summary_can_be_pasted_and_a_stale_one_is_named(self):
        self.write("r/.DS_Store", "x")
        self.answer(small(name="for @platform, see #12"), "--out=r")
        note = (self.folder / "r/summary.md").read_text()
        self.assertIn("for `@platform`, see `#12`", note)
        self.assertNotIn("](", note)
        self.write("r/report.html", (self.folder / "r/report.html").read_text() + "mine")
        self.assertIn("summary.md keeps its earlier answer", flowing(self.flatline("report", "r", "--within=9s").err))


if __name__ == "__main__":
    main()
