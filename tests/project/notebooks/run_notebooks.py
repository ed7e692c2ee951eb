#!/usr/bin/env python3
"""Executes the notebooks without a browser and checks what comes out. Ends with 77 if Python lacks what they need.

    run_notebooks.py FLATLINE SOURCE            the test
    run_notebooks.py FLATLINE SOURCE --write    stores each notebook with its outputs
"""

import base64
import csv
import io
import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import pythons
import stored

CELL_SECONDS = 900

FLATLINE = ""
SOURCE = Path()

# Small enough for seconds, with settings that make false alarms and some that make none.
SCENARIO = {
    "name": "for the notebook",
    "nodes": {"worker": 2, "monitor": 1},
    "link": {"delay": {"exponential": {"mean": "20ms"}}, "loss": 0.02},
    "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}},
    "detectors": [{"fixed_timeout": {"timeout": "2s"}, "label": "fixed"}, {"nfd_e": {"safety_margin": "1s"}}],
    "duration": "2h",
    "sweep": {"timeout": ["1100ms", "2100ms", "3100ms", "60s"], "safety_margin": ["100ms", "1100ms"]},
}

# What the tests ask of a notebook when it is done; nothing of that stands in it.
OF_CURVES = "{'rows': len(table), 'will_do': len(will_do), 'sure': int(will_do['sure'].sum())}"
OF_TRACE = ("{'phi': at_8.fillna(0).to_dict('records'), 'counted': None if TABLE else int((late > 5.61).sum()),"
            " 'labels': sorted({row['label'] for row in rows}), 'best': len(best)}")
OF_ANSWER = ("{'verdict': answer.verdict, 'chosen': table[table['chosen'] == 1]['targets'].tolist(),"
             " 'alarms': price['alarms_a_month'].tolist(), 'saved': price['saved_by_a_second'].tolist()[1:]}")


def flatline(*arguments):
    return subprocess.run([FLATLINE, *map(str, arguments)], capture_output=True, text=True, check=True).stdout


def isolate(folder):
    """Nothing of the user's own Jupyter is read or written, and nothing is left in the source tree."""
    for name in ("FLATLINE_RESULTS", "FLATLINE_TRACE", "MPLBACKEND", "COLUMNS"):
        os.environ.pop(name, None)
    for name in ("IPYTHONDIR", "JUPYTER_CONFIG_DIR", "JUPYTER_DATA_DIR", "JUPYTER_RUNTIME_DIR", "MPLCONFIGDIR",
                 "TMPDIR"):
        os.environ[name] = str(folder / name.lower())
        Path(os.environ[name]).mkdir()
    os.environ.update(FLATLINE=FLATLINE, PYTHONDONTWRITEBYTECODE="1", PYDEVD_DISABLE_FILE_VALIDATION="1")


def run_cells(book):
    """Executes the notebook in its folder, and gives back the outputs of all cells."""
    import nbclient

    nbclient.NotebookClient(book, timeout=CELL_SECONDS, kernel_name="python3",
                            resources={"metadata": {"path": str(SOURCE / "notebooks")}}).execute()
    return [output for cell in book.cells if cell.cell_type == "code" for output in cell.outputs]


def with_palette(png):
    """A chart has few colours, and takes a third of the bytes with a palette. Both are in base64."""
    from PIL import Image  # matplotlib brings it

    smaller = io.BytesIO()
    picture = Image.open(io.BytesIO(base64.b64decode(png))).convert("RGB")
    picture.quantize(128, Image.MAXCOVERAGE).save(smaller, "png", optimize=True)
    return base64.b64encode(smaller.getvalue()).decode()


def write_outputs():
    import nbformat

    with tempfile.TemporaryDirectory(prefix="flatline-notebooks-") as folder:
        isolate(Path(folder))
        for path in sorted((SOURCE / "notebooks").glob("*.ipynb")):
            book = nbformat.read(path, as_version=4)
            for output in run_cells(book):
                if "image/png" in output.get("data", {}):
                    output.data["image/png"] = with_palette(output.data["image/png"])
            path.write_text(stored.written(stored.cleaned(json.loads(nbformat.writes(book)))), encoding="utf-8")


class Notebooks(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="flatline-notebooks-")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        before = dict(os.environ)
        self.addCleanup(lambda: (os.environ.clear(), os.environ.update(before)))
        isolate(self.folder)

    def execute(self, name, figures, asked, changes=(), **environment):
        """Runs the notebook, with other words for some, and gives back the value of the expression `asked`."""
        import nbformat

        os.environ.update(environment)
        book = nbformat.read(SOURCE / "notebooks" / name, as_version=4)
        nbformat.validate(book)
        for old, new in changes:
            cell, = (cell for cell in book.cells if old in cell.source)
            cell.source = cell.source.replace(old, new)
        book.cells.append(nbformat.v4.new_code_cell(f"import json\nprint(json.dumps({asked}))"))
        outputs = run_cells(book)
        self.assertEqual([o for o in outputs if o.output_type == "error"], [])
        self.assertEqual([o.text for o in outputs if o.output_type == "stream" and o.name == "stderr"], [])
        self.assertEqual(sum("image/png" in o.get("data", {}) for o in outputs), figures)
        return json.loads(outputs[-1].text)

    def test_curves_of_a_given_folder(self):
        (self.folder / "s.json").write_text(json.dumps(SCENARIO))
        results = self.folder / "results"
        flatline("sweep", self.folder / "s.json", "--out", results, "--quiet", "--down-to", "none")
        with open(results / "cells.csv", newline="", encoding="utf-8") as file:
            cells = list(csv.DictReader(file))
        few = [row for row in cells if float(row["detection_time_p99_s"]) <= 10
               and float(row["false_alarms_per_node_month"] or 0) <= 1000]
        asked = self.execute("tuning-curves.ipynb", 2, OF_CURVES, changes=[("AT_MOST = 1 ", "AT_MOST = 1000 ")],
                             FLATLINE_RESULTS=str(results))
        sure = [row for row in few if float(row["false_alarms_per_node_month_hi"]) <= 1000]
        self.assertEqual(asked, {"rows": len(cells), "will_do": len(few), "sure": len(sure)})
        self.assertEqual([row["mistakes"] for row in sure], ["0"], "a setting that made none must show its bound")

    def test_curves_without_results(self):
        """The notebook sweeps the scenario of flatline init. Its estimates add the chart of causes."""
        asked = self.execute("tuning-curves.ipynb", 3, OF_CURVES)
        self.assertGreater(asked["rows"], 50)
        self.assertGreater(asked["sure"], 0)

    def test_a_folder_that_is_not_there_is_an_error(self):
        import nbclient

        with self.assertRaisesRegex(nbclient.exceptions.CellExecutionError, "there is no folder .*nowhere"):
            self.execute("tuning-curves.ipynb", 0, OF_CURVES, FLATLINE_RESULTS=str(self.folder / "nowhere"))

    def check_trace(self, asked):
        self.assertEqual(asked["labels"], ["bertier", "nfd_e", "phi_normal"])
        self.assertGreater(asked["best"], 2)
        bare, _, widest = asked["phi"]
        # Counted by the notebook from the gaps alone. Not quite equal where the deviation is lost in rounding or a
        # heartbeat comes twice.
        if asked["counted"] is not None:
            self.assertAlmostEqual(asked["counted"], bare["mistakes"], delta=max(2, 0.02 * bare["mistakes"]))
        return bare, widest

    def test_the_shipped_trace(self):
        bare, widest = self.check_trace(self.execute("your-trace.ipynb", 2, OF_TRACE))
        # The claim: with no floor even the lower end of the interval is more than a thousand times the promise, and a
        # floor of 100 ms buys quiet with time.
        self.assertGreater(bare["mistakes_per_heartbeat_lo"], 1000 * 1e-8)
        self.assertLess(widest["mistakes"], bare["mistakes"])
        self.assertGreater(widest["detection_time_mean_s"], bare["detection_time_mean_s"])

    def test_a_recording(self):
        scenario = self.folder / "s.json"
        scenario.write_text(json.dumps({**SCENARIO, "sweep": {}}))
        recording = self.folder / "recording.csv"
        flatline("run", scenario, "--record", recording, "--out", self.folder / "run", "--quiet")
        bare, _ = self.check_trace(self.execute("your-trace.ipynb", 2, OF_TRACE, FLATLINE_TRACE=str(recording)))
        self.assertGreater(bare["mistakes"], 0)

    def test_a_table(self):
        """Nothing but times of arrival: a heartbeat a second, every 50th lost."""
        table = self.folder / "mine.csv"
        table.write_text("received\n" + "".join(f"{1000 * i + i * i % 97}\n" for i in range(5000) if i % 50))
        columns = '{"column": "received", "unit": "ms", "interval": "1s"}'
        bare, _ = self.check_trace(self.execute("your-trace.ipynb", 2, OF_TRACE, [("TABLE = {}", "TABLE = " + columns)],
                                                FLATLINE_TRACE=str(table)))
        self.assertEqual(bare["heartbeats"], 4900 - 1000)  # The first fill the window.

    def test_the_answer(self):
        asked = self.execute("answer.ipynb", 1, OF_ANSWER)
        self.assertEqual((asked["verdict"], asked["chosen"]), ("met", ["met"]))
        self.assertEqual(asked["alarms"], sorted(asked["alarms"], reverse=True))
        self.assertGreater(min(asked["saved"]), 0)


if __name__ == "__main__":
    pythons.go_on_with("nbclient", "nbformat", "ipykernel", "pandas", "matplotlib")
    FLATLINE, SOURCE = str(Path(sys.argv.pop(1)).resolve()), Path(sys.argv.pop(1)).resolve()
    if sys.argv[1:] == ["--write"]:
        write_outputs()
    else:
        unittest.main()
