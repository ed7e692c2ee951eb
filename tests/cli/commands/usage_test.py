#!/usr/bin/env python3
"""What the command line itself gets wrong, and how the program explains itself."""

import json
import os
import pty
import subprocess

import program
from program import ProgramTest, main, small
from tiers import slow

COMMANDS = ["run", "sweep", "submit", "report", "replay", "record", "fit", "validate", "schema", "list", "explain",
            "version", "help"]


class Usage(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write("s.json", small())

    def test_no_command_is_a_usage_error_that_shows_the_help(self):
        done = self.flatline()
        self.assertEqual((done.code, done.out), (2, ""))
        self.assertEqual(done.err, self.succeed("--help").out)

    def test_unknown_words_are_named_with_the_nearest_known_one(self):
        for arguments, fragments in [
            (["rnu", "s.json"], ['no command "rnu"', '"run"']),
            (["frobnicate"], ['no command "frobnicate"', "flatline help"]),
            (["run", "s.json", "--sed", "3"], ["unknown option --sed", "--seed"]),
            (["run", "s.json", "--frobnicate"], ["unknown option --frobnicate", "flatline help run"]),
            (["run", "s.json", "--format", "jsn"], ["--format jsn", "did you mean json"]),
            (["run", "s.json", "--engine", "steam"], ["--engine steam"]),
            (["list", "detector"], ['"detector"', "did you mean detectors"]),
            (["help", "rum"], ['"rum"']),
            (["replay", "t.csv", "--detector", "phi_nromal"], ["phi_nromal", '"phi_normal"']),
            (["run", "s.json", "--set", "timeot=3s"], ['"timeot"', 'did you mean "timeout"']),
            (["run", "s.json", "--set", "/detectors/0/fixed_timeot/timeout=3s"], ["fixed_timeot"]),
        ]:
            with self.subTest(arguments=arguments):
                self.refuse(2, arguments, *fragments)

    @slow
    def test_what_is_meant_without_doubt_is_done(self):
        for said, meant in [
            ("explain kubernetes", "explain system kubernetes"),
            ("explain k8s --set node-monitor-grace-period=40s",
             "explain system kubernetes --set node-monitor-grace-period=40s"),
            ("explain phi_normal", "explain detector phi_normal"),
            ("explain swim", "explain protocol swim"),
            ("explain s.json", "explain causes s.json"),
            ("why s.json", "explain causes s.json"),
            ("causes s.json", "explain causes s.json"),
            ("lease --ttl 10s", "explain lease --ttl 10s"),
            ("products", "list systems"),
            ("detectors", "list detectors"),
            ("simulate s.json --format csv", "run s.json --format csv"),
            ("s.json run --format csv", "run s.json --format csv"),
            ("help simulate", "help run"),
        ]:
            with self.subTest(said=said):
                self.assertEqual(self.succeed(*said.split()).out, self.succeed(*meant.split()).out)

    def test_what_may_mean_several_things_leads_to_each_of_them(self):
        for said, commands in [
            ("kubernetes --within 60s", ["tune kubernetes --within 60s", "explain system kubernetes"]),
            ("s.json", ["tune s.json", "run s.json"]),
            ("kubernets", ['did you mean "kubernetes"']),
            ("explain node-monitor-grace-period", ["explain system kubernetes"]),
            ("explain phi", ["explain detector phi_normal", "explain detector phi_exponential"]),
            ("explain kubernets", ["explain system kubernetes"]),
            ("explain frobnication", ["explain system NAME", "explain causes SCENARIO"]),
            ("run kubernetes --nodes 50", ["--set nodes=50"]),
        ]:
            with self.subTest(said=said):
                self.refuse(2, said.split(), *commands)

    def test_bad_values_are_named_with_their_option(self):
        for arguments, fragment in [
            (["run", "s.json", "--jobs", "0"], "--jobs 0"),
            (["run", "s.json", "--jobs", "-1"], "--jobs -1"),
            (["run", "s.json", "--jobs", "two"], "--jobs two"),
            (["run", "s.json", "--jobs", "99999999999999999999"], "--jobs 99999999999999999999"),
            (["run", "s.json", "--seed", "-3"], "--seed -3"),
            (["run", "s.json", "--seed", "1.5"], "--seed 1.5"),
            (["run", "s.json", "--set", "timeout"], "not KEY=VALUE"),
            (["run", "s.json", "--set", "=3s"], "not KEY=VALUE"),
            (["run", "s.json", "--set", ""], "not KEY=VALUE"),
            (["run", "s.json", "--set"], "--set"),
            (["run", "s.json", "--jobs"], "--jobs"),
            (["sweep", "s.json", "--axis", "timeout"], "--axis"),
            (["sweep", "s.json", "--axis", "timeout="], "--axis"),
            (["run"], "scenario is missing"),
            (["validate"], "scenario is missing"),
            (["report"], "folder is missing"),
            (["replay"], "trace is missing"),
            (["replay", "t.csv"], "--detector is missing"),
            (["replay", "t.csv", "--detector", "fixed_timeout"], "--set timeout="),
            (["replay", "t.csv", "--detector", "fixed_timeout", "--set", "timeout"], "not KEY=VALUE"),
            (["replay", "t.csv", "--detector", "fixed_timeout", "--set", "timeout=3"], "has no unit"),
            (["replay", "t.csv", "--detector", "fixed_timeout", "--set", "timeout=0s"], "too small"),
            (["replay", "t.csv", "--detector", "fixed_timeout", "--set", "timeout=3s", "--set", "a=1"],
             'parameter "a"'),
            (["replay", "t.csv", "--detector", "fixed_timeout", "--set", "timeout=3s", "--set", "loss=0.1"],
             'parameter "loss"'),
            (["replay", "t.csv", "--detector", "fixed_timeout", "--axis", "interval=1s,2s", "--set", "timeout=3s"],
             "a trace has one interval"),
            (["replay", "t.csv", "--detector", "fixed_timeout", "--set", "timeout=3s", "--clocks", "three"],
             "--clocks three"),
            (["run", "s.json", "two.json"], "too many arguments"),
            (["schema", "s.json"], "too many arguments"),
            (["version", "s.json"], "too many arguments"),
        ]:
            with self.subTest(arguments=arguments):
                self.refuse(2, arguments, fragment)

    def test_a_bad_value_given_with_set_names_the_setting_and_the_place(self):
        self.refuse(3, ["run", "s.json", "--set", "timeout=0s"], "--set timeout=0s",
                    "/detectors/0/fixed_timeout/timeout")
        self.refuse(3, ["run", "s.json", "--set", "loss=2"], "--set loss=2", "/link/loss")

    def test_every_command_has_help(self):
        for command in COMMANDS:
            with self.subTest(command=command):
                done = self.succeed(command, "--help")
                self.assertIn("Usage: flatline", done.out)
                self.assertEqual(done.err, "")
                self.assertEqual(self.succeed("help", command).out, done.out)
        everything = self.succeed("help")
        for command in COMMANDS:
            self.assertIn(f"\n  {command} ", everything.out)
        self.assertIn("--axis", self.succeed("help", "sweep").out)

    def test_the_first_help_tells_one_story_within_40_lines(self):
        first = self.succeed("--help", COLUMNS="80").out
        self.assertLessEqual(len(first.splitlines()), 40)
        self.assertRegex(first, r"(?s)flatline init.*flatline sweep.*flatline tune.*flatline check.*flatline help")
        self.assertEqual(self.succeed("-h", COLUMNS="80").out, first)

    def test_the_help_of_a_large_command_fits_one_screen_and_all_shows_the_rest(self):
        for command in ("tune", "check"):
            with self.subTest(command=command):
                short = self.succeed("help", command, COLUMNS="80").out
                self.assertLess(len(short.splitlines()), 24)
                self.assertLessEqual(max(map(len, short.splitlines())), 80)
                self.assertIn(f"flatline help {command} --all", short)
                whole = self.succeed("help", command, "--all").out
                self.assertEqual(self.succeed(command, "--help", "--all").out, whole)
                for option in ("--within", "--at-most", "--survives", "--why"):
                    self.assertIn(f"\n  {option} ", short)
                    self.assertIn(f"\n  {option} ", whole)
                self.assertNotIn("--seq-column", short)
                self.assertIn("--seq-column", whole)
                self.refuse(2, [command, "--all"], "unknown option --all")
        self.assertEqual(self.succeed("help", "init", "--all").out, self.succeed("help", "init").out)

    def test_version_says_how_it_was_built(self):
        out = self.succeed("version").out
        self.assertRegex(out, r"\Aflatline \d+\.\d+\.\d+\n")
        for word in ("compiler ", "build type "):
            self.assertIn("\n" + word, out)
        self.assertEqual(self.succeed("--version").out, out)

    def test_list_knows_its_topics(self):
        topics = self.succeed("list").out.split()
        self.assertEqual(topics, ["detectors", "distributions", "measures", "protocols", "scenarios", "silences",
                                  "systems"])
        for topic, word in zip(topics, ["phi_normal", "lognormal", "query_accuracy", "memberlist", "database-failover",
                                        "vmotion", "kubernetes"]):
            self.assertIn(word, self.succeed("list", topic).out)

    def test_shipped_scenarios_have_names_that_no_product_and_no_file_of_ones_own_has(self):
        names = [row["name"] for row in json.loads(self.succeed("list", "scenarios", "--format", "json").out)]
        products = [row["name"] for row in json.loads(self.succeed("list", "systems", "--format", "json").out)]
        self.assertGreater(len(names), 20)
        self.assertEqual(set(names) & set(products), set())
        self.assertIn("valid: ", self.succeed("validate", "database-failover").err)
        self.refuse(4, ["validate", "database-failover.json"], "No such file", "flatline list scenarios")
        self.refuse(4, ["validate", "database-failovr"], 'did you mean "database-failover"')
        self.write("database-failover", "{")
        self.refuse(3, ["validate", "database-failover"], "database-failover:1")

    def test_the_schema_is_json_and_names_every_top_level_key(self):
        schema = json.loads(self.succeed("schema").out)
        self.assertIn("2020-12", schema["$schema"])
        for key in ("name", "nodes", "link", "links", "watch", "faults", "detectors", "duration", "sweep"):
            self.assertIn(key, schema["properties"])

    def test_errors_are_red_on_a_terminal_unless_no_color_is_set(self):
        for environment, coloured in [({}, True), ({"NO_COLOR": "1"}, False), ({"NO_COLOR": ""}, True)]:
            ours, theirs = pty.openpty()
            process = subprocess.run([program.FLATLINE, "run", "absent.json"], cwd=self.folder, stderr=theirs,
                                     env={**self.environment, **environment}, check=False)
            os.close(theirs)
            text = os.read(ours, 10000).decode()
            os.close(ours)
            self.assertEqual(process.returncode, 4)
            # A slow run shows its progress and erases that line again, which is no colour.
            self.assertEqual("\033[" in text.replace("\r\033[K", ""), coloured, (environment, text))
        self.assertNotIn("\033", self.flatline("run", "absent.json").err)  # a pipe is no terminal


if __name__ == "__main__":
    main()
