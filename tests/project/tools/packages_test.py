#!/usr/bin/env python3
"""Where tools/lib.sh takes its packages from, for a user without root. apt and conda are mocks."""

import shutil
import subprocess

from program import SOURCE, ProgramTest, main


class WithoutRoot(ProgramTest):
    def setUp(self):
        super().setUp()
        for name in ("tools/lib.sh", "environment.yml"):
            self.write(name, (SOURCE / name).read_text())
        self.mock("id", "echo 1000")
        self.mock("apt-get", 'echo apt >>"$HOME/calls"')
        self.mock("dpkg-query", "printf installed")
        self.write("calls", "")
        for name in ("bash", "cat", "dirname", "fold", "mkdir", "rm", "sed", "chmod", "ln", "uname"):
            (self.folder / "bin" / name).symlink_to(shutil.which(name))

    def mock(self, name, script=""):
        (self.folder / self.write(f"bin/{name}", f"#!/bin/sh\n{script}\n")).chmod(0o755)

    def build_tools(self, gcc="16.1.0", cmake="4.10.0"):
        self.mock("ninja")
        self.mock("python3")
        self.mock("g++", f"echo {gcc}")
        self.mock("cmake", f"echo cmake version {cmake}")

    def prepare(self):
        """The exit code, the output with the chosen environment at its end, and the calls of installers."""
        done = subprocess.run(["bash", "-euc", '. tools/lib.sh; prepare g++; echo "[$conda_prefix]"'], text=True,
                              cwd=self.folder, env={"PATH": f"{self.folder}/bin", "HOME": str(self.folder)},
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        return done.returncode, done.stdout, (self.folder / "calls").read_text().splitlines()

    def test_ccache_is_optional(self):
        self.build_tools()
        self.assertEqual(self.prepare(), (0, "[]\n", []))

    def test_an_old_compiler_or_cmake_is_named(self):
        for versions in ({"gcc": "12"}, {"cmake": "3.25.1"}, {"cmake": "4.3.9"}):
            self.build_tools(**versions)
            code, said, calls = self.prepare()
            self.assertEqual((code, calls), (1, []), versions)
            self.assertIn("needs GCC 16 and CMake 4.4", said)

    def test_a_second_gcc_needs_no_conda(self):
        self.build_tools(gcc="15.2.0")
        for name in "g++-16", "gcc-16":
            self.mock(name, "echo 16.1.0")
        self.assertEqual(self.prepare(), (0, "[]\n", []))
        self.assertEqual((self.folder / "build/second-gcc/g++").resolve(), (self.folder / "bin/g++-16").resolve())

    def test_conda_brings_a_newer_compiler_once(self):
        self.build_tools(gcc="12")
        self.mock("conda", 'echo "$*" >>"$HOME/calls"; mkdir -p "$5/lib/gcc/a/16"; echo >"$5/lib/gcc/a/16/specs"')
        for _ in range(2):
            code, said, calls = self.prepare()
            self.assertEqual((code, len(calls)), (0, 1), said)
            self.assertRegex(said, r"\[\]\n$")
        self.assertRegex(calls[0], r"build/toolchain .* gxx_impl_linux-\w+>=16 cmake>=4.4$")

    def test_without_conda_it_names_the_packages(self):
        code, said, calls = self.prepare()
        self.assertEqual((code, calls), (1, []))
        self.assertRegex(said, r"ninja-build python3\n.*conda needs no root")

    def test_conda_makes_the_environment_once(self):
        self.mock("conda", 'echo "$*" >>"$HOME/calls"; mkdir -p "$5"')
        for _ in range(2):
            code, said, calls = self.prepare()
            self.assertEqual((code, len(calls)), (0, 1), said)
            self.assertRegex(said, r"build/conda\]\n$")
        self.assertRegex(calls[0], "--override-channels --channel conda-forge .*eigen")


if __name__ == "__main__":
    main()
