"""Events and nodes as Kubernetes writes them: counted, repeated, by several senders and with several clocks."""

import json

from alarm_samples import event, iso, node
from program import ProgramTest, main


def down(number, seconds, **more):
    return event(number, seconds, "NodeNotReady", "node-controller", **more)


def up(number, seconds, **more):
    return event(number, seconds, "NodeReady", "kubelet", **more)


def since(seconds, count):
    return {"firstTimestamp": iso(seconds, 0), "count": count}


class Events(ProgramTest):
    def read(self, *objects):
        self.write("a.json", {"apiVersion": "v1", "items": objects, "kind": "List"})
        return json.loads(self.succeed("inspect", "a.json", "--format", "json").out)

    def counts(self, *objects):
        """False alarms, crashes and planned ones."""
        found = self.read(*objects)
        return found["false_alarms"], found["crashes"], found["planned"]

    def test_counted_events_have_no_lengths_in_between(self):
        # The kubelet also sent NodeReady when the node first became ready.
        found = self.read(down(1, 3000, **since(0, 4)), up(1, 3005, **since(-1200, 5)))
        self.assertEqual((found["false_alarms"], found["lengths_s"], found["doubts"]), (4, [None] * 3 + [5], []))
        found = self.read(down(1, 3000, **since(0, 4)), up(1, 2400, **since(-1200, 4)))
        self.assertEqual((found["false_alarms"], found["lengths_s"], found["open"]), (3, None, 1))

    def test_a_watch_shows_each_count(self):
        flaps = [(0, 20), (300, 305), (900, 912)]
        events = [one for n, (begin, end) in enumerate(flaps, 1)
                  for one in (down(1, begin, **since(0, n)), up(1, end, **since(20, n)))]
        found = self.read(*events, *events[2:])
        self.assertEqual((found["false_alarms"], found["lengths_s"]), (3, [20, 5, 12]))

    def test_records_that_lack_something(self):
        found = self.read(down(1, 3000, **since(0, 4)))
        self.assertEqual((found["alarms"], found["false_alarms"]), (4, None))
        self.assertIn("involvedObject.kind=Node", " ".join(found["doubts"]))
        found = self.read(down(1, 900_000, **since(0, 2)), up(1, 900_005, **since(9, 2)))
        self.assertIn("other nodes in that time are gone", " ".join(found["doubts"]))
        self.assertIn("only their present state", " ".join(self.read(node(1, 0, "True"))["doubts"]))
        self.write("a.json", down(1, 0, involvedObject={"kind": "Pod", "name": "web"}))
        self.refuse(3, ["inspect", "a.json"], "events of pods say that a node was not ready")

    def test_planned_absences(self):
        for reason, sender in (("Shutdown", "kubelet"), ("ScaleDown", "cluster-autoscaler"),
                               ("DisruptionTerminating", "karpenter"), ("NodeNotSchedulable", "kubelet")):
            with self.subTest(reason):
                self.assertEqual(self.counts(event(1, 0, reason, sender), event(1, 1, "NodeNotReady", "kubelet"),
                                             down(1, 80), up(1, 200)), (0, 0, 1))
        cancelled = event(1, 9, "Shutdown", "kubelet", message="Shutdown manager detected shutdown cancellation")
        self.assertEqual(self.counts(event(1, 0, "Shutdown", "kubelet"), cancelled, down(1, 80), up(1, 90)), (1, 0, 0))

    def test_crashes(self):
        self.assertEqual(self.counts(down(1, 0), event(1, 30, "DeletingNode", "cloud-node-lifecycle-controller")),
                         (0, 1, 0))
        self.assertEqual(self.counts(down(1, 0), event(1, 70, "Rebooted", "kubelet"), up(1, 75)), (0, 1, 0))
        # A controller that starts registers every node again.
        self.assertEqual(self.counts(down(1, 0), event(1, 5, "RegisteredNode", "node-controller"), up(1, 9)), (1, 0, 0))

    def test_the_newer_api_names_the_kubelet_elsewhere(self):
        own = {"kind": "Event", "reason": "NodeNotReady", "regarding": {"kind": "Node", "name": "node-1"},
               "deprecatedLastTimestamp": iso(0, 0), "deprecatedSource": {"component": "kubelet"}}
        self.assertEqual(self.counts(own, up(1, 30)), (0, 0, 0))

    def test_any_report_of_the_kubelet_ends_an_alarm(self):
        for reason in ("NodeHasSufficientMemory", "NodeNotReady"):
            found = self.read(down(1, 0), event(1, 7, reason, "kubelet"), up(1, 600))
            self.assertEqual(found["lengths_s"], [7])

    def test_clocks_of_nodes(self):
        ahead = up(1, 127, metadata={"name": "a", "creationTimestamp": iso(7, 0)})
        self.assertEqual(self.read(down(1, 0), ahead)["lengths_s"], [7])
        found = self.read(up(1, -3), down(1, 0))
        self.assertEqual((found["false_alarms"], found["open"]), (1, 0))
        self.assertIn("clock is behind", " ".join(found["doubts"]))

    def test_nodes(self):
        def absence(**spec):
            return node(1, 0, "True"), node(1, 100, "Unknown", **spec), node(1, 130, "True")

        self.assertEqual(self.counts(*absence(taints=[{"key": "ToBeDeletedByClusterAutoscaler"}])), (0, 0, 1))
        # Somebody cordons the node because of its alarm.
        first, given_up, back = absence()
        self.assertEqual(self.counts(first, given_up, absence(unschedulable=True)[1], back), (1, 0, 0))
        given_up["status"]["conditions"][0]["reason"] = "NodeStatusNeverUpdated"
        self.assertEqual(self.counts(first, given_up, back), (0, 0, 0))


if __name__ == "__main__":
    main()
