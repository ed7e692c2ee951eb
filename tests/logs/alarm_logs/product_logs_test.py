"""The log patterns of each product: what happened, and the lines that answers tell people to look for."""
import json
import re

from program import DATA, SOURCE, ProgramTest, main
from tiers import slow

SYSTEMS = SOURCE / "scenarios" / "systems"
# Quoted in advice, but no line of a log: a command, and a word in its output.
NOT_IN_LOGS = {"show bfd peers counters", "control detection time expired"}


def stories():
    """Product, title, expected fields and logs of each story."""
    for text in (DATA / "product-stories.txt").read_text().split("\n= ")[1:]:
        head, *logs = text.split("\n- ")
        title, expected = head.split("\n> ")
        files = {}
        for log in logs:
            name, *lines = log.strip().split("\n")
            files[name] = "".join(f"2026-03-02 {line}\n" for line in lines)
        yield *title.split(": ", 1), json.loads(expected), files


def quoted_lines():
    """Each product with each text that its `cure` quotes."""
    for path in sorted(SYSTEMS.glob("*.json")):
        product = json.loads(re.sub(r"(?m)^\s*//.*$", "", path.read_text()))
        for sentence in product.get("cure", {}).values():
            for quote in re.findall(r'"([^"]+)"', sentence):
                if quote not in NOT_IN_LOGS:
                    yield product["system"], quote


class ProductLogs(ProgramTest):
    def inspect(self, *arguments):
        return json.loads(self.succeed("inspect", *arguments, "--format", "json", "-q").out)

    @slow
    def test_stories(self):
        for product, title, expected, files in stories():
            with self.subTest(f"{product}: {title}"):
                paths = [self.write(name, text) for name, text in files.items()]
                found = self.inspect(*paths)
                self.assertEqual({key: found.get(key, "missing") for key in expected}, expected)
                self.assertEqual(found["form"], f"a log of {product}")

    @slow
    def test_every_line_that_advice_quotes_is_read(self):
        samples = json.loads((DATA / "sign-lines.json").read_text())
        for product, quote in quoted_lines():
            with self.subTest(f"{product}: {quote}"):
                pattern = re.escape(quote).replace(r"\ N\ ", r"\ [\d.]+\ ")
                fitting = [line for line in samples if re.search(pattern, line)]
                self.assertTrue(fitting, "add a whole line with these words to tests/data/sign-lines.json")
                log = "".join(f"2026-03-02 {hour}:00:00 {fitting[0]}\n" for hour in (10, 12))
                taken = self.succeed("inspect", self.write("a.log", log), "--system", product, "--lines",
                                     "--format", "json", "-q").out
                self.assertIn(json.dumps(fitting[0])[1:-1], taken)


if __name__ == "__main__":
    main()
