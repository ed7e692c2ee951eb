#!/usr/bin/env python3
"""tools/new-files decides which files tools/lint checks."""

import repository
from program import SOURCE
from repository import RepositoryTest


def text(word, lines=40):
    return "".join(f"{word} {number}\n" for number in range(lines))


class NewFiles(RepositoryTest):
    def new_since(self, release):
        done = self.attempt(SOURCE / "tools/new-files", release)
        self.assertEqual(done.returncode, 0, done.stdout)
        return done.stdout.splitlines()

    def test_a_moved_file_keeps_its_age_however_much_it_changes(self):
        release = self.commit({"a/old.cpp": text("old"), "a/gone.cpp": text("gone")})
        self.commit({"a/old.cpp": text("rewritten"), "a/new.cpp": text("new"), "a/brief.cpp": text("brief")})
        self.commit({"a/gone.cpp": None, "a/brief.cpp": None})
        self.commit({"a/old.cpp": None, "b/old.cpp": text("rewritten"), "a/new.cpp": None, "b/new.cpp": text("new")})
        self.assertEqual(self.new_since(release), ["b/new.cpp"])

        self.stage({"b/old.cpp": None, "c/old.cpp": text("rewritten"), "c/staged ü.cpp": text("staged")})
        self.assertEqual(self.new_since(release), ["b/new.cpp", "c/staged ü.cpp"])

    def test_a_file_counts_before_it_is_added_unless_git_ignores_it(self):
        release = self.commit({".gitignore": "made.cpp\n"})
        for name in ("fresh.cpp", "made.cpp"):
            (self.work / name).write_text(text(name))
        self.assertEqual(self.new_since(release), ["fresh.cpp"])

    def test_an_unknown_commit_is_an_error(self):
        self.commit({"a.cpp": text("a")})
        self.assertNotEqual(self.attempt(SOURCE / "tools/new-files", "0c0a891").returncode, 0)


if __name__ == "__main__":
    repository.main()
