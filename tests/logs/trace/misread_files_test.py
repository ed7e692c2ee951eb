#!/usr/bin/env python3
"""Files whose shape can hide a silence or stretch the time: meshes, sorted tables, polls, late stamps, odd pings."""

import json
import random
from datetime import datetime, timezone

from program import ProgramTest, flowing, main
from tiers import slow

BEGIN = 1_778_576_400  # 09:00 UTC
NODES = ["db-1", "db-2", "db-3"]
DAY = 86_400


def stamp(seconds, form="%Y-%m-%dT%H:%M:%S.%fZ"):
    return datetime.fromtimestamp(BEGIN + seconds, timezone.utc).strftime(form) if form else str(BEGIN + seconds)


class FileTest(ProgramTest):
    def file(self, lines, name="t.txt"):
        return self.write(name, "".join(line + "\n" for line in lines if line))

    def found(self, lines, *options):
        return json.loads(self.succeed("inspect", self.file(lines), *options, "--format", "json").out)

    def said(self, lines, *options):
        return flowing(self.succeed("inspect", self.file(lines), *options).out)

    def counts(self, lines):
        return [(one["arrived"], one["lost"]) for one in self.found(lines)["senders"]]

    def silences(self, found):
        return {one["name"]: [round(s) for s in one["silences_s"]] for one in found["senders"] if one["silences_s"]}


class Senders(FileTest):
    def mesh(self, row, apart=0.004):
        """db-3 hears nothing of db-2 for 40 s."""
        return [row.format(t=stamp(n + 0.1 * i + apart * k), a=a, b=b, n=n)
                for n in range(150) for i, a in enumerate(NODES) for k, b in enumerate(x for x in NODES if x != a)
                if (a, b) != ("db-2", "db-3") or not 50 < n < 90]

    @slow
    def test_each_pair_of_a_mesh_is_judged(self):
        for header, row in [("time,sender,receiver,seq", "{t},{a},{b},{n}"), ("dst,src,ts", "{b},{a},{t}"),
                            ("time,node,peer", "{t},{b},{a}"), ("time,site,host", "{t},{b},{a}"),
                            ("", "{b}  | {t} heartbeat from {a}"), ("", "{t} {b} got heartbeat from {a} seq={n}"),
                            ("", '{{"ts":"{t}","msg":"heartbeat","from":"{a}","to":"{b}"}}')]:
            for apart in (0.004, 0.5):
                with self.subTest(row=row, apart=apart):
                    found = self.found([header, *self.mesh(row, apart)])
                    self.assertEqual((len(found["senders"]), self.silences(found)), (6, {"db-2 -> db-3": [40]}))
                    self.assertEqual(found["doubts"], [])

    def test_a_mesh_without_a_header(self):
        self.assertEqual(list(self.silences(self.found(self.mesh("{t},{a},{b}"))).values()), [[40]])

    def test_a_target_is_a_sender_or_a_pair(self):
        lines = ["time,from,to", *self.mesh("{t},{a},{b}")]
        self.assertEqual(len(self.found(lines, "--target", "db-2")["senders"]), 2)
        self.assertEqual(len(self.found(lines, "--target", "db-2 -> db-3")["senders"]), 1)

    def test_other_columns_make_no_pairs(self):
        draw = random.Random(1)
        for heading, cell in [("ip", lambda n, a: "192.0.2." + a[-1]), ("leader", lambda n, a: NODES[n // 50]),
                              ("mood", lambda n, a: draw.choice("abc")), ("phase", lambda n, a: "ab"[n % 2])]:
            found = self.found([f"time,node,{heading}", *(f"{stamp(n)},{a},{cell(n, a)}"
                                                          for n in range(150) for a in NODES)])
            self.assertEqual(([one["name"] for one in found["senders"]], found["doubts"]), (NODES, []), heading)

    def test_two_receivers_under_any_name(self):
        draw = random.Random(5)
        rows = sorted((10 * n + i + draw.random() / 10, f"a{i},{gateway}") for n in range(100) for i in range(3)
                      for gateway in ("east", "west") if (i, gateway) != (1, "west") or not 50 < n < 60)
        found = self.found(["time,device,gateway", *(f"{stamp(at)},{pair}" for at, pair in rows)])
        self.assertEqual(self.silences(found), {"a1 -> west": [100]})

    def test_a_mesh_of_numbered_nodes(self):
        rows = [row.replace("db-3", "0").replace("db-", "") for row in self.mesh("{t},{a},{b},{n}")]
        self.assertEqual(self.silences(self.found(["time,from,to,seq", *rows])), {"2 -> 0": [40]})

    def test_hourly_rows_that_are_sorted_by_sender(self):
        self.assertEqual(self.counts(["pump,time", *(f"{pump},{stamp(3600 * n, '%Y-%m-%d %H:%M')}"
                                                     for pump in ("north", "south") for n in range(48))]),
                         [(48, None)] * 2)

    def test_a_mesh_with_jitter(self):
        draw = random.Random(1)
        rows = sorted(f"{stamp(5 * n + draw.uniform(0, 4))},{a},{b}"
                      for n in range(99) for a in "123" for b in "123" if a != b)
        self.assertEqual(len(self.found(["time,source,target", *rows])["senders"]), 6)

    def test_receivers_at_random_raise_a_doubt(self):
        draw = random.Random(1)
        self.assertIn("several receivers", self.said(
            ["time,sender,receiver", *(f"{stamp(n)},a,{draw.choice(NODES)}" for n in range(300))]))

    def sorted_rows(self, form, names=("north", "south", "west"), count=500):
        return ["turbine,time", *(f"{name},{stamp(10 * n, form)}" for name in names for n in range(count)
                                  if name != names[1] or not 20 < n < 26)]

    @slow
    def test_a_table_sorted_by_sender(self):
        for form in ("%Y-%m-%d %H:%M:%S", "%H:%M:%S", ""):
            for names in (("north", "south", "west"), ("7", "8", "9")):
                for count in (100, 500):
                    with self.subTest(form=form, names=names, count=count):
                        found = self.found(self.sorted_rows(form, names, count))
                        self.assertEqual(self.silences(found), {names[1]: [60]})
                        self.assertAlmostEqual(found["span_s"], 10 * count - 10)

    @slow
    def test_a_long_sorted_table_names_its_column(self):
        self.refuse(3, ["inspect", self.file(self.sorted_rows("%Y-%m-%d %H:%M:%S", count=6000))], '"turbine"')
        names = [name * 20 for name in "abc"]
        self.assertIn('sorted by "turbine"', self.said(self.sorted_rows("%H:%M:%S", names, 6000)))

    def test_whole_minutes(self):
        def rows(every):
            return ["time", *(stamp(every * n, "%Y-%m-%d %H:%M") for n in range(200) if not 20 < n < 24)]
        self.assertEqual(self.silences(self.found(rows(600))), {"t.txt": [2400]})
        self.refuse(3, ["inspect", self.file(rows(60))], "whole minutes")


class Probes(FileTest):
    @slow
    def test_failures_in_a_column_that_may_hold_round_trips(self):
        draw = random.Random(2)
        for header in ("", "time,host,wert"):
            for mark in ("-1", "None", "", "NaN", "0", "-999", None):
                lines = [header, *(f"{stamp(5 * n)},192.0.2.9,"
                                   + (mark if mark is not None and 40 <= n < 52 else f"{draw.uniform(15, 30):.1f}")
                                   for n in range(150))]
                with self.subTest(header=header, mark=mark):
                    if mark is None:
                        self.assertEqual(self.found(lines)["doubts"], [])
                        continue
                    if not header and mark in ("-1", "NaN"):
                        self.assertEqual(list(self.silences(self.found(lines)).values()), [[65]])
                    else:
                        self.assertIn("count as heartbeats (12). If these probes failed", self.said(lines))
                    self.assertEqual(list(self.silences(self.found(lines, "--rtt", "3:ms")).values()), [[65]])

    def test_other_marks_and_other_columns(self):
        for header, row, mark in [("time,value", "{t},{v}", "9999"), ("time,load_time", "{t},{v}", "-1"),
                                  ("time,google,cloudflare", "{t},{w},{v}", "-1")]:
            lines = [row.format(t=stamp(5 * n), w=8 + n * n % 5, v=mark if 40 <= n < 52 else 20 + n * n % 7)
                     for n in range(150)]
            self.assertIn(f'"{mark}" in place of a round trip count as heartbeats (12)', self.said([header, *lines]))

    def test_a_missing_measurement_is_no_failure(self):
        for name, mark in ("temperature", "NaN"), ("level", ""), ("level", "0"):
            self.assertEqual(self.found([f"time,device,{name}", *(
                f"{stamp(n)},a,{mark if n == 9 else 20 + n * n % 7}" for n in range(60))])["doubts"], [])

    @slow
    def test_the_status_decides_on_a_round_trip_of_zero(self):
        draw = random.Random(3)
        for heading, good, bad in [("Status", "Success", "Timeout"), ("result", "Reply", "TimedOut"),
                                   ("success", "True", "False"), ("code", "200", "503"), ("error", "", "no route")]:
            for trips in (("0.0", "0.0", "15.6", "31.2"), ("0.0",), ("0.0", "1.0")):
                with self.subTest(heading=heading, trips=trips):
                    self.assertEqual(self.counts([f"Time,Host,{heading},RTT (ms)", *(
                        f"{stamp(2 * n)},gw," + (f"{bad},0.0" if 40 <= n < 45 else f"{good},{draw.choice(trips)}")
                        for n in range(150))]), [(145, 5)])

    @slow
    def test_a_coarse_clock_without_a_unit_or_without_failures(self):
        draw = random.Random(6)
        for heading, good, bad in [("status", "OK", "Timeout"), ("status", "up", "down"), ("success", "1", "0"),
                                   ("lost", "false", "true")]:
            for trips in (("0", "0", "16", "31"), ("0.0",), ("0.0", "1.0")):
                for lost in 0, 5:
                    with self.subTest(good=good, trips=trips, lost=lost):
                        (arrived, missing), = self.counts([f"time,host,{heading},rtt", *(
                            f"{stamp(2 * n)},gw," + (f"{bad},0" if 40 <= n < 40 + lost else
                                                     f"{good},{draw.choice(trips)}") for n in range(150))])
                        self.assertEqual((arrived, missing or 0), (150 - lost, lost))

    def test_a_label_does_not_decide_on_a_round_trip_of_zero(self):
        self.assertEqual(self.counts(["time,state,rtt_ms", *(
            f"{stamp(10 * n)},running,{0 if 40 <= n < 49 else 20 + n * n % 7}" for n in range(100))]), [(91, 9)])

    def test_the_best_name_is_proposed_for_round_trips(self):
        draw = random.Random(4)
        for names, best in [("hop,avg_rtt", "avg_rtt"), ("hop,min_rtt,avg_rtt", "avg_rtt"), ("hop,best,avg", "avg")]:
            self.assertIn(f"add --rtt {best}:ms", self.said(["time," + names, *(
                ",".join([stamp(n), *(str(draw.randint(2, 30)) for _ in names.split(","))]) for n in range(60))]))


class Pings(FileTest):
    LINUX = "PING db (192.0.2.7) 56(84) bytes of data."

    def reply(self, n, time="20.9"):
        return f"64 bytes from 192.0.2.7: icmp_seq={n} ttl=57 time={time} ms"

    def test_a_negative_time(self):
        for time in "-412.118", "4294555.178":
            self.assertEqual(self.counts([self.LINUX, *(self.reply(n, time if n == 9 else "20.9")
                                                        for n in range(1, 61))]), [(59, 1)])
        self.assertEqual(self.counts([f"db : [{n}], 64 bytes, {-412 if n == 9 else 11.5} ms (12.0 avg, 0% loss)"
                                      for n in range(60)]), [(59, 1)])
        self.assertEqual(self.counts([self.LINUX, *(self.reply(n) + " rssi=-60" for n in range(1, 61))]), [(60, 0)])

    def test_stamps_that_step_back_with_a_negative_time(self):
        for step in 30, 3600:
            found = self.found([self.LINUX, *(
                f"[{BEGIN + n - step * (n >= 40)}.000000] " + self.reply(n, 20 - 1000 * step * (n == 40))
                for n in range(1, 101))])
            self.assertEqual([(one["arrived"], one["lost"]) for one in found["senders"]], [(99, 1)])
            self.assertAlmostEqual(found["span_s"], 99, delta=2)  # The step hides the time of two pings.

    def test_bells(self):
        self.assertEqual(self.counts([self.LINUX, *(self.reply(n) + "\a" for n in range(1, 61) if n != 9)]), [(59, 1)])

    def test_json_is_refused_by_name(self):
        self.refuse(3, ["inspect", self.file(json.dumps({"bytes": 64, "seq": n, "ttl": 57, "time": "20.9"})
                                             for n in range(30))], "without -j")

    def test_the_title_of_freebsd(self):
        found = self.found(["PING(56=40+8+8 bytes) 2001:db8::2 --> 2001:db8::7", *(
            f"16 bytes from 2001:db8::7, icmp_seq={n} hlim=57 time=20.481 ms" for n in range(20, 60))])
        self.assertEqual([(one["name"], one["lost"]) for one in found["senders"]], [("2001:db8::7", 20)])

    def test_errors_with_eight_bits_of_the_number(self):
        for cycle in (256, 65536):
            self.assertEqual(self.counts([self.LINUX, *(
                f"From 192.0.2.1 icmp_seq={n % cycle} Destination Host Unreachable" if 200 <= n < 600 else self.reply(n)
                for n in range(1, 701)), "--- db ping statistics ---",
                "700 packets transmitted, 300 received, +400 errors, 57% packet loss, time 699900ms"]), [(300, 400)])


class Alarms(FileTest):
    def polls(self, row, days=(0, 20, 40), count=360, words=("up", "down")):
        """Each run has one alarm."""
        return [row.format(t=stamp(DAY * day + 10 * n), state=words[20 <= n < 22], up=words[0])
                for day in days for n in range(count)]

    @slow
    def test_time_between_polls_is_left_out(self):
        for header, row, words in [("time,node,state", "{t},api,{state}", ("up", "down")),
                                   ("host,status,ts", "api,{state},{t}\ndb,{up},{t}", ("online", "offline")),
                                   ("time,node,value", "{t},api,{state}", "10"),
                                   ("time,host,up", "{t},api,{state}\n{t},db,{up}", "10"),
                                   ("Time,api,db", "{t},{state},{up}", "10")]:
            for count in (360, 40):
                with self.subTest(header=header, count=count):
                    found = self.found([header, *self.polls(row, count=count, words=words)])
                    self.assertEqual((found["false_alarms"], found["span_s"]), (3, 30 * count - 10))
                    self.assertEqual(found["lengths_s"], [20] * 3)
                    self.assertIn("That time is left out", " ".join(found["doubts"]))
            files = [self.file([header, *self.polls(row, [day], words=words)], f"{day}.csv") for day in (0, 20, 40)]
            found = json.loads(self.succeed("inspect", *files, "--format", "json").out)
            self.assertEqual(found["span_s"], 10790, header)
            self.assertEqual(self.found([header, *self.polls(row, [0], words=words)])["doubts"], [])

    def test_polls_that_begin_with_an_alarm(self):
        found = self.found(["time,node,state", *(f"{stamp(DAY * day + 10 * n)},api,{'down' if n < 2 else 'up'}"
                                                 for day in (0, 10, 20) for n in range(360))])
        self.assertAlmostEqual(found["span_s"], 10790)

    def test_states_that_no_probe_has_stay_alarms(self):
        self.assertEqual(self.found(["time,node,state,ping", *(
            f"{stamp(10 * n)},api," + ("unhealthy,0" if 40 <= n < 49 else "healthy,1")
            for n in range(100))])["lengths_s"], [90])

    def test_polls_of_a_node_that_is_mostly_down(self):
        found = self.found(["time,node,state", *(f"{stamp(DAY * day + 10 * n)},api,{'down' if n > 30 else 'up'}"
                                                 for day in (0, 20) for n in range(100))])
        self.assertAlmostEqual(found["span_s"], 1990)

    def test_neither_the_only_hour_nor_the_only_node_is_blamed(self):
        said = self.said(["time,node,state", *self.polls("{t},api,{state}", range(19))])
        self.assertNotIn("between 09:00", said)
        self.assertNotIn("Fix or replace", said)

    def test_time_between_changes_is_watched(self):
        for observers in 1, 3, 8:
            found = self.found(["time,node,state", *(
                f"{stamp(DAY * n * n + 9 * k + late)},api,{state}" for n in range(12)
                for k, state in enumerate(("down", "up")) for late in range(observers))])
            self.assertEqual(found["span_s"], 121 * DAY + 8 + observers)

    @slow
    def test_the_time_may_follow_the_sentence(self):
        lengths = [8, 12, 25, 6, 40, 9]
        for form in ("%Y-%m-%d %H:%M:%S", "%a %b %d %H:%M:%S UTC %Y", "%H:%M:%S", ""):
            for end, other in [(" at {t}", "checked 3 nodes at {t}"), (" [{t}]", "{t} checked 3 nodes"),
                               (" (last seen {old}) at {t}", ""), (" since {old}, now {t}", ""),
                               (" since {t} (installed {old})", ""),
                               (", {t}", "checked 3 nodes, {t}"), ("\t{t}", "")]:
                lines = [text.format(t=stamp(700 * n + at, form), old=stamp(700 * n - 30, form))
                         for n, length in enumerate(lengths)
                         for text, at in [(other, 0), (f"web-{n % 2} is offline{end}", 10),
                                          (f"web-{n % 2} is online{end}", 10 + length)]]
                for options in ((), ("--down", "{node} is offline", "--up", "{node} is online")):
                    with self.subTest(form=form, end=end, options=options):
                        self.assertEqual(self.found(lines, *options)["lengths_s"], lengths)


if __name__ == "__main__":
    main()
