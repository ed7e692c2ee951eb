#!/usr/bin/env python3
"""The first view: a scenario to edit, with the conclusion and the curves that the command line gives for it."""

import json
import re
import shlex
import shutil
from pathlib import Path

from program import small
from site_of_tests import STATE, PageTest, main

GRID = json.dumps(small(down_to="1/year", sweep={"interval": ["500ms", "1s"], "timeout": ["2s", "3s", "5s"]}), indent=1)
SCENARIO = "document.getElementById('curves-scenario')"
# The page names the compiler, and has a checksum of itself.
COMPILER = re.compile(r"Compiler</th><td>[^<]*|[0-9a-f]{32} -->")


class CurvesTest(PageTest):
    maxDiff = 2000

    def scenario(self):
        return self.page.evaluate(f"{SCENARIO}.value")

    def edit(self, text):
        self.set("curves-scenario", text)
        return self.settled()

    def is_seen(self, query):
        return self.page.evaluate(f"document.querySelector({json.dumps(query)}).checkVisibility()")

    def in_terminal(self, *more):
        self.write("scenario.json", self.saved("save-scenario"))
        shutil.rmtree(self.folder / "flatline-answer", ignore_errors=True)
        _, command, scenario, *options = shlex.split(self.text("#curves-command"))
        return self.flatline(command, scenario, *more, *options, COLUMNS="100000")

    def assert_same_as_terminal(self):
        self.assertEqual(self.settled(), "answered", self.text("#curves-problem"))
        done = self.in_terminal("--summary", "--out", "flatline-answer")
        self.assertIn(done.code, (0, 10), done)
        folder = self.folder / "flatline-answer"
        self.assertEqual(self.saved("save-data"), (folder / "cells.csv").read_text())
        self.assertEqual(COMPILER.sub("", self.saved("save-page")),
                         COMPILER.sub("", (folder / "report.html").read_text()))
        self.assertIn(self.text("#result h1"), done.out)
        self.assertEqual(self.text("#curves-status"), self.text("#result h1"))
        self.assertGreater(self.page.evaluate("document.querySelectorAll('#result .first .curve').length"), 1)
        return done


class Desk(CurvesTest):
    size = (1280, 800)

    def test_the_first_view_has_the_example_of_the_readme(self):
        self.visit("")
        readme = (Path(__file__).parents[3] / "README.md").read_text()
        self.assertIn(self.scenario(), readme)
        self.assertIn(self.assert_same_as_terminal().out.splitlines()[0], readme)
        self.assertLess(self.page.evaluate("document.getElementById('save-page').getBoundingClientRect().top"), 200)

    def test_the_saved_scenario_has_the_limits(self):
        for text in GRID, "// {\n" + GRID.replace("{", '{"targets": ["detection_time p99 <= 1s"],', 1):
            self.visit("", scenario=text, within="6s", at_most="1/minute")
            self.assertEqual(self.settled(), "answered")
            alone = self.succeed("sweep", self.write("saved.json", self.saved("save-scenario")), "--summary",
                                 COLUMNS="100000")
            self.assertIn(self.text("#result h1"), alone.out)

    def test_a_next_step_is_a_button(self):
        self.visit("", scenario=GRID, within="1s", options="--axis timeout=3s,5s")
        self.settled()
        self.page.evaluate("document.getElementById('curves-step').click()")
        self.assertEqual(self.settled(), "answered", self.text("#curves-problem"))
        self.assertNotRegex(self.text("#result h1"), "^No ")
        self.assertFalse(self.is_seen("#curves-step"))

    def test_an_option_never_wins_over_the_editor_unseen(self):
        self.visit("", scenario=GRID, options="--set loss=0.1 --prefer fast")
        self.assertEqual(self.text("#curves-overriding"), "--set loss=0.1")
        self.assertTrue(self.is_seen("#curves-yield"))
        self.drop(self.write("other.json", GRID + "\n// another\n"))
        self.until(f"{SCENARIO}.value.includes('another')")
        self.assertEqual(self.text("#curves-command"), "flatline sweep scenario.json --prefer fast")
        self.assertFalse(self.is_seen("#curves-yield"))

    def test_an_edit_shows_its_progress_and_its_curves(self):
        self.visit("")
        before = self.text("#result")
        self.set("curves-scenario", self.scenario().replace('"median": "200ms"', '"median": "400ms"'))
        self.assertFalse(self.is_seen("#save-page"))
        self.until(f"document.getElementById('curves-progress').value > 0 || {STATE} !== 'working'")
        self.assertTrue(self.is_seen("#curves-progress"))
        self.assert_same_as_terminal()
        self.assertNotEqual(self.text("#result"), before)

    def test_a_new_edit_supersedes_long_work(self):
        self.visit("")
        self.set("curves-scenario", json.dumps(small(name="endless", duration="10d", replications=10000)))
        self.until("location.hash.includes('endless')")
        self.until("document.getElementById('curves-progress').hasAttribute('value')")
        self.edit(GRID)
        self.assert_same_as_terminal()
        self.assertNotIn("endless", self.text("#result"))

    def test_an_error_marks_its_line(self):
        self.visit("")
        good = self.scenario()
        for old, new in (('"sigma": 1', '"sigma": "<b>wide"'), ('"link"', '"lnk"'), ('"watch": ', '"watch" ')):
            with self.subTest(new):
                line = good[:good.index(old)].count("\n") + 1
                self.assertEqual(self.edit(good.replace(old, new, 1)), "failed")
                self.assertEqual(self.text("#curves-problem"), self.in_terminal().err.strip())
                self.assertIn(f"scenario.json:{line}:", self.text("#curves-problem"))
                marked = self.page.evaluate("[...document.querySelectorAll('.wrong')].map(one => one.textContent)")
                self.assertIn(self.scenario().split("\n")[line - 1], marked)
                self.assertIn("earlier scenario", self.text("#curves-status"))
                self.assertFalse(self.is_seen("#save-page"))
        self.page.evaluate("document.getElementById('curves-find').click()")
        self.assertEqual(good[:self.page.evaluate(f"{SCENARIO}.selectionStart")].count("\n") + 1, line)
        self.assertEqual(self.edit(good), "answered")
        self.assertEqual(self.page.evaluate("document.querySelectorAll('.wrong').length"), 0)
        self.assertFalse(self.is_seen("#curves-problem"))

    def test_an_edit_outlives_a_reload_at_once_and_a_visit_to_another_page(self):
        self.visit("")
        self.set("curves-scenario", GRID)
        self.page.call("Page.reload")
        self.until(f"document.readyState == 'complete' && {SCENARIO}.value == {json.dumps(GRID)}")
        for name in "ask.html", "":
            self.page.visit(self.address + name)
        self.assertEqual(self.scenario(), GRID)

    def test_options_set_the_limits_and_travel_with_the_link(self):
        self.visit("", scenario=GRID, options="--within 1s")
        self.assertEqual(self.settled(), "answered")
        self.assertRegex(self.text("#result h1"), "^No listed setting")
        self.assertNotIn("-next", self.text("#result"))
        for name, value in ("options", ""), ("within", "6s"), ("at-most", "1/minute"):
            self.set(f"curves-{name}", value)
        self.assertEqual(self.settled(), "answered")
        self.assertRegex(self.text("#result h1"), "^Keep your current setting")
        self.assertEqual(self.text("#curves-command"), "flatline sweep scenario.json --within 6s --at-most 1/minute")

    def test_long_work_shows_its_forecast_and_can_be_stopped(self):
        self.visit("", scenario=self.succeed("init", "-", "--watch", "swim", "--nodes", "300").out)
        self.until("document.getElementById('curves-steps').textContent.includes('takes about')")
        self.page.evaluate("document.getElementById('curves-stop').click()")
        self.assertEqual((self.settled(), self.text("#curves-stop")), ("stopped", "Run again"))

    def test_a_link_holds_the_scenario_and_the_server_learns_nothing(self):
        self.visit("")
        text = "// 50 % + ü & #1\n" + GRID.replace('"small"', '"</textarea><img src=x>"')
        self.edit(text)
        link = self.page.evaluate("location.href")
        self.page.visit("about:blank")
        self.page.visit(link)
        self.assertEqual(self.scenario(), text)
        self.assert_same_as_terminal()
        self.assertIn("</textarea><img src=x>", self.text("#result .kind"))
        self.assertEqual([path for path, _ in self.server.sent if "worker%22" in path], [])

    def test_remarks_of_the_program_are_shown_whole(self):
        self.visit("")
        cut = {"a": "worker", "b": "monitor", "mean_time_between": "4h", "length": "3h", "diurnal": {"amplitude": 1}}
        self.edit(json.dumps(small(faults=[{"partition": cut}], down_to="1/year",
                                   sweep={"interval": ["500ms", "1s"], "timeout": ["2s", "3s"]})))
        remarks = self.page.evaluate("[...document.querySelectorAll('#remarks li')].map(one => one.textContent)")
        self.assertIn("only counted", remarks[0])
        self.assertEqual(remarks, self.assert_same_as_terminal().err.splitlines())

    def test_a_new_scenario_from_other_values_and_the_way_back(self):
        self.visit("")
        self.edit(GRID)
        self.set("curves-timeout", "soon")
        self.page.evaluate("document.getElementById('curves-init').click()")
        self.until("document.getElementById('curves-problem').textContent.includes('--timeout soon')")
        self.assertEqual(self.scenario(), GRID)
        for name, value in (("interval", "5s"), ("timeout", "15s"), ("nodes", "300")):
            self.set(f"curves-{name}", value)
        self.page.evaluate("document.getElementById('curves-init').click()")
        self.until(f"{SCENARIO}.value.includes('300,')")
        self.assertEqual(self.scenario(),
                         self.succeed("init", "-", "--interval", "5s", "--timeout", "15s", "--nodes", "300").out)
        self.page.evaluate("history.back()")
        self.until(f"{SCENARIO}.value === {json.dumps(GRID)}")

    def test_a_dropped_scenario_is_opened_and_a_log_is_not(self):
        self.visit("")
        self.drop(self.write("mine.json", b"\xef\xbb\xbf" + GRID.replace("\n", "\r\n").encode()))
        self.until(f"{SCENARIO}.value === {json.dumps(GRID)}")
        self.assert_same_as_terminal()
        self.drop(self.write("system.log", "2026-03-01 10:00:00 node-1 is now DOWN\n"))
        self.until("document.getElementById('curves-problem').textContent.includes('Your setting')")
        self.assertEqual(self.scenario(), GRID)

    def test_a_link_with_a_question_leads_to_its_view(self):
        self.visit("", product="nomad", nodes="20", within="90s")
        self.until("document.getElementById('ask-command')?.textContent.includes('nomad')")
        self.assertEqual(self.text("#ask-command"), "flatline tune nomad --set nodes=20 --within 90s")


class Phone(CurvesTest):
    size = (390, 740)

    def test_scenario_and_conclusion_share_the_first_screen(self):
        self.visit("")
        self.assertLessEqual(self.page.evaluate("document.documentElement.scrollWidth"), self.size[0])
        for query in "#result h1", "#result .phone svg":
            top = self.page.evaluate(f"document.querySelector('{query}').getBoundingClientRect().top")
            self.assertLess(top, self.size[1], query)

    def test_the_numbers_follow_lines_that_wrap(self):
        self.visit("")
        self.edit(self.scenario() + "x" * 200 + "\n\t \n" + "a b " * 50 + "\n")
        needed = self.page.evaluate(f"{SCENARIO}.style.height = 0; {SCENARIO}.scrollHeight")
        self.assertAlmostEqual(needed, self.page.evaluate(f"{SCENARIO}.parentElement.offsetHeight"), delta=3)


if __name__ == "__main__":
    main()
