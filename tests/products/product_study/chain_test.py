#!/usr/bin/env python3
"""From a crash until a product has acted: steps add up to what is simulated; several values stand side by side."""

import json
import re

from products import FILES, NAMES, ProductTest, sets
from program import WIDE, ProgramTest, main
from tiers import slow

GRACE = "node-monitor-grace-period"

# From a crash to the verdict at defaults, in seconds, by source or documentation of the product. Where that counts from
# the last sign of life, a crash comes up to one heartbeat interval later, so that it may take as much less.
NOTICED = {
    "akka": (4.523 - 1, 4.523 + 1),  # the reaper looks every second
    "akka-cross-dc": (13 - 3, 13 + 1),
    "akka-watch": (11.58 - 1, 11.58 + 1),
    "aws-alb": (30, 65),
    "aws-elb-classic": (30, 65),
    "aws-nlb": (30, 70),
    "bfd": (0.9 - 0.3, 0.9),
    "cassandra": (18.42 * 1.1 - 1.1, 18.42 * 1.1 + 1),  # news comes every 1.1 s among ten nodes
    "chitchat": (8.2 - 1, 8.2 + 1),
    "cockroachdb": (3 - 1, 3.1),
    "cockroachdb-epoch": (3, 7.2),
    "consul": (5, 8),  # the first of ten: 5 to 8 s in runs of the original
    "consul-checks": (10, 20),
    "corosync": (8.03 - 0.7, 8.04),  # 2.2 times 3.65 s, less what the token was held before the crash
    "elasticsearch": (32, 33),
    "envoy": (13, 18),  # three timeouts of 1 s, two pauses of 5 s, and what is left of a third
    "erlang": (45, 75),
    "etcd": (0.9, 1.9),
    "flink": (40, 50),
    "galera": (4.53, 5.49),  # the first suspicion in runs of the original
    "grpc": (20, 320),
    "haproxy": (10, 12),  # a host that is silent; refused checks take 4 to 6 s
    "hazelcast": (60 - 5, 65),
    "hdfs": (630 - 3, 930),
    "heartbeat": (15 - 5, 15),
    "kafka-broker": (7, 9 + 9 / 8),
    "kafka-consumer": (42, 45),
    "kafka-consumer-protocol": (40, 45),
    "keepalived": (3, 4),
    "kube-vip": (15 - 2, 15 + 2 * 4.4),
    "kubernetes": (40, 60),
    "kubernetes-leader-election": (15 - 2, 15 + 2 * 4.4),  # a standby looks every 2 to 4.4 s, and is late twice
    "kubernetes-probes": (21, 31),
    "managed-kubernetes": (40, 60),
    "mongodb": (10 - 2, 11.5),
    "mqtt": (90 - 60, 90 + 1),
    "nats": (2 * 120, 4 * 120),  # 2 to 4 intervals in runs of the original, 3 on average
    "nomad": (10, 30),  # 20 to 30 s after the last heartbeat
    "opensearch": (32, 33),
    "orleans": (15, 20),
    "patroni": (20, 30),
    "rabbitmq": (45, 75),
    "rabbitmq-client": (1.5 * 60, 3 * 60),  # 1.56 to 2.89 times heartbeat in runs of the original
    "redis-cluster": (15, 1.5 * 15 + 15 / 2),
    "redis-sentinel": (30 + 1.02, 30 + 2.28),  # a failover in runs of the original, with 2 s in place of 30
    "serf": (5, 8),
    "socket.io": (20, 25 + 20),
    "spark": (120 - 10, 180),
    "tcp-keepalive": (7875 - 7200, 7875),
    "valkey-cluster": (15, 1.5 * 15 + 15 / 2),
    "websocket": (20, 20 + 20),
    "zookeeper": (30 - 10, 32),
    "zookeeper-servers": (9, 10),
}

# From the crash until the product has acted at its defaults, in seconds, by documentation, reports of users, and trials
# of the original. Nine of ten trials lie in their range.
ACTED = {
    "akka": (20, 30),
    "cockroachdb-epoch": (3.03, 7.2),  # the budget in its pkg/base/config.go
    "elasticsearch": (60 + 32, 60 + 33),  # three checks, and a minute until shards are copied
    "etcd": (0.9, 1.9),
    "galera": (5.55, 6.45),  # trials: three members, one frozen or killed, until the others went on
    "hdfs": (630, 930 + 6),  # 10.5 minutes and a look every 5, then a look and a heartbeat every 3 s
    "kafka-consumer": (42, 49),
    "kafka-consumer-protocol": (40, 50),
    "keepalived": (2.6, 3.7),  # trials
    "kubernetes": (5.5 * 60, 6 * 60),
    "mongodb": (8, 12),  # "should not typically exceed 12 seconds", its manual says
    "nats": (2 * 120, 4 * 120),
    "patroni": (21, 30),  # trials: the first write, whether the old primary was killed or frozen
    "redis-sentinel": (30 + 1.02, 30 + 2.28),  # trials, with 2 s in place of 30
    "zookeeper-servers": (9.3, 10.6),  # trials: a session at the new leader after the old one was frozen
}


def row_of_verdict(name):
    """Of a product whose members act on what they find; nothing for others."""
    text = (FILES / f"{name}.json").read_text()
    like, found = (re.search(rf'^  "{key}": "([\w-]+)"', text, re.MULTILINE) for key in ("like", "state"))
    return found[1] if found else like and row_of_verdict(like[1])


class Chain(ProductTest):
    @slow
    def test_steps_add_up_to_what_run_says(self):
        for name in NAMES:
            about = self.explained(name)
            chain = about["chain"]
            with self.subTest(system=name):
                self.assertTrue(all(step["takes_s"] >= 0 for step in chain))
                before = [step for step in chain if not step["after_verdict"]]
                self.assertEqual(chain[:len(before)], before)
                self.assertAlmostEqual(sum(step["takes_s"] for step in before), before[-1]["over_p50_s"], places=6)
                self.assertEqual(before[-1]["over_p50_s"], about["detection_time_s"]["p50"])
                if row_of_verdict(name):
                    continue  # Its crashes have to happen, which takes longer: see below.
                # 4,000 heartbeats, each of which is tried as the last, in 40 worlds: nodes keep step with who looks.
                duration = round(100 * before[0]["over_max_s"])
                # Where all watch each other, their number decides, and each pair keeps one phase in a world.
                size = ["replications=200"] if name in ("erlang", "rabbitmq") else ["nodes=3", "replications=40"]
                rows = self.rows(name, *sets("/faults=[]", f"duration={duration}s", *size))
                row = rows.get("first", rows["suspected"])
                self.assertEqual(row["mistakes"], 0)
                # Delays differ from run to run, and times lie in bins of 1.6 %.
                for ours, theirs in (("over_p50_s", "p50"), ("over_p99_s", "p99")):
                    self.assertAlmostEqual(before[-1][ours] / row[f"detection_time_{theirs}_s"], 1, delta=0.02)

    @slow
    def test_members_that_act_are_as_quick_when_they_run(self):
        for name, own in (("keepalived", "advert_int=2"), ("orleans", "ProbeTimeout=4"), ("patroni", "ttl=40")):
            with self.subTest(system=name):
                about = self.explained(name, own)
                crashes = json.dumps([fault for fault in about["scenario"]["faults"] if "crash" in fault])
                row = self.rows(name, "--set", own, "--set", f"/faults={crashes}")[row_of_verdict(name)]
                last = [step for step in about["chain"] if not step["after_verdict"]][-1]
                # The median of 200 crashes, which come at any moment of up to a third of the time that is measured.
                self.assertAlmostEqual(last["over_p50_s"] / row["detection_time_p50_s"], 1, delta=0.05)

    @slow
    def test_votes_take_longer_the_more_are_needed(self):
        two, three = (self.explained("orleans", f"NumVotesForDeathDeclaration={votes}")["chain"] for votes in (2, 3))
        self.assertEqual(two[0], three[0])  # One silo suspects by itself.
        self.assertGreater(three[1]["takes_s"], 1.5 * two[1]["takes_s"])

    @slow
    def test_a_crash_is_noticed_when_the_original_notices_it(self):
        self.assertEqual(sorted(NOTICED), NAMES)
        for name, (least, most) in NOTICED.items():
            with self.subTest(system=name):
                # On a quiet network.
                mean = self.explained(name)["detection_time_s"]["mean"]
                self.assertTrue(least <= mean <= most, mean)

    @slow
    def test_a_product_acts_when_its_users_say_so(self):
        for name, (least, most) in ACTED.items():
            with self.subTest(system=name):
                last = self.explained(name)["chain"][-1]
                self.assertTrue(least <= last["over_p50_s"] <= most, last)

    @slow
    def test_kubernetes_evicts_when_its_controller_does(self):
        self.write("k8s.json", {
            "name": "evictions", "duration": "12h", "nodes": {"node": 60, "master": 1}, "link": {"delay": "5ms"},
            "watch": {"controller": {"controller": "master", "nodes": "node", "interval": "10s", "jitter": 0.04,
                                     "grace": "50s", "check_every": "5s", "evict": {"toleration": "300s"}}},
            "faults": [{"crash": {"nodes": "node", "mean_time_between": "10h", "down": "15m"}}]})
        acted = self.rows("k8s.json")["acted"]["detection_time_mean_s"]
        # Some 70 crashes at random moments of a heartbeat of 10 s; a few wait for others in their zone.
        self.assertAlmostEqual(self.explained("kubernetes")["chain"][-1]["over_p50_s"], acted, delta=3)

    def test_a_setting_after_the_verdict_moves_the_action_alone(self):
        usual, short = (self.explained("kubernetes", f"tolerationSeconds={t}")["chain"] for t in (300, 30))
        self.assertEqual(usual[:-1], short[:-1])
        self.assertAlmostEqual(usual[-1]["over_max_s"] - short[-1]["over_max_s"], 270)

    @slow
    def test_the_steps_are_shown(self):
        wish = ["--within", "70s", "--at-most", "100/month"]
        for arguments in (["explain", "system", "kubernetes", "--html", "e.html"],
                          ["tune", "kubernetes", "--set", "nodes=5", *wish, "--why", "--html", "t.html"],
                          ["run", "kubernetes", "--set", "duration=1d"]):
            done = self.succeed(*arguments)
            self.assertRegex(done.out, r"(?s)From the crash on.*heartbeat .*= verdict .*eviction +5 min ")
        for page in ("e.html", "t.html"):
            self.assertIn("time since the crash", (self.folder / page).read_text())

    def test_a_wrong_step_is_reported_with_its_place(self):
        text = (FILES / "kubernetes.json").read_text()
        for right, wrong, *said in (
                ('"stage": "grace"', '"stage": "gracious"', "/chain/2/stage", "one of heartbeat, transport"),
                ('"/detectors/0/check_every": "1ms"', '"/detectors/0/chek_every": "1ms"', "/chain/3/without",
                 'did you mean "check_every"?'),
                ('"takes": {"of": "tolerationSeconds"}', '"takes": {"of": "nodes"}', "/chain/5/takes", "is no time"),
                ('"takes": {"of": "node-monitor-period"}', '"source": "x"', "/chain/4", '"takes"'),
                ('"source": "node-monitor-grace-period"', '"source": "x", "state": "first"', "/chain/2/state",
                 "only members that act")):
            with self.subTest(wrong=wrong):
                self.assertEqual(text.count(right), 1)
                self.write("mine.json", text.replace(right, wrong))
                done = self.flatline("validate", "mine.json")
                self.assertEqual(done.code, 3, done)
                for words in said:
                    self.assertIn(words, done.err)


class Choices(ProgramTest):
    def table(self, name, axis, *more):
        done = self.succeed("tune", name, "--axis", axis, *more, "--format", "json", "-q")
        return json.loads(done.out)

    def told(self, name, axis, *more):
        """The rows as data, and what a person reads."""
        done = self.succeed("tune", name, "--axis", axis, *more, "--out", "told", "-q", **WIDE)
        return json.loads((self.folder / "told" / "answer.json").read_text()), done.out

    def test_kubernetes_40_50_or_60_seconds(self):
        counted = ["--set", "nodes=300", "--seen", "20/week per cluster", "--now", f"{GRACE}=40s"]
        rows, text = self.told("kubernetes", f"{GRACE}=40s,50s,60s,5m", *counted)
        self.assertEqual([row["rests_on"] for row in rows], ["counted", "assumed", "assumed", "assumed"])
        for row, noticed in zip(rows, (37.4, 47.4, 57.4, 297.4)):
            # Half a heartbeat of 10.2 s before the grace period is over, half a look of 5 s after it.
            self.assertAlmostEqual(row["noticed_after_s"], noticed, delta=0.2)
            self.assertAlmostEqual(row["acts_after_s"], noticed + 305, delta=0.2)
        self.assertAlmostEqual(rows[0]["false_alarms_per_month"], 20 * 30 / 7)
        # A silence of 45 s is a false alarm at 50 s if it follows a heartbeat by more than that: about one in four.
        self.assertAlmostEqual(rows[1]["false_alarms_per_month"], 86 / 4, delta=6)
        # Only stops of more than 50 s are left, which rough machines have about once in a year.
        self.assertLess(rows[2]["false_alarms_per_month"], 86 / 20)
        self.assertLess(rows[3]["false_alarms_per_month"], 0.1)
        # The 99 % time is exactly 44 s, and its simulated value is rounded up.
        self.assertRegex(text, r"40 s, current +44(\.1)? s +30 s +20, counted")
        self.assertRegex(text, r"5 min +5 min [2-4] s +4 min 50 s +(about |<)0\.0")

    @slow
    def test_values_stand_beside_what_their_users_have(self):
        cluster = ["--set", "sentinels=5", "--set", "machines=rough"]
        rows = self.table("redis-sentinel", "down-after-milliseconds=500,2000", *cluster)
        self.assertEqual([(row["down-after-milliseconds"], row["whose"]) for row in rows],
                         [("500", None), ("2000", None), ("30000", "default")])
        scenario = self.succeed("run", "redis-sentinel", *cluster, "--set", "down-after-milliseconds=500",
                                "--format", "json", "-q")
        own = {row["state"]: row for row in json.loads(scenario.out)}["acted"]
        self.assertTrue(own["false_alarms_per_node_month_lo"] < rows[0]["false_alarms_per_month"] <
                        own["false_alarms_per_node_month_hi"], (own, rows[0]))

    @slow
    def test_any_setting_of_any_product(self):
        rows = self.table("zookeeper", "sessionTimeout=10000,30000")
        self.assertEqual([row["sessionTimeout"] for row in rows], ["10000", "30000"])
        self.assertEqual([row["whose"] for row in rows], [None, "default"])
        self.assertLess(rows[0]["noticed_after_s"], 12)
        self.assertGreater(rows[0]["false_alarms_per_month"], rows[1]["false_alarms_per_month"] or 0)
        rows = self.table("haproxy", "fall=2,3", "--set", "loss=0.01")
        # One check more of a host that is silent: a timeout and a pause of 2 s each.
        self.assertAlmostEqual(rows[1]["noticed_after_s"] - rows[0]["noticed_after_s"], 4, delta=0.1)
        self.refuse(2, ["tune", "haproxy", "--axis", "fall=2,x"], "--axis fall=2,x", "a whole number")


if __name__ == "__main__":
    main()
