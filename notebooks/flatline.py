"""flatline from Python: ask it, read its results, draw them. Install it with pip, or copy this one file.

    import flatline

    results = flatline.sweep(flatline.init_dict(interval=timedelta(seconds=5)), axis={"threshold": range(1, 9)})
    print(results)
    flatline.overview(results)
    flatline.curves(results, within="30s", at_most="1/month")

    answer = flatline.tune("kubernetes", within="65s", at_most="20/month per cluster", set={"nodes": 300})
    print(answer.setting, answer.sentences)

    flatline.sweep("scenario.json", program={"mine": MyDetector}, axis={"mine.setting": [1, 2, 4]})
    flatline.plot(flatline.read("results/mine"))
    flatline.table(flatline.replay("mine.csv.gz", detector="fixed_timeout", axis={"timeout": ["1s", "2s"]}))

A row is a dict with the names of `flatline list measures`. What nobody knows is None. Where nothing was seen the value
is None too, its 95 % bound stands in NAME_lo or NAME_hi, and the row's "none_seen" has its name. Where the
rates are estimated, the row has `estimated`, `share_by_CAUSE` and `tripped_by`. A rate far below that one has only
its bound, too. Charts leave out faults that happen once, as flatline's page does; recurring() gives those rates.
If groups of nodes differ, a row's rate is their average. Charts, overview() and front() take its `worst_group`.
If a sweep has conditions, which are axes that no operator sets, each row names its `condition`: "loss 0.01".
Whatever takes rows also takes a result, its folder, or a DataFrame.
Only table(), overview(), frame() and timeline() need pandas, and only curves() and plot() need matplotlib.
"""

import base64
import csv
import hashlib
import html
import io
import json
import math
import os
import re
import shlex
import shutil
import socket
import socketserver
import subprocess
import sys
import tempfile
import threading
import traceback
import warnings
import weakref
from collections.abc import Iterable, Mapping, Set
from contextlib import ExitStack, suppress
from datetime import timedelta
from decimal import Decimal
from functools import cached_property
from itertools import groupby, takewhile
from numbers import Integral, Real
from operator import itemgetter
from pathlib import Path
from types import SimpleNamespace
from typing import Any, Callable, Optional

Detector = Callable[[float, int], Optional[float]]
Row = dict[str, Any]

ALARMS = "false_alarms_per_node_month"
WORST = "worst_group_" + ALARMS
NOTICED = "detection_time_p99_s"
EXIT_NOT_MET = 10  # an answer as well: no setting does what was asked
MOST_ROWS_SHOWN = 5000  # Of more rows the conclusion takes too long for a mere look at a result.

UNITS = {"s": 10**9, "ms": 10**6, "us": 1000, "ns": 1}
# Columns of words, also where one looks like a number.
TEXTS = {"kind", "label", "state", "evidence", "detector", "targets", "setting", "estimated", "tripped_by",
         "targets_recurring", "condition", "worst_group"}
# Of the states that a setting has, the answer judges the earliest in this list.
JUDGED = ["first", "dead", "suspected", "acted", "replaced"]
# These protocols are judged by their outcome, since the edition that has the column no_leader_share.
OUTCOMES = {"raft": "replaced", "quorum": "acted"}
NUMBER = re.compile(r"-?(\d+(\.\d*)?(e[-+]?\d+)?|inf)")
SCENARIO_TEXT = re.compile(r'\s*(\{\s*["/]|/[/*].*\n)')
# flatline starts this for a class. It hands its streams to a fork of this process, and waits for the exit code.
RELAY = ("import socket, sys; s = socket.socket(socket.AF_UNIX); s.connect(sys.argv[1]); "
         "socket.send_fds(s, [sys.argv[2].encode()], [0, 1, 2]); sys.exit(s.recv(1) != b'0')")

# As in the charts of flatline's own reports.
COLOURS = ["#0b6bb8", "#c8500a", "#0a7f5a", "#a2398f", "#8a6d00", "#5b4bc4", "#b0243a", "#4d5b66"]
STYLE = {
    "figure.figsize": (8.5, 5), "figure.constrained_layout.use": True, "axes.titlelocation": "left",
    "axes.titleweight": "bold", "text.color": "#1c2733", "axes.labelcolor": "#2b3947", "axes.edgecolor": "#7d8a97",
    "xtick.color": "#51606f", "ytick.color": "#51606f", "axes.spines.top": False, "axes.spines.right": False,
    "axes.grid": True, "grid.color": "#dde3e9", "axes.axisbelow": True,
    "axes.prop_cycle": f"cycler(color={COLOURS})",
}
WORDS = {
    "detection_time_mean_s": "Detection time (mean), s",
    "detection_time_p50_s": "Detection time (p50), s",
    "detection_time_p99_s": "Detection time (p99), s",
    "false_alarms_per_node_month": "false alarms per node per month",
    "mistake_rate_per_hour": "false alarms per node per hour",
    "mistakes_per_heartbeat": "false alarms per heartbeat",
}
# As people say them, with their number a month.
RATES = {"once in 100 years": 30 / 36500, "once in 10 years": 30 / 3650, "once a year": 30 / 365, "once a month": 1,
         "once a day": 30, "once an hour": 720, "once a minute": 43200, "once a second": 2592000}


class Failed(RuntimeError):
    """flatline ended with an error; the text is what it said, `code` its exit code."""

    def __init__(self, said, code):
        super().__init__(said)
        self.code = code

    def __reduce__(self) -> tuple[Any, ...]:
        return Failed, (str(self), self.code)


def find_program():
    """The program: the variable FLATLINE, else the one installed or built with this file, else the PATH."""
    given, here = os.environ.get("FLATLINE"), Path(__file__).absolute().parent
    installed = [here / place for record in here.glob("flatline_sim-*.dist-info/RECORD")  # pip's --target moves it.
                 for place in ["bin/flatline", *re.findall(r"(?m)^(.*/flatline),", record.read_text("utf-8"))]]
    built = Path(__file__).resolve().parent.parent / "build" / "release" / "flatline"
    places = [given] if given else [*map(os.path.realpath, installed), str(built), "flatline",
                                    os.path.join(sys.prefix, "bin", "flatline")]
    found = next(filter(None, map(shutil.which, places)), None)
    if not found:
        raise FileNotFoundError(f"FLATLINE is {given}, which is no program" if given else
                                "no flatline in the PATH; set FLATLINE to the program")
    return found


def run(command, *inputs, stdin=None, program=None, **options):
    """Runs `flatline COMMAND INPUTS` and gives back what it prints. Options are those of the command line:

        run("sweep", "s.json", at_most="1/month", axis={"interval": ["1s", "2s"]}, quiet=True)
        flatline sweep s.json --at-most 1/month --axis interval=1s,2s --quiet

    An input is a file, a name, a scenario as a dict or text, or a recording as a DataFrame or a series of times.
    `program`: a detector's class (see `flatline driver python`), "NAME=COMMAND", a list of them, or a dict by name."""
    some = program if isinstance(program, (list, tuple)) else [program] if program else []
    pairs = program.items() if isinstance(program, dict) else [(getattr(one, "__name__", ""), one) for one in some]
    options["program"] = [f'{name}=eval "$FLATLINE_RELAY" {shlex.quote(name)}' if callable(one)
                          else f"{name}={one}" if name else one for name, one in pairs]
    with ExitStack() as stack:
        words = []
        for one in _inputs(inputs):
            if isinstance(one, Mapping) and command != "replay":
                one = json.dumps(_plain(one, "scenario"), indent=1, ensure_ascii=False)
            if isinstance(one, str) and (one == "{}" or SCENARIO_TEXT.match(one)):
                if stdin is not None:
                    raise ValueError("only one scenario can be a dict or a text: write the others to files")
                one, stdin = "-", one
            elif _is_several(one):
                folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="flatline-"))
                one = _write_recording(one, Path(folder, f"recording-{len(words) + 1}.csv"), options)
            words.append(_word(_plain(one, "input")))
        words += [word for name, value in options.items() for word in _option(name, _plain(value, name))]
        classes = {name: one for name, one in pairs if callable(one)}
        environment = {**os.environ, "FLATLINE_RELAY": _offer(classes, stack)} if classes else None
        done = subprocess.run([find_program(), *command.split(), *words], input=stdin,
                              capture_output=True, encoding="utf-8", errors="replace", env=environment, check=False)
    if done.returncode not in (0, EXIT_NOT_MET):
        raise Failed(done.stderr.strip(), done.returncode)
    return done.stdout


def _offer(classes, stack):
    """Serves the classes until `stack` ends, and gives the relay's command. Only a fork knows a notebook's class."""
    driver = {"__name__": "flatline_driver"}
    exec(compile(run("driver python"), "flatline_driver.py", "exec"), driver)

    def serve(relay, *_):
        name, streams = socket.recv_fds(relay, 4096, 3)[:2]
        threading.Thread(target=lambda: (relay.recv(1), os._exit(1))).start()  # The fork ends with its relay.
        for number, stream in enumerate(streams):
            os.dup2(stream, number)
        sys.stderr = open(2, "w", buffering=1, errors="backslashreplace")
        try:
            driver["serve"](classes[name.decode()])
            relay.send(b"0")
        except BaseException:
            traceback.print_exc()

    # The path of a socket has room for about 100 bytes.
    parent = tempfile.gettempdir() if len(os.fsencode(tempfile.gettempdir())) < 70 else "/tmp"
    path = stack.enter_context(tempfile.TemporaryDirectory(prefix="flatline-", dir=parent)) + "/socket"
    server = type("Server", (socketserver.ForkingMixIn, socketserver.UnixStreamServer),
                  {"max_children": math.inf, "request_queue_size": socket.SOMAXCONN})(path, serve)
    threading.Thread(target=stack.enter_context(server).serve_forever, args=[0.02], daemon=True).start()
    stack.callback(lambda: (server.shutdown(), [os.kill(fork, 9) for fork in server.active_children or ()]))
    return shlex.join([sys.executable, "-I", "-S", "-c", RELAY, path])


def _is_several(value: Any) -> bool:
    return isinstance(value, Iterable) and not isinstance(value, (str, bytes)) and getattr(value, "ndim", 1) > 0


def _nanoseconds(value: Any) -> Optional[int]:
    """The length of a duration of Python, numpy or pandas. Anything else gives None."""
    value = value.to_timedelta64() if hasattr(value, "to_timedelta64") else value
    if str(getattr(value, "dtype", "")).startswith("timedelta64[") and value == value:
        return int(value.astype("timedelta64[ns]").astype("int64"))
    return value // timedelta(microseconds=1) * 1000 if isinstance(value, timedelta) else None


def _is_missing(value: Any) -> bool:
    return value is None or type(value).__name__ == "NAType" or not _is_several(value) and bool(value != value)


def _whole(value: Any) -> Any:
    """100 for 100.0: numpy and pandas make floats of whole numbers, and flatline takes no float for a count."""
    return int(value) if isinstance(value, float) and value.is_integer() and abs(value) < 2**63 else value


def _plain(value: Any, where: str) -> Any:
    """The value in the types of JSON, with durations as flatline reads them. `where` names it in an error."""
    if value is None or isinstance(value, (str, bool)):
        return value
    if isinstance(value, (os.PathLike, bytes)):
        return os.fsdecode(value)
    if isinstance(value, Mapping) or hasattr(value, "columns") or where in ("set", "now") and hasattr(value, "items"):
        return {str(key): _plain(one, f"{where}[{key!r}]") for key, one in value.items()}
    if _is_several(value):
        value = sorted(value) if isinstance(value, Set) else getattr(value, "array", value)
        return [_plain(one, f"{where}[{number}]") for number, one in enumerate(value)]
    kind = str(getattr(value, "dtype", ""))
    if _is_missing(value) or kind == "timedelta64":
        raise ValueError(f"{where} is {value!r}; expected a number, or a duration with a unit")
    if (length := _nanoseconds(value)) is not None:
        return next(f"{length // size}{unit}" for unit, size in UNITS.items() if length % size == 0)
    if kind == "bool":
        return bool(value)
    if isinstance(value, Integral) or kind.startswith(("int", "uint")):
        return int(value)
    if isinstance(value, (Real, Decimal)) or kind.startswith("float"):
        return _whole(float(str(value) if kind else value))  # By its text, a float32 of 0.1 stays 0.1.
    if type(value).__str__ is object.__str__:
        raise TypeError(f"{where} is {value!r}; expected a text, a number, a duration, a path, a list or a dict")
    return str(value)


def _word(value: Any) -> str:
    is_json = value is None or isinstance(value, (bool, list, dict))
    return json.dumps(value, ensure_ascii=False) if is_json else str(value)


def _listed(value: Any) -> list[Any]:
    return value if isinstance(value, list) else [value]


def _assignment(key: str, value: Any) -> str:
    """KEY=VALUE for --set. A list of one value stands for that value, unless the key is a place or a list in a file."""
    if isinstance(value, list) and key in ("detectors", "faults", "links", "targets"):
        key = "/" + key
    return f"{key}={_word(_listed(value)[0] if len(_listed(value)) == 1 and not key.startswith('/') else value)}"


def _option(name, value):
    option = "--" + name.replace("_", "-")
    if value is False and name in ("headroom", "down_to"):  # The scenario may ask for them.
        value = "none"
    if value is None or isinstance(value, bool):
        return [option] if value else []
    if isinstance(value, dict):
        value = [_assignment(key, v) if name == "set" else f"{key}={','.join(map(_word, _listed(v)))}"
                 for key, v in value.items()]
    return [word for one in _listed(value) for word in (option, _word(one))]


def _inputs(inputs: Iterable[Any]) -> Iterable[Any]:
    """Unpacks each list of files or of recordings. A list of times, or of rows, is one recording."""
    for one in inputs:
        if _is_several(one) and not hasattr(one, "keys"):
            one = list(one)
            if all(isinstance(part, (str, os.PathLike)) or hasattr(part, "to_csv") for part in one):
                yield from one
                continue
        yield one


def _write_recording(data: Any, path: Path, options: dict[str, Any]) -> Path:
    """Writes a table or a series of times as CSV. A column of durations gets a unit in its name, also in `options`."""
    if hasattr(data, "to_csv"):
        data = data if hasattr(data, "columns") else data.to_frame(data.name or "arrival")
        data = _with_index(data.rename_axis(data.index.name or "time") if data.index.dtype.kind in "mM" else data)
    elif isinstance(data, list):
        has_rows = isinstance(data[0], Mapping)
        data = {name: [row.get(name) for row in data] for name in data[0]} if has_rows else {"arrival": data}
    columns, unit = {}, options.get("unit") or "s"
    for name, values in data.items():
        values = [None if _is_missing(value) else value for value in values]
        if _nanoseconds(next((value for value in values if value is not None), None)) is not None:
            size = UNITS.get(unit, 1)  # flatline refuses any other unit.
            values = [None if ns is None else f"{Decimal(ns) / size:f}" for ns in map(_nanoseconds, values)]
            options.update({key: f"{name}_{unit}" for key in ("column", "sent_column", "rtt") if options.get(key) == name})
            name = f"{name}_{unit}"
        columns[name] = list(map(_whole, values))
    if len(set(map(len, columns.values()))) > 1:
        raise ValueError("the columns of the recording differ in length")
    with path.open("w", encoding="utf-8", newline="") as file:
        csv.writer(file, lineterminator="\n").writerows([list(columns), *zip(*columns.values())])
    return path


def _with_index(data: Any) -> Any:
    """The DataFrame, with what set_index() has taken from its columns."""
    return data.reset_index([name for name in data.index.names if name is not None and name not in data.columns])


def init(**options: object) -> str:
    """The text of a scenario to start from, with a grid around `interval`, `timeout` and `nodes`."""
    return run("init", "-", **options)


def init_dict(**options: object) -> dict[str, Any]:
    """The scenario of init() as a dict, to change and to give to sweep()."""
    return dict(json.loads(re.sub(r'("(?:\\.|[^"\\])*")|//.*', r"\1", init(**options))))


def sweep(scenario, out=None, **options):
    """Simulates every setting of a scenario and gives back what read() does. `scenario`: a dict, file, name or text.
    `out`: the folder to keep it in; without one, the result's `folder` is removed with the result.
    With summary=True the folder gets a page, and the `conclusion` also says how much worse the faults may be."""
    if not isinstance(scenario, (Mapping, str, os.PathLike)):
        raise TypeError(f"a scenario is a dict, a file, a name or a text, not {type(scenario).__name__}")
    with ExitStack() as stack:
        if not out:
            folder, owner = tempfile.mkdtemp(prefix="flatline-"), os.getpid()
            stack.callback(lambda: os.getpid() == owner and shutil.rmtree(folder, ignore_errors=True))  # not in a fork
            out = Path(folder) / "results"
        said = run("sweep", scenario, **{**options, "out": out, "quiet": True})
        results = read(out)
        if options.get("summary"):
            results._view = _view_of(said, results.folder)
            results.conclusion = results._view[0]
        weakref.finalize(results, stack.pop_all().close)
        return results


def timeline(source: Any, **options: Any) -> "pandas.DataFrame":  # noqa: F821
    """The events of one run, in the order of time: faults, suspicions and leaders. `source`: a scenario as for sweep(),
    or a result or its folder, whose choice is shown. `since`, `to` and `node` choose a part; `out` adds a page."""
    import pandas

    options["from"] = options.pop("since", options.get("from"))
    said = run("timeline", getattr(source, "folder", source), **{**options, "quiet": True, "format": "csv"})
    texts = dict.fromkeys(["event", "node", "by", "label", "state", "cause", "a", "b"], str)
    return pandas.read_csv(io.StringIO(said), dtype={**texts, "time_s": float, "after_s": float, "cell": "Int64"},
                           keep_default_na=False, na_values=[""])


def replay(trace, *more_traces, **options):
    """What detectors would have said of recorded heartbeats: a row for each setting, pooled over the traces."""
    return _from_json(json.loads(run("replay", trace, *more_traces, **{**options, "quiet": True}, format="json")))


def write_deadlines(path: str, traces: list[str], detector: Callable[[float], Detector], settings: list[float],
                    **options: object) -> str:
    """Runs a detector of your own on the traces, and writes the file for replay(..., deadlines=path).

    detector(setting) makes a new one for each sender. That is called with the time in seconds and the number of each
    heartbeat, and returns the time at which it will suspect, or None while it is learning."""
    arrivals = csv.DictReader(io.StringIO(run("replay", traces, arrivals=True, **options)))
    settings = list(settings)
    with open(path, "w", encoding="utf-8") as file:
        print("arrival_s", *(f"setting {setting:f}" for setting in settings), sep=",", file=file)
        for _, rows in groupby(arrivals, key=lambda row: row["sender"]):
            own, first = [detector(setting) for setting in settings], None
            for row in rows:
                first = Decimal(row["arrival_s"]) if first is None else first
                now = float(Decimal(row["arrival_s"]) - first)  # A float is too coarse for a time since 1970.
                print(now, *(one(now, int(row["seq"])) for one in own), sep=",", file=file)
    return path


def tune(*inputs, out=None, **options):
    """The setting to run, as read_answer() gives it. `out`: a new folder to keep it in, with a page for others."""
    with tempfile.TemporaryDirectory(prefix="flatline-") as folder:
        kept = out or Path(folder) / "answer"
        said = run("tune", *inputs, **{**options, "out": kept, "quiet": True})
        answer = read_answer(kept)
        answer._view = _view_of(said, kept)
        return answer


def read_answer(folder):
    """What `flatline tune --out` has left: everything of answer.json (`verdict`, `setting`, `sentences`, ...), and in
    `settings` a row for each setting that was simulated."""
    said = json.loads(_existing(Path(folder, "answer.json")).read_bytes())
    if isinstance(said, list):  # Values side by side, without a target: there is no verdict.
        answer = _Result(settings=_from_json(said))
    else:
        answer = _Result(**said, settings=read_rows(Path(folder, "settings.csv")))
    answer._view = _view_of("\n".join(getattr(answer, "sentences", [f"{len(said)} settings, side by side."])), folder)
    return answer


def _view_of(said: str, folder: Path) -> tuple[str, bytes]:
    """The conclusion in what flatline has printed, and the main chart of the folder if it has one."""
    names = ("lost_time", "latency_mistakes", "trade_off", "detection_time", "chain")
    charts = [Path(folder, name + ".svg") for name in names]
    return said.partition("\nReport:")[0].rstrip(), next((one.read_bytes() for one in charts if one.is_file()), b"")


class _Result(SimpleNamespace):
    """Shows its conclusion, and in a notebook its chart."""

    __slots__ = ("_view", "__weakref__")
    _view: tuple[str, bytes]

    @cached_property
    def conclusion(self) -> str:
        return self._report()[0]

    def _report(self) -> tuple[str, bytes]:
        return self._view

    _shown = _report

    def __repr__(self) -> str:
        return self._shown()[0]

    def _repr_html_(self) -> str:
        text, chart = self._shown()
        # As an image, a chart can run no script, and shares no styles or ids with the notebook.
        image = f'<img alt="Chart of the result" src="data:image/svg+xml;base64,{base64.b64encode(chart).decode()}">'
        return f'<pre style="white-space: pre-wrap">{html.escape(text)}</pre>{image if chart else ""}'

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (), (vars(self), {"_view": self._view} if hasattr(self, "_view") else {})


class _Results(_Result):
    """detection.csv may have gigabytes, so it is read only for those who ask. The same holds for the conclusion."""

    def _report(self) -> tuple[str, bytes]:
        if not hasattr(self, "_view"):
            with tempfile.TemporaryDirectory(prefix="flatline-") as copy:  # A look must not change the folder.
                shutil.copytree(self.folder, copy, copy_function=shutil.copyfile, dirs_exist_ok=True)
                os.chmod(copy, 0o700)
                said = run("report", copy, summary=True, no_margins=True, quiet=True)
                self._view = _view_of(said.replace(copy, shlex.quote(str(self.folder))), Path(copy))
                if Path(copy, "curves.csv").is_file():
                    self.lines = read_rows(Path(copy, "curves.csv"))
        return self._view

    def _shown(self) -> tuple[str, bytes]:
        if hasattr(self, "_view") or len(self.rows) <= MOST_ROWS_SHOWN:
            with suppress(Failed, OSError):
                return self._report()
        return f"{self.manifest.get('name')}: {len(self.rows):,} rows. See .rows and .conclusion.", b""

    def __fspath__(self) -> str:
        return str(self.folder)

    def __reduce__(self) -> tuple[Any, ...]:
        with suppress(OSError):  # A copy may outlive the folder.
            self.detection = self.detection
            self._shown()
        return super().__reduce__()

    @cached_property
    def detection(self):
        if self.manifest.get("detection_sha256", "") is None:
            return {}
        curves = {}
        with _existing(self.folder / "detection.csv").open(encoding="utf-8-sig", newline="") as file:
            lines = csv.reader(file)
            place = next(lines).index
            key = itemgetter(*map(place, ("cell", "label", "state")))
            time, part, whole = map(place, ("detection_time_ns", "cumulative_ns", "total_ns"))
            for (cell, label, state), points in groupby(lines, key):
                curves.setdefault((int(cell), label, state), []).extend(
                    [(float(one[time]) / 1e9, int(one[part]) / int(one[whole])) for one in points])
        return curves


def read(folder):
    """What `flatline run`, `sweep` or `replay` has left: `conclusion`; `manifest`; `rows`, for each setting and state;
    `detection`: for (cell, label, state) the points (seconds since the crash, share of crashes noticed by then),
    or none after --no-detection-csv."""
    folder = Path(folder).absolute()
    manifest = json.loads(_existing(folder / "manifest.json").read_bytes())
    return _Results(folder=folder, manifest=manifest, rows=_table_of(folder, manifest))


def _table_of(folder: Path, manifest: Row) -> list[Row]:
    """The rows of cells.csv. In editions 12 to 14 these are counts, and their estimate may stand beside them.
    study/folder_table.cpp has the same rule for such a folder. An edited cells.csv is taken as it is."""
    counts, path, edition = read_rows(folder / "cells.csv"), folder / "estimate.csv", manifest.get("edition", 1)
    if (edition >= 15 or not path.is_file() or manifest.get("down_to")
            or hashlib.sha256((folder / "cells.csv").read_bytes()).hexdigest() != manifest.get("digest")):
        return counts
    rows, digest = read_rows(path), hashlib.sha256(path.read_bytes()).hexdigest()
    listed = "".join(one.read_text("utf-8") for one in folder.glob(".flatline-files"))
    is_edited = (f"  {path.name}\n" in listed and f"{digest}  {path.name}\n" not in listed
                 or manifest.get("estimate_sha256", digest) != digest)
    shared = [*takewhile(lambda name: name != "detection_time_mean_s", counts[0]),
              *(["mistakes", "heartbeats", "delivered_ratio"] if edition >= 13 else [])]
    if is_edited or len(rows) != len(counts) or any(
            "estimated" not in row or "estimate_sha256" not in manifest and any(row.get(n) != count[n] for n in shared)
            for row, count in zip(rows, counts)):
        warnings.warn(f"{folder}/estimate.csv was changed, so these rows are the counts of cells.csv")
        return counts
    for row, count in zip(rows, counts):
        row.pop("none_seen", None)
        row["tripped_by"] = row["tripped_by"] or count.get("tripped_by")
        row.update({name: count[name] for name in count if re.fullmatch("heartbeats|mistakes(_by_.*)?", name)})
        row.update({"counted_" + name: count[name] for name in count if name.startswith(ALARMS)})
    return list(_with_none_seen(list(rows[0]), (row.values() for row in rows)))


def frame(folder: str, name: Optional[str] = None) -> "pandas.DataFrame":  # noqa: F821
    """The folder's rows, or its file `name`, as a pandas.DataFrame. For a large sweep this is quicker than table()."""
    import pandas

    if name is None and Path(folder, "estimate.csv").is_file():
        return table(folder)
    path = _existing(Path(folder) / (name or "cells.csv"))
    data = pandas.read_csv(path, dtype=dict.fromkeys(TEXTS, str), keep_default_na=False, na_values=[""])
    if not (names := _condition_columns(path)):
        return data
    conditions = [_condition(names, row) for row in data[names].to_dict("records")]
    return pandas.concat([data, pandas.Series(conditions, name="condition")], axis=1)


def read_rows(path):
    """The rows of a table that flatline has written as CSV."""
    rows, names = _each_row(Path(path)), _condition_columns(Path(path))
    return [{**row, "condition": _condition(names, row)} for row in rows] if names else list(rows)


def _condition_columns(path: Path) -> list[str]:
    """The columns of a table that are conditions. Only the manifest beside a cells.csv knows them."""
    manifest = path.parent / "manifest.json"
    is_known = path.name in ("cells.csv", "estimate.csv") and manifest.is_file()
    return json.loads(manifest.read_bytes()).get("conditions") or [] if is_known else []


def _condition(names: list[str], row: Row) -> str:
    return ", ".join(_setting(name, _whole(row[name])) for name in names if not _is_missing(row[name]))


def _by_condition(rows: list[Row], x: str) -> dict[str, list[Row]]:
    """The rows that may share a line. A condition that is the x axis itself parts no line."""
    groups: dict[str, list[Row]] = {}
    for row in rows:
        parts = [part for part in (row.get("condition") or "").split(", ") if part != _setting(x, row[x])]
        groups.setdefault(", ".join(parts), []).append(row)
    return groups


def _each_row(path):
    with _existing(path).open(encoding="utf-8-sig", newline="") as file:
        lines = csv.reader(file)
        names = next(lines)
        yield from _with_none_seen(names, (map(_value, names, line) for line in lines))


def _with_none_seen(names: list[str], lines: Iterable[Iterable[Any]]) -> Iterable[Row]:
    bounded = [name for name in names if f"{name}_lo" in names or f"{name}_hi" in names]
    for line in lines:
        row = dict(zip(names, line))
        none_seen = [name for name in bounded
                     if row[name] is None and (row.get(name + "_lo"), row.get(name + "_hi")) != (None, None)]
        yield {**row, "none_seen": none_seen} if none_seen else row


def _rows(given: Any, *needed: str) -> list[Row]:
    """The rows of a result, an answer, a results folder, a DataFrame or an iterable. They have the `needed` columns."""
    if isinstance(given, SimpleNamespace):
        given = given.rows if hasattr(given, "rows") else given.settings
    elif isinstance(given, (str, os.PathLike)):
        given = read_rows(given) if os.path.isfile(given) else read(given).rows
    elif hasattr(given, "itertuples"):
        data = _with_index(given).drop(columns="none_seen", errors="ignore")
        lines = data.astype(object).where(data.notna(), None).itertuples(index=False, name=None)
        given = _with_none_seen(list(data), (map(_whole, line) for line in lines))
    rows = list(given) if _is_several(given) else [given]
    if not all(hasattr(row, "keys") for row in rows):
        raise TypeError(f"expected a result, a DataFrame or a list of rows, not {given!r:.60}")
    if missing := [name for name in needed if any(name not in row for row in rows)]:
        raise ValueError(f"the rows have no column {', '.join(missing)}")
    return rows


def _existing(path):
    if not path.parent.exists():
        raise FileNotFoundError(f"there is no folder {path.parent}. Without out=, a folder ends with its result")
    if not path.is_file():
        raise FileNotFoundError(f"{path.parent} has no {path.name}: flatline has not written it, or is not done")
    return path


def _value(name, text):
    if text == "":
        return None
    if name in TEXTS or not NUMBER.fullmatch(text):
        return text
    return int(text) if text.lstrip("-").isdigit() else float(text)


def _from_json(rows):
    """JSON has no infinity, so that flatline writes the word."""
    return [{name: _value(name, v) if v in ("inf", "-inf") else v for name, v in row.items()} for row in rows]


def table(rows):
    """The rows as a pandas.DataFrame, with NaN for None."""
    import pandas

    rows = _rows(rows)
    names = dict.fromkeys(name for row in rows for name in row if name != "none_seen")
    return pandas.DataFrame({name: pandas.Series([math.nan if row.get(name) is None else row[name] for row in rows])
                             for name in names})


def _is_outcome(row: Row) -> bool:
    return "no_leader_share" in row and (row.get("kind"), row.get("state")) in OUTCOMES.items()


def overview(rows: Any) -> "pandas.DataFrame":  # noqa: F821
    """A short table with a row for each setting and condition: what varies, and the figures that the answer prints.
    These are of the state that counts and of the worst group, and leave out the faults that happen once."""
    def rank(row: Row) -> int:
        if _is_outcome(row):
            return -1
        return JUDGED.index(row["state"]) if row.get("state") in JUDGED else len(JUDGED)

    settings = groupby(_judged(_rows(rows, NOTICED, ALARMS)), key=lambda row: row.get("cell", id(row)))
    rows = [min(states, key=rank) for _, states in settings]
    shown = {"cell", "chosen", "label", "detector", "state", "condition", *(name for _, name in _varied(rows)),
             "detection_time_mean_s", NOTICED, "mistakes", ALARMS, ALARMS + "_lo", ALARMS + "_hi", "messages_per_s",
             "worst_group"}
    if any(row.get("never_trusted_nodes") for row in rows):
        shown.add("never_trusted_nodes")
    return table([{name: value for name, value in row.items() if name in shown} for row in rows])


def named(rows):
    """The same rows with a `setting`, which tells each from the others of its detector: "interval 1 s, timeout 2 s"."""
    rows = _rows(rows)
    told = _varied(rows)
    return [{**row, "setting": ", ".join(_setting(name, row[name]) for name in row if (row[_who(row)], name) in told)}
            for row in rows]


def _varied(rows: list[Row]) -> dict[tuple[str, str], int]:
    """For (detector, column) the number of its values, if that column is a setting with several."""
    values = {}
    for row in rows:
        for name in takewhile(lambda name: not name.startswith(("detection_time_", ALARMS)), row):
            if name not in TEXTS and name not in ("cell", "chosen"):
                values.setdefault((row[_who(row)], name), set()).add(row[name])
    return {key: len(several) for key, several in values.items() if len(several) > 1}


def _who(row):
    """The column that names the detector."""
    if "label" not in row and "detector" not in row:
        raise ValueError("the rows have no column label")
    return "label" if "label" in row else "detector"


def _setting(name, value):
    """timeout 2 s for fixed_timeout.timeout_s = 2"""
    name, unit = (name[:-2], " s") if name.endswith("_s") else (name, "")
    return f"{name.split('.')[-1]} {value}{unit}"


def main_state(rows):
    """The rows of the state that counts: where several monitors watch a node, that the first of them suspects it.
    For Raft that is the new leader, and for a quorum the failover."""
    rows = _rows(rows)
    if all(row.get("kind") in OUTCOMES for row in rows) and any(map(_is_outcome, rows)):
        return list(filter(_is_outcome, rows))
    states = [row.get("state") for row in rows]
    return [row for row in rows if row.get("state") == ("first" if "first" in states else states[0])] if rows else []


def recurring(rows: Any) -> list[Row]:
    """The same rows without the false alarms of faults that happen once: each `recurring_NAME` replaces its NAME."""
    def one(row: Row) -> Row:
        own = {name.removeprefix("recurring_"): value for name, value in row.items() if name.startswith("recurring_")}
        unseen = [name for name in row.get("none_seen", []) if name not in own]
        unseen += [name for name in own if "recurring_" + name in unseen]
        return {**row, **own, "none_seen": unseen}

    return [row if row.get("one_off_mistakes", row.get("recurring_query_accuracy")) is None else one(row)
            for row in _rows(rows)]


def _judged(rows: list[Row]) -> list[Row]:
    """The rows as a limit per node judges them: without one-off faults, and with the rate of the worst group."""
    def of_worst(row: Row) -> Row:
        own = {ALARMS + end: row.get(WORST + end) for end in ("", "_lo", "_hi")}
        # Where the groups were not measured one by one, only the upper bound is safe.
        is_range = own[ALARMS] is None and own[ALARMS + "_lo"] is not None and row.get(ALARMS)
        return {**row, **own, **({ALARMS: own[ALARMS + "_hi"]} if is_range else {})}

    return [of_worst(row) if WORST in row else row for row in recurring(rows)]


def front(rows, x=NOTICED, y=ALARMS):
    """The settings worth running, fastest first: no other one is as fast and has as few false alarms.
    Each `condition` has a front of its own, and these follow each other."""
    rows = _rows(rows, x, y)
    fronts, steady = [], _judged(rows)
    given = dict(zip(map(id, steady), rows))
    for some in _by_condition(_placed(main_state(steady), x, y), x).values():
        best = []
        for row in sorted(some, key=lambda row: (row[x], row[y] or 0)):
            # Who errs at every tenth heartbeat suspects everybody always; that is not fast.
            works = (row.get("mistakes_per_heartbeat") or 0) <= 0.1 and not row.get("never_trusted_nodes")
            if works and (not best or (row[y] or 0) < (best[-1][y] or 0)):
                best.append(row)
        fronts += best
    return [given[id(row)] for row in fronts]


def _placed(rows, x, y):
    """The rows that have a place on logarithmic axes."""
    return [row for row in rows if 0 < (row[x] or 0) < math.inf and 0 < _height(row, y) < math.inf]


def _height(row, y):
    return row[y] or row.get(y + "_hi") or 0


def _targets(rows: list[Row], within: Any, at_most: Any) -> tuple[Optional[float], Optional[float], bool]:
    """In seconds, in false alarms per node and month, and whether that limit is on a whole cluster.
    flatline reads the texts, so they mean what they do there."""
    def understood(name: str, text: str, option: str) -> Any:
        try:
            return json.loads(run("bound", seen=0, format="json", **{"in": "1h", option: text}))
        except Failed as error:
            raise ValueError(f"{name}: {str(error).removeprefix('flatline: ').removeprefix('--in ')}") from None

    within, at_most = _plain(within, "within"), _plain(at_most, "at_most")
    if isinstance(within, str):
        within = understood("within", within.removeprefix("p99:"), "in")["node_time_s"]
    if isinstance(at_most, str):
        *_, count, _, unit = understood("at_most", at_most, "at_most")["at_most"]["target"].split()
        column = f"false_alarms_per_{unit.replace('-', '_')}_hi"
        shares = [1] if unit == "node-month" else [row[ALARMS + "_hi"] / row[column] for row in rows if row.get(column)]
        if not shares or max(shares) > 1.1 * min(shares):
            raise ValueError("at_most: these rows do not tell one size of the cluster; give a rate per node")
        return within, float(count) * min(shares), unit != "node-month"
    return within, at_most, False


def curves(rows: Any, within: Any = None, at_most: Any = None) -> list[Any]:
    """The curves of a grid: a panel for each detector, a line for each interval, and values at the points.

    Bands are 95 % intervals, and a hollow point is an upper bound. Every further axis, such as loss, makes panels of
    its own. The targets `within` and `at_most` are shaded. They are written as for sweep(), or as numbers: seconds,
    and false alarms a month. A result or its folder brings the lines that were measured between the settings.
    Other lines are thin. Gives back matplotlib's axes."""
    given, rows = rows, recurring(_rows(rows, NOTICED, ALARMS))
    within, at_most, is_of_cluster = _targets(main_state(rows), within, at_most)
    rows = rows if is_of_cluster else _judged(rows)
    between = _between(given, WORST in rows[0] and not is_of_cluster)
    panels = _panels(main_state(rows))
    if not panels:
        raise ValueError(f"nothing to draw: no row has {NOTICED} and {ALARMS}, or a bound of it")
    import matplotlib.pyplot as plt

    across, down = min(2, len(panels)), (len(panels) + 1) // 2
    with plt.rc_context(STYLE):
        grid = plt.subplots(down, across, figsize=(1.5 + 5 * across, 4.8 * down), sharex=True, sharey=True,
                            squeeze=False)[1]
    for spare in grid.flat[len(panels):]:
        spare.remove()
    all_axes = list(grid.flat[:len(panels)])
    names = dict.fromkeys(name for lines in panels.values() for name in lines)
    colours = {name: COLOURS[number % len(COLOURS)] for number, name in enumerate(names)}
    for axes, ((title, _), lines) in zip(all_axes, panels.items()):
        for name, line in lines.items():
            _curve(axes, line, name, colours[name], _on_line(between, line))
        axes.tick_params(axis="x", which="both", labelbottom=True)
        axes.set_title(title, loc="left", fontweight="bold")
        whose = " of the worst group" if WORST in rows[0] and not is_of_cluster else ""
        axes.set(xlabel=WORDS[NOTICED], ylabel=f"false alarms per node{whose}" if axes in grid[:, 0] else "")
        if any(lines):
            axes.legend(frameon=False, loc="upper right")
    heights = [_height(row, ALARMS) for row in _placed(main_state(rows) + between, NOTICED, ALARMS)] + [at_most or 0]
    _scale(all_axes[0].xaxis)
    _say_rates(all_axes[0], min(filter(None, heights)) / 3, max(heights) * 3)
    (left, right), (bottom, top) = all_axes[0].set_xlim(all_axes[0].get_xlim()), all_axes[0].get_ylim()
    all_axes[0].figure.canvas.draw()  # The places of the values depend on the layout.
    for axes, ((_, knob), lines) in zip(all_axes, panels.items()):
        if (within or at_most) and (within or right) > left:
            axes.fill_between([left, within or right], bottom, at_most or top, color="#0a7f5a", alpha=0.1, linewidth=0)
        if knob:
            _write_values(axes, knob, [(colours[name], row) for name, line in lines.items() for row in line])
    return all_axes


def _panels(rows: list[Row]) -> dict[tuple[str, Optional[str]], dict[str, list[Row]]]:
    """For (title, the column that changes along a line): the rows of each line, by the line's name."""
    varied, panels = _varied(rows), {}
    rows = [row for row in rows if not row.get("never_trusted_nodes")]  # Their figures leave those nodes out.
    for row in sorted(_placed(rows, NOTICED, ALARMS), key=lambda row: row.get("interval_s") or 0):
        who = row[_who(row)]
        names = [name for name in row if (who, name) in varied]
        own = [name for name in names if name.startswith((f"{row.get('kind')}.", f"{who}."))]
        knob = max(own, key=lambda name: varied[who, name], default="interval_s" if "interval_s" in names else None)
        others = [_setting(name, row[name]) for name in names if name not in (knob, "interval_s")]
        line = f"every {row['interval_s']:g} s" if "interval_s" in names and knob != "interval_s" else ""
        panels.setdefault((", ".join([who, *others]), knob), {}).setdefault(line, []).append(row)
    return panels


def _between(given: Any, of_worst: bool) -> list[Row]:
    """The points of curves.csv that are no listed settings. A result without a page measures them now."""
    if isinstance(given, (str, os.PathLike)) and not isinstance(given, _Results) and os.path.isdir(given):
        given = read(given)
    if not isinstance(given, _Results) or given.manifest.get("down_to"):
        return []
    if (given.folder / "curves.csv").is_file():
        given.lines = read_rows(given.folder / "curves.csv")
    elif not hasattr(given, "lines"):
        given._shown()
    points = [row for row in getattr(given, "lines", []) if row["cell"] is None]
    # Under a limit per cluster, the worst group is not measured between the settings.
    return _judged([row for row in points if row.get(WORST + "_hi")]) if of_worst else points


def _on_line(between: list[Row], line: list[Row]) -> list[Row]:
    """The points that share all values which the settings of a line share. A lone setting's dial may differ."""
    def differing(rows: list[Row], point: Row) -> set[str]:
        names = takewhile(lambda name: not name.startswith("detection_time_"), point)
        return {name for name in names if name != "cell" and any(row[name] != rows[0][name] for row in rows)}

    own = [point for point in between if all(point[name] == line[0][name] for name in ("label", "state"))]
    dial = set() if not own else differing(line if len(line) > 1 else own[:2], own[0])
    if not own or dial != differing(own[:2], own[0]):
        return []
    return [point for point in own if differing([line[0], point], point) <= dial]


def _curve(axes: Any, marks: list[Row], name: str, colour: str, between: list[Row]) -> None:
    marks = sorted(marks, key=lambda row: row[NOTICED])
    rows = sorted(marks + _placed(between, NOTICED, ALARMS), key=lambda row: row[NOTICED])
    times, heights = [row[NOTICED] for row in rows], [_height(row, ALARMS) for row in rows]
    highs = [row.get(ALARMS + "_hi") or height for row, height in zip(rows, heights)]
    # Zero has no place on a logarithmic axis.
    lows = [max(row.get(ALARMS + "_lo", height) or 0, height / 1000) for row, height in zip(rows, heights)]
    axes.fill_between(times, lows, highs, color=colour, alpha=0.15, linewidth=0)
    _join(axes, rows, NOTICED, ALARMS, colour, 1.8 if between else 0.9)
    axes.scatter([row[NOTICED] for row in marks], [_height(row, ALARMS) for row in marks], s=24, edgecolors=colour,
                 zorder=3, label=name, c=[colour if row[ALARMS] else "white" for row in marks])


def _write_values(axes: Any, knob: str, points: list[tuple[str, Row]]) -> None:
    """Each value stands on a side of its point where it covers no other one. Without such a side it is left out."""
    taken = [legend.get_window_extent() for legend in [axes.get_legend()] if legend]
    for colour, row in points:
        for offset, side in (((5, 2), "left"), ((-5, -9), "right")):
            text = axes.annotate(_setting(knob, row[knob]).split(" ", 1)[1], (row[NOTICED], _height(row, ALARMS)),
                                 offset, textcoords="offset points", ha=side, color=colour, size=8, in_layout=False)
            box = text.get_window_extent()
            if not box.count_overlaps(taken):
                taken.append(box)
                break
            text.remove()


def _say_rates(axes: Any, low: float, high: float) -> None:
    axes.set(yscale="log", ylim=(low, high))
    said = {words: rate for words, rate in RATES.items() if low <= rate <= high}
    if len(said) < 2:
        said = {f"{rate:.2g} a month": rate for rate in (float(f"{low * (high / low) ** part:.1g}")
                                                         for part in (0.2, 0.5, 0.8))}
    axes.set_yticks(list(said.values()), list(said))
    axes.set_yticks([], minor=True)


def plot(rows, x=NOTICED, y=ALARMS, by=None, joined=False, axes=None):
    """False alarms against detection time, with 95 % intervals. Down and to the left is better.

    The bar of an assumed rate is no such interval: it reaches from calm to rough machines.
    Hollow with an arrow: none seen, and the rate is below that. A colour for each value of the column `by`, usually the
    detector. A line joins the front, or with `joined` the settings of a colour. Each condition has its own line,
    and with one detector its own colour. Gives back matplotlib's axes."""
    given, rows = rows, _placed(main_state(_judged(_rows(rows, x, y))), x, y)
    if not rows:
        raise ValueError(f"nothing to draw: no row has {x} and {y}, or a bound of it")
    has_curves = joined and y == ALARMS and x in (NOTICED, "detection_time_mean_s")
    between = _between(given, WORST in rows[0]) if has_curves else []
    import matplotlib.pyplot as plt

    has_conditions = len(_by_condition(rows, x)) > 1
    if not by:
        is_one_detector = len({row[_who(row)] for row in rows}) == 1
        by = "condition" if has_conditions and is_one_detector else _who(rows[0])
    if axes is None:
        with plt.rc_context(STYLE):
            axes = plt.subplots()[1]
    best = front(rows, x, y)

    def join(some: list[Row], colour: str) -> None:
        for condition, line in _by_condition(some, x).items():
            more = _placed(_on_line(between, line), x, y)
            _join(axes, sorted(line + more, key=lambda row: row[x]), x, y, colour, 1.8 if more else 0.9)
            if has_conditions and by != "condition":
                axes.annotate(condition, (line[0][x], _height(line[0], y)), (6, 2), textcoords="offset points", size=8)

    if not joined and by != "condition":
        join(best, "#1c2733")
    names = list(dict.fromkeys(row[by] for row in rows))
    for number, name in enumerate(names):
        colour = COLOURS[number % len(COLOURS)]
        some = sorted((row for row in rows if row[by] == name), key=lambda row: row[x])
        if joined or by == "condition":
            join(some if joined else [row for row in best if row[by] == name], colour)
        for row in some:
            _draw(axes, row, x, y, colour, 1 if joined or row in best else 0.4)
        axes.plot([], [], "o", color=colour, label=name)
    _scale(axes.xaxis)
    _scale(axes.yaxis)
    # Of a single false alarm the interval begins near zero: it may leave the picture, not stretch it.
    axes.set_ylim(bottom=max(axes.get_ylim()[0], min(_height(row, y) for row in rows) / 8))
    whose = ", worst group" if y == ALARMS and WORST in rows[0] else ""
    axes.set(xlabel=WORDS.get(x, x), ylabel=WORDS.get(y, y) + whose)
    if len(names) > 1:
        axes.legend(title=None if by in TEXTS else by, frameon=False)
    return axes


def _join(axes, rows, x, y, colour, width=0.9):
    """Dashed where it leads to a mere bound."""
    for a, b in zip(rows, rows[1:]):
        axes.plot([a[x], b[x]], [_height(a, y), _height(b, y)], color=colour, alpha=0.75, linewidth=width,
                  linestyle="-" if a[y] and b[y] else "--", zorder=1.5)


def _draw(axes, row, x, y, colour, alpha):
    ends = ("_lo", "_hi") if row.get(y + "_rough") is None else ("_calm", "_rough")
    height, low, high = _height(row, y), row.get(y + ends[0], row[y]), row.get(y + ends[1])
    look = {"color": colour, "alpha": alpha, "marker": "o", "markersize": 6, "elinewidth": 1.2}
    if not row[y]:
        axes.errorbar(row[x], height, yerr=height * 0.4, uplims=True, markerfacecolor="white", **look)
        return
    # Zero has no place on a logarithmic axis.
    low = max(low or 0, height / 1000)
    axes.errorbar(row[x], height, yerr=[[height - low], [(high or height) - height]], **look)


def _scale(axis):
    """Logarithmic, with plain numbers, the more the shorter the axis is."""
    from matplotlib.ticker import LogLocator, NullFormatter

    (axis.axes.set_xscale if axis.axis_name == "x" else axis.axes.set_yscale)("log")
    low, high = axis.get_view_interval()
    digits = range(1, 10) if high < 10 * low else (1, 2, 5) if high < 1000 * low else (1,)
    axis.set_major_locator(LogLocator(subs=digits))
    axis.set_major_formatter("{x:g}")
    axis.set_minor_formatter(NullFormatter())
