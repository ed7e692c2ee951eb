"""Gathers samples: from the calls that the tests and the manual make, from the fuzz corpus, and from further files."""

import os
import re
import shlex
import subprocess
import sys
import tempfile
from collections.abc import Iterable, Iterator
from concurrent.futures import Executor
from pathlib import Path

import samples

ANY_COMMAND = "|".join(samples.COMMANDS)
GROUPS = ("products", "logs", "advice", "extras", "cli")
CORPORA = ("alarms", "arrivals", "config", "logs")
TARGETS = ["--within", "30s", "--at-most", "1/month"]
# A test may end the program after a moment. The signal waits until the sample is stored.
STAND_IN = """#!/bin/sh
case $1 in {commands}) exec /usr/bin/env --block-signal=TERM {keeper} "$@" ;; esac
exec {program} "$@"
"""


def callers(root: Path) -> Iterator[tuple[str, Path, list[str]]]:
    """Each test that calls one of the commands: its name, its script, and its arguments after the program."""
    # Released checkouts have their tests in tests/cli and tests/guide.
    scripts = [*root.glob("tests/cli/*_test.py"),
               *(path for group in GROUPS for path in root.glob(f"tests/{group}/*/*_test.py"))]
    manual = root / ("tests/guide" if (root / "tests/guide").is_dir() else "tests/project/manual")
    for path in sorted(scripts):
        text = path.read_text(encoding="utf-8")
        if re.search(f'"({ANY_COMMAND})[" ]', text):
            names = re.findall(r"def (test_\w+)", text)
            quick = [name for name in names if not name.startswith("test_long_")]
            yield path.stem, path, [] if quick == names else [f"-k*.{name}" for name in quick]
    for page in sorted([*root.glob("README.md"), *root.glob("docs/**/*.md")]):
        if re.search(f"flatline ({ANY_COMMAND})", page.read_text(encoding="utf-8")):
            for script in ("pages.py", "commands.py"):
                yield page.name, manual / script, [str(page)]


def listen_to(store: Path, root: Path, program: str, origin: str, script: Path, arguments: list[str]) -> None:
    """Runs a test with the stand-in. The test may fail, as it does when `program` is older than the test."""
    keeper = [sys.executable, "-BS", str(Path(__file__).with_name("stand_in.py")), str(store), origin, program]
    with tempfile.TemporaryDirectory() as folder:
        stand_in = Path(folder, "flatline")
        text = STAND_IN.format(commands=ANY_COMMAND, keeper=shlex.join(keeper), program=shlex.quote(program))
        stand_in.write_text(text, encoding="utf-8")
        stand_in.chmod(0o755)
        subprocess.run([sys.executable, "-B", str(script), str(stand_in), *arguments], stdin=subprocess.DEVNULL,
                       stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False,
                       env={**os.environ, "PYTHONPATH": str(root.absolute() / "tests/support")})


def from_files(store: Path, paths: Iterable[Path]) -> None:
    """Gives each file, also each file in a folder, to all three commands."""
    for path in paths:
        for file in sorted(filter(Path.is_file, path.rglob("*"))) if path.is_dir() else [path]:
            name = f"./{file.name}" if file.name.startswith("-") else file.name
            for command in samples.COMMANDS:
                samples.keep(store, file.parent.name, [command, name, *([] if command == "inspect" else TARGETS)],
                             file.parent)


def from_tests(store: Path, root: Path, program: str, pool: Executor) -> None:
    """Gathers the samples of the tests under `root`, unless an earlier run has done so to the end."""
    done = store / "gathered"
    if done.exists():
        return
    store.mkdir(parents=True, exist_ok=True)
    print("Running the tests to gather their samples.", file=sys.stderr)
    for task in [pool.submit(listen_to, store, root, program, *caller) for caller in callers(root)]:
        task.result()
    from_files(store, [path for name in CORPORA for path in root.glob(f"tests/**/fuzz/**/{name}")])
    done.write_text("Remove this file to gather the samples of the tests again.\n", encoding="utf-8")
