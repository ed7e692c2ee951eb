#!/usr/bin/env python3
"""Real etcd, memberlist and keepalived on lossy links."""

import lossy_teams
import program
from tiers import exhaustive, slow


class LossyTeams(program.ProgramTest):
    def apart(self, records):
        self.assertTrue(records)
        return [one for one in records if not lossy_teams.agrees(one, lossy_teams.expected(program.FLATLINE, one))]

    @slow
    def test_idle_etcd_under_heavy_loss(self):
        self.assertEqual(self.apart([one for one in lossy_teams.records() if one["program"] == "etcd"
                                     and one["loss"] >= 0.25 and not one["parameters"]["writes_per_s"]]), [])

    @exhaustive
    def test_all_records_but_two(self):
        self.assertLessEqual(len(self.apart(lossy_teams.records())), 2)


if __name__ == "__main__":
    program.main()
