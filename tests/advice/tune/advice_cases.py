"""Seeded small scenarios with a grid, for every way to watch. Each comes in two spellings that mean the same."""

import random
from dataclasses import dataclass, field

INIT_FORMS = ([], ["--ping"], ["--transport", "tcp"], ["--ping", "--transport", "udp"],
              ["--interval", "5s", "--timeout", "15s", "--nodes", "300"],
              ["--ping", "--interval", "10s", "--timeout", "5s", "--nodes", "50000"])
WITH_DETECTORS = ("push", "all_to_all", "ring", "tree", "cassandra", "pull beside", "list")
WAYS = (*WITH_DETECTORS, "pull", "ping", "gossip", "swim", "memberlist", "raft", "lease", "session", "quorum",
        "controller", "vrrp", "totem")
ESTIMABLE = ("push", "all_to_all", "ring", "pull beside", "pull", "ping")
KINDS = (*WAYS, *INIT_FORMS)


@dataclass
class Case:
    scenario: dict
    options: list
    keys: set = field(default_factory=set)  # that an operator chooses


def kind_of(seed):
    """A way to watch, or the options of init. Consecutive seeds go through all of them."""
    return KINDS[seed % len(KINDS)]


class Drawing:
    """`draw` decides what the scenario means, and `spell` how it is written. Times are in heartbeat intervals."""

    def __init__(self, seed, is_respelled):
        self.seed, self.is_respelled = seed, is_respelled
        self.draw, self.spell = random.Random(seed), random.Random(f"{seed} {is_respelled}")
        self.beat_ms = self.draw.choice((500, 1000, 4000))
        # The name of a node selects its random streams, as another seed would. So both spellings share it.
        self.node, self.hub = ("web_s", "accounts") if seed % 2 else ("node", "hub")
        self.axes, self.names, self.keys = {}, {}, set()

    def time(self, beats):
        ms = round(beats * self.beat_ms)
        return f"{ms / 1000}s" if self.is_respelled else f"{ms}ms"

    def times(self, *beats):
        return [self.time(one) for one in beats]

    def waits(self):
        return self.times(*(beats * self.draw.uniform(1, 1.1) for beats in (3.2, 6.2, 11.2)))

    def ordered(self, items):
        return list(items)[::-1] if self.is_respelled else list(items)

    def add_axis(self, names, values, is_setting=True):
        key = names[0].rpartition("/")[2]
        self.names[key] = self.spell.choice(names)
        self.axes[self.names[key]] = self.ordered(values)
        if is_setting:
            self.keys.add(key)

    def protocol(self, way):
        """Its name, its keys, and the key and values of its axis."""
        t, members, paces = self.time, {"members": self.node}, ("interval", self.times(1, 2))
        beats = {**members, "interval": t(1)}
        checks = {"from": self.hub, "to": self.node, "interval": t(1), "timeout": t(0.5)}
        waits = self.waits()
        return {
            "push": ("push", {"from": self.node, "to": self.hub, "interval": t(1)}, *paces),
            "all_to_all": (way, beats, *paces),
            "ring": (way, beats, *paces),
            "tree": (way, {**beats, "group": 2}, *paces),
            "cassandra": ("gossip", {**beats, "style": way}, *paces),
            "pull beside": ("pull", checks, *paces),
            "pull": (way, checks, "fall", [2, 5, 11]),
            "ping": ("pull", {**checks, "fall": 1, "rise": 1, "next": self.draw.choice(("on_grid", "after_reply"))},
                     "timeout", waits),
            "gossip": (way, {**beats, "fail_after": t(9)}, "fail_after", waits),
            "swim": (way, {**members, "period": t(1), "suspicion": t(7)}, "suspicion", waits),
            "memberlist": (way, {**members, "probe_interval": t(1), "probe_timeout": t(0.4), "gossip_interval": t(1)},
                           "suspicion_mult", [2, 6]),
            "raft": (way, {**members, "heartbeat_interval": t(0.5), "election_timeout": t(5)}, "election_timeout",
                     waits),
            "lease": (way, {"holders": self.node, "grantors": self.hub, "ttl": t(9)}, "ttl", waits),
            "session": (way, {"clients": self.node, "servers": self.hub, "timeout": t(9), "tick": t(1)}, "timeout",
                        waits),
            "quorum": (way, {"monitors": self.hub, "of": self.node, "votes": 1, "timeout": t(9)}, "timeout", waits),
            "controller": (way, {"controller": self.hub, "nodes": self.node, "interval": t(1), "check_every": t(1),
                                 "grace": t(9), "evict": {"toleration": t(5)}}, "grace", waits),
            "vrrp": (way, {**members, "advert_interval": t(1)}, "down_timer_adverts", [3, 6, 11]),
            "totem": (way, {**members, "token": t(5)}, "token", waits),
        }[way]

    def watch(self, way):
        if way == "list":
            self.keys.add("watch")
            ways = ["push", *self.draw.sample(("ring", "pull", "swim", "gossip"), 2)]
            return self.ordered(dict([self.protocol(one)[:2]]) for one in ways)
        name, keys, key, values = self.protocol(way)
        if way not in WITH_DETECTORS or self.draw.random() < 0.6:
            self.add_axis([f"/watch/{name}/{key}", key], values)
        return {name: keys}

    def detectors(self, way):
        kinds = [("fixed_timeout", {"timeout": self.time(3)}, self.waits())]
        if self.draw.random() < 0.4:
            kinds.append(("phi_exponential", {"threshold": 8, "window": 20}, [2, 4.25]))
        further = self.draw.choice((None, "dead_after", "check_every"))
        entries = []
        for number, (kind, keys, values) in enumerate(self.ordered(kinds)):
            dial, label = next(iter(keys)), f"mine{number}" if self.is_respelled else kind
            entries.append({kind: keys, "label": label})
            short = [] if way in ("pull beside", "list") else [dial]  # pull has a timeout too
            self.add_axis([f"/detectors/{number}/{kind}/{dial}", f"{label}.{dial}", *short], values)
            if further and kind == "fixed_timeout":
                entries[-1][further] = self.time(1)
                self.add_axis([f"/detectors/{number}/{further}", f"{label}.{further}"], self.times(0.3, 1.7))
        return entries

    def faults(self):
        t = self.time
        faults = [{"stall": {"nodes": self.node, "mean_time_between": t(300),
                             "length": {"exponential": {"mean": t(self.draw.uniform(0.8, 2))}}}},
                  {"crash": {"nodes": self.node, "mean_time_between": t(1500), "down": t(70)}}]
        once = {"at": t(600), "length": t(self.draw.choice((5, 9, 25)))}
        return faults + self.draw.choice(([], [], [{"stall": {"nodes": self.node, **once}}],
                                          [{"partition": {"a": f"{self.node}/0", "b": [f"{self.node}/1", self.hub],
                                                          **once}}]))

    def add_where(self):
        has_where = self.draw.random() < 0.7
        if has_where and {"timeout", "interval"} <= self.keys:
            self.axes["where"] = f"{self.names['timeout']} >= 4 * {self.names['interval']}"
        elif has_where and {"timeout", "loss"} <= set(self.names):
            self.axes["where"] = f"{self.names['timeout']} > {self.time(8)} or {self.names['loss']} == 0"

    def case(self):
        way = kind_of(self.seed)
        scenario = {"name": "gc_stalls" if self.is_respelled else "plain", "seed": self.seed,
                    "nodes": {self.node: 4, self.hub: 1}, "watch": self.watch(way), "faults": self.faults(),
                    "link": {"delay": "1ms..9ms", "loss": 0.002, "transport": "tcp" if way == "ping" else "udp"},
                    "duration": self.time(20_000)}
        if way in WITH_DETECTORS:
            scenario["detectors"] = self.detectors(way)
        if self.draw.random() < 0.4:
            self.add_axis(["/link/loss", "loss"], [0.0 if self.is_respelled else 0, 0.02], is_setting=False)
        self.add_where()
        scenario["sweep"] = dict(self.ordered(self.axes.items()))
        if way in ESTIMABLE and self.draw.random() < 0.5:
            scenario["down_to"] = "1/day"
        within = ["--within", self.draw.choice(("", "mean:", "mean:")) + self.time(self.draw.choice((5, 20, 40, 40)))]
        at_most = ["--at-most", f"{self.draw.choice((20_000, 60_000)) // self.beat_ms}/day"]
        targets = self.draw.choice(([within, at_most], [within, at_most], [at_most], [within]))
        return Case(dict(self.ordered(scenario.items())), sum(self.ordered(targets), []), self.keys)
