"""flatline tune with what a cluster has called dead: which alarms each setting would have left."""

import json

from alarm_samples import PRODUCTS, TRUTH, answer, event, iso, log_of
from program import ProgramTest, main
from tiers import slow

GRACE = "node-monitor-grace-period"
LENGTHS = sorted(length for *_, length, what in TRUTH if what == "false")


def events_of(truth):
    """What Kubernetes said of it."""
    every = []
    for number, begin, length, what in truth:
        every.append(event(number, begin, "NodeNotReady", "node-controller"))
        if length is not None:
            every.append(event(number, begin + length, "NodeReady", "kubelet"))
        if what == "restart":
            every.append(event(number, begin + length - 5, "Starting", "kubelet", message="Starting kubelet."))
    return json.dumps({"apiVersion": "v1", "items": every})


class TuneWithAlarms(ProgramTest):
    def tune(self, *arguments, code=0):
        done = self.flatline("tune", *arguments, "--format", "json", "-q")
        self.assertEqual(done.code, code, done)
        return json.loads(done.out)

    @slow
    def test_each_setting_is_held_against_the_log(self):
        self.write("events.json", events_of(TRUTH))
        found = self.tune("events.json")
        self.assertEqual((found["alarms"]["seen"], found["alarms"]["now"]), (6, {GRACE: "50s"}))
        remaining = {one["setting"][GRACE]: one["false_alarms"] for one in found["alarms"]["remaining"]}
        for setting, left in remaining.items():
            longer = float(setting.removesuffix("s")) - 50
            # Events have whole seconds.
            fits = {sum(length + off > longer for length in LENGTHS) for off in (-1, 0, 1)}
            self.assertIn(left, fits, setting)
        self.assertIn("80s", remaining)
        self.assertTrue(found["sentences"][0].startswith(f"Set {GRACE} to "), found["sentences"])
        self.assertEqual(found["false_alarms"], 0)
        self.assertIn("With the default you had 6 false alarms in 5.", " ".join(found["sentences"]))
        self.assertIn(f"--{GRACE}={found['setting'][GRACE]}", found["snippet"])
        self.assertGreater(found["detection_time_s"]["mean"], 50)

    @slow
    def test_the_setting_that_ran_counts(self):
        self.write("events.json", events_of(TRUTH))
        found = self.tune("events.json", "--now", f"{GRACE}=40s")
        self.assertEqual(found["alarms"]["now"], {GRACE: "40s"})
        self.assertEqual((found["now"]["setting"], found["now"]["false_alarms"]), ({GRACE: "40s"}, 6))
        self.assertNotIn("--now", " ".join(found["sentences"]))
        self.refuse(2, ["tune", "events.json", "--now", "grace=40s"], "no setting")
        self.refuse(2, ["tune", "events.json", "--seen", "3/week", "--now", f"{GRACE}=40s"], "--seen is of no use")

    @slow
    def test_targets(self):
        self.write("events.json", events_of([(n, b * 6, length, what) for n, b, length, what in TRUTH]))
        # Thirty days: five of the six may stay.
        found = self.tune("events.json", "--at-most", "60/month per cluster", "--within", "120s")
        self.assertEqual(found["verdict"], "met")
        # A month cannot prove one a month. The estimate outlasts every alarm of the log, by at most as much again.
        found = self.tune("events.json", "--at-most", "1/month per cluster", code=10)
        self.assertEqual(found["verdict"], "undecided")
        grace = float(found["setting"][GRACE].removesuffix("s"))
        self.assertTrue(50 + LENGTHS[-1] <= grace <= 2 * (50 + LENGTHS[-1]), grace)
        self.assertLessEqual(found["false_alarms_per_node_month"]["estimate"] * found["evidence"]["nodes"], 1)
        self.assertIn("That is an estimate: the record is too short to prove your limit.", found["sentences"][0])
        found = self.tune("events.json", "--at-most", "1/month per cluster", "--within", "60s", code=10)
        self.assertEqual((found["verdict"], found["snippet"]), ("missed", None))

    @slow
    def test_a_time_limit_spares_all_the_alarms_that_it_can(self):
        self.write("events.json", events_of([(n, b * 6, length, what) for n, b, length, what in TRUTH]))
        asked = ("events.json", "--at-most", "10/month per cluster", "--within", "10m")
        self.assertGreater(self.tune(*asked, "--prefer", "fast")["false_alarms"], 0)
        quiet = self.tune(*asked)
        self.assertEqual(quiet["false_alarms"], 0)
        self.assertLess(quiet["detection_time_s"]["mean"], 1.5 * (50 + LENGTHS[-1]))

    @slow
    def test_a_limit_for_each_node_counts_all_nodes_of_the_cluster(self):
        self.write("events.json", events_of([(n, b * 6, length, what) for n, b, length, what in TRUTH]))
        named = self.flatline("tune", "events.json", "--at-most", "0.5/month", "-q")
        self.assertIn("The log names 7 nodes. If you have more, add --on N", " ".join(named.out.split()))
        # 100 nodes may have 50 in these thirty days, and had six.
        found = self.tune("events.json", "--at-most", "0.5/month", "--set", "nodes=100")
        self.assertEqual(found["setting"][GRACE], "50s")

    @slow
    def test_what_a_change_spares_is_worth_its_price(self):
        def told(*lengths, apart=200_000):
            truth = [(n, apart * n, length, "false") for n, length in enumerate(lengths, 1)]
            self.write("events.json", events_of(truth))
            found = self.tune("events.json")
            return float(found["setting"][GRACE].removesuffix("s")), " ".join(found["sentences"])

        grace, text = told(20, 20, 20)
        self.assertTrue(70 <= grace <= 72, text)
        self.assertRegex(text, "you had 3 false alarms in .*; none would remain")
        self.assertNotIn("The price", text)
        grace, text = told(48, 115, 118)
        self.assertTrue(168 <= grace <= 180, text)
        self.assertRegex(text, r"The price: a crash goes undetected 3\.\d times as long as with the current setting")
        # One of three is not worth a change, and neither are three in more than a year.
        grace, text = told(48, 1150, 1180)
        self.assertEqual(grace, 50, text)
        self.assertIn("would spare few of these alarms, so look for their cause", text)
        grace, text = told(20, 20, 20, apart=20_000_000)
        self.assertEqual(grace, 50, text)
        self.assertIn("So few alarms are no reason to change it", text)

    @slow
    def test_the_wrong_product_is_told(self):
        self.write("system.log", log_of(PRODUCTS["cassandra 3.11"]))
        self.assertIn("The log is one of cassandra, but it is held against kubernetes, as --system says.",
                      self.tune("system.log", "--system", "kubernetes")["sentences"])

    def test_events_of_a_cluster_that_was_well(self):
        pod = {"kind": "Event", "reason": "Pulled", "involvedObject": {"kind": "Pod", "name": "a"},
               "lastTimestamp": "2026-12-01T10:00:00Z"}
        self.write("events.json", json.dumps({"apiVersion": "v1", "kind": "List", "items": [pod] * 3}))
        self.refuse(3, ["tune", "events.json"], "none was given up while it was recorded",
                    "kube_node_status_condition")

    @slow
    def test_an_hour_promises_nothing_for_a_month(self):
        self.write("events.json", events_of([(1, 0, 20, "false"), (2, 1800, 40, "false"), (3, 3000, 5, "false")]))
        self.assertIn("which promises nothing for a month", " ".join(self.tune("events.json")["sentences"]))

    @slow
    def test_what_to_mend_comes_first(self):
        nightly = [(day % 9 + 1, 86400 * day + day * 60, 20 + day, "false") for day in range(12)]
        self.write("events.json", events_of(nightly))
        screen = self.succeed("tune", "events.json").out
        self.assertIn("All 12 began between 22:00 and 23:00", screen)
        self.assertLess(len(screen.splitlines()), 24)
        of_one = [(7 if day % 5 else day % 9 + 1, 90_000 * day, 20, "false") for day in range(12)]
        self.write("one.json", events_of(of_one))
        self.assertIn("are of node-7. Fix or replace that node first", self.tune("one.json")["sentences"][0])

    @slow
    def test_other_products(self):
        self.write("system.log", log_of(PRODUCTS["cassandra 3.11"]))
        found = self.tune("system.log")
        self.assertEqual(found["alarms"]["now"], {"phi_convict_threshold": "8"})
        self.write("raft.log", "".join(
            f'{{"level":"info","ts":"{iso(3600 * term)}","msg":"raft.node: 1 {what} term {term}"}}\n'
            for term in range(2, 22) for what in (f"lost leader {term % 3} at", f"elected leader {(term + 1) % 3} at")))
        found = self.tune("raft.log")
        self.assertEqual((found["alarms"]["seen"], found["alarms"]["remaining"]), (20, []))
        self.assertIn("The log has 20 changes of the leader in 19 hours", " ".join(found["sentences"]))

    @slow
    def test_who_judges_must_be_known(self):
        self.write("outages.csv", "node,down,up\na,2026-03-01 10:00,2026-03-01 10:01\n")
        self.refuse(2, ["tune", "outages.csv"], "--system")
        found = self.tune("outages.csv", "--system", "hazelcast")
        self.assertEqual(found["alarms"]["seen"], 1)
        up = answer([{"metric": {"__name__": "up", "instance": "a:1"}, "values": [[1_790_000_000, "0"]]}])
        self.write("up.json", up)
        self.refuse(2, ["tune", "up.json"], "--system kubernetes")


if __name__ == "__main__":
    main()
