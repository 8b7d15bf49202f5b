"""A page that stays open in Chromium while the gateways are replaced."""

import json
import socket
import subprocess
import threading

from stack import until


class Page:
    def __init__(self, release):
        self.release = release
        self.shown = None
        self.browser = None
        self.closing = threading.Event()
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.port = free.getsockname()[1]
        self.forwarder = threading.Thread(target=self.forward, daemon=True)

    def connect(self):
        self.forwarder.start()
        until("the gateway's port is forwarded", self.is_forwarded)

    def open(self, user, channel):
        self.connect()
        command = ["testing/web/run", "talk", f"http://127.0.0.1:{self.port}", user, channel]
        self.browser = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        threading.Thread(target=self.read, daemon=True).start()
        until("the page shows the channel", lambda: self.shown is not None or self.browser.poll() is not None, patience_s=600)
        assert self.browser.poll() is None, "the browser has ended"

    def say(self, text):
        print(text, file=self.browser.stdin, flush=True)

    def close(self):
        if self.browser:
            self.browser.stdin.close()
            self.browser.wait(timeout=120)
        self.closing.set()
        if self.forwarder.is_alive():
            self.forwarder.join()

    def read(self):
        for line in self.browser.stdout:
            self.shown = json.loads(line)

    def is_forwarded(self):
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0

    def forward(self):
        """Stands in for an Ingress. `kubectl port-forward` ends with the pod that it chose, so it is started again."""
        command = ["kubectl", "--namespace", self.release.namespace, "port-forward", "--address=127.0.0.1"]
        command += ["svc/papo-gateway", f"{self.port}:80"]
        while not self.closing.is_set():
            with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as kubectl:
                while not self.closing.wait(0.2) and kubectl.poll() is None:
                    pass
                kubectl.kill()
