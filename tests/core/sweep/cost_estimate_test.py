#!/usr/bin/env python3
"""What --dry-run foresees. Runs alone (tests/CMakeLists.txt): it compares times."""

import os
import resource
import shutil
import subprocess

import program
from program import ProgramTest, main, small
from tiers import slow


class DryRun(ProgramTest):
    # The promise is a factor of two. Processor time is compared, not time on the wall, so a busy machine does not
    # count; what is left is how evenly its caches serve.
    WITHIN = 2
    # Something else may still disturb the dry run or the sweep; a forecast that is wrong by itself is wrong each time.
    TRIES = 3

    def check_foreseen(self, scenario):
        self.write("s.json", scenario)
        tries = []
        while len(tries) < self.TRIES:
            tries.append(self.foreseen_and_taken())
            foreseen, taken = tries[-1]
            if taken / self.WITHIN < foreseen < taken * self.WITHIN:
                return
        self.fail(f"{scenario['name']}: foreseen and taken, each time: {tries}")

    def foreseen_and_taken(self):
        plan = self.succeed("sweep", "s.json", "--dry-run").out
        foreseen = float(plan.split("about ")[1].split(" s on one core")[0])
        shutil.rmtree(self.folder / "results", ignore_errors=True)  # what is there would not be simulated again
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        with open(os.devnull, "wb") as nothing:
            subprocess.run([program.FLATLINE, "sweep", "s.json", "--jobs", "1", "--quiet"], cwd=self.folder,
                           stdout=nothing, check=True)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        return foreseen, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime

    @slow
    def test_a_dry_run_foresees_the_time_within_a_factor_of_two(self):
        exponential = {"delay": {"exponential": {"mean": "20ms"}}, "loss": 0.01}
        self.check_foreseen(small(name="thousand timeouts", nodes={"worker": 50, "monitor": 1}, link=exponential,
                                  duration="12h", sweep={"timeout": {"from": "2s", "to": "20s", "points": 1000}}))
        self.check_foreseen(small(name="many worlds", link={"delay": {"gamma": {"shape": 2, "scale": "20ms"}}},
                                  sweep={"shape": {"from": 1, "to": 4, "step": 0.01}}))
        self.check_foreseen(small(name="slow detector", duration="10d",
                                  detectors=[{"satzger_histogram": {"threshold": 0.9}}],
                                  sweep={"interval": ["1s", "2s", "10s"]}))


if __name__ == "__main__":
    main()
