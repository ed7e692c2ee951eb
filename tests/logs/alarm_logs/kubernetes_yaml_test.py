"""The output of kubectl -o yaml: every style of YAML, damaged files, and files that are built to exhaust a reader."""

import json

from alarm_samples import iso
from program import ProgramTest, main
from tiers import slow


def event(seconds, reason, component):
    return (f"apiVersion: v1\ncount: 1\ninvolvedObject:\n  kind: Node\n  name: node-1\nkind: Event\n"
            f"lastTimestamp: \"{iso(seconds, 0)}\"\nmessage: 'Node node-1 status is now: {reason}'\n"
            f"reason: {reason}\nsource:\n  component: {component}\ntype: Normal\n")


def indented(text, first, others):
    return first + text.replace("\n", "\n" + others).rstrip(" ")


def listed(*items, indent=""):
    entries = "".join(indented(item, indent + "- ", indent + "  ") for item in items)
    return f"apiVersion: v1\nitems:\n{entries}kind: List\nmetadata:\n  resourceVersion: \"\"\n"


DOWN, UP = event(0, "NodeNotReady", "node-controller"), event(42, "NodeReady", "kubelet")


class Yaml(ProgramTest):
    def read(self, text, encoding="utf-8"):
        (self.folder / "a.yaml").write_bytes(text.encode(encoding))
        return json.loads(self.succeed("inspect", "a.yaml", "--format", "json").out)

    def has_the_alarm(self, text, encoding="utf-8"):
        found = self.read(text, encoding)
        self.assertEqual((found["alarms"], found["lengths_s"], found["doubts"]), (1, [42], []), text)

    def is_refused(self, text, *words):
        self.write("a.yaml", text)
        self.refuse(3, ["inspect", "a.yaml"], *words)

    def test_lists_and_documents(self):
        watched = "---\n".join("object:\n" + indented(one, "  ", "  ") + "type: ADDED\n" for one in (DOWN, UP))
        for text in (listed(DOWN, UP), listed(DOWN, UP, indent="  "), listed(DOWN) + listed(UP),
                     DOWN + "---\n" + UP, DOWN + UP, watched):
            self.has_the_alarm(text)

    @slow
    def test_text_between_the_outputs(self):
        self.has_the_alarm("[root@a ~]# kubectl get events -o yaml\n" + listed(DOWN) +
                           "Mon Mar  2 22:10:05 UTC 2026\nNo resources found\nerror: a: b\n" + listed(UP))
        for line in ("WARNING: The file is group-readable. Location: /a", "Error: unknown flag: --x", "-----",
                     "bash: foo: command not found", "-bash: warning: setlocale: LC_ALL", "--- prod ---"):
            self.has_the_alarm(f"{line}\n{listed(DOWN)}{line}\n{listed(UP)}")
        self.has_the_alarm(" $ kubectl get events -o yaml\n" + listed(DOWN, UP))

    @slow
    def test_any_byte_in_a_message(self):
        for odd in ("\x92", "\x85", "\xe2\x80", "\x00", "\x7f", "\xed\xa0\x80", "\xe0\x80\x80", "\xe2\x80\xa8",
                    "\xf4\x90\x80\x80", "\xef\xbf\xbf"):
            self.has_the_alarm(listed(DOWN, UP).replace("status", f"sta{odd}tus"), "latin-1")

    def test_a_quote_that_swallows_later_objects_is_no_cut(self):
        later = UP.replace('"', "")
        text = listed(DOWN.replace("type: ", 'type: "'), later).replace('""', "1")
        self.is_refused(text, "a.yaml:14:", "no valid YAML")

    def test_encodings_and_line_ends(self):
        text = listed(DOWN, UP).replace("status", "état")
        for encoding in ("utf-8", "utf-8-sig", "utf-16", "latin-1"):
            self.has_the_alarm(text.replace("\n", "\r\n"), encoding)
        self.has_the_alarm("\ufeff" + listed(DOWN) + "\ufeff" + listed(UP))

    def test_flow_style(self):
        self.has_the_alarm(listed(DOWN, UP.replace("\n  kind: Node\n  name: node-1", " {kind: Node, name: node-1}")))
        # As kubectl -o kyaml writes it.
        self.has_the_alarm("".join(
            f'---\n{{\n  apiVersion: "v1",\n  involvedObject: {{\n    kind: "Node",\n    name: "node-1",\n  }},\n'
            f'  lastTimestamp: "{iso(seconds, 0)}",\n  reason: "{reason}",\n}}\n'
            for seconds, reason in ((0, "NodeNotReady"), (42, "NodeReady"))))

    @slow
    def test_scalars(self):
        for name in ('"node\\x2d1"', '"node\\\n    -1"', ">-\n    node-1", "|-\n    node-1", "node-1  # a comment",
                     "\n    node-1", "!!str node-1"):
            self.has_the_alarm(listed(DOWN, UP.replace("name: node-1", "name: " + name)))

    def test_a_folded_message_counts_to_its_end(self):
        start = event(30, "Starting", "kubelet").replace("'Node node-1 status is now: Starting'", "Starting\n  kubelet")
        self.assertEqual(self.read(listed(DOWN, start, UP))["crashes"], 1)

    def test_a_file_that_is_cut_off(self):
        text = listed(DOWN, UP, event(900, "NodeNotReady", "node-controller"))
        for end in ('lastTimestamp: "20', "lastTime", "message: 'Node"):
            found = self.read(text[:text.rindex(end) + len(end)])
            self.assertEqual((found["alarms"], found["lengths_s"]), (1, [42]))
            self.assertIn("The end of the last answer is missing", " ".join(found["doubts"]))

    def test_invalid_yaml(self):
        for damage in ("count: a: b", "count: [1}", "count:\n\t- 1"):
            line = 15 + damage.count("\n") + 1
            self.is_refused(listed(DOWN, UP.replace("count: 1", damage)), f"a.yaml:{line}:", "no valid YAML")

    @slow
    def test_files_that_would_exhaust_the_reader(self):
        bomb = "a0: &a0 [x, x]\n" + "".join(f"a{i + 1}: &a{i + 1} [*a{i}, *a{i}]\n" for i in range(60))
        self.is_refused(DOWN + bomb, "a.yaml:14:", "alias")
        self.is_refused(DOWN + "a: " + "[" * 500_000 + "\n", "a.yaml:13:", "nested more than 200 levels")
        self.is_refused(DOWN + "a:\n" + "- 1\n" * 300_000, "a.yaml:", "more than 32 MiB")
        self.is_refused(DOWN + "a: |\n" + ("  " + "x" * 1000 + "\n") * 9000, "a.yaml:", "longer than 8 MiB")


if __name__ == "__main__":
    main()
