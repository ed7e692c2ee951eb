"""Compares what flatline reads from the logs of real clusters with the faults that were injected."""

import csv
import io
import json
from datetime import datetime

from clusters import TRUTH, logs_of
from program import ProgramTest, main
from tiers import slow


def instant(text):
    return datetime.fromisoformat(text.replace("Z", "+00:00")).timestamp()


class Clusters(ProgramTest):
    def files(self, run):
        return [self.write(f"{run}/{name}", text) for name, text in logs_of(run).items()]

    def inspect(self, *arguments):
        return json.loads(self.succeed("inspect", *arguments, "--format", "json", "-q").out)

    @slow
    def test_each_alarm_is_the_fault_that_was_made(self):
        """An alarm begins while its node is away, and a false one ends within 3 s of the pause."""
        for run, truth in TRUTH.items():
            with self.subTest(run):
                rows = csv.DictReader(io.StringIO(self.succeed("inspect", *self.files(run), "--format", "csv").out))
                alarms = [row for row in rows if row["fate"] != "planned"]
                faults = sorted([(fault["begin"], fault["end"], fate) for fate, key in
                                 (("false_alarm", "false_alarms"), ("crash", "crashes")) for fault in truth[key]])
                if truth["system"] == "haproxy":
                    # Its log does not tell a dead host from a pause.
                    dead_host = max(fault for fault in faults if fault[2] == "crash")
                    faults[faults.index(dead_host)] = (*dead_host[:2], "false_alarm")
                self.assertEqual([row["fate"] for row in alarms], [fate for _, _, fate in faults])
                for row, (begin, end, fate) in zip(alarms, faults):
                    since = instant(row["since"])
                    self.assertTrue(instant(begin) <= since <= instant(end) + 3, (row, begin, end))
                    if fate == "false_alarm":
                        self.assertAlmostEqual(since + float(row["length_s"]), instant(end), delta=3, msg=row)

    @slow
    def test_only_the_dead_host_of_haproxy_is_in_doubt(self):
        for run, truth in TRUTH.items():
            with self.subTest(run):
                doubts = self.inspect(*self.files(run))["doubts"]
                self.assertEqual(len(doubts), int(truth["system"] == "haproxy"), doubts)

    def test_one_log_alone_doubts_a_crash_that_it_cannot_see(self):
        for run, name in (("consul/A", "server1.log"), ("redis-sentinel/A", "sentinel1.log"),
                          ("redis-cluster/A", "redis2.log")):
            with self.subTest(run):
                doubts = self.inspect(self.write(name, logs_of(run)[name]))["doubts"]
                self.assertTrue(any("started again" in doubt for doubt in doubts), doubts)

    @slow
    def test_logs_below_each_other_count_as_apart(self):
        for run in TRUTH:
            if run.endswith("/A") and "haproxy" not in run:
                with self.subTest(run):
                    found = self.inspect(self.write("all.log", "".join(logs_of(run).values())))
                    self.assertEqual((found["false_alarms"], found["crashes"]), (len(TRUTH[run]["false_alarms"]), 2))

    def test_the_acts_alone_are_counted(self):
        lines = logs_of("redis-sentinel/A")["sentinel1.log"].splitlines(keepends=True)
        switches = [line for line in lines if "+switch-master" in line]
        self.assertEqual(self.inspect(self.write("a.log", "".join(switches)))["alarms"], len(switches))
        clients = [name for name in self.files("zookeeper/A") if "client" in name]
        self.assertEqual(self.inspect(*clients)["false_alarms"], len(TRUTH["zookeeper/A"]["false_alarms"]))

    def test_sessions_without_their_clients_are_not_known(self):
        found = self.inspect(*[name for name in self.files("zookeeper/Q") if "/zk" in name])
        self.assertEqual([found[key] for key in ("alarms", "false_alarms", "crashes", "nodes")], [2, None, None, None])

    def test_a_start_alone_is_a_quiet_log(self):
        for run, name in (("consul/Q", "app1.log"), ("etcd/Q", "etcd1.log"), ("etcd-3.4/A", "etcd1.log"),
                          ("mongodb/Q", "mongo2.log"), ("redis-cluster/Q", "redis4.log"),
                          ("redis-sentinel/Q", "sentinel1.log"), ("zookeeper/Q", "zk1.log")):
            with self.subTest(run):
                lines = logs_of(run)[name].splitlines(keepends=True)[:3 if "mongo" in run else 16]
                found = self.inspect(self.write("start.log", "".join(lines)), "--system", TRUTH[run]["system"])
                # A server of ZooKeeper has not shown yet that it leads.
                doubts = ["Only the leader" in doubt for doubt in found["doubts"]]
                self.assertEqual((found["kind"], found["alarms"], doubts), ("alarms", 0, [True] * ("zoo" in run)))


if __name__ == "__main__":
    main()
