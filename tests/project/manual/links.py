#!/usr/bin/env python3
"""Every relative link and #anchor of every .md file leads somewhere.

    links.py SOURCE_FOLDER
"""

import os
import re
import sys
from pathlib import Path
from urllib.parse import unquote

CODE = re.compile(r"^(?P<fence>```+|~~~+).*?^(?P=fence)[^\S\n]*$|(?P<ticks>`+)(?!`).+?(?<!`)(?P=ticks)(?!`)",
                  re.MULTILINE | re.DOTALL)
LINK = re.compile(r"\]\(\s*<?([^)\s>]+)>?(?:\s+\"[^\"]*\")?\s*\)|^\[[^\]]+\]:\s*(\S+)|\b(?:src|href)=\"([^\"]+)\"",
                  re.MULTILINE)
HEADING = re.compile(r"^#{1,6}\s+(.*?)\s*#*$", re.MULTILINE)
ELSEWHERE = re.compile(r"[a-z][a-z0-9+.-]*:|//", re.IGNORECASE)
MADE = {"build", "node_modules"}


def manuals(root):
    for folder, below, files in os.walk(root):
        below[:] = sorted(name for name in below if name not in MADE and not name.startswith("."))
        yield from (Path(folder, name) for name in sorted(files) if name.endswith(".md"))


def blank(match):
    return re.sub(r"[^\n]", " ", match.group())


def anchors(text):
    """What can stand behind # for this page, by GitHub's rules."""
    fenced = re.sub(r"^(```+|~~~+).*?^\1[^\S\n]*$", blank, text, flags=re.MULTILINE | re.DOTALL)
    found = set(re.findall(r"\b(?:id|name)=\"([^\"]+)\"", fenced))
    seen = {}
    for heading in HEADING.findall(fenced):
        words = re.sub(r"!?\[([^\]]*)\]\([^)]*\)", r"\1", heading)
        name = re.sub(r"[^\w\- ]", "", words.lower()).replace(" ", "-")
        again = seen[name] = seen.get(name, -1) + 1
        found.add(f"{name}-{again}" if again else name)
    return found


def dead_links(root):
    """One line for each link that leads nowhere."""
    root = Path(root).resolve()
    known = {}
    for page in manuals(root):
        text = CODE.sub(blank, page.read_text(encoding="utf-8"))
        for link in LINK.finditer(text):
            target = next(part for part in link.groups() if part)
            if ELSEWHERE.match(target):
                continue
            name, _, anchor = unquote(target).partition("#")
            path = (page.parent / name).resolve() if name else page
            place = f"{page.relative_to(root)}:{text.count(chr(10), 0, link.start()) + 1}: {target}"
            if not path.is_relative_to(root) or not path.exists():
                yield f"{place}: there is no such file"
            elif anchor and path.suffix == ".md":
                if path not in known:
                    known[path] = anchors(path.read_text(encoding="utf-8"))
                if anchor not in known[path]:
                    yield f"{place}: there is no such heading"


def main(arguments):
    if len(arguments) != 1:
        print(__doc__, file=sys.stderr)
        return 2
    dead = list(dead_links(arguments[0]))
    print("\n".join(dead) or "every link leads somewhere")
    return 1 if dead else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
