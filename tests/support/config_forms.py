"""Configurations as people write them and products print them, with what must be read from each."""

SENTINEL = """port 26379
# sentinel down-after-milliseconds mymaster 1000
sentinel monitor mymaster 10.0.0.5 6379 2
sentinel down-after-milliseconds mymaster {}
sentinel failover-timeout mymaster 180000
"""

HAPROXY = """global
    maxconn 4096
defaults
    mode http
    default-server inter 3s rise 2
frontend web
    bind :80
    default_backend shop
backend shop
    default-server fall 4
    server a 10.0.0.1:80 check
    server b 10.0.0.2:80 check  # inter 50ms
backend search
    server c 10.0.0.3:80 check inter {} fall 3
    server spare 10.0.0.4:80 inter 10ms disabled
"""

PATRONI = """scope: orders
restapi:
  listen: 0.0.0.0:8008
etcd3:
  hosts: 10.0.0.1:2379
  ttl: 99
bootstrap:
  dcs:
    ttl: 45
    loop_wait: 5
    retry_timeout: 15
"""

# The name of the file, the product, the settings, and the text.
FORMS = [
    ("sentinel.conf", "redis-sentinel", {"down-after-milliseconds": "8000", "quorum": "2"}, SENTINEL.format(8000)),
    ("masters.txt", "redis-sentinel", {"down-after-milliseconds": "7000"},
     '1)  1) "name"\n    2) "mymaster"\n    3) "down-after-milliseconds"\n    4) "7000"\n'
     '    5) "num-other-sentinels"\n    6) "2"\n    7) "quorum"\n    8) "2"\n'),
    ("values.yaml", "redis-sentinel", {"down-after-milliseconds": "500", "quorum": "2"},
     "sentinel:\n  quorum: 2\n  downAfterMilliseconds: 500\n  livenessProbe:\n    periodSeconds: 10\n"),
    ("compose.yml", "redis-sentinel", {"down-after-milliseconds": "5000"},
     "environment:\n  - REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS=5000\n"),
    ("sentinel.conf.j2", "redis-sentinel", {"down-after-milliseconds": "1000"},
     SENTINEL.format(1000) + "{# old:\nsentinel down-after-milliseconds mymaster 30000\n#}\n"),
    ("two.yaml", "redis-sentinel", {"down-after-milliseconds": "1000"},
     SENTINEL.format(1000) + "---\n" + SENTINEL.format(30000)),
    ("echo.conf", "bfd", {"transmit-interval": "2000"},
     "bfd\n peer 10.0.0.1\n  receive-interval 2000\n  transmit-interval 100\n  echo transmit-interval 5000\n"),
    ("probes.yaml", "kubernetes-probes", {"periodSeconds": "7"},
     "livenessProbe:\n  enabled: false\n  periodSeconds: 1\nreadinessProbe:\n  periodSeconds: 7\n"),
    ("get.txt", "redis-cluster", {"cluster-node-timeout": "9000"}, '1) "cluster-node-timeout"\n2) "9000"\n'),
    ("raw.txt", "redis-cluster", {"cluster-node-timeout": "9000"}, "maxmemory\n0\ncluster-node-timeout\n9000\n"),
    ("redis.conf", "redis-cluster", {"cluster-node-timeout": "7000"},
     "cluster-enabled yes\ncluster-node-timeout 5000\ncluster-node-timeout 7000\n"),
    ("haproxy.cfg", "haproxy", {"inter": "5s", "fall": "3", "rise": "2"},
     "defaults\n  default-server rise 2\nlisten db\n  server a 10.0.0.1:5432 check inter 5000\n"),
    ("plain.cfg", "haproxy", {"inter": "2s", "fall": "3"}, "backend shop\n  server a 10.0.0.1:80 check\n"),
    ("etcd.conf.yml", "etcd", {"election-timeout": "2500", "heartbeat-interval": "250"},
     "name: 'a'\n# election-timeout: 1000\nheartbeat-interval: 250\nelection-timeout: 2500  # ms\n"),
    ("etcd.service", "etcd", {"election-timeout": "3000", "heartbeat-interval": "300"},
     "[Service]\nExecStart=/usr/bin/etcd \\\n  --heartbeat-interval 300 \\\n  --election-timeout=3000\n"),
    ("pod.yaml", "etcd", {"election-timeout": "5000", "heartbeat-interval": "100"},
     "spec:\n  containers:\n  - name: etcd\n    env:\n    - name: ETCD_ELECTION_TIMEOUT\n      value: \"5000\"\n"
     "    livenessProbe:\n      periodSeconds: 10\n"),
    ("corosync.conf", "corosync", {"token": "5000"},
     "totem {\n  version: 2\n  token: 5000\n  token_retransmits_before_loss_const: 10\n}\n"),
    ("my.cnf", "galera", {"evs.suspect_timeout": "30", "evs.inactive_timeout": "60"},
     '[mysqld]\nwsrep_provider_options="gcache.size=1G; evs.suspect_timeout=PT30S;evs.inactive_timeout=PT1M"\n'),
    ("frr.conf", "bfd", {"detect-multiplier": "5", "transmit-interval": "300"},
     "bfd\n peer 10.0.0.2\n  detect-multiplier 5\n  transmit-interval 200\n exit\n!\nexit\n"),
    ("sysctl.conf", "tcp-keepalive", {"net.ipv4.tcp_keepalive_time": "600", "net.ipv4.tcp_keepalive_probes": "5"},
     "; local\nnet.ipv4.tcp_keepalive_time = 600\nnet.ipv4.tcp_keepalive_probes=5\n"),
    ("deployment.yaml", "kubernetes-probes", {"periodSeconds": "7", "failureThreshold": "4", "timeoutSeconds": "1"},
     "kind: Deployment\nspec:\n  template:\n    spec:\n      containers:\n      - name: app\n        startupProbe:\n"
     "          periodSeconds: 1\n          timeoutSeconds: 9\n        livenessProbe:\n          httpGet: {port: 80}\n"
     "          periodSeconds: 7\n          failureThreshold: 4\n"),
    ("kubeadm.yaml", "kubernetes", {"node-monitor-grace-period": "70s"},
     "kind: ClusterConfiguration\ncontrollerManager:\n  extraArgs:\n  - name: node-monitor-grace-period\n"
     "    value: 1m10s\n"),
    ("envoy.yaml", "envoy", {"interval": "2.5", "timeout": "1", "unhealthy_threshold": "4"},
     "clusters:\n- name: shop\n  connect_timeout: 5s\n  outlier_detection: {interval: 10s}\n  health_checks:\n"
     "  - timeout: 1s\n    interval: 2.5s\n    unhealthy_threshold: 4\n    healthy_threshold: 2\n"),
    ("alb.tf", "aws-alb", {"HealthCheckIntervalSeconds": "15", "UnhealthyThresholdCount": "4"},
     'resource "aws_lb_target_group" "shop" {\n  protocol = "HTTP"\n  health_check {\n    interval = 15\n'
     "    unhealthy_threshold = 4\n  }\n}\n"),
    ("config.yaml", "flink", {"heartbeat.timeout": "120000"},
     "jobmanager:\n  rpc:\n    port: 6123\nheartbeat:\n  timeout: 2 min\n"),
    ("rs.txt", "mongodb", {"electionTimeoutMillis": "5000"},
     "{\n  _id: 'rs0',\n  protocolVersion: Long('1'),\n  settings: {\n    chainingAllowed: true,\n"
     "    heartbeatIntervalMillis: 2000,\n    electionTimeoutMillis: 5000\n  }\n}\n"),
    ("opensearch.yml", "opensearch", {"cluster.fault_detection.follower_check.retry_count": "5"},
     "cluster:\n  fault_detection:\n    follower_check.retry_count: 5\n    leader_check.retry_count: 9\n"),
    ("application.conf", "akka", {"threshold": "12", "acceptable-heartbeat-pause": "5s"},
     "pekko {\n  // threshold = 3\n  cluster.failure-detector {\n    threshold = 12.0\n"
     "    acceptable-heartbeat-pause = 5 seconds\n  }\n}\n"),
    ("consumer.properties", "kafka-consumer", {"session.timeout.ms": "20000"},
     "group.id=orders\nsession.timeout.ms : 20000\n"),
    ("show-config.txt", "patroni", {"ttl": "40", "loop_wait": "10"},
     "loop_wait: 10\npostgresql:\n  use_pg_rewind: true\nretry_timeout: 10\nttl: 40\n"),
    ("patroni.yml", "patroni", {"ttl": "45", "loop_wait": "5", "retry_timeout": "15"}, PATRONI),
    ("cassandra.yaml", "cassandra", {"phi_convict_threshold": "8"},
     "endpoint_snitch: SimpleSnitch\n# phi_convict_threshold: 12\n"),
    ("client.go", "grpc", {"Time": "30", "Timeout": "10"},
     "p := keepalive.ClientParameters{\n\tTime: 30 * time.Second,\n\tTimeout: 10 * time.Second,\n}\n"),
    ("keepalived.conf", "keepalived", {"advert_int": "0.5"},
     "! local\nvrrp_instance VI_1 {\n  priority 150\n  advert_int 0.5\n}\n"),
    ("start.sh", "hdfs", {"dfs.heartbeat.interval": "1"}, "hdfs namenode -D dfs.heartbeat.interval=1000ms\n"),
    ("quick.go", "grpc", {"Timeout": "0.1"}, "keepalive.ClientParameters{Timeout: 100 * time.Millisecond}\n"),
    ("chart.yaml", "kubernetes-probes", {"periodSeconds": "7"}, "probes:\n  liveness:\n    periodSeconds: 7\n"),
    ("default.rb", "tcp-keepalive", {"net.ipv4.tcp_keepalive_time": "3"},
     "default['sysctl']['params']['net']['ipv4']['tcp_keepalive_time'] = 3\n"),
    ("unit.conf", "akka", {"acceptable-heartbeat-pause": None},
     "akka.cluster.failure-detector.acceptable-heartbeat-pause = 20 ${unit}\n"),
    ("vrrp.sls", "keepalived", {"advert_int": None}, "vrrp_instance:\n  web:\n    advert_int: 9\n"),
    ("app.properties", "kafka-consumer", {"session.timeout.ms": "240000"}, "kafka.session.timeout.ms=240000\n"),
    ("store.yaml", "etcd", {"election-timeout": "2500"}, "initialClusterToken: a\nelectionTimeout: 2500\n"),
    ("hdfs-site.xml", "hdfs", {"dfs.heartbeat.interval": "5"},
     "<configuration>\n<!-- <property><name>dfs.heartbeat.interval</name><value>1</value></property> -->\n"
     "<property>\n <value>5s</value>\n <name>dfs.heartbeat.interval</name>\n</property>\n</configuration>\n"),
]

MONITOR = "sentinel monitor m 10.0.0.5 6379 2\n"
ETCD = "ETCD_NAME=a\nETCD_DATA_DIR=/d\n"
CLUSTER = "akka.cluster.roles = [a]\n"

# As FORMS, for a product that is named.
READ = [
    ("options.yaml", "etcd", {"election-timeout": "4000"}, "- Value: 4000\n  OptionName: ETCD_ELECTION_TIMEOUT\n"),
    ("vars.yml", "patroni", {"ttl": "70"}, "vars:\n- key: patroni_ttl\n  value: 70\n"),
    ("list.yaml", "kube-vip", {"vip_leaseduration": "40", "vip_renewdeadline": "20"},
     "- key: vip_leaseduration\n  value: 40\n- key: vip_renewdeadline\n  value: 20\n"),
    ("merge.yml", "patroni", {"ttl": "60", "loop_wait": "7"},
     "x-a: &a {ttl: 60, loop_wait: 5}\nx-b: &b {ttl: 90}\nbootstrap:\n  dcs:\n    loop_wait: 7\n    <<: [*a, *b]\n"),
    ("alias.yml", "patroni", {"ttl": "64"}, "long: &t 64\nscope: a\nbootstrap:\n  dcs: {\"ttl\": *t}\n"),
    ("twice.yml", "patroni", {"ttl": "30", "loop_wait": "4"},
     "bootstrap:\n  dcs: {ttl: 99}\n  dcs: {loop_wait: 4}\n"),
    ("short.yml", "patroni", {"retry_timeout": "5"}, "ttl: 10\nloop_wait: 2\nretry_timeout: 5\n"),
    ("spilo.yaml", "patroni", {"ttl": "50"},
     "env:\n- name: SPILO_CONFIGURATION\n  value: |\n    bootstrap:\n      dcs:\n        ttl: 50\n"),
    ("json-in.yaml", "patroni", {"ttl": "51"},
     "environment:\n  PATRONI_CONFIGURATION: '{\"bootstrap\": {\"dcs\": {\"ttl\": 51}}}'\n"),
    ("vars.yml", "patroni", {"ttl": "44"}, "patroni_ttl: 44\npatroni_consul_ttl: 5\n"),
    ("vars.yml", "corosync", {"token": "7000"}, "corosync_token: 7000\n"),
    ("vars.yml", "zookeeper-servers", {"tickTime": "1500"}, "zookeeper_tick_time: 1500\n"),
    ("octal.yml", "etcd", {"election-timeout": "2560", "heartbeat-interval": "64"},
     "election-timeout: 2_560\nheartbeat-interval: 0100\n"),
    ("folded.yml", "etcd", {"election-timeout": "4000"},
     "services:\n  a:\n    command: >\n      etcd --name a\n      --election-timeout\n      4000\n"),
    ("args.json", "etcd", {"election-timeout": "4000"}, '{"args": [\n"--election-timeout",\n"4000"\n]}\n'),
    ("map.json", "redis-sentinel", {"down-after-milliseconds": "4000", "quorum": "2"},
     '{"data": {"sentinel.conf": "sentinel monitor m h 6379 2\\nsentinel down-after-milliseconds m 4000\\n"}}'),
    ("start.sh", "redis-sentinel", {"down-after-milliseconds": "4000", "quorum": "2"},
     'echo "waiting for the master"\necho "sentinel monitor m h 6379 2" >> s.conf\n'
     'echo "sentinel down-after-milliseconds m 4000" >> s.conf\n'),
    ("sentinel.conf", "redis-sentinel", {"down-after-milliseconds": "30"},
     MONITOR + "sentinel down-after-milliseconds m 30_000\n"),
    ("map.yaml", "nats", {"ping_interval": "20s"}, "data:\n  nats.conf: |\n    port: 4222\n    ping_interval: 20s\n"),
    ("prose.yaml", "cassandra", {"phi_convict_threshold": "12"},
     "phi_convict_threshold: 12\ndescription: |\n  phi_convict_threshold: 6\n"
     "why: we had phi_convict_threshold=7 once\nold: phi_convict_threshold 8\n"
     "reason: |\n  Incident 12:\n  phi_convict_threshold 9 caused flapping\n"),
    ("spring.yml", "kafka-consumer", {"session.timeout.ms": "20000"},
     'consumer:\n  properties:\n    "[session.timeout.ms]": 20000\n'),
    ("script.yaml", "kubernetes-probes", {"periodSeconds": "60"},
     "{{- if .Values.on }}\nlivenessProbe:\n  exec:\n    command:\n    - |\n      test [ $# = 0 { \n"
     "  periodSeconds: 60\n{{- include \"resources\" . | nindent 0 }}\n{{- end }}\n"),
    ("both.j2", "etcd", {"election-timeout": "3000"},
     ETCD + "{% if a %}\nETCD_ELECTION_TIMEOUT=3000\n{% else %}\nETCD_ELECTION_TIMEOUT=3000\n{% endif %}\n"),
    ("whole.j2", "etcd", {"election-timeout": "3000"},
     "A=1\n{% if a %}\n" + ETCD + "ETCD_ELECTION_TIMEOUT=3000\n{% endif %}\n"),
    ("inline.j2", "etcd", {"election-timeout": "3000"},
     "ExecStart=etcd {% if tls %}--auto-tls{% endif %} --election-timeout=3000\n"),
    ("map.yaml", "hdfs", {"dfs.heartbeat.interval": "7"},
     "name: {{ .Release.Name }}\ndata:\n  hdfs-site.xml: |\n    <property>\n"
     "      <name>dfs.heartbeat.interval</name>\n      <value>7</value>\n    </property>\n"),
    ("a.conf", "akka", {"acceptable-heartbeat-pause": "30s"},
     'akka.cluster.seed-nodes = ["akka://a@h:1"]\n'
     'akka.cluster.failure-detector.acceptable-heartbeat-pause = 30s// x\n'),
    ("envoy.yaml", "envoy", {"interval": "7"}, "health_checks:\n- interval: {seconds: 7}\n  unhealthy_threshold: 2\n"),
    ("A.java", "kafka-consumer", {"session.timeout.ms": "20000"}, 'p.put("session.timeout.ms", 20_000);\n'),
    ("wan.cnf", "galera", {"evs.keepalive_period": "3000", "evs.inactive_check_period": "5000"},
     '[mysqld]\nwsrep_provider_options="evs.keepalive_period=PT3S;evs.suspect_timeout=PT12S;'
     'evs.inactive_check_period=PT5S"\n!includedir /etc/mysql/conf.d/\n'),
    ("dynamic.tf", "aws-alb", {"HealthCheckIntervalSeconds": "12"},
     'resource "aws_lb_target_group" "a" {\n  dynamic "health_check" {\n    for_each = [1]\n    content {\n'
     "      interval = 12\n    }\n  }\n}\n"),
    ("corosync.conf", "corosync", {"transport": "udpu"}, "totem {\n  version: 2\n  transport: udp\n}\n"),
]

# The file is understood, and the default holds.
ABSENT = [
    ("dashes.cnf", "galera", {"evs.suspect_timeout": "5"},
     '[mysqld]\nwsrep_provider_options="evs.suspect_timeout=PT10S"\nwsrep-provider-options="gcache.size=1G"\n'),
    ("nomad.hcl", "nomad", {"heartbeat_grace": "10s"}, 'server {\n  heartbeat_grace = "0s"\n}\n'),
    ("pod.yaml", "kubernetes-probes", {"periodSeconds": "10"}, "livenessProbe:\n  periodSeconds: 0\n"),
    ("a.conf", "akka", {"acceptable-heartbeat-pause": "3s"}, 'include "reference"\n' + CLUSTER),
    ("kubeadm.yaml", "kubernetes", {"node-monitor-grace-period": "40s"},
     "kind: ClusterConfiguration\nkubernetesVersion: 1.30.2\n"),
]

# The name of the file, the product, and a text in which a setting is unknown.
HIDDEN = [
    ("vars.yml", "etcd", "etcd_name: a\nvars:\n- key: etcd_raft_election_timeout\n  value: 5000\n"),
    ("tag.yml", "patroni", "bootstrap:\n  dcs:\n    ttl: !vault |\n      1234\n"),
    ("block.yml", "patroni", 'restapi: {listen: a}\nbootstrap:\n  dcs: "{{ dcs }}"\n'),
    ("merge.yml.j2", "patroni", "x: &a\n  ttl: 99\nscope: {{ s }}\nbootstrap:\n  dcs:\n    <<: *a\n    loop_wait: 5\n"),
    ("broken.yml", "patroni", "bootstrap:\n  dcs:\n    loop_wait: 5\n   ttl: 99\n"),
    ("ref.yaml", "aws-alb", "Properties:\n  HealthCheckIntervalSeconds: !Ref Every\n"),
    ("lone.j2", "etcd", ETCD + "{% if wan %}\nETCD_ELECTION_TIMEOUT=5000\n{% endif %}\n"),
    ("inline.j2", "etcd", "ExecStart=etcd {% if wan %}--election-timeout=5000{% endif %}\n"),
    ("lone.erb", "corosync", "totem {\n  version: 2\n<% if @wan -%>\n  token: 9000\n<% end -%>\n}\n"),
    ("start.sh", "etcd", ETCD + 'if [ -n "$WAN" ]; then\n  export ETCD_ELECTION_TIMEOUT=5000\nfi\n'),
    ("loop.j2", "etcd", ETCD + "{% for k, v in more %}\n{{ k }}={{ v }}\n{% endfor %}\n"),
    ("passed.yml", "etcd", "environment:\n- ETCD_INITIAL_CLUSTER=a\n- ETCD_ELECTION_TIMEOUT\n"),
    ("camel.yml", "etcd", "initial-cluster: a\nelectionTimeout: 5000\n"),
    ("unit.service", "etcd", "[Service]\nEnvironmentFile=/etc/default/etcd\nExecStart=etcd --initial-cluster a\n"),
    ("probe.yaml", "kubernetes-probes", "livenessProbe:\n  tcpSocket: {port: 1}\n  {{- if .Values.slow }}\n"
     "  periodSeconds: 60\n  {{- end }}\n"),
    ("keepalived.conf", "keepalived", "vrrp_instance a {\n  @far advert_int 9\n}\n"),
    ("block.conf", "akka", "fd { threshold = 12 }\nakka.cluster.failure-detector = ${fd}\n"),
    ("above.conf", "akka", CLUSTER + "akka { cluster = ${shared} }\n"),
    ("include.conf", "akka", 'include required(file("cluster.conf"))\n' + CLUSTER),
    ("other.conf", "akka", "akka.cluster.failure-detector.implementation-class = my.Detector\n"),
    ("redis.conf", "redis-cluster", "cluster-enabled yes\ninclude /etc/redis/local.conf\n"),
    ("my.cnf", "galera", '[mysqld]\nwsrep_provider_options="gcache.size=1G;{{ more }}"\n'),
    ("lookup.tf", "aws-alb", 'resource "aws_lb_target_group" "a" {\n  health_check {\n'
     '    interval = lookup(var.check, "interval", 30)\n  }\n}\n'),
    ("A.java", "kafka-consumer", 'p.put("auto.offset.reset", "latest");\np.put("session.timeout.ms", timeout);\n'),
    ("serf.json", "serf", '{"node_name": "a", "profile": "local"}\n'),
    ("hazelcast.yaml", "hazelcast",
     "hazelcast:\n  properties:\n    hazelcast.heartbeat.failuredetector.type: phi-accrual\n"),
    ("hazelcast.xml", "hazelcast", '<hazelcast><property name="hazelcast.heartbeat.failuredetector.type">phi-accrual'
     "</property></hazelcast>\n"),
]

# The name of the file, the product, a word of the refusal, and the text.
REFUSED = [
    ("sentinel.conf", "redis-sentinel", "comment", MONITOR + "sentinel down-after-milliseconds m 3000 # x\n"),
    ("sentinel.conf", "redis-sentinel", "monitor", MONITOR + "sentinel down-after-milliseconds other 3000\n"),
    ("redis.conf", "redis-cluster", "comment", "cluster-node-timeout 15000 # ms\n"),
    ("redis.conf", "redis-cluster", "3e4", "cluster-node-timeout 3e4\n"),
    ("map.yaml", "kafka-broker", "map.yaml:4",
     "data:\n  server.properties: |\n    broker.id=1\n    broker.session.timeout.ms=18000 # x\n"),
    ("zoo.cfg", "zookeeper-servers", "comment", "tickTime=2000 # ms\n"),
    ("zoo.cfg", "zookeeper-servers", "2_000", "tickTime=2_000\n"),
    ("corosync.conf", "corosync", "comment", "totem {\n  token: 10000 # ms\n}\n"),
    ("elasticsearch.yml", "elasticsearch", "whole", "cluster.fault_detection.follower_check.timeout: 1.5s\n"),
    ("pod.yaml", "etcd", "pod.yaml:5", "containers:\n- env:\n  - {name: ETCD_ELECTION_TIMEOUT, value: '2000'}\n"
     "  args:\n  - --election-timeout=2000\n"),
    ("folded.yml", "etcd", "folded.yml:3", "command: >\n  etcd --name a\n  --election-timeout soon\n"),
    ("etcd.json", "etcd", "etcd.json:3", '{\n"name": "a",\n"election-timeout": -5\n}\n'),
]

# The name of the file, the product, a part of the remark, and the text.
REMARKS = [
    ("a.conf", "akka", 'inside "test"', "test { akka.cluster.failure-detector.threshold = 12 }\n"),
    ("a.sh", "kubernetes", "removed in 1.27", "kube-controller-manager --leader-elect --pod-eviction-timeout=1m\n"),
    ("server.properties", "kafka-broker", "no controller", "process.roles=broker\nbroker.session.timeout.ms=18000\n"),
]

# Files that use the words of products, and configure none.
FOREIGN = [
    ("monitor.yaml", "checks:\n- name: disk\n  type: script\n  interval: 30s\n"),
    ("values.yaml", "server:\n  enabled: true\nprofile:\n  name: a\nimage: hazelcast\nsessionTimeout: 30\n"),
    ("cache.yaml", "cache:\n  heartbeat:\n    interval: 150\n    timeout: 20\n"),
    ("crd.yaml", "kind: CustomResourceDefinition\nspec:\n  livenessProbe:\n    type: object\n"),
    ("gcp.tf", 'resource "google_compute_backend_service" "a" {\n  health_checks = [google.b.id]\n}\n'),
]
