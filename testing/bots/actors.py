"""The person, the bots, the relays and the gateway that check.py directs."""

import contextlib
import json
import os
import re
import secrets
import signal
import subprocess
import threading
import urllib.request
from collections import defaultdict
from collections.abc import Iterable
from http.client import HTTPException
from pathlib import Path
from typing import Self
from urllib.error import HTTPError

from senders import PATIENCE_S, fetch, until


class Person:
    """A new account, which uses Papo's own API."""

    def __init__(self, gateway: str, name: str) -> None:
        self.api, self.name, self.headers = f"http://{gateway}/api/v1", name, {}
        login = self.call("login", user=name, password="um bom segredo", register=True)
        self.headers = {"Authorization": f"Bearer {login['session']}"}
        self.events: defaultdict[str, list[dict]] = defaultdict(list)
        stream = urllib.request.urlopen(urllib.request.Request(f"{self.api}/events", headers=self.headers))
        threading.Thread(target=self._listen, args=[stream], daemon=True).start()

    def _listen(self, stream: Iterable[bytes]) -> None:
        fields = {}
        with contextlib.suppress(OSError, HTTPException):
            for line in stream:
                key, _, value = line.decode().strip().partition(":")
                fields[key] = value.strip()
                if not key and "event" in fields:
                    self.events[fields.pop("event")].append(json.loads(fields["data"]))

    def call(self, service: str, **data: object) -> dict:
        headers = {**self.headers, "Idempotency-Key": secrets.token_hex(8)}

        def attempt() -> dict:
            try:
                return json.loads(fetch(f"{self.api}/{service}", data, headers))
            except HTTPError as error:
                assert error.code in (408, 429) or error.code >= 500, f"{service} is refused: {error.read().decode()}"
                raise

        return until(f"{service} succeeds", attempt)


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

    def run(self, **changes: str) -> tuple[int, str]:
        """Runs another copy to its end, and returns its exit code and its errors."""
        variables = os.environ | self.variables | changes
        ended = subprocess.run(self.command, cwd=self.log.parent, env=variables, capture_output=True, text=True, timeout=PATIENCE_S)
        return ended.returncode, ended.stderr

    def stop(self, how: signal.Signals = signal.SIGTERM) -> None:
        """Bots must be stopped gracefully, because Bolt acknowledges an event before its listeners run."""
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

    def __init__(self, name: str, command: list[str], owner: Person, gateway: Gateway, **more: str) -> None:
        self.owner, self.channel = owner, f"{name}-team"
        owner.call("bot", name=name)
        owner.call("command", bot=name, name=name, description="Deploys")
        owner.call("channel", channel=self.channel, private=True)
        owner.call("invite", channel=self.channel, user=name)
        token = owner.call("token", name="bolt", bot=name)["token"]
        variables = {"SLACK_BOT_TOKEN": f"xoxb-{token}", "SLACK_APP_TOKEN": f"xapp-{token}", "SLACK_API_URL": gateway.api}
        super().__init__(name, command, gateway.log.parent, variables | more)

    def status(self) -> dict:
        assert self.process.poll() is None, f"{self.name} has ended"
        return self.owner.call("bot_status", bot=self.name)

    def wait_for_connection(self) -> None:
        until(f"{self.name} connects", lambda: self.status()["connected"])

    def messages(self, **keys: object) -> list[dict]:
        found = self.owner.call("messages", channel=self.channel, **keys)["messages"]
        return [message for message in found if message["user"] == self.name]

    def wait_for_ephemeral(self, text: str) -> None:
        def is_meant(shown: dict) -> bool:
            return shown.get("channel") == self.channel and text in shown["message"]

        until(f"the person is shown {text!r}", lambda: any(map(is_meant, self.owner.events["ephemeral"])))

    def heard(self) -> list[tuple[int, str]]:
        """Returns the number and the `event_id` of each delivery."""
        return [(int(number), event_id) for number, event_id in re.findall(r"heard (\d+) (\w+)\n", self.log.read_text())]


class Relay(Program):
    """The relay of a bot that has a PORT. It has no keys."""

    def __init__(self, papo: str, bot: Bot, *flags: str) -> None:
        command = [papo, "relay", f"http://127.0.0.1:{bot.variables['PORT']}/slack/events", *flags]
        super().__init__(f"{bot.name}-relay", command, bot.log.parent, bot.variables | {"PAPO_KEYS": ""})
