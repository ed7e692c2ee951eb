#!/usr/bin/env python3
"""tune: what a user is told beside the setting: its price, how sure it is, and in his own units."""

import json
import os
import pty
import re
import subprocess

import program
from program import ProgramTest, estimated, flowing, main
from tiers import slow

GRACE = "node-monitor-grace-period"


def stalling(nodes=1, every="10m"):
    # 4320 pauses a month; exp(-t / 5 s) of them last longer than t. Rarer ones would take as much longer to count.
    stall = {"nodes": "worker", "mean_time_between": every, "length": {"exponential": {"mean": "5s"}}}
    return estimated(nodes={"worker": nodes, "monitor": 1}, link={"delay": "1ms"}, faults=[{"stall": stall}],
                     detectors=[{"fixed_timeout": {"timeout": "10s"}}])


class Told(ProgramTest):
    def tuned(self, *arguments, code=0, scenario=None):
        path = self.write("s.json", scenario or stalling())
        done = self.flatline("tune", path, *arguments, "--format", "json")
        self.assertEqual(done.code, code, done)
        return json.loads(done.out)

    @slow
    def test_what_may_do_is_named_before_what_surely_does_not(self):
        # 6 e^(-(t - 10 s) / 5 s) a day: 0.67 at 21 s. But where 6 were counted, 13 may come another time.
        answer = self.tuned("--seen", "6/day", "--now", "timeout=10s", "--within", "21s", "--at-most", "1/day",
                            code=10)
        self.assertEqual(answer["verdict"], "undecided")
        self.assertTrue(19 < float(answer["setting"]["timeout"].removesuffix("s")) <= 21, answer["setting"])
        told = " ".join(answer["sentences"])
        self.assertRegex(told, r"^Set timeout to [\d.]+ s\. That is an estimate")
        self.assertRegex(told, r"The slower timeout 2\d s is quiet enough if your count was a lucky one")
        self.assertAlmostEqual(answer["now"]["false_alarms_per_node_month"]["hi"], 30 * 13.06, delta=1)

    @slow
    def test_a_price_far_above_that_of_today_is_said(self):
        # From 6 a month to 0.06: 23 s later.
        dear = self.tuned("--seen", "600/3000d", "--now", "timeout=10s", "--at-most", "0.06/month",
                          scenario=stalling(every="1h"), code=10)
        self.assertRegex(" ".join(dear["sentences"]), r"price: a crash goes undetected [34](\.\d)? times as long as "
                                                      r"with the current setting\.")
        between = [one for one in dear["neighbours"] if 12 < one["detection_time_mean_s"] < 25]
        self.assertTrue(between, "a compromise is listed")
        near = self.tuned("--seen", "600/100d", "--now", "timeout=10s", "--at-most", "90/month", code=10)["sentences"]
        self.assertNotIn("The price", " ".join(near))

    @slow
    def test_rates_are_of_the_nodes_that_the_limit_counts(self):
        path = self.write("s.json", stalling(3))
        for wish, scope in (("140/week per cluster", "on all 3 nodes"), ("600/month", "per node")):
            limit, period = wish.split()[0].split("/")
            told = flowing(self.succeed("tune", path, "--at-most", wish, "--prefer", "fast", "--quiet").out)
            rate = re.search(rf"about (\d+) times a {period} \(\d+ to \d+\) {scope}; your limit is {limit}\.", told)
            self.assertTrue(rate and 0.7 < int(rate[1]) / int(limit) <= 1, told)
            self.assertIn(f"false alarms {scope}", told)

    @slow
    def test_troubles_of_another_kind_are_told(self):
        # 585 a month are expected with 10 s.
        for count, is_strange in (("600/month", False), ("30000/month", True), ("12/month", True)):
            answer = self.tuned("--seen", count, "--now", "timeout=10s", "--at-most", "100000/month")
            self.assertEqual("may have other causes" in " ".join(answer["sentences"]), is_strange, count)

    @slow
    def test_a_count_that_is_far_from_a_recording_is_told(self):
        # Of 1000 heartbeats every hundredth is lost: 1.5 s takes each for a crash, 26,000 times a month.
        lines = [f"[{1700000000 + i}.02] 64 bytes from h: icmp_seq={i} ttl=60 time=2{i % 7} ms\n"
                 for i in range(1, 1001) if i % 100]
        path = self.write("ping.txt", "".join(lines))
        done = self.flatline("tune", path, "--seen", "3/week", "--now", "timeout=1500ms", "--within", "30s",
                             "--at-most", "1/month", "--quiet")
        told = " ".join(done.out.split())
        self.assertEqual(done.code, 10, done)
        self.assertIn("You count 13 a month;", told)
        self.assertRegex(told, r"You count [\d,]+ times fewer false alarms than the recording makes, so yours may have "
                               r"other causes")

    @slow
    def test_a_page_keeps_units_with_their_numbers_and_names_the_members(self):
        self.succeed("tune", "etcd", "--survives", "vm-snapshot", "--set", "nodes=5", "--html", "page.html", "--quiet")
        page = (self.folder / "page.html").read_text()
        self.assertRegex(page, "<h1>.*\\d\u00a0s\\)")
        self.assertIn("the leader of 5 members &middot; must survive a snapshot of the machine (4\u00a0s)", page)

    def test_a_page_on_values_answers_as_others_do(self):
        done = self.succeed("tune", "kubernetes", "--axis", f"{GRACE}=40s,60s", "--html", "page.html", "--quiet")
        self.assertTrue(done.out.startswith(f"Of these values, {GRACE} 60 s is the quickest"), done)
        page = (self.folder / "page.html").read_text()
        for part in (f"--{GRACE}=60s", "60\u00a0s is the quickest", "<svg",
                     "From the crash on", "How sure is this?"):
            self.assertTrue(part in page, part)
        self.assertIn(f"--{GRACE}=60s", done.out)

    def test_a_detectors_own_name_leads_to_that_of_the_product(self):
        for option in ("--axis", "--set"):
            self.refuse(2, ["tune", "kubernetes", option, "timeout=60s"], f"expected {option} {GRACE}=VALUE")
        self.refuse(2, ["tune", "kubernetes", "--seen", "3/week", "--now", "timeout=60s"],
                    f"expected --now {GRACE}=VALUE")

    def test_members_that_judge_have_settings_of_today(self):
        scenario = {"name": "s", "nodes": {"agent": 5}, "duration": "1d", "link": {"delay": "1ms"},
                    "watch": {"memberlist": {"members": "agent"}}}
        path = self.write("s.json", scenario)
        seen = ["tune", path, "--at-most", "1/month", "--seen", "3/week", "--now"]
        self.refuse(2, [*seen, "suspicion_mult=0"], "--now suspicion_mult=0", "/watch/memberlist/suspicion_mult",
                    "from 1")
        self.refuse(2, [*seen, "suspicion_mul=4"], 'did you mean "suspicion_mult"?')

    def test_what_is_no_option_leads_to_what_is_meant(self):
        path = self.write("s.json", stalling())
        for arguments, said in ((["kubernetes", "--version", "1.31"], "kubernetes takes it as --set version=1.31"),
                                (["kubernetes", "--nodes=300"], "--set nodes=300"),
                                (["kubernetes", "--timeout", "40s"], f"--set {GRACE}=40s"),
                                (["kubernetes", "--loss", "0.01"], "--set loss=0.01"),
                                ([path, "--duration", "5d"], "s.json takes it as --set duration=5d"),
                                (["kubernetes", "--topology", "x"], "unknown option --topology"),
                                (["kubernetes", "--record", "x.csv"], "belongs to flatline run"),
                                (["kubernetes", "--withn", "3s"], "did you mean --within?")):
            self.refuse(2, ["tune", *arguments], said)
        self.refuse(2, ["run", path, "--search", "interval"], "belongs to flatline tune")

    @slow
    def test_progress_says_how_far_and_how_long_still(self):
        path = self.write("s.json", stalling(40))
        ours, theirs = pty.openpty()
        with subprocess.Popen([program.FLATLINE, "run", path, "--set", "duration=60d", "--jobs", "1"], cwd=self.folder,
                              stdout=subprocess.DEVNULL, stderr=theirs) as process:
            os.close(theirs)
            said = b""
            try:
                while piece := os.read(ours, 1 << 16):
                    said += piece
            except OSError:  # The other end is closed.
                pass
        os.close(ours)
        self.assertEqual(process.returncode, 0, said)
        shares = [int(share) for share in re.findall(rb"(\d+) %", said)]
        self.assertGreater(len(shares), 1, said)
        self.assertEqual(shares, sorted(shares))
        self.assertNotIn(b"world", said)


if __name__ == "__main__":
    main()
