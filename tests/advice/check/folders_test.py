#!/usr/bin/env python3
"""check judges every product in its files and folders, and no file hides behind another."""

from checking import haproxy_log, spread
from gates import BROKEN, CANNOT_TELL, HELD, GateTest
from program import main
from stack_files import etcd, haproxy, probe, sentinel
from tiers import slow

SOON = ["--within", "60s"]


def verdicts(answer):
    return {one["system"]: one["verdict"] for one in answer["systems"]}


class Products(GateTest):
    @slow
    def test_the_broken_product_decides(self):
        self.files("d", sentinel_conf=sentinel(), pod_yaml=probe(60, 5))
        for given in (["d"], ["d/"], ["d/sentinel.conf", "d/pod.yaml"]):
            answer = self.judged(BROKEN, *given, *SOON)
            self.assertEqual(verdicts(answer), {"redis-sentinel": "held", "kubernetes-probes": "broken"})
            self.assertEqual((answer["system"], answer["settings"]["periodSeconds"], answer["file"]),
                             ("kubernetes-probes", "60", "d/pod.yaml"))
            self.assertEqual((answer["conflicts"], answer["end_to_end_s"]), ([], None))
        self.assertEqual(verdicts(self.judged(HELD, "d", "--system", "redis-sentinel", *SOON)),
                         {"redis-sentinel": "held"})

    def test_one_file_may_configure_several(self):
        self.write("zoo.cfg", "tickTime=2000\nsyncLimit=50\nclientPort=2181\n")
        self.assertEqual(verdicts(self.judged(BROKEN, "zoo.cfg", *SOON)),
                         {"zookeeper-servers": "broken", "zookeeper": "held"})

    def test_a_probe_without_times_has_the_defaults(self):
        self.write("pod.yaml", "livenessProbe:\n  tcpSocket: {port: 80}\nreadinessProbe:\n  periodSeconds: 1\n")
        self.assertEqual(self.judged(BROKEN, "pod.yaml", "--within", "10s")["settings"]["periodSeconds"], "10")

    @slow
    def test_a_member_without_the_line_has_the_default(self):
        self.files("d", etcd1_yml=etcd(5000), etcd2_yml=etcd(None))
        self.files("e/prod", etcd_yml=etcd(None))
        self.files("e/test", etcd_yml=etcd(5000))
        for given, file in ((["d"], "d/etcd2.yml"), (["d/etcd1.yml", "d/etcd2.yml"], "d/etcd2.yml"),
                            (["e"], "e/prod/etcd.yml")):
            self.assertEqual(self.judged(BROKEN, *given, "--survives", "3s")["file"], file)

    @slow
    def test_parts_of_one_configuration_add_up(self):
        self.files("d", cassandra_yaml="phi_convict_threshold: 12\n",
                   jvm_options="-Dcassandra.fd_max_interval_ms=3000\n")
        [settings] = (block["settings"] for block in self.answer("d", *SOON)["blocks"])
        self.assertEqual((settings["phi_convict_threshold"], settings["cassandra.fd_max_interval_ms"]), ("12", "3000"))
        self.files("h", a_cfg="defaults\n  timeout check 30s\n", sentinel_conf=sentinel(),
                   b_cfg="backend b\n  option httpchk\n  server s s:1 check\n")
        self.judged(BROKEN, "h", *SOON)

    def test_backends_get_the_defaults_of_another_file(self):
        defaults, backend = "defaults\n  default-server inter 30s\n", "backend b\n  server s s:1 check\n"
        self.judged(BROKEN, self.files("a", haproxy_cfg=defaults, backends_cfg=backend), *SOON)
        self.files("b", haproxy_cfg="defaults\n  option httpchk\n  timeout check 40s\n")
        self.files("b/conf.d", web_cfg=backend)
        self.judged(BROKEN, "b", *SOON)

    @slow
    def test_set_goes_to_the_products_that_have_the_setting(self):
        self.files("d", sentinel_conf=sentinel("$WAIT"), etcd_yml=etcd())
        self.judged(CANNOT_TELL, "d", *SOON)
        answer = self.judged(HELD, "d", *SOON, "--set", "down-after-milliseconds=9000", "--set", "etcd.nodes=5")
        self.assertEqual({one["system"]: one["settings"].get("nodes") for one in answer["systems"]},
                         {"etcd": "5", "redis-sentinel": None})
        self.refuse(2, ["check", "d", *SOON, "--set", "no-such-thing=1"], "no-such-thing")

    @slow
    def test_a_log_counts_for_the_product_that_wrote_it(self):
        self.files("d", sentinel_conf=sentinel(30000), haproxy_cfg=haproxy())
        self.write("lb.log", haproxy_log(spread(200)))
        answer = self.judged(BROKEN, "d", "--evidence", "lb.log", "--at-most", "1/month")
        self.assertEqual({one["system"]: "evidence" in one for one in answer["systems"]},
                         {"haproxy": True, "redis-sentinel": False})

    @slow
    def test_github_is_told_every_line(self):
        self.files("d", sentinel_conf=sentinel(90000), pod_yaml=probe(60, 5))
        told = self.flatline("check", "d", *SOON, "--annotate").out
        self.assertIn("::error file=d/sentinel.conf,line=2,", told)
        self.assertIn("::error file=d/pod.yaml,line=6,", told)


class Folders(GateTest):
    @slow
    def test_what_sets_nothing_is_passed_over(self):
        slow = sentinel(90000)
        self.files("d", sentinel_conf=sentinel(), README_md=slow, sentinel_bak=slow,
                   logo_png=b"\x89PNG\0" + slow.encode(), client_env="ETCD_ENDPOINTS=e:2379\n",
                   redis_conf="cluster-enabled no\n", big_json='{"a": "' + "x" * 5_000_000 + '"}')
        self.files("d/.git", sentinel_conf=slow)
        (self.folder / "d" / "again").symlink_to(".")
        self.succeed("check", "d", *SOON, "--out", "d/report")
        self.assertEqual(verdicts(self.judged(HELD, "d", *SOON)), {"redis-sentinel": "held"})

    @slow
    def test_a_file_that_cannot_be_read_is_not_green(self):
        self.files("d", sentinel_conf=sentinel(), large_conf="a b\n" * 1_100_000 + sentinel(90000))
        self.assertIn("d/large.conf", self.judged(CANNOT_TELL, "d", *SOON)["sentence"])

    def test_refusals(self):
        self.files("d", nginx_conf="server {\n  listen 80;\n}\n")
        self.refuse(3, ["check", "d", *SOON], "d: ", "none was found")
        self.files("d", etcd_yml=etcd("soon"))
        self.refuse(3, ["check", "d", *SOON], "d/etcd.yml:5", "soon")

    @slow
    def test_a_file_is_compared_with_its_own_past(self):
        for version, prod in (("old", 30000), ("new", 90000)):
            self.files(f"{version}/prod", sentinel_conf=sentinel(prod))
            self.files(f"{version}/test", sentinel_conf=sentinel(90000))
        self.assertEqual(self.judged(BROKEN, "new", "--against", "old", *SOON)["file"], "new/prod/sentinel.conf")
        self.judged(HELD, "old", "--against", "old", *SOON)
        (self.folder / "none").mkdir()
        self.judged(BROKEN, "old", "--against", "none", *SOON)

    @slow
    def test_a_new_product_is_judged_by_itself(self):
        self.files("old", sentinel_conf=sentinel(90000))
        self.files("new", sentinel_conf=sentinel(90000), pod_yaml=probe(60, 5))
        self.assertEqual(verdicts(self.judged(BROKEN, "new", "--against", "old", *SOON)),
                         {"redis-sentinel": "held", "kubernetes-probes": "broken"})

    @slow
    def test_a_line_that_is_taken_out_brings_the_default(self):
        self.files("old", redis_conf="port 7000\ncluster-node-timeout 5000\n", etcd_yml=etcd())
        self.files("new", redis_conf="port 7000\n", etcd_yml=etcd())
        answer = self.judged(BROKEN, "new", "--against", "old", "--within", "15s")
        self.assertEqual((answer["system"], answer["file"]), ("redis-cluster", "new/redis.conf"))


if __name__ == "__main__":
    main()
