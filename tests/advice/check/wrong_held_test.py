#!/usr/bin/env python3
"""The three rules that keep `check` from a wrong Held: a default belongs to a program, each key that is not simulated
is tied to what it can worsen, and every block is judged."""

import json
import re

from checking import BROKEN, CANNOT_TELL, HELD
from program import SOURCE, ProgramTest, flowing, main
from tiers import slow

INVALID = 3
WORKER = "group.id=connect\nbootstrap.servers=k:9092\nconfig.storage.topic=configs\n"
CONSUMER = "group.id=shop\nbootstrap.servers=k:9092\n"
JAVA = ("p.put(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, 60000);\n"
        "p.put(ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG, {});\n")
ELASTIC = "cluster.name: logs\nnode.name: a\ncluster.fault_detection."
PATRONI = "scope: shop\nrestapi:\n  listen: 0.0.0.0:8008\nbootstrap:\n  dcs:\n    ttl: 30\n    failsafe_mode: true\n"
ENVOY = ("clusters:\n- name: shop\n{}  health_checks:\n  - name: ready\n    http_health_check: {{path: /}}\n"
         "    timeout: 2s\n    interval: 5s\n    unhealthy_threshold: 3\n- name: other\n{}")
OUTLIERS = "  outlier_detection: {consecutive_5xx: 1}\n"
NOMAD = ('job "shop" {{\n  service {{\n    {}\n    check {{\n      type = "http"\n      interval = "10s"\n'
         '      timeout = "2s"\n      failures_before_critical = 5\n      {}\n    }}\n  }}\n}}\n')
RESTART = "check_restart {\n      limit = 1\n    }"
KUBELET = "kind: KubeletConfiguration\n{}\n---\nkind: ClusterConfiguration\nnode-monitor-grace-period: 20s\n"
KEEPALIVED = "vrrp_script a {{\n  interval {}\n}}\nvrrp_instance web {{\n  track_script {{\n    a\n  }}\n}}\n"
CDK = "import * as elbv2 from 'aws-cdk-lib/aws-elasticloadbalancingv2';\n"
CDK_PYTHON = "from aws_cdk import Duration, aws_elasticloadbalancingv2 as elbv2\n"


def probe(command):
    return f"kind: Pod\ncontainers:\n- name: a\n  livenessProbe:\n    exec:\n      command: {command}\n"


def service(*annotations, spec=""):
    return ("kind: Service\nmetadata:\n  annotations:\n"
            + "".join(f"    service.beta.kubernetes.io/aws-load-balancer-{one}\n" for one in annotations)
            + f"spec:\n  type: LoadBalancer\n  {spec}\n")


def group(name, protocol, line):
    return f"  {name}:\n    Properties:\n      Protocol: {protocol}\n      {line}\n"


class WrongHeld(ProgramTest):
    def expect(self, *cases):
        """Each case has a file's name and text, a target, the exit code, and perhaps words of the answer."""
        for name, text, target, code, *words in cases:
            with self.subTest(text=text, target=target):
                done = self.flatline("check", self.write(name, text), *target.split())
                self.assertEqual(done.code, code, done)
                for one in words:
                    self.assertIn(one, flowing(done.out))

    def test_every_spelling_of_a_probe_is_judged(self):
        quick = "a:\n  livenessProbe: {httpGet: {path: /}, periodSeconds: 5}\n"
        slowly = "{enabled: true, periodSeconds: 30, failureThreshold: 40, timeoutSeconds: 5}"
        self.expect(("values.yaml", quick + f"b:\n  probe:\n    liveness: {slowly}\n", "--within=1m", BROKEN),
                    ("values.yaml", quick + "b:\n  customLivenessProbe: {periodSeconds: 90}\n", "--within=1m", BROKEN),
                    ("values.yaml", quick + "b:\n  livenessProbePeriodSeconds: 90\n", "--within=1m", CANNOT_TELL),
                    ("values.yaml", quick + "b:\n  readinessProbe: {periodSeconds: 90}\n", "--within=1m", HELD))

    def test_a_command_that_cannot_notice_a_hang(self):
        for command, code in (("[pgrep, -f, shop]", BROKEN), ("[/usr/bin/pidof, shop]", BROKEN),
                              ('[sh, -c, "nc -z localhost 80"]', BROKEN), ('[sh, -c, "ps ax | grep shop"]', BROKEN),
                              ('[bash, -c, "exec 3<>/dev/tcp/localhost/80"]', BROKEN), ('["true"]', BROKEN),
                              ("[cat, /tmp/healthy]", CANNOT_TELL), ('[sh, -c, "pgrep shop && /ask.sh"]', CANNOT_TELL),
                              ('[sh, -c, "pgrep shop && curl -f localhost"]', HELD), ("[redis-cli, ping]", HELD),
                              ("[pgrep, -f, shipping]", BROKEN), ('[sh, -c, "test -f /tmp/ok"]', CANNOT_TELL),
                              ('[sh, -c, "pgrep mysqld || exit 1; mysql -e 1"]', HELD),
                              ('[sh, -c, "echo ruok | nc localhost 2181"]', HELD)):
            self.expect(("pod.yaml", probe(command), "--within=40s", code))

    @slow
    def test_a_default_belongs_to_a_program(self):
        self.expect(
            ("connect.properties", WORKER, "--survives=30s", BROKEN, "session.timeout.ms 10000"),
            ("connect.properties", WORKER + "session.timeout.ms=60000\n", "--survives=30s", HELD),
            ("connect.properties", WORKER + "consumer.session.timeout.ms=60000\n", "--survives=5s", CANNOT_TELL),
            ("connect.env", "CONNECT_GROUP_ID=a\nCONNECT_CONFIG_STORAGE_TOPIC=c\n", "--survives=30s", BROKEN),
            ("consumer.properties", CONSUMER, "--survives=30s", HELD),
            ("a.py", "import aiokafka\naiokafka.AIOKafkaConsumer(heartbeat_interval_ms=2000)\n",
             "--survives=30s", BROKEN),
            ("a.py", "KafkaConsumer(heartbeat_interval_ms=2000)\n", "--survives=30s", CANNOT_TELL, "its own default"),
            ("a.py", "KafkaConsumer(session_timeout_ms=40000)\n", "--survives=30s", HELD),
            ("etcd.yml", "etcd_deployment_type: host\netcd_heartbeat_interval: 200\n", "--within=3s", BROKEN),
            ("etcd.yml", "etcd_heartbeat_interval: 200\n", "--within=3s", CANNOT_TELL, "the role may have"),
            ("etcd.env", "ETCD_HEARTBEAT_INTERVAL=200\n", "--within=3s", HELD),
            ("k8s.yml", "kube_controller_node_monitor_period: 5s\n", "--survives=35s", BROKEN, "grace-period 40"),
            ("compose.yaml", "image: bitnami/zookeeper:3.9\nZOO_TICK_TIME: 500\n", "--within=15s", BROKEN),
            ("compose.yaml", "image: zookeeper:3.9\nZOO_TICK_TIME: 500\n", "--within=15s", HELD),
            ("values.yaml", "sentinel:\n  quorum: 2\n", "--within=40s", CANNOT_TELL),
            ("values.yaml", "livenessProbe: {enabled: true, periodSeconds: 5}\n", "--within=1m", CANNOT_TELL),
            ("a.py", "import socketio\nsocketio.Server(ping_interval=2, ping_timeout=4)\n", "--within=7s", BROKEN),
            ("a.py", "import socketio\nsocketio.Server(ping_interval=2, ping_timeout=4)\n", "--within=11s", HELD),
            ("a.py", "import socketio\nsocketio.AsyncServer(ping_timeout=4)\n", "--within=30s", CANNOT_TELL),
            ("a.js", "require('socket.io')({pingInterval: 2000, pingTimeout: 4000})\n", "--within=7s", HELD))

    @slow
    def test_the_wrappers_of_aws(self):
        check = "healthCheck: {\n    interval: Duration.minutes(2),\n    unhealthyThresholdCount: 3,\n  },\n});\n"
        container = "add({\n  healthCheck: {\n    command: ['ok'],\n    interval: Duration.minutes(5),\n  },\n});\n"
        python = "group.configure_health_check(interval=Duration.seconds(120), unhealthy_threshold_count=3)\n"
        timing = 'healthcheck-interval: "20"', 'healthcheck-timeout: "10"'
        self.expect(
            ("a.ts", CDK + "new elbv2.ApplicationTargetGroup(this, 'a', {\n  " + check, "--within=2m", BROKEN),
            ("a.ts", CDK + "new elbv2.NetworkTargetGroup(this, 'a', {\n  " + check + container, "--within=7m", HELD),
            ("a.ts", CDK + "group.configureHealthCheck({interval: cdk.Duration.seconds(90)});\n",
             "--within=2m", BROKEN),
            ("a.ts", CDK + "f({\n  healthCheck: {...usual, path: '/'},\n});\n", "--within=2m", CANNOT_TELL),
            ("a.ts", CDK + "f({\n  healthCheck: props.check,\n});\n", "--within=2m", CANNOT_TELL),
            ("a.py", CDK_PYTHON + python, "--within=2m", BROKEN),
            ("a.json", '{"unhealthyThresholdCount": 3, "interval": 120}', "--within=2m", CANNOT_TELL),
            ("a.yaml", service("type: external", *timing), "--within=75s", HELD, "only connects"),
            ("a.yaml", service("type: external", *timing), "--within=55s", BROKEN),
            ("a.yaml", service("type: external", 'healthcheck-unhealthy-threshold: "2"'), "--within=31s", HELD),
            ("a.yaml", service(*timing, spec="loadBalancerClass: service.k8s.aws/nlb"), "--within=75s", HELD),
            ("a.yaml", service(*timing), "--within=75s", CANNOT_TELL),
            ("a.yaml", "Resources:\n" + group("A", "GENEVE", "UnhealthyThresholdCount: 2"),
             "--survives=30s", CANNOT_TELL),
            ("a.yaml", "Resources:\n" + group("A", "TCP", "HealthCheckIntervalSeconds: 10")
             + group("B", "HTTP", "HealthCheckIntervalSeconds: 90"), "--within=1m", BROKEN, "aws-alb"))

    @slow
    def test_a_key_that_is_not_simulated_counts_for_what_it_can_worsen(self):
        self.expect(
            ("elasticsearch.yml", ELASTIC + "leader_check.timeout: 1m\n", "--within=1m", CANNOT_TELL),
            ("elasticsearch.yml", ELASTIC + "leader_check.timeout: 1m\n", "--survives=20s", HELD),
            ("elasticsearch.yml", ELASTIC + "leader_check.retry_count: 1\n", "--survives=20s", CANNOT_TELL),
            ("elasticsearch.yml", ELASTIC + "leader_check.timeout: 10000ms\n", "--within=1m", HELD),
            ("patroni.yml", PATRONI + "watchdog:\n  mode: required\n", "--survives=18s", CANNOT_TELL, "watchdog.mode"),
            ("patroni.yml", PATRONI + "watchdog:\n  safety_margin: -1\n", "--survives=18s", CANNOT_TELL),
            ("patroni.yml", PATRONI + "watchdog:\n  mode: off\n  safety_margin: 5\n", "--survives=18s", HELD),
            ("patroni.yml", PATRONI + "    pause: true\n", "--within=1m", BROKEN),
            ("a.properties", CONSUMER + "max.poll.interval.ms=15000\n", "--survives=30s", CANNOT_TELL),
            ("a.properties", CONSUMER + "max.poll.interval.ms=300000\n", "--survives=30s", HELD),
            ("a.py", "Consumer(session_timeout_ms=60000, max_poll_interval_ms=50000)\n", "--survives=55s", CANNOT_TELL),
            ("A.java", JAVA.format(15000), "--survives=30s", CANNOT_TELL),
            ("A.java", JAVA.format(300000), "--survives=30s", HELD),
            ("server.properties", "broker.id=1\nlog.dirs=/k\nzookeeper.connect=z:2181\n", "--within=15s", CANNOT_TELL),
            ("envoy.yaml", ENVOY.format(OUTLIERS, ""), "--survives=10s", CANNOT_TELL),
            ("envoy.yaml", ENVOY.format(OUTLIERS, ""), "--within=30s", HELD, "outlier_detection"),
            ("envoy.yaml", ENVOY.format("", OUTLIERS), "--survives=10s", HELD),
            ("a.nomad", NOMAD.format(RESTART, "failures_before_warning = 1"), "--survives=30s", CANNOT_TELL),
            ("a.nomad", NOMAD.format(RESTART, ""), "--survives=30s", HELD),
            ("a.nomad", NOMAD.format("", "failures_before_warning = 1"), "--survives=30s", HELD),
            ("a.nomad", NOMAD.format("", "failures_before_warning = 6"), "--within=1m", CANNOT_TELL, "refuses"),
            ("a.nomad", NOMAD.format('provider = "nomad"', ""), "--within=1m", CANNOT_TELL, "refused"),
            ("a.nomad", NOMAD.format("", 'docker_container_id = "a"'), "--within=1m", CANNOT_TELL),
            ("a.json", '{"Check": {"HTTP": "/", "Interval": "10s", "FailuresBeforeCritical": 9}}',
             "--within=1m", BROKEN),
            ("keepalived.conf", KEEPALIVED.format(30), "--within=10s", CANNOT_TELL, "track_script"),
            ("keepalived.conf", KEEPALIVED.format(2), "--within=10s", HELD, "track_script"),
            ("keepalived.conf", KEEPALIVED.format(30), "--within=10s --accept=track_script", HELD),
            ("cassandra.yaml", "endpoint_snitch: A\nfailure_detector: my.Own\n", "--within=1m", CANNOT_TELL),
            ("cassandra.yaml", "endpoint_snitch: A\nfailure_detector: FailureDetector\n", "--within=1m", HELD),
            ("haproxy.cfg", "global\n  spread-checks 50\nbackend a\n  server a b:1 check\n",
             "--within=1m", CANNOT_TELL),
            ("k8s.yaml", KUBELET.format("nodeStatusUpdateFrequency: 4s"), "--survives=11s", CANNOT_TELL),
            ("k8s.yaml", KUBELET.format("nodeStatusUpdateFrequency: 4s"), "--survives=5s", HELD),
            ("k8s.yaml", KUBELET.format("nodeStatusUpdateFrequency: 0s"), "--survives=11s", BROKEN))

    @slow
    def test_files_of_other_programs(self):
        cloud = "command: [/bin/aws-cloud-controller-manager, --node-monitor-period=60s]\n"
        consul = 'backend = "wal"\n"{{ GetPrivateIP }}"\nserver = true\ngossip_lan {\n  suspicion_mult = 5\n}\n'
        self.expect(("a.yaml", cloud, "--within=1m", INVALID), ("consul.hcl", consul, "--within=1m", HELD))

    def test_half_a_character_of_utf16_leaves_the_next_one(self):
        file = self.folder / "etcd.yml"
        text = "\ufeffinitial-cluster: a\n# \ud83d\nelection-timeout: 25000\n"
        file.write_bytes(text.encode("utf-16-le", "surrogatepass"))
        self.assertEqual(self.flatline("check", file, "--within=10s").code, BROKEN)

    def test_the_server_of_grpc_gets_room_for_early_pings(self):
        told = flowing(self.flatline("tune", "grpc", "--set=Time=10s", "--set=Timeout=5s", "--within=15s").out)
        self.assertIn("MinTime to 5 s", told)
        client = self.write("client.go", "k := keepalive.ClientParameters{\n\tTime: 30 * time.Second,\n}\n")
        for seconds, code in (30, CANNOT_TELL), (15, HELD):
            server = self.write("server.go", f"keepalive.EnforcementPolicy{{MinTime: {seconds} * time.Second}}\n")
            self.assertEqual(self.flatline("check", client, server, "--within=1m").code, code)

    def test_a_product_that_is_like_another_keeps_its_keys(self):
        own = self.write("own.json", json.dumps({"system": "own", "like": "envoy", "not_simulated": ["Our proxy."]}))
        self.expect(("envoy.yaml", ENVOY.format(OUTLIERS, ""), f"--survives=10s --system={own}", CANNOT_TELL))

    def test_each_key_in_the_lists_of_what_is_not_simulated_is_tied_to_its_effect(self):
        """A word that looks like a key has to be a parameter, or one of the entry's `keys` or `only`."""
        looks_like_key = re.compile(r"\b[A-Za-z]\w*(?:[_.][A-Za-z]\w*)+|\b[a-z]+[A-Z]\w+"
                                    r"|\b(?:[A-Z][a-z]+){3,}|\b\w+(?:-\w+){2,}|--\w[\w-]+")
        # The kernel's, a provider's or a client's keys, and names of files, programs and options of flatline.
        elsewhere = re.compile(r"tcp_syn_linear_timeouts|watch\..*|.*\.(js|io|IO|json)|--set|pause_\w+"
                               r"|round_trip|crash_detection_\w+|kube-controller-manager|gossip-of-cassandra")
        files = {file.stem: json.loads(re.sub(r"(?m)^\s*//.*$", "", file.read_text()))
                 for file in (SOURCE / "scenarios" / "systems").glob("*.json")}
        self.assertGreater(len(files), 50)
        for name, product in files.items():
            known = {*files, *product.get("parameters", ()), *files.get(product.get("like"), {}).get("parameters", ())}
            for entry in product.get("not_simulated", ()):
                entry = entry if isinstance(entry, dict) else {"text": entry}
                tied = " ".join([*entry.get("keys", ()), *entry.get("only", ())]).lower()
                untied = [word for word in looks_like_key.findall(entry["text"])
                          if not (word in known or elsewhere.fullmatch(word) or word.strip("-").lower() in tied)]
                with self.subTest(product=name):
                    self.assertEqual(untied, [], entry["text"])


if __name__ == "__main__":
    main()
