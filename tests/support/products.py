"""What the tests of products share: their files, and what `explain system` says of them."""

import json

from program import SOURCE, ProgramTest

FILES = SOURCE / "scenarios" / "systems"
NAMES = sorted(path.stem for path in FILES.glob("*.json"))


def sets(*settings):
    return [word for setting in settings for word in ("--set", setting)]


class ProductTest(ProgramTest):
    told = {}  # Many tests read the same page, for which crashes are simulated once.

    def explained(self, name, *settings):
        key = (name, *settings)
        if key not in self.told or name.startswith("."):  # a file of the test's own
            self.told[key] = self.succeed("explain", "system", name, *sets(*settings), "--format", "json").out
        return json.loads(self.told[key])

    def values(self, name, *settings):
        return {one["name"]: one["value"] for one in self.explained(name, *settings)["parameters"]}

    def resolved(self, name, *settings):
        return json.loads(self.succeed("validate", "--resolved", name, *sets(*settings)).out)

    def rows(self, *arguments):
        folder = f"r{len(list(self.folder.iterdir()))}"
        done = self.succeed("run", *arguments, "--out", folder, "--format", "json", "-q")
        return {row["state"]: row for row in json.loads(done.out)}
