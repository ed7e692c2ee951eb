#!/usr/bin/env python3
"""Detectors and fits on recorded traces and logs, if FLATLINE_DATA names their folder."""

import json
import os
import re
import unittest
from pathlib import Path

from program import ProgramTest, main


class Recorded(ProgramTest):
    def folder_of_data(self, name="planetlab"):
        data = os.environ.get("FLATLINE_DATA", "")
        if not data:
            raise unittest.SkipTest("FLATLINE_DATA names no folder with planetlab, gc-pauses and netlatency")
        return Path(data).resolve() / name

    def test_a_fit_of_planetlab_senders_says_what_fails(self):
        data = self.folder_of_data()
        # No network here: what is left is how late the senders are, which wanders.
        failing = {"the delay follows a law", "successive delays are independent"}
        for node in (0, 5, 9):
            done = self.succeed("fit", str(data / f"node{node}.csv.gz"), "--column", "timestamp_start_send", "--unit",
                                "ns", "--seq-column", "numseq", "--interval", "100ms", "--format", "json", "-q",
                                "--out", f"fit{node}")
            fit = json.loads(done.out)
            self.assertEqual((fit["heartbeats"], fit["loss"]["lost"]), (100001, 0))
            self.assertLessEqual(failing, {f["name"] for f in fit["features"] if not f["holds"]}, node)
            self.succeed("run", f"fit{node}/scenario.json", "--set", "duration=10m", "-q")

    def test_normal_phi_on_planetlab_senders(self):
        data = self.folder_of_data()
        for node, bare, floored in ((0, 16, 0), (5, 170, 3), (9, 563, 0)):
            for floor, mistakes in (("0ms", bare), ("10ms", floored)):
                done = self.succeed(
                    "replay", str(data / f"node{node}.csv.gz"),
                    "--column", "timestamp_start_send", "--detector", "phi_normal", "--unit", "ns", "--set",
                    "threshold=8", "--set", "window=1000", "--set", f"min_deviation={floor}", "--format", "json")
                self.assertEqual([row["mistakes"] for row in json.loads(done.out)], [mistakes], (node, floor))

    def test_a_scenario_fitted_from_a_sender_suspects_about_as_often_as_the_trace(self):
        """The table of VALIDATION.md. 100 simulated traces know the least count, 16, to 3 %."""
        data = self.folder_of_data()
        thresholds = (1, 3, 5, 8)
        for node in (0, 5, 9):
            trace = str(data / f"node{node}.csv.gz")
            columns = ["--column", "timestamp_start_send", "--unit", "ns"]
            self.succeed("fit", trace, *columns, "--seq-column", "numseq", "--interval", "100ms", "-q", "--out",
                         f"pair{node}")
            text = re.sub(r"(?m)^\s*//.*$", "", (self.folder / f"pair{node}/scenario.json").read_text())
            scenario = json.loads(text)
            del scenario["sweep"]
            scenario.update(nodes={"sender": 1, "monitor": 1}, duration="10000s", replications=100, detectors=[
                {"phi_normal": {"threshold": t, "window": 1000}, "label": f"t{t}"} for t in thresholds])
            self.write(f"pair{node}/pair.json", scenario)
            done = self.succeed("run", f"pair{node}/pair.json", "--format", "json", "-q")
            simulated = {row["label"]: row["mistakes"] / 100 for row in json.loads(done.out)}
            for threshold in thresholds:
                done = self.succeed("replay", trace, *columns, "--detector", "phi_normal", "--set",
                                    f"threshold={threshold}", "--set", "window=1000", "--format", "json")
                counted = json.loads(done.out)[0]["mistakes"]
                found = simulated[f"t{threshold}"]
                with self.subTest(node=node, threshold=threshold, counted=counted, simulated=found):
                    self.assertLess(max(found / counted, counted / found), 1.1)

    def test_logs_of_collectors_give_pause_laws(self):
        data = self.folder_of_data("gc-pauses")
        # Counts are of pauses alone: four concurrent phases of CMS and a line of another module are none.
        for name, count, p50, p99, longest in (
                ("SampleSun1_5_0ConcurrentModeFailure", 3409, 0.0098, 1.02, 1.48),
                ("SampleSun1_6_0G1_gc_verbose", 2978, 0.0138, 0.090, 0.158),
                ("SampleJRockit1_4_2gencon-big", 32420, 0.0364, 0.247, 1.17)):
            with self.subTest(name):
                self.succeed("fit", str(data / (name + ".txt.gz")), "--out", name, "-q")
                fit = json.loads((self.folder / name / "fit.json").read_text())
                self.assertEqual(fit["pauses"], count)
                for key, value in (("p50", p50), ("p99", p99), ("max", longest)):
                    self.assertAlmostEqual(fit["quantiles_s"][key] / value, 1, delta=0.01)
                # Collections come neither at random nor one by one, and no law has their lengths.
                self.assertEqual([f["name"] for f in fit["features"] if f["holds"]], [])
                self.assertEqual(fit["law"], "empirical")
                self.succeed("run", name + "/scenario.json", "--set", "duration=10m", "-q")

    def test_matrices_of_round_trips_give_one_way_delays(self):
        data = self.folder_of_data("netlatency")
        for name, unit, nodes, symmetric, zeros, median in (("PlanetLabData_1", "ms", 490, True, 0, 0.0675),
                                                            ("SeattleData_1", "s", 99, False, 65, 0.105)):
            with self.subTest(name):
                self.succeed("fit", str(data / (name + ".gz")), "--unit", unit, "--out", name, "-q")
                fit = json.loads((self.folder / name / "fit.json").read_text())
                self.assertEqual((fit["nodes"], fit["symmetric"], fit["zeros"], fit["missing"]),
                                 (nodes, symmetric, zeros, zeros))
                self.assertAlmostEqual(fit["one_way_quantiles_s"]["p50"] / median, 1, delta=0.1)
                self.succeed("run", name + "/scenario.json", "--set", "duration=1m", "-q")


if __name__ == "__main__":
    main()
