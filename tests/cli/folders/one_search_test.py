#!/usr/bin/env python3
"""Every way to ask about a short scenario gives the same rows, the same choice and the same exit code."""

import copy
import csv
import io
import json
import os
import random
import sys

import program
from program import SOURCE, ProgramTest, main
from tiers import exhaustive, slow

sys.path.insert(0, str(SOURCE / "notebooks"))
import flatline  # noqa: E402

KINDS = ("push", "pull", "raft", "ring", "lease", "all_to_all", "session", "quorum")


def short_question(seed):
    """A scenario without duration and axes, and its limits. They can mostly be met, but not by its own setting."""
    draws = random.Random(seed)

    def pick(*choices):  # Only random() gives the same numbers in every version of Python.
        return choices[int(draws.random() * len(choices))]

    kind, step = KINDS[seed % len(KINDS)], pick(500, 1000, 2000)
    interval, wait = f"{step}ms", f"{step * pick(3, 4, 12)}ms"
    watch = {"push": {"from": "db", "to": "boss", "interval": interval},
             "pull": {"from": "boss", "to": "db", "interval": interval, "timeout": f"{step // 2}ms", "fall": 3},
             "raft": {"members": "db", "heartbeat_interval": f"{step // 2}ms", "election_timeout": wait},
             "ring": {"members": "db", "interval": interval},
             "lease": {"holders": "db", "grantors": "boss", "ttl": wait},
             "all_to_all": {"members": "db", "interval": interval},
             "session": {"clients": "db", "servers": "boss", "timeout": wait},
             "quorum": {"monitors": "boss", "of": "db", "timeout": wait}}[kind]
    length = {"exponential": {"mean": f"{int(step * pick(0.3, 0.6, 1))}ms"}}
    scenario = {"name": "short", "seed": seed, "watch": {kind: watch},
                "nodes": {"db": 3, **({"boss": 3 if kind == "quorum" else 1} if "boss" in watch.values() else {})},
                "link": {"round_trip": "20ms", "jitter": "5ms", "loss": pick(0, 0.001, 0.01)},
                "faults": [{"stall": {"nodes": "db", "mean_time_between": pick("1h", "6h"), "length": length}}]}
    if kind in ("push", "ring", "all_to_all"):
        scenario["detectors"] = [{"fixed_timeout": {"timeout": wait}}]
    return scenario, {"within": f"{step * pick(4, 20, 30, 40)}ms", "at_most": pick("1/week", "1/month")}


def written_back(scenario, pairs):
    """The scenario with the values of a choice as its own."""
    out = copy.deepcopy(scenario)
    watch, = out["watch"].values()
    for path, value in (pair.split("=") for pair in pairs):
        key = path.split(".")[-1]
        place = out["detectors"][0]["fixed_timeout"] if "detectors" in out and key == "timeout" else watch
        place[key] = int(value) if value.isdigit() else value
    return out


class OneSearch(ProgramTest):
    def setUp(self):
        super().setUp()
        os.environ["FLATLINE"] = program.FLATLINE

    def choice_in(self, folder):
        return json.loads((self.folder / folder / "conclusion.json").read_text())["choice"]

    def agree(self, seed):
        scenario, limits = short_question(seed)
        name, page = self.write(f"{seed}.json", scenario), ("--summary", "--no-margins")
        options = ["--within", limits["within"], "--at-most", limits["at_most"]]
        folders = {way: f"{way}-{seed}" for way in ("pipe", "summary", "shards", "python")}

        pipe = self.flatline("sweep", name, *options, "--format", "csv", "--out", folders["pipe"])
        self.assertIn(pipe.code, (0, 10), pipe)
        summary = self.flatline("sweep", name, *options, *page, "--jobs", "1", "--out", folders["summary"])
        for shard in ("2/2", "1/2"):
            self.succeed("sweep", name, *options, "--shard", shard, "--out", folders["shards"])
        merged = self.flatline("merge", folders["shards"], "--summary")
        tuned = self.flatline("tune", name, *options, "--format", "json")
        module = flatline.sweep(scenario, self.folder / folders["python"], **limits, summary=True, no_margins=True)
        self.assertEqual([summary.code, merged.code, tuned.code], [pipe.code] * 3, (summary, merged, tuned))

        self.assertEqual(len({(self.folder / one / "cells.csv").read_text() for one in folders.values()}), 1)
        self.assertEqual([str(row["cell"]) for row in module.rows],
                         [row["cell"] for row in csv.DictReader(io.StringIO(pipe.out))])
        self.succeed("report", folders["pipe"], "--no-margins")
        choice = self.choice_in(folders["summary"])
        self.assertEqual([self.choice_in(one) for one in folders.values()], [choice] * len(folders))
        self.assertEqual(choice["targets"] == "met", pipe.code == 0)
        answer = json.loads(tuned.out)
        self.assertEqual(answer["verdict"], choice["targets"])
        keys = {pair.split("=")[0].split(".")[-1] for pair in choice["set"]}
        of_tune = [f"{key}={value}" for key, value in answer["setting"].items() if key in keys]
        self.assertEqual(written_back(scenario, of_tune), written_back(scenario, choice["set"]))
        if pipe.code == 0:
            self.stays(written_back(scenario, choice["set"]), options)

    def stays(self, scenario, options):
        name = self.write("next.json", scenario)
        self.assertIn("Held", self.succeed("check", name, *options).out)
        again = self.succeed("sweep", name, *options, "--summary", "--no-margins", "--out", f"next-{scenario['seed']}")
        self.assertTrue(again.out.startswith("Keep your current setting"), again)

    def agree_on(self, seeds):
        for seed in seeds:
            with self.subTest(seed=seed):
                self.agree(seed)

    @slow
    def test_all_ways_agree(self):
        self.agree_on(range(6))

    @exhaustive
    def test_all_ways_agree_on_many_questions(self):
        self.agree_on(range(6, 60))


if __name__ == "__main__":
    main()
