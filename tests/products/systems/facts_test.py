#!/usr/bin/env python3
"""What products really take and do. Each product's file names the source of the fact that a test holds here."""

import json
import shlex

from products import FILES, NAMES, ProductTest, sets
from program import main
from snippets import lines_of
from tiers import slow


class FactsTest(ProductTest):
    def page(self, name, *settings):
        """What `explain system` says, in one line."""
        return " ".join(self.succeed("explain", "system", name, *sets(*settings)).out.split())

    def pasted(self, name, *settings):
        return [lines_of(one["text"]) for one in self.explained(name, *settings)["snippets"]]

    def takes(self, name, *settings):
        self.succeed("validate", name, *sets(*settings))

    def refuses(self, name, setting, *said):
        self.refuse(2, ["validate", name, "--set", setting], *said)

    def tuned(self, name, *options):
        done = self.flatline("tune", name, *options, "--format", "json", "-q")
        self.assertIn(done.code, (0, 10), done)
        return json.loads(done.out)


class Limits(FactsTest):
    def test_a_network_load_balancer_lets_only_a_tcp_check_wait_for_a_whole_interval(self):
        self.assertEqual(self.values("aws-nlb", "HealthCheckIntervalSeconds=10")["HealthCheckTimeoutSeconds"], "9")
        self.takes("aws-nlb", "HealthCheckTimeoutSeconds=30")
        self.refuses("aws-nlb", "HealthCheckTimeoutSeconds=31", "30")
        self.refuse(2, ["validate", "aws-nlb", "--set", "HealthCheckTimeoutSeconds=30", "--set", "exchange=request"],
                    "29")

    def test_opensearch_takes_150_seconds_at_most(self):
        timeout = "cluster.fault_detection.follower_check.timeout"
        self.takes("opensearch", f"{timeout}=150s")
        self.refuses("opensearch", f"{timeout}=151s", "150s")
        self.takes("elasticsearch", f"{timeout}=61s")

    @slow
    def test_corosync_takes_short_tokens_and_a_consensus_of_its_own(self):
        self.takes("corosync", "nodes=2", "token=126")
        self.refuse(2, ["validate", "corosync", *sets("nodes=2", "token=125")], "126")
        self.assertEqual(self.resolved("corosync", "consensus=3600")["watch"]["totem"]["consensus"], "3.6s")
        usual, longer = (self.explained("corosync", f"consensus={ms}")["detection_time_s"] for ms in (4380, 7380))
        self.assertAlmostEqual(longer["mean"] - usual["mean"], 3, delta=0.1)

    def test_linux_takes_a_day_of_idle_time_and_255_probes(self):
        self.takes("tcp-keepalive", "net.ipv4.tcp_keepalive_time=86400", "net.ipv4.tcp_keepalive_probes=255")

    def test_frr_takes_long_intervals_and_a_multiplier_of_one(self):
        self.takes("bfd", "transmit-interval=4294967", "detect-multiplier=1")
        self.refuses("bfd", "transmit-interval=4294968", "4294967")

    def test_mongodb_knows_no_relation_between_its_two_times(self):
        self.takes("mongodb", "electionTimeoutMillis=2000")

    def test_sentinel_takes_31_bits(self):
        self.refuses("redis-sentinel", "down-after-milliseconds=2147483648", "2147483647")
        self.refuse(3, ["explain", "system", "redis-sentinel", "--set", "down-after-milliseconds=2147483647"],
                    "too long to simulate")

    def test_haproxy_takes_days_and_is_refused_in_its_own_words(self):
        self.takes("haproxy", "inter=2d")
        self.refuses("haproxy", "inter=30d", "inter", "2147483647ms")
        self.assertNotIn("/detectors", self.flatline("validate", "haproxy", "--set", "inter=30d").err)


class Behaviour(FactsTest):
    @slow
    def test_patroni_lowers_what_does_not_fit_into_the_ttl(self):
        for ttl, loop_wait, retry_timeout in (("22", "2", "10"), ("20", "1", "9")):
            values = self.values("patroni", f"ttl={ttl}")
            self.assertEqual((values["loop_wait"], values["retry_timeout"]), (loop_wait, retry_timeout))

    @slow
    def test_patroni_at_its_defaults_fails_over_less_than_once_a_month(self):
        answer = self.tuned("patroni", "--at-most", "1/month")
        self.assertEqual(answer["setting"]["ttl"], "30")

    def test_etcd_cuts_the_election_timeout_to_whole_heartbeats(self):
        done = self.succeed("validate", "etcd", *sets("heartbeat-interval=200", "election-timeout=2500"))
        self.assertIn("2400", done.err)

    def test_nomad_waits_longer_in_large_clusters(self):
        # Heartbeats are up to 20 s apart among 100 clients and 200 s among 5,000; the grace is 10 s.
        for nodes, longest in ((100, 30), (5000, 210)):
            self.assertAlmostEqual(self.explained("nomad", f"nodes={nodes}")["detection_time_s"]["max"], longest,
                                   delta=0.2)

    def test_valkey_elects_sooner_where_the_timeout_is_short(self):
        for version, timeout, delay in (("9.1", 3000, "100ms"), ("9.1", 30000, "500ms"), ("8.1", 3000, "500ms")):
            scenario = self.resolved("valkey-cluster", f"version={version}", f"cluster-node-timeout={timeout}")
            self.assertEqual(scenario["watch"]["quorum"]["election_delay"], delay)

    def test_cockroachdb_follows_store_liveness(self):
        self.assertEqual(self.explained("cockroachdb")["dial"], "COCKROACH_STORE_LIVENESS_SUPPORT_DURATION")

    def test_consul_gossips_with_three_across_data_centres(self):
        self.assertEqual(self.values("consul", "profile=wan")["gossip_nodes"], "3")

    @slow
    def test_what_is_said_of_products(self):
        for name, *said in (
                ("kubernetes", "StatefulSet stay Terminating", "leave their Services at once",
                 "removed in Kubernetes 1.27", "50 nodes"),
                ("kafka-consumer-protocol", "does not start", "server.properties of every broker"),
                ("keepalived", "40.95"),
                ("orleans", "adaptive timeout"),
                ("zookeeper", "a third of")):
            page = self.page(name)
            for words in said:
                with self.subTest(system=name, words=words):
                    self.assertIn(words, page)
        self.assertNotIn("It is refused", self.page("haproxy"))
        self.assertIn("jvm.options", self.page("cassandra", "cassandra.fd_max_interval_ms=5000"))


class Lines(FactsTest):
    def test_lines_are_printed_as_they_are_pasted(self):
        out = self.succeed("tune", "cassandra", "--survives", "full-gc", "-q").out
        self.assertRegex(out, r"\nphi_convict_threshold: \d")
        self.assertIn("\nelection-timeout: 1000\n", self.succeed("explain", "system", "etcd").out)

    def test_a_classic_load_balancer_keeps_its_target(self):
        self.assertIn("Target=$TARGET,", self.pasted("aws-elb-classic")[0])

    def test_patroni_is_changed_with_patronictl(self):
        self.assertEqual(shlex.split(self.pasted("patroni")[0])[:2], ["patronictl", "edit-config"])

    def test_a_check_of_consul_stays_in_its_service(self):
        self.assertEqual(self.pasted("consul-checks"),
                         ['interval = "10s"\ntimeout = "10s"\nfailures_before_critical = 1'])
        self.assertIn("inside service { check { } }", self.page("consul-checks"))

    @slow
    def test_sentinel_gets_no_second_monitor(self):
        self.assertFalse([text for text in self.pasted("redis-sentinel", "quorum=3") if "sentinel monitor" in text])

    def test_keepalived_gets_lines_and_no_second_instance(self):
        self.assertEqual(self.pasted("keepalived"), ["advert_int 1"])

    def test_zookeeper_always_gets_its_tick(self):
        self.assertIn("tickTime=2000", self.pasted("zookeeper-servers")[0])
        self.assertIn("tickTime=2000", self.pasted("zookeeper")[1])

    def test_rabbitmq_gets_its_own_syntax(self):
        self.assertEqual(self.pasted("rabbitmq", "net_ticktime=30"), ["net_ticktime = 30"])

    def test_galera_keeps_its_other_options(self):
        running, stored = self.pasted("galera", "evs.inactive_check_period=250")
        self.assertNotIn("wsrep_provider_options", stored)
        self.assertIn("evs.inactive_check_period=PT0.25S", stored)
        self.assertIn("evs.keepalive_period=PT1S", self.pasted("galera", "evs.keepalive_period=1000")[0])
        self.assertNotIn("evs.inactive_check_period", running)  # It can be set only at the start.

    def test_a_liveness_probe_gets_no_success_threshold(self):
        for text in self.pasted("kubernetes-probes", "successThreshold=2"):
            self.assertFalse("livenessProbe" in text and "successThreshold" in text, text)

    def test_serf_and_nomad_get_nothing_of_consul(self):
        for name in ("serf", "nomad"):
            self.assertNotIn("gossip_lan", self.explained(name)["snippet"])

    @slow
    def test_where_all_must_agree_the_rollout_has_a_way_back(self):
        for name in ("etcd", "corosync", "erlang", "rabbitmq", "galera", "keepalived", "zookeeper-servers"):
            self.assertIn("go back", self.explained(name)["rollout"], name)


class Together(FactsTest):
    @slow
    def test_settings_that_belong_together_move_together(self):
        for name, wish, hold in (
                ("patroni", ["--within", "22s"], lambda v: v["ttl"] < 30 and
                 v["loop_wait"] + 2 * v["retry_timeout"] <= v["ttl"]),
                ("etcd", ["--survives", "2s"], lambda v: v["election-timeout"] > 1000 and
                 v["election-timeout"] == 10 * v["heartbeat-interval"]),
                ("corosync", ["--within", "5s"], lambda v: v["token"] < 3000 and
                 v["consensus"] == 1.2 * (v["token"] + 650)),
                ("aws-nlb", ["--within", "15s"], lambda v: v["--health-check-timeout-seconds"] <
                 v["--health-check-interval-seconds"] < 10)):
            with self.subTest(system=name):
                lines = lines_of(self.tuned(name, *wish)["snippet"]).replace("=", " ").replace(":", " ")
                words = lines.split()
                numbers = {key: int(value) for key, value in zip(words, words[1:]) if value.isdigit()}
                self.assertTrue(hold(numbers), numbers)

    @slow
    def test_the_fastest_interval_may_lie_below_the_default(self):
        for name, dial, default in (("zookeeper", "sessionTimeout", 30000),
                                    ("aws-alb", "HealthCheckIntervalSeconds", 30)):
            answer = self.tuned(name, "--at-most", "1/month", "--prefer", "fast")
            self.assertLess(int(answer["setting"][dial]), 0.85 * default)

    @slow
    def test_an_axis_over_the_dial_gives_the_values_to_choose_from(self):
        for name, dial, values, within, best in (("spark", "spark.network.timeout", "150s,200s", "300s", "150s"),
                                                 ("patroni", "ttl", "25,40", "45s", "25"),
                                                 ("haproxy", "inter", "100ms,3s,4s", "1m", "3s")):
            answer = self.tuned(name, "--axis", f"{dial}={values}", "--within", within, "--at-most", "3/month")
            self.assertEqual(answer["setting"][dial], best)

    @slow
    def test_what_the_user_sets_does_not_follow(self):
        answer = self.tuned("etcd", "--survives", "2s", "--set", "heartbeat-interval=70")
        self.assertIn("\nheartbeat-interval: 70\n", answer["snippet"])


class Names(FactsTest):
    def test_a_setting_of_a_relative_is_refused_with_its_name(self):
        for name, setting, relative in (("nomad", "suspicion_mult=6", "consul"),
                                        ("nomad", "/faults/0/crash/mean_time_between=2h", "consul"),
                                        ("serf", "probe_interval=2s", "consul"),
                                        ("serf", "suspicion_mult=6", "consul"),
                                        ("cockroachdb", "COCKROACH_RANGE_LEASE_DURATION=9s", "cockroachdb-epoch")):
            for command, option in (("tune", "--set"), ("tune", "--now"), ("tune", "--axis"), ("run", "--set"),
                                    ("sweep", "--axis")):
                with self.subTest(system=name, setting=setting, command=command, option=option):
                    self.refuse(2, [command, name, option, setting], f"{option} {setting}", f"you run {relative},")
            self.succeed("validate", relative, "--set", setting)

    def test_no_setting_of_a_relative_is_suggested(self):
        for typed, refused in (("timeout=3s", "probe_timeout"), ("suspicion=3", "suspicion_mult")):
            self.assertNotIn(refused, self.flatline("run", "serf", "--set", typed).err)

    def test_check_judges_the_product_that_is_named(self):
        old = self.write("old.env", "COCKROACH_RANGE_LEASE_DURATION=9s\n")
        self.succeed("check", old, "--system", "cockroachdb-epoch", "--survives", "4s")
        self.assertNotEqual(self.flatline("check", old, "--system", "cockroachdb", "--survives", "4s").code, 0)

    def test_a_current_profile_brings_all_its_timers(self):
        now, given = (self.tuned("serf", option, "profile=wan", "--within", "2m") for option in ("--now", "--set"))
        self.assertEqual(now["detection_time_s"], given["detection_time_s"])

    def test_a_provider_keeps_its_grace_period(self):
        for name in ("eks", "gke", "aks"):
            missed, answer = (self.tuned(name, "--at-most", limit) for limit in ("0.01/month", "1/month"))
            self.assertIn("You cannot change node-monitor-grace-period", " ".join(missed["sentences"]))
            self.assertEqual((missed["verdict"], missed["setting"]), ("missed", answer["setting"]))
            self.assertNotIn("node-monitor-grace-period", lines_of(answer["snippet"]))

    def test_every_product_takes_pauses_under_the_same_names(self):
        for name in NAMES:
            with self.subTest(system=name):
                scenario = self.resolved(name, "pause_every=7h", "pause_length=1234ms", "pause_nodes=1")
                stalls = [fault["stall"] for fault in scenario["faults"] if "stall" in fault]
                [own] = [stall for stall in stalls if stall.get("mean_time_between") == "7h"]
                self.assertEqual(own["length"]["lognormal"]["median"], "1.234s")

    def test_pauses_on_half_of_the_nodes_make_half_the_false_alarms(self):
        every, half = (self.rows("kafka-broker", *sets("pause_length=20s", "duration=10d", f"pause_nodes={nodes}"))
                       ["suspected"]["mistakes"] for nodes in (6, 3))
        self.assertAlmostEqual(half / every, 0.5, delta=0.08)  # some 1,200 and 600 of them
        self.assertIn("those that pause have up to 2 times as many", self.page("kafka-broker", "pause_nodes=3"))


class OwnFiles(FactsTest):
    def test_a_file_may_be_like_a_product(self):
        self.write("mine.json", {"system": "mine", "like": "haproxy", "title": "Our proxies", "parameters": {
            "fall": {"default": 5}, "rise": {"default": {"formula": "max(2, fall - 1)"}}}})
        values = self.values("./mine.json")
        self.assertEqual((values["inter"], values["fall"], values["rise"]), ("2s", "5", "4"))

    def test_a_wrong_likeness_is_named(self):
        self.write("mine.json", {"system": "mine", "like": "haproxi"})
        self.refuse(3, ["validate", "mine.json"], "mine.json:3: /like", 'did you mean "haproxy"?')

    def test_a_wrong_formula_is_reported_with_its_place(self):
        text = (FILES / "patroni.json").read_text()
        line = 1 + text[:text.index('"ttl / 3"')].count("\n")
        for wrong in ("ttk / 3", "ttl /", "(ttl / 3", "least(ttl, 3s)", "ttl + 3", "(" * 200 + "ttl" + ")" * 200):
            with self.subTest(formula=wrong[:20]):
                self.write("mine.json", text.replace('"ttl / 3"', json.dumps(wrong)))
                self.refuse(3, ["validate", "mine.json"], f"mine.json:{line}: /parameters/retry_timeout/follows",
                            "expected")


if __name__ == "__main__":
    main()
