#!/usr/bin/env python3
"""Logs of small monitors and scripts: dates in other languages, names with blanks, and no names at all."""

import json
import random
from datetime import datetime, timedelta

from program import ProgramTest, main

MONDAY = datetime(2026, 6, 8)


def outages(count):
    """When each began and ended. Some lie more than a day apart."""
    draw = random.Random(2)
    time = MONDAY
    for _ in range(count):
        time += timedelta(seconds=draw.randrange(8000, 120_000))
        yield time, time + timedelta(seconds=draw.randrange(10, 200))


class Logs(ProgramTest):
    def inspect(self, lines, *options):
        self.write("x.log", "".join(line + "\n" for line in lines))
        return json.loads(self.succeed("inspect", "x.log", *options, "--format", "json", "-q").out)


class Dates(Logs):
    def test_a_tuesday_is_not_march(self):
        times = [MONDAY + timedelta(minutes=20 * n) for n in range(216)]
        for days, form in (("lun. mar. mer.", "{w} {t.day} juin 2026 {t:%T} CEST"),
                           ("lundi mardi mercredi", "{w} {t.day} juin 2026, {t:%T}"),
                           ("lun mar mié", "{w} {t:%d} jun 2026 {t:%T}"),
                           ("lunes martes miércoles", "{w}, {t.day} de junio de 2026 {t:%T}"),
                           ("lun mar mer", "{w} {t.day} giu 2026, {t:%T}, CEST"),
                           ("lun mar mer", "{w} giu {t.day} {t:%T} CEST 2026"),
                           ("segunda-feira terça-feira quarta-feira", "{w}, {t.day} de junho de 2026 {t:%T}"),
                           ("luni marți miercuri", "{w} {t.day} iunie 2026, {t:%T} +0300"),
                           ("lun. mar. mer.", "{w} {t:%d.%m.%Y %T}")):
            with self.subTest(form):
                found = self.inspect(form.format(w=days.split()[t.weekday()], t=t) + " heartbeat" for t in times)
                self.assertEqual((found["senders"][0]["arrived"], round(found["span_s"]), found["doubts"]),
                                 (216, 215 * 1200, []))

    def test_lines_that_fill_a_silence_give_a_doubt(self):
        # The real silence is far longer than the day whose times cannot be read.
        times = [MONDAY + timedelta(minutes=20 * n) for n in range(3000) if not 1500 < n < 2200]
        found = self.inspect(f"{'some day' if t.date() == times[200].date() else t} heartbeat" for t in times)
        self.assertIn("72 lines within the silences", " ".join(found["doubts"]))


class Names(Logs):
    HOSTS = ("Mail Server (192.0.2.7)", "File Server (192.0.2.8)", "back office nas (nas.example)",
             "192.0.2.9 (192.0.2.9)")

    def lines(self, hosts, has_ups=True):
        for number, (down, up) in enumerate(outages(12)):
            yield f"[{down}] ALERT {hosts[number % len(hosts)]} is DOWN"
            if has_ups:
                yield f"[{up}] {hosts[number % len(hosts)]} is UP"

    def test_names_with_blanks_and_addresses(self):
        for hosts in (self.HOSTS, self.HOSTS[:2], ("Mail Server", "File Server", "Camera 2", "Switch 2"),
                      ("db-1 [192.0.2.1]", "db-2 [192.0.2.2]")):
            for options in ((), ("--down", "{node} is DOWN", "--up", "{node} is UP")):
                with self.subTest(hosts, options=options):
                    found = self.inspect(self.lines(hosts), *options)
                    self.assertEqual((found["false_alarms"], found["nodes"]), (12, len(hosts)))
        self.inspect(self.lines(self.HOSTS))
        self.assertIn("Mail Server (192.0.2.7)", self.succeed("inspect", "x.log").out)

    def test_words_that_vary_are_no_part_of_a_name(self):
        for down, up in (("FIRING {name}", "RESOLVED {name}"), ("Thread-{n} {name}", "Thread-{n}1 {name}"),
                         ("pid{n} {name} router", "pid{n}1 {name} router"),
                         ("INFO {n} {name} (192.0.2.1)", "INFO {n}1 {name} (192.0.2.1)"),
                         ("{name} (192.0.2.1:4{n:04})", "{name} (192.0.2.1:5{n:04})")):
            lines = [f"{time} {form.format(name=('Shop', 'Wiki', 'Blog')[n % 3], n=n)} is {state}"
                     for n, times in enumerate(outages(12))
                     for time, form, state in zip(times, (down, up), ("DOWN", "UP"))]
            for options in ((), ("--down", "{node} is DOWN", "--up", "{node} is UP")):
                with self.subTest(down, options=options):
                    found = self.inspect(lines, *options)
                    self.assertEqual((found["false_alarms"], found["nodes"]), (12, 3))

    def test_a_log_without_returns(self):
        found = self.inspect(self.lines(self.HOSTS, has_ups=False))
        self.assertEqual((found["alarms"], found["nodes"], found["false_alarms"]), (12, 4, None))

    def test_a_line_that_nearly_fits_gives_a_doubt(self):
        lines = list(self.lines(self.HOSTS)) + ["[2026-07-01 00:00:00] Mail Server (192.0.2.7) is now down"]
        for options in ((), ("--down", "{node} is DOWN", "--up", "{node} is UP")):
            self.assertIn("nearly fit an alarm are left out (1, first x.log:25",
                          " ".join(self.inspect(lines, *options)["doubts"]))

    def test_an_error_quotes_the_nearest_line(self):
        self.inspect(["[2026-06-01 00:00:00] the monitor is starting"] + list(self.lines(self.HOSTS)))
        self.refuse(3, ["inspect", "x.log", "--down", "{node} is down"], "x.log:2", "(192.0.2.7) is DOWN")


class OneLink(Logs):
    def test_lines_without_a_name(self):
        lengths = [(up - down).total_seconds() for down, up in outages(8)]
        for forms in (("Down,no carrier,{:%T,%F}", "Up,{:%T,%F}"),
                      ("{:%F,%T},DOWN", "{:%F,%T},UP"),
                      ("{:%d.%m.%Y;%T};Down;timeout", "{:%d.%m.%Y;%T};Up"),
                      ("{:%F %T} Link down: no route", "{:%F %T} Link up: all is well"),
                      ("Down {:%F %T}", "Up {:%F %T}"),
                      ("[{:%F %T}] Connection lost", "[{:%F %T}] Connection restored"),
                      ("{:%F %T} | DOWN", "{:%F %T} | UP, was DOWN for a while"),
                      ("{:%F %T} went from Up to Down", "{:%F %T} went from Down to Up"),
                      ("Internet is offline at {:%a %b %d %T %Y}", "Internet is online at {:%a %b %d %T %Y}")):
            with self.subTest(forms):
                found = self.inspect(form.format(time) for times in outages(8) for form, time in zip(forms, times))
                self.assertEqual((found["lengths_s"], found["nodes"]), (lengths, 1))

    def test_patterns_without_a_node_match_whole_words(self):
        lines = [line for down, up in outages(5) for line in (
            f"{down} Down", f"{down + timedelta(seconds=1)} Update of the Download", f"{up} Up")]
        found = self.inspect(lines, "--down", "Down", "--up", "Up")
        self.assertEqual(found["lengths_s"], [(up - down).total_seconds() for down, up in outages(5)])
        self.refuse(3, ["inspect", "x.log", "--down", "{node} Down", "--up", "is Up"], "which node")

    def test_a_probe_that_repeats_its_state_gives_heartbeats(self):
        found = self.inspect(f"{MONDAY + timedelta(minutes=n)} link is {'down' if n % 50 == 7 else 'up'}"
                             for n in range(300))
        self.assertEqual(found["kind"], "heartbeats")


if __name__ == "__main__":
    main()
