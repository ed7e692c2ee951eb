#!/usr/bin/env python3
"""Nothing is dropped in silence: each command says what it took for a crash, left out or guessed."""

import gzip
import json
import random
from datetime import datetime, timedelta

from program import ProgramTest, flowing, main
from tiers import slow

BEGIN = datetime(2026, 3, 2, 9)
EPOCH = 1790000000


def at(second):
    return f"{BEGIN + timedelta(seconds=second):%Y-%m-%d %H:%M:%S}"


def lines(texts):
    return "".join(text + "\n" for text in texts)


def workers(away=range(0)):
    """Two workers beat every 10 s for 6 hours. Each is silent for 40 s and 70 s, and w1 also while it is away."""
    beats = [t for t in range(0, 21600, 10) if not 500 < t < 540 and not 15000 < t < 15070]
    return "worker,timestamp\n" + lines(f"{name},{EPOCH + t}" for name in ("w1", "w2") for t in beats
                                        if name == "w2" or t not in away)


def collections(begin, stamp, first=0):
    """A pause every 25 s. `stamp` takes the date and the uptime."""
    return lines(stamp(BEGIN + timedelta(seconds=begin + 25 * n + 5), 25 * n + 5, n) for n in range(first, first + 12))


def unified(date, uptime, number):
    return f"[{date:%Y-%m-%dT%H:%M:%S}.000+0000][gc] GC({number}) Pause Young (Normal) 9M->3M(64M) {number + 9}.000ms"


def hotspot(date, uptime, number):
    return (f"{date:%Y-%m-%dT%H:%M:%S}.000+0000: {uptime}.000: [GC (Allocation Failure) 8064K->840K(131008K), "
            f"0.0{number + 10}0000 secs]")


class Reading(ProgramTest):
    def inspect(self, *files):
        return json.loads(self.succeed("inspect", *files, "--format", "json", "-q").out)

    def said(self, *arguments):
        done = self.flatline(*arguments, "-q")
        self.assertIn(done.code, (0, 10), done)
        return flowing(done.out)


class Crashes(Reading):
    @slow
    def test_a_crash_is_named_and_shapes_nothing(self):
        self.write("whole.csv", workers())
        self.write("gap.csv", workers(range(3010, 10200)))
        for command in ("inspect", "fit", "tune"):
            with self.subTest(command):
                self.assertIn("One silence of 2 h is taken for a crash, and is no false alarm (w1, line 300)",
                              self.said(command, "gap.csv"))
        fitted = json.loads(self.succeed("fit", "gap.csv", "--target", "w1", "--format", "json", "-q").out)
        self.assertAlmostEqual(fitted["observed_s"], 21590 - 7190, delta=1)
        self.assertLess(fitted["sender_stalls"]["length_s"]["max"], 70)
        whole, gap = (self.said("tune", name) for name in ("whole.csv", "gap.csv"))
        self.assertNotIn("crash, and", whole)
        self.assertEqual(gap.split(". ")[1].split(".")[0], whole.split(".")[0])

    def test_the_numbers_of_a_crash_are_no_losses(self):
        self.write("x.csv", "seq,timestamp\n" + lines(f"{n},{EPOCH + 10 * n}" for n in range(2000)
                                                      if n != 50 and not 400 <= n < 1400))
        loss = json.loads(self.succeed("fit", "x.csv", "--format", "json", "-q").out)["loss"]
        self.assertEqual((loss["sent"], loss["lost"]), (1000, 1))

    def test_the_rule_follows_the_interval(self):
        hours = [hour for hour in range(180) if hour % 6 != 5]
        self.write("x.csv", "time\n" + lines(at(3600 * hour) for hour in hours))
        said = self.said("tune", "x.csv")
        self.assertIn("The longest silence was 2 h", said)
        self.assertNotIn("taken for", said)
        self.write("x.csv", "time\n" + lines(at(3600 * hour) for hour in hours + [200, 201, 230]))
        self.assertIn("2 silences of more than 10 h are taken for crashes", self.said("inspect", "x.csv"))

    def test_a_sender_that_never_comes_back(self):
        self.write("x.csv", workers(range(18000, 30000)))
        self.assertIn("w1 is not heard in the last 60 min", self.said("inspect", "x.csv"))


class Runs(Reading):
    def test_the_time_between_two_runs_is_not_watched(self):
        start = "[2026-03-0{}T09:00:00.000+0000][gc] Using G1\n".format
        for name, (first, second) in {
            "first line": (start(2) + collections(0, unified), start(3) + collections(86400, unified, 1)),
            "numbers": (collections(0, unified), collections(86400, unified)),
            "uptime": (collections(0, hotspot), collections(86400, hotspot)),
        }.items():
            self.write("gc.log.0", first)
            self.write("gc.log", second)
            self.write("both.log", first + second)
            for files in (["gc.log", "gc.log.0"], ["both.log"]):
                with self.subTest(name, files=files):
                    found = self.inspect(*files)
                    self.assertAlmostEqual(found["span_s"], 550, delta=1)
                    self.assertIn("does not count as watched", " ".join(found["reading"]))
        fitted = json.loads(self.succeed("fit", "both.log", "--format", "json", "-q").out)
        self.assertAlmostEqual(fitted["parameters"]["mean_time_between_s"]["value"], 25, delta=2)
        self.assertIn("does not count as watched", self.said("tune", "both.log"))

    def test_the_header_of_openj9_begins_a_run(self):
        def ends(date, uptime, number):
            return f'<exclusive-end id="{number}" timestamp="{date:%Y-%m-%dT%H:%M:%S}.000" durationms="58.3" />'

        self.write("gc.xml", "".join('<verbosegc version="1">\n' + collections(begin, ends) for begin in (0, 86400)))
        self.assertAlmostEqual(self.inspect("gc.xml")["span_s"], 550, delta=1)

    @slow
    def test_a_product_logs_its_start_and_its_stop(self):
        for pause, stop, start in (
                ("JvmPauseMonitor: pause of approximately 1100ms", "NameNode: SHUTDOWN_MSG: ",
                 "NameNode: STARTUP_MSG: "),
                ("GCInspector.java:1 - G1 Young Generation GC in 300ms.", "Gossiper.java:1 - Announcing shutdown",
                 "YamlConfigurationLoader.java:1 - Configuration location: file:/a"),
                ("WARN o.e.m.j.JvmGcMonitorService [a] [gc][young][1][2] duration [1s]", "[a] stopping ...",
                 "[a] version[8.1.0], pid[7], build[tar/1/2022-01-06T21:30:50Z]")):
            first, second = (lines(f"{at(day + t)} {pause}" for t in (100, 200, 300)) for day in (0, 86400))
            stops, starts = f"{at(1000)} {stop}\n", f"{at(86400)} {start}\n"
            foreign = f"{at(86400)} Silo starting with GC settings\n"
            for between, span in ((stops + starts, 1200), (starts, 500), (foreign, 86600)):
                with self.subTest(between):
                    self.write("a.log", first + between + second)
                    self.assertAlmostEqual(self.inspect("a.log")["span_s"], span, delta=2)
            self.write("a.log.1", first + stops)
            self.write("a.log", starts + second)
            self.assertAlmostEqual(self.inspect("a.log", "a.log.1")["span_s"], 1200, delta=2)

    def test_only_a_missing_part_of_one_run_is_not_watched(self):
        for stamp in (unified, hotspot):
            self.write("gc.log.0", collections(0, stamp))
            for first, span in ((12, 575), (900, 550)):
                with self.subTest(stamp.__name__, first=first):
                    self.write("gc.log", collections(0, stamp, first))
                    self.assertAlmostEqual(self.inspect("gc.log", "gc.log.0")["span_s"], span, delta=3)


class Guesses(Reading):
    def test_every_answer_shows_a_line(self):
        self.write("x.log", lines([f"{at(0)} starting"] + [f"{at(n)} probe OK" for n in range(150)]))
        shown = f'Lines like line 2 are taken for heartbeats: "{at(0)} probe OK"'
        for command in ("inspect", "fit", "tune"):
            with self.subTest(command):
                said = self.said(command, "x.log")
                self.assertIn(shown, said)
                self.assertIn("1 line was left out", said)
        replayed = self.succeed("replay", "x.log", "--detector", "fixed_timeout", "--set", "timeout=3s")
        self.assertIn(shown, flowing(replayed.err))

    def test_a_guessed_sender_shows_the_columns(self):
        self.write("x.csv", lines(f"{at(n)},192.0.2.{host},OK,1.5" for n in range(60) for host in (1, 9)))
        self.assertIn(f'here of 192.0.2.1: "{at(0)} | 192.0.2.1 | OK | 1.5"', self.said("inspect", "x.csv"))

    def test_a_zookeeper_client_without_a_session_does_not_pause(self):
        line = "{} INFO Client session timed out, have not heard from server in 3600ms for sessionid {}, closing"
        self.write("zk.log", lines(line.format(at(60 * n), "0x1a" if n < 2 else "0x0") for n in range(5)))
        self.assertIn("2 pauses", self.said("inspect", "zk.log"))

    def test_the_word_heartbeat_does_not_outvote_the_log(self):
        for state in ("Standby is serving - heartbeat suspended.", "heartbeat skipped"):
            with self.subTest(state):
                self.write("x.log", lines(f"[{at(1800 * n)}] " + (state if 60 <= n < 72 else "OK - lease confirmed.")
                                          for n in range(160)))
                found = self.inspect("x.log")
                self.assertEqual(found["senders"][0]["arrived"], 148)
                self.assertIn("Other lines speak of heartbeats", " ".join(found["doubts"]))
        self.write("x.log", lines(f"{at(n)} " + ("request OK" if n % 5 else "heartbeat") for n in range(200)))
        found = self.inspect("x.log")
        self.assertEqual((found["senders"][0]["arrived"], found["doubts"]), (40, []))

    def test_an_address_behind_the_time_is_no_fraction(self):
        self.write("x.csv", lines(f"{at(60 * n + host)},192.0.2.{host},"
                                  + ("FAILED,-1" if host == 9 and 20 <= n < 30 else "OK,1.5")
                                  for n in range(60) for host in (1, 9)))
        found = self.inspect("x.csv")
        self.assertEqual([(one["name"], one["arrived"], one["silences_s"]) for one in found["senders"]],
                         [("192.0.2.1", 60, []), ("192.0.2.9", 50, [660])])
        self.assertIn("here of 192.0.2.1", found["reading"][0])

    def test_what_the_file_does_not_bear_out(self):
        draw = random.Random(1)
        chance = sorted(draw.randrange(3000) for _ in range(200))
        for doubt, content in {
            "no regular interval": lines(f"{at(second)} user typed ping" for second in chance),
            "take turns": "time,shop\n" + lines(f"{at(5 * n)},{('east', 'west')[n % 2]}" for n in range(200)),
            "several addresses": lines(f"{at(60 * n)},192.0.2.{1 + (n in (1, 3, 5))},OK,1.5" for n in range(200)),
            "may be none": lines(f"{at(n)} db-{n % 2},OK,1" for n in range(200)),
            "seem to tell of a failure": lines(f"{at(n)} heartbeat overdue" for n in range(200)),
            "lines before line": lines(f"{at(n)} " + ("copied one" if n < 150 else "heartbeat") for n in range(200)),
        }.items():
            with self.subTest(doubt):
                self.write("x", content)
                self.assertIn(doubt, " ".join(self.inspect("x")["doubts"]))


class Files(Reading):
    def test_tune_says_all_that_inspect_says(self):
        beats = [f"{at(n)} heartbeat from w-{w}" for n in range(120) for w in range(4)]
        beats += [f"{at(120)} heartbeat from w-9"] + [f"{at(121 + n)} heartbeat from w-1 failed" for n in range(5)]
        self.write("a.log", lines(["1970" + beats[0][4:]] + beats))
        self.write("b.log", lines(f"{at(n * n)} copied {n} blocks" for n in range(30)))
        found = self.inspect("a.log", "b.log")
        self.assertEqual(len(found["doubts"]), 2)
        self.assertIn("No heartbeats were taken from b.log.", found["reading"])
        done = self.flatline("tune", "a.log", "b.log")
        for sentence in found["doubts"] + found["reading"]:
            self.assertIn(sentence, flowing(done.out))
        self.assertIn("left out: w-9", flowing(done.err))

    @slow
    def test_tune_makes_each_remark_once(self):
        self.write("a.csv", workers(range(3010, 3030)))
        said = flowing(self.flatline("tune", "a.csv").err)
        self.assertEqual(said.count("a.csv: no send times"), 1, said)
        for sender in ("w1", "w2"):
            self.assertRegex(said, f"a.csv, {sender}: [0-9,]+ heartbeats")

    def test_short_senders_count_together(self):
        self.write("x.log", lines(f"{at(n)} heartbeat from w-{w}" for n in range(90) for w in range(4)))
        said = self.said("tune", "x.log")
        self.assertIn("heartbeats of 4 hosts", said)
        self.assertIn("The record covers only", said)
        self.write("x.log", lines(f"{at(n)} heartbeat from w-{w}" for n in range(20) for w in range(4)))
        self.refuse(3, ["tune", "x.log"], "4 senders are too few")

    def test_what_follows_a_gzip_stream(self):
        first, second = (lines(f"{at(n)} heartbeat" for n in range(begin, begin + 50)).encode() for begin in (0, 50))
        packed = gzip.compress(first)
        for rest, arrived in ((second, 100), (bytes(700), 50), (bytes(700) + gzip.compress(second), 100)):
            self.write("x.gz", packed + rest)
            self.assertEqual(self.inspect("x.gz")["senders"][0]["arrived"], arrived)
        for content, reason in ((packed + gzip.compress(second)[1:], "neither gzip nor text"),
                                (second + packed, "a gzip stream begins within the text")):
            self.write("x.gz", content)
            self.refuse(3, ["inspect", "x.gz"], reason)

    @slow
    def test_a_configuration_leads_to_check(self):
        for name, content in {
            "patroni.yml": "scope: db\nbootstrap:\n  dcs:\n    ttl: 30\n    loop_wait: 10\n    retry_timeout: 10\n",
            "sentinel": "sentinel monitor db 192.0.2.1 6379 2\nsentinel down-after-milliseconds db 5000\n",
            "unknown.conf": "colour = blue\nsize = large\n",
        }.items():
            self.write(name, content)
            for command in ("tune", "inspect", "fit"):
                with self.subTest(name, command=command):
                    self.refuse(3, [command, name], f"flatline check {name}")

    def test_a_large_file_is_announced(self):
        with open(self.folder / "x.csv", "wb") as file:
            file.truncate(120_000_000)
        self.assertIn("120 MB may take minutes", flowing(self.flatline("tune", "x.csv").err))


if __name__ == "__main__":
    main()
