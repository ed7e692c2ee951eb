#!/usr/bin/env python3
"""Notebooks are stored executed, with small pictures and no paths. tools/renew makes them so. Standard library only.

    stored_test.py FOLDER
"""

import base64
import json
import re
import sys
import tempfile
import unittest
from pathlib import Path

from stored import METADATA, cleaned, written

FOLDER = ""
NAMES = {"answer.ipynb", "tuning-curves.ipynb", "your-trace.ipynb"}
LONGEST_LINE = 120
MOST_BYTES = 180_000
PATH = re.compile(r"(?<![\w./<])/(?!etc/)[\w.-]+/[\w.-]+")  # An answer names its product's files in /etc.


def faults(path):
    """What is wrong with a stored notebook: a list of sentences."""
    try:
        text = Path(path).read_text(encoding="utf-8")
        book = json.loads(text)
    except ValueError as problem:
        return [f"not JSON: {problem}"]
    found = []
    if (book.get("nbformat"), book.get("nbformat_minor")) != (4, 5):
        found.append("not of format 4.5")
    if book.get("metadata") != METADATA:
        found.append("metadata of the machine it was edited on")
    if len(text) > MOST_BYTES:
        found.append(f"more than {MOST_BYTES} bytes")
    counts = [cell["execution_count"] for cell in book.get("cells", []) if cell["cell_type"] == "code"]
    if counts != list(range(1, len(counts) + 1)):
        found.append("not executed once from top to bottom")
    if text != written(book):
        found.append("not written as Jupyter writes it")
    names = [cell.get("id") for cell in book.get("cells", [])]
    if not names or None in names or len(set(names)) != len(names):
        found.append("cells without a name of their own")
    for cell in book.get("cells", []):
        found += [f"cell {cell.get('id')}: {what}" for what in cell_faults(cell)]
    return found


def cell_faults(cell):
    source = "".join(cell["source"])
    if not source.strip():
        yield "empty"
    if max(map(len, source.split("\n"))) > LONGEST_LINE:
        yield f"a line longer than {LONGEST_LINE} columns"
    if cell["metadata"]:
        yield "metadata"
    if cell["cell_type"] == "code":
        pictures = [base64.b64decode(output["data"]["image/png"]) for output in cell["outputs"]
                    if "image/png" in output.get("data", {})]
        if source.endswith("plt.show()") and not any(picture.startswith(b"\x89PNG") for picture in pictures):
            yield "no picture"
        for output in cell["outputs"]:
            if output["output_type"] == "error" or output.get("name") == "stderr":
                yield "an error or a warning"
            if PATH.search("".join(output.get("text") or output.get("data", {}).get("text/plain", ""))):
                yield "a path of the machine"
        try:
            compile(source, cell["id"], "exec")
        except SyntaxError as problem:
            yield f"no Python: {problem}"


class Stored(unittest.TestCase):
    def test_notebooks_are_executed_and_show_their_pictures(self):
        paths = sorted(Path(FOLDER).glob("*.ipynb"))
        self.assertEqual({path.name for path in paths}, NAMES)
        for path in paths:
            self.assertEqual(faults(path), [], f"{path.name}: run tools/renew")
            self.assertIn('"image/png"', path.read_text(encoding="utf-8"))

    def test_each_fault_is_found(self):
        original = json.loads((Path(FOLDER) / "your-trace.ipynb").read_text(encoding="utf-8"))
        code = next(i for i, cell in enumerate(original["cells"]) if cell["source"][-1] == "plt.show()")
        said = {"output_type": "stream", "name": "stdout", "text": ["Report: /tmp/x/report.html"]}
        changes = {
            "no picture": lambda cell: cell["outputs"].clear(),
            "a path": lambda cell: cell["outputs"].append(said),
            "a warning": lambda cell: cell["outputs"].append({**said, "name": "stderr", "text": ["1"]}),
            "bytes": lambda cell: cell["outputs"].append({**said, "text": ["1" * MOST_BYTES]}),
            "not executed": lambda cell: cell.update(execution_count=None),
            "metadata": lambda cell: cell["metadata"].update(collapsed=True),
            "no Python": lambda cell: cell.update(source=["if"]),
            "empty": lambda cell: cell.update(source=["\n"]),
        }
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder) / "changed.ipynb"
            for fault, change in changes.items():
                book = json.loads(json.dumps(original))
                change(book["cells"][code])
                path.write_text(written(book), encoding="utf-8")
                found = faults(path)
                self.assertEqual(len(found), 1, (fault, found))
                self.assertIn(fault, found[0])
            path.write_text(written({**original, "metadata": {}}), encoding="utf-8")
            self.assertIn("metadata", faults(path)[0])
            path.write_text(json.dumps(original)[:-1], encoding="utf-8")
            self.assertIn("not JSON", faults(path)[0])

    def test_cleaning_undoes_what_jupyter_adds(self):
        for path in sorted(Path(FOLDER).glob("*.ipynb")):
            original = json.loads(path.read_text(encoding="utf-8"))
            book = json.loads(json.dumps(original))
            book["metadata"]["language_info"]["version"] = "3.11.2"
            for cell in book["cells"]:
                cell["metadata"] = {"editable": True}
            self.assertNotEqual(book, original)
            self.assertEqual(written(cleaned(book)), written(original))


if __name__ == "__main__":
    FOLDER = sys.argv.pop(1)
    unittest.main()
