#!/usr/bin/env python3
"""tools/browser-syntax on a small tree of its own."""

import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from program import SOURCE, main
from tiers import skip_all, slow

USES = """#include <ranges>
int first_of(int (&all)[2]) { return *(all | std::views::%s).begin() != *(all | std::views::%s).begin(); }
"""


class BrowserSyntax(unittest.TestCase):
    def check(self, view, *folders):
        with tempfile.TemporaryDirectory() as top:
            for name in ("tools/browser-syntax", "cmake/build_info.hpp.in", "src/core/one/one.cpp"):
                Path(top, name).parent.mkdir(parents=True)
            for name in ("tools/browser-syntax", "cmake/build_info.hpp.in"):
                shutil.copy(SOURCE / name, Path(top, name))
            Path(top, "src/core/one/one.cpp").write_text(USES % (view, view))
            return subprocess.run([sys.executable, "tools/browser-syntax", *folders], cwd=top, capture_output=True,
                                  text=True, check=False)

    @slow
    def test_what_the_browser_lacks_is_named(self):
        done = self.check("enumerate")
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stdout, r"one\.cpp:2:.*enumerate")

    @slow
    def test_a_file_stands_for_its_module(self):
        self.assertEqual(self.check("enumerate", "src/core/one/one.cpp").returncode, 1)

    @slow
    def test_what_it_has_passes(self):
        done = self.check("as_rvalue", "src/core")
        self.assertEqual((done.returncode, done.stdout), (0, ""))

    def test_a_folder_without_sources_is_refused(self):
        done = self.check("as_rvalue", "tools")
        self.assertEqual(done.returncode, 2)
        self.assertIn("hold no module", done.stderr)


if __name__ == "__main__":
    has_all = shutil.which("clang++-22") and Path("/usr/lib/llvm-19/include/c++/v1").is_dir()
    skip_all([] if has_all else ["clang-22 with libc++-19-dev"])
    main()
