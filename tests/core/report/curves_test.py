#!/usr/bin/env python3
"""The page of a sweep in a browser: every label can be read, on a desk, on a phone and on paper."""

import json
import re
import unittest

import browser
from grids import GRIDS, grid, INTERVALS, LONG_ENOUGH, TIMEOUTS
from program import ProgramTest, main
from tiers import slow

TARGETS = ("--within", "6s", "--at-most", "1/day")

# What is wrong with the visible labels. Boxes may touch by half a pixel.
FAULTS = """(function () {
  var faults = [], page = document.documentElement, labels = 0, CURVES = ":is(#first_panel, #latency_mistakes)";
  function box(node) { return node.getBoundingClientRect(); }
  function shown(node) { return box(node).width > 0 && node.checkVisibility(); }
  function overlap(a, b) {
    return Math.min(a.right, b.right) - Math.max(a.left, b.left) > 0.5 &&
           Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0.5;
  }
  function inside(a, b) {
    return a.left >= b.left - 0.5 && a.right <= b.right + 0.5 && a.top >= b.top - 0.5 && a.bottom <= b.bottom + 0.5;
  }
  function isCrossed(svg, text) {
    var b = text.getBBox();
    return Array.from(svg.querySelectorAll("polyline.curve")).some(function (line) {
      var points = Array.from(line.points);
      return points.slice(1).some(function (to, i) {
        for (var part = 0; part <= 1; part += 0.01) {
          var x = to.x + part * (points[i].x - to.x), y = to.y + part * (points[i].y - to.y);
          if (x > b.x && x < b.x + b.width && y > b.y + 3 && y < b.y + b.height - 3) return true;
        }
        return false;
      });
    });
  }
  // A table with many columns is printed across, on 277 mm.
  var across = Array.from(document.querySelectorAll(".more")).filter(function (one) {
    return getComputedStyle(one).page === "wide";
  });
  across.forEach(function (one) {
    if (one.scrollWidth > 1046) faults.push("a table is wider than a sheet is long");
    one.style.display = "none";
  });
  if (page.scrollWidth > page.clientWidth) faults.push("the page scrolls sideways");
  across.forEach(function (one) { one.style.display = ""; });
  Array.from(document.querySelectorAll("svg.chart")).filter(shown).forEach(function (svg) {
    var texts = Array.from(svg.querySelectorAll("text")).filter(shown), frame = box(svg);
    var marks = svg.closest(CURVES) ? Array.from(svg.querySelectorAll(".dot, .hollow")) : [];
    var name = svg.closest("figure").id + ": ", scale = frame.width / svg.viewBox.baseVal.width;
    if (frame.right > page.clientWidth) faults.push(name + "is wider than the page");
    if (12 * scale < 9) faults.push(name + "has letters of " + 12 * scale + " px");
    texts.forEach(function (text, i) {
      labels++;
      if (!inside(box(text), frame) || text.textContent.includes("\\u2026"))
        faults.push(name + text.textContent + " is cut");
      texts.slice(0, i).forEach(function (other) {
        if (overlap(box(text), box(other))) faults.push(name + text.textContent + " covers " + other.textContent);
      });
      if (text.matches(".value") && isCrossed(svg, text)) faults.push(name + "a line crosses " + text.textContent);
      marks.forEach(function (mark) {
        var b = box(mark), x = (b.left + b.right) / 2, y = (b.top + b.bottom) / 2;
        if (overlap(box(text), {left: x - 2, right: x + 2, top: y - 2, bottom: y + 2}))
          faults.push(name + text.textContent + " covers a point");
      });
    });
  });
  Array.from(document.querySelectorAll("table.grid td, table.grid th")).filter(shown).forEach(function (cell) {
    if (cell.scrollWidth > cell.clientWidth || box(cell).right > page.clientWidth)
      faults.push("the cell " + cell.textContent + " is cut");
  });
  var rings = Array.from(document.querySelectorAll(CURVES + " .ring")).filter(shown);
  var named = Array.from(document.querySelectorAll(CURVES + " .chosen")).filter(shown);
  if (!rings.length || rings.some(function (ring) { return box(ring).right > page.clientWidth; }))
    faults.push("the choice is not in sight");
  if (named.length < rings.length && !document.querySelector("#short-name")) faults.push("the choice has no label");
  if (labels < 20) faults.push("only " + labels + " labels");
  return faults;
})()"""

VIEWS = ((1280, "screen"), (390, "screen"), (718, "print"))  # A4 has 718 px between its margins.


@unittest.skipUnless(browser.installed(), "no Chromium is installed (Debian: chromium)")
class Labels(ProgramTest):
    @classmethod
    def setUpClass(cls):
        cls.page = browser.Browser(1280, 900)
        cls.addClassCleanup(cls.page.__exit__)

    def check(self, name, scenario):
        self.succeed("sweep", self.write(f"{name}.json", scenario), "--out", name, "--quiet")
        for targets in ((), TARGETS):
            self.succeed("report", name, *targets)
            self.page.open(self.folder / name / "report.html")
            self.page.evaluate("document.querySelectorAll('details').forEach(function (d) { d.open = true; })")
            for width, media in VIEWS:
                self.page.call("Emulation.setDeviceMetricsOverride", width=width, height=900, deviceScaleFactor=1,
                               mobile=False)
                self.page.call("Emulation.setEmulatedMedia", media=media)
                with self.subTest(grid=name, targets=targets, width=width):
                    self.assertEqual(self.page.evaluate(FAULTS), [])
        self.assertEqual(self.page.complaints(), [])
        self.assertEqual([url for url in self.page.requests() if not url.startswith("file:")], [])

    def box(self, query):
        return self.page.evaluate(f"""Array.from(document.querySelectorAll('{query}')).map(function (node) {{
            return node.getBoundingClientRect().toJSON(); }}).filter(function (box) {{ return box.width; }})[0]""")

    @slow
    def test_the_first_screen_of_init_has_the_whole_main_chart(self):
        self.succeed("init")
        self.succeed("sweep", "scenario.json", "--out", "r", "--summary", "--no-margins")
        self.page.open(self.folder / "r/report.html")
        self.page.call("Emulation.setEmulatedMedia", media="screen")
        for width, edge, most in ((390, "top", 620), (1280, "bottom", 720)):
            self.page.call("Emulation.setDeviceMetricsOverride", width=width, height=720, deviceScaleFactor=1,
                           mobile=False)
            self.assertLess(self.box(".opening svg")[edge], most)
            for text in ("h1", ".lead", ".setup"):
                self.assertLess(self.box(text)["bottom"], 720)
        ring = self.box(".opening .ring")
        self.page.call("Input.dispatchMouseEvent", type="mouseMoved", x=ring["left"] + 8, y=ring["bottom"] + 3)
        self.assertIn("detects 99 % of crashes", self.page.evaluate("document.getElementById('tip').textContent"))

    @slow
    def test_six_shapes_of_grids(self):
        for name, scenario in GRIDS.items():
            self.check(name, scenario)

    @slow
    def test_rates_down_to_once_a_year(self):
        self.check("rare", grid("rare", duration="6h", down_to="1/year",
                                sweep={"interval": INTERVALS, "timeout": TIMEOUTS, "where": LONG_ENOUGH}))
        self.assertIn(">once a year<", (self.folder / "rare/latency_mistakes.svg").read_text(encoding="utf-8"))

    @slow
    def test_long_names_and_many_panels(self):
        long = "the watchdog of the WWW gateways in München with its new rules"
        self.check("long", grid(long, duration="2h", detectors=[
            {"fixed_timeout": {"timeout": "3s"}, "label": long}, {"nfd_e": {"safety_margin": "1s", "window": 50}}],
            sweep={"loss": [0.01, 0.03, 0.1, 0.2], "ratio": [0.05, 0.3], "interval": ["500ms", "1s"],
                   "timeout": TIMEOUTS[2:6]}))

    @slow
    def test_settings_without_a_dial(self):
        self.check("loose", grid("loose", duration="4h", sweep={}, detectors=[
            {"fixed_timeout": {"timeout": f"{2500 + 100 * i}ms"}, "label": f"watchdog number {i}"} for i in range(7)]))


class Files(ProgramTest):
    def setUp(self):
        super().setUp()
        self.succeed("sweep", self.write("s.json", GRIDS["three-detectors"]), "--out", "r", "--quiet")

    def read(self, name):
        return (self.folder / "r" / name).read_text(encoding="utf-8")

    @slow
    def test_a_crash_is_noticed_as_the_chosen_timeout_says_and_a_shorter_partition_is_not(self):
        self.succeed("sweep", "s.json", "--axis", "threshold=1", "--out", "few", "--quiet")
        summary = self.succeed("report", "few", "--summary", "--within", "2.8s", "--at-most", "2/day").out
        self.assertIn("> timeout 2.5 s, every 0.25 s", summary)
        crash, partition = ((self.folder / "few" / name).read_text() for name in ("crash.svg", "partition.svg"))
        # The last heartbeat came up to one interval before the crash.
        self.assertRegex(crash, r">timeout 2\.5 s, every 250 ms: detected after 2\.[2-5] s<")
        self.assertIn(">timeout 2.5 s, every 250 ms: no alarm<", partition)
        self.assertRegex(partition, r">timeout (750 ms|1 s), every 250 ms: false alarm after")

    @slow
    def test_the_strip_says_what_it_proves(self):
        self.succeed("report", "r", "--within", "6s", "--at-most", "1/year")
        self.assertRegex(self.read("latency_mistakes.svg"), r">proves only: less than [^<]*, not the target<")
        self.assertIn('class="doubt"', self.read("latency_mistakes.svg"))
        self.succeed("report", "r", "--within", "6s", "--at-most", "1/hour")
        self.assertNotIn('class="doubt"', self.read("latency_mistakes.svg"))

    def test_settings_without_a_dial_have_a_panel_for_each_condition(self):
        self.succeed("sweep", self.write("c.json", grid("loose", duration="2h", sweep={"loss": [0.01, 0.2]}, detectors=[
            {"fixed_timeout": {"timeout": f"{n}s"}, "label": f"dog {n}"} for n in (3, 5)])), "--out", "c", "--quiet")
        self.succeed("report", "c")
        curves = (self.folder / "c/latency_mistakes.svg").read_text(encoding="utf-8")
        self.assertEqual(curves.count(">With loss "), 2)
        self.assertEqual(len(re.findall(r">dog 3[^<]*</text>", curves)), 2)

    def test_members_that_gossip_have_a_crash_and_a_partition_too(self):
        self.succeed("sweep", self.write("g.json", GRIDS["gossip"]), "--out", "g", "--quiet")
        self.assertRegex(self.succeed("report", "g").out, r"g/partition\.svg\ng/crash\.svg")

    def test_a_folder_whose_scenario_cannot_run_still_has_its_page(self):
        scenario = json.loads(self.read("scenario.json"))
        self.write("r/scenario.json", {**scenario, "detectors": [{"of_a_plugin": {}}]})
        self.succeed("report", "r")
        self.assertIn("One run, beat by beat", self.read("report.html"))
        self.assertFalse((self.folder / "r/crash.svg").exists())


if __name__ == "__main__":
    main()
