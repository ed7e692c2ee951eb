#!/usr/bin/env python3
"""Hundreds of kills at random moments of sweeps, shards and merges: what comes out in the end is what one undisturbed
process gives, to the byte; and shards of tune."""

import random
import shutil
import signal
import subprocess
import time

import program
from program import ProgramTest, main, small
from tiers import exhaustive

SCENARIO = small(name="killed", nodes={"worker": 8, "monitor": 1}, duration="12h", replications=2,
                 detectors=[{"fixed_timeout": {"timeout": "3s"}}, {"phi_normal": {"threshold": 8, "window": 50}}],
                 sweep={"interval": ["500ms", *[f"{i}s" for i in range(2, 60)]]})
RESULTS = ("cells.csv", "detection.csv", "mistakes.csv", "timeline.csv", "scenario.json")
KILLS = 400
SEED = 20261218


class Killed(ProgramTest):
    def setUp(self):
        super().setUp()
        self.random = random.Random(SEED)
        self.write("s.json", SCENARIO)
        self.succeed("sweep", "s.json", "--out", "whole", "--quiet")
        self.whole = {name: (self.folder / "whole" / name).read_bytes() for name in RESULTS}
        self.kills = 0

    def take_to_its_end(self, *arguments):
        """Starts it, kills it at a random moment, and so on until it ends by itself."""
        longest = 0.3
        while True:
            process = subprocess.Popen([program.FLATLINE, *arguments, "--quiet"], cwd=self.folder, env=self.environment,
                                       stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
            time.sleep(self.random.uniform(0, longest))
            process.send_signal(signal.SIGKILL)
            error = process.communicate()[1].decode()
            if process.returncode == 0:
                return
            self.assertEqual(process.returncode, -signal.SIGKILL, error)
            self.kills += 1
            longest *= 1.02  # on a slow machine too it ends some time

    def check_and_clear(self):
        for name, whole in self.whole.items():
            self.assertEqual((self.folder / "out" / name).read_bytes(), whole, f"{name} after {self.kills} kills")
        left = [path.name for path in (self.folder / "out").iterdir() if path.name not in (*RESULTS, "manifest.json")]
        self.assertEqual(left, [])
        shutil.rmtree(self.folder / "out")

    @exhaustive
    def test_many_kills(self):
        while self.kills < KILLS:
            self.take_to_its_end("sweep", "s.json", "--out", "out")
            self.check_and_clear()
            for number in self.random.sample((1, 2, 3), 3):
                self.take_to_its_end("sweep", "s.json", "--out", "out", "--shard", f"{number}/3")
            self.take_to_its_end("merge", "out")
            self.check_and_clear()


class Tune(ProgramTest):
    @exhaustive
    def test_tune_goes_on_from_what_another_shard_has_simulated(self):
        self.write("s.json", small(nodes={"worker": 50, "monitor": 1}, link={"delay": {"exponential": {"mean": "20ms"}},
                                                                             "loss": 0.05}))
        question = ["tune", "s.json", "--within", "1m", "--at-most", "1/month", "--quiet", "--out"]
        self.refuse(2, [*question[:-1], "--shard", "1/2"], "--shard needs --out")
        alone = self.succeed(*question, "alone").out
        with subprocess.Popen([program.FLATLINE, *question, "out", "--shard", "1/2"], cwd=self.folder,
                              stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
            end = time.monotonic() + 120
            while not list((self.folder / "out").glob(".flatline-work-*/round-0-piece-1")):
                self.assertIsNone(process.poll(), "it ended before it could be stopped")
                self.assertLess(time.monotonic(), end)
                time.sleep(0.002)
            process.send_signal(signal.SIGTERM)
            error = process.communicate(timeout=120)[1].decode()
        self.assertEqual(process.returncode, 75, error)
        self.assertIn("the same command continues from what is done", error)
        self.assertEqual(self.succeed(*question, "out", "--shard", "2/2").out, alone)
        for name in ("answer.json", "settings.csv", "trade_off.svg"):
            self.assertEqual((self.folder / "out" / name).read_bytes(), (self.folder / "alone" / name).read_bytes(),
                             name)


if __name__ == "__main__":
    main()
