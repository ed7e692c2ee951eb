#!/usr/bin/env python3
"""Charts that travel without their page: the slide, the marks of the answer, and labels that leave curves free."""

import re
import unittest
import xml.etree.ElementTree as xml

import browser
from program import ProgramTest, main
from tiers import slow

LIMITS = ("--within", "10s", "--at-most", "1/month")
TIMEOUT, PHI = {"fixed_timeout": {"timeout": "3s"}}, {"phi_exponential": {"threshold": 8}}
# The text and the filled labels that a piece of a curve passes through, with the browser's own font.
COVERING = """[...document.querySelectorAll('svg.chart')].filter(svg => svg.getClientRects().length).flatMap(svg => {
  const curves = [...svg.querySelectorAll('polyline.curve, polyline.bound')].filter(one => !one.closest('.key'));
  const points = curves.flatMap(curve => Array.from({length: curve.getTotalLength()},
                                                    (_, at) => curve.getPointAtLength(at)));
  window.curves = (window.curves || 0) + curves.length;
  return [...svg.querySelectorAll('text:not([transform]), .tag')].filter(label => {
    const {x, y, width, height} = label.getBBox(), blank = label.matches('text') ? height / 5 : 0;
    return points.some(at => at.x > x && at.x < x + width && at.y > y + blank && at.y < y + height - blank);
  }).map(label => label.textContent || 'a filled label');
})"""


def cluster(seed=1, **changes):
    pauses = {"nodes": "node", "mean_time_between": "3h",
              "length": {"lognormal": {"median": f"{100 + 100 * seed}ms", "sigma": 1}}}
    return {"seed": seed, "nodes": {"node": 6, "boss": 1}, "link": {"round_trip": "40ms", "loss": 0.02},
            "watch": {"push": {"from": "node", "to": "boss", "interval": "1s"}}, "faults": [{"stall": pauses}],
            "detectors": [TIMEOUT], **changes}


def designs():
    watch = [{"all_to_all": {"members": "node", "interval": "1s"}}, {"swim": {"members": "node", "suspicion": "5s"}}]
    return cluster(nodes={"node": 6}, watch=watch, detectors=[PHI, TIMEOUT], duration="20m", down_to="1/year",
                   link={"round_trip": "4ms", "loss": 0.001},
                   sweep={"threshold": [2, 4, 8], "timeout": ["2s", "5s", "15s"], "suspicion": ["2s", "5s", "10s"]})


def texts(path):
    return [one.text for one in xml.parse(path).iter("{http://www.w3.org/2000/svg}text")]


class Slides(ProgramTest):
    def sweep(self, name, scenario, *options):
        done = self.flatline("sweep", self.write(name + ".json", scenario), "--summary", "--out", name, *options)
        self.assertIn(done.code, (0, 10), done)
        return self.folder / name

    def test_the_contenders_are_a_slide(self):
        slide = self.sweep("designs", designs(), "--within", "30s", "--at-most", "1/week") / "contenders.svg"
        root, shown = xml.parse(slide).getroot(), texts(slide)
        self.assertAlmostEqual(float(root.get("width")) / float(root.get("height")), 16 / 9)
        self.assertRegex(shown[0], "^(Recommended|Keep the current setting): (All-to-all|SWIM)")
        self.assertIn("All-to-all with phi (current), 30 msg/s", shown)
        self.assertRegex("\n".join(shown), r"\nSWIM, [\d.]+ msg/s")
        self.assertEqual([text for text in shown if "_" in text or text == "once a minute"], [])

    def test_a_value_that_no_axis_lists_has_the_marks(self):
        folder = self.sweep("gap", cluster(), *LIMITS, "--axis", "timeout=2s,12s", "--axis", "interval=1s")
        value = re.search(r"but timeout ([\d.]+ s)", (folder / "summary.md").read_text())[1]
        self.assertIn(f"recommended: {value}", texts(folder / "latency_mistakes.svg"))
        page = (folder / "report.html").read_text()
        self.assertRegex(re.sub("</?span[^>]*>", "", page), f'>{value}</th><td class="met choice"')
        self.assertRegex(page.replace("\u00a0", " "), f"Timeout {value}[^.]* detects")

    @slow
    @unittest.skipUnless(browser.installed(), "needs Chromium")
    def test_no_label_lies_on_a_curve(self):
        folders = [self.sweep("designs", designs(), "--within", "30s", "--at-most", "1/week")]
        for seed, options in enumerate((["--axis", "timeout=2s,12s", "--axis", "interval=1s,2s"],
                                        ["--axis", "loss=0.001,0.02,0.06", "--axis", "timeout=2s,3s,5s,8s"],
                                        ["--prefer", "fast"], ["--headroom", "1.5"]), 1):
            folders.append(self.sweep(f"r{seed}", cluster(seed, detectors=[TIMEOUT, PHI]), *LIMITS, *options))
        for width, pattern in (1280, "*.svg"), (1280, "report.html"), (390, "report.html"):
            with browser.Browser(width, 800) as page:
                curves = 0
                for file in (file for folder in folders for file in sorted(folder.glob(pattern))):
                    page.open(file)
                    self.assertEqual(page.evaluate(COVERING), [], (file, width))
                    curves += page.evaluate("window.curves || 0")
                self.assertGreater(curves, 40)


if __name__ == "__main__":
    main()
