#!/usr/bin/env python3
"""Pastes what flatline prints into real products, and reads back the values in effect.

Usage: products_test.py FLATLINE [PRODUCT...]
"""

import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import checks  # noqa: F401  (Importing it fills CHECKS.)
from bench import CHECKS, Bench, is_installed

SKIPPED = 77
# The kernel ends all processes of a PID namespace with its first one, so no daemon outlives its check.
UNSHARE = ["unshare", "--net", "--mount", "--ipc", "--pid", "--fork", "--kill-child", "--mount-proc"]
# Daemons keep sockets and state at these fixed places, where those of the host may be in use.
PRIVATE_FOLDERS = ["/run", "/dev/shm", "/var/lib/corosync", "/var/tmp"]


def check_inside(flatline, name, folder):
    # Outside of its own namespaces this would hide the host's /run and change the host's network.
    if os.getpid() != 1:
        sys.exit("--inside is only for the namespaces that this test makes")
    bench = Bench(flatline, Path(folder))
    bench.run("ip", "link", "set", "lo", "up")
    for private in filter(os.path.isdir, PRIVATE_FOLDERS):
        bench.run("mount", "--no-mtab", "-t", "tmpfs", "tmpfs", private)
    try:
        CHECKS[name].function(bench)
    except BaseException:
        bench.print_logs()
        raise


def why_not(name):
    missing = [need for need in ("unshare", "ip", "mount", *CHECKS[name].needs) if not is_installed(need)]
    if missing:
        return f"{', '.join(missing)} not found; tools/test --real-products installs the products"
    if subprocess.run([*UNSHARE, "true"], capture_output=True, check=False).returncode != 0:
        return "namespaces cannot be made here; that needs root, and CAP_SYS_ADMIN in a container"
    return None


def check(flatline, name):
    reason = why_not(name)
    if reason:
        print(f"{name}: skipped: {reason}", flush=True)
        return SKIPPED
    began = time.monotonic()
    # In /tmp, because the path of a Unix socket has at most 107 characters.
    with tempfile.TemporaryDirectory(prefix="flatline-products-", dir="/tmp") as folder:
        code = subprocess.run([*UNSHARE, sys.executable, "-B", __file__, "--inside", flatline, name, folder],
                              check=False).returncode
    print(f"{name}: {'FAILED' if code else 'passed'} in {time.monotonic() - began:.1f} s", flush=True)
    return 1 if code else 0


def main():
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    if sys.argv[1:2] == ["--inside"]:
        return check_inside(*sys.argv[2:])
    if len(sys.argv) < 2 or not set(sys.argv[2:]) <= set(CHECKS):
        return f"{__doc__}Products: {' '.join(sorted(CHECKS))}"
    codes = {check(str(Path(sys.argv[1]).resolve()), name) for name in sys.argv[2:] or sorted(CHECKS)}
    return 1 if 1 in codes else min(codes)


if __name__ == "__main__":
    sys.exit(main())
