#!/usr/bin/env python3
"""tune names a complete and exact setting, and varies only what the scenario leaves open."""

import json

from program import ProgramTest, estimated, main
from tiers import slow

TIMEOUT = {"fixed_timeout": {"timeout": "3s"}}
PAUSES = {"stall": {"nodes": "worker", "mean_time_between": "10m", "length": {"uniform": ["2s", "3s"]}}}
CHECKS = {"from": "monitor", "to": "worker", "interval": "1s", "timeout": "500ms"}
TARGETS = ("--within", "20s", "--at-most", "20/day")


def world(**changes):
    keys = estimated(**{"link": {"delay": "5ms"}, "detectors": [TIMEOUT], "duration": "1d", "current": "none",
                        **changes})
    return {key: value for key, value in keys.items() if value is not None}


def pings(sweep, **pull):
    return world(watch={"pull": {**CHECKS, "fall": 1, "rise": 1, **pull}}, detectors=None, sweep=sweep,
                 link={"delay": "5ms", "transport": "tcp"}, faults=[PAUSES])


class ExactSetting(ProgramTest):
    def tuned(self, scenario, *options, targets=TARGETS):
        done = self.flatline("tune", self.write("s.json", scenario), *targets, *options, "--format", "json", "-qj1")
        self.assertIn(done.code, (0, 10), done)
        return json.loads(done.out)

    @slow
    def test_a_ping_keeps_its_fall_and_has_the_times_that_an_operator_sets(self):
        scenario = pings({"timeout": ["1s", "4s"]}, next="after_reply")
        answer = self.tuned(scenario, "--search", "between", "--now", "timeout=7s")
        self.assertEqual([answer["setting"][key] for key in ("interval", "timeout", "fall")], ["1s", "5s", 1])
        self.assertEqual(answer["now"]["setting"]["timeout"], "7s")
        self.assertAlmostEqual(answer["now"]["detection_time_p99_s"], 8, delta=0.1)
        self.assertEqual(self.tuned(pings(None))["setting"]["fall"], 1)

    def test_the_headline_names_each_chosen_key_with_all_its_digits(self):
        axes = {"timeout": ["11.500000001s"], "check_every": ["30s", "100ms"], "trust_after": [1]}
        self.assertEqual(self.tuned(world(sweep=axes), "--survives", "1s")["sentences"][0],
                         "Set check_every to 100 ms, trust_after to 1 and timeout to 11.500000001 s.")

    def test_settings_that_differ_only_in_the_guard_stay_apart(self):
        answer = self.tuned(world(sweep={"timeout": ["2500ms"], "pause": ["20s", "500ms"]}))
        self.assertCountEqual([one["setting"]["pause"] for one in (answer, *answer["neighbours"])], ["20s", "500ms"])

    def test_a_counter_that_nobody_asked_for_is_not_chosen(self):
        answer = self.tuned(world(watch={"pull": CHECKS}, sweep={"fixed_timeout.timeout": ["9s"]}))
        self.assertEqual((answer["setting"]["detector"], answer["setting"]["timeout"]), ("fixed_timeout", "9s"))

    def test_each_name_of_an_axis_lists_the_values(self):
        for name in ("timeout", "mine.timeout", "/detectors/0/fixed_timeout/timeout"):
            scenario = world(detectors=[{**TIMEOUT, "label": "mine"}], sweep={name: ["9s"]})
            self.assertEqual(self.tuned(scenario)["setting"]["timeout"], "9s", name)

    @slow
    def test_a_search_between_the_values_keeps_to_where(self):
        axes = {"timeout": ["2s", "9s"], "interval": ["1s"], "where": "timeout >= 4 * interval"}
        for more in ([], ["--survives", "1s"]):
            scenario = world(sweep=axes, duration="1h", prefer="fast")
            timeout = self.tuned(scenario, "--search", "between", *more)["setting"]["timeout"]
            self.assertTrue(4 <= float(timeout.removesuffix("s")) <= 5, timeout)

    def test_a_setting_must_be_allowed_under_every_condition(self):
        axes = {"timeout": ["5500ms", "9500ms"], "loss": [0, 0.01], "where": "timeout > 6s or loss == 0"}
        self.assertEqual(self.tuned(world(sweep=axes))["setting"]["timeout"], "9.5s")
        axes["where"] = "(timeout > 6s and loss > 0) or (timeout < 6s and loss == 0)"
        self.write("s.json", world(sweep=axes))
        self.refuse(10, ["tune", "s.json", *TARGETS, "-q"], "no setting under every condition")

    def test_the_answer_shows_the_largest_cluster(self):
        scenario = world(faults=[PAUSES], sweep={"timeout": ["2500ms"], "worker": [2, 8]})
        answer = self.tuned(scenario, targets=["--at-most", "500/day per cluster"])
        self.assertEqual(answer["verdict"], "missed")
        self.assertIn("on all 8 nodes", " ".join(answer["sentences"]))

    @slow
    def test_members_have_no_rate_from_a_one_off_fault(self):
        faults = [{"stall": {"nodes": "worker/0", "at": "10m", "length": "1m"}},
                  {"crash": {"nodes": "worker", "mean_time_between": "1h", "down": "2m"}}]
        scenario = world(watch={"gossip": {"members": "worker", "fail_after": "9s"}}, detectors=None, faults=faults,
                         duration="2h", sweep={"fail_after": ["9s"]})
        answer = self.tuned(scenario, targets=["--at-most", "5/day"])
        self.assertEqual(answer["verdict"], "missed")
        self.assertLess(answer["false_alarms_per_node_month"]["hi"], 150)
        self.assertRegex(answer["sentences"][0], "^No listed setting meets your limits, but fail_after")
        self.assertRegex(answer["sentences"][1], "omit the stall at 10.min, which trips gossip")

    @slow
    def test_the_scenario_of_the_answer_has_the_chosen_wait(self):
        self.tuned(pings({"timeout": ["1s", "4s"]}), "--out", "r")
        rows = json.loads(self.succeed("run", "r/scenario.json", "--format", "json").out)
        self.assertEqual([row["pull.timeout_s"] for row in rows], [4])


if __name__ == "__main__":
    main()
