#!/usr/bin/env python3
"""How tools/release reports its checks. tools/test and conda are mocks, so nothing is built."""

import shutil
import subprocess

from program import SOURCE, ProgramTest, main


class Release(ProgramTest):
    def release(self, *checks):
        (self.folder / self.write("tools/test", '#!/bin/sh\necho "ran $1"\n[ "$1" != --asan ]\n')).chmod(0o755)
        mocks = "prepare() { :; }\nmake_environment() { false; }\n"
        self.write("tools/lib.sh", (SOURCE / "tools/lib.sh").read_text() + mocks)
        script = shutil.copy(SOURCE / "tools/release", self.folder / "tools")
        return subprocess.run([script, *checks], capture_output=True, text=True, check=False)

    def log(self, check):
        return (self.folder / "build/release-checks" / check / "log").read_text()

    def test_a_failed_check_ends_at_once_and_the_others_still_run(self):
        done = self.release("asan", "wheel", "macos")
        self.assertEqual(done.returncode, 1)
        self.assertIn("tools/test --release asan wheel\n", done.stderr)
        self.assertEqual((self.log("wheel"), self.log("macos")), ("", "ran --macos\n"))
        self.assertEqual(self.release("macos").returncode, 0)

    def test_an_unknown_name_is_refused_before_any_check(self):
        done = self.release("macos", "..")
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertIn("expected some of: notebooks wheel", done.stderr)


if __name__ == "__main__":
    main()
