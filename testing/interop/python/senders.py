"""Real senders post to a hook of a running `papo local`. One line a check; exit code 1 if any failed.

usage: senders.py HOST BROKER_PORT

INTEROP_ELECTION must hold a command that kills the coordinator, and PAPO_KEYS the path of the chat's keys: see scripts/with-local.
"""

import contextlib
import json
import os
import re
import secrets
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
from pathlib import Path

import apprise

from session import Checks

PATIENCE_S = 90
# Half of them fire at once, as when a rack fails.
ALERTS = 200


def until(what, condition):
    """Returns the first result that is true. A failed request counts as false."""
    deadline = time.monotonic() + PATIENCE_S
    while time.monotonic() < deadline:
        with contextlib.suppress(OSError):
            if result := condition():
                return result
        time.sleep(0.1)
    raise TimeoutError(f"within {PATIENCE_S} s it did not happen that {what}")


def fetch(url, body=None, headers=None):
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(url, data, {"Content-Type": "application/json", **(headers or {})})
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=PATIENCE_S) as answer:
        return answer.read().decode()


class Chat:
    """A new person with a channel and its hook."""

    def __init__(self, gateway):
        self.gateway, self.headers = gateway, {}
        self.channel = f"alerts-{secrets.token_hex(4)}"
        login = self.call("login", user=f"ana-{secrets.token_hex(4)}", password="um bom segredo", register=True)
        self.headers = {"Authorization": f"Bearer {login['session']}"}
        self.call("channel", channel=self.channel)
        self.token = self.call("hook", channel=self.channel, name=self.channel)["token"]

    def call(self, service, **data):
        url, headers = f"http://{self.gateway}/api/v1/{service}", {**self.headers, "Idempotency-Key": secrets.token_hex(8)}
        return until(f"{service} succeeds", lambda: json.loads(fetch(url, data, headers)))

    def posted(self):
        """Returns all messages of the hook."""
        messages, before = [], {}
        while page := self.call("messages", channel=self.channel, limit=100, **before)["messages"]:
            messages += page
            before = {"before": min(message["index"] for message in page)}
        return [message for message in messages if message.get("bot")]


@contextlib.contextmanager
def alertmanager(hook):
    """Runs Alertmanager with its default templates and a group for each alert, and yields its address."""
    settings = {
        "route": {"receiver": "papo", "group_by": ["alertname"], "group_wait": "0s", "group_interval": "1h"},
        "receivers": [{"name": "papo", "slack_configs": [{"api_url": hook, "channel": "#ignored"}]}],
    }
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "settings.yml").write_text(json.dumps(settings))
        command = [
            "prometheus-alertmanager",
            f"--config.file={folder}/settings.yml",
            f"--storage.path={folder}",
            "--web.listen-address=127.0.0.1:0",
            "--web.external-url=http://alertmanager.example.org",
            "--cluster.listen-address=",
        ]
        with (folder / "log").open("w") as log, subprocess.Popen(command, stderr=log) as process:
            try:
                listening = until("Alertmanager listens", lambda: re.search(r"address=(127\S+)", (folder / "log").read_text()))
                yield f"http://{listening[1]}"
            finally:
                process.kill()


def total(address, metric):
    """Sums a metric of Alertmanager's Slack integration."""
    lines = fetch(f"{address}/metrics").splitlines()
    return sum(float(line.split()[-1]) for line in lines if line.startswith(f'alertmanager_{metric}{{integration="slack"'))


def alerts_outlive_the_coordinator(checks, chat):
    with alertmanager(f"http://{chat.gateway}/hooks/{chat.token}") as address:

        def fire(numbers):
            labels = [{"alertname": f"Disk_{number}_Full", "instance": "db.example.org:9100"} for number in numbers]
            fetch(f"{address}/api/v2/alerts", [{"labels": each} for each in labels])

        def keep_firing():
            for number in range(1, ALERTS // 2):
                fire([number])
                killed.wait(0.05)

        fire([0])
        until("the first alert arrives", chat.posted)
        killed, firing = threading.Event(), threading.Thread(target=keep_firing)
        firing.start()
        until("the coordinator is killed", lambda: subprocess.call(os.environ["INTEROP_ELECTION"], shell=True) == 0)
        fire(range(ALERTS // 2, ALERTS))
        killed.set()
        firing.join()

        def confirmed():
            return total(address, "notification_latency_seconds_count") - total(address, "notification_requests_failed_total")

        until("Alertmanager has an `ok` for each", lambda: confirmed() >= ALERTS)
        failed = total(address, "notifications_failed_total")
        checks.that("Alertmanager gives up no notification", failed == 0, failed)

    link = "http://alertmanager.example.org/#/alerts?receiver=papo"
    expected = {f"**[[FIRING:1] Disk_{number}_Full]({link}) (db.example.org:9100)**" for number in range(ALERTS)}
    until("all are readable", lambda: len({message["message"] for message in chat.posted()}) >= ALERTS)
    messages = chat.posted()
    wrong = expected ^ {message["message"] for message in messages}
    checks.that("every alert arrives, with its title and link", not wrong, wrong)
    checks.that("every alert is red", all(message.get("color") == "#d00000" for message in messages), messages)


def apprise_posts(checks, chat):
    sender = apprise.Apprise(f"mmost://{chat.gateway}/{chat.token}?rto={PATIENCE_S}")
    body = "**3** volumes, *no* errors: [relatório](https://backup.example.org/9)"
    checks.that("Apprise reports success", bool(sender.notify(title="Backup", body=body)))
    text = until("it is readable", lambda: next((it["message"] for it in chat.posted() if "Backup" in it["message"]), None))
    checks.that("its Markdown is unchanged", text == f"Backup\n{body}", text)


def no_log_has_the_token(checks, chat):
    logs = {path.name: path.read_text() for path in (Path(os.environ["PAPO_KEYS"]).parents[1] / "logs").iterdir()}
    leaks = [name for name, log in logs.items() if chat.token.removeprefix("hook_") in log]
    checks.that("the token is in no log", "gateway.log" in logs and not leaks, leaks or list(logs))


def main():
    host, broker_port = sys.argv[1:3]
    chat, checks = Chat(f"{host}:{int(broker_port) + 2}"), Checks()
    for part in (alerts_outlive_the_coordinator, apprise_posts, no_log_has_the_token):
        checks.part(part.__name__, part, chat)
    sys.exit(1 if checks.failed else 0)


if __name__ == "__main__":
    main()
