"""An HTTP app that prints each request as a line of JSON, and then misbehaves as its text says."""

import json
import os
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl

released = threading.Event()


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        raw = self.rfile.read(int(self.headers["Content-Length"])).decode()
        body = json.loads(raw) if self.headers["Content-Type"] == "application/json" else dict(parse_qsl(raw))
        text = body.get("event", body).get("text", "")
        if text:
            retry = [self.headers["X-Slack-Retry-Num"], self.headers["X-Slack-Retry-Reason"]]
            os.write(1, json.dumps({"text": text, "path": self.path, "retry": retry}).encode() + b"\n")
        if text == "crash":
            os._exit(1)
        if text == "release":
            released.set()
        if text.startswith("hang"):
            released.wait()
        self.send_response_only({"fail": 500, "unknown": 404}.get(text, 200))
        self.end_headers()
        long_answers = {"quotes": '"' * 300_000, "a long page": "x" * 600_000}
        self.wfile.write(body.get("challenge", long_answers.get(text, f"did {text}")).encode())


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
