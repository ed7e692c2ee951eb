"""Detectors as programs, in whole nanoseconds: detectors.py KIND [FAULT AFTER].

A fault strikes after so many heartbeats. SLACK in the environment adds nanoseconds to each deadline from the time FROM
on."""

import collections
import math
import os
import signal
import subprocess
import sys
import time

SECOND, WINDOW = 10**9, 50
SLACK, FROM = int(os.environ.get("SLACK", 0)), int(os.environ.get("FROM", 0)) * SECOND


class Timeout:
    def deadlines(self, settings, now, _number):
        return [now + round(setting * SECOND) for setting in settings]


class Newest:
    """An overtaken heartbeat changes nothing."""
    number, last = -1, 0

    def deadlines(self, settings, now, number):
        if number > self.number:
            self.number, self.last = number, now
        return [self.last + round(setting * SECOND) for setting in settings]


class Phi:
    def __init__(self):
        self.times = collections.deque(maxlen=WINDOW + 1)

    def deadlines(self, settings, now, _number):
        self.times.append(now)
        if len(self.times) < 3:
            return [None] * len(settings)
        mean = (now - self.times[0]) / (len(self.times) - 1)
        return [now + round(setting * math.log(10) * mean) for setting in settings]


def strike(fault):
    """Does this in place of an answer."""
    if fault in ("exit", "kill", "hang", "close"):
        print("first words\nlast \x1b[31mwords", file=sys.stderr)
        sys.stdout.flush()
    if fault == "exit":
        sys.exit(7)
    if fault == "kill":
        os.kill(os.getpid(), signal.SIGKILL)
    if fault == "close":
        sys.exit(0)
    if fault == "hang":
        with open("pids", "a") as pids:
            print(os.getpid(), subprocess.Popen(["sleep", "600"]).pid, file=pids)
        time.sleep(600)
    if fault.startswith("say:"):
        print(fault[4:])


def main(kind, fault="", after=-1):
    lines = sys.stdin.readlines() if fault == "hoard" else sys.stdin
    beats = 0
    for word, *values in map(str.split, lines):
        if word == "start":
            settings, detector = list(map(float, values)), {"timeout": Timeout, "newest": Newest, "phi": Phi}[kind]()
            continue
        beats += 1
        if fault == "slow":
            time.sleep(0.001)
        if beats == int(after) + 1:
            strike(fault)
            continue
        now = int(values[0].replace(".", ""))
        slack = SLACK if now >= FROM else 0
        print(*("never" if due is None else "%d.%09d" % divmod(due + slack, SECOND)
                for due in detector.deadlines(settings, now, int(values[1]))))


if __name__ == "__main__":
    main(*sys.argv[1:])
