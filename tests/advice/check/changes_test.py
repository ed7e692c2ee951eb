#!/usr/bin/env python3
"""--against says "no worse" only if it has understood the change, and nothing is left out in silence."""

import random
import re
import subprocess

import program
from config_forms import ABSENT, FORMS, HIDDEN, READ, REFUSED
from gates import BROKEN, CANNOT_TELL, HELD, GateTest
from program import flowing, main
from stack_files import etcd, haproxy, patroni, probe, sentinel
from tiers import slow

SOON = ["--within", "60s"]
NESTED = "image: shop:1\nprobes:\n  liveness:\n    spec:\n      periodSeconds: 15\n      failureThreshold: 8\n"
TEMPLATE = patroni(ttl="{{ db_wait }}")
CHART = "containers:\n- image: shop:1\n  livenessProbe:\n    {{- toYaml .Values.alive | nindent 4 }}\n"
TERRAFORM = 'resource "aws_lb_target_group" "a" {\n  health_check {\n    interval = var.every\n  }\n}\n'
VARIABLES = 'variable "every" {\n  default = 10\n}\nvariable "size" {\n  default = 7\n}\n'
BRANCH = "ETCD_NAME=a\nETCD_DATA_DIR=/d\n{% if wan %}\nETCD_ELECTION_TIMEOUT=5000\n{% endif %}\nETCD_PORT=2379\n"

# Trees with an unknown setting. A digit behind » bears on a setting, and one behind « does not.
MARKED = [
    {"a.yaml": NESTED.replace("shop:", "shop:«").replace("s: 1", "s: »1").replace("d: 8", "d: »8")},
    {"t/patroni.yml.j2": TEMPLATE.replace("wait: 1", "wait: »1").replace(":8008", ":«8008"),
     "v/main.yml": "db_wait: '{{ base * »2 }}'\nbase: »15\ncopies: «3  # db_wait was «20\n"},
    {"t/pod.yaml": CHART.replace("shop:", "shop:«"),
     "values.yaml": "replicas: «2\nalive:\n  periodSeconds: »10\n  failureThreshold: »3\nport: «80\n"},
    {"main.tf": TERRAFORM, "variables.tf": VARIABLES.replace("10", "»10").replace("7", "«7"),
     "env": "TF_VAR_every=»20\n"},
    {"etcd.j2": BRANCH.replace("=5", "=»5").replace("=2", "=«2"), "hosts": "db wan=»1\nweb size=«4\n"},
    {"compose.yaml": "services:\n  a:\n    image: etcd:v«3\n    environment:\n      ETCD_ELECTION_TIMEOUT: ${WAIT}\n",
     ".env": "WAIT=»2000\nPORT=«80\n"},
    {"A.java": "class A {\n  static final int WAIT = »30000;\n  static final int SIZE = «8;\n  void f() {\n"
               "    props.put(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, WAIT);\n  }\n}\n"},
    {"A.java": "class A {\n  int beat = »10;\n  int size = «8;\n  void f() {\n"
               "    factory.setRequestedHeartbeat(beat);\n  }\n}\n"},
    {"t/pod.yaml": probe('{{ include "every" . }}', 3),
     "t/_helpers.tpl": '{{- define "every" -}}\n»10\n{{- end -}}\n{{- define "size" -}}\n«8\n{{- end -}}\n'},
    {"group.yaml": "Type: AWS::ElasticLoadBalancingV2::TargetGroup\n"
                   "Properties:\n  HealthCheckIntervalSeconds: !Ref Every\n",
     "values.json": '[{"ParameterKey": "Every",\n"ParameterValue": "»10"},\n'
                    '{"ParameterKey": "Size",\n"ParameterValue": "«8"}]'},
    {"start.sh": "etcd --name a --election-timeout=$(cat /etc/wait)\n", "wait": "»1000\n", "size": "«8\n"},
    {"pod.yaml": probe(10, 3),
     "kustomization.yaml": "patches:\n- patch: |-\n    - op: replace\n      path: /spec/livenessProbe/periodSeconds\n"
                           "      value: »10\n    - op: replace\n      path: /spec/replicas\n      value: «2\n"},
    {"sentinel.conf": sentinel(), "app.json": '{"Kafka": {\n"SessionTimeoutMs": »30000,\n"Size": «8}}'},
]


class TreeTest(GateTest):
    def tree(self, name, files):
        for path, text in files.items():
            self.write(f"{name}/{path}", text)
        return name

    def compared(self, code, before, now, *more):
        self.count = getattr(self, "count", 0) + 1
        return self.judged(code, self.tree(f"new{self.count}", now), "--against", self.tree(f"old{self.count}", before),
                           *SOON, *more)

    def told(self, *arguments):
        return flowing(self.flatline("check", *arguments, *SOON).out)


class Changes(TreeTest):
    ROLE = {"t/patroni.yml.j2": TEMPLATE, "v/a.yml": "db_wait: 30\nsize: 1\n"}

    def test_the_changed_line_is_named(self):
        answer = self.compared(CANNOT_TELL, self.ROLE, {**self.ROLE, "v/a.yml": "size: 1\ndb_wait: 600\n"})
        self.assertEqual((answer["file"], answer["line"]), ("new1/v/a.yml", 2))
        self.assertNotIn("no worse", " ".join(answer["sentences"]))

    def test_set_excuses_only_its_own_setting(self):
        now = NESTED.replace("15", "500").replace("8", "4")
        self.compared(CANNOT_TELL, {"a.yaml": NESTED}, {"a.yaml": now}, "--set", "failureThreshold=3")

    def test_added_and_removed_lines_and_files(self):
        for change in ({"v/b.yml": "db_wait: 600\n"}, {"v/a.yml": "size: 1\n"},
                       {"v/a.yml": "db_wait: 30\ndb_wait: 9\n"}, {"v/a.yml": "old:\n  db_wait: 30\n"}):
            with self.subTest(change):
                self.compared(CANNOT_TELL, self.ROLE, {**self.ROLE, **change})
        self.compared(CANNOT_TELL, self.ROLE, {"t/patroni.yml.j2": TEMPLATE})
        self.compared(HELD, self.ROLE, {**self.ROLE, "v/b.yml": "colour: 3\n"})

    def test_moved_lines_and_files(self):
        self.compared(HELD, self.ROLE, {**self.ROLE, "v/a.yml": "# note\nsize: 1\n\ndb_wait:   30\n"})
        self.compared(HELD, self.ROLE, {"role/" + path: text for path, text in self.ROLE.items()})
        self.compared(CANNOT_TELL, {**self.ROLE, "env": "db_wait=1\ndb_wait=2\n"},
                      {**self.ROLE, "env": "db_wait=2\ndb_wait=1\n"})
        self.compared(CANNOT_TELL, {"a.j2": BRANCH}, {"a.j2": BRANCH.replace("if wan", "if not wan")})

    @slow
    def test_a_value_that_becomes_known_is_judged(self):
        self.compared(HELD, self.ROLE, {"t/patroni.yml.j2": patroni()})
        self.compared(HELD, self.ROLE, {**self.ROLE, "v/a.yml": "db_wait: 600\n"}, "--set", "ttl=30")

    @slow
    def test_understood_changes_pass(self):
        member = ":\n    environment:\n      ETCD_ELECTION_TIMEOUT: WAIT\n"
        members = f"services:\n  a{member}  b{member}"
        self.compared(HELD, {"a.yml": members.replace("WAIT", "1000")}, {"a.yml": members.replace("WAIT", "2000")})
        ready = probe(10, 3) + "    readinessProbe:\n      periodSeconds: {}\n"
        self.compared(HELD, {"a.yml": ready.format(5)}, {"a.yml": ready.format(7)})

    def test_a_line_that_no_reader_takes_is_doubted_beside_a_held_one(self):
        both = probe(10, 3) + "sidecar:\n  check:\n    periodSeconds: {}\n"
        self.compared(CANNOT_TELL, {"a.yml": both.format(30)}, {"a.yml": both.format(1)})

    @slow
    def test_the_names_of_a_probe_mean_other_things_too(self):
        for name, text in {"scale.yaml": "policies:\n- type: Pods\n  periodSeconds: {}\n",
                           "hook.yaml": "webhooks:\n- timeoutSeconds: {}\n",
                           "app.py": "timeout_seconds = {}\n"}.items():
            with self.subTest(name):
                self.compared(HELD, *({"pod.yaml": probe(10, 3), name: text.format(n)} for n in (5, 9)))
        pair = "hc:\n  periodSeconds: {}\n  failureThreshold: 3\n"
        self.compared(CANNOT_TELL, *({"pod.yaml": probe(10, 3), "values.yaml": pair.format(n)} for n in (5, 9)))

    @slow
    def test_a_stack_with_unknown_values_passes_an_unrelated_change(self):
        stack = {"patroni.yml.j2": TEMPLATE, "haproxy.cfg": haproxy(),
                 "keepalived.conf": "vrrp_instance a {\n  priority {{ rank }}\n}\n"}
        self.compared(HELD, stack, {**stack, "hosts": "db1\n"})


class OneDigit(TreeTest):
    """The truth comes from the samples: their marks, and the values that are written beside them."""

    # The target is out of reach and little is simulated, so only "no worse" can pass.
    ASKED = ["--within", "1ms", "--set", "duration=1h"]

    @slow
    def test_marked_digits(self):
        chance = random.Random(1)
        for files in MARKED:
            plain = {path: re.sub("[«»]", "", text) for path, text in files.items()}
            for path, text in files.items():
                for mark in re.finditer(r"([«»])(\d)", text):
                    digit = chance.choice([one for one in "123456789" if one != mark[2]])
                    changed = re.sub("[«»]", "", text[:mark.start()] + digit + text[mark.end():])
                    with self.subTest(changed):
                        self.compared(CANNOT_TELL if mark[1] == "»" else HELD, plain, {**plain, path: changed})

    def test_the_variable_behind_some_samples(self):
        self.assert_variables_count(random.Random(5).sample(FORMS + READ, 8))

    @slow
    def test_the_variable_behind_each_sample(self):
        self.assert_variables_count(FORMS + READ)

    def assert_variables_count(self, samples):
        """The first value of each sample moves into a file of variables. All samples share two runs."""
        chance = random.Random(3)
        before, now = {}, {}
        for number, (name, _, settings, text) in enumerate(samples):
            value = re.match(r"(\d+(?![\d.]))?", next(iter(settings.values())) or "")[0]
            text, count = re.subn(rf"(?<![\w.:]){value}(?![\d.:])", f"${{KNOB{number}}}", text) if value else ("", 0)
            if count:
                before.update({f"{number}/{name}": text, f"{number}/knobs": f"KNOB{number}={value}\nSIZE=1\n"})
                digit = chance.choice([one for one in "123456789" if one != value[0]])
                now[f"{number}/knobs"] = f"KNOB{number}={digit}{value[1:]}\nSIZE=1\n"
        self.assertGreater(len(now), len(samples) / 2)
        asked = ["--against", self.tree("old", before), *self.ASKED]
        self.judged(HELD, self.tree("same", {path: text.replace("SIZE=1", "SIZE=2") for path, text in before.items()}),
                    *asked)
        rows = self.flatline("check", self.tree("new", {**before, **now}), *asked, "--format", "csv").out
        self.assertEqual([path for path in now if f",new/{path},1,cannot_tell" not in rows], [])

    @slow
    def test_a_digit_in_the_sample_itself(self):
        """Beside each sample stands an unknown value, so the whole never passes but as no worse."""
        chance = random.Random(2)
        samples = [(one[0], one[-1]) for one in FORMS + READ + ABSENT + REFUSED + HIDDEN]
        beside = {"z/sentinel.conf": sentinel("$WAIT")}
        for number, (name, text) in enumerate(chance.sample(samples, 12)):
            with self.subTest(file=name, text=text):
                old = self.tree(f"old{number}", {**beside, name: text})
                before = self.judged(HELD, old, "--against", old, *self.ASKED)
                lines = text.split("\n")
                cited = {(block["line"], value) for one in before["systems"] for block in one["blocks"]
                         for value in block["settings"].values() if block["file"] == f"{old}/{name}"}
                # A line surely bears on a setting if an answer cites it, and a digit of it is a value there.
                places = sorted({(line, found.start()) for line, value in cited
                                 for found in re.finditer(r"(?<![\w.:])[1-9]\d*\b(?![.:])",
                                                          lines[line - 1].split("#")[0])
                                 if value in (None, found[0]) and "6379" != found[0]})
                if not places:
                    continue
                line, at = chance.choice(places)
                digit = chance.choice([one for one in "123456789" if one != lines[line - 1][at]])
                lines[line - 1] = lines[line - 1][:at] + digit + lines[line - 1][at + 1:]
                now = self.answer(self.tree(f"new{number}", {**beside, name: "\n".join(lines)}), "--against", old,
                                  *self.ASKED)
                if now["verdict"] == "held":
                    self.assertNotEqual(*([block["settings"] for one in answer["systems"] for block in one["blocks"]]
                                          for answer in (now, before)), lines)


class OddFiles(TreeTest):
    @slow
    def test_the_rest_is_judged(self):
        self.files("d", sentinel_conf=sentinel(90000), etcd_yml=etcd("soon"))
        self.judged(BROKEN, "d", *SOON)
        self.assertIn("Unknown: 1 of 2 blocks of settings.", self.told("d"))
        self.assertIn("d/etcd.yml:5", self.told("d"))

    @slow
    def test_one_that_stays_as_it_was_passes(self):
        odd = {"sentinel.conf": sentinel(), "etcd.yml": etcd("soon"), "deep.json": "[" * 999 + '"election-timeout"'}
        self.compared(HELD, odd, {**odd, "sentinel.conf": sentinel(6000)})
        self.compared(CANNOT_TELL, odd, {**odd, "etcd.yml": etcd("later")})
        self.compared(CANNOT_TELL, odd, {**odd, "deep.json": odd["deep.json"] + "1"})
        self.judged(HELD, "old1/etcd.yml", "--against", "new1/etcd.yml", *SOON)

    def test_a_value_beyond_the_simulation_is_not_invalid(self):
        for every, failures in ((10, 9999), (10, 2147483647), (2147483647, 3)):
            self.write("pod.yaml", probe(every, failures))
            self.assertIn("does not simulate", self.judged(CANNOT_TELL, "pod.yaml", *SOON)["sentence"])

    def test_a_key_that_overrides_counts_in_another_file(self):
        self.tree("d", {"spark-defaults.conf": "spark.master yarn\nspark.network.timeout 30s\n",
                        "submit.sh": "spark-submit --conf spark.storage.blockManagerHeartbeatTimeoutMs=1200s a.py\n"})
        self.assertIn("submit.sh:1", self.judged(CANNOT_TELL, "d", "--within", "4m")["sentence"])

    def test_a_product_that_is_switched_off_is_not_judged(self):
        for name, text in {"redis.conf": "cluster-enabled no\ncluster-node-timeout 5000\n",
                           "my.cnf": '[mysqld]\nwsrep_on=OFF\nwsrep_provider_options="evs.suspect_timeout=PT9S"\n',
                           "values.yaml": "sentinel:\n  enable: false\n  downAfterMilliseconds: 600000\n"}.items():
            self.write(name, text)
            self.judged(CANNOT_TELL, name, *SOON)
        self.write("my.cnf", '[mysqld]\nwsrep_on\nwsrep_provider_options="evs.suspect_timeout=PT9S"\n')
        self.judged(HELD, "my.cnf", *SOON)

    @slow
    def test_a_mention_alone_is_not_held(self):
        self.files("d", compose_yaml="environment:\n  KAFKA_PROCESS_ROLES: broker\n  KAFKA_NODE_ID: 1\n")
        self.assertIn("only mentions", self.judged(CANNOT_TELL, "d", *SOON)["sentence"])
        self.judged(HELD, "d", *SOON, "--system", "kafka-broker")
        self.judged(HELD, "d", *SOON, "--against", "d")
        self.judged(HELD, self.files("e", etcd_yml=etcd(None)), *SOON)

    @slow
    def test_what_keeps_a_product_from_starting_is_not_held(self):
        key = "cluster.fault_detection.follower_check.timeout: 10s\n"
        for name, text, reason in (("elasticsearch.yml", key + "a: 1\na: 2\n", "twice"),
                                   ("elasticsearch.yml", key + key.replace(".timeout", ":\n  timeout"), "twice"),
                                   ("rabbitmq.conf", "heartbeat = 20s\n", "whole number"),
                                   ("hdfs", "dfs.namenode.heartbeat.recheck-interval=5m\n", "whole number"),
                                   ("patroni.yml", patroni() + "---\na: 1\n", "second YAML document")):
            with self.subTest(text):
                self.assertIn(reason, self.judged(CANNOT_TELL, self.write(name, text), *SOON)["sentence"])
        self.assertEqual(self.answer(self.write("patroni.yml", patroni(ttl="2:00")), *SOON)["settings"]["ttl"], "120")


class Spellings(TreeTest):
    @slow
    def test_another_spelling_is_never_absent(self):
        for name, text, setting in (
                ("a.conf", "kafka {\n  consumer {\n    session-timeout-ms = 240000\n  }\n}\n", "session.timeout.ms"),
                ("a.yml", "shop_kafka_session_timeout_ms: 240000\n", "session.timeout.ms"),
                ("a.yml", patroni().replace("retry_timeout", "retryTimeout"), "retry_timeout"),
                ("a.yml", probe(10, 3).replace("failureThreshold", "failure_threshold"), "failureThreshold"),
                ("a.conf", "akka.cluster.failureDetector.threshold = 12\n", "threshold"),
                ("a.env", "LIVENESS_PROBE_PERIOD_SECONDS=90\n", "periodSeconds")):
            with self.subTest(text):
                self.assertIsNone(self.answer(self.write(name, text), *SOON)["settings"][setting])

    def test_set_does_not_make_the_neighbours_absent(self):
        answer = self.judged(CANNOT_TELL, self.write("a.yaml", NESTED), *SOON, "--set", "periodSeconds=15")
        self.assertIsNone(answer["settings"]["failureThreshold"])
        self.judged(BROKEN, "a.yaml", *SOON, "--set", "periodSeconds=15", "--set", "failureThreshold=8")
        self.write("keepalived.conf", "vrrp_instance a {\n  include more.conf\n}\n")
        self.assertEqual(self.judged(CANNOT_TELL, "keepalived.conf", *SOON, "--set", "advert_int=1")["defaults"], [])


class LeftOut(TreeTest):
    OFF = "sentinel:\n  enabled: false\n  quorum: 2\n  downAfterMilliseconds: 90000\n"

    def test_what_is_switched_off_is_not_judged(self):
        self.assertEqual(self.judged(HELD, self.write("a.yaml", self.OFF + probe(10, 3)), *SOON)["system"],
                         "kubernetes-probes")
        self.assertIn("switched off: sentinel (a.yaml:2)", self.told("a.yaml"))
        around = "web:\n  enabled: false\n  livenessProbe:\n    periodSeconds: 90\n"
        self.judged(HELD, self.write("b.yaml", around + probe(10, 3)), *SOON)
        self.assertIsNone(self.judged(CANNOT_TELL, self.write("c.yaml", self.OFF), *SOON)["system"])
        self.judged(HELD, "c.yaml", "--against", "c.yaml", *SOON)

    @slow
    def test_what_may_be_switched_on_counts(self):
        self.compared(BROKEN, {"a.yaml": self.OFF}, {"a.yaml": self.OFF.replace("false", "true")})
        self.files("d", values_yaml=self.OFF + probe(10, 3), prod_yaml="sentinel:\n  enabled: true\n")
        self.assertIn("prod.yaml:2", self.judged(CANNOT_TELL, "d", *SOON)["sentence"])
        self.judged(BROKEN, self.write("redis.conf", "cluster-node-timeout 90000\n[tls]\nenabled = false\n"), *SOON)

    def test_a_file_of_another_folder_may_switch_it_on(self):
        before = {"values.yaml": self.OFF + probe(10, 3), "env/prod.yaml": "sentinel:\n  enabled: false\n"}
        answer = self.compared(CANNOT_TELL, before, {**before, "env/prod.yaml": "sentinel:\n  enabled: true\n"})
        self.assertIn("prod.yaml:2", answer["sentence"])

    def test_a_variable_of_a_program_is_no_switch(self):
        code = "class A {\n  boolean enabled = false;\n  void f() { factory.setRequestedHeartbeat(600); }\n}\n"
        self.judged(BROKEN, self.tree("d", {"A.java": code, "pod.yaml": probe(10, 3)}), *SOON)

    def test_exclude_takes_the_folders_of_named_files(self):
        self.tree("d", {"pod.yaml": probe(10, 3), "tests/pod.yaml": probe(100, 3)})
        self.judged(HELD, "d/pod.yaml", "d/tests/pod.yaml", *SOON, "--exclude", "tests")

    @slow
    def test_exclude(self):
        files = {"sentinel.conf": sentinel(), "a/tests/etcd.yml": etcd("soon")}
        self.tree("d", files)
        for glob in ("tests", "tests/", "*.yml", "a/tests", "d/a/*", "./d/a", "**/tests/**", "a/**/etcd.yml"):
            with self.subTest(glob):
                self.assertEqual(len(self.judged(HELD, "d", *SOON, "--exclude", "x", "--exclude", glob)["excluded"]), 1)
        self.assertIn("Left out by --exclude: d/a/tests.", self.told("d", "--exclude", "tests"))
        self.assertIn("--exclude matches no file.", self.told("d", "--exclude", "test"))
        self.compared(HELD, files, {**files, "a/tests/etcd.yml": etcd("later")}, "--exclude", "new1/a")
        self.refuse(3, ["check", "d", *SOON, "--exclude", "*"], "--exclude")

    @slow
    def test_an_annotation_of_a_pipe_names_no_file(self):
        done = subprocess.run([program.FLATLINE, "check", "-", *SOON, "--annotate"], input=sentinel(90000), text=True,
                              capture_output=True, cwd=self.folder, env=self.environment, check=False)
        self.assertIn("\n::error title=flatline check::Broken", done.stdout)


if __name__ == "__main__":
    main()
