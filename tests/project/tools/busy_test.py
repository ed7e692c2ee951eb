#!/usr/bin/env python3
"""tools/busy ends what it started, and nothing else."""

import os
import signal
import subprocess
import time
import unittest
import uuid
from pathlib import Path

from program import SOURCE, main
from tiers import slow

BUSY = str(SOURCE / "tools/busy")
MARK = "FLATLINE_BUSY_TEST"


def marked(mark):
    """Command lines of all processes that inherited `mark`."""
    found = {}
    for process in Path("/proc").glob("[0-9]*"):
        try:
            if f"{MARK}={mark}".encode() in (process / "environ").read_bytes().split(b"\0"):
                found[int(process.name)] = (process / "cmdline").read_bytes().replace(b"\0", b" ").decode().strip()
        except OSError:
            pass  # it has ended meanwhile, or is another user's
    return found


class Busy(unittest.TestCase):
    def start(self, script):
        mark = uuid.uuid4().hex
        process = subprocess.Popen(["bash", "-c", script], env={**os.environ, MARK: mark}, text=True,
                                   stdout=subprocess.PIPE, stderr=subprocess.PIPE, start_new_session=True)
        self.addCleanup(self.end, process, mark)
        return process, mark

    @staticmethod
    def end(process, mark):
        for pid in marked(mark):
            try:
                os.kill(pid, signal.SIGKILL)
            except ProcessLookupError:
                pass
        process.communicate()

    def wait_for(self, mark, *words):
        deadline = time.monotonic() + 30
        while not all(any(word in line for line in marked(mark).values()) for word in words):
            self.assertLess(time.monotonic(), deadline, marked(mark))
            time.sleep(0.05)

    @slow
    def test_the_script_that_started_it_goes_on(self):
        process, mark = self.start(f"""
            sleep 300 & other=$!
            {BUSY} --hashers 1 --writers 1 --busy 60 & busy=$!
            read -r _ < <(sleep 2; echo)
            kill $busy; wait $busy; echo "busy ended with $?"
            kill -0 $other && echo "the other job lives"
            kill $other""")
        out, err = process.communicate(timeout=60)
        self.assertEqual(out, "busy ended with 143\nthe other job lives\n", err)
        self.assertEqual(marked(mark), {})

    def test_nothing_is_left_of_it_whatever_signal_ends_it(self):
        for name in ("SIGINT", "SIGTERM", "SIGHUP"):
            with self.subTest(signal=name):
                process, mark = self.start(f"exec {BUSY} --hashers 2 --writers 1 --busy 60")
                self.wait_for(mark, "sha256sum", "dd if=", "sleep 60")
                began = time.monotonic()
                os.kill(process.pid, getattr(signal, name))
                process.communicate(timeout=30)
                self.assertLess(time.monotonic() - began, 10)  # not when its rest is over
                self.assertEqual(marked(mark), {})


if __name__ == "__main__":
    main()
