#!/usr/bin/env python3
"""Settings beside the modelled one: those that override it, limit it, or have to be on for it."""

import json

from program import ProgramTest, flowing, main
from tiers import slow

HELD, INVALID, BROKEN, CANNOT_TELL = 0, 3, 10, 12
HAZELCAST = "hazelcast:\n  cluster-name: a\n  network:\n    failure-detector:\n      icmp:\n        enabled: {}\n"
HAZELCAST_XML = ('<hazelcast>\n<cluster-name>a</cluster-name>\n<network><failure-detector>\n<icmp enabled="{}">\n'
                 '</icmp></failure-detector></network></hazelcast>\n')
HDFS = ("<configuration><property><name>dfs.namenode.avoid.write.stale.datanode</name><value>{}</value></property>"
        "</configuration>\n")
GRPC_CLIENT = "p := keepalive.ClientParameters{{\n\tTime: 30 * time.Second,\n\tPermitWithoutStream: {},\n}}\n"
GRPC_SERVER = "e := keepalive.EnforcementPolicy{{\n\tMinTime: 15 * time.Second,\n{}}}\n"
NLB = 'resource "aws_lb_target_group" "db" {\n  protocol = "TCP"\n  health_check {\n    interval = 10\n  }\n}\n'


class AsTheyAre(ProgramTest):
    folders = 0

    def check(self, code, files, *options, says=""):
        self.folders += 1
        for name, text in files.items():
            self.write(f"{self.folders}/{name}", text)
        only = f"{self.folders}/{next(iter(files))}" if len(files) == 1 else str(self.folders)
        done = self.flatline("check", only, *(options or ("--within", "1h")))
        self.assertEqual(done.code, code, done)
        self.assertIn(says, flowing(done.out + done.err))
        return done

    def test_a_key_that_overrides_the_setting_makes_the_verdict_unknown(self):
        for name, text in (
                ("spark-defaults.conf", "spark.master yarn\nspark.storage.blockManagerHeartbeatTimeoutMs 1200s\n"),
                ("spark.properties", "spark.master=yarn\nspark.storage.blockManagerSlaveTimeoutMs=120000\n"),
                ("nats.conf", 'max_payload: 1MB\nping_interval: "10s"\nwebsocket {\n  ping_interval: "5m"\n}\n')):
            self.check(CANNOT_TELL, {name: text}, says="is not simulated")

    @slow
    def test_a_mode_that_is_not_simulated_matters_only_if_it_is_on(self):
        for name, text in (("hazelcast.yaml", HAZELCAST), ("hazelcast.xml", HAZELCAST_XML), ("hdfs-site.xml", HDFS)):
            self.check(CANNOT_TELL, {name: text.format("true")}, says="true is not simulated")
            self.check(HELD, {name: text.format("false")})

    def test_a_bare_interval_of_spark_is_in_milliseconds(self):
        files = {"spark-defaults.conf": "spark.master yarn\nspark.network.timeoutInterval 10000\n"}
        self.check(HELD, files, "--within", "130s")

    def test_the_limits_of_kafkas_sessions_are_settings(self):
        protocol = "group.consumer.session.timeout.ms=20000\n"
        self.check(HELD, {"server.properties": protocol + "group.consumer.min.session.timeout.ms=10000\n"})
        self.check(INVALID, {"server.properties": protocol}, says="group.consumer.min.session.timeout.ms (45000)")
        classic = "group.id=a\nsession.timeout.ms=120000\ngroup.max.session.timeout.ms=60000\n"
        self.check(INVALID, {"c.properties": classic}, says="group.max.session.timeout.ms (60000)")

    def test_a_check_loop_adds_to_the_time(self):
        """A session of 9 s is checked every 1.125 s, and a support of 6 s every second. The tolerance is 0.2 s."""
        crdb = "".join(f"COCKROACH_STORE_LIVENESS_{line}\n" for line in (
            "SUPPORT_EXPIRY_INTERVAL=1s", "HEARTBEAT_INTERVAL=3s", "SUPPORT_DURATION=6s"))
        for name, text, seconds in (("server.properties", "broker.session.timeout.ms=9000\n", 9.9),
                                    ("crdb.env", crdb, 6.8)):
            self.check(BROKEN, {name: text}, "--within", f"{seconds - 0.2:.1f}s")
            self.check(HELD, {name: text}, "--within", f"{seconds + 0.2:.1f}s")

    def test_haproxy_takes_a_rise_that_forbids_a_failback(self):
        done = self.check(HELD, {"haproxy.cfg": "backend db\n  server a 10.0.0.1:80 check rise 99999999\n"},
                          "--within", "15s", "--format", "json")
        self.assertEqual(json.loads(done.out)["settings"]["rise"], "99999999")

    @slow
    def test_a_java_client_asks_for_a_minute_by_itself(self):
        server = {"rabbitmq.conf": "heartbeat = 600\n"}
        self.check(BROKEN, {**server, "application.properties": "spring.rabbitmq.host=mq\n"}, says="60 s by itself")
        self.check(HELD, {**server, "application.properties": "spring.rabbitmq.requested-heartbeat=600\n"})
        self.check(HELD, server)

    @slow
    def test_idle_pings_of_grpc_need_a_permit_on_both_sides(self):
        client = {"c.go": GRPC_CLIENT.format("true")}
        self.check(BROKEN, {**client, "s.go": GRPC_SERVER.format("")}, says="lacks PermitWithoutStream")
        permitted = {**client, "s.go": GRPC_SERVER.format("\tPermitWithoutStream: true,\n")}
        self.assertNotIn("GOAWAY", self.check(HELD, {**permitted, "n.tf": NLB}).out)
        self.check(BROKEN, {"c.go": GRPC_CLIENT.format("false"), "n.tf": NLB}, says="sends no ping")


if __name__ == "__main__":
    main()
