#!/usr/bin/env python3
"""Where tune finds the value itself, its verdict follows the rules of a sweep, and `run` agrees with it."""

import json

from program import ProgramTest, estimated, main
from tiers import slow

MONTHLY = ("--at-most", "1/month")
LINK = {"round_trip": "80ms", "jitter": "10ms"}
STALL_ONCE = {"stall": {"nodes": "worker", "at": "10m", "length": "30s"}}
# 720 pauses a month, of which 0.6 (exp(-(t - 1 s) / 0.6 s) - exp(-t / 0.6 s)) outlast t: one a month at 4.52 s, and one
# a year at 6.02 s.
PAUSES = {"stall": {"nodes": "worker", "mean_time_between": "1h", "length": {"exponential": {"mean": "600ms"}}}}


def pushes(senders):
    return {"push": {"from": senders, "to": "monitor", "interval": "1s"}}


def seconds_of(answer):
    return float(answer["setting"]["timeout"].removesuffix("s"))


class FreeValues(ProgramTest):
    def data(self, *arguments, code=0):
        done = self.flatline("tune", *arguments, "--format", "json", "-qj1")
        self.assertEqual(done.code, code, done)
        return json.loads(done.out)

    def tuned(self, scenario, *targets, code=0):
        """The answer of tune, after `run` with its setting has given the same exit code."""
        answer = self.data(self.write("s.json", scenario), *targets, code=code)
        done = self.flatline("run", "s.json", *targets, "--set", f"timeout={answer['setting']['timeout']}", "-qj1")
        self.assertEqual(done.code, code, done)
        return answer

    @slow
    def test_the_time_is_within_the_limit_and_the_value_is_round(self):
        answer = self.tuned(estimated(link=LINK, faults=[PAUSES]), "--within", "5s")
        self.assertEqual(seconds_of(answer), 4.9)
        self.assertLessEqual(answer["detection_time_s"]["p99"], 5)

    def test_the_chosen_value_outlasts_a_one_off_fault(self):
        answer = self.tuned(estimated(link=LINK, faults=[STALL_ONCE], prefer="fast"), *MONTHLY)
        self.assertTrue(31 <= seconds_of(answer) <= 32, answer["setting"])
        self.assertIn("This setting outlasts the stall at 10 min", answer["sentences"][1])

    @slow
    def test_the_chosen_value_outlasts_a_slow_start_that_comes_once(self):
        restart = {"crash": {"nodes": "worker/0", "at": "10m", "recover_after": "2s", "slow_start": "8s"}}
        self.assertGreater(seconds_of(self.tuned(estimated(link=LINK, faults=[restart, PAUSES]), *MONTHLY)), 10)

    @slow
    def test_a_restart_that_trips_every_value_in_time_is_named(self):
        restart = {"crash": {"nodes": "worker/0", "at": "10m", "recover_after": "2s", "slow_start": "20s"}}
        answer = self.tuned(estimated(link=LINK, faults=[restart, PAUSES]), *MONTHLY, "--within", "8s", code=10)
        self.assertIn("because of restarts", answer["sentences"][0])

    def test_the_figures_beside_an_unlisted_value_name_their_setting(self):
        scenario = estimated(link=LINK, faults=[STALL_ONCE], sweep={"timeout": ["5s", "10s", "60s"]})
        answer = self.data(self.write("s.json", scenario), *MONTHLY, "--within", "40s", code=10)
        self.assertRegex(" ".join(answer["sentences"]), r"With timeout (5|10) s, it detects")

    @slow
    def test_a_one_off_fault_that_no_value_in_time_outlasts_comes_first(self):
        scenario = estimated(link=LINK, faults=[STALL_ONCE, PAUSES])
        answer = self.tuned(scenario, *MONTHLY, "--within", "10s", code=10)
        self.assertRegex(answer["sentences"][0], "^No setting meets your limits, because of the stall at 10 min")
        self.assertEqual([target["standing"] for target in answer["targets"]], ["met", "missed"])
        self.assertLess(answer["false_alarms_per_node_month"]["hi"], 1)

    def test_a_one_off_fault_changes_no_choice_without_a_limit_on_false_alarms(self):
        scenario = estimated(link=LINK, faults=[STALL_ONCE], current="none")
        self.assertEqual(seconds_of(self.tuned(scenario, "--within", "10s")), 9.9)

    def test_a_one_off_fault_counts_for_a_product_too(self):
        fault = {"stall": {"nodes": "node", "at": "10m", "length": "2m"}}
        answer = self.data("heartbeat", "--set", f"/faults={json.dumps([fault])}", *MONTHLY, "--within", "1m", code=10)
        self.assertIn("because of the stall at 10 min", answer["sentences"][0])

    def test_a_limit_per_node_holds_for_the_worst_group(self):
        """A far node loses 3 heartbeats in a row 20 times a month, and 4 in a row 0.41 times. Tolerance: 25 %."""
        answer = self.tuned(estimated(nodes={"near": 49, "far": 1, "monitor": 1}, watch=pushes(["near", "far"]),
                                      link=LINK, links=[{"from": "far", "to": "monitor", "loss": 0.02}],
                                      prefer="fast"), *MONTHLY)
        self.assertTrue(4 < seconds_of(answer) < 4.2, answer["setting"])
        self.assertAlmostEqual(answer["false_alarms_per_node_month"]["value"] / 0.41, 1.2, delta=0.45)
        self.assertIn("The rate is that of the worst group, far.", " ".join(answer["sentences"]))

    @slow
    def test_a_limit_per_cluster_adds_up_the_entries_of_a_system(self):
        """With 3.5 s each entry has 6.4 false alarms a month, and all have 19. Tolerance: 20 %."""
        scenario = estimated(nodes={"a": 20, "b": 20, "c": 20, "monitor": 1}, watch=[pushes(name) for name in "abc"],
                             link={**LINK, "loss": 0.005})
        self.assertGreater(seconds_of(self.tuned(scenario, "--at-most", "10/month per cluster")), 4)
        scenario["sweep"] = {"timeout": ["3500ms"]}
        listed = self.tuned(scenario, "--at-most", "10/month per cluster", code=10)
        self.assertAlmostEqual(listed["targets"][0]["value"] * 30 / 7 / 19.3, 1, delta=0.2)
        self.assertIn("on all 60 nodes", " ".join(listed["sentences"]))

    @slow
    def test_run_proves_the_fastest_value_too(self):
        for seed in range(1, 7):
            answer = self.tuned(estimated(link={"delay": "1ms"}, faults=[PAUSES], seed=seed, prefer="fast"), *MONTHLY)
            self.assertTrue(4.52 <= seconds_of(answer) <= 4.75, answer["setting"])

    @slow
    def test_each_preference_has_its_own_value(self):
        self.write("s.json", estimated(link={"delay": "1ms"}, faults=[PAUSES]))
        self.assertTrue(8 <= seconds_of(self.data("s.json", *MONTHLY, "--within", "1m")) <= 10)
        self.assertTrue(5.7 <= seconds_of(self.data("s.json", *MONTHLY, "--within", "1m", "--prefer", "quiet")) <= 7)
        self.assertTrue(5.2 <= seconds_of(self.data("s.json", *MONTHLY, "--within", "5500ms")) <= 5.5)
        self.assertTrue(4.52 <= seconds_of(self.data("s.json", *MONTHLY, "--within", "1m", "--prefer", "fast")) <= 4.75)

    @slow
    def test_a_product_that_must_change_gets_a_margin_and_any_other_stays(self):
        asked = ("heartbeat", "--survives", "12s", "--set", "machines=rough", "--within", "10m")
        fast, quiet = self.data(*asked, "--prefer", "fast"), self.data(*asked)
        self.assertLess(fast["survives_s"], quiet["survives_s"])
        self.assertLess(quiet["detection_time_s"]["p99"], 300)
        self.assertLess(quiet["false_alarms_per_node_month"]["value"], 1 / 12)
        self.assertRegex(self.data("haproxy", *MONTHLY, "--within", "30s")["sentences"][0], "^Keep")


if __name__ == "__main__":
    main()
