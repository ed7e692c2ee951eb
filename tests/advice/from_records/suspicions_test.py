#!/usr/bin/env python3
"""A suspicion about a log is no verdict, and the detection time in a recording is that of its replay."""

import json
import random

from program import ProgramTest, main
from tiers import slow
from troubled_clusters import DAY, stamp

TODAY = ["--system", "heartbeat", "--now", "timeout=15s", "--set", "interval=5s", "--in", "60d", "--on", "10"]
RATE = "false_alarms_per_node_month"


class Answers(ProgramTest):
    def ask(self, *arguments):
        done = self.flatline(*arguments, "--format", "json", "-q")
        self.assertIn(done.code, (0, 10, 12), done)
        return json.loads(done.out)


class Logs(Answers):
    def log(self, alarms):
        rows = (f"{node},{stamp(at)},{stamp(at + length)}\n" for at, node, length in sorted(alarms))
        return self.write("log.csv", "node,down,up\n" + "".join(rows))

    def tuned(self, alarms, *more):
        return self.ask("tune", self.log(alarms), *TODAY, "--at-most", "1/month", *more)

    def partitions(self, longest):
        draw = random.Random(1)
        return [(at + draw.uniform(0, 5), f"w{node}", draw.uniform(2, longest))
                for at in draw.sample(range(0, 60 * DAY, 1000), 20) for node in range(10)]

    @slow
    def test_partitions_get_the_timeout_that_outlasts_them_and_no_promise(self):
        told = self.tuned(self.partitions(14), "--within", "60s")
        self.assertEqual((told["verdict"], told["false_alarms"], told[RATE]["lo"] or 0), ("undecided", 0, 0))
        self.assertGreater(told[RATE]["hi"], 10)
        self.assertRegex(" ".join(told["sentences"]), "most nodes at once.*timeout 30 s would outlast these")
        self.write("app.conf", "interval=5s\ntimeout=60s\n")
        self.write("old.conf", "interval=5s\ntimeout=15s\n")
        checked = self.flatline("check", "app.conf", "--against", "old.conf", "--system", "heartbeat",
                                "--evidence", "log.csv", "--at-most", "1/month")
        self.assertIn("0 to 200", checked.out)

    @slow
    def test_silences_beyond_the_time_limit_still_miss(self):
        self.assertEqual(self.tuned(self.partitions(600), "--within", "30s")["verdict"], "missed")

    @slow
    def test_a_job_with_pauses_of_one_length_is_no_timer(self):
        draw = random.Random(2)
        starts = [(2000 * i + draw.uniform(0, 3), 2000 * i + 12) for i in range(1, 200)]
        told = self.tuned([(at, "w1", end - at) for at, end in starts], "--within", "60s")
        self.assertEqual((told["verdict"], told["causes"]["age"], told["false_alarms"]), ("undecided", None, 0))

    @slow
    def test_a_timer_keeps_its_setting_and_is_undecided(self):
        told = self.tuned([(18 * i, "w1", 3) for i in range(200)], "--within", "60s")
        self.assertEqual((told["verdict"], told["setting"]["timeout"], told["false_alarms"]), ("undecided", "15s", 200))
        self.assertRegex(" ".join(told["sentences"]), "Until you know the cause.*would outlast")

    @slow
    def test_a_timer_without_lengths_is_undecided_too(self):
        self.write("a.log", "".join(f"{stamp(at)} lost db\n" for at in range(0, 1000, 50)))
        told = self.ask("tune", "a.log", "--down", "lost {node}", "--system", "mqtt", "--at-most", "1/day")
        self.assertEqual((told["verdict"], told["setting"]), ("undecided", told["alarms"]["now"]))

    @slow
    def test_long_alarms_get_the_setting_that_the_table_shows(self):
        draw = random.Random(3)
        told = self.tuned((draw.uniform(0, 60 * DAY), f"w{i % 10}", draw.uniform(200, 300)) for i in range(80))
        self.assertEqual(told["verdict"], "met")


class Recordings(Answers):
    @slow
    def test_the_detection_time_is_that_of_the_replay(self):
        draw = random.Random(4)
        runs = (300 * i + draw.uniform(0, 240) for i in range(220) if draw.random() > 0.08)
        self.write("job.csv", "received\n" + "".join(f"{stamp(at)}\n" for at in runs))
        told = self.ask("tune", "job.csv", "--within", "25m")
        row, = self.ask("replay", "job.csv", "--detector", "fixed_timeout", "--set",
                        "timeout=" + told["setting"]["timeout"])
        self.assertEqual(told["verdict"], "met")
        self.assertAlmostEqual(told["detection_time_s"]["p99"], row["detection_time_p99_s"], delta=1)
        self.assertAlmostEqual(told["detection_time_s"]["mean"], row["detection_time_mean_s"], delta=1)
        self.assertGreater(told["survives_s"], 300)


if __name__ == "__main__":
    main()
