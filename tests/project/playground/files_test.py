#!/usr/bin/env python3
"""Files that are dropped onto the page give the answer of the command line, or its message."""

import gzip
import json
import random
from datetime import datetime, timezone

from checking import haproxy_log, spread
from program import small
from site_of_tests import PageTest, main

BEGIN = 1772323200


def stamp(at):
    return datetime.fromtimestamp(at, timezone.utc).isoformat(timespec="milliseconds")


def arrivals(count, seed=1):
    draw = random.Random(seed)
    return [(i, BEGIN + i, 0.002 + draw.lognormvariate(-5, 0.8)) for i in range(count) if draw.random() > 0.01]


def table(count):
    return "seq,sent,received\n" + "".join(f"{i},{at}.0,{at + delay:.6f}\n" for i, at, delay in arrivals(count))


def ping(count):
    return "PING db (10.0.0.5) 56(84) bytes of data.\n" + "".join(
        f"[{at + delay:.6f}] 64 bytes from 10.0.0.5: icmp_seq={i + 1} ttl=64 time={delay * 1000:.3f} ms\n"
        for i, at, delay in arrivals(count, 2))


def gc_log(seed):
    draw = random.Random(seed)
    return "".join(f"[{i * 60 + 1}.000s][info][gc] GC({i}) Pause Young (Normal) (G1 Evacuation Pause) "
                   f"900M->200M(4096M) {draw.lognormvariate(5, 1.2):.3f}ms\n" for i in range(3000))


def service_log(count):
    return "".join(f"{stamp(at + delay)} INFO [monitor] heartbeat from worker-{sender} seq={i}\n"
                   for i, at, delay in arrivals(count, 3) for sender in range(3))


class Files(PageTest):
    maxDiff = 2000

    def test_check_follows_an_anchor_of_yaml_as_in_a_terminal(self):
        text = "slow: &slow 5000\nname: one\nheartbeat-interval: 100\nelection-timeout: *slow\n"
        words = ["check", self.write("etcd.yaml", text), "--within", "3s", "--format", "json"]
        self.visit()
        self.page.evaluate(f"""void import("./program.js").then(program => program.run({{
            arguments: {json.dumps(words)}, wanted: [],
            files: [{{path: "etcd.yaml", content: new Blob([{json.dumps(text)}])}}],
        }}, new AbortController().signal)).then(done => window.done = done, error => window.done = `${{error}}`)""")
        self.until("Boolean(window.done)")
        done = self.page.evaluate("window.done")
        self.assertEqual((done["code"], done["out"]), (10, self.flatline(*words).out), done)
        self.assertIn("election-timeout 5000", done["out"])

    def test_each_kind_of_file(self):
        for product, files in (("", {"beats.csv": table(20000)}), ("haproxy", {"ping of db.txt": ping(3000)}),
                               ("cassandra", {"a/gc.log": gc_log(1), "b.log": gc_log(2)}),
                               ("haproxy", {"-haproxy's.log": haproxy_log(spread(40))}),
                               ("zookeeper", {"dienst-ü.log.gz": gzip.compress(service_log(4000).encode())}),
                               ("", {"scenario.json": small()})):
            with self.subTest(list(files)):
                self.visit(product=product, within="1m", at_most="1/week")
                for name, content in files.items():
                    self.write(name, content)
                    self.write(name.split("/")[-1], content)
                self.drop(*files)
                self.assert_same_as_terminal()

    def test_a_log_that_is_dropped_at_once_tells_its_own_product(self):
        self.visit()
        self.drop(self.write("lb.log", haproxy_log(spread(40))))
        self.assert_same_as_terminal()
        self.assertEqual(self.text("#ask-command"), "flatline tune lb.log --at-most 1/month")
        self.assertIn("HAProxy", self.text("#result"))

    def test_a_file_takes_the_place_of_assumed_machines(self):
        self.visit(product="haproxy", machines="calm", within="1m")
        self.drop(self.write("ping.txt", ping(3000)))
        self.assert_same_as_terminal()
        self.assertFalse(self.page.evaluate("document.getElementById('ask-machines').checkVisibility()"))

    def test_fifty_megabytes(self):
        self.write("large.csv", table(1_450_000))
        self.assertGreater((self.folder / "large.csv").stat().st_size, 50e6)
        self.visit(product="", within="30s", at_most="1/month")
        self.drop("large.csv")
        self.assert_same_as_terminal()

    def test_a_broken_file_gets_the_message_of_the_program(self):
        for name, content in (("empty.log", ""), ("noise.bin", random.Random(1).randbytes(5000)),
                              ("cut.json", '{"nodes": {"a": 1},\n "watch": <b>'),
                              ("cut.csv.gz", gzip.compress(table(300).encode())[:30]),
                              ("<img src=x>.csv", "seq,sent_s,received_s\n0,0.0,0.1\n1,1.0,<b>x</b>\n2,2.0,2.1\n")):
            with self.subTest(name):
                self.visit()
                self.drop(self.write(name, content))
                self.assertEqual(self.settled(), "failed")
                self.assertEqual(self.text("#ask-problem"), self.in_terminal().err.strip())
                self.assertEqual(self.text("#result"), "")

    def test_a_link_names_its_files_and_waits_for_them(self):
        self.visit(product="cassandra", at_most="1/month")
        self.drop(self.write("a.log", gc_log(1)), self.write("b.log", gc_log(2)))
        self.assertEqual(self.settled(), "answered")
        answer, link = self.text("#result"), self.page.evaluate("location.href")
        self.page.visit("about:blank")
        self.page.visit(link)
        self.assertEqual(self.settled(), "waiting")
        self.assertIn("a.log, b.log", self.text("#ask-status"))
        self.assertEqual(self.text("#result"), "")
        self.drop("b.log")
        self.assertEqual(self.settled(), "waiting")
        self.drop("a.log")
        self.settled()
        self.assertEqual(self.text("#result"), answer)
        self.assertEqual([path for path, _ in self.server.sent if "a.log" in path or "cassandra" in path], [])

    def test_a_file_too_large_for_a_page_is_refused_unread(self):
        with (self.folder / "huge.log").open("wb") as file:
            file.truncate(600_000_000)
        self.visit()
        self.drop("huge.log")
        self.assertEqual(self.settled(), "failed")
        self.assertIn("500 MB", self.text("#ask-problem"))


if __name__ == "__main__":
    main()
