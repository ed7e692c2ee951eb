#!/usr/bin/env python3
"""tune leads with what is known of a product's setting, calls assumed rates so, and gives advice that can be followed.

every_product_test.py checks that the answers of all products fit one screen.
"""

import json
import math
import re
from statistics import NormalDist

from products import ProductTest, sets
from program import flowing, main
from snippets import lines_of
from tiers import exhaustive, slow

GRACE = "node-monitor-grace-period"

# The lowest and the highest value that makers ship or advise, in the unit of the setting. The products' files name
# the sources.
SHIPPED = {
    "akka": ("acceptable-heartbeat-pause", 3, 7),
    "cassandra": ("phi_convict_threshold", 5, 12),
    "consul": ("suspicion_mult", 4, 6),
    "corosync": ("token", 1000, 30000),
    "elasticsearch": ("cluster.fault_detection.follower_check.timeout", 10, 10),
    "etcd": ("election-timeout", 1000, 5000),
    "galera": ("evs.suspect_timeout", 5, 30),
    "haproxy": ("inter", 1, 5),
    "hazelcast": ("hazelcast.max.no.heartbeat.seconds", 30, 120),
    "kafka-broker": ("broker.session.timeout.ms", 9000, 9000),
    "kafka-consumer": ("session.timeout.ms", 30000, 45000),
    "keepalived": ("advert_int", 1, 2),
    "kubernetes": (GRACE, 20, 300),
    "kubernetes-probes": ("periodSeconds", 5, 30),
    "mongodb": ("electionTimeoutMillis", 10000, 10000),
    "patroni": ("ttl", 20, 120),
    "rabbitmq": ("net_ticktime", 15, 120),
    "rabbitmq-client": ("heartbeat", 5, 60),
    "redis-cluster": ("cluster-node-timeout", 5000, 15000),
    "redis-sentinel": ("down-after-milliseconds", 5000, 60000),
    "spark": ("spark.network.timeout", 120, 800),
    "zookeeper": ("sessionTimeout", 18000, 90000),
}
# These take seconds each, so only the exhaustive test asks them.
SLOW = {"consul", "corosync", "galera", "mongodb", "patroni", "redis-cluster", "redis-sentinel"}

# Stops of a node on each kind of machines: how many a month, their median in seconds, and their sigma.
MACHINES = {"calm": [(30, 0.03, 0.8), (30 / 365, 2, 0.9)], "usual": [(30, 0.1, 0.8), (30 / 60, 3, 0.9)],
            "rough": [(720, 0.5, 1.2), (30 / 14, 10, 0.9)]}


def monthly(kind, timeout, interval):
    """A stop is a false alarm if it outlasts the timeout less the time since the last heartbeat."""
    phases = [(i + 0.5) / 200 * interval for i in range(200)]
    return sum(often * NormalDist().cdf(math.log(median / (timeout - phase)) / sigma) / len(phases)
               for often, median, sigma in MACHINES[kind] for phase in phases)


class KnownTest(ProductTest):
    def tuned(self, *arguments, code=0):
        done = self.flatline("tune", *arguments, "--format", "json", "-q")
        self.assertEqual(done.code, code, done)
        return json.loads(done.out)

    def read(self, *arguments, code=0):
        """The text of an answer, which has to fit one screen."""
        done = self.flatline("tune", *arguments)
        self.assertEqual(done.code, code, done)
        self.assertLessEqual(len(done.out.splitlines()), 23, done)
        self.assertLessEqual(max(map(len, done.out.splitlines())), 80, done)
        return done.out


class Shipped(KnownTest):
    def check_one_false_alarm_a_month_needs_no_value_that_nobody_ships(self, is_full):
        for name in sorted(set(SHIPPED) - (set() if is_full else SLOW)):
            with self.subTest(system=name):
                setting, low, high = SHIPPED[name]
                answer = self.tuned(name, "--at-most", "1/month")
                value = float(re.fullmatch(r"(?:PT)?([\d.]+)[sS]?", answer["setting"][setting])[1])
                self.assertTrue(low <= value <= high, value)
                self.assertEqual((answer["verdict"], answer["shipped"], answer["machines"]), ("met", "within", "usual"))

    @slow
    def test_one_false_alarm_a_month_needs_no_value_that_nobody_ships(self):
        self.check_one_false_alarm_a_month_needs_no_value_that_nobody_ships(is_full=False)

    @exhaustive
    def test_the_slow_products_need_no_such_value_either(self):
        self.check_one_false_alarm_a_month_needs_no_value_that_nobody_ships(is_full=True)

    @slow
    def test_a_value_beyond_what_makers_ship_is_said_first_and_not_pasted(self):
        question = ["kafka-broker", "--set", "machines=rough", "--at-most", "1/month"]
        told = flowing(self.read(*question))
        self.assertRegex(told, r"^Your target would need [^,]+, which is more than makers ship")
        self.assertNotIn("Paste", told)
        answer = self.tuned(*question)
        self.assertEqual((answer["shipped"], answer["snippet"], answer["snippets"]), ("above", None, []))

    @slow
    def test_a_miss_has_nothing_to_paste_and_names_both_ends(self):
        question = ["kubernetes", "--within", "30s", "--at-most", "1/year"]
        told = flowing(self.read(*question, code=10))
        self.assertRegex(told, rf"^No setting meets all your targets\. The nearest is {GRACE} .* "
                               rf"The slower {GRACE} \d+ s is quiet enough")
        self.assertNotIn("Paste", told)
        self.assertIsNone(self.tuned(*question, code=10)["snippet"])


class Survives(KnownTest):
    @slow
    def test_a_pause_is_a_target_by_its_length_or_its_name(self):
        by_time, by_name = (self.tuned("heartbeat", "--survives", silence) for silence in ("20s", "full-gc"))
        # A pause may begin just before a heartbeat is due, 5 s after the last one.
        self.assertTrue(20 <= by_time["survives_s"] <= 25.1, by_time)
        self.assertEqual(by_time["setting"], by_name["setting"])
        self.assertEqual([(one["target"], one["met"], one["value"]) for one in by_name["targets"]],
                         [("survives >= full-gc", True, by_name["survives_s"])])
        self.assertIn("full-gc", by_name["silences"]["survived"])
        self.assertEqual(by_name["silences"]["next"], "azure-long-maintenance")
        quicker = [one["survives_s"] for one in by_name["neighbours"] if one["survives_s"] < by_name["survives_s"]]
        self.assertLess(max(quicker), 20)

    @slow
    def test_a_cut_of_the_network_costs_the_heartbeats_that_it_swallows(self):
        # After a stop the node sends at once. After a cut its next heartbeat is due up to an interval later.
        stop, cut = (self.tuned("heartbeat", "--survives", silence) for silence in ("50s", "spanning-tree"))
        self.assertGreaterEqual(cut["targets"][0]["value"], 50)
        self.assertAlmostEqual(cut["survives_s"] - cut["targets"][0]["value"], 2.5, delta=2.6)
        self.assertGreaterEqual(cut["survives_s"], stop["survives_s"])
        self.assertIn("It survives a cut of the network of ", " ".join(cut["sentences"]))

    @slow
    def test_a_pause_that_is_longer_than_the_time_for_a_crash_is_a_miss(self):
        answer = self.tuned("heartbeat", "--survives", "30s", "--within", "20s", code=10)
        self.assertEqual((answer["verdict"], answer["binds"], answer["snippet"]), ("missed", "survives >= 30s", None))

    @slow
    def test_a_scenario_is_asked_too(self):
        self.write("s.json", self.resolved("heartbeat"))
        self.assertTrue(20 <= self.tuned("s.json", "--survives", "full-gc")["survives_s"] <= 25.1)

    def test_what_is_no_silence_is_refused(self):
        self.refuse(2, ["tune", "etcd", "--survives", "vmotoin"], "--survives vmotoin", "vmotion")
        self.refuse(2, ["tune", "etcd", "--survives", "10"], "--survives 10", "unit")


class Assumed(KnownTest):
    OWN = ["heartbeat", *sets("interval=2s", "nodes=1")]

    def test_rates_are_those_of_the_formula(self):
        rows = self.tuned(*self.OWN, "--axis", "timeout=3s,6s,20s")
        self.assertEqual([row["timeout"] for row in rows], ["3s", "6s", "20s"])
        for row, timeout in zip(rows, (3, 6, 20)):
            self.assertAlmostEqual(row["survives_s"], timeout - 2, delta=0.1)
            for kind in MACHINES:
                expected = monthly(kind, timeout, 2)
                self.assertAlmostEqual(row[f"false_alarms_per_node_month_{kind}"], expected, delta=expected / 10,
                                       msg=(kind, timeout))

    @slow
    def test_a_limit_is_judged_on_the_machines_that_are_set(self):
        for kind in ("usual", "rough"):
            answer = self.tuned(*self.OWN, *sets(f"machines={kind}"), "--at-most", "1/month")
            self.assertEqual((answer["machines"], answer["targets"][0]["rests_on"]), (kind, "assumed"))
            self.assertEqual(answer["targets"][0]["value"], answer["on_machines"][kind])
            self.assertLessEqual(answer["on_machines"][kind], 1)

    @slow
    def test_rates_have_one_digit_and_no_interval(self):
        for question in (["kafka-consumer"], ["haproxy", "--at-most", "0.03/month"]):
            told = self.read(*question)
            self.assertRegex(told, "calm +usual +rough")
            rows = re.findall(r"(?m)^[> ] \d.* (\S+) +(\S+) +(\S+)$", told)
            self.assertGreaterEqual(len(rows), 3, told)
            for rate in (rate for row in rows for rate in row):
                self.assertRegex(rate, r"^<?[0.]*[1-9][0,]*$")
            self.assertIn("The rates are assumed", told)
            self.assertNotRegex(flowing(self.succeed("tune", *question, "--why").out), r"95 %|\([\d.]+ to [\d.]+\);")

    @slow
    def test_a_stricter_limit_never_gives_a_shorter_wait(self):
        for name in ("heartbeat", "haproxy", "kubernetes-probes"):
            with self.subTest(system=name):
                waits = [self.tuned(name, "--at-most", f"{limit}/month")["detection_time_s"]["mean"]
                         for limit in (10, 0.05, 0.02, 0.003)]
                self.assertEqual(waits, sorted(waits))
                self.assertLess(waits[0], waits[-1])

    @slow
    def test_a_count_proves_nothing_far_from_the_setting_that_was_counted(self):
        seen = ["kafka-broker", *sets("nodes=24"), "--seen", "181/30d per cluster", "--now",
                "broker.session.timeout.ms=7200"]
        far = self.tuned(*seen, "--at-most", "0.5/month", "--prefer", "fast", code=10)
        self.assertEqual(far["verdict"], "undecided")
        self.assertGreaterEqual(far["false_alarms_per_node_month"]["hi"], 181 / 24)
        self.assertIn("That is an estimate", far["sentences"][0])
        kept = self.tuned(*seen, "--at-most", "10/month")
        self.assertEqual((kept["verdict"], kept["setting"]["broker.session.timeout.ms"]), ("met", "7200"))


class Advice(KnownTest):
    @slow
    def test_pasted_lines_give_the_same_figures_in_check(self):
        for name, pause in (("haproxy", "15s"), ("kubernetes-probes", "40s"), ("kubernetes", "50s"),
                            ("heartbeat", "20s")):
            with self.subTest(system=name):
                wish = ["--within", "1h", "--at-most", "1/month", "--survives", pause]
                answer = self.tuned(name, *wish)
                done = self.succeed("check", self.write("pasted", answer["snippet"]), "--system", name, *wish,
                                    "--format", "json")
                checked = json.loads(done.out)
                self.assertEqual(len(checked["targets"]), 3)
                for there, here in zip(checked["targets"], answer["targets"]):
                    self.assertAlmostEqual(there["value"], here["value"], delta=here["value"] / 100, msg=here)

    @slow
    def test_the_lines_to_paste_set_what_operators_turn_first(self):
        done = self.flatline("tune", "kubernetes-probes", "--now", "failureThreshold=1", "--seen", "1/day", "--within",
                             "100s", "--at-most", "1/month")
        self.assertRegex(done.out, r"Paste this(.|\n)*failureThreshold: [2-9]")

    @slow
    def test_a_log_of_pauses_cannot_show_that_connections_never_hang(self):
        self.write("calm.csv", "time,pause_ms\n2026-01-01T00:00:00Z,50\n2026-04-01T00:00:00Z,60\n"
                               "2026-07-20T00:00:00Z,70\n")
        question = ["calm.csv", "--system", "kubernetes", "--at-most", "1/month"]
        self.assertEqual(self.tuned(*question)["setting"][GRACE], "50s")
        hurried = self.tuned(*question, "--within", "30s")
        self.assertLess(hurried["detection_time_s"]["p99"], 30)
        self.assertRegex(" ".join(hurried["sentences"]), r"What you give up: a dead .*connection \(45 s\)")

    def test_listed_values_keep_to_the_same_floors_and_to_today(self):
        timeout = "broker.session.timeout.ms"
        self.write("calm.csv", "time,pause_ms\n2026-01-01T00:00:00Z,50\n2026-07-20T00:00:00Z,70\n")
        answer = self.tuned("calm.csv", "--system", "kubernetes", "--axis", f"{GRACE}=15s,50s", "--at-most", "1/month")
        self.assertEqual(answer["setting"][GRACE], "50s")
        answer = self.tuned("kafka-broker", "--seen", "20/week", "--now", f"{timeout}=9000", "--axis",
                            f"{timeout}=3000,6000", "--at-most", "100/week")
        self.assertEqual((answer["verdict"], answer["setting"][timeout]), ("met", "9000"))
        self.assertIn("You count 20 a week", " ".join(answer["sentences"]))

    @slow
    def test_targets_hold_under_all_values_of_an_axis_that_is_no_setting(self):
        limit = ["--at-most", "1/month per cluster"]
        both, large = (self.tuned("kafka-broker", *limit, *nodes)["setting"]["broker.session.timeout.ms"]
                       for nodes in (["--axis", "nodes=3,300"], ["--set", "nodes=300"]))
        self.assertEqual(both, large)

    def test_rarer_heartbeats_spare_no_alarm_though_the_mean_wait_grows(self):
        self.write("alarms.csv", "node,down,up\n" + "".join(
            f"n{day % 5},2026-03-{day:02}T10:00:00Z,2026-03-{day:02}T10:00:01Z\n" for day in range(1, 31)))
        for name, timeout, interval in (("old", 9000, 2000), ("new", 20000, 19900)):
            self.write(name, f"broker.session.timeout.ms={timeout}\nbroker.heartbeat.interval.ms={interval}\n")
        done = self.flatline("check", "new", "--system", "kafka-broker", "--against", "old", "--evidence",
                             "alarms.csv", "--at-most", "1/month")
        self.assertEqual(done.code, 10, done)

    def test_two_alarms_where_a_hundred_are_allowed_change_nothing(self):
        self.write("two.csv", "node,down,up\nn1,2026-03-10T10:00:00Z,2026-03-10T10:00:08Z\n"
                              "n2,2026-03-10T13:00:00Z,2026-03-10T13:05:00Z\n")
        answer = self.tuned("two.csv", "--system", "kubernetes", "--now", f"{GRACE}=50s", *sets("nodes=100"), "--in",
                            "30d", "--at-most", "1/month")
        self.assertEqual((answer["verdict"], answer["setting"][GRACE]), ("met", "50s"))

    @slow
    def test_today_stands_beside_the_proposal(self):
        question = ["kubernetes", "--now", f"{GRACE}=20s", "--survives", "30s"]
        self.assertRegex(self.read(*question), rf"(?s)^Set {GRACE} to .*\n  20 s, current .*\n> \d+ s")
        answer = self.tuned(*question)
        self.assertTrue(answer["now"]["survives_s"] < 30 <= answer["survives_s"], answer)

    @slow
    def test_a_service_of_ones_own(self):
        own = ["heartbeat", *sets("interval=5s", "misses=3", "nodes=300")]
        told = flowing(self.read(*own))
        self.assertRegex(told, r"^Keep .* It detects 99 % of crashes within 15 s and survives a pause of 10 s")
        self.assertIn("a month on all 300 nodes", told)
        answer = self.tuned(*own, "--at-most", "1/month per cluster")
        pasted = dict(line.split("=") for line in lines_of(answer["snippet"]).splitlines())
        self.assertEqual(pasted["interval"], "5s")
        self.assertTrue(0.3 < 300 * monthly("usual", 5 * int(pasted["misses"]), 5) <= 1, pasted)


if __name__ == "__main__":
    main()
