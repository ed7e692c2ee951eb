#!/usr/bin/env python3
"""Products on links that lose packets or are cut: real trials, and the gaps that an answer has to name."""

import json

import cut_links
import program
from program import flowing
from tiers import exhaustive, slow

EACH = {"partition": {"a": "all", "b": "others", "each": True, "mean_time_between": "5m", "length": "20s"}}


class Trials(program.ProgramTest):
    def apart(self, records):
        self.assertTrue(records)
        return [one for one in records if not cut_links.agrees(one, cut_links.expected(program.FLATLINE, one))]

    @slow
    def test_one_record_for_each_rule(self):
        def first(name, loss=0, **parameters):
            return next(one for one in cut_links.records() if one["program"] == name and one["loss"] == loss
                        and bool(loss or one["cuts"]) and parameters.items() <= one["parameters"].items())
        self.assertEqual(self.apart([first("corosync", 0.05, token_ms=3000), first("corosync", token_ms=3000),
                                     first("sentinel", down_after_ms=10000),
                                     first("sentinel-alone", down_after_ms=2000),
                                     first("zookeeper", timeout_ms=18000), first("bird", 0.1), first("bird")]), [])

    @exhaustive
    def test_all_records_below_20_per_cent_loss(self):
        self.assertEqual(self.apart([one for one in cut_links.records() if one["loss"] < 0.2]), [])


class Answers(program.ProgramTest):
    def said(self, *arguments):
        done = self.flatline(*arguments, "--format", "table")
        self.assertIn(done.code, (0, 10, 12), done)
        return flowing(done.out + done.err)

    def rows(self, *arguments):
        return json.loads(self.succeed("run", *arguments, "--format", "json").out)

    def test_a_gap_is_named_only_where_the_question_has_its_fault(self):
        cut = "/faults=" + json.dumps([{"partition": {**EACH["partition"], "a": "consumer"}}])
        for setting, is_named in (cut, True), ("loss=0.01", False), ("nodes=2", False):
            text = self.said("run", "kafka-consumer", "--set", "duration=1h", "--set", setting)
            self.assertEqual("Not simulated: A new connection" in text, is_named, text)
        sweep = "sweep", "haproxy", "--down-to", "none", "--set", "duration=1h"
        self.assertIn("Not simulated: Kernels", self.said(*sweep, "--axis", "loss=0,0.01"))
        tune = "tune", "haproxy", "--axis", "inter=2s"
        self.assertIn("Not simulated: Kernels", self.said(*tune, "--set", "loss=0.001"))
        self.assertNotIn("Not simulated", self.said(*tune))

    @slow
    def test_no_longer_token_is_advised_against_steady_loss(self):
        self.assertRegex(self.said("tune", "corosync", "--set", "loss=0.05"),
                         "^As it is, token 3000 .* is broken.* within 1\\d.* a longer knet_ping_timeout helps")

    @slow
    def test_a_larger_ring_under_loss_stays_quick_and_small(self):
        rows = self.rows("corosync", "--set", "nodes=8", "--set", "loss=0.05", "--set", "duration=1h")
        self.assertLess(rows[0]["messages_per_s"], 2000)  # 56 links, with a join every 50 ms at most

    def test_sentinel_is_swept_over_its_dial(self):
        self.succeed("sweep", "redis-sentinel", "--axis", "down-after-milliseconds=1000,5000", "--dry-run")

    @slow
    def test_a_lossy_ping_does_not_prove_corosync_quiet(self):
        replies = "".join(f"[{1790000000 + seq}.001] 64 bytes from 192.0.2.1: icmp_seq={seq} ttl=64 time=1 ms\n"
                          for seq in range(1, 20000) if seq % 20)
        done = self.flatline("tune", self.write("ping.log", replies), "--system", "corosync", "--at-most", "100/day")
        self.assertNotEqual(done.code, 0, done)
        self.assertIn("--set loss=0.050", flowing(done.out + done.err))

    def test_bfd_keeps_its_one_state(self):
        self.assertEqual([row["state"] for row in self.rows("bfd", "--set", "duration=1h")], ["suspected"])

    def test_the_interval_of_bfd_that_is_not_given_keeps_its_default(self):
        for lines, code in ((["transmit-interval 100"], 10), (["receive-interval 100"], 10),
                            (["transmit-interval 100", "receive-interval 100"], 0)):
            file = self.write("frr.conf", "bfd\n peer 192.0.2.1\n" + "".join(f"  {line}\n" for line in lines))
            self.assertEqual(self.flatline("check", file, "--within", "500ms").code, code, lines)

    def test_a_ring_without_link_pings_keeps_its_links(self):
        ring = {"nodes": 3, "link": {"loss": 0.1}, "duration": "2h", "down_to": "none"}
        for more, is_left_out in ({}, False), ({"link_pings": True}, True):
            file = self.write("s.json", {**ring, "watch": {"totem": {"members": "all", "carrier": "knet", **more}}})
            self.assertEqual(any(row["mistakes"] for row in self.rows(file) if row["state"] == "majority"), is_left_out)

    def test_each_member_is_cut_off_from_all_others(self):
        def alarms(faults):
            world = {"nodes": {"eu": 2, "us": 2}, "duration": "2d", "down_to": "none", "faults": faults,
                     "watch": {"all_to_all": {"members": "all", "interval": "1s"}},
                     "detectors": [{"fixed_timeout": {"timeout": "5s"}}]}
            return {row["state"]: row["mistakes"] for row in self.rows(self.write("s.json", world))}
        one_by_one = [{"partition": {**EACH["partition"], "a": node, "each": False}}
                      for node in ("eu/0", "eu/1", "us/0", "us/1")]
        each, written_out = alarms([EACH]), alarms(one_by_one)
        for state in "suspected", "all":
            self.assertAlmostEqual(each[state] / written_out[state], 1, delta=0.1)  # 3 deviations of 2,100 cuts


if __name__ == "__main__":
    program.main()
