#!/usr/bin/env python3
"""Names and notations from elsewhere are accepted, or answered with what to write."""

from program import ProgramTest, flowing, main, small
from tiers import slow

DETECTORS = [{"fixed_timeout": {"timeout": "2s"}}, {"phi_normal": {"threshold": 8}}]


class OtherWords(ProgramTest):
    def refusal(self, *options, **changes):
        done = self.flatline("sweep", self.write("s.json", small(**changes)), "--dry-run", *options)
        self.assertIn(done.code, (2, 3), done)
        return done.err

    def test_a_label_leads_to_a_parameter_of_its_own_detector(self):
        for name, meant in (("afd.threshold", "afd.setting"), ("afd.limit", "afd.setting"), ("afd", "afd.setting"),
                            ("afd.dead_aftr", "afd.dead_after"), ("adf.setting", "afd.setting"),
                            ("fixed_timeout.threshold", "fixed_timeout.timeout")):
            for option in ("--axis", "--set"):
                said = self.refusal("--program", "afd=cat", option, f"{name}=1", detectors=DETECTORS)
                self.assertIn(f'did you mean "{meant}"', said)

    def test_an_axis_is_suggested_by_its_meaning(self):
        for name, meant in (("phi", "threshold"), ("latency", "delay"), ("period", "interval"), ("ttl", "timeout")):
            self.assertIn(f'did you mean "{meant}"', self.refusal(detectors=DETECTORS, sweep={name: [1, 2]}))
        self.assertNotIn("did you mean", self.refusal(sweep={"phi": [1, 2]}))

    def test_a_detector_is_suggested_by_its_family(self):
        for name in ("phi_accrual", "PhiAccrual", "accrual"):
            said = self.refusal(detectors=[{name: {"threshold": 8}}], sweep={"phi": [1, 2]})
            self.assertIn('expected "phi_normal"', said)
            self.assertIn('did you mean "threshold"', said)

    def test_a_spread_is_translated(self):
        for delay in ("30ms ± 10ms", "30±10 ms", "30ms +/- 10", "0.03s+-10ms", {"min": "1s", "max": "2s"}):
            self.assertIn('"20ms..40ms"', self.refusal(link={"delay": delay}))
        self.assertIn('"900ms..1.1s"', self.refusal("--set", "delay=1s ± 10%"))
        for word in ("stddev", "sd", "sigma"):
            normal = {"mean": "30ms", word: "10ms"}
            self.assertIn('did you mean "deviation"', self.refusal(link={"delay": {"normal": normal}}))
            self.assertIn('{"normal": {"mean"', self.refusal(link={"delay": normal}))

    def test_a_frequency_is_its_period(self):
        for frequency, period in (("10Hz", "100ms"), ("0.2 hz", "5s"), ("60Hz", "16.666667ms"), ("0.1kHz", "10ms")):
            self.assertEqual(self.succeed("init", "-", "--interval", frequency).out,
                             self.succeed("init", "-", "--interval", period).out)
        self.refuse(2, ["init", "--interval", "0Hz"], "has no period")
        self.assertIn("a list such as", self.refusal("--axis", "interval=10Hz:1Hz:1Hz"))

    @slow
    def test_the_answer_names_the_silence_that_was_asked_about(self):
        said = flowing(self.succeed("tune", "heartbeat", "--set", "interval=15s", "--survives", "hidden-tab").out)
        self.assertIn("That is enough for a hidden browser tab (60 s).", said)


if __name__ == "__main__":
    main()
