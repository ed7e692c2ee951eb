"""Real Socket.IO and Mosquitto beside flatline: detection times, and disconnects by pauses, cuts and loss."""

import importlib
import sys
from collections.abc import Iterable
from typing import Any

from lab import TRIALS

sys.path.append(str(TRIALS.parents[1] / "support"))
real = importlib.import_module("real_connections")


def label(case: Any) -> str:
    name = (f"Socket.IO, {case['interval']} s + {case['wait']} s" if case["product"] == "socket.io"
            else f"Mosquitto, keepalive {case['interval']} s")
    return f"{name}, patient" if case["patient"] else name


def crashes(page: Any, flatline: str) -> None:
    def times(figures: dict[str, float]) -> str:
        return ", ".join(f"{figures[part]:.1f}" for part in ("mean", "p50", "p90")) + " s"

    page.text("A crash is a link that stays silent. The time until each end detects it, in 300 connections:")
    page.table(["case", "end", "real: mean, median, 90 %", "simulated"],
               [[label(case), end, times(seen), times(real.noticed_s(flatline, case, end))]
                for case in real.cases("crash") for end, seen in case["noticed_s"].items()])


def shares(values: Iterable[float]) -> str:
    return ", ".join(f"{100 * value:.0f}" for value in values) + " %"


def interruptions(page: Any, flatline: str) -> None:
    page.text("The share of 300 connections that one pause (SIGSTOP) or one partition ends. The real figure counts the "
              "verdicts of both ends, and flatline simulates the rule of one.")
    groups: dict[tuple[str, str, str], list[Any]] = {}
    for case in (*real.cases("pause"), *real.cases("cut")):
        groups.setdefault((label(case), case["trouble"].replace("cut", "partition"), real.judge(case)), []).append(case)
    page.table(["case", "fault", "real", "simulated", "rule of the"],
               [[name, f"{fault} of {', '.join(str(case['amount']) for case in cases)} s",
                 shares(case["disconnects"] / case["connections"] for case in cases),
                 shares(real.share_lost(flatline, case) for case in cases), end]
                for (name, fault, end), cases in groups.items()])
    page.text("One row differs by more than chance. A frozen MQTT.js counts two ticks of half a keepalive until its "
              "ping. If the pause swallows the first, the ping leaves half a keepalive after the pause. flatline "
              "sends at once. The longest safe pause is the same.")


def losses(page: Any, flatline: str) -> None:
    page.text("Disconnects per connection and hour, when packets are lost in both directions. Each real connection "
              "met the loss for 200 s, or until its first verdict.")
    page.table(["case", "loss", "real (count)", "simulated"],
               [[label(case), f"{100 * case['amount']:g} %",
                 f"{case['disconnects'] / case['hours']:.3g} ({case['disconnects']})",
                 f"{real.disconnects_an_hour(flatline, case):.3g}"] for case in real.cases("loss")])
    page.text("**At 25 % loss, flatline has too many disconnects for ping and wait:** most of all at Socket.IO's "
              "defaults. A real verdict closes the connection, and a new one starts with a short retransmission "
              "timeout. flatline keeps the old connection, whose timeout has grown, so one false alarm leads to the "
              "next.")


def compare(page: Any, lab: Any) -> None:
    source, cases = real.TRIALS["source"], real.TRIALS["cases"]
    latest = max(real.TRIALS["wire"]["latest_s"], *(case["latest_s"] for case in cases))
    page.heading("Socket.IO and Mosquitto")
    page.text(f"`tools/trials/connections.py` ran {sum(case['connections'] for case in cases):,} idle connections "
              f"between two network namespaces, at a round trip of 60 ms. The programs were Socket.IO "
              f"{source['socket.io']} over WebSockets, and Mosquitto {source['mosquitto']} with MQTT.js "
              f"{source['mqtt']}. No measured loop ran more than {latest:.2f} s late. A *patient* client was changed "
              "so that it never gives up, and with MQTT it pings on a fixed grid.")
    page.table(["end", "its rule in flatline, over `tcp`"], [
        ["Socket.IO's server", "`pull` with `next: after_reply`, `fall` 1 and `rise` 1"],
        ["Socket.IO's client", "`push`, with a timeout of `pingInterval` + `pingTimeout`"],
        ["Mosquitto", "`push`, with a timeout of 1.5 keepalives, `check_every` 6 s and `on_monitor_wake: timers`"],
        ["MQTT.js", "`pull` as above, with a wait of half a keepalive"]])
    for part in crashes, interruptions, losses:
        part(page, lab.flatline)
