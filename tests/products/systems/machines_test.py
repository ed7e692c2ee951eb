#!/usr/bin/env python3
"""The three kinds of machines, the named silences, what makers ship, and a service of one's own."""

import io
import json
import shlex
import tarfile

from products import FILES, ProductTest, sets
from program import DATA, main

EARLIER = DATA / "products-without-machines.tar.gz"


class Machines(ProductTest):
    def stops(self, name, *settings):
        stalls = [fault["stall"] for fault in self.resolved(name, *settings)["faults"] if "stall" in fault]
        return [(one["mean_time_between"], one["length"] if isinstance(one["length"], str) else
                 one["length"]["lognormal"]["median"]) for one in stalls]

    def test_a_product_adds_only_what_is_its_own(self):
        usual = [("1d", "100ms"), ("60d", "3s")]
        self.assertEqual(self.stops("etcd"), usual)
        self.assertEqual(self.stops("haproxy", "machines=rough"), [("1h", "500ms"), ("14d", "10s")])
        self.assertEqual(self.stops("cassandra"), [*usual, ("1d", "300ms")])
        self.assertEqual(self.stops("eks", "hang=50s"), [("90d", "50s"), *usual])

    def test_own_pauses_replace_the_machines(self):
        self.assertEqual(self.stops("cassandra", "pause_every=7d"), [("7d", "500ms")])
        self.assertIn("You did not set pause_length.", self.explained("cassandra", "pause_every=7d")["assumed"])
        self.refuse(2, ["validate", "etcd", *sets("machines=calm", "pause_length=1s")], "replace the machines")
        self.refuse(2, ["validate", "etcd", *sets("machines=quiet")], "calm, usual or rough")

    def test_an_axis_replaces_them_too(self):
        self.succeed("sweep", "haproxy", "--axis", "pause_length=1s,2s", "--set", "duration=1h", "--out", "out", "-q")
        self.assertEqual(len(json.loads((self.folder / "out/scenario.json").read_text())["faults"]), 1)

    def test_only_some_nodes_may_stop(self):
        faults = self.resolved("kubernetes", "pause_nodes=2", "machines=rough")["faults"]
        self.assertEqual([fault["stall"]["nodes"] for fault in faults[1:]], [["node/0", "node/1"]] * 2)
        self.assertNotIn("node/0", faults[0]["stall"]["nodes"])

    def test_a_wrong_fault_or_group_is_reported_with_its_line(self):
        text = (FILES / "etcd.json").read_text()
        for right, wrong, place in (('"down": "10s"', '"dwn": "10s"', "/scenario/faults/0/crash/dwn"),
                                    ('{"nodes": "member"}', '{"nodes": "membr"}', "/machines/nodes")):
            self.write("mine.json", text.replace(right, wrong))
            line = 1 + text[:text.index(right)].count("\n")
            self.refuse(3, ["validate", "mine.json"], f"mine.json:{line}: {place}", "did you mean")

    def test_silences_are_listed_with_their_sources(self):
        rows = json.loads(self.succeed("list", "silences", "--format", "json").out)
        self.assertEqual([(row["name"], row["length_s"], row["kind"]) for row in rows[2::7]],
                         [("vmotion", 0.5, "stop"), ("dead-connection", 45, "cut")])
        self.assertTrue(all(row["source"] for row in rows))
        self.assertLessEqual(max(map(len, self.succeed("list", "silences").out.splitlines())), 80)

    def test_what_makers_ship_holds_only_for_their_product(self):
        self.assertEqual(self.explained("haproxy")["shipped"]["values"], ["1s", "2s", "3s", "4s", "5s"])
        self.assertIsNone(self.explained("opensearch")["shipped"])


class EarlierFiles(ProductTest):
    def setUp(self):
        super().setUp()
        with tarfile.open(fileobj=io.BytesIO(EARLIER.read_bytes())) as files:
            files.extractall(self.folder)

    def test_a_file_with_stalls_of_its_own_keeps_them(self):
        for file, faults in json.loads((self.folder / "faults").read_text()).items():
            with self.subTest(file=file):
                self.assertEqual(self.resolved(f"./{file}", "pause_length=2s", "pause_nodes=1")["faults"], faults)
        self.assertIn("once an hour a server stops answering, for 300 ms", self.explained("./haproxy.json")["assumed"])

    def test_a_sweep_goes_on_with_the_faults_that_it_began_with(self):
        for name, kept in ("bfd", "assumed other heartbeats"), ("kubernetes", "assumed other faults"):
            sweep = ["sweep", name, *sets("duration=10m", "nodes=2"), "--axis", "delay=1ms,2ms", "--out",
                     f"begun/{name}", "--shard", "2/2"]
            self.refuse(4, [*sweep, "--set", "machines=calm", "-q"], "another plan")
            self.assertIn(kept, " ".join(self.succeed(*sweep).err.split()))
            # The folder is of an earlier edition, so its first shard begins again, with the same faults.
            self.refuse(5, ["merge", f"begun/{name}"], "--shard 1/2")
            self.assertIn(kept, " ".join(self.succeed(*sweep[:-1], "1/2").err.split()))
            self.succeed("merge", f"begun/{name}")


class OwnService(ProductTest):
    def test_misses_are_a_timeout(self):
        noticed = self.explained("heartbeat", "interval=2s", "misses=4", "check_every=1s")["detection_time_s"]
        # Half an interval has passed at the crash, and the loop looks half a second later, on average.
        self.assertAlmostEqual(noticed["mean"], 8 - 1 + 0.5, delta=0.1)
        self.refuse(2, ["validate", "heartbeat", *sets("misses=3", "timeout=15s")], "only one of them")

    def test_its_settings_as_options_lead_to_the_right_command(self):
        done = self.flatline("run", "--interval", "5s", "--timeout=15s", "-q", "--nodes", "3", "--set", "duration=1h")
        command = shlex.split(done.err.splitlines()[-1])
        self.assertEqual((done.code, command[:5]), (2, ["flatline", "run", "heartbeat", "--set", "interval=5s"]))
        self.succeed(*command[1:])

    def test_it_is_never_guessed_from_a_configuration(self):
        check = ["check", self.write("service.conf", "interval=2s\nmisses=4\n"), "--within", "9s"]
        self.refuse(3, check, "--system")
        answer = json.loads(self.succeed(*check, "--system", "heartbeat", "--format", "json").out)
        self.assertEqual(answer["settings"]["misses"], "4")


if __name__ == "__main__":
    main()
