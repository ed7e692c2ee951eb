#!/usr/bin/env python3
"""A user who follows the advice of `sweep` meets no refusal, and no other command contradicts it.

FLATLINE_SEEDS=1-30 runs that batch in place of the usual seeds, and prints its score."""

import csv
import json
import os
import re
import shlex
import subprocess
from dataclasses import dataclass

from advice_cases import Case, Drawing, kind_of
from program import WIDE, ProgramTest, main
from tiers import slow

USUAL_SEEDS = (1002, 1008, 1013)
SECONDS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1, "m": 60, "h": 3600}
LONGEST_PROPOSAL_S = 30
COMMAND = r"flatline ((?:tune|sweep|run|report) (?:\S+\.json|out\d+).*)"
OPTION = r"--(?:until-decided|(?:set|axis|down-to|duration|replications|search) (?:'[^']*'|\"[^\"]*\"|\S*[^\s.,;:)]))"


def comparable(key, value):
    """A protocol's name, or a number of nine digits. Times are in seconds."""
    if key == "watch":
        return re.search(r"\w+", value)[0]
    parts = re.findall(r"([\d.]+)(ns|us|ms|s|m|h)", str(value))
    return f"{sum(float(number) * SECONDS[unit] for number, unit in parts) if parts else float(value):.9g}"


def setting_in(detector, pairs, keys):
    """The values of `keys`, however their axes are spelled. A later pair wins."""
    values = {re.split(r"[./]", name)[-1].removesuffix("_s"): value for name, value in pairs if value not in ("", None)}
    return {"detector": detector, **{key: comparable(key, values[key]) for key in sorted(keys) if key in values}}


def setting_of_row(row, case):
    return setting_in(row["kind"], reversed(row.items()), case.keys)


@dataclass
class Swept:
    text: str
    choice: dict  # from conclusion.json
    setting: dict  # of the choice

    def answer(self):
        return self.setting, self.choice["targets"]


class FollowAdvice(ProgramTest):
    def setUp(self):
        super().setUp()
        self.folders = 0
        self.cut_short = []
        self.longMessage = False

    def answer(self, *words, timeout=600):
        jobs = [] if words[0] == "report" else ["--jobs", "1"]
        done = self.flatline(*words, *jobs, timeout=timeout, **WIDE)
        self.assertIn(done.code, (0, 10), f"exit code {done.code} from {shlex.join(words)}: {done.err[-300:]}")
        return done

    def new_folder(self):
        self.folders += 1
        return f"out{self.folders}"

    def sweep(self, file, case, *options):
        out = self.new_folder()
        text = self.answer("sweep", file, *case.options, *options, "--summary", "--out", out).out
        choice = json.loads((self.folder / out / "conclusion.json").read_text())["choice"]
        self.assertIsNotNone(choice, "sweep names no setting")
        if choice["cell"] is None:  # The current setting stays, and no axis lists it.
            pairs = [pair.split("=", 1) for pair in choice["set"]]
            return Swept(text, choice, setting_in(choice["label"], pairs, case.keys))
        with open(self.folder / out / "cells.csv", newline="") as cells:
            row = next(row for row in csv.DictReader(cells) if int(row["cell"]) == choice["cell"])
        return Swept(text, choice, setting_of_row(row, case))

    def follow_proposals(self, text, command):
        """Runs each command that the text names, and `command` with each option that it names."""
        text = text.replace("\\\n", "")
        proposals = [shlex.split(line) for line in re.findall(COMMAND, text)]
        for option in sorted(set(re.findall(OPTION, re.sub(COMMAND, "", text)))):
            if not option.endswith("=A,B"):
                out = ["--out", self.new_folder()] if command[0] == "sweep" else []
                proposals.append([*command, *shlex.split(option), *out])
        for words in proposals:
            try:
                self.answer(*words, timeout=LONGEST_PROPOSAL_S)
            except subprocess.TimeoutExpired:  # A far longer run may be good advice, and a refusal comes at once.
                self.cut_short.append(shlex.join(words))

    def check_tune(self, file, case, swept):
        tuned = json.loads(self.answer("tune", file, *case.options, "--format", "json").out)
        own = setting_in(tuned["setting"]["detector"], tuned["setting"].items(), case.keys), tuned["verdict"]
        self.assertEqual(own, swept.answer(), f"tune: {own}, sweep: {swept.answer()}")

    def check_run(self, file, case, choice):
        """`met` and `missed` each need a whole 95 % interval, so chance all but never gives both."""
        assignments = [word for one in choice["set"] for word in ("--set", one)]
        rows = json.loads(self.answer("run", file, *case.options, *assignments, "--format", "json").out)
        verdicts = [row["targets"] for row in rows if row["label"] == choice["label"]]
        self.assertTrue(any(verdicts), f"run judges no row {choice['label']}")
        if choice["targets"] == "met":
            self.assertNotIn("missed", verdicts, f"run misses with {choice['set']}")

    def cases_of_init(self, form):
        """The file of init with few values, a short run and a loose limit, and the same in another order."""
        scenario = json.loads(re.sub(r"(?m)^\s*//.*$", "", self.succeed("init", "-", *form).out))
        axes = {key: values[len(values) // 3::len(values) // 2 or 1][:2]
                for key, values in scenario["sweep"].items() if key != "where"}
        axes["interval"] = axes["interval"][:1]
        if "sample_nodes" in scenario:
            scenario["sample_nodes"] = 10
        scenario.update(down_to="20/day", duration=f"{5000 * float(comparable('interval', axes['interval'][0]))}s",
                        sweep={**scenario["sweep"], **axes})
        other = {**scenario, "name": "etcd", "sweep": {**scenario["sweep"], **{key: axes[key][::-1] for key in axes}}}
        return [Case(one, ["--at-most", "20/day"], set(axes)) for one in (scenario, other)]

    def follow(self, seed):
        kind = kind_of(seed)
        case, other = (self.cases_of_init(kind) if isinstance(kind, list) else
                       [Drawing(seed, is_respelled).case() for is_respelled in (False, True)])
        file = self.write(f"s{seed}.json", {**case.scenario, "seed": seed})
        other_file = self.write(f"other {seed}.json", {**other.scenario, "seed": seed})
        swept, respelled = self.sweep(file, case), self.sweep(other_file, other)
        self.assertEqual(swept.answer(), respelled.answer(), f"{swept.answer()}, but respelled {respelled.answer()}")
        self.check_tune(other_file, other, respelled)
        self.follow_proposals(swept.text, ["sweep", file, *case.options])
        self.check_run(file, case, swept.choice)

    @slow
    def test_the_advice_can_be_followed(self):
        first, _, last = os.environ.get("FLATLINE_SEEDS", "").partition("-")
        seeds = range(int(first), int(last or first) + 1) if first else USUAL_SEEDS
        failures = 0
        for seed in seeds:
            try:
                self.follow(seed)
            except (AssertionError, KeyError, subprocess.TimeoutExpired) as error:
                failures += 1
                print(f"seed {seed} ({kind_of(seed)}): {' '.join(str(error).split())}", flush=True)
        for command in self.cut_short:
            print(f"accepted, but not awaited: {command}")
        print(f"{len(seeds) - failures} of {len(seeds)} seeds hold")
        self.assertEqual(failures, 0)


if __name__ == "__main__":
    main()
