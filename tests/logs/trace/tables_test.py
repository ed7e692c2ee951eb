#!/usr/bin/env python3
"""Tables of outages, changes, states and pauses, as programs export them and spreadsheets save them."""

import json
import re
from datetime import datetime, timedelta

from program import SOURCE, ProgramTest, flowing, main
from tiers import slow

BEGIN = datetime(2026, 3, 2, 10, 0, 0)
SOURCES = SOURCE / "src/logs/trace"


def at(seconds, form="%Y-%m-%d %H:%M:%S"):
    return (BEGIN + timedelta(seconds=seconds)).strftime(form)


class Tables(ProgramTest):
    def inspect(self, content, name="t.csv"):
        return json.loads(self.succeed("inspect", self.write(name, content), "--format", "json", "-q").out)

    def lengths(self, content, doubts=0):
        found = self.inspect(content)
        self.assertEqual((found["kind"], found["crashes"], len(found["doubts"])), ("alarms", 0, doubts), found)
        return found["lengths_s"]

    @slow
    def test_units_in_the_header(self):
        for name, cell in {"duration (ms)": "90000", "Duration [Min]": "1.5", "downtime (hours)": "0.025",
                           "Duration (in mins.)": "1.5", "durationMs": "90000", "duration_minutes": "1.5",
                           "Dauer in Sekunden": "90", "Dauer (Std.)": "0.025", "duración (minutos)": "1.5",
                           "minutes": "1.5", "minutes_down": "1.5", "outage_us": "9e7", "Duration (mm:ss)": "01:30",
                           "downtime (days)": "0.00104166667"}.items():
            with self.subTest(name):
                rows = "".join(f"web-{n},{at(9000 * n)},{cell}\n" for n in range(3))
                self.assertEqual([round(s) for s in self.lengths(f"node,down,{name}\n" + rows)], [90] * 3)

    def test_units_in_the_cells(self):
        cells = ["90s", "1m30s", "0 hrs, 1 mins, 30 secs", "1,5 Minuten", "00:01:30", "0 days 00:01:30", "PT1M30S",
                 "90000 ms", "0.00:01:30"]
        rows = "".join(f'a,{at(9000 * n)},"{cell}"\n' for n, cell in enumerate(cells))
        self.assertEqual(self.lengths("node,down,duration\n" + rows), [90] * len(cells))

    def test_a_unit_is_never_assumed_in_silence(self):
        row = f"a,{at(0)},"
        said = self.succeed("inspect", self.write("t.csv", f"node,down,duration\n{row}42\n"))
        self.assertIn("taken for seconds", flowing(said.out + said.err))
        self.refuse(3, ["inspect", self.write("t.csv", f"node,down,duration (ticks)\n{row}42\n")], "t.csv:2", "no unit")
        self.refuse(3, ["inspect", self.write("t.csv", f"node,down,duration\n{row}05:42\n")], "minutes or hours")

    @slow
    def test_spreadsheets_of_many_countries(self):
        begins = [9000 + 86400 * 5 * n for n in range(4)]
        forms = {
            "node;time;duration_s": lambda s: f"a;{at(s)};1.013,5",
            "Gerät;Beginn;Dauer (s)": lambda s: f"Tür;{at(s, '%d.%m.%Y %H:%M:%S')} Uhr;1013,5",
            "host,start,seconds": lambda s: f'a,{at(s, "%d/%m/%Y %H:%M:%S")},"1,013.5"',
            "Date,Server,Start,End": lambda s: f"{at(s, '%Y-%m-%d')},a,23:50:00,00:06:53.5",
            "| node | down | up |\n|---|---|---|": lambda s: f"| a | {at(s)} | {at(s + 1013)}.5 |",
            "node,down,duration\n-,-,ms": lambda s: f"a,{at(s)},1013500",
            "node,down,duration_s,note": lambda s: f"a,{at(s)},1013.5" + ",x" * (s // 86400 % 3),
        }
        for header, row in forms.items():
            text = header + "\n" + "".join(row(s) + "\n" for s in begins)
            for encoding in ("utf-8", "latin-1"):
                with self.subTest(header, encoding=encoding):
                    # "Gerät" is not recognised in an older encoding.
                    doubts = int(encoding == "latin-1" and not header.isascii())
                    self.assertEqual(self.lengths(text.encode(encoding), doubts=doubts), [1013.5] * 4)

    def test_quotes(self):
        text = f'node,down,up\n"a ""b""",{at(0)},{at(60)}\n"c\nd",{at(900)},{at(930)}\n'
        self.assertEqual(self.lengths(text), [60, 30])
        said = self.succeed("inspect", "t.csv").out
        self.assertIn('a "b"', said)
        self.assertIn("c d", said)

    @slow
    def test_a_row_without_an_end_swallows_no_later_one(self):
        for header, end in (("duration_s", lambda s: 20), ("up", lambda s: at(s + 20))):
            for nothing in ("", "n/a", "NaN", "-"):
                with self.subTest(header, nothing=nothing):
                    later = "".join(f"a,{at(s)},{end(s)}\n" for s in (90_000, 180_000))
                    found = self.inspect(f"node,down,{header}\na,{at(0)},{nothing}\n" + later)
                    self.assertEqual((found["alarms"], found["crashes"], found["lengths_s"]), (3, 0, [None, 20, 20]))
                    self.assertIn("first in line 2", " ".join(found["doubts"]))

    def test_a_table_that_only_gives_nodes_up(self):
        found = self.inspect("time,node,state\n" + "".join(f"{at(9000 * n)},web-{n % 2},DOWN\n" for n in range(8)))
        self.assertEqual((found["alarms"], found["false_alarms"]), (8, None))

    def test_contents_tell_what_names_do_not(self):
        changes = "".join(f"{at(9000 * n)},web-{n % 2},DOWN\n{at(9000 * n + 7)},web-{n % 2},UP\n" for n in range(4))
        for header in ("", "Moment,Maschine,Lage\n"):
            self.assertEqual(self.lengths(header + changes), [7] * 4)
        downs = "".join(f'Down,"{at(-9000 * n)}","Connection Timeout","0 hrs, 5 mins"\n' for n in range(4))
        self.assertEqual(self.lengths(downs), [300] * 4)

    def test_outages_of_one_node(self):
        text = "id,start,end\n" + "".join(f"{n},{at(9000 * n)},{at(9000 * n + 31)}\n" for n in range(4))
        self.assertEqual((self.inspect(text, "outages.csv")["lengths_s"], self.inspect(text, "outages.csv")["doubts"]),
                         ([31] * 4, []))
        self.assertIn("taken for an outage", self.inspect(text, "jobs.csv")["doubts"][0])

    def test_rows_of_heartbeats_are_no_outages(self):
        for header, row in {"time,from,to": "{},a,b", "time,host,event": "{},a,heartbeat",
                            "time,host,duration": "{},a,0.004", "time,host,status": "{},a,ok"}.items():
            with self.subTest(header):
                text = header + "\n" + "".join(row.format(at(n)) + "\n" for n in range(30))
                self.assertEqual(self.inspect(text)["senders"][0]["arrived"], 30)

    def test_objects_of_a_log_are_no_outages(self):
        lines = [{"ts": at(0), "name": "a", "msg": "starting"}, {"ts": at(0), "from": "3.0", "to": "3.5", "msg": "set"}]
        lines += [{"ts": at(n), "msg": "heartbeat"} for n in range(1, 31)]
        self.assertEqual(self.inspect("".join(json.dumps(line) + "\n" for line in lines))["kind"], "heartbeats")

    def test_a_column_for_each_of_many_nodes(self):
        for count, name in ((1400, "ip-10-0-12-{}.eu-central-1.compute.internal"), (50, "192.168.100.1{:02}"),
                            (900, '"up{{instance=""n{}:9100"", job=""node"", about=""' + "x" * 200 + '""}}"')):
            with self.subTest(name[:20]):
                text = "Time," + ",".join(name.format(n) for n in range(count)) + "\n"
                for row in range(30):
                    text += at(15 * row) + "".join(f",{int(row != 10 or n % 25 != 0)}" for n in range(count)) + "\n"
                found = self.inspect(text)
                self.assertEqual((found["kind"], found["nodes"], found["false_alarms"]), ("alarms", count, count // 25))

    def test_pauses(self):
        for header, cell in {"time;pause_ms": "1500,0", "Zeit;Pause (Sekunden)": "1,5", "start;pause": "1.5 s",
                             "time;stall (min)": "0,025"}.items():
            with self.subTest(header):
                found = self.inspect(header + "\n" + "".join(f"{at(600 * n)};{cell}\n" for n in range(5)))
                self.assertEqual((found["kind"], found["pauses"], found["longest_s"]), ("pauses", 5, 1.5))

    def test_each_word_list_is_there_and_is_used(self):
        lists = re.findall(r"^\[(.*)\]$", (SOURCES / "embedded/words.txt").read_text(encoding="utf-8"), re.MULTILINE)
        self.assertEqual(len(lists), len(set(lists)))
        used = set()
        for source in SOURCES.rglob("*.cpp"):
            for statement in re.findall(r"const (?:std::pair<)?WordList\b[^;]*;", source.read_text(encoding="utf-8")):
                used |= set(re.findall(r'"([^"]*)"', statement))
        self.assertEqual(used, set(lists))


if __name__ == "__main__":
    main()
