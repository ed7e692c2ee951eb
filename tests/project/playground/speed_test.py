#!/usr/bin/env python3
"""The page comes compressed, has something to read at once, and answers most new questions within ten seconds."""

import gzip
import json
import time

from site_of_tests import SITE, STATE, PageTest, main

FIRST_S, ESTIMATE_S, ANSWER_S = 1, 1, 10


class Speed(PageTest):
    def test_the_download_and_the_first_words(self):
        self.visit("")
        self.until("performance.getEntriesByName('first-contentful-paint').length")
        first_s = self.page.evaluate("performance.getEntriesByName('first-contentful-paint')[0].startTime") / 1000
        self.assertIn("Recommended:", self.text("#result h1"))
        self.until("document.getElementById('save-scenario').href")
        self.visit()
        self.assertIn("node-monitor-grace-period", self.text("#result h1"))
        self.set("ask-nodes", "50")
        self.assertEqual(self.settled(), "answered")
        self.visit("lecture.html")
        self.settled()
        sent = sum(size for _, size in self.server.sent)
        print(f"first words after {first_s:.2f} s; {sent} bytes for all three pages")
        self.assertLess(first_s, FIRST_S)
        self.assertLess(sent, len(gzip.decompress((SITE / "flatline.wasm.gz").read_bytes())) / 2)

    def test_four_of_five_products_answer_in_time(self):
        self.visit(product="haproxy")
        self.settled()
        self.set("ask-at-most", "1/month")
        estimates, answers = [], {}
        for product in json.loads(self.succeed("list", "systems", "--format", "json").out):
            begin = time.monotonic()
            self.set("ask-product", product["name"])
            self.until(f"{STATE} !== 'working'")
            estimates.append(time.monotonic() - begin)
            while self.page.evaluate(STATE) == "estimated" and time.monotonic() - begin < ANSWER_S:
                time.sleep(0.05)
            self.assertNotEqual(self.page.evaluate(STATE), "failed", self.text("#ask-problem"))
            answers[product["name"]] = time.monotonic() - begin
        slow = [name for name, seconds in answers.items() if seconds >= ANSWER_S]
        print(f"estimates within {max(estimates):.2f} s; half of the answers within "
              f"{sorted(answers.values())[len(answers) // 2]:.1f} s; {len(slow)} of {len(answers)} too slow: {slow}")
        self.assertLess(max(estimates), ESTIMATE_S)
        self.assertLessEqual(5 * len(slow), len(answers))


if __name__ == "__main__":
    main()
