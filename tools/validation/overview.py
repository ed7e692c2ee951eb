"""The table at the top of the page. Its figures are read from the sections below it, so that they cannot drift apart.

Its verdicts are written by hand: read them again when a figure changes.
"""

import re
from collections.abc import Iterable

from lossy_link import EXAMPLES

HEAD = ["subject", "agrees", "flatline beside the real system or the paper"]


def column(sections: str, heading: str, name: str, beside: str = "") -> list[str]:
    """The cells below `name`, in the first table of a section that has this column and the column `beside`."""
    section = sections.split(f"## {heading}\n")[1].split("\n## ")[0]
    for table in re.findall(r"(?:^\|.*\n?)+", section, re.MULTILINE):
        head, _, *rows = ([cell.strip() for cell in line.split("|")[1:-1]] for line in table.splitlines())
        if name in head and (beside or name) in head:
            return [row[head.index(name)] for row in rows]
    raise ValueError(f"the section '{heading}' has no column '{name}'")


def numbers(cell: str) -> list[float]:
    return [float(number) for number in re.findall(r"\d+(?:\.\d+)?", cell)]


def ratios(sections: str, heading: str, real: str, simulated: str = "simulated") -> list[float]:
    """Simulated over real, by the first number of each cell. Rows whose real figure is 0 are left out."""
    pairs = zip(column(sections, heading, real), column(sections, heading, simulated, real))
    return [numbers(ours)[0] / numbers(theirs)[0] for theirs, ours in pairs if numbers(theirs)[0]]


def off(factors: Iterable[float]) -> str:
    return f"{100 * max(abs(factor - 1) for factor in factors):.0f} %"


def lines(sections: str) -> list[list[str]]:
    def line(subject: str, heading: str, verdict: str, detail: str) -> list[str]:
        anchor = re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
        return [f"[{subject}](#{anchor})", verdict, detail]

    times, pauses, sockets = "Detection times", "The pause that is survived", "Socket.IO and Mosquitto"
    raft, logs, promises = "Elections in the Raft thesis", "Trials with logs", "Promises from a recording"
    means = "real: mean, median, 90 %"
    products = len(set(column(sections, times, "product")))
    survived = ratios(sections, pauses, "real: first with alarms", "`survives_s`")
    in_logs = ratios(sections, logs, "real: first with alarms", "`survives_s`")
    agreeing, compared = map(sum, zip(*map(numbers, column(sections, "TCP", "all"))))
    rates = [one for timeout in EXAMPLES
             for one in ratios(sections, "TCP", f"{timeout} s: real (count)", f"{timeout} s: simulated")]
    return [
        line(f"detection times of {products} products", times, "yes",
             f"Means differ by up to {off(ratios(sections, times, means))}."),
        line("pauses that are survived", pauses, "yes",
             f"`survives_s` lies below the first pause with alarms in {sum(one < 1 for one in survived)} of "
             f"{len(survived)} cases."),
        line("Kubernetes' leaders, RabbitMQ's clients", logs, "mostly",
             f"The same holds in {sum(one < 1 for one in in_logs)} of {len(in_logs)} cases. Mean times differ by up to "
             f"{off(ratios(sections, logs, 'real: mean, longest'))}."),
        line("memberlist under loss", "Memberlist in detail", "yes", "Rates of suspicions differ by up to "
             f"{off(ratios(sections, 'Memberlist in detail', 'suspicions per member and hour, real'))}."),
        line("HAProxy's checks under loss", "HAProxy on a lossy link", "yes", "Frequent false alarms differ by up to "
             f"{off(ratios(sections, 'HAProxy on a lossy link', 'real (count)'))}."),
        line("etcd, memberlist and keepalived under loss", "Teams on lossy links", "yes",
             f"Sums differ by up to {off(ratios(sections, 'Teams on lossy links', 'real'))}."),
        line("six products under loss and cuts", "Products under loss and cuts", "mostly",
             "Up to 10 % loss and under cuts, counts are within a factor of 1.5 or chance."),
        line("Redis Cluster under loss and cuts", "Redis Cluster under loss and cuts", "roughly",
             "Failovers agree. At 15 % loss, flatline has far too many suspicions."),
        line("Akka under loss and cuts", "Akka under loss and cuts", "roughly",
             "Cuts agree. At 10 to 20 % loss, real clusters had up to twice as many marks."),
        line("elections in the Raft thesis", raft, "roughly",
             f"Medians differ by up to {off(ratios(sections, raft, 'thesis: median, mean'))}."),
        line("TCP on Linux", "TCP", "roughly",
             f"{agreeing:.0f} of {compared:.0f} figures are within a factor of 2 or chance. "
             f"{sum(one < 1 for one in rates)} of {len(rates)} sample rates are too low."),
        line("Socket.IO and Mosquitto", sockets, "mostly",
             f"Mean times differ by up to {off(ratios(sections, sockets, means))}. "
             "Some pauses end too few MQTT connections."),
        line("pings at 25 % loss", sockets, "**no**",
             f"flatline has up to {max(ratios(sections, sockets, 'real (count)')):.1f} times as many disconnects."),
        line("very frequent heartbeats over TCP", "Where the model stops agreeing", "**no**",
             "flatline has too few short silences."),
        line("false alarms in Lifeguard's paper", "Lifeguard's tables", "**no**",
             "Lifeguard helps, but by other factors. Median times agree."),
        line("failovers of stacks", "Calibration of stacks", "not tested", "The model is fitted to these trials."),
        line("choices with headroom", "Headroom", "not tested", "With wrongly guessed faults, they hold in "
             f"{min(map(int, column(sections, 'Headroom', 'holds in')))} or more of 40 generated worlds."),
        line("advice from a recording", promises, "not tested",
             "In generated clusters, {} of {} verdicts `met` hold.".format(
                 *column(sections, promises, "`met` holds")[-1].split("/"))),
        ["[assumed rates of products](SYSTEMS.md#machines)", "not tested", "They rest on assumed pauses."]]
