#!/usr/bin/env python3
"""Costs grow as the work does. Each limit lies far from both the right ratio of processor times and the wrong one."""

import resource

from program import ProgramTest, main, small
from tiers import slow


class Growth(ProgramTest):
    def seconds(self, scenario):
        def used():
            usage = resource.getrusage(resource.RUSAGE_CHILDREN)
            return usage.ru_utime + usage.ru_stime

        self.write("s.json", {"name": "growth", **scenario})
        before = used()
        self.succeed("run", "s.json", "--jobs", "1", "--quiet")
        return used() - before

    def test_a_mistake_costs_the_same_however_many_faults_came_before(self):
        often = {"mean_time_between": "20s", "length": "5s"}
        for fault in ({"partition": {"a": "m/0", "b": "m/1", **often}}, {"stall": {"places": "host", **often}}):
            short, long = (self.seconds({"nodes": {"m": 2}, "places": {"host": "m/0"}, "duration": duration,
                                         "watch": {"gossip": {"members": "m", "fail_after": "3s"}}, "faults": [fault]})
                           for duration in ("4h", "64h"))
            self.assertLess(long, 40 * short, fault)

    @slow
    def test_many_groups_or_places_cost_about_what_one_does(self):
        count = 12000
        names = [f"g{i}" for i in range(count)]

        def watching(senders, nodes, **more):
            return self.seconds(small(nodes={**nodes, "monitor": 1}, duration="2s", warm_up="1s", **more,
                                      watch={"push": {"from": senders, "to": "monitor", "interval": "1s"}}))

        one = watching("g", {"g": count})
        self.assertLess(watching(names, dict.fromkeys(names, 1)), 20 * one)
        self.assertLess(watching(names, {"g": count}, places={n: f"g/{i}" for i, n in enumerate(names)}), 20 * one)


if __name__ == "__main__":
    main()
