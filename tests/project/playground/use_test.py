#!/usr/bin/env python3
"""The page on a phone, by keyboard, in the dark, and with links that others made."""

import re

from site_of_tests import STATE, PageTest, main

FOCUS = "document.activeElement.id"


def brightness(colour):
    """WCAG's relative luminance."""
    parts = [int(part) / 255 for part in re.findall(r"\d+", colour)[:3]]
    linear = [part / 12.92 if part <= 0.04045 else ((part + 0.055) / 1.055) ** 2.4 for part in parts]
    return sum(weight * part for weight, part in zip((0.2126, 0.7152, 0.0722), linear))


class Phone(PageTest):
    size = (360, 740)

    def test_nothing_is_wider_than_the_screen(self):
        for name in ("", "ask.html", "lecture.html"):
            self.visit(name)
            self.settled()
            self.assertLessEqual(self.page.evaluate("document.documentElement.scrollWidth"), self.size[0])

    def test_the_answer_begins_on_the_first_screen(self):
        self.visit()
        bottom = self.page.evaluate("document.querySelector('.lead').getBoundingClientRect().bottom")
        self.assertLess(bottom, self.size[1])
        self.assertIn("node-monitor-grace-period", self.text("h1"))
        self.assertEqual(self.text("#ask-status").strip(), self.text("h1").strip())

    def test_text_stands_out_in_light_and_dark(self):
        for scheme in ("light", "dark"):
            self.page.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])
            for name, own in (("", ("#curves-scenario", "#curves-status", "#save-scenario")),
                              ("ask.html", ("#ask-nodes", "#ask-product", "#ask-status"))):
                self.visit(name)
                paper = brightness(self.page.evaluate("getComputedStyle(document.body).backgroundColor"))
                self.assertEqual(paper < 0.1, scheme == "dark")
                for query in ("h1", "nav a", "label", "#copy-link", *own):
                    ink = brightness(self.page.evaluate(f"getComputedStyle(document.querySelector('{query}')).color"))
                    self.assertGreater((max(ink, paper) + 0.05) / (min(ink, paper) + 0.05), 4.5, (scheme, query))


class Desk(PageTest):
    def tab_to(self, name):
        for _ in range(20):
            self.press("Tab")
            if self.page.evaluate(FOCUS) == name:
                return
        self.fail(f"the keyboard does not reach {name}")

    def test_a_question_by_keyboard_alone(self):
        self.visit()
        self.tab_to("ask-product")
        self.press("ArrowDown")
        for name, text in (("ask-nodes", "7"), ("ask-within", "2m"), ("ask-at-most", "1/week")):
            self.tab_to(name)
            self.page.call("Input.insertText", text=text)
        self.assert_same_as_terminal()
        self.assertIn("--set nodes=7 --within 2m --at-most 1/week", self.text("#ask-command"))
        self.assertNotIn("tune kubernetes ", self.text("#ask-command"))
        for name in ("ask-file", "copy-link"):
            self.tab_to(name)

    def test_the_slider_of_a_new_answer_moves_by_keyboard(self):
        self.visit(product="kubernetes", within="2m", at_most="1/month")
        self.settled()
        self.tab_to("dial")
        before = self.text("#setting")
        self.press("ArrowRight")
        self.assertNotEqual(self.text("#setting"), before)

    def test_the_lecture_by_keyboard_alone(self):
        self.visit("lecture.html")
        self.settled()
        self.tab_to("lecture-stop")
        self.press("Enter")
        self.until("document.getElementById('lecture-log').textContent.includes('The node stops.')")
        self.assertEqual(self.page.evaluate(FOCUS), "lecture-stop")

    def test_formulas_come_first_and_the_last_question_wins(self):
        self.visit()
        self.page.evaluate(f"""window.seen = []; new MutationObserver(() => seen.push(
            [{STATE}, document.getElementById("result").textContent])).observe(
            document.getElementById("result"), {{ attributeFilter: ["data-state"] }})""")
        self.set("ask-product", "consul")
        self.until(f"{STATE} === 'estimated'")
        self.assertIn("estimate from formulas", self.text("#result"))
        self.set("ask-product", "haproxy")
        self.assert_same_as_terminal()
        answers = [text for state, text in self.page.evaluate("seen") if state == "answered"]
        self.assertEqual(len(answers), 1)
        self.assertIn("HAProxy", answers[0])

    def test_the_values_of_a_link_outlast_another_product(self):
        self.visit(product="nomad", nodes="20", within="90s")
        self.set("ask-product", "kubernetes")
        self.assertEqual(self.text("#ask-command"), "flatline tune kubernetes --set nodes=20 --within 90s")

    def test_its_own_address_is_no_link(self):
        self.visit()
        self.set("ask-within", "90s")
        self.settled()
        self.page.evaluate("window.isOld = true")
        self.page.call("Page.reload")
        self.until("!window.isOld && document.readyState == 'complete'")
        self.settled()
        self.set("ask-product", "etcd")
        self.assertEqual(self.text("#ask-command"), "flatline tune etcd --within 90s --at-most 1/month")

    def test_a_question_can_be_stopped(self):
        self.visit(product="consul", nodes="3000")
        self.page.evaluate("document.getElementById('ask-stop').click()")
        self.assertEqual((self.settled(), self.text("#ask-stop"), self.text("#result")), ("stopped", "Run again", ""))

    def test_a_wrong_field_takes_the_old_answer_away(self):
        self.visit()
        self.set("ask-within", "soon <b>")
        self.assertEqual(self.settled(), "failed")
        self.assertEqual(self.text("#ask-problem"), self.in_terminal().err.strip())
        self.assertEqual(self.text("#result"), "")

    def test_a_link_leads_to_no_command_that_does_more_than_ask(self):
        for options in ("--plugin ./x.so", "--html=.bashrc", "'--rules' x", "--set 'a"):
            self.visit(product="etcd", options=options)
            self.assertEqual(self.settled(), "failed")
            self.assertEqual(self.text("#ask-command"), "")
        self.visit(product="etcd", nodes="3; touch x", within="$(touch y)'")
        self.settled()
        self.assertEqual(self.text("#ask-command"),
                         "flatline tune etcd --set 'nodes=3; touch x' --within '$(touch y)'\\'''")
        self.visit(product="etcd", machines="wild")
        self.assertIn('machines "wild"', self.text("#ask-problem"))
        self.visit(product="<b>etcd")
        self.assertIn('"<b>etcd"', self.text("#ask-problem"))


if __name__ == "__main__":
    main()
