#!/usr/bin/env python3
"""Times and rates as people type them, and as the program prints them, mean the same in every command."""

import json
import re

from program import WIDE, ProgramTest, main, small

SECONDS = {"d": 86400, "h": 3600, "min": 60, "s": 1, "ms": 1e-3, "us": 1e-6, "days": 86400, "hours": 3600}
TIME = re.compile(r"(\d[\d,.]*) (d|h|min|s|ms|us|days|hours)\b")


class Typed(ProgramTest):
    def ttl(self, text):
        return json.loads(self.succeed("explain", "lease", "--ttl", text, "--format", "json").out)["ttl_s"]

    def target(self, text):
        asked = ["bound", "--seen", "0", "--in", "3h", "--at-most", text, "--format", "json"]
        return json.loads(self.flatline(*asked).out)["at_most"]["target"]

    def check_times(self, printed, least):
        times = set(TIME.findall(printed))
        self.assertGreaterEqual(len(times), least, printed)
        for number, unit in times:
            with self.subTest(number=number, unit=unit):
                seconds = float(number) * SECONDS[unit]
                self.assertAlmostEqual(self.ttl(f"{number} {unit}"), seconds, delta=1e-6 * seconds)

    def test_a_rate_may_have_an_exponent(self):
        for text in ("1e-3/month", "1E-03 per node-month", "0.1e-2 a month"):
            self.assertEqual(self.target(text), self.target("0.001/month"))

    def test_a_heavy_tail_is_cut_off_and_that_is_said(self):
        for shape, is_cut in ((1.5, True), (1, True), (3, False)):
            length = {"pareto": {"shape": shape, "scale": "600ms"}}
            pauses = {"stall": {"nodes": "worker", "mean_time_between": "5m", "length": length}}
            said = self.succeed("run", self.write("s.json", small(faults=[pauses]))).err
            self.assertEqual("cut off at 36 years" in said, is_cut, shape)

    def test_what_lease_prints_can_be_typed(self):
        self.check_times(self.succeed("explain", "lease", "--ttl", "15s").out, 4)

    def test_what_run_prints_can_be_typed(self):
        self.write("s.json", small())
        printed = self.succeed("run", "s.json", "--quiet").out
        self.check_times(printed, 2)
        (rate,) = re.findall(r" (\d\d,\d{3}) \[", printed)
        self.assertEqual(self.target(f"{rate} a month"),
                         f"false_alarms <= {rate.replace(',', '')} per node-month")

    def test_what_bound_prints_can_be_typed(self):
        bound = ["bound", "--seen", "0", "--in", "3h", "--on", "20", "--claim-for"]
        printed = self.succeed(*bound, "1000 nodes, 30d", **WIDE).out
        self.check_times(printed, 2)
        (month,) = re.findall(r"at most [\d,.]+ a month", printed)
        (week,) = re.findall(r"at most [\d,.]+ a week", printed)
        self.assertEqual(self.target(month), "false_alarms <= 45 per node-month")
        self.assertEqual(self.target(week + " per cluster"), "false_alarms <= 210 per cluster-week")
        (extent,) = re.findall(r"30 days on 1,000 nodes", printed)
        self.assertEqual(self.succeed(*bound, extent, **WIDE).out, printed)

    def test_settings_scenarios_and_products_take_the_same_words(self):
        self.write("s.json", small(duration="10 min"))
        plain = self.succeed("run", "s.json", "--set", "timeout=3s", "--set", "loss=0.01", "--format", "csv").out
        for timeout, loss in [("3 s", "1%"), ("3,0 sec", "1 %"), ("PT3S", "10000ppm"), ("00:00:03", "0.01")]:
            said = self.succeed("run", "s.json", "--set", f"timeout={timeout}", "--set", f"loss={loss}",
                                "--format", "csv").out
            self.assertEqual(said, plain, (timeout, loss))
        self.write("same.json", small(duration="600 seconds", detectors=[{"fixed_timeout": {"timeout": "3 seconds"}}],
                                      link={"delay": {"exponential": {"mean": "20 msec"}}, "loss": "1%"}))
        self.assertEqual(self.succeed("run", "same.json", "--format", "csv").out, plain)
        product = ["explain", "system", "kubernetes", "--set"]
        self.assertEqual(self.succeed(*product, "node-monitor-grace-period=1 min").out,
                         self.succeed(*product, "node-monitor-grace-period=60s").out)

    def test_an_axis_takes_them_too(self):
        self.write("s.json", small(duration="10min"))
        plain, said = (json.loads(self.succeed("sweep", "s.json", "--out", out, "--quiet", "--format", "json",
                                               *[word for axis in axes for word in ("--axis", axis)]).out)
                       for out, axes in [("a", ["timeout=2s,3s", "loss=0.01,0.02"]),
                                         ("b", ["timeout=2 s,3 sec", "loss=1%,2 %"])])
        self.assertEqual(said, plain)

    def test_what_may_mean_two_things_is_asked(self):
        for text, readings in [("1,500 s", '"1500 s" or "1.500 s"'), ("5M", '"5min" or "5mo"'),
                               ("1:30", '"1m30s" or "1h30m"'), ("30", '"30s" or "30ms"')]:
            self.refuse(2, ["explain", "lease", "--ttl", text], f"--ttl {text}", readings)


if __name__ == "__main__":
    main()
