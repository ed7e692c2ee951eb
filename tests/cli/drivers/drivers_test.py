#!/usr/bin/env python3
"""The drivers of tools/drivers: the same tests for each language, on the lines alone and through flatline.

samples/ has these detectors in each language. They print the number of questions so far at every 500th heartbeat.

    Timeout            says yes or no; the setting is a timeout in seconds
    Whole              the same in whole milliseconds
    Latching           a timeout that sticks to its suspicion
    FailingHeartbeat   a timeout that fails at heartbeat 50
    FailingQuestion    a timeout that fails a second after heartbeat 50
    Phi                the level of phi_exponential, with a window of 100
    Real, RealPhi      Timeout and Phi on a real clock
    Raising            the level is the silence; it is 0 before heartbeat 3, and raises beyond 2.01 s
    Nan                the level is the silence; it is NaN before heartbeat 3, and beyond 2.01 s
    NanAtFirst         the level is the silence; it is NaN up to 0.25 s
"""

import csv
import math
import random
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import program
from program import SOURCE, ProgramTest
from tiers import slow

SECOND = 10**9
# The delays reorder about one heartbeat in 300, and every worker crashes about eight times.
ROUGH = program.small(
    link={"delay": {"exponential": {"mean": "400ms"}}, "loss": 0.1}, seed=7, duration="40m",
    faults=[{"crash": {"nodes": "worker", "mean_time_between": "5m", "down": {"exponential": {"mean": "20s"}}}}])


def seconds(nanoseconds):
    return "%d.%09d" % divmod(nanoseconds, SECOND)


def arrivals(count, first=SECOND):
    """One each second, up to 20 ms late."""
    draw = random.Random(1)
    return [first + number * SECOND + draw.randrange(20 * 10**6) for number in range(count)]


def lines(settings, times):
    return f"start {settings}\n" + "".join(f"beat {seconds(at)} {number}\n" for number, at in enumerate(times))


def after(times, *waits):
    """The answers of a detector that always waits so many seconds."""
    return [[seconds(at + round(wait * SECOND)) for wait in waits] for at in times]


class AnyDriver:
    """A language gives its `toolchain`, its `driver`, the `build` commands, and the `command` for a sample."""

    build = []

    @classmethod
    def setUpClass(cls):
        cls.missing = [tool for tool in cls.toolchain if not shutil.which(tool)]
        folder = tempfile.TemporaryDirectory(prefix="flatline-drivers-")
        cls.addClassCleanup(folder.cleanup)
        cls.home = Path(folder.name)
        shutil.copytree(Path(__file__).parent / "samples", cls.home, dirs_exist_ok=True)
        shutil.copy(SOURCE / "tools/drivers" / cls.driver, cls.home)
        for command in [] if cls.missing else cls.build:
            subprocess.run(command, cwd=cls.home, check=True)

    def setUp(self):
        if self.missing:
            print(f"left out: this needs {' and '.join(self.missing)}")
            self.skipTest(f"{self.missing} is missing")
        super().setUp()

    def talk(self, command, text, code=0):
        """The answers as lists of words, and what the program says on stderr."""
        done = subprocess.run(command, input=text, cwd=self.folder, capture_output=True, text=True, timeout=60,
                              check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        return [line.split(" ") for line in done.stdout.splitlines()], done.stderr

    def ask(self, sample, text, code=0):
        return self.talk(self.command(sample), text, code)

    def questions(self, sample, settings):
        """For each heartbeat and setting, from heartbeat 500 to 1000."""
        said = self.ask(sample, lines(settings, arrivals(1001)))[1]
        _, before, then = map(int, re.findall(r"questions (\d+)", said))
        return (then - before) / 500 / len(settings.split())

    def beside(self, sample, built_in, parameter, values, unit, tolerance):
        """The sample gives the false alarms of the built-in detector exactly, and nearly its detection times."""
        self.write("s.json", {**ROUGH, "detectors": [built_in]})
        self.succeed("sweep", "s.json", "-j1", "--out", "out", "--program", "mine=" + shlex.join(self.command(sample)),
                     "--axis", "mine.setting=" + ",".join(values), "--set", "mine.window=100",
                     "--axis", parameter + "=" + ",".join(value + unit for value in values))
        rows = program_rows(self.folder / "out")
        own, theirs = ([row for row in rows if (row["kind"] == "program") == wanted] for wanted in (True, False))
        self.assertEqual([row["mine.setting"] for row in own], values)
        self.assertEqual([row["mistakes"] for row in own], [row["mistakes"] for row in theirs])
        self.assertGreater(min(int(row["mistakes"]) for row in own), 5)
        for mine, built in zip(own, theirs):
            for name in ("detection_time_mean_s", "detection_time_p99_s"):
                self.assertAlmostEqual(float(mine[name]) / float(built[name]), 1, delta=tolerance, msg=name)

    def test_a_timeout_is_the_built_in_one(self):
        self.beside("Timeout", {"fixed_timeout": {"timeout": "2s"}}, "timeout", ["1.5", "2", "3"], "s", 1e-4)

    def test_phi_is_the_built_in_one(self):
        self.beside("Phi", {"phi_exponential": {"threshold": 1, "window": 100}}, "threshold", ["0.5", "1"], "", 0.01)

    def test_a_timeout_is_exact_to_the_nanosecond(self):
        """Also after a year, and after a start that sets the clock back."""
        late, early = arrivals(50, 365 * 86_400 * SECOND), arrivals(50)
        answers, _ = self.ask("Timeout", lines("0.1 2 3600.000001", late) + lines("0 7", early))
        self.assertEqual(answers, after(late, 0.1, 2, 3600.000001) + after(early, 0, 7))

    def test_a_level_is_found_within_a_microsecond(self):
        times = arrivals(150)
        answers, _ = self.ask("Phi", lines("8 0.5", times))
        self.assertEqual(answers[:2], [["never", "never"]] * 2)
        self.assertEqual(len(answers), len(times))
        for number in range(2, len(times)):
            gaps = min(number, 100)
            mean = (times[number] - times[number - gaps]) / gaps
            for threshold, answer in zip((8, 0.5), answers[number]):
                self.assertAlmostEqual(int(answer.replace(".", "")), times[number] + threshold * math.log(10) * mean,
                                       delta=501)

    def test_whole_milliseconds(self):
        """More than 300 ms have passed when the clock has ticked 301 times."""
        times = arrivals(50) + [at * 10**6 for at in range(64_001, 65_000, 7)]
        answers, _ = self.ask("Whole", lines("300 -1", times))
        self.assertEqual(answers, [[seconds((at // 10**6 + 301) * 10**6), seconds(at)] for at in times])

    def test_few_questions(self):
        self.assertEqual(self.questions("Timeout", "0.3"), 2)
        self.assertEqual(self.questions("Whole", "300"), 2)
        self.assertEqual(self.questions("Timeout", "100000"), 1, "beyond the horizon")
        self.assertLess(self.questions("Phi", "1 8"), 4.1, "its waits move by 0.2 ms and 1.5 ms at each heartbeat")

    def test_a_level_may_fail_beyond_its_threshold(self):
        times = arrivals(10)
        for sample in ("Raising", "Nan"):
            answers, said = self.ask(sample, lines("1 2", times))
            self.assertEqual(answers, [["never", "never"]] * 3 + after(times[3:], 1, 2), sample)
            self.assertEqual("at trial times" in said or "at a trial time" in said, sample == "Raising", said)

    def test_nan_is_no_suspicion(self):
        times = arrivals(5)
        self.assertEqual(self.ask("Nan", lines("3", times))[0], [["never"]] * 5)
        self.assertEqual(self.ask("NanAtFirst", lines("0.1 2", times))[0], after(times, 0.25, 2))

    def test_a_failure_ends_the_program_after_its_answers(self):
        times = arrivals(60)
        for sample in ("FailingHeartbeat", "FailingQuestion"):
            answers, said = self.ask(sample, lines("2", times), code=1)
            self.assertEqual(answers, after(times[:50], 2))
            self.assertIn("out of order", said)

    def test_flatline_shows_the_failure(self):
        self.write("s.json", program.small(link={"loss": 0}))
        self.refuse(1, ["run", "s.json", "-j1", "--program", "mine=" + shlex.join(self.command("FailingHeartbeat"))],
                    "out of order")

    def test_what_cannot_work_is_refused(self):
        self.assertIn("a question must not change it", self.ask("Latching", lines("2", arrivals(5)), code=1)[1])
        self.assertIn("--axis", self.ask("Phi", lines("0", arrivals(5)), code=1)[1])

    def test_a_real_clock_is_refused(self):
        self.assertIn("not a real clock", self.ask("Real", lines("250", arrivals(5)), code=1)[1])
        self.assertIn("not a real clock", self.ask("RealPhi", lines("8", arrivals(1)), code=1)[1])

    def test_a_detector_may_still_be_learning_at_the_end(self):
        self.assertEqual(self.ask("Phi", lines("8", arrivals(2)))[0], [["never"]] * 2)


def program_rows(folder):
    with open(folder / "cells.csv", newline="") as file:
        return list(csv.DictReader(file))


def all_slow(case):
    """Marks every test of a language whose sample must be compiled first."""
    for name in [name for name in dir(case) if name.startswith("test_")]:
        setattr(case, name, slow(lambda self, test=getattr(case, name): test(self)))
    return case


class Python(AnyDriver, ProgramTest):
    toolchain, driver = [], "flatline_driver.py"

    def command(self, sample, file=None):
        return [sys.executable, "-B", str(self.home / self.driver), f"{file or self.home / 'sample.py'}:{sample}"]

    def own(self, code, settings, times, exit_code=0):
        return self.talk(self.command("Mine", self.write("mine.py", code)), lines(settings, times), exit_code)

    def test_a_class_may_read_the_clock(self):
        times = arrivals(20)
        for reading in ("time.time()", "monotonic()", "time.perf_counter_ns() / 1e9", "self.clock()"):
            answers, _ = self.own(f"""
import os, time
from time import monotonic
os.write(1, b"loaded")
class Mine:
    def __init__(self, timeout=3, clock=time.monotonic): self.timeout, self.clock = timeout, clock
    def heartbeat(self): self.last = {reading}
    def isAvailable(self): return {reading} - self.last < self.timeout
""", "0", times)
            self.assertEqual(answers, after(times, 3), reading)

    def test_a_file_of_a_package(self):
        (self.folder / "src/pkg/inner").mkdir(parents=True)
        shutil.copy(self.home / "sample.py", self.folder / "src/pkg")
        times = arrivals(3)
        for source in ("..sample", "..sample", "pkg.sample"):  # The first time it is a namespace package.
            self.write("src/pkg/inner/fd.py", f"from {source} import Timeout")
            answers, _ = self.talk(self.command("Timeout", "src/pkg/inner/fd.py"), lines("2", times))
            self.assertEqual(answers, after(times, 2))
            for package in ("src/pkg", "src/pkg/inner"):
                self.write(package + "/__init__.py", "")
        self.assertEqual(self.talk(self.command("Timeout", "src.pkg.sample"), lines("2", times))[0], after(times, 2))

    def test_milliseconds_of_a_clock_are_not_one_short(self):
        times = [at * 10**6 for at in range(1001, 1200)]
        answers, _ = self.own("""
import time
class Mine:
    milliseconds = True
    def heartbeat(self): self.last = int(time.time() * 1000)
    def level(self): return int(time.time() * 1000) - self.last
""", "300", times)
        self.assertEqual(answers, after(times, 0.3))

    def test_a_class_that_does_not_fit_is_refused(self):
        for body, reason in (("def heartbeat(self): self.last = datetime.now()", "reads no clock"),
                             ("def report(self, now): pass", "Mine has no method heartbeat"),
                             ("def __init__(self, window): pass", "expected Class(setting)")):
            code = f"from datetime import datetime\nclass Mine:\n  def phi(self, now): return now\n  {body}\n"
            self.assertIn(reason, self.own(code, "1", arrivals(2), 1)[1])

    def test_a_question_that_gives_no_answer_or_reads_another_clock_is_refused(self):
        for question, reason in (("def is_available(self, now): now < self.last + 3", "gave None"),
                                 ("async def is_available(self, now): return True", "expected True or False"),
                                 ("def is_available(self): return bool(datetime.now())", "reads no clock")):
            code = ("import time\nfrom datetime import datetime\nclass Mine:\n"
                    f"  def heartbeat(self): self.last = time.time()\n  {question}\n")
            self.assertIn(reason, self.own(code, "0", arrivals(2), 1)[1])

    def test_a_class_with_a_level_and_defaults_gets_thresholds(self):
        times = arrivals(5)
        answers, _ = self.own("""
class Mine:
    def __init__(self, window=100, threshold=8): self.threshold = threshold
    def heartbeat(self, now): self.last = now
    def phi(self, now): return now - self.last
    def is_available(self, now): return self.phi(now) < self.threshold
""", "2", times)
        self.assertEqual(answers, after(times, 2))


class JavaScript(AnyDriver, ProgramTest):
    toolchain, driver = ["node"], "flatline_driver.js"

    def command(self, sample):
        return ["node", str(self.home / "sample.js"), sample]

    def test_an_es_module_may_read_the_clock_and_keep_a_timer(self):
        shutil.copy(self.home / self.driver, self.folder)
        times = [at * 10**6 for at in range(1001, 1200)]
        for kind, reading in (("module", "Date.now()"), ("commonjs", "new Date()"), ("module", "performance.now()")):
            self.write("package.json", {"type": kind})
            self.write("mine.mjs", f"""import "./flatline_driver.js";
                setInterval(() => {{}}, 1000);
                flatline.serve({{make: () => ({{}}), heartbeat: (mine) => mine.last = {reading},
                                 level: (mine) => {reading} - mine.last}});""")
            self.assertEqual(self.talk(["node", "mine.mjs"], lines("300", times))[0], after(times, 0.3), reading)

    @slow
    def test_a_stored_clock_and_the_clocks_of_the_process_are_set(self):
        shutil.copy(self.home / self.driver, self.folder)
        times = [at * 10**6 for at in range(1001, 3000, 97)]
        for clock in ("Date.now", "() => Number(process.hrtime.bigint()) / 1e6", "() => process.uptime() * 1e3",
                      "() => process.hrtime([0, 9e8]).reduce((s, ns) => s * 1e3 + ns / 1e6)"):
            self.write("mine.js", f"""require("./flatline_driver.js");
                const clock = {clock};
                flatline.serve({{make: () => ({{}}), heartbeat: (mine) => mine.last = clock(),
                                 level: (mine) => clock() - mine.last}});""")
            self.assertEqual(self.talk(["node", "mine.js"], lines("2500", times))[0], after(times, 2.5), clock)

    @slow
    def test_a_detector_from_npm(self):
        """It suspects when the share of gaps that are at most 0.9 times the silence reaches the threshold."""
        package = "adaptive-accrual-failure-detector"
        try:
            subprocess.run(["npm", "install", "--prefix", ".", "--ignore-scripts", "--prefer-offline", "--no-audit",
                            "--fetch-retries=0", package + "@1.0.0"], cwd=self.folder, capture_output=True, timeout=60,
                           check=True)
        except (OSError, subprocess.SubprocessError):
            print(f"left out: npm cannot install {package} 1.0.0")
            self.skipTest(f"{package} is missing")
        shutil.copy(self.home / self.driver, self.folder)
        self.write("mine.js", f"""require("./flatline_driver.js");
            const {{FailureDetector}} = require("{package}");
            flatline.serve({{milliseconds: true, make: () => new FailureDetector(),
                             heartbeat: (theirs, now) => theirs.registerHeartbeat(now),
                             level: (theirs, now) => theirs.calculateFailureProbability(now)}});""")
        times = arrivals(101)
        answers, _ = self.talk(["node", "mine.js"], lines("0.5 1 2", times))
        self.assertEqual(answers[0], ["never"] * 3, "its level is NaN after one heartbeat")
        gaps = sorted(b // 10**6 - a // 10**6 for a, b in zip(times, times[1:]))
        waits = [next(wait for wait in range(2000) if gap <= wait * 0.9) for gap in (gaps[49], gaps[99])]
        self.assertEqual(answers[-1], [*(seconds((times[-1] // 10**6 + wait) * 10**6) for wait in waits), "never"])

        self.write("s.json", {**ROUGH, "faults": [], "duration": "2h"})
        self.succeed("sweep", "s.json", "-j1", "--out", "out", "--program", "npm=node mine.js",
                     "--axis", "npm.setting=0.5,0.9,0.99")
        alarms = [int(row["mistakes"]) for row in program_rows(self.folder / "out") if row["label"] == "npm"]
        self.assertEqual(len(alarms), 3)
        self.assertTrue(alarms[0] > 3 * alarms[1] > 9 * alarms[2] > 0, alarms)


@all_slow
class Java(AnyDriver, ProgramTest):
    toolchain, driver = ["javac", "java"], "FlatlineDriver.java"
    build = [["javac", "--release", "11", "-Xlint:all", "-Werror", "Sample.java", driver]]

    def command(self, sample):
        """German numbers have a decimal comma."""
        return ["java", "-XX:TieredStopAtLevel=1", "-Duser.language=de", "-cp", str(self.home), "Sample", sample]


@all_slow
class Go(AnyDriver, ProgramTest):
    toolchain, driver = ["go", "gofmt"], "flatline_driver.go"
    build = [["sh", "-c", re.search("go build .*", (SOURCE / "tools/drivers" / driver).read_text())[0]]]

    def command(self, sample):
        return [str(self.home / "mine"), sample]

    def test_gofmt_and_vet_find_nothing(self):
        files = [str(self.home / name) for name in ("sample.go", self.driver)]
        self.assertEqual(self.talk(["gofmt", "-l", *files], ""), ([], ""))
        self.assertEqual(self.talk(["go", "vet", *files], ""), ([], ""))


if __name__ == "__main__":
    program.main()
