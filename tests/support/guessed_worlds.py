"""How often the choice for a scenario of `flatline init` holds if its guesses are wrong."""

import json
import random
import re
import subprocess
import tempfile
from pathlib import Path

STARTERS = ((), ("--transport", "tcp"), ("--ping",))
GUESS = re.compile(r'("(?:mean_time_between|median|good_mean|bad_mean)": )"(\d+)(ms|s|m|h|d)"')
SECONDS = {"ms": 0.001, "s": 1, "m": 60, "h": 3600, "d": 86400}


def guessed_wrong(text, seed):
    """Each rate and length of a fault or burst is off by a factor from 1/2 to 2, evenly in its logarithm."""
    draws = random.Random(seed)

    def changed(match):
        return f'{match[1]}"{int(match[2]) * SECONDS[match[3]] * 2 ** draws.uniform(-1, 1):.3f}s"'

    lines = [line for line in text.splitlines() if "phi_exponential" not in line and '"threshold"' not in line]
    text = "\n".join(line if '"delay"' in line else GUESS.sub(changed, line) for line in lines)
    return re.sub(r",(\s*\])", r"\1", text)


def worlds_met(program, starter, headroom, worlds=40):
    """The chosen timeout, and in how many of the worlds it surely meets the targets."""
    with tempfile.TemporaryDirectory() as folder:
        def flatline(*arguments):
            done = subprocess.run([program, *arguments, "-q"], cwd=folder, capture_output=True, text=True, check=False)
            assert done.returncode in (0, 10), done.stderr
            return done

        flatline("init", *starter)
        flatline("sweep", "scenario.json", "--prefer", "fast", "--headroom", headroom, "--summary", "--no-margins",
                 "--out", "r")
        choice = json.loads(Path(folder, "r/conclusion.json").read_text())["choice"]
        met = 0
        for seed in range(worlds):
            Path(folder, "w.json").write_text(guessed_wrong(Path(folder, "scenario.json").read_text(), seed))
            met += flatline("run", "w.json", *(f"--set={one}" for one in choice["set"])).returncode == 0
        return choice["setting"], met
