#!/usr/bin/env python3
"""bound: what a count of false alarms proves."""

import json

from program import ProgramTest, main


class Bound(ProgramTest):
    def test_none_seen_is_a_bound(self):
        arguments = ("bound", "--seen", "0", "--in", "3h", "--on", "20", "--claim-for", "1000 nodes, 30d")
        found = json.loads(self.succeed(*arguments, "--format", "json").out)
        self.assertEqual((found["seen"], found["node_time_s"]), (0, 216000))
        self.assertAlmostEqual(found["false_alarms_per_node_month"]["hi"], 44.27, delta=0.01)
        self.assertAlmostEqual(found["claim"]["expected"]["hi"], 44266.5, delta=1)
        text = self.succeed(*arguments).out
        for words in ("95 % sure", "at most 45 a month", "on 1,000 nodes", "watch 20 nodes for 5.6 days",
                      "independently"):
            self.assertIn(words, " ".join(text.split()))

    def test_the_exit_code_says_whether_it_may_be_claimed(self):
        for seen, time, code in [("0", "6d", 0), ("0", "5d", 10), ("2", "6d", 10), ("40", "600d", 0)]:
            with self.subTest(seen=seen, time=time):
                done = self.flatline("bound", "--seen", seen, "--in", time, "--on", "20", "--at-most", "1/month")
                self.assertEqual(done.code, code, done)

    def test_half_of_what_is_allowed_is_not_broken(self):
        arguments = ("bound", "--seen", "4", "--on", "450", "--at-most", "2/week per cluster", "--in")
        for time, code, verdict in [("30d", 10, "cannot_tell"), ("60d", 0, "held"), ("3d", 10, "broken")]:
            with self.subTest(time=time):
                done = self.flatline(*arguments, time, "--format", "json")
                self.assertEqual((done.code, json.loads(done.out)["at_most"]["verdict"]), (code, verdict), done)

    def test_a_year_is_said_as_it_was_typed(self):
        self.assertIn("in 365 days on 1 node", self.flatline("bound", "--seen", "0", "--in", "365d").out)

    def test_bad_input_says_what_was_expected(self):
        for arguments, words in [(("--in", "3h"), "--seen is missing"),
                                 (("--seen", "0"), "--in is missing"),
                                 (("--seen", "-1", "--in", "3h"), "--seen"),
                                 (("--seen", "0", "--in", "3"), "--in 3"),
                                 (("--seen", "0", "--in", "0s"), "above 0s"),
                                 (("--seen", "0", "--in", "3h", "--on", "0"), "from 1 on"),
                                 (("--seen", "0", "--in", "3h", "--claim-for", "30d"), "1000 nodes, 30d"),
                                 (("--seen", "0", "--in", "3h", "--at-most", "often"), "1/month")]:
            with self.subTest(arguments=arguments):
                done = self.flatline("bound", *arguments)
                self.assertEqual(done.code, 2, done)
                self.assertIn(words, done.err)


if __name__ == "__main__":
    main()
