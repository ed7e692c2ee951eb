"""Random scenarios that the estimate serves, with troubles so frequent that a long run can count their false alarms.

All times are drawn in heartbeat intervals."""

import math
import random

INTERVALS_S = (0.02, 0.2, 1, 1, 1, 5, 60)
LEARNERS = ("nfd_e", "bertier", "two_window", "phi_normal", "phi_exponential", "phi_logistic", "phi_weibull", "ed",
            "satzger_histogram", "kappa", "akka", "cassandra", "hazelcast", "chitchat")
OTHERS = ("missed_beats", "nfd_s", "nfd_u", "akka_deadline", "session", "election_timer", "health_check")
FAULTS = ("stall",) * 4 + ("partition",) * 3 + ("hold_up",) * 2 + ("crash",) * 3 + (
    "route_change", "overload", "clock_step", "gray_failure")


class World:
    def __init__(self, seed):
        self.draws = random.Random(seed)
        self.interval_s = self.pick(*INTERVALS_S)
        self.has_timetable = self.has_wrong_clocks = self.learns = False
        self.scenario = {"name": f"random-{seed}", "seed": seed}
        self.files = {}  # The text of each file that the scenario may name.
        self.add_watch()
        self.add_links()
        self.add_clocks()
        self.add_detectors()
        self.add_faults()

    # Only random() gives the same numbers in every version of Python.
    def sometimes(self, chance):
        return self.draws.random() < chance

    def pick(self, *choices):
        return choices[int(self.draws.random() * len(choices))]

    def between(self, least, most):
        """Evenly spread on a logarithmic scale."""
        return float(f"{least * (most / least) ** self.draws.random():.3g}")

    def some(self, chance, **keys):
        return {key: value for key, value in keys.items() if self.sometimes(chance)}

    def time(self, intervals):
        return f"{max(1, round(intervals * self.interval_s * 1e6))}us"

    def record(self, usual):
        name = f"{self.scenario['name']}-{len(self.files)}.txt"
        self.files[name] = "".join(self.time(usual * factor) + "\n" for factor in (0.5, 0.8, 1, 1, 2))
        return name

    def distribution(self, usual, has_tail=True):
        time = self.time
        bounded = [time(usual), {"uniform": [time(usual * 0.3), time(usual * 1.7)]},
                   {"empirical": self.record(usual)}]
        is_long = usual > 20 or usual * self.interval_s > 500  # A heavy tail would pass the longest time.
        if not has_tail:
            return self.pick(*bounded)
        return self.pick(
            *bounded, {"exponential": {"mean": time(usual)}},
            {"exponential": {"mean": time(usual / 2)}, "plus": time(usual / 2)},
            {"normal": {"mean": time(usual), "deviation": time(usual * 0.3)}},
            {"lognormal": {"median": time(usual), "sigma": self.between(0.3, 1.3)}},
            {"gamma": {"shape": self.between(0.5, 3), "scale": time(usual)}},
            {"weibull": {"shape": self.between(0.6, 2), "scale": time(usual)}},
            {"pareto": {"shape": self.between(2.6, 4) + 3 * is_long, "scale": time(usual * 0.7)}},
            {"mixture": [{"weight": 0.95, "of": time(usual / 3)},
                         {"weight": 0.05, "of": {"exponential": {"mean": time(usual * 4)}}}]})

    def good_period(self, usual):
        """Never a fixed time. Links start with a whole good period, so they would fail together early in each count."""
        drawn = self.distribution(usual)
        if isinstance(drawn, str) or "mixture" in drawn or "empirical" in drawn:
            return {"uniform": [self.time(usual * 0.3), self.time(usual * 1.7)]}
        return drawn

    def add_watch(self):
        self.way = self.pick(*["push"] * 11, *["pull"] * 4, "all_to_all", "ring", "tree")
        keys = {"interval": self.time(1), **self.some(0.1, phase="synchronised", bytes=200)}
        if self.sometimes(0.25):
            keys["jitter"] = {"ratio": self.pick(0.05, 0.2), "of": self.pick("grid", "interval")}
        if self.way in ("push", "pull"):
            nodes, monitors = self.pick(1, 1, 2, 3), self.pick(*[1] * 8, 2, 2, 3, 5)
            self.scenario["nodes"] = {"node": nodes, "monitor": monitors}
            self.monitor, self.monitors, self.pairs = "monitor", monitors, nodes * monitors
        else:
            nodes = self.pick(3, 3, 4)
            self.scenario["nodes"] = {"node": nodes}
            self.monitor, self.monitors, self.pairs = "node", nodes, nodes * (nodes - 1)
            keys["members"] = "node"
        self.nodes = nodes
        if self.way == "push":
            keys |= {"from": "node", "to": "monitor", **self.some(0.2, reports_health=True)}
        elif self.way == "pull":
            self.wait = self.between(0.1, 0.9)
            keys |= {"from": "monitor", "to": "node", "timeout": self.time(self.wait), "fall": self.pick(1, 2, 3, 4),
                     "rise": self.pick(1, 1, 2), **self.some(0.15, next="after_reply", retries=1, deep=True)}
            if "jitter" in keys:
                keys["jitter"]["ratio"] = round(self.wait / 5 / (keys["fall"] + 1), 4)
        elif self.way == "ring":
            keys["successors"] = self.pick(1, 2)
        elif self.way == "tree":
            keys |= {"group": self.pick(2, 3), "watched_by": self.pick("group", "leader")}
        if self.way != "pull":
            keys |= self.some(0.4, on_monitor_wake="drain")
        self.watch = keys
        self.scenario["watch"] = {self.way: keys}

    def loss(self):
        keys = {"loss_good": self.pick(0, 0, 0.01, 0.05), "loss_bad": self.pick(1, 1, 0.8, 0.5),
                **self.some(0.2, shared="uplink")}
        good, bad = self.between(30, 2000), self.between(0.3, 8)
        return self.pick(
            self.between(0.005, 0.2), self.between(0.005, 0.2),
            {"gilbert_elliott": {"good_mean": self.time(good), "bad_mean": self.time(bad), **keys}},
            {"alternating": {"good": self.good_period(good), "bad": self.distribution(bad), **keys}})

    def link(self):
        keys = self.some(0.1, duplicate=0.05, correlation_time=self.time(self.between(0.2, 5)),
                         queue={"bytes_per_second": 1_000_000, "buffer_bytes": 100_000})
        if self.sometimes(0.7):
            keys["delay"] = self.distribution(self.wait * self.between(0.05, 0.3) if self.way == "pull"
                                              else self.between(0.01, 0.5))
            if "mixture" in keys["delay"]:
                keys.pop("correlation_time", None)
        if self.sometimes(0.6):
            keys["loss"] = self.loss()
        return keys | self.some(0.25, order="fifo")

    def connect_anew(self, link):
        link["delay"] = self.time(self.wait / 50)  # The estimate refuses delays that can fail a check.
        link.pop("correlation_time", None)
        self.watch |= {"connection": "each_check",
                       **self.some(0.4, exchange="connect", connect_timeout=self.time(self.wait / 2),
                                   answer_timeout=self.time(self.wait * 2))}
        if self.sometimes(0.4):
            self.watch |= {"next": "after_reply", "interval_after_failure": self.time(0.5)}

    def add_links(self):
        link = self.scenario["link"] = self.link()
        self.is_tcp = 0.2 <= self.interval_s and self.sometimes(0.13)
        if self.is_tcp:
            link.pop("duplicate", None)
            link.pop("order", None)
            tcp = {"first_timeout": "300ms", "retries": 6, "longest_timeout": "30s", "redial_after": "2s",
                   "redial_least_age": "5s", "redial_pause": "100ms", "redial_attempt": "10s"}
            link |= {"transport": "tcp", **self.some(0.2, tcp=tcp)}
            if self.way == "push":
                self.watch |= self.some(0.5, questions=self.pick("from_monitors", "mutual"))
            if self.way == "pull" and self.sometimes(0.6):
                self.connect_anew(link)
        elif self.sometimes(0.2):
            rule = self.link() | {"from": "node/0", "to": self.monitor, "both_ways": self.sometimes(0.5)}
            if "correlation_time" in link and "delay" in rule or "mixture" in link.get("delay", ""):
                rule["correlation_time"] = "0s"
            for law in (rule["loss"].values() if isinstance(rule.get("loss"), dict) else ()):
                law.pop("shared", None)
            self.scenario["links"] = [rule]
        if self.sometimes(0.07):
            self.scenario["places"] = {"east": "node/0", "west": self.monitor + f"/{self.monitors - 1}"}
            self.scenario["zones"] = {"names": ["east", "west"], "jitter": self.distribution(0.02),
                                      "round_trips": [[self.time(0.01), self.time(0.08)],
                                                      [self.time(0.08), self.time(0.01)]]}

    def add_clocks(self):
        if self.sometimes(0.1):
            self.has_wrong_clocks = True
            self.scenario["clocks"] = [{"nodes": self.pick("node", self.monitor), "drift_ppm": self.pick(-300, 100),
                                        **self.some(0.4, drift_spread_ppm=50, granularity=self.time(0.01))}]
            if self.interval_s <= 1 and self.sometimes(0.3):
                self.scenario["clocks"][0]["wander_ppm"] = 0.1

    def parameters(self, kind, wait, window):
        """Settings with which the detector waits for about so many intervals."""
        time = self.time
        margin, level = time(wait - 1), round(wait / math.log(10), 3)
        normal = {"threshold": self.pick(2, 8), "window": window, "min_deviation": time(0.05),
                  "acceptable_pause": time(max(0.01, wait - 1.3))}
        return {
            "fixed_timeout": {"timeout": time(wait), **self.some(0.2, restart_on="newest")},
            "missed_beats": {"misses": round(wait), **self.some(0.3, windows="grid", up_after=2)},
            "nfd_s": {"shift": margin}, "nfd_u": {"safety_margin": margin, "expected_delay": time(0.05)},
            "nfd_e": {"safety_margin": margin, "window": window}, "bertier": {"window": window, "min_margin": margin},
            "two_window": {"safety_margin": margin, "short_window": 2, "long_window": window},
            "phi_normal": normal, "phi_logistic": normal, "phi_exponential": {"threshold": level, "window": window},
            "phi_weibull": {"threshold": wait * 4, "window": window},
            "ed": {"threshold": round(1 - math.exp(-wait), 9), "window": window},
            "satzger_histogram": {"threshold": 0.9, "window": window, "scale": round(wait, 2)},
            "kappa": {"threshold": round(wait - 1, 2), "window": window, "min_deviation": time(0.05)},
            "akka": {"max_sample_size": window, "min_std_deviation": time(0.05), "first_heartbeat_estimate": time(1),
                     "acceptable_heartbeat_pause": normal["acceptable_pause"]},
            "akka_deadline": {"acceptable_heartbeat_pause": margin, "heartbeat_interval": time(1)},
            "cassandra": {"phi_convict_threshold": level, "sample_size": window, "fd_initial_value": time(2),
                          "fd_max_interval": time(2), "max_local_pause": time(5)},
            "hazelcast": {"type": "phi-accrual", "max_no_heartbeat": time(wait), "heartbeat_interval": time(1),
                          "sample_size": window, "min_std_deviation": time(wait / 6)},
            "chitchat": {"phi_threshold": round(wait, 2), "sampling_window_size": window, "max_interval": time(10),
                         "initial_interval": time(1)},
            "session": {"timeout": time(wait), "tick": time(self.in_step or 0.53), "min_timeout": time(1),
                        "max_timeout": time(100), "after_expiry": "reopen"},
            "election_timer": {"product": self.pick("etcd", "hashicorp"), "election_timeout": time(math.ceil(wait)),
                               "heartbeat_interval": time(1)},
            "health_check": {"product": self.pick("haproxy", "kubernetes"), "interval": time(1), "timeout": time(0.5),
                             "fall": round(wait), "rise": self.pick(1, 2)}}[kind]

    def add_detectors(self):
        if self.way == "pull" and (self.sometimes(0.85) or "connection" in self.watch):
            return
        kind = self.pick("fixed_timeout", "fixed_timeout", self.pick(*LEARNERS), self.pick(*LEARNERS),
                         self.pick(*OTHERS, "session"))
        drifts = self.has_wrong_clocks or self.way == "pull" or self.watch.get("jitter", {}).get("of") == "interval"
        if kind in ("nfd_s", "nfd_u") and drifts:
            kind = "fixed_timeout"
        self.learns = kind in LEARNERS
        self.in_step = self.pick(None, 0.5, 1, 1, 2)  # The period of the monitor's timers.
        beside = self.some(0.1, dead_after=self.time(self.between(0.5, 4)), trust_after=self.pick(2, 3),
                           check_every=self.time(self.between(0.3, 2)),
                           guard={"pause": self.time(1.5), "hold": self.time(self.between(1, 5))})
        if self.in_step and kind != "session" and self.sometimes(0.25):
            beside["check_every"] = self.time(self.in_step)
        if kind == "fixed_timeout" and self.sometimes(0.3):
            beside["clock"] = "wall"
        if kind in ("missed_beats", "health_check"):
            beside.pop("trust_after", None)
        first, window = self.between(1.6, 5), self.pick(10, 30, 100)
        if self.in_step and self.sometimes(0.5):
            first = round(first)  # Only the jitter then passes the deadline, which few phases notice.
        self.scenario["detectors"] = [{kind: self.parameters(kind, wait, window), **beside, "label": f"wait {number}"}
                                      for number, wait in enumerate((first, first * 1.25, first * 1.6))]

    def when(self, may_be_set, gap=None):
        gap = gap or self.between(30, 3000)
        way = self.pick("plain", "plain", "plain", "between", "diurnal", "bursty", "set")
        if way == "set" and may_be_set and not self.has_timetable and "phase" not in self.watch:
            self.has_timetable = True
            # A period of whole intervals keeps the phase of each node.
            return {"at": self.time(7), "every": self.time(round(gap + 30) * self.pick(1, 2 ** 0.5))}
        if way == "between":
            law = self.distribution(gap)
            return {"time_between": law if isinstance(law, dict) else {"uniform": [self.time(0.1), law]}}
        keys = {"mean_time_between": self.time(gap)}
        if way == "diurnal":
            keys["diurnal"] = {"period": self.time(10_000), "peak": self.time(self.pick(1, 1, 4000)),
                               "amplitude": self.pick(0.5, 1)}
        if way == "bursty":
            keys["bursty"] = {"calm_mean": self.time(self.between(200, 2000)),
                              "busy_mean": self.time(self.between(10, 200)), "factor": self.between(5, 300)}
        return keys

    def target(self):
        if self.sometimes(0.15):
            hosts = self.pick({"of": "node", "size": 2}, ["node/0", self.monitor + f"/{self.monitors - 1}"])
            self.scenario.setdefault("places", {}).setdefault("host", hosts)
            return {"places": "host"}
        return self.pick({"nodes": "node"}, {"nodes": "node"}, {"node": "node/0"}, {"nodes": self.monitor},
                         {"node": self.monitor + f"/{self.monitors - 1}"})

    def sides(self):
        if self.monitor == "node":
            return "node/0", self.pick("node/1", ["node/1", "node/2"])
        return self.pick("node", "node/0"), self.pick("monitor", f"monitor/{self.pick(*range(self.monitors))}")

    def fault(self, kind):
        has_sides = kind in ("partition", "hold_up", "route_change")
        keys = {} if has_sides else self.target()
        usual, gap = self.between(0.2, 4) * (10 if self.sometimes(0.12) else 1), None
        if kind in ("stall", "partition", "hold_up") and self.sometimes(0.2):
            # So rare that a short run lacks it, and so long that it decides the 99th percentile.
            gap = self.between(1000, 4000)
            usual = gap * self.between(0.003, 0.06)
        keys |= self.when(has_sides or "node" in keys and self.monitor != "node", gap)
        usual = min(usual, 4) if "at" in keys and not gap else usual
        keys["length"] = self.time(usual) if "at" in keys else self.distribution(usual)
        if kind == "partition":
            keys["a"], keys["b"] = self.sides()
            keys |= self.some(0.2, direction=self.pick("a_to_b", "b_to_a"))
            keys |= {} if "at" in keys else self.some(0.3, each=True)
        elif has_sides:
            keys["from"], keys["to"] = self.sides()
            keys |= self.some(0.3, both_ways=True)
        if kind == "stall":
            keys["on_wake"] = self.pick("send", "skip", "burst")
        elif kind == "route_change":
            keys["extra"] = self.distribution(self.between(0.2, 3), has_tail=False)
        elif kind == "overload":
            keys |= {"length": keys["length"] if "at" in keys else self.distribution(usual, has_tail=False),
                     "growth": self.between(0.3, 3), "drain": self.pick(0.3, 0.7)}
        elif kind == "clock_step":
            keys[self.pick("forward", "back")] = self.time(usual)
            del keys["length"]
        return keys

    def crash(self):
        keys = self.target()
        gap = self.between(100, 10_000)
        keys |= self.when("places" not in keys and self.monitor != "node", gap)
        down, slow = min(gap / 20, self.between(0.3, 300)), self.between(0.3, 6)
        if "at" not in keys:
            keys |= {"down": self.distribution(down), **self.some(0.4, slow_start=self.distribution(slow))}
        else:
            keys |= {"recover_after": self.time(down), **self.some(0.4, slow_start=self.time(slow))}
            keys |= self.some(0.5, stagger=self.time(2)) if "nodes" in keys else {}
        return keys | self.some(0.3, notice="closed")

    def add_faults(self):
        faults = []
        for _ in range(self.pick(0, 1, 1, 2, 2, 3, 4)):
            kind = self.pick(*FAULTS)
            if kind == "gray_failure":
                faults.append({kind: self.target() | {"mean_time_between": self.time(30_000), "length": self.time(50)}})
            else:
                faults.append({kind: self.crash() if kind == "crash" else self.fault(kind)})
        if self.monitor == "monitor" and self.monitors > 1 and self.sometimes(0.4):
            cut = {**self.when(False), "length": self.distribution(self.between(1, 10))}
            faults += [{"partition": {"a": "node", "b": f"monitor/{number}", **cut}} for number in range(self.monitors)]
        self.scenario["faults"] = faults
        if any("stall" in fault for fault in faults) and self.sometimes(0.1):
            self.scenario["reconnect"] = {"after": self.time(1), "takes": self.distribution(1)}

    def intervals_for(self, heartbeats):
        """Health checks, connections and kappa cost several times as much as heartbeats."""
        has_kappa = any("kappa" in detector for detector in self.scenario.get("detectors", ()))
        return round(heartbeats / self.pairs / (10 if has_kappa else 4 if self.way == "pull" else 1 + self.is_tcp))

    def to_count(self, heartbeats):
        """The scenario for a bare count that costs about as much as so many heartbeats. Each replication has phases of
        its own, and many cycles of each fault."""
        intervals = self.intervals_for(heartbeats)
        replications = max(1, min(100, intervals // 50_000))
        return self.scenario | {"duration": self.time(intervals // replications), "replications": replications,
                                "down_to": "none"}

    def to_estimate(self, heartbeats):
        """The scenario for an estimate down to the rate at which that run has 30 false alarms of a node."""
        days = self.intervals_for(heartbeats) * self.interval_s / 86400
        return self.scenario | {"duration": self.time(20), "down_to": f"{30 / self.nodes / days:.3f}/day"}
