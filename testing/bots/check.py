"""Bolt apps answer a person, and miss no event while programs are killed. One line a check; exit code 1 if any failed.

usage: check.py PAPO FOLDER HOST BROKER_PORT PROXY_PORT

FOLDER has the apps, and gets the logs. The variables are those of scripts/with-local.
"""

import itertools
import os
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from pathlib import Path

import preloading
import relaying
import views
from actors import Bot, Gateway, Person, Relay
from senders import until
from session import Checks

EVENTS = 500
CHANNEL = "events"
# These wait for the stopped bots. Bolt for Python exceeds its limit of recursion if a megabyte arrives without a gap.
LONG_EVENTS = range(370, 400)


def answer_to(bot: Bot, service: str, **data: object) -> dict:
    """Sends a request, and returns the message that the bot then posts or changes."""
    known = {(it["index"], it["message"]) for it in bot.messages()}
    bot.owner.call(service, **data)
    return until(f"{bot.name} answers", lambda: [it for it in bot.messages() if (it["index"], it["message"]) not in known])[0]


def question_of(bot: Bot) -> int:
    question = answer_to(bot, "publish", channel=bot.channel, message="ask us")["index"]
    # The controls follow the text in a write of their own.
    until("the question has its controls", lambda: bot.owner.call("message_controls", targets=[question])["messages"])
    return question


def mention(checks: Checks, bot: Bot) -> None:
    bot.wait_for_connection()
    root = bot.owner.call("publish", channel=bot.channel, message=f"olá @{bot.name}, **bom** dia")["index"]
    reply = until(f"{bot.name} replies", lambda: bot.messages(thread=root))[0]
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
    bot.wait_for_ephemeral("deploying v8")
    posted = {it["message"] for it in bot.messages() if "v8" in it["message"]}
    checks.that(f"{bot.name} answers a command, both to the person alone and in the channel", posted == {"deployed v8"}, posted)


def subscriptions(checks: Checks, bot: Bot) -> None:
    events = ["app_home_opened", "app_mention", "assistant_thread_started", "message.groups", "message.im", "reaction_removed"]
    shortcuts = [{"type": kind, "callback_id": kind, "name": "Deploy"} for kind in ("global", "message")]
    bot.owner.call("bot_settings", bot=bot.name, events=events, shortcuts=shortcuts, home=True, assistant=True)
    target = question_of(bot)
    for remove in (False, True):
        bot.owner.call("react", target=target, emoji="👍", remove=remove)
    until(f"{bot.name} hears of the removal", lambda: "reaction_removed" in bot.log.read_text())
    checks.that(f"{bot.name} gets only what it has subscribed to", "reaction_added" not in bot.log.read_text())


def retry(checks: Checks, bot: Bot) -> None:
    answer = answer_to(bot, "publish", channel=bot.channel, message="fail once")
    checks.that(f"{bot.name} gets an event again on which it has failed", answer["message"] == "recovered", answer)


def assistant(checks: Checks, bot: Bot) -> None:
    def read(**keys: object) -> list[dict]:
        return bot.owner.call("full_messages", **{"with": bot.name}, **keys)["messages"]

    root = bot.owner.call("message", dst=bot.name, message="v9")["index"]
    until("the stream ends", lambda: any(reply["message"].endswith(".") for reply in read(thread=root)))
    replies = [reply["message"] for reply in read(thread=root) if reply["user"] == bot.name]
    checks.that(f"{bot.name} streams one answer into its thread", replies == ["It is **quite new**."], replies)
    checks.that(f"{bot.name} gives that thread a title", read()[0].get("thread_title") == "About v9", read())


def faults(checks: Checks, person: Person, bots: list[Bot], relays: list[Relay], gateway: Gateway) -> None:
    def stop_bots() -> None:
        for bot in bots:
            bot.stop()

    def start_bots() -> None:
        for bot in bots:
            bot.start()

    def kill_relays() -> None:
        for relay in relays:
            relay.stop(signal.SIGKILL)
            relay.start()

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
        ("the relays are killed", kill_relays, lambda: None),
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

    # An event that met a stopping app may come as a retry, which is not a part of the backlog.
    with suppress(TimeoutError):
        until("all is heard", lambda: all(len(dict(bot.heard())) == EVENTS for bot in bots))
    # Only a bot that has ended is known to have run all its listeners.
    stop_bots()
    for bot in bots:
        heard = bot.heard()
        missed = sorted(set(range(EVENTS)) - {number for number, _ in heard})
        checks.that(f"{bot.name} has missed none of {EVENTS} events, in {len(heard)} deliveries", not missed, missed)
        counts = (len(set(heard)), len({event_id for _, event_id in heard}))
        checks.that(f"{bot.name} got one event_id for each event", counts == (EVENTS, EVENTS), counts)


def converse(checks: Checks, bot: Bot) -> None:
    for part in (mention, command, subscriptions, presses, views.home, views.modal, views.shortcuts, assistant, retry):
        checks.part(f"{part.__name__} of {bot.name}", part, bot)
        if checks.failed:
            return


def main() -> None:
    papo, folder, host, broker, proxy = sys.argv[1:6]
    checks = Checks()
    # `papo local` serves the page two ports above its broker, and leaves the tenth and the next ones free.
    person = Person(f"{host}:{int(broker) + 2}", "ana")
    ports = map(str, itertools.count(int(broker) + 10))
    with ExitStack() as stack:
        start = stack.enter_context
        gateway = start(Gateway(papo, Path(folder), f"{host}:{next(ports)}", f"{host}:{broker}", f"{host}:{proxy}"))
        bots, relays = [], []
        for name, app in [("python", [sys.executable, "app.py"]), ("javascript", ["node", "app.js"])]:
            bots.append(start(Bot(name, app, person, gateway)))
            bots.append(start(Bot(f"{name}-http", app, person, gateway, PORT=next(ports), SLACK_SIGNING_SECRET="segredo")))
            relays.append(start(Relay(papo, bots[-1])))
        # These mostly wait, so they run side by side.
        with ThreadPoolExecutor(len(bots) + 2) as pool:
            pool.submit(checks.part, "preloading", preloading.check, person, gateway)
            pool.submit(checks.part, "relaying", relaying.check, papo, person, gateway, next(ports))
            for bot in bots:
                pool.submit(converse, checks, bot)
        if not checks.failed:
            checks.part("failed submission", views.failed_submission, bots[1])
            checks.part("settings", relaying.wrong_settings, relays[0])
            checks.part("faults", faults, person, bots, relays, gateway)
    if checks.failed:
        for log in sorted(Path(folder).glob("*.log")):
            lines = [line for line in log.read_text().splitlines() if not line.startswith("heard")]
            print(f"--- the end of {log}", *lines[-30:], sep="\n")
        sys.exit(1)


if __name__ == "__main__":
    main()
