#!/usr/bin/env python3
"""What tune says of a broken setting, of a product's own rules, and of the layers beside it."""

import json
import re

from gates import HELD, GateTest
from products import sets
from program import flowing, main
from stack_files import etcd, patroni
from tiers import slow

TOO_SHORT = sets("interval=25s", "timeout=20s")


class Asking(GateTest):
    def told(self, *arguments, code=0):
        done = self.flatline("tune", *arguments, "-q")
        self.assertEqual(done.code, code, done)
        self.assertLessEqual(len(done.out.splitlines()), 23, done.out)
        return flowing(done.out)

    def data(self, *arguments):
        return json.loads(self.flatline("tune", *arguments, "-q", "--format", "json").out)


class BrokenSettings(Asking):
    @slow
    def test_a_timeout_below_the_interval_gives_way_to_the_default(self):
        for targets in ([], ["--within", "5m"], ["--survives", "2s"]):
            told = self.told("heartbeat", *TOO_SHORT, *targets)
            self.assertRegex(told, r"^Set timeout to 75 s\. Your setting, timeout 20 s, is broken: it makes ")
            self.assertIn("If 20 s is the wait for an answer, the timeout is 45 s.", told)

    @slow
    def test_a_setting_that_suspects_all_the_time_meets_no_time_limit(self):
        told = self.told("heartbeat", *TOO_SHORT, "--within", "22s", code=10)
        self.assertTrue(told.startswith("No usable setting meets your target."), told)
        answer = self.data("heartbeat", *TOO_SHORT, "--within", "22s")
        self.assertEqual((answer["verdict"], answer["broken"], answer["snippet"]), ("missed", True, None))

    @slow
    def test_pauses_of_the_users_own_are_outlasted(self):
        told = self.told("heartbeat", "--set", "pause_length=5s..90s")
        self.assertTrue(told.startswith("Set timeout to 100 s. The default, timeout 15 s, is broken"), told)
        self.assertIn("With timeout 100 s, it detects 99 % of crashes", told)

    @slow
    def test_the_slower_setting_that_suffices_is_the_first_and_not_the_default(self):
        asked = ("zookeeper", "--set", "nodes=10", "--survives", "azure-maintenance", "--within")
        for within in ("5s", "10s"):
            told = self.told(*asked, within, code=10)
            self.assertIn("The slower sessionTimeout 18000 (18 s) waits long enough", told)

    @slow
    def test_a_time_limit_that_allows_only_broken_settings_says_so(self):
        told = self.told("heartbeat", *sets("pause_length=5s..90s", "interval=5s"), "--within", "30s")
        self.assertRegex(told, r"^Set timeout to \d+ s\. But it makes more than one false alarm an hour")
        self.assertRegex(told, r"The slower timeout \d+ s has fewer false alarms, about \d+ a month")

    @slow
    def test_the_users_own_limit_decides(self):
        told = self.told("heartbeat", "--set", "pause_length=5s..90s", "--at-most", "1000/month")
        self.assertRegex(told, r"^As it is, timeout 15 s meets your target\. But it makes more than one false alarm")

    @slow
    def test_a_setting_that_tune_may_not_turn_is_not_kept(self):
        told = self.told("grpc", *sets("Time=300", "Timeout=0.001"))
        self.assertRegex(told, r"^As it is, Time 300 s is broken, and no longer wait")

    @slow
    def test_rows_say_which_settings_are_broken(self):
        rows = self.data("heartbeat", *TOO_SHORT)
        self.assertEqual([row["broken"] for row in rows], [1] + [0] * (len(rows) - 1))

    def test_check_warns_of_a_broken_setting_that_meets_its_targets(self):
        file = self.write("service.conf", "interval=25s\ntimeout=20s\n")
        told = " ".join(self.judged(HELD, file, "--system", "heartbeat", "--within", "30s")["sentences"])
        self.assertIn("more than one false alarm an hour", told)


class RulesOfProducts(Asking):
    @slow
    def test_a_product_that_is_off_by_default_has_nothing_to_keep(self):
        for more in ([], ["--within", "10m"], ["--within", "10m", "--axis", "Timeout=20,30"]):
            told = self.told("grpc", *more)
            self.assertRegex(told, "^Set .*Keepalive is off by default.*Time: 300 ")
        self.assertRegex(self.told("grpc", "--now", "Time=300"), "^Keep ")

    @slow
    def test_an_election_timeout_spans_ten_round_trips(self):
        told = self.told("etcd", "--set", "round_trip=300ms")
        self.assertTrue(told.startswith("Set election-timeout to 3000 (3 s)"), told)
        self.assertIn("at least 10 round trips, which is 3 s here.", told)
        self.assertRegex(self.told("etcd", "--set", "round_trip=100ms"), "^Keep ")

    @slow
    def test_the_end_of_a_range_is_named(self):
        self.assertIn("Nothing quicker was tried: for ttl, patroni takes at least 20.",
                      self.told("patroni", "--within", "10s", code=10))

    @slow
    def test_all_times_of_a_headline_have_their_unit(self):
        self.assertRegex(self.told("patroni", "--within", "20s"),
                         r"^Set ttl to 20 s, retry_timeout to 6 s and loop_wait to 6 s\.")


class AdviceOnLayers(Asking):
    def conflicts(self, folder, **texts):
        return [one["text"] for one in self.answer(self.files(folder, **texts), "--within", "10h")["conflicts"]]

    @slow
    def test_what_tune_advises_for_the_neighbours_passes_check(self):
        for timeout in (2450, 7000):
            answer = self.data("etcd", "--axis", f"election-timeout={timeout}", "--survives", "1.5s")
            told = " ".join(answer["sentences"])
            retry, ttl = re.search(r"retry_timeout of (\d+) s with a ttl of (\d+) s", told).groups()
            own = etcd(timeout) + f"heartbeat-interval: {timeout // 10}\n"
            self.assertEqual(self.conflicts(f"p{timeout}", etcd_yml=own, patroni_yml=patroni(ttl, 10, retry)), [])

    @slow
    def test_an_upper_limit_is_rounded_down(self):
        for retry, ttl in ((10, 30), (64, 140)):
            database = patroni(ttl, 10, retry)
            told = " ".join(self.conflicts(f"a{retry}", etcd_yml=etcd(15000), patroni_yml=database))
            timeout = round(1000 * float(re.search(r"election-timeout within ([\d.]+) s", told)[1]))
            self.assertEqual(self.conflicts(f"b{retry}", etcd_yml=etcd(timeout), patroni_yml=database), [])


if __name__ == "__main__":
    main()
