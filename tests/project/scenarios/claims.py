"""What each shipped scenario claims in its "expect", as conditions on the rows of its sweep.

Rows come from a fixed seed, so that each condition either holds or does not; its bounds leave room
for the shortened runs and for another seed, and are those that the text gives.
"""

import collections
import json

from rows import near

# quick: settings that shorten the run; check: rows -> pairs of (text, whether it holds)
Claim = collections.namedtuple("Claim", "quick check")


def fewer(rows, times, short, long):
    """Mistakes of the timeout `short` are at least `times` those of `long`, and there are some."""
    many, few = rows.mistakes(timeout_s=short), rows.mistakes(timeout_s=long)
    return (f"{many} mistakes at {short:g} s, {few} at {long:g} s: {times} times fewer or better",
            many > 0 and many >= times * few)


def later(rows, short, long, by):
    cost = rows.detection(timeout_s=long) - rows.detection(timeout_s=short)
    return (f"{long:g} s detects {cost:.3f} s later than {short:g} s", near(cost, by, 0.02 * by))


def leader_election(rows):
    daily = 24 * rows.per_hour(timeout_s=0.3)
    yield f"{daily:.2f} needless elections per follower and day at 300 ms: 3 to 8", 3 <= daily <= 8
    yield ("most of them after a stall of the leader",
           rows.mistakes("sender_stall", timeout_s=0.3) > 0.6 * rows.mistakes(timeout_s=0.3))
    yield fewer(rows, 8, 0.3, 1)
    yield later(rows, 0.3, 1, 0.7)


def election_across_an_ocean(rows):
    def row(timeout, asks, state="first"):
        return {"state": state, "election_timeout_s": timeout, "pre_vote": "true" if asks else "false"}
    needless = {asks: [rows.mistakes(**row(timeout, asks)) for timeout in (1, 1.5, 3)] for asks in (True, False)}
    yield (f"{needless[True]} needless elections at 1, 1.5 and 3 s: at 1.5 s less than half, at 3 s one at most",
           needless[True][0] > 2 * needless[True][1] and needless[True][2] <= 1)
    yield "all after a stall of the leader", rows.mistakes("sender_stall", **row(1, True)) == needless[True][0] > 3
    yield (f"{needless[False]} if nobody asks first: at least three times as many, most after a silent line",
           needless[False][0] >= 3 * needless[True][0]
           and rows.mistakes("loss", **row(1, False)) > 0.5 * needless[False][0])
    replaced = [rows.detection(**row(timeout, True, "replaced")) for timeout in (1, 1.5, 3)]
    yield f"replaced after {replaced[0]:.2f} s at 1 s: 1.2", near(replaced[0], 1.2, 0.2)
    yield f"{replaced[1] - replaced[0]:.2f} s later at 1.5 s: 0.8", near(replaced[1] - replaced[0], 0.8, 0.3)
    yield f"{replaced[2] - replaced[0]:.2f} s later at 3 s: 2.6", near(replaced[2] - replaced[0], 2.6, 0.5)


def database_failover(rows):
    monthly = 720 * rows.per_hour(timeout_s=3)
    yield (f"{monthly:.2f} needless failovers per replica and month at 3 s: 2 to 12",
           2 <= monthly <= 12)
    yield ("mostly after stalls",
           rows.mistakes("sender_stall", timeout_s=3) > 0.6 * rows.mistakes(timeout_s=3))
    yield "10 s: less than one a month", 720 * rows.per_hour(timeout_s=10) < 1
    yield later(rows, 3, 10, 7)
    yield fewer(rows, 10, 2, 3)


def cluster_membership(rows):
    per_pair = 24 * rows.per_hour(timeout_s=5)
    yield f"{per_pair:.2f} mistakes per pair and day at 5 s: about 1", 0.5 < per_pair < 2
    yield f"{380 * per_pair:.0f} over 380 pairs: more than 100", 380 * per_pair > 100
    count = rows.mistakes(timeout_s=5)
    watched, watching = (rows.mistakes(cause, timeout_s=5) for cause in ("sender_stall", "monitor_stall"))
    yield f"nearly all {count} after a stall", watched + watching > 0.95 * count
    yield f"19 others suspect the stalled node ({watched}), and it suspects them ({watching})", near(
        watching, watched, 0.25 * watched)


def service_mesh(rows):
    yield ("at 15 s loss makes more mistakes than stalls of the proxies",
           rows.mistakes("loss", timeout_s=15) > rows.mistakes("sender_stall", timeout_s=15) > 0)
    yield fewer(rows, 4, 15, 30)
    yield fewer(rows, 5, 7.5, 15)


def worker_pool(rows):
    daily = 24 * 100 * rows.per_hour(timeout_s=15)
    yield f"{daily:.0f} needless repetitions a day at 15 s: 24 to 96", 24 <= daily <= 96
    yield ("nearly all because the worker stalled",
           rows.mistakes("sender_stall", timeout_s=15) >= 0.9 * rows.mistakes(timeout_s=15))
    yield "60 s does not end it", rows.mistakes(timeout_s=60) > 0


def monitoring(rows):
    daily = 24 * 300 * rows.per_hour(timeout_s=90)
    yield f"{daily:.0f} needless calls a day at 90 s: more than 20", daily > 20
    yield ("for lines that come back",
           rows.mistakes("loss", timeout_s=90) > 0.9 * rows.mistakes(timeout_s=90))
    yield fewer(rows, 4, 90, 300)
    yield later(rows, 90, 300, 210)
    yield fewer(rows, 15, 60, 90)


def coordinator_three_misses(rows):
    timer, loop = {"label": "timer", "timeout_s": 15}, {"label": "loop", "timeout_s": 15}
    mean = rows.detection(**loop) - rows.detection(**timer)
    worst = rows.detection("max", **loop) - rows.detection("max", **timer)
    yield f"the loop is {mean:.3f} s later in the mean: 2.5", near(mean, 2.5, 0.05)
    yield f"the loop is {worst:.3f} s later at most: 5", near(worst, 5, 0.2)
    count = rows.mistakes(**loop)
    yield f"{count} mistakes: fewer than the timer", count < 0.8 * rows.mistakes(**timer)
    yield ("as many as a timer of 16 to 18 s",
           0.9 * rows.mistakes(label="timer", timeout_s=18) <= count
           <= 1.1 * rows.mistakes(label="timer", timeout_s=16))
    yield ("at two misses the timer has more than 5 times the mistakes",
           rows.mistakes(label="timer", timeout_s=10)
           > 5 * rows.mistakes(label="loop", timeout_s=10))


def kubernetes_like(rows):
    weekly = 168 * rows.per_hour(timeout_s=40)
    yield (f"{weekly:.2f} calls a week and node at 40 s, for one drop a week",
           0.8 <= weekly <= 1.3)
    share = rows.mistakes(timeout_s=50) / rows.mistakes(timeout_s=40)
    yield f"50 s: {share:.2f} of them, about a quarter", 0.15 <= share <= 0.4
    share = rows.mistakes(timeout_s=55) / rows.mistakes(timeout_s=40)
    yield f"55 s: {share:.3f} of them, hardly any", share < 0.05
    yield ("at 20 s single losses make most mistakes",
           rows.mistakes("loss", timeout_s=20) > rows.mistakes("sender_stall", timeout_s=20))


def session_keepalive(rows):
    yield fewer(rows, 10, 10, 45)
    yield later(rows, 10, 45, 35)


def hundred_hertz(rows):
    hourly = rows.per_hour(kind="fixed_timeout", timeout_s=0.03)
    yield f"{hourly:.2f} mistakes an hour at 30 ms: 2 to 10", 2 <= hourly <= 10
    yield ("after stalls", rows.mistakes("sender_stall", timeout_s=0.03)
           >= 0.9 * rows.mistakes(timeout_s=0.03))
    yield fewer(rows, 10, 0.03, 0.1)
    yield "100 ms: 99 % within 110 ms", rows.detection("p99", timeout_s=0.1) < 0.11
    for timeout, margin in ((0.03, 0.02), (0.05, 0.04), (0.075, 0.065)):
        fixed, adaptive = rows.mistakes(timeout_s=timeout), rows.mistakes(safety_margin_s=margin)
        yield (f"NFD-E with {margin} s makes {adaptive} mistakes, a timeout of {timeout} s {fixed}",
               near(adaptive, fixed, 0.1 * fixed))


def multiples_lan(rows):
    yield "k = 1: a mistake in every other beat", near(
        rows.mistakes(interval_s=1, timeout_s=1)
        / float(rows.one(interval_s=1, timeout_s=1)["heartbeats"]), 0.5, 0.02)
    yield ("k = 2: most mistakes by loss; k = 3: none",
           rows.mistakes("loss", interval_s=1, timeout_s=2)
           > rows.mistakes("sender_stall", interval_s=1, timeout_s=2)
           and rows.mistakes("loss", interval_s=1, timeout_s=3) == 0)
    quick, slow = (rows.mistakes(interval_s=i, timeout_s=3) for i in (0.25, 1))
    yield (f"3 s: {quick} mistakes at 250 ms, {slow} at 1 s: about the same",
           quick > 0 and slow > 0 and 0.4 <= quick / slow <= 2.5)


def multiples_lossy(rows):
    counts = [rows.mistakes(interval_s=1, timeout_s=k) for k in range(2, 7)]
    for k, (before, after) in enumerate(zip(counts, counts[1:]), 3):
        yield (f"k = {k} leaves {after / before:.2f} of the mistakes of k - 1: about three fifths",
               0.5 <= after / before <= 0.7)
    for k in range(3, 7):
        worse = rows.mistakes(interval_s=0.25, timeout_s=k / 4) / counts[k - 2]
        yield f"250 ms: {worse:.1f} times the mistakes at k = {k}: more than twice", worse > 2


def multiples_regions(rows):
    five, ten = rows.mistakes(timeout_s=5), rows.mistakes(timeout_s=10)
    yield (f"{five} mistakes at 5 intervals, {ten} at 10: fewer than half gone",
           five > ten > 0.5 * five)
    yield ("most by loss, next to none by delay",
           rows.mistakes("loss", timeout_s=5) > 0.8 * five
           and rows.mistakes("delay", timeout_s=5) <= 0.01 * five)
    yield fewer(rows, 10, 2, 3)
    extra = rows.detection(timeout_s=5) - 4.5
    yield f"delay adds its mean, {extra:.3f} s, to the detection time", 0.1 <= extra <= 0.15


def interval_ten_rtt(rows):
    cells = sorted(rows.rows, key=lambda row: rows.value(row, "interval_s"))
    for fast, slow in zip(cells, cells[1:]):
        ratio = rows.value(slow, "interval_s") / rows.value(fast, "interval_s")
        # Less the delay of about 20 ms, which does not grow with the interval.
        times = ((float(slow["detection_time_mean_s"]) - 0.02)
                 / (float(fast["detection_time_mean_s"]) - 0.02))
        yield (f"interval times {ratio:g}: detection times {times:.3f}",
               near(times, ratio, 0.05 * ratio))
        yield (f"and mistakes from {fast['mistakes']} to {slow['mistakes']}",
               int(slow["mistakes"]) < int(fast["mistakes"]))
    for row in cells:
        yield ("delay is to blame for next to none",
               int(row["mistakes_by_delay"]) <= max(1, 0.01 * int(row["mistakes"])))


def jitter(rows):
    for ratio in (0, 0.1, 0.2):
        spread, step = (rows.mistakes(phase=phase, ratio=ratio, timeout_s=1.5)
                        for phase in ("spread", "synchronised"))
        yield (f"jitter {ratio:g}: {spread} mistakes spread, {step} in step: within a fifth",
               near(step, spread, 0.2 * spread))
    none, much = (rows.mistakes(phase="spread", ratio=r, timeout_s=1.25) for r in (0, 0.2))
    yield f"1.25 s: {none} mistakes without jitter, {much} with 20 %: without end", much > 50 * none
    none, much = (rows.mistakes(phase="spread", ratio=r, timeout_s=1.5) for r in (0, 0.2))
    yield f"1.5 s: {none} without, {much} with 20 %: about as many", near(much, none, 0.1 * none)


def grace(rows):
    suspected = {row["mistakes"] for row in rows.all(state="suspected")}
    yield f"the suspected rows do not change with the grace: {suspected}", len(suspected) == 1
    first = int(suspected.pop())
    dead = rows.mistakes(state="dead", dead_after_s=15)
    yield (f"{first} suspected, {dead} dead after 15 s: 3 times fewer or better",
           first >= 3 * dead > 0)
    cost = (rows.detection(state="dead", dead_after_s=15)
            - rows.detection(state="suspected", dead_after_s=15))
    yield f"dead comes {cost:.3f} s after suspected", near(cost, 15, 0.1)


def phi(rows):
    bare = rows.all(label="phi no floor")
    yield ("phi at 8 without a floor: more than 10 mistakes an hour",
           rows.per_hour(label="phi no floor", threshold=8) > 10)
    # From threshold 8 on, among fixed timeouts that are no slower at p99, one has fewer mistakes.
    for row in bare:
        if rows.value(row, "threshold") < 8:
            continue
        best = min(int(other["mistakes"]) for other in rows.all(label="fixed")
                   if float(other["detection_time_p99_s"]) <= float(row["detection_time_p99_s"]))
        threshold = rows.value(row, "threshold")
        yield (f"threshold {threshold:g}: {row['mistakes']} mistakes, fixed {best}",
               best < int(row["mistakes"]))
    # With a floor of 500 ms: neither better than the next slower fixed timeout nor worse than the
    # next faster one, but for 3 % that chance may shift between neighbours of the same plateau.
    for row in rows.all(label="phi floor 500ms"):
        slower = [int(other["mistakes"]) for other in rows.all(label="fixed")
                  if float(other["detection_time_p99_s"]) > float(row["detection_time_p99_s"])]
        faster = [int(other["mistakes"]) for other in rows.all(label="fixed")
                  if float(other["detection_time_p99_s"]) < float(row["detection_time_p99_s"])]
        threshold = rows.value(row, "threshold")
        yield (f"floor 500 ms, threshold {threshold:g}: between its fixed neighbours",
               0.97 * max(slower) <= int(row["mistakes"]) <= 1.03 * min(faster))


def tutorial_monitor(rows):
    def row(label, state="suspected", **wanted):
        return rows.one(label=label, state=state, **wanted)

    def mean(one):
        return float(one["detection_time_mean_s"])

    timer, loop, dead = row("timer"), row("tutorial"), row("tutorial", "dead")
    later_by = mean(loop) - mean(timer)
    yield f"the loop is {later_by:.3f} s later than the timer", near(later_by, 0.25, 0.01)
    worst = float(loop["detection_time_max_s"]) - float(timer["detection_time_max_s"])
    yield f"and {worst:.3f} s at most", worst <= 0.5
    yield (f"{loop['mistakes']} mistakes against {timer['mistakes']}: fewer",
           0 < int(loop["mistakes"]) < int(timer["mistakes"]))
    cost = mean(dead) - mean(loop)
    yield f"dead comes {cost:.3f} s after suspected", near(cost, 3, 0.02)
    yield (f"{dead['mistakes']} of {loop['mistakes']} reach dead: less than half",
           0 < int(dead["mistakes"]) < 0.5 * int(loop["mistakes"]))
    phi_row, other = (row(label, threshold=8) for label in ("tutorial phi", "population phi"))
    yield f"phi at 8 acts after {mean(phi_row):.3f} s", near(mean(phi_row), 1, 0.05)
    yield (f"{phi_row['mistakes']} mistakes of phi: more than 50 times those of the timeout",
           int(phi_row["mistakes"]) > 50 * int(loop["mistakes"]))
    yield (f"population deviation: {other['mistakes']}: within 1 %",
           near(int(other["mistakes"]), int(phi_row["mistakes"]), 0.01 * int(phi_row["mistakes"])))


def flapping_causes(rows):
    # tests/extras/explain/causes_test.py holds the ablation against it.
    for label, least in (("3 s", 0.8), ("5 s", 0.8), ("phi 8", 0.7)):
        stalls = rows.mistakes("sender_stall", label=label)
        yield (f"{label}: {stalls} mistakes after pauses of nodes, of {rows.mistakes(label=label)}",
               stalls > least * rows.mistakes(label=label))
    cut, lost = (rows.mistakes(cause, label="3 s") for cause in ("partition", "loss"))
    yield (f"{cut} after the partition, {lost} after loss: a tenth and less",
           0 < cut < 0.1 * rows.mistakes(label="3 s") and lost < 0.15 * rows.mistakes(label="3 s"))


def demo(rows):
    for interval in (0.1, 0.25, 0.5, 1):
        enough = [float(row["detection_time_mean_s"]) for row in rows.all(interval_s=interval)
                  if row["mistakes"] == "0" or float(row["mistake_rate_per_hour"]) <= 1 / 24]
        yield (f"{interval:g} s: {min(enough):.2f} s for one mistake a day: 2.5 to 5",
               2.5 <= min(enough) <= 5)
        slow = rows.per_hour(kind="fixed_timeout", interval_s=interval, timeout_s=2)
        yield (f"{interval:g} s: {slow:.3f} an hour for a timeout of 2 s: more than one a day",
               slow > 1 / 24)
    for kind in ("fixed_timeout", "nfd_e", "phi_normal", "phi_exponential"):
        found = rows.all(kind=kind)
        yield (f"{kind}: every mean detection time is finite",
               len(found) > 0 and all(float(row["detection_time_mean_s"]) < 60 for row in found))


def own_pause(rows):
    for label in ("bare", "cassandra_bare"):
        yield (f"{label}: all 20 nodes after each of 24 pauses",
               rows.mistakes(label=label, on_monitor_wake="timers") == 20 * 24)
        yield (f"{label}: the monitor's stall is the cause of all",
               rows.mistakes("monitor_stall", label=label, on_monitor_wake="timers") == 20 * 24)
    for label in ("local_pause", "tilt", "cassandra"):
        yield f"{label}: nobody", rows.mistakes(label=label, on_monitor_wake="timers") == 0
    yield ("nobody if the socket is read first",
           sum(int(row["mistakes"]) for row in rows.all(on_monitor_wake="drain")) == 0)


def collector(rows):
    bare, short, floor = (rows.one(min_deviation_s=floor) for floor in (0, 0.1, 0.3))
    yield f"{bare['mistakes']} mistakes without a floor: more than 1000", int(bare["mistakes"]) > 1000
    yield (f"{short['mistakes']} with 100 ms: more than half",
           2 * int(short["mistakes"]) > int(bare["mistakes"]))
    yield "none with 300 ms", int(floor["mistakes"]) == 0
    cost = float(floor["detection_time_mean_s"]) - float(bare["detection_time_mean_s"])
    yield f"which detects {cost:.3f} s later: 1.3", near(cost, 1.3, 0.1)
    yield ("nearly all after a stall of the sender",
           int(bare["mistakes_by_sender_stall"]) > 0.95 * int(bare["mistakes"]))


def one_way(rows):
    for direction in ("both", "a_to_b"):
        yield (f"{direction}: all 10 nodes in each of 48 cuts",
               rows.mistakes("partition", direction=direction) == 10 * 48)
    yield "b_to_a: nothing", rows.mistakes(direction="b_to_a") == 0


def split_brain(rows):
    vrrp, raft = (float(rows.one(kind=kind, state="replaced")["two_leaders_s"]) for kind in ("vrrp", "raft"))
    yield f"VRRP has two masters for {vrrp} s: 27", near(vrrp, 27, 1)
    yield f"Raft has two leaders for {raft} s: less than 1", raft < 1


def partition_and_crash(rows):
    timeout, phi = ({"label": label, "state": "suspected"} for label in ("fixed_timeout", "phi_normal"))
    yield ("the partition makes each of the 12 pairs across it suspect, unless it does already",
           all(10 <= rows.mistakes("partition", **one) + rows.mistakes("combination", **one) <= 12
               for one in (timeout, phi)))
    yield "the timeout detects a crash within 3 s", rows.detection(**timeout) < 3
    yield "phi errs ten times as often after loss", rows.mistakes("loss", **phi) > 10 * rows.mistakes("loss", **timeout)


def rack_uplink(rows):
    for timeout in (5, 10):
        count = rows.mistakes("partition", timeout_s=timeout)
        yield f"{count} at {timeout} s: whole racks of five", count > 0 and count % 5 == 0
        yield "nothing else", rows.mistakes(timeout_s=timeout) == count
    yield "none at 30 s", rows.mistakes(timeout_s=30) == 0


def clock_step(rows):
    steps = 10 * rows.mistakes("clock", label="wall") / 100
    yield f"{steps:g} steps forwards accuse all ten nodes: 40", steps == 40
    yield "the monotonic clock accuses nobody", rows.mistakes(label="monotonic") == 0
    yield ("a step back makes the slowest detection 15 s",
           near(rows.detection("max", label="wall"), 15, 1)
           and near(rows.detection("max", label="monotonic"), 5, 1))


def gray_failure(rows):
    for timeout in (3, 5, 30):
        row = rows.one(timeout_s=timeout)
        yield (f"{timeout} s: {row['gray_missed']} gray failures, none detected",
               int(row["gray_missed"]) > 100 and int(row["gray_detected"]) == 0)
        yield f"{timeout} s: no crash missed", int(row["missed"]) == 0


def behind_bulk_data(rows):
    counts = [rows.mistakes(timeout_s=timeout) for timeout in (15, 30, 60, 120)]
    yield (f"{counts} false alarms: twice the timeout leaves a third or more",
           counts[-1] > 30 and all(3 * longer >= shorter for shorter, longer in zip(counts, counts[1:])))


def wan_ping(rows):
    share = {shift: float(rows.one(shift_s=shift)["mistakes_per_heartbeat"])
             for shift in (0.3, 0.35, 0.4, 0.6)}
    yield f"300 ms: {share[0.3]:.3f} of the pings: half", near(share[0.3], 0.5, 0.01)
    yield f"600 ms: {share[0.6]:.5f}: one in a thousand", near(share[0.6], 0.001, 0.0002)
    yield "falling with the timeout", share[0.3] > share[0.35] > share[0.4] > 0


def which_architecture(rows):
    by = {row["watch"].split()[0]: row for row in rows.all(state="all")}
    alone = rows.one(label="fixed_timeout", watch="push interval=1s")
    knows = {name: float(row["detection_time_mean_s"]) for name, row in by.items()}
    yield (f"all know after {knows['all_to_all']:.2f} s if each watches each: no sooner than one monitor",
           near(knows["all_to_all"], float(alone["detection_time_mean_s"]), 0.15))
    times = float(by["all_to_all"]["messages_per_s"]) / float(alone["messages_per_s"])
    yield f"for {times:.1f} times the messages: 49", near(times, 49, 1)
    for name, seconds, tolerance in (("ring", 4.5, 0.1), ("tree", 4.5, 0.1), ("swim", 9, 0.7), ("memberlist", 9.6, 0.9),
                                     ("gossip", 21, 1)):
        yield f"{name}: all who watch know after {knows[name]:.2f} s: {seconds}", near(knows[name], seconds, tolerance)
    for name in ("ring", "tree", "swim", "memberlist"):
        each = float(by[name]["messages_per_s"]) / 50
        yield f"{name}: {each:.2f} messages per node and second: 2", near(each, 2, 0.2)
    first = float(rows.one(state="first", label="gossip")["detection_time_mean_s"])
    yield f"the first learns by gossip after {first:.1f} s: 12", near(first, 12, 0.3)


def members_without_cpu(rows):
    def row(knob, pause):
        return {"state": "majority", "watch": f"memberlist{knob}", "/faults/0/stall/length/lognormal/median_s": pause}

    def seen(knob, pause=3):
        return rows.mistakes(**row(knob, pause))
    usual, knobs = seen(""), (" probe_timeout=1s", " gossip_nodes=6", " suspicion_mult=8", " probe_interval=2s")
    for knob, least, most in zip(knobs, (0.7, 0.7, 0.05, 0.05), (1.3, 1.3, 0.4, 0.4)):
        yield (f"{seen(knob)} false alarms with{knob}, {usual} without: {least} to {most} of it",
               least * usual <= seen(knob) <= most * usual)
    yield (f"with CPU {seen('', 0.2)}: fewer than a fifth of the best setting's, with any setting",
           all(5 * seen(knob, 0.2) < min(map(seen, knobs)) for knob in ("", *knobs)))
    noticed = [rows.detection(**row(knob, 3)) for knob in ("", *knobs[2:])]
    yield f"a crash is noticed after {noticed} s: 8, 14 and 16", all(map(near, noticed, (8, 14, 16), (1, 1, 1)))


def lease_against_heartbeat(rows):
    heartbeat = rows.one(label="fixed_timeout")
    lease = "lease ttl=10s renew_every=2s give_up_after="
    careful, careless = (rows.one(label="lease", state="acted", watch=lease + limit) for limit in ("9.9s", "1h"))
    # Longer than 10 s are 12.7 partitions and 9.5 pauses a month. A lease is lost a little sooner.
    for name, row, monthly in (("heartbeat", heartbeat, 22), ("lease", careful, 25), ("careless", careless, 24)):
        # The last renewal is as old as the standby's next request is away. The mean also holds the rare crashes
        # that wait minutes for a standby that is down.
        crash, seen = float(row["detection_time_p50_s"]), float(row["false_alarms_per_node_month"])
        yield f"{name}: half of the crashes are answered after {crash:.2f} s: 10", near(crash, 10, 0.3)
        yield f"{name}: {seen:.1f} false alarms a month: {monthly}", near(seen, monthly, 3)
    yield f"{careful['mistakes']} troubles under the lease: 87", near(int(careful["mistakes"]), 87, 5)
    yield "and never do two serve at once", float(careful["lease_overlap_s"]) == 0
    minutes = float(careless["lease_overlap_s"]) / 60
    yield f"but for {minutes:.0f} minutes if the holder does not look: 50", near(minutes, 50, 5)


def storm(rows):
    copies = {}
    for row in rows.all(state="acted"):
        guards = json.loads(row["/watch/controller/copy"])
        guard = next((name for name in ("at_once", "most_dead", "wait") if name in guards), "none")
        copies[guard] = int(row["mistakes"])
    # Twenty nodes are held up in each of five runs.
    yield (f"{copies['none']} copies of living nodes without a guard: more than four times those held up",
           copies["none"] > 400)
    yield f"{copies['at_once']} two at a time: 10", copies["at_once"] == 10
    yield f"{copies['most_dead']} with none above a tenth: at most 8 in each run", copies["most_dead"] <= 40
    yield f"{copies['wait']} with a minute of patience: none", copies["wait"] == 0


def gossip_of_cassandra(rows):
    for threshold, first, majority, last in ((8, 19.5, 21.6, 25), (12, 29.5, 31.6, 35)):
        for state, seconds, tolerance in (("first", first, 0.5), ("majority", majority, 0.3), ("all", last, 1)):
            after = rows.detection(phi_convict_threshold=threshold, state=state)
            yield f"phi {threshold}, {state}: DOWN after {after:.1f} s: {seconds}", near(after, seconds, tolerance)
    marked = [rows.mistakes(phi_convict_threshold=threshold, state="first") for threshold in (5, 8, 12)]
    yield f"{marked} living nodes marked DOWN: a third of those at 5 at 8, hardly any at 12", (
        marked[0] >= 2 * marked[1] > 0 and marked[2] <= marked[1] / 3)


CLAIMS = {
    "gossip-of-cassandra": Claim(["duration=30m"], gossip_of_cassandra),
    "storm-after-a-false-alarm": Claim([], storm),
    "flapping-causes": Claim(["duration=2d"], flapping_causes),
    "leader-election": Claim(["replications=3"], leader_election),
    "election-across-an-ocean": Claim(["duration=4d"], election_across_an_ocean),
    "which-architecture": Claim(["duration=4h"], which_architecture),
    "members-without-cpu": Claim([], members_without_cpu),
    "lease-against-heartbeat": Claim([], lease_against_heartbeat),
    "database-failover": Claim(["replications=2"], database_failover),
    "cluster-membership": Claim(["duration=6h"], cluster_membership),
    "service-mesh": Claim(["duration=1d"], service_mesh),
    "worker-pool": Claim(["duration=3d"], worker_pool),
    "monitoring": Claim(["duration=10d"], monitoring),
    "coordinator-three-misses": Claim([], coordinator_three_misses),
    "kubernetes-like": Claim(["duration=10d"], kubernetes_like),
    "session-keepalive": Claim([], session_keepalive),
    "hundred-hertz": Claim(["replications=1"], hundred_hertz),
    "timeout-multiples-lan": Claim([], multiples_lan),
    "timeout-multiples-lossy": Claim(["duration=8h"], multiples_lossy),
    "timeout-multiples-regions": Claim([], multiples_regions),
    "interval-ten-rtt": Claim([], interval_ten_rtt),
    "jitter-against-synchronised": Claim(["duration=8h"], jitter),
    "grace-one-and-a-half": Claim(["duration=5d"], grace),
    "phi-against-fixed": Claim([], phi),
    "tutorial-monitor": Claim([], tutorial_monitor),
    "demo-busy-host": Claim([], demo),
    "monitors-own-pause": Claim([], own_pause),
    "gc-sender-phi-floor": Claim(["duration=1d"], collector),
    "one-way-partition": Claim([], one_way),
    "partition-and-crash": Claim([], partition_and_crash),
    "split-brain": Claim([], split_brain),
    "rack-uplink": Claim([], rack_uplink),
    "clock-step": Claim([], clock_step),
    "gray-failure": Claim([], gray_failure),
    "behind-bulk-data": Claim([], behind_bulk_data),
    "wan-ping-timeout": Claim([], wan_ping),
}
