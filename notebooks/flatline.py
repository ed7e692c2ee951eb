"""flatline from Python: ask it, read its results, draw them. Copy this file into a project of your own.

    import flatline

    results = flatline.sweep(flatline.init(interval="5s", timeout="15s"), summary=True)
    print(results.conclusion)
    flatline.curves(results.rows)

    answer = flatline.tune("kubernetes", within="65s", at_most="20/month per cluster", set={"nodes": 300})
    print(answer.setting, answer.sentences)

    flatline.sweep("scenario.json", program={"mine": MyDetector}, axis={"mine.setting": [1, 2, 4]})
    flatline.plot(flatline.read("results/mine").rows)
    flatline.table(flatline.replay("mine.csv.gz", detector="fixed_timeout", axis={"timeout": ["1s", "2s"]}))

A row is a dict with the names of `flatline list measures`. What nobody knows is None. Where nothing was seen the value
is None too, its 95 % bound stands in NAME_lo or NAME_hi, and the row's "none_seen" has its name. With `down_to` the
rates are estimated, and the row has `estimated`, `share_by_CAUSE` and `tripped_by`. A rate far below that one has only
its bound, too. Charts leave out faults that happen once, as flatline's page does; recurring() gives those rates.
Only table() and frame() need pandas, and only curves() and plot() need matplotlib.
"""

import csv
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
from contextlib import ExitStack
from decimal import Decimal
from functools import cached_property
from itertools import groupby
from pathlib import Path
from types import SimpleNamespace
from typing import Any, Callable, Optional

Detector = Callable[[float, int], Optional[float]]
Row = dict[str, Any]

ALARMS = "false_alarms_per_node_month"
NOTICED = "detection_time_p99_s"
EXIT_NOT_MET = 10  # an answer as well: no setting does what was asked

# Columns of words, also where one looks like a number.
TEXTS = {"kind", "label", "state", "evidence", "detector", "targets", "setting", "estimated", "tripped_by",
         "targets_recurring"}
NUMBER = re.compile(r"-?(\d+(\.\d*)?(e[-+]?\d+)?|inf)")
# flatline starts this for a class. It hands its streams to a fork of this process, and waits for the exit code.
RELAY = ("import socket, sys; s = socket.socket(socket.AF_UNIX); s.connect(sys.argv[1]); "
         "socket.send_fds(s, [sys.argv[2].encode()], [0, 1, 2]); sys.exit(s.recv(1) != b'0')")

# As in the charts of flatline's own reports.
COLOURS = ["#0b6bb8", "#c8500a", "#0a7f5a", "#a2398f", "#8a6d00", "#5b4bc4", "#b0243a", "#4d5b66"]
STYLE = {
    "figure.figsize": (8.5, 5), "figure.constrained_layout.use": True, "axes.titlelocation": "left",
    "axes.titleweight": "semibold", "text.color": "#1c2733", "axes.labelcolor": "#2b3947", "axes.edgecolor": "#7d8a97",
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


def find_program():
    """The program: the environment variable FLATLINE, else the build this file lies beside, else the PATH."""
    given = os.environ.get("FLATLINE")
    built = Path(__file__).resolve().parent.parent / "build" / "release" / "flatline"
    found = shutil.which(given or built) or (None if given else shutil.which("flatline"))
    if not found:
        raise FileNotFoundError(f"FLATLINE is {given}, which is no program" if given else
                                "no flatline in the PATH; set FLATLINE to the program")
    return found


def run(command, *inputs, stdin=None, program=None, **options):
    """Runs `flatline COMMAND INPUTS` and gives back what it prints. Options are those of the command line:

        run("sweep", "s.json", at_most="1/month", axis={"interval": ["1s", "2s"]}, quiet=True)
        flatline sweep s.json --at-most 1/month --axis interval=1s,2s --quiet

    `program`: a detector's class (see `flatline driver python`), "NAME=COMMAND", a list of them, or a dict by name."""
    some = program if isinstance(program, (list, tuple)) else [program] if program else []
    pairs = program.items() if isinstance(program, dict) else [(getattr(one, "__name__", ""), one) for one in some]
    options["program"] = [f'{name}=eval "$FLATLINE_RELAY" {shlex.quote(name)}' if callable(one)
                          else f"{name}={one}" if name else one for name, one in pairs]
    words = [word for name, value in options.items() for word in _option("--" + name.replace("_", "-"), value)]
    with ExitStack() as stack:
        classes = {name: one for name, one in pairs if callable(one)}
        environment = {**os.environ, "FLATLINE_RELAY": _offer(classes, stack)} if classes else None
        done = subprocess.run([find_program(), *command.split(), *map(str, inputs), *words], input=stdin,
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

    path = stack.enter_context(tempfile.TemporaryDirectory(prefix="flatline-")) + "/socket"
    server = type("Server", (socketserver.ForkingMixIn, socketserver.UnixStreamServer),
                  {"max_children": math.inf, "request_queue_size": socket.SOMAXCONN})(path, serve)
    threading.Thread(target=stack.enter_context(server).serve_forever, args=[0.02], daemon=True).start()
    stack.callback(lambda: (server.shutdown(), [os.kill(fork, 9) for fork in server.active_children or ()]))
    return shlex.join([sys.executable, "-I", "-S", "-c", RELAY, path])


def _option(name, value):
    if value is None or isinstance(value, bool):
        return [name] if value else []
    if isinstance(value, dict):
        several = {key: v if isinstance(v, (list, tuple)) else [v] for key, v in value.items()}
        value = [f"{key}={','.join(map(str, some))}" for key, some in several.items()]
    return [word for one in (value if isinstance(value, (list, tuple)) else [value]) for word in (name, str(one))]


def init(**options: object) -> str:
    """The text of a scenario to start from, with a grid around `interval`, `timeout` and `nodes`."""
    return run("init", "-", **options)


def sweep(scenario, out=None, **options):
    """Simulates every setting of a scenario and gives back what read() does. `scenario`: its file, name or text.
    `out`: the folder to keep it in. With summary=True the folder gets a page, and the result a `conclusion`."""
    text = scenario if isinstance(scenario, str) and re.match(r'\s*(\{\s*["/]|/[/*].*\n)', scenario) else None
    with tempfile.TemporaryDirectory(prefix="flatline-") as folder:
        kept = out or Path(folder) / "results"
        said = run("sweep", "-" if text else scenario, **options, out=kept, quiet=True, stdin=text)
        results = read(kept)
        if options.get("summary"):
            results.conclusion = said.partition("\nCurves:")[0].rstrip()
        if not out:
            results.detection = results.detection  # It is read now, while the folder is there.
        return results


def replay(trace, *more_traces, **options):
    """What detectors would have said of recorded heartbeats: a row for each setting, pooled over the traces."""
    return _from_json(json.loads(run("replay", trace, *more_traces, **options, quiet=True, format="json")))


def write_deadlines(path: str, traces: list[str], detector: Callable[[float], Detector], settings: list[float],
                    **options: object) -> str:
    """Runs a detector of your own on the traces, and writes the file for replay(..., deadlines=path).

    detector(setting) makes a new one for each sender. That is called with the time in seconds and the number of each
    heartbeat, and returns the time at which it will suspect, or None while it is learning."""
    arrivals = csv.DictReader(io.StringIO(run("replay", *traces, arrivals=True, **options)))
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
        run("tune", *inputs, **options, out=kept, quiet=True)
        return read_answer(kept)


def read_answer(folder):
    """What `flatline tune --out` has left: everything of answer.json (`verdict`, `setting`, `sentences`, ...), and in
    `settings` a row for each setting that was simulated."""
    said = json.loads(_existing(Path(folder, "answer.json")).read_bytes())
    if isinstance(said, list):  # Values side by side, without a target: there is no verdict.
        return SimpleNamespace(settings=_from_json(said))
    return SimpleNamespace(**said, settings=read_rows(Path(folder, "settings.csv")))


class _Results(SimpleNamespace):
    """detection.csv may have gigabytes, so it is read only for those who ask."""

    @cached_property
    def detection(self):
        curves = {}
        is_left_out = self.manifest.get("detection_sha256", "") is None
        for point in [] if is_left_out else _each_row(self.folder / "detection.csv"):
            curve = curves.setdefault((point["cell"], point["label"], point["state"]), [])
            curve.append((point["detection_time_ns"] / 1e9, point["cumulative_ns"] / point["total_ns"]))
        return curves


def read(folder):
    """What `flatline run`, `sweep` or `replay` has left: `manifest`; `rows`, one for each setting and state; and
    `detection`: for (cell, label, state) the points (seconds since the crash, share of crashes noticed by then),
    or none after --no-detection-csv."""
    folder = Path(folder).absolute()
    manifest = json.loads(_existing(folder / "manifest.json").read_bytes())
    return _Results(folder=folder, manifest=manifest, rows=read_rows(folder / "cells.csv"))


def frame(folder: str, name: str = "cells.csv") -> "pandas.DataFrame":  # noqa: F821
    """A table of the folder as a pandas.DataFrame. For a large sweep this is much quicker than table(read().rows)."""
    import pandas

    return pandas.read_csv(_existing(Path(folder) / name), dtype=dict.fromkeys(TEXTS, str), keep_default_na=False,
                           na_values=[""])


def read_rows(path):
    """The rows of a table that flatline has written as CSV."""
    return list(_each_row(Path(path)))


def _each_row(path):
    with _existing(path).open(encoding="utf-8", newline="") as file:
        lines = csv.reader(file)
        names = next(lines)
        bounded = [name for name in names if name + "_lo" in names or name + "_hi" in names]
        for line in lines:
            row = {name: _value(name, text) for name, text in zip(names, line)}
            none_seen = [name for name in bounded
                         if row[name] is None and (row.get(name + "_lo"), row.get(name + "_hi")) != (None, None)]
            yield {**row, "none_seen": none_seen} if none_seen else row


def _existing(path):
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

    rows = list(rows)
    names = dict.fromkeys(name for row in rows for name in row if name != "none_seen")
    return pandas.DataFrame({name: pandas.Series([math.nan if row.get(name) is None else row[name] for row in rows])
                             for name in names})


def named(rows):
    """The same rows with a `setting`, which tells each from the others of its detector: "interval 1 s, timeout 2 s"."""
    told = _varied(rows)
    return [{**row, "setting": ", ".join(_setting(name, row[name]) for name in row if (row[_who(row)], name) in told)}
            for row in rows]


def _varied(rows: list[Row]) -> dict[tuple[str, str], int]:
    """For (detector, column) the number of its values, if that column is a setting with several."""
    values = {}
    for row in rows:
        for name in list(row)[:list(row).index("detection_time_mean_s")]:
            if name not in TEXTS and name not in ("cell", "chosen"):
                values.setdefault((row[_who(row)], name), set()).add(row[name])
    return {key: len(several) for key, several in values.items() if len(several) > 1}


def _who(row):
    """The column that names the detector."""
    return "label" if "label" in row else "detector"


def _setting(name, value):
    """timeout 2 s for fixed_timeout.timeout_s = 2"""
    name, unit = (name[:-2], " s") if name.endswith("_s") else (name, "")
    return f"{name.split('.')[-1]} {value}{unit}"


def main_state(rows):
    """The rows of the state that counts: where several monitors watch a node, that the first of them suspects it."""
    states = [row.get("state") for row in rows]
    return [row for row in rows if row.get("state") == ("first" if "first" in states else states[0])] if rows else []


def recurring(rows: list[Row]) -> list[Row]:
    """The same rows without the false alarms of faults that happen once: each `recurring_NAME` replaces its NAME."""
    def one(row: Row) -> Row:
        own = {name.removeprefix("recurring_"): value for name, value in row.items() if name.startswith("recurring_")}
        unseen = [name for name in row.get("none_seen", []) if name not in own]
        unseen += [name for name in own if "recurring_" + name in unseen]
        return {**row, **own, "none_seen": unseen}

    return [row if row.get("one_off_mistakes") is None else one(row) for row in rows]


def front(rows, x=NOTICED, y=ALARMS):
    """The settings worth running, fastest first: no other one is as fast and has as few false alarms."""
    best, steady = [], recurring(rows)
    given = dict(zip(map(id, steady), rows))
    for row in sorted(_placed(main_state(steady), x, y), key=lambda row: (row[x], row[y] or 0)):
        # Who errs at every tenth heartbeat suspects everybody always; that is not fast.
        if (row.get("mistakes_per_heartbeat") or 0) <= 0.1 and (not best or (row[y] or 0) < (best[-1][y] or 0)):
            best.append(row)
    return [given[id(row)] for row in best]


def _placed(rows, x, y):
    """The rows that have a place on logarithmic axes."""
    return [row for row in rows if 0 < (row[x] or 0) < math.inf and 0 < _height(row, y) < math.inf]


def _height(row, y):
    return row[y] or row[y + "_hi"] or 0


def curves(rows: list[Row], within: Optional[float] = None, at_most: Optional[float] = None) -> list[Any]:
    """The curves of a grid: a panel for each detector, a line for each interval, and values at the points.

    Bands are 95 % intervals, and a hollow point is an upper bound. Every further axis, such as loss, makes panels of
    its own. `within` seconds and `at_most` false alarms a month are shaded. Gives back matplotlib's axes."""
    rows = recurring(rows)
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
            _curve(axes, line, name, colours[name])
        axes.set_title(title, loc="left", fontweight="semibold")
        axes.set(xlabel=WORDS[NOTICED], ylabel="false alarms per node" if axes in grid[:, 0] else "")
        if any(lines):
            axes.legend(frameon=False, loc="upper right")
    heights = [_height(row, ALARMS) for row in _placed(main_state(rows), NOTICED, ALARMS)] + [at_most or 0]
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
    for row in sorted(_placed(rows, NOTICED, ALARMS), key=lambda row: row.get("interval_s") or 0):
        who = row[_who(row)]
        names = [name for name in row if (who, name) in varied]
        own = [name for name in names if name.startswith((f"{row.get('kind')}.", f"{who}."))]
        knob = max(own, key=lambda name: varied[who, name], default="interval_s" if "interval_s" in names else None)
        others = [_setting(name, row[name]) for name in names if name not in (knob, "interval_s")]
        line = f"every {row['interval_s']:g} s" if "interval_s" in names and knob != "interval_s" else ""
        panels.setdefault((", ".join([who, *others]), knob), {}).setdefault(line, []).append(row)
    return panels


def _curve(axes: Any, rows: list[Row], name: str, colour: str) -> None:
    rows = sorted(rows, key=lambda row: row[NOTICED])
    times, heights = [row[NOTICED] for row in rows], [_height(row, ALARMS) for row in rows]
    highs = [row[ALARMS + "_hi"] or height for row, height in zip(rows, heights)]
    # Zero has no place on a logarithmic axis.
    lows = [max(row[ALARMS + "_lo"] or 0, height / 1000) for row, height in zip(rows, heights)]
    axes.fill_between(times, lows, highs, color=colour, alpha=0.15, linewidth=0)
    _join(axes, rows, NOTICED, ALARMS, colour)
    axes.scatter(times, heights, s=24, edgecolors=colour, zorder=3, label=name,
                 c=[colour if row[ALARMS] else "white" for row in rows])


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
    detector. A line joins the front, or with `joined` the settings of a colour. Gives back matplotlib's axes."""
    rows = _placed(main_state(recurring(rows)), x, y)
    if not rows:
        raise ValueError(f"nothing to draw: no row has {x} and {y}, or a bound of it")
    import matplotlib.pyplot as plt

    by = by or _who(rows[0])
    if axes is None:
        with plt.rc_context(STYLE):
            axes = plt.subplots()[1]
    best = front(rows, x, y)
    if not joined:
        _join(axes, best, x, y, "#1c2733")
    names = list(dict.fromkeys(row[by] for row in rows))
    for number, name in enumerate(names):
        colour = COLOURS[number % len(COLOURS)]
        some = sorted((row for row in rows if row[by] == name), key=lambda row: row[x])
        if joined:
            _join(axes, some, x, y, colour)
        for row in some:
            _draw(axes, row, x, y, colour, 1 if joined or row in best else 0.4)
        axes.plot([], [], "o", color=colour, label=name)
    _scale(axes.xaxis)
    _scale(axes.yaxis)
    # Of a single false alarm the interval begins near zero: it may leave the picture, not stretch it.
    axes.set_ylim(bottom=max(axes.get_ylim()[0], min(_height(row, y) for row in rows) / 8))
    axes.set(xlabel=WORDS.get(x, x), ylabel=WORDS.get(y, y))
    if len(names) > 1:
        axes.legend(title=None if by in TEXTS else by, frameon=False)
    return axes


def _join(axes, rows, x, y, colour):
    """Dashed where it leads to a mere bound."""
    for a, b in zip(rows, rows[1:]):
        axes.plot([a[x], b[x]], [_height(a, y), _height(b, y)], color=colour, alpha=0.75, linewidth=1.5,
                  linestyle="-" if a[y] and b[y] else "--", zorder=1.5)


def _draw(axes, row, x, y, colour, alpha):
    ends = ("_lo", "_hi") if row.get(y + "_rough") is None else ("_calm", "_rough")
    height, low, high = _height(row, y), row[y + ends[0]], row[y + ends[1]]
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
