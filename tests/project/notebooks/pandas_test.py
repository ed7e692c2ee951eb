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
from module_test import ONE_DETECTOR, SCENARIO


class Pandas(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.results = flatline.sweep(SCENARIO)

    def test_the_guide(self):
        names = {}
        exec("".join(re.findall(r"(?s)```python(.*?)```", (SOURCE / "docs/guide/python.md").read_text())), names)
        self.assertRegex(repr(names["results"]), "your limits +10 s +1\n")
        self.assertEqual(names["answer"].verdict, "met")
        self.assertIn("<img", names["answer"]._repr_html_())
        # The class is still learning at the first loss.
        self.assertEqual([row["mistakes"] for row in names["mine"] + names["chens"]], [1, 0, 2, 0])

    def test_tables_and_charts_show_the_worst_group(self):
        scenario = {**ONE_DETECTOR, "links": [{"from": "worker/0", "to": "monitor", "loss": 0.1}]}
        results = flatline.sweep(scenario, axis={"timeout": ["2500ms", "4500ms"]})
        worst, average = ([row[name] for row in results.rows] for name in (flatline.WORST, flatline.ALARMS))
        self.assertGreater(worst[0], 1.5 * average[0])
        self.assertEqual(list(flatline.overview(results)[flatline.ALARMS]), worst)
        for limit, rates in (("1/day", worst), ("1/day per cluster", average)):
            (axes,) = flatline.curves(results, at_most=limit)
            self.assertEqual(list(axes.collections[1].get_offsets()[:, 1]), rates)
            # The rate is level between 2.5 s and 3 s, and the worst group's is twice the average.
            near = [y for line in axes.lines for x, y in line.get_xydata() if 2.55 < x < 2.9]
            self.assertTrue(near)
            self.assertAlmostEqual(np.median(near) / rates[0], 1, delta=0.25)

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

    def test_each_condition_has_its_front_and_its_line(self):
        results = flatline.sweep({**ONE_DETECTOR, "sweep": {"timeout": ["1500ms", "2500ms"], "loss": [0.02, 0.09]}})
        table = flatline.table(results)
        for rows in (results, results.rows, table[table["label"] == "fixed"], flatline.frame(results)):
            self.assertEqual([(row["condition"], row["fixed.timeout_s"]) for row in flatline.front(rows)],
                             [("loss 0.02", 1.5), ("loss 0.02", 2.5), ("loss 0.09", 1.5), ("loss 0.09", 2.5)])

        def lines(axes):
            return [(line.get_color(), list(line.get_ydata())) for line in axes.lines if len(line.get_xdata()) == 2]

        rates = table.pivot(index="loss", columns="fixed.timeout_s", values=flatline.ALARMS).values
        axes = flatline.plot(results)
        self.assertEqual(lines(axes), list(zip(flatline.COLOURS, rates.tolist())))
        self.assertEqual([text.get_text() for text in axes.get_legend().get_texts()], ["loss 0.02", "loss 0.09"])
        pieces = lines(flatline.plot(results, joined=True))
        for colour, (first, last) in zip(flatline.COLOURS, rates):  # Each curve is one step, within 30 %.
            heights = [piece[0] for own, piece in pieces if own == colour]
            self.assertGreater(len(heights), 10)
            self.assertTrue(0.7 * last < min(heights) and max(heights) < 1.3 * first, heights)
        axes = flatline.plot(results.rows, by="label", joined=True)
        self.assertEqual(sorted(heights for _, heights in lines(axes)), rates.tolist())
        self.assertEqual(sorted(text.get_text() for text in axes.texts), ["loss 0.02", "loss 0.09"])
        axes = flatline.plot(results, x="loss", by="fixed.timeout_s", joined=True)
        self.assertEqual(lines(axes), list(zip(flatline.COLOURS, rates.T.tolist())))

    def test_the_overview_has_the_figures_of_the_answer(self):
        results = flatline.sweep("partition-and-crash", axis={"timeout": ["2s", "5s"]})
        short, table = flatline.overview(results), flatline.table(results)
        first = table[table["state"] == "first"]
        self.assertEqual(list(short["cell"]), list(table["cell"].unique()))
        self.assertLessEqual(len(short.columns), 12)
        np.testing.assert_array_equal(short[flatline.NOTICED], first[flatline.NOTICED])
        np.testing.assert_array_equal(short[flatline.ALARMS], first["recurring_" + flatline.ALARMS])
        # Only the partition trips the longer timeout.
        self.assertEqual(list(short[short["fixed_timeout.timeout_s"] == 5]["mistakes"]), [0])
        self.assertEqual(list(first[first["fixed_timeout.timeout_s"] == 5]["mistakes"] > 0), [True])
        dying = {**ONE_DETECTOR, "detectors": [{"fixed_timeout": {"timeout": "2s"}, "dead_after": "3s"}]}
        self.assertEqual(list(flatline.overview(flatline.sweep(dying))["state"]), ["dead"])

    def test_the_events_of_a_run_are_a_frame(self):
        events = flatline.timeline("partition-and-crash", since=pd.Timedelta("20min"), node="node/4")
        self.assertEqual(list(events.iloc[0][["time_s", "event", "node"]]), [1200, "crash", "node/4"])
        detections = events[(events["event"] == "suspect") & (events["label"] == "fixed_timeout")]
        self.assertEqual(sorted(detections["by"]), ["node/0", "node/1", "node/2", "node/3"])
        np.testing.assert_allclose(detections["after_s"], detections["time_s"] - 1200, atol=1e-6)
        # Only a crash makes sure that the quiet choice of a sweep has an event.
        crashing = flatline.sweep({**SCENARIO, "faults": [{"crash": {"node": "worker/0", "at": "10m"}}]})
        self.assertEqual(flatline.timeline(crashing)["cell"].nunique(), 1)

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
