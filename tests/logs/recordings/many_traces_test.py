#!/usr/bin/env python3
"""replay pools several traces, says how they differ and who beats whom, and judges deadlines from a file."""

import csv
import io
import json

from paper_traces import trace
from program import ProgramTest, main

TIMEOUTS = ["--detector", "fixed_timeout", "--axis", "timeout=1100ms,1500ms,2500ms"]
# Everything that a detector's verdicts decide.
MEASURES = ("mistakes", "detection_time_mean_s", "detection_time_max_s", "query_accuracy", "mistake_duration_mean_s")


class Replays(ProgramTest):
    def rows(self, *arguments):
        return json.loads(self.succeed("replay", *arguments, "--format", "json").out)

    def table(self, name):
        with (self.folder / name).open() as file:
            return list(csv.DictReader(file))


class ManyTraces(Replays):
    def test_each_trace_has_its_own_rows_and_the_pool_their_sum(self):
        names = [self.write(f"{i}/beats.csv", trace(i, 2000 * (i + 1), loss=0.01 * (i + 1))) for i in range(3)]
        done = self.succeed("replay", *names, *TIMEOUTS, "--out", "out")
        self.assertIn("The median of 3 traces", done.out)
        self.assertEqual(self.succeed("replay", *names, *TIMEOUTS).out, done.out)
        each = self.table("out/traces.csv")
        for name in names:
            alone = list(csv.DictReader(io.StringIO(self.succeed("replay", name, *TIMEOUTS, "--format", "csv").out)))
            self.assertEqual([{"trace": name, **row} for row in alone], [row for row in each if row["trace"] == name])
        for pooled in self.table("out/cells.csv"):
            self.assertEqual(int(pooled["mistakes"]),
                             sum(int(row["mistakes"]) for row in each if row["cell"] == pooled["cell"]))

    def test_a_better_detector_wins_and_its_twin_does_not(self):
        # Where delays vary, a timeout from the last arrival errs more often than one from the expected arrival.
        names = [self.write(f"{i}.csv", trace(i, loss=0, jitter_s=0.1)) for i in range(4)]
        self.succeed("replay", *names, "--interval", "1s", "--detector", "Chen=nfd_e", "--detector", "A=fixed_timeout",
                     "--detector", "B=fixed_timeout", "--set", "window=100", "--axis", "safety_margin=190ms,290ms",
                     "--axis", "timeout=1200ms,1300ms", "--out", "out")
        wins = {(row["label"], row["other_label"]) for row in self.table("out/wins.csv") if row["verdict"] == "beats"}
        self.assertEqual(wins, {("Chen", "A"), ("Chen", "B")})

    def test_one_bad_minute_decides_nothing(self):
        # B errs 30 times more, but all in one stretch of one trace.
        names = [self.write(f"{i}.csv", trace(i, loss=0, jitter_s=0.001)) for i in range(3)]
        lines = ["arrival_s,deadline_s"]
        for i, row in enumerate(csv.DictReader(io.StringIO(self.succeed("replay", *names, "--arrivals").out))):
            lines.append(f"{row['arrival_s']},{float(row['arrival_s']) + (0.5 if 100 <= i < 130 else 2.1)}")
        self.succeed("replay", *names, "--detector", "fixed_timeout", "--set", "timeout=2s", "--deadlines",
                     self.write("B.csv", "\n".join(lines)), "--out", "out")
        (duel,) = self.table("out/wins.csv")
        self.assertEqual((duel["mistakes"], duel["other_mistakes"], duel["verdict"]), ("0", "30", "not_shown"))

    def test_a_trace_does_not_count_twice(self):
        self.refuse(2, ["replay", self.write("a.csv", trace(1)), self.write("b.csv", trace(1)), *TIMEOUTS], "twice")


class Deadlines(Replays):
    def deadlines(self, *traces, timeouts=(1.1, 1.5, 2.5)):
        arrivals = csv.DictReader(io.StringIO(self.succeed("replay", *traces, "--arrivals").out))
        lines = [["arrival_s", *(f"timeout {timeout}" for timeout in timeouts)]]
        for row in arrivals:
            at = float(row["arrival_s"]) - 1772323200
            lines.append([f"{at + timeout:.6f}" for timeout in (0, *timeouts)])
        return "".join(",".join(line) + "\n" for line in lines)

    def assert_twins(self, *arguments):
        rows = self.rows(*arguments, *TIMEOUTS)
        own, twins = ([row for row in rows if (row["label"] == "Mine") == is_own] for is_own in (True, False))
        self.assertEqual([row["Mine.setting"] for row in own], [1.1, 1.5, 2.5])
        self.assertGreater(own[1]["mistakes"], 0)
        for mine, twin in zip(own, twins):
            self.assertEqual([mine[name] for name in MEASURES], [twin[name] for name in MEASURES])

    def test_the_same_verdicts_as_the_twin_also_where_heartbeats_overtake_and_come_twice(self):
        lines = trace(2, jitter_s=0.4).splitlines(keepends=True)
        twice = "".join(line + (line[:-2] + "9\n" if i % 50 == 7 else "") for i, line in enumerate(lines))
        for names in ([self.write("a.csv", trace(1))], [self.write("b.csv", twice), "a.csv"]):
            self.assert_twins(*names, "--deadlines", "Mine=" + self.write("d.csv", self.deadlines(*names)))

    def test_files_as_spreadsheets_save_them(self):
        text = self.deadlines(self.write("a.csv", trace(1)))
        header, rows = text.split("\n", 1)
        saved = "\ufeff" + header.replace(",", ";") + "\n" + rows.replace(",", ";").replace(".", ",")
        self.assert_twins("a.csv", "--deadlines", self.write("Mine.csv", saved.replace("\n", "\r\n").encode()))

    def test_judging_begins_with_the_first_deadline(self):
        lines = self.deadlines(self.write("a.csv", trace(1, loss=0)), timeouts=[2]).splitlines()
        lines[1:1001] = [line.split(",")[0] + "," for line in lines[1:1001]]
        (row,) = self.rows("a.csv", "--deadlines", self.write("d.csv", "\n".join(lines)))
        self.assertAlmostEqual(row["heartbeats"], 3000, delta=1)

    def test_a_deadline_that_is_missing_later_counts_as_never(self):
        lines = self.deadlines(self.write("a.csv", trace(1, loss=0)), timeouts=[2]).splitlines()
        lines[25::50] = [line.split(",")[0] + ",nan" for line in lines[25::50]]
        own, twin = sorted(self.rows("a.csv", "--deadlines", self.write("d.csv", "\n".join(lines)), "--detector",
                                     "fixed_timeout", "--set", "timeout=2s"), key=lambda row: row["label"])
        self.assertAlmostEqual(own["never_detected"], 1 / 50, delta=0.001)
        self.assertAlmostEqual(own["detection_time_mean_s"], twin["detection_time_mean_s"], delta=0.001)
        self.assertEqual(own["detection_time_p99_s"], "inf")

    def test_the_number_at_the_end_of_a_name_is_the_setting(self):
        rows = self.deadlines(self.write("a.csv", trace(1, 200))).split("\n", 1)[1]
        for names, settings in (("eps 1e-3,eps=2.5,phi_8", [0.001, 2.5, 8]), ("k1,k2,k10", [1, 2, 10]),
                                ("m -0.1,m 0.1,m 5", [1, 2, 3])):
            found = self.rows("a.csv", "--deadlines", self.write("d.csv", f"arrival_s,{names}\n{rows}"))
            self.assertEqual([row["d.setting"] for row in found], settings)

    def test_deadlines_of_other_arrivals_are_refused(self):
        lines = self.deadlines(self.write("a.csv", trace(1, 200))).splitlines()
        waits = [lines[0]] + [line.split(",")[0] + ",2,3,4" for line in lines[1:]]
        for wrong, fragments in ((lines[:-1], ["ends before arrival"]), (lines + lines[-1:], ["has ended before"]),
                                 (lines[:50] + lines[51:], ["d.csv:51:", "arrival 50 of a.csv"]),
                                 (waits, ["lie after their arrivals"]),
                                 (lines[:9] + ["8.1,soon,1,1"] + lines[10:], ["d.csv:10", "soon"]),
                                 ([line.split(",")[0] for line in lines], ["columns of deadlines"])):
            self.refuse(3, ["replay", "a.csv", "--deadlines", self.write("d.csv", "\n".join(wrong))], *fragments)


if __name__ == "__main__":
    main()
