#!/usr/bin/env python3
"""compare: which of two settings errs more, and what the exit code says of it."""

import csv
import io
import json
import re
import shutil

from program import WIDE, ProgramTest, flowing, main, small


class Compare(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write("a.json", small())
        self.write("b.json", small(detectors=[{"fixed_timeout": {"timeout": "1.5s"}}]))

    def compared(self, *arguments):
        return json.loads(self.succeed("compare", *arguments, "--format", "json").out)

    def test_a_shorter_timeout_errs_more_often_and_is_faster(self):
        found = self.compared("a.json", "b.json")
        self.assertTrue(found["worse"])
        self.assertFalse(found["slower"])
        (pair,) = found["pairs"]
        self.assertGreater(pair["ratio"]["lo"], 1)
        self.assertAlmostEqual(pair["later_s"]["value"], -0.5, delta=0.01)
        text = flowing(self.succeed("compare", "a.json", "b.json", **WIDE).out)
        self.assertRegex(text, r"^B makes [\d.,]+ times as many false alarms \(.*\)\. B detects a crash \d+ ms "
                               r"sooner\.")
        self.assertIn("A: timeout 2 s", text)
        self.assertIn("B: timeout 1.5 s", text)

    def test_the_sentence_has_the_ratio_of_the_table_where_that_has_estimates(self):
        self.write("s.json", {key: value for key, value in small().items() if key != "down_to"})
        self.succeed("sweep", "s.json", "--axis", "timeout=2s,6.5s", "--out", "a", "--summary")
        self.succeed("run", "s.json", "--set", "loss=0.12", "--out", "b")
        text = self.succeed("compare", "a", "b", **WIDE).out
        ratios = re.findall(r"B makes ([\d.,]+) times as many false alarms (\(.*?\))", flowing(text))
        self.assertTrue(ratios, text)
        for ratio in ratios:
            self.assertRegex(text, rf"(?m)^ +B .* {re.escape(' '.join(ratio))}$")

    def test_a_gate_gives_for_estimated_folders_what_it_gives_for_counted_ones(self):
        stall = {"stall": {"node": "worker/0", "at": "10m", "length": "3s"}}
        plain = {key: value for key, value in small(faults=[stall]).items() if key != "down_to"}
        self.write("s.json", plain)
        ways = {"run": ["--at-most", "1/month"], "sweep": ["--axis", "timeout=1.5s,2.5s,6.5s"]}
        for command, options in ways.items():
            found = []
            for depth in ([], ["--down-to", "1/year"], ["--down-to", "none"]):
                for side, loss in (("a", 0.02), ("b", 0.1)):
                    shutil.rmtree(self.folder / side, ignore_errors=True)
                    self.flatline(command, "s.json", *options, *depth, "--set", f"loss={loss}", "--out", side, "-q")
                self.assertEqual(",estimated," in (self.folder / "a/cells.csv").read_text(), "none" not in depth)
                self.succeed("compare", "a", "b")
                done = self.flatline("compare", "a", "b", "--fail-if", "worse,slower", "--format", "json")
                # The watched time comes from columns with ten digits.
                found.append((done.code, json.loads(done.out, parse_float=lambda text: f"{float(text):.6g}")))
            self.assertEqual(found, [(10, found[-1][1])] * 3)

    def test_fail_if_decides_the_exit_code_and_the_answer_comes_all_the_same(self):
        for arguments, code in [(("a.json", "b.json", "--fail-if", "worse"), 10),
                                (("a.json", "b.json", "--fail-if", "slower"), 0),
                                (("b.json", "a.json", "--fail-if", "worse"), 0),
                                (("b.json", "a.json", "--fail-if", "worse,slower"), 10),
                                (("b.json", "a.json", "--fail-if", "worse", "--fail-if", "slower"), 10),
                                (("a.json", "a.json", "--fail-if", "worse,slower"), 0)]:
            with self.subTest(arguments=arguments):
                done = self.flatline("compare", *arguments)
                self.assertEqual(done.code, code, done)
                self.assertIn("crash", done.out)

    def test_folders_and_scenarios_mix(self):
        for name in ("a", "b"):
            self.succeed("run", name + ".json", "--out", name)
        ratio = self.compared("a.json", "b.json")["pairs"][0]["ratio"]
        for pair in (("a", "b"), ("a", "b.json"), ("a.json", "b")):
            with self.subTest(pair=pair):
                found = self.compared(*pair)
                self.assertTrue(found["worse"])
                for part, value in ratio.items():
                    self.assertAlmostEqual(found["pairs"][0]["ratio"][part], value, delta=1e-6 * value)

    def test_neither_jobs_nor_engine_change_a_byte(self):
        texts = {self.succeed("compare", "a.json", "b.json", "--format", "json", *more).out
                 for more in (("--jobs", "1"), ("--jobs", "3"), ("--engine", "event"))}
        self.assertEqual(len(texts), 1)

    def test_set_and_seed_hold_for_both(self):
        found = self.compared("a.json", "b.json", "--set", "timeout=3s", "--seed", "9")
        self.assertEqual([found["a"]["seed"], found["b"]["seed"]], [9, 9])
        self.assertEqual(found["pairs"][0]["ratio"]["value"] or 1, 1)
        self.assertFalse(found["worse"])

    def test_no_false_alarm_is_told_as_a_bound(self):
        self.write("quiet.json", small(link={"delay": "10ms"}))
        text = self.succeed("compare", "quiet.json", "quiet.json").out
        self.assertIn("Neither made a false alarm", text)
        self.assertIn("less than", text)
        found = self.compared("quiet.json", "b.json")
        self.assertTrue(found["worse"])
        self.assertIsNone(found["pairs"][0]["ratio"]["value"])
        self.assertGreater(found["pairs"][0]["ratio"]["lo"], 1)
        self.assertIn("where A made none", self.succeed("compare", "quiet.json", "b.json").out)

    def test_what_has_no_partner_is_said(self):
        two = [{"fixed_timeout": {"timeout": "2s"}}, {"phi_normal": {"threshold": 8}}]
        self.write("two.json", small(detectors=two))
        found = self.compared("a.json", "two.json")
        self.assertEqual(found["b"]["without_partner"], ["phi_normal"])
        self.assertIn("Only B has phi_normal", self.succeed("compare", "a.json", "two.json").out)

    def test_on_one_recording_each_false_alarm_tells(self):
        # In a spell of 200 heartbeats each second one is missing: a timeout of one and a half intervals errs 200 times.
        gaps = [100] * 900 + [200] * 200 + [100] * 900
        times = [sum(gaps[:i]) for i in range(len(gaps))]
        self.write("beats.csv", "received\n" + "".join(f"{1000 + time}\n" for time in times))
        for name, timeout in (("hasty", "150ms"), ("calm", "450ms")):
            self.succeed("replay", "beats.csv", "--column", "received", "--unit", "ms", "--detector", "fixed_timeout",
                         "--set", f"timeout={timeout}", "--out", name, "--quiet")
        found = self.compared("calm", "hasty")
        self.assertGreaterEqual(found["pairs"][0]["b"]["false_alarms"], 199)
        self.assertTrue(found["worse"])
        done = self.succeed("compare", "hasty", "calm")
        self.assertIn("B made no false alarm where A made", done.out)
        self.assertIn("Both judged the same recording", done.out)
        # A detector that learns first judges less of the recording.
        self.succeed("replay", "beats.csv", "--column", "received", "--unit", "ms", "--detector", "phi_normal",
                     "--set", "window=200", "--set", "threshold=8", "--set", "min_deviation=100ms", "--out", "learner")
        done = self.succeed("compare", "hasty", "learner")
        self.assertIn("B made no false alarm where A made", done.out)
        self.assertIn("Both judged the same recording", done.out)

    def test_a_delay_that_nobody_minds_is_not_slower(self):
        self.write("late.json", small(link={"delay": "20.000001ms", "loss": 0.02}))
        self.write("soon.json", small(link={"delay": "20ms", "loss": 0.02}))
        pair = ("compare", "soon.json", "late.json", "--fail-if", "slower")
        self.assertIn("Both detect a crash after", self.succeed(*pair).out)
        self.assertEqual(self.flatline(*pair, "--slower-by", "0s").code, 10)
        # Half a second of two is one that matters, unless one says otherwise.
        pair = ("compare", "b.json", "a.json", "--fail-if", "slower")
        self.assertEqual(self.flatline(*pair).code, 10)
        self.succeed(*pair, "--slower-by", "1s")

    def test_many_small_changes_are_caught_by_a_baseline_that_stays(self):
        def lossy(step):
            return small(link={"delay": "20ms", "loss": 0.02 * 1.05**step}, duration="5h",
                         detectors=[{"fixed_timeout": {"timeout": "1500ms"}}])

        self.write("first.json", lossy(0))
        self.succeed("run", "first.json", "--out", "first", "--quiet")
        worse = []
        for step in range(1, 11):
            # A seed of its own each time, as if nobody had thought of it.
            self.write("next.json", dict(lossy(step), seed=100 + step))
            worse.append(self.compared("first", "next.json")["worse"])
        self.assertFalse(worse[0])  # too little to be told from chance
        self.assertTrue(all(worse[7:]), worse)

    def test_runs_of_different_lengths(self):
        self.write("long.json", small(duration="5h"))
        self.assertFalse(self.compared("a.json", "long.json")["worse"])
        found = self.compared("long.json", "b.json")
        self.assertTrue(found["worse"])
        self.assertGreater(found["pairs"][0]["noticeable_ratio"], 1)

    def test_markdown_is_ready_for_a_pull_request(self):
        text = self.succeed("compare", "a.json", "b.json", "--format", "markdown").out
        self.assertTrue(text.startswith("## a.json and b.json\n\nB makes "), text)
        self.assertIn("\n| detector |", text)
        self.assertIn("seed 1", text)

    def test_rows_for_scripts(self):
        (row,) = csv.DictReader(io.StringIO(self.succeed("compare", "a.json", "b.json", "--format", "csv").out))
        self.assertEqual((row["worse"], row["slower"], row["judged"]), ("1", "0", "1"))

    def test_bad_input_says_what_was_expected(self):
        for arguments, code, words in [(("a.json",), 2, "B is missing"),
                                       (("a.json", "b.json", "--fail-if", "wrse"), 2, "did you mean worse?"),
                                       (("a.json", "b.json", "--slower-by", "1"), 2, "--slower-by 1"),
                                       (("a.json", "none.json"), 4, "none.json"),
                                       (("a.json", "."), 4, "manifest.json")]:
            with self.subTest(arguments=arguments):
                done = self.flatline("compare", *arguments)
                self.assertEqual(done.code, code, done)
                self.assertIn(words, done.err)


if __name__ == "__main__":
    main()
