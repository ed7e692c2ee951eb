#!/usr/bin/env python3
"""What submit prints, and GNU parallel for real where it is installed. tests/extras/slurm has a real Slurm."""

import base64
import os
import re
import shutil
import subprocess
import unittest

from kubernetes_types import VERSIONS, broken_rules, problems_of
from program import ProgramTest, digest, main, small

try:
    import yaml
except ImportError:
    yaml = None

AXIS = ["--axis", "timeout=1s,2s,4s", "--axis", "loss=0,0.1"]
POD = ["--to", "kubernetes", "--image", "registry/flatline:1", "--claim", "results", "--print"]
HARD = "it's \"50 %\" $HOME"  # a folder with all that shells and Slurm's patterns trip over


class Submit(ProgramTest):
    def setUp(self):
        super().setUp()
        self.write("s.json", small())

    def printed(self, *arguments):
        before = sorted(self.folder.rglob("*"))
        done = self.succeed("submit", *arguments, "--print")
        self.assertEqual(sorted(self.folder.rglob("*")), before, "--print left something behind")
        return done.out

    def scripts(self):
        """Each script of each shell scheduler, those that are handed to sbatch apart."""
        hard = self.write(f"{HARD}/s.json", small())
        for options in (["--to", "slurm"], ["--to", "parallel"],
                        ["--to", "slurm", "--partition", "short", "--account", "me", "--at-once", "2"],
                        ["--to", "parallel", "--sshlogin", "4/a,b", "--at-once", "3"]):
            script = self.printed(hard, *AXIS, "--out", f"{HARD}/out", "--shards", "3", *options)
            yield script
            for _, inner in re.findall(r"<<'(\w+)'\n(.*?)\n\1\n", script, re.DOTALL):
                yield inner + "\n"

    def test_bash_can_read_the_scripts(self):
        for script in self.scripts():
            done = subprocess.run(["bash", "-n"], input=script, text=True, capture_output=True, check=False)
            self.assertEqual((done.returncode, done.stderr), (0, ""), script)

    @unittest.skipUnless(shutil.which("shellcheck"), "shellcheck is not installed")
    def test_shellcheck_has_nothing_to_say(self):
        for script in self.scripts():
            # SC2016 wonders whether $HOME in single quotes is meant; here it is.
            done = subprocess.run(["shellcheck", "--exclude=SC2016", "-"], input=script, text=True, capture_output=True,
                                  check=False)
            self.assertEqual((done.returncode, done.stdout), (0, ""), script)

    def test_wishes_reach_slurm(self):
        script = self.printed("s.json", "--to", "slurm", "--shards", "30", "--at-once", "4", "--cpus", "2",
                              "--memory", "3G", "--time", "1h30m", "--partition", "short", "--account", "me",
                              "--seed", "7", "--set", "loss=0")
        for wish in ("array=1-30%4", "cpus-per-task=2", "mem=3G", "time=01:30:00", "partition=short", "account=me"):
            self.assertIn(f"#SBATCH --{wish}\n", script)
        self.assertIn(" sweep s.json --set loss=0 --seed 7 --out results/small --jobs 2 --shard auto/30 ", script)
        self.assertNotIn("partition", self.printed("s.json", "--to", "slurm"))

    def test_the_merge_waits_in_the_cluster_that_took_the_shards(self):
        # With several clusters, sbatch --parsable prints the cluster behind the job.
        self.write("bin/sbatch", '#!/bin/sh\necho "$@" >> calls\ncat > /dev/null\necho "42;north"\n')
        (self.folder / "bin/sbatch").chmod(0o755)
        script = self.printed("s.json", "--to", "slurm")
        subprocess.run(["bash", "-c", script], cwd=self.folder, check=True, capture_output=True,
                       env={**self.environment, "PATH": f"{self.folder / 'bin'}:{os.environ['PATH']}"})
        merge = (self.folder / "calls").read_text().splitlines()[1].split()
        self.assertLessEqual({"--clusters=north", "--dependency=afterany:42"}, set(merge))

    def test_the_number_of_shards_follows_from_the_work(self):
        few = self.printed("s.json", "--to", "slurm")
        self.assertIn("#SBATCH --array=1-1\n", few)
        self.write("long.json", small(nodes={"worker": 1000, "monitor": 1}, duration="3650d", replications=200))
        many = self.printed("long.json", "--to", "slurm")
        self.assertGreater(int(re.search(r"--array=1-(\d+)", many)[1]), 10)

    def test_a_sweep_that_was_begun_goes_on(self):
        self.succeed("sweep", "s.json", *AXIS, "--out", "o", "--shard", "2/4")
        script = self.printed("s.json", *AXIS, "--out", "o", "--to", "slurm")
        self.assertIn("#SBATCH --array=1,3,4\n", script)
        self.assertIn(" --shard auto/4 ", script)
        self.refuse(2, ["submit", "s.json", *AXIS, "--out", "o", "--to", "slurm", "--shards", "5"], "--shards 5",
                    "with 4")
        self.refuse(4, ["submit", "s.json", "--out", "o", "--to", "slurm"], "o: ")
        for shard in ("1/4", "3/4", "4/4"):
            self.succeed("sweep", "s.json", *AXIS, "--out", "o", "--shard", shard)
        self.succeed("merge", "o")
        self.assertIn("already contains", self.succeed("submit", "s.json", *AXIS, "--out", "o", "--to", "slurm").err)

    def test_it_plans_the_estimate_as_sweep_does(self):
        scenario = small(targets=["false_alarms <= 1 per node-year"])
        del scenario["down_to"]
        self.write("s.json", scenario)
        for out, depth in (("own", []), ("deep", ["--down-to", "1/week"]), ("counted", ["--down-to", "none"])):
            asked = ("s.json", "--axis", "timeout=2.5s,6.5s", *depth, "--out", out)
            self.assertIn(self.flatline("sweep", *asked).code, (0, 10))
            self.assertIn("already contains", self.succeed("submit", *asked, "--to", "slurm").err)
            self.succeed("verify", out)
        # The finished folder has another depth than this question needs.
        done = self.flatline("submit", *asked[:3], "--out", "counted", "--to", "slurm", PATH="")
        self.assertNotIn("already contains", done.err)

    def test_what_is_wrong_is_said_before_anything_is_started(self):
        for arguments, fragments in [
            ([], ["--to is missing", "slurm, kubernetes or parallel"]),
            (["--to", "slrm"], ["--to slrm", "did you mean slurm"]),
            (["--to", "slurm", "--image", "x"], ["--image is for --to kubernetes"]),
            (["--to", "kubernetes", "--claim", "x"], ["needs --image"]),
            (["--to", "slurm", "--shards", "0"], ["--shards 0"]),
            (["--to", "slurm", "--memory", "2"], ["--memory 2", "2G"]),
            (["--to", "slurm", "--time", "60s"], ["--time 60s", "5m"]),
        ]:
            with self.subTest(arguments=arguments):
                self.refuse(2, ["submit", "s.json", *arguments], *fragments)
        self.refuse(3, ["submit", "s.json", "--to", "slurm", "--set", "loss=2"], "/link/loss")
        self.refuse(4, ["submit", "absent.json", "--to", "slurm"], "absent.json")
        done = self.flatline("submit", "s.json", "--to", "slurm", PATH="/usr/bin/none:/bin/none")
        self.assertEqual((done.code, "sbatch was not found" in done.err), (1, True), done)


@unittest.skipIf(yaml is None, "PyYAML is not installed")
class Kubernetes(ProgramTest):
    def manifest(self, *arguments):
        objects = list(yaml.safe_load_all(self.succeed("submit", *arguments, *POD).out))
        config_maps = {one["metadata"]["name"]: one for one in objects if one["kind"] == "ConfigMap"}
        for one in objects:
            self.assertEqual(problems_of(one, one["kind"], one["kind"]), [])
            self.assertEqual(one["apiVersion"], VERSIONS[one["kind"]])
            if one["kind"] == "Job":
                self.assertEqual(broken_rules(one, config_maps), [])
        return objects

    def test_the_api_takes_the_manifest(self):
        self.write("s.json", small(name="A name with (many) words that goes on and on and does not want to end \u2028"))
        _, sweep, merge = self.manifest("s.json", "--shards", "30", "--at-once", "4", "--memory", "2G")
        self.assertEqual((sweep["spec"]["completions"], sweep["spec"]["parallelism"]), (30, 4))
        self.assertTrue(merge["spec"]["suspend"])

    def test_the_types_can_tell_a_wrong_manifest(self):
        self.write("s.json", small())
        sweep = self.manifest("s.json")[1]
        sweep["spec"]["completions"] = "3"
        sweep["spec"]["template"]["spec"]["containers"][0]["comand"] = []
        del sweep["spec"]["template"]["spec"]["containers"][0]["name"]
        self.assertEqual(len(problems_of(sweep, "Job", "Job")), 3)

    def test_a_pod_finds_the_same_scenario_with_all_that_it_reads(self):
        self.write("traces/pauses.csv", "delay_us\n" + "\n".join(str(n) for n in range(1, 500)) + "\n")
        self.write("s.json", small(link={"delay": {"empirical": "traces/pauses.csv"}}))
        config, sweep, _ = self.manifest("s.json", *AXIS, "--set", "interval=2s", "--seed", "5")
        files = {**config["data"], **{k: base64.b64decode(v) for k, v in config.get("binaryData", {}).items()}}
        for item in sweep["spec"]["template"]["spec"]["volumes"][0]["configMap"]["items"]:
            self.write(f"pod/{item['path']}", files[item["key"]])
        self.succeed("sweep", "s.json", *AXIS, "--set", "interval=2s", "--seed", "5", "--out", "here")
        for i in ("0", "1"):
            self.succeed("sweep", "pod/scenario.json", "--out", "there", "--shard", "auto/2", JOB_COMPLETION_INDEX=i)
        shutil.rmtree(self.folder / "pod")  # The merge's pod has the results only.
        self.succeed("merge", "there")
        self.assertEqual(digest(self.folder / "here"), digest(self.folder / "there"))


# Stands in for ssh: the host is this one, the folder is another.
SSH = """#!/usr/bin/env bash
while [[ $1 == -* ]]; do shift; done
echo "$1" >> '{}'
shift
[[ $1 != -- ]] || shift
cd / && exec bash -c "$*"
"""


@unittest.skipUnless(shutil.which("parallel"), "GNU parallel is not installed")
class Parallel(ProgramTest):
    def check(self, *options, **environment):
        scenario = self.write(f"{HARD}/s.json", small())
        self.succeed("sweep", scenario, *AXIS, "--out", "alone")
        self.succeed("submit", scenario, *AXIS, "--out", f"{HARD}/out", "--to", "parallel", "--shards", "3",
                     "--at-once", "2", *options, **environment)
        for table in ("cells.csv", "detection.csv", "mistakes.csv"):
            self.assertEqual((self.folder / HARD / "out" / table).read_bytes(),
                             (self.folder / "alone" / table).read_bytes(), table)

    def test_gnu_parallel_gives_the_results_of_one_process(self):
        self.check()

    def test_so_do_other_hosts(self):
        log = self.folder / "hosts"
        (self.folder / self.write("ssh", SSH.format(log))).chmod(0o755)
        self.check("--sshlogin", "a,b", PARALLEL_SSH=str(self.folder / "ssh"))
        self.assertEqual(set(log.read_text().split()), {"a", "b"})


if __name__ == "__main__":
    main()
