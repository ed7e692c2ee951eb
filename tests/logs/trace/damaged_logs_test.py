"""Logs that are damaged by concurrent threads, full disks and old releases."""

import json

from program import ProgramTest, main

STOPPED = "Total time for which application threads were stopped: "


def date(second):
    return f"2026-03-20T11:{second // 60:02}:{second % 60:02}.500+0100: "


class DamagedLogs(ProgramTest):
    def inspect(self, text):
        return json.loads(self.succeed("inspect", self.write("a.log", text), "--format", "json", "-q").out)

    def test_threads_that_write_at_once_lose_no_stop(self):
        lines = [f"{date(n)}{n}.500: {STOPPED}0.0200000 seconds\n" for n in range(1, 41)]
        lines[10] = f"{date(11)}{date(11)}11.500: [GC concurrent-mark-start]\n11.500: {STOPPED}0.0200000 seconds\n"
        lines[20] = f"{date(21)}21.500: [GC concurrent-mark-start]\n: {STOPPED}0.0200000 seconds\n"
        lines[30] = f"3131.500: {STOPPED}0.0200000 seconds\n"
        # This one has lost bytes, and is no pause of 37 minutes.
        lines[35] = f"{date(36)}36.500: {STOPPED}0002244 seconds\n"
        found = self.inspect("".join(lines))
        self.assertEqual((found["pauses"], found["longest_s"]), (39, 0.02))
        self.assertAlmostEqual(found["span_s"], 39, delta=0.1)

    def test_an_answer_that_is_cut_off_is_not_lost(self):
        text = ("Pinging db [192.0.2.9] with 32 bytes of data:\n"
                + "Reply from 192.0.2.9: bytes=32 time=36ms TTL=108\n" * 9 + "Reply from 192.0.2.9: bytes=32 ")
        self.assertEqual([(one["arrived"], one["lost"]) for one in self.inspect(text)["senders"]], [(9, 0)])

    def test_a_round_trip_of_none_is_no_heartbeat(self):
        trips = [{7: "None", 8: "False"}.get(n % 20, f"0.00{n + 1}") for n in range(60)]
        text = "".join(f"Fri Oct 18 11:18:{n:02} 2024\t{trip}\n" for n, trip in enumerate(trips))
        self.assertEqual([one["arrived"] for one in self.inspect(text)["senders"]], [54])

    def test_a_short_row_near_the_top_is_no_header(self):
        rows = [f"a,2026-11-0{day} 07:42:00,2026-11-0{day} 07:42:30\n" for day in range(1, 6)]
        self.write("a.csv", "node,down,up\n" + rows[0] + "b,2026-11-03\n" + "".join(rows[1:]))
        self.refuse(3, ["inspect", "a.csv"], "a.csv:3: down")

    def test_a_date_in_a_message_does_not_change_the_span(self):
        text = ("2026-03-04 09:00:00,000 INFO InetAddress /10.0.0.1 is now DOWN\n"
                "  built at 2026-03-04T07:00:00Z\n"
                "2026-03-04 09:00:09,000 INFO InetAddress /10.0.0.1 is now UP\n")
        self.assertEqual(self.inspect(text)["span_s"], 9)

    def test_unread_lines_on_failures_are_a_doubt(self):
        text = "".join(f"INFO  2026-03-04 09:0{n}:00,000 GCInspector.java:294 - ParNew GC in 30{n}ms.\n"
                       f"WARN  2026-03-04 09:0{n}:30,000 Peer number {n} is unreachable\n" for n in range(6))
        found = self.inspect(text)
        self.assertEqual(found["kind"], "pauses")
        self.assertIn("6 lines speak of a failure", " ".join(found["doubts"]))


if __name__ == "__main__":
    main()
