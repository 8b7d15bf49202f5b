"""An app with a Bolt from before SLACK_API_URL, and with clients of its own. older.js does the same."""

import asyncio
import os

import offline  # noqa: F401
import slack
from slack_bolt import Ack, App, Say
from slack_bolt.adapter.socket_mode import SocketModeHandler
from slack_sdk import WebClient
from slack_sdk.web.async_client import AsyncWebClient

token = os.environ["SLACK_BOT_TOKEN"]
slack.WebClient(token).auth_test()
asyncio.run(AsyncWebClient(token).auth_test())
app = App()


@app.message("who are you")
def introduce(say: Say) -> None:
    say(WebClient(token, "https://slack.com/api/").auth_test()["user"])


@app.command("/older-py")
def answer(ack: Ack) -> None:
    ack("still here")


SocketModeHandler(app).start()
