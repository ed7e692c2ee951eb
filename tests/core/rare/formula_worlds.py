"""Worlds whose false alarms follow from formulas: one sender beats without jitter, and a fixed timeout watches it.

Each world is a pair: the keys of its scenario, and a function from a timeout to false alarms in 30 days.
Times are seconds.
"""

import math

MONTH = 30 * 86400


def time(seconds):
    return f"{round(seconds * 1e6)}us"


def losses_needed(timeout, interval):
    """So many heartbeats in a row must stay away. One that comes exactly at the deadline is late."""
    return math.ceil(timeout / interval - 1e-9) - 1


def lognormal(median, sigma):
    return ({"lognormal": {"median": time(median), "sigma": sigma}}, median * math.exp(sigma ** 2 / 2),
            lambda x: 1.0 if x <= 0 else 0.5 * math.erfc(math.log(x / median) / sigma / math.sqrt(2)))


def exponential(mean):
    return {"exponential": {"mean": time(mean)}}, mean, lambda x: math.exp(-max(x, 0) / mean)


def pareto(scale, shape):
    return ({"pareto": {"scale": time(scale), "shape": shape}}, scale * shape / (shape - 1),
            lambda x: 1.0 if x <= scale else (scale / x) ** shape)


def constant(length):
    return time(length), length, lambda x: 1.0 if x < length else 0.0


def mixture(weight, rare, usual):
    return ({"mixture": [{"weight": weight, "of": rare[0]}, {"weight": 1 - weight, "of": usual[0]}]},
            weight * rare[1] + (1 - weight) * usual[1], lambda x: weight * rare[2](x) + (1 - weight) * usual[2](x))


def over_phases(function, steps=400):
    """The mean over where a trouble begins between two heartbeats."""
    return sum(function((i + 0.5) / steps) for i in range(steps)) / steps


def watch(interval):
    return {"watch": {"push": {"from": "worker", "to": "monitor", "interval": time(interval)}}}


def independent_loss(interval, loss):
    return ({**watch(interval), "link": {"loss": loss}},
            lambda timeout: MONTH / interval * (1 - loss) * loss ** losses_needed(timeout, interval))


def bursty_loss(interval, good_mean, bad_mean, loss_good, loss_bad):
    """Gilbert and Elliott: the state at the heartbeats is a Markov chain."""
    bad = bad_mean / (good_mean + bad_mean)
    kept = math.exp(-interval * (1 / good_mean + 1 / bad_mean))

    def monthly(timeout):
        in_good, in_bad = (1 - bad) * (1 - loss_good), bad * (1 - loss_bad)
        for _ in range(losses_needed(timeout, interval)):
            now_bad = in_bad * kept + (in_good + in_bad) * bad * (1 - kept)
            in_good, in_bad = (in_good + in_bad - now_bad) * loss_good, now_bad * loss_bad
        return MONTH / interval * (in_good + in_bad)
    bursts = {"good_mean": time(good_mean), "bad_mean": time(bad_mean), "loss_good": loss_good, "loss_bad": loss_bad}
    return {**watch(interval), "link": {"loss": {"gilbert_elliott": bursts}}}, monthly


def pauses(interval, between, law):
    """A node that wakes sends at once, so the silence is the pause and the time since the last heartbeat."""
    written, mean, above = law
    fault = {"stall": {"nodes": "worker", "mean_time_between": time(between), "length": written}}
    return ({**watch(interval), "faults": [fault]},
            lambda timeout: MONTH / (between + mean) * over_phases(lambda u: above(timeout - u * interval)))


def partitions(interval, between, law, loss=0.0):
    """One cut for all workers. Heartbeats that are lost next to it lengthen the silence."""
    written, mean, above = law

    def cuts(at_least):
        return 1.0 if at_least <= 0 else over_phases(lambda u: above((at_least - 1 + u) * interval))

    def monthly(timeout):
        needed = losses_needed(timeout, interval)
        # j losses before and after the cut can lie in j + 1 ways.
        beside = sum((j + 1) * loss ** j * (1 - loss) ** 2 * cuts(max(1, needed - j)) for j in range(needed + 60))
        return MONTH / (between + mean) * beside + independent_loss(interval, loss)[1](timeout)
    fault = {"partition": {"a": "worker", "b": "monitor", "mean_time_between": time(between), "length": written}}
    return {**watch(interval), "link": {"loss": loss}, "faults": [fault]}, monthly


def late_heartbeats(interval, law):
    """A false alarm follows an arrival after which no other heartbeat arrives within the timeout."""
    written, _, above = law

    def nothing_after(delay, timeout):
        chance = 1.0
        for k in range(-40, 41 + math.ceil((delay + timeout) / interval)):
            if k != 0:
                chance *= 1 - above(delay - k * interval) + above(delay + timeout - k * interval)
        return chance

    def monthly(timeout):
        edges = [0.0] + [interval * 1e-4 * 1.02 ** i for i in range(640)]
        return MONTH / interval * sum((above(a) - above(b)) * nothing_after((a + b) / 2, timeout)
                                      for a, b in zip(edges, edges[1:]) if above(a) > above(b))
    return {**watch(interval), "link": {"delay": written}}, monthly


def both(first, second):
    """Two rare troubles, which hardly ever meet."""
    keys = {**first[0], **second[0], "faults": first[0].get("faults", []) + second[0].get("faults", [])}
    keys["link"] = max(first[0].get("link", {}), second[0].get("link", {}), key=lambda link: bool(link.get("loss")))
    return keys, lambda timeout: first[1](timeout) + second[1](timeout)


HOUR, DAY = 3600, 86400
# Name, world, timeouts.
WORLDS = [
    ("1 % loss", independent_loss(1, 0.01), [1.5, 2.5, 3, 4.5, 5.5]),
    ("20 % loss", independent_loss(0.25, 0.2), [1.1, 2.1, 2.6, 2.9, 3.1, 3.6]),
    ("60 % loss", independent_loss(1, 0.6), [5.5, 20.5, 28.5, 32.5, 36.5]),
    ("rare loss at 100 Hz", independent_loss(0.01, 1e-4), [0.015, 0.025, 0.035]),
    ("hourly bursts", bursty_loss(0.25, HOUR, 1, 0.005, 0.7), [0.6, 1.1, 2.1, 3.1, 3.6, 4.1]),
    ("frequent bursts", bursty_loss(1, 10, 2, 0.01, 0.9), [3.5, 10.5, 18.5, 22.5, 25.5, 28.5]),
    ("long weak bursts", bursty_loss(1, 7 * DAY, HOUR, 0.001, 0.3), [2.5, 4.5, 7.5, 9.5, 11.5]),
    ("outages", bursty_loss(0.5, DAY, 5, 0, 1), [1.2, 5.2, 15.2, 25.2, 30.2]),
    ("bursts shorter than a beat", bursty_loss(2, 20, 0.5, 0.001, 0.8), [3, 5, 7, 9, 11]),
    ("short pauses", pauses(1, 2 * HOUR, lognormal(0.2, 1)), [1.2, 2, 3.5, 5, 7, 10]),
    ("pauses each minute", pauses(0.1, 60, exponential(0.1)), [0.2, 0.5, 1, 1.3, 1.5]),
    ("pauses with a long tail", pauses(1, HOUR, pareto(0.1, 1.8)), [2, 5, 15, 40, 90]),
    ("pauses of one length", pauses(1, DAY, constant(3)), [2, 3.5, 3.9, 5]),
    ("two kinds of pauses", pauses(0.5, 600, mixture(1e-4, lognormal(8, 0.3), exponential(0.05))),
     [0.8, 1.2, 5, 9, 13]),
    ("monthly partitions", partitions(1, 30 * DAY, lognormal(3, 0.8)), [1.5, 3.5, 5.5, 9.5, 15.5]),
    ("yearly partitions", partitions(2, 180 * DAY, exponential(60)), [5, 15, 31, 61]),
    ("partitions amid loss", partitions(1, DAY, constant(3), 0.03), [2.5, 3.5, 4.5, 5.5, 7.5]),
    ("late heartbeats", late_heartbeats(1, lognormal(0.02, 0.6)), [1.05, 1.1, 1.2, 1.35, 1.5]),
    ("overtaking heartbeats", late_heartbeats(0.1, pareto(0.02, 2)), [0.15, 0.3, 0.45, 0.55, 0.65]),
    ("pauses and bursts", both(pauses(0.5, 6 * HOUR, lognormal(0.3, 1)), bursty_loss(0.5, DAY, 2, 0, 1)),
     [1.2, 3.2, 6.2, 10.2, 14.2]),
]
