#!/usr/bin/env python3
"""An answer claims no more than its files and its search show."""

import json

from program import ProgramTest, flowing, main
from tiers import slow


def serf_log(members, flapping):
    line = "2026-05-01T{:02}:{:02}:{:02}.000Z [INFO]  agent.client.serf.lan: serf: EventMember{}: app-{} 10.0.0.{}\n"
    events = [(0, 0, 1, "Join", member) for member in range(members)]
    for hour in range(1, 21):
        events += [(hour, hour * hour % 53, second, what, hour % flapping)
                   for second, what in ((0, "Failed"), (2 + hour % 3, "Join"))]
    return "".join(line.format(*event, event[-1] + 1) for event in events)


class Claims(ProgramTest):
    def said(self, *arguments):
        done = self.flatline(*arguments)
        self.assertIn(done.code, (0, 10), done)
        return flowing(done.out + done.err)

    @slow
    def test_a_log_is_simulated_with_its_own_size_and_its_few_bad_members_come_first(self):
        ask = ("tune", self.write("consul.log", serf_log(40, 4)), "--system", "consul", "--axis", "suspicion_mult=6")
        self.assertEqual(*(json.loads(self.succeed(*ask, *more, "--format", "json").out)["detection_time_s"]
                           for more in ((), ("--set", "nodes=40"))))
        self.assertRegex(self.said(*ask), "^All 20 alarms concern only 4 of the 40 nodes")
        self.assertIn("times are those of 10 nodes", self.said("tune", self.write("few.log", serf_log(3, 3)), *ask[2:]))
        self.assertNotIn("concern only", self.said("inspect", self.write("even.log", serf_log(40, 20))))

    def test_the_total_time_of_ping_is_held_against_its_replies(self):
        def inspect(total_ms):
            replies = "".join(f"64 bytes from 192.0.2.9: icmp_seq={n} ttl=60 time={400 if n == 50 else 12}.0 ms\n"
                              for n in range(1, 102))
            return self.said("inspect", self.write("ping.txt", (
                f"PING 192.0.2.9 (192.0.2.9) 56(84) bytes of data.\n{replies}\n--- 192.0.2.9 ping statistics ---\n"
                f"101 packets transmitted, 101 received, 0% packet loss, time {total_ms}ms\n")))

        for wrong in (350, 3000):
            self.assertRegex(inspect(wrong), "each second.*implausibly short|implausibly short.*each second")
        self.assertIn("over 50 s", inspect(50_000))

    def test_a_flag_is_no_column_of_times(self):
        rows = "".join(f"2026-05-01 10:00:{second:02};db;1\n" for second in range(30))
        answer = self.succeed("inspect", self.write("flags.csv", "time;host;received\n" + rows), "--format", "json")
        self.assertEqual(json.loads(answer.out)["senders"][0]["arrived"], 30)

    def test_sessions_from_before_a_start_are_no_false_alarms(self):
        lines = [("00:00", "Reading snapshot /data/snapshot.1"),
                 ("00:05", "Established session 0x2b with negotiated timeout 30000 for client /192.0.2.7:4000"),
                 ("00:32", "Expiring session 0x1a, timeout of 30000ms exceeded"),
                 ("01:10", "Expiring session 0x2b, timeout of 30000ms exceeded"),
                 ("40:00", "Expiring session 0x3c, timeout of 30000ms exceeded")]
        log = "".join(f"2026-05-01 10:{at},000 - INFO  [main:ZooKeeperServer@1] - {text}\n" for at, text in lines)
        self.assertRegex(self.said("inspect", self.write("zookeeper.log", log)), r"\b2 alarms")

    @slow
    def test_the_likely_causes_fit_the_protocol(self):
        gossip = self.said("tune", "consul", "--set", "nodes=4", "--now", "suspicion_mult=4", "--seen", "40/hour")
        self.assertTrue("UDP" in gossip and "proxy" not in gossip, gossip)
        self.assertIn("cron", self.said("tune", "heartbeat", "--set", "transport=tcp", "--set", "interval=30m",
                                        "--now", "timeout=45m", "--seen", "1/day"))

    @slow
    def test_what_was_not_searched_is_named(self):
        self.assertIn("down_timer_adverts", self.said("tune", "keepalived", "--within", "2s"))
        self.assertIn("0.25", self.said("tune", "keepalived", "--within", "2s", "--axis", "advert_int=0.25"))
        self.assertIn("--axis vip_leaseduration=A,B", self.said("tune", "kube-vip", "--within", "6.5s"))
        self.assertIn("> 4 6.3 s", self.said("tune", "kube-vip", "--within", "6.5s", "--axis", "vip_leaseduration=4,5"))

    @slow
    def test_a_master_that_remains_replaces_a_second_master_that_crashes(self):
        (row,) = json.loads(self.succeed("run", "keepalived", "--set", "loss=0.4", "--set", "duration=1d",
                                         "--format", "json").out)
        self.assertEqual(row["never_detected"], 0)


if __name__ == "__main__":
    main()
