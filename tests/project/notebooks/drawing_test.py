#!/usr/bin/env python3
"""What notebooks/flatline.py makes with pandas and matplotlib. Ends with 77 if no Python here has them.

    drawing_test.py SOURCE
"""

import os
import sys
import tempfile
import unittest
from pathlib import Path

import pythons


def row(label, seconds, alarms, low, high):
    return {"cell": 0, "label": label, "state": "suspected", "detection_time_mean_s": seconds,
            "detection_time_p99_s": seconds, "false_alarms_per_node_month": alarms,
            "false_alarms_per_node_month_lo": low, "false_alarms_per_node_month_hi": high,
            **({} if alarms else {"none_seen": ["false_alarms_per_node_month"]})}


ROWS = [row("a", 1, 100, 80, 120), row("a", 2, 10, 5, 20), row("a", 4, None, None, 3), row("b", 3, 50, 0.05, 90),
        row("b", None, 1, 0.1, 5)]  # the last one never notices a crash


def bars(axes):
    """For each point drawn: its place, and the two ends of its bar."""
    found = []
    for container in axes.containers:
        line, _, (bar,) = container.lines
        (x,), (y,) = line.get_data()
        (_, low), (_, high) = bar.get_segments()[0]
        found.append((x, y, round(low, 6), round(high, 6)))
    return sorted(found)


class Drawing(unittest.TestCase):
    def test_intervals_and_bounds(self):
        axes = flatline.plot(ROWS)
        # The arrow of a bound points down from it.
        self.assertEqual(bars(axes), [(1, 100, 80, 120), (2, 10, 5, 20), (3, 50, 0.05, 90), (4, 3, 1.8, 3)])
        hollow = [c.lines[0].get_xdata()[0] for c in axes.containers if c.lines[0].get_markerfacecolor() == "white"]
        self.assertEqual(hollow, [4])
        self.assertEqual(axes.get_ylim()[0], 3 / 8, "a long bar must not stretch the axis")
        self.assertEqual((axes.get_xscale(), axes.get_yscale()), ("log", "log"))
        self.assertEqual([text.get_text() for text in axes.get_legend().get_texts()], ["a", "b"])
        self.assertEqual(axes.get_ylabel(), "false alarms per node per month")

    def test_the_front_stands_out(self):
        axes = flatline.plot(ROWS)
        strong = [c.lines[0].get_xdata()[0] for c in axes.containers if c.lines[0].get_alpha() == 1]
        self.assertEqual(strong, [1, 2, 4])
        joined = [(tuple(line.get_xdata()), line.get_linestyle()) for line in axes.lines if len(line.get_xdata()) == 2]
        self.assertEqual(joined, [((1, 2), "-"), ((2, 4), "--")])

    def test_curves_keep_detectors_intervals_and_conditions_apart(self):
        rows = [{"kind": kind, "loss": loss, "interval_s": interval, f"{kind}.margin_s": margin,
                 **row(kind, interval + margin, *rate)}
                for kind in "ab" for loss in (0.01, 0.1) for interval in (1, 2)
                for margin, rate in ((9, (None, None, 0.01)), (1, (loss * 1e4, loss * 5e3, loss * 2e4)))]
        panels = flatline.curves(rows, within=5, at_most=1)
        self.assertEqual([axes.get_title("left") for axes in panels],
                         ["a, loss 0.01", "a, loss 0.1", "b, loss 0.01", "b, loss 0.1"])
        axes = panels[0]
        self.assertEqual([text.get_text() for text in axes.get_legend().get_texts()], ["every 1 s", "every 2 s"])
        self.assertEqual([line.get_xydata().tolist() for line in axes.lines],
                         [[[2, 100], [10, 0.01]], [[3, 100], [11, 0.01]]])
        self.assertEqual(sorted(text.get_text() for text in axes.texts), ["1 s", "1 s", "9 s", "9 s"])
        boxes = [text.get_window_extent() for text in axes.texts]
        self.assertEqual([box.count_overlaps(boxes) for box in boxes], [1] * 4, "no value covers another")
        band, points, _, _, corner = axes.collections
        self.assertEqual({y for x, y in band.get_paths()[0].vertices if x == 2}, {50, 200})
        self.assertEqual(points.get_facecolors()[1].tolist(), [1, 1, 1, 1], "a bound is hollow")
        self.assertEqual(corner.get_paths()[0].vertices.max(axis=0).tolist(), [5, 1])
        said = dict(zip((text.get_text() for text in axes.get_yticklabels()), axes.get_yticks()))
        self.assertEqual((said["once a month"], said["once a day"]), (1, 30))

    def test_curves_of_one_axis_and_of_none(self):
        rows = [{"interval_s": interval, **row("a", 2 * interval, 3, 2, 4)} for interval in (1, 2)]
        (axes,) = flatline.curves(rows)
        self.assertEqual(([text.get_text() for text in axes.texts], axes.get_legend()), (["1 s", "2 s"], None))
        self.assertGreater(len(axes.get_yticks()), 1)
        self.assertEqual(len(flatline.curves(rows[:1])), 1)

    def test_it_leaves_the_style_of_others_alone(self):
        import matplotlib

        before = dict(matplotlib.rcParams)
        flatline.plot(ROWS)
        flatline.curves(ROWS)
        self.assertEqual(dict(matplotlib.rcParams), before)
        with matplotlib.rc_context(flatline.STYLE):
            self.assertEqual(matplotlib.rcParams["axes.prop_cycle"].by_key()["color"], flatline.COLOURS)

    def test_table(self):
        table = flatline.table([ROWS[2]])
        self.assertNotIn("none_seen", table)
        # Numbers to reckon with, though nothing was seen in any row.
        self.assertEqual(table["false_alarms_per_node_month"].dtype, float)
        self.assertEqual(table["false_alarms_per_node_month"].fillna(0)[0], 0)
        self.assertEqual(table["false_alarms_per_node_month_hi"][0], 3)


if __name__ == "__main__":
    pythons.go_on_with("pandas", "matplotlib")
    sys.path.insert(0, str(Path(sys.argv.pop(1)) / "notebooks"))
    with tempfile.TemporaryDirectory(prefix="flatline-drawing-") as folder:
        os.environ.update(MPLBACKEND="agg", MPLCONFIGDIR=folder)
        import flatline

        unittest.main()
