#!/usr/bin/env python3
"""Programs that fail, what cannot work with one, and results folders that start none."""

import json
import signal
import subprocess
import time
from pathlib import Path

import program
from program import flowing, main, small
from tiers import slow
from with_programs import DETECTORS, WithPrograms, mine, rough

SWEEP = ["sweep", "s.json", "--out", "r"]


def is_running(pid):
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2][0] != "Z"
    except OSError:
        return False


def soon(condition):
    end = time.monotonic() + 30
    while not condition() and time.monotonic() < end:
        time.sleep(0.02)
    return condition()


class Failures(WithPrograms):
    def setUp(self):
        super().setUp()
        self.write("s.json", small(duration="2h"))
        self.write("pids", "")

    def pids(self):
        return (self.folder / "pids").read_text().split()

    def start(self, *arguments):
        process = subprocess.Popen([program.FLATLINE, *arguments], cwd=self.folder, env=self.environment, text=True,
                                   stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        return process

    @slow
    def test_a_program_that_ends_early_leaves_its_last_words_and_no_rows(self):
        for fault, how in (("exit", "exit code 7"), ("kill", "Killed"), ("close", "with 6000 answers to")):
            self.refuse(1, [*SWEEP, *mine("timeout", fault, "6000")], "the program mine failed", how,
                        'line 6002 of its input, "beat 6', "first words\n  last ?[31mwords")
        self.refuse(1, [*SWEEP, "--program", "mine=kill -SEGV $$"], "by a signal: Segmentation fault")
        self.refuse(1, [*SWEEP, "--program", "mine=./missing"], "exit code 127", "./missing: not found")

    def test_the_exit_code_counts_although_the_caller_ignores_sigchld(self):
        done = subprocess.run([program.FLATLINE, *SWEEP, "--program", "mine=sed -n 's/^beat.*/never/p'; exit 7"],
                              cwd=self.folder, env=self.environment, capture_output=True, text=True, check=False,
                              preexec_fn=lambda: signal.signal(signal.SIGCHLD, signal.SIG_IGN))
        self.assertEqual(done.returncode, 1, done)
        self.assertIn("exit code 7", done.stderr)

    def test_nonsense_is_quoted_with_its_heartbeat(self):
        for said, expected in (("2,5 3,5", "seconds such as"), ("nan 9", "seconds such as"), ("", "2 deadlines"),
                               ("9", "2 deadlines"), ("9 9 9", "2 deadlines"), ("9 1.8e9", "on the clock"),
                               ("9" * 2000, "shorter line")):
            self.refuse(1, [*SWEEP, *mine("timeout", "say:" + said, "3")], f'it wrote "{said[:60]}', expected,
                        'line 5 of its input, "beat ')

    def test_too_few_and_too_many_lines_and_lengths_of_time_are_refused(self):
        self.refuse(1, [*SWEEP, *mine("timeout", "skip", "3")], "a line for each")
        self.refuse(1, [*SWEEP, "--program", "mine=yes never"], "more lines than it got heartbeats")
        self.refuse(1, [*SWEEP, "--program", "mine=sed -n 's/^beat.*/3.5/p'"], "not lengths of time")

    @slow
    def test_a_program_that_hangs_is_ended_with_its_children(self):
        self.refuse(1, [*SWEEP, *mine("timeout", "hang", "5000"), "--program-timeout", "1500ms", "-j2"],
                    "it hangs", "--program-timeout", "line 5002 of its input", "words")
        self.assertTrue(self.pids())
        self.assertEqual([pid for pid in self.pids() if Path(f"/proc/{pid}").exists()], [])

    @slow
    def test_so_is_one_that_has_left_its_process_group(self):
        command = f"mine=timeout 500 {DETECTORS} timeout hang 10; true"
        self.refuse(1, [*SWEEP, "--program", command, "--program-timeout", "1500ms"], "it hangs")
        self.assertTrue(self.pids())
        self.assertEqual([pid for pid in self.pids() if Path(f"/proc/{pid}").exists()], [])

    def test_no_process_outlives_flatline(self):
        for how, code in ((signal.SIGINT, 130), (signal.SIGKILL, -9)):
            self.write("pids", "")
            process = self.start(*SWEEP, *mine("timeout", "hang", "10"))
            self.assertTrue(soon(self.pids))
            process.send_signal(how)
            self.assertEqual(process.wait(), code)
            self.assertTrue(soon(lambda: not any(map(is_running, self.pids()))))

    def test_much_noise_and_a_child_that_stays_do_no_harm(self):
        noisy = f"mine=head -c 3000000 /dev/zero >&2; sleep 600 & echo $! >>pids; {DETECTORS} timeout"
        self.assertEqual(self.succeed("run", "s.json", "--program", noisy, "-q", "--format", "csv").err, "")
        self.assertEqual([pid for pid in self.pids() if is_running(pid)], [])

    def test_a_failing_program_ends_a_replay(self):
        self.succeed("run", "s.json", "--record", "t.csv")
        self.refuse(1, ["replay", "t.csv", *mine("timeout", "exit", "5"), "--out", "r"], "exit code 7", "line 7")

    @slow
    def test_a_long_run_says_how_long_the_program_takes(self):
        """A heartbeat takes a millisecond and a little, so 176,000 take three minutes. Load makes it longer."""
        process = self.start(*SWEEP, *mine("timeout", "slow"), "--set", "duration=1d")
        said = next(line for line in process.stderr if "has run for" not in line)
        self.assertRegex(said, r"^The program mine will take about ([3-9]|1\d) min on one core")
        process.terminate()

    def test_a_program_is_counted_where_an_estimate_is_asked_for(self):
        done = self.succeed(*SWEEP, *mine("timeout"), "--down-to", "1/year")
        self.assertIn("only counted, because the estimate cannot serve a program", " ".join(done.err.split()))

    def test_what_cannot_work_is_refused_with_its_reason(self):
        self.refuse(2, [*SWEEP, *mine("timeout"), "--axis", "mine.window=10,20"], "does not get its window")
        self.refuse(2, [*SWEEP, "--program", "python3 mine.py"], "NAME=COMMAND")
        self.refuse(2, [*SWEEP, "--program", "a=x", "--program", "a=y"], "given twice")
        self.refuse(3, [*SWEEP, "--program", "fixed=x", "--set", "/detectors/0/label=fixed"], "is taken")
        self.refuse(2, [*SWEEP, "--plugin", self.write("mine.py", "print(1)\n")], "--program", "own-detector.md")
        team = small(nodes={"node": 3}, watch={"swim": {"members": "node"}})
        del team["detectors"]
        self.refuse(3, ["run", self.write("team.json", team), *mine("timeout")[:2]], "swim act on their verdicts")
        self.refuse(3, ["run", "etcd", *mine("timeout")[:2]], "act on their verdicts")


class Folders(WithPrograms):
    def setUp(self):
        super().setUp()
        self.write("s.json", rough(duration="2h", nodes={"worker": 1, "monitor": 1}))
        self.mine = ["--program", f"mine=echo >>started; {DETECTORS} timeout", "--axis", "mine.setting=2,9"]

    def test_a_folder_names_its_program_and_never_starts_it(self):
        self.succeed(*SWEEP, *self.mine)
        (record,) = json.loads((self.folder / "r/programs.json").read_text())
        self.assertEqual(("mine=" + record["command"], len(record["answers_sha256"])), (self.mine[1], 64))
        (self.folder / "started").unlink()
        for command in (["report", "r", "--at-most", "100/day"], ["figure", "r"], ["compare", "r", "r"],
                        ["merge", "r"], ["validate", "r/scenario.json"]):
            self.succeed(*command)
        for command in (["verify", "r"], ["sweep", "r/scenario.json"], ["tune", "r/scenario.json", "--within", "9s"]):
            self.refuse(2, command, "--program 'mine=")
        self.write("own.json", small(detectors=[{"program": {"command": "echo >>started"}}]))
        self.refuse(3, ["run", "own.json"], 'unknown key "command"')
        self.assertFalse((self.folder / "started").exists())

    @slow
    def test_verify_notices_other_answers_early_and_late(self):
        self.succeed("run", "s.json", "--record", "t.csv", "--set", "/faults=[]")
        self.succeed(*SWEEP, *self.mine)
        self.succeed("replay", "t.csv", *self.mine, "--out", "replayed")
        for folder in ("r", "replayed"):
            verify = ["verify", folder, "--program", f"mine={DETECTORS} timeout"]
            self.assertIn("Verified", self.succeed(*verify).out)
            self.assertEqual(self.flatline(*verify, SLACK="1").code, 10)
            self.assertEqual(self.flatline(*verify, SLACK="1000", FROM="7000").code, 10)
            self.refuse(2, ["verify", folder], "--program 'mine=")

    @slow
    def test_a_finished_folder_is_not_shown_for_other_answers(self):
        self.succeed(*SWEEP, *self.mine)
        before = self.tables("r")
        self.assertIn("already contains", self.succeed(*SWEEP, *self.mine).err)
        for change in ({"SLACK": "1"}, {"SLACK": "1000", "FROM": "7000"}):
            done = self.flatline(*SWEEP, *self.mine, **change)
            self.assertEqual((done.code, done.out), (4, ""))
            self.assertIn("gives other answers", flowing(done.err))
        self.assertEqual(self.tables("r"), before)

    def test_the_sample_goes_beyond_the_window_however_many_pairs_there_are(self):
        self.write("s.json", small(nodes={"worker": 2, "monitor": 12}, duration="1m"))
        shard = [*SWEEP, *self.mine, "--set", "mine.window=400", "--shard"]
        self.succeed(*shard, "1/2")
        self.assertEqual(self.flatline(*shard, "2/2", SLACK="1", FROM="620").code, 4)

    @slow
    def test_a_sweep_resumes_only_with_the_same_answers(self):
        # The fourth process belongs to the third world, and interrupts flatline.
        stopping = f"mine=echo >>started; [ $(wc -l <started) != 4 ] || kill -INT $PPID; exec {DETECTORS} timeout"
        sweep = ["sweep", "s.json", "--program", stopping, "--axis", "loss=0.01,0.02,0.03", "-j1", "--out"]
        self.assertEqual(self.flatline(*sweep, "r").code, 130)
        self.assertEqual(self.flatline(*sweep, "r", SLACK="1").code, 4)
        self.assertEqual(self.flatline(*sweep[:2], *sweep[4:], "r").code, 4)
        self.assertIn("resuming: 2 of 3", self.succeed(*sweep, "r").err)
        self.succeed(*sweep, "whole")
        self.assertEqual(self.tables("r"), self.tables("whole"))

    def test_a_program_gets_no_headroom(self):
        done = self.flatline(*SWEEP, *mine("timeout", settings="9"), "--at-most", "3/hour", "--headroom", "2",
                             "--summary")
        self.assertIn("a program is not run in further worlds", flowing(done.out))


if __name__ == "__main__":
    main()
