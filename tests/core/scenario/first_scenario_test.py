#!/usr/bin/env python3
"""The short forms of a first scenario, and what its errors say."""

import json

from program import ProgramTest, digest, flowing, main, small


def cluster(nodes, everyone, members):
    return small(nodes=nodes, watch={"push": {"from": everyone, "to": everyone, "interval": "1s"}},
                 places={"rack": members[:2]}, links=[{"from": members[0], "to": everyone, "loss": 0.1}],
                 faults=[{"partition": {"a": members[:2], "b": members[2:], "mean_time_between": "5m", "length": "9s"}},
                         {"crash": {"node": members[4], "mean_time_between": "5m", "down": "20s"}}], duration="20m")


def to_monitor(**keys):
    return [{"from": "worker", "to": "monitor", **keys}]


class First(ProgramTest):
    def resolved(self, scenario, *texts):
        options = [word for text in texts for word in ("--set", text)]
        return json.loads(self.succeed("validate", self.write("s.json", scenario), "--resolved", *options).out)

    def table(self, scenario):
        return self.succeed("sweep", self.write("s.json", scenario), "--format", "csv").out

    def errors(self, **changes):
        done = self.flatline("validate", self.write("s.json", small(**changes)))
        self.assertEqual(done.code, 3, done)
        return [line for line in done.err.splitlines() if "s.json:" in line]

    def assert_one_error(self, words, **changes):
        errors = self.errors(**changes)
        self.assertEqual(len(errors), 1, errors)
        self.assertIn(words, errors[0])


class Nodes(First):
    def test_numbers_and_all_give_the_table_of_the_names(self):
        named = cluster({"node": 5}, "node", [f"node/{i}" for i in range(5)])
        self.assertEqual(self.table(cluster(5, "all", [0, 1, 2, 3, 4])), self.table(named))
        for text in ("nodes=8", "node=8", "/nodes=8"):
            short = cluster(5, "all", [0, 1, 2, 3, 4])
            short["faults"].pop()
            self.assertEqual(self.resolved(short, text)["nodes"], {"node": {"count": 8}}, text)

    def test_they_work_in_any_single_group_and_in_each_listed_protocol(self):
        def listed(members):
            return small(nodes={"db": 4}, faults=[], watch=[{"ring": {"members": members, "interval": "1s"}},
                                                            {"swim": {"members": members}}])
        self.assertEqual(self.table(listed("all")), self.table(listed("db")))

    def test_a_place_keeps_the_name_all(self):
        scenario = small(nodes={"db": 4}, faults=[], places={"all": [0, 1]},
                         watch={"ring": {"members": "all", "interval": "1s"}})
        self.assertEqual(self.resolved(scenario)["watch"]["ring"]["members"], ["db/0", "db/1"])

    def test_all_stands_for_all_groups(self):
        scenario = small(watch={"ring": {"members": "all", "interval": "1s"}})
        self.assertEqual(self.resolved(scenario)["watch"]["ring"]["members"], ["worker", "monitor"])

    def test_with_several_groups_the_error_names_them(self):
        self.assert_one_error('"worker/1"', faults=[{"crash": {"node": 1, "at": "1s"}}])
        self.assert_one_error('"node/0" to "node/4"', **cluster(5, "all", [0, 1, 2, 3, 4]) | {
            "faults": [{"crash": {"node": 5, "at": "1s"}}]})


class Links(First):
    def test_round_trip_and_jitter_give_a_range(self):
        for short, long in (({"link": {"round_trip": "80ms"}}, {"link": {"delay": "40ms"}}),
                            ({"link": {"round_trip": "80ms", "jitter": "10ms"}}, {"link": {"delay": "30ms..50ms"}}),
                            ({"link": {"delay": "5ms", "jitter": "5ms"}, "links": to_monitor(round_trip="70ms")},
                             {"link": {"delay": "0s..10ms"}, "links": to_monitor(delay="30ms..40ms")})):
            self.assertEqual(self.resolved(small(**short)), self.resolved(small(**long)))

    def test_set_replaces_either_by_the_other_and_keeps_the_jitter(self):
        expected = self.resolved(small(link={"delay": "90ms..110ms"}))
        for key in ({"delay": "20ms"}, {"round_trip": "40ms"}):
            for text in ("delay=100ms", "round_trip=200ms", "/link/delay=100ms", "/link/round_trip=200ms"):
                self.assertEqual(self.resolved(small(link={**key, "jitter": "10ms"}), text), expected, text)

    def test_the_name_jitter_is_still_that_of_sending(self):
        changed = self.resolved(small(link={"delay": "20ms", "jitter": "10ms"}), "jitter=0.2", "/link/jitter=1ms")
        self.assertEqual(changed["watch"]["push"]["jitter"]["ratio"], 0.2)
        self.assertEqual(changed["link"]["delay"], {"uniform": ["19ms", "21ms"]})

    def test_an_axis_keeps_the_jitter_also_in_the_stored_scenario(self):
        link = {"round_trip": "400ms", "jitter": "100ms"}
        means = []
        for number, axis in enumerate(({"round_trip": ["400ms", "800ms"]}, {"delay": ["200ms", "400ms"]},
                                       {"/link/jitter": ["100ms", "200ms"]})):
            self.write("s.json", small(link=link, sweep=axis))
            rows = json.loads(self.succeed("sweep", "s.json", "--out", f"r{number}", "--format", "json").out)
            means.append([row["detection_time_mean_s"] for row in rows])
            self.succeed("sweep", f"r{number}/scenario.json", "--out", f"again{number}")
            self.assertEqual(digest(self.folder / f"again{number}"), digest(self.folder / f"r{number}"))
        self.assertEqual(means[0], means[1])
        self.assertEqual(means[0][0], means[2][0])
        self.write("s.json", small(link=link, sweep={"round_trip": ["400ms", "800ms"]}))
        self.assertIn("overruled by the axis", flowing(self.succeed("sweep", "s.json", "--set", "delay=1s").err))

    def test_what_does_not_go_together_is_refused(self):
        for link, words in (({"delay": "1ms", "round_trip": "2ms"}, "has both"), ({"round_trip": 80}, "has no unit"),
                            ({"jitter": "1ms"}, "no delay"), ({"delay": "1ms", "jitter": "2ms"}, "at most 1ms"),
                            ({"delay": "1ms..9ms", "jitter": "1ms"}, "varies already"),
                            ({"delay": 5, "jitter": "2ms"}, "has no unit")):
            self.assert_one_error(words, link=link)
        self.assert_one_error("so does the axis", sweep={"delay": ["1ms", "2ms"], "round_trip": ["1ms", "2ms"]})


class Errors(First):
    def test_a_common_guess_gets_one_error_that_says_what_to_write(self):
        self.assert_one_error('"pull": {"from"', sweep={"interval": ["1s", "2s"]},
                              watch={"ping": {"from": "monitor", "to": "worker", "interval": "1s"}})
        self.assert_one_error('{"nfd_e": {"safety_margin"', detectors=[{"chen": {"alpha": "1s"}}],
                              sweep={"alpha": ["1s", "2s"]})
        self.assert_one_error('Take "phi_exponential" if', detectors=[{"phi_accrual": {}}], sweep={"threshold": [1, 2]})
        self.assert_one_error('or "suspicion"', watch={"swim": {"members": "worker"}}, sweep={"timeout": ["1s", "2s"]})
        self.assert_one_error('expected "round_trip"', links=to_monitor(rtt="2ms", jitter="1ms"))
        self.assert_one_error("interval + timeout <= 60s", link={"idle_timeout": "60s"})

    def test_a_misspelt_key_is_not_missing_too(self):
        self.assert_one_error('"members"', watch={"ring": {"nodes": "worker", "interval": "1s"}})
        self.assert_one_error('"safety_margin"', detectors=[{"nfd_e": {"alpha": "1s"}}], sweep={"alpha": ["1s", "2s"]})
        self.assertEqual(len(self.errors(watch={"ring": {"nodes": "worker"}}, sweep={"timeot": ["1s"]})), 3)


if __name__ == "__main__":
    main()
