#!/usr/bin/env python3
"""haproxy.cfg is read as HAProxy reads it, and its checks take as long as real ones did."""

import collections
import json
import statistics
import textwrap

from gates import BROKEN, CANNOT_TELL, HELD, GateTest
from program import main
from real_trials import trials
from stack_files import checked_server
from tiers import slow

LOOSE = ["--within", "1h"]
SERVER = "  server s 10.0.0.1:80 check"


class Haproxy(GateTest):
    def settings(self, text):
        return [block["settings"] for block in self.answer(self.write("haproxy.cfg", text), *LOOSE)["blocks"]]

    @slow
    def test_the_slower_failure_is_noticed_when_real_haproxy_noticed_it(self):
        seen = collections.defaultdict(lambda: collections.defaultdict(list))
        for trial in trials("haproxy-timeouts"):
            seen[tuple(trial["settings"].items())][trial["failure"]].append(trial["down_ms"] / 1000)
        self.assertEqual(len(seen), 5)
        for settings, times in seen.items():
            with self.subTest(settings=settings):
                self.write("haproxy.cfg", checked_server(dict(settings)))
                answer = self.answer("haproxy.cfg", "--within", "mean:1h")
                # A failure comes anywhere within inter, so 20 trials tell the mean to 6.5 % of inter.
                self.assertAlmostEqual(answer["targets"][0]["value"], max(map(statistics.mean, times.values())),
                                       delta=0.2 * dict(settings)["inter"] / 1000)
                self.assertLess(answer["survives_s"], min(map(min, times.values())) + 0.1)

    def test_a_plain_check_does_not_wait_for_an_answer(self):
        self.write("plain.cfg", f"backend b\n  timeout check 10s\n{SERVER} inter 1s\n")
        self.assertIn("hangs stays UP", " ".join(self.judged(HELD, "plain.cfg", "--within", "8s")["sentences"]))
        self.write("http.cfg", f"defaults\n  option httpchk\n  timeout check 10s\nbackend b\n{SERVER} inter 1s\n")
        told = " ".join(self.judged(BROKEN, "http.cfg", "--within", "8s")["sentences"])
        self.assertRegex(told, "^Broken: with inter 1 s and timeout_check 10 s .* 33 s if a server hangs")

    @slow
    def test_values_are_read_as_haproxy_reads_them(self):
        for options, key, value in (("cookie fall rise 4", "fall", "3"), ("inter 2sec", "inter", "2s"),
                                    ("inter 1min", "inter", "60s"), ("inter 1500001us", "inter", "1501ms"),
                                    ("fall 5x", "fall", "5"), ('inter "4s"#inter 9s', "inter", "4s")):
            self.assertEqual(self.settings(f"backend b\n{SERVER} {options}\n")[0][key], value, options)
        for options in ("inter 1.5s", "inter 2S", "inter 3_000", "fall 0", "inter"):
            self.write("bad.cfg", f"backend b\n{SERVER} {options}\n")
            self.refuse(3, ["check", "bad.cfg", *LOOSE], "bad.cfg:2")

    def test_sections_inherit_from_their_defaults(self):
        text = ("defaults slow\n  default-server inter 9s\ndefaults\n  default-server fall 5\n"
                f"backend a\n{SERVER}\nbackend b from slow\n{SERVER}\nbackend off\n  disabled\n{SERVER} inter 1h\n")
        self.assertEqual([(one["inter"], one["fall"]) for one in self.settings(text)], [("2s", "5"), ("9s", "3")])

    def test_a_file_in_a_config_map_is_read(self):
        text = f"backend b\n{SERVER} inter 7s\n"
        for wrapped, line in (("kind: ConfigMap\ndata:\n  haproxy.cfg: |\n" + textwrap.indent(text, "    "), 5),
                              (json.dumps({"data": {"haproxy.cfg": text}}), None)):
            answer = self.answer(self.write("map.yaml", wrapped), *LOOSE)
            self.assertEqual(answer["settings"]["inter"], "7s")
            self.assertEqual(answer["line"], line or 1)

    @slow
    def test_a_branch_hides_only_what_stands_in_it(self):
        for begin, other, end in ((".if defined(P)", ".else", ".endif"), ("{% if p %}", "{% else %}", "{% endif %}"),
                                  ("{{- if .p }}", "{{- else }}", "{{- end }}"),
                                  ("<% if @p -%>", "<% else %>", "<% end %>")):
            for lines, inters in (
                ([begin, "default-server inter 30s", other, "default-server inter 1s", end, SERVER], [None]),
                ([begin, "default-server inter 30s", end, SERVER], [None]),
                ([begin, "default-server inter 30s", end, SERVER + " inter 4s"], ["4s"]),
                ([begin, "default-server inter 30s", SERVER, other, SERVER, end], ["30s", "2s"]),
                (["default-server inter 4s", begin, "balance source", end, SERVER], ["4s"]),
            ):
                with self.subTest(lines=lines):
                    read = self.settings("\n".join(["backend b", *lines, ""]))
                    self.assertEqual([one["inter"] for one in read], inters)

    @slow
    def test_what_a_template_inserts_may_set_anything(self):
        head = "# {{ note }}\nbackend b\n timeout connect {{ t }}\n{% for h in hosts %}\n server {{ h }} {{ h }}:80 "
        for rest, code in (("check port {{ p }} inter 3s", HELD), ("check {{ options }}", CANNOT_TELL),
                           ("{{ options }}", CANNOT_TELL), ("check{% if fast %} inter 1s{% endif %}", CANNOT_TELL),
                           ("check\n  {{ more_lines }}", CANNOT_TELL), ('check inter "${INTER}"', CANNOT_TELL)):
            with self.subTest(rest=rest):
                self.judged(code, self.write("haproxy.cfg.j2", head + rest + "\n{% endfor %}\n"), *LOOSE)


if __name__ == "__main__":
    main()
