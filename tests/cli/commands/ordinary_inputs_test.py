#!/usr/bin/env python3
"""Scenarios and options as people type them: each is understood, or its refusal shows the way out."""

import json

from program import ProgramTest, flowing, main, small
from tiers import slow

PUSH = {"nodes": {"worker": 3, "server": 1}, "watch": {"push": {"from": "worker", "to": "server", "interval": "1s"}},
        "link": {"delay": "40ms", "loss": 0.05}, "detectors": [{"fixed_timeout": {"timeout": "2.5s"}}],
        "duration": "6h", "down_to": "none"}
QUORUM = {"nodes": {"master": 1, "sentinel": 3}, "duration": "1m",
          "watch": {"quorum": {"monitors": "sentinel", "of": "master", "timeout": "5s"}}}


class Refusals(ProgramTest):
    def test_a_character_of_a_word_processor_is_named(self):
        for text, name in (('{\u201cnodes\u201d: 3}', "curly quote \u201c"), ('{"nodes":\u00a03}', "no-break space"),
                           ('{"nodes": 3\u2026}', '"\u2026"')):
            self.refuse(3, ["validate", self.write("s.json", text)], name)

    def test_a_curly_quote_at_the_end_of_a_text_is_named(self):
        for line, said in (('"name": "a\u201d', "curly quote"), ('"name\u201d: "a"', "curly quote"),
                           ('"name": "a\u201d, "duration": "1h\u201d,', "curly quote"),
                           ('"name": "\u201ca\u201d", "duration": 1h"', "without quotes"),
                           ('"name": "the \u201cbig\u201d,', "not closed"), ('"name" 3 // "a\u201d', "colon")):
            self.refuse(3, ["validate", self.write("s.json", "{\n" + line + "\n}")], "s.json:2:", said)

    def test_a_number_without_its_colon_or_comma_is_named(self):
        for text in '{"nodes" 35 }', '{"nodes" 35}', '{"nodes" 35\n}', '{"sweep": {"threshold": [1 35, 40]}}':
            self.refuse(3, ["validate", self.write("s.json", text)], "s.json:1:", 'unexpected "35"', "comma, colon")

    def test_yaml_is_named(self):
        for name, text in ("s.yaml", "name: a\n"), ("s.txt", "---\nname: a\n"), ("s", "# mine\nnodes:\n  a: 3\n"):
            self.refuse(3, ["validate", self.write(name, text)], "this is YAML", "JSON")
        self.refuse(3, ["tune", self.write("s.yaml", "nodes: 3\nwatch:\n  swim: {}\n")], "this is YAML")
        self.succeed("validate", self.write("json.yaml", json.dumps(PUSH)))

    def test_a_range_is_shown_with_dots(self):
        for text in "10ms-30ms", "10-30ms", "10 ms \u2013 30 ms", "10 to 30 ms":
            done = self.flatline("validate", self.write("s.json", PUSH), "--set", "delay=" + text)
            self.assertIn('"10ms..30ms"', flowing(done.err), done)

    def test_a_range_is_refused_where_one_time_stands(self):
        self.refuse(3, ["validate", self.write("s.json", PUSH), "--set", "timeout=3s..5s"], "is not one time")

    def test_a_range_as_an_axis_is_shown_in_a_form_that_works(self):
        for key, text in ("timeout", "4s..6s"), ("loss", "0.1..0.2"), ("timeout", "4s:6s:1s"), ("timeout", "4..6s"):
            done = self.flatline("validate", self.write("s.json", small(sweep={key: text})))
            shown = json.loads(done.err[done.err.index("{"):])
            self.succeed("validate", self.write("s.json", small(sweep={key: shown})))
        self.refuse(2, ["tune", "heartbeat", "--axis", "timeout=4s..6s"], "4s,6s")
        for mark in "..", "-":
            self.refuse(2, ["sweep", "etcd", "--axis", f"election-timeout=1000{mark}2000"], "1000,2000")

    def test_a_frequency_names_the_nearest_period_that_a_product_takes(self):
        self.refuse(2, ["tune", "heartbeat", "--set", "interval=150Hz"], "6.667 ms", "7ms")
        self.refuse(2, ["tune", "patroni", "--set", "loop_wait=0.3 Hz"], "is 3s")

    def test_redial_keys_without_effect_get_a_remark(self):
        after, pause = {"redial_after": "1s"}, {"redial_pause": "1s"}
        pull = {"watch": {"pull": {"from": "monitor", "to": "worker", "interval": "1s"}}, "detectors": None}
        for why, transport, tcp, more in (
                ("over UDP", "udp", after, {}), ("with pull", "tcp", after, pull),
                ("with pull", "tcp", {}, {**pull, "sweep": {"redial_after": ["1s", "1m"]}}),
                ("without redial_after", "tcp", pause, {}),
                ("without redial_after", "tcp", {"redial_least_age": "1s"}, {}),
                ("without redial_after", "tcp", after, {"links": [{"from": "worker", "to": "monitor", "tcp": pause}]}),
                ("", "tcp", after | pause, {}), ("", "tcp", pause, {"sweep": {"redial_after": ["1s", "1m"]}}),
                ("", "udp", after, {"sweep": {"transport": ["udp", "tcp"]}})):
            link = {"loss": 0.1, "transport": transport, "tcp": tcp} if transport == "tcp" else {"tcp": tcp}
            scenario = {key: value for key, value in small(link=link, **more).items() if value}
            said = flowing(self.succeed("validate", self.write("s.json", scenario)).err)
            self.assertEqual(f"no effect {why}" in said, bool(why), (scenario, said))
        for product in "zookeeper", "redis-sentinel":
            self.assertNotIn("redial", self.succeed("validate", product).err)
        self.assertIn("no effect over UDP", self.succeed("tune", "heartbeat", "--set", "redial_after=1s").out)

    def test_a_setting_that_errs_often_is_not_said_to_suspect_all_the_time(self):
        scenario = small(link={"loss": 0.2}, sweep={"timeout": ["1.9s", "9s"]})
        told = self.succeed("sweep", self.write("s.json", scenario), "--summary", "--no-margins").out
        self.assertIn("too often", told)
        self.assertNotIn("all the time", flowing(told))

    def test_endless_input_is_refused(self):
        for command in "run", "inspect":
            self.refuse(3, [command, "/dev/zero"], "more than 64 MB")

    def test_a_dumb_terminal_gets_no_escape_codes(self):
        for kind, has_codes in ("xterm", True), ("dumb", False):
            self.environment["TERM"] = kind
            self.assertEqual("\033" in self.written_to_terminal("run", "missing.json")[1], has_codes)

    def test_kubernetes_has_a_limit_of_shards(self):
        self.refuse(2, ["submit", self.write("s.json", PUSH), "--to", "kubernetes", "--image", "a", "--claim", "b",
                        "--shards", "200000", "--print"], "at most 100000")


class Answers(ProgramTest):
    def said(self, command, scenario, *options):
        done = self.flatline(command, self.write("s.json", scenario), *options)
        self.assertIn(done.code, (0, 10), done)
        return flowing(done.out + done.err)

    def test_a_key_that_the_file_lacks_has_its_short_name(self):
        crash = {**PUSH, "faults": [{"crash": {"node": "worker/0", "at": "1m"}}]}
        tcp = {**PUSH, "link": {"loss": 0.2, "transport": "tcp"}}
        raft = {"nodes": 5, "watch": {"raft": {"members": "all"}}, "duration": "1m"}
        for scenario, name, pointer, value in ((raft, "behind", "/watch/raft/behind", "node/1"),
                                               (QUORUM, "votes", "/watch/quorum/votes", "1"),
                                               (crash, "recover_after", "/faults/0/crash/recover_after", "1m"),
                                               (tcp, "first_timeout", "/link/tcp/first_timeout", "1s")):
            short, long, unset = (self.succeed("validate", self.write("s.json", scenario), "--resolved", *more).out
                                  for more in (["--set", f"{name}={value}"], ["--set", f"{pointer}={value}"], []))
            self.assertEqual(short, long)
            self.assertNotEqual(short, unset)
        rows = json.loads(self.succeed("sweep", self.write("s.json", QUORUM), "--axis", "votes=1,2,3",
                                       "--format", "json").out)
        self.assertEqual({row["votes"] for row in rows}, {1, 2, 3})

    @slow
    def test_a_rate_that_is_asked_per_hour_is_answered_per_hour(self):
        # Two heartbeats in a row are lost 3600 * 0.95 * 0.05^2 = 8.6 times an hour, and three 0.43 times.
        ask = "--axis", "timeout=2.5s,3.5s", "--why", "--no-margins", "--set", "duration=10d", "--at-most"
        told = self.said("sweep", PUSH, *ask, "60% per hour")
        self.assertIn("at most 0.6 times an hour", told)
        self.assertIn("at most 0.6 times an hour", self.said("sweep", PUSH, *ask, "60 percent per hour"))
        self.assertRegex(told, r"called dead about 0\.4\d? times an hour")
        self.assertRegex(told, r"an hour .* timeout 2\.5 s 2\.6 s 8\.\d ")
        tuned = self.said("tune", PUSH, "--set", "duration=10d", "--within", "3.9s", "--at-most", "0.6/h")
        self.assertRegex(tuned, r"times an hour.*your limit is 0\.6")
        self.assertRegex(self.said("sweep", PUSH, *ask, "15/day"), r"called dead about 1\d times a day")

    def test_rare_heartbeats_over_udp_are_warned_of_nats(self):
        for interval, is_warned in (20, False), (120, True):
            told = self.said("run", PUSH, "--summary", "--no-margins", "--set", f"interval={interval}s",
                             "--set", f"timeout={3 * interval}s", "--set", "duration=30d")
            self.assertEqual("NATs" in told, is_warned, told)

    def test_a_step_of_a_clock_that_nobody_reads_is_named(self):
        for node, clock, is_idle in (("worker/0", "wall", True), ("server", "monotonic", True),
                                     ("server", "wall", False)):
            scenario = {**PUSH, "duration": "10m", "detectors": [{"nfd_s": {"shift": "2s"}, "clock": clock}],
                        "faults": [{"clock_step": {"node": node, "at": "1m", "forward": "3m"}}]}
            for command in "timeline", "validate", "run":
                self.assertEqual("has no effect" in self.said(command, scenario), is_idle, (command, node, clock))


if __name__ == "__main__":
    main()
