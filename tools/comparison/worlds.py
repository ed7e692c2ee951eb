"""Random worlds: small scenarios with every trouble that a scenario can name."""

import sys
from collections.abc import Callable
from pathlib import Path
from random import Random
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "tests/cli/scenario_keys"))
from detector_values import DETECTORS  # noqa: E402  (two values for every parameter of every detector)


def pick(draw: Random, *choices: Any) -> Any:
    return draw.choice(choices)


def delay(draw: Random) -> Any:
    return pick(draw, "5ms", {"exponential": {"mean": "40ms"}}, {"lognormal": {"median": "20ms", "sigma": 1.2}},
                {"uniform": ["1ms", "300ms"]}, {"pareto": {"scale": "10ms", "shape": 1.8}},
                {"mixture": [{"weight": 20, "of": "3ms"}, {"weight": 1, "of": "700ms"}]})


def loss(draw: Random) -> Any:
    return pick(draw, 0, 0.02, 0.3, 1 if draw.random() < 0.1 else 0.1,
                {"gilbert_elliott": {"good_mean": "30s", "bad_mean": "2s", "loss_good": 0.01, "loss_bad": 0.9}},
                {"alternating": {"good": "20s", "bad": {"exponential": {"mean": "2s"}}}})


def link(draw: Random) -> dict[str, Any]:
    out = {"delay": delay(draw), "loss": loss(draw)}
    for key, value in {"duplicate": 0.05, "order": "fifo", "transport": "tcp", "correlation_time": "5s",
                       "queue": {"bytes_per_second": 3000, "load": 0.6, "packet_bytes": 500}}.items():
        if draw.random() < 0.15:
            out[key] = value
    if out.get("transport") == "tcp":  # it brings nothing twice
        out.pop("duplicate", None)
    if "mixture" in out["delay"]:  # its delays have no order, and cannot be correlated
        out.pop("correlation_time", None)
    return out


def faults(draw: Random) -> list[dict[str, Any]]:
    def nodes() -> Any:
        return pick(draw, "w", "m", ["w/0"], ["w", "m"])

    def length() -> Any:
        return pick(draw, "300ms", "2s", {"exponential": {"mean": "1s"}}, "20s")

    def when() -> Any:
        return pick(draw, {"mean_time_between": "40s"}, {"mean_time_between": "3m"}, {"at": "20s", "every": "50s"})

    way = {"from": "w", "to": "m"}
    make: dict[str, Callable[[], dict[str, Any]]] = {
        "crash": lambda: {"nodes": nodes(), "down": length(), "mean_time_between": pick(draw, "1m", "4m")},
        "stall": lambda: {"nodes": nodes(), "length": length(), **when(),
                          "on_wake": pick(draw, "send", "skip", "burst")},
        "partition": lambda: {"a": "w", "b": "m", "length": length(), **when(),
                              "direction": pick(draw, "both", "a_to_b", "b_to_a")},
        "hold_up": lambda: {**way, "length": length(), **when()},
        "route_change": lambda: {**way, "length": length(), "extra": "300ms", **when()},
        "overload": lambda: {"nodes": nodes(), "length": length(), "growth": 0.5, **when()},
        "gray_failure": lambda: {"nodes": "w", "length": length(), **when()},
        "clock_step": lambda: {"nodes": "m", "back": "1s", "at": "30s", "every": "70s"},
    }
    return [{kind: make[kind]()} for kind in draw.sample(sorted(make), pick(draw, 0, 0, 1, 2, 3))]


def detector(draw: Random) -> dict[str, Any]:
    name = pick(draw, "fixed_timeout", "phi_normal", *sorted(DETECTORS))
    values = DETECTORS[name]
    out: dict[str, Any] = {name: {key: pick(draw, *values[key]) for key in values}}
    if draw.random() < 0.3:
        out["dead_after"] = pick(draw, "300ms", "3s")
    if draw.random() < 0.2:
        out["check_every"] = pick(draw, "100ms", "1s")
        if draw.random() < 0.4:
            out["guard"] = {"pause": "500ms", "hold": "2s"}
    if draw.random() < 0.15:
        out["clock"] = "wall"
    return out


def world(seed: int) -> dict[str, Any]:
    """A small scenario with whatever trouble the seed draws."""
    draw = Random(seed)
    push = {"from": pick(draw, "w", "w", ["w", "m"]), "to": pick(draw, "m", "m", ["w", "m"]), "interval": "200ms",
            "phase": pick(draw, "spread", "synchronised"), "on_monitor_wake": pick(draw, "drain", "timers")}
    if draw.random() < 0.5:
        push["jitter"] = {"ratio": 0.2, "of": pick(draw, "grid", "interval")}
    out = {"name": f"random {seed}", "seed": seed, "duration": "4m",
           "nodes": {"w": pick(draw, 1, 2, 3), "m": pick(draw, 1, 1, 2, 3)},
           "link": link(draw), "watch": {"push": push}, "faults": faults(draw),
           "detectors": [dict(detector(draw), label=str(i)) for i in range(pick(draw, 1, 2, 4))]}
    if draw.random() < 0.2:
        out["clocks"] = [{"nodes": pick(draw, "w", "m"), "drift_ppm": 5000, "wander_ppm": 1000}]
    return out
