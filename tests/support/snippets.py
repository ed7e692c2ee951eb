"""How each product reads what `tune` gives to paste: its syntax, and where in it a setting stands."""

import re
import shlex
from xml.etree import ElementTree


def lines_of(text):
    """A snippet without its comments."""
    return "\n".join(line for line in text.splitlines() if not line.startswith(("#", "//", "! ", "-- ", "<!--")))


def hocon(text):
    """The few lines of HOCON, sysctl.conf or rabbitmq.conf that a snippet has: path = value."""
    return dict(re.fullmatch(r"([\w.-]+) = ([\w.]+)", line).groups() for line in text.splitlines())


def properties(text):
    return dict(line.split("=") for line in text.splitlines())


def command(text):
    """Options of the one command."""
    words = shlex.split(text.replace("\\\n", ""))  # as a shell joins lines
    assert words[:3] == ["aws", "elbv2", "modify-target-group"], words
    return dict(zip(words[3::2], words[4::2]))


def classic(text):
    """The structure in the one command for a Classic Load Balancer."""
    words = shlex.split(text.replace("\\\n", ""))
    assert words[:3] == ["aws", "elb", "configure-health-check"] and words[5] == "--health-check", words
    return dict(pair.split("=") for pair in words[6].split(","))


def directives(text):
    """Of redis.conf and sentinel.conf: the last word is the value."""
    return {line.split()[-3 if "sentinel" in line else 0]: line.split()[-1] for line in text.splitlines()}


def assignments(text):
    """Statements of C# and JavaScript that set one thing each."""
    return {name: value for name, value in re.findall(r"\.(\w+) = (?:TimeSpan\.FromSeconds\()?(\d+)\)?;", text)}


def braces(text):
    """NAME VALUE, NAME = VALUE or NAME: VALUE between the braces of a block."""
    lines = text.splitlines()
    assert lines[0].endswith("{") and lines[-1] == "}", lines
    return {name: value.strip('"') for name, value in
            (re.fullmatch(r"  +(\w+)(?: =|:)? (\S+)", line).groups() for line in lines[1:-1])}


def yaml(text):
    """Of YAML what snippets have: a list of flags, or keys with a value, maybe below others."""
    return dict(re.fullmatch(r"- --([\w-]+)=(\w+)|[ -]*(\w[\w.-]*):(?: ([\w./]+))?", line).group(*pair)
                for line in text.splitlines()
                for pair in [(1, 2) if line.startswith("- --") else (3, 4)])


def envoy(text):
    """Its durations are whole seconds, with their unit."""
    return {name: value.removesuffix("s") for name, value in yaml(text).items() if value}


def xml(text):
    """Of a file of Hadoop; comments are XML's own."""
    root = ElementTree.fromstring(f"<configuration>{text}</configuration>")
    return {one.findtext("name"): one.findtext("value") for one in root.findall("property")}


def block(text):
    """A block of Consul, Go, Rust or a router: a line each, name and value."""
    lines = (re.fullmatch(r" +([\w-]+)(?: = |: | )\"?(?:Duration::from_secs\()?([\d.]+(?:ms|s)?)(?:\"|f64|\)|"
                          r" \* time\.Second)?,?", line) for line in text.splitlines())
    return dict(line.groups() for line in lines if line)


def inner_lines(text):
    """Lines that go into a block which the user already has."""
    return block("\n".join(f" {line}" for line in text.splitlines()))


def variables(text):
    """The list below env of a container. Kubernetes takes only strings as values."""
    pairs = re.findall(r'- name: (\w+)\n  value: "(\w+)"(?:\n|$)', text)
    assert 2 * len(pairs) == len(text.splitlines()), text
    return dict(pairs)


def patronictl(text):
    words = shlex.split(text.replace("\\\n", ""))
    assert words[:3] == ["patronictl", "edit-config", "--force"] and set(words[3::2]) == {"--set"}, words
    return dict(pair.split("=") for pair in words[4::2])


def server_line(text):
    words = text.split()
    assert words[0] == "default-server", words
    return dict(zip(words[1::2], words[2::2]))


def flags(text):
    """Of the command line of a virtual machine."""
    return dict(re.fullmatch(r"-kernel (\w+) (\d+)", line).groups() for line in text.splitlines())


def constructor(text):
    return {"sessionTimeout": re.fullmatch(r"ZooKeeper client = new ZooKeeper\(servers, (\d+), watcher\);", text)[1]}


def provider_options(text):
    """Galera's, in one statement; times are of ISO 8601."""
    pairs = re.fullmatch(r"SET GLOBAL wsrep_provider_options =\s+'(.*)';", text)[1].rstrip(";").split(";")
    return dict(re.fullmatch(r"([\w.]+)=PT([\d.]+)S", pair).groups() for pair in pairs)


def quoted(text):
    """Of nats-server.conf; a time without quotes is something else there."""
    return dict(re.fullmatch(r'(\w+): (?:"(\w+)"|\d+)', line).groups() for line in text.splitlines())


# How a snippet is read, and under which name its dial is found there.
SNIPPETS = {
    "akka": (hocon, "akka.cluster.failure-detector.acceptable-heartbeat-pause"),
    "akka-cross-dc": (block, "acceptable-heartbeat-pause"),
    "akka-watch": (hocon, "akka.remote.watch-failure-detector.acceptable-heartbeat-pause"),
    "aws-alb": (command, "--health-check-interval-seconds"),
    "aws-elb-classic": (classic, "Interval"),
    "aws-nlb": (command, "--health-check-interval-seconds"),
    "bfd": (block, "transmit-interval"),
    "cassandra": (yaml, "phi_convict_threshold"),
    "chitchat": (block, "phi_threshold"),
    "cockroachdb": (properties, "COCKROACH_STORE_LIVENESS_SUPPORT_DURATION"),
    "cockroachdb-epoch": (properties, "COCKROACH_RANGE_LEASE_DURATION"),
    "consul": (braces, "suspicion_mult"),
    "consul-checks": (inner_lines, "interval"),
    "corosync": (braces, "token"),
    "elasticsearch": (yaml, "cluster.fault_detection.follower_check.timeout"),
    "envoy": (envoy, "interval"),
    "erlang": (flags, "net_ticktime"),
    "etcd": (yaml, "election-timeout"),
    "flink": (yaml, "heartbeat.timeout"),
    "galera": (provider_options, "evs.suspect_timeout"),
    "grpc": (block, "Time"),
    "haproxy": (server_line, "inter"),
    "hazelcast": (yaml, "hazelcast.max.no.heartbeat.seconds"),
    "hdfs": (xml, "dfs.namenode.heartbeat.recheck-interval"),
    "heartbeat": (properties, "timeout"),
    "kafka-broker": (properties, "broker.session.timeout.ms"),
    "kafka-consumer": (properties, "session.timeout.ms"),
    "kafka-consumer-protocol": (properties, "group.consumer.session.timeout.ms"),
    "keepalived": (inner_lines, "advert_int"),
    "kube-vip": (variables, "vip_leaseduration"),
    "kubernetes": (yaml, "node-monitor-grace-period"),
    "kubernetes-leader-election": (yaml, "leader-elect-lease-duration"),
    "kubernetes-probes": (yaml, "periodSeconds"),
    "managed-kubernetes": (yaml, "tolerationSeconds"),
    "mongodb": (assignments, "electionTimeoutMillis"),
    "mqtt": (properties, "keepalive"),
    "nats": (quoted, "ping_interval"),
    "nomad": (braces, "heartbeat_grace"),
    "opensearch": (yaml, "cluster.fault_detection.follower_check.timeout"),
    "orleans": (assignments, "ProbeTimeout"),
    "patroni": (patronictl, "ttl"),
    "rabbitmq": (hocon, "net_ticktime"),
    "rabbitmq-client": (hocon, "heartbeat"),
    "redis-cluster": (directives, "cluster-node-timeout"),
    "redis-sentinel": (directives, "down-after-milliseconds"),
    "serf": (properties, "-profile"),
    "socket.io": (inner_lines, "pingTimeout"),
    "spark": (properties, "spark.network.timeout"),
    "tcp-keepalive": (hocon, "net.ipv4.tcp_keepalive_time"),
    "valkey-cluster": (directives, "cluster-node-timeout"),
    "websocket": (properties, "wait"),
    "zookeeper": (constructor, "sessionTimeout"),
    "zookeeper-servers": (properties, "syncLimit"),
}
