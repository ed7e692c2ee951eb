"""Logs and replies in which products tell of the same known alarms."""

import json
from datetime import datetime, timedelta, timezone

from program import DATA

BEGIN = datetime(2026, 3, 2, 22, 10, 5, 250_000, tzinfo=timezone.utc)

# (node, seconds since BEGIN, seconds away or None, what it was)
TRUTH = [
    (3, 0, 4.5, "false"), (5, 3600, 12.25, "false"), (2, 90_000, 35.5, "false"), (7, 90_000.5, 41, "false"),
    (3, 200_000, 95, "false"), (4, 260_000, 9000, "gone"), (6, 300_000, 600, "restart"), (8, 400_000, None, "gone"),
    (5, 450_000, 21, "false"),
]
LENGTHS = [4.5, 12.25, 35.5, 41, 95, 21]

# Each product with lines for a node that is given up, one that is back, and one that has restarted. Without "restart"
# the log does not tell.
PRODUCTS = json.loads((DATA / "alarm-lines.json").read_text())


def stamp(style, at):
    date, clock = at.strftime("%Y-%m-%d"), at.strftime("%H:%M:%S")
    ms = f"{at.microsecond // 1000:03d}"
    return {
        "iso,": f"{date} {clock},{ms}", "iso.": f"{date} {clock}.{ms}", "[iso,]": f"[{date} {clock},{ms}]",
        "[isoT,]": f"[{date}T{clock},{ms}]", "isoT.Z": f"{date}T{clock}.{ms}Z", "isoT.+": f"{date}T{clock}.{ms}+00:00",
        "iso+": f"{date}T{clock}.{ms}+00:00", "iso.+": f"{date} {clock}.{ms}000+00:00",
        "slash": f"{date.replace('-', '/')} {clock}.{ms}", "slash.": f"{date.replace('-', '/')} {clock}.{ms}",
        "haproxy": f"{at.timetuple().tm_yday - 1:03d}/{at:%H%M%S}", "erlang": at.strftime("%d-%b-%Y::%H:%M:%S"),
        "klog": f"I{at:%m%d} {clock}.{ms}000", "redis": at.strftime("%d %b %Y %H:%M:%S.") + ms}[style]


def log_of(product, truth=None):
    lines = []
    for node, begin, length, what in truth or TRUTH:
        if what == "restart" and "restart" not in product:
            continue
        changes = [("down", begin)]
        if length is not None:
            changes += [("restart", begin + length)] if what == "restart" else []
            changes += [("up", begin + length)] if what != "restart" or "10.1.9." not in product["restart"] else []
        for change, at in changes:
            text = product[change] if isinstance(product[change], str) else "\n".join(product[change])
            when = stamp(product["stamp"], BEGIN + timedelta(seconds=at))
            lines.append((at, text.replace("<time>", when).replace("<n>", str(node))))
    return "".join(text + "\n" for _, text in sorted(lines, key=lambda line: line[0]))


def iso(seconds, digits=3):
    at = BEGIN + timedelta(seconds=seconds)
    return at.strftime("%Y-%m-%dT%H:%M:%S") + (f".{at.microsecond:06d}"[:digits + 1] if digits else "") + "Z"


def event(node, seconds, reason, component, **more):
    """As `kubectl get events -o json` has it."""
    return {"apiVersion": "v1", "kind": "Event", "count": 1, "eventTime": None, "firstTimestamp": iso(seconds, 0),
            "lastTimestamp": iso(seconds, 0), "involvedObject": {"kind": "Node", "name": f"node-{node}"},
            "message": f"Node node-{node} status is now: {reason}", "metadata": {"name": f"node-{node}.{seconds}"},
            "reason": reason, "source": {"component": component}, "type": "Normal", **more}


def node(number, seconds, status, **more):
    """As `kubectl get nodes -o json` has it."""
    return {"apiVersion": "v1", "kind": "Node", "spec": more,
            "metadata": {"name": f"node-{number}", "labels": {"topology.kubernetes.io/zone": f"z{number % 3}"}},
            "status": {"conditions": [{"type": "Ready", "status": status, "lastTransitionTime": iso(seconds, 0)}]}}


def answer(result, kind="matrix"):
    return json.dumps({"status": "success", "data": {"resultType": kind, "result": result}}) + "\n"
