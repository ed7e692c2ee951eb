#!/usr/bin/env python3
"""The estimate of --down-to against the count of a long run, in random worlds.

FLATLINE_SEEDS, as in 1-1000, chooses the worlds of the exhaustive test."""

import collections
import json
import os
from concurrent.futures import ThreadPoolExecutor

from program import ProgramTest, main
from random_worlds import World
from tiers import exhaustive, slow

RATE = "false_alarms_per_node_month"
HEARTBEATS = 1_000_000
# A miss is real if the estimate is off by this factor, with each of so many seeds.
OFF, SEEDS_OF_A_MISS = 1.5, 3

# What no world says, and why.
LEFT_OUT = {
    "headroom", "prefer",  # They decide no row.
    "evidence", "stretches", "load", "packet_bytes", "sfd",  # The estimate refuses them.
    "gossip", "swim", "memberlist", "raft", "lease", "quorum", "controller", "vrrp", "totem",  # See random_teams.py.
    "any_monitor",  # It only renames a state.
    "round_trip",  # It is read as a delay.
    "times", "recover_after", "stagger", "slow_start", "timing_only",  # They have no rate.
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


def verdict_on(estimate, count):
    """None if the count is too small to tell."""
    if "counted, because" in estimate["estimated"]:
        return "named"
    if estimate[RATE + "_hi"] is None or count[RATE + "_hi"] is None or count["mistakes_by_restart"]:
        return None
    (low, high), (count_low, count_high) = ((row[RATE + "_lo"] or 0, row[RATE + "_hi"]) for row in (estimate, count))
    if low <= count_high and count_low <= high:
        return "holds" if count_high <= 2 * count_low else None
    ratio = (estimate[RATE] or high) / (count[RATE] or count_high)
    return "misses" if 1 / OFF <= ratio <= OFF else "off"


class RandomWorlds(ProgramTest):
    def rows(self, scenario, name, seed):
        self.write(name + ".json", scenario)
        return json.loads(self.succeed("run", name + ".json", "--seed", str(seed), "--out", f"{name} {seed}",
                                       "--format", "json", "-q", "-j1").out)

    def compare(self, number, attempt=0):
        world, seed = World(number), number + 1_000_000 * attempt
        for name, text in world.files.items():
            self.write(name, text)
        return list(zip(self.rows(world.to_estimate(HEARTBEATS), f"estimate {number}", seed),
                        self.rows(world.to_count(HEARTBEATS), f"count {number}", seed)))

    def judge(self, number):
        """The verdicts on the rows of a world, and the rows that are off with every seed."""
        pairs = self.compare(number)
        verdicts = [verdict_on(*pair) for pair in pairs]
        off = [row for row, verdict in enumerate(verdicts) if verdict == "off"]
        for attempt in range(1, SEEDS_OF_A_MISS):
            again = self.compare(number, attempt) if off else []
            off = [row for row in off if verdict_on(*again[row]) == "off"]
        return verdicts, [f"world {number}, {pairs[row][0]['label']}, {pairs[row][0]['state']}: estimated "
                          f"{pairs[row][0][RATE]}, counted {pairs[row][1][RATE]}" for row in off]

    def check_worlds(self, first, last):
        """Both are 95 % intervals, so 19 in 20 must meet. The estimate may decline 1 row in 20."""
        with ThreadPoolExecutor(os.cpu_count()) as pool:
            found = list(pool.map(self.judge, range(first, last + 1)))
        rows = collections.Counter(verdict for verdicts, _ in found for verdict in verdicts if verdict)
        judged = rows["holds"] + rows["misses"] + rows["off"]
        print(f"{len(found)} worlds: {rows['holds']} of {judged} intervals hold the count, {rows['off']} are off by "
              f"more than {OFF}, and {rows['named']} more rows are named as only counted")
        self.assertEqual([miss for _, misses in found for miss in misses], [])
        self.assertGreater(judged, len(found))
        self.assertGreaterEqual(rows["holds"], 0.95 * judged)
        self.assertLessEqual(rows["named"], 0.05 * judged)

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
