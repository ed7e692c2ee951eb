"""flatline inspect on the alarms of many products, in logs that are generated from known outages."""

import json
from datetime import timedelta

from alarm_samples import BEGIN, LENGTHS, PRODUCTS, TRUTH, answer, event, iso, log_of, node
from program import ProgramTest, flowing, main
from tiers import slow


def up_at(number, at):
    """Whether the node is up then, as TRUTH has it."""
    return not any(node == number and begin <= at and (length is None or at < begin + length)
                   for node, begin, length, _ in TRUTH)


STEP = 15
EPOCH = int(BEGIN.timestamp()) + 1
TIMES = range(-60, 500_000, STEP)  # since EPOCH


def near_changes(number):
    """Sample times, every STEP seconds, but only around the node's outages."""
    ends = [(b, 500_000 if length is None else b + length) for n, b, length, _ in TRUTH if n == number]
    return [at for at in TIMES if any(b - 40 < at < e + 40 for b, e in ends) or at in (TIMES[0], TIMES[-1])]


def series(labels, values, begin=0):
    """A sample for each digit, from step `begin` on."""
    return {"metric": labels, "values": [[EPOCH + STEP * i, value] for i, value in enumerate(values, begin)]}


class Alarms(ProgramTest):
    def inspect(self, *arguments):
        return json.loads(self.succeed("inspect", *arguments, "--format", "json", "-q").out)

    def told(self, name, content, *arguments):
        """False alarms, crashes and lengths of a file."""
        found = self.inspect(self.write(name, content), *arguments)
        self.assertEqual(found["kind"], "alarms")
        return found["false_alarms"], found["crashes"], found["lengths_s"]

    def near(self, found, off, crashes=3):
        """Checks the numbers of TRUTH. Sampling may put each length off by `off` seconds."""
        self.assertEqual(found[:2], (len(LENGTHS), crashes), found)
        for length, true in zip(found[2], LENGTHS):
            self.assertLessEqual(abs(length - true), off, found)

    @slow
    def test_products(self):
        for name, product in PRODUCTS.items():
            with self.subTest(name):
                self.write("a.log", log_of(product))
                found = self.inspect("a.log")
                self.assertEqual(found["kind"], "alarms")
                whole = product["stamp"] in ("haproxy", "erlang")  # seconds
                for length, true in zip(found["lengths_s"], LENGTHS):
                    self.assertLessEqual(abs(length - true), whole, found)
                self.assertEqual((found["false_alarms"], found["crashes"]), (6, 3 if "restart" in product else 2))
                self.assertEqual(found["remaining_if_longer"], {"10s": 5, "20s": 4, "30s": 3, "60s": 1})

    def test_an_unknown_log_says_what_it_is_taken_for(self):
        self.write("a.log", log_of(PRODUCTS["unknown, a state at the end"]))
        self.assertIn('lines with "{node} is considered dead" until "{node} is alive"',
                      " ".join(self.succeed("inspect", "a.log").err.split()))
        # No node returns, so no pair of patterns can be guessed. The lines are no heartbeats either.
        self.write("b.log", "".join(f"{iso(at)} WARN web-{n} is gone\n" for n, at, _, _ in TRUTH))
        self.refuse(3, ["inspect", "b.log"], "many lines say that something is down", "--down PATTERN")

    def test_ages_in_days_tell_no_lengths(self):
        rows = "".join(f"{age} Normal {reason} node/a Node a status is now: {reason}\n"
                       for age, reason in (("3d", "NodeNotReady"), ("3d", "NodeReady")))
        self.write("events.txt", "LAST SEEN TYPE REASON OBJECT MESSAGE\n" + rows)
        self.refuse(3, ["inspect", "events.txt"], "whole hours or days", "-o json")

    def test_events_of_kubernetes(self):
        events = []
        for number, begin, length, what in TRUTH:
            events.append(event(number, begin, "NodeNotReady", "node-controller"))
            if length is not None:
                events.append(event(number, begin + length, "NodeReady", "kubelet"))
            if what == "restart":
                events.append(event(number, begin + length - 5, "Starting", "kubelet", message="Starting kubelet."))
        # No false alarms: a drained node, a node that reports itself as not ready, and another program's start.
        events += [event(1, 5000, "NodeNotSchedulable", "kubelet"), event(1, 5100, "NodeNotReady", "node-controller"),
                   event(1, 5400, "NodeReady", "kubelet"), event(1, 5500, "NodeSchedulable", "kubelet"),
                   event(2, 7000, "NodeNotReady", "kubelet"), event(2, 7020, "NodeReady", "kubelet"),
                   event(3, 101, "Starting", "kube-proxy", message="Starting kube-proxy."),
                   {**event(9, 1, "Killing", "kubelet"), "involvedObject": {"kind": "Pod", "name": "web"}}]
        events.sort(key=lambda one: hash(one["metadata"]["name"] + one["reason"]))
        whole = json.dumps({"apiVersion": "v1", "items": events, "kind": "List"}, indent=4)
        self.near(self.told("events.json", whole), 1)
        self.assertEqual(self.inspect("events.json")["planned"], 1)
        # A watch prints one event after the other. The newer API has other keys.
        self.near(self.told("watch.json", "".join(json.dumps(one) + "\n" for one in events)), 1)
        newer = [{**one, "regarding": one["involvedObject"], "note": one["message"], "deprecatedCount": 1,
                  "deprecatedFirstTimestamp": one["firstTimestamp"], "deprecatedLastTimestamp": one["lastTimestamp"],
                  "deprecatedSource": one["source"]} for one in events]
        for one in newer:
            for name in ("involvedObject", "message", "count", "firstTimestamp", "lastTimestamp"):
                del one[name]
        self.near(self.told("newer.json", json.dumps({"apiVersion": "v1", "items": newer})), 1)

    def test_yaml_of_kubernetes(self):
        def yaml(value, indent):
            """As kubectl writes it: lists are not indented, long texts go on in the next line."""
            if isinstance(value, dict):
                return "".join(f"\n{' ' * indent}{key}:{yaml(below, indent + 2)}" for key, below in value.items())
            if isinstance(value, list):
                return "".join("\n" + " " * (indent - 2) + "- " + yaml(one, indent).lstrip() for one in value)
            return " null" if value is None else f" {json.dumps(value)}"

        events = [event(1, 0, "NodeNotReady", "node-controller", message="Node node-1 status\n      is now"),
                  event(1, 42, "NodeReady", "kubelet"), event(2, 50, "NodeNotReady", "kubelet")]
        text = yaml({"apiVersion": "v1", "items": events, "kind": "List"}, 0).lstrip()
        self.assertEqual(self.told("events.yaml", text + "\n"), (1, 0, [42]))
        nodes = [node(1, 0, "True"), node(1, 10, "Unknown"), node(1, 40, "True")]
        text = "\n---\n".join(yaml(one, 0).lstrip() for one in nodes)
        self.assertEqual(self.told("nodes.yaml", text + "\n"), (1, 0, [30]))

    def test_events_that_kubernetes_counts_together(self):
        flaps = [event(1, 600, "NodeNotReady", "node-controller", count=3, firstTimestamp=iso(0, 0)),
                 event(1, 640, "NodeReady", "kubelet", count=3, firstTimestamp=iso(20, 0))]
        found = self.told("flaps.json", json.dumps({"apiVersion": "v1", "items": flaps}))
        self.assertEqual(found[1:], (0, [20, None, 40]))

    def test_table_of_events(self):
        """The table gives ages in place of times."""
        text = """LAST SEEN            TYPE     REASON               OBJECT            MESSAGE
58s                  Normal   NodeReady            node/node-2       Node node-2 status is now: NodeReady
93s                  Normal   NodeNotReady         node/node-2       Node node-2 status is now: NodeNotReady
5m12s                Normal   NodeReady            node/node-4       Node node-4 status is now: NodeReady
6m2s                 Normal   NodeNotReady         node/node-4       Node node-4 status is now: NodeNotReady
8m                   Warning  BackOff              pod/web-1         Back-off restarting failed container
"""
        self.assertEqual(self.told("events.txt", text), (2, 0, [50, 35]))
        self.assertEqual(self.inspect("events.txt")["from"], None)
        everywhere = text.replace("\n", "\ndefault  ", 5).replace("LAST", "NAMESPACE  LAST")
        self.assertEqual(self.told("all.txt", everywhere)[:2], (2, 0))

    def test_nodes_of_kubernetes(self):
        nodes = [node(number, -99_999, "True") for number in range(1, 10)]
        for number, begin, length, _ in TRUTH:
            nodes.append((begin, node(number, begin, "Unknown")))
            if length is not None:
                nodes.append((begin + length, node(number, begin + length, "True")))
        nodes += [(5000, node(1, -99_999, "True", unschedulable=True)),
                  (5100, node(1, 5100, "Unknown", unschedulable=True)),
                  (5400, node(1, 5400, "True", unschedulable=True))]
        changes = [one for _, one in sorted(nodes[9:], key=lambda change: change[0])]
        stream = "".join(json.dumps(one, indent=4) + "\n" for one in nodes[:9] + changes)
        found = self.told("nodes.json", stream)
        # An absence of ten minutes counts as a false alarm, because nothing reports a restart.
        self.assertEqual((found[0], found[1]), (7, 2))
        self.assertEqual(self.inspect("nodes.json")["planned"], 1)
        self.assertIn("all in z", self.succeed("inspect", "nodes.json").out.replace("\n", " ")
                      if TRUTH[2][0] % 3 == TRUTH[3][0] % 3 else "all in z")

    @slow
    def test_answers_of_prometheus(self):
        labels = {number: {"__name__": "kube_node_status_condition", "condition": "Ready", "status": "true",
                           "node": f"node-{number}"} for number in range(1, 9)}
        every = [{"metric": labels[n],
                  "values": [[EPOCH + at, str(int(up_at(n, at + 0.75)))] for at in near_changes(n)]} for n in labels]
        only_down = [{**one, "values": [value for value in one["values"] if value[1] == "0"]} for one in every]
        forms = {
            "every": answer(every), "only_down": answer(only_down),
            "result alone": json.dumps(every, indent=1),
            "vectors": "".join(answer([{"metric": one["metric"], "value": value}], "vector")
                               for one in every for value in one["values"]),
            "up": answer([{"metric": {"__name__": "up", "instance": f"10.0.0.{n}:9100", "job": job},
                           "values": every[n - 1]["values"]} for n in labels for job in ("node", "kubelet")]),
            "alerts": answer([{"metric": {"__name__": "ALERTS", "alertname": "KubeNodeNotReady", "alertstate": state,
                                          "node": one["metric"]["node"]},
                               "values": [[at, "1"] for at, _ in one["values"]]}
                              for one in only_down for state in ("pending", "firing")]),
            "victoria": "".join(json.dumps({"metric": one["metric"], "values": [int(v) for _, v in one["values"]],
                                            "timestamps": [1000 * at for at, _ in one["values"]]}) + "\n"
                                for one in every),
            "grafana": json.dumps({"results": {"A": {"frames": [
                {"schema": {"fields": [{"name": "Time"}, {"name": "Value", "labels": one["metric"]}]},
                 "data": {"values": [[1000 * at for at, _ in one["values"]], [int(v) for _, v in one["values"]]]}}
                for one in every]}}}),
        }
        for name, text in forms.items():
            with self.subTest(name):
                found = self.told("answer.json", text)
                # A node that was away for ten minutes has no sign of a restart here.
                self.assertEqual(found[:2], (7, 2), found)
                for length, true in zip(found[2], LENGTHS[:5] + [600, 21]):
                    self.assertLessEqual(abs(length - true), STEP)
        starts = [{"metric": {"__name__": "node_boot_time_seconds", "node": "node-6"},
                   "values": [[EPOCH, "1700000000"], [EPOCH + 300_610, str(EPOCH + 300_590)]]}]
        self.near(self.told("booted.json", answer(every) + answer(starts)), STEP)

    def test_lease_renewals_are_heartbeats_of_every_node(self):
        """Leases are renewed every 10 s and sampled every 30 s. Half an hour has no samples."""
        silences, step = {3: (20_000, 70), 5: (50_000, 130)}, 30
        result = []
        for number in range(1, 7):
            begin, length = silences.get(number, (0, 0))
            beats = [at for at in (number + beat * 10.1 for beat in range(8000)) if not begin <= at < begin + length]
            last, values = 0, []
            for look in range(60, 80_000, step):
                while last + 1 < len(beats) and beats[last + 1] <= look:
                    last += 1
                if not 40_000 <= look < 41_800:
                    values.append([EPOCH + look, str(int(EPOCH + beats[last]))])
            result.append({"metric": {"__name__": "kube_lease_renew_time", "lease": f"node-{number}",
                                      "namespace": "kube-node-lease"}, "values": values})
        self.write("leases.json", answer(result))
        found = self.inspect("leases.json")
        self.assertEqual((found["kind"], len(found["senders"])), ("heartbeats", 6))
        for number, sender in enumerate(found["senders"], 1):
            self.assertEqual(sender["name"], f"node-{number}")
            self.assertAlmostEqual(sender["interval_s"], 10.1, delta=0.3)
            expected = [silences[number][1] + 5] if number in silences else []
            self.assertEqual(len(sender["silences_s"]), len(expected), sender)
            for length, true in zip(sender["silences_s"], expected):
                self.assertAlmostEqual(length, true, delta=step)

    def test_columns_of_grafana(self):
        times = sorted({at for number in range(1, 9) for at in near_changes(number)})
        rows = [[(BEGIN + timedelta(seconds=at)).strftime("%Y-%m-%d %H:%M:%S")]
                + [str(int(up_at(number, at))) for number in range(1, 9)] for at in times]
        for comma, above in ((",", ""), (";", "sep=;\n")):
            text = above + comma.join(['"Time"'] + [f'"node-{number}"' for number in range(1, 9)]) + "\n"
            found = self.told("panel.csv", text + "".join(comma.join(row) + "\n" for row in rows))
            self.assertEqual(found[:2], (7, 2))

    @slow
    def test_tables(self):
        def at(seconds, form="%Y-%m-%d %H:%M:%S"):
            return "" if seconds is None else (BEGIN + timedelta(seconds=seconds)).strftime(form)

        rows = [(f"web-{n}", b, None if length is None else b + length, what) for n, b, length, what in TRUTH]
        tables = {
            "node,down,up": [f"{n},{at(b)},{at(e)}" for n, b, e, _ in rows],
            "Host;Started At;Resolved At;Root cause": [
                f"{n};{at(b, '%d.%m.%Y %H:%M:%S')};{at(e, '%d.%m.%Y %H:%M:%S') or 'ongoing'};"
                + ("kernel panic" if w == "restart" else "") for n, b, e, w in rows],
            "start_time\tend_time\tserver": [f"{at(b)}\t{at(e)}\t{n}" for n, b, e, _ in rows],
            "time,node,state": [line for n, b, e, _ in rows for line in
                                [f"{at(b)},{n},DOWN"] + ([f"{at(e)},{n},up"] if e is not None else [])],
        }
        for header, lines in tables.items():
            with self.subTest(header):
                text = "Outages in March\n\n" + header + "\n" + "\n".join(lines) + "\n"
                found = self.told("outages.csv", text)
                self.assertEqual(found[:2], (6, 3) if "cause" in header else (7, 2))
        down = [(f"web-{n}", b, length) for n, b, length, what in TRUTH if what == "false"]
        for header, lines in {
                "node,time,outage": [f"{n},{at(b)},{int(length) // 60}m {length % 60:g}s" for n, b, length in down],
                "begin;node;duration_s": [f"{at(b)};{n};{length}" for n, b, length in down],
                "Time,Recovery time,Status,Host": [f"{at(b)},{at(b + length)},RESOLVED,{n}" for n, b, length in down],
                "Zeit;Knoten;Status": [line for n, b, length in down for line in
                                       (f"{at(b)};{n};Ausgefallen", f"{at(b + length)};{n};Erreichbar")],
        }.items():
            with self.subTest(header):
                self.assertEqual(self.told("outages.csv", header + "\n" + "\n".join(lines) + "\n")[:2], (6, 0))
        checks = "time,node,duration_ms\n" + "".join(f"{at(n)},web-1,{n % 7 + 2}\n" for n in range(60))
        self.assertEqual(self.inspect(self.write("checks.csv", checks))["kind"], "heartbeats")
        # All nodes are up throughout the rows that the reader samples.
        quiet = "".join(f"{at(15 * n)},1,{0 if n in (6000, 6001) else 1}\n" for n in range(7000))
        self.assertEqual(self.told("wide.csv", "Time,web-1,web-2\n" + quiet), (1, 0, [30]))
        lasted = "node,down,duration\na,2026-03-01 10:00,42\nb,2026-03-01 11:00,5m3s\n"
        self.assertEqual(self.told("lasted.csv", lasted), (2, 0, [42, 303]))

    def test_observers_and_rotated_logs(self):
        product = PRODUCTS["cassandra 3.11"]
        lines = log_of(product).splitlines(keepends=True)
        # The same log in two parts, cut within an alarm.
        self.write("a/system.log.1", "".join(lines[:5]))
        self.write("a/system.log", "".join(lines[5:]))
        self.near(self.told("a/system.log.2", lines[0], "a/system.log.1", "a/system.log"), 0)
        # Another node saw the same a little later, and one alarm more.
        late = [(n, b + 0.4, None if length is None else length - 0.5, w) for n, b, length, w in TRUTH]
        self.write("b/system.log", log_of(product, late + [(1, 40_000, 8, "false")]))
        found = self.inspect("a/system.log", "a/system.log.1", "b/system.log")
        self.assertEqual((found["false_alarms"], found["crashes"]), (7, 3))
        self.assertEqual(found["lengths_s"], LENGTHS[:2] + [8] + LENGTHS[2:])

    def test_a_log_that_nobody_knows(self):
        text = ("2026-03-01 10:00:00 peer db-1 went silent, giving up\n2026-03-01 10:00:42 peer db-1 answers again\n"
                "2026-03-01 12:00:00 peer db-2 went silent, giving up\n2026-03-01 12:01:00 peer db-2 answers again\n")
        self.assertEqual(self.told("own.log", text, "--down", "peer {node} went silent", "--up", "peer {node} answers"),
                         (2, 0, [42, 60]))
        self.refuse(2, ["inspect", "own.log", "--up", "peer {node} answers"], "--up needs --down")
        self.refuse(3, ["inspect", "own.log", "--down", "{nod} went silent"], "nothing is called {nod}", "{node}")
        self.refuse(3, ["inspect", "own.log", "--down", "{node} fell over"], "no line fits --down", "own.log:1")

    def test_a_log_of_unreachable_peers_is_no_ping(self):
        text = "".join(f"{iso(900 * n)} WARN peer web-{n} is unreachable\n"
                       f"{iso(900 * n + 7)} INFO peer web-{n} is reachable again\n" for n in range(6))
        self.assertEqual(self.told("own.log", text), (6, 0, [7] * 6))

    def test_a_removed_node_has_not_recovered(self):
        ready = {"__name__": "kube_node_status_condition", "condition": "Ready", "status": "true"}
        removed, back = series({**ready, "node": "a"}, "000"), series({**ready, "node": "b"}, "0011", 300)
        self.assertEqual(self.told("a.json", answer([removed, back])), (1, 1, [30]))
        self.assertEqual(self.told("a.json", answer([removed, series({"shows": "recoveries"}, "1" * 300)])), (0, 1, []))
        self.assertNotIn("cannot be told", flowing(self.succeed("inspect", "a.json").out))
        self.assertEqual(self.told("a.json", answer([removed, series({}, "1" * 99)])), (1, 0, [45]))
        self.assertIn("removed cannot be told from one that recovered", flowing(self.succeed("inspect", "a.json").out))

    def test_other_alerts_are_left_out(self):
        def alert(name, state, values, begin=0):
            return series({"__name__": "ALERTS", "alertname": name, "alertstate": state, "node": "a"}, values, begin)

        others = [alert(name, "firing", "1" * 9, 50) for name in ("KubePodNotReady", "NodeFilesystemSpaceFillingUp")]
        own = [alert("KubeNodeNotReady", "pending", "111"), alert("KubeNodeNotReady", "firing", "1", 3)]
        self.assertEqual(self.told("a.json", answer(own + others)), (1, 0, [60]))
        self.assertIn("left out: KubePodNotReady, NodeFilesystem", flowing(self.succeed("inspect", "a.json").err))
        self.refuse(3, ["inspect", self.write("a.json", answer(others))], "left out: KubePodNotReady")

    @slow
    def test_the_usual_value_is_the_healthy_one(self):
        for up, down in ("01", "10"):
            values = up * 40 + down * 4 + up * 400
            table = "Time,a,b\n" + "".join(f"{iso(STEP * i)},{value},{up}\n" for i, value in enumerate(values))
            brief = answer([series({"node": "a"}, down * 4), series({}, "1" * 400)])
            for text in (answer([series({"node": "a"}, values), series({"node": "b"}, up * 444)]), table, brief):
                with self.subTest(up=up, text=text[:80]):
                    self.assertEqual(self.told("x", text), (1, 0, [60]))
                    self.assertIn(f"{up} is taken for up", self.succeed("inspect", "x").err)


if __name__ == "__main__":
    main()
