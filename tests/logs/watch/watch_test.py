#!/usr/bin/env python3
"""watch follows a growing log, counts what replay counts, and leaves out the time in which the log was off."""

import gzip
import json
import os
import pty
import random
import re
import shutil
import signal
import socket
import subprocess
import time
import urllib.request
from datetime import datetime, timezone

import program
from program import ProgramTest, main
from tiers import slow

BEGIN = 1772323200
TIMEOUTS = ["--axis", "timeout=1500ms,3s,5s"]
HEADER = "time,host,seq\n"


def beats(senders, seconds, seed=1, loss=0.05, begin=0):
    """Time, sender and number of each heartbeat that arrives, a second apart; losses come in runs."""
    draw, out = random.Random(seed), []
    for sender in range(senders):
        phase, is_lost = draw.random(), False
        for number in range(begin, begin + seconds):
            is_lost = draw.random() < (0.5 if is_lost else loss)
            if not is_lost:
                out.append((BEGIN + number + phase + draw.random() / 10, f"worker-{sender}", number))
    return sorted(out)


def stamp(at):
    return datetime.fromtimestamp(at, timezone.utc).isoformat(timespec="milliseconds")


def as_log(rows):
    return "".join(f"{stamp(at)} INFO heartbeat from {who} seq={number}\n" for at, who, number in rows)


def as_table(rows):
    return HEADER + "".join(f"{stamp(at)},{who},{number}\n" for at, who, number in rows)


def alarms(answer):
    return [one["false_alarms"] for one in answer["candidates"]]


class WatchTest(ProgramTest):
    def piped(self, content, *options):
        content = content.encode() if isinstance(content, str) else content
        done = subprocess.run([program.FLATLINE, "watch", "-", *options], input=content, capture_output=True,
                              timeout=60, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.decode()

    def objects(self, content, *options):
        return [json.loads(line) for line in self.piped(content, *options, "--format", "json").splitlines()]

    def replayed(self, content, *options):
        done = self.succeed("replay", self.write("trace", content), *options, "--format", "json")
        return [row["mistakes"] for row in json.loads(done.out)]


class Counts(WatchTest):
    @slow
    def test_the_same_as_replay(self):
        # The long ones are streamed, and the short one is read from a copy.
        for content in (as_log(beats(3, 300)), as_log(beats(7, 1500)), as_table(beats(7, 1500, seed=2)),
                        gzip.compress(as_log(beats(7, 1500)).encode())):
            for options in (["--detector", "fixed_timeout", *TIMEOUTS, "--set", "dead_after=1s"],
                            ["--detector", "fixed_timeout", "--detector", "phi_normal", "--detector", "nfd_e",
                             "--interval", "1s", "--set", "timeout=2s", "--set", "window=50", "--axis", "threshold=1,8",
                             "--set", "safety_margin=50ms", "--set", "check_every=700ms"]):
                expected = self.replayed(content, *options)
                self.assertGreater(min(expected[:2]), 0)
                self.assertEqual(alarms(self.objects(content, *options)[-1]), expected)

    def test_the_same_as_replay_with_send_times(self):
        draw = random.Random(3)
        content = "seq,sent,received\n" + "".join(f"{i},{BEGIN + i}.0,{BEGIN + i + draw.random() / 2:.3f}\n"
                                                  for i in range(9000) if draw.random() > 0.03)
        for options in (["nfd_s", "--axis", "shift=400ms,1500ms"],
                        ["nfd_u", "--set", "expected_delay=250ms", "--axis", "safety_margin=100ms,1s"],
                        ["sfd", "--axis", "safety_margin=100ms,1s", "--set", "target_detection_time=2s", "--set",
                         "target_mistake_rate=0.01", "--set", "target_query_accuracy=0.99", "--set", "step=50ms"]):
            options = ["--interval", "1s", "--sent-column", "sent", "--detector", *options]
            expected = self.replayed(content, *options)
            self.assertGreater(min(expected), 0)
            self.assertEqual(alarms(self.objects(content, *options)[-1]), expected)

    def test_an_object_for_each_minute_and_a_last_one(self):
        rows = beats(3, 330)
        told = self.objects(as_log(rows), *TIMEOUTS)
        self.assertEqual(len(told), 6)
        self.assertEqual(told[-1]["at"], stamp(rows[-1][0]).replace("+00:00", "Z"))
        for sender in told[-1]["senders"]:
            own = [at for at, who, _ in rows if who == sender["name"]]
            gaps = [after - before for before, after in zip(own, own[1:])]
            self.assertEqual(sender["arrived"], len(own))
            self.assertAlmostEqual(sender["longest_silence_s"], max(gaps), delta=0.002)  # Stamps are in ms.
            self.assertEqual(sender["candidates"][0], {"detector": "fixed_timeout", "timeout": "1500ms",
                                                       "false_alarms": sum(gap > 1.5 for gap in gaps)})
        self.assertEqual(self.piped(as_log(rows), *TIMEOUTS).count("false alarms of 3 senders"), 5)

    @slow
    def test_more_senders_than_the_first_lines_show_twice(self):
        rows = beats(5000, 3, loss=0)
        unnamed = as_log(rows).replace("heartbeat from ", "").replace(" seq", " hb n")
        for content in (as_table(rows), as_log(rows), unnamed):
            self.assertEqual(len(self.objects(content, *TIMEOUTS)[-1]["senders"]), 5000)

    def test_time_in_which_all_are_silent_is_left_out(self):
        content = as_log(beats(4, 100, loss=0) + beats(4, 100, seed=2, loss=0, begin=700))
        options = [*TIMEOUTS, "--detector", "fixed_timeout", "--detector", "nfd_e", "--interval", "1s",
                   "--set", "window=10", "--set", "safety_margin=1s"]
        last = self.objects(content, *options)[-1]
        self.assertEqual(alarms(last), [0, 0, 0, 0])
        self.assertAlmostEqual(last["log_off_s"], 600, delta=1)
        self.assertIn("The log was off once, for 10m", self.piped(content, *TIMEOUTS))
        self.assertEqual(alarms(self.objects(content, *TIMEOUTS, "--off-after", "1h")[-1]), [4, 4, 4])

    def test_the_silence_of_the_only_sender_counts_unless_a_file_begins(self):
        before, after = beats(1, 100, loss=0), beats(1, 100, loss=0, begin=700)
        self.assertEqual(alarms(self.objects(as_table(before + after), *TIMEOUTS)[-1]), [1, 1, 1])
        self.assertEqual(alarms(self.objects(as_table(before) + as_table(after), *TIMEOUTS)[-1]), [0, 0, 0])

    def test_a_promise_needs_enough_quiet_time(self):
        # None seen proves less than 3.69: 10 senders need 1329 s for one in an hour.
        options = [*TIMEOUTS, "--at-most", "1/1h"]
        told = self.objects(as_log(beats(10, 1500, loss=0)), *options)
        self.assertEqual([one["promise"] for one in told], [None] * 22 + ["timeout=1500ms"] * 3)
        self.assertIsNone(self.objects(as_log(beats(10, 1500, loss=0)), *options, "--within", "1s")[-1]["promise"])

    def test_a_promise_after_an_alarm_has_a_margin_for_repeated_looks(self):
        # One alarm proves less than 5.57 at one look, and less than 6.66 at any: 2,006 s and 2,397 s.
        rows = [row for row in beats(10, 2500, loss=0) if row[1] != "worker-3" or not 100 < row[2] < 110]
        told = self.objects(as_table(rows), "--axis", "timeout=5s", "--at-most", "1/1h")
        within = [one["candidates"][0]["false_alarms_per_node_month_hi"] <= 720 for one in told]
        self.assertEqual(within.index(True), 33)
        self.assertEqual([bool(one["promise"]) for one in told], [False] * 39 + [True] * 3)

    @slow
    def test_common_silences_that_recur_stand_against_a_promise(self):
        def silent(*begins):
            return as_table(row for row in beats(3, 3000, loss=0) if not any(0 <= row[2] - at < 30 for at in begins))

        options = ["--axis", "timeout=5s,40s", "--at-most", "2/1h"]
        self.assertEqual(self.objects(silent(900), *options)[-1]["promise"], "timeout=5s")
        self.assertEqual(self.objects(silent(900, 1800), *options)[-1]["promise"], "timeout=40s")
        self.assertEqual(self.objects(silent(900, 1800), *options, "--off-after", "20s")[-1]["promise"], "timeout=5s")

    def test_a_damaged_line_is_left_out_and_named(self):
        lines = as_table(beats(2, 100, loss=0)).splitlines(keepends=True)
        lines[50] = "2026-03\n"
        last = self.objects("".join(lines), *TIMEOUTS)[-1]
        self.assertEqual(sum(one["arrived"] for one in last["senders"]), 199)
        self.assertIn("stdin:51", " ".join(last["notes"]))

    def test_a_line_from_the_future_is_left_out(self):
        rows = beats(2, 400, loss=0)
        rows[300] = (rows[300][0] + 86400 * 365, *rows[300][1:])
        last = self.objects(as_log(rows), *TIMEOUTS)[-1]
        self.assertEqual((sum(one["arrived"] for one in last["senders"]), last["log_off_s"]), (799, 0))

    def test_a_very_long_line_and_zero_bytes_end_nothing(self):
        lines = as_log(beats(2, 3000, loss=0)).encode().splitlines(keepends=True)
        for place in (100, 5900):
            text = b"".join(lines[:place]) + b"x" * 1_200_000 + b"\n" + b"".join(lines[place:])
            last = self.objects(text, *TIMEOUTS)[-1]
            self.assertEqual(sum(one["arrived"] for one in last["senders"]), 6000)
            self.assertIn(f"longer than 1 MiB are cut (1), first line {place + 1}", " ".join(last["notes"]))
        # A writer that does not append leaves a hole in a log that was emptied.
        for zeros in (100, 2_000_000):
            text = bytes(zeros) + b"".join(lines[:50]) + bytes(zeros) + b"".join(lines[50:])
            last = self.objects(text, *TIMEOUTS)[-1]
            self.assertEqual(sum(one["arrived"] for one in last["senders"]), 6000)

    def test_senders_and_words_that_appear_late(self):
        lines = as_log([(at, "alpha", number) for at, _, number in beats(1, 6000, loss=0)]).splitlines(keepends=True)
        lines[-10:] = [line.replace("alpha", "beta") for line in lines[-10:]]
        lines[-1] = lines[-1].replace("heartbeat", "got a heartbeat")
        last = self.objects("".join(lines), *TIMEOUTS)[-1]
        self.assertEqual([(one["name"], one["arrived"]) for one in last["senders"]], [("alpha", 5990), ("beta", 9)])
        self.assertIn("first in line 6000", " ".join(last["notes"]))

    def test_a_slower_beat_is_no_log_that_is_off(self):
        rows = [row for row in beats(2, 400, loss=0) if row[2] < 100 or row[2] % 15 == 0]
        self.assertEqual(alarms(self.objects(as_log(rows), "--axis", "timeout=10s")[-1]), [36])

    def test_refusals(self):
        self.refuse(4, ["watch", "missing.log"], "missing.log")
        self.refuse(3, ["watch", "-"], "no heartbeat")
        self.refuse(2, ["watch", "-", "--axis", "timout=3s,5s"], "timeout")
        self.refuse(2, ["watch", "-", "--metrics", "localhost"], "port")


class Live(WatchTest):
    def start(self, path, *options, stdout=subprocess.PIPE):
        self.process = subprocess.Popen([program.FLATLINE, "watch", path, *options, "--metrics", "0"], text=True,
                                        cwd=self.folder, stdin=subprocess.PIPE, stdout=stdout, stderr=subprocess.PIPE)
        self.addCleanup(self.process.__exit__, None, None, None)
        self.addCleanup(self.process.kill)
        self.url = re.search(r"http://127\.0\.0\.1:\d+/metrics", self.process.stderr.readline()).group()

    def scrape(self):
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(self.url, timeout=20) as answer:
            return answer.read().decode()

    def wait_for(self, count):
        for _ in range(300):
            metrics = self.scrape()
            if sum(map(int, re.findall(r"(?m)^flatline_heartbeats_total\{.*\} (\d+)$", metrics))) == count:
                return metrics
            time.sleep(0.05)
        return self.fail(f"{count} heartbeats are not counted:\n{metrics}")

    def last_object(self):
        self.process.send_signal(signal.SIGTERM)
        out, _ = self.process.communicate(timeout=20)
        self.assertEqual(self.process.returncode, 0)
        return json.loads(out.splitlines()[-1])

    def append(self, text):
        with (self.folder / "beats.log").open("a") as file:
            file.write(text)

    @slow
    def test_a_file_is_followed_through_rotations_and_scrapes_change_nothing(self):
        rows = beats(200, 50)
        cuts = [0, 10, 500, 6000, 7000, 8000, len(rows)]
        self.start(self.write("beats.log", ""), *TIMEOUTS, "--format", "json")
        with socket.create_connection(("127.0.0.1", int(self.url.split(":")[2].split("/")[0]))):  # It says nothing.
            for number, (first, end) in enumerate(zip(cuts, cuts[1:])):
                if number == 3:
                    (self.folder / "beats.log").rename(self.folder / "beats.log.1")
                if number == 4:
                    self.write("beats.log", "")
                text = as_log(rows[first:end])
                self.append(text[:-20])
                self.scrape()
                self.append(text[-20:])
                self.wait_for(end)
        self.assertEqual(alarms(self.last_object()), self.replayed(as_log(rows), "--detector=fixed_timeout", *TIMEOUTS))

    def test_a_new_file_that_begins_later(self):
        self.start(self.write("beats.log", as_log(beats(1, 20, loss=0))), *TIMEOUTS, "--format", "json")
        self.wait_for(20)
        (self.folder / "beats.log").unlink()
        self.append(as_log(beats(1, 20, loss=0, begin=50)))
        self.wait_for(40)
        self.assertEqual(alarms(self.last_object()), [0, 0, 0])

    @slow
    def test_lines_without_a_time_count_when_they_arrive(self):
        self.start("-", "--axis", "timeout=400ms,1m", "--format", "json")
        for count in (10, 20):
            self.process.stdin.write("heartbeat from db-1\n" * 10)
            self.process.stdin.flush()
            self.wait_for(count)
            time.sleep(0.5)
        self.assertEqual(alarms(self.last_object()), [1, 0])

    def test_metrics(self):
        rows = [(at, who.replace("worker-1", 'w\\"1'), number) for at, who, number in beats(2, 50)]
        self.start(self.write("beats.log", as_table(rows)), *TIMEOUTS, "--at-most", "1/month")
        metrics = self.wait_for(len(rows))
        self.assertIn('flatline_false_alarms_total{sender="worker-0",detector="fixed_timeout",timeout="3s"}', metrics)
        self.assertIn('sender="w\\\\\\"1"', metrics)
        if shutil.which("promtool"):
            subprocess.run(["promtool", "check", "metrics"], input=metrics, text=True, check=True)
        with socket.create_connection(("127.0.0.1", int(self.url.split(":")[2].split("/")[0])), timeout=20) as client:
            client.sendall(b"HEAD /metrics HTTP/1.1\r\n\r\n")
            with client.makefile("rb") as answer:
                self.assertRegex(answer.read(), rb"(?s)^HTTP/1.1 200 OK.*Content-Length: [1-9].*close\r\n\r\n$")

    def test_a_terminal_gets_a_table_that_updates(self):
        screen, terminal = pty.openpty()
        self.addCleanup(os.close, screen)
        self.start(self.write("beats.log", as_log(beats(2, 200))), stdout=terminal)
        os.close(terminal)
        self.assertRegex(os.read(screen, 4096).decode(), r"^\x1b\[H\x1b\[J\d+ heartbeats of 2 senders")


if __name__ == "__main__":
    main()
