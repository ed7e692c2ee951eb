#!/usr/bin/env python3
"""A folder stores what was swept: `verify` accepts a fresh sweep over each key that takes words."""

import json
import re

from program import SOURCE, ProgramTest, main
from protocol_values import protocol_cases
from tiers import exhaustive, slow

SHAPES = json.loads((SOURCE / "docs/scenario.schema.json").read_text())["$defs"]
CRASH = {"crash": {"nodes": "n", "mean_time_between": "10m", "down": "40s"}}


def word_axes(node, place="", shape=""):
    """The pointer and the words of each such key that the objects of a scenario have, or could have."""
    members = enumerate(node) if isinstance(node, list) else node.items() if isinstance(node, dict) else []
    for name, value in members:
        yield from word_axes(value, f"{place}/{name}", name)
    if isinstance(node, dict) and place != "/watch/session":
        for key, about in SHAPES.get(shape, {}).get("properties", {}).items():
            if "enum" in about or about.get("type") == "boolean":
                yield f"{place}/{key}", about.get("enum", ["false", "true"])


def parameters_of(name):
    """Those of a product's file, and of the file that it builds on."""
    product = json.loads(re.sub(r"(?m)^ *//.*", "", (SOURCE / f"scenarios/systems/{name}.json").read_text()))
    return {**(parameters_of(product["like"]) if "like" in product else {}), **product.get("parameters", {})}


class StoredWords(ProgramTest):
    def verify(self, source, key, words):
        """Sweeps the words that fit the rest of the scenario. False if fewer than two do."""
        short = ("--set", "duration=2m")
        words = [one for one in words if self.flatline("validate", source, *short, "--set", f"{key}={one}").code == 0]
        if len(words) < 2:
            return False
        with self.subTest(source=source, key=key):
            out = f"out-{len(list(self.folder.iterdir()))}"
            swept = self.flatline("sweep", source, *short, "--axis", f"{key}={','.join(words)}", "--out", out)
            if (source, key) == ("envoy", "/link/transport"):  # An axis cannot drop its own timers of TCP.
                self.assertIn('"tcp" stands beside the transport "udp"', swept.err)
                return False
            self.assertIn(swept.code, (0, 10), swept)
            self.succeed("verify", out)
        return True

    def sweep_protocols(self, is_wanted):
        done = set()
        for case, (world, *_) in protocol_cases().items():
            world = {**world, "faults": [CRASH], "link": {"delay": "5ms", "transport": "tcp"}}
            (protocol,) = world["watch"]
            for key, words in word_axes(world):
                if is_wanted(protocol, key) and (protocol, key) not in done:
                    if self.verify(self.write(f"{case}.json", world), key, words):
                        done.add((protocol, key))
        return done

    def sweep_product(self, name):
        resolved = json.loads(self.succeed("validate", name, "--resolved").out)
        axes = [(key, about["words"]) for key, about in parameters_of(name).items() if about and "words" in about]
        axes += word_axes({part: resolved[part] for part in ("link", "watch")})
        return sum(self.verify(name, key, words) for key, words in axes)

    @slow
    def test_the_keys_that_change_other_defaults(self):
        wanted = {("memberlist", "/watch/memberlist/profile"), ("raft", "/watch/raft/product"),
                  ("ring", "/link/transport")}
        self.assertEqual(self.sweep_protocols(lambda *one: one in wanted), wanted)
        self.assertTrue(self.verify("consul", "profile", ["lan", "wan"]))
        self.assertGreater(self.sweep_product("envoy"), 0)

    @exhaustive
    def test_every_protocol(self):
        seen = set()
        done = self.sweep_protocols(lambda *one: seen.add(one) or True)
        self.assertGreater(len(done), 80)
        # No scenario takes both styles of gossip, because one needs detectors and the other refuses them.
        self.assertEqual({key for _, key in seen - done if key.startswith("/watch")}, {"/watch/gossip/style"})

    @exhaustive
    def test_every_product(self):
        for path in sorted((SOURCE / "scenarios/systems").glob("*.json")):
            self.assertGreater(self.sweep_product(path.stem), 0, path.stem)


if __name__ == "__main__":
    main()
