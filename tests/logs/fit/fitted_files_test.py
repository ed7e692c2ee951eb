#!/usr/bin/env python3
"""fit takes rotated logs, odd names and flatline's own recordings, and what it proposes can be run."""

import csv
import json
import re
import subprocess

import program
from program import WIDE, ProgramTest, flowing, main, small
from tiers import slow

EPOCH = 1_790_000_000
PAIR = {"worker": 1, "monitor": 1}


def gc_log(numbers):
    return "".join(f"[{n * 60}.000s][info][gc] GC({n}) Pause Young (Normal) (G1 Evacuation Pause) 24M->4M(256M) "
                   f"{10 + n * 7 % 13}.000ms\n" for n in numbers)


def probes(numbers):
    return "time,rtt_ms\n" + "".join(f"{EPOCH + n},{10 + n * 7 % 13}\n" for n in numbers)


class FittedFiles(ProgramTest):
    def fit(self, *arguments):
        return json.loads(self.succeed("fit", *arguments, "--format", "json").out)

    def record(self, **changes):
        self.succeed("run", self.write("s.json", {k: v for k, v in small(nodes=PAIR, **changes).items() if v}),
                     "--record", "beats.csv")
        return (self.folder / "beats.csv").read_text()

    def test_a_rotated_log_is_fitted_as_a_whole(self):
        parts = self.write("gc.log.0", gc_log(range(1, 16))), self.write("gc.log", gc_log(range(16, 31)))
        self.write("all.log", gc_log(range(1, 31)))
        for options in ((), ("--stall", "12ms")):
            whole = self.fit("all.log", *options)
            for files in (parts, parts[::-1]):
                self.assertEqual({**self.fit(*files, *options), "identity": ""}, {**whole, "identity": ""})
        self.refuse(3, ["fit", "gc.log", "all.log"], "cannot be fitted together")

    def test_several_files_of_heartbeats_all_count(self):
        files = self.write("p.csv.1", probes(range(110))), self.write("p.csv", probes(range(110, 220)))
        self.assertEqual(self.fit(*files)["heartbeats"], 220)

    def test_odd_names_give_a_valid_scenario_and_a_command_that_runs(self):
        trace = self.write("a\nb.csv", probes(range(110)))
        for out in ("my network", "-x", "it's", "a\nb c", "a long name " * 9):
            said = self.succeed("fit", trace, "--out=" + out).out
            path = re.search(r"flatline sweep (.*)", said)[1]
            done = subprocess.run(["bash", "-c", f'"$0" validate {path}', program.FLATLINE], cwd=self.folder,
                                  capture_output=True, check=False)
            self.assertEqual(done.returncode, 0, (said, done.stderr))

    def test_an_answer_that_came_too_late_does_not_count_as_waiting(self):
        text = self.record(watch={"pull": {"from": "monitor", "to": "worker", "interval": "1s", "timeout": "900ms"}},
                           detectors=None, faults=[{"stall": {"nodes": "worker", "at": "1m", "length": "3s"}}])
        rows = csv.DictReader(line for line in text.splitlines() if not line.startswith("#"))
        self.assertEqual({row["waited_ns"] for row in rows}, {"0"})

    def test_a_sender_that_drifts_has_a_clock_of_its_own(self):
        self.assertIn("# clocks: two", self.record(duration="10m", clocks=[{"nodes": "worker", "drift_ppm": 100}]))
        self.assertIn("two clocks", self.fit("beats.csv")["remarks"])

    @slow
    def test_later_detection_is_no_agreement(self):
        bursty = {"calm_mean": "30m", "busy_mean": "3m", "factor": 100}
        self.record(duration="8h", link={"delay": {"lognormal": {"median": "20ms", "sigma": 0.6}}}, faults=[
            {"stall": {"nodes": "worker", "mean_time_between": "2m", "length": "1s..6s", "bursty": bursty}}])
        said = flowing(self.succeed("fit", "beats.csv", "--out", "f", **WIDE).out)
        check = json.loads((self.folder / "f/fit.json").read_text())["against_replay"]
        times = check["detection_time_p99"]
        self.assertAlmostEqual(times["recording_s"], times["timeout_s"], delta=0.1)
        self.assertGreater(times["scenario_s"], 1.1 * times["recording_s"])
        self.assertEqual((check["agrees"], times["agrees"]), (False, False))
        self.assertIn("99 % of crashes are detected within", said)

    def test_checks_at_a_period_need_no_interval_in_the_trace(self):
        trace = self.write("p.csv", probes(range(500)))
        row, = json.loads(self.succeed("replay", trace, "--detector", "fixed_timeout", "--set", "timeout=3s",
                                       "--set", "check_every=1s", "--format", "json").out)
        # A crash comes half an interval after a heartbeat, and waits half a period for the check.
        self.assertAlmostEqual(row["detection_time_mean_s"], 3, delta=0.07)


if __name__ == "__main__":
    main()
