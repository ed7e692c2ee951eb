"""Two scenarios for every key of the protocols by which nodes watch each other."""

CRASHES = {"crash": {"nodes": "n", "mean_time_between": "4m", "down": "40s"}}
STALLS = {"stall": {"nodes": "n", "mean_time_between": "4m", "length": "20s"}}
GRAY = {"gray_failure": {"nodes": "n", "mean_time_between": "4m", "length": "40s"}}


def world(watch, faults=(CRASHES, STALLS), **changes):
    """Members that lose messages, crash and stall."""
    return {"name": "members", "duration": "30m", "nodes": {"n": 12, "m": 2}, "link": {"delay": "40ms", "loss": 0.1},
            "faults": list(faults), "watch": watch, **changes}


def judged(watch, **changes):
    return world(watch, detectors=[{"fixed_timeout": {"timeout": "3s"}}], **changes)


# What a protocol needs, what is set besides for all its cases, and two values for each other key.
JITTER = {"jitter": (0.01, {"ratio": 0.1})}
HEARTBEATS = {**JITTER, "interval": ("1s", "2s"), "phase": ("spread", "synchronised"), "bytes": (64, 100)}
VOTERS = ["n/0", "n/1", "n/2"]
CONTROLLER = {"controller": "m/0", "nodes": "n", "interval": "1s", "grace": "5s", "check_every": "1s",
              "evict": {"toleration": "3s", "rate": 1}}
MEMBERS = {"members": ("n", ["n/0", "n/1", "n/2", "n/3"])}
PROTOCOLS = {
    "all_to_all": (judged, {"members": "n", "interval": "1s"}, {**MEMBERS, **HEARTBEATS}),
    "ring": (judged, {"members": "n", "interval": "1s"}, {**MEMBERS, **HEARTBEATS, "successors": (1, 3)}),
    "tree": (judged, {"members": "n", "interval": "1s", "group": 4}, {
        **MEMBERS, **HEARTBEATS, "group": (3, 4), "watched_by": ("group", "leader")}),
    "pull": (world, {"from": "m", "to": "n", "interval": "2s"}, {
        "from": ("m", "m/0"), "to": ("n", "n/0"), **HEARTBEATS, "timeout": ("1s", "50ms"),
        "next": ("on_grid", "after_reply"), "retries": (0, 2), "fall": (3, 4), "rise": (2, 4)}),
    "gossip": (world, {"members": "n", "fail_after": "8s"}, {
        **MEMBERS, **JITTER, "interval": ("1s", "2s"), "fan_out": (1, 2), "fail_after": ("8s", "12s"),
        "phase": ("spread", "synchronised")}),
    "swim": (world, {"members": "n"}, {
        **MEMBERS, **JITTER, "period": ("1s", "2s"), "ping_timeout": ("auto", "50ms"), "indirect": (0, 3),
        "suspicion": ("0s", "auto"), "phase": ("spread", "synchronised")}),
    "memberlist": (world, {"members": "n"}, {
        **MEMBERS, "profile": ("lan", "wan"), "probe_interval": ("1s", "2s"), "probe_timeout": ("500ms", "50ms"),
        "suspicion_mult": (4, 6), "suspicion_max_timeout_mult": (6, 2), "indirect_checks": (3, 0),
        "awareness_max_multiplier": (8, 1), "gossip_interval": ("200ms", "1s"), "gossip_nodes": (3, 1),
        "gossip_to_the_dead_time": ("30s", "0s"), "retransmit_mult": (4, 1), "push_pull_interval": ("30s", "0s"),
        "reconnect_interval": ("30s", "2s"),
        "disable_tcp_pings": (False, True), "udp_buffer_size": (1400, 200), "phase": ("spread", "synchronised")}),
    "raft": (world, {"members": "n"}, {
        **MEMBERS, "product": ("etcd", "paper"), "heartbeat_interval": ("100ms", "50ms"),
        "election_timeout": ("1s", "2s"), "pre_vote": (True, False), "check_quorum": (True, False),
        "disk_write": ("0s", "50ms")}),
    "lease": (world, {"holders": "n", "grantors": "m", "ttl": "10s"}, {
        "holders": ("n", ["n/0", "n/1", "n/2"]), "grantors": ("m", "m/0"), "ttl": ("10s", "20s"),
        "renew_every": ("auto", "2s"), "give_up_after": ("auto", "6s"), "tells_when_free": (False, True),
        "promotion": ("0s", "2s")}),
    "session": (world, {"clients": "n", "servers": "m", "timeout": "6s"}, {
        "clients": ("n", ["n/0", "n/1", "n/2"]), "servers": ("m", "m/0"), "timeout": ("6s", "12s"),
        "tick": ("2s", "3s")}),
    "vrrp": (world, {"members": "n", "priority": 200, "advert_interval": "2s"}, {
        **MEMBERS, "advert_interval": ("1s", "2s"), "down_timer_adverts": (3, 5), "priority": (120, 250),
        "priority_step": (1, 10), "preempt": (True, False), "version": ("v2", "v3")}),
    "totem": (world, {"members": "n", "token": "1s"}, {
        **MEMBERS, "token": ("1s", "2s"), "token_coefficient": ("650ms", "0s"), "consensus": ("auto", "20s"),
        "retransmits_before_loss": (4, 8)}),
    "quorum": (world, {"monitors": VOTERS, "of": ["n/3", "n/4", "n/5"], "timeout": "2s"}, {
        "monitors": (VOTERS, VOTERS[:2]), "of": ("n/3", ["n/3", "n/4"]), "votes": (1, 3), "timeout": ("1s", "3s"),
        "failover_timeout": ("3m", "5s")}),
    "controller": (world, CONTROLLER, {
        "controller": ("m/0", "m/1"), "nodes": ("n", "n/0"), "interval": ("1s", "2s"), "jitter": (0, 0.5),
        "grace": ("5s", "10s"), "check_every": ("1s", "3s"), "evict": ({}, {"toleration": "3s"})}),
}


# Of one product alone, and what a controller does.
SILOS = {"monitors": "n", "of": "n", "product": "orleans", "timeout": "2s"}
SILO_KEYS = {"misses": (2, 4), "probed": (2, 10), "vote_lifetime": ("2m", "1s")}
EVICT = {"toleration": "3s", "rate": 1, "zone": 6, "unhealthy": 0.3, "large": 3}
EVICT_KEYS = {"toleration": ("3s", "10s"), "rate": (1, 0.02), "slow_rate": (0.01, 1), "zone": (0, 4),
              "unhealthy": (0.3, 1), "large": (3, 50)}
COPY = {"bytes": 100_000_000, "parts": 10, "window": 1_000_000}
COPY_KEYS = {"bytes": (100_000_000, 1_000_000_000), "parts": (10, 50), "window": (1_000_000, 10_000_000),
             "wait": ("0s", "10s"), "at_once": (0, 1), "most_dead": (1, 0.1)}


def acting_cases():
    votes = {"monitors": "n", "of": "n", "timeout": "2s"}
    cases = {"quorum.product": tuple(world({"quorum": {**votes, "product": product}})
                                     for product in ("redis_cluster", "orleans"))}
    cluster = {**votes, "product": "redis_cluster"}
    cases["quorum.election_delay"] = (world({"quorum": {**cluster, "election_delay": "50ms"}}),
                                      world({"quorum": cluster}))
    pauses = [CRASHES, {"stall": {"nodes": "n", "mean_time_between": "2m", "length": "7s"}}]
    lease = {"holders": "n", "grantors": "m", "ttl": "15s", "renew_every": "2s", "give_up_after": "5s"}
    cases["lease.after_pause"] = tuple(world({"lease": {**lease, "after_pause": after}}, faults=pauses)
                                       for after in ("gives_up", "renews"))
    cases["lease.product"] = tuple(world({"lease": {**lease, "grantors": "m/0", "product": product}})
                                   for product in ("plain", "client_go"))
    cases["totem.carrier"] = tuple(world({"totem": {"members": "n", "token": "1s", "carrier": carrier}}, faults=pauses)
                                   for carrier in ("udpu", "knet"))
    cases["totem.link_pings"] = tuple(
        world({"totem": {"members": "n", "token": "1s", "carrier": "knet", "link_pings": has_pings}},
              link={"loss": 0.1}) for has_pings in (False, True))
    for key, values in SILO_KEYS.items():
        cases["quorum." + key] = (*(world({"quorum": {**SILOS, key: value}}) for value in values),
                                  world({"quorum": SILOS}))
    bare = {key: value for key, value in CONTROLLER.items() if key != "evict"}
    cases["controller.copy"] = (world({"controller": CONTROLLER}), world({"controller": {**bare, "copy": COPY}}))
    for name, needed, keys in (("evict", EVICT, EVICT_KEYS), ("copy", COPY, COPY_KEYS)):
        for key, values in keys.items():
            cases[f"{name}.{key}"] = (*(world({"controller": {**bare, name: {**needed, key: value}}})
                                        for value in values), world({"controller": {**bare, name: needed}}))
    return cases


def protocol_cases():
    cases = {}
    for name, (make, needed, keys) in PROTOCOLS.items():
        for key, values in keys.items():
            # A detector has this name, too.
            case = ("watch." if name == "session" else "") + f"{name}.{key}"
            cases[case] = (*(make({name: {**needed, key: value}}) for value in values), make({name: needed}))
        cases["watch." + name] = (judged({"all_to_all": {"members": "n", "interval": "3s"}}), make({name: needed}))
    restarts = [CRASHES, {"crash": {"nodes": "m", "mean_time_between": "2m", "down": "1s"}}]
    cases["lease.after_restart"] = tuple(
        world({"lease": {"holders": "n", "grantors": "m/0", "ttl": "10s", "after_restart": after}}, faults=restarts)
        for after in ("remembers", "forgets"))
    cases |= acting_cases()
    checks = {"from": "m", "to": "n", "interval": "2s"}
    cases["pull.deep"] = tuple(world({"pull": {**checks, "deep": deep}}, faults=[GRAY]) for deep in (False, True))
    lossy = {"delay": "10ms", "loss": 0.3, "transport": "tcp"}
    own = {**checks, "connection": "each_check", "next": "after_reply", "timeout": "3s"}
    for key, values in (("connection", ("kept", "each_check")), ("exchange", ("request", "connect")),
                        ("connect_timeout", ("3s", "1s")), ("answer_timeout", ("0s", "5s")),
                        ("interval_after_failure", ("2s", "1s"))):
        cases["pull." + key] = tuple(world({"pull": {**own, key: value}}, link=lossy) for value in values)
    stall = {"stall": {"nodes": "m", "mean_time_between": "1m", "length": "20s"}}
    cases["pull.on_monitor_wake"] = tuple(
        world({"pull": {**own, "on_monitor_wake": first}}, faults=[stall],
              detectors=[{"fixed_timeout": {"timeout": "10s"}}]) for first in ("drain", "timers"))
    for name in ("all_to_all", "ring", "tree"):
        cases[name + ".on_monitor_wake"] = tuple(
            world({name: {**PROTOCOLS[name][1], "on_monitor_wake": first}},
                  detectors=[{"fixed_timeout": {"timeout": "10s"}}],
                  faults=[{"stall": {**stall["stall"], "nodes": "n"}}]) for first in ("drain", "timers"))
    for product, key, values in (("paper", "election_timeout_max", ("auto", "1s")),
                                 ("hashicorp", "leader_lease_timeout", ("auto", "100ms"))):
        cases["raft." + key] = tuple(world({"raft": {"members": "n", "product": product, key: value}})
                                     for value in values)
    cases["raft.behind"] = tuple(world({"raft": {"members": "n", **behind}})
                                 for behind in ({}, {"behind": ["n/0", "n/1"]}))
    compares = {"members": "n", "style": "cassandra"}
    cases["gossip.style"] = (world({"gossip": {"members": "n", "fail_after": "3s"}}), judged({"gossip": compares}))
    cases["gossip.seeds"] = tuple(judged({"gossip": {**compares, **seeds}}) for seeds in ({}, {"seeds": "n/0"}))
    pushes = {"from": "n", "to": "m", "interval": "1s"}
    cases["push.reports_health"] = tuple(judged({"push": {**pushes, "reports_health": reports}}, faults=[GRAY])
                                         for reports in (False, True))
    cases["crash.notice"] = tuple(
        world({"pull": checks}, faults=[{"crash": {**CRASHES["crash"], "notice": notice}}])
        for notice in ("none", "closed"))
    return cases
