#!/usr/bin/env python3
"""check on connections and their peers: what is off, what a proxy cuts short, and what the files leave open."""

from gates import BROKEN, CANNOT_TELL, HELD, GateTest
from program import main
from tiers import slow

SERVER = 'const { Server } = require("socket.io");\nnew Server(3000, { pingInterval: %d, pingTimeout: %d });\n'
UPGRADE = "proxy_set_header Upgrade $http_upgrade;"
INGRESS = ("apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata:\n  annotations:\n"
           '    nginx.ingress.kubernetes.io/%s: "%d"\n')
ALB = ('resource "aws_lb" "a" {\n  idle_timeout = 60\n}\nresource "aws_lb_target_group" "a" {\n  protocol = "HTTP"\n'
       "  health_check {\n    interval = 10\n  }\n}\n")
ROUTER = ("vrrp_instance A {{\n  virtual_router_id {id}\n  advert_int {every}\n  {more}\n"
          "  virtual_ipaddress {{\n    {address} dev eth0\n  }}\n}}\n")
FEW = ["--set", "nodes=3"]


def nginx(*locations, above=""):
    """Each location is a path, its timeout or None, and further lines."""
    blocks = "".join(f"  location {path} {{\n    proxy_pass http://app;\n    {' '.join(more)}\n"
                     + (f"    proxy_read_timeout {timeout};\n" if timeout else "") + "  }\n"
                     for path, timeout, *more in locations)
    return f"server {{\n  {above}\n{blocks}}}\n"


def router(every, id=33, address="192.0.2.100", more=""):
    return ROUTER.format(every=every, id=id, address=address, more=more)


def conflicts(answer):
    """The worst verdict of each name."""
    return {one["name"]: one["verdict"] for one in reversed(answer["conflicts"])}


class Settings(GateTest):
    @slow
    def test_ping_interval_in_python_is_not_that_of_nats(self):
        for text in ("import socketio\nsio = socketio.Server(ping_interval=25, ping_timeout=120)\n",
                     "from flask_socketio import SocketIO\nio = SocketIO(app, ping_timeout=120)\n"):
            answer = self.judged(BROKEN, self.write("app.py", text), "--within", "100s", *FEW)
            self.assertEqual(answer["system"], "socket.io")
            self.assertIn("within 4 min 25 s", answer["sentence"])
        for name, text in (("a.py", "import websockets\nwebsockets.serve(echo, ping_interval=25)\n"),
                           ("nats_client.py", "import nats\nnats.connect(ping_interval=20)\n"),
                           ("a.env", "PING_INTERVAL=25\n"), ("a.yaml", "ping_interval: 25\nping_timeout: 9\n")):
            self.refuse(3, ["check", self.write(name, text), "--within", "100s"], "none was found")

    @slow
    def test_what_is_off_misses_every_time_limit(self):
        for system, name, text in (("websockets", "s.py", "serve(echo, ping_interval=None)\n"),
                                   ("websocket", "s.py", "serve(echo, ping_interval=5, ping_timeout=None)\n"),
                                   ("uvicorn", "s.py", "uvicorn.run(app, ws_ping_interval=None)\n"),
                                   ("ssh", "config", "ServerAliveCountMax 3\n"),
                                   ("ssh", "config", "Host db\n  User shop\n"),
                                   ("ssh", "config", "Host *\n  ServerAliveInterval 0\n")):
            with self.subTest(text):
                question = [self.write(name, text), "--system", system, *FEW]
                self.assertIn("may never be noticed", self.judged(BROKEN, *question, "--within", "1h")["sentence"])
                self.judged(CANNOT_TELL, *question, "--survives", "5s")
                self.judged(HELD, *question, "--within", "1h", "--against", name)

    @slow
    def test_ssh_is_judged_only_if_all_hosts_have_one_value(self):
        every = "  ServerAliveInterval %d\n"
        for code, text in ((HELD, "Host db\n  User shop\nHost *\n" + every % 10),
                           (HELD, every % 10 + "Host db\n  User shop\n"), (HELD, "Host db\n" + every % 10),
                           (BROKEN, "Host db\n" + every % 300),
                           (CANNOT_TELL, "Host db\n" + every % 300 + "Host *\n" + every % 10),
                           (CANNOT_TELL, "Host db\n" + every % 300 + every % 10),
                           (CANNOT_TELL, "Host db\n" + every % 10 + "Host web\n  User shop\n"),
                           (CANNOT_TELL, "Host db\n  ServerAliveCountMax 1\nHost *\n" + every % 30),
                           (CANNOT_TELL, "Include conf.d/*\nServerAliveCountMax 3\n")):
            with self.subTest(text):
                self.judged(code, self.write("config", text), "--system", "ssh", "--within", "70s")

    @slow
    def test_galera_leaves_a_member_out_at_the_shorter_timeout(self):
        options = '[mysqld]\nwsrep_provider_options="evs.suspect_timeout=PT%dS"\n'
        answer = self.judged(HELD, self.write("my.cnf", options % 25), "--within", "16s")
        self.assertIn("more than evs.inactive_timeout (15)", " ".join(answer["sentences"]))
        self.judged(BROKEN, "my.cnf", "--survives", "20s")
        self.refuse(3, ["check", self.write("my.cnf", options % 2), "--within", "16s"], "evs.keepalive_period")
        self.assertIn("evs.suspect_timeout 40 s", self.flatline("tune", "galera", "--survives", "35s").out)

    @slow
    def test_celery_has_no_heartbeat_without_amqp(self):
        for number, (code, broker) in enumerate((
                (CANNOT_TELL, 'BROKER_URL = "redis://db/0"'), (CANNOT_TELL, 'app = Celery("a", broker="sqs://")'),
                (CANNOT_TELL, "app = Celery(broker=settings.REDIS_URL)"),
                (BROKEN, 'BROKER_URL = RABBIT_URL\nREDIS_URL = "x"'),
                (CANNOT_TELL, 'CELERY_BROKER_URL = env("URL", default="rediss://db")'),
                (BROKEN, 'app = Celery("a", broker="amqp://mq", backend="redis://db")'),
                (BROKEN, 'BROKER_URL = URL\nRESULT_BACKEND = "redis://db"'))):
            with self.subTest(broker):
                self.files(f"c{number}/all", base_py=broker + "\n")
                self.files(f"c{number}/prod", vars_yml="CELERY_BROKER_HEARTBEAT: 300\n")
                self.judged(code, f"c{number}", "--within", "60s")


class Proxies(GateTest):
    @slow
    def test_a_proxy_cuts_long_pauses_short(self):
        for number, (pause, code, verdict, proxy) in enumerate((
                ("80s", BROKEN, "broken", {"nginx_conf": nginx(("/socket.io/", "60s"))}),
                ("50s", CANNOT_TELL, "cannot_tell", {"nginx_conf": nginx(("/socket.io/", "60s"))}),
                ("30s", HELD, "remark", {"nginx_conf": nginx(("/socket.io/", "60s"))}),
                ("80s", CANNOT_TELL, "cannot_tell", {"nginx_conf": nginx(("/socket.io/", None))}),
                ("80s", HELD, None, {"nginx_conf": nginx(("/socket.io/", "2m"), ("/", None))}),
                ("80s", HELD, None, {"ingress_yaml": INGRESS % ("proxy-read-timeout", 3600)}),
                ("80s", BROKEN, "broken", {"alb_tf": ALB}), ("80s", HELD, "remark", {}))):
            with self.subTest(number):
                folder = self.files(f"p{number}", server_js=SERVER % (25000, 90000), **proxy)
                answer = self.judged(code, folder, "--survives", pause, *FEW)
                self.assertEqual(conflicts(answer).get("pause-cut"), verdict)

    @slow
    def test_the_same_holds_for_websocket_and_mqtt(self):
        # A client of MQTT that pauses sends no ping, so the interval counts too.
        for system, text, pause in (("websockets", "serve(a, ping_interval=20, ping_timeout=90)\n", "70s"),
                                    ("mqtt", "connect(host, keepalive=50)\n", "20s")):
            folder = self.files(system, a_py=text, nginx_conf=nginx((f"/{system}", "60s", UPGRADE)))
            answer = self.judged(BROKEN, folder, "--system", system, "--survives", pause, *FEW)
            self.assertEqual(conflicts(answer), {"pause-cut": "broken"})
        plain = self.files("plain", a_py="connect(host, 1883, keepalive=60)\n", nginx_conf=nginx(("/api", None)))
        self.judged(HELD, plain, "--system", "mqtt", "--within", "2m", *FEW)

    @slow
    def test_the_timeout_of_nginx_is_sure_only_on_the_route_of_the_socket(self):
        for number, (code, interval, name, text) in enumerate((
                (BROKEN, 25, "nginx.conf", nginx(("/socket.io/", "10s"), ("/upload/", "1h"))),
                (BROKEN, 25, "nginx.conf", nginx(("/live", None, UPGRADE), above="proxy_read_timeout 10s;")),
                (HELD, 25, "nginx.conf", nginx(("/socket.io/", None), ("/api/", "10s"))),
                (CANNOT_TELL, 25, "nginx.conf", nginx((r"~ ^/socket\.io/", "10s"), ("/", "1h"))),
                (CANNOT_TELL, 25, "nginx.conf", nginx(("/realtime/", "1h"), ("/", "10s"))),
                (CANNOT_TELL, 25, "nginx.conf", nginx(("/api/", "10s"))),
                (CANNOT_TELL, 25, "nginx.conf", nginx(("/a", "10s", UPGRADE), ("/b", "1h", UPGRADE))),
                (CANNOT_TELL, 90, "nginx.conf", nginx(("/socket.io/", None))),
                (CANNOT_TELL, 90, "nginx.conf", nginx(("/upload/", "1h"))),
                (CANNOT_TELL, 25, "proxy/nginx.conf", nginx(("/socket.io/", "10s"))),
                (CANNOT_TELL, 25, "ingress.yaml", INGRESS % ("proxy-read-timeout", 15)),
                (CANNOT_TELL, 90, "ingress.yaml", INGRESS % ("proxy-body-size", 0)))):
            with self.subTest(number):
                self.write(f"n{number}/{name}", text)
                folder = self.files(f"n{number}", server_js=SERVER % (1000 * interval, 20000))
                self.judged(code, folder, "--within", "5m", *FEW)


class Peers(GateTest):
    @slow
    def test_a_wait_that_one_retry_outlasts_does_not_pass(self):
        for system, name, text, more in (
                ("socket.io", "a.js", SERVER % (6000, 180), []),
                ("websockets", "a.py", "serve(ping_timeout=0.3)\n", []),
                ("nats", "nats.conf", 'ping_interval: "120ms"\n', []),
                ("grpc", "a.go", "keepalive.ClientParameters{Time: time.Hour, Timeout: 20 * time.Millisecond}\n", []),
                ("heartbeat", "a.conf", "interval=1s\ntimeout=1200ms\n", ["--set", "transport=tcp"])):
            with self.subTest(system):
                self.write(name, text)
                answer = self.judged(CANNOT_TELL, name, "--system", system, "--within", "1h", *FEW, *more)
                self.assertEqual(conflicts(answer), {"short-wait": "cannot_tell"})
        # A timeout far below the interval does not work even without a retry.
        answer = self.judged(BROKEN, self.write("b.conf", "interval=30s\ntimeout=60ms\n"), "--system", "heartbeat",
                             "--within", "1h", *FEW, "--set", "transport=tcp")
        self.assertEqual(conflicts(answer), {"short-wait": "cannot_tell"})
        self.judged(HELD, "a.conf", "--system", "heartbeat", "--within", "1h")
        self.judged(HELD, self.write("a.js", SERVER % (6000, 1000)), "--within", "1h", *FEW)

    @slow
    def test_the_routers_of_one_virtual_router_need_one_interval(self):
        third = "global_defs {\n  vrrp_version 3\n}\n"
        for number, (code, one, other) in enumerate((
                (BROKEN, router(8), router(2)), (BROKEN, router(2).replace("advert_int 2", ""), router(2)),
                (HELD, router(2), router(2)), (HELD, router(8), router(2, id=34)),
                (HELD, router(8), router(2, address="192.0.2.101")),
                (HELD, router(8, more="version 3"), router(2, more="version 3")),
                (HELD, third + router(8), third + router(2)),
                (CANNOT_TELL, router(8), router(2, address="{{ vip }}")))):
            with self.subTest(number):
                self.judged(code, self.files(f"v{number}", a_conf=one, b_conf=other), "--within", "60s")
        self.judged(BROKEN, "v0", "--against", "v2", "--within", "60s")
        for folder, every in (("prod", 1), ("test", 4)):
            self.files(f"sites/{folder}", a_conf=router(every), b_conf=router(every))
        self.judged(HELD, "sites", "--within", "60s")
        for folder, every in (("lb1", 1), ("lb2", 4)):
            self.files(f"hosts/{folder}", keepalived_conf=router(every))
        self.judged(CANNOT_TELL, "hosts", "--within", "60s")


if __name__ == "__main__":
    main()
