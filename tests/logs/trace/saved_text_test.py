#!/usr/bin/env python3
"""Text as people and programs save it gives the result of clean UTF-8, or a message that names the cause."""

import json
import unicodedata

from program import ProgramTest, flowing, main
from tiers import slow

EPOCH = 1_790_000_000
INVALID = 3
MARKED = ("utf-8-sig", "utf-16-le", "utf-16-be")
SCENARIO = json.dumps({"name": "zürich", "duration": "10m", "nodes": {"a": 2, "b": 1}, "link": {"delay": "1ms"},
                       "watch": {"push": {"from": "a", "to": "b", "interval": "1s"}},
                       "detectors": [{"fixed_timeout": {"timeout": "3s"}}]}, indent=1, ensure_ascii=False)


def saved(text, encoding):
    return (text if encoding == "utf-8-sig" else "\ufeff" + text).encode(encoding)


def table(*names, header="time,node", cells=lambda n: ""):
    return header + "\n" + "".join(f"{EPOCH + 5 * n},{name}{cells(n)}\n" for n in range(55) for name in names)


def objects(line):
    return "".join(line(n, EPOCH + 5 * n) + "\n" for n in range(55))


def columns(line):
    return sum(0 if unicodedata.combining(c) else 1 + (unicodedata.east_asian_width(c) in "WF") for c in line)


class Files(ProgramTest):
    def inspected(self, content, *options):
        return json.loads(self.succeed("inspect", self.write("f", content), *options, "--format", "json").out)

    def arrived(self, content, *options):
        return {one["name"]: one["arrived"] for one in self.inspected(content, *options)["senders"]}


class Encodings(Files):
    @slow
    def test_scenarios_with_a_mark(self):
        for command in ("validate",), ("tune", "--within", "10s"):
            clean = self.succeed(*command, self.write("s.json", SCENARIO.encode())).out
            for encoding in MARKED:
                self.assertEqual(self.succeed(*command, self.write("s.json", saved(SCENARIO, encoding))).out, clean)

    def test_refused_scenarios_name_the_cause(self):
        for content, cause in ((SCENARIO.encode("cp1252"), "s.json:2:.* not UTF-8.* saved as UTF-8"),
                               (f"Here it is:\n```json\n{SCENARIO}\n```\n", "s.json:2:.* Markdown fence"),
                               (SCENARIO[:-2] + ",\n}", "comma before")):
            for command in ("validate",), ("tune", "--within", "10s"):
                done = self.flatline(*command, self.write("s.json", content))
                self.assertEqual(done.code, INVALID, done)
                self.assertRegex(flowing(done.err), cause)

    def test_tables_with_a_mark(self):
        for encoding in MARKED:
            self.assertEqual(self.arrived(saved(table("Œuvre–1", "💓"), encoding)), {"Œuvre–1": 55, "💓": 55})

    def test_names_in_an_older_encoding_stay_apart(self):
        path = self.write("t.csv", table("plain", "Œuvre", "Šuvre").encode("cp1252"))
        for form in "table", "csv", "json", "markdown":
            done = self.succeed("inspect", path, "--format", form)  # This decodes the output strictly.
            self.assertEqual(done.out.count("\ufffduvre"), 2, done)
            self.assertEqual(done.err.count("t.csv:3: this line is not UTF-8"), 1, done)
        self.assertEqual(self.inspected((self.folder / path).read_bytes())["doubts"], [])

    def test_a_late_line_is_named(self):
        rows = "".join(f"{EPOCH + n},a,{'é' if n == 60_000 else 'e'}\n" for n in range(60_010))
        done = self.succeed("inspect", self.write("t.csv", ("time,node,note\n" + rows).encode("cp1252")))
        self.assertIn("t.csv:60002: this line is not UTF-8", done.err)

    def test_a_unit_in_an_older_encoding_is_a_doubt(self):
        for header, unit in ("time,node,rtt (µs)", ""), ("time,node,rtt", "µs"):
            text = table("a", header=header, cells=lambda n: f",{900 + n * 7 % 50}{unit}")
            self.assertEqual(self.inspected(text.encode())["doubts"], [])
            self.assertRegex(self.inspected(text.encode("cp1252"))["doubts"][0], "unit or a keyword that is not UTF-8")

    def test_a_replay_of_ping_has_that_doubt(self):
        text = objects(lambda n, at: f"[{at}.1] 64 bytes from a: icmp_seq={n + 1} ttl=64 time=1.5 ms") + "max 1500 µs\n"
        for encoding, doubts in ("utf-8", 0), ("cp1252", 1):
            done = self.flatline("replay", self.write("f", text.encode(encoding)), "--detector", "fixed_timeout",
                                 "--axis", "timeout=6s,8s", "--summary")
            self.assertEqual(min(1, flowing(done.out + done.err).count("unit or a keyword that is not")), doubts, done)

    def test_a_keyword_in_an_older_encoding_is_a_doubt(self):
        for cell, doubts in ("échec", 1), ("1920×1080 for node 2’s job", 0):
            text = table("a", header="time,node,status", cells=lambda n: "," + (cell if n == 9 else "ok"))
            self.assertEqual(" ".join(self.inspected(text.encode("cp1252"))["doubts"]).count("not UTF-8"), doubts)

    def test_nodes_of_documents_stay_apart(self):
        series = [{"metric": {"__name__": "up", "instance": name},
                   "values": [[EPOCH + 15 * n, str(int(n % 40 != 9))] for n in range(200)]}
                  for name in ("zürich", "zärich")]
        reply = {"status": "success", "data": {"resultType": "matrix", "result": series}}
        for encoding in "utf-8", "cp1252":
            self.assertEqual(self.inspected(json.dumps(reply, ensure_ascii=False).encode(encoding))["nodes"], 2)

    def test_targets_of_fping_stay_apart(self):
        for names, encoding in (("zürich", "zärich"), "cp1252"), (("東" * 45 + "1", "東" * 45 + "2"), "utf-8"):
            text = objects(lambda n, at: "\n".join(f"[{at}.1] {name} : [{n}], 64 bytes, 1.5 ms" for name in names))
            self.assertEqual([one["arrived"] for one in self.inspected(text.encode(encoding))["senders"]], [55, 55])

    def test_results_that_a_spreadsheet_has_saved(self):
        self.succeed("run", self.write("s.json", SCENARIO.encode()), "--out", "r")
        clean = self.succeed("report", "r", "--summary").out
        cells = (self.folder / "r/cells.csv").read_text("utf-8")
        for encoding in MARKED:
            self.write("r/cells.csv", saved(cells, encoding))
            self.assertEqual(self.succeed("report", "r", "--summary").out, clean)

    def test_utf16_without_a_mark_is_named(self):
        done = self.flatline("inspect", self.write("t.csv", table("a").encode("utf-16-le")))
        self.assertEqual(done.code, INVALID)
        self.assertIn("UTF-16", done.err)

    def test_appended_utf16_is_named(self):
        lines = table("a").splitlines(True)
        content = "".join(lines[:30]).encode() + "".join(lines[30:]).encode("utf-16-le")
        done = self.flatline("inspect", self.write("t.csv", content))
        self.assertEqual(done.code, INVALID)
        self.assertIn("t.csv:31: this line is UTF-16", flowing(done.err))

    def test_appended_utf8_is_named(self):
        lines = table("東京のサーバーㄱㄱㄱ").splitlines(True)
        for encoding in "utf-16-le", "utf-16-be":
            self.assertEqual(list(self.arrived(saved("".join(lines), encoding)).values()), [55])
            for kept in 30, 55:
                content = saved("".join(lines[:kept]), encoding) + "".join(lines[kept:]).encode()
                done = self.flatline("inspect", self.write("t.csv", content))
                self.assertEqual(done.code, INVALID)
                self.assertIn(f"t.csv:{kept + 1}: this line is UTF-8", flowing(done.err))

    def test_a_setting_that_was_appended_in_utf8(self):
        content = saved("sentinel monitor m 10.0.0.1 6379 2\n", "utf-16-le")
        self.write("sentinel.conf", content + b"sentinel down-after-milliseconds m 60000\n")
        done = self.flatline("check", "sentinel.conf", "--within", "40s")
        self.assertNotEqual(done.code, 0, done)
        self.assertIn("this line is UTF-8", flowing(done.out + done.err))

    def test_lines_may_begin_with_kana(self):
        text = "note,time,node\n" + objects(lambda n, at: f"ここまでですここまでです,{at},a") + "ここまでですここまでです\n"
        self.assertEqual(self.arrived(saved(text, "utf-16-le")), {"a": 55})

    def test_doubled_carriage_returns(self):
        self.assertEqual(self.arrived(table("a").replace("\n", "\r\r\n").encode()), {"a": 55})

    def test_a_configuration_in_an_older_encoding(self):
        text = "sentinel monitor zürich 10.0.0.1 6379 2\nsentinel down-after-milliseconds zürich 5000\n"
        self.write("etc/sentinel.conf", text.encode("cp1252"))
        self.write("etc/other.txt", "café\nau lait\n".encode("cp1252"))
        done = self.succeed("check", "etc", "--within", "1m", "--format", "csv")
        self.assertIn("z\ufffdrich", done.out)
        self.assertEqual(done.err.count("not UTF-8"), 1, done)

    def test_columns_line_up(self):
        out = self.succeed("inspect", self.write("t.csv", table("東京-1", "서울", "zu\u0308rich", "oslo").encode())).out
        self.assertEqual(len({columns(line.split("55")[0]) for line in out.splitlines() if " 55 " in line}), 1, out)


class Blanks(Files):
    def test_unseen_characters_split_no_sender(self):
        for unseen in "\u00a0", "\u202f", "\u200b", "\ufeff":
            def name(n):
                return "a" + unseen * (n % 9 == 4)
            for text in (f"time{unseen},node{unseen}\n" + objects(lambda n, at: f"{at}{unseen},{name(n)}"),
                         objects(lambda n, at: json.dumps({"time": at, "node": name(n)}))):
                self.assertEqual(self.arrived(text.encode()), {"a": 55}, text)

    def test_a_log_with_no_break_spaces(self):
        def line(n, at):
            return f"2026-12-01 09:00:{n:02} heartbeat from web-1".replace(" ", " \u00a0"[n % 9 == 0])
        self.assertEqual(self.arrived(objects(line).encode()), {"web-1": 55})

    def test_the_ends_of_pieces_change_nothing(self):
        name = "a" + "\u200b" * 30 + "\u00a0b"
        rows = "".join(f"{EPOCH + n},{name}\n" for n in range(30_000))
        self.assertEqual(self.arrived(("time,node\n" + rows).encode()), {"a b": 30_000})

    def test_they_still_group_digits(self):
        for mark in "\u00a0", "\u202f":
            text = "rx_ms\n" + objects(lambda n, at: f"{5000 * n:,}".replace(",", mark))
            self.assertEqual(self.arrived(text.encode()), {"f": 55})

    def test_configurations(self):
        text = "sentinel monitor db 10.0.0.1 6379 2\nsentinel down-after-milliseconds db 5000\n"
        pod = ("apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\nspec:\n  containers:\n  - name: web\n"
               "    livenessProbe:\n      httpGet: {port: 80}\n      periodSeconds: 7\n")
        for name, clean, pasted in (("sentinel.conf", text, text.replace("sentinel", "\u200bsentinel")),
                                    ("pod.yaml", pod, pod.replace("  ", " \u00a0").replace("- ", "-\u00a0"))):
            wanted = self.succeed("check", self.write(name, clean), "--within", "5m").out
            self.assertEqual(self.succeed("check", self.write(name, pasted.encode()), "--within", "5m").out, wanted)
        done = self.flatline("check", self.write("pod.yaml", f"```yaml\n{pod}```\n"), "--within", "1m")
        self.assertIn("Markdown fence", flowing(done.out + done.err))


class Json(Files):
    def test_a_markdown_fence(self):
        rows = [{"time": EPOCH + 5 * n, "node": "a"} for n in range(55)]
        for document in rows, {"events": rows}:
            self.assertEqual(self.arrived(f"```json\n{json.dumps(document, indent=2)}\n```\n"), {"a": 55})

    def test_two_spellings_are_one_sender(self):
        text = objects(lambda n, at: json.dumps({"time": at, "node": "zürich💓"}, ensure_ascii=n % 3 == 0))
        self.assertEqual(self.arrived(text.encode(), "--target", "zürich💓"), {"zürich💓": 55})

    def test_dockers_escapes(self):
        text = objects(lambda n, at: json.dumps({"log": f"{at} heartbeat from web-{n % 2}💓\n", "stream": "stdout"}))
        self.assertEqual(self.arrived(text), {"web-0💓": 28, "web-1💓": 27})

    def test_fpings_escapes(self):
        text = objects(lambda n, at: json.dumps({"resp": {"host": "zürich", "seq": n, "size": 64, "rtt": 1.5}},
                                                ensure_ascii=n % 2 == 0))
        self.assertEqual(self.arrived(text.encode()), {"zürich": 55})

    def test_an_invalid_object_spares_the_rest_of_its_line(self):
        rows = [{"time": EPOCH + 5 * n, "node": "a", "x": n == 9, "y": {"z": 1}} for n in range(55)]
        self.assertEqual(self.arrived(json.dumps(rows).replace("true", "True") + "\n"), {"a": 54})

    def test_what_python_and_people_write(self):
        text = objects(lambda n, at: f'{{"time": {at}, "node": "a", "load": [NaN, -Infinity], "x": "a\\nb",}}')
        self.assertEqual(self.arrived(text), {"a": 55})

    def test_an_unused_text_drops_no_row(self):
        for note in "a\tb", "cut \\ud83d", "\\ud83d\\ud83d\\u00e9 \\ud83d\\n", "\\udc93", "C:\\users\\data":
            text = objects(lambda n, at: f'{{"time": {at}, "x": "{note * (n % 9 == 4)}", "node": "a"}}')
            self.assertEqual(self.arrived(text), {"a": 55}, note)

    def test_a_list_over_many_lines(self):
        rows = ",\n".join(json.dumps({"time": EPOCH + 5 * n, "node": "a"}) for n in range(55))
        self.assertEqual(self.arrived('{"events": [\n' + rows + "\n]}\n"), {"a": 55})

    def test_invalid_objects_give_a_doubt(self):
        text = objects(lambda n, at: f'{{"time": {at}, "node": "a", "x": {"true" if n != 9 else "True"}}}')
        self.assertRegex(self.inspected(text)["doubts"][0], r"no valid JSON .*\(1, first in line 10\).* value")
        done = self.flatline("inspect", self.write("f", text.replace("true", "True")))
        self.assertEqual(done.code, INVALID)
        self.assertIn("no valid JSON", flowing(done.err))


class Cells(Files):
    def test_a_note_drops_no_row(self):
        for usual in "heartbeat ok", "":
            for note in "heartbeat\u00a0ok", "heart\tbeat", "<b>heartbeat ok</b>&nbsp;", "new kernel", \
                    "heartbeat interval changed to 1 s":
                text = table("a", header="time,node,note", cells=lambda n: f',"{note if n % 9 == 4 else usual}"')
                self.assertEqual(self.arrived(text.encode()), {"a": 55}, note)

    def test_a_mostly_blank_column_holds_notes(self):
        for name in "description", "reason", "x":
            for note, arrived in ("heartbeat interval changed to 1 s", 55), ("heartbeat missed", 49):
                text = table("a", header="time,node," + name, cells=lambda n: "," + (note if n % 9 == 4 else ""))
                self.assertEqual(self.arrived(text), {"a": arrived}, (name, note))

    def test_other_cells_do_not_make_notes_choose_the_rows(self):
        for usual in "-", "NULL", "routine":
            def note(n):
                return "heartbeat config" if n % 9 == 4 else usual
            text = table("a", header="time,node,description", cells=lambda n: "," + note(n))
            self.assertEqual(self.arrived(text), {"a": 55}, usual)
        text = objects(lambda n, at: json.dumps({"time": at, "node": "a", "x": None if n % 9 else "heartbeat config"}))
        self.assertEqual(self.arrived(text), {"a": 55})

    def test_a_mostly_blank_column_may_mark_the_heartbeats(self):
        text = table("a", header="time,node,tag,cpu", cells=lambda n: ",,3" if n % 3 else ",heartbeat,")
        self.assertEqual(self.arrived(text), {"a": 19})
        self.assertIn("because tag is blank", self.inspected(text)["doubts"][0])

    def test_a_mostly_blank_description_marks_nothing(self):
        text = table("a", header="time,node,description", cells=lambda n: "," + "ping Bob" * (n % 9 == 4))
        self.assertEqual(self.arrived(text), {"a": 55})

    def test_a_second_column_of_notes_hides_no_loss(self):
        text = table("a", header="time,node,note,x",
                     cells=lambda n: f",{'heartbeat missed' * (n % 9 == 4)},{'heartbeat config' * (n == 2)}")
        self.assertEqual(self.arrived(text), {"a": 49})

    def test_one_failure_makes_no_table_of_alarms(self):
        text = table("a", header="time,node,note", cells=lambda n: "," + "failed" * (n == 9))
        self.assertEqual(self.arrived(text), {"a": 54})

    def test_a_stray_quote_swallows_no_rows(self):
        notes = {20: '"big disk', 30: '19" rack', 40: '"two\nlines"'}
        text = table("a", header="time,node,note", cells=lambda n: "," + notes.get(n, ""))
        self.assertEqual(self.arrived(text), {"a": 55})

    @slow
    def test_a_last_note_needs_no_quotes(self):
        for name in "note", "description", "x":
            for note in "new kernel, 2 disks", "racks 1,2,3", "patched on 2025-10-09, fine", "1,5 GB free":
                text = table("a", header="time,node," + name, cells=lambda n: "," + note * (n % 9 == 4))
                self.assertEqual(self.arrived(text), {"a": 55}, (name, note))

    def test_a_last_note_may_have_tabs(self):
        text = "time\tnode\tnote\n" + objects(lambda n, at: f"2026-12-01 09:00:{n:02}\ta" + "\tnew\tkernel" * (n == 9))
        self.assertEqual(self.arrived(text), {"a": 55})

    @slow
    def test_a_note_hides_no_damage(self):
        for row in ("a,12,5,new kernel", "a,1,200 ms,new kernel", "a, eu,12,new kernel", "123,a,12,new kernel",
                    f"a,12,{EPOCH + 47},a,12,", f"a,12,new kernel{EPOCH + 47},a,12,"):
            text = "time,node,rtt,note\n" + objects(lambda n, at: f"{at}," + (row if n == 9 else "a,12,"))
            self.assertEqual(self.arrived(text), {"a": 54}, row)
            self.assertIn("fields", " ".join(self.inspected(text)["doubts"]), row)

    def test_a_first_cell_may_have_two_lines(self):
        text = "note,time,node\n" + objects(lambda n, at: '"x\ny"' * (n % 9 == 4) + f",{at},a")
        self.assertEqual(self.arrived(text), {"a": 55})

    def test_rows_may_end_before_their_notes(self):
        for name in "note", "x":
            text = table("a", header="time,node," + name, cells=lambda n: ",new kernel" * (n == 20))
            self.assertEqual(self.arrived(text), {"a": 55})
        self.assertEqual(self.flatline("inspect", self.write("f", table("a", header="time,seq,node"))).code, INVALID)

    def test_a_note_may_deny_its_heartbeat(self):
        text = table("a", header="time,node,note", cells=lambda n: ",heartbeat " + ("missed" if n == 9 else "ok"))
        self.assertEqual(self.arrived(text), {"a": 54})
        for note, arrived in (("no heartbeat received", 54), ("this heartbeat was lost", 54),
                              ("no heartbeat problems", 55), ("no missed heartbeats", 55)):
            text = table("a", header="time,node,note", cells=lambda n: "," + note * (n == 9))
            self.assertEqual(self.arrived(text), {"a": arrived}, note)

    def test_markup_in_a_message(self):
        for form in "<b>{}</b>&nbsp;", "**{}**", "{}\u00a0":
            text = "time,message\n" + objects(
                lambda n, at: f"{at}," + (form if n == 9 else "{}").format(f"heartbeat from web-{n % 2}"))
            self.assertEqual(self.arrived(text.encode()), {"web-0": 28, "web-1": 27}, form)

    def test_any_unit_of_a_pause(self):
        for length, seconds in (("600 millis", 0.6), ("6000 us", 0.006), ("600 milliseconds", 0.6), ("600", 0.6),
                                ("1m2.5s", 62.5), ("2 minutes", 120), ("1,5 sec.", 1.5), ("2s。", 2)):
            log = "".join(f"2026-11-03 0{n}:00:00 WARN Possible too long JVM pause: {length}\n" for n in range(5))
            self.assertAlmostEqual(self.inspected(log.encode())["longest_s"], seconds, 9, length)


if __name__ == "__main__":
    main()
