"""One check for each product. Each configuration has other settings, and older values where users would have them."""

import glob
import json
import re
import signal
import socket
import time

from bench import PATIENCE, Failed, ask_port, expect, get_json, pairs, product

ZOOKEEPER_JAR = "/usr/share/java/zookeeper.jar"
RABBITMQ = "/usr/lib/rabbitmq/bin"
POSTGRES = "/usr/lib/postgresql/*/bin"
GALERA = "/usr/lib/galera/libgalera_smm.so"
FRR = "/usr/lib/frr"


def ask_redis(bench, port, *question):
    lines = bench.answer("redis-cli", "-p", port, *question).splitlines()
    return dict(zip(lines[::2], lines[1::2]))


@product("redis-cluster", "redis-server", "redis-cli")
def redis_cluster(bench):
    for timeout in (4000, 22500):
        settings = {"cluster-node-timeout": timeout}
        file = bench.write("redis.conf", "bind 127.0.0.1", "cluster-enabled yes", "cluster-node-timeout 9000",
                           "maxclients 77", bench.block("redis-cluster", settings, "redis.conf"))
        with bench.daemon("redis-server", file):
            expect(ask_redis(bench, 6379, "CONFIG", "GET", "*"),
                   {**settings, "cluster-enabled": "yes", "maxclients": 77})


@product("redis-sentinel", "redis-server", "redis-cli")
def redis_sentinel(bench):
    for down_after, failover, quorum in ((5000, 60000, 3), (120000, 240000, 1)):
        settings = {"down-after-milliseconds": down_after, "failover-timeout": failover, "quorum": quorum}
        lines, command = bench.blocks("redis-sentinel", settings, "sentinel.conf", "a shell")
        file = bench.write("sentinel.conf", "bind 127.0.0.1", "sentinel monitor mymaster 127.0.0.1 6379 2",
                           "sentinel down-after-milliseconds mymaster 9000", "sentinel parallel-syncs mymaster 4",
                           lines)
        wanted = {**settings, "parallel-syncs": 4}
        with bench.daemon("redis-server", file, "--sentinel"):
            bench.answer("redis-cli", "-p", 26379, "PING")
            bench.run("sh", "-ec", command)
            expect(ask_redis(bench, 26379, "SENTINEL", "MASTER", "mymaster"), wanted)
        # The sentinel has rewritten its file, so the quorum has to survive a restart.
        with bench.daemon("redis-server", file, "--sentinel"):
            expect(ask_redis(bench, 26379, "SENTINEL", "MASTER", "mymaster"), wanted)


ETCD = """name: pasted
logger: zap
enable-grpc-gateway: true
listen-client-urls: http://127.0.0.1:2379
advertise-client-urls: http://127.0.0.1:2379
listen-peer-urls: http://127.0.0.1:2380
snapshot-count: 7777
heartbeat-interval: 70
election-timeout: 700
"""


def go_duration(milliseconds):
    """As Go prints a duration below a minute."""
    return f"{milliseconds}ms" if milliseconds < 1000 else f"{milliseconds / 1000:g}s"


@product("etcd", "etcd", "etcdctl")
def etcd(bench):
    tuned = bench.tuned_block("etcd", "--within", "10s", "--at-most", "50/month")
    printed = [int(re.search(rf"{key}: (\d+)", tuned)[1]) for key in ("heartbeat-interval", "election-timeout")]
    explained = bench.block("etcd", {"heartbeat-interval": 150, "election-timeout": 1500}, "YAML")
    for block, (heartbeat, election) in ((explained, (150, 1500)), (tuned, printed)):
        with bench.daemon("etcd", "--config-file", bench.write("etcd.yml", ETCD, block)):
            bench.wait_for(lambda: bench.run("etcdctl", "put", "key", "value"))
            started = next(line for line in bench.read("etcd.log").splitlines() if "starting an etcd server" in line)
            expect(json.loads(started), {"heartbeat-interval": go_duration(heartbeat), "name": "pasted",
                                         "election-timeout": go_duration(election), "snapshot-count": 7777})


HAPROXY = """global
  stats socket ipv4@127.0.0.1:9999
defaults
  timeout connect 5s
  timeout client 5s
  timeout server 5s
backend web
  default-server inter 9s fall 9 rise 9 weight 17
"""


@product("haproxy", "haproxy")
def haproxy(bench):
    for inter, seconds, fall, rise in (("250ms", 0.25, 5, 4), ("1s", 1, 2, 1)):
        block = bench.block("haproxy", {"inter": inter, "fall": fall, "rise": rise}, "haproxy.cfg")
        file = bench.write("haproxy.cfg", HAPROXY, block, "  server one 127.0.0.1:8080 check send-proxy")
        with socket.create_server(("127.0.0.1", 8080)) as server, bench.daemon("haproxy", "-db", "-f", file):
            rows = bench.wait_for(lambda: ask_port(9999, "show stat\n")).splitlines()
            expect(dict(zip(rows[0].split(","), rows[1].split(","))),
                   {"svname": "one", "check_fall": fall, "check_rise": rise, "weight": 17})
            # HAProxy does not report inter, so the checks are timed.
            server.settimeout(PATIENCE)
            times = []
            for _ in range(4):
                with server.accept()[0] as connection:
                    times.append(time.monotonic())
                    connection.recv(1024)
            gaps = sorted(later - sooner for sooner, later in zip(times, times[1:]))
            assert 0.75 * seconds < gaps[1] < 1.25 * seconds, gaps


@product("keepalived", "keepalived")
def keepalived(bench):
    bench.run("ip", "link", "add", "name", "here", "up", "type", "veth", "peer", "name", "there")
    bench.run("ip", "link", "set", "there", "up")
    bench.run("ip", "address", "add", "192.0.2.1/24", "dev", "here")
    for interval, adverts, priority in ((2, 5, 120), (255, 2, 254)):
        settings = {"advert_int": interval, "down_timer_adverts": adverts, "priority": priority}
        file = bench.write("keepalived.conf", "vrrp_instance web {", "  interface here", "  virtual_router_id 51",
                           bench.block("keepalived", settings, "keepalived.conf"),
                           "  virtual_ipaddress {", "    192.0.2.100/24", "  }", "}")
        bench.run("keepalived", "--config-test", "-f", file)
        with bench.daemon("keepalived", "--dont-fork", "--log-console", "--vrrp", "-f", file,
                          stop=signal.SIGTERM) as process:
            bench.wait_for(lambda: "BACKUP STATE" in bench.read("keepalived.log"))
            process.send_signal(signal.SIGUSR1)
            bench.wait_for(lambda: "192.0.2.100" in bench.read("keepalived.data"))
        expect(pairs(bench.read("keepalived.data")), {"Advert interval": f"{interval} sec", "Priority": priority,
                                                      "Down timer adverts": adverts, "Virtual Router ID": 51})
        (bench.folder / "keepalived.data").unlink()


def corosync_file(bench, nodes, *blocks, older="  token: 7000\n  consensus: 20000"):
    members = [f"  node {{\n    nodeid: {n}\n    ring0_addr: 127.0.0.{n}\n  }}" for n in range(1, nodes + 1)]
    return bench.write("corosync.conf", "totem {", "  version: 2", "  cluster_name: pasted", "  max_messages: 11",
                       older, "}", "logging {", "  to_stderr: yes", "  to_syslog: no", "}",
                       # With real-time priority it could starve the rest of the machine.
                       "system {", "  sched_rr: no", "  move_to_root_cgroup: no", "}",
                       # A watchdog that it left open would reboot the host.
                       "resources {", "  watchdog_device: off", "}",
                       "nodelist {", *members, "}", *blocks)


def ask_corosync(bench):
    text = bench.answer("corosync-cmapctl", "runtime.config.totem")
    return dict(re.findall(r"^runtime\.config\.totem\.(\w+) \(\w+\) = (.*)", text, re.MULTILINE))


@product("corosync", "corosync", "corosync-cmapctl", "corosync-cfgtool")
def corosync(bench):
    # The token in effect includes one token_coefficient for the third member.
    for settings, token, consensus in (({"token": 5000}, 5650, 6780),
                                       ({"token": 1000, "token_coefficient": 200, "consensus": 3600}, 1200, 3600)):
        wanted = {"token": token, "consensus": consensus, "max_messages": 11}
        file = corosync_file(bench, 3)
        with bench.daemon("corosync", "-f", "-c", file):
            expect(ask_corosync(bench), {"token": 7650})
            corosync_file(bench, 3, bench.block("corosync", settings, "corosync.conf"))
            bench.answer("corosync-cfgtool", "-R")
            bench.wait_for(lambda: ask_corosync(bench)["token"] != "7650")
            expect(ask_corosync(bench), wanted)
        with bench.daemon("corosync", "-f", "-c", file):
            expect(ask_corosync(bench), wanted)


def smallest(attempt):
    """The smallest number up to 1000 with which `attempt` does not fail."""
    refused, accepted = 0, 1000
    attempt(accepted)
    while accepted - refused > 1:
        middle = (refused + accepted) // 2
        try:
            attempt(middle)
            accepted = middle
        except Failed:
            refused = middle
    return accepted


@product("corosync-limits", "corosync")
def corosync_limits(bench):
    for nodes, key in ((2, "token"), (3, "token"), (3, "consensus")):
        real = smallest(lambda value: bench.run(
            "corosync", "-t", "-c", corosync_file(bench, nodes, older=f"  {key}: {value}")))
        ours = smallest(lambda value: bench.explain("corosync", {"nodes": nodes, key: value}))
        print(f"the smallest {key} with {nodes} nodes: {real} for corosync, {ours} for flatline", flush=True)
        assert ours == real


ZOO = """dataDir=zoo
clientPort=2181
clientPortAddress=127.0.0.1
admin.enableServer=false
4lw.commands.whitelist=conf
maxClientCnxns=33
tickTime=1500
"""
JAVA = ["java", "-XX:TieredStopAtLevel=1", "-Xmx128m", "-cp", ZOOKEEPER_JAR]


def zookeeper_server(bench, *parts):
    return bench.daemon(*JAVA, "org.apache.zookeeper.server.quorum.QuorumPeerMain", bench.write("zoo.cfg", ZOO, *parts))


def ask_zookeeper(bench):
    return bench.wait_for(lambda: pairs(ask_port(2181, "conf")))


@product("zookeeper-servers", "java", ZOOKEEPER_JAR)
def zookeeper_servers(bench):
    (bench.folder / "zoo").mkdir()
    bench.write("zoo/myid", "1")
    for settings in ({"syncLimit": 8}, {"syncLimit": 3, "tickTime": 500}):
        # An ensemble of one, because a standalone server has no syncLimit.
        with zookeeper_server(bench, "standaloneEnabled=false", "server.1=127.0.0.1:2888:3888", "initLimit=12",
                              "syncLimit=2", bench.block("zookeeper-servers", settings, "zoo.cfg")):
            expect(ask_zookeeper(bench), {"tickTime": 2000, **settings, "initLimit": 12, "maxClientCnxns": 33})


CLIENT = """import org.apache.zookeeper.*;
public class Client {
  public static void main(String[] arguments) throws Exception {
    String servers = "127.0.0.1:2181";
    Watcher watcher = event -> {};
%s
    client.exists("/", false);
    System.out.println("session=" + client.getSessionTimeout());
    client.close();
  }
}
"""


@product("zookeeper", "java", "javac", ZOOKEEPER_JAR)
def zookeeper(bench):
    # The server grants neither timeout unless its own block has moved the bounds.
    for settings in ({"sessionTimeout": 90000, "maxSessionTimeout": 90000}, {"sessionTimeout": 1000, "tickTime": 500}):
        code, lines = bench.blocks("zookeeper", settings, "the code", "zoo.cfg")
        with zookeeper_server(bench, lines):
            expect(ask_zookeeper(bench), {"tickTime": settings.get("tickTime", 2000), "maxClientCnxns": 33})
            expect(pairs(bench.run(*JAVA, bench.write("Client.java", CLIENT % code))),
                   {"session": settings["sessionTimeout"]})


@product("erlang", "erl")
def erlang(bench):
    question = 'io:format("tick=~p~nlimit=~p~n", [net_kernel:get_net_ticktime(), erlang:system_info(port_limit)])'
    for seconds in (10, 125):
        file = bench.write("vm.args", "-sname pasted@localhost", "+Q 2048", "-kernel inet_dist_listen_min 9100",
                           bench.block("erlang", {"net_ticktime": seconds}, "vm.args"))
        expect(pairs(bench.run("erl", "-args_file", file, "-noshell", "-eval", f"{question}, halt().")),
               {"tick": seconds, "limit": 2048})


@product("rabbitmq", f"{RABBITMQ}/rabbitmq-server")
def rabbitmq(bench):
    here = bench.folder
    bench.environment.update(RABBITMQ_NODENAME="pasted@localhost", RABBITMQ_CONFIG_FILE=f"{here}/rabbitmq.conf",
                             RABBITMQ_CONF_ENV_FILE=f"{here}/none", RABBITMQ_ADVANCED_CONFIG_FILE=f"{here}/none.config",
                             RABBITMQ_ENABLED_PLUGINS_FILE=f"{here}/plugins", RABBITMQ_LOG_BASE=str(here))
    question = "{net_kernel:get_net_ticktime(), application:get_env(rabbit, channel_max)}."
    for seconds in (20, 120):
        bench.environment["RABBITMQ_MNESIA_BASE"] = f"{here}/data-{seconds}"
        bench.write("rabbitmq.conf", "listeners.tcp.1 = 127.0.0.1:5672", "channel_max = 99",
                    bench.block("rabbitmq", {"net_ticktime": seconds}, "rabbitmq.conf"))
        with bench.daemon(f"{RABBITMQ}/rabbitmq-server", stop=signal.SIGTERM):
            bench.wait_for(lambda: "completed with" in bench.read("rabbitmq-server.log"))
            found = bench.run(f"{RABBITMQ}/rabbitmqctl", "eval", question).strip()
            assert found == f"{{{seconds},{{ok,99}}}}", found


PATRONI = """scope: pasted
name: one
restapi: {listen: "127.0.0.1:8008", connect_address: "127.0.0.1:8008"}
etcd3: {host: "127.0.0.1:2379"}
watchdog: {mode: "off"}
bootstrap:
  dcs: {ttl: 40, loop_wait: 1, retry_timeout: 15, maximum_lag_on_failover: 4321}
  initdb: [no-sync, auth: trust]
postgresql:
  listen: 127.0.0.1:5432
  connect_address: 127.0.0.1:5432
  data_dir: %s/data
  bin_dir: %s
  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
  parameters: {unix_socket_directories: ""}
"""


def lease_of_leader(bench):
    """In seconds, as etcd has granted it; None while nobody leads."""
    keys = json.loads(bench.run("etcdctl", "get", "/service/pasted/leader", "-w", "json")).get("kvs")
    lease = keys and bench.run("etcdctl", "lease", "timetolive", f"{keys[0]['lease']:x}", "-w", "json")
    return lease and json.loads(lease)["granted-ttl"]


@product("patroni", "patroni", "patronictl", "etcd", "etcdctl", f"{POSTGRES}/initdb")
def patroni(bench):
    file = bench.write("patroni.yml", PATRONI % (bench.folder, glob.glob(POSTGRES)[0]))
    bench.environment["PATRONICTL_CONFIG_FILE"] = str(file)
    with bench.daemon("etcd", "--config-file", bench.write("etcd.yml", ETCD)):
        bench.answer("etcdctl", "put", "key", "value")
        with bench.daemon("patroni", file, user="nobody"):
            bench.wait_for(lambda: lease_of_leader(bench) == 40)
            for ttl, loop_wait, retry_timeout in ((22, 2, 7), (60, 10, 20)):
                settings = {"ttl": ttl, "loop_wait": loop_wait, "retry_timeout": retry_timeout}
                bench.run("sh", "-ec", bench.block("patroni", settings, "a shell"))
                bench.wait_for(lambda: lease_of_leader(bench) == ttl)
                expect(get_json(8008, "/config"), {**settings, "maximum_lag_on_failover": 4321})


MY_CNF = f"""[client]
socket=%(folder)s/socket
[mysqld]
socket=%(folder)s/socket
datadir=%(folder)s/data
user=root
bind-address=127.0.0.1
binlog_format=ROW
innodb_log_file_size=8M
wsrep_on=ON
wsrep_provider={GALERA}
wsrep_cluster_address=gcomm://
wsrep_node_address=127.0.0.1
wsrep_provider_options="gcache.size=17M; evs.suspect_timeout=PT7S; %(pasted)s"
"""


@product("galera", "mariadbd", "mariadb", "mariadb-install-db", GALERA)
def galera(bench):
    defaults = f"--defaults-file={bench.folder}/my.cnf"

    def server(pasted):
        bench.write("my.cnf", MY_CNF % {"folder": bench.folder, "pasted": pasted})
        return bench.daemon("mariadbd", defaults, stop=signal.SIGTERM)

    def options():
        return pairs(bench.answer("mariadb", defaults, "-Ne", "SELECT @@wsrep_provider_options"), separator=";")

    bench.run("mariadb-install-db", "--no-defaults", f"--datadir={bench.folder}/data", "--innodb-log-file-size=8M")
    for settings, wanted in (
            ({"evs.suspect_timeout": 20, "evs.inactive_timeout": 50},
             {"evs.suspect_timeout": "PT20S", "evs.inactive_timeout": "PT50S"}),
            ({"evs.suspect_timeout": 2, "evs.keepalive_period": 250, "evs.inactive_check_period": 125,
              "evs.join_retrans_period": 375},
             {"evs.suspect_timeout": "PT2S", "evs.keepalive_period": "PT0.25S",
              "evs.inactive_check_period": "PT0.125S", "evs.join_retrans_period": "PT0.375S"})):
        wanted["gcache.size"] = "17M"
        statement, fragment = bench.blocks("galera", settings, "SQL", "my.cnf")
        with server(""):
            expect(options(), {"evs.suspect_timeout": "PT7S"})
            bench.run("mariadb", defaults, stdin=statement)
            # Galera takes this one option only when it starts.
            expect(options(), {**wanted, "evs.inactive_check_period": "PT0.5S"})
        # Only the line of options goes between the quotes, since a value in my.cnf cannot span lines.
        with server(fragment.splitlines()[-1]):
            expect(options(), wanted)


FRR_CONF = """bfd
 profile fast
  transmit-interval 900
  receive-interval 900
  detect-multiplier 9
  passive-mode
 exit
 peer 127.0.0.2
  profile fast
 exit
exit
"""


@product("bfd", f"{FRR}/zebra", f"{FRR}/bfdd", "vtysh")
def bfd(bench):
    bench.run("install", "-d", "-o", "frr", "-g", "frr", "/run/frr")
    bench.write("vtysh.conf", "service integrated-vtysh-config")
    vtysh = ["vtysh", "--config_dir", bench.folder]
    options = ["-f", bench.write("empty.conf", ""), "-P", 0, "--log", "stdout"]
    for interval, multiplier in ((100, 5), (2000, 2)):
        settings = {"transmit-interval": interval, "detect-multiplier": multiplier}
        file = bench.write("frr.conf", FRR_CONF, bench.block("bfd", settings, "frr.conf"), "ip forwarding")
        with bench.daemon(f"{FRR}/zebra", *options), bench.daemon(f"{FRR}/bfdd", *options):
            bench.wait_for(lambda: {"zebra", "bfdd"} <= set(bench.run(*vtysh, "-c", "show daemons").split()))
            bench.run(*vtysh, "-f", file)
            expect(json.loads(bench.run(*vtysh, "-c", "show bfd peers json"))[0],
                   {**settings, "receive-interval": interval, "passive-mode": True})


@product("nats", "nats-server")
def nats(bench):
    others = "listen: 127.0.0.1:4222\nhttp: 127.0.0.1:8222\nmax_connections: 77"
    file = bench.write("nats-server.conf", others, 'ping_interval: "45s"', "ping_max: 9")
    with bench.daemon("nats-server", "-c", file) as process:
        bench.wait_for(lambda: "Server is ready" in bench.read("nats-server.log"))
        for reloads, (interval, milliseconds, most) in enumerate((("1500ms", 1500, 4), ("5m", 300000, 1)), 1):
            bench.write(file.name, others, bench.block("nats", {"ping_interval": interval, "ping_max": most}, "nats"))
            process.send_signal(signal.SIGHUP)
            bench.wait_for(lambda: bench.read("nats-server.log").count("Reloaded server configuration") == reloads)
            expect(get_json(8222, "/varz"),
                   {"ping_interval": milliseconds * 10**6, "ping_max": most, "max_connections": 77})


@product("tcp-keepalive", "sysctl")
def tcp_keepalive(bench):
    for values in ((60, 10, 4), (86400, 120, 255)):
        settings = {f"net.ipv4.tcp_keepalive_{key}": value for key, value in zip(("time", "intvl", "probes"), values)}
        file = bench.write("90-keepalive.conf", "net.ipv4.tcp_keepalive_time = 999", "net.ipv4.tcp_fin_timeout = 33",
                           bench.block("tcp-keepalive", settings, "sysctl.d"))
        # Not --system, which would also load settings that do not stay within the namespace.
        bench.run("sysctl", "--load", file)
        wanted = {**settings, "net.ipv4.tcp_fin_timeout": 33}
        expect(pairs(bench.run("sysctl", *wanted)), wanted)


@product("serf", "serf", "bash")
def serf(bench):
    # The agent does not report its profile, but a query lasts 16 of the profile's gossip intervals.
    for profile, older, seconds in (("wan", "lan", 8), ("lan", "wan", 3.2)):
        bench.write("serf.json", json.dumps({"profile": older, "tags": {"role": "web"}}))
        # In an array, because a comment would end a command that is continued over several lines.
        script = bench.write("agent.sh", "options=(-node=pasted -bind=127.0.0.1 -config-file=serf.json",
                             bench.block("serf", {"profile": profile}, "command line"), ")",
                             'exec serf agent "${options[@]}"')
        with bench.daemon("bash", script):
            member = json.loads(bench.answer("serf", "members", "-format=json"))["members"][0]
            expect(member, {"name": "pasted", "tags": {"role": "web"}})
            began = time.monotonic()
            bench.run("serf", "query", "anybody")
            took = time.monotonic() - began
            assert seconds <= took < seconds + 3, took
