"""Real senders post to a hook of a running `papo local`. One line a check; exit code 1 if any failed.

usage: senders.py HOST BROKER_PORT

INTEROP_ELECTION must hold a command that kills the coordinator, and PAPO_KEYS the path of the chat's keys: see scripts/with-local.
"""

import contextlib
import functools
import json
import os
import re
import secrets
import signal
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
from datetime import UTC, datetime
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
        self.hook = f"http://{gateway}/hooks/{self.token}"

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
def alertmanager(receiver, group_interval):
    """Runs Alertmanager with its default templates and a group for each alert's name, and yields its address."""
    settings = {
        "route": {"receiver": "papo", "group_by": ["alertname"], "group_wait": "0s", "group_interval": group_interval},
        "receivers": [{"name": "papo", **receiver}],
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
    """Sums a metric of Alertmanager over its integrations."""
    lines = fetch(f"{address}/metrics").splitlines()
    return sum(float(line.split()[-1]) for line in lines if line.startswith(f"alertmanager_{metric}{{"))


def confirmed(address):
    """Counts the deliveries for which Alertmanager has an `ok`."""
    return total(address, "notification_latency_seconds_count") - total(address, "notification_requests_failed_total")


def kill_coordinator():
    until("the coordinator is killed", lambda: subprocess.call(os.environ["INTEROP_ELECTION"], shell=True) == 0)


def kill_gateway():
    """Kills the gateway of this chat, which `papo local` starts again. It is the process that writes that log."""
    log = Path(os.environ["PAPO_KEYS"]).parents[1] / "logs" / "gateway.log"

    def kill():
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if (process / "fd" / "2").readlink() == log:
                    os.kill(int(process.name), signal.SIGKILL)
                    return True
        return False

    until("the gateway is killed", kill)


def alerts_outlive_the_coordinator(checks, chat):
    with alertmanager({"slack_configs": [{"api_url": chat.hook, "channel": "#ignored"}]}, "1h") as address:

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
        kill_coordinator()
        fire(range(ALERTS // 2, ALERTS))
        killed.set()
        firing.join()

        until("Alertmanager has an `ok` for each", lambda: confirmed(address) >= ALERTS)
        failed = total(address, "notifications_failed_total")
        checks.that("Alertmanager gives up no notification", failed == 0, failed)

    link = "http://alertmanager.example.org/#/alerts?receiver=papo"
    expected = {f"**[[FIRING:1] Disk_{number}_Full]({link}) (db.example.org:9100)**" for number in range(ALERTS)}
    until("all are readable", lambda: len({message["message"] for message in chat.posted()}) >= ALERTS)
    messages = chat.posted()
    wrong = expected ^ {message["message"] for message in messages}
    checks.that("every alert arrives, with its title and link", not wrong, wrong)
    checks.that("every alert is red", all(message.get("color") == "#d00000" for message in messages), messages)


def each_group_has_one_message(checks, chat):
    """Each group fires, gets a second alert, and loses one or both. The coordinator and the gateway die in the middle of each step."""
    chat, starts = Chat(chat.gateway), {}
    chat.call("join", channel=chat.channel)
    lasting = range(0, ALERTS, 4)

    def states():
        """Returns the colour, the first line and the number of replies of each message, sorted."""
        return sorted((message["color"], message["message"].splitlines()[0], message.get("replies", 0)) for message in chat.posted())

    def step(alerts, has_ended, expected):
        now = datetime.now(UTC).isoformat()
        bodies = [
            {
                "labels": {"alertname": f"Disk{number}", "instance": instance},
                "startsAt": starts.setdefault((number, instance), now),
                **({"endsAt": now} if has_ended else {}),
            }
            for number, instance in alerts
        ]
        before, deliveries = states(), confirmed(address) + len(alerts)
        fetch(f"{address}/api/v2/alerts", bodies[: len(bodies) // 2])
        until("the step has begun", lambda: states() != before)
        fetch(f"{address}/api/v2/alerts", bodies[len(bodies) // 2 :])
        kill_coordinator()
        kill_gateway()
        # A message can be shown before its delivery has ended. If the group changed now, Alertmanager might never repeat that one.
        until("Alertmanager has an `ok` for each", lambda: confirmed(address) >= deliveries)
        expected = sorted(map(expected, range(ALERTS)))
        with contextlib.suppress(TimeoutError):
            until("all groups are shown", lambda: states() == expected)
        found = states()
        wrong = len(found), set(found) ^ set(expected)
        checks.that("each group has one message in its true state, and each of its states once in the thread", found == expected, wrong)

    def firing(number, replies, count=""):
        return "#d92d20", f"**Firing: Disk{number}** · critical{count}", replies

    def last_state(number):
        return firing(number, 3) if number in lasting else ("#2eb886", f"**Resolved: Disk{number}**", 4)

    with alertmanager({"webhook_configs": [{"url": chat.hook}]}, "1s") as address:
        groups = range(ALERTS)
        step([(number, "a") for number in groups], False, lambda number: firing(number, 1))
        step([(number, "b") for number in groups], False, lambda number: firing(number, 2, " · 2 alerts"))
        # One at a time, because Alertmanager may or may not notify between two alerts of one request.
        step([(number, "a") for number in groups], True, lambda number: firing(number, 3))
        step([(number, "b") for number in groups if number not in lasting], True, last_state)


def gets_a_message(event, payload):
    """What the manual says of GitHub's events."""
    action = payload.get("action")
    if event in ("issues", "pull_request"):
        is_renamed = action == "edited" and "title" in payload.get("changes", {})
        return is_renamed or action in ("opened", "reopened", "closed", "ready_for_review", "converted_to_draft")
    if event == "workflow_run":
        return action == "completed" and payload["workflow_run"]["conclusion"] == "failure"
    return (event, action) in (("push", None), ("release", "published"), ("pull_request_review", "submitted"))


def githubs_examples_get_right_answers(checks, chat):
    chat, wrong, count = Chat(chat.gateway), [], 0
    package = Path(__file__).parents[1] / "javascript/node_modules/@octokit/webhooks-examples"
    for event in json.loads((package / "api.github.com/index.json").read_text()):
        for number, payload in enumerate(event["examples"]):
            address = chat.hook
            if gets_a_message(event["name"], payload):
                # Many examples are about the same pull request, and a key belongs to one hook.
                hook = chat.call("hook", channel=chat.channel, name=f"github-{count}")
                address, count = f"http://{chat.gateway}/hooks/{hook['token']}", count + 1
            deliver = functools.partial(fetch, address, payload, {"X-GitHub-Event": event["name"]})
            if [until(f"{event['name']} {number} is answered", deliver) for _ in range(2)] != ["ok", "ok"]:
                wrong.append((event["name"], number))
    checks.that("every example gets `ok`, also when it is delivered again", not wrong, wrong)
    posted = chat.posted()
    authors = sorted(message["user"] for message in posted)
    checks.that(f"exactly {count} of them get one message", authors == sorted(f"github-{it}" for it in range(count)), authors)
    calling = [message for message in posted if message.get("mentions") or message.get("mentions_all")]
    checks.that("none mentions anybody", not calling, calling)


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
    parts = (
        alerts_outlive_the_coordinator,
        each_group_has_one_message,
        githubs_examples_get_right_answers,
        apprise_posts,
        no_log_has_the_token,
    )
    for part in parts:
        checks.part(part.__name__, part, chat)
    sys.exit(1 if checks.failed else 0)


if __name__ == "__main__":
    main()
