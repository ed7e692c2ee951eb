#!/usr/bin/env python3
"""The question decides what is estimated, and every output has that one table."""

import csv
import json
import runpy
import signal
import subprocess

import program
from program import WIDE, ProgramTest, main, small
from tiers import slow

LOSS = 0.05
GRID = small(link={"delay": "1ms..20ms", "loss": LOSS}, duration="20m", faults=[
    {"partition": {"a": "worker", "b": "monitor", "at": "5m", "length": "4s"}}],
    sweep={"interval": ["1s", "2s"], "timeout": ["2.5s", "4.5s", "6.5s", "8.5s"]}, prefer="fast",
    current="none")
del GRID["down_to"]
RATE = "false_alarms_per_node_month"


class ByItself(ProgramTest):
    def sweep(self, folder, *options, scenario=GRID):
        self.write("s.json", scenario)
        return self.flatline("sweep", "s.json", "--out", folder, "--no-margins", *options, **WIDE)

    def conclusion(self, folder):
        return json.loads((self.folder / folder / "conclusion.json").read_text())

    def rows(self, path):
        with open(self.folder / path, newline="") as file:
            return list(csv.DictReader(file))

    def estimated(self, folder):
        return [row.get("estimated") for row in self.rows(f"{folder}/cells.csv")]

    def test_a_sweep_has_the_table_and_the_conclusion_of_down_to(self):
        self.sweep("own", "--summary")
        self.sweep("piped")
        self.sweep("asked", "--summary", "--down-to", "1/year")
        self.sweep("none", "--summary", "--down-to", "none")
        self.assertEqual(self.conclusion("own"), self.conclusion("asked"))
        self.assertEqual([self.conclusion(one)["estimated"] for one in ("own", "none")], [True, False])
        self.assertEqual([self.rows(f"{one}/cells.csv") for one in ("own", "piped")],
                         [self.rows("asked/cells.csv")] * 2)
        self.assertEqual(*([row["mistakes"] for row in self.rows(f"{one}/cells.csv")] for one in ("own", "none")))
        self.assertEqual(list(self.folder.glob("*/*estimate*")), [])

    def test_the_rows_agree_with_the_formula_within_a_third(self):
        self.sweep("own")
        for row in self.rows("own/cells.csv"):
            interval, timeout = float(row["interval_s"]), float(row["fixed_timeout.timeout_s"])
            monthly = (1 - LOSS) * LOSS ** (timeout // interval) * 30 * 86400 / interval
            if monthly > 0.1:
                self.assertAlmostEqual(float(row[RATE]) / monthly, 1, delta=1 / 3, msg=row)

    def test_a_run_estimates_only_for_a_limit_on_false_alarms(self):
        self.write("s.json", {**GRID, "faults": []})
        for folder, options in ("plain", []), ("time", ["--within", "1m"]), ("rate", ["--at-most", "1/month"]):
            self.succeed("run", "s.json", "--set", "timeout=8.5s", "--summary", "--out", folder, *options)
            self.assertEqual(self.conclusion(folder)["estimated"], folder == "rate")

    def test_a_stored_scenario_repeats_with_the_same_bytes(self):
        for folder, options, stored in ("own", [], None), ("none", ["--down-to", "none"], "none"):
            self.sweep(folder, *options)
            self.assertEqual(json.loads((self.folder / folder / "scenario.json").read_text()).get("down_to"), stored)
            self.succeed("sweep", f"{folder}/scenario.json", "--out", folder + "-again", "-j3")
            self.assertEqual(*((self.folder / one / "cells.csv").read_bytes() for one in (folder, folder + "-again")))

    def test_a_folder_has_the_table_of_its_latest_question(self):
        for options, is_estimated in ([], True), (["--down-to", "none"], False), ([], True):
            self.sweep(f"fresh-{is_estimated}", *options)
            self.sweep("a", *options)
            self.assertEqual([path.name for kind in ("html", "svg", "png") for path in self.folder.glob(f"a/*.{kind}")],
                             [])
            self.succeed("report", "a", "--no-margins")
            self.assertEqual(self.conclusion("a")["estimated"], is_estimated)
            self.assertEqual(self.rows("a/cells.csv"), self.rows(f"fresh-{is_estimated}/cells.csv"))

    def test_the_exit_code_follows_the_estimate_and_a_rare_target_deepens_it(self):
        self.sweep("a", scenario={**GRID, "faults": []})
        done = self.sweep("a", "--why", "--at-most", "0.2/year", scenario={**GRID, "faults": []})
        self.assertEqual((done.code, self.conclusion("a")["choice"]["targets"]), (0, "met"))
        self.assertIn("down to once in 5 years", done.out)

    def test_a_row_that_the_count_knows_well_keeps_its_count(self):
        scenario = {**GRID, "faults": [], "duration": "1d", "sweep": {"timeout": ["1.5s", "6.5s"]}}
        self.sweep("own", scenario=scenario)
        self.sweep("none", "--down-to", "none", scenario=scenario)
        own, none = ([row[RATE] for row in self.rows(f"{one}/cells.csv")] for one in ("own", "none"))
        self.assertEqual(own[0], none[0])
        self.assertGreater(float(own[1]), 0)
        self.assertEqual(self.estimated("own"), [
            "down to 1/year; counted, because the ordinary run has enough false alarms", "down to 1/year"])

    def test_a_count_with_far_more_alarms_from_restarts_refutes_the_estimate(self):
        """After each of 72 restarts a day, a slow start can confuse phi. The estimate has no crashes."""
        crash = {"nodes": "worker", "at": "10m", "every": "20m", "recover_after": "30s", "slow_start": "20s"}
        self.write("s.json", small(link={"round_trip": "2ms", "jitter": "200us"}, faults=[{"crash": crash}],
                                   detectors=[{"phi_normal": {"threshold": 8}}], duration="1d", down_to="1/year"))
        done = self.flatline("run", "s.json", "--at-most", "1/month", "--format", "json")
        row, = json.loads(done.out)
        self.assertGreater(row["mistakes"], 5)
        self.assertEqual((done.code, row["targets"]), (10, "missed"))

    def test_until_decided_takes_a_limit(self):
        self.write("s.json", {**GRID, "faults": []})
        self.succeed("run", "s.json", "--set", "timeout=8.5s", "--until-decided", "--at-most", "1/month")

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
            self.assertEqual((done.code, self.conclusion(folder)["choice"]["targets"]), (10, "missed"))
            self.assertRegex(done.err, r"No (listed )?setting meets your limits.*\nApart from the partition")
            self.assert_python_reads(folder, done.out)

    @slow
    def test_a_team_gets_the_crashes_that_bound_its_time(self):
        scenario = {"nodes": {"node": 100}, "watch": {"swim": {"members": "node", "suspicion": "5s"}}, "duration": "2m",
                    "link": {"round_trip": "20ms"}, "sweep": {"suspicion": [f"{s}s" for s in range(8, 16)]}}
        self.assertEqual(self.sweep("a", "--within", "30s", scenario=scenario).code, 0)
        self.assertTrue(all(row["detection_time_p99_s_hi"] for row in self.rows("a/cells.csv")
                            if row["state"] == "first"))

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

    def test_another_target_takes_the_stored_table_and_tune_names_the_same_setting(self):
        scenario = {**GRID, "faults": [], "duration": "10d", "sweep": {"timeout": ["2.5s", "4.5s", "6.5s"]}}
        self.sweep("a", "--summary", scenario=scenario)
        done = self.sweep("a", "--summary", "--at-most", "18/month", scenario=scenario)
        self.assertIn("already contains", done.err)
        self.assertEqual(done.out.splitlines()[0], "Recommended: a timeout of 4.5 s.")
        self.assertIn("Recommended: a timeout of 4.5 s.", self.succeed("tune", "s.json", "--at-most", "18/month").out)

    @slow
    def test_a_sweep_that_is_stopped_in_its_estimate_goes_on_to_the_same_table(self):
        self.write("s.json", {**GRID, "link": {"loss": LOSS, "transport": "tcp"}})
        command = [program.FLATLINE, "sweep", "s.json", "--down-to", "1/year", "-j1", "--out"]
        with subprocess.Popen([*command, "a"], cwd=self.folder, stdout=subprocess.DEVNULL,
                              stderr=subprocess.DEVNULL) as running:
            while not (self.folder / "a/scenario.json").exists():
                self.assertIsNone(running.poll())
            running.send_signal(signal.SIGINT)
        self.assertEqual(running.returncode, 130)
        for folder in "ab":
            self.succeed(*command[1:], folder)
        self.assertEqual(self.rows("a/cells.csv"), self.rows("b/cells.csv"))

    @slow
    def test_without_an_estimate_the_headline_names_no_setting(self):
        costly = {**GRID, "sweep": {"interval": [f"{ms}ms" for ms in range(1000, 1400)], "timeout": ["8s", "9s"]}}
        for folder, options, scenario in (("a", ["--down-to", "none"], GRID), ("b", [], costly)):
            shown = self.sweep(folder, "--summary", *options, scenario=scenario).out
            self.assertEqual(shown.splitlines()[0], "The run is too short to choose a setting.")
            self.assertIn("sweep again with --down-to 1/year", shown)

    def test_the_dry_run_includes_the_estimate(self):
        self.assertIn("includes an estimate down to 1/year", self.sweep("a", "--dry-run").out)
        self.assertNotIn("estimate", self.sweep("a", "--dry-run", "--down-to", "none").out)


if __name__ == "__main__":
    main()
