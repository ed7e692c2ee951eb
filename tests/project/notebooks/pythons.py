"""Runs a test in a Python that has what it needs: this one, or the system's, which apt installs for."""

import importlib.util
import os
import subprocess
import sys

SYSTEM_PYTHON = "/usr/bin/python3"
SKIPPED = 77


def has(python, modules):
    if python == sys.executable:
        return all(importlib.util.find_spec(name) for name in modules)
    try:
        return subprocess.run([python, "-c", "import " + ", ".join(modules)], capture_output=True,
                              check=False).returncode == 0
    except OSError:
        return False


def go_on_with(*modules):
    """Comes back if this Python has the modules. Else the test starts again in one that has, or ends as skipped."""
    python = next((one for one in (sys.executable, SYSTEM_PYTHON) if has(one, modules)), None)
    if python is None:
        print(f"skipped: Python has not all of {', '.join(modules)}; on Debian: apt-get install "
              + " ".join("python3-" + name for name in modules))
        sys.exit(SKIPPED)
    if python != sys.executable:
        os.execv(python, [python, "-B", *sys.argv])
