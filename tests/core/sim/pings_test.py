#!/usr/bin/env python3
"""Pings and heartbeats over tcp, against what follows from their rules."""

import json

from program import ProgramTest, digest, main, small

LINK = {"delay": "10ms", "transport": "tcp"}


def pings(interval="10s", wait="4s", link=None, faults=(), **keys):
    pull = {"from": "monitor", "to": "worker", "interval": interval, "timeout": wait, "fall": 1, "rise": 1,
            "phase": "synchronised", **keys}
    scenario = small(nodes={"worker": 1, "monitor": 1}, link=link or LINK, watch={"pull": pull}, faults=list(faults))
    del scenario["detectors"]
    return scenario


def stall(nodes, at, length, **more):
    return {"stall": {"nodes": nodes, "at": at, "length": length, **more}}


class Connections(ProgramTest):
    def rows(self, scenario, *options):
        self.write("s.json", scenario)
        self.runs = getattr(self, "runs", 0) + 1
        return json.loads(self.succeed("sweep", "s.json", "--format", "json", "-q", "--out", f"out-{self.runs}",
                                       *options).out)

    def mistakes(self, scenario, *options):
        return [row["mistakes"] for row in self.rows(scenario, *options)]

    def test_a_crash_is_noticed_one_wait_after_the_next_ping(self):
        for way, cycle in (("on_grid", 10), ("after_reply", 10.02)):
            row, = self.rows(pings(next=way))
            # The answer leaves 10 ms after the ping. Tolerance: 1 ms.
            self.assertAlmostEqual(row["detection_time_max_s"], cycle + 4 - 0.01, delta=0.001)
            self.assertAlmostEqual(row["detection_time_mean_s"], cycle / 2 + 4 - 0.01, delta=0.001)

    def test_without_a_connection_long_waits_fail_one_after_the_other(self):
        # The checks at 100 s and 130 s fail, and the one at 160 s succeeds.
        cut = {"partition": {"a": "worker", "b": "monitor", "at": "95s", "length": "50s"}}
        self.assertEqual(self.mistakes(pings(wait="30s", link={"delay": "10ms"}, fall=3, faults=[cut])), [0])
        self.assertEqual(self.mistakes(pings(wait="30s", link={"delay": "10ms"}, fall=2, faults=[cut])), [1])
        row, = self.rows(pings(wait="30s", link={"delay": "10ms"}, fall=3))
        self.assertAlmostEqual(row["detection_time_max_s"], 10 + 3 * 30, delta=0.02)  # one round trip

    def test_the_wait_runs_from_the_ping_and_not_from_the_last_answer(self):
        # The answer to the ping at 100 s takes 3.5 s, and the next one 4.5 s. They come only 11 s apart.
        slow = [stall("worker", "99s", "4500ms"), stall("worker", "109s", "5500ms")]
        self.assertEqual(self.mistakes(pings(faults=slow), "--axis", "timeout=3s,4s,5s"), [2, 1, 0])

    def test_a_monitor_that_stalls_pings_later_and_blames_nobody(self):
        for way in ("on_grid", "after_reply"):
            self.assertEqual(self.mistakes(pings(next=way, faults=[stall("monitor", "95s", "1m")])), [0])

    def test_an_answer_that_waits_for_a_stalled_monitor_is_in_time(self):
        for way in ("on_grid", "after_reply"):
            scenario = pings(next=way, link={**LINK, "delay": "1s"}, rise=2, faults=[
                {"stall": {"nodes": "monitor", "mean_time_between": "1m", "length": "1m"}}])
            self.assertEqual(self.mistakes(scenario, "--axis", "fall=1,3"), [0, 0])

    def test_checks_fail_only_in_a_row(self):
        late = [stall("worker", f"{at}s", "6s") for at in (99, 109, 129, 139, 149)]
        self.assertEqual(self.mistakes(pings(faults=late), "--axis", "fall=1,2,3,4"), [5, 2, 1, 0])
        # The one timely answer among them does not bring trust back.
        self.assertEqual(self.mistakes(pings(faults=late, rise=2), "--axis", "fall=1,2,3,4"), [1, 1, 1, 0])

    def test_a_dead_service_fails_only_the_checks_that_ask_it(self):
        gray = [{"gray_failure": {"nodes": "worker", "at": "95s", "length": "1m"}}]
        for way in ("on_grid", "after_reply"):
            shallow, deep = self.rows(pings(next=way, faults=gray), "--axis", "deep=false,true")
            self.assertEqual((shallow["gray_missed"], deep["gray_missed"], deep["mistakes"]), (1, 0, 0))

    def test_all_waits_share_one_simulation_and_keep_their_rows(self):
        link = {**LINK, "delay": {"exponential": {"mean": "50ms"}}, "loss": 0.15}
        scenario = pings(link=link, faults=[{"stall": {"nodes": "worker", "mean_time_between": "5m", "length": "3s"}}])
        axes = ["--axis", "interval=2s,5s", "--axis", "timeout=1s,3s,8s"]
        together = self.rows(scenario, *axes)
        self.assertIn("2 simulations, 6 combinations", self.succeed("sweep", "s.json", "--dry-run", *axes).out)
        self.assertEqual([(row["interval_s"], row["timeout_s"], row["pull.timeout_s"]) for row in together],
                         [(interval, wait, wait) for interval in (2, 5) for wait in (1, 3, 8)])
        for row in together:
            alone, = self.rows(scenario, "--set", f"interval={row['interval_s']}s", "--set", "warm_up=15s",
                               "--set", f"timeout={row['timeout_s']}s")
            self.assertEqual(alone["mistakes"], row["mistakes"])
            self.assertAlmostEqual(alone["detection_time_mean_s"], row["detection_time_mean_s"])
        self.assertGreater(together[0]["mistakes"], 3 * together[1]["mistakes"] > 0)

    def test_engines_and_threads_give_the_same_bytes(self):
        scenario = pings(link={**LINK, "loss": 0.1}, phase="spread", jitter=0.05)
        scenario["nodes"] = {"worker": 9, "monitor": 2}
        for options in (["--jobs", "1"], ["--jobs", "2"], ["--engine", "event"]):
            self.rows(scenario, "--axis", "timeout=2s,4s", *options)
        tables = [(self.folder / f"out-{run}/cells.csv").read_bytes() for run in (1, 2, 3)]
        self.assertEqual(tables[1:], [tables[0]] * 2)
        self.assertEqual(digest(self.folder / "out-1"), digest(self.folder / "out-2"))

    def test_a_connection_needs_tcp_in_both_directions(self):
        def worlds(*links):
            self.write("s.json", {**pings(link={"delay": "10ms"}), "links": list(links)})
            return self.succeed("sweep", "s.json", "--dry-run", "--axis", "timeout=1s,3s").out
        rule = {"from": "worker", "to": "monitor", "transport": "tcp"}
        self.assertIn("2 simulations, 2 combinations", worlds(rule))
        self.assertIn("1 simulation, 2 combinations", worlds({**rule, "both_ways": True}))

    def test_a_crashed_host_sends_nothing_again(self):
        row, = self.rows(small(link={"delay": "20ms", "loss": 0.3, "transport": "tcp"},
                               detectors=[{"fixed_timeout": {"timeout": "5s"}}]))
        self.assertAlmostEqual(row["detection_time_max_s"], 5.02, delta=1e-6)

    def test_a_cut_of_the_acknowledgements_silences_the_sender(self):
        cut = {"partition": {"a": "monitor", "b": "worker", "direction": "a_to_b", "at": "1m", "every": "10m",
                             "length": "10s"}}
        scenario = small(link={**LINK, "delay": "1ms"}, faults=[cut])
        # On a real connection this cut made a silence of 13.4 s.
        rows = self.rows(scenario, "--axis", "timeout=12.9s,14s")
        self.assertEqual([(row["mistakes"], row["mistakes_by_partition"]) for row in rows], [(12, 12), (0, 0)])


if __name__ == "__main__":
    main()
