"""flatline from Python: ask it, read its results, draw them. Copy this file into a project of your own.

    import flatline

    answer = flatline.tune("kubernetes", within="65s", at_most="20/month per cluster", set={"nodes": 300})
    print(answer.setting, answer.sentences)

    flatline.plot(flatline.read("results/mine").rows)
    flatline.table(flatline.replay("mine.csv.gz", detector="fixed_timeout", axis={"timeout": ["1s", "2s"]}))

A row is a dict with the names of `flatline list measures`. What nobody knows is None. Where nothing was seen the value
is None too, its 95 % bound stands in NAME_lo or NAME_hi, and the row's "none_seen" has its name.
Only table() and frame() need pandas, and only plot() needs matplotlib.
"""

import csv
import io
import json
import math
import os
import re
import shutil
import subprocess
import tempfile
from decimal import Decimal
from functools import cached_property
from itertools import groupby
from pathlib import Path
from types import SimpleNamespace
from typing import Callable, Optional

Detector = Callable[[float, int], Optional[float]]

ALARMS = "false_alarms_per_node_month"
NOTICED = "detection_time_p99_s"
EXIT_NOT_MET = 10  # an answer as well: no setting does what was asked

# Columns of words, also where one looks like a number.
TEXTS = {"kind", "label", "state", "evidence", "detector", "targets", "setting"}
NUMBER = re.compile(r"-?(\d+(\.\d*)?(e[-+]?\d+)?|inf)")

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
    "detection_time_mean_s": "a crash is noticed after, on average (s)",
    "detection_time_p50_s": "half of all crashes are noticed within (s)",
    "detection_time_p99_s": "99 % of crashes are noticed within (s)",
    "false_alarms_per_node_month": "false alarms per node and month",
    "mistake_rate_per_hour": "false alarms per node and hour",
    "mistakes_per_heartbeat": "false alarms per heartbeat",
}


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


def run(command, *inputs, **options):
    """Runs `flatline COMMAND INPUTS` and gives back what it prints. Options are those of the command line:

        run("sweep", "s.json", at_most="1/month", axis={"interval": ["1s", "2s"]}, quiet=True)
        flatline sweep s.json --at-most 1/month --axis interval=1s,2s --quiet
    """
    words = [find_program(), *command.split(), *map(str, inputs)]
    for name, value in options.items():
        words += _option("--" + name.replace("_", "-"), value)
    done = subprocess.run(words, capture_output=True, text=True, encoding="utf-8", check=False)
    if done.returncode not in (0, EXIT_NOT_MET):
        raise Failed(done.stderr.strip(), done.returncode)
    return done.stdout


def _option(name, value):
    if value is None or value is False:
        return []
    if value is True:
        return [name]
    if isinstance(value, dict):
        several = {key: v if isinstance(v, (list, tuple)) else [v] for key, v in value.items()}
        value = [f"{key}={','.join(map(str, some))}" for key, some in several.items()]
    return [word for one in (value if isinstance(value, (list, tuple)) else [value]) for word in (name, str(one))]


def sweep(scenario, out=None, **options):
    """Simulates every setting of a scenario and gives back what read() does. `out`: the folder to keep it in."""
    with tempfile.TemporaryDirectory(prefix="flatline-") as folder:
        kept = out or Path(folder) / "results"
        run("sweep", scenario, **options, out=kept, quiet=True)
        results = read(kept)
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
    folder = Path(folder)
    said = json.loads(_text(folder / "answer.json"))
    if isinstance(said, list):  # Values side by side, without a target: there is no verdict.
        return SimpleNamespace(settings=_from_json(said))
    return SimpleNamespace(**said, settings=read_rows(folder / "settings.csv"))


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
    manifest = json.loads(_text(folder / "manifest.json"))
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


def _text(path):
    return _existing(path).read_text(encoding="utf-8")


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
    values = {}
    for row in rows:
        for name in list(row)[:list(row).index("detection_time_mean_s")]:
            if name not in TEXTS and name not in ("cell", "chosen"):
                values.setdefault((row[_who(row)], name), set()).add(row[name])
    told = {key for key, several in values.items() if len(several) > 1}
    return [{**row, "setting": ", ".join(_setting(name, row[name]) for name in row if (row[_who(row)], name) in told)}
            for row in rows]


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


def front(rows, x=NOTICED, y=ALARMS):
    """The settings worth running, fastest first: no other one is as fast and has as few false alarms."""
    best = []
    for row in sorted(_placed(main_state(rows), x, y), key=lambda row: (row[x], row[y] or 0)):
        # Who errs at every tenth heartbeat suspects everybody always; that is not fast.
        if (row.get("mistakes_per_heartbeat") or 0) <= 0.1 and (not best or (row[y] or 0) < (best[-1][y] or 0)):
            best.append(row)
    return best


def _placed(rows, x, y):
    """The rows that have a place on logarithmic axes."""
    return [row for row in rows if 0 < (row[x] or 0) < math.inf and 0 < _height(row, y) < math.inf]


def _height(row, y):
    return row[y] or row[y + "_hi"] or 0


def plot(rows, x=NOTICED, y=ALARMS, by=None, joined=False, axes=None):
    """False alarms against the time to notice a crash, with 95 % intervals. Down and to the left is better.

    Hollow with an arrow: none seen, and the rate is below that. A colour for each value of the column `by`, usually the
    detector. A line joins the front, or with `joined` the settings of a colour. Gives back matplotlib's axes."""
    rows = _placed(main_state(rows), x, y)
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
    height, low, high = _height(row, y), row[y + "_lo"], row[y + "_hi"]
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
