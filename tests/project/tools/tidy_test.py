#!/usr/bin/env python3
"""tools/tidy joins sources to save time. These tests plant faults that a joined unit could hide."""

import json
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from program import SOURCE, main
from tiers import skip_all, slow

CLEAN = "int one() { return 1; }\n"
NULL = "int read_null() {\n  int* nothing = nullptr;\n  return *nothing;\n}\n"
TYPE = "#pragma once\nnamespace room {\nstruct Thing {};\n}\n"


class Tidy(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="tidy c++ ")
        self.addCleanup(folder.cleanup)
        real = Path(folder.name, "real")
        (real / "build").mkdir(parents=True)
        self.top = Path(folder.name, "link")
        self.top.symlink_to(real)

    def tidy(self, *files, tool=SOURCE / "tools/tidy"):
        return subprocess.run([sys.executable, tool, "build", *files], cwd=self.top, capture_output=True, text=True)

    def findings(self, files, targets=None, unnamed=()):
        """Each finding as (file, line, check). A target of None leaves the source out of the build."""
        commands = []
        for name, text in files.items():
            path = self.top / name
            path.write_text(text)
            target = (targets or {}).get(name, "room")
            if name.endswith(".cpp") and target:
                words = ["c++", f"-I{self.top}", "-std=c++23", "-o", f"CMakeFiles/{target}.dir/{name}.o", "-c", path]
                commands.append({"directory": str(self.top / "build"), "file": str(path),
                                 "command": shlex.join(map(str, words))})
        (self.top / "build/compile_commands.json").write_text(json.dumps(commands))
        named = [name for name in files if name not in unnamed]
        run = self.tidy(*named)
        found = {(name, int(line), check)
                 for name, line, check in re.findall(r"/(\w+\.[ch]pp):(\d+):\d+: error: .* \[([\w.-]+)", run.stdout)}
        self.assertEqual((run.returncode, run.stderr), (1 if found else 0, ""), run.stdout)
        return found

    @slow
    def test_the_analyzer_enters_a_joined_source(self):
        self.assertEqual(self.findings({"a.cpp": CLEAN, "b.cpp": NULL}),
                         {("b.cpp", 3, "clang-analyzer-core.NullDereference")})

    @slow
    def test_the_analyzer_follows_a_call_into_another_source(self):
        files = {"a.cpp": "int share(int parts) { return 6 / parts; }\n",
                 "b.cpp": "int share(int parts);\nint none() { return share(0); }\n"}
        self.assertEqual(self.findings(files), {("a.cpp", 1, "clang-analyzer-core.DivideZero")})

    @slow
    def test_a_source_does_not_borrow_an_include(self):
        files = {"thing.hpp": TYPE, "a.cpp": '#include "thing.hpp"\n', "b.cpp": "int size(room::Thing thing);\n"}
        self.assertEqual(self.findings(files), {("b.cpp", 1, "clang-diagnostic-error")})

    @slow
    def test_a_source_does_not_borrow_the_use_of_a_name(self):
        start = '#include "thing.hpp"\nusing room::Thing;\n'
        files = {"thing.hpp": TYPE, "a.cpp": start, "b.cpp": start + "Thing made() { return {}; }\n"}
        self.assertEqual(self.findings(files), {("a.cpp", 2, "misc-unused-using-decls")})

    @slow
    def test_only_named_headers_count(self):
        files = {"new.hpp": "#pragma once\nint NewName();\n", "old.hpp": "#pragma once\nint OldName();\n",
                 "a.cpp": "#include <new.hpp>\n#include <old.hpp>\n", "b.cpp": "int OwnName();\n"}
        self.assertEqual(self.findings(files, unnamed=["old.hpp"]),
                         {("new.hpp", 2, "readability-identifier-naming"),
                          ("b.cpp", 1, "readability-identifier-naming")})

    @slow
    def test_two_programs_stay_apart(self):
        main = "int main() { return 0; }\n"
        self.assertEqual(self.findings({"a.cpp": main, "b.cpp": main}, targets={"b.cpp": "other"}), set())

    @slow
    def test_a_source_outside_the_build_gets_every_check(self):
        self.assertEqual(self.findings({"a.cpp": CLEAN, "b.cpp": NULL}, targets={"b.cpp": None}),
                         {("b.cpp", 3, "clang-analyzer-core.NullDereference")})

    @slow
    def test_it_does_not_pass_without_checking(self):
        def refuses(cause, *files, **tool):
            run = self.tidy(*files, **tool)
            self.assertNotEqual(run.returncode, 0)
            self.assertIn(cause, run.stderr)

        self.assertEqual(self.findings({"a.cpp": CLEAN, "thing.hpp": TYPE}), set())
        refuses("name a .cpp file", "thing.hpp")
        (self.top / "c.cc").write_text(NULL)
        refuses("c.cc does not end in", "a.cpp", "c.cc")
        (self.top / "tools").mkdir()
        (self.top / ".clang-tidy").write_text("Cheques: '-*'\n")
        refuses("Cheques", "a.cpp", tool=shutil.copy(SOURCE / "tools/tidy", self.top / "tools"))
        (self.top / "build/compile_commands.json").write_text("[]")
        refuses("has no command", "a.cpp")


if __name__ == "__main__":
    skip_all([] if shutil.which("clang-tidy-22") else ["clang-tidy-22"])
    main()
