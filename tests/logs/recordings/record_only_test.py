#!/usr/bin/env python3
"""run --record needs no detector."""

from program import ProgramTest, main, small


class RecordOnly(ProgramTest):
    def test_a_scenario_without_detectors_is_recorded_and_not_judged(self):
        bare = small()
        del bare["detectors"]
        self.assertIn("no detectors", self.succeed("run", self.write("bare.json", bare), "--record", "bare.csv").err)
        self.assertFalse((self.folder / "results").exists())
        self.refuse(3, ["run", "bare.json"], 'missing key "detectors"')
        self.refuse(3, ["run", "bare.json", "--record", "b.csv", "--within", "5s"], 'missing key "detectors"')
        self.succeed("run", self.write("judged.json", small()), "--record", "judged.csv")
        self.assertEqual((self.folder / "bare.csv").read_text(), (self.folder / "judged.csv").read_text())


if __name__ == "__main__":
    main()
