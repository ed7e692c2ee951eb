#!/usr/bin/env python3
"""The answers for pings and health checks, their transport, and the figures of a fleet."""

import csv
import re

from grids import grid
from program import ProgramTest, flowing, main
from tiers import slow

# Pauses of 10 to 30 s: a wait of 40 s outlasts all of them, and one of 5 s does not.
PAUSES = {"stall": {"nodes": "worker", "mean_time_between": "20m", "length": {"uniform": ["10s", "30s"]}}}
PINGS = {"interval": ["10s", "25s"], "timeout": ["5s", "20s", "40s"]}
QUIET = ("--at-most", "10/day")
TIMEOUT = [{"fixed_timeout": {"timeout": "60s"}}]


def pulled(sweep, transport="udp", detectors=None, **keys):
    scenario = grid("pings", duration="6h", faults=[PAUSES], link={"delay": "20ms", "transport": transport},
                    watch={"pull": {"from": "monitor", "to": "worker", "interval": "25s", "timeout": "20s", **keys}},
                    detectors=detectors, sweep=sweep, prefer="fast", current="none")
    return {key: value for key, value in scenario.items() if value}


class Answering(ProgramTest):
    def answer(self, scenario, *options, command="sweep"):
        """The conclusion, which `report` must repeat from the folder alone."""
        self.out = f"r{len(list(self.folder.iterdir()))}"
        self.done = self.flatline(command, self.write("s.json", scenario), "--summary", "--out", self.out, *options)
        self.assertIn(self.done.code, (0, 10), self.done)
        lines = self.done.out.splitlines()
        self.assertLessEqual(len(lines), 22, self.done.out)
        self.assertLessEqual(max(map(len, lines)), 80, self.done.out)
        self.assertEqual(self.succeed("report", self.out, "--summary").out.splitlines(), lines)
        return flowing(self.succeed("report", self.out, "--why").out)

    def file(self, name):
        return (self.folder / self.out / name).read_text(encoding="utf-8")

    def labels(self):
        return re.findall(r"<text[^>]*>([^<]*)</text>", self.file("latency_mistakes.svg"))


class Pings(Answering):
    def test_each_interval_has_a_line_with_the_waits_at_its_points(self):
        for transport in ("udp", "tcp"):
            for begins in ("on_grid", "after_reply"):
                with self.subTest(transport=transport, next=begins):
                    text = self.answer(pulled(PINGS, transport, fall=1, rise=1, next=begins), *QUIET)
                    how = " on one connection" if transport == "tcp" else ""
                    self.assertRegex(text, f"^Recommended: ping every 10 s{how}, and wait 40 s for the answer")
                    self.assertRegex(text, r"> wait 40 s, every 10 s (49\.9|5\d)")
                    labels = self.labels()
                    for once in ("Ping and wait", "every 10 s", "every 25 s"):
                        self.assertEqual(labels.count(once), 1, once)
                    self.assertIn("recommended: 40 s, every 10 s", labels)
                    self.assertIn("pull.timeout_s", self.file("cells.csv"))

    def test_no_row_repeats_a_value(self):
        table = self.succeed("sweep", self.write("s.json", pulled(PINGS, fall=1))).out
        self.assertRegex(table, r"\npull +interval 10 s, timeout 5 s +suspected")

    def test_a_value_without_an_axis_comes_from_the_scenario(self):
        text = self.answer(pulled({"timeout": PINGS["timeout"]}, fall=1, next="after_reply", retries=1), *QUIET)
        self.assertRegex(text, r"^Recommended: ping every 25 s, and wait 20 s for the answer\.")
        text = self.answer(pulled(PINGS, fall=1), "--set", "timeout=50s", command="run")
        self.assertIn("Setting: wait 50 s, every 25 s.", text)

    def test_over_tcp_a_false_alarm_is_a_disconnect_without_a_length(self):
        for transport, fall, disconnects in (("tcp", 1, True), ("udp", 1, False), ("tcp", 2, False)):
            with self.subTest(transport=transport, fall=fall):
                text = self.answer(pulled(PINGS, transport, fall=fall), *QUIET)
                rows = self.succeed("sweep", "s.json", "--out", self.out, *QUIET).out
                for said in (text, rows, self.file("report.html")):
                    self.assertEqual("disconnect" in said, disconnects)
                    self.assertEqual("false alarm" in said.lower(), not disconnects)
                for said in (rows, self.file("report.html")):
                    self.assertEqual("lasts" in said, not disconnects)


class Checks(Answering):
    def test_the_headline_has_all_three_values(self):
        text = self.answer(pulled({"interval": ["2s", "10s"], "timeout": ["2s", "4s"]}, fall=4), *QUIET)
        self.assertRegex(text, r"^Recommended: check every 10 s, wait 2 s for the answer, and mark a node dead after 4 "
                               r"failures in a row\.")
        self.assertIn("> wait 2 s, fall 4, every 10 s", text)
        self.assertEqual(self.labels().count("Health check"), 1)

    def test_fall_runs_along_the_lines_unless_the_wait_does(self):
        axes = {"interval": ["10s", "20s"], "fall": [1, 4]}
        self.answer(pulled(axes, timeout="2s"), *QUIET)
        self.assertIn("False alarms of one node, by fall", self.labels())
        text = self.answer(pulled({**axes, "timeout": ["2s", "35s"]}), "--at-most", "10/day", "--within", "60s",
                           "--prefer", "quiet")
        self.assertRegex(text, "^Recommended: check every 10 s, wait 2 s for the answer, and mark a node dead after 4 ")
        self.assertLessEqual({"Health check, fall 1", "Health check, fall 4"}, set(self.labels()))


class BesideDetectors(Answering):
    def test_a_counter_that_nobody_asked_for_does_not_win(self):
        scenario = pulled({"fixed_timeout.timeout": ["200s", "300s"]}, detectors=TIMEOUT)
        text = self.answer(scenario, *QUIET)
        self.assertRegex(text, r"^Recommended: a timeout of 200 s\.")
        self.assertNotIn("pull", self.done.out)
        self.assertIn("take no part in the answer", self.file("report.html"))
        # The rows of the counter meet these targets.
        text = self.answer({**scenario, "current": "first"}, *QUIET, "--within", "150s")
        self.assertRegex(text, "^Keep your current setting: timeout 60 s meets")
        self.assertEqual(self.done.code, 0)

    def test_a_counter_with_values_of_its_own_competes(self):
        text = self.answer(pulled({"interval": ["10s", "25s"]}, detectors=TIMEOUT, fall=1, timeout="35s"), *QUIET)
        self.assertRegex(text, r"^Recommended: ping every 10 s, and wait 35 s for the answer\.")

    def test_fall_does_not_multiply_the_settings_of_a_detector(self):
        text = self.answer(pulled({"interval": ["10s", "25s"], "fall": [6, 8, 9]}, detectors=TIMEOUT), *QUIET)
        self.assertRegex(text, r"^Recommended: a ping every 25 s, with a timeout of 60 s\..* 8 settings")

    def test_a_detector_with_the_label_pull_keeps_its_settings(self):
        scenario = grid("s", duration="10m", sweep={"fall": [2, 5]},
                        detectors=[{"health_check": {"interval": "1s", "fall": 2}, "label": "pull"}])
        self.assertIn("fall 5", self.answer(scenario))
        self.assertIn("fall 5", self.succeed("sweep", "s.json").out)


class Transport(Answering):
    def page_text(self):
        return re.sub("<[^>]*>", "", (self.folder / self.out / "report.html").read_text())

    @slow
    def test_it_is_named_where_messages_are_lost_or_cut_off(self):
        cut = {"partition": {"a": "worker", "b": "monitor", "mean_time_between": "1h", "length": "5s"}}
        lossy = {"from": "worker/0", "to": "monitor", "loss": 0.1}
        for changes, said in (({"link": {"delay": "1ms"}}, None),
                              ({"link": {"loss": 0.1}}, "The links use UDP. For TCP"),
                              ({"link": {"loss": 0.1, "transport": "tcp"}}, "The links use TCP, which"),
                              ({"link": {"delay": "1ms"}, "faults": [cut]}, "The links use UDP."),
                              ({"link": {"loss": 0}, "sweep": {"loss": [0, 0.1]}}, "The links use UDP."),
                              ({"link": {"delay": "1ms"}, "links": [{**lossy, "transport": "tcp"}]}, "TCP or UDP")):
            with self.subTest(changes=changes):
                text = self.answer(grid("s", duration="10m", **changes))
                remarks = flowing(self.succeed("sweep", "s.json", "--out", self.out).err)
                self.assertNotIn("The links use", self.done.out)
                for place in (self.page_text(), remarks, text):
                    self.assertIn(said or "", place)
                    self.assertEqual("The links use" in place, said is not None)

    def test_its_advice_works(self):
        scenario = grid("s", duration="10m")
        self.answer(scenario)
        self.answer(scenario, "--set", re.search(r"simulate with --set (\S+)\.", self.page_text())[1])
        self.assertIn("The links use TCP", self.page_text())


class Fleet(Answering):
    def fleet(self, nodes, **more):
        return {**pulled(None, "tcp", fall=1), "nodes": {"worker": nodes, "monitor": 1}, **more}

    def test_it_has_its_rate_a_day_its_traffic_and_its_sample(self):
        text = self.answer(self.fleet(50_000, sample_nodes=20), command="run")
        row = next(csv.DictReader(self.file("cells.csv").splitlines()))
        said = re.search(r"The whole fleet has about (\S+) disconnects a day \((\S+) to (\S+)\)\.", text).groups()
        mean, least, most = (float(count.replace(",", "")) for count in said)
        daily = [float(row["false_alarms_per_cluster_week" + end]) / 7 for end in ("", "_lo", "_hi")]
        self.assertAlmostEqual(mean / daily[0], 1, delta=0.05)  # two digits
        self.assertTrue(least <= daily[1] and most >= daily[2], (said, daily))
        self.assertIn("together send 4,000 messages and 520 kB a second (27 MB/node/month).", text)
        self.assertIn("20 of 50,000 nodes were simulated.", text)
        self.assertIn("at most 20 were simulated", flowing(self.succeed("run", "s.json", "--out", self.out).err))

    def test_a_sample_is_named_only_if_nodes_are_left_out(self):
        text = self.answer(self.fleet(150, sample_nodes=200, duration="1h"), command="run")
        self.assertIn("The whole fleet", text)
        self.assertNotIn("were simulated", text)
        self.assertNotIn("fleet", self.answer(self.fleet(5), command="run"))

    def test_with_several_sizes_it_names_only_the_most(self):
        text = self.answer(self.fleet(5, sample_nodes=10, sweep={"nodes": [5, 5000]}))
        self.assertIn("Of each group of alike nodes, at most 10 were simulated.", text)

    def test_a_target_for_the_cluster_gives_its_rate_once(self):
        text = self.answer(self.fleet(5000, sample_nodes=10), "--at-most", "5/day per cluster", command="run")
        self.assertEqual(text.count("whole fleet has"), 1, text)


if __name__ == "__main__":
    main()
