#!/usr/bin/env python3
"""Records that could pass for quieter than they are. A doubt about one reaches every verdict."""

from program import ProgramTest, flowing, main
from tiers import slow

BROKEN = 10


class MisreadRecords(ProgramTest):
    def probes(self, head, value):
        rows = (f"{1800000000 + i}.{i * 7 % 10:03},{-1 if i % 180 > 171 else value(i)}\n" for i in range(3660))
        return self.write("probes.csv", head + "".join(rows))

    def replayed(self, path):
        return self.flatline("replay", path, "--detector", "fixed_timeout", "--set", "timeout=3500ms",
                             "--at-most", "100/day")

    def test_minus_one_never_passes_for_a_heartbeat(self):
        for head, value in (("", lambda i: 11 + i * 37 % 23 / 10), ("", lambda i: 1000 + 3 * i),
                            ("time,upload_time\n", lambda i: 11 + i * 37 % 23 / 10)):
            self.assertEqual(self.replayed(self.probes(head, value)).code, BROKEN, head)

    def test_senders_named_0_and_1_are_no_states(self):
        rows = "".join(f"{1800000000 + i // 2}.{i % 2 * 5},{i % 2},{1 - i % 2}\n" for i in range(400))
        told = self.succeed("inspect", self.write("mesh.csv", "time,from,to\n" + rows)).out
        self.assertIn("Heartbeats of 2 senders", told)

    def test_whole_days_that_are_sorted_by_sender_get_a_doubt(self):
        rows = "".join(f"{s // 3600:02}:{s // 60 % 60:02}:{s % 60:02},web-{host}\n"
                       for host in "ab" for s in range(0, 86400, 10))
        told = flowing(self.succeed("inspect", self.write("days.csv", "time,host\n" + rows)).out)
        self.assertIn("If the rows are sorted by sender", told)

    @slow
    def test_a_fitted_scenario_keeps_the_doubt(self):
        self.succeed("fit", self.probes("time,upload_time\n", lambda i: 11 + i * 37 % 23 / 10), "--out", "fitted")
        path = next((self.folder / "fitted").glob("scenario*.json"))
        self.assertIn('"doubt": "Rows with', path.read_text())
        for command in "run", "tune":
            self.assertEqual(self.flatline(command, str(path), "--at-most", "1000/day").code, BROKEN)

    def test_the_folder_of_a_replay_keeps_the_doubt(self):
        limit = "--at-most", "1000/day"
        for head, code in (("time,upload_time\n", BROKEN), ("time,rtt_ms\n", 0)):
            path = self.probes(head, lambda i: 11 + i * 37 % 23 / 10)
            replay = "replay", path, "--detector", "fixed_timeout", "--set", "timeout=20s", *limit
            for options in (), ("--out", f"kept{code}"), ("--out", f"kept{code}"):
                self.assertEqual(self.flatline(*replay, *options).code, code, options)
            told = self.succeed("report", f"kept{code}", "--summary", *limit).out
            self.assertEqual("meets your limits" in told, code == 0, told)


if __name__ == "__main__":
    main()
