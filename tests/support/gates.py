"""What the tests of several products, of folders and of HAProxy share."""

import json

from program import ProgramTest

HELD, BROKEN, CANNOT_TELL = 0, 10, 12
VERDICTS = {HELD: "held", BROKEN: "broken", CANNOT_TELL: "cannot_tell"}


class GateTest(ProgramTest):
    def files(self, folder, **texts):
        """A folder of its own; haproxy_cfg stands for haproxy.cfg."""
        for name, text in texts.items():
            self.write(f"{folder}/{'.'.join(name.rsplit('_', 1))}", text)
        return folder

    def answer(self, *arguments):
        done = self.flatline("check", *arguments, "--format", "json")
        self.assertIn(done.code, VERDICTS, done)
        answer = json.loads(done.out)
        self.assertEqual(answer["verdict"], VERDICTS[done.code])
        return answer

    def judged(self, code, *arguments):
        answer = self.answer(*arguments)
        self.assertEqual(answer["verdict"], VERDICTS[code], answer["sentences"])
        return answer
