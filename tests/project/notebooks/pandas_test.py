#!/usr/bin/env python3
"""notebooks/flatline.py takes the values of numpy and pandas, and its guide runs. Ends with 77 without these.

    pandas_test.py FLATLINE SOURCE
"""

import os
import re
import sys
import tempfile
import unittest
from pathlib import Path

import pythons
from module_test import SCENARIO


class Pandas(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.results = flatline.sweep(SCENARIO)

    def test_the_guide(self):
        names = {}
        exec("".join(re.findall(r"(?s)```python(.*?)```", (SOURCE / "docs/guide/python.md").read_text())), names)
        self.assertIn("99 % of crashes within 10 s", repr(names["results"]))
        self.assertEqual(names["answer"].verdict, "met")
        self.assertIn("<img", names["answer"]._repr_html_())
        # The class is still learning at the first loss.
        self.assertEqual([row["mistakes"] for row in names["mine"] + names["chens"]], [1, 0, 2, 0])

    def test_values(self):
        times = np.array([500, 1100, 2100, 3100, 60_000], "timedelta64[ms]")
        scenario = {**SCENARIO, "nodes": {"worker": np.int64(2), "monitor": np.array(1.0)},
                    "duration": pd.Timedelta(hours=2), "sweep": {}}
        for timeouts in (times, times.astype("timedelta64[ns]"), pd.Series(times), pd.to_timedelta(times)):
            results = flatline.sweep(scenario, set={"loss": np.float32(0.02)}, no_margins=np.False_,
                                     axis={"timeout": timeouts, "threshold": pd.Series([1.0, 4, 300])})
            self.assertEqual(results.rows, self.results.rows)
        for bad in (pd.NaT, pd.NA, np.timedelta64("NaT", "s")):
            with self.assertRaisesRegex(ValueError, r"set\['timeout'\] is"):
                flatline.sweep(scenario, set={"timeout": bad})

    def test_recordings(self):
        """Every tenth heartbeat is 700 ms late."""
        ms = np.array([1000 * i + 700 * (i % 10 == 0) for i in range(1, 200)])
        times = pd.to_timedelta(ms, unit="ms")
        dates = pd.Timestamp("2026-03-01") + times
        for number, (recording, options) in enumerate([
                (pd.DataFrame({"received_ms": ms}), {}), (ms / 1000, {"unit": "s"}), (iter(ms), {"unit": "ms"}),
                (pd.Series(times), {}), (dates.tz_localize("UTC"), {}), (dates.values, {}), ({"rx_ms": ms}, {}),
                (pd.DataFrame({"seq": range(199)}, index=dates), {}), (pd.Series(dates, index=dates), {}),
                (pd.DataFrame({"a": 2 * times, "b": times}), {"column": "b"}), ([{"rx": one} for one in times], {})]):
            with self.subTest(number):
                rows = flatline.replay(recording, **options, detector="fixed_timeout", interval="1s",
                                       axis={"timeout": ["1699ms", "1701ms"]})
                self.assertEqual([row["mistakes"] for row in rows], [19, 0])

    def test_a_frame_gives_its_rows_back(self):
        table = flatline.table(self.results)
        for rows in (table, table.set_index("label"), pd.DataFrame(self.results.rows), self.results.folder):
            self.assertEqual(flatline.named(rows), flatline.named(self.results.rows))
        with self.assertRaisesRegex(ValueError, "no column detection_time_p99_s"):
            flatline.curves(table[["label"]])

    def test_targets_of_curves(self):
        for within, at_most in (("5s", "10 a day"), (pd.Timedelta("5s"), "140/week per cluster")):
            corner = flatline.curves(flatline.frame(self.results), within, at_most)[0].collections[-1]
            np.testing.assert_allclose(corner.get_paths()[0].vertices.max(axis=0), [5, 300])
        with self.assertRaisesRegex(ValueError, "within: .*soon"):
            flatline.curves(self.results, within="soon")


if __name__ == "__main__":
    pythons.go_on_with("pandas", "matplotlib")
    PROGRAM, SOURCE = Path(sys.argv.pop(1)).resolve(), Path(sys.argv.pop(1)).resolve()
    sys.path.insert(0, str(SOURCE / "notebooks"))
    with tempfile.TemporaryDirectory(prefix="flatline-pandas-") as folder:
        os.environ.update(FLATLINE=str(PROGRAM), MPLBACKEND="agg", MPLCONFIGDIR=folder)
        os.chdir(folder)
        import flatline
        import numpy as np
        import pandas as pd

        unittest.main()
