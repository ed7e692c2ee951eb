#!/usr/bin/env python3
"""A setting is read, absent or unknown, and a product refuses what its own reader would refuse."""

import json
import random

from config_forms import ABSENT, FOREIGN, HIDDEN, READ, REFUSED, REMARKS
from products import ProductTest
from program import main
from tiers import slow

# Reading is tested here, so little is simulated.
BRIEF = ["--at-most", "1000000/month", "--set", "duration=1h"]
PROBE_DEFAULTS = {"periodSeconds": 10, "timeoutSeconds": 1, "failureThreshold": 3}


def generated_probes(seed, count):
    """YAML with anchors and merges in several styles, and the settings of each probe by its name."""
    chance = random.Random(seed)
    lines, anchors, expected = [], {}, {}

    def mapping(indent):
        own = {key: chance.randint(2, 5) for key in chance.sample(sorted(PROBE_DEFAULTS), chance.randint(1, 2))}
        merged = chance.sample(sorted(anchors), min(len(anchors), chance.randint(0, 2)))
        spellings = ("{}: {}", '"{}": {}', "'{}': !!int {}", "{}: 0x{}")
        entries = [chance.choice(spellings).format(key, value) for key, value in own.items()]
        if merged:
            entries.append("<<: [" + ", ".join("*" + name for name in merged) + "]")
        entries.append("exec: {command: [sh, -c, '[ $# = 0 ] || echo \"{ periodSeconds 99']}")
        chance.shuffle(entries)
        values = {}
        for source in [anchors[name] for name in reversed(merged)] + [own]:
            values.update(source)
        if chance.random() < 0.3:
            return " {" + ", ".join(entries) + "}", values
        return "".join(f"\n{indent}{entry}  # timeoutSeconds: 98" for entry in entries), values

    for number in range(5):
        text, anchors[f"a{number}"] = mapping("  ")
        lines.append(f"x-{number}: &a{number}{text}")
    lines.append("containers:")
    for number in range(count):
        anchor = chance.choice(sorted(anchors))
        text, values = (" *" + anchor, anchors[anchor]) if chance.random() < 0.2 else mapping("    ")
        lines.append(f"- name: c{number}\n  livenessProbe:{text}")
        expected[f"c{number}"] = {key: str(value) for key, value in {**PROBE_DEFAULTS, **values}.items()}
    return "\n".join(lines) + "\n", expected


class Reading(ProductTest):
    def read(self, name, system, text, *more):
        done = self.flatline("check", self.write(name, text), *more, "--system", system, *BRIEF, "--format", "json")
        self.assertIn(done.code, (0, 10, 12), done)
        return json.loads(done.out)

    @slow
    def test_read_and_absent(self):
        for name, system, settings, text in READ + ABSENT:
            with self.subTest(file=name, text=text):
                answer = self.read(name, system, text)
                self.assertEqual({key: answer["settings"].get(key) for key in settings}, settings)

    def test_unknown(self):
        for name, system, text in HIDDEN:
            with self.subTest(file=name, text=text):
                self.assertEqual(self.read(name, system, text)["verdict"], "cannot_tell")

    def test_refused(self):
        for name, system, word, text in REFUSED:
            with self.subTest(file=name, text=text):
                self.refuse(3, ["check", self.write(name, text), "--system", system, *BRIEF], word)

    def test_remarks(self):
        for name, system, remark, text in REMARKS:
            with self.subTest(file=name):
                done = self.flatline("check", self.write(name, text), "--system", system, *BRIEF, "--why")
                self.assertIn(remark, " ".join(done.out.split()))

    def test_foreign_files_are_not_claimed(self):
        for name, text in FOREIGN:
            with self.subTest(file=name):
                self.refuse(3, ["check", self.write(name, text), *BRIEF], name)

    def test_an_included_file_that_is_given_counts(self):
        more = self.write("cluster.conf", "cluster-node-timeout 9000\n")
        answer = self.read("redis.conf", "redis-cluster", "cluster-enabled yes\ninclude /etc/cluster.conf\n", more)
        self.assertEqual(answer["settings"]["cluster-node-timeout"], "9000")

    @slow
    def test_generated_yaml(self):
        for seed in (1, 2):
            text, expected = generated_probes(seed, 12)
            blocks = self.read("pod.yaml", "kubernetes-probes", text)["blocks"]
            found = {one["block"]: {key: one["settings"][key] for key in PROBE_DEFAULTS} for one in blocks}
            self.assertEqual(found, expected, text)

    def test_limits(self):
        bomb = "a0: &a0 [x, x]\n" + "".join(f"a{n + 1}: &a{n + 1} [*a{n}, *a{n}]\n" for n in range(60))
        self.refuse(3, ["check", self.write("bomb.yaml", bomb), *BRIEF], "bomb.yaml", "aliases")
        deep = "a0: &a0 [x]\n" + "".join(f"a{n + 1}: &a{n + 1} [*a{n}]\n" for n in range(300))
        self.refuse(3, ["check", self.write("deep.yaml", deep), *BRIEF], "deep.yaml", "200")


if __name__ == "__main__":
    main()
