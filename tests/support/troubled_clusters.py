"""Clusters whose silences follow known laws, and the records that they leave: alarms, GC logs and heartbeats.

A node beats every 2 s. It is given up if a silence and the time since its last heartbeat together pass the timeout.
"""

import math
import random
from datetime import datetime, timezone
from statistics import NormalDist

SHAPES = ("light tail", "heavy tail", "bad node", "zones", "nightly jobs", "bad weeks")
INTERVAL = 2
HOUR, DAY, WEEK, MONTH = 3600, 86400, 7 * 86400, 30 * 86400
BEGIN = 1772323200


class Lognormal:
    def __init__(self, median, sigma):
        self.law = NormalDist(-math.log(median), sigma)

    def beyond(self, length):
        return self.law.cdf(-math.log(length)) if length > 0 else 1

    def length(self, beyond):
        return math.exp(-self.law.inv_cdf(beyond))


class Pareto:
    def __init__(self, scale, shape):
        self.scale, self.shape = scale, shape

    def beyond(self, length):
        return (1 + self.shape * max(0, length) / self.scale) ** (-1 / self.shape)

    def length(self, beyond):
        return self.scale * (beyond ** -self.shape - 1) / self.shape


class Trouble:
    """Silences of each of `groups`, `hourly` times an hour while `is_on`, which holds for `share` of all time."""

    def __init__(self, law, hourly, groups, is_on=lambda at: True, share=1):
        self.law, self.hourly, self.groups, self.is_on, self.share = law, hourly, groups, is_on, share


def stamp(at):
    return datetime.fromtimestamp(BEGIN + at, timezone.utc).isoformat(timespec="milliseconds")


class Cluster:
    def __init__(self, seed, nodes):
        draw = self.draw = random.Random(seed)
        self.shape, self.nodes = SHAPES[seed % len(SHAPES)], nodes
        each = [[node] for node in range(nodes)]
        median, sigma, hourly = draw.uniform(0.6, 1.5), draw.uniform(0.6, 1), draw.uniform(2, 12)
        is_heavy = self.shape == "heavy tail"
        usual = Pareto(0.7 * median, draw.uniform(0.3, 0.55)) if is_heavy else Lognormal(median, sigma)
        self.troubles = [Trouble(usual, hourly, each)]
        if self.shape == "bad node":
            self.troubles.append(Trouble(Lognormal(1.7 * median, sigma), 2 * hourly, each[:1]))
        elif self.shape == "zones":
            zones = [list(range(first, nodes, 3)) for first in range(3)]
            self.troubles.append(Trouble(Lognormal(8 * median, sigma), 1 / draw.uniform(8, 72), zones))
        elif self.shape == "nightly jobs":
            self.troubles.append(Trouble(Lognormal(3 * median, sigma), 3 * hourly, each,
                                         lambda at: at % DAY // HOUR == 2, 1 / 24))
        elif self.shape == "bad weeks":
            offset, are_bad = draw.uniform(0, WEEK), [draw.random() < 0.2 for _ in range(10)]
            self.troubles.append(Trouble(Lognormal(2 * median, sigma), 4 * hourly, each,
                                         lambda at: are_bad[int((at + offset) // WEEK)], 0.2))

    def monthly(self, timeout):
        """The true false alarms of a node in a month, in the long run."""
        waits = [timeout - INTERVAL * (i + 0.5) / 20 for i in range(20)]
        return sum(one.hourly * one.share * sum(map(len, one.groups)) * sum(map(one.law.beyond, waits)) / len(waits)
                   for one in self.troubles) * MONTH / HOUR / self.nodes

    def shortest_timeout(self, monthly):
        low, high = INTERVAL, HOUR
        while high > 1.001 * low:
            middle = math.sqrt(low * high)
            low, high = (middle, high) if self.monthly(middle) > monthly else (low, middle)
        return high

    def silences(self, span, longer_than=0):
        """Beginning, node and length, by beginning."""
        out = []
        for one in self.troubles:
            share = one.law.beyond(longer_than)
            for group in one.groups:
                at = 0
                while (at := at + self.draw.expovariate(one.hourly * share / HOUR)) < span:
                    length = one.law.length(share * self.draw.uniform(1e-9, 1))
                    out += [(at, node, length) for node in group if one.is_on(at)]
        return sorted(out)

    def alarms(self, span, timeout):
        rows = []
        for at, node, length in self.silences(span, timeout - INTERVAL):
            wait = timeout - self.draw.uniform(0, INTERVAL)
            if length > wait:
                rows.append(f"n{node},{stamp(at + wait)},{stamp(at + length)}\n")
        return {"alarms.csv": "node,down,up\n" + "".join(rows)}

    def gc_logs(self, span):
        files = {f"gc-n{node}.log": [] for node in range(self.nodes)}
        for at, node, length in self.silences(span):
            lines = files[f"gc-n{node}.log"]
            lines.append(f"[{stamp(at + length)[:-6]}+0000][info][gc] GC({len(lines)}) Pause Full "
                         f"(G1 Compaction Pause) 900M->300M(1024M) {1000 * length:.3f}ms\n")
        return {name: "".join(lines) for name, lines in files.items()}

    def heartbeats(self, span):
        """A heartbeat that falls due in a silence leaves at its end."""
        silences, rows = self.silences(span), []
        for node in range(self.nodes):
            own = [(at, at + length) for at, who, length in reversed(silences) if who == node]
            phase, silent_until = self.draw.uniform(0, INTERVAL), 0
            beats = {}
            for number in range(span // INTERVAL):
                due = phase + number * INTERVAL
                while own and own[-1][0] <= due:
                    silent_until = max(silent_until, own.pop()[1])
                beats[max(due, silent_until)] = number
            rows += [(at, node, number) for at, number in beats.items()]
        lines = (f"{BEGIN + at:.3f},n{node},{number}\n" for at, node, number in sorted(rows))
        return {"beats.csv": "time,host,seq\n" + "".join(lines)}
