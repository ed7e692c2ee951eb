#!/usr/bin/env python3
"""The rates and detection times of a very short run against those of a long count, in random worlds.

FLATLINE_SEEDS, as in 1-1000, chooses the worlds of the exhaustive test."""

import collections
import json
import math
import os
import re
from concurrent.futures import ThreadPoolExecutor

from program import ProgramTest, main
from random_worlds import World
from tiers import exhaustive, slow

RATE = "false_alarms_per_node_month"
HEARTBEATS = 4_000_000
# A miss is real if the figure is off by this factor, with each of so many seeds.
OFF, SEEDS_OF_A_MISS = {RATE: 1.5, "detection_time_p99_s": 1.15, "detection_time_mean_s": 1.15}, 3

# What no world says, and why.
LEFT_OUT = {
    "headroom", "prefer", "current", "costs",  # They decide no row.
    "evidence", "stretches", "load", "packet_bytes", "sfd",  # The estimate refuses them.
    "gossip", "swim", "memberlist", "raft", "lease", "quorum", "controller", "vrrp", "totem",  # See random_teams.py.
    "any_monitor",  # It only renames a state.
    "round_trip",  # It is read as a delay.
    "times", "timing_only",  # They have no rate.
    "$schema", "why", "expect", "targets", "sweep", "warm_up", "replications", "detection_times", "sample_nodes",
    "unit", "count"}  # They change nothing that happens to a node.
PARTS = ("link", "link_rule", "loss", "gilbert_elliott", "alternating", "queue", "tcp", "zones", "clock_rule",
         "reconnect", "watch", "push", "pull", "all_to_all", "ring", "tree", "jitter", "fault", "crash", "stall",
         "partition", "hold_up", "route_change", "overload", "gray_failure", "clock_step", "diurnal", "bursty",
         "detector", "guard", "law")


def keys_in(value):
    if isinstance(value, dict):
        return set(value).union(*map(keys_in, value.values()))
    return set().union(*map(keys_in, value)) if isinstance(value, list) else set()


def verdict_on(measure, estimate, count):
    """None if the count is too small to tell."""
    if measure == RATE and re.search("counted, because (?!the ordinary run has enough)", estimate["estimated"]):
        return "named"
    if measure != RATE and count["already_suspected"] > 0.5:
        return None  # Nobody asks how fast such a setting is.
    (low, high), (count_low, count_high) = (interval_of(measure, row) for row in (estimate, count))
    is_clear = count_high <= OFF[measure] ** 2 * count_low
    if low <= count_high and count_low <= high:
        return None if not is_clear else "holds" if high <= 4 * count_high else "vague"
    ratio = (number(estimate[measure]) or high) / (number(count[measure]) or count_high or math.ulp(0))
    return "misses" if 1 / OFF[measure] <= ratio <= OFF[measure] else "off"


def number(cell):
    return cell and float(cell)  # JSON has an infinite time as text.


def interval_of(measure, row):
    if number(row[measure]) == math.inf and row[measure + "_lo"] is None:
        return math.inf, math.inf
    return row[measure + "_lo"] or 0, math.inf if row[measure + "_hi"] is None else number(row[measure + "_hi"])


class RandomWorlds(ProgramTest):
    def rows(self, scenario, name, seed):
        self.write(name + ".json", scenario)
        return json.loads(self.succeed("run", name + ".json", "--seed", str(seed), "--out", f"{name} {seed}",
                                       "--format", "json", "-q", "-j1").out)

    def compare(self, number, attempt=0):
        world, seed = World(number), number + 1_000_000 * attempt
        for name, text in world.files.items():
            self.write(name, text)
        pairs = zip(self.rows(world.to_estimate(HEARTBEATS), f"estimate {number}", seed),
                    self.rows(world.to_count(HEARTBEATS), f"count {number}", seed))
        return [(measure, *pair) for pair in pairs for measure in OFF]

    def judge(self, number):
        """The verdicts on the figures of a world, and the figures that are off with every seed."""
        figures = self.compare(number)
        verdicts = [verdict_on(*figure) for figure in figures]
        off = [place for place, verdict in enumerate(verdicts) if verdict == "off"]
        for attempt in range(1, SEEDS_OF_A_MISS):
            again = self.compare(number, attempt) if off else []
            off = [place for place in off if verdict_on(*again[place]) == "off"]
        return ([(figure[0], verdict) for figure, verdict in zip(figures, verdicts)],
                [f"world {number}, {short['label']}, {short['state']}, {measure}: {short[measure]}, not {long[measure]}"
                 for measure, short, long in (figures[place] for place in off)])

    def check_worlds(self, first, last):
        """Both are 95 % intervals, so 19 in 20 must meet. For 1 row in 20, the short run may have no useful one."""
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            found = list(pool.map(self.judge, range(first, last + 1)))
        self.assertEqual([miss for _, misses in found for miss in misses], [])
        for measure, factor in OFF.items():
            rows = collections.Counter(verdict for verdicts, _ in found for of, verdict in verdicts if of == measure)
            judged, declined = rows["holds"] + rows["misses"] + rows["off"], rows["named"] + rows["vague"]
            print(f"{len(found)} worlds, {measure}: {rows['holds']} of {judged} intervals hold the count, "
                  f"{rows['off']} are off by more than {factor}, and {declined} more rows have no useful interval")
            with self.subTest(measure=measure):
                self.assertGreater(judged, len(found))
                self.assertGreaterEqual(rows["holds"], 0.95 * judged)
                self.assertLessEqual(declined, 0.05 * judged)

    def test_the_worlds_say_all_that_a_scenario_can(self):
        schema = json.loads(self.succeed("schema").out)
        parts = [schema] + [schema["$defs"][name] for name in PARTS]
        known = {key for part in parts for key in part["properties"]}
        drawn = set().union(*(keys_in(World(number).to_estimate(HEARTBEATS)) for number in range(1000)))
        self.assertEqual(known - drawn - LEFT_OUT, set())

    @slow
    def test_estimates_hold_the_counts(self):
        self.check_worlds(1, 25)

    @exhaustive
    def test_estimates_hold_the_counts_of_many_worlds(self):
        self.check_worlds(*map(int, os.environ.get("FLATLINE_SEEDS", "26-200").split("-")))


if __name__ == "__main__":
    main()
