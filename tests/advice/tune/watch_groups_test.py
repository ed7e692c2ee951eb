#!/usr/bin/env python3
"""`tune` for a list `watch` whose entries watch different nodes."""

from program import ProgramTest, flowing, main

WIRED, BATTERY = ({"push": {"from": nodes, "to": "hub", "interval": interval}}
                  for nodes, interval in (("wired", "5s"), ("battery", "60s")))


class WatchGroups(ProgramTest):
    def tune(self, *entries):
        scenario = {"nodes": {"wired": 4, "battery": 3, "hub": 1}, "link": {"delay": "1ms"}, "watch": entries,
                    "detectors": [{"fixed_timeout": {"timeout": "15s"}}], "duration": "2d",
                    "sweep": {"timeout": ["15s", "30s", "75s", "120s"]}}
        done = self.succeed("tune", self.write("s.json", scenario), "--within", "90s", "--at-most", "1/day")
        return flowing(done.out)

    def test_the_group_with_the_rarest_heartbeats_decides_what_a_setting_survives(self):
        for entries in ((WIRED, BATTERY), (BATTERY, WIRED)):
            answer = self.tune(*entries)
            self.assertIn("75 s", answer)
            self.assertIn("A single lost heartbeat", answer)

    def test_rivals_say_that_the_answer_leaves_nodes_out(self):
        slower = {"push": {**WIRED["push"], "interval": "10s"}}
        self.assertIn("leaves out the nodes that only other entries watch", self.tune(WIRED, slower, BATTERY))


if __name__ == "__main__":
    main()
