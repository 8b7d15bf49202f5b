"""Searches and reads a running chat with the official MCP client, with and without the handshake of older protocol versions.

usage: scripts/with-local scripts/python testing/mcp/check.py
"""

import asyncio
import sys
from typing import Any

import httpx2
from jsonschema import Draft202012Validator
from mcp import Client
from mcp.client.streamable_http import streamable_http_client

HOST, BROKER_PORT = sys.argv[1:3]
# `papo local` serves the page two ports above its broker.
URL = f"http://{HOST}:{int(BROKER_PORT) + 2}"


def connect(bearer: str) -> httpx2.AsyncClient:
    """The client connects again while the gateway starts."""
    headers = {"Authorization": f"Bearer {bearer}"}
    return httpx2.AsyncClient(headers=headers, timeout=60, trust_env=False, transport=httpx2.AsyncHTTPTransport(retries=8))


async def call(bearer: str, service: str, **keys: str) -> dict[str, Any]:
    async with connect(bearer) as http:
        return (await http.post(f"{URL}/api/v1/{service}", json=keys)).raise_for_status().json()


async def check(client: Client, sent: dict[str, Any]) -> None:
    finders = {
        "search": {"query": "which bugdet from:me in:#plans -draft", "order": "relevance"},
        "messages": {"link": sent["url"]},
        "lookup": {"links": [sent["url"]]},
    }
    arguments = {**finders, "about": {"channel": "plans"}}
    tools = (await client.list_tools()).tools
    assert arguments.keys() <= {tool.name for tool in tools}, tools
    for tool in tools:
        keys = arguments.get(tool.name, {})
        Draft202012Validator.check_schema(tool.input_schema)
        Draft202012Validator(tool.input_schema).validate(keys)
        result = await client.call_tool(tool.name, keys)
        assert tool.annotations.read_only_hint, tool
        assert not result.is_error, result
        if tool.name in finders:
            assert [message["url"] for message in result.structured_content["messages"]] == [sent["url"]], result
    refused = await client.call_tool("messages", {"channel": "missing"})
    assert refused.is_error, refused
    assert "no such channel" in refused.content[0].text, refused


async def main() -> None:
    session = (await call("none", "login", user="reader", password="um bom segredo"))["session"]
    await call(session, "channel", channel="plans")
    sent = await call(session, "publish", channel="plans", message="The budget is approved")
    token = (await call(session, "read_token", name="assistant"))["token"]
    for mode in ("auto", "legacy"):
        async with connect(token) as http, Client(streamable_http_client(f"{URL}/mcp", http_client=http), mode=mode) as client:
            await check(client, sent)
            print(f"MCP {client.protocol_version}: every tool answers")


if __name__ == "__main__":
    asyncio.run(main())
