"""Apps with an older Bolt reach Papo through the preloaded files, and cannot reach Slack."""

import sys

from actors import Bot, Gateway, Person, Program
from senders import fetch, until
from session import Checks

PRELOADED = {"PYTHONPATH": "preload:older-packages", "NODE_OPTIONS": "--require ./offline.cjs --require ./preload/papo.cjs"}


def check(checks: Checks, person: Person, gateway: Gateway) -> None:
    folder = gateway.log.parent
    (folder / "preload").mkdir(exist_ok=True)
    for name in ("sitecustomize.py", "papo.cjs"):
        (folder / "preload" / name).write_text(fetch(f"{gateway.api}preload/{name}"))
    for interpreter, extension in [(sys.executable, "py"), ("node", "js")]:
        guard = Program(f"guard-{extension}", [interpreter, f"guard.{extension}"], folder, PRELOADED)
        code, errors = guard.run(SLACK_API_URL=gateway.api)
        checks.that(f"{guard.name} finds no way to Slack", code == 0, errors[-400:])
        for address in ("", "https://slack.com/api/"):
            code, errors = guard.run(SLACK_API_URL=address)
            checks.that(f"{guard.name} does not start with the address {address!r}", code == 78 and "SLACK_API_URL" in errors, errors)

        bot = Bot(f"older-{extension}", [interpreter, f"older.{extension}"], person, gateway, **PRELOADED)
        bot.variables["PAPO_BOT_TOKEN"] = bot.variables.pop("SLACK_BOT_TOKEN")
        del bot.variables["SLACK_APP_TOKEN"]
        with bot:
            bot.wait_for_connection()
            person.call("publish", channel=bot.channel, message="who are you")
            answer = until(f"{bot.name} answers", bot.messages)[0]
            person.call("run_command", channel=bot.channel, name=bot.name, text="")
            bot.wait_for_ephemeral("still here")
        checks.that(f"{bot.name} reaches Papo with all its clients", answer["message"] == bot.name, answer)
