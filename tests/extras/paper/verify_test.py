#!/usr/bin/env python3
"""verify makes a results folder again, and names what was changed."""

import hashlib
import json
import shutil

from paper_traces import trace
from program import ProgramTest, main, small

SAME, DIFFERENT, CANNOT_TELL = 0, 10, 12
TIMEOUTS = ["--detector", "fixed_timeout", "--axis", "timeout=1500ms,3s"]
WAYS = [{"push": {"from": "worker", "to": "monitor", "interval": "1s"}}, {"swim": {"members": "worker"}}]


class Verify(ProgramTest):
    def verified(self, code, *arguments):
        before = {path: path.read_bytes() for path in self.folder.rglob("*") if path.is_file()}
        done = self.flatline("verify", *arguments)
        self.assertEqual(done.code, code, done)
        self.assertEqual({path: path.read_bytes() for path in self.folder.rglob("*") if path.is_file()}, before)
        return " ".join(done.out.split())

    def change(self, name, **keys):
        self.write(name, {**json.loads((self.folder / name).read_text()), **keys})

    def test_what_is_stored_comes_out_the_same_with_other_threads(self):
        self.write("s.json", small(duration="10m", sweep={"loss": [0.01, 0.1]}))
        self.write("w.json", small(duration="10m", nodes={"worker": 5, "monitor": 1}, sweep={"/watch": WAYS}))
        for number, command in enumerate((["sweep", "s.json", "--seed", "7"], ["run", "s.json", "--set", "timeout=3s"],
                                          ["sweep", "s.json", "--no-detection-csv"], ["sweep", "w.json"],
                                          ["run", "haproxy", "--set", "/duration=1d"])):
            self.succeed(*command, "--jobs", "1", "--out", f"out{number}")
            self.assertIn("Verified", self.verified(SAME, f"out{number}", "--jobs", "3"))
        for shard in ("1/2", "2/2"):
            self.succeed("sweep", "s.json", "--shard", shard, "--out", "shards")
        self.succeed("merge", "shards")
        self.verified(SAME, "shards/manifest.json")

    def test_an_axis_finds_its_fault_in_the_stored_scenario(self):
        faults = [{"stall": {"nodes": "worker", "mean_time_between": "1m", "length": "1s"}},
                  {"crash": {"nodes": "worker", "mean_time_between": "5m", "down": "10s"}}]
        self.write("s.json", small(duration="10m", faults=faults, sweep={"/faults/0/stall/length": ["1s", "3s"]}))
        self.succeed("sweep", "s.json", "--shard", "1/1", "--out", "out")
        self.succeed("merge", "out")
        self.verified(SAME, "out")

    def test_an_edited_scenario_does_not_get_the_stored_results(self):
        self.succeed("run", self.write("s.json", small(duration="10m")), "--out", "out")
        self.change("out/scenario.json", duration="20m")
        self.refuse(4, ["run", "out/scenario.json", "--out", "out"], "out")

    def test_a_changed_trace_is_named_and_a_moved_one_is_found(self):
        names = [self.write(f"data/{i}/beats.csv", trace(i, 500)) for i in range(3)]
        arrivals = [line.split(",")[3] for line in self.succeed("replay", *names, "--arrivals").out.splitlines()[1:]]
        self.write("mine.csv", "arrival_s,deadline_s\n" + "".join(f"{at},{float(at) + 2}\n" for at in arrivals))
        self.succeed("replay", *names, *TIMEOUTS, "--deadlines", "mine.csv", "--out", "out")
        manifest = json.loads((self.folder / "out/manifest.json").read_text())
        self.assertEqual(manifest["inputs"], {name: hashlib.sha256((self.folder / name).read_bytes()).hexdigest()
                                              for name in (*names, "mine.csv")})
        self.assertIn(f"commit {manifest['commit']}\n", self.succeed("version").out)
        self.verified(SAME, "out")
        shutil.copytree(self.folder / "data", self.folder / "kept")
        self.write(names[1], trace(9, 500))
        (self.folder / names[2]).unlink()
        told = self.verified(DIFFERENT, "out")
        self.assertIn("data/1/beats.csv was changed", told)
        self.assertIn("data/2/beats.csv is missing", told)
        self.assertNotIn("data/0/beats.csv was", told)
        shutil.rmtree(self.folder / "data")
        shutil.copytree(self.folder / "kept", self.folder / "out", dirs_exist_ok=True)
        self.verified(SAME, "out")

    def test_tables_that_the_scenario_does_not_give_are_found_out(self):
        self.succeed("run", self.write("s.json", small()), "--out", "out")
        cells = (self.folder / "out/cells.csv").read_text().replace("suspected,2,", "suspected,3,")
        self.write("out/cells.csv", cells)
        self.assertIn("cells.csv was changed", self.verified(DIFFERENT, "out"))
        self.change("out/manifest.json", digest=hashlib.sha256(cells.encode()).hexdigest())
        self.assertIn("cells.csv differs from line 2 on", self.verified(DIFFERENT, "out"))
        self.assertEqual(json.loads(self.verified(DIFFERENT, "out", "--format", "json"))["verdict"], "different")
        self.change("out/manifest.json", edition=1)
        self.verified(CANNOT_TELL, "out")

    def test_an_archive_loads_no_code_and_writes_no_file(self):
        self.succeed("replay", self.write("a.csv", trace(1, 500)), *TIMEOUTS, "--out", "out")
        self.change("out/manifest.json", plugins={"mine": "0" * 64})
        self.refuse(2, ["verify", "out"], "plug-in mine", "--plugin")
        replay = json.loads((self.folder / "out/scenario.json").read_text())["replay"]
        for option in ("--plugin", "--out"):
            self.change("out/scenario.json", replay={**replay, "options": [*replay["options"], option, "x"]})
            self.refuse(3, ["run", "out/scenario.json"], "as flatline replay writes them")
        self.refuse(4, ["verify", "a.csv"], "no manifest.json")

    def test_the_entry_to_cite_names_version_and_commit(self):
        lines = self.succeed("version", "--cite").out.splitlines()
        version, commit = lines[0].split()[1], lines[3].split()[1]
        self.assertRegex(lines[3], r"^commit ([0-9a-f]{40}(\+changes)?|unknown)$")
        self.assertIn(f"  note = {{Version {version}, commit {commit}}}", lines)


if __name__ == "__main__":
    main()
