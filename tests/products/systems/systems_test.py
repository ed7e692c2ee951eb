#!/usr/bin/env python3
"""Products by name: they notice crashes when the originals do, know their settings, and refuse what those refuse."""

import json
import re

from products import FILES, NAMES, ProductTest, sets
from program import main
from snippets import SNIPPETS, command, lines_of
from tiers import slow

# Every product has these, beside its settings.
COMMON = {"nodes", "machines", "pause_every", "pause_length", "pause_nodes"}
WITH_GAPS = {"heartbeat", "mqtt", "socket.io", "websocket"}

# A value that each product takes, and one that it refuses. Nothing: it takes another one in its place, and says so.
VALUES = {
    "akka": {
        "acceptable-heartbeat-pause": ("7s", "-1s"), "threshold": ("12", "0"), "heartbeat-interval": ("500ms", "0"),
        "min-std-deviation": ("200ms", "0s"), "max-sample-size": ("200", "0"),
        "monitored-by-nr-of-members": ("5", "0"), "unreachable-nodes-reaper-interval": ("2000", "0s")},
    "akka-cross-dc": {"acceptable-heartbeat-pause": ("20s", "-1s"), "heartbeat-interval": ("2s", "0")},
    "akka-watch": {
        "acceptable-heartbeat-pause": ("20s", "-1s"), "threshold": ("12", "0"), "heartbeat-interval": ("500ms", "0"),
        "min-std-deviation": ("200ms", "0s"), "max-sample-size": ("1000", "0"),
        "unreachable-nodes-reaper-interval": ("2000", "0s")},
    "aws-alb": {
        "HealthCheckIntervalSeconds": ("10", "301"), "HealthCheckTimeoutSeconds": ("29", "30"),
        "UnhealthyThresholdCount": ("10", "1"), "HealthyThresholdCount": ("2", "11")},
    "aws-elb-classic": {
        "Interval": ("10", "4"), "Timeout": ("29", "30"), "UnhealthyThreshold": ("5", "1"),
        "HealthyThreshold": ("2", "11")},
    "aws-nlb": {
        "HealthCheckIntervalSeconds": ("10", "4"), "HealthCheckTimeoutSeconds": ("6", "121"),
        "UnhealthyThresholdCount": ("3", "11"), "HealthyThresholdCount": ("3", "1")},
    "bfd": {"transmit-interval": ("50", "9"), "detect-multiplier": ("5", "0")},
    "cassandra": {
        "phi_convict_threshold": ("16", "16.5"), "cassandra.fd_initial_value_ms": ("1000", "0"),
        "cassandra.fd_max_interval_ms": ("5000", "0"), "cassandra.max_local_pause_in_ms": ("10000", "x")},
    "chitchat": {
        "phi_threshold": ("12.5", "0"), "sampling_window_size": ("200", "0"), "max_interval": ("20", "0"),
        "initial_interval": ("2", "0")},
    "cockroachdb": {
        "COCKROACH_STORE_LIVENESS_SUPPORT_EXPIRY_INTERVAL": ("1s", "0s"),
        "COCKROACH_STORE_LIVENESS_SUPPORT_DURATION": ("6s", "6"),
        "COCKROACH_STORE_LIVENESS_HEARTBEAT_INTERVAL": ("2s", "0s"), "round_trip": ("80ms", "2m")},
    "cockroachdb-epoch": {"COCKROACH_RANGE_LEASE_DURATION": ("9s", "9"), "round_trip": ("80ms", "2m")},
    "consul": {
        "profile": ("wan", "moon"),
        "probe_interval": ("2s", "0s"), "probe_timeout": ("1s", "0s"), "suspicion_mult": ("6", "0"),
        "gossip_interval": ("0s", "5"), "gossip_nodes": ("4", "x"), "retransmit_mult": ("5", "0")},
    "consul-checks": {"interval": ("30s", None), "timeout": ("500ms", "0s"), "failures_before_critical": ("3", None)},
    "corosync": {
        "token": ("10000", "0"), "token_coefficient": ("0", "-1"), "consensus": ("3600", "49"),
        "transport": ("udpu", "pigeon")},
    "elasticsearch": {
        "cluster.fault_detection.follower_check.timeout": ("30s", "0ms"),
        "cluster.fault_detection.follower_check.interval": ("200ms", "99ms"),
        "cluster.fault_detection.follower_check.retry_count": ("5", "0"),
        "index.unassigned.node_left.delayed_timeout": ("5m", "-1s")},
    "envoy": {
        "interval": ("10", "0"), "timeout": ("2", "0"), "unhealthy_threshold": ("4", "0"),
        "healthy_threshold": ("7", "0")},
    "erlang": {"net_ticktime": ("8", "0")},
    "etcd": {"heartbeat-interval": ("200", "201"), "election-timeout": ("500", "499")},
    "flink": {"heartbeat.timeout": ("120000", "9999"), "heartbeat.interval": ("5000", "50001")},
    "galera": {
        "evs.inactive_timeout": ("30", "0"), "evs.suspect_timeout": ("10", "2"), "evs.keepalive_period": ("300", "0"),
        "evs.inactive_check_period": ("250", "0"), "evs.join_retrans_period": ("300", "0")},
    "grpc": {"Time": ("600", None), "Timeout": ("7", "0")},
    "haproxy": {"inter": ("500ms", "0"), "fall": ("5", "0"), "rise": ("1", "0"), "fastinter": ("500", "0"),
                "downinter": ("5s", "0"), "timeout_check": ("0", "-1"), "timeout_connect": ("4s", "30d"),
                "check_wait": ("1s", "0")},
    "hazelcast": {
        "hazelcast.max.no.heartbeat.seconds": ("15", "0"), "hazelcast.heartbeat.interval.seconds": ("1", "0.5")},
    "hdfs": {"dfs.namenode.heartbeat.recheck-interval": ("45000", "0"), "dfs.heartbeat.interval": ("1", "0")},
    "heartbeat": {
        "interval": ("2s", "2"), "misses": ("4", "0"), "timeout": ("20s", "0s"), "check_every": ("1s", "-1s"),
        "transport": ("tcp", "quic")},
    "kafka-broker": {"broker.session.timeout.ms": ("18000", "0"), "broker.heartbeat.interval.ms": ("500", "0")},
    "kafka-consumer": {
        "group.min.session.timeout.ms": ("1000", "0"), "group.max.session.timeout.ms": ("60000", "0"),
        "session.timeout.ms": ("6000", "5999"), "heartbeat.interval.ms": ("15000", "45000")},
    "kafka-consumer-protocol": {
        "group.consumer.min.session.timeout.ms": ("10000", "0"),
        "group.consumer.max.session.timeout.ms": ("90000", "0"),
        "group.consumer.min.heartbeat.interval.ms": ("1000", "0"),
        "group.consumer.max.heartbeat.interval.ms": ("20000", "0"),
        "group.consumer.session.timeout.ms": ("60000", "44999"),
        "group.consumer.heartbeat.interval.ms": ("15000", "4999")},
    "keepalived": {
        "advert_int": ("2", "soon"), "down_timer_adverts": ("5", "101"), "priority": ("150", "256"),
        "version": ("3", "4"), "vrrp_version": ("3", "4"), "strict_mode": ("on", "maybe"),
        "vrrp_down_timer_adverts": ("5", "101")},
    "kube-vip": {"vip_leaseduration": ("30", "10"), "vip_renewdeadline": ("12", "15"), "vip_retryperiod": ("4", "9")},
    "kubernetes": {
        "hang": ("100s", "0s"),
        "node-monitor-grace-period": ("2m", "50"), "node-monitor-period": ("2s", "0s"),
        "nodeLeaseDurationSeconds": ("20", "0"), "tolerationSeconds": ("30", "30ms")},
    "kubernetes-leader-election": {
        "leader-elect-lease-duration": ("60s", "10s"), "leader-elect-renew-deadline": ("12s", "2400ms"),
        "leader-elect-retry-period": ("4s", "9s")},
    "kubernetes-probes": {
        "periodSeconds": ("5", "0"), "timeoutSeconds": ("4", "0"), "failureThreshold": ("6", "0"),
        "successThreshold": ("2", "0"), "terminationGracePeriodSeconds": ("5", "-1")},
    "mongodb": {"heartbeatIntervalMillis": ("1000", "0"), "electionTimeoutMillis": ("5000", "0")},
    "mqtt": {
        "keepalive": ("30", "0"), "scan": ("2s", "0s"), "broker_pause_every": ("1h", "0s"),
        "broker_pause_length": ("9s", "0s")},
    "nats": {"ping_interval": ("20s", "0s"), "ping_max": ("3", "0")},
    "nomad": {
        "heartbeat_grace": ("30s", "0s"), "min_heartbeat_ttl": ("20s", "0s"), "max_heartbeats_per_second": ("25", "0")},
    "orleans": {
        "ProbeTimeout": ("10", "0"), "NumMissedProbesLimit": ("2", "0"), "NumProbedSilos": ("3", "1"),
        "NumVotesForDeathDeclaration": ("3", "11"), "DeathVoteExpirationTimeout": ("180", "0")},
    "patroni": {"ttl": ("20", None), "loop_wait": ("5", None), "retry_timeout": ("6", None),
                "failsafe_mode": ("true", "maybe")},
    "rabbitmq": {"net_ticktime": ("30", "0")},
    "rabbitmq-client": {"requested_heartbeat": ("45", "-1"), "heartbeat": ("30", "0"), "beats": ("1", "0")},
    "redis-cluster": {"cluster-node-timeout": ("5000", "0")},
    "redis-sentinel": {
        "sentinels": ("5", "2"), "quorum": ("3", "4"), "down-after-milliseconds": ("5000", "0"),
        "failover-timeout": ("60000", "0")},
    "serf": {"profile": ("wan", "moon")},
    "socket.io": {
        "pingInterval": ("10000", "0"), "pingTimeout": ("60000", "0"), "server": ("python", "ruby"),
                  "server_pause_every": ("1h", "0s"),
        "server_pause_length": ("9s", "0s")},
    "spark": {
        "spark.network.timeout": ("300s", "10s"), "spark.executor.heartbeatInterval": ("20s", "120s"),
        "spark.network.timeoutInterval": ("30s", "121s")},
    "tcp-keepalive": {
        "net.ipv4.tcp_keepalive_time": ("600", "0"), "net.ipv4.tcp_keepalive_intvl": ("30", "0"),
        "net.ipv4.tcp_keepalive_probes": ("5", "256")},
    "valkey-cluster": {"cluster-node-timeout": ("5000", "0"), "election_delay": ("100ms", "soon")},
    "websocket": {"interval": ("10s", "0s"), "wait": ("5s", "5")},
    "zookeeper": {
        "tickTime": ("3000", "0"), "minSessionTimeout": ("6000", "0"), "maxSessionTimeout": ("60000", "3999"),
        "sessionTimeout": ("40000", None), "addresses": ("1", "0")},
    "zookeeper-servers": {"syncLimit": ("10", "0"), "tickTime": ("3000", "0")},
}
for checker in ("aws-alb", "aws-elb-classic", "aws-nlb", "consul-checks", "haproxy", "kubernetes-probes"):
    VALUES[checker]["exchange"] = ("connect", "ping")
VALUES["managed-kubernetes"] = VALUES["kubernetes"]
VALUES["opensearch"] = VALUES["elasticsearch"]


class Systems(ProductTest):
    def test_every_file_is_known_and_its_facts_are_tested(self):
        names = [row["name"] for row in json.loads(self.succeed("list", "systems", "--format", "json").out)]
        self.assertEqual(names, NAMES)
        for table in (VALUES, SNIPPETS):
            self.assertEqual(names, sorted(table))

    @slow
    def test_cassandra_is_as_slow_as_its_gossip(self):
        gossip = FILES.parent / "gossip-of-cassandra.json"
        rows = self.rows(str(gossip), "--set", "/nodes/node=10", "--set", "/faults=[]", "--set", "/sweep={}", "--set",
                         "duration=1h")
        # One node's opinion of another; the product's page draws gaps from a simpler law, with the same mean.
        self.assertAlmostEqual(self.explained("cassandra")["detection_time_s"]["mean"],
                               rows["suspected"]["detection_time_mean_s"], delta=0.5)

    @slow
    def test_assumed_troubles_do_not_change_how_soon_crashes_are_noticed(self):
        for name in ("kubernetes", "kafka-consumer"):
            quiet = self.explained(name)["detection_time_s"]["mean"]
            rows = self.rows(name, "--set", "nodes=5")
            self.assertAlmostEqual(rows["suspected"]["detection_time_mean_s"] / quiet, 1, delta=0.01)

    @slow
    def test_each_setting_takes_what_the_product_takes(self):
        for name, values in VALUES.items():
            about = self.explained(name)
            known = {one["name"] for one in about["parameters"]}
            gaps = {"partition_every", "partition_length"} if name in WITH_GAPS else set()
            fixed = {"suspicion_mult"} if name == "serf" else set()
            self.assertEqual(known, {*COMMON, *gaps, *fixed, *values})
            for setting, (legal, illegal) in values.items():
                with self.subTest(system=name, setting=setting):
                    self.succeed("validate", name, "--set", f"{setting}={legal}")
                    if illegal is not None:
                        given = f"{setting}={illegal}"
                        self.refuse(2, ["validate", name, "--set", given], f"--set {given}", "expected")

    def test_what_a_product_silently_changes_is_said(self):
        done = self.succeed("validate", "zookeeper", "--set", "sessionTimeout=60000")
        self.assertIn("sessionTimeout 60000 is more than maxSessionTimeout (40000): 40000 is granted.", done.err)
        for given in ("advert_int=0", "advert_int=0.5"):
            self.assertIn("1 is granted", self.succeed("validate", "keepalived", "--set", given).err)
        self.assertRegex(self.succeed("validate", "grpc", "--set", "Time=5").err, r"Go and Java.*10\sis\sgranted")
        self.assertIn("1s is granted", self.succeed("validate", "consul-checks", "--set", "interval=500ms").err)
        self.assertEqual(self.succeed("validate", "zookeeper", "--set", "sessionTimeout=60s", "--set",
                                      "tickTime=3000").err.count("\n"), 1)

    def test_settings_that_only_go_together_are_taken_together(self):
        interval, timeout = "HealthCheckIntervalSeconds=5", "HealthCheckTimeoutSeconds=4"
        self.refuse(2, ["validate", "aws-alb", "--set", interval], "HealthCheckTimeoutSeconds 5, the default",
                    "below HealthCheckIntervalSeconds (5)")
        for first, second in ((interval, timeout), (timeout, interval)):
            self.succeed("validate", "aws-alb", "--set", first, "--set", second)

    @slow
    def test_a_release_brings_its_defaults(self):
        values = self.values
        for version, grace in (("1.33", "50s"), ("v1.32.1", "50s"), ("1.31.4", "40s"), ("1.20", "40s")):
            self.assertEqual(values("k8s", f"version={version}")["node-monitor-grace-period"], grace)
        given = values("k8s", "version=1.31", "node-monitor-grace-period=1m")
        self.assertEqual(given["node-monitor-grace-period"], "60s")
        self.assertEqual(values("kafka-consumer", "version=2.8")["session.timeout.ms"], "10000")
        self.assertEqual(values("cassandra", "version=5.0.3")["cassandra.fd_max_interval_ms"], "2000000000")
        self.refuse(2, ["validate", "kubernetes", "--set", "version=1.2"], "version 1.2", "from 1.14 on")

    @slow
    def test_snippets_are_what_the_product_reads(self):
        for name, (read, dial) in SNIPPETS.items():
            with self.subTest(system=name):
                about = self.explained(name)
                values = self.values(name)
                pasted = values[{"managed-kubernetes": "tolerationSeconds", "serf": "profile"}.get(name, about["dial"])]
                self.assertEqual(read(lines_of(about["snippets"][0]["text"]))[dial], pasted)
        self.assertIn("pekko.cluster.", self.explained("pekko")["snippet"])
        changed = command(lines_of(self.explained("aws-alb", "UnhealthyThresholdCount=3")["snippet"]))
        self.assertEqual(changed["--unhealthy-threshold-count"], "3")
        self.assertNotIn("--healthy-threshold-count", changed)

    @slow
    def test_what_was_changed_is_in_the_snippet(self):
        for name, values in VALUES.items():
            changes = [f"{setting}={legal}" for setting, (legal, _) in values.items()]
            # All at once where they go together and no value could be taken for another one's.
            apart = len({legal for legal, _ in values.values()}) < len(values)
            apart = apart or self.flatline("validate", name, *sets(*changes)).code != 0
            for setting, (legal, _) in values.items():
                with self.subTest(system=name, setting=setting):
                    alone = f"{setting}={legal}"
                    about = self.explained(name, *([alone] if apart else changes))
                    if any(one["name"] == setting and one["value"] == one["default"] for one in about["parameters"]):
                        about = self.explained(name, alone)  # The others made it the default.
                    value, meaning = next((one["value"], one["meaning"]) for one in about["parameters"]
                                          if one["name"] == setting)
                    if meaning.startswith("Not a "):  # of the network or the hosts: nothing to paste
                        self.assertNotIn(setting, lines_of(about["snippet"]))
                        continue
                    if name == "galera" and setting.endswith("_period"):  # milliseconds, written as seconds
                        value = f"{int(value) / 1000:g}"
                    self.assertRegex(about["snippet"], rf"(?:(?<![\w.])|PT|gossip_){re.escape(value)}(?![\d.])")

    def test_a_setting_that_counts_for_another_is_counted(self):
        retries = "cluster.fault_detection.follower_check.retry_count"
        for name, setting, mean in (("haproxy", "fall=2", 8 - 1), ("envoy", "unhealthy_threshold=2", 12 - 2.5),
                                    ("elasticsearch", f"{retries}=1", 11 - 0.5)):
            with self.subTest(system=name):
                # The moment of a crash is drawn 2,000 times, which leaves less than 1 % of an interval.
                self.assertAlmostEqual(self.explained(name, setting)["detection_time_s"]["mean"], mean, delta=0.05)
        self.refuse(2, ["sweep", "haproxy", "--axis", "fall=2,3"], "--set fall=VALUE")

    def test_near_names_are_offered(self):
        for code, arguments, nearest in [
            (4, ["run", "kubernets"], "kubernetes"),
            (4, ["tune", "casandra"], "cassandra"),
            (2, ["explain", "system", "zookeper"], "zookeeper"),
            (2, ["run", "kubernetes", "--set", "node-monitor-grace-perod=50s"], "node-monitor-grace-period"),
            (2, ["run", "kubernetes", "--set", "los=0.1"], "loss"),
        ]:
            with self.subTest(arguments=arguments):
                self.refuse(code, arguments, f'did you mean "{nearest}"?')
        self.refuse(4, ["run", "frobnicate"], "flatline list systems")
        self.refuse(4, ["tune", "--system", "./none.json"], "./none.json")

    def test_what_a_user_runs_now_is_said_in_the_products_words(self):
        now = ["tune", "kafka-consumer", "--at-most", "5/month", "--seen", "2/month", "--now"]
        self.refuse(2, [*now, "session.timeot.ms=20000"], 'did you mean "session.timeout.ms"?')
        self.refuse(2, [*now, "session.timeout.ms=2000"], "--now session.timeout.ms=2000",
                    "expected group.min.session.timeout.ms (6000) to group.max.session.timeout.ms (1800000)")
        done = self.flatline(*now, "session.timeout.ms=20s", "--within", "40s", "--quiet")
        self.assertEqual(done.code, 10, done)  # 2 in a month do not prove 5 a month.
        self.assertRegex(done.out, r"(?m)^[> ] 20000, current ")

    def members_of(self, *settings):
        return self.resolved("consul", *settings)["watch"]["memberlist"]

    @slow
    def test_a_profile_brings_its_defaults(self):
        # hashicorp/memberlist 0.6.0, config.go; Consul's agent/config/default.go keeps gossip_nodes at 3.
        for profile, expected in (("lan", ("1s", "500ms", 4, "200ms", 3, "30s")),
                                  ("wan", ("5s", "3s", 6, "500ms", 3, "1m"))):
            members = self.members_of(f"profile={profile}")
            keys = ("probe_interval", "probe_timeout", "suspicion_mult", "gossip_interval", "gossip_nodes",
                    "push_pull_interval")
            self.assertEqual(tuple(members[key] for key in keys), expected)
            # The product's file says the same as the protocol.
            for one in self.explained("consul", f"profile={profile}")["parameters"]:
                self.assertTrue(one["value"] == one["default"] or one["name"] == "profile", one)
                if one["name"].startswith(("pause_", "machines")):
                    continue
                self.assertEqual(one["value"], str(members.get(one["name"], "10")), one["name"])
        mine = self.members_of("suspicion_mult=4", "profile=wan")
        self.assertEqual((mine["suspicion_mult"], mine["probe_interval"]), (4, "5s"))

    @slow
    def test_a_profile_may_be_an_axis(self):
        done = self.succeed("sweep", "consul", "--axis", "profile=lan,wan", "--set", "duration=1d", "--format", "json",
                            "-q")
        lan, wan = (row["detection_time_mean_s"] for row in json.loads(done.out) if row["state"] == "majority")
        # A suspicion lasts 4 s or 30 s among ten, after half an interval and a round of probes.
        self.assertTrue(5 < lan < 8 and 32 < wan < 45, (lan, wan))

    def test_defaults_of_another_product_are_not_mixed_in(self):
        for option in ("--set", "--axis"):
            self.refuse(2, ["sweep", "etcd", option, "product=hashicorp"], "etcd has its own settings")

    def test_pauses_have_short_names(self):
        told = {one["name"]: one["value"] for one in self.explained("consul")["parameters"]}
        self.assertEqual((told["pause_every"], told["pause_length"]), ("1h", "500ms"))
        done = self.succeed("validate", "--resolved", "consul", "--set", "pause_every=6h", "--set", "pause_length=3s")
        stall = json.loads(done.out)["faults"][1]["stall"]
        self.assertEqual((stall["mean_time_between"], stall["length"]["lognormal"]["median"]), ("6h", "3s"))
        self.refuse(2, ["run", "consul", "--set", "mean_time_between=6h"], "means several things")
        self.refuse(2, ["run", "consul", "--set", "pause_evry=6h"], "expected one of pause_every, nodes, ")

    def test_a_wrong_name_lists_a_dozen_at_most(self):
        wrong = ["run", "consul", "--set", "datacenters=2"]
        self.refuse(2, wrong, "expected one of nodes, profile, ")
        self.assertLess(self.flatline(*wrong).err.count(", "), 12)

    def test_what_the_product_sets_is_set_by_its_name(self):
        self.refuse(2, ["run", "kubernetes", "--set", "timeout=30s"], "--set node-monitor-grace-period=VALUE")
        self.succeed("validate", "kubernetes", "--set", "loss=0.01")

    def test_an_axis_over_a_setting(self):
        done = self.succeed("sweep", "kafka-consumer", "--axis", "session.timeout.ms=10000:20000:5000", "--set",
                            "duration=1h", "--format", "json", "-q")
        self.assertEqual([row["fixed_timeout.timeout_s"] for row in json.loads(done.out)], [10, 15, 20])
        self.refuse(2, ["sweep", "zookeeper", "--axis", "sessionTimeout=10000,20000"], "--set sessionTimeout=VALUE")
        self.refuse(2, ["sweep", "kubernetes", "--axis", "node-monitor-grace-period=0s,50s"], "expected above 0s")

    def test_a_file_of_ones_own_is_as_good(self):
        text = (FILES / "haproxy.json").read_text().replace('"haproxy",', '"mine",', 1)
        self.write("mine.json", text)
        self.assertEqual(self.explained("./mine.json")["name"], "mine")
        self.assertIn("suspected", self.rows("mine.json", "--set", "inter=1s", "--set", "duration=1h"))

    def test_a_broken_file_is_reported_whole(self):
        text = (FILES / "haproxy.json").read_text()
        for right, wrong in (('"verdict"', '"verdikt"'), ('"dial": "inter"', '"dial": "intre"'),
                             ('"default": 3', '"default": "three"'), ('"unit": "time"', '"unit": "hours"'),
                             ('{"of": "fall"}', '{"of": "fal"}')):
            self.assertIn(right, text)
            text = text.replace(right, wrong, 1)
        self.write("mine.json", text)
        line = 1 + text[:text.index('"verdikt"')].count("\n")
        self.refuse(3, ["run", "mine.json"], f"mine.json:{line}: /verdikt: unknown key", 'did you mean "verdict"?',
                    "/dial: ", 'did you mean "inter"?', "/parameters/fall/default: ", "/parameters/inter/unit: ",
                    "/parameters/inter/sets/2/times/of: ", 'did you mean "fall"?',
                    "expected one of time, ms, s, number, count")
        text = (FILES / "haproxy.json").read_text().replace('"product": "haproxy"', '"produkt": "haproxy"')
        self.write("mine.json", text)
        line = 1 + text[:text.index('"produkt"')].count("\n")
        self.refuse(3, ["run", "mine.json"], f"mine.json:{line}: /scenario/detectors/0/health_check/produkt: ",
                    'did you mean "product"?')

    def test_a_protocol_answers_in_the_words_of_its_product(self):
        done = self.flatline("tune", "keepalived", "--within", "30s", "--at-most", "0.2/month", "--format", "json")
        self.assertIn(done.code, (0, 10), done)
        answer = json.loads(done.out)
        told = "\n".join(answer["sentences"])
        self.assertIn("advert_int to ", told)
        self.assertRegex(told, r"Needless \w+, on usual machines: ")
        self.assertNotIn("monitors", told)
        # A backup waits for three adverts and up to a second; the last one came up to an interval before the crash.
        advert = int(answer["setting"]["advert_int"])
        mean = answer["detection_time_s"]["mean"]
        self.assertTrue(2 * advert <= mean <= 3 * advert + 1, (advert, mean))

    @slow
    def test_what_is_set_besides_stays_while_a_protocol_is_tuned(self):
        # No router takes the address back, so that half as many changes are left; whoever leads, 3.6 s are 3.6 s.
        wish = ["--within", "5s", "--at-most", "300/month", "--format", "json", "-q", "--out", "page"]
        self.flatline("tune", "keepalived", *wish, "--set", "preempt=false")
        scenario = json.loads((self.folder / "page" / "scenario.json").read_text())
        self.assertEqual(scenario["watch"]["vrrp"]["preempt"], False)

    def test_targets_judge_the_row_that_is_the_verdict(self):
        done = self.succeed("run", "etcd", "--set", "duration=1d", "--within", "p50:5s", "--format", "json", "-q")
        self.assertEqual([row["targets"] for row in json.loads(done.out)], [None, "met"])

    @slow
    def test_members_are_judged_by_the_silences_of_a_trace_and_by_no_model_of_it(self):
        self.write("ping.txt", "".join(f"[{1700000000 + i}.02] 64 bytes from a: icmp_seq={i} ttl=64 time=0.1 ms\n"
                                       for i in range(1, 301)))
        question = ["tune", "ping.txt", "--system", "etcd", "--within", "9s"]
        self.assertIn("election-timeout", self.succeed(*question).out)
        self.refuse(2, [*question, "--set", "loss=0.01"], "flatline tune etcd without traces")

    def test_traces_are_judged_by_a_product(self):
        lines = "".join(f"[{i * 60}.000s][info][gc] GC({i}) Pause Young (Normal) 24M->4M(64M) {50 + i % 7 * 20}.0ms\n"
                        for i in range(2000))
        self.write("gc.log", lines)
        done = self.flatline("tune", "gc.log", "--system", "cassandra", "--set", "nodes=60", "--within", "40s",
                             "--at-most", "5/month", "-q")
        self.assertIn(done.code, (0, 10), done)
        self.assertIn("phi_convict_threshold", done.out)
        self.refuse(2, ["tune", "gc.log", "--system", "cassandra", "--set", "phi_convict_treshold=9"],
                    'did you mean "phi_convict_threshold"?')
        self.refuse(2, ["tune", "gc.log", "--system", "cassandra", "--set", "nodes=none"], "--set nodes=none")

    @slow
    def test_a_wish_beyond_what_a_product_takes_is_missed(self):
        for system, within in (("zookeeper", "3s"), ("cassandra", "8s")):
            done = self.flatline("tune", system, "--within", within, "--at-most", "0.02/month", "--quiet")
            self.assertEqual(done.code, 10, done)
            self.assertRegex(" ".join(done.out.split()),
                             r"^No setting meets all your targets\. The nearest is .* The slower .* is quiet enough")
            self.assertNotIn("Paste", done.out)

    def test_tune_searches_what_its_user_pastes_and_nothing_else(self):
        wish = ["--within", "60s", "--at-most", "100/month"]
        self.refuse(2, ["tune", "kubernetes", "--search", "detector", *wish],
                    "tune searches node-monitor-grace-period only")
        self.refuse(2, ["tune", "zookeeper", "--axis", "tickTime=500,4000", "--axis", "nodes=3,5", *wish],
                    "tune searches sessionTimeout only")
        answer = json.loads(self.succeed("tune", "zookeeper", "--axis", "tickTime=3000,4000", *wish, "--format",
                                         "json").out)
        self.assertIn(f"tickTime={answer['setting']['tickTime']}", answer["snippet"])


if __name__ == "__main__":
    main()
