#!/usr/bin/env python3
"""The lecture view shows the verdicts of timeline.csv, when the command line has them."""

import csv
import shlex
import shutil

from site_of_tests import PageTest, main

BOARDS = {"fixed timeout": "fixed", "phi": "phi"}


class Lecture(PageTest):
    def setUp(self):
        super().setUp()
        # The lecture then waits, and the test moves its time.
        self.page.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-reduced-motion", "value": "reduce"}])
        self.visit("lecture.html")
        self.settled()

    def act(self, at, button):
        self.set("lecture-slider", at)
        self.page.evaluate(f"document.getElementById('lecture-{button}').click()")
        self.assertEqual(self.settled(), "ready", self.text("#lecture-problem"))

    def verdicts_in_terminal(self):
        shutil.rmtree(self.folder / "lecture", ignore_errors=True)
        self.write("lecture.json", self.saved("lecture-save"))
        self.succeed(*shlex.split(self.text("#lecture-command"))[1:])
        with (self.folder / "lecture/timeline.csv").open() as file:
            return [(float(row["time_s"]), row["label"], row["event"]) for row in csv.DictReader(file) if row["label"]]

    def assert_shown(self, verdicts):
        for at, label, event in verdicts:
            before = int(at * 10) / 10  # The slider has steps of 0.1 s.
            for time, is_reached in ((before - 0.1, False), (before + 0.1, True)):
                self.set("lecture-slider", time)
                self.assertEqual(self.text(f"#{BOARDS[label]}-verdict").startswith(event), is_reached, (time, label))
        self.set("lecture-slider", 90)
        told = self.page.evaluate("[...document.querySelectorAll('#lecture-log li')].map(one => one.textContent)")
        names = {"fixed timeout": "The fixed timeout", "phi": "Phi"}
        self.assertEqual([line.split(" the node")[0] for line in told if "suspects" in line or "trusts" in line],
                         [f"{at:.3f} s: {names[label]} {event}s" for at, label, event in verdicts])

    def test_both_detectors_suspect_a_node_that_is_stopped(self):
        before = self.verdicts_in_terminal()
        self.assertEqual(sorted(event for _, _, event in before), ["suspect", "suspect", "trust", "trust"])
        self.act(40, "stop")
        verdicts = self.verdicts_in_terminal()
        self.assertEqual(verdicts[:4], before)
        self.assertEqual(sorted((label, event) for _, label, event in verdicts[4:]),
                         [("fixed timeout", "suspect"), ("phi", "suspect")])
        self.assert_shown(verdicts)

    def test_every_button_and_the_link_to_it(self):
        for at, button in ((20, "cut"), (27, "cut"), (50, "lose"), (60, "pause"), (70, "stop"), (80, "stop")):
            self.act(at, button)
        verdicts = self.verdicts_in_terminal()
        self.assertGreaterEqual(len(verdicts), 12)
        self.assert_shown(verdicts)
        log, link = self.text("#lecture-log"), self.page.evaluate("location.href")
        self.page.visit("about:blank")
        self.page.visit(link)
        self.settled()
        self.set("lecture-slider", 90)
        self.assertEqual(self.text("#lecture-log"), log)

    def test_buttons_work_during_the_first_pause_and_twice_at_once(self):
        for at, button in ((0, "lose"), (6, "pause"), (7, "cut"), (7, "lose"), (8, "stop"), (8, "stop"), (9, "stop")):
            self.act(at, button)

    def test_the_lecture_begins_at_zero_with_the_most_patient_settings(self):
        self.set("lecture-timeout", "5")
        self.set("lecture-threshold", "12")
        self.settled()
        self.set("lecture-slider", 2)
        self.assertGreater(self.page.evaluate("document.querySelectorAll('#phi-board .beat').length"), 0)
        self.assertGreater(self.page.evaluate("document.querySelector('#phi-board .level').points.length"), 20)


if __name__ == "__main__":
    main()
