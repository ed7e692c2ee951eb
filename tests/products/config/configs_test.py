#!/usr/bin/env python3
"""check reads a product's settings from whatever file has them, or says what it looked for."""

import json

from config_forms import FORMS, HAPROXY, PATRONI, SENTINEL
from products import NAMES, ProductTest
from program import main
from tiers import slow

# Reading is tested here, so little is simulated.
BRIEF = ["--at-most", "100000/month", "--set", "duration=1d"]


class Configs(ProductTest):
    def read(self, *arguments):
        done = self.flatline("check", *arguments, *BRIEF, "--format", "json")
        self.assertIn(done.code, (0, 10, 12), done)
        return json.loads(done.out)

    @slow
    def test_forms(self):
        for name, system, settings, text in FORMS:
            with self.subTest(file=name):
                answer = self.read(self.write(name, text))
                self.assertEqual(answer["system"], system)
                self.assertEqual({key: answer["settings"].get(key) for key in settings}, settings)

    @slow
    def test_files_as_editors_save_them(self):
        clean = self.read(self.write("a/patroni.yml", PATRONI))
        for form in (PATRONI.replace("\n", "\r\n").encode("utf-8-sig"), PATRONI.encode("utf-16"),
                     PATRONI.rstrip().encode(), (PATRONI + "# caf\xe9\n").encode("latin-1")):
            self.assertEqual(self.read(self.write("a/patroni.yml", form)), clean)

    @slow
    def test_the_lines_to_paste_are_read_back(self):
        # ZooKeeper's timeout is an argument without a name.
        for name in sorted(set(NAMES) - {"zookeeper"}):
            with self.subTest(system=name):
                told = self.explained(name)
                answer = self.read(self.write("pasted", told["snippet"]), "--system", name)
                values = self.values(name)
                self.assertEqual(answer["settings"], {key: values[key] for key in answer["settings"]})
                self.assertNotEqual(sorted(answer["defaults"]), sorted(answer["settings"]))

    @slow
    def test_defaults_and_what_may_not_be_in_effect_are_named(self):
        told = " ".join(self.read(self.write("sentinel.conf", "sentinel monitor m 10.0.0.5 6379 2\n"))["sentences"])
        self.assertRegex(told, "Not in the file, so judged with the default.*down-after-milliseconds")
        self.assertIn("patronictl show-config", " ".join(self.read(self.write("patroni.yml", PATRONI))["sentences"]))

    @slow
    def test_a_slip_in_a_name_and_an_assumed_number_are_named(self):
        text = "sentinel monitor db 10.0.0.5 6379 5\nsentinel down-after-miliseconds db 9000\n"
        told = " ".join(self.flatline("check", self.write("sentinel.conf", text), "--why").out.split())
        self.assertIn("sentinel.conf:2 has down-after-miliseconds, which is not read. Did you mean down-after-", told)
        self.assertIn("sentinels 9 assumed", told)
        self.assertNotIn("does not say", self.flatline("check", "sentinel.conf", "--set", "sentinels=7").out)

    def test_every_checked_backend_is_a_block(self):
        blocks = self.read(self.write("haproxy.cfg", HAPROXY.format("1s")))["blocks"]
        self.assertEqual([(one["block"], one["settings"]["inter"], one["settings"]["fall"]) for one in blocks],
                         [("backend shop", "3s", "4"), ("backend search", "1s", "3")])

    @slow
    def test_a_value_that_is_filled_in_later_cannot_be_judged(self):
        for value in ("{{ down_after }}", "${DOWN_AFTER}", "<%= @down %>"):
            answer = self.read(self.write("sentinel.conf", SENTINEL.format(value)))
            self.assertEqual((answer["verdict"], answer["settings"]["down-after-milliseconds"]), ("cannot_tell", None))
        self.assertEqual(self.read("sentinel.conf", "--set", "down-after-milliseconds=9000")["verdict"], "held")

    @slow
    def test_a_hidden_setting_that_does_not_decide_leaves_the_verdict_alone(self):
        self.write("keepalived.conf.j2", "vrrp_instance VI_1 {\n  priority {{ prio }}\n  advert_int 1\n}\n")
        for within, code in (("5s", 0), ("3500ms", 12), ("2s", 10)):
            self.assertEqual(self.flatline("check", "keepalived.conf.j2", "--within", within).code, code, within)
        self.assertIsNone(self.read("keepalived.conf.j2")["settings"]["priority"])
        server = "backend b\n  option httpchk\n  server s s:1 check rise {{ rise }}\n"
        self.assertEqual(self.read(self.write("a.cfg", server))["verdict"], "held")
        waits = "  timeout check 5s\n  timeout connect {{ connect }}\n"
        self.assertEqual(self.read(self.write("b.cfg", server + waits))["verdict"], "cannot_tell")

    def test_what_flatline_cannot_see_is_not_judged(self):
        for text in (SENTINEL.format("1000\n{% else %}\nsentinel down-after-milliseconds mymaster 30000"),
                     "livenessProbe:\n  {{- toYaml .Values.probe | nindent 2 }}\nreadinessProbe:\n"
                     "  periodSeconds: 5\n"):
            self.assertEqual(self.read(self.write("template", text))["verdict"], "cannot_tell", text)

    def test_consul_counts_failed_checks(self):
        answer = self.read(self.write("web.hcl", 'check {\n  interval = "5s"\n  failures_before_critical = 3\n}\n'))
        self.assertEqual(answer["settings"]["failures_before_critical"], "3")

    def test_refusals(self):
        self.write("nginx.conf", "server {\n  listen 80;\n}\n")
        self.refuse(3, ["check", "nginx.conf", *BRIEF], "nginx.conf", "--system")
        self.refuse(3, ["check", "nginx.conf", "--system", "etcd", *BRIEF], "looked for election-timeout")
        self.write("etcd.yml", "name: a\nelection-timeout: soon\n")
        self.refuse(3, ["check", "etcd.yml", *BRIEF], "etcd.yml:2", "soon")
        self.refuse(3, ["check", self.write("deep.json", "[" * 1000), *BRIEF], "deep.json", "200")
        self.refuse(3, ["check", self.write("large.conf", "a b\n" * 1100000), *BRIEF], "large.conf", "4 MB")


if __name__ == "__main__":
    main()
