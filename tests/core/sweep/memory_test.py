#!/usr/bin/env python3
"""The memory of a sweep is that of the worlds in work, however many there are."""

import os
import subprocess

import program
from program import ProgramTest, main, small
from tiers import slow

FEW, MANY = 20, 400
# A heap wanders by a few MiB. Held in memory, the rows of 400 worlds took 130 MiB more than those of 20.
MARGIN_KIB = 8 * 1024


class Memory(ProgramTest):
    def peak_kib(self, worlds):
        self.write("s.json", small(duration="2m", detectors=[{"fixed_timeout": {"timeout": "2s"}}], sweep={
            "loss": [round(0.01 + i * 1e-4, 6) for i in range(worlds)],
            "timeout": [f"{1100 + 50 * i}ms" for i in range(10)]}))
        return self.peak_of("sweep", "s.json", "--out", f"out-{worlds}", "--jobs", "1", "--quiet")

    def peak_of(self, *arguments):
        # The address sanitizer holds freed memory back, which would count as the program's.
        environment = {**self.environment, "ASAN_OPTIONS": "quarantine_size_mb=0"}
        with open(os.devnull, "wb") as nothing:
            process = subprocess.Popen([program.FLATLINE, *arguments], cwd=self.folder, env=environment, stdout=nothing)
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
        self.assertEqual(process.returncode, 0)
        return usage.ru_maxrss

    @slow
    def test_twenty_times_the_worlds_take_no_more_memory(self):
        few, many = self.peak_kib(FEW), self.peak_kib(MANY)
        self.assertLess(many - few, MARGIN_KIB, f"{FEW} worlds: {few} KiB, {MANY} worlds: {many} KiB")

    def test_a_report_takes_no_more_memory_for_distributions_that_it_does_not_show(self):
        self.write("s.json", small())
        self.succeed("run", "s.json", "--out", "out")
        few = self.peak_of("report", "out")
        with open(self.folder / "out/detection.csv", "a", encoding="utf-8") as table:
            for cell in range(1, 10_001):
                table.writelines(f"{cell},other,suspected,{i}000000,{i},50\n" for i in range(50))
        many = self.peak_of("report", "out")
        self.assertLess(many - few, MARGIN_KIB, f"{few} KiB, with 10,000 more distributions {many} KiB")

    @slow
    def test_the_page_of_a_large_grid_is_bounded(self):
        self.write("s.json", small(sweep={"timeout": ["2s", "3s"], "interval": ["1s", "2s"]}))
        self.succeed("sweep", "s.json", "--out", "out")
        cells = self.folder / "out/cells.csv"
        header, row = cells.read_text().splitlines()[:2]
        names, values = header.split(","), row.split(",")
        with open(cells, "w", encoding="utf-8") as table:
            table.write(header + "\n")
            for cell in range(250 * 250):
                values[0] = str(cell)
                values[names.index("interval_s")] = str(1 + cell // 250)
                values[names.index("fixed_timeout.timeout_s")] = str(1 + cell % 250)
                table.write(",".join(values) + "\n")
        self.succeed("report", "out")
        # 5,000 rows of data, a heat map of at most 160 x 70 fields, 1,000 rows of the table and the program of the
        # charts; it was 12 MB, and grew with the lines of the grid.
        self.assertLess((self.folder / "out/report.html").stat().st_size, 8_000_000)


if __name__ == "__main__":
    main()
