#!/usr/bin/env python3
"""Tables that are easy to misread: each is read right, or its answer says what is in doubt."""

import json
import random

from program import ProgramTest, flowing, main
from tiers import slow

EPOCH = 1_790_000_000
SOURCE = random.Random(3)
TRIPS = [round(SOURCE.lognormvariate(3, 0.3), 2) for _ in range(120)]


def table(header, row, odd=None, every=10):
    """The rows may use {t} for the time, {ms} and {whole} for the round trip, and {n} for their number."""
    rows = [(odd or {}).get(n, row).format(t=EPOCH + n * every, ms=ms, whole=round(ms), n=n + 1, of_four=n % 4 + 1)
            for n, ms in enumerate(TRIPS)]
    return "\n".join([header, *rows]) + "\n"


class OddTables(ProgramTest):
    def said(self, content, *options, command="inspect"):
        done = self.succeed(command, self.write("t.csv", content), *options)
        return flowing(done.out + done.err)

    def senders(self, content, *options):
        return json.loads(self.succeed("inspect", self.write("t.csv", content), *options, "--format", "json").out)[
            "senders"]

    def arrived(self, content, *options):
        return [one["arrived"] for one in self.senders(content, *options)]

    def test_losses_within_a_row_are_named(self):
        for header, good, lossy, named in [
                ("time,packet_loss,ping_best,ping_worst", "{t},0,{ms},9{ms}", "{t},12,{ms},9{ms}", "packet_loss"),
                ("time,Loss %,rtt_ms", "{t},0.0%,{ms}", "{t},0.5%,{ms}", "Loss %"),
                ("time,sent,received,rtt_ms", "{t},5,5,{ms}", "{t},5,4,{ms}", "sent and received")]:
            options = ("--column", "time")
            self.assertIn(f"Doubt: The losses in {named} are not used",
                          self.said(table(header, good, {90: lossy}), *options))
            self.assertNotIn("losses in", self.said(table(header, good), *options))
            self.assertEqual(self.arrived(table(header, good), *options), [120])

    @slow
    def test_a_probe_fails_whatever_the_unit_of_the_others(self):
        for name, row in [("delay", "{t},{ms}"), ("elapsed", "{t},{whole}000"), ("ping_avg", "{t},{ms}")]:
            for mark in ("inf", "Infinity", "NaN", "-1"):
                content = table("time," + name, row, dict.fromkeys(range(40, 52), "{t}," + mark))
                self.assertEqual(self.arrived(content), [108], (name, mark))

    def test_a_break_does_not_lengthen_the_interval(self):
        for pause in (600, 7200):
            content = "time,seq\n" + "".join(f"{EPOCH + 60 * n + pause * (n > 20)},{n}\n" for n in range(40))
            self.assertAlmostEqual(self.senders(content)[0]["interval_s"], 60)

    def test_heartbeats_that_were_held_up_keep_their_interval(self):
        content = "time,seq\n" + "".join(f"{EPOCH + (30 if 20 <= n < 30 else n)},{n}\n" for n in range(60))
        self.assertEqual(self.senders(content)[0]["interval_s"], 1)

    @slow
    def test_a_few_damaged_rows_are_left_out_and_many_are_refused(self):
        for damaged in (",{ms}", "soon,{ms}", "{t}", "{t},{ms},{t},{ms}", "{t},1x2"):
            content = table("time,rtt_ms", "{t},{ms}", {70: damaged})
            self.assertEqual(self.arrived(content), [119], damaged)
            self.assertIn("Damaged rows are left out (1, first in line 72", self.said(content))
        self.write("t.csv", table("time,rtt_ms", "{t},{ms}", dict.fromkeys(range(50, 110, 5), ",{ms}")))
        self.refuse(3, ["inspect", "t.csv"], "is not a time")
        self.assertIn("Damaged rows", self.said(table("rtt_ms", "{ms}", {70: "1x2"}), command="fit"))

    def test_cells_may_keep_the_words_of_ping(self):
        content = table("when,seq,ttl,rtt", "{t},icmp_seq={n},ttl=57,time={ms}", {9: "{t},icmp_seq={n},,"})
        for options in ((), ("--column", "when")):
            self.assertEqual([(one["arrived"], one["lost"]) for one in self.senders(content, *options)], [(119, 1)])
        self.assertIn("Round trips are taken from rtt", self.said(content))

    def test_senders_under_other_headings(self):
        for heading, names in [("service_id", "abc"), ("monitorId", "789"), ("shop", "abc")]:
            content = f"time,{heading}\n" + "".join(f"{EPOCH + 60 * n},{name}\n" for n in range(14) for name in names)
            self.assertEqual(self.arrived(content), [14] * 3, heading)

    def test_sorted_round_trips_raise_a_doubt(self):
        for values in (sorted(TRIPS), sorted(TRIPS, reverse=True)):
            self.assertIn("If they are sorted round trips, add --rtt 1:ms",
                          self.said("".join(f"{ms}\n" for ms in values), "--unit", "ms"))
        self.assertNotIn("Doubt", self.said("".join(f"{n}{ms:06.2f}\n" for n, ms in enumerate(TRIPS)), "--unit", "ms"))

    def test_lists_in_other_shapes_are_told_what_to_do(self):
        self.refuse(3, ["fit", self.write("t.csv", "".join(f"{ms} ms\n" for ms in sorted(TRIPS)))], "--rtt 1:ms")
        for line in (" ".join(map(str, TRIPS)), json.dumps(TRIPS)):
            self.refuse(3, ["fit", self.write("t.csv", line + "\n"), "--unit", "ms"], "stand on one line")

    def test_a_point_among_whole_numbers_parts_thousands(self):
        said = self.said(table("time;rtt_ms", "{t};{whole}", {30: "{t};2.045"}))
        self.assertRegex(said, r'"2\.045" may have a fraction or thousands, and is read as (2\.045s|2045ms)')
        few = "".join(table("time;rtt_ms", "{t};{whole}", {30: "{t};2.045"}).splitlines(keepends=True)[:60])
        self.refuse(3, ["fit", self.write("t.csv", few)], "too few", '"2.045"')
        self.assertNotIn("thousands", self.said(table("time;rtt_ms", "{t};{whole}.125", {30: "{t};-1"})))

    def test_a_cell_is_quoted_as_it_stands(self):
        for word, encoding in [("verzögert", "utf-8"), ("verzögert", "utf-16"), ("задержка", "utf-8")]:
            content = table("time,rtt_ms,status", "{t},{ms},ok", {30: "{t},{ms}," + word})
            self.assertIn(f'"{word}"', self.said(content.encode(encoding)))
        self.assertIn('"' + "迟" * 20 + '..."',
                      self.said(table("time,rtt_ms,status", "{t},{ms},ok", {30: "{t},{ms}," + "迟" * 50})))

    def test_a_table_without_rows(self):
        for header in ("time,target,rtt_ms,status", "time,seq", "node,down,up"):
            self.refuse(3, ["inspect", self.write("t.csv", header + "\n")], "the table has no rows")

    def test_the_number_of_a_ping_is_no_round_trip(self):
        for number in ("1", "{of_four}", "{n}"):
            said = self.said(table("Time,Ping,Latency", "{t}," + number + ",{whole}"))
            self.assertIn("Round trips are taken from Latency", said)
            self.assertNotIn("Ping", said)


if __name__ == "__main__":
    main()
