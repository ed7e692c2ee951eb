"""Turns the long reference pages that the program prints into those of the manual, which say each thing once.

The program describes each command and object in full, so that a section can be read alone. Here a row that several
tables have word for word stays in one of them, and the others name it and link there. A row that differs stays.
Further examples, and each detector's own table of silences, are left to `flatline help` and `flatline explain`.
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
    ("Reading traces", "inspect", "--crash-after --column --unit --seq-column --sent-column --rtt --target --clocks"),
    ("Reading logs", "tune", "--kind --down --up --in --on"),
    ("Replaying traces", "replay", "--detector --deadlines --set --interval --axis"),
    ("Results", "sweep", "--out --no-detection-csv --summary --all --why --no-margins --quiet"),
    ("Answers", "tune", "--why --html --out --rules --quiet"),
    ("Output", "inspect", "--format --quiet"),
)
EXAMPLES = 3
JUDGES_ITSELF = " The protocol judges by itself: leave out `detectors`."
RULES_OF_FAULTS = {"Each fault": "`at`, `mean_time_between` and `time_between`",
                   "A fault of nodes": "`node`, `nodes` and `places`"}
USUAL_TRAITS = ("Has no level, only a deadline.", "Does not suspect before the first heartbeat.")
SILENCES = re.compile(r"(?:^With .*:\n\n)?^\| setting \| suspects after a silence of \|\n(?:\|.*\n)+\n", re.MULTILINE)
AT_PHI_8 = "Detectors compared at phi = 8"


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

    @property
    def name(self) -> str:
        """watch.push for "Pushed heartbeats: `watch.push`"."""
        return self.heading.rpartition(" ")[2].strip("`")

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


def names_only(index: str) -> str:
    """Leaves out the summary of each command, with which its section begins."""
    def group(match: re.Match[str]) -> str:
        return listing(match[1], re.findall(r"^- (\S+):", match[2], re.MULTILINE)) + "\n"

    return re.sub(r"^(\*\*.*\*\*)\n\n((?:- .*\n)+)\n", group, index, flags=re.MULTILINE) + "\n"


def fewer_examples(text: str) -> str:
    """Keeps each command's first examples, its first one with a scenario, and those that have a remark."""
    def first_ones(match: re.Match[str]) -> str:
        lines = list(dict.fromkeys(match[0].splitlines(keepends=True)))
        kept = lines[:EXAMPLES] + [line for line in lines if " scenario.json" in line][:1]
        return "".join(line for line in lines if line in kept or line.endswith(")\n"))

    return re.sub(r"(?<=^Examples:\n\n)(?:- .*\n)+", first_ones, text, flags=re.MULTILINE)


def commands(page: str) -> str:
    first, *sections, exit_codes = sections_of(fewer_examples(page))
    if exit_codes.heading != "Exit codes":
        raise ValueError("the program no longer prints the exit codes last; change condense.py to match")
    first.before = reworded(names_only(first.before), "The [exit codes](#exit-codes) are at the end.",
                            "[Results](RESULTS.md#exit-codes) lists the exit codes.")
    first.before = reworded(
        first.before, "prints this page,\nand `flatline help COMMAND --all` prints one section of it.",
        "prints this page with every\noption described under its command and with more examples. "
        "`flatline help COMMAND --all` does so for one command.")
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
    return page_of([first, *sections, lead, *groups]).removesuffix("\n")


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
            names = [f"`{key_of(row)}`" + (" (required)" if row[1].endswith("; required") else "") for row in same]
            lines.append(listing(f"As in [`{earlier.name}`](#{earlier.anchor})", names))
            section.rows = [row for row in section.rows if row not in same]
        if lines:
            section.add_below(f"Shared {rows_are}:\n\n" + "\n".join(lines))


def link_to_sections(sections: list[Section]) -> None:
    """Replaces the rows that only repeat how the section of their key begins with links."""
    for section in sections:
        links = {row: f"[`{key_of(row)}`](#{own.anchor})" for row in section.rows for own in sections
                 if row[1] == "object" and own.name.rpartition(".")[2] == key_of(row) and f"\n\n{row[2]}" in own.before}
        if len(links) > 1:
            section.rows = [row for row in section.rows if row not in links]
            section.add_below("These keys take an object, and have their own sections:\n"
                              + ",\n".join(links.values()) + ".")


def take_out(sentence: str, sections: list[Section]) -> list[Section]:
    """Gives the sections that had the sentence."""
    having = [section for section in sections if sentence in section.before]
    if not having:
        raise ValueError(f"the program no longer prints {sentence!r}; change condense.py to match")
    for section in having:
        section.before = section.before.replace(sentence, "")
    return having


def state_rules_once(sections: list[Section]) -> None:
    """Moves the sentences that many protocols or faults share to the section above them."""
    by_name = {section.name: section for section in sections}
    names = [f"`{section.name.removeprefix('watch.')}`" for section in take_out(JUDGES_ITSELF, sections)]
    by_name["watch"].add_below(f"These protocols judge by themselves, so leave out `detectors`: {', '.join(names)}.")
    for keys in RULES_OF_FAULTS.values():
        take_out(f" Exactly one of {keys}.", sections)
    by_name["faults"].add_below(" ".join(f"{who} has exactly one of {keys}." for who, keys in RULES_OF_FAULTS.items()))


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
    state_rules_once(sections)
    link_to_sections(sections)
    refer_back(sections, "keys")
    text = re.sub(r",\n\[`\w+`\]\(#the-detector-\w+\)", "", page_of(sections))
    text = reworded(text, "prints this page, and", "prints this page with every key described in its object, and")
    return reworded(text, "Every object of the file has a section below.",
                    "Every object of the file has a section below, or in [Detectors](detectors.md).")


def by_threshold(sections: list[Section]) -> None:
    """Gives the comparison at phi = 8 a column for each threshold that the detectors' own tables have."""
    by_name = {section.heading: section for section in sections}
    text, _, table = by_name[AT_PHI_8].before.partition("| detector |")
    means = {}
    for name, at_8 in re.findall(r"^\| (\w+) \| .* \| (\S+).* \|$", table, re.MULTILINE):
        means[name] = {"8": at_8, **dict(re.findall(r"threshold=(\d+) (?:\* )?\| (\S+)", by_name[name].after))}
    thresholds = sorted({threshold for row in means.values() for threshold in row}, key=int)
    lines = [f"| detector | {' | '.join(thresholds)} |", "|---|" + "---:|" * len(thresholds),
             *(f"| {name} | {' | '.join(row.get(threshold, '') for threshold in thresholds)} |"
               for name, row in means.items())]
    by_name[AT_PHI_8].before = (text + "The table has the mean silence by threshold. `hazelcast` has "
                                "`type=phi-accrual`.\n\n" + "\n".join(lines) + "\n\n")


def detectors(page: str) -> str:
    sections = sections_of(page)
    first = sections[0]
    first.before = reworded(first.before, "a detector, and the silence after which it suspects.",
                            "a detector, and the last four compare the silences after which they suspect.")
    first.before = reworded(first.before, "Measured with the detector itself", "The silences are measured")
    first.before = reworded(first.before, ", or the value of --set.", ".")
    by_threshold(sections)
    first.before = reworded(first.before, "prints this page.",
                            "prints this page with the silences of more settings.")
    first.before = reworded(first.before, "that grows with the silence.", "that grows with the silence. Unless its "
                            "section says otherwise, a detector has no level and does not suspect before the first "
                            "heartbeat.")
    for section in sections:
        for trait in USUAL_TRAITS:
            section.before = re.sub(f" ?{re.escape(trait)}", "", section.before)
        section.before = re.sub(r"\n\n\s+", "\n\n", section.before)
        if section.heading != "health_check":  # no comparison has its products
            section.after = SILENCES.sub("", section.after)
    refer_back(sections, "parameters")
    return page_of(sections)
