"""The trial of a real HAProxy on a lossy link, and what flatline expects for each of its records."""

import gzip
import json
import math
import subprocess
import tempfile
from pathlib import Path

TRIAL = Path(__file__).resolve().parents[1] / "data" / "trials" / "haproxy-checks.json.gz"
SERVERS, HOURS = 10, 48


def records():
    return json.loads(gzip.decompress(TRIAL.read_bytes()))["records"]


def expected(flatline, record):
    """The DOWN marks that flatline expects in the time of the record."""
    values = {"nodes": SERVERS, "duration": f"{HOURS}h", "machines": "calm",
              "exchange": {"tcp": "connect", "http": "request"}[record["check"]],
              **{key: record[key] for key in ("loss", "fall", "rise")},
              **{key: f"{record[key + '_s']}s" for key in ("inter", "timeout_check", "timeout_connect")}}
    settings = [word for key, value in values.items() for word in ("--set", f"{key}={value}")]
    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run([flatline, "run", "haproxy", *settings, "--format", "json", "-q", "--no-detection-csv",
                               "--out", folder + "/out"], check=True, capture_output=True, text=True)
    return json.loads(done.stdout)[0]["mistakes"] * record["server_seconds"] / (SERVERS * HOURS * 3600)


def agrees(count, expected_count):
    """Tolerance: 30 % for the model, and 3 standard deviations for the count."""
    return abs(count - expected_count) <= 0.3 * expected_count + 3 * math.sqrt(expected_count + 1)
