#!/usr/bin/env python3
"""Runs the steps of action.yml as GitHub would, and the jobs that docs/guide/ci.md shows."""

import re
import shutil
import unittest
from dataclasses import dataclass

import program
import repository
from program import SOURCE
from repository import RepositoryTest, page_file, scenario, sentinel
from tiers import slow

try:
    import yaml
except ImportError:
    repository.main(missing=["PyYAML"])

ACTION = yaml.safe_load((SOURCE / "action.yml").read_text())
WORKFLOW = ".github/workflows/timeouts.yml"


def filled(text, context):
    """Replaces the expressions that the action has: names with || between them."""
    def value(match):
        return next(filter(None, (context.get(name.strip(), "") for name in match[1].split("||"))), "")
    return re.sub(r"\$\{\{(.*?)\}\}", value, text)


@dataclass
class Job:
    code: int
    outputs: dict
    log: str
    summary: str


class Action(RepositoryTest):
    def setUp(self):
        super().setUp()
        self.action = SOURCE
        self.cache = None  # None: every key has the program.

    def use_cache(self, step, context):
        key, path = (filled(step["with"][name], context) for name in ("key", "path"))
        path = self.folder / path
        if step["uses"].startswith("actions/cache/save@"):
            self.cache[key] = path.resolve()
        elif cached := program.FLATLINE if self.cache is None else self.cache.get(key):
            path.parent.mkdir()
            path.symlink_to(cached)

    def job(self, base="", **inputs):
        """Runs the action in a clone of the last commit, for a pull request into `base`."""
        clone, temporary = self.shallow_clone(), self.folder / "runner temp"
        shutil.rmtree(temporary, ignore_errors=True)
        temporary.mkdir()
        output, summary = temporary / "output", temporary / "summary"
        summary.touch()
        context = {"github.event.pull_request.base.sha": base}
        inputs = {name.replace("_", "-"): text for name, text in {"within": "40s", **inputs}.items()}
        self.assertLessEqual(inputs.keys(), ACTION["inputs"].keys())
        for name, about in ACTION["inputs"].items():
            context[f"inputs.{name}"] = inputs.get(name, filled(about["default"], context))
        code, log = 0, ""
        for step in ACTION["runs"]["steps"]:
            name, _, wanted = step.get("if", "").partition(" == ")
            if code != 0 or (name and context.get(name) != wanted.strip("'")):
                continue
            if "uses" in step:
                self.use_cache(step, context)
                continue
            self.assertNotIn("${{", step["run"])
            output.write_text("")
            done = self.attempt("bash", "--noprofile", "--norc", "-eo", "pipefail", "-c", step["run"], folder=clone,
                                GITHUB_ACTIONS="true", GITHUB_ACTION_PATH=self.action, GITHUB_WORKSPACE=clone,
                                GITHUB_OUTPUT=output, GITHUB_STEP_SUMMARY=summary, RUNNER_TEMP=temporary,
                                **{key: filled(text, context) for key, text in step.get("env", {}).items()})
            code, log = done.returncode, log + done.stdout
            for line in output.read_text().splitlines():
                key, text = line.split("=", 1)
                context[f"steps.{step['id']}.outputs.{key}"] = text
        self.assertEqual(self.git("status", "--porcelain", folder=clone), "")
        outputs = {name: filled(about["value"], context) for name, about in ACTION["outputs"].items()}
        return Job(code, outputs, log, summary.read_text())

    def assert_ends(self, job, code, verdict, exit_code=None):
        self.assertEqual((job.code, job.outputs), (code, {"verdict": verdict, "exit-code": str(exit_code or code)}),
                         job.log)

    @slow
    def test_a_setting_that_holds_is_green_and_a_worse_one_is_red(self):
        base = self.commit({"sentinel.conf": sentinel(30000)})
        job = self.job(paths="sentinel.conf", survives="10s\n20s\n", at_most="1/month")
        self.assert_ends(job, 0, "held")
        self.assertIn("Held", job.summary)
        self.commit({"sentinel.conf": sentinel(60000)})
        job = self.job(base, paths="sentinel.conf")
        self.assert_ends(job, 10, "broken")
        self.assertIn("before: 30000", job.summary)
        self.assertIn("::error file=sentinel.conf,line=2,", job.log)
        self.assertNotIn("::error", job.summary)

    @slow
    def test_an_old_miss_passes_only_against_a_base_that_is_there(self):
        base = self.commit({"sentinel.conf": sentinel(60000), ".gitattributes": "*.conf export-ignore\n"})
        self.commit({"README": "new"})
        self.assert_ends(self.job(base, paths="sentinel.conf"), 0, "held")
        self.assert_ends(self.job(base, paths="sentinel.conf", against=""), 10, "broken")
        self.commit({"sentinel.conf": sentinel(30000)})
        job = self.job("1" * 40, paths="sentinel.conf")
        self.assert_ends(job, 4, "error")
        self.assertIn("origin did not give it", job.log)
        self.assertIn("no verdict", job.summary)

    @slow
    def test_cannot_tell_fails_unless_it_may_pass(self):
        self.commit({"sentinel.conf": sentinel("{{ wait }}")})
        self.assert_ends(self.job(paths="sentinel.conf"), 12, "cannot-tell")
        self.assert_ends(self.job(paths="sentinel.conf", cannot_tell="pass"), 0, "cannot-tell", 12)
        self.assertEqual(self.job(paths="sentinel.conf", cannot_tell="no").code, 2)
        self.assert_ends(self.job(paths="missing.conf", cannot_tell="pass"), 4, "error")

    @slow
    def test_a_new_file_has_to_meet_the_targets(self):
        base = self.commit({"README": "old"})
        self.commit({"sentinel.conf": sentinel(60000)})
        self.assert_ends(self.job(base, paths="sentinel.conf"), 10, "broken")

    @slow
    def test_a_scenario_is_compared_with_its_own_earlier_version_and_its_files(self):
        base = self.commit({"a/s.json": scenario("60s", "../delays.txt"), "delays.txt": "1ms\n2ms\n3ms\n"})
        self.commit({"a/s.json": scenario("50s", "../delays.txt"), "b/s.json": scenario("50s")})
        job = self.job(base, paths="a/s.json")
        self.assert_ends(job, 0, "held")
        self.assertIn("no worse than before", job.summary)
        job = self.job(base, paths="a/s.json\nb/s.json")
        self.assert_ends(job, 10, "broken")
        self.assertRegex(job.log, r"::error file=b/s.json,line=\d+,")
        self.assertNotIn("file=a/s.json", job.log)
        self.commit({"a/s.json": scenario("70s", "../delays.txt")})
        self.assert_ends(self.job(base, paths="a/s.json"), 10, "broken")
        self.commit({"a/s.json": None})
        self.assert_ends(self.job(base, paths="a/s.json"), 4, "error")

    @slow
    def test_a_link_is_compared_with_what_it_led_to(self):
        (self.work / "sentinel.conf").symlink_to("real/one.conf")
        base = self.commit({"real/one.conf": sentinel(30000), "real/two.conf": sentinel(60000)})
        (self.work / "sentinel.conf").unlink()
        (self.work / "sentinel.conf").symlink_to("real/two.conf")
        self.commit({})
        self.assertIn("before: 30000", self.job(base, paths="sentinel.conf").summary)

    @slow
    def test_inputs_stay_text(self):
        name = "-it's \"the\" $(touch made) [a] *.conf"
        base = self.commit({name: sentinel(60000)})
        self.commit({"README": "new"})
        self.assert_ends(self.job(base, paths=f"\n  {name}\n", arguments="--survives '10 s'\n--quiet"), 0, "held")
        job = self.job(paths=name, arguments="--survives '$(touch made)'")
        self.assert_ends(job, 2, "error")
        self.assertIn("$(touch made)", job.log)
        for wrong in ({"arguments": "--set 'nodes=5"}, {"arguments": "--help"}, {"paths": " "}):
            self.assertEqual(self.job(**{"paths": name, **wrong}).code, 2, wrong)

    @slow
    def test_it_builds_once_for_the_same_sources_even_if_the_gate_is_red(self):
        self.action, self.cache = self.folder / "the action", {}
        shutil.copytree(SOURCE / "tools", self.action / "tools")
        for name in ("CITATION.cff", "CMakeLists.txt", "CMakePresets.json", "cmake", "include", "scenarios", "src"):
            (self.action / name).touch()
        (self.action / "tools/standalone").write_text(
            f'#!/bin/sh\necho building && mkdir "${{1%/*}}" && ln -s "{program.FLATLINE}" "$1"\n')
        self.commit({"sentinel.conf": sentinel(60000)})
        for source, builds in (("one", True), ("one", False), ("two", True)):
            (self.action / "src").write_text(source)
            job = self.job(paths="sentinel.conf")
            self.assertEqual((job.code, "building" in job.log), (10, builds), job.log)

    @slow
    def test_the_jobs_of_the_page(self):
        inputs = yaml.safe_load(page_file(WORKFLOW))["jobs"]["timeouts"]["steps"][-1]["with"]
        script = "\n".join(yaml.safe_load(page_file(".gitlab-ci.yml"))["timeouts"]["script"])
        self.put_on_path(flatline=program.FLATLINE, flatline_gate=SOURCE / "tools/gate")
        base = self.commit({"deploy/sentinel.conf": sentinel(30000)})
        for wait, code in ((30000, 0), (35000, 0), (3000, 10), (60000, 10), ("{{ wait }}", 12)):
            self.commit({"deploy/sentinel.conf": sentinel(wait)})
            job = self.job(base, **inputs)
            self.assertEqual(job.code, code, job.log)
            done = self.attempt("sh", "-ec", script, folder=self.shallow_clone(), CI_MERGE_REQUEST_DIFF_BASE_SHA=base)
            self.assertEqual(done.returncode, code, done.stdout)

    @slow
    def test_by_default_it_judges_the_repository_and_a_new_folder_is_new(self):
        base = self.commit({"README": "old"})
        self.assert_ends(self.job(), 3, "error")
        later = self.commit({"our deploy/sentinel.conf": sentinel(60000)})
        for paths in ({}, {"paths": "our deploy"}):
            job = self.job(base, **paths)
            self.assert_ends(job, 10, "broken")
            self.assertIn("::error file=our deploy/sentinel.conf,line=2,", job.log)
            self.assert_ends(self.job(later, **paths), 0, "held")

    @slow
    @unittest.skipUnless(shutil.which("actionlint"), "actionlint is not installed")
    def test_actionlint_accepts_the_workflow_of_the_page(self):
        # actionlint reads only actions that are in the repository.
        workflow = re.sub(r"OWNER/flatline@\S+", "./flatline", page_file(WORKFLOW))
        self.stage({"flatline/action.yml": (SOURCE / "action.yml").read_text(), WORKFLOW: workflow})
        done = self.attempt("actionlint")
        self.assertEqual((done.returncode, done.stdout), (0, ""))
        self.stage({WORKFLOW: workflow.replace("within:", "inside:")})
        self.assertIn('input "inside" is not defined in action "flatline check"', self.attempt("actionlint").stdout)


if __name__ == "__main__":
    repository.main()
