#!/usr/bin/env python3
"""The story and the page of `flatline timeline`, and how `run` and `sweep` tell them."""

import csv
import io
import json
import re
import xml.etree.ElementTree as tree

from program import ProgramTest, flowing, main, small

CUT = {"partition": {"a": "worker/0", "b": "monitor", "at": "10m", "length": "30s"}}
CRASH = {"crash": {"node": "worker/1", "at": "20m"}}
# Heartbeats leave at whole seconds and take 10 ms, so all times are known.
EXACT = small(link={"delay": "10ms"}, faults=[CUT, CRASH], duration="30m", warm_up="10s",
              watch={"push": {"from": "worker", "to": "monitor", "interval": "1s", "phase": "synchronised"}},
              detectors=[{"fixed_timeout": {"timeout": "2500ms"}},
                         {"fixed_timeout": {"timeout": "1m"}, "label": "<b>"}])
PAUSES = {"stall": {"nodes": "worker", "mean_time_between": "1h", "length": {"exponential": {"mean": "1s"}}}}


class Story(ProgramTest):
    def events(self, *arguments):
        return list(csv.DictReader(io.StringIO(self.succeed("timeline", *arguments, "--format", "csv").out)))

    def text_of(self, name):
        return flowing(" ".join(tree.parse(self.folder / name).getroot().itertext()))

    def test_a_world_without_chance_has_the_times_of_arithmetic(self):
        name = self.write("s.json", EXACT)
        self.assertEqual([(one["time_s"], one["event"], one["node"], one["cause"]) for one in self.events(name)], [
            ("600", "fault_begin", "worker/0", "partition"), ("601.51", "suspect", "worker/0", "partition"),
            ("630", "fault_end", "worker/0", "partition"), ("630.01", "trust", "worker/0", ""),
            ("1200", "crash", "worker/1", "crash"), ("1201.51", "suspect", "worker/1", "crash"),
            ("1259.01", "suspect", "worker/1", "crash")])
        told = flowing(self.succeed("timeline", name, "--out", "page").out)
        for words in ("2 workers send a heartbeat to monitor/0 every 1 s, for 30 min",
                      "10:00 partition for 30 s between worker/0 and monitor/0 false suspicions 1 none",
                      "20:00 worker/1 crashes suspected by monitor/0 after 1.51 s monitor/0 after 59 s"):
            self.assertIn(words, told)
        self.assertIn("timeout 2.5 s: false alarm after 1.51 s", self.text_of("page/partition.svg"))
        self.assertIn("<b>: detected after 59 s", self.text_of("page/crash.svg"))
        self.assertIn("worker/1 crashes", self.text_of("page/run.svg"))
        self.assertNotIn("<b>", (self.folder / "page/report.html").read_text())

    def test_a_part_has_the_rows_of_the_whole_in_any_format_and_with_any_threads(self):
        name = self.write("s.json", small(faults=[CUT, CRASH, PAUSES], nodes={"worker": 3, "monitor": 2}))
        whole = self.events(name, "-j1")
        self.assertEqual(self.events(name, "-j3"), whole)
        self.assertEqual(self.events(name, "--from", "10:00", "--to", "20m"),
                         [one for one in whole if 600 <= float(one["time_s"]) <= 1200])
        self.assertEqual(self.events(name, "--from", "9:59.5"), self.events(name, "--from", "599500ms"))
        self.assertEqual(self.events(name, "--node", "worker/2"), [one for one in whole if one["node"] == "worker/2"])
        self.assertEqual([one for one in self.events(name, "--node", "monitor/1") if one["by"]],
                         [one for one in whole if one["by"] == "monitor/1"])
        listed = json.loads(self.succeed("timeline", name, "--format", "json").out)["events"]
        self.assertEqual([(one["time_s"], one["by"] or "") for one in listed],
                         [(float(one["time_s"]), one["by"]) for one in whole])

    def test_the_leaders_give_the_time_with_two_of_the_table(self):
        name = self.write("s.json", {
            "nodes": {"node": 3}, "watch": {"vrrp": {"members": "node"}}, "duration": "5m",
            "faults": [{"partition": {"a": "node/0", "b": ["node/1", "node/2"], "at": "1m", "length": "20s"}}]})
        changes = [(one["event"], one["node"], float(one["time_s"])) for one in self.events(name)
                   if one["event"].startswith("leader")]
        self.assertEqual([change[:2] for change in changes],
                         [("leader", "node/0"), ("leader", "node/1"), ("leader_end", "node/1")])
        (row,) = json.loads(self.succeed("run", name, "--format", "json").out)
        self.assertAlmostEqual(changes[2][2] - changes[1][2], row["two_leaders_s"], delta=1e-6)
        self.assertRegex(flowing(self.succeed("timeline", name).out),
                         r"leader at that time node/0 next leader node/1 after .* time with two leaders 1\d")

    def test_days_of_many_nodes_stay_short_and_count_every_false_alarm(self):
        name = self.write("s.json", small(nodes={"worker": 200, "monitor": 1}, faults=[PAUSES], duration="1d",
                                          detectors=[{"fixed_timeout": {"timeout": "5s"}}]))
        told = self.succeed("timeline", name, "--out", "page").out
        self.assertLess(len(told.splitlines()), 35)
        self.assertLessEqual(max(map(len, told.splitlines())), 80)
        self.assertIn("the longest and the most harmful", flowing(told))
        self.assertIn("190 nodes have no lane", self.text_of("page/run.svg"))
        (row,) = json.loads(self.succeed("run", name, "--format", "json").out)
        self.assertEqual(sum(map(int, re.findall(r"false suspicions +(\d+)", told))), row["mistakes"])

    def test_a_scripted_partition_keeps_its_pairs_among_many_other_alarms(self):
        cut = {"partition": {"a": "worker", "b": "monitor", "at": "10m", "length": "30s"}}
        noisy = small(nodes={"worker": 30, "far": 30, "monitor": 1}, link={"delay": "1ms"}, faults=[cut],
                      watch={"push": {"from": ["worker", "far"], "to": "monitor", "interval": "1s"}},
                      links=[{"from": "far", "to": "monitor", "loss": 0.05}],
                      duration="2h", detectors=[{"fixed_timeout": {"timeout": "2500ms"}}])
        self.succeed("timeline", self.write("s.json", noisy), "--out", "page")
        page = (self.folder / "page/report.html").read_text()
        self.assertIn("These are 400 of", page)
        self.assertEqual(len(set(re.findall(r"<td>(worker/\d+)</td>.*false alarm: partitions", page))), 30)

    def test_names_of_many_nodes_are_short_and_still_differ(self):
        zones = ["database-replica-frankfurt", "b", "c"]
        mesh = small(nodes=dict.fromkeys(zones, 2), watch={"all_to_all": {"members": zones, "interval": "1s"}},
                     zones={"names": zones, "round_trips": [[1, 2, 2], [2, 1, 2], [2, 2, 1]]}, duration="10m",
                     link={"loss": 0.001}, faults=[{"crash": {"node": "b/0", "at": "5m"}}])
        told = self.succeed("timeline", self.write("s.json", mesh), "--out", "page").out
        self.assertIn("6 nodes in three zones send", flowing(told))
        page = (self.folder / "page/report.html").read_text()
        self.assertEqual(set(re.findall(r">data[a-z]*…[a-z-]*furt/(\d)<", page)), {"0", "1"})

    def test_a_run_tells_the_story_first_and_recommends_nothing(self):
        name = self.write("s.json", EXACT)
        story = self.succeed("timeline", name).out
        told = self.succeed("run", name, "--summary", "--out", "run").out
        self.assertTrue(told.startswith(story), told)
        judged = self.flatline("run", name, "--summary", "--out", "run", "--within", "5s").out
        self.assertIn("1 of 2 settings meets your limits", judged[len(story):])
        for words in ("choice", "quietest", "Use ", "Next best", "\n> "):
            self.assertNotIn(words, told + judged)
        page = (self.folder / "run/report.html").read_text()
        self.assertLess(page.index('id="run"'), page.index('id="verdict-name"'))
        self.assertEqual(self.events("run"), self.events(name))

    def test_the_folder_of_a_sweep_shows_its_choice(self):
        name = self.write("s.json", small(faults=[CUT, CRASH], sweep={"interval": ["500ms", "1s"],
                                                                      "timeout": ["2s", "4s"], "loss": [0.02, 0.1]}))
        self.succeed("sweep", name, "--out", "grid", "-q")
        before = self.events("grid")
        self.succeed("report", "grid", "--no-margins")
        cell = str(json.loads((self.folder / "grid/conclusion.json").read_text())["choice"]["cell"])
        self.assertEqual(self.events("grid"), before)
        with (self.folder / "grid/mistakes.csv").open() as file:
            self.assertEqual([one["time_s"] for one in before if one["event"] == "suspect" and one["cause"] != "crash"],
                             [row["start"] for row in csv.DictReader(file) if row["cell"] == cell])
        self.assertEqual([one["time_s"] for one in self.events("grid", "--seed", "1")],
                         [one["time_s"] for one in before])
        page = flowing((self.folder / "grid/report.html").read_text())
        self.assertIn("every 500 ms or 1 s, for 1 h. Links use UDP, lose 2 % or 10 %", page)
        self.assertIn("worker/1 watched by monitor/0", self.text_of("grid/crash.svg"))

    def test_refusals_name_their_reason(self):
        name = self.write("s.json", EXACT)
        self.refuse(2, ["timeline", name, "--from", "1h"], "its duration of 30m")
        self.refuse(2, ["timeline", name, "--from", "5m", "--to", "4m"], "expected a later time")
        self.refuse(2, ["timeline", name, "--to", "soon"], "--to soon")
        self.refuse(2, ["timeline", name, "--node", "worker/2"], "worker/0 to worker/1")
        self.refuse(3, ["timeline", self.write("p.json", small(detectors=[{"program": {}, "label": "mine"}]))],
                    "mine is a program")
        self.succeed("run", name, "--out", "old", "-q")
        manifest = json.loads((self.folder / "old/manifest.json").read_text())
        self.write("old/manifest.json", {**manifest, "edition": 7})
        self.assertIn("An earlier flatline", self.succeed("timeline", "old").out)


if __name__ == "__main__":
    main()
