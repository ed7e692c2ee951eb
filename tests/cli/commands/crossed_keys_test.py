#!/usr/bin/env python3
"""Crosses the keys that the help of each command offers with the kinds of input, on tiny files.

No run may end by a signal or an internal error, and each command that an answer proposes must be accepted."""

import json
import random
import re
import shutil
import subprocess
import time
from pathlib import Path

import program
from program import WIDE, ProgramTest, main, small
from tiers import exhaustive, slow

EPOCH = 1_790_000_000
BEATS = [n for n in range(1, 125) if n % 40]
ENDS = {0, 2, 3, 4, 5, 10, 12}
RUN_S = 2  # A run that takes longer is stopped, and counts as accepted.


def rows(header, row, numbers=BEATS):
    return header + "".join(row(n) + "\n" for n in numbers)


def scenario(**changes):
    return json.dumps({key: value for key, value in small(duration="5m", **changes).items() if value is not None})


def team(watch, **changes):
    return scenario(nodes={"node": 3}, watch=watch, **changes)


# The names need quotes in a shell.
TRACES = {
    "bare times.txt": rows("", lambda n: str(EPOCH + n)),
    "four times.csv": "rx_ms\n0\n1000\n2000\n3100\n",
    "two senders.csv": rows("time,host,seq\n", lambda n: f"{EPOCH + n},h{n % 2},{n // 2}"),
    "my probes.csv": rows("time,rtt_ms\n", lambda n: f"{EPOCH + n},{10 + n * 7 % 13}"),
    "my ping.txt": rows("PING a (192.0.2.3) 56(84) bytes of data.\n", lambda n: (
        f"[{EPOCH + n}.01] 64 bytes from 192.0.2.3: icmp_seq={n} ttl=63 time=1.{n * 37 % 100:02} ms")),
    "my beats.jsonl": rows("", lambda n: json.dumps({"ts": EPOCH + n, "msg": "heartbeat", "seq": n})),
    "my recording.csv": rows("# flatline trace 1\n# interval: 1s\n# clocks: one\n"
                             "seq,sent_ns,received_ns,skipped,waited_ns\n",
                             lambda n: f"{n},{n}000000000,{n}00{n % 7}000000,0,0"),
    "round trips.txt": rows("rtt_ms\n", lambda n: str(10 + n * 7 % 13)),
    "my gc.log": rows("", lambda n: (f"[{n * 60}.000s][info][gc] GC({n}) Pause Young (Normal) (G1 Evacuation Pause) "
                                     f"24M->4M(256M) {10 + n * 7 % 13}.000ms"), range(1, 30)),
    "my alarms.csv": rows("node,down,up\n", lambda n: f"n{n % 3},{EPOCH + n * n * 999},{EPOCH + n * n * 999 + n}",
                          range(1, 9)),
    "no rows.csv": "time,rtt_ms\n",
}
SCENARIOS = {
    "my push.json": scenario(),
    "my pull.json": scenario(watch={"pull": {"from": "monitor", "to": "worker", "interval": "1s", "timeout": "500ms"}},
                             detectors=None),
    "over tcp.json": scenario(link={"delay": "5ms", "loss": 0.02, "transport": "tcp"}),
    "my gossip.json": team({"gossip": {"members": "node", "interval": "1s", "fail_after": "9s"}}, detectors=None),
    "judged gossip.json": team({"gossip": {"members": "node", "interval": "1s", "style": "cassandra"}}),
    "my swim.json": team({"swim": {"members": "node"}}, detectors=None),
    "my raft.json": team({"raft": {"members": "node"}}, detectors=None),
}
CONFIGS = {"my haproxy.cfg": "backend b\n  server s 192.0.2.1:80 check inter 2s fall 3\n"}
PRODUCTS = ["heartbeat", "haproxy"]
TIMEOUT = ["--detector", "fixed_timeout", "--set", "timeout=3s"]
TARGETS = ["--within", "1m", "--at-most", "100/day"]

# For each command: its inputs, and the options without which it refuses them all.
COMMANDS = {
    "inspect": [(TRACES, [])],
    "fit": [(TRACES, [])],
    "replay": [(TRACES, TIMEOUT)],
    "watch": [(TRACES, [])],
    "figure": [(TRACES, ["--detector", "fixed_timeout", "--axis", "timeout=2s,3s"])],
    "tune": [([*TRACES, *SCENARIOS, *PRODUCTS], TARGETS)],
    "check": [(CONFIGS, TARGETS), (TRACES, [*CONFIGS, *TARGETS, "--evidence"])],
    "validate": [([*SCENARIOS, *PRODUCTS], [])],
    "run": [([*SCENARIOS, *PRODUCTS], ["--set", "duration=5m"])],
    "sweep": [([*SCENARIOS, *PRODUCTS], ["--set", "duration=5m"])],
    "timeline": [([*SCENARIOS, *PRODUCTS], ["--set", "duration=5m"])],
}

# Values by the placeholder in the help, and for the keys that the help names in words.
VALUES = {"TIME": ["1s"], "RATE": ["1e-3/day"], "N": ["1"], "FACTOR": ["2"], "SILENCE": ["5s"], "NAME": ["1"],
          "NAME[:UNIT]": ["2:ms"], "FOLDER": ["my results"], "SYSTEM": ["heartbeat"], "PATTERN": ["{node} is down"],
          "I/N": ["1/2"]}
KEYS = {"dead_after": "2s", "trust_after": "2", "check_every": "1s", "interval": "1s"}
NO_KEYS = {"--help", "--plugin", "--program"}


class CrossedKeys(ProgramTest):
    def needs_of(self, detector):
        """A value for each parameter that has no default."""
        told = json.loads(self.succeed("explain", "detector", detector, "--format", "json").out)
        needs = ["--interval", "1s"] if told["needs_interval"] else []
        for one in told["parameters"]:
            value = {"duration": "2s", "number": "0.9"}.get(one["type"], "3")
            needs += ["--set", f"{detector}.{one['name']}={value}"] if one["required"] else []
        return needs

    def keys_of(self, command):
        """Each option of the help with a value, and each key that the help gives for --set and its like."""
        text = self.succeed(command, "--help", "--all", **WIDE).out.partition("\nOptions")[2]
        found = re.findall(r"^  (?:-\w, )?(--[\w-]+)(?: (\S+))?(?:\n? {2,}(.*))?$", text, re.MULTILINE)
        for option, takes, meaning in found:
            if option in NO_KEYS:
                continue
            if not takes:
                yield [option]
            elif "=" in takes:
                pairs = re.findall(r"(?<![\w.'])[\w/]+=[\w:.]+(?:,[\w:.]+)*", meaning)
                pairs += [f"{key}={value}" for key, value in KEYS.items()]
                yield from ([option, pair] for pair in dict.fromkeys(pairs))
            elif takes == "DETECTOR":
                detectors = json.loads(self.succeed("list", "detectors", "--format", "json").out)
                yield from ([option, one["name"], *(self.needs_of(one["name"]) if command != "tune" else [])]
                            for one in detectors)
            else:
                values = takes.split("|") if "|" in takes else VALUES.get(takes, ["my file"])
                yield from ([option, value] for value in values)

    def calls(self):
        for command, inputs in COMMANDS.items():
            keys = list(self.keys_of(command))
            self.assertGreater(len(keys), 3, command)
            for names, needed in inputs:
                for key in keys:
                    # An option that may stand only once replaces the needed one.
                    rest = list(needed)
                    if key[0] in rest and key[0] not in ("--set", "--axis", "--detector"):
                        del rest[rest.index(key[0]):rest.index(key[0]) + 2]
                    yield from ([command, *key, *rest, name] for name in names)

    def ended(self, words, folder, seconds):
        """The exit code, or None if the run was stopped, and all that it printed."""
        # watch follows a file for ever, and ends with a pipe.
        piped = (folder / words[-1]).read_bytes() if words[1] == "watch" else b""
        try:
            done = subprocess.run([*words[:-1], "-"] if piped else words, cwd=folder, input=piped, timeout=seconds,
                                  env={**self.environment, **WIDE}, capture_output=True, check=False)
        except subprocess.TimeoutExpired:
            return None, ""
        return done.returncode, (done.stdout + done.stderr).decode(errors="replace")

    def proposals(self, text):
        """The commands that end a line and name one of the files. Those with a placeholder are patterns."""
        found = re.findall(r"(?:^ +|: +)flatline ([a-z]+ .*[^.\n])$", text.replace("\\\n", ""), re.MULTILINE)
        names = [*TRACES, *SCENARIOS, *CONFIGS, "my results", "results/"]
        return [one for one in found if any(name in one for name in names) and not re.search(r"\b[A-Z]{3,}\b", one)]

    def faults_of(self, call, followed):
        folder = self.folder / "run"
        shutil.rmtree(folder, ignore_errors=True)
        for name, content in {**TRACES, **SCENARIOS, **CONFIGS}.items():
            self.write(str(Path("run", name)), content)
        code, text = self.ended([program.FLATLINE, *call], folder, RUN_S)
        if code not in {*ENDS, None} or "this is a bug" in text:
            yield f"{call}: exit {code}: {text[-300:]}"
        for proposal in sorted(set(self.proposals(text)) - followed):
            followed.add(proposal)
            code, text = self.ended(["sh", "-c", f'exec "$0" {proposal}', program.FLATLINE], folder, RUN_S / 2)
            if code not in (0, 5, 10, 12, None):
                yield f"{call} proposes {proposal}: exit {code}: {text[-300:]}"

    def cross(self, calls, seconds):
        end, followed, faults = time.monotonic() + seconds, set(), []
        for call in calls:
            if time.monotonic() > end:
                break
            faults += self.faults_of(call, followed)
        self.assertFalse(faults, "\n".join(faults))

    @slow
    def test_a_sample(self):
        self.cross(random.Random(1).sample(list(self.calls()), 150), 30 - 2 * RUN_S)

    @exhaustive
    def test_all(self):
        self.cross(self.calls(), float("inf"))


if __name__ == "__main__":
    main()
