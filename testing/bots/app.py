"""An ordinary Bolt app, which knows nothing of Papo. app.js does the same."""

import json
import os
import re
import signal
import sys
from pathlib import Path

from slack_bolt import Ack, App, BoltContext, Respond, Say
from slack_bolt.adapter.socket_mode import SocketModeHandler
from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

app = App(token=os.environ["SLACK_BOT_TOKEN"])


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
    respond(f"going to {action['selected_option']['value']}", replace_original=True)


@app.action("details")
def open_modal(ack: Ack, body: dict, client: WebClient, say: Say) -> None:
    ack()
    view = {"type": "modal", "title": {"type": "plain_text", "text": "Details"}, "blocks": []}
    try:
        client.views_open(trigger_id=body["trigger_id"], view=view)
    except SlackApiError as error:
        say(f"`{error.response['error']}`")


@app.command("/python")
def deploy(ack: Ack, command: dict, respond: Respond) -> None:
    ack(f"deploying {command['text']}")
    respond(f"deployed {command['text']}", response_type="in_channel")


handler = SocketModeHandler(app, os.environ["SLACK_APP_TOKEN"])
# Bolt acknowledges an event before its listener runs, so the listeners must finish before the process ends.
signal.signal(signal.SIGTERM, lambda *_: sys.exit())
try:
    handler.start()
finally:
    handler.close()
