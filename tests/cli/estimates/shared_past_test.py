#!/usr/bin/env python3
"""Episodes that share a past with faults, or that several waits share, give the rates of long counts."""

import json
import statistics

import program
from tiers import exhaustive, slow

RATE = "false_alarms_per_node_month"
DELAY = {"lognormal": {"median": "20ms", "sigma": 0.6}}


def pauses(nodes, length, **when):
    return {"stall": {"nodes": nodes, "length": length, **(when or {"mean_time_between": "20m"})}}


def cuts(between):
    return {"partition": {"a": "node", "b": "monitor", "each": True, "mean_time_between": between,
                          "length": {"lognormal": {"median": "2s", "sigma": 0.6}}}}


BURSTS = {"gilbert_elliott": {"good_mean": "1h", "loss_good": 0.005, "bad_mean": "2s", "loss_bad": 0.7}}
# By name: the link, the faults, the detector, and its thresholds.
WORLDS = {"long pauses": ({"loss": 0.002}, [pauses("node", "5s..30s")], "phi_normal", [4, 12]),
          "cuts of tcp": ({"transport": "tcp", "loss": 0.005}, [cuts("1h")], "phi_exponential", [2, 4]),
          "cuts of tcp, normal": ({"transport": "tcp"}, [cuts("30m")], "phi_normal", [8, 16]),
          "pauses of the monitor": ({"loss": 0.01}, [pauses("monitor", "2s..20s")], "phi_normal", [8, 16]),
          "bursts": ({"loss": BURSTS}, [pauses("node", "1s..4s")], "phi_exponential", [1.5, 3]),
          "pauses that fit no renewal": ({"loss": 0.05}, [pauses("node", "5m..10m")], "phi_exponential", [1]),
          "pauses at set times": ({}, [pauses("node", "5s", at="30s", every="20m")], "phi_normal", [8])}


class SharedPast(program.ProgramTest):
    def rates(self, name, seed, **length):
        link, faults, detector, thresholds = WORLDS[name]
        self.write("s.json", {
            "nodes": {"node": 1, "monitor": 1}, "link": {"delay": DELAY, **link}, "faults": faults,
            "watch": {"push": {"from": "node", "to": "monitor", "interval": "1s", "jitter": {"ratio": 0.1}}},
            "detectors": [{detector: {"threshold": thresholds[0], "window": 1000}}],
            "sweep": {"threshold": thresholds}, **length})
        done = self.succeed("sweep", "s.json", "--seed", str(seed), "--out", f"{name} {seed}", "--format", "json",
                            "-q", "-j1")
        return json.loads(done.out)

    def compare(self, name, seeds):
        """Tolerance: three standard errors of both means, and 2 %."""
        counts = self.rates(name, 0, duration="300d", down_to="none")
        estimates = [self.rates(name, seed, duration="1m", down_to="1/year") for seed in range(1, seeds + 1)]
        for count, rows in zip(counts, zip(*estimates)):
            rates = [row[RATE] for row in rows]
            variance = statistics.variance(rates) / seeds + ((count[RATE + "_hi"] - count[RATE + "_lo"]) / 4) ** 2
            self.assertAlmostEqual(statistics.mean(rates), count[RATE], msg=name,
                                   delta=3 * variance ** 0.5 + 0.02 * count[RATE])

    @slow
    def test_long_pauses_and_cuts(self):
        for name in "long pauses", "cuts of tcp", "pauses that fit no renewal":
            self.compare(name, 8)

    @slow
    def test_waits_of_pings_share_their_episodes(self):
        self.write("s.json", {
            "nodes": {"node": 4, "monitor": 1}, "link": {"delay": "5ms..15ms", "transport": "tcp", "loss": 0.05},
            "faults": [pauses("node", {"lognormal": {"median": "1s", "sigma": 0.8}})],
            "watch": {"pull": {"from": "monitor", "to": "node", "interval": "1s", "timeout": "1s", "fall": 3}},
            "sweep": {"timeout": ["1s", "2s", "4s", "6s"]}})
        counts, estimates = (
            json.loads(self.succeed("sweep", "s.json", "--set", f"duration={duration}", "--down-to", down_to,
                                    "--out", duration, "--format", "json", "-q", "-j1").out)
            for duration, down_to in (("60d", "none"), ("1m", "1/year")))
        for count, estimate in zip(counts, estimates):  # Tolerance: the 95 % intervals overlap.
            self.assertLess(max(count[RATE + "_lo"], estimate[RATE + "_lo"]),
                            min(count[RATE + "_hi"], estimate[RATE + "_hi"]))

    @exhaustive
    def test_all_worlds(self):
        for name in WORLDS:
            with self.subTest(name):
                self.compare(name, 24)


if __name__ == "__main__":
    program.main()
