"""Writes docs/reference/VALIDATION.md: real systems and published figures beside what flatline simulates.

    python3 tools/validation [--flatline build/release/flatline] [--quick] [--only PART]

Takes some minutes; --quick takes an eighth of the longest experiments. --only writes the section of one part anew, and
leaves the other sections as they are. The table at the top is always renewed; --only overview simulates nothing.
"""

import argparse
import pathlib
import re
import sys
import textwrap

import checks
import connections
import cuts
import headroom
import lifeguard
import lossy_link
import outages
import overview
import papers
import pauses
import pekko
import promises
import proven
import stacks
import systems
import teams
from charts import distributions, steps
from lab import Lab, summary

DOCS = pathlib.Path(__file__).resolve().parents[2] / "docs" / "reference"
HEAD = """This page shows how well the simulation matches real systems and published figures. `python3 tools/validation` simulates every \
case again and writes this page, except its last two sections. The real times are in `tests/data`, and tests compare the simulation \
with them."""
BY_HAND = ("## Redis Cluster under loss and cuts", "## Checks of the methods")
PICTURE = "validation/memberlist.svg"
# The parts that have sections of their own, and no line in the table of times.
PARTS = {"timeouts": stacks.timeouts, "checks": checks.compare, "stacks": stacks.layers, "pauses": pauses.survived,
         "proven": proven.compare, "outages": outages.compare, "teams": teams.compare, "cuts": cuts.compare,
         "pekko": pekko.compare, "tcp": lossy_link.compare, "connections": connections.compare,
         "headroom": headroom.compare}


def table(head, lines):
    rows = ["| " + " | ".join(line) + " |" for line in (head, *lines)]
    return "\n".join([rows[0], "|---" * len(head) + "|", *rows[1:]])


def seconds(values):
    return ", ".join(f"{value:.2f}" for value in values) + " s"


def stored_sections():
    return re.split(r"\n\n(?=## )", (DOCS / "VALIDATION.md").read_text(encoding="utf-8").rstrip("\n"))[1:]


class Page:
    """One table of times, a note on how each system was tried, and sections behind them."""

    def __init__(self):
        self.times, self.notes, self.sections = [], [], []

    def time(self, system, what, real, results, state):
        """A line of the table: seconds that the real system took, and how soon the simulation reaches `state`."""
        self.times.append([system, what, seconds(summary(real)), seconds(results.summary(state))])

    def note(self, system, text):
        self.notes.append(self.wrapped(f"- **{system}**: {text}", "  "))

    def picture(self, title, real, results, state):
        (DOCS / PICTURE).write_text(distributions(title, steps(real), results.curves[state]), encoding="utf-8")
        self.sections.append(f"![{title}: real and simulated]({PICTURE})")

    def heading(self, title, level=2):
        self.sections.append(f"{'#' * level} {title}")

    def text(self, text):
        self.sections.append("\n".join(self.wrapped(line, "  " if line.startswith("- ") else "") for line in text.splitlines()))

    def table(self, head, lines):
        self.sections.append(table(head, lines))

    @staticmethod
    def wrapped(text, indent=""):
        return textwrap.fill(text, 140, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False)

    def write(self):
        times = table(["product", "case", "real: mean, median, 90 %", "simulated"], self.times)
        by_hand = [section for section in stored_sections() if section.startswith(BY_HAND)]
        self.save(["## Detection times", times, "\n".join(self.notes), *self.sections, *by_hand])

    def save(self, sections):
        body = "\n\n".join(sections)
        parts = ["# Validation", self.wrapped(HEAD), table(overview.HEAD, overview.lines(body)), body]
        (DOCS / "VALIDATION.md").write_text("\n\n".join(parts) + "\n", encoding="utf-8")

    def write_section(self):
        """Replaces the section that has the same heading."""
        parts = stored_sections()
        headings = [part.partition("\n")[0] for part in parts]
        if self.sections[0] not in headings:
            sys.exit(f"VALIDATION.md has no line '{self.sections[0]}': write the whole page, without --only")
        parts[headings.index(self.sections[0])] = "\n\n".join(self.sections)
        self.save(parts)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--flatline", default="build/release/flatline")
    parser.add_argument("--quick", action="store_true")
    parser.add_argument("--only", choices=[*PARTS, "overview"])
    given = parser.parse_args()
    flatline = str(pathlib.Path(given.flatline).resolve())
    page, lab = Page(), Lab(flatline)
    if given.only == "overview":
        page.save(stored_sections())
        return
    if given.only:
        PARTS[given.only](page, lab)
        page.write_section()
        return
    for compare in (*systems.ALL, *papers.ALL, lambda page, lab: lifeguard.compare(page, lab, given.quick),
                    *PARTS.values()):
        compare(page, lab)
    promises.compare(page, flatline, 6 if given.quick else 12)
    page.write()


if __name__ == "__main__":
    sys.exit(main())
