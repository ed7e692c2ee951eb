#!/usr/bin/env python3
"""Heartbeats that answer questions over two connections: real Pekko, an independent model, and both engines."""

import json

import pekko_trials
import program
from tiers import slow

RATE = "false_alarms_per_node_month"
CUT = {"partition": {"a": "member/1", "b": "others", "at": "1m", "every": "10m", "length": "8s"}}


def world(questions, loss, **more):
    return {"nodes": {"member": 3, "observer": 2}, "duration": "10h", "down_to": "none",
            "link": {"transport": "tcp", "loss": loss, "delay": {"lognormal": {"median": "1ms", "sigma": 0.5}}},
            "watch": {"push": {"from": "member", "to": "observer", "interval": "1s", "questions": questions}},
            "detectors": [{"fixed_timeout": {"timeout": "5s"}}], **more}


class Questions(program.ProgramTest):
    runs = 0

    def rows(self, source, *more):
        self.runs += 1
        name = source if isinstance(source, str) else self.write("s.json", source)
        return json.loads(self.succeed("run", name, "--format", "json", "--out", f"o{self.runs}", *more).out)

    def test_silences_are_those_of_a_model_that_simulates_both_ends(self):
        # That model has one queue of events for all packets. It counted these silences of over 5 s in 20 hours.
        # Tolerance: 15 %, which is four standard deviations of the smallest count.
        for questions, silences in ("from_monitors", 1678), ("mutual", 4094):
            rows = self.rows(world(questions, 0.2, duration="20h"))
            self.assertAlmostEqual(rows[0]["mistakes"] / silences, 1, delta=0.15)

    def test_both_engines_agree(self):
        faults = [CUT, {"crash": {"nodes": "all", "mean_time_between": "30m", "down": "20s"}},
                  {"stall": {"nodes": "all", "mean_time_between": "10m", "length": "1s..8s"}}]
        for questions in "from_monitors", "mutual":
            scenario = world(questions, 0.1, duration="3h", faults=faults)
            self.assertEqual(self.rows(scenario, "--engine", "event"), self.rows(scenario, "--engine", "stream"))

    def test_a_member_that_is_cut_off_marks_the_others(self):
        def marks(fault):
            return self.rows("akka", "--set", "duration=1h", "--set", "/faults=" + json.dumps([fault]),
                             "--down-to", "none")[0]["mistakes"]
        self.assertEqual(marks(CUT), 6 * (9 + 9))
        self.assertEqual(marks({"partition": {**CUT["partition"], "a": "observer/0"}}), 6 * 10)

    def test_a_timeline_blames_the_cut_for_all_marks(self):
        fault = {"partition": {"a": "member/0", "b": "member/1", "at": "1m", "length": "20s"}}
        done = self.succeed("timeline", "akka", "--set", "nodes=3", "--set", "monitored-by-nr-of-members=2", "--set",
                            "duration=3m", "--set", "/faults=" + json.dumps([fault]), "--format", "table")
        self.assertRegex(done.out, r"(?s)member/1\s+false suspicions +2\n.*rest of the run\s+false suspicions +none")

    def test_questions_over_udp_get_a_remark(self):
        scenario = {**world("mutual", 0.1), "link": {"loss": 0.1}}
        self.assertIn("loses no question", self.succeed("validate", self.write("s.json", scenario)).err)

    @slow
    def test_the_estimate_overlaps_the_count(self):
        for questions in "from_monitors", "mutual":
            scenario = world(questions, 0.06)
            scenario["watch"]["push"]["any_monitor"] = True
            count, = self.rows({**scenario, "duration": "30d"})
            estimate, = self.rows({**scenario, "duration": "10m", "down_to": "1/year"})
            self.assertLess(max(count[RATE + "_lo"], estimate[RATE + "_lo"]),
                            min(count[RATE + "_hi"], estimate[RATE + "_hi"]))

    @slow
    def test_real_clusters(self):
        # Tolerance: 15 % for the sum under cuts. Under loss, the real sum is known to be higher (VALIDATION.md).
        for has_cuts, ratio, delta in (True, 1, 0.15), (False, 1.25, 0.25):
            own = [one for one in pekko_trials.records() if bool(one["cut"]) == has_cuts]
            simulated = sum(pekko_trials.expected(program.FLATLINE, one, 100) for one in own)
            self.assertAlmostEqual(sum(one["marks"] for one in own) / simulated, ratio, delta=delta)


if __name__ == "__main__":
    program.main()
