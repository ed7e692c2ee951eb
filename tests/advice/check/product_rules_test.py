#!/usr/bin/env python3
"""Settings that act otherwise than they read: VRRP's versions, Kubernetes' whole checks, and the store of a lease."""

import json

from program import ProgramTest, flowing, main
from tiers import slow


def instance(*lines, address="192.0.2.1"):
    body = ["virtual_router_id 7", *lines, "virtual_ipaddress {", f"  {address}", "}"]
    return "vrrp_instance front {\n" + "".join(f"  {line}\n" for line in body) + "}\n"


class Rules(ProgramTest):
    def time_of(self, name, text):
        answer = json.loads(self.succeed("check", self.write(name, text), "--within", "5m", "--format", "json").out)
        return answer["targets"][0]["value"]

    @slow
    def test_the_version_of_vrrp_decides_interval_and_skew(self):
        """A backup of priority 90 waits three intervals and 166/256 of a second, or of an interval. Tolerance: 2 %."""
        everywhere = "global_defs {\n  vrrp_version 3\n}\n"
        for text, seconds in ((instance("advert_int 0.4"), 3.65), (instance("advert_int 1.6"), 6.65),
                              (instance("advert_int 0.1", "version 3"), 0.365),
                              (instance("advert_int 0.1", address="2001:db8::1/64"), 0.365),
                              (everywhere + instance("advert_int 0.1"), 0.365),
                              (everywhere + instance("advert_int 0.1", "version 2"), 3.65)):
            self.assertAlmostEqual(self.time_of("keepalived.conf", text) / seconds, 1, delta=0.02, msg=text)

    def test_values_that_round_to_one_give_one_row(self):
        done = self.succeed("sweep", "keepalived", "--axis", "advert_int=0.5,1,2", "--set", "duration=1m",
                            "--format", "json")
        self.assertEqual(len(json.loads(done.out)), 2)
        self.assertIn("VRRP version", flowing(done.err))

    def test_kubernetes_counts_the_grace_period_in_whole_checks(self):
        self.assertEqual(*(self.time_of("flags", f"kube-controller-manager --node-monitor-grace-period={grace}\n")
                           for grace in ("16s", "20s")))

    @slow
    def test_the_proposed_lease_survives_an_outage_of_the_api_server(self):
        answer = json.loads(self.succeed("tune", "kube-vip", "--survives", "60s", "--format", "json").out)
        self.assertGreaterEqual(answer["survives_outage_s"], 60)
        away = {"crash": {"node": "apiserver", "at": "1m", "every": "300.3s", "recover_after": "59.9s"}}
        values = [f"{name}={answer['setting'][name]}" for name in ("vip_leaseduration", "vip_renewdeadline")]
        sets = [word for one in (*values, "duration=1h", f"/faults={json.dumps([away])}") for word in ("--set", one)]
        rows = json.loads(self.succeed("run", "kube-vip", *sets, "--format", "json").out)
        self.assertEqual([row["mistakes"] for row in rows], [0, 0])
        self.assertIn("an outage of its store of 8 s", flowing(self.succeed("tune", "kube-vip").out))


if __name__ == "__main__":
    main()
