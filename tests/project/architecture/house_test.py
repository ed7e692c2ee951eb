#!/usr/bin/env python3
"""Plants each kind of violation in a copy of the sources and requires that house.py names it.

    house_test.py SOURCE_FOLDER COMPILE_COMMANDS
"""

import shutil
import sys
import tempfile
import unittest
from pathlib import Path

from house import House, compiled_files

SOURCE = Path()
COMPILED = set()

# rule, file, line added to it (a new file is made), and whether the file counts as compiled
PLANTED = [
    ("arrow", "src/core/detect/registry.cpp", '#include "flatline/world/model.hpp"'),
    ("arrow", "include/flatline/detect/detector.hpp", '#include "flatline/qos/tally.hpp"'),
    ("arrow", "include/flatline/qos/tally.hpp", "#include <flatline/sim/run.hpp>"),
    ("arrow", "src/core/protocol/push.cpp", '#include "sim/verdicts/judge.hpp"'),
    ("arrow", "src/core/sim/run.cpp", '#include "scenario/missing.hpp"'),
    ("arrow", "src/core/sim/run.cpp", '#include "../scenario/reader.hpp"'),
    ("arrow", "src/core/oracle/nfd_s.cpp", '#include "detect/phi.hpp"'),
    ("arrow", "include/flatline/sim/run.hpp", '#include "sim/channel.hpp"'),
    ("arrow", "src/core/qos/tally.cpp", '  #  include "flatline/random/stream.hpp"  // hidden by blanks'),
    ("arrow", "src/core/loading/loading.cpp", '#include "product_study/load.hpp"'),
    ("arrow", "src/core/report/answer.hpp", '#include "systems/system.hpp"'),
    ("arrow", "src/core/conclusion/answer.cpp", '#include "tune/tune.hpp"'),
    ("arrow", "src/core/conclusion/answer.cpp", '#include "report/text/text.hpp"'),
    ("arrow", "src/core/conclusion/conclusion.hpp", '#include "report/terms.hpp"'),
    ("arrow", "src/core/sweep/evaluate.cpp", '#include "conclusion/verdict/judge.hpp"'),
    ("view", "src/core/report/text/summary.cpp", "auto f(const Conclusion& c) { return read_grid(c.input, {}); }"),
    ("view", "src/core/story/story.cpp", "auto f() { return conclusion::choose(grid, asked, all); }"),
    ("budget", "src/core/conclusion/answer.cpp", "constexpr double kMost = 3e10;"),
    ("budget", "src/core/sweep/measure.cpp", "bool f(double used) { return used > 20 * 1e9; }"),
    ("budget", "src/core/rare/estimate.cpp", "struct Task { double most_ns = 1e9; };"),
    ("budget", "src/core/conclusion/answer.cpp", "void f() { sweep::Budget own(5); }"),
    ("budget", "src/advice/tune/advise.cpp", "constexpr double kMostHeartbeats = 4'000'000;"),
    ("budget", "src/cli/core/run.cpp", "constexpr double kMost = 2 * budget::kSecond;"),
    ("arrow", "src/products/product_study/load.cpp", '#include "trace/time/durations.hpp"'),
    ("arrow", "src/core/sim/run.cpp", '#include "loading/add_ons.hpp"'),
    ("arrow", "src/cli/core/run.cpp", '#include "product_study/product.hpp"'),
    ("arrow", "src/cli/core/run.cpp", '#include "cli/logs/stored_replay.hpp"'),
    ("layer", "src/advice/tune/trials/frequency.cpp", '#include "tune/output/views.hpp"'),
    ("layer", "src/advice/tune/settings/cluster_setup.hpp", '#include "tune/request/question.hpp"'),
    ("layer", "src/advice/tune/tune.hpp", '#include "tune/request/question.hpp"'),
    ("table", "CMakeLists.txt", "flatline_module(core/extra USES base)"),
    ("table", "CMakeLists.txt", "flatline_module(core/detect USES base)"),
    ("room", "src/attic/old.cpp", "int old;"),
    ("room", "src/logs/sim/old.cpp", "int old;"),
    ("cli-only", "src/core/sweep/execute.cpp", "#include <boost/program_options.hpp>"),
    ("cli-only", "src/core/sim/run.cpp", "#include <iostream>"),
    ("cli-only", "src/core/sim/run.cpp", "#include <csignal>"),
    ("cli-only", "src/core/sim/run.cpp", 'void f() { std::cerr << "x"; }'),
    ("cli-only", "src/core/sim/run.cpp", 'void f() { printf("x"); }'),
    ("cli-only", "src/core/sim/run.cpp", 'void f() { std::fputs("x", stderr); }'),
    ("cli-only", "src/core/sim/run.cpp", "void f() { std::exit(1); }"),
    ("cli-only", "src/core/sim/run.cpp", "void f() { abort(); }"),
    ("cli-only", "src/core/sim/run.cpp", "void f() { std::signal(2, nullptr); }"),
    ("third-party", "include/flatline/scenario/document.hpp", "#include <nlohmann/json.hpp>"),
    ("third-party", "include/flatline/random/tail.hpp", "#include <Eigen/Dense>"),
    ("third-party", "include/flatline/qos/tally.hpp", "#include <boost/math/distributions/normal.hpp>"),
    ("third-party", "include/flatline/world/recorded.hpp", "#include <zlib.h>"),
    ("third-party", "src/core/world/laws.hpp", "#include <boost/math/distributions/normal.hpp>"),
    ("third-party", "src/core/detect/registry.cpp", "#include <boost/math/distributions/normal.hpp>"),
    ("pure", "src/core/sim/run.cpp", "#include <chrono>"),
    ("pure", "src/core/sim/run.cpp", "#include <random>"),
    ("pure", "src/core/sim/run.cpp", "#include <unordered_map>"),
    ("pure", "src/core/sim/run.cpp", "auto f() { return std::chrono::steady_clock::now(); }"),
    ("pure", "src/core/sim/run.cpp", "auto f() { return std::time(nullptr); }"),
    ("pure", "src/core/sim/run.cpp", "auto f() { return std::random_device{}(); }"),
    ("pure", "src/core/sim/run.cpp", "int f() { return rand(); }"),
    ("pure", "src/core/sim/run.cpp", "std::normal_distribution<double> law;"),
    ("pure", "src/core/sim/run.cpp", "std::unordered_set<int> set;"),
    ("pure", "src/core/sim/run.cpp", 'auto f() { return std::getenv("SEED"); }'),
    ("live-only", "src/logs/trace/table/rows.cpp", "#include <sys/socket.h>"),
    ("live-only", "src/core/sim/run.cpp", "#include <netinet/in.h>"),
    ("plugin-only", "src/core/detect/registry.cpp", "#include <dlfcn.h>"),
    ("third-party", "include/flatline/detect/plugin.h", "#include <dlfcn.h>"),
    ("third-party", "include/flatline/detect/plugin.hpp", "#include <stdint.h>"),
    ("cli-only", "src/logs/live/clock.cpp", "#include <iostream>"),
    ("size", "src/core/sim/run.cpp", "// line\n" * 500),
    ("size", "tests/core/base/text_test.cpp", "// line\n" * 500),
    ("width", "bench/long.cpp", "// " + "x" * 118),
    ("width", "include/flatline/base/time.hpp", "// " + "x" * 118),
    ("once", "src/core/sim/twice.hpp", "int twice();"),
    ("unbuilt", "tests/core/base/deeper/forgotten_test.cpp", "int forgotten;"),
    ("unbuilt", "tests/extra_test.cpp", "int forgotten;"),
    ("unbuilt", "src/core/sim/deeper/forgotten.cpp", "int forgotten;"),
]

# None of these breaks a rule.
INNOCENT = [
    ("src/core/sim/run.cpp", '// std::cout << rand(); #include "report/html/report.hpp"'),
    ("src/core/sim/run.cpp", '/* #include "report/html/report.hpp"\n#include <iostream>\n*/'),
    ("src/core/sim/run.cpp", 'const char* text = "stderr rand() std::unordered_map";'),
    ("src/core/sim/run.cpp", 'const char* text = R"(stderr rand()\n#include <iostream>\n)";'),
    ("src/core/sim/run.cpp", "int million = 1'000'000; auto f(int n) { return random(n) + x.time(0) + brand(); }"),
    ("src/core/sim/run.cpp", '#include "flatline/scenario/scenario.hpp"\n#include "sim/verdicts/judge.hpp"'),
    ("src/cli/core/main.cpp", 'void f() { std::cerr << std::getenv("X"); std::exit(1); }'),
    ("src/cli/core/main.cpp", '#include <csignal>\n#include <chrono>\n#include "report/html/report.hpp"'),
    ("src/logs/live/wall.hpp",
     "#pragma once\n#include <time.h>\n#include <sys/socket.h>\nint f() { return clock_gettime(0, nullptr); }"),
    ("include/flatline/base/time.hpp", "// " + "x" * 117),
    ("src/core/base/budgets.hpp", "inline constexpr double kOtherNs = 3e10;"),
    ("src/core/sweep/measure.cpp", "double f(double s) { return s * 1e9 / budget::kCurvesNs; }"),
]


def violations(root, only):
    return House(root, COMPILED, only).check()


class Planted(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        cls.root = Path(cls.folder.name).resolve()
        for name in ("include", "src", "tests", "bench"):
            shutil.copytree(SOURCE / name, cls.root / name, ignore=shutil.ignore_patterns("node_modules", "*.json"))
        shutil.copy(SOURCE / "CMakeLists.txt", cls.root)

    @classmethod
    def tearDownClass(cls):
        cls.folder.cleanup()

    def with_text(self, name, text):
        """The violations that appear when `text` is added to the file `name`."""
        path = self.root / name
        before = violations(self.root, path)
        old = path.read_text(encoding="utf-8") if path.exists() else None
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text((old or "") + text + "\n", encoding="utf-8")
        try:
            return [v for v in violations(self.root, path) if v not in before]
        finally:
            if old is None:
                path.unlink()
                if not any(path.parent.iterdir()):
                    path.parent.rmdir()
            else:
                path.write_text(old, encoding="utf-8")

    def test_each_planted_violation_is_named(self):
        for rule, name, text in PLANTED:
            with self.subTest(rule=rule, file=name, text=text[:60]):
                found = self.with_text(name, text)
                self.assertTrue(any(v.startswith(name + ":") and f"[{rule}]" in v for v in found), found)

    def test_what_is_allowed_is_not_named(self):
        for name, text in INNOCENT:
            with self.subTest(file=name, text=text[:60]):
                self.assertEqual(self.with_text(name, text), [])

    def test_a_type_that_two_files_define_is_named(self):
        def clashes(first, second):
            house = House(self.root, COMPILED)
            house.read_table()
            for name, text in (("src/advice/tune/one.hpp", first), ("src/advice/check/other.hpp", second)):
                path = self.root / name
                path.write_text(text, encoding="utf-8")
                house.check_code(path, "src")
                path.unlink()
            return [v for v in house.found if "[one-name]" in v]

        first = "namespace flatline::study {\nint f() { return 1; }\nstruct Twin {\n  int a;\n};\n}\n"
        self.assertEqual(clashes(first, "namespace flatline {\nnamespace study {\nclass Twin final : Base {};\n}\n}"),
                         ["src/advice/check/other.hpp:3: [one-name] src/advice/tune/one.hpp defines "
                          "flatline::study::Twin too"])
        for innocent in ("struct Twin;", "namespace {\nstruct Twin {};\n}", "struct Outer {\nstruct Twin {};\n};",
                         "}\nnamespace flatline::cli {\nstruct Twin {};"):
            with self.subTest(innocent):
                self.assertEqual(clashes(first, f"namespace flatline::study {{\n{innocent}\n}}\n"), [])

    def test_a_changed_arrow_in_the_table_is_named(self):
        path = self.root / "CMakeLists.txt"
        old = path.read_text(encoding="utf-8")
        try:
            path.write_text(old.replace("(core/detect     INSTALLED USES base)",
                                        "(core/detect INSTALLED USES base random)"))
            self.assertTrue(any("[table]" in v and "detect" in v for v in violations(self.root, path)))
            path.write_text("\n".join(line for line in old.split("\n") if "flatline_module(core/oracle" not in line))
            self.assertTrue(any("[table]" in v and "oracle is missing" in v for v in violations(self.root, path)))
        finally:
            path.write_text(old, encoding="utf-8")


if __name__ == "__main__":
    SOURCE = Path(sys.argv[1]).resolve()
    COMPILED = compiled_files(sys.argv[2], SOURCE)
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
