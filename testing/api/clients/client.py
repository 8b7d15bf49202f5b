"""Requests, events and files with the client that openapi-python-client has generated."""

import io
import json
import os
import time
import uuid
import zipfile
from types import ModuleType
from typing import Any

from papo import AuthenticatedClient, models
from papo.api.accounts import login
from papo.api.channels import channel, join
from papo.api.files import get_file, own_data, send_file, send_part, upload
from papo.api.messages import edit, publish, react
from papo.api.reading import messages
from papo.types import File

URL, BYTES = os.environ["PAPO_URL"], bytes(range(256))


def call(operation: ModuleType, *path: str, **keys: Any) -> Any:
    """Repeats a request as long as its status asks for that."""
    if "idempotency_key" in operation.sync.__annotations__:
        keys["idempotency_key"] = uuid.uuid4().hex
    for _ in range(10):
        if isinstance(keys.get("body"), File):
            keys["body"].payload.seek(0)
        answer = operation.sync_detailed(*path, client=client, **keys)
        if answer.status_code != 503:
            break
        time.sleep(int(answer.headers["Retry-After"]))
    return answer.parsed


client = AuthenticatedClient(URL, token="none")
client = AuthenticatedClient(URL, token=call(login, body=models.LoginBody(user="bia", password="um bom segredo")).session)
call(channel, body=models.ChannelBody(channel="python"))
call(join, body=models.JoinBody(channel="python"))

whole = call(send_file, name="a.bin", body=File(io.BytesIO(BYTES))).file
in_parts = call(upload, body=models.UploadBody(name="b.bin", size=len(BYTES))).file
assert call(send_part, in_parts, offset=0, body=File(io.BytesIO(BYTES))).complete

# The generator makes no functions that stream.
with client.get_httpx_client().stream("GET", "/api/v1/events?whole_messages=true", timeout=60) as stream:
    lines = (line for _, line in zip(range(60), stream.iter_lines(), strict=False))
    events = (json.loads(line.removeprefix("data:")) for line in lines if line.startswith("data:"))
    assert models.ReadyEvent.from_dict(next(events)).user == "bia"
    index = call(publish, body=models.PublishBody(channel="python", message="@bia", color="#ff0000", files=[whole, in_parts])).index
    call(react, body=models.ReactBody(target=index, emoji="👍"))
    records = (event for event in events if "index" in event)
    message, reaction = models.PublishRecord.from_dict(next(records)), models.ReactRecord.from_dict(next(records))
assert (message.mentions, message.files[0].name) == (["bia"], "a.bin")
assert (reaction.target, reaction.changed[0].reactions[reaction.emoji]) == (index, ["bia"])

call(edit, body=models.EditBody(target=index, message="outro"))
edited = call(messages, body=models.MessagesBody(channel="python")).messages[0]
assert (edited.message, edited.color) == ("outro", "#ff0000")
assert call(messages, body=models.MessagesBody(channel="nenhum")).reason == "no_such_channel"

assert call(get_file, whole).payload.read() == BYTES
assert call(get_file, in_parts, range_="bytes=200-").payload.read() == BYTES[200:]
assert "account.json" in zipfile.ZipFile(call(own_data).payload).namelist()
print("the client in Python works")
