#!/usr/bin/env python3
"""One decision on one screen: the roles of its table are true, and its next step changes the outcome."""

import json
import random
from types import SimpleNamespace

from decisions import PAUSES, TARGETS, world
from program import ProgramTest, flowing, main
from tiers import slow

RAFT = {"name": "raft", "nodes": 5, "duration": "1h", "down_to": "1/year",
        "watch": {"raft": {"members": "all", "heartbeat_interval": "100ms", "election_timeout": "1s"}},
        "link": {"round_trip": "20ms", "jitter": "5ms", "loss": 0.01},
        "faults": [{"stall": {"nodes": "all", "mean_time_between": "1h",
                              "length": {"lognormal": {"median": "100ms", "sigma": 0.8}}}}],
        "sweep": {"election_timeout": ["500ms", "1s", "2s"]}}


def with_step(options, added):
    """Each option has one value. An added one replaces those of its name, or of its key."""
    def name(option, value):
        return (option, value.split("=")[0]) if option in ("--set", "--axis") else option
    new = {name(*pair) for pair in zip(added[::2], added[1::2])}
    return [word for pair in zip(options[::2], options[1::2]) if name(*pair) not in new for word in pair] + added


def random_question(seed):
    """A small cluster with a grid that is often too coarse or too short for its targets."""
    dice = random.Random(seed)
    interval = dice.choice([1, 2, 5])
    waits = sorted(dice.sample([2, 3, 4, 6, 10, 20], dice.randint(2, 3)))
    pauses = {"stall": {"nodes": "db", "mean_time_between": dice.choice(["1h", "1d"]),
                        "length": {"exponential": {"mean": f"{interval * dice.choice([300, 600, 1000])}ms"}}}}
    scenario = world(seed=seed, faults=[pauses], nodes={"db": 3, "boss": 1}, duration="6h",
                     link={"round_trip": "20ms", "jitter": "5ms", "loss": dice.choice([0, 0.01])},
                     watch={"push": {"from": "db", "to": "boss", "interval": f"{interval}s"}},
                     sweep={"timeout": [f"{wait * interval}s" for wait in waits]},
                     down_to=dice.choice(["none", None, "1/year"]))
    options = ["--within", f"{interval * dice.choice([3, 5, 9, 15])}s", "--at-most", dice.choice(["1/day", "1/month"])]
    return scenario, options + dice.choice([[], [], ["--headroom", "1.5"], ["--prefer", "quiet"]])


class Steps(ProgramTest):
    def sweep(self, out, *options):
        done = self.flatline("sweep", "s.json", "--summary", "--no-margins", "-q", "--out", out, *options)
        self.assertIn(done.code, (0, 10), done)
        data = json.loads((self.folder / out / "conclusion.json").read_text())
        choice = data["choice"] or {}
        return SimpleNamespace(code=done.code, screen=done.out, text=flowing(done.out), data=data, choice=choice,
                               outcome=(done.code, data["estimated"], *map(choice.get, ("set", "targets", "headroom"))))

    def follow(self, name, scenario, options):
        """Gives the steps, which must end after two with a setting that is proved."""
        self.write("s.json", scenario)
        last, steps = self.sweep(f"{name}-0", *options), []
        while last.data["next"]:
            added = last.data["next"]["add"]
            self.assertIn(" ".join(added), last.text)
            steps.append(added[:added.index("--out")] if "--out" in added else added)
            self.assertLessEqual(len(steps), 2, steps)
            self.assertLessEqual(len(last.text.split()), 150, last.screen)
            options = with_step(options, steps[-1])
            then = self.sweep(f"{name}-{len(steps)}", *options)
            self.assertNotEqual(then.outcome, last.outcome, then.screen)
            last = then
        if not last.screen.startswith("Keep your current setting"):
            self.assertIn(last.choice.get("targets"), ("met", None), last.screen)
        return steps

    def test_a_grid_that_is_too_slow_gets_shorter_intervals_and_another_folder(self):
        self.write("s.json", world(watch={"push": {"from": "db", "to": "boss", "interval": "60s"}}, faults=[],
                                   sweep={"interval": ["30s", "60s"], "timeout": ["90s", "3m"]}, duration="1d"))
        first = self.sweep("mine", "--within", "5s")
        added = first.data["next"]["add"]
        self.assertEqual([word.partition("=")[0] for word in added],
                         ["--axis", "timeout", "--axis", "interval", "--out", "mine-next"])
        self.assertTrue(any(" ".join(added[:2]) in line for line in first.screen.splitlines()), first.screen)
        self.succeed("sweep", "s.json", "--within", "5s", *added)

    def test_no_limit_beyond_ten_times_the_own_is_offered(self):
        self.write("s.json", world(link={"round_trip": "4ms", "loss": 0.3}, sweep={"timeout": ["6s", "8s"]}))
        self.assertIsNone(self.sweep("r", "--within", "9s", "--at-most", "1/month").data["next"])

    def test_each_role_is_what_its_preference_chooses(self):
        self.write("s.json", world(sweep={"interval": ["2s", "5s"], "timeout": ["8s", "15s", "20s", "35s"]},
                                   down_to="1/year"))
        first = self.sweep("r", *TARGETS)
        self.assertEqual(first.data["prefer"], "safe")
        rows = {role: row["set"] for row in first.data["shortlist"] for role in row["roles"]}
        self.assertEqual(rows["now"], ["interval=5s", "timeout=15s"])
        self.assertNotEqual(rows["fastest"], rows["quietest"])
        self.assertEqual(rows["cheapest"][0], "interval=5s")
        counted = (self.folder / "r/cells.csv").stat().st_mtime_ns
        for prefer, role in ("quiet", "quietest"), ("cheap", "cheapest"), ("fast", "fastest"):
            again = self.sweep("r", *TARGETS, "--prefer", prefer)
            self.assertEqual((again.choice["set"], again.data["prefer"], again.code), (rows[role], prefer, 0))
            self.assertEqual(json.loads((self.folder / "r/scenario.json").read_text())["prefer"], prefer)
        self.assertEqual((self.folder / "r/cells.csv").stat().st_mtime_ns, counted)

    def test_the_option_overrules_the_key(self):
        self.write("s.json", world(prefer="quiet", down_to="1/year", current="none"))
        quiet = self.sweep("r", *TARGETS)
        self.assertEqual(quiet.data["prefer"], "quiet")
        fast = self.succeed("report", "r", "--prefer", "fast", "--why").out
        self.assertIn("It is the fastest of", fast)
        self.assertIn("It detects 99 % of crashes within", flowing(fast))
        self.assertNotIn("It detects", quiet.text)
        self.refuse(2, ["sweep", "s.json", "--prefer", "slow"], "fast", "quiet")
        self.refuse(2, ["sweep", "s.json", "--why", "--all"], "--why and --all contradict")

    def test_a_grid_that_is_too_short_gets_a_longer_wait(self):
        short = world(sweep={"timeout": ["8s", "10s"]}, down_to="1/year", current="none")
        steps = self.follow("r", short, list(TARGETS))
        self.assertEqual(steps, [["--axis", "timeout=8s,10s,20s"]])

    def test_targets_that_no_value_meets_get_the_nearest_limit(self):
        steps = self.follow("r", world(down_to="1/year"), ["--within", "mean:6s", "--at-most", "1/month"])
        self.assertEqual(steps, [["--within", "mean:33s"]])

    def test_no_step_lists_a_value_that_where_leaves_out(self):
        grid = {"timeout": ["8s", "60s"], "where": "timeout < 2 * interval or timeout > 50s"}
        steps = self.follow("r", world(sweep=grid, down_to="1/year"), ["--within", "40s", "--at-most", "1/month"])
        self.assertEqual(steps, [["--within", "1m1s"]])
        self.assertIn(grid["where"], (self.folder / "r-0/scenario.json").read_text())

    def test_a_count_without_an_alarm_gets_an_estimate(self):
        short = world(faults=[PAUSES], sweep={"timeout": ["50s", "60s"]})
        steps = self.follow("r", short, ["--within", "80s", "--at-most", "1/month"])
        self.assertEqual(steps, [["--down-to", "1/year"]])

    @slow
    def test_the_steps_of_random_questions_end_with_a_proved_setting(self):
        options = set()
        for seed in range(1, 17):
            with self.subTest(seed=seed):
                options |= {step[0] for step in self.follow(f"r{seed}", *random_question(seed))}
        self.assertGreaterEqual(options, {"--axis", "--down-to", "--within"})

    @slow
    def test_more_crashes_decide_the_time_of_a_team_and_change_no_table(self):
        self.write("s.json", RAFT)
        targets = ["--within", "2.3s", "--at-most", "2/month"]
        found = self.sweep("r", *targets)
        self.assertEqual((found.code, found.choice["set"]), (0, ["election_timeout=1s"]))
        tables = self.flatline("sweep", "s.json", "--out", "plain", "--format", "json")
        counted = next(row for row in json.loads(tables.out) if row["cell"] == 1 and row["state"] == "replaced")
        self.assertGreater(counted["detection_time_p99_s_hi"], 2.3)
        self.assertEqual((self.folder / "r/cells.csv").read_bytes(), (self.folder / "plain/cells.csv").read_bytes())
        self.succeed("sweep", "s.json", "--out", "plain", "-q", "-j", "1", *targets)
        self.assertEqual(*((self.folder / name / ".flatline-times").read_text() for name in ("r", "plain")))
        self.succeed("sweep", "s.json", "--summary", "--no-margins", *targets)
        again = self.flatline("sweep", "s.json", "--summary", "--no-margins", "--set", "loss=0.2", *targets)
        self.assertIn("Your last choice, election_timeout 1 s, no longer holds.", flowing(again.out))

    def test_the_where_that_an_error_proposes_is_accepted(self):
        axis = {"election_timeout": ["300ms", "500ms", "1s"]}
        self.write("s.json", {**RAFT, "sweep": axis})
        where = flowing(self.flatline("validate", "s.json").err).split('"where": "')[1].split('"')[0]
        self.write("s.json", {**RAFT, "sweep": {**axis, "where": where}, "down_to": "none", "duration": "1m"})
        for options, kept in ([], {0.5, 1}), (["--set", "heartbeat_interval=150ms"], {1}):
            rows = json.loads(self.succeed("sweep", "s.json", "--format", "json", *options).out)
            self.assertEqual({row["election_timeout_s"] for row in rows}, kept)


if __name__ == "__main__":
    main()
