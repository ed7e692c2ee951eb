#!/usr/bin/env python3
"""tools/changed-code decides which sources clang-tidy checks again."""

import repository
from program import SOURCE
from repository import RepositoryTest

CODE = """#include "room/outer.hpp"
// A comment.
const char* text = "a // b";
const char* raw = R"x(c " // d)x";
int count = 1'000;  // It isn't code.
char quote = '"';  // "Nor is this."
int last = f(/*first=*/1);  // NOLINT
"""
FILES = {"src/room/a.cpp": CODE, "src/room/b.cpp": "int b;\n", "src/room/inner.hpp": "int inner;\n",
         "src/room/outer.hpp": '#include "room/inner.hpp"\n'}


class ChangedCode(RepositoryTest):
    def setUp(self):
        super().setUp()
        self.passed = self.commit(FILES)

    def changed(self, files):
        self.stage(files)
        done = self.attempt(SOURCE / "tools/changed-code", self.passed, *self.git("ls-files").splitlines())
        self.assertEqual(done.returncode, 0, done.stdout)
        return done.stdout.splitlines()

    def test_comments_white_space_and_moves_change_no_code(self):
        plain = CODE.replace("A comment", "Another").replace("isn't", "is no").replace("Nor", "Neither")
        self.commit({"src/room/a.cpp": None, "src/group/room/a.cpp": CODE})
        self.assertEqual(self.changed({"src/group/room/a.cpp": plain.replace(" = ", " =\n    ")}), [])

    def test_the_move_of_a_header_changes_no_code_that_includes_it(self):
        self.commit({"src/room/outer.hpp": None, "src/hall/outer.hpp": FILES["src/room/outer.hpp"]})
        self.assertEqual(self.changed({"src/room/a.cpp": CODE.replace("room/outer", "hall/outer")}), [])

    def test_all_else_does(self):
        for old, new in (("// b", "// c"), ("// d", "// e"), ("1'000", "1'001"), ("count", "Count"),
                         ("  // NOLINT", ""), ("first=", "second="), ("outer", "other")):
            with self.subTest(old):
                self.assertEqual(self.changed({"src/room/a.cpp": CODE.replace(old, new)}), ["src/room/a.cpp"])

    def test_a_new_source_counts(self):
        self.assertEqual(self.changed({"src/room/c.cpp": "int c;\n"}), ["src/room/c.cpp"])

    def test_a_header_that_no_source_reads_stands_for_itself(self):
        self.assertEqual(self.changed({"src/room/lone.hpp": "long lone;\n"}), ["src/room/lone.hpp"])

    def test_a_changed_header_brings_a_source_that_reads_it(self):
        self.assertEqual(self.changed({"src/room/inner.hpp": "long inner;\n"}), ["src/room/a.cpp"])


if __name__ == "__main__":
    repository.main()
