"""A person uses a bot's Home, modals and shortcuts."""

import json

from actors import Bot
from senders import until
from session import Checks


def interact(bot: Bot, /, **keys: object) -> dict:
    """Returns the bot's answer."""

    def answer() -> dict | None:
        state = bot.owner.call("interaction_state", interaction=index)
        return state if state["state"] == "answered" else None

    index = bot.owner.call("interact", **keys)["index"]
    return until(f"{bot.name} answers {keys['kind']}", answer)


def stack_of(bot: Bot) -> list[dict]:
    own = [view["view"] for view in bot.owner.call("views")["views"] if view["bot"] == bot.name]
    return [bot.owner.call("views", view=view)["views"][0] for view in own]


def open_modal(bot: Bot, /, **keys: object) -> dict:
    interact(bot, **keys)
    return until(f"{bot.name} opens a modal", lambda: stack_of(bot))[0]


def home_of(bot: Bot) -> dict:
    return until(f"{bot.name} has a Home", lambda: bot.owner.call("views", **{"with": bot.name})["views"])[0]


def home(checks: Checks, bot: Bot) -> None:
    bot.owner.call("interact", kind="open_home", bot=bot.name, tab="home")
    layout = json.dumps(home_of(bot)["layout"])
    checks.that(f"{bot.name} publishes its Home", "Deploy **now**?" in layout, layout)


def modal(checks: Checks, bot: Bot) -> None:
    view = open_modal(bot, kind="action", view=home_of(bot)["view"], block_id="choices", action_id="details", values="{}")
    options = interact(bot, kind="suggest", view=view["view"], block_id="where", action_id="server", text="são")["options"]
    checks.that(f"{bot.name} fills an external menu", [option["label"] for option in options] == ["são-1"], options)
    for text, titles, errors in [
        ("wrong", ["Details"], {"version": "Não existe."}),
        ("update", ["Updated"], None),
        ("push", ["Updated", "Pushed"], None),
        ("close", ["Updated"], None),
        ("clear", [], None),
    ]:
        answer = interact(bot, kind="submit", view=stack_of(bot)[-1]["view"], values=json.dumps({"version": {"text": [text]}}))
        result = ([view["title"] for view in stack_of(bot)], answer.get("errors"))
        checks.that(f"{bot.name} answers the submission {text!r}", result == (titles, errors), result)


def failed_submission(checks: Checks, bot: Bot) -> None:
    view = open_modal(bot, kind="shortcut", bot=bot.name, callback_id="global")["view"]
    interact(bot, kind="submit", view=view, values=json.dumps({"version": {"text": ["unforeseen"]}}))
    forms = [(form["view"], bool(form.get("waiting"))) for form in stack_of(bot)]
    checks.that(f"a form on which {bot.name} has failed stays open, and can be submitted again", forms == [(view, False)], forms)


def shortcuts(checks: Checks, bot: Bot) -> None:
    target = bot.owner.call("publish", channel=bot.channel, message="v7 + 100%")["index"]
    for kind, keys, title in [("global", {}, "Anything"), ("message", {"target": target}, "v7 + 100%")]:
        view = open_modal(bot, kind="shortcut", bot=bot.name, callback_id=kind, **keys)
        checks.that(f"{bot.name} opens a modal for a {kind} shortcut", view["title"] == title, view)
        bot.owner.call("interact", kind="close", view=view["view"])
