#!/usr/bin/env python3
"""Every product answers tune, run and explain system: without targets, with loose ones and with impossible ones."""

from products import NAMES, ProductTest
from program import flowing, main
from tiers import exhaustive, slow


# The options, and the exit codes that they may end with: 10 says that a target is missed.
TARGETS = {
    "none": ([], (0,)),
    "loose": (["--within", "1d", "--at-most", "100000/month"], (0,)),
    "impossible": (["--within", "1ms", "--at-most", "0.001/month"], (10,)),
}

# A product whose setting cannot be changed says so in its own words.
BEGINNINGS = {"none": "Keep |You cannot change", "loose": "Keep |As it is, ",
              "impossible": "No setting meets|As it is, "}

# These watch nothing by default, so they have no setting to keep.
OFF = {"grpc"}

# These take seconds for all but loose targets.
SLOW = {"akka", "akka-cross-dc", "akka-watch", "cockroachdb-epoch", "consul", "corosync", "erlang", "etcd", "hdfs",
        "nats", "orleans", "redis-cluster", "redis-sentinel", "valkey-cluster"}

# Only simulated crashes give their detection times, and one day has too few to prove any.
TEAMS = {"consul", "corosync", "etcd", "keepalived", "kubernetes-leader-election", "mongodb", "orleans", "patroni",
         "redis-cluster", "redis-sentinel", "valkey-cluster"}


def cases(is_full):
    """All of them if `is_full`; otherwise each product takes the next kind of targets."""
    for place, name in enumerate(NAMES):
        one = "loose" if name in SLOW else list(TARGETS)[place % len(TARGETS)]
        for kind in TARGETS if is_full else [one]:
            yield name, kind


class EveryProduct(ProductTest):
    def answered(self, arguments, codes):
        done = self.flatline(*arguments)
        self.assertIn(done.code, codes, done)
        self.assertNotIn("defect", done.err)
        self.assertNotRegex(done.out, r"\bnan\b|\binf\b|\{pause_")
        return done.out

    def check_tune(self, is_full):
        for name, kind in cases(is_full):
            options, codes = TARGETS[kind]
            with self.subTest(system=name, targets=kind):
                beginning = "Set " if name in OFF and kind != "impossible" else BEGINNINGS[kind]
                self.assert_one_screen(self.answered(["tune", name, *options], codes), beginning)

    @slow
    def test_tune(self):
        self.check_tune(is_full=False)

    @exhaustive
    def test_tune_in_all_cases(self):
        self.check_tune(is_full=True)

    def check_tune_with_todays_setting(self, is_full):
        for name in NAMES if is_full else ["kubernetes", "haproxy"]:
            with self.subTest(system=name):
                today = self.explained(name)["parameters"][0]
                told = self.answered(["tune", name, "--now", f"{today['name']}={today['value']}"], (0,))
                self.assert_one_screen(told, BEGINNINGS["none"])
                self.assertIn(", current", told)

    @slow
    def test_tune_with_todays_setting(self):
        self.check_tune_with_todays_setting(is_full=False)

    @exhaustive
    def test_tune_with_todays_setting_in_all_cases(self):
        self.check_tune_with_todays_setting(is_full=True)

    def assert_one_screen(self, told, beginning):
        self.assertRegex(told, f"^({beginning})")
        self.assertRegex(flowing(told), r"It (detects 99 % of crashes within .*|has (a new leader|failed over) "
                                        r"within .* after 99 % of crashes) and survives ")
        self.assertIn("assumed", told.lower())
        self.assertLessEqual(len(told.splitlines()), 23, told)  # The prompt needs a line too.
        self.assertLessEqual(max(map(len, told.splitlines())), 80, told)

    def check_run(self, is_full):
        for name, kind in cases(is_full):
            options, codes = TARGETS[kind]
            with self.subTest(system=name, targets=kind):
                # The targets do not change what is simulated, so one run of full length is enough.
                brief = [] if (is_full or name in TEAMS) and kind == "loose" else ["--set", "duration=1d"]
                told = self.answered(["run", name, *options, *brief, "--out", f"{name}-{kind}", "-q"], codes)
                self.assertIn("detection time", told)

    @slow
    def test_run(self):
        self.check_run(is_full=False)

    @exhaustive
    def test_run_in_all_cases(self):
        self.check_run(is_full=True)

    def check_explain_system(self, is_full):
        for name in NAMES if is_full else NAMES[::3]:
            with self.subTest(system=name):
                told = self.answered(["explain", "system", name], (0,))
                for part in ("From the crash on", "Where: ", "Takes effect: ", "pause_every"):
                    self.assertIn(part, told)

    @slow
    def test_explain_system(self):
        self.check_explain_system(is_full=False)

    @exhaustive
    def test_explain_system_in_all_cases(self):
        self.check_explain_system(is_full=True)


if __name__ == "__main__":
    main()
