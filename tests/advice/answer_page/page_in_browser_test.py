#!/usr/bin/env python3
"""The page of an answer, in a browser: it shows what `run` gives, on a desk and on a phone, and asks no network."""

import json
import math
import re
import unittest

import browser
from program import ProgramTest, estimated, main
from tiers import slow

MOST_BYTES = 150_000


def number(text):
    return float(text.replace(",", "").split()[0])


def seconds(text):
    value, unit = text.replace(",", "").split()
    return float(value) * {"ms": 1e-3, "s": 1, "min": 60, "h": 3600, "d": 86400}[unit]


@unittest.skipUnless(browser.installed(), "no Chromium is installed (Debian: chromium)")
class Page(ProgramTest):
    def setUp(self):
        super().setUp()
        lossy = estimated(nodes={"worker": 3, "monitor": 1}, detectors=[{"fixed_timeout": {"timeout": "5s"}}],
                          link={"delay": {"exponential": {"mean": "20ms"}}, "loss": 0.1},
                          faults=[{"stall": {"nodes": "worker", "mean_time_between": "5d", "length": "6s"}}])
        self.succeed("tune", self.write("s.json", lossy), "--within", "30s", "--at-most", "3000/month",
                     "--prefer", "fast", "--out", "out")
        self.page = self.folder / "out/report.html"

    def test_the_slider_shows_what_run_gives_for_the_scenario_beside_the_page(self):
        with browser.Browser(1100, 900) as page:
            page.open(self.page)
            self.assertEqual(page.evaluate("document.getElementById('nodes').value"), "3")
            for timeout in (2.5, 4, 5):
                page.evaluate(f"var d = document.getElementById('dial'); d.value = {timeout};"
                              "d.dispatchEvent(new Event('input'))")
                shown = {name: page.evaluate(f"document.getElementById('{name}').textContent")
                         for name in ("setting", "within", "within-more", "alarms", "alarms-more", "cluster")}
                self.assertEqual(seconds(shown["setting"]), timeout)
                run = self.flatline("run", "out/scenario.json", "--set", f"timeout={timeout}s", "--format", "json",
                                    "--quiet")
                row = json.loads(run.out)
                row = (row if isinstance(row, list) else row["rows"])[0]
                # What is shown has three digits, but the bound is rounded up to two.
                close = {"delta": 0.006}
                p99 = row["detection_time_p99_s"]
                self.assertIn(seconds(shown["within"]), [math.ceil(10 * p99 * f) / 10 for f in (0.994, 1.006)])
                mean = re.search(r"; (.*) on average", shown["within-more"])[1]
                self.assertAlmostEqual(seconds(mean) / row["detection_time_mean_s"], 1, **close)
                # The two estimates are independent, so their intervals must overlap.
                low, high = (number(end) for end in shown["alarms-more"].split(" to "))
                self.assertLessEqual(low, 720 * row["mistake_rate_per_hour_hi"])
                self.assertGreaterEqual(high, 720 * row["mistake_rate_per_hour_lo"])
                self.assertTrue(low <= number(shown["alarms"]) <= high)
                self.assertAlmostEqual(number(shown["cluster"]) / (3 * number(shown["alarms"])), 1, **close)
            self.assertEqual(page.complaints(), [])

    @slow
    def test_the_page_is_small_asks_nobody_and_fits_a_phone(self):
        self.assertLess(self.page.stat().st_size, MOST_BYTES)
        for width in (390, 1100):
            with browser.Browser(width, 800) as page:
                page.open(self.page)
                self.assertLessEqual(page.evaluate("document.documentElement.scrollWidth"), width)
                self.assertEqual([url for url in page.requests() if not url.startswith("file:")], [])
                self.assertEqual(page.complaints(), [])

    def test_without_scripts_the_chosen_setting_is_there(self):
        with browser.Browser(390, 800, "--blink-settings=scriptEnabled=false") as page:
            page.open(self.page)
            text = page.call("DOM.getOuterHTML", nodeId=page.call("DOM.getDocument")["root"]["nodeId"])["outerHTML"]
            self.assertRegex(text, r'<div class="controls" hidden="">')
            self.assertRegex(text, r'id="within">[\d.]+ s<')


if __name__ == "__main__":
    main()
