#!/usr/bin/env python3
"""What tune promises from a record holds in clusters with a known truth, and all commands state the same interval."""

import json
import subprocess

import program
import promised
from program import ProgramTest, flowing, main
from promised import DIAL
from tiers import exhaustive, slow
from troubled_clusters import BEGIN, DAY, HOUR, MONTH, Cluster, stamp

KAFKA = ["--system", promised.PRODUCT]


def alarm_table(rows):
    return "node,down,up\n" + "".join(f"{node},{stamp(at)},{stamp(at + length)}\n" for at, node, length in rows)


class Truth(ProgramTest):
    def check_promises_hold(self, is_full):
        found = []
        for k, record in enumerate(promised.LIMITS):
            for seed in range(36) if is_full else [7 * k]:
                told = promised.answers(program.FLATLINE, record, seed)
                timeouts = [one.timeout for one in told]
                self.assertEqual(timeouts, sorted(timeouts), told)
                self.assertNotEqual(told[-1].verdict, "met", told)
                found += told
        figures = promised.figures(found)
        self.assertGreaterEqual(figures["held"], 0.9 * figures["met"], figures)
        self.assertGreaterEqual(figures["short held"], 0.8 * figures["short"], figures)
        self.assertLess(figures["ratio"], 1.6, figures)
        self.assertLess(figures["short ratio"], 2.5, figures)
        few = promised.figures([one for one in found if one.record in ("3 alarms", "15 alarms")])
        self.assertGreaterEqual(few["decided"], 0.75 * few["asked"], few)

    @slow
    def test_promises_hold(self):
        self.check_promises_hold(is_full=False)

    @exhaustive
    def test_promises_hold_in_36_clusters_of_each_kind(self):
        self.check_promises_hold(is_full=True)


class OneRule(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write(promised.PRODUCT, promised.plain_product())

    def told(self, *arguments):
        done = self.flatline(*arguments, "--format", "json")
        self.assertTrue(done.out, done)
        return json.loads(done.out)

    def interval(self, files, timeout, *options):
        """What tune and check both state for a node and a month."""
        config = self.write("server.properties", f"{DIAL}={timeout}\n")
        common = [*KAFKA, *options, "--at-most", "100000/month"]
        today = ["--now" if "--in" in options else "--axis", f"{DIAL}={timeout}"]
        tuned = self.told("tune", *files, *today, *common)["targets"][0]
        checked = self.told("check", config, *(word for name in files for word in ("--evidence", name)), *common)
        for end in ("lo", "hi"):
            self.assertAlmostEqual(tuned[end], checked["targets"][0][end], delta=1e-6 * tuned["hi"])
        return tuned["lo"], tuned["hi"]

    def bound(self, seen, time, nodes):
        rate = self.told("bound", "--seen", str(seen), "--in", time, "--on", str(nodes))["false_alarms_per_node_month"]
        return rate["lo"], rate["hi"]

    def watched(self, name, timeout):
        done = subprocess.run([program.FLATLINE, "watch", "-", "--axis", f"timeout={timeout}", "--format", "json"],
                              input=(self.folder / name).read_text(), capture_output=True, text=True, check=True)
        row = json.loads(done.stdout.splitlines()[-1])["candidates"][0]
        return row["false_alarms"], row["false_alarms_per_node_month_hi"]

    @slow
    def test_heartbeats(self):
        for seed, come_alone in ((0, True), (3, False)):
            cluster = Cluster(seed, 6)
            for trouble in cluster.troubles[1:]:
                trouble.hourly = 1
            name = self.write("beats.csv", cluster.heartbeats(2 * HOUR)["beats.csv"])
            (_, hi), (seen, watched) = self.interval([name], 6000), self.watched(name, "6s")
            self.assertGreater(seen, 2)
            self.assertAlmostEqual(watched / hi, 1, delta=1e-4)
            if come_alone:
                self.assertAlmostEqual(self.bound(seen, "2h", 6)[1] / hi, 1, delta=1e-3)
            else:
                self.assertGreater(hi, 1.05 * self.bound(seen, "2h", 6)[1])

    def test_common_silences_and_a_crash(self):
        rows = (f"{BEGIN + at + node / 2},n{node}\n" for at in range(0, 4 * HOUR, 2) for node in range(3)
                if not 900 <= at % 1800 < 930 and not (node == 0 and 3000 < at < 8000))
        name = self.write("beats.csv", "time,host\n" + "".join(rows))
        self.assertAlmostEqual(self.watched(name, "6s")[1] / self.interval([name], 6000)[1], 1, delta=1e-4)

    @slow
    def test_alarms(self):
        month = ["--in", "30d", "--on", "24"]
        even = self.write("even.csv", alarm_table((i * MONTH / 40, f"n{i % 24}", 3) for i in range(40)))
        for stated, plain in zip(self.interval([even], 9000, *month), self.bound(40, "30d", 24)):
            self.assertAlmostEqual(stated / plain, 1, delta=1e-6)
        times = [*(i * 4 * HOUR for i in range(38)), 20 * DAY, 29 * DAY]
        crowded = self.write("crowded.csv", alarm_table((at, f"n{i % 24}", 3) for i, at in enumerate(times)))
        self.assertGreater(self.interval([crowded], 9000, *month)[1], 1.5 * self.bound(40, "30d", 24)[1])
        self.assertEqual(self.interval([self.write("quiet.csv", alarm_table([]))], 9000, *month)[0], 0)
        self.refuse(3, ["check", "server.properties", *KAFKA, "--evidence", "quiet.csv"], "or --in with the time")

    def test_a_pause_counts_with_its_chance(self):
        # Flink beats every 10 s, so 4 of 10 pauses of 44 s outlast a timeout of 50 s.
        pauses = self.write("p.csv", "time,pause_ms\n" + "".join(f"{stamp(i * 6 * HOUR)},44000\n" for i in range(121)))
        told = self.told("check", self.write("flink.yaml", "heartbeat.timeout: 50000\n"), "--system", "flink",
                         "--evidence", pauses, "--at-most", "2/month")
        self.assertEqual(told["verdict"], "broken")
        self.assertAlmostEqual(told["evidence"]["false_alarms"], 48, delta=2)

    def test_one_node_that_breaks_the_limit_is_named(self):
        def pauses(longest):
            rows = (f"{stamp(i * HOUR)},{100 if i % 50 else longest}\n" for i in range(720))
            return "time,pause_ms\n" + "".join(rows)

        files = [self.write(f"n{node}.csv", pauses(9000 if node == 2 else 100)) for node in range(6)]
        done = self.succeed("tune", *files, *KAFKA, "--axis", f"{DIAL}=6000", "--at-most", "5/month")
        self.assertIn("n2.csv has 15 of the 15 false alarms. That node breaks the limit", flowing(done.out))


if __name__ == "__main__":
    main()
