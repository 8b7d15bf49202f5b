"""Fails unless the preloaded file refuses each way to Slack. guard.js does the same."""

import asyncio
import socket
import ssl
import traceback
from urllib.request import urlopen

import offline  # noqa: F401
import requests

PROXIES = {"http": "http://proxy.invalid", "https": "http://proxy.invalid"}

for attempt in [
    lambda: urlopen("https://slack.com/api/auth.test"),
    lambda: socket.create_connection(("Files.Slack.com.", 443)),
    lambda: asyncio.run(asyncio.open_connection("wss-primary.slack.com", 443)),
    lambda: requests.get("https://slack.com/"),
    lambda: requests.get("https://slack.com/", proxies=PROXIES),
    lambda: requests.get("http://slack.com/", proxies=PROXIES),
    lambda: ssl.create_default_context().wrap_bio(ssl.MemoryBIO(), ssl.MemoryBIO(), server_hostname="slack.com"),
]:
    try:
        attempt()
    except OSError:
        assert "Papo has refused" in traceback.format_exc()
    else:
        raise AssertionError(f"line {attempt.__code__.co_firstlineno} was not refused")

ssl.create_default_context().wrap_bio(ssl.MemoryBIO(), ssl.MemoryBIO(), server_hostname="notslack.com")
