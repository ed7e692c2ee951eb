#!/usr/bin/env python3
"""check turns red for a change that breaks a target, and holds a month's log against the promise."""

import json
import re
import shlex

from checking import BROKEN, CANNOT_TELL, DAY, HELD, CheckTest, haproxy_log, pause_log, spread
from config_forms import HAPROXY, SENTINEL
from program import flowing, main
from tiers import slow

TARGETS = ["--within", "40s", "--at-most", "1/month"]


class Changes(CheckTest):
    @slow
    def test_each_target_can_be_broken(self):
        self.judged(HELD, self.sentinel(30000), *TARGETS)
        self.assertRegex(self.judged(BROKEN, self.sentinel(3000), "--at-most", "1/year")["sentence"],
                         r"on usual machines come to about \d a year; the limit is 1\.")
        self.judged(BROKEN, self.sentinel(3000), "--survives", "azure-migration")
        self.assertIn("the limit is 40 s", self.judged(BROKEN, self.sentinel(60000), *TARGETS)["sentence"])
        self.assertIn("--within", self.judged(CANNOT_TELL, self.sentinel(30000))["sentence"])

    @slow
    def test_only_what_got_worse_is_red(self):
        for before, now, code in ((30000, 3000, BROKEN), (30000, 60000, BROKEN), (30000, 35000, HELD),
                                  (3000, 3000, HELD), (3000, 5000, HELD), (5000, 3000, CANNOT_TELL),
                                  (60000, 50000, HELD), (50000, 60000, BROKEN), (3000, 60000, BROKEN),
                                  (30000, "$WAIT", CANNOT_TELL), ("$WAIT", "$WAIT", HELD)):
            with self.subTest(before=before, now=now):
                self.judged(code, self.sentinel(now), "--against", self.sentinel(before), *TARGETS)

    @slow
    def test_a_new_file_is_judged_by_itself(self):
        self.judged(BROKEN, self.sentinel(60000), "--against", "/dev/null", *TARGETS)

    @slow
    def test_a_line_that_is_taken_out_brings_the_default(self):
        self.write("before.conf", "cluster-node-timeout 5000\n")
        answer = self.judged(BROKEN, self.write("now.conf", "port 7000\n"), "--against", "before.conf", "--within=15s")
        self.assertEqual(answer["settings"]["cluster-node-timeout"], "15000")

    @slow
    def test_a_broken_backend_does_not_hide_a_change_of_another(self):
        before = HAPROXY.format("200ms")
        self.write("before.cfg", before)
        self.judged(HELD, self.write("now.cfg", before.replace("4096", "8192")), "--against", "before.cfg", *TARGETS)
        self.write("now.cfg", before.replace("inter 3s", "inter 20s"))
        self.assertIn("backend shop", self.judged(BROKEN, "now.cfg", "--against", "before.cfg", *TARGETS)["sentence"])

    @slow
    def test_github_is_told_the_line(self):
        self.write("a,b/sentinel.conf", SENTINEL.format(60000))
        done = self.flatline("check", "./a,b/sentinel.conf", *TARGETS, GITHUB_ACTIONS="true")
        self.assertRegex(done.out, r"(?m)^::error file=a%2Cb/sentinel.conf,line=4,title=flatline check::Broken: ")
        self.assertNotIn("::", self.flatline("check", "a,b/sentinel.conf", *TARGETS, GITHUB_ACTIONS="").out)

    def test_a_product_without_metrics_gets_no_rules(self):
        self.refuse(2, ["check", self.sentinel(30000), *TARGETS, "--rules", "rules.yml"], "etcd", "--evidence")


class Assumptions(CheckTest):
    RATE = ["--at-most", "1/month"]

    @slow
    def test_a_change_must_keep_the_rate_on_rough_machines(self):
        self.judged(HELD, self.sentinel(10000), *self.RATE)
        answer = self.judged(BROKEN, self.sentinel(10000), "--against", self.sentinel(30000), *self.RATE)
        self.assertIn("rough machines", answer["sentence"])
        self.assertLess(answer["before"]["on_machines"]["rough"], 1)
        self.assertGreater(answer["on_machines"]["rough"], 1)
        self.judged(HELD, self.sentinel(8000), "--against", self.sentinel(10000), *self.RATE)
        better = self.proposal(answer)["setting"]["down-after-milliseconds"]
        self.judged(HELD, self.sentinel(better), "--against", self.sentinel(30000), *self.RATE)

    @slow
    def test_a_tiny_step_across_the_limit_is_not_broken(self):
        rough = self.judged(HELD, self.sentinel(30000), *self.RATE)["on_machines"]["rough"]
        asked = ["--against", self.sentinel(30000), "--at-most", f"{rough * 1.005:.5f}/month"]
        for now, code in ((30000, HELD), (30100, HELD), (29500, CANNOT_TELL), (20000, BROKEN)):
            with self.subTest(now=now):
                self.judged(code, self.sentinel(now), *asked)

    @slow
    def test_a_mild_assumption_holds_no_value_below_what_makers_ship(self):
        low, loose = self.sentinel(3000), ["--at-most", "1000/month"]
        answer = self.judged(CANNOT_TELL, low, *self.RATE)
        self.assertEqual((answer["shipped"], answer["machines"]), ("below", "usual"))
        self.assertIn("less than makers", answer["sentence"])
        self.judged(CANNOT_TELL, low, *loose, "--set", "machines=calm")
        self.judged(BROKEN, low, *self.RATE, "--set", "machines=rough")
        self.judged(HELD, low, *loose, "--set", "machines=rough")
        self.judged(HELD, low, *self.RATE, "--set", "pause_every=1d", "--set", "pause_length=50ms")
        self.judged(HELD, low, *self.RATE, "--evidence", self.write("gc.csv", pause_log(100)))
        self.judged(HELD, low, "--within", "10s", "--survives", "vmotion")
        self.judged(CANNOT_TELL, low, "--against", self.sentinel(3200), *loose)

    @slow
    def test_a_silence_is_a_target(self):
        answer = self.judged(HELD, self.sentinel(30000), "--survives", "full-gc", "--survives", "25s")
        self.assertEqual([one["target"] for one in answer["targets"]], ["survives >= full-gc", "survives >= 25s"])
        self.assertAlmostEqual(answer["survives_s"], 29.5, delta=1)
        self.assertIn("network cut", self.judged(BROKEN, self.sentinel(30000), "--survives", "lacp")["sentence"])
        for before, now, code in ((30000, 15000, BROKEN), (15000, 10000, BROKEN), (10000, 15000, HELD),
                                  (10000, 10000, HELD), (30000, 25000, HELD)):
            with self.subTest(before=before, now=now):
                answer = self.judged(code, self.sentinel(now), "--against", self.sentinel(before), "--survives", "20s")
                self.assertAlmostEqual(answer["before"]["survives_s"], before / 1000, delta=1.5)
        self.refuse(2, ["check", self.sentinel(30000), "--survives", "vmotoin"], "vmotion")

    @slow
    def test_tune_states_the_same_figures(self):
        answer = self.judged(HELD, self.sentinel(30000), *TARGETS)
        tuned = json.loads(self.succeed("tune", "redis-sentinel", *TARGETS, "--format", "json").out)
        self.assertEqual((tuned["machines"], tuned["shipped"]), (answer["machines"], answer["shipped"]))
        for own, theirs in ((answer["survives_s"], tuned["survives_s"]),
                            *zip(answer["on_machines"].values(), tuned["on_machines"].values()),
                            *((a["value"], b["value"]) for a, b in zip(answer["targets"], tuned["targets"]))):
            self.assertAlmostEqual(own / theirs, 1, delta=0.01)


class Screen(CheckTest):
    def screen(self, *arguments):
        out = self.flatline("check", *arguments).out
        self.assertRegex(out, "^(Held|Broken|Cannot tell): ")
        self.assertLessEqual(len(out.splitlines()), 23, out)
        self.assertLessEqual(max(map(len, out.splitlines())), 80, out)
        return out

    @slow
    def test_the_verdict_and_the_facts_come_first(self):
        out = self.screen(self.sentinel(3000), "--against", self.sentinel(30000), *TARGETS, "--survives", "vmotion")
        self.assertRegex(flowing(out),
                         r"failed over within [\d.]+ s after 99 % of crashes and survives a pause of [\d.]+ s")
        self.assertRegex(out, r"calm +usual +rough machines\n  30000, before .*\n> 3000, after ")
        self.assertNotIn("interval", out)
        # A long command continues as a shell reads it.
        command = re.search(r"(?s)flatline tune .*?[^\\]\n", out)[0].replace("\\\n", "")
        self.succeed(*shlex.split(command)[1:])
        self.assertIn("survives a pause", flowing(self.screen(self.sentinel(30000))))

    @slow
    def test_many_blocks_leave_the_weakest_on_the_screen(self):
        self.write("haproxy.cfg", "".join(f"backend b{i}\n  server a 10.0.0.1:80 check inter {9 if i == 77 else 2}s\n"
                                          for i in range(300)))
        self.assertRegex(self.screen("haproxy.cfg", "--within", "20s"), r"(?s)> backend b77 .*broken.*300 blocks")
        self.assertIn("backend b299", self.flatline("check", "haproxy.cfg", "--within", "20s", "--why").out)
        rows = self.flatline("check", "haproxy.cfg", "--within", "20s", "--format", "csv").out.splitlines()
        self.assertEqual((rows[0], len(rows)), ("system,block,file,line,verdict,survives_s", 301))

    @slow
    def test_a_doubt_stays_on_the_screen(self):
        self.write("a.log", haproxy_log(spread(2)))
        self.write("b.log", "words that nobody knows\n" * 20)
        asked = [self.write("haproxy.cfg", HAPROXY.format("1s")), "--evidence", "a.log", "b.log", *TARGETS]
        doubts = self.judged(CANNOT_TELL, *asked)["doubts"]
        self.assertIn(doubts[0][1:], flowing(self.screen(*asked)))


class Evidence(CheckTest):
    def setUp(self):
        super().setUp()
        self.write("haproxy.cfg", "backend shop\n  server s0 10.0.0.1:80 check inter 2s\n")

    def month(self, code, log, *options, limit="1/month"):
        return self.judged(code, "haproxy.cfg", "--evidence", self.write("log", log), "--at-most", limit, *options)

    @slow
    def test_the_three_verdicts(self):
        # Ten are allowed. Garwood's 95 % interval of 17 begins at 9.90, and that of 18 at 10.67.
        for count, code in ((3, HELD), (10, HELD), (11, CANNOT_TELL), (17, CANNOT_TELL), (18, BROKEN)):
            with self.subTest(count=count):
                answer = self.month(code, haproxy_log(spread(count)), "--on", "10")
                self.assertEqual(answer["evidence"]["false_alarms"], count)

    def test_a_time_that_allows_less_than_one_cannot_tell(self):
        answer = self.month(CANNOT_TELL, haproxy_log(spread(1), days=30), "--on", "10", limit="0.05/month")
        self.assertIn("to tell", answer["sentence"])

    @slow
    def test_a_log_without_an_alarm(self):
        for log in ("", haproxy_log([])):
            self.month(HELD, log, "--in", "30d", "--on", "10")
            self.month(CANNOT_TELL, log, "--in", "30d", "--on", "10", limit="0.05/month")

    def test_the_log_of_another_product_is_no_quiet_month(self):
        self.write("other.log", haproxy_log(spread(3)))
        self.write("cassandra.yaml", "phi_convict_threshold: 8\n")
        self.refuse(3, ["check", "cassandra.yaml", "--evidence", "other.log", "--at-most", "1/month"], "of haproxy")

    def test_alarms_that_come_together_are_one_piece_of_evidence(self):
        self.month(CANNOT_TELL, haproxy_log([(day * DAY, server) for day in (3, 9) for server in range(10)]))

    @slow
    def test_the_proposed_command_counts_the_same_alarms(self):
        answer = self.month(BROKEN, haproxy_log(spread(40)), "--on", "10")
        tuned = self.proposal(answer)
        self.assertEqual(tuned["verdict"], "met")
        for end in ("lo", "hi"):
            self.assertAlmostEqual(answer["targets"][0][end], tuned["now"]["false_alarms_per_node_month"][end])
        self.write("new.cfg", tuned["snippet"])
        self.judged(HELD, "new.cfg", "--system", "haproxy", "--against", "haproxy.cfg", "--evidence", "log",
                    "--on", "10", "--at-most", "1/month")

    @slow
    def test_a_shorter_wait_is_worse_though_the_evidence_shows_no_difference(self):
        self.write("new.cfg", "backend shop\n  server s0 10.0.0.1:80 check inter 1s\n")
        for log, limit in ((haproxy_log(spread(3)), "1/month"), (pause_log(100, days=5), "1/year")):
            asked = ["--evidence", self.write("log", log), "--at-most", limit]
            self.judged(CANNOT_TELL, "new.cfg", "--against", "haproxy.cfg", *asked)
            self.judged(HELD, "haproxy.cfg", "--against", "new.cfg", *asked)

    @slow
    def test_pauses_show_no_dead_connection(self):
        asked = ["--evidence", self.write("gc.csv", pause_log(100, days=200)), "--at-most", "1/month"]
        self.judged(HELD, self.write("flags", "--node-monitor-grace-period=50s\n"), *asked)
        answer = self.judged(CANNOT_TELL, self.write("flags", "--node-monitor-grace-period=20s\n"), *asked)
        self.assertIn("(45 s)", answer["sentence"])
        self.assertEqual(self.proposal(answer)["verdict"], "met")
        # No setting that outlasts it is so quick, and tune gives it up too.
        self.assertIn("What you give up", " ".join(self.judged(HELD, "flags", *asked, "--within", "30s")["sentences"]))

    def test_heartbeats_are_held_against_the_setting(self):
        seconds = [at for at in range(0, 2 * DAY, 2) if at % 3600 >= 30 or at == 0]
        beats = "time_s\n" + "".join(f"{1772323200 + at}\n" for at in seconds)
        self.assertEqual(self.month(BROKEN, beats)["evidence"]["false_alarms"], 48)
        self.month(HELD, beats, "--set", "inter=10s", limit="20/month")


if __name__ == "__main__":
    main()
