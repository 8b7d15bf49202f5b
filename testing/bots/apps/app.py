"""An ordinary Bolt app, which knows nothing of Papo. app.js does the same."""

import json
import os
import re
import signal
import sys
import threading
from collections.abc import Callable
from pathlib import Path
from wsgiref.simple_server import make_server

from slack_bolt import Ack, App, Assistant, BoltContext, Respond, Say, SetStatus, SetSuggestedPrompts, SetTitle
from slack_bolt.adapter.socket_mode import SocketModeHandler
from slack_bolt.adapter.wsgi import SlackRequestHandler
from slack_sdk import WebClient

app = App(token=os.environ["SLACK_BOT_TOKEN"])
assistant = Assistant()
app.use(assistant)
failed: set[str] = set()


def form(title: str) -> dict:
    return json.loads(Path("form.json").read_text()) | {"title": {"type": "plain_text", "text": title}}


@assistant.thread_started
def suggest(set_suggested_prompts: SetSuggestedPrompts) -> None:
    set_suggested_prompts(prompts=[{"title": "Status", "message": "What is live?"}])


@assistant.user_message
def explain(payload: dict, client: WebClient, set_status: SetStatus, set_title: SetTitle) -> None:
    set_status("is thinking")
    set_title(f"About {payload['text']}")
    stream = client.chat_stream(channel=payload["channel"], thread_ts=payload["thread_ts"], buffer_size=1)
    stream.append(markdown_text="It is ")
    stream.append(markdown_text="**quite")
    stream.stop(markdown_text=" new**.")


@app.middleware
def fail_once(body: dict, next_: Callable) -> None:
    if body.get("event", {}).get("text") == "fail once" and body["event_id"] not in failed:
        failed.add(body["event_id"])
        raise RuntimeError("This event is not acknowledged.")
    next_()


@app.message("fail once")
def recover(say: Say) -> None:
    say("recovered")


@app.event("app_mention")
def greet(event: dict, context: BoltContext, say: Say) -> None:
    text = event["text"].replace(f"<@{context.bot_user_id}>", "me")
    say(f"<@{event['user']}> said: {text}", thread_ts=event["ts"])


@app.message("ask us")
def ask(say: Say) -> None:
    say("Deploy now?", blocks=json.loads(Path("blocks.json").read_text()))


@app.message(re.compile(r"^event (\d+)"))
def count(body: dict, context: BoltContext) -> None:
    # Listeners run in several threads, and a single write keeps a line whole.
    os.write(sys.stdout.fileno(), f"heard {context['matches'][0]} {body['event_id']}\n".encode())


@app.action("approve")
def approve(ack: Ack, action: dict, body: dict, respond: Respond) -> None:
    ack()
    respond(f"<@{body['user']['id']}> approved {action['value']}", replace_original=True)


@app.action("place")
def choose(ack: Ack, action: dict, respond: Respond) -> None:
    ack()
    respond(f"going to {action['selected_option']['value']}")


@app.action("details")
def open_modal(ack: Ack, body: dict, client: WebClient) -> None:
    ack()
    client.views_open(trigger_id=body["trigger_id"], view=form("Details"))


@app.view("deploy")
def submit(ack: Ack, view: dict) -> None:
    answers = {
        "wrong": {"response_action": "errors", "errors": {"version": "Não existe."}},
        "update": {"response_action": "update", "view": form("Updated")},
        "push": {"response_action": "push", "view": form("Pushed")},
        "close": {},
        "clear": {"response_action": "clear"},
    }
    ack(**answers[view["state"]["values"]["version"]["text"]["value"]])


@app.options("server")
def list_servers(ack: Ack, options: dict) -> None:
    ack(options=[{"text": {"type": "plain_text", "text": f"{options['value']}-1"}, "value": "1"}])


@app.shortcut(re.compile("global|message"))
def take_shortcut(ack: Ack, shortcut: dict, client: WebClient) -> None:
    ack()
    client.views_open(trigger_id=shortcut["trigger_id"], view=form(shortcut.get("message", {}).get("text", "Anything")))


@app.event("app_home_opened")
def publish_home(event: dict, client: WebClient) -> None:
    client.views_publish(user_id=event["user"], view={"type": "home", "blocks": json.loads(Path("blocks.json").read_text())})


@app.event(re.compile("^reaction_"))
def note_reaction(event: dict) -> None:
    print(event["type"], flush=True)


@app.command(re.compile("^/python"))
def deploy(ack: Ack, command: dict, respond: Respond) -> None:
    ack(f"deploying {command['text']}")
    respond(f"deployed {command['text']}", response_type="in_channel")


if "PORT" in os.environ:
    # Bolt's own server would listen on all addresses.
    server = make_server("127.0.0.1", int(os.environ["PORT"]), SlackRequestHandler(app))
    threading.Thread(target=server.serve_forever).start()
    close = server.shutdown
else:
    handler = SocketModeHandler(app, os.environ["SLACK_APP_TOKEN"])
    handler.connect()
    close = handler.close
# Bolt acknowledges an event before its listener runs, so the listeners must finish before the process ends.
signal.signal(signal.SIGTERM, lambda *_: sys.exit())
try:
    threading.Event().wait()
finally:
    close()
