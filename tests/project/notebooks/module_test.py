#!/usr/bin/env python3
"""notebooks/flatline.py without pandas and matplotlib: what it reads and asks is what the program says.

    module_test.py FLATLINE SOURCE
"""

import base64
import collections
import json
import math
import os
import pickle
import random
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import unittest
from datetime import timedelta
from pathlib import Path

PROGRAM = ""
SOURCE = Path()

# Settings that make false alarms, some that make none, and one that waits for longer than anybody is down.
SCENARIO = {
    "name": "for the module",
    "nodes": {"worker": 2, "monitor": 1},
    "link": {"delay": {"exponential": {"mean": "20ms"}}, "loss": 0.02},
    "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}},
    "detectors": [{"fixed_timeout": {"timeout": "2s"}, "label": "fixed"}, {"phi_normal": {"threshold": 1}}],
    "duration": "2h",
    "sweep": {"timeout": ["500ms", "1100ms", "2100ms", "3100ms", "60s"], "threshold": [1, 4, 300]},
}
ONE_DETECTOR = {**SCENARIO, "detectors": SCENARIO["detectors"][:1], "sweep": {}}


def said(*arguments):
    """What the program itself says in JSON."""
    command = [PROGRAM, *map(str, arguments), "--quiet", "--format", "json"]
    return json.loads(subprocess.run(command, capture_output=True, text=True, check=False).stdout)


def is_beaten(row, rows):
    """By the definition: another setting is no worse in either and better in one."""
    cost = (row["detection_time_p99_s"], row["false_alarms_per_node_month"] or 0)
    others = [(r["detection_time_p99_s"], r["false_alarms_per_node_month"] or 0) for r in rows if r is not row]
    return any(a <= cost[0] and b <= cost[1] and (a, b) != cost for a, b in others)


class Module(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory(prefix="flatline-module-")
        cls.addClassCleanup(folder.cleanup)
        cls.folder = Path(folder.name)
        cls.scenario, cls.single = cls.folder / "s.json", cls.folder / "one.json"
        cls.scenario.write_text(json.dumps(SCENARIO))
        cls.single.write_text(json.dumps(ONE_DETECTOR))
        cls.results = flatline.sweep(cls.scenario, out=cls.folder / "results")

    def test_rows_are_those_of_the_program(self):
        """CSV has no types and no none_seen: both must come out as the program writes them in JSON."""
        rows = said("sweep", self.scenario, "--out", self.folder / "results")
        # The program prints the best first.
        self.assertEqual(self.results.rows, sorted(flatline._from_json(rows), key=lambda row: row["cell"]))
        self.assertEqual({row["label"] for row in self.results.rows}, {"fixed", "phi_normal"})
        self.assertTrue(any("false_alarms_per_node_month" in row.get("none_seen", ()) for row in self.results.rows))
        self.assertEqual(self.results.manifest["rows"], len(rows))

    def test_estimates(self):
        """Their columns are those of the program too, and no part of a setting's name."""
        text = "// a comment\n" + json.dumps({**ONE_DETECTOR, "sweep": {"timeout": ["3100ms", "60s"]}})
        results = flatline.sweep(text, down_to="1/year", summary=True, out=self.folder / "estimates")
        rows = said("sweep", self.folder / "estimates/scenario.json", "--out", self.folder / "estimates")
        self.assertEqual(results.rows, sorted(flatline._from_json(rows), key=lambda row: row["cell"]))
        often, never = flatline.named(results.rows)
        self.assertEqual((often["setting"], often["estimated"]), ("timeout 3.1 s", "down to 1/year"))
        self.assertGreater(often["share_by_loss"], 0.9)
        self.assertIsNone(never[flatline.ALARMS])
        self.assertLess(never[flatline.ALARMS + "_hi"], 1 / 12)
        self.assertIn("timeout 60 s", results.conclusion)
        self.assertNotIn("report.html", results.conclusion)

    def test_init(self):
        self.assertIn('"worker": 7,', flatline.init(nodes=7))
        scenario = flatline.init_dict(interval=timedelta(milliseconds=250))
        self.assertEqual(scenario["watch"]["push"]["interval"], "250ms")

    def test_pythons_values_mean_what_their_texts_do(self):
        times = (timedelta(milliseconds=ms) for ms in (500, 1100, 2100, 3100, 60_000))
        results = flatline.sweep({**SCENARIO, "duration": timedelta(hours=2), "link": {"delay": "1s", "loss": 0.02}},
                                 set={"delay": {"exponential": {"mean": timedelta(seconds=0.02)}},
                                      "detectors": SCENARIO["detectors"], "loss": [0.02],
                                      "/sweep/threshold": {300, 4.0, 1}}, axis={"timeout": times})
        self.assertEqual(results.rows, self.results.rows)
        with self.assertRaisesRegex(TypeError, r"scenario\['link'\]\['loss'\] is <built-in"):
            flatline.sweep({"link": {"loss": print}})
        with self.assertRaisesRegex(ValueError, r"axis\['threshold'\]\[1\] is nan"):
            flatline.sweep(SCENARIO, axis={"threshold": [1, math.nan]})

    def test_a_result_shows_itself_and_owns_its_folder(self):
        results = flatline.sweep({**SCENARIO, "detectors": [{**one, "label": f"<b>{number}"} for number, one
                                                            in enumerate(SCENARIO["detectors"])]})
        folder, files, page = results.folder, sorted(results.folder.iterdir()), results._repr_html_()
        self.assertRegex(repr(results), r"(?s)^.{,1000}<b>.{,2000}$")
        self.assertNotIn("<b>", page)
        self.assertIn(b"&lt;b&gt;0", base64.b64decode(re.search('base64,(.*?)"', page)[1]))
        self.assertEqual(sorted(folder.iterdir()), files)
        copy = pickle.loads(pickle.dumps(results))
        del results
        self.assertFalse(folder.parent.exists())
        self.assertEqual((copy._repr_html_(), len(copy.detection)), (page, len(copy.rows)))

    def test_the_distribution_has_the_version_of_the_program(self):
        file, pattern = re.search("input = \"(.*)\"\nregex = '(.*)'", (SOURCE / "pyproject.toml").read_text()).groups()
        version = re.search(pattern, (SOURCE / file).read_text())["value"]
        self.assertEqual(version, self.results.manifest["version"])

    def test_an_installed_module_finds_its_own_program(self):
        site, program = self.folder / "env/lib/site", self.folder / "env/bin/flatline"
        (site / "flatline_sim-1.dist-info").mkdir(parents=True)
        (site / "flatline_sim-1.dist-info/RECORD").write_text("flatline.py,,\n../../bin/flatline,,\n")
        program.parent.mkdir()
        program.touch(0o700)
        shutil.copy(flatline.__file__, site)
        found = subprocess.check_output([sys.executable, "-Sc", "import flatline; print(flatline.find_program())"],
                                        cwd=site, env={"PATH": os.path.dirname(PROGRAM)}, text=True)
        self.assertEqual(found.strip(), str(program.resolve()))

    def test_texts_stay_texts(self):
        path = self.folder / "rows.csv"
        path.write_text("cell,label,x,x_lo,x_hi,y\n7,3,,,1e-3,inf\n8,\"a, b\",-2.5,,,40s\n")
        self.assertEqual(flatline.read_rows(path), [
            {"cell": 7, "label": "3", "x": None, "x_lo": None, "x_hi": 0.001, "y": math.inf, "none_seen": ["x"]},
            {"cell": 8, "label": "a, b", "x": -2.5, "x_lo": None, "x_hi": None, "y": "40s"}])

    def test_detection_times_agree_with_the_quantiles(self):
        for row in self.results.rows:
            curve = self.results.detection[row["cell"], row["label"], row["state"]]
            self.assertEqual(curve, sorted(curve))
            median = row["detection_time_p50_s"]
            self.assertLessEqual(max(share for seconds, share in curve if seconds <= median), 0.5)
            self.assertGreaterEqual(min(share for seconds, share in curve if seconds >= median), 0.5)

    def test_front_has_what_nothing_beats(self):
        rows = [row for row in self.results.rows if row["mistakes_per_heartbeat"] is None
                or row["mistakes_per_heartbeat"] <= 0.1]
        self.assertLess(len(rows), len(self.results.rows), "one setting suspects everybody")
        front = flatline.front(self.results.rows)
        self.assertEqual([row["cell"] for row in sorted(front, key=lambda row: row["cell"])],
                         [row["cell"] for row in rows if not is_beaten(row, rows)])
        self.assertEqual(front, sorted(front, key=lambda row: row["detection_time_p99_s"]))
        self.assertEqual(flatline.front([]), [])

    def test_front_takes_the_worst_group(self):
        """On average the faster setting is the quieter one too, but not for the worst group."""
        rows = [{"state": "suspected", flatline.NOTICED: time, flatline.ALARMS: mean, flatline.WORST: worst}
                for time, mean, worst in ((1, 2, 20), (2, 3, 4))]
        self.assertEqual(flatline.front(rows), rows)

    def test_settings_have_names(self):
        names = [row["setting"] for row in flatline.named(self.results.rows)]
        self.assertEqual(names, ["timeout 0.5 s", "timeout 1.1 s", "timeout 2.1 s", "timeout 3.1 s", "timeout 60 s",
                                 "threshold 1", "threshold 4", "threshold 300"])

    def test_several_monitors(self):
        """The first of them to suspect a node is what a cluster acts on."""
        scenario = self.folder / "several.json"
        scenario.write_text(json.dumps({**ONE_DETECTOR, "nodes": {"worker": 2, "monitor": 3}}))
        rows = flatline.sweep(scenario, axis={"timeout": ["2s", "3s"]}).rows
        self.assertGreater(len({row["state"] for row in rows}), 2)
        self.assertEqual([row["state"] for row in flatline.main_state(rows)], ["first", "first"])

    def test_tune(self):
        # One in 50 is lost. Half of the times one loss makes a silence above 2 s, two in a row one above 3 s: that is
        # 864 and 17 a day.
        asked = {"axis": {"timeout": ["2s", "3s", "4s"]}, "within": "3.5s", "at_most": "50/day"}
        answer = flatline.tune(self.single, **asked, out=self.folder / "answer")
        told = said("tune", self.single, "--axis", "timeout=2s,3s,4s", "--within", "3.5s", "--at-most", "50/day")
        self.assertEqual({key: value for key, value in vars(answer).items() if key != "settings"}, told)
        self.assertEqual((answer.verdict, answer.setting["timeout"]), ("met", "3s"))
        self.assertEqual([row["timeout"] for row in answer.settings if row["chosen"]], ["3s"])
        self.assertEqual(flatline.read_answer(self.folder / "answer"), answer)

    def test_an_answer_may_be_that_nothing_will_do(self):
        answer = flatline.tune(ONE_DETECTOR, axis={"timeout": ["2s", "3s"]}, within="1s", at_most="10/day")
        self.assertEqual(answer.verdict, "missed")

    def test_values_side_by_side(self):
        answer = flatline.tune("kubernetes", axis={"node-monitor-grace-period": ["40s", "50s"]})
        self.assertEqual([row["node-monitor-grace-period"] for row in answer.settings], ["40s", "50s"])

    def test_replay(self):
        trace = self.folder / "trace.csv"
        trace.write_text("received_ms\n" + "".join(f"{1000 * i + 700 * (i % 10 == 0)}\n" for i in range(1, 200)))
        rows = flatline.replay(trace, detector="fixed_timeout", axis={"timeout": ["1500ms", "2s"]}, interval="1s")
        # Every tenth heartbeat comes 1.7 s after the one before; 20, 30, ... 190 and the first ten.
        self.assertEqual([(row["fixed_timeout.timeout_s"], row["mistakes"]) for row in rows], [(1.5, 19), (2, 0)])

    def test_the_detector_of_the_manual_has_the_verdicts_of_its_twin_in_cpp(self):
        draw, path = random.Random(1), self.folder / "trace.csv"
        path.write_text("seq,received_s\n" + "".join(f"{i},{1772323200 + i + 0.4 * draw.random() ** 4:.6f}\n"
                                                     for i in range(5000) if draw.random() > 0.02))
        manual = (SOURCE / "docs/guide/python.md").read_text()
        names = {"collections": collections, "statistics": statistics}
        exec(re.search(r"def chen.*?return deadline\n", manual, re.DOTALL)[0], names)
        margins = [0.1, 0.25, 1.2]
        deadlines = flatline.write_deadlines(self.folder / "mine.csv", [path], names["chen"], margins)
        flatline.run("replay", path, deadlines=deadlines, detector="nfd_e", interval="1s", set={"window": 100},
                     axis={"safety_margin": [f"{margin}s" for margin in margins]}, out=self.folder / "twins")
        alarms = {"mine": [], "nfd_e": []}
        for alarm in flatline.read_rows(self.folder / "twins/mistakes.csv"):
            alarms[alarm["label"]].append((alarm["cell"] % len(margins), alarm["start"], alarm["end"]))
        self.assertGreater(len(alarms["mine"]), 500)
        self.assertEqual(len(alarms["mine"]), len(alarms["nfd_e"]))
        for own, twin in zip(sorted(alarms["mine"]), sorted(alarms["nfd_e"])):
            self.assertEqual((own[0], own[2]), (twin[0], twin[2]))
            self.assertAlmostEqual(own[1], twin[1], delta=1e-6)  # The table has ten digits.

    def test_colours_are_those_of_the_reports(self):
        style = (SOURCE / "src/core/report/embedded/chart.css").read_text(encoding="utf-8")
        light = re.findall(r"\.chart \.s(\d)\{fill:(#\w{6})", style.split("prefers-color-scheme:dark")[0])
        self.assertEqual([colour for _, colour in sorted(light)], flatline.COLOURS)

    def test_errors_say_what_is_wrong(self):
        with self.assertRaisesRegex(flatline.Failed, "nowhere.json") as caught:
            flatline.sweep("nowhere.json")
        self.assertEqual(caught.exception.code, 4)
        with self.assertRaisesRegex(FileNotFoundError, "has no manifest.json"):
            flatline.read(self.folder)
        with self.assertRaisesRegex(FileNotFoundError, "has no answer.json"):
            flatline.read_answer(self.folder / "results")
        with self.assertRaisesRegex(ValueError, "nothing to draw"):
            flatline.plot([])

    def test_a_copy_works_anywhere(self):
        """In a folder of its own, with the program in the PATH and a Python that has nothing else."""
        project, programs = self.folder / "project", self.folder / "programs"
        project.mkdir()
        programs.mkdir()
        shutil.copy(SOURCE / "notebooks" / "flatline.py", project)
        (programs / "flatline").symlink_to(PROGRAM)
        code = "import flatline; print(flatline.run('version'))"
        environment = {**{k: v for k, v in os.environ.items() if k != "FLATLINE"}, "PATH": str(programs)}
        done = subprocess.run([sys.executable, "-S", "-B", "-c", code], cwd=project, env=environment,
                              capture_output=True, text=True, check=False)
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        self.assertIn("flatline", done.stdout)


if __name__ == "__main__":
    PROGRAM, SOURCE = str(Path(sys.argv.pop(1)).resolve()), Path(sys.argv.pop(1)).resolve()
    os.environ["FLATLINE"] = PROGRAM
    sys.path.insert(0, str(SOURCE / "notebooks"))
    for name in ("pandas", "matplotlib"):
        sys.modules[name] = None  # An import of them fails, installed or not.
    import flatline

    unittest.main()
