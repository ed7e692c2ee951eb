"""Trials of a real Apache Pekko cluster under loss and cuts, and what the products of Akka expect of them."""

import gzip
import json
import math

from cut_links import are_near, counted
from program import DATA


def records():
    return json.loads(gzip.decompress((DATA / "trials/pekko.json.gz").read_bytes()))["records"]


def expected(flatline, record, pair_hours=300):
    """The marks that the simulation has in the time of the trial."""
    nodes, cut, delay = record["nodes"], record["cut"], record["delay"]
    is_cluster = record["product"] == "akka"
    pairs = record["pairs"] if is_cluster else nodes
    runs = math.ceil(pair_hours / (5 if cut else 1) / pairs / record["hours"])
    settings = {"nodes": nodes, "acceptable-heartbeat-pause": f"{record['pause_s']}s", "/link/loss": record["loss"],
                "/link/delay": {"lognormal": {"median": f"{delay['median_s']}s", "sigma": delay["sigma"]}},
                "/faults": [{"partition": {"a": "member/1", "b": "others", "at": "0.37s", "every": f"{cut['every_s']}s",
                                           "length": f"{cut['length_s']}s"}}] if cut else [],
                "duration": f"{round(3600 * record['hours'])}s", "warm_up": "45s", "replications": runs}
    if is_cluster:
        settings["monitored-by-nr-of-members"] = nodes - 1
    return counted(flatline, record["product"], settings, "suspected") * record["pairs"] / pairs / runs


def agrees(record, marks):
    return are_near(record["marks"], marks)
