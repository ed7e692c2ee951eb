#!/usr/bin/env python3
"""Folders that earlier releases have left: they open, are compared and reported, and what was begun is finished."""

import io
import json
import tarfile

from program import DATA, ProgramTest, digest, flowing, main
from tiers import slow

LEFT = DATA / "folders-0.1.0.tar.gz"
EARLIER = "an earlier flatline"
OUT_NEW = "with a new --out"
EDITION = 20  # of today's numbers


def earlier_columns(header):
    """The first line of today's cells.csv up to the measures of edition 11."""
    return header.partition(",lasting_mistake_share")[0]


class Older(ProgramTest):
    def setUp(self):
        super().setUp()
        with tarfile.open(fileobj=io.BytesIO(LEFT.read_bytes())) as left:
            left.extractall(self.folder)

    def rows(self, folder):
        return (self.folder / folder / "cells.csv").read_text().splitlines()

    def edition(self, folder):
        return json.loads((self.folder / folder / "manifest.json").read_text())["edition"]

    def contents(self, folder):
        return {p.relative_to(self.folder / folder): p.read_bytes()
                for p in (self.folder / folder).rglob("*") if p.is_file()}

    def test_finished_results_open_as_they_are_and_say_whose_they_are(self):
        before = self.contents("finished")
        shown = self.succeed("sweep", "scenario.json", "--out", "finished", "--format", "csv")
        self.assertEqual(shown.out.splitlines(), self.rows("finished"))
        self.assertIn("already contains", shown.err)
        self.assertIn(OUT_NEW, shown.err)
        self.assertEqual(self.contents("finished"), before)
        shown = self.succeed("replay", "arrivals.csv", "--detector", "fixed_timeout", "--set", "timeout=3s", "--out",
                             "replayed", "--format", "csv")
        self.assertEqual(shown.out.splitlines(), self.rows("replayed"))
        self.assertIn(OUT_NEW, shown.err)
        # Another question is another one still.
        self.refuse(4, ["sweep", "scenario.json", "--out", "finished", "--seed", "2"], "another plan", "/seed is 1")
        self.refuse(4, ["run", "scenario.json", "--out", "finished"], "another plan")

    def test_finished_results_are_reported_and_compared(self):
        for folder in ("finished", "replayed"):
            self.assertIn(EARLIER, self.succeed("report", folder).err)
            self.assertIn(EARLIER, (self.folder / folder / "report.html").read_text())
        self.succeed("sweep", "scenario.json", "--out", "new", "--quiet", "--down-to", "none")
        self.assertNotIn(EARLIER, self.succeed("report", "new").err)
        compared = json.loads(self.succeed("compare", "finished", "new", "--format", "json").out)
        self.assertEqual([EARLIER in sentence for sentence in compared["sentences"]].count(True), 1)
        self.assertEqual((compared["worse"], compared["slower"]), (False, False))

    def test_a_replay_is_not_simulated_as_something_else(self):
        made_by = "flatline replay arrivals.csv --detector fixed_timeout --set timeout=3s --out replayed"
        for command in ("run", "sweep"):
            self.refuse(3, [command, "replayed/scenario.json"], "replay of arrivals.csv", made_by)
        # Away from its folder nothing tells the command.
        (self.folder / "replayed/scenario.json").rename(self.folder / "alone.json")
        self.refuse(3, ["run", "alone.json"], "replay of arrivals.csv", "expected flatline replay arrivals.csv")

    def test_without_out_todays_numbers_get_a_folder_of_their_own(self):
        (self.folder / "results").mkdir()
        (self.folder / "finished").rename(self.folder / "results/begun-before")
        before = self.contents("results/begun-before")
        self.assertIn("results/begun-before-2", self.succeed("sweep", "scenario.json").err)
        self.assertEqual(self.contents("results/begun-before"), before)
        self.assertEqual(self.edition("results/begun-before-2"), EDITION)

    def check_finished(self, folder, done):
        """It holds today's rows, and those that were there before inside."""
        self.succeed("sweep", "scenario.json", "--out", "new", "--quiet", "--down-to", "none")
        self.assertEqual(digest(self.folder / folder), digest(self.folder / "new"))
        self.assertEqual(self.edition(folder), EDITION)
        kept = self.rows(folder + "/earlier-1")
        self.assertEqual(kept, [line for i, line in enumerate(self.rows("finished")) if i == 0 or i - 1 in done])
        self.assertEqual(self.edition(folder + "/earlier-1"), 1)
        self.succeed("report", folder)
        self.succeed("report", folder + "/earlier-1")
        self.assertIn("incomplete", (self.folder / folder / "earlier-1/report.html").read_text())

    def test_a_half_done_sweep_is_simulated_again_and_keeps_its_rows(self):
        self.refuse(5, ["merge", "half-done"], EARLIER, "flatline sweep scenario.json --out half-done")
        done = self.succeed("sweep", "scenario.json", "--out", "half-done", "--down-to", "none")
        self.assertIn("stay in half-done/earlier-1", done.err)
        self.assertNotIn("resuming", done.err)
        self.check_finished("half-done", {0, 1})

    def test_shards_begin_again_together(self):
        self.refuse(5, ["merge", "shared"], "--shard 1/2")
        for shard in ("1/2", "2/2"):
            self.succeed("sweep", "scenario.json", "--out", "shared", "--shard", shard, "--down-to", "none")
        self.succeed("merge", "shared")
        self.check_finished("shared", {0, 1, 2})

    @slow
    def test_products_that_have_changed_since_are_finished_by_the_same_command(self):
        for name in ("nomad", "patroni"):
            for shard in ("1/2", "2/2"):
                self.succeed("sweep", name, "--set", "duration=2h", "--axis", "loss=0,0.001", "--out", name, "--shard",
                             shard)
            self.succeed("merge", name)
            self.assertEqual((self.edition(name), self.edition(f"{name}/earlier-1")), (EDITION, 1))


class Third(ProgramTest):
    """Folders of edition 3, in which each wait of pings over tcp had a world of its own."""

    def setUp(self):
        super().setUp()
        with tarfile.open(DATA / "folders-edition-3.tar.gz") as left:
            left.extractall(self.folder)

    def test_a_finished_sweep_opens_as_it_is(self):
        shown = self.succeed("sweep", "pings.json", "--out", "finished", "--format", "csv")
        self.assertEqual(shown.out, (self.folder / "finished/cells.csv").read_text())
        self.assertIn(OUT_NEW, shown.err)
        self.assertIn(EARLIER, self.succeed("report", "finished").err)

    def test_a_half_done_sweep_is_simulated_again_and_keeps_all_its_rows(self):
        self.succeed("sweep", "pings.json", "--out", "new", "--down-to", "none")
        for shard in ("1/2", "2/2"):
            self.succeed("sweep", "pings.json", "--out", "half-done", "--shard", shard, "--down-to", "none")
        self.succeed("merge", "half-done")
        self.assertEqual(digest(self.folder / "half-done"), digest(self.folder / "new"))
        before, kept, now = ((self.folder / folder / "cells.csv").read_text().splitlines()
                             for folder in ("finished", "half-done/earlier-3", "new"))
        # The shard had finished the first and the last of six worlds. Today there are only two.
        self.assertEqual(kept, [before[0], before[1], before[6]])
        self.assertEqual((earlier_columns(now[0]), len(now)), (before[0], len(before)))
        self.succeed("report", "half-done/earlier-3")


class Fourth(ProgramTest):
    """Folders of edition 4, whose estimates of rare false alarms missed some ways to them."""

    def setUp(self):
        super().setUp()
        with tarfile.open(DATA / "folders-edition-4.tar.gz") as left:
            left.extractall(self.folder)

    def test_a_finished_sweep_opens_as_it_is(self):
        shown = self.succeed("sweep", "rare.json", "--out", "finished", "--format", "csv")
        self.assertEqual(shown.out, (self.folder / "finished/cells.csv").read_text())
        self.assertIn(EARLIER, self.succeed("report", "finished").err)

    def test_a_half_done_sweep_mixes_no_estimates_of_two_editions(self):
        for folder in ("new", "half-done"):
            self.succeed("sweep", "rare.json", "--out", folder)
        self.assertEqual(digest(self.folder / "half-done"), digest(self.folder / "new"))
        before, kept, now = ((self.folder / folder / "cells.csv").read_text().splitlines()
                             for folder in ("finished", "half-done/earlier-4", "new"))
        self.assertEqual(kept, before[:2])
        self.assertNotEqual(now[1], before[1])


class Fifth(ProgramTest):
    """Folders of edition 5, which had no columns for one-off faults and did not name their product."""

    def setUp(self):
        super().setUp()
        with tarfile.open(DATA / "folders-edition-5.tar.gz") as left:
            left.extractall(self.folder)

    def test_a_finished_sweep_opens_with_the_choice_of_today(self):
        shown = self.succeed("sweep", "once.json", "--out", "finished", "--format", "csv")
        self.assertEqual(shown.out, (self.folder / "finished/cells.csv").read_text())
        self.succeed("sweep", "once.json", "--out", "new", "--down-to", "none")
        before, now = (self.succeed("report", folder, "--at-most", "1/day", "--prefer", "fast", "--summary")
                       for folder in ("finished", "new"))
        self.assertIn(EARLIER, before.err)
        # An older folder has no trials of the fault, so its answer claims less.
        self.assertEqual(flowing(before.out.split("\n\n")[0]),
                         flowing(now.out.split("\n\n")[0])
                         .replace("Your current setting is good enough too, so it may stay. ", ""))
        self.assertRegex(before.out, r"timeout 3 s.* missed \(one-off\)")
        choice = json.loads((self.folder / "finished/conclusion.json").read_text())["choice"]
        self.assertIn("fixed_timeout.timeout=20s", choice["set"])

    def test_a_half_done_sweep_keeps_its_rows_and_gains_columns(self):
        for folder in ("new", "half-done"):
            self.succeed("sweep", "once.json", "--out", folder, "--down-to", "none")
        self.assertEqual(digest(self.folder / "half-done"), digest(self.folder / "new"))
        before, kept, now = ((self.folder / folder / "cells.csv").read_text().splitlines()
                             for folder in ("finished", "half-done/earlier-5", "new"))
        self.assertEqual(kept, before[:3])
        self.assertEqual([line[:len(old) + 1] for old, line in zip(before, now)], [old + "," for old in before])

    def test_a_product_is_still_known(self):
        self.assertIn("survives a pause", " ".join(self.succeed("report", "product", "--summary").out.split()))


class Sixth(ProgramTest):
    """Folders of edition 6, with other retries of TCP and other episodes."""
    edition = 6

    @slow
    def test_they_open_and_keep_their_rows(self):
        with tarfile.open(DATA / f"folders-edition-{self.edition}.tar.gz") as left:
            left.extractall(self.folder)
        shown = self.succeed("report", "finished", "--at-most", "1/day", "--summary")
        self.assertIn(EARLIER, shown.err)
        self.assertIn("has false alarms during the stall at 10 min", shown.out)
        for folder in ("new", "half-done"):
            self.succeed("sweep", "lossy.json", "--out", folder)
        self.assertEqual(digest(self.folder / "half-done"), digest(self.folder / "new"))
        before, kept, now = ((self.folder / folder / "cells.csv").read_text().splitlines()
                             for folder in ("finished", f"half-done/earlier-{self.edition}", "new"))
        self.assertEqual((kept, earlier_columns(now[0])), (before[:3], before[0]))
        self.succeed("report", f"half-done/earlier-{self.edition}")


class Seventh(Sixth):
    """Folders of edition 7, with other episodes over TCP."""
    edition = 7


class Tenth(Sixth):
    """Folders of edition 10, whose products crashed their members."""
    edition = 10

    def test_a_product_goes_on_with_the_crashes_that_it_had(self):
        with tarfile.open(DATA / "folders-edition-10.tar.gz") as left:
            left.extractall(self.folder)
        done = self.succeed("sweep", "etcd", "--set", "duration=10m", "--axis", "election-timeout=1000,2000", "--out",
                            "etcd")
        self.assertIn("assumed other faults", flowing(done.err + done.out))
        self.assertNotIn("timing_only", (self.folder / "etcd/scenario.json").read_text())
        self.assertEqual(len((self.folder / "etcd/earlier-10/cells.csv").read_text().splitlines()), 3)


class Eleventh(ProgramTest):
    """Folders of edition 11, which judged Raft by its first candidate, and whose Consul did not reconnect."""

    def setUp(self):
        super().setUp()
        with tarfile.open(DATA / "folders-edition-11.tar.gz") as left:
            left.extractall(self.folder)

    def test_raft_keeps_its_rule(self):
        for target, is_met in (("2.2s", True), ("2.2s of replaced", False)):
            said = self.flatline("report", "raft", "--summary", "--within", target).out
            self.assertEqual("meets your limits" in said, is_met, said)
        self.assertEqual(self.flatline("run", "raft.json", "--within", "2.2s", "--out", "new").code, 10)

    def test_finished_shards_merge_and_their_fixed_defaults_are_named(self):
        for command in ("merge", "report"):
            self.assertIn("cannot be trusted", flowing(self.succeed(command, "ways").err))
        self.assertEqual(len((self.folder / "ways/cells.csv").read_text().splitlines()), 1 + 4 * 5)

    def test_a_half_done_sweep_keeps_its_rows_and_goes_on(self):
        self.succeed("sweep", "consul", "--set", "duration=10m", "--axis", "suspicion_mult=4,6", "--out", "consul",
                     "--down-to", "none")
        header, *rows = (self.folder / "consul/earlier-11/cells.csv").read_text().splitlines()
        self.assertEqual((header.rpartition(",")[2], len(rows)), ("unforeseen_crashes", 5))
        self.assertTrue((self.folder / "consul/cells.csv").read_text().startswith(header + ",no_leader_share"))


class Eighteenth(ProgramTest):
    """A waking monitor tripped no `first`, and restarts made no group in a team."""

    def setUp(self):
        super().setUp()
        with tarfile.open(DATA / "folders-edition-18.tar.gz") as left:
            left.extractall(self.folder)

    def test_a_rate_that_is_too_low_is_no_longer_met(self):
        rows = (self.folder / "monitors/cells.csv").read_bytes()
        done = self.flatline("sweep", "monitors.json", "--out", "monitors", "--summary")
        self.assertEqual(done.code, 10, done)
        self.assertIn("may be too low", flowing(done.out))
        self.assertEqual((self.folder / "monitors/cells.csv").read_bytes(), rows)

    @slow
    def test_shards_of_a_team_keep_their_columns(self):
        merged = self.flatline("merge", "shards", "--format", "json")
        self.assertEqual(["worst_group" in row for row in json.loads(merged.out)[:1]], [False], merged)
        self.succeed("sweep", "restarts.json", "--out", "half-done", "-q")
        old, new = ((self.folder / "half-done" / name).read_text().splitlines()
                    for name in ("earlier-18/cells.csv", "cells.csv"))
        self.assertEqual(("worst_group" in old[0], "worst_group" in new[0]), (False, True))
        self.assertGreater(len(old), 1)


class Eighth(ProgramTest):
    """Folders of edition 8, whose balancers kept one connection, and whose ZooKeeper pinged every 10 s at most."""

    def test_products_open_and_go_on_as_they_were_begun(self):
        with tarfile.open(DATA / "folders-edition-8.tar.gz") as left:
            left.extractall(self.folder)
        self.assertIn(EARLIER, self.succeed("report", "finished", "--summary").err)
        for folder, arguments in (("alb", ("aws-alb", "--axis", "HealthCheckTimeoutSeconds=2,5")),
                                  ("zookeeper", ("zookeeper", "--set", "maxSessionTimeout=60000",
                                                 "--set", "sessionTimeout=60000"))):
            done = self.succeed("sweep", *arguments, "--set", "duration=1h", "--out", folder)
            self.assertIn("other heartbeats or checks", " ".join((done.err + done.out).split()))
            self.assertEqual(self.edition_of(folder), EDITION)
            self.assertTrue((self.folder / folder / "earlier-8/shard-1-of-2").exists())

    def edition_of(self, folder):
        return json.loads((self.folder / folder / "manifest.json").read_text())["edition"]


if __name__ == "__main__":
    main()
