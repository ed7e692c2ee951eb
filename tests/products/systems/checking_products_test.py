#!/usr/bin/env python3
"""Products whose checks each open a connection."""

import csv
import json

from program import ProgramTest, main
from tiers import slow


class CheckingProducts(ProgramTest):
    def rows(self, product, *options):
        self.runs = getattr(self, "runs", 0) + 1
        self.out = self.folder / f"out-{self.runs}"
        done = self.succeed("sweep", product, "--format", "json", "-q", "--out", self.out.name, *options)
        return json.loads(done.out)

    def test_the_kubelet_runs_one_probe_at_a_time(self):
        # Tolerance: 10 ms.
        row, = self.rows("kubernetes-probes", "--set", "duration=1h", "--set", "timeoutSeconds=15",
                         "--axis", "failureThreshold=8")
        self.assertAlmostEqual(row["detection_time_max_s"], 10 + 8 * 15, delta=0.01)

    def test_the_names_of_pushed_heartbeats_still_work(self):
        for setting in ("rise=2", "fall=2", "jitter=0.1", "reports_health=true", "on_monitor_wake=timers", "retries=2",
                        "first_timeout=1s", "/watch/push/bytes=100", "transport=udp", "dead_after=5s", "interval=24h"):
            self.succeed("validate", "consul-checks", "--set", setting)

    def test_a_failed_check_is_no_disconnect(self):
        self.assertNotIn("disconnect", self.succeed("run", "aws-alb", "--set", "duration=1h", "--all").out)

    def test_check_takes_the_exchange_from_the_configuration(self):
        consul = 'service {{\n check {{\n  name = "tcp proxy"\n  {}\n  interval = "10s"\n }}\n}}\n'
        pod = ("kind: Pod\nspec:\n  containers:\n"
               "  - livenessProbe:\n      {}:\n        port: 80\n      periodSeconds: 9\n")
        haproxy = "backend b\n{}  server a 10.0.0.1:80 check inter 3s\n"
        for name, text, connects in (("a.hcl", consul.format('tcp = "a:80"'), True),
                                     ("a.hcl", consul.format('http = "http://a"'), False),
                                     ("a.yaml", pod.format("tcpSocket"), True),
                                     ("a.yaml", pod.format("httpGet"), False),
                                     ("a.cfg", haproxy.format(""), True),
                                     ("a.cfg", haproxy.format("  option httpchk\n"), False)):
            self.write(name, text)
            done = self.flatline("check", name, "--within", "3s", "--accept", "tcp", "--accept", "tcpSocket")
            self.assertEqual((done.code, "exchange=connect" in done.out), (10, connects), text)

    @slow
    def test_an_axis_on_a_products_timeout_changes_its_checks(self):
        for product, name in (("aws-alb", "HealthCheckTimeoutSeconds"), ("kubernetes-probes", "timeoutSeconds"),
                              ("consul-checks", "timeout")):
            common = ("--set", "loss=0.2", "--set", "duration=1d", "--set", "nodes=2")
            swept = self.rows(product, *common, "--axis", f"{name}=2s,4s")
            with (self.out / "cells.csv").open() as table:
                self.assertEqual(next(csv.reader(table))[4], "health_check.product")
            alone = [self.rows(product, *common, "--set", f"{name}={value}", "--axis", "seed=1")[0]
                     for value in ("2s", "4s")]
            self.assertEqual([(row["label"], row["mistakes"]) for row in swept],
                             [("health_check", row["mistakes"]) for row in alone])
            self.assertGreater(swept[0]["mistakes"], 2 * swept[1]["mistakes"])


if __name__ == "__main__":
    main()
