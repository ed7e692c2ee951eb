#!/usr/bin/env python3
"""False DOWN marks of a real HAProxy on a lossy link beside flatline's (docs/reference/VALIDATION.md)."""

import haproxy_checks
import program
from program import ProgramTest, main
from tiers import slow


class LossyLink(ProgramTest):
    def agrees(self, records):
        self.assertTrue(records)
        for record in records:
            expected = haproxy_checks.expected(program.FLATLINE, record)
            self.assertTrue(haproxy_checks.agrees(record["count"], expected), (record, expected))

    def test_the_longest_waits_agree(self):
        self.agrees([record for record in haproxy_checks.records() if record["inter_s"] >= 3])

    @slow
    def test_each_count_agrees(self):
        self.agrees(haproxy_checks.records())


if __name__ == "__main__":
    main()
