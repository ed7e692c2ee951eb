"""A Slurm of our own: one controller and some node daemons on this host, in a temporary folder, nothing in /etc."""

import os
import shutil
import signal
import socket
import subprocess
import tempfile
import time
from pathlib import Path

PROGRAMS = ["munged", "slurmctld", "slurmd", "sbatch", "squeue", "scontrol", "sinfo"]


def missing_programs():
    return [name for name in PROGRAMS if shutil.which(name) is None]


def free_port():
    with socket.socket() as one:
        one.bind(("127.0.0.1", 0))
        return one.getsockname()[1]


class Cluster:
    """`with Cluster(["n1", "n2"]) as slurm:` has stopped everything at its end, also after a failure."""

    def __init__(self, nodes, **settings):
        self.nodes, self.settings = nodes, settings
        self.daemons = {}

    def __enter__(self):
        # Short: the path of a Unix socket has at most 107 characters.
        self.folder = Path(tempfile.mkdtemp(prefix="slurm-", dir="/tmp"))
        try:
            self.environment = {**os.environ, "SLURM_CONF": str(self.folder / "slurm.conf")}
            self.start_munge()
            self.write_configuration()
            self.start("slurmctld", ["slurmctld", "-D", "-c"])
            for node in self.nodes:
                self.start_node(node)
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        self.kill(self.processes())
        for process in self.daemons.values():
            process.wait()
        shutil.rmtree(self.folder, ignore_errors=True)

    def start_munge(self):
        key = self.folder / "munge.key"
        key.write_bytes(os.urandom(1024))
        key.chmod(0o400)
        self.folder.chmod(0o711)
        files = [f"--{what}-file={self.folder}/munged.{what}" for what in ("pid", "log", "seed")]
        self.start("munged", ["munged", "--foreground", "--force", f"--key-file={key}",
                              f"--socket={self.folder}/munge.sock", *files])
        self.wait_for((self.folder / "munge.sock").exists, 10, "munged listens")

    def write_configuration(self):
        here = self.folder
        host = socket.gethostname().split(".")[0]
        settings = {
            "ClusterName": "flatline", "SlurmctldHost": f"{host}(127.0.0.1)", "SlurmctldPort": free_port(),
            "AuthType": "auth/munge", "AuthInfo": f"socket={here}/munge.sock", "CredType": "cred/munge",
            "SlurmUser": os.getuid(), "SlurmdUser": os.getuid(),
            "StateSaveLocation": here / "state", "SlurmdSpoolDir": here / "spool_%n",
            "SlurmctldPidFile": here / "slurmctld.pid", "SlurmdPidFile": here / "slurmd_%n.pid",
            "SlurmctldLogFile": here / "slurmctld.log", "SlurmdLogFile": here / "slurmd_%n.log",
            "ProctrackType": "proctrack/linuxproc", "TaskPlugin": "task/none", "MpiDefault": "none",
            "SelectType": "select/cons_tres", "SelectTypeParameters": "CR_Core",
            "SlurmdParameters": "config_overrides", "SchedulerParameters": "sched_interval=1,bf_interval=1",
            "ReturnToService": 2, "SlurmdTimeout": 10, **self.settings}
        lines = [f"{key}={value}" for key, value in settings.items()]
        lines += [f"NodeName={node} NodeHostname={host} NodeAddr=127.0.0.1 Port={free_port()} CPUs=1 RealMemory=1000"
                  for node in self.nodes]
        lines.append("PartitionName=all Nodes=ALL Default=YES State=UP")
        (here / "slurm.conf").write_text("\n".join(lines) + "\n")

    def start(self, name, command, **environment):
        output = open(self.folder / f"{name}.out", "wb")
        with output:
            self.daemons[name] = subprocess.Popen(command, env={**self.environment, **environment},
                                                  stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                                                  start_new_session=True)

    def start_node(self, node):
        self.start(node, ["slurmd", "-D", "-N", node], SLURMD_NODENAME=node)
        self.wait_for(lambda: self.try_run("sinfo", "-h", "-n", node, "-o", "%T").stdout.strip() == "idle", 60,
                      f"{node} is idle")

    def try_run(self, *command, **options):
        return subprocess.run(command, env=self.environment, capture_output=True, text=True, check=False, **options)

    def run(self, *command, **options):
        done = self.try_run(*command, **options)
        assert done.returncode == 0, (command, done)
        return done.stdout

    @staticmethod
    def wait_for(is_so, seconds, what):
        end = time.monotonic() + seconds
        while not is_so():
            assert time.monotonic() < end, f"after {seconds} s it is still not so that {what}"
            time.sleep(0.2)

    def processes(self, **environment):
        """Of this cluster, whoever started them: those that have these words in their environment, too."""
        wanted = {f"{key}={value}".encode() for key, value in
                  {"SLURM_CONF": self.environment["SLURM_CONF"], **environment}.items()}
        found = []
        for entry in Path("/proc").glob("[0-9]*/environ"):
            try:
                if wanted <= set(entry.read_bytes().split(b"\0")):
                    found.append(int(entry.parent.name))
            except OSError:  # It has ended, or is somebody else's.
                pass
        return found

    def kill(self, processes):
        for process in processes:
            try:
                os.kill(process, signal.SIGKILL)
            except ProcessLookupError:
                pass

    def kill_node(self, node):
        """What a power cut does: its daemon, the daemons of its steps and their tasks are gone at once."""
        self.kill(self.processes(SLURMD_NODENAME=node))
        self.daemons.pop(node).wait()
