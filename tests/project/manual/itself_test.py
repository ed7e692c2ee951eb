#!/usr/bin/env python3
"""Whether pages.py and links.py find what is wrong with a page, on planted pages and a program of one line."""

import tempfile
import unittest
from pathlib import Path
from unittest import mock

import links
import page_claims
import pages

PAGE = """# A page

```console
$ flatline twice \\
    red blue
red blue
red blue
$ cat said
red blue
```

![what it drew](a.svg)
<!-- picture: a.svg = said -->
"""


class Planted(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="flatline-guide-")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.program = self.folder / "program"
        self.program.write_text('#!/bin/sh\nshift\necho "$*" > said\ncat said said\n[ "$1" != bad ]\n')
        self.program.chmod(0o755)
        (self.folder / "a.svg").write_text("red blue\n")

    def problems(self, text, **options):
        path = self.folder / "page.md"
        path.write_text(text)
        return pages.check(self.program, path, **options)

    def written(self, text):
        self.assertEqual(self.problems(text, write=True), [])
        return (self.folder / "page.md").read_text()


class Pages(Planted):
    def test_a_true_page_is_left_alone(self):
        self.assertEqual(self.problems(PAGE), [])
        self.assertEqual(self.written(PAGE), PAGE)

    def test_one_wrong_letter_is_found_and_written_anew(self):
        for right, wrong in (("blue\nred blue\n$", "blue\nred blu\n$"), ("blue\nred blue\n$", "blue\n$"),
                             ("red blue\n```", "red blue\n\n```")):
            wrong = PAGE.replace(right, wrong)
            with self.subTest(page=wrong):
                self.assertEqual(len(self.problems(wrong)), 1)
                self.assertEqual(self.written(wrong), PAGE)

    def test_files_of_a_page_are_there_for_its_commands(self):
        page = "<!-- file: a/b.json -->\n```json\n{}\n```\n\n```console\n$ cat a/b.json\n{}\n```\n"
        self.assertEqual(self.problems(page), [])

    def test_lines_left_out_stay_left_out(self):
        many = "```console\n$ printf '%s\\n' one two three four five\n{}```\n"
        for shown, now in (("one\n...\nfive\n", None), ("...\nthree\n...\n", None), ("one\n...\n", None),
                           ("one\n...\nthre\n...\n", "one\n...\nthree\n...\n"), ("...\nfife\n", "...\nfive\n"),
                           ("one\ntwo\nthree\nfour\nfive\n...\n", "one\ntwo\nthree\nfour\nfive\n")):
            with self.subTest(shown=shown):
                self.assertEqual(len(self.problems(many.format(shown))), 0 if now is None else 1)
                self.assertEqual(self.written(many.format(shown)), many.format(now or shown))

    def test_what_fails_is_no_output(self):
        with self.assertRaisesRegex(ValueError, "exit code 1"):
            self.problems("```console\n$ flatline twice bad\n```\n")
        with self.assertRaisesRegex(ValueError, "line 2: a block begins with a command"):
            self.problems("```console\nflatline twice\n```\n")
        self.assertEqual(self.problems("# No command\n"), ["there is no command to run"])

    def test_a_claim_that_does_not_hold_is_named(self):
        def claim(reader):
            yield "it says red", reader.said[1][1].startswith("red")
            yield "it leaves green", (reader.folder / "said").read_text() == "green\n"
        with mock.patch.dict(page_claims.CLAIMS, {"page": claim}):
            self.assertEqual(self.problems(PAGE), ["does not hold: it leaves green"])

    def test_cells_are_read_as_numbers(self):
        for text, value in (("23 (11 to 46)", 23), ("none", 0), ("1,200", 1200), ("5 min 42 s", 342),
                            ("827 ms", 0.827)):
            self.assertAlmostEqual(page_claims.number(text), value)

    def test_a_picture_needs_a_command(self):
        (problem,) = self.problems(PAGE + "![another](b.svg)\n")
        self.assertIn("b.svg: no command makes it", problem)
        (problem,) = self.problems(PAGE.replace("= said", "= sad"))
        self.assertIn("the commands made no sad", problem)


class Links(Planted):
    def test_dead_links_are_named(self):
        (self.folder / "other.md").write_text(
            "# Two `words`, *and* more\n## Same\n## Same\n```\n# no heading\n```\n")
        good = ("other.md#two-words-and-more", "other.md#same-1", "#here", "a.svg", "https://example.org/none")
        bad = ("other.md#same-2", "other.md#no-heading", "#there", "b.svg", "../", "none/")
        for targets, dead in ((good, 0), (bad, len(bad))):
            text = "# Here\n`[code](none.md)`\n" + "".join(f"[a\nlink]({target})\n" for target in targets)
            (self.folder / "page.md").write_text(text)
            found = list(links.dead_links(self.folder))
            self.assertEqual(len(found), dead, found)


if __name__ == "__main__":
    unittest.main()
