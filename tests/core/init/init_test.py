#!/usr/bin/env python3
"""flatline init: the scenario that it writes, for any values, and the files that it leaves alone."""

import json
import re
import shlex

from program import ProgramTest, main
from tiers import exhaustive, slow

SECONDS = {"us": 1e-6, "ms": 1e-3, "s": 1, "m": 60, "h": 3600, "d": 86400}
# The keys of each protocol's period and wait.
WAYS = {"all_to_all": ("interval", "timeout"), "ring": ("interval", "timeout"), "gossip": ("interval", "timeout"),
        "swim": ("period", "suspicion"), "raft": ("heartbeat_interval", "election_timeout")}


def seconds(text):
    return round(sum(float(number) * SECONDS[unit] for number, unit in re.findall(r"([\d.]+)([a-z]+)", text)), 9)


def parsed(text):
    return json.loads(re.sub(r"^ *//.*$", "", text, flags=re.MULTILINE))


class Init(ProgramTest):
    def test_it_writes_every_part_and_names_the_next_command(self):
        done = self.succeed("init")
        self.assertEqual(done.out.splitlines()[-1], "  flatline sweep scenario.json")
        scenario = parsed((self.folder / "scenario.json").read_text())
        self.assertEqual([next(iter(fault)) for fault in scenario["faults"]], ["stall", "partition", "crash"])
        self.assertEqual([next(iter(one)) for one in scenario["detectors"]], ["fixed_timeout", "phi_exponential"])
        self.assertEqual(list(scenario["sweep"]), ["interval", "timeout", "threshold", "where"])
        self.assertEqual(scenario["down_to"], "1/year")

    def test_the_grid_lies_around_any_values(self):
        for interval, timeout, nodes in (("1ms", "2ms", 1), ("10ms", "30ms", 5000), ("333ms", "1.234s", 7),
                                         ("1s", "1.1s", 20), ("5s", "15s", 300), ("100ms", "1m", 100_000),
                                         ("1m23.456789012s", "4m56.789012345s", 2), ("1h", "24h", 1)):
            with self.subTest(interval=interval, timeout=timeout):
                text = self.succeed("init", "-", "--interval", interval, "--timeout", timeout, f"--nodes={nodes}").out
                self.assertLess(len(text.splitlines()), 60)
                self.assertLessEqual(max(map(len, text.splitlines())), 80)
                scenario = parsed(text)
                self.assertEqual(scenario["nodes"]["worker"], nodes)
                for name, given in (("interval", interval), ("timeout", timeout)):
                    values = [seconds(value) for value in scenario["sweep"][name]]
                    self.assertEqual(values, sorted(set(values)))
                    self.assertIn(seconds(given), values[1:-1])
                self.succeed("validate", self.write("s.json", text))
                # The condition of the sweep keeps the given pair.
                factor = 1.5 if "1.5" in scenario["sweep"]["where"] else 1
                self.assertGreaterEqual(seconds(timeout), factor * seconds(interval))
                for most in re.findall(r"timeout <= (\d+)", scenario["sweep"]["where"]):
                    self.assertLessEqual(seconds(timeout), int(most) * seconds(interval) + 1e-9)

    def test_a_long_timeout_keeps_the_usual_faults_and_phi_gets_its_range(self):
        fast, usual = (parsed(self.succeed("init", "-", *more).out)
                       for more in (("--interval", "100ms", "--timeout", "5s"), ()))
        self.assertEqual((fast["faults"][:2], fast["link"]), (usual["faults"][:2], usual["link"]))
        axes = fast["sweep"]
        shortest_phi = 2.3 * axes["threshold"][0] * seconds(axes["interval"][0])
        self.assertTrue(1 <= shortest_phi / seconds(axes["timeout"][0]) < 1.5, axes)

    @slow
    def test_the_next_command_finds_a_setting_that_meets_the_targets(self):
        self.succeed("init")
        self.assertRegex(self.succeed("sweep", "scenario.json", "--summary").out, r"\n> .* recommended\n")

    @slow
    def test_so_it_does_for_a_fleet_that_is_pinged_and_on_one_screen(self):
        self.succeed("init", "--ping", "--interval", "25s", "--timeout", "20s", "--nodes", "50000")
        text = self.succeed("sweep", "scenario.json", "--summary").out
        self.assertRegex(text, r"(?s)^Recommended: ping every .*\n> [^\n]* recommended\n")
        self.assertIn("200 of 50,000 nodes were simulated", " ".join(self.succeed("report", "--why").out.split()))
        self.assertLessEqual(len(text.splitlines()), 22)

    @slow
    def test_a_setting_of_each_other_grid_meets_the_targets(self):
        for number, (options, setting) in enumerate((("--transport tcp", {"timeout": "19s"}),
                                                     ("--ping --interval 1s", {"timeout": "20s"}),
                                                     ("--ping --transport udp", {"timeout": "5s", "fall": 5}))):
            with self.subTest(options=options):
                self.succeed("init", f"{number}.json", *options.split())
                axes = parsed((self.folder / f"{number}.json").read_text())["sweep"]
                for key, value in setting.items():
                    self.assertIn(value, axes[key])
                self.succeed("run", f"{number}.json", *(f"--set={key}={value}" for key, value in setting.items()))

    def test_it_always_names_the_transport_below_a_comment(self):
        for options, transport in (("", "udp"), ("--transport tcp", "tcp"), ("--ping", "tcp"),
                                   ("--ping --transport udp", "udp")):
            text = self.succeed("init", "-", *options.split()).out
            self.assertRegex(text, rf'// .*"tcp".*"udp".*\n +"transport": "{transport}"')
            self.succeed("validate", self.write("s.json", text))
        self.assertIn("It assumes UDP", self.succeed("init").out)

    def test_pings_have_a_grid_of_interval_against_wait(self):
        for interval, wait in (("25s", "20s"), ("1ms", "2ms"), ("1h", "1h"), ("1h", "5ms"), ("5s", "1h"),
                               ("1m23.456789012s", "4m56.789012345s")):
            with self.subTest(interval=interval, wait=wait):
                text = self.succeed("init", "-", "--ping", "--interval", interval, "--timeout", wait).out
                self.assertLess(len(text.splitlines()), 60)
                self.assertLessEqual(max(map(len, text.splitlines())), 80)
                scenario = parsed(text)
                pull = scenario["watch"]["pull"]
                self.assertEqual((pull["fall"], pull["rise"], seconds(pull["timeout"])), (1, 1, seconds(wait)))
                self.assertNotIn("detectors", scenario)
                self.assertEqual(list(scenario["sweep"]), ["interval", "timeout"])
                for name, given in (("interval", interval), ("timeout", wait)):
                    values = [seconds(value) for value in scenario["sweep"][name]]
                    self.assertEqual(values, sorted(set(values)))
                    self.assertIn(seconds(given), values[1:-1])
                self.succeed("validate", self.write("s.json", text))

    def test_a_large_fleet_is_sampled_and_runs_as_long_as_its_sample(self):
        for options in ([], ["--ping"]):
            fleet, sample = (parsed(self.succeed("init", "-", *options, "--nodes", n).out) for n in ("50000", "200"))
            self.assertEqual((fleet["sample_nodes"], fleet["duration"]), (200, sample["duration"]))
            self.assertNotIn("sample_nodes", sample)

    def test_it_says_when_it_assumes_a_faster_network(self):
        said = " ".join(self.succeed("init", "fast.json", "--interval", "100ms").out.split())
        for text in (said, (self.folder / "fast.json").read_text()):
            self.assertIn("10 times shorter than usual", text)
        self.assertNotIn("shorter than usual", self.succeed("init", "-").out)

    def test_one_time_follows_from_the_other(self):
        self.assertEqual(self.succeed("init", "-", "--interval", "5s").out,
                         self.succeed("init", "-", "--timeout", "15s").out)

    @slow
    def test_a_timeout_that_is_too_short_is_taken_as_the_current_setting(self):
        self.assertIn("--ping", self.succeed("init", "--interval", "25s", "--timeout", "20s", "--nodes", "3").out)
        self.assertRegex(self.succeed("sweep", "scenario.json", "--summary", "--no-margins").out, "current, m")

    def test_nonsense_is_refused_with_its_cause(self):
        for options, cause in ((["--interval", "5"], "unit"), (["--interval", "0s"], "too short"),
                               (["--timeout", "2d"], "too long"), (["--nodes", "0"], "from 1"),
                               (["--nodes", "2000000"], "too many"),
                               (["--interval", "1ms", "--timeout", "1h"], "1000 heartbeats"),
                               (["--ping", "--timeout", "2h"], "up to 1h"), (["--transport", "quic"], "tcp"),
                               ([""], "empty")):
            self.refuse(2, ["init", *options], cause)

    def test_push_and_pull_are_the_forms_without_watch(self):
        self.assertEqual(self.succeed("init", "-", "--watch", "push").out, self.succeed("init", "-").out)
        self.assertEqual(self.succeed("init", "-", "--watch", "pull").out, self.succeed("init", "-", "--ping").out)

    def test_each_protocol_takes_the_times_as_its_period_and_wait(self):
        for name, (period, wait) in WAYS.items():
            for interval, timeout, nodes in (("1ms", "7ms", 3), ("333ms", "12.345s", 40), ("1m", "1h", 7)):
                with self.subTest(name=name, interval=interval):
                    text = self.succeed("init", "-", "--watch", name, "--interval", interval, "--timeout", timeout,
                                        f"--nodes={nodes}").out
                    self.assertLess(len(text.splitlines()), 60)
                    self.assertLessEqual(max(map(len, text.splitlines())), 80)
                    scenario = parsed(text)
                    keys = {**scenario["watch"][name], **scenario.get("detectors", [{}])[0].get("fixed_timeout", {})}
                    self.assertEqual(scenario["nodes"], {"node": nodes})
                    for key, given in ((period, interval), (wait, timeout)):
                        self.assertEqual(seconds(keys[key]), seconds(given))
                        self.assertIn(seconds(given), map(seconds, scenario["sweep"][key]))
                    self.succeed("validate", self.write("s.json", text))

    def test_several_names_give_one_scenario_with_the_axes_of_each(self):
        for names in (["push", "pull", *WAYS], ["raft", "pull"], ["swim", "gossip"]):
            text = self.succeed("init", "-", "--watch", ",".join(names)).out
            scenario = parsed(text)
            self.assertEqual([next(iter(way)) for way in scenario["watch"]], names)
            self.assertLessEqual({key for name in names for key in WAYS.get(name, ())}, set(scenario["sweep"]))
            self.assertEqual("threshold" in scenario["sweep"], "gossip" in names)
            self.succeed("validate", self.write("s.json", text))

    def test_a_wrong_protocol_is_refused_with_its_cause(self):
        for options, cause in (("ping", '"pull"'), ("swim,", "one of push"), ("swim,swim", "twice"),
                               ("swim --ping", "--watch pull"), ("ring --nodes 2", "from 3"),
                               ("raft --interval 1s --timeout 3s", "five heartbeats")):
            self.refuse(2, ["init", "--watch", *options.split()], cause)

    @slow
    def test_a_setting_of_the_quick_protocols_meets_the_targets_with_headroom(self):
        self.check_met("ring", "raft")

    @exhaustive
    def test_so_does_one_of_each_other_protocol(self):
        self.check_met("all_to_all", "gossip", "swim")

    def check_met(self, *names):
        for name in names:
            with self.subTest(name=name):
                self.succeed("init", f"{name}.json", "--watch", name)
                self.succeed("sweep", f"{name}.json", "--summary", "--out", name)
                conclusion = json.loads((self.folder / name / "conclusion.json").read_text())
                self.assertEqual(conclusion["choice"]["targets"], "met")
                self.succeed("report", name, "--headroom", "1.5", "--no-margins")
                self.assertEqual(json.loads((self.folder / name / "conclusion.json").read_text())["choice"]["headroom"],
                                 1.5)

    def test_it_never_replaces_a_file(self):
        self.succeed("init")
        self.write("mine.json", "mine")
        self.write("empty.json", "")
        (self.folder / "link.json").symlink_to("nowhere.json")
        for name in ("scenario.json", "mine.json", "empty.json", "link.json"):
            self.refuse(4, ["init", name], f"{name}: exists already")
        self.assertEqual((self.folder / "mine.json").read_text(), "mine")
        self.refuse(4, ["init", "."], "is a folder")
        self.refuse(4, ["init", "absent/s.json"], "cannot create")

    def test_the_next_command_takes_any_name(self):
        name = "it's my rather long name of a $file, which does not fit on one line of a terminal.json"
        self.assertEqual(shlex.split(self.succeed("init", name).out.splitlines()[-1]), ["flatline", "sweep", name])


if __name__ == "__main__":
    main()
