#!/usr/bin/env python3
"""The reference pages and the schema in docs/ are what the program prints now.

    reference.py FLATLINE [--write]
"""

import subprocess
import sys
from pathlib import Path

DOCS = Path(__file__).resolve().parents[3] / "docs"
PRINTED_BY = {
    "reference/scenario.md": "explain scenario --format markdown",
    "reference/commands.md": "help --format markdown",
    "reference/detectors.md": "explain detectors --format markdown",
    "scenario.schema.json": "schema",
}


def main(arguments):
    if not arguments or arguments[1:] not in ([], ["--write"]):
        print(__doc__, file=sys.stderr)
        return 2
    stale = []
    for name, command in PRINTED_BY.items():
        page, printed = DOCS / name, subprocess.check_output([arguments[0], *command.split()])
        if page.exists() and page.read_bytes() == printed:
            continue
        if "--write" in arguments:
            page.write_bytes(printed)
        else:
            stale.append(f"docs/{name} is out of date; run: {sys.argv[0]} {arguments[0]} --write")
    print("\n".join(stale) or "the reference is up to date")
    return 1 if stale else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
