#!/usr/bin/env python3
"""The reference pages and the schema in docs/ are what the program prints now, with repetitions replaced by links.

    reference.py FLATLINE [--write]

It also follows those links, and fails if a command or an object has lost or gained an option or a key.
"""

import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import condense

DOCS = Path(__file__).resolve().parents[3] / "docs"
SCENARIO, COMMANDS, DETECTORS = "reference/scenario.md", "reference/commands.md", "reference/detectors.md"
PRINTED_BY = {
    SCENARIO: "explain scenario --format markdown",
    COMMANDS: "help --format markdown",
    DETECTORS: "explain detectors --format markdown",
    "scenario.schema.json": "schema",
}
CONDENSED_BY = {SCENARIO: condense.scenario, COMMANDS: condense.commands, DETECTORS: condense.detectors}
REFERRAL = re.compile(r"^- (?:As in )?\[.*?\]\(#([\w-]+)\): (`.*(?:\n  .*)*)", re.MULTILINE)
OWN_SECTION = re.compile(r"^\[`(\w+)`\]\(#([\w-]+)\)", re.MULTILINE)


def entries(page: str) -> set[tuple[str, str, str]]:
    """Section, name and meaning of each option or key that a reader finds, in a table or behind a link."""
    sections = condense.sections_of(page)
    meanings = {section.anchor: {(condense.option_of if row[0].startswith("`") else condense.key_of)(row): row[-1]
                                 for row in section.rows} for section in sections}
    found = {(anchor, name, meaning) for anchor, rows in meanings.items() for name, meaning in rows.items()}
    for section in sections:
        for anchor, names in REFERRAL.findall(section.after or section.before):
            found |= {(section.anchor, name, meanings.get(anchor, {}).get(name, ""))
                      for name in re.findall(r"`(.*?)`", names)}
    return found


def is_in_own_section(entry: tuple[str, str, str], sections: dict[str, condense.Section]) -> bool:
    """Whether the key's object links to a section that has the key's meaning."""
    anchor, key, meaning = entry
    links = dict(OWN_SECTION.findall(sections[anchor].text())) if anchor in sections else {}
    return key in links and meaning in sections[links[key]].before


def differences(printed: dict[str, str], pages: dict[str, str]) -> Iterator[str]:
    for name in CONDENSED_BY:
        wanted, found = entries(printed[name]), entries(pages[name])
        if name == SCENARIO:
            linked = re.findall(r"\(detectors\.md#(\w+)\)", pages[name])
            found |= {(f"the-detector-{anchor}", key, meaning) for anchor, key, meaning in entries(pages[DETECTORS])
                      if anchor in linked}
            wanted = {entry for entry in wanted if not (entry[0].endswith("-of-detectors") and entry[1] in linked)}
            sections = {section.anchor: section for section in condense.sections_of(pages[name])}
            found |= {entry for entry in wanted if is_in_own_section(entry, sections)}
        known = {anchor for anchor, _, _ in wanted}
        for anchor, key, _ in sorted(wanted ^ {entry for entry in found if entry[0] in known}):
            yield f"docs/{name}#{anchor}: {key} is not as the program prints it"


def main(arguments: list[str]) -> int:
    if not arguments or arguments[1:] not in ([], ["--write"]):
        print(__doc__, file=sys.stderr)
        return 2
    printed = {name: subprocess.check_output([arguments[0], *command.split()]).decode()
               for name, command in PRINTED_BY.items()}
    pages = {**printed, **{name: condensed(printed[name]) for name, condensed in CONDENSED_BY.items()}}
    problems = list(differences(printed, pages))
    for name, text in pages.items():
        page = DOCS / name
        if page.exists() and page.read_bytes() == text.encode():
            continue
        if "--write" in arguments:
            page.write_bytes(text.encode())
        else:
            problems.append(f"docs/{name} is out of date; run: {sys.argv[0]} {arguments[0]} --write")
    print("\n".join(problems) or "the reference is up to date")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
