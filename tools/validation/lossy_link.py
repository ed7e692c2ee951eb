"""Real heartbeats over UDP, TCP and WebSockets, on a link that loses and cuts: false alarms and silences."""

import csv
import dataclasses
import functools
import gzip
import json
import math
import pathlib
import subprocess
import tempfile
from typing import Any

from lab import TRIALS

NODES, CUTS = 100, 20
EXAMPLES = ("2", "5")  # the timeouts of the sample rates, in seconds
KINDS = {"udp": "UDP", "tcp": "TCP", "tcp-nagle": "TCP with Nagle", "tcp-reno": "TCP with Reno", "ws": "`ws`"}


@dataclasses.dataclass(frozen=True)
class Rate:
    """The false alarms of one timeout."""

    row: Any
    timeout: str
    simulated: int
    simulated_hours: float

    def an_hour(self) -> tuple[float, float]:
        real = self.row["false_alarms"][self.timeout]
        return real / self.row["connection_hours"], self.simulated / self.simulated_hours

    def agrees(self) -> bool:
        """Unless a likelihood ratio rejects, at about 3 sigma, that the rates are within a factor of 2."""
        both = [(self.row["false_alarms"][self.timeout], self.row["connection_hours"]),
                (self.simulated, self.simulated_hours)]
        (few, few_hours), (many, many_hours) = sorted(both, key=lambda one: float(one[0] / one[1]))
        expected = (few + many) * 2 * many_hours / (2 * many_hours + few_hours)
        if many <= expected:
            return True
        deviance = 2 * sum(seen * math.log(seen / mean)
                           for seen, mean in ((many, expected), (few, few + many - expected)) if seen)
        return bool(deviance <= 9 * max(1, self.row["variance_over_mean"].get(self.timeout, 1)))


@dataclasses.dataclass(frozen=True)
class Silence:
    """The median and the 90 % quantile of the silence around a partition."""

    row: Any
    simulated: list[float]

    def real(self) -> list[float]:
        return [self.row["silence_s"][part] for part in ("median", "p90")]

    def agrees(self) -> bool:
        return all(1 / 1.2 <= real / simulated <= 1.2 for real, simulated in zip(self.real(), self.simulated))


@functools.cache  # the variants of TCP share a simulation
def sweep(flatline: str, scenario: str, timeouts: str) -> dict[float, int]:
    """The false alarms of each timeout."""
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "link.json").write_text(scenario, encoding="utf-8")
        done = subprocess.run([flatline, "sweep", "link.json", "--quiet", "--format", "csv", "--no-detection-csv",
                               "--down-to", "none", "--axis", f"/detectors/0/fixed_timeout/timeout={timeouts}"],
                              cwd=folder, check=True, stdout=subprocess.PIPE, text=True)
    return {float(cell["fixed_timeout.timeout_s"]): int(cell["mistakes"])
            for cell in csv.DictReader(done.stdout.splitlines()) if cell["kind"] == "fixed_timeout"}


class Link:
    """The trials at one round trip, beside the simulation."""

    def __init__(self, flatline: str, round_trip: str, name: str) -> None:
        self.flatline, self.round_trip = flatline, round_trip
        self.trials = json.loads(gzip.decompress((TRIALS / f"link-{name}.json.gz").read_bytes()))
        self.rates = [rate for row in self.trials["loss"] if row["loss"] for rate in self.rates_of(row)]
        self.silences = [self.silence_of(row) for row in self.trials["cuts"]]

    def mistakes(self, row: Any, timeouts: str, **more: Any) -> dict[float, int]:
        interval, law = f"{row['interval_s']}s", self.trials["delay"]["lognormal"]
        watch = {"push": {"from": "worker", "to": "monitor", "interval": interval}}
        if row["kind"] == "ws":  # a pong counts however late it is
            watch = {"pull": {"from": "monitor", "to": "worker", "interval": interval, "timeout": "2m"}}
        link = {"delay": {"lognormal": {"median": f"{law['median_s']}s", "sigma": law["sigma"]}},
                "loss": row.get("loss", 0), "transport": "udp" if row["kind"] == "udp" else "tcp"}
        if "bursts" in row:
            good, bad, loss_bad = row["bursts"]
            link["loss"] = {"gilbert_elliott": {"good_mean": f"{good}s", "bad_mean": f"{bad}s",
                                                "loss_good": row["loss"], "loss_bad": loss_bad}}
        scenario = {"name": "link", "nodes": {"worker": NODES, "monitor": 1}, "watch": watch, "link": link,
                    "detectors": [{"fixed_timeout": {"timeout": "3s"}}], **more}
        return sweep(self.flatline, json.dumps(scenario), timeouts)

    def rates_of(self, row: Any) -> list[Rate]:
        """Leaves out a timeout without a real false alarm, if the simulation expects less than one too."""
        hours = 3 if row["kind"] == "ws" else 12
        counts = self.mistakes(row, ",".join(f"{timeout}s" for timeout in row["false_alarms"]), duration=f"{hours}h")
        rates = [Rate(row, timeout, counts[float(timeout)], NODES * hours) for timeout in row["false_alarms"]]
        return [rate for rate in rates if rate.an_hour()[0] or rate.an_hour()[1] * row["connection_hours"] >= 1]

    def silence_of(self, row: Any) -> Silence:
        every = self.trials["cut_every_s"]
        cut = {"a": "worker", "b": "monitor", "at": "30s", "every": f"{every}s", "times": CUTS,
               "length": f"{row['cut_s']}s"}
        counts = self.mistakes(row, f"{row['interval_s'] + 0.2}s:45s:100ms", faults=[{"partition": cut}],
                               duration=f"{round(every * CUTS + 30)}s")
        return Silence(row, [min((timeout for timeout, count in counts.items() if count <= share * CUTS * NODES),
                                 default=math.inf) for share in (0.5, 0.1)])


def sender(link: Link, row: Any) -> list[str]:
    return [link.round_trip, f"{KINDS[row['kind']]}, every {row['interval_s']} s"]


def agreement(link: Link) -> list[str]:
    parts: list[list[Any]] = [[rate for rate in link.rates if rate.row["loss"] == loss] for loss in (0.02, 0.1, 0.25)]
    parts += [link.silences, [*link.rates, *link.silences]]
    return [link.round_trip, f"{link.trials['seconds'] / 60:g} min",
            *(f"{sum(one.agrees() for one in part)} of {len(part)}" for part in parts)]


def figures(rate: Rate) -> list[str]:
    return [f"{rate.an_hour()[0]:.3g} ({rate.row['false_alarms'][rate.timeout]})", f"{rate.an_hour()[1]:.3g}"]


def examples(link: Link) -> list[list[str]]:
    """A line for each sender and loss, with the timeouts of EXAMPLES side by side."""
    rates = {(rate.row["kind"], rate.row["loss"], rate.timeout): rate for rate in link.rates
             if rate.row["interval_s"] == 1}
    return [[link.round_trip, KINDS[kind], f"{100 * loss:g} %",
             *(cell for timeout in EXAMPLES for cell in figures(rates[kind, loss, timeout]))]
            for loss in (0.1, 0.25) for kind in ("tcp", "ws")]


def disagreements(link: Link) -> list[list[str]]:
    return [[*sender(link, rate.row), f"{100 * rate.row['loss']:g} %", f"{rate.timeout} s", *figures(rate)]
            for rate in link.rates if not rate.agrees()]


def compare(page: Any, lab: Any) -> None:
    links = [Link(lab.flatline, f"{ms} ms", f"{ms}ms") for ms in (60, 200)]
    bursts = Link(lab.flatline, "40 ms", "bursts")
    page.heading("TCP")
    page.text("3,250 real senders ran between two network namespaces of Linux 7.3, over UDP, TCP and the WebSocket "
              "library `ws`. A forwarder delayed each packet, and dropped it with the same chance in each direction. "
              "TCP had BBR and `TCP_NODELAY`, except for some senders with Reno or Nagle.")
    page.text("A rate of false alarms agrees unless it differs by more than a factor of 2, and by more than chance. "
              "The silence around a partition agrees if its median and its 90 % point are within 20 %.")
    page.table(["round trip", "length", "2 % loss", "10 % loss", "25 % loss", "partitions", "all"],
               map(agreement, links))
    page.text("Another trial of 12 min had a round trip of 40 ms and loss in bursts: every 60 to 90 s, 30 to 100 % of "
              f"the packets were lost for 1 to 5 s on average. {sum(rate.agrees() for rate in bursts.rates)} of its "
              f"{len(bursts.rates)} rates agree.")
    page.text("Some of the rates with a heartbeat every second, in false alarms per connection and hour, by timeout:")
    page.table(["round trip", "sender", "loss",
                *(f"{timeout} s: {side}" for timeout in EXAMPLES for side in ("real (count)", "simulated"))],
               [line for link in links for line in examples(link)])
    page.text("The silence around a partition, with a heartbeat every second over TCP:")
    page.table(["round trip", "partition", "real: median, 90 %", "simulated"],
               [[link.round_trip, f"{one.row['cut_s']} s",
                 *("{:.1f}, {:.1f} s".format(*times) for times in (one.real(), one.simulated))]
                for link in links for one in link.silences
                if (one.row["kind"], one.row["interval_s"]) == ("tcp", 1)])
    page.heading("Where the model stops agreeing", 3)
    page.text("With several heartbeats within one retransmission timeout, flatline has too few short silences: about "
              "half at 25 % loss. It allows two open segments in place of a congestion window.")
    if apart := [line for link in (*links, bursts) for line in disagreements(link)]:
        page.text("These are all rates that do not agree:")
        page.table(["round trip", "sender", "loss", "timeout", "real (count)", "simulated"], apart)
    page.text("The trials had no steady loss above 25 %, no full queues and no other traffic on the connection. They "
              "say nothing about systems other than Linux, or about rates below one in 70 hours.")
