"""What the checks of all products share: flatline's blocks, a folder, and daemons that are stopped again."""

import glob
import json
import os
import re
import shutil
import signal
import socket
import subprocess
import time
import urllib.request
from collections import namedtuple
from contextlib import contextmanager, suppress
from pathlib import Path

Check = namedtuple("Check", "function needs")
CHECKS = {}
# Generous, because it only runs out when a check fails.
PATIENCE = 90


def product(name, *needs):
    """Registers a check, with the programs or absolute paths (patterns, too) without which it is skipped."""
    def register(function):
        CHECKS[name] = Check(function, needs)
        return function
    return register


def is_installed(need):
    return bool(glob.glob(need) if need.startswith("/") else shutil.which(need))


def expect(found, wanted):
    """`found` has all keys of `wanted` with these values, compared as text."""
    wrong = {key: f"{found.get(key)}, not {value}" for key, value in wanted.items()
             if str(found.get(key)) != str(value)}
    assert not wrong, wrong


def pairs(text, between="=", separator="\n"):
    """Text such as "a = 1" on each line, as a dictionary."""
    parts = (part.partition(between) for part in text.split(separator))
    return {key.strip(): value.strip() for key, found, value in parts if found}


def ask_port(port, question):
    with socket.create_connection(("127.0.0.1", port), timeout=5) as connection:
        connection.sendall(question.encode())
        return connection.makefile().read()


def get_json(port, path):
    without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with without_proxy.open(f"http://127.0.0.1:{port}{path}", timeout=5) as answer:
        return json.load(answer)


class Failed(Exception):
    """A command ended with an error."""


class Bench:
    def __init__(self, flatline, folder):
        self.flatline, self.folder = flatline, folder
        self.running = []
        # Some products refuse to run as root, and have to write here.
        folder.chmod(0o1777)
        # Nothing else is inherited, because variables such as ETCD_NAME or ERL_FLAGS are settings, too.
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(folder), "TMPDIR": str(folder), "LANG": "C.UTF-8"}

    def explain(self, system, settings):
        options = [word for key, value in settings.items() for word in ("--set", f"{key}={value}")]
        return json.loads(self.run(self.flatline, "explain", "system", system, *options, "--format", "json"))

    def blocks(self, system, settings, *places):
        """The blocks to paste; `places` has a word of each one's place, so that no block goes untested."""
        snippets = self.explain(system, settings)["snippets"]
        assert len(snippets) == len(places), snippets
        assert all(place in snippet["where"] for place, snippet in zip(places, snippets)), snippets
        return [snippet["text"] for snippet in snippets]

    def block(self, system, settings, place):
        return self.blocks(system, settings, place)[0]

    def tuned_block(self, *arguments):
        """What a user copies from the terminal: the first paragraph under "Paste this:"."""
        text = self.run(self.flatline, "tune", *arguments)
        return re.search(r"^Paste this:\n\n((?:.+\n)+)", text, re.MULTILINE)[1]

    def write(self, name, *parts):
        """Writes the parts unchanged, each from a new line on."""
        path = self.folder / name
        path.write_text("".join(part if part.endswith("\n") else part + "\n" for part in parts))
        path.chmod(0o644)
        return path

    def read(self, name):
        return (self.folder / name).read_text(errors="replace")

    def run(self, *command, stdin=""):
        done = subprocess.run([str(word) for word in command], cwd=self.folder, env=self.environment, input=stdin,
                              capture_output=True, text=True, timeout=PATIENCE, check=False)
        if done.returncode != 0:
            raise Failed(f"{command}: exit {done.returncode}\n{done.stdout}{done.stderr}")
        return done.stdout

    @contextmanager
    def daemon(self, *command, stop=signal.SIGKILL, **options):
        """Runs until the end of the `with`; what it prints goes to the name of its program, plus ".log"."""
        with open(self.folder / f"{Path(command[0]).name}.log", "wb") as log:
            process = subprocess.Popen([str(word) for word in command], cwd=self.folder, env=self.environment,
                                       stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True,
                                       **options)
        self.running.append(process)
        try:
            yield process
        finally:
            self.running.remove(process)
            with suppress(ProcessLookupError):
                os.killpg(process.pid, stop)
            process.wait(PATIENCE)

    def wait_for(self, ask):
        """The first answer of `ask` that is neither empty nor an error; gives up at once if a daemon has ended."""
        end = time.monotonic() + PATIENCE
        while True:
            try:
                answer = ask()
                if answer:
                    return answer
            except (OSError, Failed) as error:
                answer = error
            ended = [process.args for process in self.running if process.poll() is not None]
            if ended:
                raise Failed(f"{ended} has ended; the last answer was: {answer}")
            assert time.monotonic() < end, f"after {PATIENCE} s the answer is still: {answer}"
            time.sleep(0.1)

    def answer(self, *command):
        """What the command prints, as soon as the daemon is ready for it."""
        return self.wait_for(lambda: self.run(*command))

    def print_logs(self):
        for log in sorted(self.folder.glob("*.log")):
            print(f"--- the end of {log.name}", *self.read(log.name).splitlines()[-25:], sep="\n", flush=True)
