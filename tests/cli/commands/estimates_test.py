#!/usr/bin/env python3
"""Results of --down-to in merge, verify and compare."""

from program import ProgramTest, digest, main, small
from tiers import slow

STALLS = {"stall": {"nodes": "worker", "mean_time_between": "2h",
                    "length": {"lognormal": {"median": "200ms", "sigma": 1}}}}
GRID = small(faults=[STALLS], sweep={"interval": ["500ms", "1s"], "timeout": ["1.5s", "3.2s", "6.2s"]})


class Estimates(ProgramTest):
    @slow
    def test_threads_shards_and_verify_give_the_same_bytes(self):
        self.write("s.json", {**GRID, "down_to": "1/year"})
        self.succeed("sweep", "s.json", "--out", "one", "-j1")
        self.succeed("sweep", "s.json", "--out", "events", "-j2", "--engine", "event")
        for shard in (1, 2, 3):
            self.succeed("sweep", "s.json", "--out", "shared", "--shard", f"{shard}/3")
        self.succeed("merge", "shared")
        self.assertEqual(len({digest(self.folder / name) for name in ("one", "events", "shared")}), 1)
        self.assertIn("Verified", self.succeed("verify", "shared").out)

    @slow
    def test_a_world_that_shards_share_is_estimated_by_the_merge(self):
        self.write("s.json", small(nodes={"worker": 40, "monitor": 1}, duration="20d", down_to="1/year",
                                   detectors=[{"fixed_timeout": {"timeout": "4.5s"}}]))
        self.succeed("sweep", "s.json", "--out", "one")
        for shard in (1, 2):
            self.succeed("sweep", "s.json", "--out", "shared", "--shard", f"{shard}/2")
        self.succeed("merge", "shared")
        self.assertEqual(digest(self.folder / "one"), digest(self.folder / "shared"))

    @slow
    def test_a_run_that_was_shortened_is_verified(self):
        self.write("s.json", small(nodes={"worker": 100, "monitor": 1}, duration="400d",
                                   detectors=[{"fixed_timeout": {"timeout": "4.5s"}}]))
        self.succeed("run", "s.json", "--down-to", "1/year", "--out", "short")
        self.assertIn("Verified", self.succeed("verify", "short").out)

    def test_a_gate_of_compare_tests_the_counts_of_an_estimated_folder(self):
        self.write("s.json", GRID)
        self.succeed("sweep", "s.json", "--out", "counted")
        self.succeed("sweep", "s.json", "--out", "estimated", "--down-to", "once a year")
        self.succeed("sweep", "s.json", "--out", "lossy", "--down-to", "once a year", "--set", "loss=0.2")
        self.assertEqual([self.flatline("compare", "counted", other, "--fail-if", "worse").code
                          for other in ("estimated", "lossy")], [0, 10])


if __name__ == "__main__":
    main()
