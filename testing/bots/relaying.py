"""The relay keeps its promises beside an app that fails, hangs and crashes."""

import json
import re
import signal
import sys

from actors import Bot, Gateway, Person, Relay
from senders import PATIENCE_S, until
from session import Checks


def requests_to(bot: Bot) -> list[dict]:
    return [json.loads(line) for line in re.findall(r'\{"text".*\}', bot.log.read_text())]


def texts_to(bot: Bot) -> list[str]:
    return [request["text"] for request in requests_to(bot)]


def wait_for(bot: Bot, text: str, times: int = 1) -> None:
    until(f"the app gets {text!r} {times} times", lambda: texts_to(bot).count(text) >= times)


def publish(bot: Bot, *texts: str) -> None:
    for text in texts:
        bot.owner.call("publish", channel=bot.channel, message=text)


def run_command(bot: Bot, text: str) -> None:
    bot.owner.call("run_command", channel=bot.channel, name=bot.name, text=text)


def outage(checks: Checks, bot: Bot) -> None:
    texts = [f"event {number}" for number in range(30)]
    bot.stop()
    publish(bot, *texts)
    until("the relay disconnects", lambda: not bot.owner.call("bot_status", bot=bot.name)["connected"])
    bot.start()
    wait_for(bot, texts[-1])
    checks.that("an app that was down gets its events in order", texts_to(bot) == texts, texts_to(bot))


def failures(checks: Checks, bot: Bot) -> None:
    publish(bot, "hang on an event", "unknown", "a long page", "fail", "after the failures")
    wait_for(bot, "after the failures")
    wait_for(bot, "fail", times=2)
    retries = [(request["text"], *request["retry"]) for request in requests_to(bot) if any(request["retry"])]
    checks.that("only the failed event is repeated, with Slack's headers", retries[:1] == [("fail", "1", "http_error")], retries)
    run_command(bot, "fail")
    bot.wait_for_ephemeral("The app has failed")


def long_answer(checks: Checks, bot: Bot, relay: Relay) -> None:
    run_command(bot, "quotes")
    bot.wait_for_ephemeral("The app's answer is too long")
    checks.that("an answer that is too long only as JSON fails, and the log says why", "500 KiB" in relay.log.read_text())


def killed_relay(checks: Checks, bot: Bot, relay: Relay) -> None:
    run_command(bot, "hang on a command")
    wait_for(bot, "hang on a command")
    relay.stop(signal.SIGKILL)
    run_command(bot, "release")
    relay.start()
    bot.wait_for_ephemeral("did release")
    wait_for(bot, "hang on an event", times=2)
    commands = [request["text"] for request in requests_to(bot) if request["path"] == "/commands"]
    expected = ["fail", "quotes", "hang on a command", "release"]
    checks.that("a killed relay repeats an unanswered event, but no command", commands == expected, commands)


def crashes(checks: Checks, bot: Bot, relay: Relay) -> None:
    publish(bot, "crash", "after the crashes")
    for _ in range(4):
        bot.process.wait(PATIENCE_S)
        until("the relay notices the crash", lambda: "does not answer" in relay.log.read_text().splitlines()[-1])
        bot.start()
    wait_for(bot, "after the crashes")
    checks.that("an event that always crashes the app is skipped, and named", "is skipped" in relay.log.read_text())


def check(checks: Checks, papo: str, person: Person, gateway: Gateway, port: str) -> None:
    with Bot("faulty", [sys.executable, "faulty.py"], person, gateway, PORT=port, SLACK_SIGNING_SECRET="segredo") as bot:
        with Relay(papo, bot, "--commands=/commands") as relay:
            bot.wait_for_connection()
            outage(checks, bot)
            failures(checks, bot)
            long_answer(checks, bot, relay)
            killed_relay(checks, bot, relay)
            crashes(checks, bot, relay)
            relay.stop()
            checks.that("the relay's log has no secret", not re.search("segredo|xoxb|ticket", relay.log.read_text()))
        with Relay(papo, bot, "--no-events", "--command=faulty=/own"):
            publish(bot, "unwanted")
            run_command(bot, "the last")
            bot.wait_for_ephemeral("did the last")
            is_right = requests_to(bot)[-1]["path"] == "/own" and "unwanted" not in texts_to(bot)
            checks.that("an app without events gets a command at its own address", is_right, requests_to(bot)[-2:])


def wrong_settings(checks: Checks, relay: Relay) -> None:
    for name in ("SLACK_SIGNING_SECRET", "SLACK_BOT_TOKEN", "SLACK_API_URL"):
        for value in ("", "wrong"):
            code, errors = relay.run(**{name: value})
            checks.that(f"the relay ends with {name}={value}, and names it", code == 78 and name in errors, errors)
