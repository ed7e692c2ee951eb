"""Headless Chromium and Firefox, each driven by its own protocol: enough to open a page, use it and look at it."""

import base64
import itertools
import json
import os
import pathlib
import shutil
import signal
import socket
import struct
import subprocess
import tempfile
import time
import urllib.request

PATIENCE_S = 60  # for a slow machine; nothing is measured by it
NAMES = ("chromium", "chromium-browser", "google-chrome")
KEY_CODES = {"Tab": 9, "Enter": 13, "End": 35, "Home": 36, "ArrowLeft": 37, "ArrowUp": 38, "ArrowRight": 39,
             "ArrowDown": 40}
OFFLINE = ("--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-quic",
           "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1")


def installed():
    return next(filter(None, map(shutil.which, NAMES)), None)


def firefox_installed():
    return shutil.which("firefox-esr") or shutil.which("firefox")


class Socket:
    """A WebSocket as RFC 6455 has it, for text messages of one side at a time."""

    def __init__(self, address):
        host, path = address.removeprefix("ws://").split("/", 1)
        name, port = host.split(":")
        self.stream = socket.create_connection((name, int(port)), PATIENCE_S)
        key = base64.b64encode(os.urandom(16)).decode()
        self.stream.sendall(f"GET /{path} HTTP/1.1\r\nHost: {host}\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                            f"Sec-WebSocket-Key: {key}\r\nSec-WebSocket-Version: 13\r\n\r\n".encode())
        self.file = self.stream.makefile("rb")
        assert b"101" in self.file.readline()
        while self.file.readline() != b"\r\n":
            pass

    def send(self, text):
        data = text.encode()
        size = len(data)
        head = bytes([0x81]) + (bytes([0x80 | size]) if size < 126 else bytes([0xFE]) + struct.pack(">H", size)
                                if size < 65536 else bytes([0xFF]) + struct.pack(">Q", size))
        self.stream.sendall(head + bytes(4) + data)  # a mask of zeros changes nothing

    def receive(self):
        text = b""
        while True:
            first, second = self.file.read(2)
            size = second & 0x7F
            if size >= 126:
                size = struct.unpack(">H" if size == 126 else ">Q", self.file.read(2 if size == 126 else 8))[0]
            data = self.file.read(size)
            if first & 0x0F in (0, 1):
                text += data
                if first & 0x80:
                    return text.decode()


class Browser:
    """`with Browser(390, 800) as page: page.open(path)`"""

    def __init__(self, width, height, *arguments):
        self.folder = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        self.process = subprocess.Popen(
            [installed(), "--headless=new", "--disable-gpu", "--no-first-run", "--hide-scrollbars", *OFFLINE,
             *(["--no-sandbox"] if os.geteuid() == 0 else []),  # It does not start as root otherwise.
             f"--window-size={width},{height}", f"--user-data-dir={self.folder.name}", "--remote-debugging-port=0",
             *arguments, "about:blank"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.events = []
        self.count = 0
        self.socket = Socket(self.address())
        for domain in ("Page", "Network", "Log", "Runtime"):
            self.call(domain + ".enable")
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=False)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.socket.file.close()
        self.socket.stream.close()
        self.process.kill()
        self.process.wait()
        self.folder.cleanup()

    def address(self):
        port_file = os.path.join(self.folder.name, "DevToolsActivePort")
        end = time.monotonic() + PATIENCE_S
        while time.monotonic() < end:
            try:
                with open(port_file, encoding="ascii") as file:
                    port = file.readline().strip()
                with urllib.request.urlopen(f"http://127.0.0.1:{port}/json", timeout=PATIENCE_S) as answer:
                    return next(t["webSocketDebuggerUrl"] for t in json.load(answer) if t["type"] == "page")
            except (OSError, StopIteration, ValueError):
                time.sleep(0.05)
        raise RuntimeError("the browser did not start")

    def call(self, method, **parameters):
        self.count += 1
        self.socket.send(json.dumps({"id": self.count, "method": method, "params": parameters}))
        while True:
            message = json.loads(self.socket.receive())
            if message.get("id") == self.count:
                assert "error" not in message, message
                return message["result"]
            self.events.append(message)

    def open(self, path):
        self.visit("file://" + os.path.realpath(path))

    def visit(self, url):
        earlier = len(self.events)
        self.call("Page.navigate", url=url)
        while not any(event.get("method") == "Page.loadEventFired" for event in self.events[earlier:]):
            self.events.append(json.loads(self.socket.receive()))

    def evaluate(self, script):
        answer = self.call("Runtime.evaluate", expression=script, returnByValue=True)
        assert "exceptionDetails" not in answer, answer
        return answer["result"].get("value")

    def press(self, key):
        for kind in "keyDown", "keyUp":
            self.call("Input.dispatchKeyEvent", type=kind, key=key, code=key, windowsVirtualKeyCode=KEY_CODES[key],
                      text="\r" if key == "Enter" and kind == "keyDown" else "")

    def tap(self, query):
        """Touches the middle of an element, and lifts the finger."""
        x, y = self.evaluate(f"""(one => {{
            one.scrollIntoView({{block: 'center'}});
            const box = one.getBoundingClientRect();
            return [box.x + box.width / 2, box.y + box.height / 2];
        }})(document.querySelector({query!r}))""")
        self.frame()
        self.call("Emulation.setTouchEmulationEnabled", enabled=True)
        self.call("Input.dispatchTouchEvent", type="touchStart", touchPoints=[{"x": x, "y": y}])
        self.call("Input.dispatchTouchEvent", type="touchEnd", touchPoints=[])
        self.frame()

    def frame(self):
        """Waits until the page has been drawn again."""
        self.call("Runtime.evaluate", awaitPromise=True,
                  expression="new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))")

    def complaints(self):
        """What the page did wrong: errors of its script, and what its content policy forbade."""
        return [event["params"] for event in self.events
                if event.get("method") in ("Log.entryAdded", "Runtime.exceptionThrown", "Runtime.consoleAPICalled")]

    def requests(self):
        return [event["params"]["request"]["url"] for event in self.events
                if event.get("method") == "Network.requestWillBeSent"]

    def picture(self, path):
        data = self.call("Page.captureScreenshot", captureBeyondViewport=True)["data"]
        with open(path, "wb") as file:
            file.write(base64.b64decode(data))


class Firefox:
    """`with Firefox() as page: page.open(path)`. It speaks Marionette: JSON after its length and a colon."""

    TAB, LEFT = "\ue004", "\ue012"
    PREFERENCES = {"marionette.port": 0, "network.dns.disabled": True, "network.proxy.type": 0}

    def __init__(self):
        self.folder = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        profile = pathlib.Path(self.folder.name)
        (profile / "user.js").write_text("".join(f'user_pref("{name}", {json.dumps(value)});\n'
                                                 for name, value in self.PREFERENCES.items()))
        self.process = subprocess.Popen(
            [firefox_installed(), "--headless", "--marionette", "--no-remote", "--profile", profile],
            env={**os.environ, "HOME": self.folder.name}, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
            start_new_session=True)
        port, end = profile / "MarionetteActivePort", time.monotonic() + PATIENCE_S
        while not (port.exists() and port.read_text()) and time.monotonic() < end:
            time.sleep(0.05)
        self.stream = socket.create_connection(("127.0.0.1", int(port.read_text())), PATIENCE_S)
        self.file = self.stream.makefile("rb")
        self.receive()
        self.call("NewSession")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.file.close()
        self.stream.close()
        os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()
        self.folder.cleanup()

    def receive(self):
        length = b"".join(itertools.takewhile(bytes.isdigit, iter(lambda: self.file.read(1), b"")))
        return json.loads(self.file.read(int(length)))

    def call(self, command, **parameters):
        message = json.dumps([0, 1, "WebDriver:" + command, parameters]).encode()
        self.stream.sendall(b"%d:%s" % (len(message), message))
        _, _, error, result = self.receive()
        assert error is None, error
        return result

    def open(self, path):
        self.call("Navigate", url="file://" + os.path.realpath(path))

    def evaluate(self, script):
        return self.call("ExecuteScript", script="return " + script, args=[])["value"]

    def press(self, key):
        strokes = [{"type": kind, "value": key} for kind in ("keyDown", "keyUp")]
        self.call("PerformActions", actions=[{"type": "key", "id": "keys", "actions": strokes}])
