"""A link between two network namespaces that delays and drops IP packets. connections.py starts it.

    python3 tools/trials/wire.py PLAN      # in the namespace of the clients

It makes the TUN devices `near` and `far`, and passes packets between them. Each client has an address of its own, and
the plan says when that address loses packets. At the end of the plan it prints how late the packets left.
"""

import fcntl
import heapq
import json
import math
import os
import pathlib
import random
import select
import socket
import struct
import sys
import time
from typing import Any

TUNSETIFF, TUN_WITHOUT_HEADER = 0x400454CA, 0x1001
SOURCE, DESTINATION = slice(12, 16), slice(16, 20)  # in the header of IPv4


def device(name: str) -> int:
    handle = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(handle, TUNSETIFF, struct.pack("16sH22x", name.encode(), TUN_WITHOUT_HEADER))
    return handle


class Wire:
    def __init__(self, plan: dict[str, Any]) -> None:
        self.near, self.far = device("near"), device("far")
        self.draw = random.Random(plan["seed"])
        self.delay = math.log(plan["delay"]["median_s"]), plan["delay"]["sigma"]
        self.troubles = {socket.inet_aton(client["address"]): (client["struck"], client["mended"], client["loss"])
                         for clients in plan["clients"] for client in clients}
        self.under_way: list[tuple[float, int, bytes]] = []
        self.packets, self.late_by_20ms, self.latest_s = 0, 0, 0.0

    def take(self, side: int) -> None:
        packet, now = os.read(side, 2048), time.time()
        client, other = (packet[SOURCE], self.far) if side == self.near else (packet[DESTINATION], self.near)
        if packet[0] >> 4 != 4 or client not in self.troubles:
            return
        struck, mended, loss = self.troubles[client]
        if not (struck <= now < mended and self.draw.random() < loss):
            heapq.heappush(self.under_way, (now + self.draw.lognormvariate(*self.delay), other, packet))

    def deliver(self) -> None:
        while self.under_way and (late := time.time() - self.under_way[0][0]) >= 0:
            _, side, packet = heapq.heappop(self.under_way)
            os.write(side, packet)
            self.packets += 1
            self.late_by_20ms += late > 0.02
            self.latest_s = max(self.latest_s, late)

    def run(self, end: float) -> None:
        while (now := time.time()) < end:
            wait = max(0.001, self.under_way[0][0] - now) if self.under_way else 0.1
            for side in select.select([self.near, self.far], [], [], wait)[0]:
                self.take(side)
            self.deliver()


def main() -> None:
    plan = json.loads(pathlib.Path(sys.argv[1]).read_text(encoding="utf-8"))
    wire = Wire(plan)
    wire.run(plan["end"])
    print(json.dumps({"packets": wire.packets, "late_by_20ms": wire.late_by_20ms, "latest_s": round(wire.latest_s, 3)}))


if __name__ == "__main__":
    main()
