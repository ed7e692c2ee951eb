#!/usr/bin/env python3
"""Each kind of page in a browser: read by keyboard and finger, sorted, printed, and on a phone."""

import base64
import csv
import re
import shutil
import subprocess
import unittest

import browser
from program import ProgramTest, estimated, main
from tiers import slow

DESK, PHONE = (1280, 800), (390, 844)
PAUSES = {"stall": {"nodes": "worker", "mean_time_between": "1h", "length": {"exponential": {"mean": "1s"}}}}
GRID = estimated(faults=[PAUSES], link={"round_trip": "20ms", "jitter": "5ms", "loss": 0.01},
                 detectors=[{"fixed_timeout": {"timeout": "3s"}}, {"phi_exponential": {"threshold": 8, "window": 50}}],
                 sweep={"interval": ["500ms", "1s"], "timeout": ["2s", "5s", "11s"], "threshold": [1, 2, 4, 8]})
SPLIT = {"name": "split", "duration": "10m", "nodes": {"east": 2, "west": 2}, "link": {"round_trip": "20ms"},
         "watch": {"all_to_all": {"members": "all", "interval": "1s"}},
         "faults": [{"partition": {"a": "east", "b": "west", "at": "2m", "length": "40s"}},
                    {"crash": {"node": "west/1", "at": "6m"}}],
         "detectors": [{"fixed_timeout": {"timeout": "3s"}}]}
INVALID_SHAPES = r"""[...document.querySelectorAll('svg *')].filter(shape => {
    const data = shape.getAttribute('d') ?? shape.getAttribute('points') ?? '';
    return /[ ,ML]-(?![\d.])/.test(data) || [...shape.attributes].some(one => /^-$|\b(nan|inf)\b/i.test(one.value));
}).map(shape => shape.outerHTML.slice(0, 200))"""
SMALLEST_LETTER = """Math.min(...[...document.querySelectorAll('svg text')].filter(one => one.getClientRects().length)
    .map(one => parseFloat(getComputedStyle(one).fontSize) * Math.hypot(one.getScreenCTM().a, one.getScreenCTM().b)))"""
UNFOLD = "document.querySelectorAll('details').forEach(one => one.open = true)"


class Pages(ProgramTest):
    def grid(self):
        self.succeed("sweep", self.write("s.json", GRID), "--within", "12s", "--at-most", "1/week", "--summary",
                     "--out", "grid")
        return self.folder / "grid/report.html"

    def protocols(self):
        self.succeed("init", "p.json", "--watch", "push,gossip,swim", "--nodes", "5")
        self.flatline("sweep", "p.json", "--axis", "loss=0.005,0.15", "--prefer", "fast", "--summary", "--no-margins",
                      "--out", "protocols")
        return self.folder / "protocols/report.html"

    def timeline(self):
        self.succeed("timeline", self.write("t.json", SPLIT), "--out", "timeline")
        return self.folder / "timeline/report.html"

    def answer(self):
        lines = [f"[{1700000000 + n}.020] 64 bytes from 10.0.0.2: icmp_seq={n + 1} ttl=64 time={20 + n % 7}.0 ms"
                 for n in range(1800)]
        self.flatline("tune", self.write("ping.log", "\n".join(lines) + "\n"), "--system", "kubernetes", "--set",
                      "nodes=100", "--within", "10s", "--at-most", "1/month", "--out", "answer")
        return self.folder / "answer/report.html"


def text_of(page, query):
    return page.evaluate(f"document.querySelector({query!r}).textContent").replace("\xa0", " ")


def rows_of(page, table):
    return page.evaluate(f"[...document.querySelectorAll('{table} tbody tr')].map(row => row.textContent)")


class Statements(Pages):
    """What a page says agrees with its answer. This needs no browser."""

    def test_every_setting_of_the_shortlist_is_in_the_heat_map_and_among_all_rows(self):
        axes = {"interval": [f"{100 * n}ms" for n in range(3, 11)], "timeout": [f"{250 * n}ms" for n in range(5, 45)]}
        self.succeed("sweep", self.write("s.json", {**GRID, "detectors": GRID["detectors"][:1], "sweep": axes,
                                                    "down_to": "none"}),
                     "--within", "12s", "--at-most", "10/hour", "--summary", "--no-margins", "--out", "r")
        page = (self.folder / "r/report.html").read_text().replace("\xa0", " ")
        heat_map = re.sub("<[^>]*>", "", re.search('<figure id="heat_map">.*?</figure>', page, re.S)[0])
        named = re.findall(r'<th scope="row">timeout ([\d.]+ m?s), every ([\d.]+ m?s)<', page)
        self.assertGreater(len(named), 2)
        # The short table gives each time in one unit.
        for timeout, interval in ([re.sub(r"^(0\.\d+) s", lambda m: f"{float(m[1]) * 1000:g} ms", time) for time in row]
                                  for row in named):
            self.assertIn(f"\n{timeout}", heat_map)
            self.assertIn(f"every {interval}", heat_map)
            self.assertIn(f"interval {interval}, timeout {timeout}<", page)

    @slow
    def test_each_protocol_has_its_own_state_and_each_panel_its_own_bound(self):
        page = self.protocols().read_text()
        self.assertRegex(page, r"whose state is first for Gossip.* and SWIM, and suspected for Push")
        panels = re.findall(r'<svg [^>]*aria-label="Push[^"]*loss 0\.5 %.*?</svg>', page, re.S)
        self.assertGreater(len(panels), 1)
        for panel in panels:
            self.assertNotIn("the target", panel)


@unittest.skipUnless(browser.installed(), "this needs Chromium")
class Chromium(Pages):
    @slow
    def test_no_page_has_a_script_error_or_an_invalid_shape_and_all_fit_a_phone(self):
        for path in self.grid(), self.protocols(), self.timeline(), self.answer():
            with self.subTest(path.parent.name), browser.Browser(*PHONE) as page:
                page.open(path)
                page.evaluate(UNFOLD)
                self.assertEqual(page.evaluate(INVALID_SHAPES), [])
                self.assertEqual(page.evaluate("document.documentElement.scrollWidth"), PHONE[0])
                self.assertGreater(page.evaluate(SMALLEST_LETTER), 10.5)
                before = page.evaluate("[...document.querySelectorAll('tbody')].map(one => one.textContent.length)")
                page.evaluate("document.querySelectorAll('th button, .reading button').forEach(one => one.click())")
                self.assertEqual(
                    page.evaluate("[...document.querySelectorAll('tbody')].map(one => one.textContent.length)"), before)
                self.assertNotIn("", page.evaluate("[...document.querySelectorAll('button')].map(b => b.textContent)"))
                self.assertEqual(page.complaints(), [])

    @slow
    def test_keys_step_along_a_line_and_to_the_next_and_read_what_was_measured(self):
        with browser.Browser(*DESK) as page:
            page.open(self.grid())
            page.press("Tab")
            self.assertEqual(page.evaluate("document.activeElement.tagName"), "svg")
            first = text_of(page, ".reading p")
            self.assertRegex(first, r"^timeout 11 s, every \S+ m?s\n.* within .*\n.*\(.* to .*\)\n.* messages a second")
            page.press("Home")
            seen = [text_of(page, ".reading p")]
            while len(seen) < 2 or seen[-1] != seen[-2]:
                page.press("ArrowRight")
                seen.append(text_of(page, ".reading p"))
            values = [float(re.match(r"timeout ([\d.]+) s", one)[1]) for one in seen]
            self.assertLessEqual({3, 4, 5, 6, 7, 8, 9, 10}, set(values))
            with open(self.folder / "grid/curves.csv", encoding="utf-8") as file:
                measured = {float(row["fixed_timeout.timeout_s"] or 0) for row in csv.DictReader(file)}
            self.assertLessEqual(set(values), measured)
            page.press("ArrowDown")
            other = text_of(page, ".reading p")
            self.assertNotIn(other, seen)
            page.press("ArrowUp")
            self.assertIn(text_of(page, ".reading p"), seen)

    @slow
    def test_the_legend_hides_a_line_from_eye_and_keys(self):
        for path in self.grid(), self.protocols():
            with self.subTest(path.parent.name), browser.Browser(*DESK) as page:
                page.open(path)
                page.press("Tab")
                page.press("Tab")
                series = page.evaluate("document.activeElement.dataset.series")
                name = page.evaluate("document.activeElement.textContent").strip()
                seen = (f"[...document.querySelector('svg.chart').querySelectorAll('polyline.{series}')]"
                        ".some(line => line.style.display != 'none')")
                page.press("Enter")
                self.assertFalse(page.evaluate(seen))
                for _ in range(5):
                    page.press("ArrowDown")
                    reading = text_of(page, ".reading p").split("\n")[0]
                    self.assertTrue(name not in reading or "current" in reading, reading)
                page.press("Enter")
                self.assertTrue(page.evaluate(seen))

    @slow
    def test_what_a_finger_has_found_stays_and_fits_the_screen(self):
        with browser.Browser(*PHONE) as page:
            page.open(self.grid())
            page.tap(".phone .ring")
            chosen = text_of(page, ".reading p")
            self.assertRegex(chosen, "^timeout 11 s")
            page.tap(".reading button")
            self.assertRegex(text_of(page, ".reading p"), r"^timeout 10(\.\d+)? s")
            page.open(self.timeline())
            page.tap(".phone .hit")
            self.assertRegex(text_of(page, "#tip"), r"^2:0\d.*: west/0 suspects east/0 for .*\n.*west/1 suspects")
            self.assertTrue(page.evaluate("""(tip => !tip.hidden && tip.scrollWidth <= tip.clientWidth &&
                tip.getBoundingClientRect().right <= innerWidth)(document.getElementById('tip'))"""))

    @slow
    def test_sorting_keeps_the_limits_first_and_the_story_in_order(self):
        with browser.Browser(*DESK) as page:
            for path in self.grid(), self.protocols():
                page.open(path)
                table, orders = "[aria-labelledby=short-name]", []
                for _ in range(2):
                    page.evaluate(f"document.querySelector('{table} th.n button').click()")
                    orders.append(rows_of(page, table))
                    self.assertRegex(orders[-1][0], "^your limits")
                self.assertNotEqual(*orders)
                self.assertCountEqual(*orders)
            page.open(self.timeline())
            self.assertEqual(page.evaluate("document.querySelectorAll('.story button').length"), 0)
            table = "[aria-labelledby=suspicions-name]"
            page.evaluate(f"document.querySelectorAll('{table} button')[1].click()")
            cells = f"document.querySelectorAll('{table} td:nth-child(2)')"
            monitors = page.evaluate(f"[...{cells}].map(cell => cell.textContent)")
            self.assertEqual(monitors, sorted(monitors))

    @slow
    def test_the_timeline_lists_the_suspicions_of_events_csv(self):
        with browser.Browser(*DESK) as page:
            page.open(self.timeline())
            listed = page.evaluate("""[...document.querySelectorAll('[aria-labelledby=suspicions-name] tbody tr')]
                .map(row => [row.cells[1].textContent, row.cells[2].textContent])""")
        with open(self.folder / "timeline/events.csv", encoding="utf-8") as file:
            events = [[row["by"], row["node"]] for row in csv.DictReader(file) if row["event"] in ("suspect", "dead")]
        self.assertGreaterEqual(len(listed), 8 + 3)
        self.assertEqual(listed, events)

    @slow
    def test_a_number_of_nodes_that_is_none_is_refused(self):
        with browser.Browser(*DESK) as page:
            page.open(self.answer())
            for value, is_refused in ("", True), ("0", True), ("-3", True), ("7", False):
                page.evaluate(f"(box => {{ box.value = '{value}'; box.dispatchEvent(new Event('input')); }})"
                              "(document.getElementById('nodes'))")
                self.assertEqual("Enter a whole number" in text_of(page, "#cluster-more"), is_refused, value)

    @slow
    @unittest.skipUnless(shutil.which("pdftotext"), "this needs pdftotext")
    def test_print_begins_with_the_note_and_has_all_details_with_whole_numbers(self):
        for path in self.grid(), self.protocols(), self.timeline():
            with self.subTest(path.parent.name), browser.Browser(*DESK) as page:
                page.open(path)
                folded = page.evaluate("[...document.querySelectorAll('.more > summary')].map(one => one.textContent)")
                cells = page.evaluate("[...document.querySelectorAll('td')].map(one => one.textContent).join(' ')")
                pdf = base64.b64decode(page.call("Page.printToPDF", paperWidth=8.27, paperHeight=11.69)["data"])
                text = subprocess.run(["pdftotext", "-raw", "-", "-"], input=pdf, capture_output=True,
                                      check=True).stdout.decode()
                for number in set(re.findall(r"\d[\d,.]*\d", cells)):
                    self.assertIn(number, text)
                sheets = [" ".join(sheet.split()) for sheet in text.split("\f")]
                for name in folded:
                    self.assertIn(name, " ".join(sheets[1:]))
                if not folded:
                    continue
                for words in text_of(page, "h1"), "your limits", "To repeat this", "flatline sweep":
                    self.assertIn(words, sheets[0])
                self.assertIn(text_of(page, "#caveats p")[:30], " ".join(sheets[1:]))
                self.assertEqual(page.evaluate("document.querySelectorAll('details[open]').length"), 0)


@unittest.skipUnless(browser.firefox_installed(), "this needs Firefox")
class Firefox(Pages):
    @slow
    def test_the_script_runs_and_keys_read_the_curves(self):
        with browser.Firefox() as page:
            page.open(self.grid())
            page.press(page.TAB)
            first = text_of(page, ".reading p")
            self.assertRegex(first, "^timeout 11 s")
            page.press(page.LEFT)
            self.assertRegex(text_of(page, ".reading p"), "^timeout 10")
            self.assertEqual(page.evaluate(INVALID_SHAPES), [])
            self.assertGreater(page.evaluate("document.querySelectorAll('th button').length"), 3)


if __name__ == "__main__":
    main()
