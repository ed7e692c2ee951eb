"""Turns the long reference pages that the program prints into those of the manual, which say each thing once.

The program describes each command and object in full, so that a section can be read alone. Here a row that several
tables have word for word stays in one of them, and the others name it and link there. A row that differs stays.
"""

import re
import textwrap
from collections import Counter
from dataclasses import dataclass

Row = tuple[str, ...]

TABLE = re.compile(r"^(\| (?:option|key|parameter) \|.*\n.*\n)((?:\|.*\n)+)", re.MULTILINE)
ROW_WORDS = 30  # rows with fewer words than this in all are quicker to read again than to look up
# The heading, the command whose wording is shared, and the options.
SHARED_OPTIONS = (
    ("Simulation", "sweep", "--set --seed --jobs --engine --down-to --shard"),
    ("Targets", "tune", "--within --at-most --survives --headroom --prefer"),
    ("Your own detectors", "sweep", "--plugin --program --program-timeout"),
    ("Reading traces", "inspect", "--column --unit --seq-column --sent-column --rtt --target --clocks"),
    ("Reading logs", "tune", "--kind --down --up --in --on"),
    ("Replaying traces", "replay", "--detector --deadlines --set --interval --axis"),
    ("Results", "sweep", "--out --no-detection-csv --summary --all --why --no-margins --quiet"),
    ("Answers", "tune", "--why --html --out --rules --quiet"),
    ("Output", "inspect", "--format --quiet"),
)
USUAL_TRAITS = ("Has no level, only a deadline.", "Does not suspect before the first heartbeat.")


@dataclass
class Section:
    """A heading and its text, around its table of options, keys or parameters."""

    before: str
    columns: str
    rows: list[Row]
    after: str

    @property
    def heading(self) -> str:
        return self.before.partition("\n")[0].lstrip("# ")

    @property
    def anchor(self) -> str:
        return re.sub(r"[^\w\- ]", "", self.heading.lower()).replace(" ", "-")

    def add_below(self, paragraph: str) -> None:
        self.after = f"\n{paragraph}\n{self.after}"

    def text(self) -> str:
        if not self.rows:
            return self.before + self.after.removeprefix("\n")
        return self.before + self.columns + "".join(f"| {' | '.join(row)} |\n" for row in self.rows) + self.after


def sections_of(page: str) -> list[Section]:
    found = []
    for text in re.split(r"^(?=#+ )", page, flags=re.MULTILINE)[1:]:
        table = TABLE.search(text)
        if table:
            rows = [tuple(line[2:-2].split(" | ")) for line in table[2].splitlines()]
            found.append(Section(text[:table.start()], table[1], rows, text[table.end():]))
        else:
            found.append(Section(text, "", [], ""))
    return found


def page_of(sections: list[Section]) -> str:
    return "".join(section.text() for section in sections)


def reworded(text: str, old: str, new: str) -> str:
    if old not in text:
        raise ValueError(f"the program no longer prints {old!r}; change condense.py to match")
    return text.replace(old, new, 1)


def listing(lead: str, names: list[str]) -> str:
    return textwrap.fill(f"- {lead}: {', '.join(names)}", 140, subsequent_indent="  ", break_long_words=False,
                         break_on_hyphens=False)


def option_of(row: Row) -> str:
    """--jobs for `-j, --jobs N`."""
    return next(word for word in row[0].strip("`").split() if word.startswith("--"))


def key_of(row: Row) -> str:
    """at for crash.at."""
    return row[0].rpartition(".")[2]


def commands(page: str) -> str:
    first, *sections, exit_codes = sections_of(page)
    first.before = reworded(
        first.before, "prints this page,\nand `flatline help COMMAND --all` prints one section of it.",
        "prints this page with every\noption described under its command, and `flatline help COMMAND --all` does so "
        "for one command.")
    first.before = reworded(first.before, "- Every command takes", "- A command takes the options of its table, and "
                            "the [shared options](#shared-options) that it names.\n- Every command takes")
    uses = Counter(row for section in sections for row in section.rows)
    by_name = {section.heading: section for section in sections}
    groups = []
    for heading, command, names in SHARED_OPTIONS:
        model = by_name[command]
        rows = [row for name in names.split() for row in model.rows if option_of(row) == name and uses[row] > 1]
        if rows:
            groups.append(Section(f"### {heading}\n\n", model.columns, rows, "\n"))
    for section in sections:
        lines = []
        for group in groups:
            names_taken = [f"`{option_of(row)}`" for row in group.rows if row in section.rows]
            if names_taken:
                lines.append(listing(f"[{group.heading}](#{group.anchor})", names_taken))
                section.rows = [row for row in section.rows if row not in group.rows]
        if lines:
            section.add_below("Shared options:\n\n" + "\n".join(lines))
    lead = Section("## Shared options\n\nA command takes only those that its section names. `--out`, `--quiet`, "
                   "`--set` and `--why` stand in several groups:\nthe group that the command links to applies.\n\n",
                   "", [], "")
    return page_of([first, *sections, lead, *groups, exit_codes])


def same_key(row: Row, earlier: Row) -> bool:
    value = earlier[1]
    if row[0].startswith("link_rule.") and earlier[0].startswith("link."):  # it falls back on the defaults of `link`
        value = value.partition("; default ")[0]
    return (key_of(row), *row[1:]) == (key_of(earlier), value, *earlier[2:])


def refer_back(sections: list[Section], rows_are: str) -> None:
    """Replaces the rows that an earlier table has too with their names and a link."""
    for index, section in enumerate(sections):
        lines = []
        for earlier in sections[:index]:
            same = [row for row in section.rows if any(same_key(row, other) for other in earlier.rows)]
            if sum(len(" ".join(row).split()) for row in same) < ROW_WORDS:
                continue
            name = earlier.heading.rpartition(" ")[2].strip("`")
            names = [f"`{key_of(row)}`" + (" (required)" if row[1].endswith("; required") else "") for row in same]
            lines.append(listing(f"As in [`{name}`](#{earlier.anchor})", names))
            section.rows = [row for row in section.rows if row not in same]
        if lines:
            section.add_below(f"Shared {rows_are}:\n\n" + "\n".join(lines))


def scenario(page: str) -> str:
    sections = sections_of(page)
    of_detectors = [section for section in sections if section.heading.startswith("The detector `")]
    names = [section.heading.split("`")[1] for section in of_detectors]
    sections = [section for section in sections if section not in of_detectors]
    sections[-1].after = sections[-1].after.removesuffix("\n")
    for section in sections:
        listed = [row for row in section.rows if row[0] in (f"detector.{name}" for name in names)]
        if listed:
            section.rows = [row for row in section.rows if row not in listed]
            links = ",\n".join(f"[`{key_of(row)}`](detectors.md#{key_of(row)})" for row in listed)
            section.add_below(f"The detector is one of these keys, with an object of its parameters:\n{links}.")
    refer_back(sections, "keys")
    text = re.sub(r",\n\[`\w+`\]\(#the-detector-\w+\)", "", page_of(sections))
    text = reworded(text, "prints this page, and", "prints this page with every key described in its object, and")
    return reworded(text, "Every object of the file has a section below.",
                    "Every object of the file has a section below, or in [Detectors](detectors.md).")


def detectors(page: str) -> str:
    sections = sections_of(page)
    first = sections[0]
    first.before = reworded(first.before, "prints this page.", "prints this page with every detector in full.")
    first.before = reworded(first.before, "that grows with the silence.", "that grows with the silence. Unless its "
                            "section says otherwise, a detector has no level and does not suspect before the first "
                            "heartbeat.")
    for section in sections:
        for trait in USUAL_TRAITS:
            section.before = re.sub(f" ?{re.escape(trait)}", "", section.before)
        section.before = re.sub(r"\n\n\s+", "\n\n", section.before)
    refer_back(sections, "parameters")
    return page_of(sections)
