#!/usr/bin/env python3
"""Checks the rules of the house that a compiler does not check; docs/development/ARCHITECTURE.md gives the reasons.

    house.py SOURCE_FOLDER COMPILE_COMMANDS

Prints one line per violation, `path:line: [rule] what`, and ends with 1 if there is any. Standard library only.
"""

import json
import math
import re
import sys
from pathlib import Path

# Who may include whom, by group. A group includes only those above it. CMakeLists.txt must say the same: the build
# links by its table, this list is the promise.
GROUPS = {
    "core": {
        "base": "",
        "random": "base",
        "detect": "base",
        "plugin": "base detect",
        "engine": "base",
        "world": "base random",
        "protocol": "base detect",
        "qos": "base",
        "oracle": "base",
        "scenario": "base random detect world protocol qos",
        "sim": "base random detect engine world protocol qos scenario",
        "rare": "base random detect world protocol qos scenario sim",
        "results": "base qos",
        "sweep": "base random detect engine world protocol qos scenario sim rare results",
        "init": "base scenario",
        "loading": "base detect world qos scenario sim rare results sweep init",
        "folders": "base world scenario sim rare results sweep loading",
        "conclusion": "base random detect world qos scenario sim rare results sweep init loading folders",
        "report": "base detect qos results loading conclusion",
        "story": "base random detect world protocol qos scenario sim results sweep folders conclusion report",
    },
    "products": {
        "config": "base",
        "systems": "base detect scenario config",
        "product_study": "base random detect world qos oracle scenario sim results sweep init loading folders report "
                         "systems",
    },
    "logs": {
        "trace": "base random",
        "fit": "base random world qos trace",
        "live": "base trace",
        "scenario_readers": "base loading trace",
        "recordings": "base random detect qos scenario sim results sweep loading conclusion report systems "
                      "product_study trace fit",
        "watch": "base detect qos scenario sim conclusion report product_study trace live recordings",
    },
    "advice": {
        "tune": "base random world qos oracle scenario sim rare results sweep loading conclusion report story systems "
                "product_study trace recordings",
        "check": "base qos scenario results sweep loading conclusion report config systems product_study trace "
                 "recordings tune",
    },
    "extras": {
        "explain": "base detect qos oracle scenario results sweep loading report story systems product_study",
        "evidence": "base qos scenario sim results sweep conclusion report product_study",
        "shards": "base results sweep report product_study",
        "paper": "base detect world protocol qos oracle scenario sim results sweep loading folders conclusion report "
                 "product_study recordings",
    },
}
ARROWS = {room: uses for rooms in GROUPS.values() for room, uses in rooms.items()}
GROUP_OF = {room: group for group, rooms in GROUPS.items() for room in rooms}

# The folders of a module that has layers, from the lowest up. A file includes only its own folder and lower ones.
LAYERS = {"tune": ["settings", "request", "trials", "products", "search", "output"]}

LONGEST_FILE = 499
LONGEST_LINE = 120

# First part of a third party's include, and the CMake target that a room must name to use it.
THIRD_PARTIES = {"boost": "Boost::headers", "Eigen": "Eigen3::Eigen", "nlohmann": "nlohmann_json::nlohmann_json",
                 "zlib.h": "ZLIB::ZLIB", "yaml.h": "yaml::yaml",
                 "rapidjson": "rapidjson::rapidjson", "utf8proc.h": "utf8proc::utf8proc"}

# What only src/cli may say: it is the only room that knows the terminal and the process.
CLI_ONLY_HEADERS = re.compile(r"boost/program_options\b.*|iostream|csignal|signal\.h")
CLI_ONLY_WORDS = re.compile(
    r"\b(?:std::)?(?:cout|cerr|clog|stdout|stderr)\b|\b(?:v?f?printf|f?puts|putchar|perror)\s*\("
    r"|(?<![\w.>])(?:std::)?(?:_?exit|_Exit|quick_exit|abort|terminate|atexit)\s*\("
    r"|\b(?:sigaction|std::signal|std::raise)\b|\bSIG[A-Z]{3,}\b")

# What would make a result depend on more than the scenario and the seed.
IMPURE_HEADERS = re.compile(r"chrono|ctime|time\.h|sys/time\.h|random|unordered_map|unordered_set")
IMPURE_WORDS = re.compile(
    r"\b(?:steady|system|high_resolution|utc|file)_clock\b|\b(?:clock_gettime|gettimeofday|timespec_get)\b"
    r"|(?<![\w.>:])(?:std::)?(?:time|clock)\s*\(\s*(?:NULL|nullptr|0|&\w+)?\s*\)"
    r"|\brandom_device\b|\b(?:s?rand|rand_r|srandom|[dlm]rand48|getrandom|getentropy|arc4random)\s*\("
    r"|\bstd::\w+_distribution\b|\bstd::(?:mt19937(?:_64)?|minstd_rand0?|default_random_engine|ranlux\w+|knuth_b)\b"
    r"|\bunordered_(?:multi)?(?:map|set)\b|\bgetenv\b|\bhardware_concurrency\b|\bstd::hash\b")

# Only src/logs/live may read a clock or open a socket; nothing that it gives reaches a simulated result.
CLOCK_ROOMS = {"live"}
# Only src/core/plugin may load a shared library.
LOADER_HEADERS = re.compile(r"dlfcn\.h|link\.h")

# These files take only the calendar and the text of an address from such a header: no clock and no socket.
PURE_USES = {("stamps.cpp", "chrono"), ("capture.cpp", "arpa/inet.h")}
SOCKET_HEADERS = re.compile(r"sys/socket\.h|netinet/.*|arpa/.*|netdb\.h|sys/epoll\.h|poll\.h|linux/.*")

# The views show a finished conclusion. They may not measure, judge or choose.
VIEWS = {"report", "story"}
DECIDING_CALLS = re.compile(
    r"(?<![\w.>])(?:\w+::)?(?:answer|choose|decide|decide_by_rows|evaluate|judge|pick|read_grid|rerun)\s*\(")

# Amounts of work stand in these two tables: what a simulation may take, and what its steps cost.
TABLES_OF_WORK = {"src/core/base/budgets.hpp", "src/core/sim/prices.hpp"}
# These modules start simulations. In them, a number of this size is work, unless it turns seconds into nanoseconds.
MEASURING = {"rare", "sweep", "folders", "conclusion", "story"}
LEAST_WORK, MOST_WORK, SECOND = 1e8, 1e15, 1e9
# A constant with such a name is a budget from this size on. In the group `logs` it is a time or a size of an input.
LEAST_NAMED_WORK = 1e6
NAMED_WORK = re.compile(r"\b(?!kNsPer|kSecondNs|kMonthNs)(?:k\w*(?:Ns|Work|Budget|Heartbeats|Beats)\w*|\w+_ns_?)"
                        r"\s*(?:=(?!=)|\{)\s*(?P<value>[\d.e' *]+)[,;}]")
NUMBER = r"\d[\d']*(?:\.\d+)?(?:e\d+)?"
PRODUCT = re.compile(rf"(?<![\w.]){NUMBER}(?:\s*\*\s*{NUMBER})*(?![\w.])")
OWN_BUDGET = re.compile(r"\bBudget(?:\s+\w+)?\s*[({]\s*\d|\bbudget::kSecond\b")

# A type that two files define under one name gives the linker two bodies for one function, and it keeps either.
NAMESPACE_OR_TYPE = re.compile(
    r"^namespace\b\s*(?P<namespace>[\w:]*)\s*\{"
    r"|^(?:struct|class|union|enum(?: class)?) (?:\[\[\w+\]\] |alignas\([^)]*\) )?(?P<type>\w+)(?: final)?"
    r"(?:\s+:[^{;]*)?\s*\{|[{}]", re.MULTILINE)

CODE = {".hpp", ".h", ".cpp"}
TOKENS = re.compile(
    r'//[^\n]*|/\*.*?\*/|R"(?P<mark>[^(\s]*)\(.*?\)(?P=mark)"|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])+\'', re.DOTALL)
INCLUDE = re.compile(r'^[ \t]*#[ \t]*include[ \t]*([<"])([^>"\n]+)[>"]', re.MULTILINE)
THIRD_PARTY_NAMES = {"${json}": THIRD_PARTIES["nlohmann"]}
ROOM_CALL = re.compile(r"^\s*flatline_module\(([^)]*)\)", re.MULTILINE)


def blank(match):
    """Comments and literals become white space of as many lines; an include's file name stays."""
    text = match.group()
    line_begin = match.string.rfind("\n", 0, match.start()) + 1
    if text.startswith('"') and re.match(r"\s*#\s*include\s*$", match.string[line_begin:match.start()]):
        return text
    # A digit separator is no literal: 1'000'000.
    if text.startswith("'") and match.string[match.start() - 1:match.start()].isalnum():
        return text
    return re.sub(r"[^\n]", " ", text)


def shared_types(code):
    """The full name and the line of each type that `code` defines at the top of a named namespace."""
    scopes = []  # None stands for a brace that opens no namespace.
    for match in NAMESPACE_OR_TYPE.finditer(code):
        if match.group() == "}":
            del scopes[-1:]
            continue
        if match["type"] and all(scopes):
            yield "::".join([*scopes, match["type"]]), code.count("\n", 0, match.start()) + 1
        scopes.append(match["namespace"])


def value_of(product):
    return math.prod(float(factor) for factor in product.replace("'", "").split("*"))


def budgets_in(code, room):
    """The matches in `code` that set an amount of work."""
    yield from OWN_BUDGET.finditer(code)
    for match in NAMED_WORK.finditer(code) if GROUP_OF.get(room) != "logs" else ():
        if PRODUCT.fullmatch(match["value"].strip()) and value_of(match["value"]) >= LEAST_NAMED_WORK:
            yield match
    for match in PRODUCT.finditer(code) if room in MEASURING else ():
        if LEAST_WORK <= value_of(match.group()) <= MOST_WORK and value_of(match.group()) != SECOND:
            yield match


class House:
    def __init__(self, root, compiled, only=None):
        """`only`: of all files this one alone, and the table."""
        self.root = Path(root)
        self.compiled = compiled
        self.only = only
        self.found = []
        self.rooms = {}
        self.types = {}

    def report(self, path, line, rule, what):
        where = path.relative_to(self.root) if path.is_absolute() or path.is_relative_to(self.root) else path
        self.found.append(f"{where}:{line}: [{rule}] {what}")

    def files(self, folder, suffixes=CODE):
        if self.only:
            is_there = self.only.is_relative_to(self.root / folder) and self.only.is_file()
            return [self.only] if is_there and self.only.suffix in suffixes else []
        return sorted(p for p in (self.root / folder).rglob("*") if p.suffix in suffixes and p.is_file())

    def check(self):
        self.read_table()
        for folder in ("include/flatline", "src"):
            for path in self.files(folder):
                self.check_code(path, folder)
        for folder in ("src", "include", "tests", "bench"):
            for path in self.files(folder, CODE | {".py", ".js"}):
                self.check_size(path)
        self.check_compiled()
        return self.found

    def read_table(self):
        lists = self.root / "CMakeLists.txt"
        text = re.sub(r"#[^\n]*", "", lists.read_text(encoding="utf-8"))
        for call in ROOM_CALL.finditer(text):
            place, *rest = call.group(1).split()
            group, _, name = place.rpartition("/")
            lists_of = {"USES": [], "PRIVATE": [], "COLD": [], "INSTALLED": []}
            current = None
            for word in rest:
                current = lists_of.get(word, current)
                if word not in lists_of:
                    current.append(THIRD_PARTY_NAMES.get(word, word))
            line = text.count("\n", 0, call.start(1)) + 1
            for used in set(lists_of["USES"]) - self.rooms.keys():
                self.report(lists, line, "table", f"{name} uses {used}, which does not stand above it")
            self.rooms[name] = (set(lists_of["USES"]), set(lists_of["PRIVATE"]))
            last_group = max(list(GROUPS).index(GROUP_OF.get(room, "core")) for room in self.rooms)
            if name not in ARROWS:
                self.report(lists, line, "table", f"room {name} is not in house.py")
            elif not group == GROUP_OF[name] == list(GROUPS)[last_group]:
                self.report(lists, line, "table", f"room {name} belongs among those of {GROUP_OF[name]}")
            elif self.rooms[name][0] != set(ARROWS[name].split()):
                self.report(lists, line, "table",
                            f"{name} uses {sorted(self.rooms[name][0])}, promised is {sorted(ARROWS[name].split())}")
        for name in ARROWS.keys() - self.rooms.keys():
            self.report(lists, 1, "table", f"room {name} is missing")

    def room_of(self, path, folder):
        """The room of a source or of a public header; "cli" for a command; None if it has none."""
        parts = path.relative_to(self.root / folder).parts
        if folder != "src":
            return parts[0] if len(parts) > 1 and parts[0] in self.rooms else None
        if parts[0] == "cli":
            return "cli"
        return parts[1] if len(parts) > 2 and GROUP_OF.get(parts[1]) == parts[0] else None

    def may_include(self, path, room, other):
        if room != "cli":
            return other == room or other in self.rooms[room][0]
        return GROUP_OF.get(other) == "core" or not path.is_relative_to(self.root / "src/cli/core")

    def check_code(self, path, folder):
        room = self.room_of(path, folder)
        if room is None:
            self.report(path, 1, "room", "this file is in no room of CMakeLists.txt")
            return
        text = path.read_text(encoding="utf-8")
        code = TOKENS.sub(blank, text)
        if path.suffix != ".cpp" and "#pragma once" not in code:
            self.report(path, 1, "once", "a header needs #pragma once")
        for include in INCLUDE.finditer(code):
            line = code.count("\n", 0, include.start(1)) + 1
            self.check_include(path, line, room, folder, include.group(1), include.group(2))
        for name, line in shared_types(code):
            first = self.types.setdefault(name, path)
            if first != path:
                self.report(path, line, "one-name", f"{first.relative_to(self.root)} defines {name} too")
        self.check_floors(path, room, code)
        if room == "cli":
            return
        words = INCLUDE.sub(lambda m: " " * len(m.group()), code)
        for rule, pattern in (("cli-only", CLI_ONLY_WORDS), ("pure", IMPURE_WORDS)):
            if rule == "pure" and room in CLOCK_ROOMS:
                continue
            for word in pattern.finditer(words):
                self.report(path, words.count("\n", 0, word.start()) + 1, rule, f"{word.group().strip()} in {room}")

    def check_floors(self, path, room, code):
        def report(match, rule, what):
            self.report(path, code.count("\n", 0, match.start()) + 1, rule, f"{match.group().strip()} {what}")

        for call in DECIDING_CALLS.finditer(code) if room in VIEWS else ():
            report(call, "view", f"in {room}, which only shows a conclusion")
        if str(path.relative_to(self.root)) not in TABLES_OF_WORK:
            for budget in budgets_in(code, room):
                report(budget, "budget", "is an amount of work; it belongs in base/budgets.hpp")

    def check_include(self, path, line, room, folder, mark, name):
        first = name.split("/")[0]
        if first == "flatline":
            if not self.may_include(path, room, name.split("/")[1]):
                self.report(path, line, "arrow", f"{room} may not include {name}")
            return
        if ".." in name.split("/"):
            self.report(path, line, "arrow", f"{name} leaves the folder")
        if mark == '"':
            self.check_private_include(path, line, room, folder, name)
            return
        # A header for C programs includes C's own.
        plain_c = path.suffix == ".h" and name in ("stddef.h", "stdint.h")
        if folder.startswith("include") and not plain_c and not re.fullmatch(r"[a-z_0-9]+", name):
            self.report(path, line, "third-party", f"<{name}> in a public header")
        if room == "cli":
            return
        if CLI_ONLY_HEADERS.fullmatch(name):
            self.report(path, line, "cli-only", f"<{name}> in {room}")
            return
        if (path.name, name) in PURE_USES:
            return
        if SOCKET_HEADERS.fullmatch(name) and room != "live":
            self.report(path, line, "live-only", f"<{name}> in {room}")
        if LOADER_HEADERS.fullmatch(name) and room != "plugin":
            self.report(path, line, "plugin-only", f"<{name}> in {room}")
        if IMPURE_HEADERS.fullmatch(name) and room not in CLOCK_ROOMS:
            self.report(path, line, "pure", f"<{name}> in {room}")
        self.check_third_party(path, line, room, name)

    def check_third_party(self, path, line, room, name):
        target = THIRD_PARTIES.get(name.split("/")[0])
        if target and target not in self.rooms[room][1]:
            self.report(path, line, "third-party", f"<{name}>: {room} does not name {target} in CMakeLists.txt")

    def check_private_include(self, path, line, room, folder, name):
        owner = name.split("/")[0] if "/" in name else room
        header = self.root / "src" / GROUP_OF.get(owner, "") / owner / name.removeprefix(owner + "/")
        if folder.startswith("include"):
            self.report(path, line, "arrow", f'public headers include "flatline/..." and no "{name}"')
        elif name == "build_info.hpp" and (room == "cli" or "sweep" in self.rooms[room][0] or room == "report"):
            return  # CMake makes it, for answers that name the version.
        elif not header.is_file():
            self.report(path, line, "arrow", f"there is no {name}")
        elif owner != room and not self.may_include(path, room, owner):
            self.report(path, line, "arrow", f"{room} may not include {name}")
        elif owner != room and room != "cli":
            for mark, used in INCLUDE.findall(header.read_text(encoding="utf-8")):
                if mark == "<":
                    self.check_third_party(path, line, room, used)
        elif owner == "cli" and path.is_relative_to(self.root / "src/cli/core") and not name.startswith("cli/core/"):
            self.report(path, line, "arrow", f"the commands of the core may not include {name}")
        elif room in LAYERS and name.count("/") > 1:
            self.check_layers(path, line, LAYERS[room], name)

    def check_layers(self, path, line, layers, name):
        """Beside the folders, a source stands above all layers, and a header below them."""
        own, used = path.parent.name, Path(name).parent.name
        is_top = own == name.split("/")[0] and path.suffix == ".cpp"
        if used not in layers or (not is_top and own not in layers[layers.index(used):]):
            self.report(path, line, "layer", f"{own} may not include {name}; the layers are {', '.join(layers)}")

    def check_size(self, path):
        if "node_modules" in path.parts:
            return
        lines = path.read_text(encoding="utf-8").split("\n")
        if len(lines) - 1 > LONGEST_FILE:
            self.report(path, len(lines) - 1, "size", f"a file has at most {LONGEST_FILE} lines")
        for number, line in enumerate(lines, 1):
            if len(line) > LONGEST_LINE and path.suffix != ".js":
                self.report(path, number, "width", f"{len(line)} columns; at most {LONGEST_LINE}")

    def check_compiled(self):
        """A test that is not built cannot fail. Optional programs count if a CMakeLists.txt beside them names them."""
        for folder in ("src", "tests"):
            for path in self.files(folder, {".cpp"}):
                lists = path.parent / "CMakeLists.txt"
                named = lists.is_file() and re.search(rf"(?<![\w/]){re.escape(path.name)}\b",
                                                      lists.read_text(encoding="utf-8"))
                if str(path.relative_to(self.root)) not in self.compiled and not named:
                    self.report(path, 1, "unbuilt", "no target compiles this file")


def compiled_files(commands, root):
    """Paths below `root` of what compile_commands.json compiles; a unity build's sources include them."""
    root = Path(root).resolve()
    paths = {Path(entry["directory"], entry["file"]).resolve() for entry in json.loads(Path(commands).read_text())}
    for unity in [path for path in paths if path.parent.name == "units" and path.is_file()]:
        paths |= {root / name for name in re.findall(r'#include "([^"]+)"', unity.read_text(encoding="utf-8"))}
    return {str(p.relative_to(root)) for p in paths if p.is_relative_to(root)}


def main(arguments):
    if len(arguments) != 2:
        print(__doc__, file=sys.stderr)
        return 2
    root = Path(arguments[0]).resolve()
    found = House(root, compiled_files(arguments[1], root)).check()
    for line in found:
        print(line)
    print(f"{len(found)} violation(s)" if found else "the house is in order")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
