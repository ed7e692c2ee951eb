"""The tiers of the Python tests. A test is quick unless it has one of two marks, as with the tags of the C++ tests."""

import sys
import unittest

TIERS = ("quick", "slow", "exhaustive")
SKIPPED = 77


def slow(test):
    """Marks a test that takes seconds. CI runs it."""
    test.tier = "slow"
    return test


def exhaustive(test):
    """Marks a test with a large sample, which may take minutes. It runs only on request."""
    test.tier = "exhaustive"
    return test


class TierLoader(unittest.TestLoader):
    def __init__(self, tiers):
        super().__init__()
        self.tiers = tiers

    def getTestCaseNames(self, testCaseClass):
        return [name for name in super().getTestCaseNames(testCaseClass)
                if getattr(getattr(testCaseClass, name), "tier", "quick") in self.tiers]


def skip_all(missing):
    """Ends as a skipped test if anything is missing."""
    if missing:
        print(f"left out: this needs {' and '.join(missing)}")
        sys.exit(SKIPPED)


def run(arguments):
    """Runs the quick and the slow tests of the main module, or after `--tier NAME` those of one tier.

    Further arguments are unittest's. A run that skipped a test does not end as passed, so that ctest lists it."""
    tiers = TIERS[:2]
    if arguments[:1] == ["--tier"]:
        tiers, arguments = arguments[1:2], arguments[2:]
        if not tiers or tiers[0] not in TIERS:
            sys.exit(f"--tier: expected one of {', '.join(TIERS)}")
    result = unittest.main(module="__main__", argv=[sys.argv[0], *arguments], testLoader=TierLoader(tiers),
                           exit=False).result
    if not result.wasSuccessful():
        sys.exit(1)
    if not result.testsRun and not result.skipped:
        sys.exit("no test was chosen")
    sys.exit(SKIPPED if result.skipped else 0)
