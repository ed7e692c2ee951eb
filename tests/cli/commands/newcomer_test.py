#!/usr/bin/env python3
"""What someone meets who has never seen flatline: the commands of the manuals as they stand, and their results."""

import csv
import gzip
import json
import os
import re
import subprocess
from pathlib import Path

import program
from program import SOURCE, ProgramTest, main, small



class Manuals(ProgramTest):
    def test_a_report_after_a_sweep_is_of_that_sweep(self):
        (self.folder / "scenarios").symlink_to(SOURCE / "scenarios")
        self.succeed("sweep", "scenarios/database-failover.json", "--axis", "timeout=3s,10s", "--set", "duration=6h")
        done = self.succeed("report")
        page = Path(done.out.split()[0])
        manifest = json.loads((self.folder / page.parent / "manifest.json").read_text())
        self.assertTrue(manifest["command"].startswith("flatline sweep "), manifest["command"])
        self.assertIn(str(page.parent), done.err)

    def test_a_report_without_a_folder_takes_the_latest_results(self):
        self.refuse(2, ["report"], "a folder is missing", "results/ holds no results yet")
        self.write("a.json", small(name="a"))
        self.write("b.json", small(name="b"))
        for name in ("b", "a", "b"):  # the last time it is there already
            self.succeed("run", f"{name}.json")
            done = self.succeed("report")
            self.assertEqual(done.out.split()[0], f"results/{name}/report.html")
            self.assertIn(f"results/{name}\n", done.err)


    def test_a_report_of_what_is_no_results_folder_says_what_is_there(self):
        self.write("t.csv", "arrival_ms\n" + "".join(f"{i * 1000 + i % 7}\n" for i in range(500)))
        self.succeed("fit", "t.csv")
        self.refuse(4, ["report", "results/fit-t"], "exists already: results/fit-t/report.html")
        self.refuse(4, ["report", "t.csv"], "t.csv: there are no results", "expected a results folder")


class Reports(ProgramTest):
    def report(self, scenario):
        self.write("s.json", scenario)
        self.succeed("sweep", "s.json", "--out", "r", "--quiet")
        self.succeed("report", "r", "--quiet")
        return (self.folder / "r/report.html").read_text()

    def test_a_scenario_without_pauses_is_told_which_pause_it_survives(self):
        """The timeout of 2 s, less the interval of 1 s."""
        self.write("s.json", small(link={"delay": "5ms"}, sweep={"timeout": ["2s", "4s"]}))
        shown = self.succeed("sweep", "s.json", "--within", "3s", "--summary", "--no-margins").out
        self.assertIn("Your scenario has no pauses. This setting survives one of 1 s.", shown)

    def test_a_report_recommends_what_an_operator_sets_and_not_another_network(self):
        self.write("rtt.tsv", "0.5 80\n80 0.5\n")
        page = self.report(small(
            nodes={"worker": 5, "monitor": 1}, duration="12h", link={"loss": 0.002},
            zones={"round_trips": "rtt.tsv", "names": ["worker", "monitor"],
                   "jitter": {"exponential": {"mean": "20ms"}}},
            sweep={"/zones/jitter/exponential/mean": ["20ms", "400ms"], "interval": ["1s", "500ms"],
                   "timeout": ["2s", "3s", "4s"]}))
        self.assertNotIn("jitter", re.search("<h1>(.*)</h1>", page)[1])
        page = page.replace("\N{NO-BREAK SPACE}", " ")
        self.assertEqual(re.findall(r'"row">jitter exponential mean (\d+ ms): timeout \d s, every [\d. ms]+<', page),
                         ["20 ms", "400 ms"])

    def test_a_timeout_below_the_interval_is_counted_and_never_recommended(self):
        page = self.report(small(sweep={"interval": ["1s", "2s"], "timeout": ["1500ms", "3s", "5s"]}))
        self.assertNotIn("1.5\u00a0s", re.search("<h1>(.*)</h1>", page)[1])
        self.assertIn("1 setting makes a false alarm too often: at more than one heartbeat in ten", page)

    def test_a_report_tells_what_makes_the_mistakes_and_what_heartbeats_do_not_show(self):
        page = self.report(small(duration="12h", faults=[
            {"stall": {"nodes": "worker", "mean_time_between": "10m", "length": "4s"}},
            {"gray_failure": {"nodes": "worker", "mean_time_between": "1h", "length": "5m"}}]))
        self.assertIn("% by stalls of the watched node", page)
        self.assertIn("so this setting misses it", page)
        self.assertIn("share of the false alarms", (self.folder / "r/causes.svg").read_text())

    def test_the_timeline_shows_the_first_mistake_or_crash(self):
        def events(folder):
            with open(self.folder / folder / "timeline.csv", encoding="utf-8") as file:
                return [(float(row["time_s"]), row["event"]) for row in csv.DictReader(file)]

        calm = small(link={"delay": "20ms"}, nodes={"worker": 1, "monitor": 1}, duration="2d")
        for name, fault, begins in (
                ("stall", {"stall": {"node": "worker", "at": "30h", "length": "5s"}}, "suspect"),
                ("crash", {"crash": {"node": "worker", "at": "40h", "recover_after": "20s"}}, "crash")):
            self.write(f"{name}.json", {**calm, "faults": [fault]})
            self.succeed("run", f"{name}.json", "--out", name)
            seen = events(name)
            self.assertIn(begins, [event for _, event in seen])
            self.assertIn("suspect", [event for _, event in seen])
            at = next(time for time, event in seen if event == begins)
            self.assertLess(abs(at - 3600 * (30 if name == "stall" else 40)), 5)
            self.assertLess(seen[-1][0] - seen[0][0], 91)
            self.succeed("report", name)
            self.assertIn("time since 1d", (self.folder / name / "timeline.svg").read_text())
        # The same of a recorded trace: a gap after an hour.
        beats = [i for i in range(4000) if not 3600 <= i < 3610]
        self.write("t.csv", "arrival_s\n" + "".join(f"{i}\n" for i in beats))
        self.succeed("replay", "t.csv", "--detector", "fixed_timeout", "--set", "timeout=3s", "--out", "t")
        self.assertIn((3602.0, "suspect"), events("t"))


class Inputs(ProgramTest):
    def piped(self, text, *arguments):
        """The program with `text` on a pipe as its stdin."""
        done = subprocess.run([program.FLATLINE, *arguments], cwd=self.folder, env=self.environment, timeout=300,
                              input=text.encode(), capture_output=True, check=False)
        return program.Done(subprocess.CompletedProcess([], done.returncode, done.stdout.decode(),
                                                        done.stderr.decode()))

    def test_bare_numbers_of_an_axis_are_in_the_unit_like_those_of_a_setting(self):
        self.write("t.csv", "".join(f"{i * 1000}\n" for i in range(200)))
        replay = ["replay", "t.csv", "--detector", "fixed_timeout", "--unit", "ms", "--format", "csv"]
        for bare, full in (("1500,3000", "1500ms,3s"), ("1500:3000:500", "1500ms:3s:500ms"),
                           ("log:1500:3000:4", "log:1500ms:3s:4"), ("2s,3000", "2s,3s")):
            self.assertEqual(self.succeed(*replay, "--axis", f"timeout={bare}").out,
                             self.succeed(*replay, "--axis", f"timeout={full}").out, bare)
        # Numbers that are no durations stay what they are.
        replay[3] = "phi_normal"
        rows = self.succeed(*replay, "--axis", "threshold=1,8", "--set", "window=50").out
        self.assertEqual(len(rows.splitlines()), 3)

    def test_traces_and_scenarios_come_from_pipes(self):
        text = "arrival_ms\n" + "".join(f"{i * 1000 + i % 7}\n" for i in range(500))
        self.write("t.csv", text)
        options = ["--detector", "fixed_timeout", "--set", "timeout=3s", "--format", "csv"]
        expected = self.succeed("replay", "t.csv", *options).out
        for name in ("-", "/dev/stdin", "/dev/fd/0"):
            done = self.piped(text, "replay", name, *options)
            self.assertEqual((done.code, done.out), (0, expected), done)
        os.mkfifo(self.folder / "fifo")
        with subprocess.Popen(["cp", "t.csv", "fifo"], cwd=self.folder):
            self.assertEqual(self.succeed("replay", "fifo", *options).out, expected)
        self.assertEqual(self.piped(text, "fit", "-", "--out", "f").code, 0)
        done = self.piped(text + "x\n", "replay", "-", *options)
        self.assertEqual(done.code, 0)
        self.assertIn("first in line 502", " ".join(done.err.split()))
        done = self.piped(text + "x\n" * 50, "replay", "-", *options)
        self.assertEqual(done.code, 3)
        self.assertIn("/dev/stdin:502:", done.err)
        self.write("s.json", small())
        done = self.piped(json.dumps(small()), "run", "-", "--format", "csv")
        self.assertEqual((done.code, done.out), (0, self.succeed("run", "s.json", "--format", "csv").out), done)

    def test_an_axis_given_twice_is_refused_with_both(self):
        self.write("s.json", small())
        axes = ["--axis", "interval=1s,2s", "--axis", "interval=3s"]
        self.refuse(2, ["sweep", "s.json", *axes], "interval=1s,2s", "interval=3s", "given twice")
        self.write("t.csv", "arrival_ms\n" + "".join(f"{i * 1000}\n" for i in range(200)))
        self.refuse(2, ["replay", "t.csv", "--detector", "fixed_timeout", "--axis", "timeout=2s", "--axis",
                        "timeout=3s,4s"], "timeout=2s", "timeout=3s,4s", "given twice")

    def test_a_scenario_and_a_recording_in_each_others_place_are_told_where_they_belong(self):
        self.write("s.json", "// Mine.\n" + json.dumps(small(), indent=1))
        rows = "seq,sent_ms,received_ms\n" + "".join(f"{i},{i * 1000},{i * 1000 + 5}\n" for i in range(200))
        self.write("t.csv", rows)
        self.write("t.csv.gz", gzip.compress(rows.encode()))
        self.refuse(3, ["fit", "s.json"], "s.json: this is a scenario; flatline run takes it")
        self.refuse(3, ["replay", "s.json", "--detector", "phi_normal", "--set", "threshold=8"], "this is a scenario")
        for name in ("t.csv", "t.csv.gz"):
            self.refuse(3, ["run", name], f"{name}: this is a recording; flatline tune and flatline fit take it")
        self.write("broken.json", '{"name": }')
        self.refuse(3, ["run", "broken.json"], "broken.json:1: ")

    def test_a_share_may_be_in_percent(self):
        self.write("s.json", small())
        shares = [self.succeed("run", "s.json", "--set", f"loss={loss}", "--format", "csv", "-q", "--out", name).out
                  for name, loss in (("a", "1%"), ("b", "0.01"))]
        self.assertEqual(*shares)

    def test_a_word_that_several_detectors_go_by_names_them_everywhere(self):
        self.write("s.json", small(detectors=[{"phi": {"threshold": 8}}]))
        self.write("t.csv", "arrival_ms\n1\n2\n")
        for code, arguments in ((2, ["explain", "detector", "phi"]), (2, ["replay", "t.csv", "--detector", "phi"]),
                                (3, ["validate", "s.json"])):
            self.refuse(code, arguments, '"phi_normal"', '"phi_exponential"', '"phi_logistic"')

    def test_json_says_of_which_rates_nothing_was_seen(self):
        self.write("s.json", small(link={"delay": "1ms"}))
        row = json.loads(self.succeed("run", "s.json", "--format", "json").out)[0]
        self.assertIsNone(row["mistake_rate_per_hour"])
        self.assertGreater(row["mistake_rate_per_hour_hi"], 0)
        self.assertIn("mistake_rate_per_hour", row["none_seen"])


if __name__ == "__main__":
    main()
