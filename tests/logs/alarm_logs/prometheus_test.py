"""Replies of Prometheus as they come: with errors, warnings and empty days, and with metrics that are no states."""

import gzip
import json

from program import ProgramTest, flowing, main
from tiers import slow

EPOCH, STEP = 1_790_000_000, 60
DAY = 86_400 // STEP  # samples
UNKNOWN = {"__name__": "kube_node_status_condition", "condition": "Ready", "status": "unknown"}
TRUE = {**UNKNOWN, "status": "true"}
ERROR = '{"status":"error","errorType":"timeout","error":"query timed out in expression evaluation"}'


def series(labels, values, begin=0, late=0):
    """A sample for each value, from step `begin` on."""
    return {"metric": labels, "values": [[EPOCH + STEP * i + late, str(one)] for i, one in enumerate(values, begin)]}


def reply(*result, **more):
    """Without a line end, as curl writes it."""
    return json.dumps({"status": "success", "data": {"resultType": "matrix", "result": result}, **more},
                      separators=(",", ":"))


def day(number, alarm="100000", labels=None, marker=("node_count", 3), late=0, **more):
    """A reply to the guide's query, with an alarm at noon."""
    found = [series({**(labels or UNKNOWN), "node": f"n{number % 3}"}, alarm, number * DAY + DAY // 2, late)]
    shown = series({"shows": marker[0]}, [marker[1]] * (DAY + 1), number * DAY, late)
    return reply(*(found if alarm else []), shown, **more)


class Prometheus(ProgramTest):
    def read(self, *replies):
        return json.loads(self.succeed("inspect", self.write("a.json", "".join(replies)), "--format", "json").out)

    def doubts(self, *replies):
        return " ".join(self.read(*replies)["doubts"])

    def refused(self, text, *fragments):
        self.refuse(3, ["inspect", self.write("a.json", text)], *fragments)

    def verdict(self, limit):
        config = self.write("flags", "--node-monitor-grace-period=40s\n")
        return self.flatline("check", config, "--evidence", "a.json", "--at-most", limit).code

    def test_the_query_of_the_guide(self):
        found = self.read(*[reply()] * 3, *(day(n, late=n) for n in range(4)))
        self.assertEqual((found["false_alarms"], found["lengths_s"], found["doubts"]), (4, [STEP] * 4, []))
        self.assertAlmostEqual(found["span_s"], 4 * 86_400, delta=STEP)
        # The days meet a second apart.
        self.assertIn("known every 60 s", flowing(self.succeed("inspect", "a.json").err))

    def test_a_quiet_cluster_is_evidence_if_the_marker_counts_nodes(self):
        found = self.read(*(day(n, "", marker=("node_count", 40)) for n in range(2)))
        self.assertEqual((found["false_alarms"], found["nodes"], found["doubts"]), (0, 40, []))
        self.assertEqual(self.verdict("1/month"), 0)
        self.refused(day(0, "", marker=("recoveries", 1)), "vector(1)", "even if the metric does not exist")
        self.refused(reply() * 2, "no reply has a series")

    @slow
    def test_failed_days_are_no_quiet_days(self):
        for failure, said in ((ERROR, "error in 2 of 4 replies: query timed out"), ("", "no samples for 2d of the 4d"),
                              ("upstream request timeout", "no samples for 2d")):
            with self.subTest(failure):
                found = self.read(day(0), failure * 2, day(3))
                self.assertEqual(found["false_alarms"], 2)
                self.assertAlmostEqual(found["span_s"], 2 * 86_400, delta=STEP)
                self.assertIn(said, " ".join(found["doubts"]))
        self.assertEqual(self.verdict("100/month per cluster"), 12)
        grafana = '{"results":{"A":{"error":"bad gateway","status":502,"frames":[]}}}'
        self.assertIn("1 of 2 replies: bad gateway", self.doubts(day(0), grafana))
        self.assertEqual(self.doubts(day(0), reply(series({"__name__": "x_total", "status": "error"}, "01"))), "")
        self.refused(ERROR * 2, "error in 2 replies: query timed out")
        self.refused(json.dumps(json.loads(ERROR), indent=2), "query timed out")

    def test_partial_replies(self):
        self.assertIn("warning in 1 of 2 replies: no store", self.doubts(day(0), day(1, warnings=["no store"])))
        self.assertIn("isPartial", self.doubts(day(0, isPartial=True)))
        self.assertIn("end of the last answer is missing", self.doubts(day(0), day(1)[:-500]))
        self.assertEqual(self.doubts(day(0, warnings=["PromQL info: metric might not be a counter"])), "")

    def test_failed_days_among_lease_renewals(self):
        def leases(begin):
            renewed = [EPOCH + STEP * i - i % 10 for i in range(begin, begin + 200)]
            return reply(series({"__name__": "kube_lease_renew_time", "lease": "a"}, renewed, begin))

        self.assertEqual(self.doubts(leases(0), leases(200)), "")
        self.assertRegex(self.doubts(leases(0), ERROR, leases(400)), "timed out.*time has no samples")

    def test_the_older_query_is_read_with_doubts(self):
        old = {"labels": TRUE, "marker": ("recoveries", 1)}
        found = self.read(*(day(n, "011111" if n > 1 else "", **old) for n in range(4)))
        self.assertEqual(found["false_alarms"], 2)
        self.assertIn("show only vector(1)", " ".join(found["doubts"]))
        self.assertIn('Ask for status="unknown"', " ".join(found["doubts"]))

    def test_only_silence_is_an_alarm_if_all_states_are_there(self):
        ready, silent = "1" * 20 + "00" + "1" * 20 + "0" + "1" * 20, "0" * 42 + "1" + "0" * 20
        found = self.read(reply(series({**TRUE, "node": "a"}, ready), series({**UNKNOWN, "node": "a"}, silent)))
        self.assertEqual((found["lengths_s"], found["doubts"]), ([STEP], []))

    def test_a_node_that_joins_has_no_alarm(self):
        up = {"__name__": "up", "job": "nodes"}
        found = self.read(reply(series({**up, "instance": "old"}, "1" * 60),
                                series({**up, "instance": "new"}, "000111011111", 30)))
        self.assertEqual(found["lengths_s"], [STEP])

    def test_drains_and_restarts_are_no_false_alarms(self):
        away = [series({**UNKNOWN, "node": name}, "111100000", 100) for name in "abc"]
        cordon = series({"__name__": "kube_node_spec_unschedulable", "node": "a"}, "11111", 100)
        starts = [series({"__name__": "process_start_time_seconds", "node": name}, [EPOCH + STEP * at] * 5, 104)
                  for name, at in (("b", 103), ("c", 10))]
        found = self.read(day(0, ""), reply(*away, cordon, *starts))
        self.assertEqual((found["planned"], found["crashes"], found["lengths_s"]), (1, 1, [4 * STEP]))
        self.assertIn("cannot show whether the node", self.doubts(day(0, ""), reply(*away)))

    def test_answers_that_can_hide_alarms(self):
        up = {"__name__": "up", "instance": "a"}
        whole = series({**up, "instance": "b"}, "1" * 60)
        self.assertIn("== 1", self.doubts(reply(series(up, "1" * 20), series(up, "1" * 30, 30), whole)))
        self.assertIn("10m apart", self.doubts(reply({**whole, "values": whole["values"][::10]})))
        self.assertIn("one instant", self.doubts(reply({"metric": up, "value": [EPOCH, "1"]})))
        self.assertIn("several clusters", self.doubts(reply(*(series({**up, "cluster": c}, "1011") for c in "xy"))))
        firing = {"__name__": "ALERTS", "alertname": "KubeNodeNotReady", "alertstate": "firing", "node": "a"}
        self.assertIn("pending alerts", self.doubts(reply(series(firing, "11"))))

    def test_changes_of_the_leader(self):
        def members(*counts):
            return reply(*(series({"__name__": "etcd_server_leader_changes_seen_total", "instance": f"m{n}"}, values)
                           for n, values in enumerate(counts)))

        # One member restarts and counts from 0 again.
        found = self.read(members("1122334", "1122112", "1122334"))
        self.assertEqual((found["leader_changes"], found["doubts"]), (3, []))
        # One member loses the leader three times, and finds the same one again.
        self.assertEqual(self.read(members("1223344", "1111111", "1111111"))["leader_changes"], 0)
        self.assertIn("from 0 to 3", self.doubts(members("1223344", "1223344", "1111111")))

    def test_states_and_counter_of_haproxy(self):
        server = {"proxy": "shop", "server": "s1"}
        states = "UUDDUUUUMMMUUUUUUUUU"
        status = [series({"__name__": "haproxy_server_status", "state": name, **server},
                         [int(one == name[0]) for one in states]) for name in ("UP", "DOWN", "MAINT", "NOLB")]
        counter = series({"__name__": "haproxy_server_check_up_down_total", **server}, "00111111222222233333")
        found = self.read(reply(*status))
        self.assertEqual((found["lengths_s"], found["planned"], found["doubts"]), ([2 * STEP], 1, []))
        # The counter knows of an alarm between two scrapes.
        found = self.read(reply(*status, counter))
        self.assertEqual((found["false_alarms"], found["planned"]), (2, 1))
        found = self.read(reply(counter))
        self.assertEqual((found["alarms"], found["false_alarms"]), (3, None))
        self.assertIn("maintenance", " ".join(found["doubts"]))

    def test_other_metrics_are_no_states(self):
        for name, values in (("etcd_server_is_leader", "0011100"), ("http_errors_total", "0001111"),
                             ("node_load1", "0100100"), ("cluster_health_status", "0012100")):
            with self.subTest(name):
                self.refused(reply(series({"__name__": name, "instance": "a"}, values)), "left out: " + name)
        self.refused(reply(series({"instance": "a"}, [0, 0, 1.03, 0])), "other values than 0 and 1")

    def test_a_text_without_an_end_is_refused(self):
        text = reply(series({"__name__": "up", "instance": "a" * (9 << 20)}, "10"))
        self.refused(gzip.compress(text.encode(), 1), "longer than 8 MiB")


if __name__ == "__main__":
    main()
