#!/usr/bin/env python3
"""check judges the current setting of a scenario under every condition, with the figures of run."""

import json
import shlex
import subprocess

import program
from checking import BROKEN, CANNOT_TELL, HELD, CheckTest
from program import flowing, main
from tiers import slow

SOON = ["--within", "5s"]
QUIET = ["--at-most", "1/month"]
PUSH = {"push": {"from": "worker", "to": "monitor", "interval": "1s"}}
PULL = {"pull": {"from": "monitor", "to": "worker", "interval": "1s", "timeout": "500ms", "fall": 2}}
SWIM = {"swim": {"members": "worker"}}


def timeouts(*values):
    return [{"fixed_timeout": {"timeout": value}} for value in values]


class ScenarioTest(CheckTest):
    def scenario(self, timeout="3500ms", name="s.json", **changes):
        """At a loss of 5 %, a node loses three heartbeats in a row 300 times a month. None removes a key."""
        keys = {"nodes": {"worker": 4, "monitor": 1}, "watch": PUSH, "link": {"delay": "1ms", "loss": 0.001},
                "detectors": timeouts(timeout), "duration": "6h", **changes}
        return self.write(name, {key: value for key, value in keys.items() if value is not None})


class CurrentSetting(ScenarioTest):
    def test_a_scenario_without_detectors_has_no_setting_to_judge(self):
        bare = {"nodes": {"worker": 2, "monitor": 1}, "link": {"delay": "1ms"},
                "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}}}
        self.refuse(3, ["check", self.write("bare.json", bare), "--within", "10s"], "no setting that you run")

    def test_other_detectors_and_listed_values_do_not_count(self):
        others = {"sweep": {"timeout": ["3s", "20s"], "interval": ["100ms", "2s"]}}
        self.judged(BROKEN, self.scenario(detectors=timeouts("9s", "3s"), **others), *SOON)
        answer = self.judged(HELD, self.scenario(detectors=timeouts("4s", "9s"), **others), *SOON)
        self.assertEqual((answer["settings"]["timeout"], answer["settings"]["interval"]), ("4s", "1s"))
        self.assertIn('"4s"', (self.folder / "s.json").read_text().splitlines()[answer["line"] - 1])
        self.assertEqual([path.name for path in self.folder.iterdir()], ["s.json"])

    def test_the_figures_are_those_of_run(self):
        self.scenario(link={"delay": "1ms", "loss": 0.01}, targets=["detection_time p99 <= 5s"])
        time, rate = self.judged(BROKEN, "s.json", *QUIET, "--seed", "7")["targets"]
        row, = json.loads(self.flatline("run", "s.json", *QUIET, "--seed", "7", "--format", "json").out)
        self.assertEqual((time["value"], time["standing"]), (row["detection_time_p99_s"], "met"))
        self.assertEqual((rate["value"], rate["standing"]), (row["false_alarms_per_node_month"], "missed"))

    def test_a_sweep_differs_only_by_chance(self):
        self.scenario(link={"delay": "1ms", "loss": 0.01}, sweep={"timeout": ["2500ms", "3500ms"]})
        rate, = self.judged(BROKEN, "s.json", *QUIET, "--seed", "7")["targets"]
        row = json.loads(self.flatline("sweep", "s.json", *QUIET, "--seed", "7", "--format", "json").out)[1]
        self.assertEqual(row["targets"], rate["standing"])
        # Each estimate is good to about a tenth.
        self.assertAlmostEqual(row["false_alarms_per_node_month"] / rate["value"], 1, delta=0.3)

    def test_it_must_hold_under_every_condition(self):
        self.scenario(sweep={"loss": [0.001, 0.05]})
        answer = self.judged(BROKEN, "s.json", *QUIET)
        self.assertIn("and loss 5 %, false alarms come", answer["sentence"])
        self.assertEqual([(one["block"], one["verdict"]) for one in answer["blocks"]],
                         [("loss 0.1 %", "held"), ("loss 5 %", "broken")])
        self.assertIn("--set takes the place of the axis loss.",
                      self.judged(HELD, "s.json", *QUIET, "--set", "loss=0.002")["sentences"])

    def test_where_leaves_out_conditions_but_not_the_setting(self):
        axes = {"timeout": ["3500ms", "9s"], "loss": [0.001, 0.05]}
        for where, code in (("timeout > 5s and loss < 0.01", HELD), ("timeout > 5s or loss < 0.01", BROKEN),
                            ("(loss < 0.01 or loss > 0.5) and (timeout > 5 * interval)", HELD)):
            with self.subTest(where):
                self.judged(code, self.scenario(sweep={**axes, "where": where}), *QUIET)

    def test_all_entries_of_a_system_count_and_the_first_of_alternatives(self):
        def push(group, interval):
            return {"push": {"from": group, "to": "monitor", "interval": interval}}
        nodes = {"a": 2, "b": 2, "monitor": 1}
        answer = self.judged(BROKEN, self.scenario(nodes=nodes, watch=[push("a", "1s"), push("b", "2s")]), *QUIET)
        self.assertEqual(answer["block"], "group b")
        self.judged(HELD, self.scenario(nodes=nodes, watch=[push("a", "1s"), push("a", "2s")]), *QUIET)
        self.judged(BROKEN, self.scenario(nodes=nodes, watch=[push("a", "2s"), push("a", "1s")]), *QUIET)

    def test_pull_counts_for_itself_only_without_detectors(self):
        self.judged(HELD, self.scenario(watch=PULL, detectors=None, sweep={"fall": [3, 9]}), *SOON)
        self.judged(BROKEN, self.scenario("9s", watch=PULL), *SOON)
        self.judged(HELD, self.scenario(watch={"pull": {**PULL["pull"], "fall": 9}}), *SOON)

    def test_a_team_is_judged_by_its_own_verdicts(self):
        crashes = [{"crash": {"nodes": "worker", "mean_time_between": "1h", "down": "2m"}}]
        self.judged(HELD, self.scenario(watch=SWIM, detectors=None, faults=crashes), "--within", "60s")
        self.judged(BROKEN, self.scenario(watch=[SWIM, PUSH], faults=crashes), "--within", "2s")
        self.refuse(2, ["check", "s.json", *SOON, "--set", "/detectors/0/fixed_timeout/timeout=9s"], "no such key")

    def test_it_cannot_tell_without_a_target_or_enough_false_alarms(self):
        self.assertIn("--within", self.judged(CANNOT_TELL, self.scenario())["sentence"])
        answer = self.judged(CANNOT_TELL, "s.json", *QUIET, "--down-to", "none")
        self.assertEqual(answer["targets"][0]["standing"], "undecided")


class Against(ScenarioTest):
    def test_only_what_got_worse_fails(self):
        for before, now, code in (("4s", "9s", BROKEN), ("8s", "9s", BROKEN), ("9s", "8s", HELD), ("9s", "9s", HELD),
                                  ("9s", "100ms", BROKEN), ("soon", "9s", BROKEN), ("soon", "4s", HELD)):
            with self.subTest(before=before, now=now):
                self.judged(code, self.scenario(now), "--against", self.scenario(before, "old.json"), *SOON)
        self.judged(BROKEN, self.scenario("9s"), "--against", "/dev/null", *SOON)

    def test_an_old_miss_hides_no_other_condition(self):
        self.scenario(name="old.json", sweep={"loss": [0.001, 0.05]})
        for losses, code in (([0.002, 0.05], HELD), ([0.001, 0.1], BROKEN)):
            self.judged(code, self.scenario(sweep={"loss": losses}), "--against", "old.json", *QUIET)

    def test_the_worst_group_hides_no_other_nodes(self):
        def fleet(name, near, loss):
            return self.scenario(name=name, nodes={"near": near, "far": 1, "monitor": 1}, duration="1h",
                                 watch={"push": {**PUSH["push"], "from": ["near", "far"]}},
                                 link={"delay": "1ms", "loss": loss},
                                 links=[{"from": "far", "to": "monitor", "loss": 0.05}])
        against = ["--against", fleet("old.json", 9, 0.001), *QUIET]
        # The average grows fivefold, first by more false alarms, and then by fewer quiet nodes.
        answer = self.judged(BROKEN, fleet("s.json", 9, 0.04), *against)
        self.assertIn("For an average node, they come", answer["sentence"])
        self.judged(HELD, fleet("s.json", 1, 0.001), *against)
        self.judged(HELD, fleet("s.json", 9, 0.002), *against)

    def test_no_false_alarms_show_no_difference(self):
        self.scenario("20s", "old.json")
        self.judged(CANNOT_TELL, self.scenario("9s"), "--against", "old.json", *QUIET, "--down-to", "none")

    def test_a_new_one_off_fault_is_worse(self):
        pause = [{"stall": {"nodes": "worker", "at": "1h", "length": "20s"}}]
        self.scenario(faults=pause)
        self.judged(BROKEN, "s.json", "--against", self.scenario(name="old.json"), *QUIET)
        self.judged(HELD, "s.json", "--against", self.scenario("4500ms", "old.json", faults=pause), *QUIET)

    def test_an_earlier_scenario_must_have_a_later_version(self):
        old = ["--against", self.scenario(name="old/s.json"), "--against", self.scenario(name="old/gone.json")]
        self.assertIn("old/gone.json", self.judged(CANNOT_TELL, self.scenario(), *old, *SOON)["sentence"])


class Command(ScenarioTest):
    @slow
    def test_the_worst_file_decides_and_a_folder_names_no_scenario(self):
        self.write("d/etcd.yml", "election-timeout: 1000\n")
        self.scenario("9s", "d/slow.json")
        self.judged(HELD, "d", self.scenario(), *SOON, "--set", "machines=rough")
        answer = self.judged(BROKEN, "d", "s.json", "d/slow.json", *SOON)
        self.assertEqual(answer["file"], "d/slow.json")
        self.assertEqual([one["verdict"] for one in answer["systems"]], ["held", "held", "broken"])
        self.judged(HELD, "s.json", "d/slow.json", *SOON, "--exclude", "slow.json")
        self.judged(BROKEN, "d", "s.json", "--within", "1s")

    def test_the_screen_fits_and_its_command_runs(self):
        self.scenario(name="my s.json", sweep={"timeout": ["4500ms", "9s"], "loss": [0.001, 0.002]})
        code, lines = self.on_terminal("check", "my s.json", *SOON, "--set", "timeout=8s", "--down-to", "none")
        self.assertEqual(code, BROKEN)
        self.assertTrue(lines[0].startswith("Broken: with timeout 8 s"), lines)
        self.assertTrue(len(lines) <= 24 and max(map(len, lines)) <= 80 and "?" not in "".join(lines), lines)
        self.succeed(*shlex.split(lines[-2].split("  flatline ")[1]))

    def test_pages_annotations_and_stdin(self):
        done = self.flatline("check", self.scenario("9s"), *SOON, "--annotate", "--html", "p.html", "--out", "o")
        self.assertRegex(done.out, r"(?m)^::error file=s.json,line=\d+,title=flatline check::Broken: ")
        for page in "p.html", "o/report.html":
            self.assertIn("Broken: with timeout 9", (self.folder / page).read_text())
        piped = subprocess.run([program.FLATLINE, "check", "-", *SOON, "--format", "csv", "-q"], text=True, check=False,
                               input=(self.folder / "s.json").read_text(), capture_output=True)
        self.assertEqual((piped.returncode, piped.stderr), (BROKEN, ""))
        self.assertRegex(piped.stdout, r"^system,block,file,line,verdict,survives_s\n,,-,\d+,broken,\n$")

    def test_what_cannot_apply_is_refused(self):
        self.scenario(detectors=[*timeouts("4s"), {"phi_normal": {"threshold": 8}}])
        self.write("a.log", "\n")
        for option in (["--survives", "3s"], ["--system", "etcd"], ["--rules", "r.yml"], ["--evidence", "a.log"],
                       ["--unit", "ms"], ["--set", "threshold=3"]):
            self.refuse(2, ["check", "s.json", *SOON, *option], option[0])
        self.refuse(2, ["check", self.write("etcd.yml", "election-timeout: 1000\n"), "--down-to", "none"], "scenario")
        self.refuse(2, ["check", self.scenario(detectors=[{"program": {}, "label": "mine"}]), *SOON], "no program")

    def test_an_invalid_scenario_has_the_error_of_run(self):
        for changes in ({"timeout": "soon"}, {"watch": None}, {"nodes": None}):
            done = self.flatline("check", self.scenario(**changes), *SOON)
            self.assertEqual((done.code, flowing(done.err)), (3, flowing(self.flatline("run", "s.json").err)))


if __name__ == "__main__":
    main()
