#!/usr/bin/env python3
"""A sweep whose count is too short estimates by itself, and every output has that one answer."""

import csv
import json
import runpy
import signal
import subprocess

import program
from program import WIDE, ProgramTest, flowing, main, small
from tiers import slow

LOSS = 0.05
GRID = small(link={"delay": "1ms..20ms", "loss": LOSS}, duration="20m", faults=[
    {"partition": {"a": "worker", "b": "monitor", "at": "5m", "length": "4s"}}],
    sweep={"interval": ["1s", "2s"], "timeout": ["2.5s", "4.5s", "6.5s", "8.5s"]})
del GRID["down_to"]
RATE = "false_alarms_per_node_month"
ESTIMATING = "too rare to count. Estimating"


class ByItself(ProgramTest):
    def sweep(self, folder, *options, scenario=GRID):
        self.write("s.json", scenario)
        return self.flatline("sweep", "s.json", "--out", folder, "--no-margins", *options, **WIDE)

    def conclusion(self, folder):
        return json.loads((self.folder / folder / "conclusion.json").read_text())

    def rows(self, path):
        with open(self.folder / path, newline="") as file:
            return list(csv.DictReader(file))

    def test_the_conclusion_is_that_of_down_to_and_the_tables_are_those_of_the_count(self):
        self.assertIn(ESTIMATING, self.sweep("own", "--summary").err)
        self.sweep("asked", "--summary", "--down-to", "1/year")
        self.assertNotIn(ESTIMATING, self.sweep("none", "--summary", "--down-to", "none").err)
        self.assertEqual(self.conclusion("own"), self.conclusion("asked"))
        self.assertEqual([self.conclusion(one)["estimated"] for one in ("own", "none")], [True, False])
        self.assertEqual(self.rows("own/cells.csv"), self.rows("none/cells.csv"))
        self.assertIn('href="estimate.csv"', (self.folder / "own/report.html").read_text())
        self.assertEqual(self.rows("own/estimate.csv"), self.rows("asked/cells.csv"))

    def test_the_rows_agree_with_the_formula_within_a_third(self):
        self.sweep("own", "--summary")
        for row in self.rows("own/estimate.csv"):
            interval, timeout = float(row["interval_s"]), float(row["fixed_timeout.timeout_s"])
            monthly = (1 - LOSS) * LOSS ** (timeout // interval) * 30 * 86400 / interval
            if monthly > 0.1:
                self.assertAlmostEqual(float(row[RATE]) / monthly, 1, delta=1 / 3, msg=row)

    def test_a_pipe_and_a_run_only_count_and_a_report_keeps_to_the_latest_sweep(self):
        self.sweep("a")
        self.succeed("run", "s.json", "--summary", "--out", "run")
        self.assertEqual(list(self.folder.glob("*/*estimate*")), [])
        self.assertIn(ESTIMATING, self.succeed("report", "a", "--no-margins").err)
        self.assertNotIn(ESTIMATING, self.succeed("report", "a", "--no-margins").err)
        for options, is_estimated in ((["--down-to", "none"], False), ([], True)):
            self.sweep("a", *options)
            self.succeed("report", "a", "--no-margins")
            self.assertEqual(self.conclusion("a")["estimated"], is_estimated)
            self.assertEqual((self.folder / "a/estimate.csv").exists(), is_estimated)

    def test_the_exit_code_follows_the_estimate_and_a_rare_target_deepens_it(self):
        done = self.sweep("a", "--summary", "--at-most", "0.2/year", scenario={**GRID, "faults": []})
        self.assertEqual((done.code, self.conclusion("a")["choice"]["targets"]), (0, "met"))
        self.assertIn("down to 0.2/year", done.err)
        self.assertNotIn("exit code", done.out)

    def test_a_terminal_a_pipe_shards_and_python_have_the_same_rows(self):
        asked = ["--at-most", "1/month", "--format", "json"]
        shown, piped = self.sweep("shown", "--summary", *asked), self.sweep("piped", *asked)
        for shard in ("1/2", "2/2"):
            self.sweep("shared", "--shard", shard, *asked)
        merged = self.succeed("merge", "shared", "--format", "json", "-j1")
        self.assertEqual([(done.code, done.out) for done in (piped, merged)], [(shown.code, shown.out)] * 2)
        self.assert_python_reads("piped", piped.out)
        self.assertNotIn("--down-to", self.succeed("figure", "piped", "--out", "figure").err)
        for name in (".flatline-counts", ".flatline-estimate", "estimate.csv"):
            (self.folder / "piped" / name).unlink()
        self.assertEqual(self.sweep("piped", *asked).out, piped.out)

    def assert_python_reads(self, folder, printed):
        read = runpy.run_path(str(program.SOURCE / "notebooks/flatline.py"))["read"]
        for own, row in zip(read(self.folder / folder).rows, json.loads(printed), strict=True):
            self.assertEqual(own, {name: value for name, value in row.items() if not name.startswith("targets")})

    def test_a_fault_without_a_rate_that_trips_every_setting_fails_the_sweep(self):
        for folder, repeat in (("once", {}), ("twice", {"every": "2m", "times": 2})):
            cut = {**GRID["faults"][0]["partition"], "length": "30s", **repeat}
            scenario = {**GRID, "faults": [{"partition": cut}]}
            asked = [folder, "--at-most", "1/month", "--format", "json"]
            self.assertEqual(self.sweep(*asked, scenario=scenario).code, 10)
            done = self.sweep(*asked, "--summary", scenario=scenario)
            self.assertEqual((done.code, self.conclusion(folder)["choice"]["targets"]), (10, "met"))
            self.assertIn("because it counts one-off faults", done.err)
            self.assert_python_reads(folder, done.out)

    @slow
    def test_a_team_gets_the_crashes_that_bound_its_time(self):
        scenario = {"nodes": {"node": 100}, "watch": {"swim": {"members": "node", "suspicion": "5s"}}, "duration": "2m",
                    "link": {"round_trip": "20ms"}, "sweep": {"suspicion": [f"{s}s" for s in range(8, 16)]}}
        self.assertEqual(self.sweep("a", "--within", "30s", scenario=scenario).code, 0)
        self.assertEqual([{bool(row["detection_time_p99_s_hi"]) for row in self.rows(table) if row["state"] == "first"}
                          for table in ("a/cells.csv", "a/estimate.csv")], [{False}, {True}])

    def test_a_second_round_offers_a_comparison_that_names_choices_and_settings(self):
        for name, options in (("own", []), ("asked", ["--down-to", "1/year"])):
            for loss in (0.01, LOSS):
                self.write("s.json", {**GRID, "name": name, "faults": [], "link": {"loss": loss}})
                said = self.succeed("sweep", "s.json", "--summary", "--no-margins", *options, **WIDE).out
            lines = self.succeed(*said.partition("Before and now: flatline ")[2].split(), **WIDE).out.splitlines()
            self.assertRegex(lines[1], "^A's choice, timeout 4.5 s, every 1 s, no longer holds in B")
            self.assertRegex(lines[2], "^B's choice, timeout 6.5 s, every 1 s, holds in both")
            self.assertRegex(lines[4], "^B makes more false alarms in [67] of 8 settings")
            self.assertEqual(sum("s, every 2 s" in line for line in lines), 4, lines)

    def test_a_faster_setting_at_the_limit_is_named(self):
        limit = 1.04 * (1 - LOSS) * LOSS ** 4 * 30 * 86400
        said = self.sweep("a", "--summary", "--at-most", f"{limit}/month", scenario={**GRID, "faults": []}).out
        self.assertRegex(said, "timeout 4.5 s, every 1 s .* undecided")

    def test_another_target_takes_the_cache_and_tune_names_the_same_setting(self):
        scenario = {**GRID, "faults": [], "duration": "10d", "sweep": {"timeout": ["2.5s", "4.5s", "6.5s"]}}
        self.sweep("a", "--summary", scenario=scenario)
        done = self.sweep("a", "--summary", "--at-most", "18/month", scenario=scenario)
        self.assertNotIn(ESTIMATING, done.err)
        self.assertEqual(done.out.splitlines()[0], "Use a timeout of 4.5 s.")
        self.assertIn("Use a timeout of 4.5 s.", self.succeed("tune", "s.json", "--at-most", "18/month").out)

    def test_the_cache_can_be_deleted_or_damaged_and_threads_change_no_byte(self):
        self.sweep("a", "--summary", "-j1")
        first = (self.folder / "a/estimate.csv").read_bytes()
        cache = self.folder / "a/.flatline-estimate"
        for spoil in (cache.unlink, lambda: cache.write_text(cache.read_text()[:-500])):
            spoil()
            (self.folder / "a/estimate.csv").unlink()
            self.assertIn(ESTIMATING, self.sweep("a", "--summary", "-j3").err)
            self.assertEqual((self.folder / "a/estimate.csv").read_bytes(), first)
        (self.folder / "a/estimate.csv").unlink()
        self.assertNotIn(ESTIMATING, self.sweep("a", "--summary").err)

    @slow
    def test_ctrl_c_leaves_the_count_whole(self):
        self.write("s.json", {**GRID, "link": {"loss": LOSS, "transport": "tcp"}})
        command = [program.FLATLINE, "sweep", "s.json", "--summary", "--no-margins", "--out", "a", "-j1"]
        with subprocess.Popen(command, cwd=self.folder, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE,
                              text=True) as running:
            next(line for line in running.stderr if ESTIMATING in line)
            running.send_signal(signal.SIGINT)
            self.assertIn("continues the estimate", flowing(running.stderr.read()))
        self.assertEqual(running.returncode, 130)
        self.assertIn("already contains", self.succeed(*command[1:]).err)
        self.succeed(*command[1:-2], "b")
        self.assertEqual(self.rows("a/estimate.csv"), self.rows("b/estimate.csv"))

    @slow
    def test_without_an_estimate_the_headline_names_no_setting(self):
        costly = {**GRID, "sweep": {"interval": [f"{ms}ms" for ms in range(1000, 1400)], "timeout": ["8s", "9s"]}}
        for folder, options, scenario in (("a", ["--down-to", "none"], GRID), ("b", [], costly)):
            shown = self.sweep(folder, "--summary", *options, scenario=scenario).out
            self.assertEqual(shown.splitlines()[0], "The run is too short to choose a setting.")
            self.assertIn("sweep again with --down-to 1/year", shown)

    def test_the_dry_run_includes_the_estimate(self):
        self.assertIn("includes an estimate down to 1/year", self.sweep("a", "--summary", "--dry-run").out)
        self.assertNotIn("estimate", self.sweep("a", "--dry-run").out)


if __name__ == "__main__":
    main()
