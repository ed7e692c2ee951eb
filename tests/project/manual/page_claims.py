"""What the pages of the manual claim beyond their figures, as conditions on what their commands said and left behind.

Each runs with a fixed seed, so that it either holds or does not. Bounds are wide enough for another seed and for
another release of a product's assumptions, and narrow enough for the advice to be wrong outside them.
"""

import csv
import json
import re
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "scenarios"))
import claims as of_scenarios
from rows import Rows, near

SOURCE = Path(__file__).resolve().parents[3]
UNITS = {"ms": 0.001, "s": 1, "min": 60, "h": 3600}


def number(text):
    """Of a cell: "23 (11 to 46)" is 23, "none" is 0, "5 min 42 s" is 342."""
    if text.startswith("none"):
        return 0.0
    parts = re.findall(r"([\d.,]+)(?: (ms|s|min|h)\b)?", text.split(" (")[0])
    return sum(float(value.replace(",", "")) * UNITS.get(unit, 1) for value, unit in parts)


class Reader:
    """What the reader of a page sees: the folder, and what each command said."""

    def __init__(self, folder, said, environment):
        self.folder, self.said, self.environment = folder, said, environment

    def text(self, words):
        """What the first command with these words printed."""
        return next(text for command, text in self.said if words in command)

    def data(self, words):
        """What the first command with these words tells scripts."""
        command = next(command for command, _ in self.said if words in command)
        done = subprocess.run(["bash", "-c", command.rstrip() + " --format json"], cwd=self.folder,
                              env=self.environment, capture_output=True, text=True, check=False)
        return json.loads(done.stdout)

    def table(self, words):
        """The rows of a command with --axis: (noticed after, survives, false alarms) by the value."""
        return {next(iter(row.values())): (row["noticed_after_s"], row["survives_s"], row["false_alarms_per_month"])
                for row in self.data(words)}

    def rows(self, name):
        with open(self.folder / "results" / name / "cells.csv", encoding="utf-8") as file:
            return Rows(list(csv.DictReader(file)))


def kubernetes(reader):
    for words in ("--survives 45s", "--seen"):
        answer = reader.data(words)
        grace = answer["setting"]["node-monitor-grace-period"]
        yield f"{words} names {grace}: 60 s", (grace, answer["verdict"]) in (("60s", "met"), ("1m", "met"))
    late, now = answer["detection_time_s"]["mean"], answer["now"]["detection_time_mean_s"]
    yield f"a dead node is noticed {late - now:.1f} s later at 60 s than at 50 s: 10", near(late - now, 10, 0.5)


def cassandra(reader):
    usual = reader.table("--axis phi_convict_threshold=8,10,12,16")
    (soon, short, _), (late, long, _) = usual["8"], usual["12"]
    yield f"phi 8 takes {soon} s, 12 {late} s: some 20 and some 30", near(soon, 20, 2.5) and near(late, 30, 3)
    yield f"8 survives {short} s and 12 {long} s: less than 20, and more than 25", short < 20 and long > 25


def own_cluster(reader):
    yield "the US is the worst group", "the worst group, us" in reader.text("sweep zones.json --summary")
    careful = json.loads((reader.folder / "results/two-zones/conclusion.json").read_text())
    us, eu = (group["false_alarms_per_node_month"] for group in careful["groups"])
    yield f"with headroom, the US has {us} a month and Europe {eu}", 1 > us > eu
    yield "the choice has the whole headroom", careful["choice"]["headroom"] == 1.5


def consul(reader):
    rows = reader.rows("consul")
    yield from of_scenarios.CLAIMS["members-without-cpu"].check(rows)
    page = (SOURCE / "docs/guide/consul.md").read_text(encoding="utf-8")
    starved = rows.all(state="majority", **{"/faults/0/stall/length/lognormal/median_s": 3})
    for row, changed in zip(starved, ("none", "`probe_timeout", "`gossip_nodes", "`suspicion_mult", "`probe_interval")):
        cells = f"| {row['mistakes']} | {float(row['detection_time_mean_s']):.0f} s |"
        yield f"{changed}: {cells}", any(line.startswith(f"| {changed}") and cells in line
                                         for line in page.splitlines())
    with open(reader.folder / "results/consul/mistakes.csv", encoding="utf-8") as file:
        wrong = {row["monitored"].split("/")[0] for row in csv.DictReader(file) if row["state"] == "majority"}
    yield f"most members hold these for failed: {wrong}, busy ones alone", wrong == {"busy"}


def elections(reader):
    setting = reader.data("tune etcd --survives")["setting"]
    yield f"one data centre: {setting} is 2500", setting == {"heartbeat-interval": "250", "election-timeout": "2500"}
    ocean = reader.table("delay=75ms")
    (soon, short, _), (late, long, _) = ocean["1000"], ocean["1500"]
    yield f"across an ocean, 1500 survives {long} s and 1000 {short} s", long > 1.3 * short
    yield f"and a leader is replaced {late - soon:.1f} s later: about one", 0.5 < late - soon < 1.3
    rows = reader.rows("my-raft")
    own = [rows.mistakes(state="replaced", election_timeout_s=timeout) for timeout in (0.15, 0.3, 1)]
    yield f"own Raft: {own} needless elections, fewer with each longer timeout", own == sorted(own, reverse=True)


def redis_sentinel(reader):
    usual = reader.table("--axis down-after-milliseconds")
    yield f"500 takes {usual['500'][0]} s on average: 2", near(usual["500"][0], 2, 0.3)
    yield f"5000 takes {usual['5000'][0]} s: less than 8", usual["5000"][0] < 7


def known_product(reader):
    answer = reader.data("--survives azure-maintenance")
    yield f"it keeps {answer['setting']}", answer["setting"]["sessionTimeout"] == "30000"
    yield f"that survives {answer['survives_s']} s: more than the 10 s of the maintenance", answer["survives_s"] > 10
    counted = [alarms for _, _, alarms in reader.table('--seen "3/week per cluster"').values()]
    yield (f"false alarms by timeout: {counted}; three a week are 13 a month, and a longer timeout makes fewer",
           near(counted[0], 13, 0.5) and counted == sorted(counted, reverse=True) and counted[-1] < counted[0] / 4)


def flapping(reader):
    rows = json.loads((reader.folder / "results/causes/answer.json").read_text(encoding="utf-8"))
    short, long = (next(row for row in rows if row["label"] == label and row["without"] is None)
                   for label in ("3 s", "5 s"))
    kept = {cause: long[f"mistakes_by_{cause}"] / short[f"mistakes_by_{cause}"]
            for cause in ("loss", "sender_stall", "overload")}
    yield (f"what remains at 5 s of each cause: {kept}; none, less than half, nearly all",
           kept["loss"] == 0 and 0.2 < kept["sender_stall"] < 0.5 and kept["overload"] > 0.8)


def results_page(reader):
    rows = reader.rows("database")
    most = {timeout: float(rows.one(interval_s=0.25, timeout_s=timeout)["mistake_rate_per_hour_hi"]) * 168
            for timeout in (3, 4)}
    yield (f"most false alarms of a node and week by timeout: {most}; only 4 s surely keeps once a week",
           most[4] <= 1 < most[3])


def who_watches(reader):
    rows = reader.rows("watch")
    def way(label, watch, state):
        (row,) = [row for row in rows.all(label=label, state=state) if row["watch"].startswith(watch)]
        return float(row["detection_time_mean_s"]), float(row["messages_per_s"])
    one, fewest = way("fixed_timeout", "push", "suspected")
    all_know, most = way("fixed_timeout", "all_to_all", "majority")
    yield f"{most} messages a second against {fewest}: some fifty times as many", near(most / fewest, 49, 2)
    yield f"one monitor knows after {one} s, most of all nodes after {all_know}: no sooner", near(one, all_know, 0.1)
    swim, gossip = (way(label, label, "majority")[0] for label in ("memberlist", "gossip"))
    yield f"SWIM takes {swim} s, twice as long, and gossip {gossip}", near(swim / one, 2, 0.3) and gossip > 1.5 * swim
    needless = {votes: reader.rows("quorum").mistakes(state="acted", votes=votes) for votes in (1, 5)}
    yield f"needless failovers by votes: {needless}; more than half remain", needless[5] > 0.5 * needless[1]


def research(reader):
    rows = reader.rows("paper")
    def at(detector, seconds, column):
        """Of the setting that comes nearest to this mean detection time."""
        row = min(rows.all(label=detector), key=lambda row: abs(float(row["detection_time_mean_s"]) - seconds))
        return float(row[column])
    detectors = ("nfd_e", "phi_normal", "bertier")
    for seconds in (0.025, 0.032):
        counts = [at(detector, seconds, "mistakes") for detector in detectors]
        yield f"at {1000 * seconds:g} ms they err {counts} times: Chen least, Bertier most", counts == sorted(counts)
    chen, phi, bertier = (at(detector, 0.1, "query_accuracy") for detector in detectors)
    yield f"at 100 ms Bertier has the best accuracy: {bertier}, {phi}, {chen}", bertier > max(chen, phi)
    chen, phi = (at(detector, 0.092, "detection_time_p99_s") for detector in detectors[:2])
    yield f"one case of a hundred takes phi {phi} s, and Chen {chen} s: far longer", phi > 3 * chen


def recording(reader):
    told = " ".join(reader.text("flatline fit").split())
    delay, stall = (number(re.search(words + r" ([\d.]+ [mu]?s)", told)[1])
                    for words in ("the slowest", r"sender stalled \d+ times, for up to"))
    yield f"the host pauses for {stall} s, and the network takes {delay} s at most", stall > 0.5 and delay < 0.003


def ci(reader):
    yield "the setting holds", "Held: " in reader.text("flatline check sentinel.conf --within")
    yield "the change fails and ends with 10", reader.text("flatline check sentinel.conf --against").endswith(" 10\n")
    yield "the outages break the limit", reader.text("--evidence").startswith("Broken: ")
    yield "the scenario meets its targets", reader.text("flatline check detection.json").startswith("Held: ")
    yield "its change ends with 10", reader.text("flatline check detection.json --against").endswith("exit code 10\n")


CLAIMS = {"RESULTS": results_page, "RECORDING": recording, "kubernetes": kubernetes, "cassandra": cassandra,
          "consul": consul, "elections": elections, "redis-sentinel": redis_sentinel, "known-product": known_product,
          "alarms": flapping, "who-watches": who_watches, "research": research, "ci": ci,
          "your-own-cluster": own_cluster}
