#!/usr/bin/env python3
"""A scenario needs only its nodes, who watches them, and the link. flatline chooses the rest, and stores it."""

import json

from program import ProgramTest, main
from tiers import slow

BARE = {"nodes": {"worker": 4, "monitor": 1}, "link": {"round_trip": "20ms", "jitter": "5ms", "loss": 0.01},
        "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}}}
TIMEOUT = [{"fixed_timeout": {"timeout": "2.2s"}}]


class Completion(ProgramTest):
    def sweep(self, scenario, *options):
        """The stored scenario and the conclusion of a sweep that meets its targets."""
        out = f"r{len(list(self.folder.iterdir()))}"
        self.succeed("sweep", self.write("s.json", scenario), "--summary", "--no-margins", "--out", out, *options)
        return [json.loads((self.folder / out / name).read_text()) for name in ("scenario.json", "conclusion.json")]

    def resolved(self, scenario, *options):
        return json.loads(self.succeed("validate", self.write("s.json", scenario), "--resolved", *options).out)

    def test_a_bare_cluster_gets_both_detectors_and_has_no_current_setting(self):
        stored, answer = self.sweep(BARE, "--within", "10s", "--at-most", "1/month")
        self.assertEqual([next(iter(one)) for one in stored["detectors"]], ["fixed_timeout", "phi_exponential"])
        self.assertLessEqual({"interval", "timeout", "threshold"}, set(stored["sweep"]))
        self.assertFalse(any("now" in row["roles"] for row in answer["shortlist"]))

    def test_the_stored_scenario_gives_the_same_table(self):
        self.succeed("sweep", self.write("s.json", BARE), "--within", "10s", "--out", "first")
        self.succeed("sweep", "first/scenario.json", "--out", "second")
        self.assertEqual(*((self.folder / out / "cells.csv").read_text() for out in ("first", "second")))

    @slow
    def test_the_grid_reaches_a_limit_that_is_far_from_the_interval(self):
        pings = {"pull": {"from": "monitor", "to": "worker", "interval": "30s", "timeout": "10s", "fall": 1}}
        for scenario, limit in ((BARE, "800ms"), (BARE, "2m"),
                                ({**BARE, "watch": pings, "link": {**BARE["link"], "transport": "tcp"}}, "12s")):
            with self.subTest(limit=limit):
                self.sweep(scenario, "--within", limit, "--at-most", "1/day")

    def test_an_own_detector_is_the_current_setting_and_lies_on_the_grid(self):
        stored, answer = self.sweep({**BARE, "detectors": TIMEOUT}, "--within", "10s")
        self.assertIn("2.2s", stored["sweep"]["timeout"])
        self.assertTrue(any("now" in row["roles"] for row in answer["shortlist"]))

    def test_what_the_user_says_stays(self):
        self.assertEqual(self.sweep({**BARE, "detectors": TIMEOUT, "duration": "1h"})[0]["sweep"], {})
        self.assertEqual(self.sweep({**BARE, "detectors": TIMEOUT}, "--set", "duration=1h")[0]["sweep"], {})
        own, _ = self.sweep({**BARE, "sweep": {"timeout": ["1s", "7s"]}}, "--set", "threshold=5")
        self.assertEqual(own["sweep"]["timeout"], ["1s", "7s"])
        self.assertNotIn("timeout", own["sweep"].get("where", ""))
        self.assertEqual(own["detectors"][1]["phi_exponential"]["threshold"], 5)

    def test_the_run_holds_every_fault_and_a_crash_lasts_ten_minutes(self):
        faults = [{"crash": {"nodes": "worker", "mean_time_between": "7d"}},
                  {"stall": {"nodes": "worker/0", "at": "20d", "length": "5s"}}]
        own = self.resolved({**BARE, "faults": faults})
        self.assertEqual((own["faults"][0]["crash"]["down"], own["duration"]), ("10m", "60d"))

    def test_a_team_gets_no_detectors(self):
        own = self.resolved({"nodes": 3, "watch": {"raft": {"members": "all"}}, "link": BARE["link"]})
        self.assertEqual(own.get("detectors", []), [])

    def test_a_mistake_is_named_without_the_keys_that_may_be_missing(self):
        for change, words in (({"duraton": "1h"}, 'did you mean "duration"'), ({"link": {"loss": 7}}, "/link/loss"),
                              ({"detector": TIMEOUT}, 'did you mean "detectors"')):
            with self.subTest(words):
                done = self.flatline("sweep", self.write("s.json", {**BARE, **change}))
                self.assertEqual(done.code, 3)
                self.assertIn(words, done.err)
                self.assertNotIn("missing key", done.err)


if __name__ == "__main__":
    main()
