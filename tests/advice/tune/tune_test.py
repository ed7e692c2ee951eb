#!/usr/bin/env python3
"""tune: names a setting, its price and its limits, and says so where none can be named."""

import json
import math
import re
import subprocess

import program
from program import ProgramTest, estimated, main
from tiers import slow

MONTH = 30 * 86400
# 4320 pauses a month; exp(-t / 5 s) of them last longer than t. Rarer ones would take as much longer to count.
STALLS = {"stall": {"nodes": "worker", "mean_time_between": "10m", "length": {"exponential": {"mean": "5s"}}}}


def lossy(**changes):
    return estimated(**{"nodes": {"worker": 1, "monitor": 1},
                        "link": {"delay": {"exponential": {"mean": "20ms"}}, "loss": 0.1},
                        "detectors": [{"fixed_timeout": {"timeout": "5s"}}], **changes})


class Tune(ProgramTest):
    def tuned(self, scenario, *arguments, code=0):
        done = self.flatline("tune", self.write("s.json", scenario), *arguments, "--format", "json")
        self.assertEqual(done.code, code, done)
        return json.loads(done.out)

    @slow
    def test_the_answer_has_the_promised_shape(self):
        answer = self.tuned(lossy(), "--within", "30s", "--at-most", "300/month", "--prefer", "fast")
        self.assertEqual(list(answer)[:6], ["verdict", "setting", "targets", "binds", "neighbours", "snippet"])
        self.assertEqual(answer["verdict"], "met")
        self.assertEqual(answer["setting"]["interval"], "1s")
        self.assertEqual(answer["setting"]["detector"], "fixed_timeout")
        # 0.1 ^ k a second: 259 times a month with k = 4, 2592 with 3.
        timeout = float(answer["setting"]["timeout"].removesuffix("s"))
        self.assertTrue(4 <= timeout < 4.3, timeout)
        self.assertEqual([t["target"] for t in answer["targets"]],
                         ["detection_time p99 <= 30s", "false_alarms <= 300 per node-month"])
        for target in answer["targets"]:
            self.assertTrue(target["met"], target)
        self.assertEqual(answer["binds"], "false_alarms <= 300 per node-month")
        self.assertIsNone(answer["snippet"])

    @slow
    def test_the_answer_does_not_depend_on_the_number_of_threads(self):
        path = self.write("s.json", lossy())
        answers = {self.succeed("tune", path, "--at-most", "3000/month", "--jobs", jobs).out for jobs in "123"}
        self.assertEqual(len(answers), 1)

    @slow
    def test_a_person_reads_what_to_set_and_what_it_costs(self):
        done = self.succeed("tune", self.write("s.json", lossy()), "--within", "30s", "--at-most", "300/month",
                            "--prefer", "fast", "--quiet")
        self.assertRegex(done.out, r"^Recommended: a timeout of 4\.2 s\.\nIt detects 99 % of crashes within 4\.3 s "
                                   r"and survives a pause of 3(\.\d)? s\.")
        self.assertRegex(done.out, r"\nFalse alarms: about 230 times a month \(210 to 240\); your limit is 300\.\n")
        self.assertEqual(done.err, "")

    @slow
    def test_what_cannot_be_met_is_missed_and_the_nearest_is_named(self):
        answer = self.tuned(lossy(), "--within", "2s", "--at-most", "300/month", code=10)
        self.assertEqual(answer["verdict"], "missed")
        self.assertIn("timeout", answer["setting"])
        self.assertIn("No setting meets", answer["sentences"][0])

    def test_a_short_record_promises_nothing_rare(self):
        # 33.3 minutes bound a rate to 3.69 in that time: 4,780 a month. The hour that is simulated adds 2,660.
        record = {"record": "2000s", "heartbeats": 2000, "rarest_per_hour": 6.64}
        answer = self.tuned(lossy(evidence=record, link={"delay": "50ms"}), "--within", "30s", "--at-most", "1/month",
                            code=10)
        self.assertEqual(answer["verdict"], "beyond_evidence")
        timeout = float(answer["setting"]["timeout"].removesuffix("s"))
        self.assertEqual(timeout, 29)  # With 50 ms on the way, 30 s would be too slow.
        text = " ".join(answer["sentences"])
        self.assertIn("33 minutes", text)
        self.assertIn("at most 7,500 a month", text)
        self.assertIn("watch 1 node for 120 days", text)  # 3.69 months in all

    def ping(self, interval):
        """Writes 2000 answers, one every so many seconds."""
        lines = ["PING host (10.0.0.1) 56(84) bytes of data."]
        for i in range(1, 2001):
            if not 900 < i < 907:  # the longest silence
                lines.append(f"[{1700000000 + interval * i + 0.02:.6f}] 64 bytes from 10.0.0.1: icmp_seq={i} ttl=60 "
                             f"time={20 + i % 7}.1 ms")
        return self.write(f"ping-{interval}.txt", "\n".join(lines) + "\n")

    @slow
    def test_half_an_hour_of_ping_names_the_quietest_setting(self):
        path = self.ping(1)
        done = self.flatline("tune", path, "--within", "30s", "--at-most", "1/month", "--quiet")
        self.assertEqual(done.code, 10, done)
        text = " ".join(done.out.split())
        self.assertRegex(text, r"^No setting is likely[^.]*\. The nearest is timeout 29 s, which may not be enough")
        self.assertIn("The longest silence was 7 s,", text)
        self.assertIn("in 33 minutes of ping to one host: none. That is at most 4,800 a month", text)
        self.assertIn("To prove your limit, watch 1 node for 120 days", text)

    @slow
    def test_the_records_of_two_hosts_tell_twice_as_much(self):
        # 33 hours of each: one answer a minute is simulated sooner than one a second.
        path = self.ping(60)
        both = json.loads(self.flatline("tune", path, path, "--within", "30m", "--at-most", "1/month",
                                        "--format", "json").out)
        # No event in 67 hours bounds a rate to 3.69 in that time.
        self.assertAlmostEqual(both["evidence"]["rarest_per_node_month"], 3.69 * MONTH / (2 * 2000 * 60), delta=0.1)
        self.assertIn("watch 2 nodes for 56 days", " ".join(both["sentences"]))

    @slow
    def test_pauses_that_no_model_expects_count_as_they_were_recorded(self):
        # Of twenty nodes seven stopped once for 30 s, beside short pauses: once a month and node.
        logs = []
        for host in range(20):
            pauses = [(600 * i + 37 * host, 0.05 + 0.01 * (i % 7)) for i in range(1, 1440)]
            if host < 7:
                pauses[700] = (pauses[700][0], 30)
            logs.append(self.write(f"gc-{host}.log", "".join(
                f"[{at:.3f}s][info][gc] GC({i}) Pause Young (Normal) 9M->1M(99M) {1000 * length:.3f}ms\n"
                for i, (at, length) in enumerate(pauses))))
        done = self.flatline("tune", *logs, "--system", "cassandra", "--set", "nodes=60", "--within", "25s",
                             "--at-most", "10/month", "--format", "json")
        answer = json.loads(done.out)
        monthly = answer["false_alarms_per_node_month"]
        self.assertTrue(monthly["lo"] <= 7 / (20 / 3) <= monthly["hi"], monthly)
        self.assertEqual(answer["setting"]["nodes"], "60")
        self.assertIn("20 hosts, 10 days each: 7.", " ".join(answer["sentences"]))
        self.assertIn("phi_convict_threshold", answer["setting"])
        self.assertIn("phi_convict_threshold: ", answer["snippet"])

    @slow
    def test_four_monitors_of_one_stalling_node_err_once(self):
        # The longest pause in a day of one node decides; each of four monitors sees the same one.
        one = lossy(link={"delay": "1ms"}, faults=[STALLS])
        four = lossy(link={"delay": "1ms"}, faults=[STALLS], nodes={"worker": 1, "monitor": 4})
        targets = ["--at-most", "360/month", "--prefer", "fast"]
        # One pause in twelve lasts longer than 12.4 s; and half an interval more.
        for scenario in (one, four):
            timeout = float(self.tuned(scenario, *targets)["setting"]["timeout"].removesuffix("s"))
            self.assertTrue(12.4 < timeout < 14.2, timeout)

    @slow
    def test_the_interval_may_be_searched_too(self):
        scenario = lossy(link={"delay": {"exponential": {"mean": "20ms"}}, "loss": 0.01},
                         detectors=[{"nfd_s": {"shift": "3s"}}])
        answer = self.tuned(scenario, "--search", "interval", "--prefer", "cheap", "--within", "30s", "--at-most",
                            "1/month")
        # Chen, Toueg and Aguilera (2002) print 9.97 s and 20.03 s, for the longest detection time. The search
        # takes the round interval below theirs, and a shift that outlasts as many lost heartbeats.
        self.assertEqual(answer["setting"]["interval"], "9s")
        self.assertTrue(18 < float(answer["setting"]["shift"].removesuffix("s")) <= 21, answer["setting"])

    def test_values_that_the_scenario_sweeps_are_the_only_ones(self):
        scenario = lossy(sweep={"timeout": ["2500ms", "4500ms", "6500ms", "8500ms"]})
        answer = self.tuned(scenario, "--at-most", "30/month", "--prefer", "fast")
        self.assertEqual(answer["setting"]["timeout"], "6.5s")
        self.assertEqual([n["setting"]["timeout"] for n in answer["neighbours"]], ["2.5s", "4.5s", "8.5s"])

    @slow
    def test_a_count_of_today_measures_the_troubles(self):
        scenario = lossy(link={"delay": "1ms"}, faults=[STALLS])
        # 4320 exp(-10 / 5) = 585 are expected with 10 s. A user who counts a tenth has a tenth of the pauses.
        seen = ["--seen", "120/60d", "--now", "timeout=10s"]
        kept = self.tuned(scenario, "--at-most", "360/month", *seen)
        self.assertEqual((kept["setting"]["timeout"], kept["false_alarms_per_node_month"]["value"]), ("10s", 60))
        stricter = self.tuned(scenario, "--at-most", "20/month", *seen, code=10)
        timeout = float(stricter["setting"]["timeout"].removesuffix("s"))
        expected = 60 * math.exp(-(timeout - 10) / 5)
        self.assertTrue(7 < expected <= 20, timeout)
        self.assertAlmostEqual(stricter["false_alarms_per_node_month"]["value"], expected, delta=expected / 4)

    @slow
    def test_a_count_that_is_no_whole_number_keeps_its_rate(self):
        for count, monthly in (("0.5/month", 0.5), ("2.5/month", 2.5)):
            answer = self.tuned(lossy(link={"delay": "1ms"}, faults=[STALLS]), "--at-most", "100/month", "--seen",
                                count, "--now", "timeout=10s")
            self.assertAlmostEqual(answer["now"]["false_alarms_per_node_month"]["value"], monthly)

    @slow
    def test_the_length_of_false_alarms_tells_which_trouble_causes_them(self):
        scenario = {"name": "two troubles", "nodes": {"node": 1, "monitor": 1},
                    "watch": {"push": {"from": "node", "to": "monitor", "interval": "1s"}},
                    "faults": [{"stall": {"nodes": "node", "mean_time_between": "10d",
                                          "length": {"uniform": ["8s", "14s"]}}},
                               {"partition": {"a": ["node"], "b": ["monitor"], "mean_time_between": "30d",
                                              "length": {"uniform": ["60s", "120s"]}}}],
                    "detectors": [{"fixed_timeout": {"timeout": "5s"}}], "duration": "30d"}
        path = self.write("two.json", json.dumps(scenario))
        chosen, now = {}, ["--now", "timeout=5s"]
        for lengths in ("5s", "50s to 2m", "55s, 70s, 1m50s"):
            done = self.flatline("tune", path, "--at-most", "5/month", "--seen", f"40/month: {lengths}", *now,
                                 "--format", "json")
            answer = json.loads(done.out)
            self.assertEqual((answer["verdict"], done.code), ("met", 0) if answer["targets"][0]["hi"] <= 5 else
                             ("undecided", 10))
            minutes, seconds = re.fullmatch(r"(?:(\d+)m)?(?:([\d.]+)s)?", answer["setting"]["timeout"]).groups("0")
            chosen[lengths] = 60 * int(minutes) + float(seconds)
        self.assertLess(chosen["5s"], 16)
        self.assertGreater(chosen["50s to 2m"], 90)
        self.assertGreater(chosen["55s, 70s, 1m50s"], 90)
        self.refuse(3, ["tune", path, "--at-most", "5/month", "--seen", "40/month: 1h", *now, "-q"],
                    "no fault of the scenario makes a node silent for")
        self.refuse(2, ["tune", path, "--at-most", "5/month", "--seen", "40/month: soon", *now], "soon")

    @slow
    def test_a_scenario_and_a_trace_may_come_from_a_pipe(self):
        scenario = json.dumps(lossy())
        piped = self.run_piped(scenario, "--at-most", "3000/month")
        plain = self.succeed("tune", self.write("s.json", scenario), "--at-most", "3000/month", "--quiet")
        self.assertEqual(piped, plain.out)
        ping = "".join(f"[{1700000000 + i}.02] 64 bytes from h: icmp_seq={i} ttl=60 time=2{i % 7} ms\n"
                       for i in range(1, 301))
        self.assertIn("5 minutes of ping", self.run_piped(ping, "--within", "9s"))

    def run_piped(self, text, *arguments):
        done = subprocess.run([program.FLATLINE, "tune", "-", *arguments, "--quiet"], input=text, cwd=self.folder,
                              capture_output=True, text=True, check=True)
        return done.stdout

    @slow
    def test_losses_are_weighed(self):
        # Without a rate to keep, years are simulated: with one heartbeat a minute they take less time.
        scenario = lossy(watch={"push": {"from": "worker", "to": "monitor", "interval": "1m"}})
        cheap = self.tuned(scenario, "--false-alarm-costs", "1m", "--crashes", "1/60d")
        dear = self.tuned(scenario, "--false-alarm-costs", "1h", "--crashes", "1/60d")
        units = {"h": 3600, "m": 60, "s": 1, "ms": 0.001}
        seconds = [sum(int(number) * units[unit] for number, unit in re.findall(r"(\d+)(h|ms|m|s)", timeout))
                   for timeout in (a["setting"]["timeout"] for a in (cheap, dear))]
        self.assertLess(seconds[0], seconds[1])
        self.assertNotIn("Say what you need", " ".join(dear["sentences"]))

    @slow
    def test_who_sets_what_is_searched_is_told(self):
        path = self.write("s.json", lossy())
        for setting, is_searched in (("timeout=9s", True), ("loss=0.05", False)):
            said = self.succeed("tune", path, "--at-most", "3000/month", "--set", setting).err
            self.assertEqual("tune searches timeout itself" in said, is_searched, said)

    @slow
    def test_a_count_says_whose_it_is(self):
        path = self.write("s.json", lossy(link={"delay": "1ms"}, faults=[STALLS], nodes={"worker": 30, "monitor": 1}))
        for count, is_asked in (("360/month", True), ("360/month per node", False), ("360/month per cluster", False)):
            told = self.flatline("tune", path, "--at-most", "360/month", "--seen", count, "--now", "timeout=10s", "-q")
            words = " ".join(told.out.split())
            self.assertEqual('Your count is read as that of each node. For all 30 together: '
                             '--seen "360/month per cluster"' in words, is_asked, told)

    def test_members_need_no_crash_for_a_detection_time(self):
        scenario = estimated(nodes={"member": 3}, watch={"raft": {"members": "member"}}, link={}, duration="1m")
        del scenario["detectors"]
        told = self.succeed("tune", self.write("s.json", scenario), "--within", "9s").out
        self.assertRegex(told, r"within 1\.8[0-3] s")  # Two neighbouring bins of the histogram.
        self.write("s.json", {**scenario, "evidence": {"record": "30m"}})
        self.assertRegex(self.succeed("tune", "s.json", "--within", "9s").out, r"\n +1 s +1\.8[0-3] s")

    def test_options_that_make_no_sense_are_refused_with_what_would(self):
        path = self.write("s.json", lossy())
        for arguments, said in [(["--at-most", "1/mont"], "month"), (["--within", "p98:3s"], "p99"),
                                (["--search", "intervall"], "did you mean interval"), (["--prefer", "slow"], "quiet"),
                                (["--seen", "3/week"], "--now"), (["--crashes", "1/90d"], "--false-alarm-costs"),
                                (["--false-alarm-costs", "$50", "--crashes", "1/90d"], "divide"),
                                (["--seen", "3/week", "--now", "timout=3s"], "did you mean")]:
            done = self.flatline("tune", path, *arguments)
            self.assertEqual(done.code, 2, done)
            self.assertIn(said, done.err)
            self.assertEqual(done.out, "")


if __name__ == "__main__":
    main()
