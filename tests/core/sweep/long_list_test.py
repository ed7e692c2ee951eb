#!/usr/bin/env python3
"""Each entry of a long list in `watch` is planned without the groups of the other entries."""

import csv
import io
import resource

from program import ProgramTest, flowing, main
from tiers import slow


def system(groups, entries=None):
    names = [f"g{i}" for i in range(groups)]
    watch = [{"push": {"from": name, "to": "monitor", "interval": f"{500 + 5 * (i % 100)}ms"}}
             for i, name in enumerate(names[:entries])]
    return {"nodes": {**dict.fromkeys(names, 3), "monitor": 1}, "watch": watch, "duration": "10m", "down_to": "none",
            "link": {"delay": "2ms", "loss": 0.1}, "detectors": [{"fixed_timeout": {"timeout": "1500ms"}}],
            "faults": [{"stall": {"nodes": names, "mean_time_between": "1m", "length": "2s"}}]}


class LongList(ProgramTest):
    def mistakes(self, scenario):
        done = self.succeed("run", self.write("s.json", scenario), "--format", "csv", "-q")
        return [int(row["mistakes"]) for row in csv.DictReader(io.StringIO(done.out))]

    def test_entries_have_the_rows_of_a_short_list(self):
        short = self.mistakes(system(14, 9))
        self.assertGreater(min(short), 10)
        self.assertEqual(self.mistakes(system(14))[:9], short)

    def test_the_folder_keeps_the_whole_cluster(self):
        self.succeed("run", self.write("s.json", system(14)), "--out", "r", "-q")
        self.succeed("report", "r")
        done = self.succeed("run", "r/scenario.json", "--out", "again", "-q")
        self.assertEqual((self.folder / "again/cells.csv").read_text(), (self.folder / "r/cells.csv").read_text(), done)

    def test_a_problem_of_a_late_entry_knows_all_groups(self):
        scenario = system(14)
        scenario["nodes"]["gateway"] = 1
        scenario["watch"][12]["push"]["to"] = "gatewey"
        done = self.flatline("validate", self.write("s.json", scenario))
        self.assertNotEqual(done.code, 0)
        self.assertIn('"gateway"', flowing(done.err))

    def test_all_still_means_every_group(self):
        scenario = system(14)
        scenario["watch"].append({"ring": {"members": "all", "interval": "1s"}})
        alone = self.mistakes({**scenario, "watch": scenario["watch"][-1]})
        self.assertEqual(self.mistakes(scenario)[-1:], alone)

    @slow
    def test_many_kinds_of_nodes_need_little_memory(self):
        links = [{"from": f"n/{i}", "to": "m", "loss": 0.0001 * (i + 1)} for i in range(400)]
        scenario = {"nodes": {"n": 400, "m": 1}, "watch": {"push": {"from": "n", "to": "m", "interval": "1s"}},
                    "links": links, "duration": "1m", "down_to": "1/day",
                    "detectors": [{"phi_normal": {"window": 100}}], "sweep": {"threshold": [4, 6, 8, 10, 12, 14]}}
        self.succeed("sweep", self.write("s.json", scenario), "--format", "csv", "-q")
        self.assertLess(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss, 250_000)  # In kB.

    @slow
    def test_the_work_grows_in_step_with_the_list(self):
        def seconds(groups):
            before = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime
            self.succeed("validate", self.write("s.json", system(groups)))
            return resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime - before
        self.assertLess(seconds(2000), 30 * seconds(200))  # 10 if it does, and 100 if it grows with the square.


if __name__ == "__main__":
    main()
