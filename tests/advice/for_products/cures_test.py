#!/usr/bin/env python3
"""An answer says where to look first, and --why points to what helped in public threads."""

import re

from products import NAMES, ProductTest
from program import flowing, main
from tiers import slow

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
    @slow
    def test_the_answer_points_to_the_cure(self):
        for name, thread, cure in THREADS:
            with self.subTest(thread=thread):
                out = flowing(self.succeed("tune", name, "--why", "-q").out)
                self.assertIn("If you see more, ", out)
                first = re.search("Check first: (.*?) How to see it: ", out)[1]
                for words in cure:
                    self.assertIn(words, first)

    @slow
    def test_every_product_says_how_to_see_its_trouble_and_what_a_false_alarm_does(self):
        for name in NAMES:
            with self.subTest(system=name):
                cure = self.explained(name)["cure"]
                self.assertEqual([key for key in ("cause", "helps", "sign", "false_alarm") if not cure[key]], [])


if __name__ == "__main__":
    main()
