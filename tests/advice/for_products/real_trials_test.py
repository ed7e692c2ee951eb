#!/usr/bin/env python3
"""Products beside trials of their real programs: every archive in tests/data/loops."""

import math
import statistics

import program
from program import ProgramTest, main
from proofs import ARCHIVES, Proof
from tiers import slow


class Proven(ProgramTest):
    def setUp(self):
        super().setUp()
        self.proofs = [Proof(program.FLATLINE, archive, self.folder / archive.name) for archive in ARCHIVES]
        if not self.proofs:
            self.skipTest("tests/data/loops has no archive")

    def test_each_archive_has_all_parts(self):
        for archive, proof in zip(ARCHIVES, self.proofs):
            with self.subTest(archive.name):
                runs, dial = proof.truth["runs"], proof.truth["dial"]
                self.assertEqual(archive.name, f"{proof.system}.tar.gz")
                self.assertTrue(proof.truth["detection"] and proof.truth["pauses"])
                self.assertNotEqual(runs["A"]["settings"][dial], runs["B"]["settings"][dial])
                self.assertEqual(runs["Q"]["false_alarms"] + runs["Q"]["pauses_without_verdict"], [])
                # Else a prediction of no change would pass.
                self.assertGreater(abs(runs["A"]["false_alarm_count"] - runs["B"]["false_alarm_count"]), 3)

    @slow
    def test_detection_time(self):
        """The means differ by at most 3 %, plus three standard errors of the real one."""
        for proof in self.proofs:
            for case in proof.truth["detection"]:
                with self.subTest(proof.system, case=case["case"]):
                    real, said = case["seconds"], proof.explained(case)["detection_time_s"]["mean"]
                    self.assertGreaterEqual(len(real), 20)
                    error = statistics.stdev(real) / math.sqrt(len(real))
                    self.assertAlmostEqual(statistics.mean(real), said, delta=0.03 * said + 3 * error)

    @slow
    def test_the_pause_that_is_survived(self):
        """Up to survives_s, one pause in 50 makes an alarm at most, plus one. Alarms begin within 25 % above it."""
        for proof in self.proofs:
            for case in proof.truth["pauses"]:
                with self.subTest(proof.system, case=case["case"]):
                    said = proof.explained(case)["survives_s"]
                    below = [freeze for freeze in case["freezes"] if freeze[0] <= said]
                    self.assertTrue(below, f"no pause of up to {said} s was tried")
                    for length, tried, alarms in below:
                        self.assertLessEqual(alarms, 1 + tried / 50, f"{length} s, below {said} s")
                    self.assertLessEqual(min(length for length, _, alarms in case["freezes"] if alarms), 1.25 * said)

    @slow
    def test_counts_from_the_logs(self):
        """Each verdict is an alarm. A crash is told from a pause, or flatline says that it may not be."""
        for proof in self.proofs:
            for name, run in proof.truth["runs"].items():
                with self.subTest(proof.system, run=name):
                    read, real = proof.read(name), (run["false_alarm_count"], len(run["crashes"]))
                    self.assertEqual(read["alarms"] - (read["planned"] or 0), sum(real))
                    if read["false_alarms"] is not None and not read["doubts"]:
                        self.assertEqual((read["false_alarms"], read["crashes"]), real)

    @slow
    def test_prediction_from_one_run_for_the_other(self):
        """Within 3 false alarms: the phases of the timers alone move a run by about two."""
        for proof in self.proofs:
            with self.subTest(proof.system):
                self.assertAlmostEqual(proof.predicted(), proof.truth["runs"]["B"]["false_alarm_count"], delta=3)


if __name__ == "__main__":
    main()
