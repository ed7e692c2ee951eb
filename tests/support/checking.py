"""What the tests of check share: its verdicts, and records to give it."""

import json
import shlex
from datetime import datetime, timedelta, timezone

from config_forms import SENTINEL
from program import ProgramTest

HELD, BROKEN, CANNOT_TELL = 0, 10, 12
VERDICTS = {HELD: "held", BROKEN: "broken", CANNOT_TELL: "cannot_tell"}
BEGIN = datetime(2026, 3, 1, tzinfo=timezone.utc)
DAY = 86400


def haproxy_log(alarms, days=30, length=20):
    """`alarms`: the second and the server of each. The first and the last line are no alarms."""
    lines = [(0, "Proxy shop started."), (days * DAY, "Proxy shop reloaded.")]
    for second, server in alarms:
        lines += [(second, f"Server shop/s{server} is DOWN, reason: Layer4 timeout, check duration: 2001ms."),
                  (second + length, f"Server shop/s{server} is UP, reason: Layer4 check passed, check duration: 0ms.")]
    return "".join(f"{(BEGIN + timedelta(seconds=at)).isoformat()} lb haproxy[7]: {text}\n"
                   for at, text in sorted(lines))


def spread(count, days=30):
    return [((i + 0.5) * days * DAY // count, i % 10) for i in range(count)]


def pause_log(length_ms, days=90):
    """A pause every six hours."""
    return "time,pause_ms\n" + "".join(f"{(BEGIN + timedelta(hours=6 * i)).isoformat()},{length_ms + i % 7}\n"
                                       for i in range(4 * days + 1))


class CheckTest(ProgramTest):
    def judged(self, code, *arguments):
        done = self.flatline("check", *arguments, "--format", "json")
        self.assertEqual(done.code, code, done)
        answer = json.loads(done.out)
        self.assertEqual(answer["verdict"], VERDICTS[code])
        return answer

    def sentinel(self, value):
        return self.write(f"{value}/sentinel.conf", SENTINEL.format(value))

    def proposal(self, answer):
        """What the command of the last sentence answers."""
        done = self.flatline(*shlex.split(answer["sentences"][-1].split("  flatline ")[1]), "--format", "json")
        self.assertIn(done.code, (0, 10), done)
        return json.loads(done.out)
