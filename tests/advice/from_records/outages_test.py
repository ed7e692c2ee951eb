#!/usr/bin/env python3
"""Real outages in a recording: all commands share one rule, and an answer offers --crash-after."""

import csv
import io
import json
import random
import re
import shlex
import subprocess
from datetime import datetime, timedelta

import program
from program import ProgramTest, flowing, main
from tiers import slow

EPOCH = 1790000000
OUTAGES = (("db-1", 900, 80), ("db-2", 2500, 400), ("db-3", 4000, 150))
CONFIG = "heartbeat:\n  interval: 2s\n  timeout: {}\n"


def heartbeats(outages=OUTAGES, off=(), hours=2):
    """Five senders beat every 2 s, and db-5 loses a tenth. `off`: when the recorder was down."""
    draw = random.Random(3)
    rows = []
    for number in range(1, 6):
        name = f"db-{number}"
        away = [(begin, length) for who, begin, length in outages if who == name] + list(off)
        rows += [(second + number / 8 + draw.random() / 50, name) for second in range(0, hours * 3600, 2)
                 if not any(begin < second < begin + length for begin, length in away)
                 and (number < 5 or draw.random() > 0.1)]
    return "time,host\n" + "".join(f"{EPOCH + time:.3f},{name}\n" for time, name in sorted(rows))


def gaps_over(text, seconds):
    last, count = {}, 0
    for row in csv.DictReader(io.StringIO(text)):
        time = float(row["time"])
        count += round(time - last.get(row["host"], time), 3) > round(seconds, 6)
        last[row["host"]] = time
    return count


def job(gaps_in_minutes):
    times = [0]
    for gap in gaps_in_minutes:
        times.append(times[-1] + 60 * gap)
    return "time\n" + "".join(f"{EPOCH + time}\n" for time in times)


class Outages(ProgramTest):
    def said(self, *arguments):
        done = self.flatline(*arguments, "-q")
        self.assertIn(done.code, (0, 10, 12), done)
        return flowing(done.out)

    def ask(self, *arguments):
        return json.loads(self.said(*arguments, "--format", "json"))

    def replayed(self, *arguments):
        rows = csv.DictReader(io.StringIO(self.succeed("replay", *arguments, "--format", "csv", "-q").out))
        return [int(row["mistakes"]) for row in rows]


class OneRule(Outages):
    @slow
    def test_all_commands_count_the_same_false_alarms(self):
        text = heartbeats(OUTAGES + (("db-4", 5000, 4000),), hours=3)
        self.write("x.csv", text)
        self.write("app.yaml", CONFIG.format("7s"))
        for option, crashes in (((), 1), (("--crash-after", "60s"), 4), (("--crash-after", "2h"), 0)):
            with self.subTest(option):
                true = gaps_over(text, 7) - crashes
                self.assertEqual(self.replayed("x.csv", "--detector", "fixed_timeout", "--set", "timeout=7s", *option),
                                 [true])
                self.assertRegex(self.said("tune", "x.csv", "--axis", "timeout=7s", *option, "--why"),
                                 rf"False alarms in [^:]*: {true}\.")
                checked = self.ask("check", "app.yaml", "--system", "heartbeat", "--evidence", "x.csv",
                                   "--at-most", "1/day", *option)["evidence"]
                self.assertEqual((checked["false_alarms"], len(checked["taken_for_crashes"])), (true, crashes))
                for point in self.ask("fit", "x.csv", *option)["against_replay"]["timeouts"]["points"]:
                    if 2.5 < point["timeout_s"] < 50:
                        self.assertEqual(point["recording"], gaps_over(text, point["timeout_s"]) - crashes)

    def test_watch_counts_no_crash(self):
        text = heartbeats()
        done = subprocess.run([program.FLATLINE, "watch", "-", "--axis", "timeout=7s", "--crash-after", "60s",
                               "--format", "json"], input=text, capture_output=True, text=True, timeout=60, check=True)
        last = json.loads(done.stdout.splitlines()[-1])
        self.assertEqual(last["candidates"][0]["false_alarms"], gaps_over(text, 7) - 3)

    def test_heartbeats_that_were_held_back_are_cut_too(self):
        self.write("x.csv", "sent_s,arrival_s\n" + "".join(
            f"{n},{max(n, 400) + n / 1e4 if n >= 300 else n + 0.01}\n" for n in range(900)))
        replay = ["x.csv", "--sent-column", "sent_s", "--detector", "fixed_timeout", "--set", "timeout=5s"]
        self.assertEqual((self.replayed(*replay), self.replayed(*replay, "--crash-after", "30s")), ([1], [0]))

    def test_deadlines_keep_the_recorded_times(self):
        times = [n for n in range(600) if not 100 < n < 200 and not 300 < n < 310]
        self.write("x.csv", "arrival_s\n" + "".join(f"{n}\n" for n in times))
        self.write("mine.csv", "arrival_s,deadline\n" + "".join(f"{n},{n + 3}\n" for n in times))
        self.assertEqual(self.replayed("x.csv", "--deadlines", "mine.csv", "--crash-after", "30s"), [1])

    def test_the_default_takes_the_interval_of_the_whole_recording(self):
        self.write("x.csv", job([10] * 1100 + [30] * 1500 + [200] * 20))
        self.assertNotIn("taken for", self.said("inspect", "x.csv"))
        self.assertEqual(self.replayed("x.csv", "--detector", "fixed_timeout", "--set", "timeout=3h"), [20])

    def test_many_crashes_by_the_default_are_doubted(self):
        self.write("x.csv", job(([10] * 400 + [150]) * 8))
        replay = ["replay", "x.csv", "--detector", "fixed_timeout", "--set", "timeout=30m", "--at-most", "1/day"]
        self.assertIn("only late", " ".join(self.ask("inspect", "x.csv")["doubts"]))
        self.assertNotEqual(self.flatline(*replay).code, 0)
        self.succeed(*replay, "--crash-after", "2h")

    def test_folders_and_proposed_commands_carry_the_option(self):
        self.write("x.csv", heartbeats(hours=1))
        self.succeed("replay", "x.csv", "--detector", "fixed_timeout", "--set", "timeout=30s", "--crash-after", "60s",
                     "--out", "first")
        self.succeed("run", "first/scenario.json", "--out", "again")
        self.assertEqual(*((self.folder / name / "cells.csv").read_text() for name in ("first", "again")))
        self.write("app.yaml", CONFIG.format("3s"))
        self.assertRegex(self.said("check", "app.yaml", "--system", "heartbeat", "--evidence", "x.csv", "--at-most",
                                   "1/day", "--crash-after", "60s"), "flatline tune x.csv --crash-after 60s")

    def test_a_time_that_makes_no_sense(self):
        self.write("x.csv", heartbeats(hours=1))
        self.refuse(2, ["inspect", "x.csv", "--crash-after", "2s"], "ordinary gaps", "x.csv")
        self.refuse(2, ["inspect", "x.csv", "--crash-after", "0s"], "above 0")
        self.refuse(2, ["inspect", "x.csv", "--crash-after", "soon"], "--crash-after soon")


class Offer(Outages):
    def follow(self, *arguments):
        """The answer, and that of the step which it proposes."""
        first = self.said(*arguments)
        step = re.search(r"add (--crash-after \w+)\.", first)
        self.assertTrue(step, first)
        return first, self.said(*arguments, *shlex.split(step[1]))

    @slow
    def test_silences_that_outlast_the_time_limit_come_first(self):
        self.write("x.csv", heartbeats(off=[(6000, 16)]))
        first, second = self.follow("tune", "x.csv", "--within", "30s", "--at-most", "1/month")
        self.assertRegex(first, "^3 silences outlast your time limit: db-2 6.7 min, db-3 2.5 min, db-1 80 s")
        self.assertIn("Then timeout 30 s makes no false alarm", first)
        self.assertRegex(second, "^3 silences of more than 60 s are taken for crashes")
        self.assertNotIn("add --crash-after", second)
        self.assertLessEqual(len(first.split()), 150)
        for said in (first, second):
            self.assertNotIn("db-5 has", said)
        self.assertIn("fell silent together once, for 18 s", self.said("inspect", "x.csv"))

    def test_the_restarts_of_deployments_are_offered_too(self):
        self.write("x.csv", heartbeats([(f"db-{n % 4 + 1}", 300 + 400 * n, 90) for n in range(15)]))
        self.assertRegex(self.said("inspect", "x.csv"), r"15 silences stand far apart.* add --crash-after")

    def test_a_slow_sender_joins_no_silences_of_others(self):
        slow_one = "".join(f"{EPOCH + second},cron\n" for second in range(0, 7200, 600))
        header, *rows = (heartbeats([("db-1", 900 + 20 * n, 10) for n in range(8)] + [("db-2", 1300, 10)])
                         + slow_one).splitlines(keepends=True)
        self.write("x.csv", header + "".join(sorted(rows)))
        self.assertNotIn("together", self.said("inspect", "x.csv"))

    @slow
    def test_without_a_time_limit_they_stand_far_apart(self):
        self.write("x.csv", heartbeats())
        for command in ("tune", "fit", "inspect"):
            with self.subTest(command):
                first, second = self.follow(command, "x.csv")
                self.assertIn("3 silences stand far apart: db-2", first)
                self.assertIn("3 silences of more than", second)

    def test_an_ordinary_tail_is_no_outage(self):
        self.write("x.csv", heartbeats(()))
        self.assertNotIn("--crash-after", self.said("inspect", "x.csv"))

    def test_a_silence_of_all_senders_is_one_silence(self):
        # db-2 is down while the recorder is.
        self.write("x.csv", heartbeats(off=[(2600, 100)]))
        first, second = self.follow("inspect", "x.csv")
        self.assertIn("4 silences stand far apart: db-2 6.7 min, db-3 2.5 min, all senders 100 s, db-1 80 s.", first)
        self.assertIn("4 silences of more than", second)

    @slow
    def test_a_sender_is_blamed_for_its_own_alarms(self):
        self.write("x.csv", heartbeats(()))
        self.assertRegex(self.said("tune", "x.csv", "--within", "5s", "--at-most", "1/month", "--why"),
                         r"db-5 has (\d+) of the \1 false alarms")

    @slow
    def test_a_log_of_alarms(self):
        draw = random.Random(1)
        lines = []
        for number in range(20):
            begin = datetime(2026, 5, 1) + timedelta(seconds=40_000 * number + draw.randrange(20_000))
            length = {4: 900, 11: 1500}.get(number, draw.randrange(2, 15))
            lines += [f"{begin} db-{number % 4} is offline\n",
                      f"{begin + timedelta(seconds=length)} db-{number % 4} is online\n"]
        self.write("x.log", "".join(lines))
        found = self.ask("inspect", "x.log", "--crash-after", "5m")
        self.assertEqual((found["false_alarms"], found["crashes"]), (18, 2))
        first, second = self.follow("tune", "x.log", "--system", "heartbeat", "--now", "timeout=30s",
                                    "--within", "2m", "--at-most", "1/month")
        self.assertRegex(first, "^2 alarms stand far apart: db-3 25 min, db-0 15 min")
        self.assertRegex(second, "^2 alarms of more than .* are taken for crashes")


if __name__ == "__main__":
    main()
