#!/usr/bin/env python3
"""The standalone program works as the only file of a root folder, and gives the same results as the usual one."""

import json
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

import program
from program import SOURCE
from tiers import skip_all, slow

TRACE = "scenarios/traces/busy-host.csv.gz"
SENTINEL = b"sentinel monitor main 10.0.0.5 6379 2\nsentinel down-after-milliseconds main 30000\n"
# It has no network either, so no question for a host name leaves it.
UNSHARE = [shutil.which("unshare") or "unshare", "--map-root-user", "--net"]


def standalone():
    path = program.build_folder() / "standalone/flatline"
    if not path.exists():
        raise unittest.SkipTest("this build has no standalone program")
    return str(path)


class EmptyRoot(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="flatline-standalone-")
        self.addCleanup(folder.cleanup)
        self.root, self.outside = Path(folder.name, "root"), Path(folder.name, "outside")
        self.root.mkdir()
        self.outside.mkdir()
        shutil.copy(standalone(), self.root / "flatline")

    def inside(self, *words, given=b"", code=0):
        done = subprocess.run([*UNSHARE, f"--root={self.root}", "/flatline", *words], env={}, input=given,
                              capture_output=True, check=False)
        self.assertEqual(done.returncode, code, (words, done.stderr))
        return (done.stdout if code in (0, 10) else done.stderr).decode()

    def same(self, *words, given=b"", code=0):
        """What both programs print."""
        usual = subprocess.run([program.FLATLINE, *words], cwd=self.outside, env={}, input=given, capture_output=True,
                               check=False)
        said = self.inside(*words, given=given, code=code)
        self.assertEqual(said, usual.stdout.decode(), words)
        return said

    def test_init_sweep_tune_and_check(self):
        self.same("init")
        self.same("sweep", "scenario.json", "--set", "duration=1h", "--down-to", "none", "-j2", "--out", "swept",
                  code=10)
        self.assertEqual((self.root / "swept/cells.csv").read_bytes(), (self.outside / "swept/cells.csv").read_bytes())
        self.assertIn("down-after-milliseconds", self.same("tune", "redis-sentinel", "--within", "40s"))
        (self.root / "sentinel.conf").write_bytes(SENTINEL)
        self.assertIn("Held", self.inside("check", "sentinel.conf", "--within", "40s"))

    @slow
    def test_stdin(self):
        self.assertIn("Broken", self.same("check", "-", "--within", "20s", given=SENTINEL, code=10))
        scenario = (SOURCE / "scenarios/monitoring.json").read_bytes()
        for command in ("sweep", "tune"):
            self.assertNotEqual(self.same(command, "-", "--set", "duration=1h", given=scenario), "")
        self.assertIn("59885", self.same("inspect", "-", "--format", "json", given=(SOURCE / TRACE).read_bytes()))

    @slow
    def test_scenarios_and_their_recordings_are_inside(self):
        names = [row["name"] for row in json.loads(self.inside("list", "scenarios", "--format", "json"))]
        self.assertEqual(names, sorted(path.stem for path in (SOURCE / "scenarios").glob("*.json")))
        self.assertIn("database-failover", self.inside("completion", "candidates", "run", "datab"))
        self.inside("run", "demo-busy-host", "--out", "shipped")
        shutil.copytree(SOURCE / "scenarios", self.root / "copies")
        self.inside("run", "copies/demo-busy-host.json", "--out", "copied")
        for name in ("cells.csv", "scenario.json", "traces/busy-host.csv.gz"):
            self.assertEqual((self.root / "shipped" / name).read_bytes(), (self.root / "copied" / name).read_bytes())

    def test_a_stored_replay_finds_its_shipped_recording_again(self):
        self.inside("replay", TRACE, "--detector", "fixed_timeout", "--set", "timeout=1s", "--out", "first")
        self.inside("run", "first/scenario.json", "--out", "again")
        self.assertEqual((self.root / "first/cells.csv").read_bytes(), (self.root / "again/cells.csv").read_bytes())

    def test_it_refuses_plug_ins_and_says_which_program_takes_them(self):
        (self.root / "mine.so").write_bytes(b"\x7fELF")
        self.assertIn("an installed flatline does",
                      " ".join(self.inside("list", "detectors", "--plugin", "mine.so", code=2).split()))

    def test_it_finds_host_names_whatever_modules_the_system_names(self):
        (self.root / "etc").mkdir()
        (self.root / "etc/nsswitch.conf").write_text("hosts: resolve\n")
        (self.root / "etc/hosts").write_text("127.0.0.1 monitor\n")
        self.assertIn("is not known", self.inside("record", "--to", "other:9000", code=4))
        self.assertIn("unreachable", self.inside("record", "--to", "monitor:9000", code=4))

    def test_it_has_the_licences_of_its_libraries(self):
        said = self.inside("version", "--licences")
        for library in ("Boost", "Eigen", "nlohmann/json", "GNU C Library", "libstdc++", "libyaml", "zlib",
                        "RapidJSON", "utf8proc"):
            self.assertIn(f"\n  {library}", said)
        terms = Path("/usr/share/doc/libyaml-dev/copyright")
        self.assertIn(terms.read_text() if terms.exists() else "lacked the file", said)


if __name__ == "__main__":
    if not shutil.which("unshare") or subprocess.run([*UNSHARE, "--root=/", "true"], check=False).returncode != 0:
        skip_all(["unshare, and a system that allows user namespaces"])
    program.main()
