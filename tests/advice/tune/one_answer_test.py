#!/usr/bin/env python3
"""A scenario has one answer, whether tune or sweep is asked."""

import json
import re

from program import ProgramTest, flowing, main, small
from tiers import slow

PAUSES = {"stall": {"nodes": "worker", "mean_time_between": "1h", "length": {"exponential": {"mean": "600ms"}}}}
LONG_PAUSES = {"stall": {"nodes": "worker", "mean_time_between": "3h",
                         "length": {"lognormal": {"median": "300ms", "sigma": 0.9}}}}
CUTS = {"partition": {"a": "worker", "b": "monitor", "mean_time_between": "10d",
                      "length": {"exponential": {"mean": "2s"}}}}
BURSTS = {"loss": {"gilbert_elliott": {"good_mean": "1d", "bad_mean": "1.5s"}}}
TCP = {"delay": "10ms", "loss": 0.05, "transport": "tcp"}
CORRELATED = {"delay": {"exponential": {"mean": "5ms"}}, "correlation_time": "1m"}
THREE = {"worker": 1, "monitor": 3}
TIMEOUTS = {"timeout": ["2500ms", "4500ms", "6500ms", "9500ms"]}
MONTHLY = ["--at-most", "1/month"]
RATE = [f"false_alarms_per_node_month{end}" for end in ("", "_lo", "_hi")]


def grid(**changes):
    return small(**{"link": {"delay": {"uniform": ["2ms", "30ms"]}}, "faults": [PAUSES], "sweep": TIMEOUTS,
                    "down_to": "1/year", "duration": "2h", **changes})


def judged_by(sweep, **detector):
    return grid(detectors=[detector], sweep=sweep)


def checks(sweep, link=None, **pull):
    watch = {"pull": {"from": "monitor", "to": "worker", "interval": "1s", "timeout": "500ms", **pull}}
    scenario = grid(watch=watch, sweep=sweep, link=link or {"delay": "5ms"})
    del scenario["detectors"]
    return scenario


def watched_by(**watch):
    pauses = {"stall": {**PAUSES["stall"], "nodes": "node"}}
    return grid(nodes={"node": 3}, watch=watch, faults=[pauses], link={"delay": "5ms"})


def without(key, scenario):
    return {name: value for name, value in scenario.items() if name != key}


TIMEOUT = {"timeout": "3s"}
QUICK = {
    "pauses": (grid(), MONTHLY),
    "only a time": (grid(), ["--within", "8s"]),
}
SLOW = {
    "checks in a row": (checks({"fall": [1, 3, 6, 9]}), MONTHLY),
    "nothing meets both": (grid(), [*MONTHLY, "--within", "3s"]),
    "the mean time": (grid(), [*MONTHLY, "--within", "mean:7s"]),
    "the longest time": (grid(link={"delay": "1ms"}), [*MONTHLY, "--within", "max:9500ms"]),
    "a limit of the cluster": (grid(nodes={"worker": 12, "monitor": 1}), ["--at-most", "2/week per cluster"]),
    "targets in the file": (grid(targets=["detection_time p99 <= 8s", "false_alarms <= 3 per node-month"]), []),
    "an axis as an option": (without("sweep", grid()), [*MONTHLY, "--axis", "timeout=3500ms,5500ms,7500ms"]),
    "a file without down_to": (without("down_to", grid()), MONTHLY),
    "intervals and two detectors": (
        grid(detectors=[{"fixed_timeout": TIMEOUT}, {"phi_exponential": {"threshold": 8, "window": 100}}],
             sweep={"interval": ["1s", "2s"], "timeout": ["4500ms", "8500ms"], "threshold": [2, 4]}), MONTHLY),
    "phi": (judged_by({"threshold": [2, 8, 16]}, phi_normal={"threshold": 8, "window": 100, "min_deviation": "1s"}),
            MONTHLY),
    "expected arrivals": (judged_by({"safety_margin": ["1500ms", "3500ms", "5500ms"]},
                                    nfd_e={"safety_margin": "1s", "window": 50}), MONTHLY),
    "a monitor that looks now and then": (judged_by(TIMEOUTS, fixed_timeout=TIMEOUT, check_every="1700ms"), MONTHLY),
    "suspected before dead": (judged_by(TIMEOUTS, fixed_timeout=TIMEOUT, dead_after="2s"),
                              ["--at-most", "1/month of suspected"]),
    "the first of three": (grid(nodes=THREE, link=BURSTS, faults=[]), ["--at-most", "5/month"]),
    "a majority of three": (grid(nodes=THREE, link={"delay": "5ms"}), ["--at-most", "1/month of majority"]),
    "two states": (grid(nodes=THREE, link={"delay": "5ms"}), ["--within", "8s", "--at-most", "1/month of all"]),
    "heartbeats over tcp": (grid(link=TCP), MONTHLY),
    "pings over tcp": (checks({"timeout": ["1s", "3s", "6s"]}, TCP, interval="5s", fall=1), MONTHLY),
    "a ring": (watched_by(ring={"members": "node", "interval": "1s"}), MONTHLY),
    "all to all": (watched_by(all_to_all={"members": "node", "interval": "1s"}), MONTHLY),
    "partitions": (grid(faults=[LONG_PAUSES, CUTS]), MONTHLY),
    "a pause of the monitor": (grid(faults=[{"stall": {**PAUSES["stall"], "nodes": "monitor"}}]), MONTHLY),
    "a fault that comes once": (grid(faults=[PAUSES, {"stall": {"nodes": "worker", "at": "1h", "length": "20s"}}]),
                                MONTHLY),
    "a sample of a fleet": (grid(nodes={"worker": 5000, "monitor": 1}, sample_nodes=10),
                            ["--at-most", "100/day per cluster"]),
    "a sample of two groups": (
        grid(nodes={"worker": 900, "robot": 100, "monitor": 1}, sample_nodes=5,
             watch={"push": {"from": ["worker", "robot"], "to": "monitor", "interval": "1s"}}), MONTHLY),
    "two conditions": (grid(link={"loss": 0.01}, sweep={**TIMEOUTS, "loss": [0, 0.1]}), MONTHLY),
    "only counted": (grid(down_to="none"), MONTHLY),
    "links that the estimate refuses": (grid(link=CORRELATED), MONTHLY),
    "a run that is shortened": (grid(duration="7000d", link={"delay": "5ms"}), MONTHLY),
    "losses, and another seed": (grid(link={"loss": 0.02}), [*MONTHLY, "--seed", "7"]),
}


class OneAnswer(ProgramTest):
    def tuned(self, *arguments):
        done = self.flatline("tune", "s.json", *arguments, "--format", "json", "--jobs", "1", "-q")
        self.assertIn(done.code, (0, 10), done)
        return done.code, json.loads(done.out)

    def compare(self, number, scenario, arguments):
        """Both commands have the same exit code, setting and figures. The tolerance is that of ten digits."""
        self.write("s.json", scenario)
        code, answer = self.tuned(*arguments)
        sweep = ["sweep", "s.json", *arguments, "--out", f"r{number}", "--jobs", "1", "-q"]
        swept = self.flatline(*sweep, "--format", "json")
        self.assertEqual(code, swept.code, swept)
        rows = json.loads(swept.out)
        for one in (answer, *answer["neighbours"]):
            rate = one["false_alarms_per_node_month"]
            p99 = one["detection_time_s"]["p99"] if one is answer else one["detection_time_p99_s"]
            self.assertIn(p99, [row["detection_time_p99_s"] for row in rows])
            self.assertIn([rate["value"], rate["lo"], rate["hi"]],
                          [[row.get(f"worst_group_{f}", row[f]) for f in RATE] for row in rows])
        page = self.flatline(*sweep, "--summary", COLUMNS="200").out
        marked = re.search(r"^> (.*?)  ", page, re.MULTILINE)[1]
        if unlisted := re.search(r"^No listed setting .* but (.*) does", page):
            self.assertIn(unlisted[1], answer["sentences"][0])
            marked = re.search(r"the best is (.*?)\.(?: |\n)", page)[1]
        # The table has the unit of the limit, and tune the usual one.
        marked = re.sub(r"(\d{4,}) ms", lambda time: f"{int(time[1]) / 1000:g} s", marked)
        marked = re.sub(r"\b(0\.\d+) s", lambda time: f"{float(time[1]) * 1000:g} ms", marked)
        for name in set(scenario.get("sweep", ["timeout"])) - {"loss"}:
            if name in answer["setting"]:
                self.assertRegex(marked, rf"(?<![\d.]){re.escape(as_told(answer['setting'][name]))}(?![\d.])")

    def compare_all(self, cases):
        for number, (name, case) in enumerate(cases.items()):
            with self.subTest(name):
                self.compare(number, *case)

    @slow
    def test_tune_on_a_grid_agrees_with_sweep(self):
        self.compare_all(QUICK)

    @slow
    def test_tune_agrees_with_sweep_in_scenarios_of_all_kinds(self):
        self.compare_all(SLOW)

    @slow
    def test_tune_has_the_words_of_sweep(self):
        self.succeed("init")
        for command in (["sweep", "scenario.json", "--why"], ["tune", "scenario.json"]):
            text = self.succeed(*command, "-q").out
            self.assertRegex(text, r"(?s)^Recommended: a timeout of 9\.6 s, in place of 3 s\. Keep [^\n]* 1 s\.\n"
                                   r".*It detects [^\n]* 9\.7 s")
            self.assertIn("about 0.1 times a month (0.1 to 0.2)", flowing(text))
            self.assertRegex(text, r" 7\.1 s .* 0\.6 ")
        # The screen of sweep has no room for this row. Its rate is about 0.035, so it may be rounded either way.
        rate = re.search(r" 15\.1 s .*? (0\.0[34]) a month", text)[1]
        self.assertRegex((self.folder / "results/my-cluster/heat_map.svg").read_text(), rf"{rate}\sa\smonth")

    def counted_grid(self, **stall):
        self.write("s.json", without("down_to", grid(faults=[{"stall": {"nodes": "worker", "length": "8s", **stall}}],
                                                     duration="1d")))

    def test_the_quietest_setting_needs_the_estimate_if_no_false_alarm_was_counted(self):
        self.counted_grid(mean_time_between="200d")
        self.assertEqual(self.tuned("--within", "30s")[1]["setting"]["timeout"], "9.5s")

    def test_a_stricter_limit_does_not_hide_faults_that_repeat_a_few_times(self):
        self.counted_grid(at="10m", every="10m", times=20)
        for limit in ("5/day", "1/month"):
            self.assertEqual(self.tuned("--at-most", limit)[1]["setting"]["timeout"], "9.5s")

    def test_tune_promises_nothing_where_the_sweep_finds_no_usable_setting(self):
        self.write("s.json", grid(faults=[{"stall": {"nodes": "worker", "at": "1m", "length": "110m"}}]))
        self.assertEqual(self.tuned(*MONTHLY)[0], self.flatline("sweep", "s.json", *MONTHLY).code)

    def test_a_time_just_above_the_limit_misses(self):
        # The last heartbeat is 20 ms on its way, so a timeout of 6.5 s needs 6.51 s.
        self.write("s.json", grid(link={"delay": "20ms"}))
        asked = ["--within", "6500ms", "--at-most", "0.2/month"]
        self.assertEqual((self.tuned(*asked)[0], self.flatline("sweep", "s.json", *asked, "-q").code), (10, 10))

    @slow
    def test_a_better_value_between_the_listed_ones_is_that_of_the_sweep(self):
        # 720 pauses a month, of which 0.6 (exp(-(t - 1 s) / 0.6 s) - exp(-t / 0.6 s)) outlast t: one at 4.52 s.
        self.write("s.json", grid(link={"delay": "1ms"}, sweep={"timeout": ["2s", "12s"]}, prefer="fast"))
        for seed in "123":
            asked = [*MONTHLY, "--seed", seed]
            listed = self.tuned(*asked)[1]
            self.assertEqual(listed["setting"]["timeout"], "12s")
            value = re.search(r"--axis timeout=2s,(4\.[6-9])s,12s", " ".join(listed["sentences"]))[1]
            page = self.succeed("sweep", "s.json", *asked, "--summary", "--no-margins", "--out", f"r{seed}").out
            self.assertRegex(page, rf"{value} s .* not listed")
        between = self.tuned(*MONTHLY, "--search", "between")[1]
        self.assertTrue(4.52 <= float(between["setting"]["timeout"].removesuffix("s")) <= 4.75, between["setting"])

    @slow
    def test_a_sweep_names_a_gap_between_counts_in_which_tune_finds_a_better_one(self):
        """A check fails one time in ten, so 7 in a row come 0.23 times a month, and 6 ten times as often."""
        scenario = checks({"fall": [4, 10]}, {"loss": 0.0513}, fall=3)
        self.write("s.json", {**scenario, "faults": [], "duration": "10m", "down_to": "1/month", "prefer": "fast"})
        text = flowing(self.succeed("sweep", "s.json", *MONTHLY, "--seed", "5", "--why").out)
        command = "tune s.json --seed 5 --at-most 1/month --axis fall=5,6,7,8,9,10"
        self.assertRegex(text, r"fall [78] [^>]* not listed >")
        self.assertIn("mark a node dead after 7 failures in a row.", flowing(self.succeed(*command.split()).out))

    def test_the_figures_are_those_of_the_state_that_the_target_names(self):
        self.write("s.json", grid(nodes=THREE, link=BURSTS, faults=[], sweep={"timeout": ["3500ms"]}))
        answer = self.tuned("--within", "8s", "--at-most", "1/month of majority")[1]
        self.assertLess(answer["false_alarms_per_node_month"]["hi"], 0.1)  # 12 a month for the first monitor
        told = " ".join(answer["sentences"])
        self.assertIn("False alarms (majority): ", told)
        self.assertIn('The times are those of the state "first", and the false alarms those of "majority".', told)

    def test_a_key_of_the_protocol_is_named_once(self):
        self.write("s.json", checks({"fall": [6]}))
        self.assertEqual(self.tuned(*MONTHLY)[1]["sentences"][0],
                         "The setting meets your limits. Setting: wait 500 ms, fall 6, every 1 s.")
        self.assertEqual(self.tuned(*MONTHLY, "--survives", "1s")[1]["sentences"][0], "Set fall to 6.")
        self.write("s.json", checks({"timeout": ["6s"]}, interval="10s", fall=1))
        self.assertEqual(self.tuned(*MONTHLY, "--survives", "1s")[1]["sentences"][0],
                         "Set timeout to 6 s and fall to 1.")

    @slow
    def test_spelling_out_the_default_preference_changes_nothing(self):
        self.write("s.json", grid(sweep={"interval": ["250ms", "1s"], "timeout": ["4900ms", "8s", "9s"]}))
        for asked in (["--within", "10s"], ["--within", "10s", *MONTHLY], MONTHLY):
            plain, spelled = self.tuned(*asked)[1], self.tuned(*asked, "--prefer", "safe")[1]
            self.assertEqual((plain["setting"], plain["sentences"]), (spelled["setting"], spelled["sentences"]))

    def test_another_preference_chooses_among_the_figures_of_the_sweep(self):
        self.write("s.json", grid(sweep={"interval": ["250ms", "2s"], "timeout": ["4500ms", "8s"]}))
        chosen = {}
        for prefer in ("fast", "quiet", "cheap"):
            setting = self.tuned(*MONTHLY, "--prefer", prefer)[1]["setting"]
            chosen[prefer] = (setting["interval"], setting["timeout"])
        # At 2 s only the timeout of 8 s keeps the limit, and both intervals are then too quiet to tell apart.
        self.assertEqual(chosen, {"fast": ("250ms", "4.5s"), "quiet": ("2s", "8s"), "cheap": ("2s", "8s")})

    def test_a_fault_that_comes_once_is_named_beside_the_rate(self):
        self.write("s.json", {**SLOW["a fault that comes once"][0], "sweep": {"timeout": ["6500ms"]}})
        self.assertIn("The rates omit the stall at 1 h, which trips", " ".join(self.tuned(*MONTHLY)[1]["sentences"]))

    def test_a_setting_that_rests_on_a_tie_misses(self):
        # A timeout of 3 s errs after three losses in a row, 2.6 times a month. With any jitter two are enough.
        self.write("s.json", grid(link={"delay": "1ms", "loss": 0.01}, faults=[], sweep={"timeout": ["3s"]}))
        answer = self.tuned("--at-most", "20/month")[1]
        self.assertEqual(answer["verdict"], "missed")
        self.assertAlmostEqual(answer["false_alarms_per_node_month"]["value"] / 257, 1, delta=0.15)

    def test_a_limit_below_the_depth_of_the_file_asks_for_more(self):
        self.write("s.json", grid(link={"delay": "1ms"}, sweep={"timeout": ["12s"]}))
        code, answer = self.tuned("--at-most", "0.01/year")
        self.assertEqual((code, answer["verdict"]), (10, "undecided"))
        self.assertIn("--set down_to=0.01/year", " ".join(answer["sentences"]))
        self.assertEqual(self.tuned("--at-most", "0.01/year", "--set", "down_to=0.01/year")[0], 0)

    def test_where_the_estimate_cannot_serve_the_answer_says_why(self):
        self.write("s.json", grid(link=CORRELATED, sweep={"timeout": ["6500ms"]}))
        told = flowing(self.flatline("tune", "s.json", "--at-most", "100/month", "--why", "-q").out)
        self.assertIn("counted, not estimated, because the delays of a link are correlated", told)


def as_told(value):
    """A value as the conclusion writes it: "4.5 s" for "4.5s"."""
    return re.sub(r"(m?s)$", r" \1", str(value).removesuffix(".0"))


if __name__ == "__main__":
    main()
