"""Tables IV, V and VII of the Lifeguard paper beside what flatline simulates.

Dadgar, Phillips and Currey, "Lifeguard: local health awareness for more accurate failure detection", 2017, ran 128
Consul agents on one machine and blocked some of them in step: so many (C), for so long (D), with so long in between (I).
The same combinations are simulated here, each for two minutes after 15 s of quiet.
"""

import concurrent.futures
import csv
import itertools
import json
import os
import pathlib
import subprocess
import tempfile

BLOCKED = (1, 4, 8, 12, 16, 20, 24, 28, 32)
LENGTHS = (128, 512, 2048, 8192, 16384, 32768)  # ms
GAPS = (1, 4, 16, 64, 256, 1024, 4096, 16384)  # ms
MOST = 8  # times slower does a member probe that mistrusts itself

# alpha, beta, and the most that a member slows down
SWIM = (5, 1, 1)
PARTS = {"SWIM": SWIM, "LHA-Probe": (5, 1, MOST), "LHA-Suspicion": (5, 6, 1), "Lifeguard": (5, 6, MOST)}
PAIRS = [(alpha, beta) for alpha in (2, 4, 5) for beta in (2, 4, 6)]

PAPER_ALARMS = {"SWIM": (339002, 1326), "LHA-Probe": (229574, 436), "LHA-Suspicion": (10174, 89),
                "Lifeguard": (5193, 25)}
PAPER_TIMES = {"SWIM": (12.44, 16.96, 19.40, 12.90, 16.93, 20.17),
               "LHA-Probe": (12.42, 17.75, 20.10, 12.90, 17.98, 20.56),
               "LHA-Suspicion": (12.42, 17.47, 25.41, 12.89, 17.33, 23.80),
               "Lifeguard": (12.45, 17.90, 21.20, 12.91, 18.05, 21.68)}
PAPER_TUNED = {"first, median": (53.14, 54.10, 54.34, 82.96, 83.04, 83.12, 99.76, 99.52, 100.08),
               "all, median": (55.12, 56.28, 56.74, 84.42, 84.03, 84.42, 99.92, 99.61, 100.08),
               "false alarms": (98.37, 43.64, 24.16, 37.72, 8.04, 3.18, 26.61, 5.43, 1.53)}


def agents(count):
    return [f"agent/{i}" for i in range(count)]


def memberlist(setting):
    alpha, beta, most = setting
    return {"memberlist": {"members": "agent", "suspicion_mult": alpha, "suspicion_max_timeout_mult": beta,
                           "awareness_max_multiplier": most}}


class Experiments:
    def __init__(self, flatline, replications, quick):
        self.flatline, self.replications, self.quick = flatline, replications, quick

    def results(self, setting, tables, **scenario):
        """Tables of a run with 128 agents on a loopback."""
        document = {"name": "lifeguard", "nodes": {"agent": 128}, "link": {"delay": {"uniform": ["50us", "200us"]}},
                    "warm_up": "0s", "replications": self.replications, "watch": memberlist(setting),
                    "down_to": "none", **scenario}
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, "scenario.json")
            path.write_text(json.dumps(document), encoding="utf-8")
            subprocess.run([self.flatline, "run", path, "--quiet", "--jobs", "1", "--out", folder + "/results"],
                           check=True, stdout=subprocess.DEVNULL)
            found = []
            for table in tables:
                with open(f"{folder}/results/{table}.csv", newline="", encoding="utf-8") as file:
                    found.append([row for row in csv.DictReader(file) if "state" in row])
            return found

    def alarms_of(self, setting, blocked, length, gap):
        """Of one experiment: how often an agent found by itself that one was dead which was not blocked, and how often
        one did that was not blocked itself. Sends and receives wait, timers run on."""
        fault = {"hold_up": {"from": agents(blocked), "to": "agent", "both_ways": True, "at": "15s",
                             "every": f"{length + gap}ms", "length": f"{length}ms"}}
        cells, mistakes = self.results(setting, ("cells", "mistakes"), duration="135s", faults=[fault])
        is_healthy = lambda agent: int(agent.split("/")[1]) >= blocked
        wrong = [row for row in mistakes if is_healthy(row["monitored"])]
        # What healthy agents hold they may have been told: who was the first has found it.
        healthy = sum(row["state"] == "first" and is_healthy(row["monitor"]) for row in wrong)
        # While an agent is blocked nobody tells it anything.
        cut_off = lambda row: (float(row["start"]) - 15) * 1000 % (length + gap) < length
        alone = sum(row["state"] == "dead" and not is_healthy(row["monitor"]) and cut_off(row) for row in wrong)
        # Of very many only the first are listed.
        total = sum(int(row["mistakes"]) for row in cells if row["state"] == "dead")
        listed = sum(row["state"] == "dead" for row in mistakes)
        return alone * max(1, total / max(1, listed)) + healthy, healthy

    def alarms(self, setting):
        """The same of all experiments together."""
        step = 3 if self.quick else 1
        experiments = itertools.product(BLOCKED[::step], LENGTHS, GAPS[::step])
        with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
            found = list(pool.map(lambda one: self.alarms_of(setting, *one), experiments))
        return tuple(round(sum(column)) for column in zip(*found))

    def times(self, setting):
        """Until the first, and all, hold a dead agent dead: median, 99 %, 99.9 %."""
        waves = [{"crash": {"nodes": agents(count), "at": f"{5 * i}m{10 + 7.3 * i:.1f}s", "every": "2701.37s",
                            "recover_after": "100s"}} for i, count in enumerate(BLOCKED)]
        cells, = self.results(setting, ("cells",), duration="6h" if self.quick else "48h", faults=waves)
        found = {row["state"]: row for row in cells}
        return tuple(float(found[state][f"detection_time_{part}_s"])
                     for state in ("first", "all") for part in ("p50", "p99", "p999"))


NOTES = """In both, each part of Lifeguard prevents false alarms, and both parts together by far the most. The numbers differ for three reasons:

- A blocked agent of the paper waits in its own call to send, with one probe under way. Here it goes on probing once a second and suspects \
more members. Slower probing (LHA-Probe) therefore prevents more.
- The paper's agents shared 16 cores, which may explain its false alarms at healthy members. Here each has its own processor.
- In today's memberlist a failed probe does not count against the member's own health if its helpers answered. The paper's *buddy system* \
cannot be switched off, so all rows include it."""


def compare(page, lab, quick):
    experiments = Experiments(lab.flatline, 1, quick)
    alarms = {name: experiments.alarms(setting) for name, setting in PARTS.items()}
    times = {name: experiments.times(setting) for name, setting in PARTS.items()}
    page.heading("Lifeguard's tables")
    page.text("128 Consul agents, some of which are blocked at the same time (Dadgar, Phillips and Currey, 2017). Each cell says paper / flatline. "
              "The paper adds up ten repetitions, flatline runs one" +
              (" with an eighth of the combinations." if quick else "."))

    def share(of, name):
        return f"{of[name][0]:,} ({100 * of[name][0] / of['SWIM'][0]:.3g} %)"
    head = ["", "false alarms (share of SWIM's)", "at healthy members", "first knows of a crash: median, 99 %", "all know: median, 99 %"]
    page.table(head, [[name, f"{share(PAPER_ALARMS, name)} / {share(alarms, name)}", f"{PAPER_ALARMS[name][1]:,} / {alarms[name][1]:,}",
                       *(" / ".join(f"{of[name][at]:.2f}, {of[name][at + 1]:.2f} s" for of in (PAPER_TIMES, times)) for at in (0, 3))]
                      for name in PARTS])

    page.text("The slowest cases differ most with LHA-Suspicion: the first knows of 99.9 % of the crashes within "
              f"{PAPER_TIMES['LHA-Suspicion'][2]:.1f} s in the paper, and {times['LHA-Suspicion'][2]:.1f} s here.")
    page.text("Lifeguard with other suspicion timeouts (`suspicion_mult`, `suspicion_max_timeout_mult`), in % of SWIM:")
    tuned = [experiments.alarms((*pair, MOST)) + experiments.times((*pair, MOST)) for pair in PAIRS]
    base = alarms["SWIM"] + times["SWIM"]
    at = {"first, median": 2, "all, median": 5, "false alarms": 0}
    page.table([""] + [f"{alpha}, {beta}" for alpha, beta in PAIRS],
               [[name, *(f"{paper:.3g}/{100 * one[at[name]] / base[at[name]]:.3g}" for paper, one in zip(PAPER_TUNED[name], tuned))]
                for name in at])
    page.text(NOTES)
