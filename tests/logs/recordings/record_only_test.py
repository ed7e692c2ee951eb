#!/usr/bin/env python3
"""run --record needs no detector."""

from program import ProgramTest, main, small


class RecordOnly(ProgramTest):
    def test_a_scenario_without_detectors_gives_the_same_recording(self):
        bare = small(warm_up="0s")
        del bare["detectors"]
        self.succeed("run", self.write("bare.json", bare), "--record", "bare.csv")
        self.succeed("run", self.write("judged.json", small(warm_up="0s")), "--record", "judged.csv")
        self.assertEqual((self.folder / "bare.csv").read_text(), (self.folder / "judged.csv").read_text())


if __name__ == "__main__":
    main()
