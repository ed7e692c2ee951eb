"""Real Socket.IO and Mosquitto over a link that delays, loses and cuts, with processes that are frozen and woken.

    python3 tools/trials/connections.py play FOLDER   # as root; 12 minutes
    python3 tools/trials/connections.py pack FOLDER   # writes tests/data/trials/connections.json

It needs `ip`, `node` and `mosquitto`, and the npm packages socket.io, socket.io-client and mqtt on NODE_PATH. Servers
and clients run in two new network namespaces, which only wire.py joins. All cases of connection_cases.py run at once,
each with a server and a process of clients. Nothing here calls flatline.
"""

import argparse
import dataclasses
import json
import os
import pathlib
import platform
import re
import signal
import statistics
import subprocess
import sys
import threading
import time
from typing import Any, Optional

import rig
from connection_cases import CASES

HERE = pathlib.Path(__file__).resolve().parent
DATA = rig.ARCHIVES.parent / "trials" / "connections.json"
SERVER = "10.77.0.2"
PRIORITY = -5  # other work on the machine must not make the loops late
START_UP = 45  # seconds in which all processes start
METHOD = ("Idle connections between two network namespaces. Each packet is delayed by itself, and lost with the same "
          "chance in each direction. Each connection meets one trouble, at an even spread of phases. A pause is "
          "SIGSTOP, and a crash is a link that stays silent. A connection counts until the first verdict of either "
          "end. A patient client never gives up, and with MQTT it pings on a fixed grid.")


def output(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout.strip()


def versions() -> dict[str, str]:
    found = {name: output("node", "-p", f"require('{name}/package.json').version")
             for name in ("socket.io", "socket.io-client", "mqtt")}
    if not all(found.values()):
        sys.exit(f"NODE_PATH lacks one of the npm packages {', '.join(found)}")
    congestion = pathlib.Path("/proc/sys/net/ipv4/tcp_congestion_control").read_text(encoding="utf-8").strip()
    return {**found, "mosquitto": output("mosquitto", "-h").split()[2], "node": output("node", "--version"),
            "linux": platform.release().partition("-")[0], "congestion control": congestion}


def make_plan(seconds: float) -> dict[str, Any]:
    source, begin = versions(), time.time() + START_UP
    # The first connection of a process loads code, so the cases begin one after the other.
    clients = [case.clients(number, begin + 0.6 * number, seconds) for number, case in enumerate(CASES)]
    return {"source": source, "seed": rig.SEED, "server": SERVER, "delay": {"median_s": 0.03, "sigma": 0.3},
            "cases": [{**dataclasses.asdict(case), "port": 7000 + number} for number, case in enumerate(CASES)],
            "clients": clients, "begin": begin, "end": max(one["closes"] for case in clients for one in case) + 2}


class Stage:
    """The namespaces and processes of one run. Each process writes NAME.jsonl."""

    def __init__(self, folder: pathlib.Path, plan: dict[str, Any]) -> None:
        self.folder, self.plan = folder, plan
        self.near, self.far = (f"flatline-{os.getpid()}-{side}" for side in ("clients", "servers"))
        self.processes: dict[str, subprocess.Popen[str]] = {}
        self.ended = threading.Event()

    def note(self, name: str, event: str, **more: Any) -> None:
        with open(self.folder / f"{name}.jsonl", "a", encoding="utf-8") as file:
            print(json.dumps({"event": event, "at": time.time(), **more}), file=file)

    def start(self, name: str, namespace: str, *command: str, errors: Optional[int] = None) -> None:
        with open(self.folder / f"{name}.jsonl", "a", encoding="utf-8") as events:
            self.processes[name] = subprocess.Popen(["ip", "netns", "exec", namespace, *command], cwd=self.folder,
                                                    stdout=events, stderr=errors, text=True, start_new_session=True)
        # Where the kernel shares the processor by session, `nice` alone counts only within the session.
        group = pathlib.Path(f"/proc/{self.processes[name].pid}/autogroup")
        if group.exists():
            group.write_text(str(PRIORITY), encoding="utf-8")

    def join(self) -> None:
        for namespace in self.near, self.far:
            subprocess.run(["ip", "netns", "add", namespace], check=True)
        self.start("wire", self.near, sys.executable, str(HERE / "wire.py"), "plan.json")
        rig.wait_for("the wire", lambda: output("ip", "-n", self.near, "link", "show", "far"), 10)
        for namespace, *lines in (
                (self.near, f"link set far netns {self.far}", "link set lo up", "link set near txqueuelen 10000 up",
                 "address add 10.77.0.1/24 dev near", "route add local 10.128.0.0/9 dev lo"),
                (self.far, "link set far txqueuelen 10000 up", f"address add {SERVER}/24 dev far",
                 "route add 10.128.0.0/9 dev far")):
            subprocess.run(["ip", "-n", namespace, "-batch", "-"], input="\n".join(lines), text=True, check=True)

    def follow_broker(self, name: str) -> None:
        """Keeps Mosquitto's log. That has only whole seconds, so each verdict gets the time at which it was read."""
        with open(self.folder / f"{name}.log", "w", encoding="utf-8", buffering=1) as log:
            for line in self.processes[name].stderr or ():
                log.write(line)
                if found := re.search(r"Client (\S+) .*exceeded timeout", line):
                    self.note(name, "verdict", client=found[1])

    def start_case(self, number: int) -> None:
        case, name = self.plan["cases"][number], f"server-{number}"
        if case["product"] == "socket.io":
            self.start(name, self.far, "node", str(HERE / "peers/server.js"), "plan.json", str(number))
        else:
            (self.folder / f"{name}.conf").write_text(f"listener {case['port']} {SERVER}\nallow_anonymous true\n",
                                                      encoding="utf-8")
            self.start(name, self.far, "mosquitto", "-c", f"{name}.conf", errors=subprocess.PIPE)
            threading.Thread(target=self.follow_broker, args=(name,), daemon=True).start()
        self.start(f"client-{number}", self.near, "node", str(HERE / "peers/clients.js"), "plan.json", str(number))

    def pause(self, number: int) -> None:
        side, _, kind = self.plan["cases"][number]["trouble"].partition(" ")
        if kind != "pause":
            return
        for times in sorted({(client["struck"], client["mended"]) for client in self.plan["clients"][number]}):
            for moment, what in zip(times, (signal.SIGSTOP, signal.SIGCONT)):
                if self.ended.wait(moment - time.time()):
                    return
                self.processes[f"{side}-{number}"].send_signal(what)
                self.note(f"signals-{number}", "late", late=time.time() - moment)

    def play(self) -> None:
        try:
            self.join()
            for number in range(len(CASES)):
                self.start_case(number)
                time.sleep(0.6 * START_UP / len(CASES))
            for number in range(len(CASES)):
                threading.Thread(target=self.pause, args=(number,)).start()
            self.processes["wire"].wait()
            gone = [name for name, process in self.processes.items() if process.poll() not in (None, 0)]
            if gone:
                sys.exit(f"these processes failed: {', '.join(gone)}")
        finally:
            self.ended.set()
            for process in self.processes.values():
                process.kill()
                process.wait()
            for namespace in self.near, self.far:
                subprocess.run(["ip", "netns", "delete", namespace], check=False)


def play(folder: pathlib.Path, seconds: float) -> None:
    plan = make_plan(seconds)
    folder.mkdir(parents=True)
    (folder / "plan.json").write_text(json.dumps(plan), encoding="utf-8")
    os.nice(PRIORITY)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    Stage(folder, plan).play()


def events_of(folder: pathlib.Path, name: str) -> list[dict[str, Any]]:
    path = folder / f"{name}.jsonl"
    return [json.loads(line) for line in path.read_text(encoding="utf-8").splitlines()] if path.exists() else []


def latest(folder: pathlib.Path, plan: dict[str, Any], number: int) -> float:
    """How late a loop or a signal of a case ever was, apart from the pauses that the case asks for."""
    case, late = plan["cases"][number], [0.0]
    wakes = {client["mended"] for client in plan["clients"][number]}
    begin = min(client["struck"] for client in plan["clients"][number])
    for side in "client", "server", "signals":
        is_paused = case["trouble"] == f"{side} pause"
        late += [event["late"] for event in events_of(folder, f"{side}-{number}")
                 if event["event"] == "late" and event["at"] > begin
                 and not (is_paused and any(event["at"] - event["late"] < wake - 1 < event["at"] for wake in wakes))]
    return round(max(late), 3)


def count(folder: pathlib.Path, plan: dict[str, Any], number: int) -> dict[str, Any]:
    case, clients = plan["cases"][number], plan["clients"][number]
    first: dict[tuple[str, str, str], float] = {}
    for side in "client", "server":
        for event in reversed(events_of(folder, f"{side}-{number}")):
            first[side, event["event"], event.get("client", "")] = event["at"]
    verdicts: list[dict[str, float]] = []  # of each connection: the seconds from its trouble to the verdict of each end
    for client in clients:
        opened, closed, *judged = (first.get((side, event, client["name"]), float("inf")) for side, event in (
            ("client", "open"), ("client", "closed"), ("client", "verdict"), ("server", "verdict")))
        if not opened < client["struck"] < min(judged) or closed < min(*judged, client["closes"]) - 1:
            raise ValueError(f"case {number}: {client['name']} did not open, or ended for another cause")
        verdicts.append({side: moment - client["struck"] for side, moment in zip(("client", "server"), judged)
                         if moment < client["closes"]})
    row: dict[str, Any] = {key: value for key, value in case.items() if key != "port"}
    row.update(connections=len(clients), disconnects=sum(map(bool, verdicts)), latest_s=latest(folder, plan, number),
               client_first=sum(min(one, key=one.__getitem__) == "client" for one in verdicts if one))
    if case["trouble"] == "loss":
        row["hours"] = round(sum(min(one.values(), default=client["closes"] - client["struck"])
                                 for one, client in zip(verdicts, clients)) / 3600, 3)
    if case["trouble"] == "crash":
        row["noticed_s"] = {side: summary([one[side] for one in verdicts])
                            for side in (("server",) if case["patient"] else ("server", "client"))}
    return row


def summary(seconds: list[float]) -> dict[str, float]:
    tenths = statistics.quantiles(seconds, n=10)
    figures = {"mean": statistics.mean(seconds), "p50": tenths[4], "p90": tenths[8], "longest": max(seconds)}
    return {name: round(value, 2) for name, value in figures.items()}


def pack(folder: pathlib.Path, out: pathlib.Path) -> None:
    plan = json.loads((folder / "plan.json").read_text(encoding="utf-8"))
    head = {"about": "Disconnects and detection times of Socket.IO and of Mosquitto with MQTT.js.", "method": METHOD,
            **{key: plan[key] for key in ("source", "seed", "delay")}, "seconds": round(plan["end"] - plan["begin"]),
            "wire": events_of(folder, "wire")[0]}
    cases = ",\n".join(f"  {json.dumps(count(folder, plan, number))}" for number in range(len(plan["cases"])))
    lines = [f" {json.dumps(key)}: {json.dumps(value)}," for key, value in head.items()]
    out.write_text("\n".join(["{", *lines, ' "cases": [', cases, " ]", "}\n"]), encoding="utf-8")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("action", choices=("play", "pack"))
    parser.add_argument("folder", type=pathlib.Path, help="play never replaces one")
    parser.add_argument("--seconds", type=float, default=600, help="for play; the slowest case takes 6 minutes")
    parser.add_argument("--out", type=pathlib.Path, default=DATA, help="for pack")
    given = parser.parse_args()
    if given.action == "play":
        play(given.folder.resolve(), given.seconds)
    else:
        pack(given.folder, given.out)


if __name__ == "__main__":
    main()
