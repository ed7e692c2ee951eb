#!/usr/bin/env python3
"""Every command prints every format that its help lists, and users' text stays text in each."""

import csv
import gzip
import io
import json
import re
import subprocess

import program
from program import SOURCE, ProgramTest, main, small
from tiers import slow

GC_LOG = SOURCE / "scenarios/traces/cache-gc.log.gz"
REPLAY = ["--detector", "fixed_timeout", "--axis", "timeout=2s,4s"]
PING = "PING db2 (192.0.2.3) 56(84) bytes of data.\n" + "".join(
    f"[{1790000000 + i}.000000] 64 bytes from 192.0.2.3: icmp_seq={i} ttl=63 time=1.{i * 37 % 100:02} ms\n"
    for i in range(1, 200) if i % 50)
ELECTIONS = "".join(
    f'{{"level":"info","ts":"2026-11-0{day}T07:42:56.000Z","logger":"raft","msg":"raft.node: a1 elected leader b{day} '
    f'at term {day}"}}\n' for day in range(1, 5))

# Quick calls of every command that has --format, one for each kind of answer.
CALLS = {
    "tune": [["s.json", "--within", "1m", "--at-most", "100/day", "--axis", "timeout=4s,8s"],
             ["alarms.csv", "--system", "haproxy", "--at-most", "1/day"],
             ["haproxy", "--within", "30s", "--at-most", "1/month", "--preview"]],
    "check": [["haproxy.cfg", "--evidence", "alarms.csv", "--at-most", "1/day"]],
    "timeline": [["s.json"]],
    "run": [["s.json"], ["s.json", "--within", "1m"]],
    "sweep": [["s.json", "--axis", "timeout=2s,4s"]],
    "status": [["done"], ["begun"]],
    "merge": [["done"]],
    "compare": [["s.json", "t.json"], ["done", "done"]],
    "bound": [["--seen", "0", "--in", "3h"]],
    "figure": [["done"]],
    "verify": [["done"]],
    "inspect": [[name] for name in ("beats.csv", "ping.txt", "alarms.csv", "elections.log", "gc.log")],
    "replay": [["beats.csv", *REPLAY]],
    "watch": [["-"]],
    "record": [],  # It has a test of its own, which needs two processes.
    "fit": [["beats.csv"], ["gc.log"]],
    "list": [[]],
    "explain": [["system", "haproxy"], ["detector", "akka"], ["detectors"], ["protocol", "swim"], ["protocols"],
                ["measures"], ["scenario"], ["scenario", "queue"]],
    "explain alarm": [["done", "1"]],
    "explain causes": [["s.json"]],
    "explain lease": [["--ttl", "10s"]],
}


def table(header, rows):
    out = io.StringIO()
    csv.writer(out).writerows([header, *rows])
    return out.getvalue()


def beats(*names):
    return table(["time", "node", "seq"], [[f"{1793500000 + i + i * 7919 % 101 / 1000:.3f}", name, i]
                                           for i in range(300) if i % 50 != 7 for name in names])


def alarms(*names):
    return table(["node", "down", "up"], [[name, f"2026-11-{day:02} 07:42:00", f"2026-11-{day:02} 07:42:30"]
                                          for day, name in enumerate(names, 1)])


def rows_of(text):
    return list(csv.reader(io.StringIO(text, newline=""), strict=True))


def no_constant(name):
    raise ValueError(f"{name} is no JSON")


class Formats(ProgramTest):
    def assert_format(self, name, text):
        self.assertTrue(text.endswith("\n") and text.strip(), text)
        if name == "json":
            self.assertIsInstance(json.loads(text, parse_constant=no_constant), (dict, list))
        elif name == "ndjson":
            for line in text.splitlines():
                self.assertIsInstance(json.loads(line, parse_constant=no_constant), dict)
        elif name == "csv":
            header, *rows = rows_of(text)
            self.assertEqual(len(set(header)), len(header))
            self.assertEqual({len(row) for row in rows}, {len(header)})
        elif name == "markdown":
            self.assert_markdown(text)
        else:
            self.assertEqual(name, "table", "say here how to parse the new format")
            self.assertNotRegex(text, r"\A[\[{]|\|---")

    def assert_markdown(self, text):
        prose = re.sub(r"(?ms)^(`{3,})\w*\n.*?^\1\n", "", text)
        self.assertNotIn("```", prose)
        self.assertNotRegex(prose, r"<[a-zA-Z/!]")
        self.assertNotRegex(prose, r"(?m)^ {2,}\S", "a line that was laid out for a terminal")
        for block in re.findall(r"(?m)(?:^\|.*\n)+", prose):
            lines = block.splitlines()
            self.assertRegex(lines[1], r"^\|(---:?\|)+$")
            self.assertEqual(len({re.sub(r"\\.", "", line).count("|") for line in lines}), 1, block)

    def answer(self, *arguments, stdin=""):
        done = subprocess.run([program.FLATLINE, *arguments], cwd=self.folder, env=self.environment,
                              input=stdin.encode(), capture_output=True, check=False)
        return done.returncode, done.stdout.decode(), done.stderr.decode()


class EveryCommand(Formats):
    def formats(self):
        listed = {command: re.search(r"--format ([a-z]+(?:\|[a-z]+)+)", text)
                  for command, text in self.helps().items() if command != "help"}
        return {command: found[1].split("|") for command, found in listed.items() if found}

    @slow
    def test_every_format_of_the_help(self):
        self.write("s.json", small(duration="10m"))
        self.write("t.json", small(duration="10m", seed=5))
        self.write("haproxy.cfg", "backend web\n  server a 192.0.2.1:80 check inter 2s fall 3\n")
        self.write("beats.csv", beats("a"))
        self.write("ping.txt", PING)
        self.write("alarms.csv", alarms(*"abcab"))
        self.write("elections.log", ELECTIONS)
        self.write("gc.log", b"".join(gzip.decompress(GC_LOG.read_bytes()).splitlines(keepends=True)[:600]))
        self.succeed("sweep", "s.json", "--axis", "timeout=2s,4s", "--out", "done")
        self.succeed("sweep", "s.json", "--axis", "loss=0.01,0.02", "--out", "begun", "--shard", "1/2")
        topics = re.search(r"\[([a-z|\s]+)\]", self.succeed("list", "--help").out)[1].split("|")
        calls = {**CALLS, "list": [[], *([topic.strip()] for topic in topics)]}
        formats = self.formats()
        self.assertEqual(set(formats), set(calls), "add a call of the new command")
        for command, names in formats.items():
            for call, name in ((call, name) for call in calls[command] for name in names):
                with self.subTest(command=command, call=call, format=name):
                    code, out, err = self.answer(*command.split(), *call, "--format", name, stdin=beats("a"))
                    self.assertIn(code, (0, 10, 12), err)
                    # The help of watch says that its JSON is an object on one line for each minute.
                    self.assert_format("ndjson" if (command, name) == ("watch", "json") else name, out)

    @slow
    def test_both_sides_of_record(self):
        for name in self.formats()["record"]:
            listen = [program.FLATLINE, "record", "--listen", "127.0.0.1:0", "--out", f"{name}.csv", "--format", name]
            with subprocess.Popen(listen, cwd=self.folder, env=self.environment, stdout=subprocess.PIPE,
                                  stderr=subprocess.PIPE, text=True) as receiver:
                try:
                    port = re.search(r"port (\d+)", receiver.stderr.readline())[1]
                    sent = self.succeed("record", "--to", f"127.0.0.1:{port}", "--interval", "1ms", "--count", "20",
                                        "--format", name)
                    self.assert_format(name, sent.out)
                    self.assert_format(name, receiver.communicate(timeout=60)[0])
                finally:
                    receiver.kill()

    def test_inspect_has_a_row_for_each_alarm_and_sender(self):
        self.write("a.csv", alarms("a", "b") + "c,2026-11-03 07:42:00,\n")
        self.assertEqual([row[1:5] for row in rows_of(self.succeed("inspect", "a.csv", "--format", "csv").out)],
                         [["after_s", "node", "zone", "length_s"], ["0", "a", "", "30"], ["86400", "b", "", "30"],
                          ["172800", "c", "", ""]])
        rows = rows_of(self.succeed("inspect", self.write("b.csv", beats("a", "b")), "--format", "csv").out)
        self.assertEqual([row[:3] for row in rows], [["name", "arrived", "lost"], ["a", "294", "6"], ["b", "294", "6"]])


class UsersText(Formats):
    RAW = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]|^[ \t]*(::error|boom)|##\\[",
                     re.MULTILINE)
    MARKUP = "<script>[x](y)*b*`c|&amp;"

    @slow
    def test_control_characters_in_names_of_files(self):
        for name in ("x\nboom\n::error::y", "x\x1b[31m\r\u009b\u202e##[error]"):
            self.write(f"{name}.cfg", "backend web\n  server a 192.0.2.1:80 check inter 2s fall 3\n")
            self.write(f"{name}.json", small(duration="10m", name=name))
            self.write(f"{name}.csv", beats("a"))
            self.write(f"{name}.log", alarms(*"abc"))
            for call in (["check", f"{name}.cfg", "--evidence", f"{name}.log", "--at-most", "1/year"],
                         ["check", f"{name}.json", "--within", "1s"], ["run", f"{name}.missing"],
                         ["validate", f"{name}.json"], ["run", f"{name}.json", "--out", name], ["report", name],
                         ["status", name], ["verify", name], ["figure", name], ["compare", name, name],
                         ["inspect", f"{name}.csv"], ["fit", f"{name}.csv", "--out", f"{name}.fit"],
                         ["replay", f"{name}.csv", *REPLAY, "--out", f"{name}.replay"], ["verify", f"{name}.replay"],
                         ["bound", "--seen", "0", "--in", "3h", "--html", f"{name}.html"], [name]):
                with self.subTest(call=call):
                    self.assertNotRegex("".join(self.answer(*call)[1:]), self.RAW)

    def test_the_annotation_is_the_only_command(self):
        name = self.write("x\x1b\n::error::boom.cfg", "backend web\n  server a 192.0.2.1:80 check inter 2s fall 3\n")
        out = self.answer("check", name, "--evidence", self.write("a.csv", alarms(*"abcab")), "--at-most", "1/year",
                          "--annotate")[1]
        self.assertRegex(out.splitlines()[-1], "^::error file=x")
        self.assertNotRegex(out.replace("::error file=", "", 1), self.RAW)

    def test_control_characters_in_names_of_nodes(self):
        names = ["::error::boom", "a\x1b]0;title", "b\u009b31m", "c\u202e"]
        for call, text in ((["inspect", "-"], alarms(*names, *names[1:2] * 9)), (["inspect", "-"], beats(*names)),
                           (["watch", "-"], beats(*names)), (["replay", "-", *REPLAY], beats(*names))):
            for name in ("table", "json"):
                with self.subTest(call=call, format=name):
                    code, out, err = self.answer(*call, "--format", name, stdin=text)
                    self.assertEqual(code, 0, err)
                    self.assertNotRegex(out + err, self.RAW)
        senders = json.loads(self.answer("inspect", "-", "--format", "json", stdin=beats(*names))[1])["senders"]
        self.assertEqual(sorted(sender["name"] for sender in senders), names)

    def test_markup_is_escaped(self):
        detector = {"label": self.MARKUP, "fixed_timeout": {"timeout": "2s"}}
        self.write("s.json", small(duration="10m", detectors=[detector]))
        for call in (["inspect", self.write(f"{self.MARKUP}.csv", alarms(*[self.MARKUP] * 9, "b"))], ["run", "s.json"]):
            out = self.succeed(*call, "--format", "markdown").out
            self.assert_markdown(out)
            self.assertIn(r"&lt;script>[x]\(y)\*b\*\`c\|&amp;amp;", out)
            self.assertNotIn("](", out)

    def test_formulas_are_guarded_and_read_back(self):
        traces = [self.write("=1+1.csv", beats("@a")), self.write("b.csv", beats("-b"))]
        self.succeed("figure", *traces, "--detector", "+1+1=fixed_timeout", "--axis", "timeout=2s,4s", "--out", "o")
        cells = {cell for path in (self.folder / "o").glob("*.csv")
                 for row in rows_of(path.read_text()) for cell in row}
        self.assertIn("'+1+1", cells)
        self.assertEqual([cell for cell in cells if re.match(r"[=+@]|-[^\d]", cell)], [])
        self.assertEqual({row["label"] for row in json.loads(self.succeed("figure", "o", "--format", "json").out)},
                         {"+1+1"})
        self.succeed("verify", "o")
        arrivals = self.succeed("replay", self.write("=c.csv", beats("a", "b")), "--arrivals").out
        self.assertEqual({row[0] for row in rows_of(arrivals)[1:]}, {"'=c.csv: a", "'=c.csv: b"})
        senders = json.loads(self.answer("inspect", "-", "--format", "json", stdin=arrivals)[1])["senders"]
        self.assertEqual({sender["name"] for sender in senders}, {"=c.csv: a", "=c.csv: b"})

    def test_quoted_fields_are_undone(self):
        names = ['a "b"', 'c, "d"\ne', "f"]
        plain = ['a "b"', 'c, "d" e', "f"]
        done = self.succeed("inspect", self.write("a.csv", alarms(*names)), "--format", "csv")
        self.assertEqual([row[2] for row in rows_of(done.out)[1:]], plain)
        self.assertNotIn("left out", done.err)
        done = self.succeed("inspect", self.write("b.csv", beats(*names)), "--format", "csv")
        self.assertEqual([row[0] for row in rows_of(done.out)[1:]], plain)
        self.refuse(3, ["inspect", self.write("c.csv", alarms("a") + '"b,2026-11-03\n' + alarms("c"))], "not closed")


if __name__ == "__main__":
    main()
