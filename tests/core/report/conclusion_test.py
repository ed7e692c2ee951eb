#!/usr/bin/env python3
"""The conclusion of a table: which setting it names, and that it claims no more than the table shows."""

import csv
import json
import re

from grids import GRIDS, grid, PAUSES, TIMEOUTS
from program import ProgramTest, main, small
from tiers import slow

P99 = "detection_time_p99_s"
MONTHLY = "false_alarms_per_node_month"


def words(text):
    return " ".join(text.split())


def by_extremes(targets):
    """These tests are about the rules `quiet` and `fast`. conclusion/safe_test.py has the default."""
    return targets if "--prefer" in targets else (*targets, "--prefer", "quiet" if "--within" in targets else "fast")


class Concluding(ProgramTest):
    def summary(self, folder, *targets, most_lines=21):
        text = self.succeed("report", folder, "--summary", *by_extremes(targets)).out
        page = (self.folder / folder / "report.html").read_text(encoding="utf-8")
        after_story = re.search('<h2 id="verdict-name">(.*)</h2>', page)
        if after_story:
            story = self.succeed("timeline", folder).out + "\n"
            self.assertTrue(text.startswith(story), text)
            text = text.removeprefix(story)
        lines = text.splitlines()[:-1]  # The last one names the page.
        self.assertLessEqual(len(lines), most_lines, text)
        self.assertLessEqual(max(map(len, lines)), 80, text)
        headline = after_story or re.search("<h1>(.*)</h1>", page)
        self.assertTrue(words(text).startswith(words(headline[1]) + "."), text)
        return words(text)

    def why(self, folder, *targets):
        return words(self.succeed("report", folder, "--why", *by_extremes(targets)).out)


class GivenTables(Concluding):
    """The tables are written here, so each rule meets just the figures that it is about."""

    def setUp(self):
        super().setUp()
        self.succeed("run", self.write("s.json", small(duration="1m")), "--out", "r", "--quiet")

    def table(self, *settings, **more):
        """Each setting: interval, timeout or phi threshold, p99, and false alarms a month with both bounds."""
        rows = []
        for interval, dial, time, monthly in settings:
            kind = "phi_normal" if isinstance(dial, str) else "fixed_timeout"
            row = {"cell": len(rows), "kind": kind, "label": kind, "state": "suspected", "interval_s": interval,
                   "fixed_timeout.timeout_s": dial if kind == "fixed_timeout" else None,
                   "phi_normal.threshold": dial if kind == "phi_normal" else None,
                   "detection_time_mean_s": 0.9 * time, P99: time, P99 + "_lo": time, P99 + "_hi": time,
                   "mistakes": 0, "messages_per_s": 10 / interval}
            for end, value in zip(("", "_lo", "_hi"), monthly):
                row[MONTHLY + end] = value
                row["mistake_rate_per_hour" + end] = value and value / 720
            rows.append({**row, **more})
        with open(self.folder / "r/cells.csv", "w", encoding="utf-8", newline="") as file:
            writer = csv.DictWriter(file, rows[0].keys())
            writer.writeheader()
            writer.writerows(rows)

    def usual(self):
        self.table((0.25, 2, 2, (40, 30, 50)), (0.25, 4, 4, (0.9, 0.7, 1.2)), (0.25, 5, 5, (0.5, 0.4, 0.7)),
                   (0.25, 9, 9, (0.1, 0.06, 0.15)), (1, 4, 4, (20, 15, 25)), (1, 7, 7, (0.6, 0.5, 0.8)),
                   (1, 20, 20, (None, None, 0.3)))

    def test_without_targets_it_takes_the_fastest_that_surely_errs_once_a_month_at_most(self):
        self.usual()
        text = self.why("r")
        self.assertIn("Recommended: a heartbeat every 250 ms, with a timeout of 5 s. It is the fastest of the listed "
                      "settings that surely", text)
        self.assertIn("It detects 99 % of crashes within 5 s. A healthy node is called dead about 6 times a year "
                      "(4 to 9).", text)
        self.assertIn("a year > timeout 5 s, every 0.25 s 5 s 6 40 recommended timeout 7 s, every 1 s 7 s 7 10 "
                      "cheapest", text)

    def test_each_target_gives_its_own_setting(self):
        self.usual()
        for targets, headline in ((("--at-most", "1/day"), "a heartbeat every 1 s, with a timeout of 4 s."),
                                  (("--at-most", "1/week"), "a heartbeat every 250 ms, with a timeout of 4 s."),
                                  (("--at-most", "2/year"), "a heartbeat every 250 ms, with a timeout of 9 s."),
                                  (("--within", "6s"), "a heartbeat every 250 ms, with a timeout of 5 s.")):
            self.assertIn("Recommended: " + headline, self.summary("r", *targets))

    def test_an_interval_that_holds_the_limit_proves_nothing(self):
        self.usual()
        text = self.summary("r", "--within", "4s", "--at-most", "1/month")
        self.assertIn("No setting is proved to meet your limits: the run is too short to choose. The nearest is "
                      "timeout 4 s, every 250 ms.", text)

    def test_the_next_best_is_named_even_if_it_does_not_meet_the_targets(self):
        self.usual()
        self.assertIn("timeout 4 s, every 250 ms 4 s 0.9 (up to 1.2) 40 undecided",
                      self.summary("r", "--within", "6s", "--at-most", "1/month"))

    def test_where_all_miss_it_names_both_ends(self):
        self.usual()
        text = self.summary("r", "--within", "3s", "--at-most", "1/month")
        self.assertIn("No setting meets your limits.", text)
        self.assertRegex(text, "timeout 2 s, every 0.25 s 2 s 40 .* timeout 5 s, every 0.25 s 5 s 0.5 .* --within 5s")

    def test_no_false_alarm_in_a_short_run_is_no_advice(self):
        self.table((1, 0.9189, 0.9, (None, None, 12800)), (1, 1.837, 1.8, (None, None, 12800)))
        text = self.summary("r")
        self.assertIn("Fastest without a false alarm: timeout 918.9 ms.", text)
        self.assertIn("shows only that a healthy node is called dead less than 18 times an hour.", text)

    def test_a_fixed_timeout_wins_against_a_slightly_faster_detector_only(self):
        quiet = (0.5, 0.4, 0.7)
        self.table((1, 5, 5, quiet), (1, "8", 4.7, quiet))
        self.assertRegex(self.summary("r"),
                         r"^Recommended: a timeout of 5 s\. No listed .* is clearly faster\..* phi 8 4\.7 s")
        self.table((1, 5, 5, quiet), (1, "8", 4, quiet))
        self.assertRegex(self.summary("r"), r"^Recommended: phi_normal with threshold 8\..* timeout 5 s 5 s")

    def contenders(self):
        return [(one["label"], one["cell"], one["set"][-1], one["targets"])
                for one in json.loads((self.folder / "r/conclusion.json").read_text())["contenders"]]

    def test_each_detector_has_a_row_with_its_verdict(self):
        quiet, noisy = (0.5, 0.4, 0.7), (40, 30, 50)
        self.table(*[(1, t, t, noisy if t < 5 else quiet) for t in (2, 3, 5, 6, 7)],
                   (1, "2", 4, noisy), (1, "4", 8, quiet), (1, "8", 16, quiet))
        text = self.summary("r", "--within", "20s", "--at-most", "1/month")
        self.assertIn("phi 4 8 s 0.5 10 met", text)
        self.assertEqual(self.contenders(), [("fixed_timeout", 2, "fixed_timeout.timeout=5s", "met"),
                                             ("phi_normal", 6, "phi_normal.threshold=4", "met")])
        chart = (self.folder / "r/contenders.svg").read_text()
        self.assertEqual(chart.count('class="ring"'), 1)
        self.assertIn(">φ 4</text>", chart)
        text = self.summary("r", "--within", "6s", "--at-most", "1/month")
        self.assertIn("phi 2 4 s 40 10 missed", text)  # It is the quietest in time.
        self.assertEqual(self.contenders()[1][1::2], (5, "missed"))

    def test_a_rate_from_very_few_false_alarms_is_marked(self):
        self.table((1, 2, 2, (600, 70, 2200)), (1, 5, 5, (0.5, 0.4, 0.7)))
        self.assertRegex(self.summary("r"), "a year timeout 2 s 2 s ~7,300 .* 5 s 6 .* A rate with ~ is rough")

    def test_an_estimated_rate_is_a_rate_although_none_was_counted(self):
        self.table((1, 5, 5, (0.5, 0.4, 0.7)), (1, 20, 20, (None, None, 0.05)), estimated="down to 1/year",
                   tripped_by="partition at 1h", mistakes_by_loss=0, share_by_loss=1)
        text = self.why("r")
        self.assertIn("about 6 times a year", text)
        self.assertIn("has false alarms during the partition at 1 h, which the rates omit. No listed setting "
                      "avoids them.", text)
        self.assertNotIn("none seen", text)
        self.assertIn("lost messages", (self.folder / "r/causes.svg").read_text())

    def test_the_times_of_one_off_faults_read_alike_with_and_without_an_estimate(self):
        for column, said in (("stall at 10m with partition at 2h", "the stall at 10 min with the partition at 2 h"),
                             ("stall at 1m (3 times)", "the stall at 60 s (3 times)")):
            self.table((1, 5, 5, (0.5, 0.4, 0.7)), estimated="down to 1/year", tripped_by=column)
            self.assertIn(f"has false alarms during {said}, which the rates omit", self.summary("r"))

    def test_the_winner_of_a_tie_is_not_called_the_fastest(self):
        quiet = (0.5, 0.4, 0.7)
        self.table((0.5, 5, 5, quiet), (1, 5.1, 5.1, quiet))
        for targets in ((), ("--at-most", "1/month"), ("--within", "9s")):
            self.assertRegex(self.summary("r", *targets), "timeout of 5.1 s. " +
                             ("It has the fewest" if "9s" in targets else "No listed .* is clearly faster"))
        self.table((0.5, 5, 5, quiet), (1, 6, 6, quiet))
        self.assertIn("It is the fastest", self.summary("r"))
        self.table((0.5, 2.33, 2.33, (None, None, 900)), (1, 2.37, 2.37, (None, None, 900)))
        self.assertRegex(self.summary("r"), "^The run is too short to choose a setting. A fast setting without a "
                         "false alarm: timeout 2.37 s")

    def test_a_time_without_an_upper_bound_is_not_met(self):
        self.table((1, 5, 5, (0.5, 0.4, 0.7)), **{P99 + "_lo": 4.9, P99 + "_hi": None})
        self.assertRegex(self.summary("r", "--within", "6s"),
                         r"^The setting is not proved .* about 5 s \(no upper bound is known\).* Simulate 10 times")

    def test_a_limit_keeps_the_unit_that_was_typed(self):
        self.usual()
        for typed, said in (("1/1000h", "once in 1000 hours"), ("3/90d", "3 times in 90 days"),
                            ("5000/day per cluster", "5,000 times a day in the cluster"), ("2/year", "twice a year")):
            self.assertIn(f"a false alarm at most {said}.", self.why("r", "--at-most", typed))

    def test_the_edge_of_the_grid_and_a_far_neighbour_are_named(self):
        quiet, noisy = (0.1, 0.06, 0.15), (40, 30, 50)
        self.table((1, 20, 20, quiet), (1, 30, 30, quiet))
        self.assertIn("The grid ends at timeout 20 s. A shorter one", self.why("r"))
        self.table((1, 20, 20, (90, 80, 99)), (1, 30, 30, noisy))
        self.assertIn("The grid ends at timeout 30 s. A longer one", self.why("r"))
        self.table((1, 3.5, 3.5, noisy), (1, 20, 20, quiet))
        self.assertIn("The grid jumps from timeout 3.5 s to 20 s.", self.why("r"))
        self.table((1, 19, 19, noisy), (1, 20, 20, quiet))
        self.assertNotIn("grid", self.why("r"))

    def test_a_counted_row_is_not_called_estimated(self):
        self.table((1, 5, 5, (None, None, 20)), (1, 9, 9, (None, None, 20)),
                   estimated="short of 1/year; counted, because the moon is full")
        text = self.summary("r", "--at-most", "1/month")
        self.assertIn("The rate of this setting is only counted, because the moon is full.", text)
        self.assertIn("No false alarm was seen.", text)
        self.assertNotIn("--down-to", text)
        self.assertNotRegex((self.folder / "r/report.html").read_text(encoding="utf-8"), r"are estimated|\(estimated")

    def test_the_quietest_is_offered_if_it_has_under_a_third_of_the_alarms(self):
        self.table((1, 5, 5, (0.5, 0.4, 0.7)), (0.5, 5, 5, (0.5, 0.4, 0.7)), (0.5, 9, 9, (0.1, 0.06, 0.15)))
        self.assertIn("For more room, take timeout 9 s, every 500 ms: use --prefer quiet.", self.summary("r"))
        self.table((1, 5, 5, (0.5, 0.4, 0.7)), (0.5, 9, 9, (0.2, 0.15, 0.3)))
        self.assertNotIn("more room", self.summary("r"))

    def test_a_bracket_has_the_unit_of_its_rate_and_adds_something(self):
        self.table((1, 5, 5, (360, 1, 2880)))
        self.assertIn("about 12 times a day (at most 96 times a day).", self.summary("r"))
        self.table((1, 5, 5, (0.026, 0.025, 0.027)))
        self.assertIn("about once in 3 years. ", self.summary("r"))


class Simulated(Concluding):
    @slow
    def test_it_agrees_with_the_exit_code_of_sweep(self):
        self.write("s.json", GRIDS["two-conditions"])
        seen = set()
        for within, most in (("2s", "1/month"), ("4s", "1/month"), ("4s", "2/day"), ("p50:1s", "50/day per cluster")):
            targets = ("--within", within, "--at-most", most)
            code = self.flatline("sweep", "s.json", "--out", "r", *targets).code
            # Two detectors and two conditions have a row each, and each name takes two lines.
            text = self.summary("r", "--prefer", "quiet", most_lines=25)  # The folder remembers the targets.
            self.assertEqual(text, self.summary("r", *targets, most_lines=25))
            self.assertEqual(code == 0, text.startswith("Recommended"), text)
            seen.add(code)
        self.assertEqual(seen, {0, 10})

    def test_one_scripted_partition_is_no_rate(self):
        calm = {"link": {"delay": "20ms"}, "sweep": {"timeout": ["3s", "5s", "40s"]}}
        partition = {"partition": {"a": "worker", "b": "monitor", "at": "1h", "length": "30s"}}
        random = {"partition": {"a": "worker/0", "b": "monitor", "mean_time_between": "3h", "length": "4s"}}
        self.succeed("sweep", self.write("a.json", grid("a", faults=[partition], **calm)), "--out", "a")
        text = self.summary("a")
        self.assertIn("Fastest without a false alarm, apart from the partition at 1 h: timeout 3 s.", text)
        self.assertIn("The fastest setting that avoids them is timeout 40 s", text)
        # Beside random partitions, the rates are those of the same run without it.
        rates = []
        for name, faults in (("b", [random, partition]), ("c", [random])):
            self.succeed("sweep", self.write("s.json", grid(name, faults=faults, **calm)), "--out", name)
            rates.append(re.findall(r"timeout \d+ s [\d.]+ s (none seen|~?[\d.,]+)", self.summary(name)))
        self.assertEqual(rates[0], rates[1])
        self.assertRegex(rates[0][0], r"\d")

    def test_a_scripted_fault_that_moves_the_detection_time_is_named(self):
        stall = {"stall": {"node": "monitor", "at": "10m", "length": "45s"}}
        for duration, is_named in (("20m", True), ("1d", False)):
            self.succeed("run", self.write("s.json", small(faults=[stall], duration=duration)), "--out", duration)
            text = self.summary(duration)
            self.assertEqual("times include crashes during the stall at 10 min." in text, is_named, text)
            self.assertEqual(float(re.search(r"crashes within (?:about )?([\d.]+) s", text)[1]) > 20, is_named, text)

    def test_it_says_so_if_only_a_scripted_fault_misses_the_targets(self):
        self.write("s.json", grid("s", nodes={"worker": 1, "monitor": 1}, link={"delay": "20ms"}, faults=[
            {"stall": {"node": "worker", "at": f"{hour}h", "length": "9s"}} for hour in range(1, 21)]))
        self.assertEqual(self.flatline("run", "s.json", "--out", "r", "--at-most", "11/day").code, 10)
        self.assertRegex(self.summary("r"), "^The setting misses your limits, because of the one-off faults")

    def test_standing_and_bound_of_a_setting_that_outlasts_a_scripted_fault_are_those_without_it(self):
        calm = {"link": {"delay": "20ms"}, "duration": "6h", "sweep": {"timeout": ["9s", "12s"]}, "current": "none"}
        partition = {"partition": {"a": "worker", "b": "monitor", "at": "1h", "length": "6s"}}
        for name, faults in (("a", []), ("b", [partition])):
            self.succeed("sweep", self.write("s.json", grid(name, faults=faults, **calm)), "--out", name)
        for within in ("p50:10s", "p50:13s"):
            for most in ("1/month", "10/day"):
                without, text = (self.why(name, "--within", within, "--at-most", most) for name in "ab")
                self.assertIn("outlasts the partition at 1 h", text)
                for part in (r"^[^.]*", r"less than [^ ]* times a \w+", r"> timeout .*?(recommended|undecided|missed)"):
                    self.assertEqual(re.search(part, without)[0], re.search(part, text)[0])

    def test_a_rate_over_unlike_nodes_comes_with_that_of_the_worst_group(self):
        world = {"nodes": {"near": 4, "far": 2, "monitor": 1}, "duration": "1h", "link": {"delay": "20ms"},
                 "watch": {"push": {"from": ["near", "far"], "to": "monitor", "interval": "1s"}}, "faults": []}
        stall = {"stall": {"nodes": "far", "mean_time_between": "10m", "length": "5s"}}
        for key, value in (("faults", stall), ("links", {"from": "far", "to": "monitor", "loss": "30%"})):
            self.succeed("run", self.write("s.json", grid("s", **{**world, key: [value]})), "--out", key)
            text = self.summary(key)
            self.assertIn("The rate is that of the worst group, far.", text)
            rate = re.search(r"is called dead (about .*?) \(", text)[1]
            self.succeed("run", "s.json", "--set", "/watch/push/from=far", "--out", key + "-far")
            self.assertIn(f"is called dead {rate}", self.summary(key + "-far"))
        self.succeed("run", self.write("s.json", grid("s", **world)), "--out", "r")
        self.assertNotIn("group", self.summary("r"))

    def test_the_table_of_conditions_marks_the_choice_and_has_a_row_for_each(self):
        self.write("s.json", grid("s", duration="20m", faults=[PAUSES], link={"delay": "20ms", "loss": 0}, sweep={
            "loss": [0.001, 0.02, 0.1], "pause_length": ["200ms", "1s", "2s"], "interval": ["500ms", "1s"],
            "timeout": ["3s", "30s"]}))
        self.succeed("sweep", "s.json", "--out", "r")
        text = self.summary("r", most_lines=20 + 2 * 8)  # A name takes two lines here.
        self.assertEqual(len(re.findall(r"loss [\d.]+ %, pause length", text)), 9)
        self.assertIn(">loss 10 %, pause length 2 s<", (self.folder / "r/conditions.svg").read_text())
        self.assertIn("worst of all conditions", text)
        self.assertRegex(text, "> timeout 3 s.* loss 0.1 %, pause length 200 ms:")
        self.assertNotRegex(self.succeed("report", "r", "--summary").out, r"(?m)^  .*(every|timeout|length)$")

    def test_the_rates_shown_are_those_of_the_stricter_target(self):
        self.write("s.json", grid("s", duration="1h", targets=["false_alarms <= 1 per node-month"]))
        self.flatline("sweep", "s.json", "--out", "r", "--axis", "timeout=3s,5s")
        self.assertIn("of the cluster", self.summary("r", "--at-most", "1/month per cluster"))
        self.assertIn("of one node", self.summary("r", "--at-most", "1/day per cluster"))

    @slow
    def test_pairs_and_nodes_are_named(self):
        table = self.succeed("sweep", self.write("s.json", GRIDS["all-watch-all"]), "--out", "r")
        self.assertIn("adds up all such pairs", words(table.err))
        self.assertIn("of one node", self.summary("r"))
        self.assertIn("of one pair", self.summary("r", "--at-most", "1/hour of suspected"))
        self.assertIn("of the cluster", self.summary("r", "--at-most", "1/hour per cluster"))

    @slow
    def test_every_shape_fits_one_screen(self):
        label = "a detector with a name that somebody has made as long as may be"
        shapes = [grid("one row", duration="1h"), GRIDS["gossip"],
                  grid("no crash", duration="5m", faults=[PAUSES], **{
                      key: GRIDS["gossip"][key] for key in ("nodes", "watch")}),
                  grid(label, duration="1h", detectors=[{"fixed_timeout": {"timeout": "3s"}, "label": label}],
                       sweep={"loss": [i / 100 for i in range(15)], "timeout": TIMEOUTS})]
        del shapes[2]["detectors"]
        for number, scenario in enumerate(shapes):
            self.succeed("sweep", self.write("s.json", scenario), "--out", f"r{number}")
            for targets in ((), ("--within", "2s", "--at-most", "1/year")):
                # The last shape has a row for each of 12 conditions, and its name takes three lines.
                self.summary(f"r{number}", *targets, most_lines=20 if number < 3 else 20 + 3 * 12)


if __name__ == "__main__":
    main()
