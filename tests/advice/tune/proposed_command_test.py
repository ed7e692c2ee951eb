#!/usr/bin/env python3
"""The `tune` command that a conclusion proposes asks the same question, and finds more."""

import re
import shlex

from program import ProgramTest, main, small
from tiers import slow


class Proposed(ProgramTest):
    def proposed(self, *options):
        text = self.flatline("sweep", "s.json", "--summary", "--out", "r", *options).out
        return shlex.split(re.search(r"flatline (tune s\.json .*?)Curves:", text.replace("\\\n", ""), re.DOTALL)[1])

    def test_the_proposed_command_keeps_the_axis(self):
        self.write("s.json", small(duration="2d"))
        self.assertEqual(self.proposed("--axis", "timeout=2.5s,4.5s", "--at-most", "3/day"),
                         "tune s.json --axis timeout=2.5s,4.5s --at-most 3/day --search between".split())

    @slow
    def test_the_proposed_command_lists_values_that_tune_cannot_search(self):
        stall = {"nodes": "member", "mean_time_between": "1m", "length": {"uniform": ["1s", "2s"]}}
        scenario = {
            "duration": "1h", "nodes": {"member": 3}, "link": {"delay": "1ms"},
            "watch": {"raft": {"members": "member", "heartbeat_interval": "50ms", "election_timeout": "300ms"}},
            "faults": [{"stall": stall}, {"crash": {"nodes": "member", "mean_time_between": "10m", "down": "30s"}}]}
        self.write("s.json", scenario)
        command = self.proposed("--axis", "election_timeout=300ms,1s", "--set", "delay=2ms", "--at-most", "1/d")
        self.assertEqual(" ".join(command), "tune s.json --set delay=2ms --at-most 1/day "
                                            "--axis election_timeout=1s,1.5s,2.3s,3.5s,5.3s,8s")
        # Crashes that wait for a member that is down take about as long with any timeout. Without them, the
        # shortest timeout that is quiet enough wins.
        scenario["faults"][1]["crash"]["timing_only"] = True
        self.write("s.json", scenario)
        self.assertRegex(self.succeed(*command).out, r"^Use raft with election_timeout (1\.5|2\.3|3\.5) s")


if __name__ == "__main__":
    main()
