"""What all trials of real programs share: schedules of faults, processes, the record, and the archive for the tests.

A product is one file beside this one. It derives from `Cluster`, lists its runs, and calls `main`:

    python3 tools/trials/PRODUCT.py play FOLDER [RUN...]   # plays the runs side by side, each in FOLDER/RUN
    python3 tools/trials/PRODUCT.py pack FOLDER            # writes tests/data/loops/SYSTEM.tar.gz

Nothing here calls flatline: the truth has to be counted without it. tests/data/README.md describes the archive.
"""

import abc
import argparse
import concurrent.futures
import dataclasses
import datetime
import gzip
import io
import json
import math
import operator
import os
import pathlib
import random
import signal
import subprocess
import tarfile
import threading
import time
from typing import Any, Callable, Iterable, Mapping, Optional, Sequence, TypeVar

SEED = 7
ARCHIVES = pathlib.Path(__file__).resolve().parents[2] / "tests" / "data" / "loops"
T = TypeVar("T")


@dataclasses.dataclass(frozen=True)
class Step:
    """One fault. Steps of one lane follow each other, and lanes are played side by side."""

    kind: str  # pause; kill; host_crash, which is silent and then starts anew; rolling
    rest: float  # seconds of calm before it
    length: float = 0  # seconds for which the node is away
    pick: int = 0  # a drawn number, by which the product may choose the victim
    lane: int = 0


@dataclasses.dataclass(frozen=True)
class Run:
    purpose: str  # loop: its logs are kept; detection or pauses: only its figures are
    settings: Mapping[str, Any]  # as flatline's --set takes them
    steps: Sequence[Step]
    case: str = ""  # a few words for the tables
    options: Mapping[str, Any] = dataclasses.field(default_factory=dict)  # for the product's file alone
    is_simulated: bool = True  # False: the product's file names this case as one that it does not simulate


def loop(median: float, rest: float, down: float, pauses: int = 24) -> list[Step]:
    """Pauses of lognormal length, with a killed process, a rolling restart and a dead host between them."""
    draw = random.Random(SEED)
    others = {pauses // 4: "kill", pauses // 2: "rolling", 3 * pauses // 4: "host_crash"}
    steps = []
    for index in range(pauses):
        length = min(3 * median, draw.lognormvariate(math.log(median), 0.6))
        steps.append(Step("pause", round(rest * draw.uniform(1, 1.5), 2), round(length, 2), draw.randrange(60)))
        if index in others:
            steps.append(Step(others[index], round(rest * draw.uniform(1, 1.5), 2), down, draw.randrange(60)))
    return steps


def quiet(steps: Sequence[Step]) -> list[Step]:
    return [step for step in steps if step.kind != "pause"]


def series(kind: str, lengths: Sequence[float], each: int, rest: float, spread: float, lanes: int = 1) -> list[Step]:
    """`each` faults of each length. `spread` must be a whole number of the product's periods, so that no phase is
    preferred."""
    draw = random.Random(SEED)
    mixed = list(lengths) * each
    draw.shuffle(mixed)
    return [Step(kind, round(rest + draw.uniform(0, spread), 3), length, draw.randrange(60), index % lanes)
            for index, length in enumerate(mixed)]


def wait_for(what: str, found: Callable[[], Optional[T]], limit: float = 90) -> T:
    """Asks until the answer is true. A program that cannot be reached yet is no error."""
    end = time.monotonic() + limit
    while time.monotonic() < end:
        try:
            answer = found()
        except OSError:
            answer = None
        if answer:
            return answer
        time.sleep(0.2)
    raise TimeoutError(f"{what}: not within {limit:g} s")


class Cluster(abc.ABC):
    """The processes of one run. Each writes to NAME.log in the run's folder. Times are seconds since 1970."""

    system: str  # flatline's name of the product
    dial: str  # the setting in which A and B differ
    version: str  # the programs and their releases
    method: str  # sentences for docs/reference/VALIDATION.md
    verdict_is: str  # what counts as the product's verdict
    settle = 10.0  # seconds of calm at the end of a run; a verdict may come this long after its fault has ended

    def __init__(self, run: Run, folder: pathlib.Path, number: int) -> None:
        self.run, self.folder = run, folder
        self.number = number  # differs between the runs: for addresses and ports
        self.events: list[dict[str, Any]] = []
        self.commands: dict[str, tuple[Sequence[str], Mapping[str, str]]] = {}
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.ended = threading.Event()
        self.lock = threading.Lock()

    @abc.abstractmethod
    def up(self) -> None:
        """Starts all processes with `add`, on loopback addresses, and returns when the product works."""

    @abc.abstractmethod
    def victim(self, step: Step) -> str:
        """The process that this step hits. It may wait until there is one."""

    @abc.abstractmethod
    def rolling(self) -> None:
        """Restarts all nodes in good order, with `restart`."""

    @abc.abstractmethod
    def verdict(self, node: str, begin: float, until: float) -> Optional[float]:
        """When the product gave the node up within these times, if it did. `pack` asks, so only files are there."""

    def logs(self) -> dict[str, str]:
        """The text of the logs that go into the archive, by name. It must hold no path or name of this machine."""
        return {path.name: path.read_text(encoding="utf-8").replace(str(self.folder), "/srv")
                for path in sorted(self.folder.glob("*.log"))}

    def write(self, name: str, text: str) -> pathlib.Path:
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
        return path

    def add(self, node: str, command: Sequence[str], environment: Optional[Mapping[str, str]] = None) -> None:
        self.commands[node] = command, {**os.environ, "TZ": "UTC", **(environment or {})}
        self.start(node)

    def start(self, node: str) -> None:
        command, environment = self.commands[node]
        with self.lock, open(self.folder / f"{node}.log", "ab") as log:
            self.sleep(0)
            self.processes[node] = subprocess.Popen(command, cwd=self.folder, env=environment, stdin=subprocess.DEVNULL,
                                                    stdout=log, stderr=log, start_new_session=True)

    def send(self, node: str, number: int) -> None:
        """A signal to the process and its children."""
        process = self.processes[node]
        if process.poll() is None:
            os.killpg(process.pid, number)

    def kill(self, node: str) -> None:
        self.send(node, signal.SIGKILL)
        self.processes[node].wait()

    def restart(self, node: str, away: float = 2) -> None:
        begin = time.time()
        self.processes[node].terminate()
        self.processes[node].wait(60)
        self.sleep(away)
        self.start(node)
        self.note(kind="restart", node=node, begin=begin, end=time.time())

    def sleep(self, seconds: float) -> None:
        if self.ended.wait(seconds):
            raise InterruptedError("the run was ended")

    def note(self, **event: Any) -> None:
        with self.lock, open(self.folder / "events.jsonl", "a", encoding="utf-8") as file:
            self.events.append(event)
            print(json.dumps(event), file=file)

    def hit(self, index: int, step: Step) -> None:
        if step.kind == "rolling":
            self.rolling()
            return
        node = self.victim(step)
        self.send(node, signal.SIGKILL if step.kind == "kill" else signal.SIGSTOP)
        begin = time.time()
        self.sleep(step.length)
        end = time.time()
        if step.kind == "pause":
            self.send(node, signal.SIGCONT)
        else:
            self.kill(node)
            self.start(node)
        self.note(kind=step.kind, step=index, node=node, length=step.length, begin=begin, end=end)

    def play_lane(self, lane: int) -> None:
        for index, step in enumerate(self.run.steps):
            if step.lane == lane:
                self.sleep(step.rest)
                self.hit(index, step)

    def play(self) -> None:
        self.folder.mkdir(parents=True)
        try:
            self.up()
            self.note(kind="begin", begin=time.time())
            side_by_side(self.play_lane, {step.lane for step in self.run.steps}, self.ended.set)
            self.sleep(self.settle)
            self.note(kind="end", begin=time.time())
        finally:
            self.down()

    def down(self) -> None:
        """Kills all processes, the first one first: the others' end must leave no line in the log of a server."""
        self.ended.set()
        with self.lock:
            for node in self.processes:
                self.kill(node)

    def faults(self) -> list[dict[str, Any]]:
        """The faults of a run that was played to its end, each with its verdict."""
        lines = (self.folder / "events.jsonl").read_text(encoding="utf-8").splitlines()
        self.events = [json.loads(line) for line in lines]
        if self.events[-1]["kind"] != "end":
            raise ValueError(f"{self.folder} was not played to its end")
        faults = sorted((event for event in self.events if "step" in event), key=operator.itemgetter("begin"))
        for index, fault in enumerate(faults):
            lane = self.run.steps[fault["step"]].lane
            later = [other["begin"] for other in faults[index + 1:] if self.run.steps[other["step"]].lane == lane]
            until = min([fault["end"] + self.settle, *later])
            fault["verdict"] = self.verdict(fault["node"], fault["begin"], until)
        return faults


def side_by_side(work: Callable[[T], None], items: Iterable[T], give_up: Callable[[], None] = lambda: None) -> None:
    """A thread for each item. The first error calls `give_up`, and is raised when all threads have ended."""
    with concurrent.futures.ThreadPoolExecutor(max_workers=1000) as pool:
        for done in concurrent.futures.as_completed([pool.submit(work, item) for item in items]):
            if done.exception():
                give_up()
            done.result()


def stamped(event: Mapping[str, Any]) -> dict[str, Any]:
    def text(seconds: float) -> str:
        moment = datetime.datetime.fromtimestamp(seconds, datetime.timezone.utc)
        return moment.isoformat(timespec="milliseconds").replace("+00:00", "Z")

    return {key: text(value) if value and key in ("begin", "end", "verdict") else value for key, value in event.items()}


def truth_of_loop(cluster: Cluster) -> dict[str, Any]:
    faults = [stamped(fault) for fault in cluster.faults()]
    begin, end = (stamped(event)["begin"] for event in cluster.events if event["kind"] in ("begin", "end"))

    def those(pause: bool, verdict: bool) -> list[dict[str, Any]]:
        return [fault for fault in faults if (fault["kind"] == "pause", bool(fault["verdict"])) == (pause, verdict)]

    return {"begin": begin, "end": end, "false_alarm_count": len(those(True, True)), "false_alarms": those(True, True),
            "pauses_without_verdict": those(True, False), "crashes": those(False, True),
            "crashes_without_verdict": those(False, False),
            "restarts": [stamped(event) for event in cluster.events if event["kind"] == "restart"]}


def truth_of_detection(cluster: Cluster) -> dict[str, Any]:
    faults = cluster.faults()
    if not all(fault["verdict"] for fault in faults):
        raise ValueError(f"{cluster.folder} has a crash without a verdict: keep the nodes away for longer")
    return {"seconds": [round(fault["verdict"] - fault["begin"], 3) for fault in faults]}


def truth_of_pauses(cluster: Cluster) -> dict[str, Any]:
    alarms: dict[float, list[bool]] = {}
    for fault in cluster.faults():
        alarms.setdefault(fault["length"], []).append(bool(fault["verdict"]))
    return {"freezes": [[length, len(seen), sum(seen)] for length, seen in sorted(alarms.items())]}


def pack(kind: type[Cluster], clusters: Mapping[str, Cluster], archive: pathlib.Path) -> None:
    """The same folder gives the same bytes."""
    truth: dict[str, Any] = {key: getattr(kind, key) for key in ("system", "dial", "version", "method", "verdict_is")}
    truth.update(seed=SEED, runs={}, detection=[], pauses=[])
    files = {}
    for name, cluster in clusters.items():
        head = {"case": cluster.run.case, "settings": dict(cluster.run.settings)}
        if cluster.run.purpose == "loop":
            truth["runs"][name] = {**head, **truth_of_loop(cluster)}
            files.update({f"{name}/{log}": text for log, text in cluster.logs().items()})
        else:
            count = {"detection": truth_of_detection, "pauses": truth_of_pauses}[cluster.run.purpose]
            part = truth if cluster.run.is_simulated else truth.setdefault("not_simulated", {})
            part.setdefault(cluster.run.purpose, []).append({**head, **count(cluster)})
    files["truth.json"] = json.dumps(truth, indent=1) + "\n"
    plain = io.BytesIO()
    with tarfile.open(fileobj=plain, mode="w", format=tarfile.USTAR_FORMAT) as tar:
        for name, text in sorted(files.items()):
            member = tarfile.TarInfo(name)
            member.size = len(text.encode())
            tar.addfile(member, io.BytesIO(text.encode()))
    archive.parent.mkdir(parents=True, exist_ok=True)
    archive.write_bytes(gzip.compress(plain.getvalue(), mtime=0))


def main(kind: type[Cluster], runs: Mapping[str, Run]) -> None:
    parser = argparse.ArgumentParser(description=f"Trials of {kind.version}.")
    parser.add_argument("action", choices=("play", "pack"))
    parser.add_argument("folder", type=pathlib.Path, help="holds a folder for each run; play never replaces one")
    parser.add_argument("runs", nargs="*", metavar="run", help=f"of {', '.join(runs)} (default: all)")
    parser.add_argument("--out", type=pathlib.Path, default=ARCHIVES / f"{kind.system}.tar.gz", help="for pack")
    given = parser.parse_args()
    for name in given.runs:
        if name not in runs:
            parser.error(f"there is no run {name}")
    clusters = {name: kind(run, given.folder.resolve() / name, number)
                for number, (name, run) in enumerate(runs.items(), 1) if name in (given.runs or runs)}
    if given.action == "pack":
        pack(kind, clusters, given.out)
        return

    def end(*_: object) -> None:
        for cluster in clusters.values():
            cluster.ended.set()

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, end)
    side_by_side(lambda cluster: cluster.play(), clusters.values())
