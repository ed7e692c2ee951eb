"""Runs a failure detector for `flatline --program`. Copy this file; it needs Python 3.9 and nothing else.

    flatline sweep s.json --program 'mine=python3 flatline_driver.py mine.py:Mine' --axis mine.setting=1,2,4

Mine(setting) has heartbeat(now) and is_available(now) or isAvailable(now). Or Mine() has heartbeat(now) and phi(now) or
level(now): then the settings are thresholds, and it suspects from that level on. Adapt any other class like this:

    class Mine(Theirs):
        milliseconds = True  # Then `now` is in whole milliseconds. Else it is in seconds.
        def __init__(self, setting): super().__init__(window=100, threshold=setting)
        def heartbeat(self, now, number): self.report(now)  # The sender's number comes if you ask for it.
        def is_available(self, now): return not self.has_failed(now)

A class in a package is pkg/mine.py:Mine, or pkg.mine:Mine.
If the only setting is 0, as without --axis, a constructor keeps its defaults.
A method without `now` may read time.time(), time.monotonic() or time.perf_counter(): the driver sets these clocks.
It finds each deadline to a microsecond by asking at trial times, so a question must not change the detector.
"""

import os
import re
import sys
import time
import warnings
from importlib import import_module
from inspect import signature
from math import ceil, inf, isfinite, isnan, nan
from pathlib import Path
from types import SimpleNamespace
from typing import Any, Callable, Optional

HORIZON = 86_400 * 10**9  # Trust after a day of silence counts as `never`. Times are in nanoseconds.
YES_OR_NO, LEVEL = ("is_available", "isAvailable"), ("phi", "level")
clock = SimpleNamespace(now=0, readings=0, read_by={})  # read_by: whether each method without `now` has read it


def first_step(excess: Callable[[int], float], guess: int, last: int) -> int:
    """The first of the steps 0 to `last` whose excess is not below 0, else last + 1. It gallops from the guess, then
    bisects. The first few trials aim along the line through the last two, which finds a smooth level at once."""
    low, high, at, stride, aims, before, was = -1, last + 1, min(guess, last), 1, 6, 0, nan
    while high - low > 1:
        over = excess(at)
        low, high = (at, high) if over < 0 else (low, at)
        aim, before, was = nan if abs(over) == inf else at - over * (at - before) / (over - was or nan), at, over
        if aims and low < aim <= min(high, 2 * at):
            at, aims = min(ceil(aim), high - 1), aims - 1
        elif low >= 0 and high <= last:
            at = (low + high) // 2
        else:
            at = min(low + stride, last) if high > last else max(high - stride, 0)
            stride = min(8 * stride, at + 1)
    return high


class Search:
    """Finds the deadlines of one setting. Without a threshold the detector says yes or no."""

    def __init__(self, detector: Any, threshold: Optional[float] = None) -> None:
        self.ask = method(detector, *(YES_OR_NO if threshold is None else LEVEL))
        self.threshold, self.wait = threshold, 0
        self.tick, self.step = (10**6, 10**6) if getattr(detector, "milliseconds", False) is True else (1, 1000)

    def deadline(self, now: int) -> str:
        start, last = now - now % self.tick, HORIZON // self.step
        middle = start + self.step // 2  # In the middle of a step no rounding decides the answer.
        errors: dict[int, Exception] = {}
        unclear = []

        def excess(step: int, if_unclear: float = inf) -> float:
            try:  # A level may raise or be NaN far beyond its threshold. Then the search looks earlier.
                said = self.ask(middle + step * self.step)
                if self.threshold is None and said not in (True, False):
                    raise TypeError(f"is_available() gave {said!r}; expected True or False")
                over = (-inf if said else inf) if self.threshold is None else float(said) - self.threshold
                if not isnan(over):
                    return over
            except Exception as error:
                errors[step] = error
                return inf
            unclear.append(step)
            return if_unclear

        guess = self.wait
        wait = self.wait = first_step(excess, guess, last)
        if wait in unclear:  # NaN is no suspicion.
            wait = first_step(lambda step: excess(step, -inf), last, last)
        if wait in errors:
            raise errors[wait]
        if guess == 0 < self.wait and excess(self.wait - 1) >= 0:
            raise RuntimeError("the detector took back an answer: a question must not change it")
        for one in errors.values():
            warnings.warn(f"the detector raises {type(one).__name__} at trial times beyond its deadline")
        return "never" if wait > last else "%d.%09d" % divmod(max(now, start + wait * self.step), 10**9)

    def follows_time(self, now: int) -> bool:
        """Whether silence raises suspicion. The later time is asked first, so that a real clock shows no rise."""
        for after, before in ((2 * 10**9, 0), (HORIZON, 0), (365 * HORIZON, 10**9)):
            try:
                late, early = (float(not said if self.threshold is None else said)
                               for said in map(self.ask, (now + after, now - before)))
            except Exception:  # It answered at other times.
                return True
            if isfinite(early) if isnan(late) else late > min(0, self.threshold or 0) and not late <= early:
                return True
        return False


def check_clock(heartbeats: list[Callable[..., Any]], searches: list[Search], now: int, number: int) -> None:
    """Refuses a detector that ignores the driver's time. One that is still learning gets more heartbeats."""
    for beat in range(20_000):
        if beat % 100 == 0 and any(search.follows_time(now) for search in searches):
            return
        now += 10**9 + beat % 7 * 10**6
        for heartbeat in heartbeats:
            heartbeat(now, number + beat + 1)
    raise TypeError("no silence changes the detector's answer: it must use `now`, not a real clock or a timer")


def arguments(function: Callable[..., Any]) -> list[bool]:
    """For each positional argument, whether the function needs it."""
    return [one.default is one.empty and one.kind != one.VAR_POSITIONAL
            for one in signature(function).parameters.values() if one.kind < one.KEYWORD_ONLY]


def method(detector: Any, *names: str) -> Callable[..., Any]:
    """The first of these methods, as a function of the time in nanoseconds and of the sender's number."""
    found: Any = next((getattr(detector, name) for name in names if hasattr(detector, name)), None)
    if found is None:
        raise TypeError(f"{type(detector).__name__} has no method {' or '.join(names)}: see `flatline driver python`")
    taken = max(sum(arguments(found)), min(len(arguments(found)), 1))
    milliseconds = getattr(detector, "milliseconds", False) is True

    def call(now: int, *number: int) -> Any:
        clock.now = now - now % 10**6 + 1000 if milliseconds else now  # So int(time.time() * 1000) is not one short.
        told = now // 10**6 if milliseconds else now / 1e9
        if taken:
            return found(told) if taken == 1 else found(told, *number)
        before, answer = clock.readings, found()
        clock.read_by[names[0]] = clock.read_by.get(names[0]) or clock.readings > before
        return answer
    return call


def begin(make: Callable[..., Any], settings: list[float]) -> tuple[list[Callable[..., Any]], list[Search]]:
    """Makes new detectors. Gives their heartbeat methods, and a search for each setting."""
    takes, has_axis = arguments(make), settings != [0]
    first = make(settings[0]) if any(takes) else make()
    has_level = not any(takes) and any(hasattr(first, name) for name in LEVEL)
    if any(hasattr(first, name) for name in YES_OR_NO) and (not has_axis or takes and not has_level):
        each = [make(setting) for setting in settings] if has_axis else [first]
        return [method(one, "heartbeat") for one in each], [Search(one) for one in each]
    if not has_level:
        raise TypeError("expected Class(setting) with is_available(now), or Class() with phi(now) or level(now)")
    if not has_axis:
        raise ValueError("a level needs a threshold: give NAME.setting with --axis or --set")
    return [method(first, "heartbeat")], [Search(first, threshold) for threshold in settings]


def set_clocks() -> None:
    """Replaces the clocks of `time`, also where a module has imported them by name."""
    def read() -> Any:
        clock.readings += 1
        return clock.now

    ours = {id(getattr(time, name + end)): new for name in ("time", "monotonic", "perf_counter")
            for end, new in (("", lambda: read() / 1e9), ("_ns", read))}
    for names in [vars(module) for module in list(sys.modules.values()) if isinstance(module, type(sys))]:
        names.update({name: ours[id(value)] for name, value in names.items() if id(value) in ours})


def load(path: str, name: str) -> Any:
    """The class of a module or a file. A file with relative imports is imported as a part of its package."""
    file = Path(os.path.abspath(path))
    dots = re.findall(rb"(?m)^\s*from +(\.+)[\w. ]*import\b", file.read_bytes()) if file.is_file() else []
    root = next(up for up in list(file.parents)[len(max(dots, default=b"")):] if not (up / "__init__.py").exists())
    first, last = (root, file.parent) if dots else (file.parent, root)
    sys.path[:] = [str(first), *sys.path, str(last)]
    return getattr(import_module(".".join(file.relative_to(first).parts).removesuffix(".py")), name)


def serve(make: Any) -> None:
    """Answers flatline's lines. `make` is a class, a function that makes a detector, or "FILE.py:NAME" of either."""
    with open(0, closefd=False) as lines, open(os.dup(1), "w", closefd=False) as answers:
        os.dup2(2, 1)  # What the detector prints goes to stderr.
        sys.stdout = sys.stderr
        set_clocks()
        if isinstance(make, str):
            make = load(*make.rsplit(":", 1))
        searches = None
        for word, *values in map(str.split, lines):
            if word == "start":
                settings, searches = [int(value) if value.isdigit() else float(value) for value in values], None
                continue
            now = clock.now = int(values[0].replace(".", ""))
            if searches is None:  # Only now is there a time for a constructor that reads the clock.
                heartbeats, searches = begin(make, settings)
            for heartbeat in heartbeats:
                heartbeat(now, int(values[1]))
            answers.write(" ".join([search.deadline(now) for search in searches]) + "\n")
    for name in [name for name, has_read in clock.read_by.items() if not has_read]:
        raise TypeError(f"{name}() takes no time, and reads no clock that the driver can set")
    if searches:
        check_clock(heartbeats, searches, now, int(values[1]))


if __name__ == "__main__":
    if len(sys.argv) != 2 or ":" not in sys.argv[1]:
        sys.exit(__doc__)
    serve(sys.argv[1])
