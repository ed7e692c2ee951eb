#!/usr/bin/env python3
"""Each figure of the screen, the note and the page is in cells.csv, under the state and group that stand beside it."""

import csv
import html
import json
import random
import re

from program import WIDE, ProgramTest, flowing, main
from tiers import slow

RATE = re.compile(r"(?:about ([\d,.]+) times|about (once)) a month")
TIME = re.compile(r"within (?:about )?([\d.]+) s\b")
TIMEOUT = "fixed_timeout.timeout_s"
ROUNDING_OF_RATE, ROUNDING_OF_TIME = 1.55, 1.06  # one digit; two digits, rounded up


def scenario(seed):
    """Loss trips one group at short timeouts, and pauses trip the other at long ones."""
    draw = random.Random(seed)
    length = {"lognormal": {"median": f"{draw.choice([300, 400, 500])}ms", "sigma": 1}}
    sweep = {"timeout": ["2.5s", "3.5s", "4.5s", "6.5s", "8.5s"]}
    if seed % 2:
        sweep["/link/loss"] = [0.001, 0.02]
    limits = [["detection_time p99 <= 7s of suspected", "false_alarms <= 30 per node-month of suspected",
               "detection_time p99 <= 15s of dead", "false_alarms <= 20 per node-month of dead"],
              ["detection_time p99 <= 7s of suspected", "false_alarms <= 5 per node-month of dead"],
              ["detection_time p99 <= 14s", "false_alarms <= 5 per node-month"]][seed % 3]
    return {"seed": seed, "nodes": {"lossy": 4, "pausy": 4, "boss": 1}, "duration": "1h", "down_to": "1/year",
            "watch": {"push": {"from": ["lossy", "pausy"], "to": "boss", "interval": "1s"}},
            "link": {"delay": "5ms", "loss": 0.001},
            "links": [{"from": "lossy", "to": "boss", "loss": draw.choice([0.08, 0.12])}],
            "faults": [{"stall": {"nodes": "pausy", "mean_time_between": "1h", "length": length}}],
            "detectors": [{"fixed_timeout": {"timeout": "3.5s"}, "dead_after": f"{draw.choice([2, 4])}s"}],
            "sweep": sweep, "targets": limits}


def plain(markup):
    return html.unescape(re.sub("<[^>]*>", "", markup)).replace("\u00a0", " ")


def state_in(words):
    return re.search(r"(?:state |wrongly |^)(suspected|dead)\b", words)[1]


def group_in(words):
    found = re.search(r"(?:group,? |\()(lossy|pausy)\b", words)
    return found[1] if found else None


class Scopes(ProgramTest):
    def sweep(self, seed, command="sweep"):
        self.out = self.folder / f"{command}{seed}"
        world = scenario(seed)
        if command == "run":
            del world["sweep"]
        done = self.flatline(command, self.write("s.json", world), "--summary", "--out", self.out.name, **WIDE)
        self.assertIn(done.code, (0, 10), done)
        with open(self.out / "cells.csv") as table:
            self.rows = list(csv.DictReader(table))
        self.note, self.page = ((self.out / name).read_text() for name in ("summary.md", "report.html"))
        self.found = 0
        return done.out

    def rows_of(self, name, state):
        timeout = float(re.search(r"timeout ([\d.]+) s", name)[1])
        loss = re.search(r"loss ([\d.]+) %", name)
        return [row for row in self.rows if float(row[TIMEOUT]) == timeout and row["state"] == state
                and (not loss or abs(100 * float(row["/link/loss"]) - float(loss[1])) < 1e-6)]

    def check_rate(self, name, words, rate):
        rates = [float(row["worst_group_false_alarms_per_node_month"] or 0)
                 for row in self.rows_of(name, state_in(words)) if row["worst_group"] == (group_in(words) or "")]
        self.assertTrue(any(one / ROUNDING_OF_RATE <= rate <= one * ROUNDING_OF_RATE for one in rates),
                        (name, words, rate, rates))
        self.found += 1

    def check_time(self, name, words, seconds):
        times = [float(row["detection_time_p99_s"]) for row in self.rows_of(name, state_in(words))]
        self.assertTrue(any(one / 1.001 <= seconds <= one * ROUNDING_OF_TIME for one in times),
                        (name, words, seconds, times))
        self.found += 1

    def check_clause(self, name, clause):
        if found := RATE.search(clause):
            self.check_rate(name, clause, float((found[1] or "1").replace(",", "")))
        if found := TIME.search(clause):
            self.check_time(name, clause, float(found[1]))

    def check_cell(self, name, heading, cell):
        if found := re.match(r"([\d.]+) s\b", cell):
            self.check_time(name, heading, float(found[1]))
        elif found := re.match(r"~?([\d,.]+)", cell):
            self.check_rate(name, f"{heading} {cell}", float(found[1].replace(",", "")))

    def check_table(self, screen):
        """The screen and the page have the rows of the note's table, and the words of its headings."""
        headings, _, _, *rows = ([cell.strip(" *") for cell in line.split("|")[1:-1]]
                                 for line in self.note.splitlines() if line.startswith("|"))
        columns = [i for i, heading in enumerate(headings) if re.search("suspected|dead", heading)]
        self.assertGreaterEqual(len(columns), 2, headings)
        short = plain(re.search(r'id="short-name".*?</table>', self.page, re.S)[0].replace("</t", " </t"))
        for i in columns:
            self.assertIn(headings[i], flowing(short))
            self.assertLessEqual(set(headings[i].split()), set(screen.split()))
        for row in (row for row in rows if "not listed" not in row[-1]):
            for view in screen, short:
                self.assertIn(" ".join(row[:columns[-1] + 1]), flowing(view))
            for i in columns:
                self.check_cell(row[0], headings[i], row[i])

    def check_sentences(self):
        choice = json.loads((self.out / "conclusion.json").read_text())["choice"]
        _, _, answer, *rest = self.note.split("\n\n")
        paragraphs = [(re.search(r"timeout [\d.]+ s", rest[0])[0], rest[0])] if rest[0].startswith("Current") else []
        if "No listed" not in self.note:
            paragraphs.append((f"timeout {self.timeout_of(choice['cell'])} s", answer.split("Asked:")[0]))
        for name, paragraph in paragraphs:
            for sentence in re.split(r"\. (?=[A-Z])", paragraph):
                self.check_clause(name, sentence)

    def timeout_of(self, cell):
        return next(row[TIMEOUT] for row in self.rows if row["cell"] == str(cell))

    def check_readings(self):
        listed = {f"timeout {float(row[TIMEOUT]):g} s" for row in self.rows}
        for data in re.findall(r'class="readings">(.*?)</script>', self.page, re.S):
            for name, *clauses in (stop.split("\n") for line in json.loads(data) for stop in line[1:]):
                for clause in clauses if name in listed else []:
                    self.check_clause(name, clause)

    def check_heat_map(self):
        figure = re.search(r'<figure id="heat_map">.*?</figure>', self.page, re.S)[0]
        of_rates, of_times = plain(re.search("<figcaption>(.*?)[.] ", figure)[1]).split("and below them")
        listed = {float(row[TIMEOUT]) for row in self.rows}
        for title, table in re.findall(r"<caption>(.*?)</caption>(.*?)</table>", figure, re.S):
            for value, rate, time in re.findall(r'scope="row">(.*?)</th><td[^>]*>(.*?)<small>(.*?)</small>', table):
                if float(plain(value).split()[0]) not in listed:
                    continue
                name = f"timeout {plain(value)}, {plain(title)}"
                self.check_cell(name, of_times, plain(time))
                if " a month" in plain(rate):
                    self.check_cell(name, of_rates, plain(rate))

    def check_sweeps(self, seeds):
        for seed in seeds:
            with self.subTest(seed=seed):
                screen = self.sweep(seed)
                for check in (lambda: self.check_table(screen), self.check_sentences, self.check_readings,
                              self.check_heat_map):
                    self.found = 0
                    check()
                    self.assertGreaterEqual(self.found, 2, check)

    def test_a_sweep_with_four_limits_and_conditions(self):
        self.check_sweeps([3])

    @slow
    def test_other_limits_and_worlds(self):
        self.check_sweeps([1, 2, 4, 5, 6])

    def test_a_run_leads_with_the_limit_that_it_misses(self):
        screen = flowing(self.sweep(6, "run"))
        self.check_sentences()
        self.check_readings()
        self.assertRegex(screen, r"Setting: timeout 3.5 s. It misses a limit: in the state suspected, for the worst "
                                 r"group \(lossy\), it makes a false alarm about")
        self.assertIn("In the state suspected, the main cause of its false alarms: lost messages", screen)
        self.assertIn("state suspected, group lossy", self.page[self.page.index("<svg"):self.page.index("</svg>")])
        self.assertRegex(self.note, r"From 4 lossy nodes to boss/0, they lose (8|12) %")


if __name__ == "__main__":
    main()
