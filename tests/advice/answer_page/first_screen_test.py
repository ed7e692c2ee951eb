#!/usr/bin/env python3
"""The page of an answer has the answer on its first screen, and the record of a decision fits one sheet."""

import base64
import re
import unittest

import browser
from program import ProgramTest, main

PHONE = (390, 844)
SHEETS = {"A4": (8.27, 11.69), "Letter": (8.5, 11)}  # inches


@unittest.skipUnless(browser.installed(), "this needs Chromium")
class Record(ProgramTest):
    def test_the_answer_is_on_the_first_screen_and_the_record_on_one_sheet(self):
        # This answer is a long one: it has lines to paste into two files.
        self.succeed("tune", "kubernetes", "--now", "node-monitor-grace-period=40s", "--within", "30s",
                     "--html", "record.html")
        with browser.Browser(*PHONE) as page:
            page.open(self.folder / "record.html")
            self.assertEqual(page.evaluate("document.documentElement.scrollWidth"), PHONE[0])
            for query in ("h1", ".marked", "pre"):
                bottom = page.evaluate(f"document.querySelector('.verdict {query}').getBoundingClientRect().bottom")
                self.assertLess(bottom, PHONE[1], query)
            record = page.evaluate("document.querySelector('.verdict').textContent")
            for words in ("What was asked", "40\xa0s, current", "The proposal:", "What it rests on", "--within 30s"):
                self.assertIn(words, record)
            self.assertNotIn("95 %", page.evaluate("document.querySelector('main').textContent"))
            for name, (width, height) in SHEETS.items():
                pdf = base64.b64decode(page.call("Page.printToPDF", paperWidth=width, paperHeight=height)["data"])
                self.assertEqual(len(re.findall(rb"/Type /Page\b", pdf)), 1, name)
            self.assertEqual(page.complaints(), [])


if __name__ == "__main__":
    main()
