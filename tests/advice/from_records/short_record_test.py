#!/usr/bin/env python3
"""What tune says after a short record of ping: what to set, what it probably costs, and how to know more."""

import json
import re

from program import ProgramTest, main
from tiers import slow

# One heartbeat a minute for forty hours: years of them are simulated sixty times as fast as with one a second.
# Those that were lost in a row, by the first of them: silences of 8 minutes, and of 5 minutes four times.
OUTAGES = {400: 7, 800: 4, 1200: 4, 1600: 4, 2000: 4}
ASKED = ("--within", "10m", "--at-most", "1/month")


class ShortRecord(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write_ping(OUTAGES)

    def write_ping(self, outages):
        lost = {first + k for first, count in outages.items() for k in range(count)}
        lines = [f"[{1700000000 + 60 * i + 0.0001 * (i * 7 % 13):.6f}] 64 bytes from h: icmp_seq={i} ttl=60 "
                 f"time=1.{i * 7 % 13:02} ms\n" for i in range(1, 2401) if i not in lost]
        self.write("ping.txt", "PING h (10.0.0.1) 56(84) bytes of data.\n" + "".join(lines))

    def told(self, *arguments, code=10):
        done = self.flatline("tune", "ping.txt", *arguments, "--quiet")
        self.assertEqual(done.code, code, done)
        return " ".join(done.out.split())

    def answer(self, *arguments):
        return json.loads(self.flatline("tune", "ping.txt", *arguments, "--quiet", "--format", "json").out)

    @slow
    def test_the_setting_comes_first_and_then_what_it_probably_costs(self):
        told = self.told(*ASKED)
        self.assertRegex(told, r"^No setting is likely to meet your limit\. "
                               r"The nearest is timeout 10 min, which may not be enough")
        # None in 40 hours may be 3.69 in 40 hours, or 66.4 a month; and one a month needs 3.69 months.
        self.assertIn("False alarms in 40 hours of ping to one host: none. That is at most 67 a month", told)
        self.assertIn("The longest silence was 8 min, and this setting outlasts it.", told)
        self.assertIn("To prove your limit, watch 1 node for 120 days without a false alarm.", told)

    @slow
    def test_without_a_time_the_estimate_outlasts_the_record(self):
        answer = self.answer("--at-most", "1/month")
        self.assertEqual(answer["verdict"], "beyond_evidence")
        self.assertTrue(2 * 480 <= answer["survives_s"] <= 12 * 480, answer["setting"])
        self.assertAlmostEqual(answer["evidence"]["wanted_record_s"] / (30 * 86400), 3.69, places=2)
        self.assertAlmostEqual(answer["simulated_node_seconds"], 40 * 3600, delta=120)

    @slow
    def test_silences_that_are_all_alike_are_not_longer_than_themselves(self):
        self.write_ping({first: 1 for first in OUTAGES})
        self.assertIn("The longest silence was 2 min,", self.told(*ASKED, "--why"))
        rows = json.loads(self.told("--axis", "timeout=119s,121s", "--format", "json", code=0))
        self.assertAlmostEqual(rows[0]["false_alarms_per_node_month"], 5 * 720 / 40, delta=0.1)
        self.assertEqual(rows[1]["none_seen"], ["false_alarms_per_node_month"])

    @slow
    def test_what_the_record_refutes_is_not_called_unknown(self):
        answer = self.answer("--within", "5m", "--at-most", "1/month")
        self.assertEqual((answer["verdict"], answer["targets"][1]["standing"]), ("missed", "missed"))
        told = " ".join(answer["sentences"])
        self.assertTrue(told.startswith("No setting meets all your targets. The nearest is timeout 5 min."), told)
        self.assertIn("The longest silence was 8 min, and this setting does not outlast it.", told)
        self.assertIn("Allow more time, or fix the cause of the silences.", told)
        self.assertNotIn("To prove", told)

    @slow
    def test_nobody_is_sent_to_a_noisier_setting_than_his_own(self):
        seen = ("--seen", "2/month", "--now", "timeout=10m")
        self.assertRegex(self.told(*ASKED, *seen), r"^Keep timeout at 10 min\. .* You count 2 a month;")
        answer = self.answer("--within", "5m", "--at-most", "1/month", *seen)
        self.assertEqual(answer["sentences"][0], "Set timeout to 5 min. That is probably not enough.")
        self.assertIn("The current timeout 10 min makes fewer false alarms, but it is too slow.", answer["sentences"])

    @slow
    def test_one_value_is_judged_too(self):
        self.assertIn("timeout 7 min", self.told("--axis", "timeout=7m", code=0))
        told = self.told("--axis", "timeout=7m", *ASKED)
        self.assertRegex(told, r"^No setting is likely[^.]*\. The nearest is timeout 7 min, which may not be enough")
        self.assertIn("False alarms in 40 hours of ping to one host: 1.", told)
        self.assertIn("The longest silence was 8 min,", told)

    @slow
    def test_hosts_whose_clocks_differ_are_taken_together(self):
        text = (self.folder / "ping.txt").read_text()
        for host, interval in (("a", 59.99999999), ("b", 60), ("c", 60.003)):
            self.write(f"{host}.txt", re.sub(
                r"\[[\d.]+\](.*icmp_seq=)(\d+)",
                lambda line, every=interval: f"[{1700000000 + every * int(line[2]):.6f}]{line[1]}{line[2]}", text))
        done = self.succeed("tune", "a.txt", "b.txt", "c.txt", "--axis", "timeout=7m", "--quiet")
        self.assertIn("pings to 3 hosts", " ".join(done.out.split()))

    @slow
    def test_the_same_question_has_one_answer(self):
        for more in ((), ("--seed", "5"), ("--seed", "6"), ("--axis", "timeout=5m,8m,9m,10m"),
                     ("--html", "page.html")):
            with self.subTest(more):
                self.assertEqual(self.answer(*ASKED, *more)["setting"]["timeout"], "10m")


if __name__ == "__main__":
    main()
