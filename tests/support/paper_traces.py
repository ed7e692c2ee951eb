"""Traces for the tests of what goes into papers."""

import random

BEGIN_S = 1772323200


def trace(seed, count=4000, loss=0.02, jitter_s=0.03):
    """A heartbeat a second, with numbers."""
    draw = random.Random(seed)
    rows = [(BEGIN_S + i + 0.01 + draw.expovariate(1 / jitter_s), i) for i in range(count) if draw.random() > loss]
    return "seq,received_s\n" + "".join(f"{i},{at:.6f}\n" for at, i in sorted(rows))
