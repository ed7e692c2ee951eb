#!/usr/bin/env python3
"""The page gives the answer of the command line: the same bytes of JSON and of HTML."""

import json

from site_of_tests import PageTest, main
from tiers import exhaustive

# Each way of watching is among them: heartbeats, phi, checks, sessions, leases, elections, votes and gossip.
QUESTIONS = [("kubernetes", "300", "70s", "2/week per cluster"), ("haproxy", "25", "20s", "1/month"),
             ("cassandra", "12", "1m", "1/month"), ("akka", "6", "30s", "1/week"), ("zookeeper", "", "", "1/month"),
             ("kafka-consumer", "40", "5s", "1/year"), ("etcd", "5", "10s", "1/week"), ("patroni", "", "1m", ""),
             ("redis-sentinel", "2", "40s", "1/month"), ("consul", "8", "30s", "1/week"), ("nomad", "", "", "")]


class Answers(PageTest):
    maxDiff = 2000

    def test_the_first_answer_is_there_and_true(self):
        self.visit()
        done = self.in_terminal()
        for query in ("#result h1", "#result .lead"):
            self.assertIn(self.text(query).strip(), " ".join(done.out.split()))

    def check_products(self, is_full):
        questions = QUESTIONS
        if is_full:
            products = json.loads(self.succeed("list", "systems", "--format", "json").out)
            questions = [(product["name"], "", "", "1/month") for product in products]
        for product, nodes, within, at_most in questions:
            with self.subTest(product):
                self.visit(product=product, nodes=nodes, within=within, at_most=at_most)
                self.assert_same_as_terminal()

    def test_products(self):
        self.check_products(is_full=False)

    @exhaustive
    def test_every_product(self):
        self.check_products(is_full=True)

    def test_a_service_of_ones_own_on_rough_machines(self):
        self.visit(product="heartbeat", interval="2s", misses="4", nodes="30", machines="rough", survives="full-gc")
        self.assertEqual(self.text("#ask-command"), "flatline tune heartbeat --set interval=2s --set misses=4 "
                         "--set nodes=30 --set machines=rough --survives full-gc")
        self.assert_same_as_terminal()
        self.set("ask-product", "etcd")
        self.assertNotIn("misses", self.text("#ask-command"))
        self.assertFalse(self.page.evaluate("document.getElementById('ask-misses').checkVisibility()"))

    def test_every_silence_is_offered(self):
        self.visit()
        offered = self.page.evaluate("[...document.getElementById('ask-silences').options].map(one => one.value)")
        silences = json.loads(self.succeed("list", "silences", "--format", "json").out)
        self.assertEqual(sorted(offered), sorted(silence["name"] for silence in silences))

    def test_every_product_is_offered(self):
        self.visit()
        offered = self.page.evaluate("[...document.getElementById('ask-product').options].map(one => one.value)")
        products = json.loads(self.succeed("list", "systems", "--format", "json").out)
        self.assertEqual(sorted(offered), sorted(["", *(product["name"] for product in products)]))

    def test_a_download_that_fails_is_tried_again(self):
        self.server.cuts_off = True
        self.visit(product="haproxy", at_most="1/month", options="--set 'pause_length=2 s' --seed 7")
        self.assertEqual(self.settled(), "failed")
        self.assertIn("cut off", self.text("#ask-problem"))
        self.server.cuts_off = False
        self.set("ask-nodes", "4")
        self.assert_same_as_terminal()


if __name__ == "__main__":
    main()
