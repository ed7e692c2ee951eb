#!/usr/bin/env python3
"""--set beside axes and listed ways: it applies, or flatline says that it does not."""

import json

from program import ProgramTest, flowing, main, small

PUSH = {"push": {"from": "worker", "to": "monitor", "interval": "1s"}}
PULL = {"pull": {"from": "monitor", "to": "worker", "interval": "1s", "timeout": "500ms"}}
SWIM = {"swim": {"members": "worker", "period": "1s"}}


def sets(*texts):
    return [word for text in texts for word in ("--set", text)]


def changed(way, **keys):
    return {name: {**old, **keys} for name, old in way.items()}


class Set(ProgramTest):
    def file(self, **keys):
        return self.write("s.json", small(**{"nodes": {"worker": 4, "monitor": 1}, "duration": "10m", **keys}))

    def figures(self, command, name, *texts):
        rows = json.loads(self.succeed(command, name, "--format", "json", *sets(*texts)).out)
        return [(row["label"], row["state"], row["messages_per_s"], row["detection_time_mean_s"]) for row in rows]

    def test_it_reaches_each_listed_way_that_has_the_key(self):
        for text, ways in {"interval=2s": [SWIM, changed(PUSH, interval="2s"), changed(PULL, interval="2s")],
                           "period=2s": [changed(SWIM, period="2s"), PUSH, PULL],
                           "/watch/push/from=worker/0": [SWIM, changed(PUSH, **{"from": "worker/0"}), PULL],
                           "/watch=" + json.dumps(PUSH): [PUSH],
                           "/sweep={}": [SWIM, PUSH, PULL]}.items():
            self.assertEqual(self.figures("run", self.file(watch=[SWIM, PUSH, PULL]), text),
                             self.figures("run", self.file(watch=ways)), text)
        self.refuse(2, ["run", "s.json", *sets("/watch/ring/interval=2s")], "no way")

    def test_it_reaches_into_the_values_of_any_axis(self):
        def delays(sigma):
            values = [{"lognormal": {"median": median, "sigma": sigma}} for median in ("10ms", "50ms")]
            return self.file(link={"delay": values[0]}, sweep={"delay": values})
        self.assertEqual(self.figures("sweep", delays(0.1), "sigma=1"), self.figures("sweep", delays(1)))

    def test_an_axis_above_or_below_it_is_named(self):
        name = self.file(link={"delay": {"exponential": {"mean": "5ms"}}}, sweep={"delay": ["1ms", "2ms"]})
        for text in "/link/delay/exponential/mean=9ms", '/link={"delay": "9ms"}', "round_trip=9ms":
            self.assertIn("overruled by the axis delay", flowing(self.succeed("sweep", name, *sets(text)).err))

    def test_the_values_of_the_axes_give_their_cell(self):
        ways, axes = [PUSH, PULL, SWIM], {"timeout": ["2s", "5s"], "pause": ["4s", "9s"]}
        for keys in ({"watch": ways, "sweep": axes}, {"sweep": {"watch": ways, **axes}},
                     {"sweep": {"/watch": ways, **axes}}):
            cells = self.figures("sweep", self.file(**keys))
            for way in ways:
                alone = self.figures("run", "s.json", "watch=" + json.dumps(way), "timeout=5s", "pause=9s")
                self.assertLess(set(alone), set(cells))
                self.assertEqual(len({messages for _, _, messages, _ in alone}), 1)

    def test_other_values_of_the_axes_do_not_refuse_a_cell(self):
        raft = {"raft": {"members": "worker", "heartbeat_interval": "100ms", "election_timeout": "10s"}}
        axes = {"heartbeat_interval": ["100ms", "1s"], "election_timeout": ["1s", "10s"]}
        name = self.write("s.json", {"nodes": {"worker": 3}, "duration": "10m", "watch": raft, "sweep": axes})
        self.succeed("run", name, *sets("heartbeat_interval=100ms", "election_timeout=1s"))
        self.refuse(3, ["run", name, *sets("heartbeat_interval=1s", "election_timeout=1s")], "election_timeout")


if __name__ == "__main__":
    main()
