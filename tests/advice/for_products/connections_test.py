#!/usr/bin/env python3
"""Products whose heartbeats go over a connection: WebSockets, Socket.IO, MQTT and a service of one's own."""

import json
import re

from gates import BROKEN, HELD, GateTest
from products import FILES, NAMES, ProductTest, sets
from program import flowing, main
from tiers import slow

# Their heartbeats are datagrams, or packets that nobody sends again in time.
WITHOUT_RETRIES = {"bfd", "chitchat", "consul", "corosync", "heartbeat", "keepalived", "serf", "tcp-keepalive"}
# The product, its interval, the pause that is survived, and the longest time to notice a crash, in seconds.
VARIANTS = {"ws": ("websocket", 30, 30, 60), "websockets": ("websocket", 20, 20, 50),
            "uvicorn": ("websocket", 20, 20, 40), "ssh": ("websocket", 15, 45, 60),
            "phoenix": ("heartbeat", 30, 30, 60), "signalr": ("heartbeat", 15, 15, 31)}
FEW = sets("nodes=3")
SERVER = 'const { Server } = require("socket.io");\nconst io = new Server(3000, {\n  pingInterval: %d,\n});\n'
NGINX = "server {\n  location /socket.io/ {\n    proxy_pass http://app;\n    proxy_read_timeout %s;\n  }\n}\n"
CONNECTS = "New client connected from 192.0.2.7:40002 as cam (p2, c1, k{}, u'home')."


class ConnectionTest(ProductTest):
    def tuned(self, *arguments, code=0):
        done = self.flatline("tune", *arguments, "--format", "json", "-q")
        self.assertEqual(done.code, code, done)
        answer = json.loads(done.out)
        return {**answer, "text": " ".join(answer["sentences"])}


class Products(ConnectionTest):
    @slow
    def test_each_product_names_its_transport(self):
        self.assertEqual({name for name in NAMES if self.resolved(name)["link"]["transport"] != "tcp"}, WITHOUT_RETRIES)
        self.assertEqual(self.resolved("haproxy", "transport=udp")["link"]["transport"], "udp")

    @slow
    def test_tcp_sends_lost_heartbeats_again(self):
        answer = self.tuned("zookeeper", *sets("loss=0.05"), "--at-most", "1/month")
        self.assertEqual(answer["setting"], {"sessionTimeout": "30000"})
        self.assertIn("use TCP", answer["text"])

    @slow
    def test_a_dead_network_does_not_pass_for_a_quiet_one(self):
        check = ["check", self.write("haproxy.cfg", "backend a\n  server s 192.0.2.1:80 check\n"), "--at-most", "1/day"]
        for words, loss in (["tune", "zookeeper"], "1"), (["tune", "etcd"], "90%"), (check, 1):
            with self.subTest(words):
                dead = self.flatline(*words, *sets(f"loss={loss}"), "--within", "1m")
                self.assertEqual(dead.code, 10, dead)
                self.assertIn("even without faults", flowing(dead.out))
                self.assertNotIn("even without faults", flowing(self.succeed(*words, *sets("loss=0.01")).out))

    @slow
    def test_a_library_has_its_own_defaults(self):
        files = "".join((FILES / f"{name}.json").read_text() for name in NAMES)
        self.assertEqual(set(re.findall(r'^    "(\w+)": \{\n      "title"', files, re.MULTILINE)), set(VARIANTS))
        for name, (product, interval, survived, noticed) in VARIANTS.items():
            with self.subTest(name):
                answer = self.tuned(name, *FEW, "--within", "10m")
                self.assertRegex(answer["text"], f"^Keep .*, the default.* the product {product} ")
                self.assertEqual(self.values(name)["interval"].rstrip("s"), str(interval))
                # The 1 % points lie a hundredth of an interval inside, and times lie in bins of 1.6 %.
                self.assertAlmostEqual(answer["survives_s"] / survived, 1, delta=0.04)
                self.assertAlmostEqual(answer["detection_time_s"]["p99"] / noticed, 1, delta=0.03)

    @slow
    def test_the_lines_to_paste_are_those_of_the_library(self):
        answer = self.tuned("uvicorn", *FEW, "--survives", "38s")
        self.assertIn("--ws-ping-interval 20 --ws-ping-timeout 40", answer["snippet"])
        self.assertIn("ServerAliveCountMax 6", self.tuned("ssh", *FEW, "--survives", "80s")["snippet"])

    @slow
    def test_websockets_reports_a_crash_after_its_close_timeout(self):
        answer = self.tuned("websockets", *FEW, "--within", "45s")
        times = [float(time) for time in re.findall(r"(?:ping|close)_\w+=([\d.]+)", answer["snippet"])]
        self.assertEqual(len(times), 3)
        self.assertLessEqual(sum(times), 45)
        self.assertAlmostEqual(answer["detection_time_s"]["p99"], sum(times), delta=0.5)
        for system, text, more, code in (("websockets", "ping_timeout=20", [], BROKEN),
                                         ("websockets", "close_timeout=2", [], HELD),
                                         ("uvicorn", "ws_ping_timeout=20", [], HELD),
                                         ("uvicorn", "ws_ping_timeout=20", sets("version=0.35"), BROKEN)):
            self.write("s.py", f"serve({text})\n")
            done = self.flatline("check", "s.py", "--system", system, "--within", "45s", *FEW, *more)
            self.assertEqual(done.code, code, done)

    @slow
    def test_signalr_sets_the_interval_of_the_server_too(self):
        # An idle client pings only after a message from the server.
        lines = self.tuned("signalr", *FEW, "--within", "10s")["snippet"]
        server = float(re.search(r"KeepAliveInterval = TimeSpan.FromSeconds\((.*)\)", lines)[1])
        self.assertIn(f"keepAliveIntervalInMilliseconds = {1000 * server:.0f};", lines)
        timeout = float(re.search(r"ClientTimeoutInterval = TimeSpan.FromSeconds\((.*)\)", lines)[1])
        self.assertIn(f"serverTimeoutInMilliseconds = {1000 * timeout:.0f};", lines)
        self.assertGreaterEqual(timeout, 2 * server)

    @slow
    def test_the_scenario_of_an_answer_has_its_wait(self):
        self.succeed("tune", "websocket", *FEW, "--survives", "38s", "--out", "page", "-q")
        scenario = json.loads((self.folder / "page" / "scenario.json").read_text())
        self.assertEqual(scenario["watch"]["pull"]["timeout"], "40s")
        self.assertFalse(scenario.get("detectors"))

    def test_a_pause_of_the_server_disconnects_the_clients_of_socket_io(self):
        # Of clients whose pings are spread evenly over 25 s, a pause of 32.5 s loses half.
        for length, least, most in (("19s", 0, 0), ("32.5s", 35, 65), ("46s", 100, 100)):
            stall = json.dumps([{"stall": {"node": "server", "at": "10m", "length": length}}])
            row = self.rows("socket.io", *sets(f"/faults={stall}", "duration=20m", "replications=1"))["suspected"]
            self.assertTrue(least <= row["mistakes"] <= most, (length, row["mistakes"]))

    def test_a_pause_of_mosquitto_disconnects_its_clients_only_if_it_judges_first(self):
        stall = json.dumps([{"stall": {"node": "broker", "at": "10m", "length": "100s"}}])
        for wake, mistakes in (([], 0), (["on_monitor_wake=timers"], 100)):
            rows = self.rows("mqtt", *sets(f"/faults={stall}", "duration=20m", "replications=1", *wake))
            self.assertEqual(rows["suspected"]["mistakes"], mistakes)

    def test_mosquitto_counts_whole_seconds_and_scans_by_release(self):
        for settings, most in ((["keepalive=5"], 7 + 1), (["keepalive=5", "version=2.0.20"], 7 + 6)):
            self.assertAlmostEqual(self.explained("mqtt", *settings)["detection_time_s"]["max"], most, delta=0.3)

    @slow
    def test_a_ping_that_is_lost_is_no_disconnect(self):
        self.write("ping.txt", "".join(f"[{1700000000 + i}.02] 64 bytes from a: icmp_seq={i} ttl=64 time=20 ms\n"
                                       for i in range(1, 3001) if i % 97))
        done = self.flatline("tune", "ping.txt", "--system", "websocket", "--now", "wait=20s", "--format", "json", "-q")
        self.assertLess(json.loads(done.out)["now"]["false_alarms_per_node_month"]["value"] or 0, 1)

    def test_a_name_with_a_dot_may_be_a_product(self):
        self.refuse(4, ["tune", "pusher.com"], "flatline tune heartbeat")
        self.refuse(4, ["tune", "pusher.json"], "No such file")


class OwnService(ConnectionTest):
    @slow
    def test_the_transport_is_named_where_it_matters(self):
        self.assertNotIn("UDP", self.tuned("heartbeat", "--survives", "20s")["text"])
        udp, tcp = (self.tuned("heartbeat", "--survives", "lacp", *more) for more in ([], sets("transport=tcp")))
        self.assertIn("--set transport=tcp", udp["text"])
        self.assertIn("TCP_USER_TIMEOUT", tcp["text"])
        # Real connections were silent for 106.5 s after such a cut, and the last heartbeat may be 5 s old.
        self.assertEqual(udp["setting"]["timeout"], "100s")
        self.assertGreater(int(tcp["setting"]["timeout"].rstrip("s")), 111)

    @slow
    def test_an_open_interval_is_chosen(self):
        for wish, interval, timeout in ((["--within", "2s"], "600ms", "1800ms"),
                                        (["--within", "12s", "--survives", "9.5s"], "2500ms", "12s"),
                                        (["--within", "62s", "--prefer", "cheap"], "20s", "60s")):
            with self.subTest(wish):
                answer = self.tuned("heartbeat", *wish)
                self.assertEqual((answer["setting"]["interval"], answer["setting"]["timeout"]), (interval, timeout))
                self.assertIn(f"interval={interval}\n", answer["snippet"])
        self.assertNotIn("interval", self.tuned("heartbeat", "--within", "60s")["setting"])
        self.assertEqual(self.tuned("socket.io", *FEW, "--within", "10s")["setting"]["pingInterval"], "5000")

    def test_a_given_interval_stays(self):
        for option in ("--set", "--now"):
            self.assertEqual(self.tuned("heartbeat", option, "interval=5s", "--within", "2s", code=10)["setting"]
                             .get("interval", "5s"), "5s")

    @slow
    def test_the_traffic_is_that_of_a_simulation(self):
        for name in ("heartbeat", "websocket"):
            traffic = self.tuned(name, *FEW, "--within", "10m")["traffic"]
            row = self.rows(name, *FEW, *sets("duration=2h"))["suspected"]
            for key in ("messages_per_s", "bytes_per_s"):
                self.assertAlmostEqual(traffic[key] / row[key], 1, delta=0.01)

    def test_the_answer_asks_for_pauses_and_for_a_record_of_heartbeats(self):
        told = flowing(self.succeed("tune", "heartbeat", *sets("interval=10s", "timeout=30s", "nodes=300"), "-q").out)
        for words in ("30 messages and 3.9 kB a second", "How long may a healthy node block?", "heartbeats.csv"):
            self.assertIn(words, told)


class Silences(ConnectionTest):
    @slow
    def test_a_hidden_tab_delays_timers_and_answers_pings(self):
        for name in ("websocket", "socket.io"):
            self.assertRegex(self.tuned(name, *FEW, "--survives", "hidden-tab")["text"], "^Keep .*still answers pings")
        self.assertGreaterEqual(self.tuned("phoenix", *FEW, "--survives", "hidden-tab")["survives_s"], 60)

    def test_no_timeout_outlasts_a_frozen_tab(self):
        self.refuse(2, ["tune", "websocket", "--survives", "frozen-tab"], "until its user returns")

    def test_answers_name_silences_of_clients_only_if_asked(self):
        rows = json.loads(self.succeed("list", "silences", "--format", "json").out)
        kinds = {row["name"]: row["kind"] for row in rows}
        self.assertEqual((kinds["hidden-tab"], kinds["android-doze"]), ("timers", "cut"))
        self.assertNotIn("hidden-tab", self.tuned("heartbeat", "--survives", "5m")["silences"]["survived"])


class Logs(ConnectionTest):
    @slow
    def test_mosquitto_s_log_names_the_keepalive_and_the_release(self):
        lines = [(0, "mosquitto version 2.0.18 starting"), (1, CONNECTS.format(30))]
        for hour in range(1, 7):
            lines += [(3600 * hour, "Client cam has exceeded timeout, disconnecting."),
                      (3600 * hour + 8, CONNECTS.format(30))]
        self.write("mosquitto.log", "".join(f"{1772442000 + at}: {text}\n" for at, text in lines))
        alarms = self.tuned("mosquitto.log")["alarms"]
        self.assertEqual((alarms["seen"], alarms["now"]["keepalive"]), (6, "30"))


class Proxies(GateTest, ConnectionTest):
    def test_check_holds_the_interval_against_the_idle_timeout_of_nginx(self):
        for number, (code, interval, timeout, verdicts) in enumerate([
                (HELD, 25000, "50s", []), (HELD, 25000, "30s", ["remark"]),
                (BROKEN, 40000, "30s", ["broken"]), (HELD, 90000, None, ["remark"])]):
            texts = {"server_js": SERVER % interval, **({"nginx_conf": NGINX % timeout} if timeout else {})}
            answer = self.judged(code, self.files(f"f{number}", **texts), "--within", "10m")
            self.assertEqual([one["verdict"] for one in answer["conflicts"]], verdicts)

    @slow
    def test_tune_warns_of_an_interval_that_proxies_do_not_wait_for(self):
        self.assertEqual(self.tuned("websocket", *FEW, "--within", "10m")["conflicts"], [])
        self.assertIn("Heroku", self.tuned("websocket", *FEW, *sets("interval=60s"), "--within", "10m")["text"])

    @slow
    def test_tune_warns_of_what_the_path_or_a_client_may_not_allow(self):
        loose = ["--within", "1h"]
        rare = [*sets("interval=100s", "timeout=140s"), *loose]
        for words, question in (("idle time of 115 s", ["socket.io", "--survives", "88s"]),
                                ("Heroku", ["heartbeat", *rare, *sets("transport=tcp")]),
                                ("Heroku", ["phoenix", *rare]), ("Heroku", ["signalr", *rare]),
                                ("carrier's NAT", ["mqtt", "--survives", "3m"]),
                                ("refuses a keepalive", ["mqtt", "--within", "5s"]),
                                ("A NAT may forget", ["ssh", *sets("interval=300"), *loose])):
            with self.subTest(question):
                self.assertIn(words, self.tuned(*question, *FEW)["text"])
        for question in (["heartbeat", *rare], ["ssh", *sets("interval=60"), *loose], ["socket.io", *loose]):
            self.assertEqual(self.tuned(*question, *FEW)["conflicts"], [])


if __name__ == "__main__":
    main()
