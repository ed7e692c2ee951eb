"""Worlds for which no formula is known. A long ordinary run counts their false alarms."""


def lognormal(median, sigma):
    return {"lognormal": {"median": median, "sigma": sigma}}


def exponential(mean):
    return {"exponential": {"mean": mean}}


def timeouts(*values, **more):
    return [{"fixed_timeout": {"timeout": value}, **more} for value in values]


def push(to="monitor", **more):
    return {"push": {"from": "worker", "to": to, "interval": "1s", **more}}


def ping(interval, wait, **more):
    return {"pull": {"from": "monitor", "to": "worker", "interval": interval, "timeout": wait, "fall": 1, "rise": 1,
                     **more}}


def stall(nodes="worker", between="20m", length=None, **more):
    return {"stall": {"nodes": nodes, "mean_time_between": between, "length": length or exponential("1s"), **more}}


def cut(kind="partition", between="2h", length=None, **more):
    sides = {"a": "worker", "b": "monitor"} if kind == "partition" else {"from": "worker", "to": "monitor"}
    return {kind: {**sides, "mean_time_between": between, "length": length or exponential("2s"), **more}}


BURSTS = {"good_mean": "20m", "bad_mean": "2s", "loss_good": 0.01, "loss_bad": 0.7}
LOSSY = {"delay": lognormal("20ms", 0.7), "loss": 0.03}
PHI = [{"phi_normal": {"threshold": threshold, "window": 100, "min_deviation": "100ms"}} for threshold in (8, 60)] + [
    {"phi_exponential": {"threshold": 1.7, "window": 100}}]
BASE = {"name": "counted", "nodes": {"worker": 2, "monitor": 1}, "link": LOSSY, "watch": push(),
        "detectors": timeouts("2.5s", "4.2s")}

# What differs from BASE, by name.
WORLDS = {
    "phi amid everything": {"link": {**LOSSY, "loss": {"gilbert_elliott": BURSTS}}, "faults": [stall(), cut()],
                            "watch": push(jitter={"ratio": 0.1}), "detectors": PHI},
    "three monitors": {"nodes": {"worker": 1, "monitor": 3}, "link": {"loss": 0.15}, "faults": [stall()],
                       "detectors": timeouts("2.5s", "3.5s")},
    "health checks": {"watch": {"pull": {"from": "monitor", "to": "worker", "interval": "1s", "timeout": "200ms",
                                         "fall": 3}}, "faults": [stall()], "detectors": None},
    "a monitor that judges on waking": {"watch": push(on_monitor_wake="timers"), "link": {},
                                        "faults": [stall("monitor", length=lognormal("2s", 1.5))]},
    "nodes that differ": {"nodes": {"worker": 5, "monitor": 1}, "faults": [stall("worker/3")],
                          "links": [{"from": "worker/0", "to": "monitor", "loss": 0.1}]},
    "tcp": {"link": {**LOSSY, "loss": 0.1, "transport": "tcp"}, "faults": [cut()]},
    "tcp in bursts": {"link": {"loss": {"gilbert_elliott": BURSTS}, "transport": "tcp"}},
    "lost acknowledgements": {"link": {"delay": "20ms", "transport": "tcp"}, "detectors": timeouts("2.5s", "6s"),
                              "links": [{"from": "monitor", "to": "worker", "loss": 0.2}]},
    "pings over tcp": {"link": {**LOSSY, "loss": 0.1, "transport": "tcp"}, "faults": [stall(), cut()],
                       "watch": ping("2s", "3s"), "detectors": None},
    "pings after each pong": {"link": {**LOSSY, "loss": {"gilbert_elliott": BURSTS}, "transport": "tcp"},
                              "watch": ping("5s", "3s", next="after_reply"), "detectors": None},
    "in order": {"link": {"delay": {"pareto": {"scale": "20ms", "shape": 2}}, "order": "fifo"}},
    "correlated delays": {"link": {"delay": lognormal("50ms", 1), "correlation_time": "10s"},
                          "detectors": timeouts("1.5s", "2.4s")},
    "two kinds of delays": {"link": {"delay": {"mixture": [{"weight": 0.99, "of": "5ms"},
                                                           {"weight": 0.01, "of": exponential("1s")}]},
                                     "duplicate": 0.1}, "detectors": timeouts("1.5s", "2.5s")},
    "a shared uplink": {"nodes": {"worker": 1, "monitor": 3},
                        "link": {"loss": {"gilbert_elliott": {**BURSTS, "shared": "uplink"}}}},
    "checks, verdicts and trust": {"faults": [stall()], "detectors": [
        *timeouts("2s", check_every="3s"), *timeouts("1.5s", dead_after="2s"), *timeouts("1.5s", trust_after=3)]},
    "a guard": {"watch": push(on_monitor_wake="timers"), "faults": [stall("monitor", "5m"), stall()],
                "detectors": timeouts("2.5s", guard={"pause": "2s", "hold": "5s"})},
    "regular pauses": {"faults": [{"stall": {"nodes": "worker", "time_between": "7.3s", "length": "800ms"}}]},
    "a daily backup": {"faults": [{"stall": {"nodes": "worker", "at": "1m", "length": "3.5s", "every": "1234567ms"}}]},
    "pauses by the hour and in storms": {"faults": [
        stall(diurnal={"period": "3h", "amplitude": 0.9}),
        stall(bursty={"calm_mean": "1h", "busy_mean": "2m", "factor": 50})]},
    "hold-ups": {"faults": [cut("hold_up", "30m")]},
    "overload": {"link": {}, "faults": [{"overload": {"nodes": "worker", "mean_time_between": "30m", "growth": 2,
                                                      "length": exponential("2s")}}],
                 "detectors": timeouts("2s", "2.9s")},
    "route changes": {"link": {}, "faults": [cut("route_change", "30m", exponential("1m"),
                                                 extra={"uniform": ["1s", "4s"]})]},
    "clocks that are set": {"faults": [{"clock_step": {"nodes": "monitor", "mean_time_between": "1h",
                                                       "forward": "2s"}}],
                            "detectors": timeouts("2.5s", "3.5s", clock="wall")},
    "lost connections": {"faults": [stall()], "reconnect": {"after": "2s", "takes": exponential("2s")},
                         "detectors": timeouts("4.2s", "8s")},
    "expected arrivals": {"faults": [stall()], "detectors": [
        {"nfd_e": {"safety_margin": "2.2s", "window": 50}}, {"nfd_s": {"shift": "2.2s"}}, {"bertier": {"window": 50}},
        {"akka": {"threshold": 8, "max_sample_size": 100, "acceptable_heartbeat_pause": "2s"}}]},
    "all watch all": {"nodes": {"node": 4}, "watch": {"all_to_all": {"members": "node", "interval": "1s"}},
                      "faults": [stall("node")]},
    "a ring": {"nodes": {"node": 5}, "watch": {"ring": {"members": "node", "interval": "1s", "successors": 2}},
               "faults": [stall("node")]},
}


def scenario_of(name, **more):
    return {key: value for key, value in {**BASE, **WORLDS[name], **more}.items() if value is not None}
