#!/usr/bin/env python3
"""Targets: how rows stand to what was asked, in every format, and the exit code that says it."""

import json

from program import ProgramTest, digest, flowing, main, small

SWEEP = ["--axis", "timeout=1500ms,2500ms,4500ms", "--quiet"]


class Targets(ProgramTest):
    def setUp(self):
        super().setUp()
        # Every fiftieth heartbeat is lost: a timeout of 1.5 s takes each for a crash, one of 4.5 s four in a row.
        self.write("s.json", small(duration="2d"))

    def standings(self, *arguments, code=0, out="r"):
        done = self.flatline("sweep", "s.json", "--out", out, "--format", "json", *SWEEP, *arguments)
        self.assertEqual(done.code, code, done)
        return [row.get("targets") for row in json.loads(done.out)]

    def test_without_targets_nothing_changes(self):
        for arguments in (["sweep", "s.json", "--out", "r", *SWEEP], ["run", "s.json", "--out", "one", "--quiet"]):
            plain = self.succeed(*arguments, "--format", "csv").out
            self.assertEqual(plain, (self.folder / arguments[3] / "cells.csv").read_text())
            judged = self.succeed(*arguments, "--format", "csv", "--within", "1h").out
            self.assertEqual([line.rsplit(",", 1)[0] for line in judged.splitlines()], plain.splitlines())
            self.assertEqual({line.rsplit(",", 1)[1] for line in judged.splitlines()}, {"targets", "met"})
            self.assertNotIn("targets", self.succeed(*arguments).out)
            self.assertEqual(self.succeed(*arguments, "--format", "csv").out, plain)

    def test_rows_are_met_missed_or_undecided(self):
        self.assertEqual(self.standings("--within", "3s"), ["met", "met", "missed"])
        # Two in a row are lost once in 2500 heartbeats: a thousand times a month.
        self.assertEqual(self.standings("--at-most", "1500/month"), ["missed", "met", "met"])
        self.assertEqual(self.standings("--at-most", "1500/month", "--within", "4s"), ["missed", "met", "missed"])
        self.assertEqual(self.standings("--at-most", "1/year", code=10)[2], "undecided")
        self.assertEqual(self.standings("--within", "1s", code=10), ["missed"] * 3)

    def test_what_the_record_cannot_tell_is_beyond_the_evidence(self):
        self.write("s.json", small(duration="2d", evidence={"record": "1h"}))
        # ln 40 an hour is 2656 a month.
        self.assertEqual(self.standings("--at-most", "2000/month", code=10), ["missed"] + ["beyond_evidence"] * 2)
        done = self.flatline("sweep", "s.json", "--out", "r", *SWEEP[:2], "--at-most", "2000/month")
        self.assertEqual(done.code, 10, done)
        self.assertIn("beyond the evidence", done.out)
        self.assertIn("To prove your limit, record for 80 min", flowing(done.err))

    def test_targets_of_the_scenario_decide_no_row(self):
        first = self.standings()
        self.assertEqual(first, [None] * 3)
        before = (self.folder / "r/cells.csv").read_bytes()
        self.write("s.json", small(duration="2d", targets=["detection_time p99 <= 3s"]))
        self.assertEqual(self.standings(), ["met", "met", "missed"])
        self.assertEqual((self.folder / "r/cells.csv").read_bytes(), before)
        self.assertIn("p99 <= 3s", (self.folder / "r/scenario.json").read_text())
        # The command line has the last word on the same measure.
        self.assertEqual(self.standings("--within", "2s"), ["met", "missed", "missed"])
        self.assertEqual(self.standings("--at-most", "1500/month"), ["missed", "met", "missed"])

    def test_a_sentence_names_the_setting_or_what_to_do(self):
        done = self.flatline("sweep", "s.json", "--out", "r", *SWEEP[:2], "--at-most", "1500/month")
        self.assertIn("2 of 3 settings meet your limits. Recommended: a timeout of 4.5 s", done.err)
        self.assertTrue(done.out.startswith("targets"), done)
        done = self.flatline("run", "s.json", "--out", "one", "--within", "1s")
        self.assertEqual(done.code, 10)
        self.assertIn("surely meets is --within 2.1s", flowing(done.err))

    def test_run_goes_on_until_it_is_decided(self):
        # 2 % loss make 0.0196 false alarms a second, 50,800 a month: an hour of two nodes knows them to a fifth.
        self.write("s.json", small())
        run = ["run", "s.json", "--set", "timeout=1500ms", "--format", "json", "--out"]
        asked = ["--at-most", "56000/month", "--within", "3s"]
        done = self.flatline(*run, "short", *asked)
        self.assertEqual((done.code, json.loads(done.out)[0]["targets"]), (10, "undecided"), done)
        first = self.succeed(*run, "long", *asked, "--until-decided", "--jobs", "1")
        self.assertEqual(json.loads(first.out)[0]["targets"], "met")
        # The same bytes from any number of threads, and from the scenario that was kept.
        digests = {digest(self.folder / "long")}
        self.succeed(*run, "threads", *asked, "--until-decided", "--jobs", "3")
        self.succeed("run", "long/scenario.json", "--out", "again", "--quiet")
        digests |= {digest(self.folder / name) for name in ("threads", "again")}
        self.assertEqual(len(digests), 1)
        again = self.succeed(*run, "long", *asked, "--until-decided")
        self.assertIn("already contains", again.err)
        self.assertEqual(again.out, first.out)
        self.assertEqual(self.flatline(*run, "other", "--at-most", "46000/month", "--until-decided").code, 10)

    def test_until_decided_needs_a_question_and_a_folder_that_can_take_the_answer(self):
        self.write("s.json", small())
        self.refuse(2, ["run", "s.json", "--until-decided"], "--within or --at-most")
        self.refuse(2, ["run", "s.json", "--until-decided", "--within", "3s", "--shard", "1/2"], "no --shard")
        self.flatline("run", "s.json", "--out", "short", "--set", "timeout=1500ms", "--quiet")
        self.refuse(4, ["run", "s.json", "--out", "short", "--set", "timeout=1500ms", "--at-most", "56000/month",
                        "--until-decided"], "expected another folder")
        self.refuse(4, ["run", "s.json", "--out", "short", "--at-most", "1/month", "--until-decided"], "short")

    def test_what_is_no_target_is_refused_before_any_work(self):
        self.refuse(2, ["run", "s.json", "--within", "30"], "--within 30", "has no unit")
        self.refuse(2, ["run", "s.json", "--at-most", "1/moth"], "--at-most 1/moth", 'did you mean "month"')
        self.refuse(2, ["run", "s.json", "--at-most", "2/day/cluster/node"], "says twice")
        self.refuse(2, ["sweep", "s.json", "--at-most", "0/month"], "--at-most 0/month", "never a false alarm")
        self.refuse(2, ["run", "s.json", "--within", "1s", "--within", "2s"], "--within 2s", "another target")
        self.write("s.json", small(targets=["detection_time p98 <= 3s"]))
        self.refuse(3, ["run", "s.json"], "s.json:", "/targets/0", "p98")


if __name__ == "__main__":
    main()
