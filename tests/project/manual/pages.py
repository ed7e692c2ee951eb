#!/usr/bin/env python3
"""Runs the commands that a page of the manual shows, and compares what the program says with the page, to the byte.

    pages.py FLATLINE PAGE... [--write]

--write puts what the program says now into the pages and their pictures. DEVELOP.md says how a page is written.
Standard library only.
"""

import os
import re
import subprocess
import sys
import tempfile
from dataclasses import dataclass, field
from difflib import SequenceMatcher
from pathlib import Path

import page_claims

SOURCE = Path(__file__).resolve().parents[3]
LEFT_OUT = "..."
BLOCK = re.compile(r"^```console\n(?P<text>.*?)^```$", re.MULTILINE | re.DOTALL)
PICTURE = re.compile(r"^<!-- picture: (\S+) = (\S+) -->$", re.MULTILINE)
FILE = re.compile(r"^<!-- file: (\S+) -->\n```\w*\n(.*?)^```$", re.MULTILINE | re.DOTALL)
SHOWN_PICTURE = re.compile(r"!\[[^\]]*\]\(([^)/]+\.svg)\)")
USUAL_EXITS = (0, 10)  # 10: the answer is there, and no setting does what was asked.


@dataclass
class Step:
    """A command of a page and the lines shown below it."""
    command: str
    begin: int  # where these lines stand in the page
    shown: list = field(default_factory=list)

    @property
    def end(self):
        return self.begin + len("".join(self.shown))


def steps_of(page):
    """The commands of all blocks, in order. A command that ends in a backslash goes on in the next line."""
    steps = []
    for block in BLOCK.finditer(page):
        at = block.start("text")
        goes_on = False
        if not block["text"].startswith("$ "):
            raise ValueError(f"line {page.count(chr(10), 0, at) + 1}: a block begins with a command, `$ flatline ...`")
        for line in block["text"].splitlines(keepends=True):
            at += len(line)
            if goes_on:
                steps[-1].command += line
                steps[-1].begin = at
            elif line.startswith("$ "):
                steps.append(Step(line[2:], at))
            else:
                steps[-1].shown.append(line)
            goes_on = line.endswith("\\\n") and not steps[-1].shown
    return steps


def is_shown(said, shown):
    """Whether `shown` is what was said; a line `...` stands for lines left out."""
    pattern = "".join("(?:.*\n)+?" if line.strip() == LEFT_OUT else re.escape(line) for line in shown)
    return re.fullmatch(pattern, said) is not None


def shown_now(said, shown):
    """What a page shows of `said` if it showed `shown` before: lines are left out where they were."""
    parts = [[]]
    for line in shown:
        if line.strip() == LEFT_OUT:
            parts.append([])
        else:
            parts[-1].append(line)
    if len(parts) == 1:
        return said
    lines = said.splitlines(keepends=True)
    out, least = "", 0
    for number, part in enumerate(parts):
        places = range(least, max(least, len(lines) - len(part)) + 1)
        if number == 0:
            place = 0
        elif number == len(parts) - 1:
            place = places[-1]
        else:
            place = max(places, key=lambda at: SequenceMatcher(None, "".join(lines[at:at + len(part)]),
                                                               "".join(part), autojunk=False).ratio())
        if place > least:
            out += LEFT_OUT + "\n"
        least = place + len(part)
        out += "".join(lines[place:least])
    return out


class Runner:
    """A folder in which a page's commands run one after the other, as its reader's would."""

    def __init__(self, flatline, folder):
        self.folder = Path(folder, "reader")
        self.folder.mkdir()
        (self.folder / "scenarios").symlink_to(SOURCE / "scenarios")
        programs = Path(folder, "programs")
        programs.mkdir()
        (programs / "flatline").symlink_to(Path(flatline).resolve())
        left_out = ("NO_COLOR", "FLATLINE_DATA", "COLUMNS")
        inherited = {key: value for key, value in os.environ.items() if key not in left_out}
        self.environment = {**inherited, "PATH": f"{programs}:{os.environ['PATH']}"}

    def keep_files(self, page):
        """What the page tells its reader to write into a file."""
        for name, text in FILE.findall(page):
            path = self.folder / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, encoding="utf-8")

    def say(self, command):
        """What the command writes to stdout. Progress and remarks go to stderr and are on no page."""
        done = subprocess.run(["bash", "-c", command], cwd=self.folder, env=self.environment, check=False,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True)
        if done.returncode not in USUAL_EXITS:
            raise ValueError(f"$ {command}exit code {done.returncode}\n{done.stderr}")
        return done.stdout


def check_pictures(path, page, folder, write):
    """Problems of the pictures that the page shows."""
    made = dict(PICTURE.findall(page))
    problems = [f"{name}: no command makes it; `<!-- picture: {name} = results/... -->` says which file it is"
                for name in SHOWN_PICTURE.findall(page) if name not in made]
    for name, source in made.items():
        picture, new = path.parent / name, folder / source
        if not new.is_file():
            problems.append(f"{name}: the commands made no {source}")
        elif write:
            picture.write_bytes(new.read_bytes())
        elif not picture.is_file() or picture.read_bytes() != new.read_bytes():
            problems.append(f"{name}: {source} looks different now")
    return problems


def check(flatline, path, write=False):
    """Runs a page; gives what is wrong with it, which is nothing after --write but for what cannot be written."""
    page = path.read_text(encoding="utf-8")
    problems, said = [], {}
    with tempfile.TemporaryDirectory(prefix="flatline-guide-") as folder:
        runner = Runner(flatline, folder)
        runner.keep_files(page)
        for step in steps_of(page):
            said[step.begin] = (step, runner.say(step.command))
        if not said:
            problems.append("there is no command to run")
        new = page
        for step, text in reversed(said.values()):
            if is_shown(text, step.shown):
                continue
            new = new[:step.begin] + shown_now(text, step.shown) + new[step.end:]
            if not write:
                line = page.count("\n", 0, step.begin) + 1
                problems.append(f"line {line}: $ {step.command}shown is\n{''.join(step.shown)}said is\n{text}")
        if write and new != page:
            path.write_text(new, encoding="utf-8")
        problems += check_pictures(path, page, runner.folder, write)
        if path.stem in page_claims.CLAIMS:
            reader = page_claims.Reader(runner.folder, [(step.command, text) for step, text in said.values()],
                                        runner.environment)
            problems += [f"does not hold: {what}" for what, holds in page_claims.CLAIMS[path.stem](reader) if not holds]
    return problems


def main(arguments):
    options = {word for word in arguments if word.startswith("--")}
    words = [word for word in arguments if word not in options]
    if len(words) < 2 or options - {"--write"}:
        print(__doc__, file=sys.stderr)
        return 2
    failed = False
    for path in map(Path, words[1:]):
        for problem in check(words[0], path, "--write" in options):
            print(f"{path}: {problem}")
            failed = True
    if failed and "--write" not in options:
        print("If that is meant: tests/project/manual/pages.py FLATLINE PAGE --write, and read the page again.")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
