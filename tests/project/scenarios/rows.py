"""Rows of cells.csv, found by what was set."""


class Rows:
    """The rows of a sweep, to be found by the value of a column (any label before a parameter)."""

    def __init__(self, rows):
        self.rows = rows

    @staticmethod
    def value(row, name):
        """A text or number; the only column called `name` or ending in `.name` that has a value."""
        for key, text in row.items():
            if text != "" and (key == name or key.endswith("." + name)):
                try:
                    return float(text)
                except ValueError:
                    return text
        return None

    def all(self, **wanted):
        return [row for row in self.rows
                if all(self.value(row, name) == value for name, value in wanted.items())]

    def one(self, **wanted):
        found = self.all(**{"state": "suspected"} | wanted)
        if len(found) != 1:
            raise SystemExit(f"{len(found)} rows with {wanted}, expected one")
        return found[0]

    def mistakes(self, cause=None, **wanted):
        return int(self.one(**wanted)["mistakes" if cause is None else "mistakes_by_" + cause])

    def per_hour(self, **wanted):
        row = self.one(**wanted)
        return float(row["mistake_rate_per_hour"]) if int(row["mistakes"]) > 0 else 0.0

    def detection(self, stat="mean", **wanted):
        return float(self.one(**wanted)[f"detection_time_{stat}_s"])


def near(value, wanted, tolerance):
    return abs(value - wanted) <= tolerance
