#!/usr/bin/env python3
"""explain lease: when its holder has to stop, and when another may begin."""

import json

from program import ProgramTest, main


class Lease(ProgramTest):
    def found(self, *arguments):
        return json.loads(self.succeed("explain", "lease", *arguments, "--format", "json").out)

    def test_it_says_when_to_stop_and_what_to_set(self):
        arguments = ("--ttl", "10s", "--drift", "200ppm", "--pause", "p99.9:2s")
        found = self.found(*arguments)
        self.assertEqual(found["verdict"], "safe")
        self.assertAlmostEqual(found["latest_safe_stop_s"], 10 * (1 - 2e-4) / (1 + 2e-4), places=9)
        # What a pause may take lies between the two.
        self.assertAlmostEqual(found["margin_s"], 2, delta=0.002)
        self.assertAlmostEqual(found["without_holder_mean_s"], 10 + 0.005 - 10 / 6, delta=0.001)
        self.assertLess(found["two_serve_per_pause"], 0.001)
        text = " ".join(self.succeed("explain", "lease", *arguments).out.split())
        for words in ("must stop", "Another may begin", "nobody holds the lease for", "fencing token",
                      "give up after"):
            self.assertIn(words, text)

    def test_an_unsafe_lease_is_called_so_and_what_would_do_does(self):
        found = self.found("--ttl", "10s", "--give-up-after", "12s")
        self.assertEqual(found["verdict"], "unsafe")
        self.assertAlmostEqual(found["margin_s"], -2, delta=0.01)
        self.assertIn("not safe", found["sentences"][0])
        enough = str(found["ttl_that_would_do_s"]) + "s"
        self.assertEqual(self.found("--ttl", enough, "--give-up-after", "12s")["verdict"], "safe")

    def test_a_lease_that_ends_before_its_renewal_is_called_so(self):
        found = self.found("--ttl", "2s", "--renew-every", "3s")
        self.assertEqual(found["verdict"], "too_short")
        self.assertIn("cannot be kept", found["sentences"][0])
        enough = str(found["ttl_that_would_do_s"]) + "s"
        self.assertEqual(self.found("--ttl", enough, "--renew-every", "3s")["verdict"], "safe")

    def test_a_ttl_shorter_than_the_pauses_is_told_a_longer_one(self):
        found = self.found("--ttl", "2s", "--pause", "p99:5s")
        self.assertIn("would be long enough", " ".join(found["sentences"]))
        enough = str(found["ttl_that_would_do_s"]) + "s"
        sentences = self.found("--ttl", enough, "--pause", "p99:5s")["sentences"]
        self.assertNotIn("would be long enough", " ".join(sentences))

    def test_bad_input_says_what_was_expected(self):
        for arguments, words in [((), "--ttl is missing"),
                                 (("--ttl", "0s"), "above 0s"),
                                 (("--ttl", "-3s"), "--ttl -3s"),
                                 (("--ttl", "10s", "--drift", "-1ppm"), "200ppm"),
                                 (("--ttl", "10s", "--drift", "100%"), "no lease would be safe"),
                                 (("--ttl", "10s", "--pause", "p100:2s"), "p99.9:2s"),
                                 (("--ttl", "10s", "--pause", "x9:2s"), "p99.9:2s"),
                                 (("--ttl", "10s", "--loss", "often"), "--loss often")]:
            with self.subTest(arguments=arguments):
                self.refuse(2, ["explain", "lease", *arguments], words)


if __name__ == "__main__":
    main()
