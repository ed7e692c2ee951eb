#!/usr/bin/env python3
"""Entries of `watch` that watch different nodes are one system, and a setting must serve them all."""

import json

from decisions import Deciding, world
from program import main


def push(nodes, interval):
    return {"push": {"from": nodes, "to": "hub", "interval": interval}}


WIRED, BATTERY = push("wired", "5s"), push("battery", "60s")
POLLED = {"pull": {"from": "hub", "to": "battery", "interval": "60s", "timeout": "2s"}}
TEAM = {"swim": {"members": "battery", "period": "10s", "suspicion": "30s"}}
TIMEOUTS = {"timeout": ["15s", "30s", "75s", "120s"]}


def site(*entries, **changes):
    return world(**{"nodes": {"wired": 4, "battery": 3, "hub": 1}, "watch": list(entries), "faults": [],
                    "sweep": TIMEOUTS, "duration": "2d", "prefer": "quiet", "current": "none", **changes})


class OneSystem(Deciding):
    def test_the_choice_serves_every_group(self):
        for entries in ((WIRED, BATTERY), (BATTERY, WIRED), (WIRED, POLLED), (POLLED, WIRED)):
            answer = self.decide(site(*entries))
            self.assertEqual((answer.code, answer.headline), (0, "Recommended: a timeout of 75 s."))
            self.assertEqual(answer.choice["set"], ["timeout=75s"])
            self.assertIn("group wired: timeout 15 s", answer.text)

    def test_equal_entries_are_told_apart_by_their_nodes(self):
        lossy = [{"from": "battery", "to": "hub", "loss": 0.1}]
        answer = self.decide(site(WIRED, push("battery", "5s"), links=lossy, sweep={"timeout": ["12s", "60s"]}))
        self.assertEqual(answer.headline, "Recommended: a timeout of 60 s.")
        self.assertIn("group wired: timeout 12 s", answer.text)

    def test_a_run_fails_if_one_group_does(self):
        answer = self.decide(site(WIRED, BATTERY), command="run")
        self.assertEqual(answer.code, 10)
        self.assertIn("for some group", answer.headline)
        self.assertEqual(self.decide(site(WIRED, BATTERY), "--set", "timeout=75s", command="run").code, 0)

    def test_an_axis_of_one_entry_leaves_the_other_in_the_system(self):
        scenario = site(WIRED, BATTERY, sweep={**TIMEOUTS, "/watch/0/push/interval": ["5s", "20s"]})
        answer = self.decide(scenario)
        self.assertCountEqual(answer.choice["set"], ["timeout=75s", "/watch/0/push/interval=20s"])
        self.assertIn("That is for group wired, while group battery has timeout 75 s.", answer.text)
        again = self.decide(scenario, *(f"--set={one}" for one in answer.choice["set"]), command="run")
        self.assertEqual((again.code, [row["watch"] for row in again.rows]),
                         (0, ["push interval=20s", "push interval=60s"]))

    def test_a_team_counts_with_every_setting_of_the_others(self):
        crashes = [{"crash": {"nodes": "battery", "mean_time_between": "1h", "down": "5m"}}]
        scenario = site(WIRED, TEAM, faults=crashes)
        answer = self.decide(scenario, targets=("--within", "mean:100s"))
        self.assertEqual(answer.code, 0)
        self.assertIn("group battery has swim", answer.text)
        self.assertEqual(self.decide(scenario, targets=("--within", "mean:20s")).code, 10)

    def test_a_value_that_is_not_listed_is_judged_by_its_own_false_alarms(self):
        """All listed timeouts are quiet and too slow. Pauses trip every faster one about 40 times a week or more."""
        pauses = [{"stall": {"nodes": "wired", "mean_time_between": "1h", "length": {"exponential": {"mean": "3s"}}}}]
        scenario = site(WIRED, push("battery", "5s"), faults=pauses,
                        sweep={"timeout": ["75s", "90s", "105s", "120s"]})
        for most, is_met in (("30/week per cluster", False), ("1000/week per cluster", True)):
            answer = self.decide(scenario, targets=("--within", "10s", "--at-most", most))
            self.assertEqual("To list that value" in answer.text, is_met, answer.text)

    def test_groups_go_with_other_conditions(self):
        answer = self.decide(site(WIRED, BATTERY, sweep={**TIMEOUTS, "loss": [0, 0.00001]}))
        self.assertEqual(answer.headline, "Recommended: a timeout of 75 s.")
        self.assertIn("group battery, loss 0 %", answer.text)

    def test_a_folder_that_names_no_condition_is_judged_alike(self):
        folder = self.decide(site(WIRED, BATTERY)).folder
        manifest = json.loads((folder / "manifest.json").read_text())
        (folder / "manifest.json").write_text(json.dumps({**manifest, "conditions": []}))
        (folder / "conclusion.json").unlink()
        self.succeed("report", str(folder))
        self.assertEqual(json.loads((folder / "conclusion.json").read_text())["choice"]["set"], ["timeout=75s"])


class Rivals(Deciding):
    def test_entries_that_share_a_node_stay_rivals(self):
        answer = self.decide(site(WIRED, push(["wired/3", "battery"], "60s")))
        self.assertIn("a timeout of 15 s", answer.headline)

    def test_an_axis_over_watch_has_rivals(self):
        answer = self.decide(site(watch=WIRED, sweep={"watch": [WIRED, BATTERY], **TIMEOUTS}))
        self.assertIn("a timeout of 15 s", answer.headline)

    def test_a_rival_names_the_group_that_it_leaves_out(self):
        answer = self.decide(site(WIRED, push("wired", "10s"), BATTERY))
        self.assertIn("That leaves out group battery", answer.text)


if __name__ == "__main__":
    main()
