#!/usr/bin/env python3
"""figure draws every point of every condition, with formulas beside them, in files that LaTeX takes as they are."""

import csv
import os
import re
import shutil
import subprocess
import unittest
from xml.etree import ElementTree

from paper_traces import trace
from program import ProgramTest, main, small
from tiers import slow

SVG = "{http://www.w3.org/2000/svg}"
CHEN = small(duration="1d", nodes={"worker": 10, "monitor": 1},
             detectors=[{"fixed_timeout": {"timeout": "2s"}}, {"nfd_s": {"shift": "1s"}}],
             sweep={"loss": [0.01, 0.1], "timeout": ["1500ms", "2500ms", "9500ms"], "shift": ["500ms", "1500ms"]})
AWKWARD = r"50% of $x_1 & {y} #\input{/x} <b> -- φω"
PAPER = r"""\documentclass[twocolumn]{article}\usepackage{pgfplots}\pgfplotsset{compat=1.9}\begin{document}
\begin{figure}\input{one/figure}\caption{\flatlinecaption}\end{figure}
\begin{figure*}\input{out/figure}\caption{\flatlinecaption}\end{figure*}
\begin{table*}\input{one/table}\caption{\flatlinecaption}\end{table*}
\begin{table*}\input{one/wins}\caption{\flatlinecaption}\end{table*}\end{document}"""


def has_pgfplots():
    return bool(shutil.which("kpsewhich")) and subprocess.run(["kpsewhich", "pgfplots.sty"], capture_output=True).stdout


class Figure(ProgramTest):
    def drawn(self, scenario, *options):
        shutil.rmtree(self.folder / "out", ignore_errors=True)
        self.succeed("sweep", self.write("s.json", scenario), "--out", "out")
        self.said = self.succeed("figure", "out", *options).err
        return self.data("out")

    def data(self, folder):
        with (self.folder / folder / "figure.csv").open() as file:
            return list(csv.DictReader(file))

    def panels(self, name="out/figure.svg"):
        return ElementTree.parse(self.folder / name).findall(f"{SVG}g[@class='panel']")

    def assert_formula_fits(self, rows, measure):
        """Within one and a half half-widths of the 95 % interval, which is three standard errors."""
        seen = [row for row in rows if row[measure] and row["formula_" + measure]]
        self.assertTrue(seen, measure)
        for row in seen:
            mean, low, high = (float(row[measure + end]) for end in ("", "_lo", "_hi"))
            self.assertTrue(mean - 1.5 * (mean - low) <= float(row["formula_" + measure]) <= mean + 1.5 * (high - mean),
                            (measure, row))

    def test_no_line_crosses_a_step_that_was_not_measured(self):
        # A timeout that survives one more lost heartbeat has a tenth of the mistakes.
        self.drawn(small(link={"delay": "1ms", "loss": 0.1}, duration="6h",
                         sweep={"timeout": ["1.2s", "1.8s", "2.2s", "2.5s", "2.8s", "3.5s"]}))
        lines = [line.get("points").split() for line in self.panels()[0].iter(f"{SVG}polyline")
                 if line.get("stroke-width") == "0.5" and line.get("stroke") == "#000000"]
        self.assertEqual([len(points) for points in lines], [2, 3])

    def test_an_estimated_bound_is_not_called_none_seen(self):
        scenario = small(sweep={"timeout": ["1500ms", "30s"]})
        for keys, legend, caption in (({}, "none seen", "Hollow marks had no mistake"),
                                      ({"down_to": "1/year"}, "upper bound", "rates are estimated, not counted")):
            self.drawn(scenario | keys)
            texts = {text.text for text in ElementTree.parse(self.folder / "out/figure.svg").iter(f"{SVG}text")}
            self.assertEqual(texts & {"none seen", "upper bound"}, {legend})
            self.assertIn(caption, " ".join((self.folder / "out/figure.tex").read_text().split()))

    @slow
    @unittest.skipUnless(shutil.which("rsvg-convert"), "rsvg-convert is not installed")
    def test_pdf_and_png_follow_the_figure_and_leave_the_page_its_pictures(self):
        out, real = self.folder / "out", {"PATH": os.environ["PATH"]}
        self.succeed("sweep", self.write("s.json", small()), "--out", "out", "--summary", **real)
        of_page = set(out.glob("*.png"))
        self.assertIn("figure.pdf", self.succeed("figure", "out", **real).err)
        pdf = (out / "figure.pdf").read_bytes()
        self.assertEqual((pdf[:4], (out / "figure.png").read_bytes()[:4]), (b"%PDF", b"\x89PNG"))
        self.succeed("report", "out", **real)
        self.assertGreater(set(out.glob("*.png")), of_page)
        self.succeed("figure", "out", "--format", "pdf", "--png", **real)
        self.assertEqual((out / "figure.pdf").read_bytes(), pdf)
        self.assertGreater(set(out.glob("*.png")), of_page)
        self.succeed("figure", "out", "--bands")
        self.assertFalse((out / "figure.pdf").exists(), "without a converter, the PDF would be out of date")

    def test_without_a_converter_pdf_and_png_say_what_to_install(self):
        self.drawn(small())
        self.assertIn("rsvg-convert", self.said)
        for asked in ("--pdf", "--png", "--format=pdf", "--format=PNG"):
            done = self.flatline("figure", "out", asked, PATH=str(self.folder))
            self.assertEqual((done.code, "apt install librsvg2-bin" in done.err), (4, True), done)

    def test_a_terminal_gets_the_points_only_on_request(self):
        self.drawn(CHEN)
        code, lines = self.on_terminal("figure", "out", "-q")
        self.assertEqual((code, len(lines), lines[0][:15]), (0, 1, "Drew 10 points."), lines)
        self.assertEqual(self.on_terminal("figure", "out", "-q", "--format", "table")[1],
                         self.succeed("figure", "out").out.splitlines())

    def test_each_condition_has_its_panels_with_all_points(self):
        rows = self.drawn(CHEN)
        self.assertEqual(len(rows), 10)
        panels = self.panels()
        self.assertEqual([re.search(r"loss [\d.]+", "".join(panel.itertext()))[0] for panel in panels],
                         ["loss 0.01", "loss 0.01", "loss 0.1", "loss 0.1"])
        for panel in panels:
            # The marks of the first detector are circles; the one without a false alarm is hollow.
            self.assertEqual([mark.get("fill") for mark in panel.iter(SVG + "circle")],
                             ["#000000", "#000000", "#FFFFFF"])
            self.assertIn("from the crash", "".join(panel.itertext()))
        self.succeed("report", "out")

    def test_the_time_from_the_last_heartbeat_is_that_of_the_literature(self):
        # Chen et al.: NFD-S suspects interval + shift after the last heartbeat was sent, whatever was lost before.
        sweep = {"loss": [0, 0.6], "shift": ["500ms", "1500ms"]}
        for row in self.drawn({**CHEN, "sweep": sweep}, "--only", "label=nfd_s"):
            expected = 1 + {"shift 500 ms": 0.5, "shift 1.5 s": 1.5}[row["setting"]]
            self.assertAlmostEqual(float(row["detection_time_from_last_heartbeat_s"]), expected, delta=1e-6)
        # Under heavy loss no single scale fits both times.
        self.assertEqual(["from the last heartbeat" in "".join(panel.itertext()) for panel in self.panels()],
                         [True, True, False, False])
        self.succeed("figure", self.write("a.csv", trace(1, loss=0.2)), "--detector", "fixed_timeout", "--axis",
                     "timeout=1100ms,3s", "--out", "one")
        for row, timeout in zip(self.data("one"), (1.1, 3)):
            self.assertAlmostEqual(float(row["detection_time_from_last_heartbeat_s"]), timeout, delta=1e-6)

    def test_formulas_agree_with_the_simulation(self):
        bursts = {"delay": "10ms", "loss": {"gilbert_elliott": {"good_mean": "1m", "bad_mean": "2s"}}}
        for scenario in (CHEN, {**CHEN, "link": bursts, "sweep": {"timeout": ["1500ms", "4500ms"]}}):
            rows = self.drawn(scenario)
            self.assertTrue(all(row["formula"] for row in rows))
            for measure in ("mistake_rate_per_s", "one_minus_query_accuracy"):
                self.assert_formula_fits(rows, measure)
        self.assertIn("formula", (self.folder / "out/table.tex").read_text())

    @slow
    def test_the_formula_of_swim(self):
        scenario = {"name": "swim", "nodes": {"m": 20}, "link": {"delay": "1ms", "loss": 0.1}, "duration": "2h",
                    "watch": {"swim": {"members": "m", "suspicion": "auto"}}, "sweep": {"indirect": [1, 3]},
                    "faults": [{"crash": {"node": "m/0", "at": "1h", "recover_after": "1m"}}]}
        self.assert_formula_fits(self.drawn(scenario), "failed_probes_per_s")

    def test_no_formula_where_its_assumptions_fail(self):
        stalls = [{"stall": {"nodes": "worker", "mean_time_between": "1h", "length": "2s"}}]
        self.assertEqual({row["formula"] for row in self.drawn({**CHEN, "faults": stalls})}, {""})
        self.assertNotIn("formula", (self.folder / "out/figure.svg").read_text())

    def test_many_conditions_go_on_in_further_figures(self):
        self.drawn(small(duration="10m", sweep={"loss": [i / 100 for i in range(1, 43)], "timeout": ["2s", "3s"]}))
        self.assertIn("first 40 of 42 conditions", self.said)
        self.assertEqual(len(self.panels("out/figure-10.svg")), 8)
        self.succeed("figure", "out", "--only", "loss=42%", "--only", "loss=0.01", "--label", "loss 0.42=a bad day")
        self.assertEqual(len(self.panels()), 4)
        self.assertIn("a bad day", (self.folder / "out/figure.tex").read_text())
        self.assertEqual(list((self.folder / "out").glob("figure-*")), [])

    def test_traces_of_one_name_get_panels_of_their_own(self):
        for number in (1, 2):
            self.succeed("replay", self.write(f"{number}/beats.csv", trace(number)), "--detector", "fixed_timeout",
                         "--set", "timeout=2s", "--out", f"node{number}")
        self.succeed("figure", "node1", "node2")
        self.assertEqual([row["condition"] for row in self.data("node1")], ["node1", "node2"])

    def test_refusals(self):
        self.drawn(small())
        self.refuse(2, ["figure", "out", "--label", "phi=x"], "fixed_timeout")
        self.refuse(2, ["figure", "out", "--only", "colour=red"], "no such parameter")
        self.refuse(2, ["figure", "out", "--detector", "akka"], "is for traces")
        self.write("paper/table.tex", "my own table")
        self.refuse(4, ["figure", "out", "--out", "paper"], "table.tex", "not flatline's")

    def from_traces(self):
        names = [self.write(f"{i}.csv", trace(i)) for i in range(2)]
        self.succeed("figure", *names, "--out", "one", "--label", "nfd_e=" + AWKWARD)

    def test_one_command_from_traces(self):
        self.from_traces()
        self.assertEqual({row["label"] for row in self.data("one")},
                         {"fixed_timeout", "phi_normal", "nfd_e", "bertier"})
        picture = ElementTree.parse(self.folder / "one/figure.svg").getroot()
        self.assertEqual(picture.get("width"), "240pt")
        self.assertIn(AWKWARD, list(picture.itertext()))
        self.succeed("verify", "one")

    @slow
    @unittest.skipUnless(has_pgfplots(), "needs pdflatex with pgfplots")
    def test_latex_takes_the_files_as_they_are(self):
        self.from_traces()
        self.drawn(CHEN)
        for name in (self.write("paper.tex", PAPER), "out/figure.tex"):
            done = subprocess.run(["pdflatex", "-halt-on-error", "-no-shell-escape", name], cwd=self.folder,
                                  stdin=subprocess.DEVNULL, capture_output=True, text=True, errors="replace")
            self.assertEqual(done.returncode, 0, done.stdout[-1500:])
            self.assertNotIn("Overfull", done.stdout)


if __name__ == "__main__":
    main()
