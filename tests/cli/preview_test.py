#!/usr/bin/env python3
"""tune --preview estimates from formulas how long a product must wait."""

import json
import math
from statistics import NormalDist

from program import ProgramTest, main, small


class Preview(ProgramTest):
    def wait(self, *question):
        return json.loads(self.succeed("tune", *question, "--preview", "--format", "json").out)[0]["wait_s"]

    def test_the_wait_is_the_quantile_of_the_pauses(self):
        # A member of etcd pauses 720 times a month, for a lognormal time with a median of 0.5 s and a sigma of 1.2.
        for rate, monthly in (("1/month", 1), ("10/month", 10)):
            expected = 0.5 * math.exp(1.2 * NormalDist().inv_cdf(1 - monthly / 720))
            self.assertAlmostEqual(self.wait("etcd", "--at-most", rate), expected, delta=expected / 100)

    def test_the_simulated_setting_waits_as_long_or_up_to_half_as_long_again(self):
        for question in (["kubernetes"], ["zookeeper", "--set", "pause_length=2s"], ["kafka-broker"]):
            question = [*question, "--at-most", "1/year"]
            simulated = json.loads(self.succeed("tune", *question, "--format", "json").out)["detection_time_s"]["mean"]
            self.assertTrue(0.9 < simulated / self.wait(*question) < 1.5, question)

    def test_it_says_what_it_is_and_names_no_setting(self):
        for targets, sentence in ((["--within", "5s", "--at-most", "1/month"], "more than the 5 s"),
                                  (["--within", "5m", "--at-most", "1/month"], "less than the 5 min"),
                                  (["--within", "3s"], "With a wait of 3 s")):
            told = " ".join(self.succeed("tune", "etcd", *targets, "--preview").out.split())
            self.assertIn(sentence, told)
            self.assertIn("estimate from formulas", told)
            self.assertNotIn("election-timeout", told)
        self.assertIn("know no trouble", self.succeed("tune", "tcp-keepalive", "--preview").out)

    def test_refusals(self):
        self.refuse(2, ["tune", self.write("s.json", small()), "--preview"], "is for a product")
        self.refuse(2, ["tune", "etcd", "--preview", "--rules", "r.yml", "--at-most", "1/month"], "--rules")


if __name__ == "__main__":
    main()
