#!/usr/bin/env python3
"""The cure comes before the setting: the first three lines of an answer point to what helped in public threads."""

from products import NAMES, ProductTest
from program import main

# The product, the thread, and words that name what cured it there.
THREADS = [
    ("nomad", "hashicorp/nomad issue 3593", ["heartbeat_grace"]),
    ("corosync", "corosync/corosync issue 389", ["token", "consensus"]),
    ("redis-sentinel", "redis/redis issue 8607", ["down-after-milliseconds"]),
    ("kubernetes", "kubernetes/kubernetes issue 121793", ["grace", "50"]),
    ("eks", "awslabs/amazon-eks-ami issue 661", ["memory", "systemReserved"]),
    ("etcd", "etcd-io/etcd issue 14181", ["disk", "heartbeat-interval", "election-timeout"]),
    ("consul", "hashicorp/consul issue 887", ["CPU", "probe_interval"]),
    ("elasticsearch", "elastic/elasticsearch issue 21326", ["keepalive"]),
    ("kubernetes-probes", "devantler-tech/platform pull request 1714", ["CPU", "timeoutSeconds"]),
    ("zookeeper", "apache/pulsar pull request 432", ["garbage collection", "session"]),
    ("patroni", "canonical/postgresql-k8s-operator pull request 677", ["failsafe_mode"]),
    ("akka", "akkadotnet/akka.net issue 4432", ["dispatcher"]),
    ("rabbitmq", "rabbitmq/rabbitmq-server pull request 2450", ["poll_interval"]),
]


class Cures(ProductTest):
    def test_the_first_three_lines_point_to_the_cure(self):
        for name, thread, cure in THREADS:
            with self.subTest(thread=thread):
                out = self.succeed("tune", name, "--within", "1d", "--at-most", "100000/month", "-q", COLUMNS="100").out
                first = " ".join(out.splitlines()[:3])
                for words in cure:
                    self.assertIn(words, first)

    def test_every_product_says_how_to_see_its_trouble_and_what_a_false_alarm_does(self):
        for name in NAMES:
            with self.subTest(system=name):
                cure = self.explained(name)["cure"]
                self.assertEqual([key for key in ("cause", "helps", "sign", "false_alarm") if not cure[key]], [])


if __name__ == "__main__":
    main()
