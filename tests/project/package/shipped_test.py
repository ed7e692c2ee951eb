#!/usr/bin/env python3
"""The program as its users install it: it runs wherever its folder is moved to, and as a Debian package."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from program import SOURCE, build_folder, main
from tiers import slow

PRODUCTS = sorted((SOURCE / "scenarios/systems").glob("*.json"))
WRITTEN = ("scenario", "commands", "detectors", "PROTOCOLS", "MEASURES")  # by the program itself


def run(command, folder=None):
    """What it prints to stdout; it must succeed."""
    environment = {key: value for key, value in os.environ.items() if key not in ("NO_COLOR", "DESTDIR")}
    done = subprocess.run([str(word) for word in command], cwd=folder, env=environment, capture_output=True, text=True,
                          check=False)
    if done.returncode != 0:
        raise AssertionError(f"{command}: exit {done.returncode}\n{done.stdout[-2000:]}{done.stderr[-4000:]}")
    return done.stdout


class Shipped(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="flatline-shipped-")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def check_tree(self, prefix):
        for file in ("bin/flatline", "share/man/man1/flatline.1.gz", "share/bash-completion/completions/flatline",
                     "share/zsh/vendor-completions/_flatline", "share/fish/vendor_completions.d/flatline.fish",
                     "share/doc/flatline/copyright", "share/doc/flatline/README.md",
                     "share/flatline/scenarios/database-failover.json", "include/flatline/detect/plugin.h",
                     "share/flatline/notebooks/flatline.py", "share/flatline/notebooks/tuning-curves.ipynb",
                     "share/flatline/scenarios/traces/busy-host.csv.gz",
                     *(f"share/doc/flatline/docs/reference/{page}.md" for page in ("SYSTEMS", *WRITTEN)),
                     *(f"share/doc/flatline/docs/reference/systems/{file.stem}.md" for file in PRODUCTS)):
            self.assertGreater((prefix / file).stat().st_size, 0, file)
        names = [str(path).lower() for path in prefix.rglob("*")]
        self.assertEqual(len(names), len(set(names)), "two files differ only by case")
        links = subprocess.run([sys.executable, SOURCE / "tests/project/manual/links.py",
                                prefix / "share/doc/flatline"], capture_output=True, text=True, check=False)
        self.assertEqual(links.returncode, 0, links.stdout)

    @slow
    def test_it_runs_products_and_scenarios_after_its_folder_was_moved(self):
        run(["cmake", "--install", build_folder(), "--prefix", self.folder / "first", "--component", "program"])
        prefix = self.folder / "moved" / "elsewhere"
        prefix.parent.mkdir()
        (self.folder / "first").rename(prefix)
        self.check_tree(prefix)
        program = prefix / "bin/flatline"
        work = self.folder / "work"
        work.mkdir()
        for scenario in ("kubernetes", "database-failover", "scenarios/database-failover.json"):
            rows = run([program, "run", scenario, "--set", "duration=1h", "--quiet", "--format", "csv"], work)
            self.assertGreater(len(rows.splitlines()), 1, scenario)
        self.assertIn("monitoring", run([program, "list", "scenarios"], work))
        self.assertIn("59885", run([program, "fit", "scenarios/traces/busy-host.csv.gz", "--format", "json", "--quiet"],
                                   work))
        examples = prefix / "share/doc/flatline/docs/examples/plugin"
        run(["cc", "-std=c99", "-shared", "-fPIC", "-I", prefix / "include", "-o", "libk.so", examples / "k_missed.c"],
            work)
        self.assertIn("k_missed", run([program, "list", "detectors", "--plugin", "./libk.so"], work))
        # The scenarios are inside the program, and share has copies.
        shutil.rmtree(prefix / "share")
        self.assertIn("monitoring", run([program, "list", "scenarios"], work))
        self.assertIn("busy-host", run([program, "validate", "demo-busy-host", "--resolved"], work))

    @unittest.skipIf(shutil.which("dpkg-deb") is None or shutil.which("dpkg-shlibdeps") is None,
                     "dpkg-deb and dpkg-shlibdeps are not installed")
    @slow
    def test_the_debian_package_holds_the_same_and_names_what_it_needs(self):
        run(["cpack", "-G", "DEB", "--config", build_folder() / "CPackConfig.cmake", "-B", self.folder,
             "-D", "FLATLINE_PACK_AS_BUILT=ON"], self.folder)
        package, = self.folder.glob("flatline_*.deb")
        tree = self.folder / "tree"
        run(["dpkg-deb", "--extract", package, tree])
        self.check_tree(tree / "usr")
        self.assertEqual(list((tree / "usr").rglob("*.a")), [])  # libraries are for those who build
        fields = dict(re.findall(r"^ ?([A-Za-z-]+): (.*)$", run(["dpkg-deb", "--field", package]), re.MULTILINE))
        self.assertEqual(fields["Package"], "flatline")
        for library in ("libc6", "libyaml", "libutf8proc", "zlib1g"):
            self.assertIn(library, fields["Depends"])
        self.assertNotIn("libstdc++", fields["Depends"])  # Debian's may be older than the compiler's.
        version = run([tree / "usr/bin/flatline", "version"]).split()[1]
        self.assertEqual(fields["Version"], version)
        citation = (SOURCE / "CITATION.cff").read_text()
        self.assertIn(f"\nversion: {version}\n", citation)


if __name__ == "__main__":
    main()
