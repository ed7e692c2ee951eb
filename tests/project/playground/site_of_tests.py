"""The playground on a plain web server of the test's own, and a browser that uses it."""

import html
import json
import os
import re
import shlex
import shutil
import sys
import threading
import time
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import urlencode

import browser
import program

SITE = Path(os.environ.get("FLATLINE_SITE", "build/playground"))
PATIENCE_S = 600  # No time is judged by it.
STATE = "document.querySelector('[data-state]').dataset.state"


def main():
    if not browser.installed() or not (SITE / "index.html").is_file():
        print("left out: this needs Chromium and the page; tools/test --playground brings both")
        sys.exit(77)
    program.main()


class Handler(SimpleHTTPRequestHandler):
    """Compresses nothing. It repeats the page's content policy as a header, which binds the worker too."""

    def end_headers(self):
        policy = re.search(r'Content-Security-Policy" content="([^"]+)"', (SITE / "index.html").read_text())[1]
        self.send_header("Content-Security-Policy", policy)
        super().end_headers()

    def do_GET(self):
        if not (self.server.cuts_off and self.path.endswith(".gz")):
            return super().do_GET()
        self.send_response(200)
        self.end_headers()
        self.wfile.write((SITE / "flatline.wasm.gz").read_bytes()[:100_000])

    def copyfile(self, source, outputfile):
        self.server.sent.append((self.path, os.fstat(source.fileno()).st_size))
        super().copyfile(source, outputfile)

    def log_message(self, *_):
        pass


class PageTest(program.ProgramTest):
    size = (1200, 900)

    def setUp(self):
        super().setUp()
        # The site lies in a folder below the server's root, as it does on most hosts.
        self.server = ThreadingHTTPServer(("127.0.0.1", 0), partial(Handler, directory=SITE.parent))
        self.server.sent, self.server.cuts_off = [], False
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        self.addCleanup(self.server.server_close)
        self.addCleanup(self.server.shutdown)
        self.address = f"http://127.0.0.1:{self.server.server_port}/{SITE.name}/"
        self.page = browser.Browser(*self.size)
        self.addCleanup(self.page.__exit__)

    def tearDown(self):
        self.assertEqual(self.page.complaints(), [])
        self.assertEqual([url for url in self.page.requests() if not url.startswith(self.address)], [])

    def visit(self, name="ask.html", **question):
        self.page.visit("about:blank")
        pairs = {key.replace("_", "-"): value for key, value in question.items()}
        self.page.visit(self.address + name + ("#" + urlencode(pairs, doseq=True) if question else ""))

    def until(self, condition):
        end = time.monotonic() + PATIENCE_S
        while not self.page.evaluate(condition):
            self.assertLess(time.monotonic(), end, condition)
            time.sleep(0.02)

    def settled(self):
        self.until(f"!['working', 'estimated'].includes({STATE})")
        return self.page.evaluate(STATE)

    def text(self, query):
        return self.page.evaluate(f"document.querySelector({json.dumps(query)}).textContent").replace("\u00a0", " ")

    def set(self, name, value):
        self.page.evaluate(f"""{{ const field = document.getElementById("{name}"); field.value = {json.dumps(value)};
            field.dispatchEvent(new Event(field.tagName === "SELECT" ? "change" : "input")); }}""")

    def press(self, key):
        self.page.press(key)

    def drop(self, *names):
        self.page.evaluate("window.hasDropped = false; addEventListener('drop', () => { hasDropped = true; })")
        data = {"items": [], "files": [str(self.folder / name) for name in names], "dragOperationsMask": 1}
        for kind in ("dragEnter", "dragOver", "drop"):
            self.page.call("Input.dispatchDragEvent", type=kind, x=20, y=400, data=data)
        self.until("hasDropped")

    def saved(self, link):
        """The text of the file that a link saves."""
        folder = self.folder / "saved"
        shutil.rmtree(folder, ignore_errors=True)
        self.page.call("Browser.setDownloadBehavior", behavior="allow", downloadPath=str(folder))
        path = folder / self.page.evaluate(f"document.getElementById('{link}').download")
        # Chromium lets a page save several files only if the user asks for each.
        self.page.call("Runtime.evaluate", expression=f"document.getElementById('{link}').click()", userGesture=True)
        end = time.monotonic() + browser.PATIENCE_S
        while not (path.is_file() and path.stat().st_size > 0) and time.monotonic() < end:
            time.sleep(0.02)
        return path.read_text()

    def in_terminal(self, *more):
        """Runs the command that the page shows."""
        return self.flatline(*shlex.split(self.text("#ask-command"))[1:], *more)

    def assert_same_as_terminal(self):
        self.assertEqual(self.settled(), "answered", self.text("#ask-problem"))
        shutil.rmtree(self.folder / "flatline-answer", ignore_errors=True)
        done = self.in_terminal("--out", "flatline-answer")
        self.assertIn(done.code, (0, 10), done)
        self.assertEqual(self.saved("save-data"), (self.folder / "flatline-answer/answer.json").read_text())
        page = (self.folder / "flatline-answer/report.html").read_text()
        self.assertEqual(self.saved("save-page"), page)
        content = page[page.index("<main>"):page.rindex("<footer>")]
        for paragraph in re.findall(r'<(?:h1|h2[^>]*|p|p class="lead[^>]*)>(.*?)</(?:h1|h2|p)>', content):
            self.assertIn(html.unescape(re.sub("<[^>]*>", "", paragraph)).replace("\u00a0", " "), self.text("#result"))
