#!/usr/bin/env python3
"""fit holds its scenario against a replay of the recording, and says first whether they agree."""

import json
import random
import re
import shlex

from program import ProgramTest, flowing, main
from tiers import slow

EPOCH = 1_790_000_000
AGREES = "The fitted scenario agrees with a replay of the recording"


def times_of(gaps):
    out = [0.0]
    for gap in gaps:
        out.append(out[-1] + gap)
    return out


def whole_seconds(gaps):
    return "time\n" + "".join(f"{EPOCH + int(time)}\n" for time in times_of(gaps))


def ping(target, least_ms, lost=(), count=150):
    dice = random.Random(target)
    lines = [f"PING 192.0.2.{target} (192.0.2.{target}) 56(84) bytes of data.\n"]
    lines += [f"64 bytes from 192.0.2.{target}: icmp_seq={n} ttl=55 time={least_ms + dice.uniform(0, 3):.1f} ms\n"
              for n in range(1, count + 1) if n not in lost]
    return "".join(lines)


class AgainstReplay(ProgramTest):
    def fit(self, name, text, *arguments):
        """The answer for people, and the numbers."""
        self.write(name, text)
        said = flowing(self.succeed("fit", name, "--out", "f", *arguments).out)
        return said, json.loads((self.folder / "f/fit.json").read_text())

    def scenario(self):
        return json.loads(re.sub(r"(?m)^\s*//.*$", "", (self.folder / "f/scenario.json").read_text()))

    def rates(self, command, source, timeouts, *arguments):
        done = self.succeed(command, source, *arguments, "--axis", "timeout=" + timeouts, "--format", "json", "-q")
        return [row["mistake_rate_per_hour"] or 0 for row in json.loads(done.out)]

    def assert_same_rates(self, trace, timeouts):
        """replay and sweep are within a factor of 2 of each other."""
        replayed = self.rates("replay", trace, timeouts, "--detector", "fixed_timeout")
        swept = self.rates("sweep", "f/scenario.json", timeouts, "--set", "/sweep={}", "--out", "swept",
                           "--set", '/detectors=[{"fixed_timeout": {"timeout": "1s"}}]')
        for one, other in zip(replayed, swept):
            self.assertTrue(one / 2 <= other <= one * 2, (replayed, swept))

    @slow
    def test_a_ping_with_losses_agrees_and_both_curves_are_drawn(self):
        said, fit = self.fit("ping.txt", ping(1, 20, lost=set(random.Random(4).sample(range(2, 999), 50)), count=1000))
        self.assertTrue(said.startswith(AGREES + ", for timeouts from 1.01 s on and for phi."), said)
        check = fit["against_replay"]
        self.assertEqual((check["agrees"], check["timeouts"]["differs_from_s"]), (True, None))
        points = {point["timeout_s"]: point for point in check["timeouts"]["points"]}
        self.assertGreater(max(points), 3 * check["longest_silence_s"])
        replayed = self.succeed("replay", "ping.txt", "--detector", "fixed_timeout", "--set", "timeout=1.5s",
                                "--format", "json")
        self.assertEqual(points[1.5]["recording"], json.loads(replayed.out)[0]["mistakes"])
        for chart in ("replay_timeout.svg", "replay_threshold.svg"):
            self.assertIn("fitted scenario", (self.folder / "f" / chart).read_text())
        self.assert_same_rates("ping.txt", "1.1s,1.7s")

    def test_a_scenario_that_differs_says_from_where_and_its_command_runs(self):
        # Every 20th gap is 4 s longer. A formula spreads such stalls evenly over 0 to 4 s.
        text = "at_ms\n" + "".join(f"{round(time * 1000)}\n"
                                   for time in times_of(14.1 if n % 20 == 7 else 10 for n in range(600)))
        said, fit = self.fit("t.csv", text, "--laws", "family", "--column", "at_ms")
        self.assertRegex(said, r"^The fitted scenario does not agree with a replay of the recording: it has fewer "
                               r"false alarms from a timeout of 1[12]\.?\d* s on \(up to 14\.\d+ s\), so judge")
        self.assertIn("look safer than it is", said)
        self.assertIs(fit["against_replay"]["agrees"], False)
        self.assertAlmostEqual(fit["against_replay"]["timeouts"]["differs_from_s"], 12, delta=0.8)
        command = re.search(r"flatline (replay t\.csv .*:16)", said).group(1)
        self.succeed(*shlex.split(command.replace("\\", "")))

    def test_missed_heartbeats_are_drawn_as_recorded_where_a_formula_differs(self):
        _, fit = self.fit("t.csv", whole_seconds(10 if n % 14 == 5 else 5 for n in range(300)))
        self.assertIs(fit["against_replay"]["timeouts"]["agrees"], True)
        self.assertIn("as they were recorded", fit["remarks"])
        # 22 were missed in 1610 s. They tell of at most twice as many stalls.
        self.assertGreater(fit["sender_stalls"]["parameters"]["mean_time_between_s"]["value"], 25)
        self.assert_same_rates("t.csv", "6s,9.5s")

    def test_queued_heartbeats_and_whole_seconds_are_no_jitter(self):
        gaps = []
        for hole in (75, 407, 921):
            gaps += [4.02] * 15 + [hole, 0, 0, 0]
        rows = sorted((int(time + agent * 1.3), agent) for agent in range(3) for time in times_of(gaps + [4.02] * 15))
        said, fit = self.fit("t.csv", "time,node\n" + "".join(f"{EPOCH + at},agent-{agent}\n" for at, agent in rows))
        self.assertRegex(said, r"^3 silences stand far apart: .*?--crash-after \w+\. " + re.escape(AGREES))
        self.assertEqual(fit["sender_stalls"]["seen"], 9)
        self.assertAlmostEqual(fit["interval_s"], 4.02, delta=0.02)
        self.assertLess(self.scenario()["watch"]["push"].get("jitter", {"ratio": 0})["ratio"], 0.05)

    def test_the_usual_stall_is_not_as_long_as_the_longest(self):
        dice = random.Random(2)
        gaps = [20.7 + (19 if n == 200 else dice.uniform(2, 7) if n % 16 == 7 else 0) for n in range(400)]
        _, fit = self.fit("t.csv", whole_seconds(gaps), "--laws", "family")
        self.assertAlmostEqual(fit["sender_stalls"]["length_s"]["p50"], 7.5, delta=1.5)
        self.assertGreater(fit["sender_stalls"]["length_s"]["max"], 18)

    @slow
    def test_each_target_is_a_link(self):
        said, fit = self.fit("ping.txt", ping(1, 12) + ping(2, 240, lost=range(10, 150, 14)) + ping(3, 60))
        self.assertNotRegex(said, "another route|FALSE successive")
        self.assertEqual((fit["heartbeats"], fit["interval_s"], fit["loss"]["lost"]), (440, 1, 10))
        self.assertEqual([(link["target"], link["loss"]["lost"]) for link in fit["links"]],
                         [("192.0.2.1", 0), ("192.0.2.2", 10), ("192.0.2.3", 0)])
        for key in ("free_running", "delay", "sender_stalls", "hold_ups"):
            self.assertEqual(fit[key], fit["links"][0][key], key)
        links = self.scenario()["links"]
        self.assertEqual([(link["from"], round(link["loss"] * 150)) for link in links],
                         [("sender/0", 0), ("sender/1", 10), ("sender/2", 0)])
        for link, least_ms in zip(links, (12, 240, 60)):
            self.assertAlmostEqual(float(link["delay"]["uniform"][0][:-2]), least_ms, delta=0.3)
        self.assert_same_rates("ping.txt", "1.1s,1.7s")

    def test_times_of_arrival_tell_no_delay(self):
        said, fit = self.fit("t.csv", whole_seconds([2] * 150))
        self.assertIn("The delay is not known", said)
        self.assertNotIn("constant", said)
        self.assertIs(fit["delay"]["known"], False)
        self.assertEqual(fit["delay"]["families"], [])
        self.assertIn("The delay is not known", (self.folder / "f/scenario.json").read_text())
        self.assertTrue((self.folder / "f/replay_timeout.svg").exists())

    def test_a_matrix_is_not_compared(self):
        rows = ["\t".join(str(10 * abs(i - j)) for j in range(12)) + "\n" for i in range(12)]
        said, fit = self.fit("m.txt", "".join(rows), "--unit", "ms")
        self.assertTrue(said.startswith("The fitted scenario was not compared with a replay"), said)
        self.assertIsNone(fit["against_replay"]["agrees"])


if __name__ == "__main__":
    main()
