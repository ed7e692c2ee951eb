#!/usr/bin/env python3
"""A product has one rate of false alarms and one detection time, whether tune or run --down-to is asked.

The seeds are those of the products. Two figures agree within a factor of 1.5, or their intervals overlap.
"""

import json

from products import NAMES, ProductTest, sets
from program import flowing, main
from tiers import exhaustive, slow

FACTOR = 1.5
RATE = "false_alarms_per_node_month"
# Pairs, pings and gossip, and teams whose lost messages the estimate can force, or only count.
SAMPLE = ("heartbeat", "haproxy", "cassandra", "etcd", "consul", "redis-sentinel", "keepalived")


class SameAsRun(ProductTest):
    def tuned(self, name, *options):
        done = self.flatline("tune", name, *options, "--format", "json", "-q")
        self.assertIn(done.code, (0, 10), done)
        return json.loads(done.out)

    def compare(self, name, *settings):
        answer = self.tuned(name, *sets(*settings), "--at-most", "1/month")
        # A product refuses `misses` beside the timeout that follows from it.
        chosen = [f"{key}={value}" for key, value in answer["setting"].items() if key not in ("loss", "misses")]
        rate, p99 = answer[RATE], answer["detection_time_s"]["p99"]
        # The ordinary run only times the crashes, and must be far longer than one takes.
        rows = self.rows(name, *sets(*settings, *chosen, f"duration={max(3600, round(100 * p99))}s"),
                         "--down-to", "0.1/year")
        # Only the state that the product acts on has this figure.
        (row,) = [one for one in rows.values() if one["survives_s"] is not None]
        self.assertLess(max(p99, row["detection_time_p99_s"]) / min(p99, row["detection_time_p99_s"]), FACTOR)
        is_near = row[RATE] and 1 / FACTOR <= rate["value"] / row[RATE] <= FACTOR
        overlap = rate["lo"] <= row[RATE + "_hi"] and (row[RATE + "_lo"] or 0) <= rate["hi"]
        self.assertTrue(is_near or overlap, (rate, [row[RATE + end] for end in ("", "_lo", "_hi")]))

    def compare_all(self, names):
        for name in names:
            for settings in ([], ["loss=0.01"]):
                with self.subTest(name, settings=settings):
                    self.compare(name, *settings)

    @slow
    def test_a_sample_of_the_products(self):
        self.compare_all(SAMPLE)

    @exhaustive
    def test_every_product(self):
        self.compare_all(NAMES)

    @slow
    def test_a_little_loss_changes_no_verdict_of_a_team(self):
        """The crashes that a product has only for timing must not make elections."""
        asked = ["--within", "3s", "--at-most", "1/month"]
        calm, lossy = self.tuned("etcd", *asked), self.tuned("etcd", *asked, *sets("loss=0.01"))
        self.assertEqual(lossy["verdict"], "met")
        self.assertEqual(lossy["setting"]["election-timeout"], calm["setting"]["election-timeout"])
        self.assertAlmostEqual(lossy[RATE]["value"] / calm[RATE]["value"], 1, delta=0.1)

    @slow
    def test_a_bound_that_decides_is_shown_and_no_reason_to_wait_longer(self):
        done = self.flatline("tune", "redis-cluster", *sets("loss=0.01"), "--at-most", "1/month", "-q")
        self.assertEqual(done.code, 10)
        self.assertRegex(flowing(done.out), r"^Keep [^.]* at 15000.* proves only at most \d\d a month")
        self.assertRegex(done.out, r"> 15000, default .* 0\.0\d to \d\d ")

    @slow
    def test_the_losses_of_a_sentinel_need_no_long_count(self):
        answer = self.tuned("redis-sentinel", *sets("loss=0.01"), "--at-most", "1/month")
        self.assertEqual((answer["verdict"], answer["setting"]["down-after-milliseconds"]), ("met", "30000"))

    @slow
    def test_what_would_break_it_has_the_figures_of_the_answer_for_that_world(self):
        asked = ["--within", "30s", "--at-most", "1/month"]
        page = {}
        for name in ("etcd", "redis-cluster"):
            self.succeed("tune", name, *asked, "--out", name, "-q")
            page[name] = flowing((self.folder / name / "report.html").read_text())
        self.assertRegex(page["etcd"], r"in a hundred is lost: [^<]* within 1\.8\d s [^<]* about 0\.5 a month")
        self.assertRegex(page["etcd"], r"last twice as long: [^<]* about (0\.[89]|1) a month")
        self.assertRegex(page["redis-cluster"], r"in a hundred is lost: [^<]* proves only at most")

    @slow
    def test_a_large_team_has_enough_crashes_to_prove_a_time(self):
        answer = self.tuned("consul", *sets("nodes=200"), "--within", "30s")
        self.assertEqual((answer["verdict"], answer["setting"]["suspicion_mult"]), ("met", "4"))


if __name__ == "__main__":
    main()
