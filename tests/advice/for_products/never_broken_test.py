#!/usr/bin/env python3
"""tune keeps no broken setting of any product, and check never calls its lines to paste broken."""

import json
import math
import re
from collections import Counter

from gates import BROKEN, VERDICTS
from products import NAMES, ProductTest, sets
from program import main
from tiers import exhaustive, slow

HOURLY = 720  # false alarms a month
REFUSED = (2, 3)
QUICK = ("heartbeat", "flink")
MILLISECONDS = {"ms": 1, "s": 1000, "h": 3600000}


def scaled(value, factor):
    """A value as the product writes it, multiplied and rounded up; None if it is a word."""
    number = re.fullmatch(r"([\d.]+)(ms|s|h)?", value)
    if not number:
        return None
    amount = float(number[1]) * MILLISECONDS.get(number[2], 1) * factor
    return f"{max(1, math.ceil(amount))}{'ms' if number[2] else ''}"


def targets_of(told):
    """Targets that the default meets or misses only just."""
    longest, survives = told["detection_time_s"]["max"], told["survives_s"] or 1
    return [["--within", f"max:{longest:.3f}s"], ["--survives", f"{survives / 2:.3f}s"],
            ["--within", f"{2 * longest:.3f}s", "--at-most", "1/month"]]


class EveryProduct(ProductTest):
    counts = Counter()

    @classmethod
    def tearDownClass(cls):
        print(dict(cls.counts))

    def taken(self, name, setting, values):
        """The first of these values that the product takes, as KEY=VALUE."""
        for value in dict.fromkeys(filter(None, values)):
            if self.flatline("validate", name, "--set", f"{setting}={value}").code not in REFUSED:
                return [f"{setting}={value}"]
        return []

    def todays_settings(self, name, is_full):
        """The dial absurdly short, and where it barely survives a pause. In full, also long, and other settings."""
        told = self.explained(name)
        values = {one["name"]: one["value"] for one in told["parameters"]}
        dial = told["dial"]
        edge = max(0.01, 1 - (told["survives_s"] or 0) / told["detection_time_s"]["max"])
        short, long = (0.01, 0.1, 0.3, 0.5), (10, 4, 2)
        wanted = [(dial, short), (dial, (1.02 * edge, 1.3 * edge))]
        if is_full:
            others = [one for one in values if one != dial and one in told["snippet"]]
            wanted += [(dial, long)] + [(one, factors) for one in others for factors in (short, long)]
        found = [one for setting, factors in wanted
                 for one in self.taken(name, setting, [scaled(values[setting], factor) for factor in factors])]
        return list(dict.fromkeys(found))

    def assert_sound(self, name, nodes, today, targets):
        done = self.flatline("tune", name, "--now", today, *targets, "--format", "json", "-q")
        self.assertIn(done.code, (0, 10), done)
        answer = json.loads(done.out)
        told = " ".join(answer["sentences"])
        monthly = answer["false_alarms_per_node_month"]["value"] * nodes
        self.counts.update(answers=1, kept=told.startswith("Keep"), broken_today=answer["now"]["broken"],
                           broken_choice=answer["broken"])
        if monthly > HOURLY:
            self.assertTrue(answer["broken"], told)
        if answer["broken"]:
            self.assertNotIn("Keep", answer["sentences"][0])
            self.assertRegex(told, "more than one false alarm|no pause at all|No setting meets|misses")
        if answer["snippet"] and targets:
            self.assert_passes_check(name, answer, targets)

    def assert_passes_check(self, name, answer, targets):
        files = [self.write(f"pasted-{place}", one["text"]) for place, one in enumerate(answer["snippets"])]
        # ZooKeeper's timeout is an argument without a name.
        given = sets(*map("=".join, answer["setting"].items())) if name == "zookeeper" else []
        done = self.flatline("check", *files, "--system", name, *given, *targets, "-q")
        self.assertIn(done.code, VERDICTS, done)
        self.counts.update({f"pasted_{VERDICTS[done.code]}": 1})
        self.assertNotEqual(done.code, BROKEN, (answer["snippet"], done))

    def check_products(self, names, is_full=False, skipped=0):
        """Each setting is asked without a target and with the next kind of targets, or with all kinds."""
        for name in names:
            kinds = targets_of(self.explained(name))
            nodes = json.loads(self.succeed("tune", name, "--preview", "--format", "json").out)[0]["nodes"]
            for place, today in enumerate(self.todays_settings(name, is_full)[skipped:], NAMES.index(name)):
                for targets in [[], *(kinds if is_full else [kinds[place % len(kinds)]])]:
                    with self.subTest(system=name, today=today, targets=targets):
                        self.assert_sound(name, nodes, today, targets)

    @slow
    def test_borderline_values_of_some(self):
        self.check_products(QUICK, skipped=1)

    @slow
    def test_all(self):
        self.check_products(NAMES)

    @exhaustive
    def test_all_settings_with_all_targets(self):
        self.check_products(NAMES, is_full=True)


if __name__ == "__main__":
    main()
