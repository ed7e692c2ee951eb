#!/usr/bin/env python3
"""Every command that takes a results folder opens the finished folders of every edition."""

import csv
import json
import os
import shlex
import sys
import tarfile
from unittest import mock

import program
from program import DATA, SOURCE, ProgramTest, main
from tiers import slow

sys.path.insert(0, str(SOURCE / "notebooks"))
import flatline  # noqa: E402

RATE = "false_alarms_per_node_month"


class EveryEdition(ProgramTest):
    def unpack(self, archive):
        with tarfile.open(archive) as stored:
            stored.extractall(self.folder / archive.name)
        return [path.parent for path in sorted((self.folder / archive.name).glob("*/manifest.json"))]

    @slow
    def test_every_command_opens_every_folder_and_keeps_its_rows(self):
        folders = [one for archive in sorted(DATA.glob("folders-*.tar.gz")) for one in self.unpack(archive)]
        self.assertGreaterEqual(len(folders), 19)
        for folder in folders:
            with self.subTest(folder=str(folder)):
                tables = {path: path.read_bytes() for name in ("cells.csv", "estimate.csv", "mistakes.csv")
                          for path in folder.glob(name)}
                self.check_first_command(folder)
                self.check_commands(folder)
                self.assertEqual({path: path.read_bytes() for path in tables}, tables)

    def answer(self, *arguments):
        done = self.flatline(*arguments)
        self.assertIn(done.code, (0, 10), done)
        return done

    def check_first_command(self, folder):
        """The command that made the folder shows its rows, and Python reads the same."""
        words = shlex.split(json.loads((folder / "manifest.json").read_text())["command"])[1:]
        words = [folder.with_name(word) if "." in word and folder.with_name(word).exists() else word
                 for word in words if word not in ("--summary", "-q", "--quiet")]
        for option in {"--out", "--format"} & set(words):
            del words[words.index(option):words.index(option) + 2]
        done = self.answer(*words, "--out", folder, "--format", "json")
        self.assertIn("already contains", done.err)
        printed = sorted(flatline._from_json(json.loads(done.out)), key=lambda row: row["cell"])
        with mock.patch.dict(os.environ, self.environment, FLATLINE=program.FLATLINE):
            results = flatline.read(folder)
            self.assertTrue(results.conclusion)
        self.assertEqual("estimated" in printed[0], "estimated" in results.rows[0])
        for row, shown in zip(results.rows, printed):
            self.assertEqual({key: shown[key] for key in row.keys() - {"condition"}},
                             {key: row[key] for key in row.keys() - {"condition"}})

    def check_commands(self, folder):
        if json.loads((folder / "manifest.json").read_text())["engine"] != "replay":
            self.succeed("timeline", folder)
            self.answer("merge", folder)
            with open(folder / "mistakes.csv", newline="") as file:
                alarm = next(csv.DictReader(file), None)
            if alarm and alarm["label"] != "raft":
                told = json.loads(self.succeed("explain", "alarm", folder, "1", "--format", "json").out)
                self.assertEqual((told["start_s"], told["cause"]), (float(alarm["start"]), alarm["cause"]))
        self.succeed("report", folder, "--no-margins")
        self.succeed("status", folder)
        self.succeed("figure", folder, "--out", f"{folder}-figure")
        self.succeed("compare", folder, folder)
        self.succeed("compare", folder, folder, "--fail-if", "worse,slower")
        self.assertIn(self.flatline("verify", folder).code, (0, 12))  # 12: an earlier edition cannot be repeated

    def reported(self, folder, *options):
        self.succeed("report", folder, "--no-margins", *options)
        return json.loads((folder / "conclusion.json").read_text())

    def test_a_folder_with_an_estimate_beside_its_count_keeps_estimate_curves_and_choice(self):
        for edition in (12, 13, 14):
            with self.subTest(edition=edition):
                self.unpack(DATA / f"folders-edition-{edition}.tar.gz")
                folder, counted = (self.folder / f"folders-edition-{edition}.tar.gz" / name
                                   for name in ("estimated", "counted"))
                before = json.loads((folder / "conclusion.json").read_text())["choice"]
                curves = {path: path.read_bytes() for path in folder.glob("curves.csv")}
                now = self.reported(folder)
                self.assertEqual((now["estimated"], now["choice"]["set"]), (True, before["set"]))
                self.assertEqual({path: path.read_bytes() for path in curves}, curves)
                with open(folder / "estimate.csv", newline="") as file:
                    estimates = [float(row[RATE + "_hi"]) for row in csv.DictReader(file)]
                rows = flatline.read(folder).rows
                self.assertEqual([row[RATE + "_hi"] for row in rows], estimates)
                self.assertEqual([row[f"counted_{RATE}_hi"] for row in rows],
                                 [row[RATE + "_hi"] for row in flatline.read(counted).rows])
                self.assertFalse(self.reported(counted)["estimated"])

    def test_a_scenario_in_a_folder_of_edition_14_keeps_the_fastest_setting_as_its_default(self):
        folder = self.unpack(DATA / "folders-edition-14.tar.gz")[2]
        self.assertIn("timeout=3.5s", self.reported(folder)["choice"]["set"])
        for scenario, rule in ((folder / "scenario.json", "fast"), (folder.with_name("limits.json"), "safe")):
            self.succeed("sweep", scenario, "--summary", "--no-margins", "--out", rule)
            self.assertEqual(json.loads((self.folder / rule / "conclusion.json").read_text())["prefer"], rule)

    def test_a_scenario_in_a_folder_of_edition_14_keeps_monitors_that_read_first(self):
        """Members could not say how they wake, so their stored scenarios lack the key."""
        folder = self.unpack(DATA / "folders-edition-14.tar.gz")[0]
        members = {"all_to_all": {"members": "node", "interval": "1s"}}
        for watch in members, [members, {"ring": {"members": "node", "interval": "1s"}}]:
            scenario = {"nodes": {"node": 3}, "watch": watch, "detectors": [{"fixed_timeout": {"timeout": "3s"}}],
                        "faults": [{"stall": {"nodes": "node", "mean_time_between": "5m", "length": "10s"}}],
                        "duration": "1h", "down_to": "none"}
            for path, is_old in ((folder / "scenario.json", True), (self.folder / "new.json", False)):
                path.write_text(json.dumps(scenario))
                out = f"{is_old} {len(watch)}"
                rows = json.loads(self.succeed("run", path, "--out", out, "--format", "json").out)
                self.assertEqual({row["mistakes_by_monitor_stall"] == 0 for row in rows if row["state"] == "suspected"},
                                 {is_old})

    def test_a_choice_from_understated_rates_must_hold_today(self):
        """The far node has 2.6 false alarms a month with 3.5 s, and with 4 s if a tie is late. The rows say 0.1."""
        folder = self.unpack(DATA / "folders-edition-14.tar.gz")[-1]
        choice = self.reported(folder)["choice"]
        self.assertEqual((choice["set"], choice["targets"]), (["timeout=5s"], "met"))
        again = ("sweep", folder.with_name("ties.json"), "--out", folder, "--no-detection-csv", "--at-most", "1/month")
        self.assertIn("may be too low", " ".join(self.succeed(*again, "--summary", "--no-margins").out.split()))
        self.assertEqual([self.answer(*again, "--within", "4.5s", *view).code for view in ([], ["--quiet"])], [10, 10])
        self.succeed("report", folder, "--no-margins", "--within", "4.5s")
        choice = json.loads((folder / "conclusion.json").read_text())["choice"]
        self.assertEqual(choice["targets"], "undecided")

    def test_an_edited_estimate_is_left_aside(self):
        for edition in (12, 14):
            self.unpack(DATA / f"folders-edition-{edition}.tar.gz")
            path = self.folder / f"folders-edition-{edition}.tar.gz/estimated/estimate.csv"
            path.write_text(path.read_text().replace("down to 1/year", "down to 2/year"))
            with self.assertWarnsRegex(UserWarning, "was changed"):
                self.assertNotIn("estimated", flatline.read(path.parent).rows[0])
            self.assertFalse(self.reported(path.parent)["estimated"])

    def test_a_gate_tests_the_counts_of_older_folders(self):
        counted, deep, estimated, *_ = self.unpack(DATA / "folders-edition-14.tar.gz")
        self.answer("sweep", counted.with_name("limits.json"), "--set", "loss=0.1", "--down-to", "none", "--out", "b")
        found = [json.loads(self.flatline("compare", one, "b", "--fail-if", "worse", "--format", "json").out)
                 for one in (counted, deep, estimated)]
        self.assertTrue(all(one["worse"] for one in found))
        for pairs in zip(*(one["pairs"] for one in found)):
            self.assertEqual(len({(pair["a"]["false_alarms"], round(pair["a"]["node_time_s"]), pair["worse"],
                                   round(pair["ratio"]["lo"] or 0, 4)) for pair in pairs}), 1, pairs)

    def test_finished_shards_of_edition_14_merge_and_half_done_ones_begin_again(self):
        counted, _, estimated, *_ = self.unpack(DATA / "folders-edition-14.tar.gz")
        shards, half_done = counted.with_name("shards"), counted.with_name("half-done")
        self.assertIn("an earlier flatline", self.answer("merge", shards).err)
        self.assertEqual((shards / "cells.csv").read_bytes(), (estimated / "cells.csv").read_bytes())
        self.reported(shards)
        self.refuse(5, ["merge", half_done], "an earlier flatline", "--shard 1/2")
        for folder in ("new", half_done):
            self.succeed("sweep", counted.with_name("limits.json"), "--out", folder)
        self.assertEqual((half_done / "cells.csv").read_bytes(), (self.folder / "new/cells.csv").read_bytes())
        header, *rows = (counted / "cells.csv").read_text().splitlines()
        self.assertEqual((half_done / "earlier-14/cells.csv").read_text().splitlines(), [header, *rows[3:]])

    def test_a_half_done_sweep_of_edition_13_mixes_no_rows_with_one_phase_into_new_ones(self):
        counted, _ = self.unpack(DATA / "folders-edition-13.tar.gz")
        half_done, scenario = counted.with_name("half-done"), counted.with_name("in-step.json")
        shard = (half_done / "shard-1-of-2").read_bytes()
        for folder in ("new", half_done):
            self.succeed("sweep", scenario, "--out", folder, "--down-to", "none")
        before, now = ((folder / "cells.csv").read_text().splitlines() for folder in (counted, half_done))
        self.assertEqual(now, (self.folder / "new/cells.csv").read_text().splitlines())
        self.assertEqual((half_done / "earlier-13/shard-1-of-2").read_bytes(), shard)
        self.assertNotEqual(now[1], before[1])


if __name__ == "__main__":
    main()
