#!/usr/bin/env python3
"""explain alarm repeats a row of mistakes.csv, and the page draws one."""

import csv
import json
import random
import re

from program import WIDE, ProgramTest, main, small
from tiers import slow

FAULTS = [{"stall": {"nodes": ["worker", "monitor"], "mean_time_between": "10m", "length": "1s..8s"}},
          {"crash": {"nodes": ["worker", "monitor"], "mean_time_between": "20m", "down": "5s"}},
          {"partition": {"a": "worker/0", "b": "monitor", "mean_time_between": "10m", "length": "2s..40s"}}]
WATCHES = [{"push": {"from": "worker", "to": "monitor", "interval": "1s"}},
           {"ring": {"members": "worker", "interval": "1s", "successors": 2}},
           {"pull": {"from": "monitor", "to": "worker", "interval": "1s", "timeout": "500ms"}},
           {"gossip": {"members": "worker", "style": "cassandra"}}]


def cut_for(length, timeout="3s"):
    return small(link={"delay": "10ms"}, detectors=[{"fixed_timeout": {"timeout": timeout}, "label": "<b>"}],
                 watch={"push": {**WATCHES[0]["push"], "phase": "synchronised"}}, warm_up="5s",
                 faults=[{"partition": {"a": "worker/1", "b": "monitor", "at": "100.5s", "length": length}}])


class Alarm(ProgramTest):
    def mistakes(self, scenario, *more, out="r", command="sweep"):
        self.succeed(command if more else "run", self.write("s.json", scenario), "--out", out, *more)
        return list(csv.DictReader((self.folder / out / "mistakes.csv").read_text().splitlines()))

    def alarm(self, number=1, out="r"):
        return json.loads(self.succeed("explain", "alarm", out, str(number), "--format", "json").out)

    def test_the_events_of_a_partition(self):
        self.mistakes(cut_for("4s"))
        self.assertEqual([(event["time_s"], event["event"]) for event in self.alarm()["events"]],
                         [(100, "send"), (100.01, "arrive"), (100.5, "partition"), (101, "lost"), (102, "lost"),
                          (103, "lost"), (103.01, "suspect"), (104, "lost"), (104.5, "heal"), (105, "send"),
                          (105.01, "arrive"), (105.01, "trust")])
        self.succeed("explain", "alarm", "r", "1", "--out", "a")
        self.assertIn("&lt;b&gt;, timeout 3 s: false alarm for 2", (self.folder / "a/timeline.svg").read_text())

    def test_long_alarms_and_long_timeouts_fit_the_screen(self):
        for timeout in ("3s", "30m"):
            self.mistakes(cut_for("2h", timeout), out=timeout)
            text = self.succeed("explain", "alarm", timeout, "1").out
            self.assertRegex(text, "(?s)the last before the alarm.*the run ends")
            self.assertRegex(text, r"\A(.{0,80}\n){1,22}\Z")

    def test_refusals(self):
        self.mistakes(cut_for("4s"))
        self.refuse(2, ["explain", "alarm", "r", "0"], "from 1")
        self.refuse(2, ["explain", "alarm", "r", "2"], "lists 1 false alarm")
        self.refuse(4, ["explain", "causes", "r"], "r/scenario.json", "explain alarm r 1")
        listed = (self.folder / "r/mistakes.csv").read_text()
        for change in (("103.01", "103.02"), ("105.01", "104"), ("105.01", "inf"), ("partition", "loss"), ("/1", "/9")):
            self.write("r/mistakes.csv", listed.replace(*change))
            self.refuse(3, ["explain", "alarm", "r", "1"], "does not recur")
        self.write("r/manifest.json", {**json.loads((self.folder / "r/manifest.json").read_text()), "edition": 7})
        self.write("r/mistakes.csv", listed.replace("103.01", "103.02"))
        self.assertRegex(self.succeed("explain", "alarm", "r", "1").out, r"(?s)At 103.02.*An earlier flatline")
        team = small(watch={"swim": {"members": "worker"}})
        del team["detectors"]
        self.mistakes(team, out="team")
        self.refuse(3, ["explain", "alarm", "team", "1"], "judge each other")

    def test_the_page_draws_the_nearest_setting_and_run_repeats_it(self):
        rows = self.mistakes(small(), "--axis", "timeout=1.5s,2s,9s", "--axis", "interval=1s,10s")
        self.succeed("report", "r")
        page = (self.folder / "r/report.html").read_text()
        number = re.search(r"timeout 2 s, every 1 s\. It is not the choice[^<]*explain alarm FOLDER (\d+)", page)[1]
        self.assertIn(">timeout 1.5 s, every 1 s<", (self.folder / "r/timeline.svg").read_text())
        hint = self.succeed("explain", "alarm", "r", number, **WIDE).err.split()[-2:]
        self.assertEqual(self.mistakes(small(), *hint, out="run", command="run")[0]["start"],
                         rows[int(number) - 1]["start"])

    @slow
    def test_random_rows_recur(self):
        worlds = [(watch, "udp") for watch in WATCHES] + [(watch, "tcp") for watch in WATCHES[:3]]
        for i, (watch, transport) in enumerate(worlds):
            scenario = small(nodes={"worker": 4, "monitor": 2}, watch=watch, faults=FAULTS, replications=2,
                             link={"delay": "10ms..200ms", "transport": transport},
                             detectors=[{"fixed_timeout": {"timeout": "3s"}, "dead_after": "1s"},
                                        {"phi_normal": {"threshold": 8}}])
            if "pull" in watch and transport == "tcp":
                del scenario["detectors"]
            rows = self.mistakes(scenario, "--axis", "loss=0.01,0.05", out=f"r{i}")
            for number, row in random.Random(i).sample(list(enumerate(rows, 1)), 30):
                alarm = self.alarm(number, f"r{i}")
                self.assertEqual((alarm["start_s"], alarm["end_s"], alarm["cause"]),
                                 (float(row["start"]), float(row["end"]), row["cause"]))
                sign = {"partition": "partition", "sender_stall": "stall", "monitor_stall": "stall"}.get(row["cause"])
                if sign and "gossip" not in watch:
                    self.assertIn(sign, [event["event"] for event in alarm["events"]], (i, number))


if __name__ == "__main__":
    main()
