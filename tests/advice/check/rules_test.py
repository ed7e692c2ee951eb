#!/usr/bin/env python3
"""Prometheus's own promtool takes the rules: a broken promise fires in the stated time, a kept one does not."""

import itertools
import json
import re
import shutil
import subprocess
import unittest

from program import ProgramTest, main

NODES = 4
A_DAY = 288  # samples, one in five minutes
CONFIGS = {"kubernetes": "--node-monitor-grace-period=50s\n", "etcd": "election-timeout: 1000\n",
           "haproxy": "backend shop\n  server a 10.0.0.1:80 check\n"}

# The product, a series of it, and what that shows.
SERIES = [
    ("kubernetes", 'kube_node_status_condition{condition="Ready",status="unknown",node="n%d"}', "is_down"),
    ("etcd", 'etcd_server_leader_changes_seen_total{job="etcd",instance="n%d"}', "counts"),
    ("haproxy", 'haproxy_server_check_up_down_total{job="lb",proxy="shop",server="n%d"}', "counts"),
    ("haproxy", 'haproxy_server_status{job="lb",proxy="shop",server="n%d",state="DOWN"}', "is_down"),
    ("haproxy", 'haproxy_server_up{job="lb",backend="shop",server="n%d"}', "is_up"),
]
OFTEN = set(range(10, 2 * A_DAY, 12))  # samples with an alarm: far more than any rule here allows


def values(alarms, shows, days):
    hits = [int(at in alarms) for at in range(days * A_DAY + 1)]
    forms = {"counts": itertools.accumulate(hits), "is_down": hits, "is_up": (1 - hit for hit in hits)}
    return " ".join(map(str, forms[shows]))


@unittest.skipUnless(shutil.which("promtool"), "needs promtool, of Debian's package prometheus")
class Rules(ProgramTest):
    def promtool(self, *arguments):
        done = subprocess.run(["promtool", *arguments], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def rules(self, system):
        (self.folder / "rules.yml").unlink(missing_ok=True)
        self.flatline("check", self.write("config", CONFIGS[system]), "--at-most", "5/month", "--set", f"nodes={NODES}",
                      "--rules", "rules.yml")
        self.promtool("check", "rules", "rules.yml")
        return (self.folder / "rules.yml").read_text()

    def expect(self, series, times, days, fires):
        """Alarms come evenly, at so many times the promised rate. Every member of etcd sees each of them."""
        system, name, shows = series
        takes_turns = 1 if system == "etcd" else NODES
        step = 30 * A_DAY / (5 * times * takes_turns)
        alarms = [int(step * (i + 1)) for i in range(int(days * A_DAY / step))]
        inputs = [{"series": name % node, "values": values(set(alarms[node % takes_turns::takes_turns]), shows, days)}
                  for node in range(NODES)]
        self.expect_of(inputs, days, fires)

    def expect_of(self, inputs, days, fires):
        query = f'count(count_over_time(ALERTS{{alertstate="firing"}}[{days}d])) or vector(0)'
        test = {"expr": query, "eval_time": f"{days}d", "exp_samples": [{"labels": "{}", "value": int(fires)}]}
        self.write("test.yml", json.dumps({
            "rule_files": ["rules.yml"], "evaluation_interval": "6h",
            "tests": [{"interval": "5m", "input_series": inputs, "promql_expr_test": [test]}]}))
        self.promtool("test", "rules", "test.yml")

    def test_rules(self):
        for series in SERIES:
            with self.subTest(series=series[1]):
                stated = re.findall(r"(\d+) times (?:the promised rate it fires )?within (\d+) day",
                                    self.rules(series[0]))
                self.assertEqual(len(stated), 2)
                for times, days in stated:
                    self.expect(series, int(times), int(days), True)
                self.expect(series, 1, 14, False)

    def test_exporters_that_follow_each_other_add_up_and_those_side_by_side_do_not(self):
        self.rules("kubernetes")
        name = SERIES[0][1].replace("}", ',instance="i%d"}')
        one_day = values({100}, "is_down", 1)
        self.expect_of([{"series": name % (0, day), "values": f"_x{day * (A_DAY + 1) + 1} {one_day} stale"}
                        for day in range(14)], 14, True)
        twice = values({100, 2000}, "is_down", 14)
        self.expect_of([{"series": name % (0, copy), "values": twice} for copy in range(5)], 14, False)

    def test_a_node_that_says_itself_that_it_is_not_ready_is_no_false_alarm(self):
        self.rules("kubernetes")
        name = SERIES[0][1] % 0
        self.expect_of([{"series": name, "values": values((), "is_down", 2)},
                        {"series": name.replace("unknown", "true"), "values": values(OFTEN, "is_up", 2)},
                        {"series": name.replace("unknown", "false"), "values": values(OFTEN, "is_down", 2)}], 2, False)

    def test_maintenance_is_no_false_alarm(self):
        self.rules("haproxy")
        counter = {"series": SERIES[2][1] % 0, "values": values(OFTEN, "counts", 2)}
        for planned, fires in ((OFTEN, False), (sorted(OFTEN)[:5], True)):
            state = {"series": SERIES[3][1].replace("DOWN", "MAINT") % 0, "values": values(planned, "is_down", 2)}
            self.expect_of([counter, state], 2, fires)

    def test_only_changes_of_the_leader_that_all_members_saw_count(self):
        self.rules("etcd")

        def members(*seen):
            return [{"series": SERIES[1][1] % n, "values": values(one, "counts", 2)} for n, one in enumerate(seen)]

        self.expect_of(members(OFTEN, OFTEN, ()), 2, False)
        # A member that was replaced early on has seen nothing, and does not keep the alert silent.
        self.expect_of(members(OFTEN, OFTEN) + [{"series": SERIES[1][1] % 2, "values": "0 0 0 stale"}], 2, True)


if __name__ == "__main__":
    main()
