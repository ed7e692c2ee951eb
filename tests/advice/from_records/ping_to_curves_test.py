#!/usr/bin/env python3
"""The way from a recording to a setting: fit, the sweep of its scenario, and tune on ordinary recordings."""

import datetime
import random
import re
import shlex

from program import SOURCE, ProgramTest, flowing, main
from tiers import slow

START = 1_790_000_000


def ping(seed, count=3600, interval=1.0012, base_ms=23, outages=((811, 3), (2204, 7), (3050, 2))):
    """A log of ping -D with queues that come and go, rare loss, and outages of some pings each."""
    draw, busy, lines = random.Random(seed), False, ["PING 192.0.2.10 (192.0.2.10) 56(84) bytes of data."]
    for seq in range(1, count + 1):
        busy = bool(outages) and draw.random() < (0.93 if busy else 0.006)
        if outages and (draw.random() < 0.005 or any(first <= seq < first + length for first, length in outages)):
            continue
        rtt = base_ms + draw.lognormvariate(0.3, 0.6) + (draw.lognormvariate(4, 0.7) if busy else 0)
        lines.append(f"[{START + seq * interval + rtt / 1000:.6f}] 64 bytes from 192.0.2.10: icmp_seq={seq} ttl=54 "
                     f"time={rtt:.{1 if rtt < 100 else 0}f} ms")
    return "\n".join(lines) + "\n"


def stamp(seconds):
    return datetime.datetime.fromtimestamp(START + seconds, datetime.timezone.utc).isoformat(timespec="milliseconds")


def arrivals(gaps_by_sender):
    rows = []
    for sender, gaps in gaps_by_sender.items():
        now = 0
        for gap in gaps:
            now += gap
            rows.append((now, sender))
    return "time,host\n" + "".join(f"{stamp(at)},{sender}\n" for at, sender in sorted(rows))


def skipping_job():
    """The gaps of a job that runs every 5 minutes, a little late, and now and then skips several runs."""
    draw = random.Random(3)
    skipped = {*range(11, 15), *range(60, 67), *range(100, 109), *range(125, 134), *range(150, 159)}
    times = [300 * run + abs(draw.gauss(0, 40)) for run in range(340) if run not in skipped]
    return [later - earlier for earlier, later in zip(times, times[1:])]


class Recordings(ProgramTest):
    def text(self, *arguments):
        done = self.flatline(*arguments, "--format", "table")
        self.assertIn(done.code, (0, 10, 12), done)
        return flowing(done.out)


class Fit(Recordings):
    @slow
    def test_the_answer_fits_one_screen_and_the_page_keeps_the_tables(self):
        traces = SOURCE / "scenarios/traces"
        for number, file in enumerate([self.write("ping.log", ping(1)), *sorted(traces.iterdir())]):
            done = self.succeed("fit", str(file), "--format", "table", "--out", f"f{number}")
            self.assertLessEqual(len((done.out + done.err).splitlines()), 24, done)
            self.assertIn(f"flatline sweep f{number}/scenario.json", done.out)
            self.assertNotIn("Fitted numbers", done.out)
            self.assertIn("Fitted numbers", (self.folder / f"f{number}/report.html").read_text(encoding="utf-8"))

    @slow
    def test_an_ordinary_ping_agrees_and_fails_no_assumption_that_matters(self):
        texts = [self.text("fit", self.write(f"p{seed}.log", ping(seed))) for seed in range(10)]
        self.assertLessEqual(sum("does not agree" in text for text in texts), 1)
        self.assertEqual([text for text in texts if re.search("FALSE (no clock|the delay|successive)", text)], [])

    def test_the_scenario_has_round_values_and_a_line_for_pauses_that_works(self):
        self.succeed("fit", self.write("ping.log", ping(1)), "--out", "f")
        text = (self.folder / "f/scenario.json").read_text(encoding="utf-8")
        self.assertIn('"interval": ["500ms", "1s", "2s"]', text)
        self.assertNotRegex(re.sub(r"//.*", "", text), r"\d\.\d*[1-9]\d{3}")
        self.assertIn("A ping sees no pause of your own process", text)
        self.write("f/own.json", re.sub(r'// ("faults"|{"stall")', r"\1", text))
        self.assertIn("stall", self.succeed("validate", "f/own.json", "--resolved").out)


class SweepOfAFit(Recordings):
    @slow
    def test_it_draws_the_end_of_the_record_and_proposes_a_tune_that_runs(self):
        self.succeed("fit", self.write("my ping.log", ping(1)), "--out", "f")
        for targets in [], ["--within", "30s", "--at-most", "1/day"]:
            done = self.flatline("sweep", "f/scenario.json", "--why", "--out", "s", *targets)
            self.assertIn("rests on the fitted model alone", flowing(done.out))
            self.assertNotIn("duration", done.out)
            command = shlex.split(re.search(r"flatline (tune .*)", done.out)[1])
            self.assertEqual(command, ["tune", "my ping.log", *targets])
        self.assertIn("cautious", self.text(*command))
        chart = (self.folder / "s/latency_mistakes.svg").read_text(encoding="utf-8")
        self.assertIn("too rare for the record", chart)
        self.assertEqual((chart.count(' spread"'), chart.count(' whisker"')), (1, 0))


class Tune(Recordings):
    @slow
    def test_a_steady_delay_does_not_lengthen_the_survived_pause(self):
        for base_ms in 10, 280, 650, 1100:
            file = self.write("ping.log", ping(2, 1500, 0.2, base_ms, ()))
            # The pause begins up to one interval after a ping.
            self.assertRegex(self.text("tune", file, "--survives", "1s"), r"^Set timeout to 1\.[2-5] s")

    @slow
    def test_a_job_that_skips_runs_is_replayed_also_beside_an_odd_sender(self):
        for others in {}, {"odd": [40] * 3}:
            file = self.write("job.csv", arrivals({"job": skipping_job(), **others}))
            text = self.text("tune", file, "--within", "30m")
            self.assertNotIn("No setting meets", text)
            self.assertNotIn("survives no pause", text)

    @slow
    def test_a_fit_that_disagrees_says_so_where_it_gives_the_times(self):
        file = self.write("job.csv", arrivals({"job": skipping_job()}))
        self.assertIn("does not agree", self.text("fit", file))
        self.assertIn("does not agree with a replay", self.text("tune", file, "--set", "interval=1m", "--within", "2h"))

    def test_workers_that_sleep_after_their_work_share_an_interval(self):
        draw = random.Random(5)
        gaps = {f"w{work}": [10 + draw.uniform(0, work / 500) for _ in range(300)] for work in (20, 250, 900)}
        # The slowest worker decides: its gaps are up to 11.8 s, and 10.9 s on average.
        file = self.write("w.csv", arrivals(gaps))
        self.assertRegex(self.text("tune", file, "--survives", "5s"), "^Set timeout to (1[6-9]|20) s")
        done = self.flatline("tune", self.write("w.csv", arrivals({**gaps, "slow": [30] * 200})), "--within", "60s")
        self.assertEqual(done.code, 3, done)
        self.assertRegex(flowing(done.err), "slow in w.csv every 30s.*--set interval=")

    @slow
    def test_a_log_with_holes_between_the_runs_of_its_monitor_proves_no_limit(self):
        def answer(gap_s, seconds=range(0, 300, 2)):
            words = {100: "a is offline", 130: "a is online"}
            lines = [f"{stamp(run * gap_s + second)} INFO {words.get(second, 'heartbeat from a')}\n"
                     for run in range(3) for second in seconds]
            done = self.flatline("tune", self.write("m.log", "".join(lines)), "--system", "heartbeat",
                                 "--now", "timeout=15s", "--down", "{node} is offline", "--up", "{node} is online",
                                 "--at-most", "10/month", "--format", "table")
            return done.code == 0, "If the monitor was not running" in flowing(done.out)
        for gap_s in 3600, 20 * 86400:
            self.assertEqual(answer(gap_s), (False, True))
        self.assertEqual(answer(300), (False, False))
        self.assertEqual(answer(20 * 86400, range(100, 131)), (True, False))  # lines only during the alarms

    @slow
    def test_no_setting_is_called_quiet_enough_without_a_limit(self):
        outages = [(first, 30 + first // 40) for first in range(200, 8000, 900)]
        text = self.text("tune", self.write("ping.log", ping(4, 8200, outages=outages)), "--within", "20s")
        self.assertRegex(text, r"The slower .* has fewer false alarms, .* a (month|day|hour)")


if __name__ == "__main__":
    main()
