#!/usr/bin/env python3
"""A job that takes minutes or gigabytes says so at once, and only one that cannot fit is refused."""

import os
import re
import resource
import select
import subprocess

import program
from program import ProgramTest, flowing, main, small
from tiers import slow

TIMEOUT = [{"fixed_timeout": {"timeout": "9s"}}]
MOST_SECONDS = 2  # of processor time, until the remark


def cluster(nodes, watch, **more):
    return {"nodes": {"node": nodes}, "watch": watch, "duration": "1m", **more}


def limit_memory():
    resource.setrlimit(resource.RLIMIT_AS, (4 * 10**9, 4 * 10**9))
    resource.setrlimit(resource.RLIMIT_CPU, (MOST_SECONDS, MOST_SECONDS))


class LargeJobs(ProgramTest):
    def first_words(self, scenario, *options):
        """What the program says before it is stopped, and its exit code if it ends by itself."""
        self.write("s.json", scenario)
        with subprocess.Popen([program.FLATLINE, "sweep", "s.json", "-j1", *options], cwd=self.folder,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, preexec_fn=limit_memory) as process:
            said = b""
            while b"job takes" not in said or select.select([process.stdout], [], [], 0.1)[0]:
                if not (more := os.read(process.stdout.fileno(), 4096)):
                    return flowing(said.decode()), process.wait()
                said += more
            process.kill()
        return flowing(said.decode()), None

    def setUp(self):
        super().setUp()
        if subprocess.run([program.FLATLINE, "--version"], preexec_fn=limit_memory, capture_output=True).returncode:
            self.skipTest("a sanitizer needs more address space")

    def test_a_world_too_large_for_a_trial_gets_a_guess(self):
        everybody = {"all_to_all": {"members": "node", "interval": "1s"}}
        said, _ = self.first_words(cluster(100_000, everybody, detectors=TIMEOUT))
        self.assertRegex(said, r"The whole job takes about [\d.]+ (h|d) on one core\. That time is a guess")

    def test_memory_that_is_only_likely_is_named_and_not_refused(self):
        said, code = self.first_words(cluster(100_000, {"raft": {"members": "node"}}))
        self.assertRegex(said, r"may need [\d.]+ GB of memory")
        self.assertIsNone(code)

    def test_state_that_cannot_fit_is_refused_with_its_cause(self):
        for scenario in (cluster(100_000, {"gossip": {"members": "node", "fail_after": "20s"}}),
                         cluster(5000, {"gossip": {"members": "node", "style": "cassandra"}}, detectors=TIMEOUT)):
            said, code = self.first_words(scenario)
            self.assertEqual(code, 1, said)
            self.assertRegex(said, r"keep state about each other, which takes at least [\d.]+ GB")
            self.assertFalse((self.folder / "results").exists())
            self.assertEqual(self.first_words(scenario, "--dry-run")[1], 0)

    def test_very_frequent_faults_count_as_work(self):
        pauses = {"stall": {"nodes": "worker", "mean_time_between": "1ns", "length": "1ns"}}
        said, _ = self.first_words(small(faults=[pauses]))
        self.assertRegex(said, r"The whole job takes about [\d.]+ (h|d) on one core")

    @slow
    def test_a_long_run_is_measured_first(self):
        said, _ = self.first_words(small(duration="30y", nodes={"worker": 200, "monitor": 1}, link={"loss": 0.05}))
        self.assertTrue(re.search(r"The whole job takes about [\d.]+ (min|h) on one core", said), said)
        self.assertNotIn("guess", said)

    @slow
    def test_a_long_set_up_does_not_hide_the_cost_of_heartbeats(self):
        # These 5 * 10^10 heartbeats take about two minutes, and the test allows a factor of 10 for the machine.
        # A forecast from the noise of the set-up says a second, or hours.
        self.write("s.json", small(nodes={"worker": 2000, "monitor": 1}, duration="300d",
                                   sweep={"timeout": [f"{3000 + 7 * step}ms" for step in range(1000)]}))
        for _ in range(3):
            said = self.succeed("sweep", "s.json", "--dry-run").out
            self.assertRegex(said, r"about (1?\d(\.\d+)? min|\d{2,3} s) on one core")

    @slow
    def test_files_that_are_too_large_for_the_memory_are_passed_over(self):
        answer = self.succeed("sweep", self.write("s.json", small(sweep={"timeout": ["3s", "9s"]})), "--summary",
                              "--out", "o").out
        for name in "curves.csv", ".flatline-findings":
            with open(self.folder / "o" / name, "ab") as file:
                file.truncate(300 * 10**6)
        done = subprocess.run([program.FLATLINE, "report", "o", "--summary", "-j1"], cwd=self.folder, text=True,
                              capture_output=True, check=False,
                              preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_AS, (250 * 10**6,) * 2))
        self.assertEqual((done.returncode, done.stdout.split("\n")[0]), (0, answer.split("\n")[0]), done)

    def test_a_small_job_gets_no_remark(self):
        said, code = self.first_words(small())
        self.assertEqual(code, 0)
        self.assertNotIn("The whole job takes", said)


if __name__ == "__main__":
    main()
