#!/usr/bin/env python3
"""Kubernetes' leader election: its settings and its lines stand in the files and logs of many other programs."""

import json

from gates import BROKEN, CANNOT_TELL, HELD, GateTest
from program import flowing, main
from stack_files import kube_vip, scheduler
from tiers import slow

PRODUCT = "kubernetes-leader-election"
LEASE, DEADLINE, RETRY = "leader-elect-lease-duration", "leader-elect-renew-deadline", "leader-elect-retry-period"
FLAGS = [f"--{LEASE}=60s", f"--{DEADLINE}=40s", f"--{RETRY}=5s"]
KUBEADM = "kind: ClusterConfiguration\n"
LOOSE = ["--within", "10m"]


def pod(program, *flags):
    words = "".join(f"    - {word}\n" for word in (program, *flags))
    return f"kind: Pod\nspec:\n  containers:\n  - name: main\n    command:\n{words}"


class Configurations(GateTest):
    @slow
    def test_each_form_is_read(self):
        pairs = [flag[2:].split("=") for flag in FLAGS]
        for name, text in {
            "pod.yaml": pod("kube-scheduler", *FLAGS),
            "scheduler.yaml": scheduler("60s", "40s", "5s"),
            "beta3.yaml": KUBEADM + "scheduler:\n  extraArgs:\n" + "".join(f"    {k}: {v}\n" for k, v in pairs),
            "beta4.yaml": KUBEADM + "scheduler:\n  extraArgs:\n" + "".join(f"  - {{name: {k}, value: {v}}}\n"
                                                                           for k, v in pairs),
            "k3s.yaml": "kube-scheduler-arg:\n" + "".join(f"- {flag[2:]}\n" for flag in FLAGS),
            "operator.yaml": pod("/manager", *(flag.replace("elect", "election") for flag in FLAGS)),
            "values.yaml": "global:\n  leaderElection: {leaseDuration: 1m, renewDeadline: 40s, retryPeriod: 5s}\n",
        }.items():
            with self.subTest(name):
                answer = self.judged(HELD, self.write(name, text), *LOOSE)
                self.assertEqual([one["settings"] for one in answer["systems"] if one["system"] == PRODUCT],
                                 [dict(pairs)])

    @slow
    def test_defaults_and_code_are_judged_only_on_demand(self):
        code = ('package main\nimport "time"\nfunc f() {\n\tc := leaderelection.LeaderElectionConfig{\n'
                "\t\tLeaseDuration: 60 * time.Second,\n\t\tRenewDeadline: 40 * time.Second,\n"
                "\t\tRetryPeriod: 5 * time.Second,\n\t}\n}\n")
        for name, text, lease in (("main.go", code, "60s"), ("s.yaml", pod("kube-scheduler"), "15s")):
            self.refuse(3, ["check", self.write(name, text), *LOOSE], "none was found")
            self.assertEqual(self.judged(HELD, name, *LOOSE, "--system", PRODUCT)["settings"][LEASE], lease)

    @slow
    def test_two_programs_in_one_file_are_judged_apart(self):
        text = KUBEADM + (f"controllerManager:\n  extraArgs:\n    {LEASE}: 60s\n"
                          f"scheduler:\n  extraArgs:\n    {RETRY}: 1s\n")
        self.judged(BROKEN, self.write("kubeadm.yaml", text), "--survives", "30s", "--system", PRODUCT)

    @slow
    def test_a_manifest_that_sets_nothing_is_judged_beside_one_that_does(self):
        manager = self.write("manager.yaml", pod("kube-controller-manager", "--leader-elect=true", *FLAGS))
        configured = ["--leader-elect=true", "--config=/etc/kubernetes/elsewhere.yaml"]
        for code, flags, more in ((BROKEN, configured[:1], []), (BROKEN, [], []),
                                  (HELD, ["--leader-elect=false"], []),
                                  (HELD, configured, [self.write("elsewhere.yaml", scheduler("60s", "40s", "5s"))])):
            with self.subTest(flags=flags, more=more):
                answer = self.judged(code, manager, self.write("s.yaml", pod("kube-scheduler", *flags)), *more,
                                     "--survives", "20s")
                self.assertEqual("s.yaml" in answer["sentence"], code == BROKEN)

    @slow
    def test_a_program_that_sets_nothing_is_judged_however_it_is_started(self):
        manager, path = pod("kube-controller-manager", *FLAGS), "/usr/local/bin/kube-scheduler"
        for code, text in ((BROKEN, pod(path)), (BROKEN, pod("sh", "-c", f"exec {path} --v=2")),
                           (BROKEN, pod("/go-runner", "--also-stdout") + f"    args:\n    - {path}\n"),
                           (HELD, pod(path) + f"    args: [{', '.join(FLAGS)}]\n"),
                           (HELD, pod(path, "--config=/etc/a.yaml")),
                           (HELD, pod("tail", "--dir=/var/log/kube-scheduler", "--follow")),
                           (BROKEN, pod(path, "--master=$(MASTER)")), (CANNOT_TELL, pod(path, "{{ more_flags }}")),
                           (CANNOT_TELL, pod("sh", "-c", f"exec {path} --v=2 $MORE")),
                           (CANNOT_TELL, pod(path) + "    args: {{ toYaml .Values.args }}\n")):
            for files in ({"m.yaml": manager, "s.yaml": text}, {"all.yaml": manager + "---\n" + text}):
                with self.subTest(text, files=list(files)):
                    self.judged(code, *(self.write(*one) for one in files.items()), "--survives", "20s")
        answer = self.judged(BROKEN, self.write("all.yaml", pod("kube-scheduler") + "---\n" + manager),
                             "--survives", "20s", "--system", PRODUCT)
        self.assertEqual((answer["block"], answer["line"]), ("kube-scheduler of all.yaml", 6))

    @slow
    def test_the_files_of_kubernetes_stay_its_own(self):
        for without, added in ((pod("kube-controller-manager", "--node-monitor-period=4s"), f"    - --{LEASE}=20s\n"),
                               (KUBEADM, f"scheduler:\n  extraArgs:\n    {LEASE}: 20s\n")):
            before, now = (self.answer(self.write("a.yaml", text), *LOOSE, "--set", "nodes=300")
                           for text in (without, without + added))
            self.assertEqual([one["system"] for one in before["systems"]], ["kubernetes"])
            self.assertEqual([one["system"] for one in now["systems"]], ["kubernetes", PRODUCT])
            self.assertEqual((now["system"], now["settings"]), (before["system"], before["settings"]))

    @slow
    def test_its_long_names_fit_the_table_of_products(self):
        self.write("a.yaml", pod("kube-controller-manager", "--node-monitor-period=4s", *FLAGS))
        self.assertRegex(self.succeed("check", "a.yaml", *LOOSE, COLUMNS="80").out,
                         r"leader-election +lease-duration 60 s .* held")
        self.write("b.yaml", pod("kube-scheduler", f"--{LEASE}=$(LEASE)"))
        self.assertRegex(self.flatline("check", "a.yaml", "b.yaml", *LOOSE, COLUMNS="80").out, "> leader-election ")

    def test_what_client_go_refuses_is_refused(self):
        for times in (("10s", "10s", "2s"), ("15s", "6s", "5s")):
            self.refuse(3, ["check", self.write("s.yaml", scheduler(*times)), *LOOSE], DEADLINE)

    @slow
    def test_the_defaults_and_units_of_an_operator_are_unknown(self):
        for text in ("renewDeadline: 40s", "leaseDuration: 60\n  renewDeadline: 40\n  retryPeriod: 5"):
            self.judged(CANNOT_TELL, self.write("values.yaml", f"leaderElection:\n  {text}\n"), *LOOSE)
        self.write("values.yaml", "leaderElection:\n  leaseDuration: 60s\n  renewDeadline: 40s\n")
        self.judged(HELD, "values.yaml", *LOOSE, "--set", f"{RETRY}=15s")

    @slow
    def test_the_defaults_of_kube_vip_go_by_its_image(self):
        for code, text in ((BROKEN, kube_vip(image="kube-vip:v0.8.9")), (BROKEN, kube_vip(image="kube-vip:v1.0.4")),
                           (HELD, kube_vip(image="kube-vip:v1.1.0")), (CANNOT_TELL, kube_vip()),
                           (BROKEN, kube_vip(5, 3, 1, image="kube-vip:v1.1.0")), (HELD, kube_vip(15, 10, 2))):
            with self.subTest(text):
                answer = self.judged(code, self.write("vip.yaml", text), "--survives", "7s")
                self.assertEqual([one["system"] for one in answer["systems"]], ["kube-vip"])

    def test_two_releases_in_one_file_leave_the_defaults_unknown(self):
        both = "---\n".join(kube_vip(image=f"kube-vip:v{release}") for release in ("0.8.9", "1.1.0"))
        self.judged(CANNOT_TELL, self.write("vip.yaml", both), "--survives", "10s")

    @slow
    def test_an_operator_is_judged_beside_the_scheduler_in_its_file(self):
        operator = pod("/manager", *(f"--leader-election-{word}" for word in (
            "lease-duration=10s", "renew-deadline=5s", "retry-period=1s")))
        self.judged(BROKEN, self.write("all.yaml", pod("kube-scheduler", *FLAGS) + "---\n" + operator),
                    "--survives", "20s")

    @slow
    def test_an_election_that_is_switched_off_is_not_judged(self):
        self.judged(CANNOT_TELL, self.write("a.yaml", pod("kube-scheduler", "--leader-elect=false", *FLAGS)), *LOOSE)
        for switch in ("--leader-elect=true", "--leader-elect"):
            self.judged(HELD, self.write("a.yaml", pod("kube-scheduler", switch, *FLAGS)), *LOOSE)

    @slow
    def test_what_makers_ship_has_the_unit_of_the_setting(self):
        done = self.succeed("check", self.write("vip.yaml", kube_vip(60, 40, 2)), *LOOSE)
        self.assertIn("makers ship (5 s to 15 s)", flowing(done.out))

    @slow
    def test_flags_and_other_elections_of_kube_vip(self):
        manifest = kube_vip(image="kube-vip:v1.1.0") + "    args:\n    - manager\n"
        flags = "    - --leaseDuration=5\n    - --leaseRenewDuration=3\n    - --leaseRetry=1\n"
        self.judged(BROKEN, self.write("vip.yaml", manifest + flags), "--survives", "10s")
        self.judged(CANNOT_TELL, self.write("vip.yaml", manifest + "    - --leaderElectionType=etcd\n"), *LOOSE)

    @slow
    def test_tune_calls_the_default_of_a_later_release_new(self):
        done = self.succeed("tune", "kube-vip", "--set", "version=0.8", "--survives", "4s")
        self.assertIn("15, new default", done.out)


class Logs(GateTest):
    LINES = ['I0302 09:00:01.000000 1 node_lifecycle_controller.go:432] "Controller will reconcile labels"\n',
             "I0302 10:00:00.000000 1 leaderelection.go:297] failed to renew lease kube-system/a: "
             "context deadline exceeded\n"]

    def inspect(self, lines, *options):
        done = self.succeed("inspect", self.write("a.log", "".join(lines)), *options, "--format", "json", "-q")
        found = json.loads(done.out)
        return found["form"], found["false_alarms"]

    def test_the_lines_yield_to_any_other_product(self):
        self.assertEqual(self.inspect(self.LINES), ("a log of kubernetes", 0))
        self.assertIn(f"--system {PRODUCT}", flowing(self.succeed("inspect", "a.log").err))
        self.assertEqual(self.inspect(self.LINES, "--system", PRODUCT), (f"a log of {PRODUCT}", 1))
        self.assertEqual(self.inspect(self.LINES[1:]), (f"a log of {PRODUCT}", 1))
        # For the nodes of the cluster, that was a quiet time, but no line shows that an alarm would stand there.
        manager = self.write("m.yaml", pod("kube-controller-manager", "--node-monitor-period=4s"))
        asked = [manager, "--evidence", "a.log", "--in", "300d", "--on", "10", "--at-most", "1/day"]
        self.assertIn("0 false alarms in 300 days", self.judged(CANNOT_TELL, *asked)["sentence"])

    def test_the_holder_is_not_blamed_for_having_all_losses(self):
        lines = [f"I0302 {hour}:00:18.100000 1 leaderelection.go:260] successfully acquired lease op/a\n"
                 f"I0302 {hour}:59:55.430000 1 leaderelection.go:285] failed to renew lease op/a: "
                 "timed out waiting for the condition\n" for hour in range(10, 16)]
        self.assertEqual(self.inspect(lines)[1], 6)
        text = flowing(self.succeed("inspect", "a.log").out)
        self.assertIn("look at both its node and the API server", text)
        self.assertNotIn("Fix or replace", text)

    def test_the_order_of_lines_tells_a_loss_from_a_stop(self):
        leads = "I0302 09:00:18.100000 1 leaderelection.go:260] successfully acquired lease op/a\n"
        loses = ("I0302 10:00:00.430000 1 leaderelection.go:285] failed to renew lease op/a: "
                 "timed out waiting for the condition\n")
        stops = "2025-03-02T10:00:00Z\tINFO\tStopping and waiting for non leader election runnables\n"
        begins = "2025-03-02T09:00:00Z\tINFO\tsetup\tstarting manager\n"
        self.assertEqual(self.inspect([begins, leads, loses, stops])[1], 1)
        self.assertEqual(self.inspect([begins, leads, stops, loses])[1], 0)

    def test_any_reason_but_a_stop_is_a_loss(self):
        for reason, losses in ((": some new words", 1), ("", 1), (": context canceled", 0)):
            lost = self.LINES[1].replace(": context deadline exceeded", reason)
            self.assertEqual(self.inspect([self.LINES[0], lost], "--system", PRODUCT)[1], losses)
        other = self.write("vault.log", "2025-03-02T10:00:00Z [ERROR] failed to renew lease db/creds/a: 403\n")
        self.refuse(3, ["inspect", other])

    @slow
    def test_tune_takes_the_release_of_kube_vip_from_its_log(self):
        losses = [self.LINES[1].replace(" 10:", f" {hour}:").replace("/a", "/plndr-cp-lock") for hour in (10, 12)]
        for banner, lease in (('time="2025-03-02T09:00:00Z" level=info msg="Starting kube-vip.io [v0.8.9]"', 5),
                              ("2025/03/02 09:00:00 INFO kube-vip.io version=v1.2.3 build=7ce5", 15)):
            done = self.flatline("tune", self.write("a.log", "".join([banner, "\n", *losses])))
            self.assertRegex(done.out, rf"\n[> ] {lease}, default")
        for later, is_doubted in (("v1.0.2", False), ("v1.2.3", True)):
            banners = [f"2025/03/02 09:00:00 INFO kube-vip.io version={one}\n" for one in ("v0.9.1", later)]
            done = self.flatline("tune", self.write("a.log", "".join(banners + losses)))
            self.assertEqual("may have had other defaults" in flowing(done.out), is_doubted)

    def test_the_last_words_of_a_leader_count_once(self):
        last = 'E0302 10:00:00.100000 1 server.go:252] "Leaderelection lost"\n'
        self.assertEqual(self.inspect([self.LINES[1], last])[1], 1)
        self.assertEqual(self.inspect([last], "--system", PRODUCT)[1], 1)
        done = self.succeed("inspect", "a.log", "--system", PRODUCT)
        self.assertIn("at a clean stop too", flowing(done.out + done.err))

    @slow
    def test_one_log_is_evidence_for_both_products(self):
        manager = self.write("m.yaml", pod("kube-controller-manager", "--node-monitor-period=4s", f"--{LEASE}=15s"))
        losses = [self.LINES[1].replace(" 10:", f" {hour}:") for hour in range(10, 24)]
        leader = self.write("leader.log", "".join([self.LINES[0], *losses]))
        standby = self.write("standby.log", "I0302 09:00:00.000000 1 leaderelection.go:257] attempting to acquire "
                                            "leader lease kube-system/a...\n")
        answer = self.judged(BROKEN, manager, "--evidence", leader, standby, "--in", "300d", "--at-most", "1/year")
        self.assertEqual([one["system"] for one in answer["systems"] if one["verdict"] == "broken"], [PRODUCT])


if __name__ == "__main__":
    main()
