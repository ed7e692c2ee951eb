#!/usr/bin/env python3
"""Shards, merged in any order, give the bytes of one process; what is missing or damaged is named and made again."""

import json
import random
import shutil
import signal
import subprocess
import time

import program
from program import ProgramTest, main, small
from tiers import slow

# Many small worlds, and one that is cut: it has a thousand times as many heartbeats.
MANY = small(name="many", duration="20m", sweep={"interval": ["20ms", *[f"{i}s" for i in range(20, 80)]]},
             detectors=[{"fixed_timeout": {"timeout": "2m"}}, {"phi_normal": {"threshold": 8, "window": 20}}])
# One world of many replications, all of it cut.
ONE = small(name="one", replications=200, duration="10m",
            detectors=[{"fixed_timeout": {"timeout": "1500ms"}, "dead_after": "1s"},
                       {"nfd_e": {"safety_margin": "100ms"}}])
RESULTS = ("cells.csv", "detection.csv", "mistakes.csv", "timeline.csv", "scenario.json")
PATIENCE_S = 120  # for a slow machine; nothing is measured by it


class Shards(ProgramTest):
    def shard(self, number, of, folder="out", **environment):
        return self.succeed("sweep", "s.json", "--out", folder, "--jobs", "1", "--shard", f"{number}/{of}",
                            **environment)

    def whole(self, scenario):
        """The scenario as s.json, and its results from one process in whole/."""
        self.write("s.json", scenario)
        self.succeed("sweep", "s.json", "--out", "whole", "--quiet")

    def check_same(self):
        for name in RESULTS:
            self.assertEqual((self.folder / "out" / name).read_bytes(), (self.folder / "whole" / name).read_bytes(),
                             name)

    def names(self, folder="out"):
        return sorted(path.name for path in (self.folder / folder).iterdir())

    @slow
    def test_shards_in_any_order_give_the_bytes_of_one_process(self):
        order = random.Random(1)
        for scenario in (MANY, ONE):
            self.whole(scenario)
            for count in (2, 7):
                numbers = list(range(1, count + 1))
                order.shuffle(numbers)
                for number in numbers:
                    done = self.shard(number, count)
                    self.assertEqual(done.out, "")
                merged = self.succeed("merge", "out")
                self.assertEqual(merged.out, self.succeed("sweep", "s.json", "--out", "whole").out)
                self.check_same()
                self.assertEqual(self.names(), self.names("whole"))
                shutil.rmtree(self.folder / "out")
            shutil.rmtree(self.folder / "whole")

    def test_the_estimate_of_a_team_has_the_same_bytes_in_shards(self):
        faults = [{"stall": {"nodes": "app/0", "mean_time_between": "1h", "length": "5s..30s"}},
                  {"crash": {"nodes": ["app", "store"], "mean_time_between": "1d", "down": "2m"}}]
        self.whole({"nodes": {"app": 2, "store": 1}, "link": {"delay": "2ms"}, "faults": faults, "duration": "20m",
                    "watch": {"lease": {"holders": "app", "grantors": "store", "ttl": "15s"}},
                    "down_to": "1/year", "sweep": {"ttl": ["10s", "15s"]}})
        for number in (2, 1):
            self.shard(number, 2)
        self.succeed("merge", "out")
        self.check_same()

    def test_more_shards_than_work_are_no_trouble(self):
        self.whole(small(duration="10m", sweep={"loss": [0, 0.1, 0.2]}))
        for number in range(1, 11):
            self.shard(number, 10)
        self.succeed("merge", "out", "--quiet")
        self.check_same()

    def test_the_scheduler_says_which_shard_this_is(self):
        self.write("s.json", small(duration="10m", sweep={"loss": [0, 0.1]}))
        for name, value, number in (("SLURM_ARRAY_TASK_ID", "2", 2), ("PARALLEL_SEQ", "1", 1),
                                    ("JOB_COMPLETION_INDEX", "2", 3)):
            self.shard("auto", 3, **{name: value})
            self.assertIn(f"shard-{number}-of-3", self.names())
        shard = ["sweep", "s.json", "--out", "new", "--shard"]
        self.refuse(2, [*shard, "auto/3"], "SLURM_ARRAY_TASK_ID, JOB_COMPLETION_INDEX, PARALLEL_SEQ")
        for wrong in ("0/3", "4/3", "3", "a/3", "1/0", "1/"):
            self.refuse(2, [*shard, wrong], f"--shard {wrong}")
        done = self.flatline(*shard, "auto/3", SLURM_ARRAY_TASK_ID="4")
        self.assertEqual(done.code, 2)
        self.assertIn("SLURM_ARRAY_TASK_ID is 4, which names no shard of 3", done.err)

    @slow
    def test_what_is_missing_is_named_and_what_is_there_can_be_had(self):
        self.whole(MANY)
        for number in (1, 2, 5):
            self.shard(number, 5)
        self.assertEqual(self.succeed("status", "out", "--missing").out, "3,4\n")
        told = self.succeed("status", "out").out
        self.assertIn("3 of 5 shards are done, 2 missing", told)
        self.assertIn("flatline sweep s.json --out out --jobs 1 --shard 3/5", told)
        states = json.loads(self.succeed("status", "out", "--format", "json").out)
        self.assertEqual([row["state"] for row in states], ["done", "done", "missing", "missing", "done"])
        self.refuse(5, ["merge", "out"], "3 of 5 shards are done", "To be done: 3,4", "--partial")

        self.assertIn("THESE ARE NOT ALL ROWS", self.succeed("merge", "out", "--partial").err)
        some = (self.folder / "out/cells.csv").read_text().splitlines()
        every = (self.folder / "whole/cells.csv").read_text().splitlines()
        self.assertTrue(len(every) / 4 < len(some) < len(every), len(some))
        self.assertEqual(some, [line for line in every if line in set(some)])
        self.assertFalse(json.loads((self.folder / "out/manifest.json").read_text())["complete"])
        # The rest follows, by one process as well.
        self.shard(3, 5)
        self.succeed("sweep", "s.json", "--out", "out", "--quiet")
        self.check_same()
        self.assertEqual(self.succeed("status", "out", "--missing").out, "")

    @slow
    def test_damage_is_noticed_and_mended(self):
        self.whole(MANY)
        for number in (1, 2):
            self.shard(number, 2)
        part = self.folder / "out/shard-2-of-2"
        good = part.read_bytes()
        flipped = bytearray(good)
        flipped[len(good) // 2] ^= 4
        for bad in (good[:-3], good[:1000], b"", bytes(flipped)):
            part.write_bytes(bad)
            self.assertEqual(self.succeed("status", "out", "--missing").out, "2\n")
            if bad != good[:-3]:  # else only its end is gone, and all rows are there
                self.refuse(5, ["merge", "out"], "To be done: 2")
            self.shard(2, 2)
            self.assertEqual(part.read_bytes(), good)  # whoever makes it makes the same
        self.succeed("merge", "out", "--quiet")
        self.check_same()

    def test_a_folder_has_one_plan_and_one_number_of_shards(self):
        self.write("s.json", ONE)
        self.shard(1, 2)
        shard = ["sweep", "s.json", "--out", "out", "--shard"]
        self.refuse(4, [*shard, "1/3"], "shared out among 2 shards", "--shard I/2")
        self.refuse(4, [*shard, "2/2", "--seed", "7", "--set", "loss=0.5"], "another plan",
                    "/seed is 1 there and 7 here", "/link/loss is 0.02 there and 0.5 here")

    @slow
    def test_of_two_sweeps_in_one_folder_one_is_refused(self):
        self.write("s.json", MANY)
        for seed in ("1", "2"):
            self.succeed("sweep", "s.json", "--seed", seed, "--out", f"seed-{seed}", "--quiet")
        for _ in range(3):
            runs = [subprocess.Popen([program.FLATLINE, "sweep", "s.json", "--seed", seed, "--out", "out", "--shard",
                                      f"{seed}/2"], cwd=self.folder, stderr=subprocess.PIPE) for seed in ("1", "2")]
            errors = [run.communicate(timeout=PATIENCE_S)[1].decode() for run in runs]
            codes = [run.returncode for run in runs]
            self.assertEqual(sorted(codes), [0, 4], errors)
            self.assertIn("another plan", errors[codes.index(4)])
            first = str(codes.index(0) + 1)
            other = "1" if first == "2" else "2"
            self.succeed("sweep", "s.json", "--seed", first, "--out", "out", "--shard", f"{other}/2")
            self.succeed("merge", "out", "--quiet")
            self.assertEqual((self.folder / "out/cells.csv").read_bytes(),
                             (self.folder / f"seed-{first}/cells.csv").read_bytes())
            shutil.rmtree(self.folder / "out")

    def test_shards_of_an_edited_scenario_do_not_begin_a_second_folder(self):
        self.write("s.json", MANY)
        self.succeed("sweep", "s.json", "--shard", "1/2")
        self.refuse(4, ["sweep", "s.json", "--seed", "7", "--shard", "2/2"], "/seed is 1 there and 7 here")
        # Without shards an edited scenario has a folder of its own, and nothing is lost.
        self.succeed("run", "s.json", "--seed", "7", "--quiet")

    def test_results_that_were_changed_are_not_passed_off_as_good(self):
        self.whole(MANY)
        for table in ("cells.csv", "detection.csv", "mistakes.csv"):
            path = self.folder / "whole" / table
            good = path.read_bytes()
            path.write_bytes(good[:-2] + b"9\n")
            for command in ("status", "merge"):
                self.refuse(4, [command, "whole"], "gone or was changed", "flatline sweep s.json")
            path.write_bytes(good)
        self.assertIn("finished", self.succeed("status", "whole").out)

    @slow
    def test_a_world_that_is_interrupted_goes_on_where_it_was(self):
        self.whole({**ONE, "replications": 1000, "duration": "30m"})
        for options in ([], ["--shard", "1/1"]):
            stops = 0
            while not (self.folder / "out/manifest.json").exists() and not (self.folder / "out/shard-1-of-1").exists():
                with subprocess.Popen([program.FLATLINE, "sweep", "s.json", "--out", "out", *options], cwd=self.folder,
                                      stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
                    time.sleep(0.05 * (stops + 1))
                    process.send_signal(signal.SIGTERM)
                    error = process.communicate(timeout=PATIENCE_S)[1].decode()
                self.assertIn(process.returncode, (0, 75, -signal.SIGTERM), error)
                stops += 1
            self.assertGreater(stops, 1)
            if options:
                self.succeed("merge", "out", "--quiet")
            self.check_same()
            shutil.rmtree(self.folder / "out")

    @slow
    def test_shards_go_on_with_what_one_process_has_begun(self):
        self.whole({**ONE, "replications": 1000, "duration": "30m"})
        code = 0
        for tries in range(1, 20):
            with subprocess.Popen([program.FLATLINE, "sweep", "s.json", "--out", "out", "--jobs", "1"], cwd=self.folder,
                                  stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
                time.sleep(0.1 * tries)
                process.send_signal(signal.SIGTERM)
                process.communicate(timeout=PATIENCE_S)
                code = process.returncode
            if (self.folder / "out/.flatline-parts").exists():
                break
            shutil.rmtree(self.folder / "out", ignore_errors=True)
        self.assertEqual(code, 75)
        for number in range(1, 4):
            self.shard(number, 3)
        self.succeed("merge", "out", "--quiet")
        self.check_same()


if __name__ == "__main__":
    main()
