"""Bolt apps answer a person, and miss no event while programs are killed. One line a check; exit code 1 if any failed.

usage: check.py PAPO FOLDER HOST BROKER_PORT PROXY_PORT

FOLDER has the apps, and gets the logs. The variables are those of scripts/with-local.
"""

import os
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from actors import Bot, Gateway, Person
from senders import until
from session import Checks

EVENTS = 1000
CHANNEL = "events"
# These wait for the stopped bots. Bolt for Python exceeds its limit of recursion if a megabyte arrives without a gap.
LONG_EVENTS = range(690, 750)


def messages_of(bot: Bot, **keys: object) -> list[dict]:
    return [it for it in bot.owner.call("messages", channel=bot.channel, **keys)["messages"] if it["user"] == bot.name]


def answer_to(bot: Bot, service: str, **data: object) -> dict:
    """Sends a request, and returns the message that the bot then posts or changes."""
    known = {(it["index"], it["message"]) for it in messages_of(bot)}
    bot.owner.call(service, **data)
    return until(f"{bot.name} answers", lambda: [it for it in messages_of(bot) if (it["index"], it["message"]) not in known])[0]


def question_of(bot: Bot) -> int:
    return answer_to(bot, "publish", channel=bot.channel, message="ask us")["index"]


def wait_for_ephemeral(bot: Bot, text: str) -> None:
    def is_meant(shown: dict) -> bool:
        return shown.get("channel") == bot.channel and text in shown["message"]

    until(f"the person is shown {text!r}", lambda: any(map(is_meant, bot.owner.ephemeral)))


def mention(checks: Checks, bot: Bot) -> None:
    until(f"{bot.name} connects", lambda: bot.status()["connected"])
    root = bot.owner.call("publish", channel=bot.channel, message=f"olá @{bot.name}, **bom** dia")["index"]
    reply = until(f"{bot.name} replies", lambda: messages_of(bot, thread=root))[0]
    expected = (f"@{bot.owner.name} said: olá me, **bom** dia", [bot.owner.name])
    checks.that(f"{bot.name} answers a mention with a mention", (reply["message"], reply.get("mentions")) == expected, reply)


def presses(checks: Checks, bot: Bot) -> None:
    for control, keys, text in [
        ("button", {"action_id": "approve"}, f"@{bot.owner.name} approved v7"),
        ("menu", {"action_id": "place", "option": "live"}, "going to live"),
    ]:
        question = question_of(bot)
        answer = answer_to(bot, "press", target=question, **keys)
        controls = bot.owner.call("message_controls", targets=[question])["messages"]
        is_replaced = (answer["index"], answer["message"]) == (question, text) and not controls
        checks.that(f"{bot.name} replaces the message of a {control}", is_replaced, (answer, controls))


def command(checks: Checks, bot: Bot) -> None:
    answer_to(bot, "run_command", channel=bot.channel, name=bot.name, text="v8")
    wait_for_ephemeral(bot, "deploying v8")
    posted = {it["message"] for it in messages_of(bot) if "v8" in it["message"]}
    checks.that(f"{bot.name} answers a command, both to the person alone and in the channel", posted == {"deployed v8"}, posted)


def modal(checks: Checks, bot: Bot) -> None:
    answer = answer_to(bot, "press", target=question_of(bot), action_id="details")
    wait_for_ephemeral(bot, "Papo has no forms")
    checks.that(f"{bot.name} and the person learn that there are no modals", answer["message"] == "`modals_not_supported`", answer)


def faults(checks: Checks, person: Person, bots: list[Bot], gateway: Gateway) -> None:
    def stop_bots() -> None:
        for bot in bots:
            bot.stop()

    def start_bots() -> None:
        for bot in bots:
            bot.start()

    def kill_coordinator() -> None:
        until("the coordinator is killed", lambda: subprocess.call(os.environ["INTEROP_ELECTION"], shell=True) == 0)

    def publish(number: int) -> None:
        filler = " " + "&" * 8000 if number in LONG_EVENTS else ""
        person.call("publish", channel=CHANNEL, message=f"event {number}{filler}")

    def wait_for_bots(latest: range) -> None:
        # Bolt for Python may take a minute to notice a cut connection, so its return has a time limit of its own.
        until("the bots are back", lambda: all(any(number in latest for number, _ in bot.heard()) for bot in bots))
        until("the bots have no backlog", lambda: all(bot.status()["behind"] == 0 for bot in bots))

    person.call("channel", channel=CHANNEL, private=True)
    for bot in bots:
        person.call("invite", channel=CHANNEL, user=bot.name)
    rounds = [
        ("the gateway is killed", lambda: gateway.stop(signal.SIGKILL), gateway.start),
        # `papo local` starts the servidor again.
        ("the coordinator is killed", kill_coordinator, lambda: None),
        ("the bots are stopped", stop_bots, start_bots),
        ("the gateway is stopped", gateway.stop, gateway.start),
    ]
    share = EVENTS // len(rounds)
    for position, (what, cause, repair) in enumerate(rounds):
        numbers = range(position * share, (position + 1) * share)
        # The fault comes in the midst of the first half, and the second half is certain to follow it.
        with ThreadPoolExecutor(4) as pool:
            writes = [pool.submit(publish, number) for number in numbers[: share // 2]]
            writes[share // 4].result()
            cause()
            writes += [pool.submit(publish, number) for number in numbers[share // 2 :]]
        for write in writes:
            write.result()
        repair()
        wait_for_bots(numbers[share // 2 :])
        print(f"      the bots have caught up after {what}")

    # Only a bot that has ended is known to have run all its listeners.
    stop_bots()
    for bot in bots:
        heard = bot.heard()
        missed = sorted(set(range(EVENTS)) - {number for number, _ in heard})
        checks.that(f"{bot.name} has missed none of {EVENTS} events, in {len(heard)} deliveries", not missed, missed)
        counts = (len(set(heard)), len({event_id for _, event_id in heard}))
        checks.that(f"{bot.name} got one event_id for each event", counts == (EVENTS, EVENTS), counts)


def main() -> None:
    papo, folder, host, broker, proxy = sys.argv[1:6]
    checks = Checks()
    # `papo local` serves the page two ports above its broker, and leaves the tenth free.
    person = Person(f"{host}:{int(broker) + 2}", "ana")
    with (
        Gateway(papo, Path(folder), f"{host}:{int(broker) + 10}", f"{host}:{broker}", f"{host}:{proxy}") as gateway,
        Bot("python", [sys.executable, "app.py"], person, gateway) as python,
        Bot("javascript", ["node", "app.js"], person, gateway) as javascript,
    ):
        parts = [(part, bot) for bot in (python, javascript) for part in (mention, presses, command, modal)]
        for part, *arguments in [*parts, (faults, person, [python, javascript], gateway)]:
            checks.part(part.__name__, part, *arguments)
            if checks.failed:
                for program in (gateway, python, javascript):
                    lines = [line for line in program.log.read_text().splitlines() if not line.startswith("heard")]
                    print(f"--- the end of {program.log}", *lines[-30:], sep="\n")
                sys.exit(1)


if __name__ == "__main__":
    main()
