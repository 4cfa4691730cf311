# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A training cluster, a watcher and a webhook receiver, all on loopback addresses."""
import http.server
import json
import os
import subprocess
import threading
import time
import urllib.request

PATIENCE = 180  # seconds; only reached when something is broken


def wait_for(condition, what):
    """Returns the first true result of condition()."""
    deadline = time.monotonic() + PATIENCE
    while time.monotonic() < deadline:
        try:
            if result := condition():
                return result
        except OSError:
            pass  # the server is still starting
        time.sleep(0.1)
    raise AssertionError(f"timed out waiting for {what}")


def fetch(url):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(url, timeout=30) as reply:
        return reply.read().decode()


def stop(process):
    process.kill()
    process.wait()


class Receiver(http.server.ThreadingHTTPServer):
    """Records requests. Paths in `refused` get status 503, and paths in `hanging` get no reply."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            if self.path in self.server.hanging:
                self.rfile.read()  # until the client gives up
                return
            accepted = self.path not in self.server.refused
            if accepted:
                self.server.requests.append(
                    {"path": self.path, "headers": self.headers, "at": time.time(), "body": json.loads(body or "{}")})
            self.send_response(200 if accepted else 503)
            self.end_headers()

        do_GET = do_POST

        def log_message(self, *_):
            pass

    def __init__(self, cleanup):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.requests, self.refused, self.hanging = [], set(), set()
        threading.Thread(target=self.serve_forever, daemon=True).start()
        cleanup.callback(self.shutdown)

    def url(self, path):
        return f"http://127.0.0.1:{self.server_port}{path}"

    def bodies(self, path):
        return [request["body"] for request in self.requests if request["path"] == path]


class Lab:
    def __init__(self, cleanup, programs, folder, speed=10):
        self.program = programs / "binome-lab"
        self.folder = folder
        self.profile = folder / "profile.json"
        cleanup.callback(self.run, "down")
        self.run("up", "--speed", str(speed), "--boot-time", "20")

    def run(self, *words):
        subprocess.run([self.program, *words, "--dir", self.folder], check=True, stdout=subprocess.DEVNULL)


class Watcher:
    def __init__(self, cleanup, programs, folder, config):
        self.cleanup = cleanup
        self.program = programs / "binomectl"
        folder.mkdir(parents=True, exist_ok=True)
        self.config = folder / "watch.json"
        self.config.write_text(json.dumps(config))
        self.log = folder / "watch.log"
        self.environment = {"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "HOME": str(folder),
                            "BINOME_DATA": f"{folder}/data", "DBUS_SYSTEM_BUS_ADDRESS": "disabled:"}
        self.process = None

    def start(self, *wrapper):
        with self.log.open("a") as log:
            self.process = subprocess.Popen([*wrapper, self.program, "watch", self.config], stderr=log, env=self.environment)
        self.cleanup.callback(stop, self.process)

    def ctl(self, *words):
        return subprocess.run([self.program, *words], env=self.environment, capture_output=True, text=True,
                              timeout=PATIENCE, check=False)
