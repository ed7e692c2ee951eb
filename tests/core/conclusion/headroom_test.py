#!/usr/bin/env python3
"""Headroom, groups and incidents, against formulas for pauses and partitions of exponential length."""

import json
import math

import program
from decisions import CUT, PAUSES, PUSH, Deciding, timeout, world
from guessed_worlds import STARTERS, worlds_met
from program import main
from tiers import exhaustive, slow

TIMEOUTS = (14, 18, 22, 27, 60)
GRID = {"sweep": {"timeout": [f"{one}s" for one in TIMEOUTS]}, "down_to": "1/month"}
TWO_GROUPS = {"nodes": {"db": 2, "web": 18, "boss": 1},
              "watch": {"push": {"from": ["db", "web"], "to": "boss", "interval": "5s"}}}
DAILY = 30


def monthly(timeout_s, factor=1):
    """False alarms by PAUSES: one begins anywhere between two heartbeats, and has to outlast the timeout."""
    mean = 3 * factor
    return 720 * factor * mean / 5 * (math.exp(-(timeout_s - 5) / mean) - math.exp(-timeout_s / mean))


class Headroom(Deciding):
    def ask(self, scenario, *options, within="30s", most="1/day"):
        found = self.decide(scenario, "--no-margins", *options, targets=("--within", within, "--at-most", most))
        found.json = json.loads((found.folder / "conclusion.json").read_text())
        return found

    @slow
    def test_the_fastest_setting_with_headroom_wins_and_no_row_changes(self):
        fastest = next(one for one in TIMEOUTS if monthly(one, 1.5) < DAILY)
        asked, plain = (self.ask(world(**GRID, headroom=1.5, prefer="fast"), *more)
                        for more in ((), ("--headroom", "none")))
        self.assertEqual((asked.choice["set"], asked.choice["headroom"]), ([f"timeout={fastest}s"], 1.5))
        self.assertEqual((plain.choice["set"], plain.choice["headroom"]), (["timeout=14s"], None))
        self.assertEqual((asked.rows, asked.code), (plain.rows, plain.code))
        self.assertIn(f"Recommended: a timeout of {fastest} s", asked.verdict)
        self.assertIn("curve faint", (asked.folder / "latency_mistakes.svg").read_text())
        for folder, more in ((asked.folder, ()), (plain.folder, ("--headroom", "1.5"))):
            self.assertIn(asked.headline, self.succeed("report", folder, "--summary", "--no-margins", *more).out)

    def test_less_headroom_is_admitted(self):
        found = self.ask(world(**GRID), "--headroom", "1.5", within="20s")
        self.assertTrue(monthly(18, 1.25) < DAILY < monthly(18, 1.5))
        self.assertEqual((found.choice["set"], found.choice["headroom"], found.code), (["timeout=18s"], 1.25, 0))
        self.assertIn("less headroom than the 1.5", found.text)

    def test_unknown_headroom_has_a_reason(self):
        found = self.ask(world(**GRID), "--headroom", "1.5", within="5s")
        self.assertEqual((found.choice["headroom"], found.code), (None, 10))
        self.assertIn("Headroom is not known: it needs a setting", found.text)
        for value in ("0.9", "11", "nan", "much"):
            self.refuse(2, ["sweep", "s.json", "--headroom", value], "from 1 to 10")

    @slow
    def test_only_a_fragile_choice_is_said_to_hold_narrowly(self):
        for most, is_fragile in (("1/day", True), ("1/h", False)):
            found = self.decide(world(**GRID), targets=("--at-most", most))
            self.assertEqual("Little margin" in found.text, is_fragile, found.text)

    @slow
    def test_the_worst_group_is_named_and_decides_the_choice(self):
        found = self.ask(world(**GRID, **TWO_GROUPS, prefer="fast"), most="10/month")
        first = found.rows[0]
        self.assertLess(first["false_alarms_per_node_month_hi"], 10)
        self.assertEqual((first["worst_group"], first["targets"]), ("db", "missed"))
        self.assertAlmostEqual(first["worst_group_false_alarms_per_node_month"] / monthly(14), 1, delta=0.15)
        self.assertEqual(found.choice["set"], ["timeout=18s"])
        worst, other = found.json["groups"]
        self.assertEqual((worst["name"], other["name"], other["false_alarms_per_node_month"]), ("db", "web", None))
        self.assertAlmostEqual(worst["false_alarms_per_node_month"] / monthly(18), 1, delta=0.15)
        for text in (found.text, found.verdict):
            self.assertIn("The rate is that of the worst group, db.", text)
        each = self.ask(world(**GRID, **TWO_GROUPS, prefer="fast"), "--headroom", "1", most="10/month")
        self.assertEqual(each.choice["set"], ["timeout=18s"])

    def test_a_small_group_without_a_counted_alarm_may_be_the_worst(self):
        def pauses(nodes, every):
            return {"stall": {"nodes": nodes, "mean_time_between": every, "length": "1m"}}
        scenario = world(**{**TWO_GROUPS, "nodes": {"db": 1, "web": 60, "boss": 1}}, sweep=None,
                         faults=[pauses("db", "300d"), pauses("web", "10d")])
        found = self.ask(scenario)
        # A day without an alarm bounds one node by 3.7 a day, although the average is far below the limit.
        self.assertLess(found.rows[0]["false_alarms_per_node_month_hi"], DAILY)
        self.assertGreater(found.rows[0]["worst_group_false_alarms_per_node_month_hi"], 3 * DAILY)
        self.assertEqual((found.rows[0]["targets"], found.code), ("undecided", 10))

    def test_only_a_shared_fault_makes_incidents(self):
        cut = {"a": "db", "b": "boss", "mean_time_between": "5d", "length": {"exponential": {"mean": "60s"}}}
        shared, own = (self.ask(world(**GRID, nodes={"db": 500, "boss": 1}, sample_nodes=10,
                                      faults=[{"partition": {**cut, "each": each}}])) for each in (False, True))
        self.assertIn("all 500 nodes dead at once", shared.text)
        # Half of the nodes lose two heartbeats in a cut of 7.5 s.
        self.assertAlmostEqual(shared.json["incidents"]["per_month"] / (6 * math.exp(-7.5 / 60)), 1, delta=0.1)
        self.assertIsNone(own.json["incidents"])

    def incidents(self, length, *, every="6h", **changes):
        cut = {"a": list(changes["nodes"])[:-1], "b": "boss", "length": length,
               **({"mean_time_between": every} if "at" not in changes else {"at": changes.pop("at"), "every": every})}
        return self.ask(world(**{**GRID, "sweep": None, **changes}, faults=[{"partition": cut}])).json["incidents"]

    def test_a_cut_that_only_swallows_a_ping_makes_an_incident(self):
        pull = {"pull": {"from": "boss", "to": "db", "next": "on_grid", "interval": "5s", "timeout": "20s", "fall": 1}}
        found = self.incidents("6s..30s", every="10d", nodes={"db": 20, "boss": 1}, watch=pull, detectors=None)
        self.assertAlmostEqual(found["per_month"], 3, delta=0.3)

    def test_a_hold_after_a_pause_between_two_heartbeats_delays_detection(self):
        self.write("s.json", world(
            watch={"push": {**PUSH["push"], "interval": "5s"}}, sweep=None, duration="3d",
            faults=[{"stall": {"nodes": "boss", "mean_time_between": "20m", "length": "1s..2s"}}],
            detectors=[timeout("12s", guard={"pause": "500ms", "hold": "60s"})]))
        event, stream = (self.succeed("run", "s.json", "--engine", engine, "--out", engine, "--format", "csv").out
                         for engine in ("event", "stream"))
        self.assertEqual(event, stream)

    @slow
    def test_an_incident_weighs_each_group(self):
        # UDP is back within 13 s. TCP backs off, so only its ten nodes can exceed the timeout.
        found = self.incidents("12s", nodes={"db": 1000, "far": 10, "boss": 1}, sample_nodes=10,
                               watch={"push": {"from": ["db", "far"], "to": "boss", "interval": "1s"}},
                               links=[{"from": "far", "to": "boss", "both_ways": True, "transport": "tcp",
                                       "delay": "40ms"}], detectors=[timeout("14s")], duration="1h")
        self.assertIn(found["nodes"], range(6, 11))

    @slow
    def test_a_small_share_of_the_struck_nodes_is_measured(self):
        # Each of the 120 cuts in a month takes the heartbeat of one node in ten.
        found = self.incidents("1s", nodes={"db": 200, "boss": 1}, watch={"push": {**PUSH["push"], "interval": "10s"}})
        self.assertAlmostEqual(found["nodes"], 20, delta=5)
        self.assertAlmostEqual(found["per_month"], 120, delta=20)

    @slow
    def test_long_and_repeated_cuts_make_incidents(self):
        fleet = {"nodes": {"db": 30, "boss": 1}, "watch": {"push": {**PUSH["push"], "interval": "1s"}}}
        repeated = {"at": "1h", "duration": "30d"}
        for length, more in (("2h", {}), ({"exponential": {"mean": "5h"}}, {}), ("1m", repeated)):
            found = self.incidents(length, every="10d", **fleet, **more)
            self.assertEqual(found["nodes"], 30, length)
            self.assertAlmostEqual(found["per_month"], 3, delta=0.2)

    @slow
    def test_the_place_that_makes_most_false_alarms_gives_the_incident(self):
        places = {f"p{p}": [f"db/{3 * p + i}" for i in range(3)] for p in range(10)}
        names = [*list(places)[:3], "big", *list(places)[3:]]
        stall = {"places": names, "mean_time_between": "30d", "length": "1m"}
        found = self.ask(world(**GRID, nodes={"db": 90, "boss": 1}, faults=[{"stall": stall}],
                               places={**places, "big": [f"db/{i}" for i in range(30, 90)]}))
        self.assertEqual(found.json["incidents"]["nodes"], 60)
        self.assertAlmostEqual(found.json["incidents"]["per_month"], 1, delta=0.1)

    def test_a_monitor_that_is_cut_off_by_itself_makes_incidents(self):
        cut = {"a": "boss", "b": "db", "each": True, "mean_time_between": "10d", "length": "1m"}
        self.assertIn("all 8 nodes dead at once", self.ask(world(**GRID, faults=[{"partition": cut}])).text)

    @slow
    def test_headroom_under_conditions_and_with_a_one_off_fault(self):
        found = self.ask(world(**GRID, faults=[PAUSES, CUT]), "--headroom", "1.5", "--axis", "pause_every=1h,2h",
                         within="65s")
        self.assertIn("if all recurring faults are 1.5 times", found.text)
        self.assertRegex(found.text, r"worst of all conditions(.*\n)+> timeout .*\n  the choice with pause every")

    @slow
    def test_a_rival_needs_the_same_headroom_as_the_choice(self):
        fastest = next(one for one in TIMEOUTS if monthly(one, 1.5) < DAILY)
        for rival, headroom in (("14s", None), ("28s", 1.5)):
            found = self.ask(world(**{**GRID, "sweep": {"own.timeout": [f"{one}s" for one in TIMEOUTS],
                                                        "rival.timeout": ["14s", rival][:2 if headroom else 1]}},
                                   headroom=1.5, prefer="fast",
                                   detectors=[timeout("9s", label=label) for label in ("own", "rival")]))
            self.assertEqual([(one["set"], one["targets"], one["headroom"]) for one in found.json["contenders"]],
                             [([f"own.timeout={fastest}s"], "met", 1.5), ([f"rival.timeout={rival}"], "met", headroom)])
            self.assertEqual("no headroom" in found.text, headroom is None)

    @slow
    def test_the_largest_headroom_is_tried_next(self):
        self.assertTrue(monthly(60, 4) < DAILY < monthly(60, 5))
        found = self.ask(world(**GRID), "--headroom", "5", within="70s")
        self.assertEqual((found.choice["set"], found.choice["headroom"]), (["timeout=60s"], 4))
        self.assertIn("No listed setting that meets your limits has more headroom", found.text)
        self.assertNotIn("fastest", found.text)

    def test_faults_that_would_overlap_leave_less_headroom(self):
        steady = {"stall": {"nodes": "db", "at": "1m", "every": "20s", "length": "10s"}}
        found = self.ask(world(**GRID, faults=[steady]), "--headroom", "1.5")
        self.assertEqual(found.choice["headroom"], 1.25)

    def test_headroom_without_a_limit_on_false_alarms_says_so(self):
        found = self.decide(world(**GRID), "--no-margins", "--headroom", "1.5", targets=("--within", "30s"))
        self.assertIn("add --at-most", found.text)

    def test_the_table_names_a_setting_of_today_that_the_grid_lacks(self):
        self.assertRegex(self.ask(world(**GRID)).text, r"\n> timeout 15 s .* recommended, current\n")

    def test_the_table_has_today_and_the_quietest(self):
        found = self.ask(world(**GRID, detectors=[timeout("60s")], faults=[PAUSES], headroom=1.5))
        self.assertRegex(found.text, r"\n  timeout 22 s .*\n> timeout 27 s .* recommended\n.* 60 s .* current, missed")

    @slow
    def test_worse_worlds_are_judged_in_the_state_of_the_table(self):
        """A limit without a state is one on the new leader, which comes seconds after the first suspicion."""
        raft = {"name": "raft", "nodes": {"a": 3}, "duration": "2h", "link": {"delay": "10ms..30ms", "loss": 0.001},
                "watch": {"raft": {"members": "a", "heartbeat_interval": "100ms", "election_timeout": "1s",
                                   "product": "etcd"}},
                "faults": [{"stall": {"nodes": "a", "mean_time_between": "1h",
                                      "length": {"exponential": {"mean": "300ms"}}}},
                           {"crash": {"nodes": "a", "mean_time_between": "1d", "down": "2m"}}],
                "sweep": {"election_timeout": ["2s", "3s"]}}
        plain, named, first = (self.ask(raft, "--headroom", "1.5", within="10s" + state, most="1/month" + state).choice
                               for state in ("", " of replaced", " of first"))
        self.assertEqual((plain["set"], plain["headroom"]), (named["set"], named["headroom"]))
        self.assertLess(plain["headroom"], first["headroom"])

    @exhaustive
    def test_the_choices_of_init_hold_in_nine_of_ten_worlds(self):
        for starter in STARTERS:
            self.assertGreaterEqual(worlds_met(program.FLATLINE, starter, "1.5")[1], 36, starter)


if __name__ == "__main__":
    main()
