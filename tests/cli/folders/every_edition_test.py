#!/usr/bin/env python3
"""Every command that takes a results folder opens the finished folders of every edition."""

import csv
import json
import tarfile

from program import DATA, ProgramTest, main


class EveryEdition(ProgramTest):
    def unpack(self, archive):
        with tarfile.open(archive) as stored:
            stored.extractall(self.folder / archive.name)
        return [path.parent for path in sorted((self.folder / archive.name).glob("*/manifest.json"))]

    def test_every_command_opens_every_folder_and_keeps_its_rows(self):
        folders = [one for archive in sorted(DATA.glob("folders-*.tar.gz")) for one in self.unpack(archive)]
        self.assertGreaterEqual(len(folders), 13)
        for folder in folders:
            with self.subTest(folder=str(folder)):
                rows = (folder / "cells.csv").read_bytes()
                self.check_commands(folder, is_estimated=b",estimated," in rows)
                self.assertEqual((folder / "cells.csv").read_bytes(), rows)

    def check_commands(self, folder, is_estimated):
        if json.loads((folder / "manifest.json").read_text())["engine"] != "replay":
            self.succeed("timeline", folder)
            self.succeed("merge", folder)
            with open(folder / "mistakes.csv", newline="") as file:
                alarm = next(csv.DictReader(file), None)
            if alarm and alarm["label"] != "raft":
                told = json.loads(self.succeed("explain", "alarm", folder, "1", "--format", "json").out)
                self.assertEqual((told["start_s"], told["cause"]), (float(alarm["start"]), alarm["cause"]))
        self.succeed("report", folder, "--no-margins")
        self.succeed("status", folder)
        self.succeed("figure", folder, "--out", f"{folder}-figure")
        if not is_estimated:
            self.succeed("compare", folder, folder)
        self.assertIn(self.flatline("verify", folder).code, (0, 12))  # 12: an earlier edition cannot be repeated

    def test_folders_of_edition_12_give_their_choice_with_and_without_an_estimate(self):
        counted, estimated = self.unpack(DATA / "folders-edition-12.tar.gz")
        choice = json.loads((estimated / "conclusion.json").read_text())["choice"]
        for folder in (counted, estimated):
            self.assertEqual("Estimating" in self.succeed("report", folder, "--no-margins").err, folder == counted)
            self.assertEqual(json.loads((folder / "conclusion.json").read_text())["choice"], choice)
            self.assertTrue((folder / "estimate.csv").exists())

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
