#!/usr/bin/env python3
"""Commits with the hook of .pre-commit-hooks.yaml, which real pre-commit installs from a local repository."""

import shutil

import program
import repository
from program import SOURCE
from repository import RepositoryTest, page_file, scenario, sentinel
from tiers import slow

CONFIG = ".pre-commit-config.yaml"


class Hook(RepositoryTest):
    def setUp(self):
        super().setUp()
        hooks = self.folder / "hooks"
        shutil.copytree(SOURCE / "tools", hooks / "tools")
        shutil.copy(SOURCE / ".pre-commit-hooks.yaml", hooks)
        for words in (["init"], ["add", "--all"], ["commit", "--message", "hooks"], ["tag", "COMMIT"]):
            self.git(*words, folder=hooks)
        self.config = page_file(CONFIG).replace("https://github.com/OWNER/flatline", str(hooks))
        self.assertIn(str(hooks), self.config)
        self.put_on_path(flatline=program.FLATLINE)
        self.stage({CONFIG: self.config})
        self.assertEqual(self.attempt("pre-commit", "install").returncode, 0)

    def assert_commit(self, files, refusal=None):
        """A commit that is refused is taken back."""
        self.stage(files)
        done = self.attempt("git", "commit", "--message", "change")
        self.assertRegex(done.stdout, r"flatline check\.+" + ("Failed" if refusal else "Passed"))
        self.assertEqual(done.returncode != 0, refusal is not None, done.stdout)
        if refusal:
            self.assertIn(refusal, done.stdout)
            self.git("reset", "--hard")

    @slow
    def test_it_refuses_what_gets_worse_from_the_first_commit_on(self):
        self.assert_commit({"deploy/my sentinel.conf": sentinel(30000)})
        self.assert_commit({"deploy/my sentinel.conf": sentinel(60000)}, "before: 30000")
        self.assert_commit({"deploy/my sentinel.conf": sentinel("{{ wait }}")}, "exit code: 12")

    @slow
    def test_a_commit_without_a_configuration_passes_beside_one_that_cannot_be_judged(self):
        self.commit({"deploy/sentinel.conf": sentinel("{{ wait }}"), "deploy/hosts": "db1\n"})
        self.assert_commit({"README": "new", "deploy/hosts": "db2\n"})
        self.assert_commit({"deploy/sentinel.conf": None}, "exit code: 3")

    @slow
    def test_it_judges_a_scenario_that_is_named(self):
        self.assert_commit({CONFIG: self.config.replace("[deploy,", "[s.json,"), "s.json": scenario("30s")})
        self.assert_commit({"s.json": scenario("60s")}, "from 30s to 1m")

    @slow
    def test_it_sees_the_variable_behind_a_setting(self):
        self.commit({"deploy/sentinel.conf": sentinel("{{ wait }}"), "deploy/vars.yml": "wait: 5000\n"})
        self.assert_commit({"deploy/vars.yml": "wait: 90000\n"}, "exit code: 12")

    @slow
    def test_it_sees_a_change_behind_a_link(self):
        (self.work / "deploy").mkdir()
        (self.work / "deploy/sentinel.conf").symlink_to("../shared/one.conf")
        self.commit({"shared/one.conf": sentinel(30000)})
        self.assert_commit({"shared/one.conf": sentinel(60000)}, "before: 30000")

    @slow
    def test_by_hand_it_judges_all_and_for_a_branch_all_its_commits(self):
        first = self.commit({"deploy/sentinel.conf": sentinel(30000)})
        self.commit({"deploy/sentinel.conf": sentinel(60000)})
        self.commit({"README": "new"})
        self.assertIn("exit code: 10", self.attempt("pre-commit", "run", "--all-files").stdout)
        done = self.attempt("pre-commit", "run", "--from-ref", first, "--to-ref", "HEAD")
        self.assertIn("before: 30000", done.stdout)
        self.assertEqual(done.returncode, 1)

    @slow
    def test_a_path_that_is_misspelt_or_left_out_is_not_green(self):
        self.commit({"deploy/sentinel.conf": sentinel(30000)})
        self.assert_commit({CONFIG: self.config.replace("[deploy,", "[delpoy,")}, "delpoy")
        self.assert_commit({CONFIG: self.config.replace("[deploy,", "[")}, "a path is missing")


if __name__ == "__main__":
    repository.main(missing=[] if shutil.which("pre-commit") else ["pre-commit"])
