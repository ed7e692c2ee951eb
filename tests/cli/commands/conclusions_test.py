#!/usr/bin/env python3
"""replay, merge and tune judge and conclude as run and sweep do."""

import json

from program import ProgramTest, main, small
from tiers import slow


class Conclusions(ProgramTest):
    def test_replay_and_merge_conclude_too(self):
        self.write("beats.csv", "arrival_ms\n" + "".join(f"{1000 * i}\n" for i in range(3000) if i % 100 != 7))
        replay = ("replay", "beats.csv", "--detector", "fixed_timeout", "--axis", "timeout=1.5s,3s")
        code, lines = self.on_terminal(*replay)
        self.assertEqual(code, 0)
        self.assertIn("Report: add --out FOLDER", lines)
        self.assertIn("Report: kept/report.html", self.on_terminal(*replay, "--out", "kept")[1])
        self.assertIn("Report: kept/report.html", self.on_terminal("sweep", "kept/scenario.json", "--out", "kept")[1])
        self.write("s.json", small(down_to="1/year", sweep={"timeout": ["2s", "3s", "5s"]}))
        self.succeed("sweep", "s.json", "--out", "r", "--shard", "1/1")
        self.assertIn("Report: r/report.html", self.on_terminal("merge", "r")[1])

    @slow
    def test_a_replayed_trace_is_judged_too(self):
        self.write("s.json", small(duration="2d"))
        self.succeed("run", "s.json", "--out", "one", "--record", "beats.csv", "--quiet")
        replay = ["replay", "beats.csv", "--detector", "fixed_timeout", "--axis", "timeout=1500ms,2500ms",
                  "--format", "json", "--at-most", "3000/month"]
        for folder in ([], ["--out", "replayed"], ["--out", "replayed"]):
            done = self.succeed(*replay, *folder)
            self.assertEqual([row["targets"] for row in json.loads(done.out)], ["missed", "met"])
            self.assertIn("1 of 2 settings meets your limits", done.err)

    def test_run_and_tune_judge_a_time_alike(self):
        # A crash comes up to 5 s after the last heartbeat: 99 % are noticed within 21 s less 50 ms.
        self.write("s.json", small(detectors=[{"fixed_timeout": {"timeout": "21s"}}], duration="2d",
                                   link={"loss": 0.01},
                                   watch={"push": {"from": "worker", "to": "monitor", "interval": "5s"}}))
        (row,) = json.loads(self.succeed("run", "s.json", "--within", "21s", "--format", "json").out)
        self.assertEqual(row["targets"], "met")
        self.assertAlmostEqual(row["detection_time_p99_s"], 20.95, delta=0.01)
        tuned = json.loads(self.succeed("tune", "s.json", "--within", "21s", "--axis", "timeout=21s",
                                        "--format", "json").out)
        self.assertEqual(tuned["verdict"], "met")


if __name__ == "__main__":
    main()
