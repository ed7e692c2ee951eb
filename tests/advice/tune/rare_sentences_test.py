#!/usr/bin/env python3
"""The refusals and remarks of tune, check and sweep that only an unusual question gets. All seeds are the default."""

import json

from program import ProgramTest, SOURCE, WIDE, estimated, flowing, main
from tiers import slow

HOST = str(SOURCE / "scenarios/traces/busy-host.csv.gz")
TARGETS = ("--within", "10s", "--at-most", "1/day")
RAFT = {"nodes": {"server": 3}, "link": {"delay": "1ms"}, "duration": "20m", "down_to": "none",
        "watch": {"raft": {"members": "server", "heartbeat_interval": "100ms", "election_timeout": "1s"}}}


def heartbeats(sender, count, interval=1):
    return "".join(f"{1_700_000_000 + i * interval + i * i % 7 / 1000},{sender}\n" for i in range(count))


def sentinel(masters):
    return "".join(f"sentinel monitor m{i} 10.0.0.1 6379 2\nsentinel down-after-milliseconds m{i} {5000 + i}\n"
                   for i in range(masters))


class Asking(ProgramTest):
    def says(self, sentence, *arguments):
        done = self.flatline(*arguments, **WIDE)
        self.assertIn(done.code, (0, 10, 12), done)
        self.assertIn(sentence, flowing(done.out + done.err))

    def scenario(self, **changes):
        return self.write("s.json", estimated(**changes))

    def log(self):
        """Six members fail, and the last two are not seen again."""
        line = "2026-05-01T{:02}:{:02}:{:02}.000Z [INFO]  agent: serf: EventMember{}: app-{} 10.0.0.1\n"
        return self.write("consul.log", "".join(
            line.format(3 * n, n * n, second, what, n) for n in range(6)
            for second, what in ((0, "Failed"), (4, "Join"))[:2 if n < 4 else 1]))


class Tune(Asking):
    def test_a_log_has_one_axis(self):
        self.refuse(2, ["tune", self.log(), "--system", "consul", "--axis", "suspicion_mult=5,6",
                        "--axis", "probe_interval=1s,2s"], "is counted along one setting")

    def test_no_false_alarm_says_nothing_about_the_faults_of_a_scenario(self):
        self.refuse(2, ["tune", self.scenario(), "--seen", "0/week", "--now", "timeout=2s"],
                    "--seen 0 says nothing about your faults")

    def test_lengths_start_with_the_shorter_one(self):
        self.refuse(2, ["tune", "etcd", "--seen", "3/week: 9s to 2s", "--now", "election-timeout=1000"],
                    "is no range of lengths")

    def test_todays_setting_needs_a_name(self):
        self.refuse(2, ["tune", "etcd", "--now", "=4s"], "is no setting; expected one such as election-timeout=")

    def test_a_target_needs_a_state_that_a_setting_has(self):
        self.refuse(3, ["tune", self.scenario(), "--within", "9s of dead", "-q"], "no setting has that state")

    def test_timeouts_far_below_the_interval_are_of_no_use(self):
        self.refuse(3, ["tune", self.scenario(sweep={"timeout": ["10ms", "20ms"]}), *TARGETS, "-q"],
                    "suspects healthy nodes too often")

    @slow
    def test_a_recording_keeps_its_delays(self):
        self.refuse(2, ["tune", HOST, "--set", "delay=5ms", *TARGETS], "the recording already tells the delays")

    def test_recordings_need_the_same_interval(self):
        files = [self.write(f"{n}.csv", "time,sender\n" + heartbeats("a", 300, n)) for n in (1, 5)]
        self.refuse(3, ["tune", *files, *TARGETS], "a in 1.csv sends every 1s, and a in 5.csv every 5s")

    def test_a_matrix_is_no_recording(self):
        self.write("m.csv", "1\t80\t200\n80\t1\t150\n200\t150\t1\n")
        self.refuse(3, ["tune", "m.csv", *TARGETS], "a matrix of round trips does not show")

    def test_a_recording_cannot_set_the_other_parameters_of_a_detector(self):
        self.refuse(2, ["tune", HOST, "--detector", "sfd", *TARGETS], "as well; expected a scenario that sets it")

    @slow
    def test_a_sender_that_is_hardly_heard_is_left_out(self):
        lines = (heartbeats("a", 900) + heartbeats("b", 4)).splitlines(keepends=True)
        self.write("b.csv", "time,sender\n" + "".join(sorted(lines)))
        self.says("heartbeats are left out of the model", "tune", "b.csv", *TARGETS, "--why")

    @slow
    def test_alarms_without_an_end_may_be_false(self):
        self.says("without a known end may be false too", "tune", self.log(), "--system", "consul", "--why")

    @slow
    def test_a_log_cannot_judge_a_quicker_setting(self):
        self.says("cannot tell how many false alarms so quick a setting makes",
                  "tune", self.log(), "--system", "consul", "--within", "7s", "--at-most", "100/day")

    @slow
    def test_another_detector_is_named(self):
        detectors = [{"fixed_timeout": {"timeout": "2s"}}, {"phi_exponential": {"threshold": 8}}]
        self.says("Use fixed_timeout, and set timeout", "tune", self.scenario(detectors=detectors), *TARGETS,
                  "--survives", "1s")

    def test_a_single_setting_is_described(self):
        self.says("As it is", "tune", self.scenario(sweep={"timeout": ["3s"]}))

    @slow
    def test_a_one_off_fault_is_named(self):
        faults = [{"stall": {"nodes": "worker/0", "at": "10m", "length": "1m"}}]
        self.says("This setting has false alarms during", "tune", self.scenario(faults=faults), *TARGETS)

    @slow
    def test_headroom_needs_met_targets(self):
        self.says("it needs a setting that surely meets the targets",
                  "tune", self.scenario(), "--within", "2s", "--at-most", "1/year", "--headroom", "2")

    @slow
    def test_headroom_does_not_go_with_survives(self):
        self.says("--seen and --survives choose without it",
                  "tune", self.scenario(), *TARGETS, "--survives", "3s", "--headroom", "2")

    @slow
    def test_no_product_works_on_a_dead_network(self):
        for product in "haproxy", "keepalived", "redis-sentinel", "redis-cluster", "corosync", "consul", "etcd":
            done = self.flatline("tune", product, "--set", "loss=1", "--at-most", "1/month", "--format", "table")
            self.assertEqual(done.code, 10, done)
            self.assertIn("cannot work", done.out)

    @slow
    def test_a_product_that_cannot_work_is_a_no_without_targets_too(self):
        self.assertEqual(self.flatline("tune", "haproxy", "--set", "loss=1").code, 10)

    @slow
    def test_a_dead_link_misses_the_targets_and_names_its_nodes(self):
        dead = self.scenario(link={"delay": "1ms", "loss": 1})
        done = self.flatline("tune", dead, "--within", "5s", "--format", "table")
        self.assertEqual(done.code, 10, done)
        self.assertRegex(flowing(done.out), "cannot work.*the nodes of group worker are never trusted")

    @slow
    def test_a_free_value_is_counted_until_it_is_proved_where_the_estimate_refuses(self):
        self.says("Recommended: a timeout of", "tune", self.scenario(evidence={"record": "9000d"}), *TARGETS)

    @slow
    def test_a_time_that_no_setting_reaches_is_not_promised(self):
        self.says("depends on heartbeat-interval (here 50)", "tune", "etcd", "--within", "0.1s")
        self.says("No setting is proved to meet your target. The nearest is election-timeout 50 ms",
                  "tune", "etcd", "--within", "0.1s", "--set", "heartbeat-interval=10")

    def test_a_preview_may_find_no_wait(self):
        self.says("No wait of up to a day", "tune", "heartbeat", "--preview", "--set", "pause_every=10d",
                  "--set", "pause_length=2d..3d", "--at-most", "1/year")

    def test_a_count_in_place_of_the_estimate_is_named(self):
        cut = {"a": "worker", "b": "monitor", "mean_time_between": "4h", "length": "3h", "diurnal": {"amplitude": 1}}
        scenario = self.scenario(faults=[{"partition": cut}], sweep={"timeout": ["3s", "5s"]}, down_to="1/year")
        self.says("were counted, not estimated, because", "tune", scenario, *TARGETS, "--why")


class Check(Asking):
    def test_the_number_of_settings_is_limited(self):
        self.refuse(3, ["check", self.write("sentinel.conf", sentinel(201)), *TARGETS],
                    "too many blocks with different settings; expected at most 200")

    @slow
    def test_the_number_of_blocks_is_limited(self):
        self.refuse(3, ["check", self.write("sentinel.conf", sentinel(5001)), *TARGETS],
                    "too many blocks; expected at most 5000")

    @slow
    def test_the_number_of_files_is_limited(self):
        for number in range(20_001):
            self.write(f"all/{number}.conf", "a 1\n")
        self.refuse(3, ["check", "all", *TARGETS], "more than 20000 text files")

    @slow
    def test_a_change_may_repair_the_earlier_file(self):
        old, new = (self.write(f"{n}/zoo.cfg", f"tickTime={n}\nsyncLimit=5\n") for n in ("-5", 2000))
        self.says("because the earlier one is refused", "check", new, "--against", "./" + old, "--within", "2m",
                  "--why")

    @slow
    def test_a_small_change_may_have_made_a_missed_target_worse(self):
        old, new = (self.write(f"{n}/sentinel.conf", sentinel(1).replace("5000", n)) for n in ("20000", "19500"))
        self.says("The change may have made that worse.", "check", new, "--against", "./" + old, "--survives", "1m")

    @slow
    def test_only_the_page_compares_the_setting_with_known_pauses(self):
        for command in (("check", self.write("sentinel.conf", sentinel(1))), ("tune", "redis-sentinel")):
            self.assertNotIn("enough", flowing(self.succeed(*command, "--within", "9s", "--html", "p.html").out))
            self.assertRegex((self.folder / "p.html").read_text(), "That is (not )?enough")

    def test_rules_need_a_limit_on_false_alarms(self):
        self.write("etcd.yml", "heartbeat-interval: 100\nelection-timeout: 1000\n")
        self.refuse(2, ["check", "etcd.yml", "--within", "9s", "--rules", "r.yml", "-q"], "nothing was promised")

    def test_an_empty_log_needs_its_time(self):
        self.refuse(3, ["check", self.write("sentinel.conf", sentinel(1)), *TARGETS, "--evidence",
                        self.write("empty.log", "")], "is empty; expected a log, or --in")

    def test_only_three_blocks_that_are_switched_off_are_named(self):
        for name in "abcde":
            self.write(f"all/{name}.yaml", "sentinel:\n  enabled: false\n  downAfterMilliseconds: 5000\n")
        self.write("all/sentinel.conf", sentinel(1))
        self.says("Further blocks that are switched off: 2.", "check", "all", "--within", "1m", "--why")


class Sweep(Asking):
    def test_raft_over_udp_is_pointed_to_tcp(self):
        self.write("r.json", {**RAFT, "link": {"delay": "1ms", "loss": 0.01}})
        self.says("etcd and Consul use TCP", "sweep", "r.json", "--summary")

    @slow
    def test_a_leader_that_is_cut_off_is_pointed_to_the_timeline(self):
        cut = {"partition": {"a": "leader", "b": "others", "at": "5m", "length": "20s"}}
        self.write("r.json", {**RAFT, "faults": [cut], "down_to": "1/month"})
        self.says("flatline timeline on the results folder tells", "sweep", "r.json", *TARGETS, "--summary")

    def test_no_setting_fails_over(self):
        self.write("r.json", {**RAFT, "nodes": {"server": 2}, "sweep": {"election_timeout": ["1s", "2s"]}})
        self.says("No failover happens with any setting", "sweep", "r.json", "--within", "9s")

    def test_a_limit_within_the_interval_stays_open(self):
        self.says("surely meets is --at-most 0.73/day", "sweep", self.scenario(down_to="1/year"),
                  "--set", "timeout=3.5s", "--at-most", "0.677/day")

    def test_a_limit_can_be_below_every_estimate(self):
        self.says("is not proved to meet your limits", "sweep", self.scenario(down_to="0.001/year"),
                  "--set", "timeout=60s", "--at-most", "1e-200/year")

    def test_a_folder_says_that_it_is_incomplete(self):
        self.succeed("sweep", self.scenario(), "--out", "out")
        manifest = json.loads((self.folder / "out/manifest.json").read_text())
        self.write("out/manifest.json", {**manifest, "complete": False})
        self.says("These results are incomplete", "report", "out", "--summary")


if __name__ == "__main__":
    main()
