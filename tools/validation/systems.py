"""Real systems that were killed, frozen or cut off, and the same simulated."""

import collections
import gzip
import json
import statistics

from lab import TRIALS, crashes, crashes_in_turn


def trials(name):
    with gzip.open(TRIALS / f"{name}.json.gz") as file:
        return json.load(file)["trials"]


def memberlist(page, lab):
    page.note("memberlist", "version 0.2.2 with its LAN profile, on a virtual clock. A member is killed. Consul and Serf use it.")
    runs = collections.defaultdict(list)
    for trial in trials("memberlist"):
        runs[trial["run"]].append(trial)

    def run(members, loss, faults, **settings):
        return lab.run({"memberlist": {"members": "member", **settings}}, {"member": members}, duration="20h",
                       link={"delay": {"uniform": ["100us", "500us"]}, "loss": loss}, faults=faults)

    page.heading("Memberlist in detail")
    for name, members, loss in (("crash_8_0", 8, 0), ("crash_32_0", 32, 0), ("crash_32_0.3", 32, 0.3)):
        results = run(members, loss, [crashes("member", f"{members}m", "30s")])
        what = f"{members} members" + (f", {100 * loss:.0f} % loss" if loss else "")
        for state, key, knows in (("first", "first_ms", "the first knows"), ("all", "last_ms", "all know")):
            real = [trial[key] / 1000 for trial in runs[name]]
            page.time("memberlist", f"{what}: {knows}", real, results, state)
            if (name, state) == ("crash_32_0", "all"):
                page.picture("Time until all of 32 members know of a crash", real, results, state)

    page.text("False alarms on links that lose packets, among 32 living members. Wrong removals come in groups, so their counts scatter.")
    lines = []
    for name, loss, without_tcp in (("fp_0.1_on", 0.1, False), ("fp_0.3_on", 0.3, False), ("fp_0.3_off", 0.3, True)):
        results = run(32, loss, [], disable_tcp_pings=without_tcp)
        hours = sum(trial["member_minutes"] for trial in runs[name]) / 60
        suspected, dead = (sum(trial.get(key, 0) for trial in runs[name]) for key in ("suspect", "members_declared_dead"))
        lines.append([f"{100 * loss:.0f} %{', no second try over tcp' if without_tcp else ''}", f"{suspected / hours:.1f}",
                      f"{results.value('first', 'suspicions_per_member_hour'):.1f}", str(dead),
                      f"{results.value('first', 'mistakes') / (32 * 20) * hours:.1f}"])
    page.table(["loss", "suspicions per member and hour, real", "simulated", "declared dead in 21 member-hours, real", "simulated"], lines)

    stalled = []
    for length in (5, 8, 10):
        found = [trial for name, some in runs.items() if name.startswith("slow_") and name.endswith(f"_{length}_a8_s6")
                 for trial in some]
        dead = sum(trial["dead_first_ms"] > 0 for trial in found)
        # One member after the other, each at another place between two probes.
        stalls = [{"stall": {"node": f"member/{i}", "at": f"{100 * i + 50 + 0.0309 * i:.4f}s", "every": "3200.618s",
                             "length": f"{length}s"}} for i in range(32)]
        results = run(32, 0, stalls)
        count = 32 * (20 * 3600 / 3200.618)
        stalled.append(f"{length} s {dead} of {len(found)} (simulated: {results.value('first', 'mistakes') / count * 100:.0f} %)")
    page.text(f"Living members that were declared dead because they paused: for {', for '.join(stalled)}.")


def haproxy(page, lab):
    page.note("HAProxy", "version 2.6 with `fall 3`. A killed process leaves a host that refuses connections. A frozen or cut-off one is "
              "silent.")
    seen = collections.defaultdict(list)
    for trial in trials("haproxy"):
        if trial["down_ms"] is not None:  # A tcp check never sees a frozen server.
            seen[trial["inter_ms"], trial["failure"] == "killed"].append(trial["down_ms"] / 1000)
    for (inter, closed), real in sorted(seen.items()):
        checks = {"from": "balancer", "to": "server", "interval": f"{inter}ms", "timeout": f"{inter}ms",
                  "next": "after_reply", "fall": 3, "rise": 2}
        results = lab.run({"pull": checks}, {"server": 40, "balancer": 1}, duration="4h", link={"delay": "100us"},
                          faults=[crashes("server", "10m", "1m", notice="closed" if closed else "none")])
        if closed:
            page.note("HAProxy", f"with `inter {inter}`, a killed server is DOWN after {statistics.mean(real):.2f} s on average, "
                      f"and after {results.value('suspected', 'crash_detection_time_mean_s'):.2f} s in flatline.")
        else:
            page.time("HAProxy", f"`inter {inter}`, silent", real, results, "suspected")


def etcd(page, lab):
    seen, late = collections.defaultdict(list), [0, 0]
    for trial in trials("etcd"):
        if trial["cpu_stall_max_ms"] < trial["heartbeat_ms"] / 2:
            seen[trial["heartbeat_ms"], trial["election_ms"]].append(trial)
    for (heartbeat, election), some in sorted(seen.items()):
        raft = {"members": "etcd", "heartbeat_interval": f"{heartbeat}ms", "election_timeout": f"{election}ms", "pre_vote": False}
        results = lab.run({"raft": raft}, {"etcd": 3}, duration="60h", link={"delay": {"uniform": ["50us", "200us"]}},
                          faults=crashes_in_turn("etcd", 3, 20, 8))
        for what, key, state in (("first candidate", "first_candidacy_ms", "first"),
                                 ("all follow a new leader", "all_report_ms", "replaced")):
            page.time("etcd", f"timeout {election} ms: {what}", [trial[key] / 1000 for trial in some], results, state)
        late[0] += sum(trial["terms_used"] > 1 for trial in some)
        late[1] += results.value("replaced", "more_than_one_term_ratio") * len(some)
    count = sum(map(len, seen.values()))
    page.note("etcd", f"version 3.4.23, three members. The leader is killed or stopped. {100 * late[0] / count:.1f} % of {count} real elections "
              f"and {100 * late[1] / count:.1f} % of the simulated ones took more than one term: a follower that heard the old leader recently "
              "ignores the first candidate.")


def zookeeper(page, lab):
    page.note("ZooKeeper", "version 3.8, one server. A client is killed, and the time runs until its session ends. Its last ping can be a "
              "third of the timeout older than the crash, so the session often ends before the timeout has passed.")
    seen = collections.defaultdict(list)
    for trial in trials("zookeeper"):
        if trial["cpu_stall_max_ms"] <= 250:
            seen[trial["tick_ms"], trial["timeout_ms"]].append(trial["detect_ms"] / 1000)
    for (tick, timeout), real in sorted(seen.items()):
        session = {"clients": "app", "servers": "zk", "tick": f"{tick}ms", "timeout": f"{timeout}ms"}
        results = lab.run({"session": session}, {"app": 40, "zk": 1}, duration="12h", link={"delay": "100us"},
                          faults=[crashes("app", "10m", "1m")])
        page.time("ZooKeeper", f"tick {tick / 1000:g} s, timeout {timeout / 1000:g} s", real, results, "acted")


def keepalived(page, lab):
    page.note("keepalived", "version 2.2.7, three routers with priorities 150, 100 and 50 and `advert_int 1`. The master is killed, and the "
              "time runs until another router has the address.")
    vrrp = {"members": "router", "priority": 150, "priority_step": 50}
    for version in (2, 3):
        real = [trial["to_master_ms"] / 1000 for trial in trials("keepalived")
                if trial["vrrp_version"] == version and trial["killed"] == "parent and VRRP child" and trial["stall_ms"] <= 100]
        results = lab.run({"vrrp": {**vrrp, "version": f"v{version}"}}, {"router": 3}, duration="1000h", link={"delay": "100us"},
                          faults=[crashes("router/0", "30m", "15s")])
        page.time("keepalived", f"VRRP version {version}", real, results, "replaced")


def corosync(page, lab):
    page.note("corosync", "version 3.1.7, three nodes. One is killed or cut off, and the time runs until all others have a new membership. "
              "That takes up to 2.2 times the timeout, which is `token` plus 650 ms for the third node.")
    for token in (1000, 3000):
        real = [trial["membership_all_ms"] / 1000 for trial in trials("corosync")
                if trial["token_ms"] == token and trial["stall_ms"] <= 250]
        results = lab.run({"totem": {"members": "node", "token": f"{token}ms"}}, {"node": 3}, duration="500h", link={"delay": "100us"},
                          faults=[crashes("node", "1h", "30s")])
        page.time("corosync", f"`token: {token}`", real, results, "all")


def sentinel(page, lab):
    page.note("Redis Sentinel", "version 7.0.15, three sentinels, quorum 2, `down-after-milliseconds 2000`. The master is frozen.")
    some = trials("sentinel")
    quorum = {"monitors": "sentinel", "of": "master", "votes": 2, "timeout": "2s"}
    results = lab.run({"quorum": quorum}, {"sentinel": 3, "master": 1}, duration="60h", link={"delay": "50us"},
                      faults=[crashes("master", "1m", "15s")])
    page.time("Redis Sentinel", "SDOWN, of each", [each / 1000 for trial in some for each in trial["suspected_ms"]], results, "suspected")
    page.time("Redis Sentinel", "ODOWN, of the first", [trial["dead_ms"] / 1000 for trial in some], results, "first")
    page.time("Redis Sentinel", "another master", [trial["switched_ms"] / 1000 for trial in some], results, "acted")


def erlang(page, lab):
    page.note("Erlang", "OTP 25 with `net_ticktime 8`. A node is frozen, and the time runs until another reports `nodedown`. Nodes check "
              "four times per `net_ticktime`, so the result varies by a quarter.")
    frozen = [trial["down_ms"] / 1000 for trial in trials("erlang") if trial["failure"] == "frozen" and trial["stall_ms"] <= 250]
    push = {"push": {"from": "node", "to": "node", "interval": "2s"}}
    results = lab.run(push, {"node": 100}, duration="10m", link={"delay": "100us"},
                      detectors=[{"fixed_timeout": {"timeout": "8s"}, "check_every": "2s"}])
    page.time("Erlang", "frozen, until `nodedown`", frozen, results, "suspected")


def patroni(page, lab):
    # For two minutes after a pause of the host, etcd kept its leases for too long.
    some = [trial for trial in trials("patroni") if trial["after_pause_s"] >= 150]

    def run(promotion, faults):
        lease = {"holders": "db", "grantors": "etcd", "ttl": "30s", "renew_every": "10s", "give_up_after": "20s",
                 "tells_when_free": True, "promotion": promotion}
        return lab.run({"lease": lease}, {"db": 2, "etcd": 1}, duration="20d", link={"delay": "100us"}, faults=faults)

    for failure, promotion in (("killed", "400ms"), ("silent", "2400ms")):
        real = [trial["written_ms"] / 1000 for trial in some if trial["failure"] == failure]
        results = run(promotion, crashes_in_turn("db", 2, 120, 60))
        page.time("Patroni", f"the old primary is {failure}", real, results, "replaced")

    cuts = [{"partition": {"a": f"db/{i}", "b": "etcd", "at": f"{120 * i + 60}s", "every": "240.0309s", "length": "60s"}}
            for i in range(2)]
    results = run("400ms", cuts)
    gaps = [(trial["written_ms"] - trial["stopped_ms"]) / 1000 for trial in some if trial["failure"] == "cut"]
    page.note("Patroni", "version 3.0 with one etcd, `ttl 30`, `loop_wait 10` and `retry_timeout 10`. The time runs until another primary "
              f"accepts writes. If the old one is cut off from etcd, nobody accepts writes for {statistics.mean(gaps):.1f} s (simulated: "
              f"{results.value('replaced', 'mistake_duration_mean_s'):.1f} s). Two do so at the same time for "
              f"{results.value('replaced', 'lease_overlap_s'):g} s in 20 simulated days.")


ALL = (memberlist, haproxy, etcd, zookeeper, keepalived, corosync, sentinel, erlang, patroni)
