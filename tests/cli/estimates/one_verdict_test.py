#!/usr/bin/env python3
"""Random questions get the same rows, verdicts and exit code, however they are asked.

FLATLINE_SEEDS, as in 1-1000, chooses the questions of the exhaustive test."""

import json
import os
import random
import sys
from unittest import mock

import program
from program import SOURCE, ProgramTest, flowing, main
from tiers import exhaustive, slow

sys.path.insert(0, str(SOURCE / "notebooks"))
import flatline  # noqa: E402

KINDS = ("groups", "system", "one_off", "repeating", "constant", "pull", "conditions", "obstacle")
VERDICTS = ("targets", "targets_recurring")
BRIEF = ("--no-margins", "--quiet", "--jobs", "1")


class Question:
    """The seed chooses one of KINDS in turn. Chance adds others."""

    def __init__(self, seed):
        self.draws = random.Random(seed)
        self.scenario = {
            "name": f"question-{seed}", "seed": seed, "nodes": {"a": self.pick(1, 3), "b": 1, "monitor": 1},
            "link": {"delay": "1ms..20ms", "loss": self.pick(0.002, 0.01, 0.03)}, "faults": [],
            "watch": {"push": {"from": ["a", "b"], "to": "monitor", "interval": "1s"}},
            "detectors": [{"fixed_timeout": {"timeout": "3500ms"}}], "duration": self.pick("1h", "6h"),
            "sweep": {"timeout": ["2500ms", self.pick("3500ms", "4500ms"), "6500ms"]}}
        self.is_of_cluster = self.pick(False, False, False, True)
        for kind in KINDS:
            if kind == KINDS[seed % len(KINDS)] or self.draws.random() < 0.1:
                getattr(self, kind)()
        rate = self.pick("1/year", "1/month", "10/month", "3/day") + (" per cluster" if self.is_of_cluster else "")
        at_most, within = ["--at-most", rate], ["--within", self.pick("3s", "4s", "5s", "5s", "8s", "8s")]
        self.targets = self.pick(at_most, within, *[at_most + within] * 4)

    def pick(self, *choices):
        """Only random() gives the same numbers in every version of Python."""
        return choices[int(self.draws.random() * len(choices))]

    def groups(self):
        self.scenario["links"] = [{"from": "b", "to": "monitor", "loss": 0.05}]

    def system(self):
        self.scenario["watch"] = [{"push": {"from": one, "to": "monitor", "interval": "1s"}} for one in "ab"]
        self.is_of_cluster = True

    def one_off(self):
        self.scenario["faults"].append({"stall": {"node": "a/0", "at": "10m", "length": self.pick("4s", "30s")}})

    def repeating(self):
        when = self.pick({"mean_time_between": "1d"}, {"at": "7m", "every": "20m"})
        self.scenario["faults"].append({"stall": {"node": "b/0", **when, "length": self.pick("1700ms", "3200ms")}})

    def constant(self):
        self.scenario["link"]["delay"] = "10ms"
        self.scenario["sweep"]["timeout"] = ["3s", "4s", "7s"]

    def pull(self):
        self.scenario["watch"] = {"pull": {"from": "monitor", "to": ["a", "b"], "interval": "1s"}}
        self.scenario["sweep"] = {"fixed_timeout.timeout": self.scenario["sweep"]["timeout"]}

    def conditions(self):
        self.scenario["sweep"]["/link/loss"] = [0.001, 0.02]

    def obstacle(self):
        """No estimate can force the backlogs of a queue."""
        self.scenario["link"]["queue"] = {"bytes_per_second": 1_000_000, "buffer_bytes": 100_000, "load": 0.2}
        self.scenario["duration"] = "1h"


class OneVerdict(ProgramTest):
    def ask(self, *arguments):
        done = self.flatline(*arguments)
        self.assertIn(done.code, (0, 10), done)
        return done

    def verdict_in(self, folder):
        stored = json.loads((self.folder / folder / "conclusion.json").read_text())
        return {key: stored[key] for key in ("choice", "contenders", "shortlist")}

    def check(self, seed):
        """Returns the exit code."""
        question = Question(seed)
        sweep = ("sweep", self.write(f"{seed}/s.json", question.scenario), *question.targets, *BRIEF)
        pipe, summary, shards, again, python = (f"{seed}/{way}" for way in ("pipe", "summary", "shards", "again", "py"))
        piped = self.ask(*sweep, "--out", pipe, "--format", "json")
        shown = self.ask(*sweep, "--out", summary, "--summary")
        for shard in ("1/2", "2/2"):
            self.succeed(*sweep, "--out", shards, "--shard", shard)
        merged = self.ask("merge", shards, "--quiet", "--format", "json")
        repeated = self.ask("sweep", f"{pipe}/scenario.json", *BRIEF, "--out", again, "--format", "json")
        options = {name[2:]: value for name, value in zip(question.targets[::2], question.targets[1::2])}
        with mock.patch.dict(os.environ, self.environment, FLATLINE=program.FLATLINE):
            results = flatline.sweep(question.scenario, out=self.folder / python, jobs=1, **options)
            told = results.conclusion

        for folder in (summary, shards, again, python):
            self.assertEqual(*((self.folder / one / "cells.csv").read_bytes() for one in (pipe, folder)), folder)
        self.assertEqual({merged.out, repeated.out}, {piped.out})
        self.assertEqual({shown.code, merged.code, repeated.code}, {piped.code})
        rows = sorted(flatline._from_json(json.loads(piped.out)), key=lambda row: row["cell"])
        self.assertEqual([{key: value for key, value in row.items() if key != "condition"} for row in results.rows],
                         [{key: value for key, value in row.items() if key not in VERDICTS} for row in rows])

        reported = self.succeed("report", pipe, "--summary", *BRIEF)
        screens = {flowing(text.partition("\nReport:")[0].replace(str(self.folder) + "/", "")
                           .replace(folder, "FOLDER"))
                   for text, folder in ((shown.out, summary), (reported.out, pipe), (told, python))}
        self.assertEqual(len(screens), 1, screens)
        verdict = self.verdict_in(summary)
        self.assertEqual(self.verdict_in(pipe), verdict)
        choice = verdict["choice"] or {}
        self.assertEqual(piped.code == 0, choice.get("targets") == "met", shown)
        # A system's entries and the conditions have a row each, and the setting must hold in all of them.
        if choice.get("targets") == "met":
            self.assertEqual({row["targets"] for row in rows if row["cell"] == choice["cell"]}, {"met"})
        if not any(row["targets"] == "met" for row in rows):
            self.assertEqual(piped.code, 10)
        return piped.code

    def check_all(self, seeds):
        codes = set()
        for seed in seeds:
            with self.subTest(seed=seed):
                codes.add(self.check(seed))
        return codes

    def test_one_question(self):
        self.check(4)

    @slow
    def test_every_kind_of_question(self):
        self.assertEqual(self.check_all(range(8, 24)), {0, 10})

    @exhaustive
    def test_many_questions(self):
        first, last = map(int, os.environ.get("FLATLINE_SEEDS", "24-223").split("-"))
        self.check_all(range(first, last + 1))


if __name__ == "__main__":
    main()
