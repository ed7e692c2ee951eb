#!/usr/bin/env python3
"""check holds products against each other, and tells when writes work again. Real stacks are the oracle."""

import gzip
import json
import statistics

from gates import BROKEN, CANNOT_TELL, HELD, GateTest
from program import DATA, flowing, main
from stack_files import REDIS_CHECK, etcd, haproxy, kube_vip, patroni, probe, scheduler, sentinel, stack_of
from tiers import slow

TRIALS = DATA / "trials"
with gzip.open(TRIALS / "stacks.json.gz") as file:
    SETS = json.load(file)["sets"]
OUTAGES = json.loads((TRIALS / "kubernetes-outages.json").read_text())["cases"]
LOOSE = ["--within", "10h"]

NLB = 'resource "aws_lb_target_group" "db" {\n  protocol = "TCP"\n  health_check {\n    interval = 10\n  }\n}\n'
LISTENER = 'resource "aws_lb_listener" "db" {\n  tcp_idle_timeout_seconds = 900\n}\n'
CLIENT = "p := keepalive.ClientParameters{{\n\tTime: {} * time.Second,\n}}\n"
SERVER = "e := keepalive.EnforcementPolicy{{\n\tMinTime: {} * time.Second,\n}}\n"
TRACKER = "backend db\n  server a 10.0.0.1:5432 track primary/a on-marked-down shutdown-sessions\n"
ZOO = "tickTime=2000\nclientPort=2181\ndataDir=/z\n"
FLINK = "jobmanager.rpc.port: 6123\ntaskmanager.numberOfTaskSlots: 1\nhigh-availability.zookeeper.quorum: z:2181\n"
CONSUL = 'bootstrap_expect = 3\nretry_join = ["a"]\n'
OPERATOR = "leaderElection:\n  leaseDuration: 15s\n  renewDeadline: 10s\n  retryPeriod: 2s\n"
OF_CLUSTER = "namespace: kube-system\n"
ON_CONSUL, ON_ZOOKEEPER = "consul:\n  host: c:8500", "zookeeper:\n  hosts: z:2181"


class Stacks(GateTest):
    def stack(self, name, **changes):
        settings = {**SETS[name]["settings"], **changes}
        folder = name + "".join(f"-{value}" for value in changes.values())
        for file_name, text in stack_of(settings).items():
            self.write(f"{folder}/{file_name}", text)
        return folder

    @slow
    def test_each_step_ends_when_it_did_in_the_trials(self):
        for name in ("a-usual", "a-fast", "r-usual"):
            answer = self.answer(self.stack(name), *LOOSE)
            ends = [step["ends_s"] for step in answer["stacks"][0]["steps"]]
            self.assertEqual(answer["end_to_end_s"], ends[-1])
            for step, key in zip(ends[-4:], ("promoted", "new_up", "old_down", "all_writes")):
                with self.subTest(set=name, step=key):
                    real = [trial[key] for trial in SETS[name]["trials"]]
                    # Some 50 trials tell a mean to 2 %. The trials of Redis began in step with the checks.
                    self.assertAlmostEqual(step["mean"] / statistics.mean(real), 1, delta=0.05)
                    self.assertAlmostEqual(step["p99"] / max(real), 1, delta=0.05)

    @slow
    def test_a_leader_of_etcd_that_fails_too_delays_the_failover(self):
        for name in ("c-usual-1000", "c-usual-5000"):
            [variant] = self.answer(self.stack(name), *LOOSE)["stacks"][0]["variants"]
            real = statistics.mean(trial["all_writes"] for trial in SETS[name]["trials"])
            self.assertAlmostEqual(variant["end_to_end_s"]["mean"] / real, 1, delta=0.02)

    @slow
    def test_the_gate_is_red_where_real_primaries_were_demoted(self):
        for name in (name for name in SETS if name.startswith("b-")):
            with self.subTest(set=name):
                was_demoted = any(trial["demoted"] for trial in SETS[name]["trials"])
                answer = self.judged(BROKEN if was_demoted else HELD, self.stack(name), *LOOSE)
                self.assertEqual([one["between"] for one in answer["conflicts"] if one["name"] == "election"],
                                 [["patroni", "etcd"]] if was_demoted or name == "b-fast-1000" else [])
                self.assertEqual({one["verdict"] for one in answer["systems"]}, {"held"})

    @slow
    def test_within_judges_the_whole_stack(self):
        folder = self.stack("a-usual")
        self.judged(HELD, folder, "--within", "40s")
        self.judged(CANNOT_TELL, folder, "--within", "38s")
        answer = self.judged(BROKEN, folder, "--within", "35s")
        self.assertEqual({one["verdict"] for one in answer["systems"]}, {"held"})
        self.assertIn("all writes work within 37.7 s", answer["sentence"])
        self.judged(HELD, folder, "--within", "p50:35s")
        self.assertIn(",broken,", self.flatline("check", folder, "--within", "35s", "--format", "csv").out)

    @slow
    def test_the_slower_of_a_hang_and_a_lost_host_counts(self):
        for timeout_check, old_down in ((5, 1.5 + 3 * 5 + 2 * 3), (1, 1.5 + 3 * 3 + 2 * 3)):
            answer = self.answer(self.stack("r-usual", timeout_check=timeout_check), *LOOSE)
            self.assertAlmostEqual(answer["end_to_end_s"]["mean"], old_down, delta=0.01)

    @slow
    def test_only_what_got_worse_is_red(self):
        usual, slow, slower = (self.stack("a-usual", election_timeout=ms) for ms in (1000, 4000, 5000))
        for before, now, code in ((usual, slow, BROKEN), (slow, slower, BROKEN), (slow, slow, HELD),
                                  (slower, slow, HELD)):
            with self.subTest(before=before, now=now):
                self.judged(code, now, "--against", before, *LOOSE)
        self.judged(HELD, usual, "--against", usual, "--within", "35s")
        self.judged(BROKEN, self.stack("a-usual", rise=3), "--against", usual, "--within", "35s")

    @slow
    def test_a_hidden_value_hides_the_time(self):
        answer = self.judged(CANNOT_TELL, self.stack("a-usual", rise="{{ rise }}"), *LOOSE)
        self.assertIsNone(answer["end_to_end_s"])
        self.judged(HELD, self.stack("a-usual", rise="{{ rise }}"), *LOOSE, "--set", "rise=2")

    @slow
    def test_a_backend_that_does_not_follow_the_primary_is_no_stack(self):
        answer = self.answer(self.stack("a-usual", check="option httpchk GET replica"), *LOOSE)
        self.assertIsNone(answer["end_to_end_s"])
        self.assertIn("No backend of HAProxy asks Patroni", " ".join(answer["sentences"]))

    @slow
    def test_each_spelling_of_a_check_is_a_stack(self):
        send = "http-check send meth GET uri"
        for number, check in enumerate((f"{send} /primary\n option httpchk",
                                        f"option httpchk\n {send} /primary\n {send} /health",
                                        'option tcp-check\n tcp-check expect string role:master comment "is it"')):
            folder = self.files(f"s{number}", haproxy_cfg=haproxy(check=check), p_yml=patroni(), s_conf=sentinel())
            self.assertIsNotNone(self.answer(folder, *LOOSE)["end_to_end_s"], check)

    @slow
    def test_one_screen_and_a_picture(self):
        for folder in (self.stack("b-fast-2500", election_timeout=17000, more="maxconn 9"), self.stack("r-usual")):
            lines = self.flatline("check", folder, "--within", "20s", "--at-most", "1/month",
                                  "--html", folder + ".html", COLUMNS="80").out.splitlines()
            self.assertLessEqual(len(lines), 23, "\n".join(lines))
            self.assertLessEqual(max(map(len, lines)), 80)
            self.assertRegex("\n".join(lines), r"(?s)^Broken: .*\n. haproxy .*\n> All writes work")
            self.assertIn("old DOWN</text>", (self.folder / (folder + ".html")).read_text())


class Conflicts(GateTest):
    @slow
    def test_each_relation_fires_and_rests(self):
        late = {"inter": 5, "fall": 5}
        sysctl = "net.ipv4.tcp_keepalive_time = {}\n"
        cassandra = "phi_convict_threshold: {}\n"
        for number, (expected, texts) in enumerate([
            ({"idle": "broken"}, {"nlb_tf": NLB, "sysctl_conf": sysctl.format(600)}),
            ({"idle": "broken"}, {"nlb_tf": NLB, "sysctl_conf": sysctl.format(345)}),  # Linux is late.
            ({}, {"nlb_tf": NLB, "sysctl_conf": sysctl.format(300)}),
            ({}, {"nlb_tf": NLB, "listener_tf": LISTENER, "sysctl_conf": sysctl.format(600)}),
            ({"idle": "broken"}, {"nlb_tf": NLB, "client_go": CLIENT.format(400)}),
            ({"too-many-pings": "remark"}, {"client_go": CLIENT.format(30)}),
            ({"too-many-pings": "broken"}, {"client_go": CLIENT.format(30), "server_go": SERVER.format(60)}),
            ({}, {"client_go": CLIENT.format(30), "server_go": SERVER.format(20)}),
            ({"idle": "remark"}, {"nlb_tf": NLB, "rabbitmq_conf": "listeners.tcp.default = 5672\nheartbeat = 800\n"
                                                                  "loopback_users.guest = false\n"}),
            ({"idle": "broken"}, {"c_properties": "bootstrap.servers=x.servicebus.windows.net:9093\n"
                                                  "group.id=g\nsession.timeout.ms=30000\n"}),
            ({"probe-first": "remark"}, {"cassandra_yaml": cassandra.format(12), "pod_yaml": probe(5, 2)}),
            ({"probe-first": "remark"}, {"cassandra_yaml": cassandra.format(5), "pod_yaml": probe(5, 4)}),
            ({}, {"cassandra_yaml": cassandra.format(8), "pod_yaml": probe(20, 6)}),
            ({"election": "broken", "lease-raised": "broken"}, {"p_yml": patroni(ttl=20, retry_timeout=5),
                                                                "etcd_yml": etcd(17000)}),
            ({"lease-raised": "broken"}, {"p_yml": patroni(failsafe_mode=True), "etcd_yml": etcd(21000)}),
            ({"election": "broken"}, {"p_yml": patroni(store=""), "etcd_yml": etcd(5000)}),
            ({"election": "cannot_tell"}, {"p_yml": patroni(failsafe_mode="{{ safe }}"), "etcd_yml": etcd(5000)}),
            ({"election": "broken"}, {"prod_yml": patroni(), "a_yml": patroni(failsafe_mode=True),
                                      "etcd_yml": etcd(5000)}),
            ({}, {"p_yml": patroni(), "haproxy_cfg": haproxy(more="") + TRACKER}),
            ({"election": "remark"}, {"p_yml": patroni(retry_timeout=3)}),
            ({}, {"p_yml": patroni(store=ON_CONSUL), "etcd_yml": etcd(5000)}),
            ({"sessions-stay": "broken"}, {"p_yml": patroni(), "haproxy_cfg": haproxy(more="")}),
            ({"old-primary-stays": "broken"}, {"p_yml": patroni(), "haproxy_cfg": haproxy(**late)}),
            ({"old-master-stays": "remark"}, {"s_conf": sentinel(), "haproxy_cfg": haproxy(check=REDIS_CHECK)}),
            ({}, {"s_conf": sentinel(30000), "haproxy_cfg": haproxy(check=REDIS_CHECK)}),
            ({"session-cut": "broken"}, {"p_yml": patroni(ttl=60, store=ON_ZOOKEEPER), "zoo_cfg": ZOO}),
            ({"session-cut": "remark"}, {"p_yml": patroni(ttl=60, store=ON_ZOOKEEPER)}),
            ({}, {"p_yml": patroni(ttl=60, store=ON_ZOOKEEPER), "zoo_cfg": ZOO + "maxSessionTimeout=60000\n"}),
            ({"session-cut": "broken"}, {"flink_yaml": FLINK, "zoo_cfg": ZOO}),
            ({}, {"flink_yaml": FLINK + "high-availability.zookeeper.client.session-timeout: 30 s\n", "zoo_cfg": ZOO}),
            ({"session-refused": "broken"}, {"p_yml": patroni(store=ON_CONSUL),
                                             "consul_hcl": CONSUL + 'session_ttl_min = "20s"\n'}),
            ({"serf-health": "broken"}, {"p_yml": patroni(store=ON_CONSUL + "\n  checks: [serfHealth]")}),
            ({}, {"p_yml": patroni(store=ON_CONSUL), "consul_hcl": CONSUL}),
            ({}, {"scheduler_yaml": scheduler(), "etcd_yml": etcd(4000)}),
            ({"lease-lost": "remark"}, {"scheduler_yaml": scheduler(), "etcd_yml": etcd(5000)}),
            ({"lease-lost": "broken"}, {"scheduler_yaml": scheduler(), "etcd_yml": etcd(7500)}),
            ({}, {"scheduler_yaml": scheduler("137s", "107s", "26s"), "etcd_yml": etcd(39000)}),
            ({"lease-lost": "remark"}, {"scheduler_yaml": scheduler("137s", "107s", "26s"), "etcd_yml": etcd(40000)}),
            # An operator's chart does not say that this etcd is the cluster's.
            ({"lease-lost": "remark"}, {"values_yaml": OPERATOR, "etcd_yml": etcd(7500)}),
            ({"lease-lost": "broken"}, {"values_yaml": OPERATOR, "etcd_yml": etcd(7500) + OF_CLUSTER}),
            ({"lease-lost": "remark"}, {"etcd_yml": etcd(7500) + OF_CLUSTER}),
            ({}, {"vip_yaml": kube_vip(5, 3, 1), "etcd_yml": etcd(1000) + OF_CLUSTER}),
            ({"lease-lost": "broken"}, {"vip_yaml": kube_vip(5, 3, 1), "etcd_yml": etcd(2500) + OF_CLUSTER}),
        ]):
            with self.subTest(number=number, files=list(texts)):
                answer = self.answer(self.files(f"case{number}", **texts), *LOOSE)
                self.assertEqual({one["name"]: one["verdict"] for one in answer["conflicts"]}, expected)
                verdicts = [*expected.values(), "held"]
                self.assertEqual(answer["verdict"], next(one for one in verdicts if one != "remark"))
                for one in answer["conflicts"]:
                    self.assertNotRegex(one["text"], "[{}@]")
                    self.assertTrue((self.folder / one["file"]).is_file())

    @slow
    def test_the_gate_is_red_where_real_leaders_of_kubernetes_exited(self):
        for number, case in enumerate(case for case in OUTAGES if case["outage"] == "election"):
            with self.subTest(election=case["election-timeout"], **case["settings"]):
                times = [value for name, value in case["settings"].items() if name != "nodes"]
                folder = self.files(f"k{number}", s_yaml=scheduler(*times), etcd_yml=etcd(case["election-timeout"]))
                verdicts = [one["verdict"] for one in self.answer(folder, *LOOSE)["conflicts"]]
                self.assertEqual(verdicts == ["broken"], bool(case["exited"]))

    def test_real_leaders_survived_the_outages_that_the_manual_names(self):
        for case in OUTAGES:
            deadline, retry = (int(case["settings"][f"leader-elect-{name}"][:-1])
                               for name in ("renew-deadline", "retry-period"))
            always = (deadline - 1) // retry * retry if case["outage"] == "api-refuses" else deadline
            self.assertLessEqual((deadline // retry - 1) * retry, always)
            self.assertTrue(all(length > always for length in case["exited"]), case)
            self.assertTrue(all(length < always + retry for length in case["survived"]), case)

    @slow
    def test_each_layer_meets_its_nearest_neighbour(self):
        self.files("all/prod", patroni_yml=patroni(), etcd_yml=etcd(1000))
        self.files("all/wan", patroni_yml=patroni(failsafe_mode=True), etcd_yml=etcd(5000))
        self.judged(HELD, "all", *LOOSE)
        self.files("all/test/db", patroni_yml=patroni())
        self.files("all/test/store", etcd_yml=etcd(4000))
        [conflict] = self.judged(BROKEN, "all", *LOOSE)["conflicts"]
        self.assertEqual((conflict["file"], conflict["line"]), ("all/test/store/etcd.yml", 5))

    @slow
    def test_tune_warns_of_a_usual_neighbour(self):
        for question, neighbour in ((["etcd", "--survives", "4s"], "Under Patroni"),
                                    (["patroni", "--survives", "45s"], "On ZooKeeper"),
                                    (["haproxy", "--survives", "40s"], "Before Patroni")):
            self.assertIn(neighbour, flowing(self.succeed("tune", *question).out))
        answer = json.loads(self.succeed("tune", "etcd", "--survives", "1s", "--format", "json").out)
        self.assertEqual(answer["conflicts"], [])
        self.refuse(2, ["tune", "haproxy", "patroni", "etcd"], "flatline check FOLDER")


if __name__ == "__main__":
    main()
