"""Threads with an edit and a file, and scheduled messages, written and read over the HTTP API while releases come and go."""

import http.client
import json
import secrets
import time

from stack import until

CHANNEL = "obras"


class Threads:
    def __init__(self, port):
        self.port = port
        self.session = None
        self.written = {}
        """By the index of each root: its text, and the content of its reply's file."""
        self.scheduled = []

    def open(self, user, password):
        self.session = self.call("login", user=user, password=password)["session"]
        self.call("channel", channel=CHANNEL)

    def write(self, when):
        text, attached = f"editada {when}", f"anexo {when}".encode()
        root = self.call("publish", channel=CHANNEL, message="rascunho")["index"]
        self.call("edit", target=root, message=text)
        file = json.loads(self.request("POST", "files?name=anexo.txt", attached))["file"]
        self.call("publish", channel=CHANNEL, message="segue", reply_to=root, files=[file])
        self.written[root] = (text, [attached])
        self.scheduled.append(f"plano {when}")
        tomorrow = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 86_400))
        self.call("schedule", channel=CHANNEL, message=self.scheduled[-1], at=tomorrow)

    def read_scheduled(self):
        return sorted(waiting["message"] for waiting in self.call("scheduled")["messages"])

    def read(self):
        """What the chat has now, in the form of `written`."""
        found = {}
        for root in self.written:
            page = self.call("messages", channel=CHANNEL, thread=root)
            files = [file["id"] for reply in page["messages"] for file in reply["files"]]
            found[root] = (page["root"]["message"], [self.request("GET", f"files/{file}") for file in files])
        return found

    def call(self, service, **data):
        return json.loads(self.request("POST", service, json.dumps(data).encode()))

    def request(self, method, path, body=None):
        """Repeats it under one key, because the forwarded port goes with the gateway behind it."""
        headers = {"Idempotency-Key": secrets.token_hex(8)}
        if self.session:
            headers["Authorization"] = f"Bearer {self.session}"

        def attempt():
            connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=30)
            try:
                connection.request(method, f"/api/v1/{path}", body, headers)
                response = connection.getresponse()
                return response.status != http.HTTPStatus.SERVICE_UNAVAILABLE and (response.status, response.read())
            except (OSError, http.client.HTTPException):
                return None
            finally:
                connection.close()

        status, answer = until(f"{path} has an outcome", attempt)
        assert status == http.HTTPStatus.OK, f"{path}: {status} {answer}"
        return answer
