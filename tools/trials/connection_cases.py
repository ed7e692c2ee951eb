"""The cases that connections.py plays, and the times of each connection in them."""

import dataclasses
import math
from typing import Any

SCAN = 6  # seconds between two scans of Mosquitto for silent clients
LOSSY_FOR = 200  # seconds for which one connection meets loss
GOLDEN = (math.sqrt(5) - 1) / 2  # its multiples fill a period evenly


@dataclasses.dataclass(frozen=True)
class Case:
    """Connections that each meet one trouble."""

    product: str  # socket.io or mosquitto
    interval: float  # pingInterval, or the keepalive
    wait: float  # pingTimeout, or half the keepalive
    patient: bool  # the client never gives up, and a client of MQTT pings on a fixed grid
    trouble: str  # crash, cut, loss, client pause or server pause
    amount: float  # seconds, or the share of the packets that are lost
    connections: int

    def paused(self, seconds: float) -> list[dict[str, float]]:
        """Rounds of new connections that open over one interval. A pause of their process strikes all at once."""
        least = self.interval + 3 + self.amount + self.wait + SCAN + 2
        whole_scans = SCAN * math.ceil(least / SCAN)
        rounds = max(1, int(seconds // (whole_scans + SCAN / 2)))
        period = whole_scans + SCAN / rounds  # each round meets the scan at another phase
        each = self.connections // rounds
        return [{"opens": turn * period + self.interval * (index + 0.5) / each,
                 "struck": turn * period + self.interval + 3, "mended": turn * period + self.interval + 3 + self.amount,
                 "closes": turn * period + least} for turn in range(rounds) for index in range(each)]

    def disturbed(self, seconds: float) -> list[dict[str, float]]:
        """Connections that open one after the other. The link of each fails at its own time, after a first ping."""
        verdict = self.interval + self.wait + SCAN + 2
        length, rest = {"crash": (verdict, 0), "cut": (self.amount, verdict), "loss": (LOSSY_FOR, 0)}[self.trouble]
        room = max(self.interval, seconds - (2 * self.interval + 3 + length + rest))
        times = []
        for index in range(self.connections):
            opens = room * index / self.connections
            struck = opens + 3 + self.interval * (1 + index * GOLDEN % 1)
            times.append({"opens": opens, "struck": struck, "closes": struck + length + rest,
                          "mended": struck + (1e6 if self.trouble == "crash" else length)})
        return times

    def clients(self, number: int, begin: float, seconds: float) -> list[dict[str, Any]]:
        loss = {"crash": 1, "cut": 1, "loss": self.amount}.get(self.trouble, 0)
        return [{"name": f"device-{index}", "address": f"10.{128 + number}.{index // 250}.{1 + index % 250}",
                 "loss": loss, **{key: begin + time for key, time in times.items()}}
                for index, times in enumerate(self.disturbed(seconds) if loss else self.paused(seconds))]


def socket_io(interval: float, wait: float, trouble: str, amount: float = 0, patient: bool = False,
              connections: int = 300) -> Case:
    return Case("socket.io", interval, wait, patient, trouble, amount, connections)


def mosquitto(keepalive: int, trouble: str, amount: float = 0, patient: bool = False, connections: int = 300) -> Case:
    return Case("mosquitto", keepalive, keepalive / 2, patient, trouble, amount, connections)


CASES = [
    socket_io(25, 20, "crash"),
    *(socket_io(25, 20, "client pause", length) for length in (18, 30, 40)),
    socket_io(25, 20, "server pause", 30),
    *(socket_io(25, 20, "cut", length) for length in (15, 19, 30)),
    socket_io(25, 20, "loss", 0.25, connections=1000),
    socket_io(5, 5, "loss", 0.25),
    *(socket_io(1, 1.5, "loss", loss, patient, 200) for patient in (False, True) for loss in (0.1, 0.25)),
    mosquitto(60, "crash"),
    mosquitto(4, "crash", patient=True),
    *(mosquitto(60, "client pause", length, patient=True) for length in (28, 45, 75)),
    mosquitto(60, "client pause", 45),
    *(mosquitto(60, "server pause", 45, patient) for patient in (True, False)),
    *(mosquitto(60, "cut", length, patient) for patient in (True, False) for length in (15, 25, 45)),
    mosquitto(60, "loss", 0.25, connections=1000),
    mosquitto(10, "loss", 0.25, patient=True, connections=500),
    *(mosquitto(2, "loss", loss, patient) for patient in (True, False) for loss in (0.1, 0.25)),
]
