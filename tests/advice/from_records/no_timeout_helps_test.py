#!/usr/bin/env python3
"""Alarms at a fixed age or period, and silences of all senders: the causes come first, and no gain is promised."""

import json
import random

from program import WIDE, ProgramTest, main
from tiers import slow
from troubled_clusters import DAY, HOUR, stamp

KINDS = ("age", "period", "at_once")
ORDINARY = [(1234, "other-1", 25), (2345, "other-2", 4), (3456, "other-1", 9)]


def table_of(alarms):
    rows = (f"{node},{stamp(at)},{stamp(at + length)}\n" for at, node, length in sorted(alarms))
    return "node,down,up\n" + "".join(rows)


def lines_of(lines):
    return "".join(f"{stamp(at)} {text}\n" for at, text in sorted(lines))


def at_age(age, node, count=20, jitter=0.04, seed=1):
    """The node is given up so long after each return."""
    draw, at, alarms = random.Random(seed), seed * 7, []
    for _ in range(count):
        at += age * draw.uniform(1 - jitter, 1 + jitter)
        alarms.append((at, node, draw.uniform(1, 9)))
        at += alarms[-1][2]
    return alarms


def mosquitto(alarms, connected=()):
    connects = "New client connected from 192.0.2.7:40002 as {} (p2, c1, k60).".format
    return lines_of([(at, f"Client {node} has exceeded timeout, disconnecting.") for at, node, _ in alarms]
                    + [(at + length, connects(node)) for at, node, length in alarms if length is not None]
                    + [(at, connects(node)) for at, node in connected])


class Answers(ProgramTest):
    def ask(self, *arguments):
        done = self.flatline(*arguments, "--format", "json", "-q")
        self.assertIn(done.code, (0, 10, 12), done)
        return json.loads(done.out)

    def said(self, *arguments):
        return self.flatline(*arguments, "-q", **WIDE).out.splitlines()

    def inspect(self, text, *options):
        return self.ask("inspect", self.write("a.log", text), *options)

    def found(self, text, *options):
        causes = self.inspect(text, *options)["causes"]
        return {kind: causes[kind] for kind in KINDS if causes[kind]}


class Logs(Answers):
    @slow
    def test_a_client_that_never_pings_is_not_cured(self):
        self.write("m.log", mosquitto(at_age(93, "gate"), [(7, "gate")]))
        for wish in ([], ["--at-most", "1/week"], ["--axis", "keepalive=120,300"]):
            with self.subTest(wish):
                told = self.ask("tune", "m.log", *wish)
                self.assertRegex(told["sentences"][0], "^All 20 alarms came about 9.* a timer .* proxy.*no gain")
                self.assertEqual((told["setting"], told["false_alarms"]), (told["alarms"]["now"], 20))
                self.assertEqual({row["false_alarms"] for row in told["alarms"]["remaining"]}, {20})
        self.assertNotIn("Paste", " ".join(self.said("tune", "m.log")))
        self.write("m.py", "client.connect(host, 1883, keepalive=60)\n")
        checked = self.flatline("check", "m.py", "--system", "mqtt", "--evidence", "m.log", "--at-most", "1/week")
        self.assertIn("All 20 alarms came about", checked.out)

    @slow
    def test_alarms_without_lengths_are_not_scaled_down(self):
        self.write("a.log", lines_of((at, "lost db") for at in range(0, 1000, 50)))
        told = self.ask("tune", "a.log", "--down", "lost {node}", "--system", "mqtt")
        self.assertIn("fixed period of about 50 s", told["sentences"][0])
        self.assertEqual((told["setting"], told["alarms"]["seen"]), (told["alarms"]["now"], 20))

    def test_only_the_ordinary_alarms_are_spared(self):
        told = self.inspect(table_of(at_age(50, "a") + at_age(300, "b", seed=2) + ORDINARY))
        age = told["causes"]["age"]
        self.assertEqual((age["alarms"], told["remaining_if_longer"]["60s"], told["false_alarms"]), (40, 40, 43))
        self.assertAlmostEqual(age["shortest_s"], 50, delta=2)
        self.assertAlmostEqual(age["longest_s"], 300, delta=12)
        said = self.said("inspect", "a.log")
        self.assertRegex(said[1], "^40 of 43 alarms came about")
        self.assertNotIn("Fix or replace", " ".join(said))

    def test_clients_with_names_of_their_own_have_an_age(self):
        begins = [(100 * i * i, f"auto-{i}") for i in range(8)]
        found = self.found(mosquitto([(at + 90, node, None) for at, node in begins], begins))
        self.assertEqual(found, {"age": {"alarms": 8, "shortest_s": 90, "longest_s": 90}})

    def test_a_period_follows_the_clock(self):
        for name in (lambda i: "db", "db-{}".format):
            told = self.inspect(table_of((600 * i, name(i), 3 + i * 7 % 20) for i in range(12)))
            self.assertEqual(told["causes"]["period"], {"alarms": 12, "shortest_s": 600, "longest_s": 600})
            self.assertEqual((told["causes"]["age"], told["remaining_if_longer"]["60s"]), (None, 12))

    def test_a_longer_wait_outlasts_a_nightly_job(self):
        told = self.inspect(table_of((DAY * i, "db", 3 + i * 7 % 20) for i in range(12)))
        self.assertEqual((told["causes"]["period"]["longest_s"], told["remaining_if_longer"]["60s"]), (DAY, 0))

    def test_most_nodes_at_once(self):
        together = [(at + node, f"w{node}", 20) for at in (500, 4000, 5100) for node in range(5)]
        told = self.inspect(table_of(together + ORDINARY))
        self.assertEqual((told["causes"]["at_once"], told["remaining_if_longer"]["60s"]), ({"alarms": 15}, 15))
        self.assertIsNone(told["causes"]["age"])

    def test_a_node_that_reports_all_the_time_has_no_age(self):
        begins = [100, 350, 1400, 1700, 3000, 3900]
        beats = [(at, "heard db") for at in range(0, 4000, 10) if not any(0 < at - one < 50 for one in begins)]
        log = lines_of(beats + [(at + 30, "lost db") for at in begins])
        self.assertEqual(self.found(log, "--down", "lost {node}", "--up", "heard {node}"), {})

    @slow
    def test_random_alarms_are_not_regular(self):
        for seed in range(150):
            draw = random.Random(seed)
            nodes, gap, at, alarms = draw.choice([1, 2, 3, 5, 40]), draw.choice([20, 300, HOUR, DAY]), 0, []
            for _ in range(draw.choice([5, 8, 15, 60, 300])):
                at += draw.expovariate(1 / gap)
                alarms.append((at, f"n{draw.randrange(nodes)}", draw.lognormvariate(1.5, 1)))
            with self.subTest(seed):
                self.assertEqual(self.found(table_of(alarms)), {})


class Recordings(Answers):
    def record(self, shared, own=()):
        """Three senders beat every 4 s. The holes are pairs of a beginning and a length."""
        def is_heard(at, sender):
            return not any(0 < at - begin < length for begin, length in [*shared, *(own if sender == 0 else ())])
        return self.write("beats.log", lines_of((at, f"heartbeat from agent-{at % 4}") for at in range(3000)
                                                if at % 4 < 3 and is_heard(at, at % 4)))

    @slow
    def test_silences_of_all_senders_come_first_and_choose_no_timeout(self):
        path = self.record([(300, 70), (900, 600)], own=[(2000, 18)])
        self.assertRegex(self.said("tune", path)[0], "^The senders fell silent together 2 times.* monitor or recorder")
        chosen, = [row for row in self.ask("tune", path) if row["chosen"]]
        self.assertTrue(20 < chosen["detection_time_p99_s"] < 600, chosen)
        self.assertIn("silent together", self.ask("tune", path, "--at-most", "1/day")["sentences"][0])

    def test_inspect_tells_of_them(self):
        told = self.ask("inspect", self.record([(300, 70), (900, 600)]))
        self.assertEqual(told["causes"]["at_once"], {"times": 2, "longest_s": 604})

    def test_a_longer_silence_of_one_sender_hides_no_shared_one(self):
        found = self.ask("inspect", self.record([(300, 20)], own=[(900, 200)]))
        self.assertEqual(found["causes"]["at_once"], {"times": 1, "longest_s": 24})


if __name__ == "__main__":
    main()
