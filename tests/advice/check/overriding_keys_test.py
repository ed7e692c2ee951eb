#!/usr/bin/env python3
"""Keys of a configuration that change what another key means."""

import json

from program import ProgramTest, flowing, main
from tiers import slow

PATRONI = "ttl: 30\nloop_wait: 10\nretry_timeout: 10\nfailsafe_mode: {}\nmaximum_lag_on_failover: 1048576\n"
HELD, BROKEN, CANNOT_TELL = 0, 10, 12


def keepalived(everywhere="", lines="", address="192.0.2.10/24", interval=1):
    return (f"global_defs {{\n  {everywhere}\n}}\nvrrp_instance web {{\n  virtual_router_id 51\n  priority 100\n"
            f"  advert_int {interval}\n  {lines}\n  virtual_ipaddress {{\n    {address}\n  }}\n}}\n")


def bfd(*blocks):
    """Each block is its head, followed by its lines."""
    return "bfd\n" + "".join(f" {head}\n" + "".join(f"  {line}\n" for line in lines) + " exit\n !\n"
                             for head, *lines in blocks) + "exit\n"


def corosync(line):
    return f"totem {{\n  version: 2\n  token: 3000\n  interface {{\n    linknumber: 0\n    {line}\n  }}\n}}\n"


class OverridingKeys(ProgramTest):
    def checked(self, code, name, text, *options):
        done = self.flatline("check", self.write(name, text), *options)
        self.assertEqual(done.code, code, (text, done))
        return flowing(done.out)

    @slow
    def test_strict_keepalived_waits_for_three_adverts(self):
        for everywhere, mode, code in (("vrrp_strict", "", BROKEN), ("", "strict_mode on", BROKEN),
                                       ("", "strict_mode", BROKEN), ("vrrp_strict", "strict_mode off", HELD),
                                       ("# vrrp_strict", "", HELD)):
            told = self.checked(code, "keepalived.conf", keepalived(everywhere, f"{mode}\n  down_timer_adverts 10"),
                                "--survives", "8s")
            self.assertIn("a pause of 9.6 s" if code == HELD else "a pause of 2.6 s", told)
            self.assertTrue("back to 3" in told or code == HELD, told)
        self.checked(BROKEN, "keepalived.conf", keepalived("vrrp_strict", "down_timer_adverts 1"), "--within", "2s")

    @slow
    def test_an_instance_inherits_the_number_of_adverts(self):
        everywhere = "vrrp_down_timer_adverts 10"
        told = self.checked(BROKEN, "keepalived.conf", keepalived(everywhere), "--within", "5s")
        self.assertIn("within 10.7 s", told)
        self.checked(HELD, "keepalived.conf", keepalived(everywhere, "down_timer_adverts 3"), "--within", "5s")

    @slow
    def test_a_strict_mode_under_a_condition_is_unknown(self):
        for everywhere, mode in (("", "strict_mode {{ s }}"), ("@other vrrp_strict", ""),
                                 ("{% if strict %}\n  vrrp_strict\n  {% endif %}", "")):
            self.checked(CANNOT_TELL, "keepalived.conf.j2", keepalived(everywhere, f"{mode}\n  down_timer_adverts 10"),
                         "--within", "5s")

    @slow
    def test_global_keys_reach_included_files(self):
        for everywhere, lines, target in (("vrrp_strict", "down_timer_adverts 10", "--survives=8s"),
                                          ("vrrp_down_timer_adverts 10", "", "--within=5s")):
            top, instance = keepalived(everywhere, lines).split("vrrp_instance")
            instance, include = "vrrp_instance" + instance, "include more.conf\n"
            for main_part, included in (top + include, instance), (include + instance, top):
                self.checked(BROKEN, "keepalived.conf", main_part, self.write("more.conf", included), target)

    @slow
    def test_strict_mode_can_be_switched_off(self):
        for everywhere, mode, code in (("vrrp_strict off", "", BROKEN), ("vrrp_strict false", "", BROKEN),
                                       ("vrrp_strict\n  vrrp_strict no", "", BROKEN), ("vrrp_strict yes", "", HELD),
                                       ("vrrp_strict off\n  vrrp_strict", "", HELD),
                                       ("vrrp_strict off", "strict_mode", HELD),
                                       ("vrrp_strict $STRICT", "", CANNOT_TELL),
                                       ("vrrp_strict\n  @other vrrp_strict off", "", CANNOT_TELL)):
            told = self.checked(code, "keepalived.conf", keepalived(everywhere, f"{mode}\n  down_timer_adverts 10"),
                                "--within", "5s")
            self.assertTrue(code != BROKEN or "within 10.7 s" in told and "2.3.0" in told, told)

    @slow
    def test_only_the_number_of_adverts_has_to_stand_above_an_instance(self):
        def parts(*lines):
            top, instance = keepalived(*lines).split("vrrp_instance")
            return top, "vrrp_instance" + instance

        top, instance = parts("vrrp_down_timer_adverts 10")
        told = self.checked(BROKEN, "keepalived.conf", instance + top, "--survives=8s")
        self.assertIn("a pause of 2.6 s", told)
        self.assertIn("does not count for vrrp_instance web", told)
        self.checked(CANNOT_TELL, "keepalived.conf", instance + "include more.conf\n", self.write("more.conf", top),
                     "--survives=8s")
        self.checked(CANNOT_TELL, "keepalived.conf", "include more.conf\n" + top, self.write("more.conf", instance),
                     "--survives=8s")
        top, instance = parts("vrrp_strict", "down_timer_adverts 10")
        self.checked(BROKEN, "keepalived.conf", instance + top, "--survives=8s")

    @slow
    def test_a_peer_of_bfd_overrides_its_profile_unless_it_has_the_default(self):
        quick = ("profile quick", "transmit-interval 100", "receive-interval 100")
        lazy = ("profile lazy", "transmit-interval 1000", "receive-interval 1000", "detect-multiplier 5")
        peer, other = "peer 192.0.2.1", "peer 192.0.2.2"
        own = (peer, "profile lazy", *quick[1:])
        for seconds, text in ((6, bfd(quick, (peer, "profile quick", "receive-interval 2000"))),
                              (2, bfd((peer, "detect-multiplier 20", "profile quick"), quick)),
                              (0.3, bfd(quick, (peer, "profile quick"))),
                              (0.3, bfd(quick, (peer, "profile quick", "receive-interval 300"))),
                              (5, bfd(lazy, (peer, "profile lazy", "detect-multiplier 3"))),
                              (0.9, bfd(("profile empty",), (peer, "profile empty"))),
                              (0.5, bfd(lazy, own)),
                              (5, bfd(lazy, own, (other, "profile lazy"))),
                              (5, "router bgp 1\n neighbor 192.0.2.3 bfd profile lazy\nexit\n" + bfd(lazy, own)),
                              (7, bfd(quick, lazy, (peer, "profile quick", "detect-multiplier 9"),
                                      (other, "profile lazy", "detect-multiplier 7")))):
            told = self.checked(HELD, "frr.conf", text, "--within=1m", "--format=json")
            self.assertAlmostEqual(json.loads(told)["targets"][0]["value"] / seconds, 1, delta=0.03, msg=text)
        told = self.checked(CANNOT_TELL, "frr.conf", bfd(quick, (peer, "profile lazy")), "--within=1m")
        self.assertIn("lacks profile lazy", told)

    def test_a_peer_of_bfd_without_lines_has_the_defaults(self):
        quick = ("profile quick", "transmit-interval 100", "receive-interval 100")
        text = bfd(quick, ("peer 192.0.2.1", "profile quick"), ("peer 192.0.2.2",))
        self.assertIn("in peer 192.0.2.2", self.checked(BROKEN, "frr.conf", text, "--within=500ms"))
        text = "router bgp 1\n neighbor 192.0.2.2 bfd profile quick\nexit\n" + text
        told = self.checked(CANNOT_TELL, "frr.conf", text, "--within=500ms")
        self.assertIn("may give it a profile", told)
        self.assertIn("without a profile or a peer", told)

    def test_a_peer_of_bfd_may_get_its_profile_from_bgp(self):
        text = bfd(("profile quick", "transmit-interval 100", "receive-interval 100"),
                   ("peer 192.0.2.2", "detect-multiplier 5"))
        for neighbor, code in ("192.0.2.2", CANNOT_TELL), ("192.0.2.20", BROKEN):
            self.checked(code, "frr.conf", f"router bgp 1\n neighbor {neighbor} bfd profile quick\nexit\n" + text,
                         "--within=600ms")

    def test_keepalived_may_wait_long_for_its_first_master(self):
        self.checked(HELD, "keepalived.conf", keepalived("vrrp_down_timer_adverts 100"), "--survives=90s")

    def test_bfd_with_a_multiplier_of_one_sends_in_time(self):
        done = self.succeed("run", "bfd", "--set", "detect-multiplier=1", "--set", "/faults=[]", "--set", "duration=1h",
                            "--format", "json")
        self.assertEqual([row["mistakes"] for row in json.loads(done.out)], [0])

    @slow
    def test_check_names_values_that_are_not_simulated(self):
        for line, is_named in (("knet_ping_timeout: 5000", True), ("knet_ping_interval: 200", True),
                               ("knet_pong_count: 1", True), ("knet_pong_count: 2", False),
                               ("knet_link_priority: 5", False), ("# knet_ping_timeout: 5000", False)):
            told = self.checked(HELD, "corosync.conf", corosync(line), "--within=1m")
            self.assertEqual("is not simulated" in told, is_named, told)
        self.checked(CANNOT_TELL, "corosync.conf", corosync("knet_ping_timeout: 5000"), "--survives=1s")

    @slow
    def test_check_names_the_gaps_under_loss_for_one_product_and_for_several(self):
        haproxy = "backend shop\n  server a 192.0.2.1:80 check\n"
        for more in (), (self.write("frr.conf", bfd(("peer 192.0.2.1", "detect-multiplier 5"))),):
            told = self.checked(HELD, "haproxy.cfg", haproxy, *more, "--within=1m", "--set", "loss=0.01")
            self.assertIn("Not simulated: Kernels without", told)
        self.assertNotIn("Not simulated", self.checked(HELD, "haproxy.cfg", haproxy, "--within=1m"))

    @slow
    def test_faults_of_the_store_come_with_a_remark_on_failsafe_mode(self):
        faults = '/faults=[{"stall": {"nodes": "store", "mean_time_between": "1d", "length": "25s"}}]'
        for mode in "true", "false":
            run = self.succeed("run", "patroni", "--set", f"failsafe_mode={mode}", "--set", faults,
                               "--set", "duration=1h")
            check = self.flatline("check", self.write("dcs.yml", PATRONI.format(mode)), "--set", faults,
                                  "--at-most=1/month")
            for told in run.err, check.out:
                self.assertEqual("Not simulated: Patroni's failsafe_mode" in flowing(told), mode == "true", told)
        self.assertNotIn("Not simulated", self.checked(HELD, "dcs.yml", PATRONI.format("true"), "--within=1m"))

    def test_hashicorp_raft_has_no_heartbeat_interval_to_choose(self):
        file = self.write("raft.json", json.dumps({
            "name": "raft", "nodes": 3, "duration": "10s", "link": {"delay": "1ms"},
            "watch": {"raft": {"members": "all", "product": "hashicorp"}}}))
        self.assertNotIn("CommitTimeout", self.succeed("run", file).err)
        self.assertIn("CommitTimeout", self.succeed("run", file, "--set", "heartbeat_interval=300ms").err)
        self.assertIn("CommitTimeout", self.succeed("sweep", file, "--axis", "heartbeat_interval=100ms,300ms").err)
        tuned = self.flatline("tune", file, "--axis", "heartbeat_interval=100ms,300ms", "--within=1m", "--why")
        self.assertIn("CommitTimeout", tuned.out)

    @slow
    def test_routers_need_one_version(self):
        for versions in (2, 3), (3, 2):
            files = [self.write(f"{name}-keepalived.conf", keepalived(lines=f"version {version}"))
                     for name, version in zip("ab", versions)]
            done = self.flatline("check", *files, "--within", "20s")
            self.assertEqual(done.code, BROKEN, done)
            self.assertIn("drop each other's adverts", flowing(done.out))

    @slow
    def test_only_routers_of_version_2_need_one_interval(self):
        for address, is_conflict in ("192.0.2.10/24", True), ("2001:db8::10/64", False):
            files = [self.write(f"{interval}-keepalived.conf", keepalived(address=address, interval=interval))
                     for interval in (1, 2)]
            told = flowing(self.flatline("check", *files, "--within", "20s").out)
            self.assertEqual("ignore each other" in told, is_conflict, told)

    def test_the_lines_to_paste_turn_no_switch_that_nobody_set(self):
        for name, switch in ("keepalived", "strict_mode"), ("patroni", "failsafe_mode"):
            self.assertNotIn(switch, json.loads(self.succeed("explain", name, "--format", "json").out)["snippet"])

    @slow
    def test_a_failsafe_primary_outlasts_its_store(self):
        for value, code in ("true", HELD), ("True", HELD), ("on", HELD), ("false", BROKEN), ("{{ x }}", CANNOT_TELL):
            self.checked(code, "patroni.yml", PATRONI.format(value), "--survives", "15s")
        self.checked(HELD, "patroni.yml", PATRONI.format("{{ x }}"), "--within", "40s")
        told = self.checked(BROKEN, "patroni.yml", PATRONI.format("true"), "--survives", "25s")
        self.assertIn("survives a pause of 20 s; the target", told)
        self.assertIn("flatline tune patroni --now failsafe_mode=true --survives 25s", told)


if __name__ == "__main__":
    main()
