#!/usr/bin/env python3
"""What the commands of the core do once they know products."""

from program import ProgramTest, flowing, main


class CoreCommands(ProgramTest):
    def test_a_product_is_judged_later_by_the_state_that_it_was_judged_by(self):
        first = self.flatline("run", "etcd", "--set", "duration=1h", "--within", "9s", "--out", "r", "--summary")
        self.assertIn("has a new leader within", flowing(first.out))
        self.assertIn("has a new leader within", flowing(self.succeed("report", "r", "--summary").out))

    def test_init_refuses_a_name_that_would_hide_a_product(self):
        self.refuse(2, ["init", "etcd"], "flatline tune etcd")


if __name__ == "__main__":
    main()
