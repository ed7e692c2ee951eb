"""Compares all that two programs print and write for a sweep, and for the commands that read its folder."""

import json
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple, Optional

import differences
from answers import digest_of
from runs import Finding

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "bench"))
import random_questions  # noqa: E402

MOST_LINES = 3  # of the differences in one file
# These differ between any two builds or runs: the commit, the lines on progress, and forecasts that use a clock.
VOLATILE = re.compile(r'"commit": "[^"]*"|^(?:\d+ %(?:,.*)?|\w+ has run for .*|.*on one core(?!\)).*)\n', re.MULTILINE)
FOLLOW_UPS = (["report", "out", "--why", "--prefer", "fast", "--no-margins"], ["timeline", "out"],
              ["figure", "out", "--out", "figure"], ["report", "out", "--summary", "--within", "2s"])


class Case(NamedTuple):
    """Commands that run one after the other in a folder with these files."""
    name: str
    files: dict[str, str]
    commands: list[list[str]]


def shipped_cases() -> Iterator[Case]:
    for number, path in enumerate(sorted(ROOT.glob("scenarios/*.json"))):
        yield Case(path.stem, {}, [["sweep", path.stem, "--why", "--out", "out"], FOLLOW_UPS[number % len(FOLLOW_UPS)]])


def random_case(seed: int) -> Case:
    """Every third scenario leaves its grid to flatline, and every fourth sweep prints its rows."""
    _, words, files = random_questions.scenario_question(seed, random_questions.Draws(seed))
    if seed % 3 == 0:
        keys = json.loads(files["scenario.json"])
        files = {"scenario.json": json.dumps({key: keys[key] for key in keys if key not in ("sweep", "duration")})}
    if words[0] != "sweep":
        return Case(f"question-{seed}", files, [words, ["check", "scenario.json", *words[2:6]]])
    view = ["--format", "csv"] if seed % 4 == 0 else ["--why"]
    sweep = [word for word in words if word != "--summary"] + [*view, "--out", "out"]
    return Case(f"question-{seed}", files, [sweep, FOLLOW_UPS[seed % len(FOLLOW_UPS)]])


def outputs(program: str, case: Case, seconds: int) -> Optional[dict[str, str]]:
    """The text of each stream and file. None if a command takes more than `seconds`."""
    texts = {}
    with tempfile.TemporaryDirectory() as folder:
        for name, text in case.files.items():
            Path(folder, name).write_text(text, encoding="utf-8")
        for words in case.commands:
            try:
                # Without a PATH no PNG files are drawn.
                done = subprocess.run([program, *words], cwd=folder, env={"PATH": ""}, capture_output=True,
                                      encoding="utf-8", stdin=subprocess.DEVNULL, timeout=seconds, check=False)
            except subprocess.TimeoutExpired:
                return None
            texts[words[0]] = f"{done.stdout}{done.stderr}exit code {done.returncode}"
        for path in sorted(Path(folder).rglob("[!.]*.*")):
            texts[str(path.relative_to(folder))] = path.read_text("utf-8", "backslashreplace")  # Some are PNG.
    return {name: VOLATILE.sub("", text) for name, text in texts.items()}


def compare_case(programs: tuple[str, str], case: Case, store: Path, seconds: int) -> Finding:
    """`store` keeps the outputs of the old program."""
    kept = store / f"{case.name}.{digest_of(programs[0])}.{seconds}.json"
    if not kept.exists():
        store.mkdir(parents=True, exist_ok=True)
        kept.write_text(json.dumps(outputs(programs[0], case, seconds)), encoding="utf-8")
    old = json.loads(kept.read_text(encoding="utf-8"))
    if old is None:
        return "too slow for OLD"
    new = outputs(programs[1], case, 10 * seconds)
    if new is None:
        return ["no answer in time"]
    return [line for name, text in old.items() if text != new.get(name)
            for line in differences.of_text(text, new.get(name, ""), name)[:MOST_LINES]]
