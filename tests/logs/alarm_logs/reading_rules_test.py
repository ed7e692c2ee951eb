"""The five rules of reading (TRACES.md), over the logs of real clusters and a sample of every product and kind."""

import json
import random
from datetime import timedelta

from alarm_samples import BEGIN, PRODUCTS, iso, log_of
from clusters import TRUTH, logs_of
from program import ProgramTest, main
from tiers import slow

SEED = 25
COUNTS = ("kind", "form", "alarms", "false_alarms", "crashes", "planned", "open", "pauses", "longest_s", "sum_s",
          "lengths_s", "senders")

ALARMS = {**{run: logs_of(run) for run in TRUTH if run.endswith("/A")},
          **{name: {"a.log": log_of(product)} for name, product in PRODUCTS.items()}}
OTHERS = {
    "ping": {"a.log": "PING db (192.0.2.9) 56(84) bytes of data.\n" + "".join(
        f"[{BEGIN.timestamp() + n:.6f}] 64 bytes from 192.0.2.9: icmp_seq={n} ttl=64 time=0.{200 + n} ms\n"
        for n in range(1, 120) if n % 17)},
    "heartbeats": {"a.log": "".join(f"{iso(2 * n)} INFO heartbeat from web-{node} seq={n}\n"
                                    for n in range(120) for node in (1, 2) if n % 23 != 5)},
    "collector": {"a.log": "".join(
        f"[{(BEGIN + timedelta(seconds=40 * n)):%Y-%m-%dT%H:%M:%S}.125+0000][info][gc] GC({n}) Pause Young (Normal) "
        f"(G1 Evacuation Pause) 24M->4M(64M) {3 + n}.456ms\n" for n in range(30))},
    "pause lines": {"a.log": "".join(
        f"INFO  [Service Thread] {(BEGIN + timedelta(seconds=400 * n)):%Y-%m-%d %H:%M:%S},000 GCInspector.java:294 - "
        f"G1 Young Generation GC in {300 + n}ms.\n" for n in range(30))},
}
SAMPLES = {**ALARMS, **OTHERS}
PLAIN = {}

FOREIGN = ["\tat org.example.Pool.run(Pool.java:41)", "+ exec ./server --verbose", "", "-- Reboot --",
           "Reading configuration, 3 files", '{"level":"debug","msg":"cache warmed","entries":812}']
# Each of them is the signature of another form.
TOKENS = ['"apiVersion": "v1"', '"resultType"', "embed: election = 3000ms", "Master replied to PING",
          '{"name":"a","from":"","to":""}']


def coloured(line):
    return "".join(f"\x1b[3{place % 7}m{word}\x1b[0m " for place, word in enumerate(line.split(" ")))[:-1]


# The stamp of a wrapper has nothing to do with the program's own.
WRAPPERS = {
    "docker": lambda line, at: json.dumps({"log": line + "\n", "stream": "stdout", "time": iso(at, 6)}),
    "CRI": lambda line, at: f"{iso(at, 6)} stdout F {line}",
    "journald": lambda line, at: f"{(BEGIN + timedelta(seconds=at)):%b %d %H:%M:%S} node-1 server[812]: {line}",
    "journald as JSON": lambda line, at: json.dumps(
        {"__REALTIME_TIMESTAMP": f"{int(BEGIN.timestamp() + at)}000000", "_HOSTNAME": "node-1", "MESSAGE": line}),
    "compose": lambda line, at: f"db-1  | {line}",
    "fluent-bit": lambda line, at: json.dumps({"date": BEGIN.timestamp() + at, "log": line, "file": "/var/log/a"}),
    "Loki": lambda line, at: json.dumps({"labels": {"pod": "db-0"}, "line": line, "timestamp": iso(at, 6)}),
    "colours": lambda line, at: coloured(line),
    "colours in docker": lambda line, at: json.dumps({"log": coloured(line) + "\n", "time": iso(at, 6)}),
}


class Laws(ProgramTest):
    def setUp(self):
        super().setUp()
        self.dice = random.Random(SEED)
        self.readings = 0

    def read(self, files):
        self.readings += 1
        names = [self.write(f"{self.readings}/{name}", text) for name, text in files.items()]
        return json.loads(self.succeed("inspect", *names, "--format", "json", "-q").out)

    def plain(self, name):
        """The reading of a sample as it is."""
        if name not in PLAIN:
            PLAIN[name] = self.read(SAMPLES[name])
        return PLAIN[name]

    def same(self, found, expected, keys=COUNTS):
        self.assertEqual({key: found.get(key) for key in keys}, {key: expected.get(key) for key in keys})

    def with_lines(self, text, more):
        lines = text.splitlines()
        for line in more:
            lines.insert(self.dice.randrange(len(lines) + 1), line)
        return "".join(line + "\n" for line in lines)

    @slow
    def test_foreign_lines_and_quiet_files_change_no_count(self):
        quiet = "".join(f"{iso(60 * n)} INFO flushed {n} segments to disk\n" for n in (1, 2, 9))
        for name, files in SAMPLES.items():
            with self.subTest(name):
                mixed = {file: self.with_lines(text, FOREIGN) for file, text in files.items()}
                self.same(self.read({"empty.log": "", **mixed, "quiet.log": quiet}), self.plain(name))

    @slow
    def test_a_wrapper_changes_no_count_and_no_time(self):
        for place, (name, files) in enumerate(SAMPLES.items()):
            # A wrapper gives a time to lines that have none of their own.
            files = {file: text for file, text in files.items() if "stderr" not in file}
            plain = self.plain(name)
            kinds = list(WRAPPERS) if name in OTHERS else [list(WRAPPERS)[(place + n) % len(WRAPPERS)] for n in (0, 4)]
            for kind in kinds:
                with self.subTest(name, wrapper=kind):
                    wrapped = {file: "".join(WRAPPERS[kind](line, number // 1000) + "\n"
                                             for number, line in enumerate(text.splitlines()))
                               for file, text in files.items()}
                    self.same(self.read(wrapped), plain, (*COUNTS, "span_s"))

    @slow
    def test_order_and_rotation_change_nothing(self):
        for name, files in ALARMS.items():
            with self.subTest(name):
                parts = []
                for file, text in files.items():
                    lines = text.splitlines(keepends=True)
                    # A program rotates its log between two entries.
                    cuts = [n for n, line in enumerate(lines) if n > 0 and line[:1] == lines[-1][:1] == lines[0][:1]]
                    cut = self.dice.choice(cuts) if cuts else len(lines)
                    parts += [(f"{file}.1", "".join(lines[:cut])), (file, "".join(lines[cut:]))]
                self.dice.shuffle(parts)
                self.same(self.read(dict(parts)), self.plain(name), (*COUNTS, "span_s", "from", "nodes"))

    @slow
    def test_another_file_never_lowers_the_alarms(self):
        for run in TRUTH:
            files = list(logs_of(run).items())
            self.dice.shuffle(files)
            # The first file must be one that says what product this is.
            files.sort(key=lambda file: not file[0].startswith(("sentinel1", "haproxy", "zk3")))
            counts = [self.read(dict(files[:count])).get("alarms", 0) for count in range(1, len(files) + 1)]
            with self.subTest(run):
                self.assertEqual(counts, sorted(counts))

    @slow
    def test_one_stamp_or_token_changes_neither_span_nor_form(self):
        for name, files in SAMPLES.items():
            with self.subTest(name):
                stray = self.dice.choice(["1970-01-01T00:00:12.000Z", "2099-05-05 10:00:00,000", "2019-07-01 08:00:00"])
                more = [f"{stray} INFO cache warmed", self.dice.choice(TOKENS)]
                first, *rest = files
                changed = {first: self.with_lines(files[first], more), **{file: files[file] for file in rest}}
                self.same(self.read(changed), self.plain(name), (*COUNTS, "span_s"))

    @slow
    def test_what_is_not_known_is_null(self):
        for name, product in PRODUCTS.items():
            if name.startswith("unknown"):
                continue
            with self.subTest(name):
                only_down = log_of(product, [(n % 3 + 1, 7200 * n, None, "gone") for n in range(9)])
                found = self.read({"a.log": only_down})
                self.assertEqual([found[key] for key in ("alarms", "false_alarms", "crashes")], [9, None, None])

    @slow
    def test_an_open_alarm_is_no_crash(self):
        for name, product in PRODUCTS.items():
            with self.subTest(name):
                truth = [(n, 600 * n, 20, "false") for n in (1, 2, 3)] + [(4, 1810, None, "gone")]
                found = self.read({"a.log": log_of(product, truth)})
                self.assertEqual((found["false_alarms"], found["crashes"], found["open"] + found["planned"]), (3, 0, 1))


if __name__ == "__main__":
    main()
