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
            for main_part, included in (top, "vrrp_instance" + instance), ("vrrp_instance" + instance, top):
                self.checked(BROKEN, "keepalived.conf", main_part + "include more.conf\n",
                             self.write("more.conf", included), target)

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
