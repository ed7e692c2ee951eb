#!/usr/bin/env python3
"""`check` passes only what it understands, and knows the defaults that products really have."""

import json

from program import ProgramTest, flowing, main
from tiers import slow

HELD, INVALID, BROKEN, CANNOT_TELL = 0, 3, 10, 12


def pod(*lines):
    return ("kind: Pod\nspec:\n  containers:\n  - name: shop\n    livenessProbe:\n      periodSeconds: 10\n"
            + "".join(f"      {line}\n" for line in lines))


def envoy(*lines):
    return ("clusters:\n- name: shop\n  health_checks:\n  - http_health_check: {path: /}\n    timeout: 1s\n"
            "    interval: 5s\n    unhealthy_threshold: 3\n" + "".join(f"    {line}\n" for line in lines))


def consul(*lines):
    return 'check {\n  name = "shop"\n  interval = "10s"\n' + "".join(f"  {line}\n" for line in lines) + "}\n"


class UnreadKeys(ProgramTest):
    def checked(self, code, name, text, *options):
        done = self.flatline("check", self.write(name, text), *options)
        self.assertEqual(done.code, code, (text, done))
        return flowing(done.out)

    def test_a_probe_that_only_connects_misses_every_time_limit(self):
        probe = pod("tcpSocket: {port: 80}")
        told = self.checked(BROKEN, "pod.yaml", probe, "--within=1h")
        self.assertIn("pod.yaml:7) only connects", told)
        self.assertNotIn("30.9", told)
        targets = json.loads(self.checked(BROKEN, "pod.yaml", probe, "--within=1h", "--format=json"))["targets"]
        self.assertEqual([(one["value"], one["standing"]) for one in targets], [(None, "missed")])
        self.assertIn("only connects", self.checked(HELD, "pod.yaml", probe, "--survives=5s"))

    def test_an_unknown_key_is_named_until_the_user_accepts_it(self):
        probe = pod("httpGet: {path: /, port: 80}", "initialDelaySeconds: 30", "backoffSeconds: 60")
        self.assertIn("--accept backoffSeconds", self.checked(CANNOT_TELL, "pod.yaml", probe, "--within=1m"))
        self.checked(CANNOT_TELL, "pod.yaml", probe, "--within=1m", "--accept=initialDelaySeconds")
        self.checked(HELD, "pod.yaml", probe, "--within=1m", "--accept=backoffSeconds")

    @slow
    def test_a_key_counts_only_for_the_targets_that_it_can_worsen(self):
        for line, target, code in (("interval_jitter: 1s", "--within=1m", CANNOT_TELL),
                                   ("interval_jitter: 1s", "--within=5s", BROKEN),
                                   ("interval_jitter: 1s", "--survives=5s", HELD),
                                   ("interval_jitter: {seconds: 900}", "--within=1m", CANNOT_TELL),
                                   ("interval_jitter: ${JITTER}", "--within=1m", CANNOT_TELL),
                                   ("interval_jitter: 0s", "--within=1m", HELD),
                                   ("unhealthy_interval: 5.0s", "--within=1m", HELD),
                                   ("unhealthy_interval: 1s", "--survives=5s", CANNOT_TELL),
                                   ("no_traffic_interval: 5s", "--within=1m", HELD)):
            self.checked(code, "envoy.yaml", envoy(line), target)

    @slow
    def test_a_change_is_excused_only_if_the_key_was_there_before(self):
        for before, now, code in ((pod("tcpSocket: {port: 80}"), pod("tcpSocket: {port: 81}"), HELD),
                                  (pod("exec: {command: [ok]}"), pod("tcpSocket: {port: 80}"), BROKEN),
                                  (pod("backoff: 1"), pod("backoff: 1"), HELD),
                                  (pod("backoff: 1"), pod("backoff: 90"), CANNOT_TELL)):
            for limit in "--within=1m", "--within=20s":
                self.checked(code, "now.yaml", now, limit, "--against", self.write("before.yaml", before))

    @slow
    def test_a_script_of_consul_waits_30_s_and_fails_at_its_first_timeout(self):
        script = 'args = ["/bin/ok"]'
        self.checked(BROKEN, "shop.hcl", consul(script), "--within=35s")
        self.checked(HELD, "shop.hcl", consul(script), "--within=45s")
        self.checked(CANNOT_TELL, "shop.hcl", consul(script, "failures_before_critical = 4"), "--survives=40s")
        self.checked(BROKEN, "shop.hcl", consul('tcp = "localhost:80"'), "--within=1h")

    @slow
    def test_a_server_of_haproxy_without_check(self):
        for line, code in (("inter 2s", BROKEN), ("", CANNOT_TELL), ("backup", HELD), ("track shop/a", HELD),
                           ("inter 2s disabled", HELD)):
            self.checked(code, "haproxy.cfg", f"backend shop\n  server a 192.0.2.1:80 check\n"
                         f"  server b 192.0.2.2:80 {line}\n", "--within=1m")

    @slow
    def test_images_and_distributions_have_their_own_defaults(self):
        compose = "services:\n  a:\n    image: {}\n    environment:\n      {}: 1\n"
        for image, variable, code in (("zookeeper:3.9", "ZOO_MY_ID", BROKEN),
                                      ("bitnami/zookeeper:3.9", "ZOO_SERVER_ID", HELD)):
            self.checked(code, "compose.yaml", compose.format(image, variable), "--survives=6s")
        self.checked(INVALID, "config.yaml", 'etcd-arg:\n  - "election-timeout=2000"\n', "--within=5s")

    @slow
    def test_keepalive_needs_all_its_probes_to_fail(self):
        sysctl = "net.ipv4.tcp_keepalive_time = 600\nnet.ipv4.tcp_keepalive_intvl = 30\n"
        options = "--set=net.ipv4.tcp_keepalive_probes=3", "--set=loss=0.3"
        # A round of 3 probes fails with (1 - 0.7^2)^3 = 0.13, and a month has about 4,000 rounds.
        self.checked(HELD, "sysctl.conf", sysctl, *options, "--at-most=700/month")
        self.checked(BROKEN, "sysctl.conf", sysctl, *options, "--at-most=350/month")

    @slow
    def test_a_round_trip_comes_off_a_lease_of_cockroachdb(self):
        told = flowing(self.succeed("tune", "cockroachdb-epoch", "--set", "round_trip=600ms").out)
        self.assertIn("survives a pause of 2.4 s", told)


if __name__ == "__main__":
    main()
