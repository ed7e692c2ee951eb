#!/usr/bin/env python3
"""The conclusion promises only what it has tried. The right values come from formulas."""

import json

from decisions import PAUSES, PUSH, Deciding, timeout, world
from program import flowing, main
from tiers import slow

EVERY_SECOND = {"push": {**PUSH["push"], "interval": "1s"}}
MONTHLY = ("--at-most", "1/month")


def cut(every, length, nodes="db"):
    return {"partition": {"a": nodes, "b": "boss", "mean_time_between": every, "length": length}}


class Promises(Deciding):
    def ask(self, scenario, *options, targets=MONTHLY, command="sweep"):
        found = self.decide(scenario, *options, targets=targets, command=command)
        found.json = json.loads((found.folder / "conclusion.json").read_text())
        found.text, found.verdict = flowing(found.text), flowing(found.verdict)
        return found


class Ties(Promises):
    """With a loss of p, 3 s make 2.6e6 p^2 = 65 false alarms a month, because the third heartbeat is late."""

    def lossy(self, *timeouts, **more):
        return world(**{"watch": EVERY_SECOND, "link": {"delay": "35ms", "loss": 0.005}, "faults": [], "duration": "2h",
                        "down_to": "1/year", "sweep": {"timeout": list(timeouts)}, "prefer": "fast", "current": "none",
                        **more})

    def test_the_choice_does_not_rest_on_a_tie(self):
        found = self.ask(self.lossy("3s", "4s", "5s"), "--no-margins")
        self.assertEqual((found.choice["set"], found.code), (["timeout=4s"], 0))
        self.assertEqual([row["targets"] for row in found.rows], ["missed", "met", "met"])
        self.assertAlmostEqual(found.rows[0]["false_alarms_per_node_month"] / 65, 1, delta=0.2)
        self.assertRegex(found.text, r"a month .* > timeout 4 s 4\.1 s 0\.[34] 8 recommended")

    def test_the_table_the_answer_and_the_exit_code_agree_on_a_tie(self):
        found = self.ask(self.lossy("3s"))
        self.assertEqual((found.choice["targets"], found.rows[0]["targets"], found.code), ("missed", "missed", 10))

    def test_a_timeout_of_one_interval_is_never_chosen(self):
        found = self.ask(self.lossy("1s", "1.5s", link={"delay": "1ms"}, down_to=None), targets=("--at-most", "9/day"))
        self.assertEqual(found.choice["set"], ["timeout=1.5s"])

    def test_a_timeout_between_two_heartbeats_has_no_tie(self):
        self.assertNotIn("deadline", self.ask(self.lossy("3.5s", "4.5s"), "--no-margins").text)

    @slow
    def test_margins_count_ties_as_late(self):
        # (1 / 0.32) ^ (1 / 3) = 1.46. By the rule of the table it would be 5.
        (margin,) = self.ask(self.lossy("3s", "4s")).json["margins"]
        self.assertAlmostEqual(margin["factor"], 1.35, delta=0.11)

    @slow
    def test_headroom_counts_ties_as_late(self):
        # A cut of 1.5 s takes two heartbeats at most, and so ends on the deadline of 3 s.
        found = self.ask(self.lossy("3s", "4s", link={"delay": "1ms"}, faults=[cut("1h", "800ms")]), "--headroom", "2")
        self.assertEqual((found.choice["set"], found.choice["headroom"]), (["timeout=4s"], 2))


class WorseFaults(Promises):
    def test_a_fault_with_times_leaves_headroom_and_margins_unknown(self):
        job = {"stall": {"nodes": "db", "at": "1h", "every": "2h", "times": 5, "length": "4s"}}
        found = self.ask(world(faults=[PAUSES, job]), "--headroom", "1.5", targets=("--at-most", "9/day"))
        self.assertIsNone(found.choice["headroom"])
        self.assertIn('Headroom is not known: the pauses with "times" cannot be made worse', found.text)
        self.assertEqual([(one["factor"], one["end"]) for one in found.json["margins"] if "times" in one["trouble"]],
                         [(None, "unknown")] * 2)

    def test_no_fault_gives_no_headroom(self):
        found = self.ask(world(faults=[]), "--headroom", "2", targets=("--at-most", "9/day"))
        self.assertEqual((found.choice["targets"], found.choice["headroom"]), ("met", None))

    @slow
    def test_asking_for_more_headroom_gives_no_less(self):
        # Cuts of 2 s are outlasted up to (13.5 - 1.5) / 2 = 6 times that length, but only with a heartbeat a second.
        scenario = world(faults=[cut("2d", "1s..2s")], down_to="1/year",
                         sweep={"interval": ["1s", "5s"], "timeout": ["7.5s", "13.5s"]})
        choice = self.ask(scenario, "--headroom", "8", "--no-margins").choice
        self.assertEqual((sorted(choice["set"]), choice["headroom"]), (["interval=1s", "timeout=13.5s"], 6))

    def test_a_margin_without_a_limit_on_false_alarms_speaks_of_the_time(self):
        text = self.ask(world(sweep={"timeout": ["20s", "35s"]}), targets=("--within", "40s")).text
        self.assertIn("No target limits false alarms. The time holds", text)
        self.assertNotIn("choice holds", text)

    @slow
    def test_the_margin_of_a_counted_rate_holds_with_its_own_seed(self):
        pauses = {"stall": {"nodes": "db", "mean_time_between": "1d", "length": {"exponential": {"mean": "1s"}}}}

        def counted(factor):
            return world(name="plain", seed=1, nodes={"db": 20, "boss": 1}, watch=EVERY_SECOND, duration="30d",
                         faults=[pauses, cut(f"{round(86400 / factor)}s", {"exponential": {"mean": "2s"}})],
                         sweep={"timeout": ["5.5s"]})
        targets = ("--at-most", "10/month")
        for margin in self.ask(counted(1), targets=targets).json["margins"]:
            if (margin["trouble"], margin["aspect"]) == ("partitions", "rate") and margin["factor"]:
                worse = self.ask(counted(margin["factor"]), "--no-margins", targets=targets)
                self.assertNotEqual(worse.choice["targets"], "missed")


class Incidents(Promises):
    def incident(self, **changes):
        keys = {"nodes": {"db": 20, "boss": 1}, "watch": EVERY_SECOND, "detectors": [timeout("3.5s")], "sweep": None,
                "duration": "2h", "down_to": "1/year", **changes}
        found = self.ask(world(**keys), "--no-margins", command="run").json["incidents"]
        return found["nodes"], found["per_month"]

    @slow
    def test_the_rate_is_that_of_the_size_that_is_named(self):
        racks = {"stall": {"places": "rack", "mean_time_between": "1d", "length": "8s..20s"}}
        groups = {"nodes": {"db": 11, "web": 9, "boss": 1},
                  "watch": {"push": {**EVERY_SECOND["push"], "from": ["db", "web"]}}}
        # A cut of 14 s to 26 s takes two heartbeats of all 20 nodes in (6 + 10 / 21) / 12 of the cases.
        slowly = {"watch": {"push": {**PUSH["push"], "interval": "10s"}}, "detectors": [timeout("25s")]}
        for changes, nodes, monthly in (
                ({**groups, "faults": [cut("90d", "8s..20s", ["db", "web"]), cut("60d", "8s..20s")]}, 20, 1 / 3),
                ({"places": {"rack": {"of": "db", "size": 8}}, "faults": [racks]}, 8, 60),
                ({**slowly, "faults": [cut("6h", "14s..26s")]}, 20, 120 * 0.54)):
            found = self.incident(**changes)
            self.assertEqual(found[0], nodes)
            self.assertAlmostEqual(found[1] / monthly, 1, delta=0.15)

    @slow
    def test_loss_does_not_shrink_an_incident(self):
        self.assertEqual(self.incident(link={"loss": 0.15}, detectors=[timeout("15.5s")],
                                       faults=[cut("6h", "30s..40s")])[0], 20)


class Outlasting(Promises):
    def tripped_by(self, fault, seed, **changes):
        self.write("s.json", world(detectors=[timeout("17s")], faults=[fault], duration="15m", seed=seed, **changes))
        return json.loads(self.succeed("run", "s.json", "--format", "json").out)[0]["tripped_by"]

    def test_the_worst_phase_is_tried(self):
        # A pause that begins when a heartbeat is due adds 5 s of silence.
        for seed in range(1, 5):
            self.assertEqual([self.tripped_by({"stall": {"node": "db/0", "at": "10m", "length": length}}, seed)
                              for length in ("11.99s", "12.01s")], [None, "stall at 10m"])

    def test_a_sample_is_tripped_like_its_fleet(self):
        # The cut takes two heartbeats of most nodes, and loss takes a third of about 30 nodes.
        once = {"partition": {"a": "db", "b": "boss", "at": "10m", "length": "9s"}}
        for seed in range(1, 5):
            self.assertEqual(self.tripped_by(once, seed, nodes={"db": 4000, "boss": 1}, sample_nodes=20,
                                             link={"loss": 0.005}), "partition at 10m")


class Words(Promises):
    def test_a_fixed_timeout_says_how_many_lost_heartbeats_it_survives(self):
        for changes, said in (({"detectors": [timeout("15.1s")]}, "It survives 2 lost heartbeats in a row."),
                              ({"detectors": [timeout("15s")]}, "It survives 1 lost heartbeat in a row."),
                              ({"detectors": [timeout("15.1s")], "link": {"delay": "1ms..1s"}}, "survives 1 lost"),
                              ({"detectors": [timeout("10s")]}, "One lost heartbeat can trip it.")):
            self.assertIn(said, self.ask(world(**changes), "--no-margins", command="run").text)
        for changes in ({"link": {"transport": "tcp"}}, {"detectors": [{"phi_exponential": {"threshold": 8}}]}):
            self.assertNotIn("lost heartbeat", self.ask(world(**changes, sweep=None), command="run").text)

    def test_the_page_of_a_run_speaks_of_no_choice(self):
        found = self.ask(world(detectors=[timeout("9s"), timeout("21s")], sweep=None), command="run")
        page = (found.folder / "report.html").read_text(encoding="utf-8")
        self.assertIn("The ring marks the setting that the answer describes", page)
        self.assertNotIn("marks the choice", page)


if __name__ == "__main__":
    main()
