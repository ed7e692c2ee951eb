"""A git repository with configurations, for the tests of the gates."""

import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

import program
from program import SOURCE
from tiers import skip_all


def sentinel(wait):
    """30000 meets the target of 40 s, and 60000 misses it."""
    return f"sentinel monitor main 10.0.0.5 6379 2\nsentinel down-after-milliseconds main {wait}\n"


def scenario(timeout, delays=None):
    """30s meets the target of 40 s, and 60s misses it. `delays` names a file of recorded ones."""
    return json.dumps({"nodes": {"worker": 2, "monitor": 1}, "duration": "6h",
                       "link": {"delay": {"empirical": delays} if delays else "1ms"},
                       "watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}},
                       "detectors": [{"fixed_timeout": {"timeout": timeout}}]}, indent=1)


def page_file(name):
    """The text that docs/guide/ci.md shows for a file."""
    page = (SOURCE / "docs/guide/ci.md").read_text()
    return page.split(f"<!-- file: {name} -->\n```yaml\n")[1].split("```")[0]


class RepositoryTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="flatline-gate-")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(self.folder), "LC_ALL": "C.UTF-8",
                            "COLUMNS": "1000", "GIT_CONFIG_NOSYSTEM": "1"}
        (self.folder / ".gitconfig").write_text("[user]\nname = A\nemail = a@example.org\n")
        self.work = self.folder / "work"
        self.work.mkdir()
        self.git("init", "--quiet", "--initial-branch=main")

    def attempt(self, *command, folder=None, **environment):
        """The finished process; its stdout has both streams."""
        return subprocess.run(command, cwd=folder or self.work, env={**self.environment, **environment}, text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)

    def git(self, *words, folder=None):
        done = self.attempt("git", *words, folder=folder)
        self.assertEqual(done.returncode, 0, done.stdout)
        return done.stdout.strip()

    def stage(self, files):
        """None deletes a file."""
        for name, text in files.items():
            path = self.work / name
            path.parent.mkdir(parents=True, exist_ok=True)
            if text is None:
                path.unlink()
            else:
                path.write_text(text)
        self.git("add", "--all")

    def commit(self, files):
        self.stage(files)
        self.git("commit", "--quiet", "--no-verify", "--allow-empty", "--message", "change")
        return self.git("rev-parse", "HEAD")

    def shallow_clone(self):
        """What a hosted job gets: only the last commit."""
        clone = self.folder / "clone"
        shutil.rmtree(clone, ignore_errors=True)
        self.git("clone", "--quiet", "--depth=1", self.work.as_uri(), clone)
        return clone

    def put_on_path(self, **programs):
        folder = self.folder / "programs"
        folder.mkdir()
        for name, path in programs.items():
            (folder / name.replace("_", "-")).symlink_to(path)
        self.environment["PATH"] = f"{folder}:{self.environment['PATH']}"


def main(missing=()):
    skip_all([*missing, *([] if shutil.which("git") else ["git"])])
    program.main()
