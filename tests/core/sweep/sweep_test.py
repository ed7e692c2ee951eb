#!/usr/bin/env python3
"""Sweeps that can be trusted: no stale result, no idle axis, no condition that is nonsense, no broken folder."""

import json
import re
import signal
import subprocess
import time

import program
from program import ProgramTest, digest, main, small
from tiers import slow

FINISHED = ["cells.csv", "detection.csv", "manifest.json", "mistakes.csv", "scenario.json", "timeline.csv"]
PATIENCE_S = 120  # for a slow machine; nothing is measured by it


def names_in(folder):
    return sorted(str(p.relative_to(folder)) for p in folder.rglob("*") if p.is_file())


class Files(ProgramTest):
    def test_correcting_a_text_keeps_a_finished_sweep_and_shows_the_new_text(self):
        self.write("s.json", small(why="to se"))
        self.succeed("sweep", "s.json", "--out", "out")
        cells = (self.folder / "out/cells.csv").stat()
        self.write("s.json", "// A comment.\n" + json.dumps(small(why="to see", expect="much", name="better")))
        again = self.succeed("sweep", "s.json", "--out", "out")
        self.assertIn("already contains this result", again.err)
        self.assertEqual((self.folder / "out/cells.csv").stat().st_mtime_ns, cells.st_mtime_ns)
        self.assertEqual(names_in(self.folder / "out"), FINISHED)
        self.assertEqual(json.loads((self.folder / "out/scenario.json").read_text())["why"], "to see")
        self.assertEqual(json.loads((self.folder / "out/manifest.json").read_text())["name"], "better")
        self.succeed("report", "out")
        self.assertIn("to see", (self.folder / "out/report.html").read_text())


class Axes(ProgramTest):
    def check_refused(self, sweep, *fragments, **changes):
        self.write("s.json", small(sweep=sweep, **changes))
        self.refuse(3, ["sweep", "s.json"], "s.json:", *fragments)

    def test_an_axis_over_a_whole_detector_or_its_guard_is_refused(self):
        one, other = {"fixed_timeout": {"timeout": "2s"}}, {"nfd_s": {"shift": "1s"}}
        self.check_refused({"/detectors/0": [one, other]}, '/sweep/"/detectors/0"', "side by side")
        self.check_refused({"/detectors": [[one], [other, one]]}, '/sweep/"/detectors"', "side by side")
        self.check_refused({"/detectors/0/fixed_timeout": [{"timeout": "2s"}, {"timeout": "3s"}]}, "side by side")
        self.check_refused({"/detectors/0/label": ["a", "b"]}, "cannot set /detectors/0/label")
        self.check_refused({"/detectors/0/guard": [{"pause": "1s"}, {"pause": "9s"}]}, '"pause" and "hold"')

    def test_an_axis_that_changes_nothing_is_refused(self):
        self.check_refused({"/why": ["a", "b"]}, "changes nothing")
        self.check_refused({"timeout": ["1s", "1000ms"]}, "changes nothing")
        self.check_refused({"/sweep/loss": [[0.1], [0.2]]}, "changes nothing")

    def test_an_axis_that_would_undo_another_is_refused(self):
        link = {"delay": {"exponential": {"mean": "20ms"}}}
        laws = [{"exponential": {"mean": "1ms"}}, {"exponential": {"mean": "2ms"}}]
        self.check_refused({"mean": ["5ms", "6ms"], "delay": laws}, 'undoes the axis "mean"', link=link)
        self.write("s.json", small(link=link, sweep={"delay": laws, "mean": ["5ms", "6ms"]}))
        self.succeed("sweep", "s.json", "--dry-run")

    def test_a_condition_compares_durations_with_durations_and_words_with_their_own(self):
        axes = {"timeout": ["1s", "2s", "4s"], "order": ["any", "fifo"]}
        self.check_refused({**axes, "where": "timeout > 3"}, "/sweep/where", "a duration and a number", "3s")
        self.check_refused({**axes, "where": "timeout + 1 > 3s"}, "a duration and a number", "1s")
        self.check_refused({**axes, "where": "order == 7"}, '"any" or "fifo"')
        self.check_refused({**axes, "where": "order == fivo"}, "fifo")
        self.check_refused({**axes, "where": "order < fifo"}, "no order")
        self.write("s.json", small(sweep={**axes, "where": "order == fifo and timeout > 1s"}))
        self.assertIn("2 combinations", self.succeed("sweep", "s.json", "--dry-run").out)


class ShortNames(ProgramTest):
    def test_a_short_name_that_means_several_things_is_refused_with_the_full_ones(self):
        both = [{"fixed_timeout": {"timeout": "2s"}}, {"health_check": {}}]
        places = ("/watch/push/interval", "/detectors/1/health_check/interval")
        self.write("s.json", small())
        self.assertIn("2 simulations", self.succeed("sweep", "s.json", "--axis", "interval=1s,5s", "--dry-run").out)
        self.write("s.json", small(detectors=both))
        self.refuse(3, ["sweep", "s.json", "--axis", "interval=1s,5s"], *places)
        self.refuse(2, ["run", "s.json", "--set", "interval=5s"], *places)
        full = self.succeed("sweep", "s.json", "--axis", "/watch/push/interval=1s,5s", "--dry-run")
        self.assertIn("2 simulations", full.out)
        self.assertIn("1 simulation,", self.succeed("sweep", "s.json", "--axis", "health_check.interval=1s,5s",
                                               "--dry-run").out)

    def test_the_same_key_of_different_faults_needs_its_full_name(self):
        faults = [{"crash": {"nodes": "worker", "at": "1m", "every": "10m", "recover_after": "1m"}},
                  {"stall": {"nodes": "worker", "at": "2m", "every": "7m", "length": "1s"}}]
        self.write("s.json", small(faults=faults))
        self.refuse(2, ["run", "s.json", "--set", "every=5m"], "/faults/0/crash/every", "/faults/1/stall/every")


class OneFolder(ProgramTest):
    LONG = small(name="long", duration="5h", sweep={"interval": [f"{i}ms" for i in range(10, 60)]})

    def start(self, *arguments):
        process = subprocess.Popen([program.FLATLINE, "sweep", "s.json", "--jobs", "1", *arguments], cwd=self.folder,
                                   stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        self.addCleanup(process.stdout.close)
        self.addCleanup(process.stderr.close)
        return process

    def wait_for(self, path):
        end = time.monotonic() + PATIENCE_S
        while not (self.folder / path).exists():
            self.assertLess(time.monotonic(), end, f"no {path} in time")
            time.sleep(0.005)

    def test_a_second_process_is_told_who_works_in_the_folder(self):
        self.write("s.json", self.LONG)
        first = self.start("--out", "out")
        self.wait_for("out/plan.json")
        second = self.flatline("sweep", "s.json", "--out", "out")
        self.assertEqual((second.code, second.out), (4, ""))
        self.assertIn(f"process {first.pid} on ", second.err)
        self.assertIn("at work in this folder", second.err)
        self.assertIsNone(first.poll(), "the first process was disturbed")
        # The lock ends with its process, however that ends.
        first.send_signal(signal.SIGKILL)
        first.wait()
        third = self.start("--out", "out")
        time.sleep(0.5)
        self.assertIsNone(third.poll(), "the folder of a killed process stayed locked")

    def test_many_processes_at_once_leave_whole_folders(self):
        self.write("s.json", small(sweep={"loss": [i / 100 for i in range(40)]}))
        processes = [self.start("--out", "out") for _ in range(6)]
        codes = sorted(process.wait(PATIENCE_S) for process in processes)
        self.assertEqual(codes[0], 0)
        self.assertLessEqual(set(codes), {0, 4})
        self.assertEqual(names_in(self.folder / "out"), FINISHED)
        self.succeed("sweep", "s.json", "--out", "whole")
        self.assertEqual(digest(self.folder / "out"), digest(self.folder / "whole"))

    def test_plans_started_at_once_without_a_folder_get_one_each(self):
        self.write("s.json", small())
        processes = [self.start("--seed", str(seed)) for seed in range(5)]
        self.assertEqual([process.wait(PATIENCE_S) for process in processes], [0] * 5)
        folders = sorted((self.folder / "results").iterdir())
        self.assertEqual(len({digest(folder) for folder in folders}), 5)
        for folder in folders:
            self.assertEqual(names_in(folder), FINISHED)

    @slow
    def test_the_parts_of_many_worlds_are_kept_in_one_file(self):
        self.write("s.json", small(duration="10m", sweep={"loss": [i / 1000 for i in range(900)]}))
        process = self.start("--out", "out")
        end = time.monotonic() + PATIENCE_S
        parts = self.folder / "out/.flatline-parts"
        while not parts.exists() or parts.stat().st_size < 100_000:
            self.assertIsNone(process.poll(), "it ended before it could be stopped")
            self.assertLess(time.monotonic(), end)
            time.sleep(0.002)
        process.send_signal(signal.SIGKILL)
        process.wait()
        self.assertEqual(names_in(self.folder / "out"),
                         [".flatline-begun", ".flatline-parts", "plan.json", "scenario.json"])
        stored = parts.read_bytes()
        # The signal can cut off the part that is being written, and only whole parts are resumed.
        kept = sum(header.end() + int(header[1]) <= len(stored)
                   for header in re.finditer(rb"part \d+ (\d+) [0-9a-f]{64}\n", stored))
        again = self.succeed("sweep", "s.json", "--out", "out")
        self.assertIn(f"resuming: {kept} of 900 simulations are done", again.err)
        self.assertEqual(names_in(self.folder / "out"), FINISHED)


class SeveralWays(ProgramTest):
    PUSH = {"push": {"from": "worker", "to": "monitor", "interval": "1s"}}
    CHECKS = {"pull": {"from": "monitor", "to": "worker", "interval": "10s", "deep": True}}

    def test_a_list_of_protocols_runs_side_by_side(self):
        self.write("s.json", small(watch=[self.PUSH, self.CHECKS], sweep={"timeout": ["2s", "3s"]}))
        self.write("swept.json", small(sweep={"watch": [self.PUSH, self.CHECKS]}))
        both = self.succeed("run", "s.json", "--format", "csv").out
        self.assertEqual(both, self.succeed("sweep", "swept.json", "--format", "csv").out)
        self.assertGreater(len(self.succeed("sweep", "s.json", "--format", "csv").out), len(both))

    def test_what_is_stored_of_several_protocols_gives_the_same_again(self):
        # The first one judges by itself: the detectors are for the other.
        ways = [{"swim": {"members": "worker"}}, self.PUSH]
        self.write("list.json", small(nodes={"worker": 3, "monitor": 1}, watch=ways))
        self.write("axis.json", small(nodes={"worker": 3, "monitor": 1}, watch=ways[0],
                                      sweep={"watch": ways}))
        for command, scenario in (("run", "list.json"), ("sweep", "list.json"), ("sweep", "axis.json")):
            with self.subTest(command=command, scenario=scenario):
                name = f"{command}-{scenario}"
                self.succeed(command, scenario, "--out", name)
                self.succeed(command, f"{name}/scenario.json", "--out", f"{name}-again")
                self.assertEqual(digest(self.folder / name), digest(self.folder / f"{name}-again"))
        # Detectors that only a later protocol needs belong to the question, too.
        self.write("axis.json", small(nodes={"worker": 3, "monitor": 1}, watch=ways[0], sweep={"watch": ways},
                                      detectors=[{"fixed_timeout": {"timeout": "2s"}}]))
        self.succeed("sweep", "axis.json", "--out", "one")
        self.write("axis.json", small(nodes={"worker": 3, "monitor": 1}, watch=ways[0], sweep={"watch": ways},
                                      detectors=[{"nfd_s": {"shift": "2s"}}]))
        self.refuse(4, ["sweep", "axis.json", "--out", "one"], "another plan", "/detectors/0")


class Forecast(ProgramTest):
    # Nothing goes wrong in these; sent_per_second() promises a third.
    WAYS = {"swim": {"members": "worker"}, "gossip": {"members": "worker", "fail_after": "60s", "fan_out": 3},
            "memberlist": {"members": "worker"}, "raft": {"members": "worker"},
            "vrrp": {"members": "worker", "priority_step": 1}, "totem": {"members": "worker"},
            "lease": {"holders": "worker", "grantors": "server", "ttl": "15s"},
            "session": {"clients": "worker", "servers": "server", "timeout": "30s"},
            "quorum": {"monitors": "server", "of": "worker"},
            "controller": {"controller": "monitor", "nodes": "worker", "evict": {}}}

    def check_foreseen(self, watch, nodes):
        scenario = small(nodes=nodes, watch=watch, link={"delay": "1ms"}, duration="10m", warm_up="10s")
        del scenario["detectors"]
        self.write("s.json", scenario)
        plan = self.succeed("sweep", "s.json", "--dry-run").out
        foreseen = int(re.search(r"([\d,]+) heartbeats", plan)[1].replace(",", ""))
        row = json.loads(self.succeed("run", "s.json", "--format", "json", "--quiet").out)[0]
        sent = row["messages_per_s"] * 610
        self.assertLess(abs(foreseen / sent - 1), 1 / 3, (watch, foreseen, sent))

    @slow
    def test_a_dry_run_foresees_what_members_send(self):
        for name, settings in self.WAYS.items():
            self.check_foreseen({name: settings}, {"worker": 12, "server": 3, "monitor": 1})
        for product in ("redis_cluster", "orleans"):
            everybody = {"monitors": "worker", "of": "worker", "product": product}
            self.check_foreseen({"quorum": everybody}, {"worker": 30})


if __name__ == "__main__":
    main()
