"""The person, the bots and the gateway that check.py directs."""

import contextlib
import json
import os
import re
import secrets
import signal
import subprocess
import threading
import urllib.request
from collections.abc import Iterable
from http.client import HTTPException
from pathlib import Path
from typing import Self

from senders import PATIENCE_S, fetch, until


class Person:
    """A new account, which uses Papo's own API."""

    def __init__(self, gateway: str, name: str) -> None:
        self.api, self.name, self.headers = f"http://{gateway}/api/v1", name, {}
        login = self.call("login", user=name, password="um bom segredo", register=True)
        self.headers = {"Authorization": f"Bearer {login['session']}"}
        self.ephemeral: list[dict] = []
        stream = urllib.request.urlopen(urllib.request.Request(f"{self.api}/events", headers=self.headers))
        threading.Thread(target=self._listen, args=[stream], daemon=True).start()

    def _listen(self, stream: Iterable[bytes]) -> None:
        fields = {}
        with contextlib.suppress(OSError, HTTPException):
            for line in stream:
                key, _, value = line.decode().strip().partition(":")
                fields[key] = value.strip()
                if not key and fields.pop("event", None) == "ephemeral":
                    self.ephemeral.append(json.loads(fields["data"]))

    def call(self, service: str, **data: object) -> dict:
        headers = {**self.headers, "Idempotency-Key": secrets.token_hex(8)}
        return until(f"{service} succeeds", lambda: json.loads(fetch(f"{self.api}/{service}", data, headers)))


class Program:
    """A process that can be stopped and started. All its runs share one log."""

    def __init__(self, name: str, command: list[str], folder: Path, variables: dict[str, str]) -> None:
        self.name, self.command, self.variables = name, command, variables
        self.log = folder / f"{name}.log"
        self.log.write_text("")

    def __enter__(self) -> Self:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop(signal.SIGKILL)

    def start(self) -> None:
        with self.log.open("a") as log:
            self.process = subprocess.Popen(self.command, cwd=self.log.parent, env=os.environ | self.variables, stdout=log, stderr=log)

    def stop(self, how: signal.Signals = signal.SIGTERM) -> None:
        self.process.send_signal(how)
        self.process.wait(PATIENCE_S)


class Gateway(Program):
    """The gateway of the bots. The person has another one, and so goes on writing while this one is down."""

    def __init__(self, papo: str, folder: Path, address: str, broker: str, proxy: str) -> None:
        super().__init__("gateway", [papo, "gateway", f"--listen={address}", f"--broker={broker}", f"--proxy={proxy}"], folder, {})
        self.api = f"http://{address}/api/"

    def start(self) -> None:
        super().start()
        until("the gateway answers", lambda: fetch(f"{self.api}auth.test"))


class Bot(Program):
    """An app with its account. It has a command of its own name, and a channel to itself."""

    def __init__(self, name: str, command: list[str], owner: Person, gateway: Gateway) -> None:
        self.owner, self.channel = owner, f"{name}-team"
        owner.call("bot", name=name)
        owner.call("command", bot=name, name=name, description="Deploys")
        owner.call("channel", channel=self.channel, private=True)
        owner.call("invite", channel=self.channel, user=name)
        token = owner.call("token", name="bolt", bot=name)["token"]
        variables = {"SLACK_BOT_TOKEN": f"xoxb-{token}", "SLACK_APP_TOKEN": f"xapp-{token}", "SLACK_API_URL": gateway.api}
        super().__init__(name, command, gateway.log.parent, variables)

    def status(self) -> dict:
        assert self.process.poll() is None, f"{self.name} has ended"
        return self.owner.call("bot_status", bot=self.name)

    def heard(self) -> list[tuple[int, str]]:
        """Returns the number and the `event_id` of each delivery."""
        return [(int(number), event_id) for number, event_id in re.findall(r"heard (\d+) (\w+)\n", self.log.read_text())]
