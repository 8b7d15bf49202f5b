"""Checks the HTTP API of a running chat: the bot of docs/http-api.md answers, and no event or answer lies outside its schema.

usage: scripts/with-local scripts/python testing/api/check.py
"""

import functools
import json
import os
import re
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
import uuid
from pathlib import Path

import jsonschema

HOST, BROKER_PORT = sys.argv[1:3]
# `papo local` serves the page two ports above its broker.
URL = f"http://{HOST}:{int(BROKER_PORT) + 2}"
MANUAL = Path(__file__).parents[2] / "docs/http-api.md"
PATIENCE = 60
PICTURE = b"GIF89a\x01\x00\x01\x00\x00\x00\x00,\x00\x00\x00\x00\x01\x00\x01\x00\x00\x02\x02D\x01\x00;"
# These events are no records, and a person never gets them.
FOR_BOTS = "run_command", "press", "interact"
MANIFEST = "features: {bot_user: {display_name: deploys}, slash_commands: [{command: /deploy}], shortcuts: [{name: Undo}]}"
CONTROLS = json.dumps([{"action_id": "onde", "label": "Onde", "confirm": {"text": "Mesmo?"}, "options": [{"label": "Aqui", "value": "1"}]}])
os.environ["no_proxy"] = HOST

# Some requests name what exists, so that they reach more than the refusals.
SETTINGS = """
[dictionaries.channels]
values = ["geral"]
[dictionaries.users]
values = ["bia", "pong"]
[dictionaries.messages]
values = [{index}]
[dictionaries.files]
values = ["{file}"]
[parameters]
"body.file" = {{ dictionary = "files", probability = 0.5 }}
"path.id" = {{ dictionary = "files", probability = 0.7 }}
"body.channel" = {{ dictionary = "channels", probability = 0.7 }}
"body.dst" = {{ dictionary = "users", probability = 0.7 }}
"body.with" = {{ dictionary = "users", probability = 0.7 }}
"body.target" = {{ dictionary = "messages", probability = 0.7 }}
"path.token" = "{hook}"
"""
CHECKS = "not_a_server_error,status_code_conformance,content_type_conformance,response_headers_conformance,response_schema_conformance,unsupported_method"
# These would end the session or delete the channel of the other requests, so they come last.
DESTRUCTIVE = "/api/v1/(logout|end_device|password|forget|archive|delete_channel|leave|rename)$"


@functools.cache
def document():
    with urllib.request.urlopen(f"{URL}/api/v1/openapi.json", timeout=PATIENCE) as answer:
        return json.load(answer)


def closed(schema):
    """The same, but without room for keys that it does not name. Some generated clients refuse those."""
    if isinstance(schema, list):
        return [closed(it) for it in schema]
    if not isinstance(schema, dict):
        return schema
    rest = {"additionalProperties": False} if "properties" in schema else {}
    return rest | {key: closed(it) for key, it in schema.items()}


@functools.cache
def components():
    return closed(document()["components"])


def validate(value, schema):
    jsonschema.Draft202012Validator({**closed(schema), "components": components()}).validate(value)


def call(service, bearer=None, **data):
    """Makes a request that must succeed, and checks it and its reply against their schemas."""
    headers = {"Authorization": f"Bearer {bearer}"} if bearer else {}
    headers["Idempotency-Key"] = uuid.uuid4().hex
    request = urllib.request.Request(f"{URL}/api/v1/{service}", json.dumps(data).encode(), headers)
    deadline, reply = time.monotonic() + PATIENCE, None
    while reply is None:
        try:
            with urllib.request.urlopen(request, timeout=PATIENCE) as answer:
                reply = json.load(answer)
        except urllib.error.HTTPError as error:
            if error.code != 503 or time.monotonic() > deadline:
                raise
            time.sleep(0.2)
    operation = document()["paths"][f"/api/v1/{service}"]["post"]
    for value, part in (data, operation["requestBody"]), (reply, operation["responses"]["200"]):
        validate(value, part["content"]["application/json"]["schema"])
    return reply


def transfer(method, path, bearer, body, **values):
    """Sends the bytes of a file, and checks the reply against its schema. `path` is as in the document, with a query."""
    request = urllib.request.Request(URL + path.format(**values), body, {"Authorization": f"Bearer {bearer}"}, method=method.upper())
    with urllib.request.urlopen(request, timeout=PATIENCE) as answer:
        reply = json.load(answer)
    response = document()["paths"][path.partition("?")[0]][method]["responses"]["200"]
    validate(reply, response["content"]["application/json"]["schema"])
    return reply


def until(what, condition):
    deadline = time.monotonic() + PATIENCE
    while True:
        try:
            if found := condition():
                return found
        except urllib.error.URLError as error:
            print(f"waiting until {what}: {error}")
        assert time.monotonic() < deadline, f"within {PATIENCE} s it did not happen that {what}"
        time.sleep(0.2)


def log_in(user):
    return until(f"{user} is in", lambda: call("login", user=user, password="um bom segredo")["session"])


def check_bot(session):
    source = re.search(r"```python\n(.*?)```", MANUAL.read_text(), re.DOTALL)[1]
    assert len(source.splitlines()) <= 20, "the manual's bot has more than twenty lines"
    call("bot", session, name="pong")
    token = call("token", session, bot="pong", name="teste")["token"]

    def pongs():
        messages = call("messages", session, channel="geral", limit=200)["messages"]
        return [(it["user"], it["bot"], it["request_id"]) for it in messages if it["message"] == "pong"]

    def ping():
        return call("publish", session, channel="geral", message="!ping")["index"]

    bot = subprocess.Popen([sys.executable, "-I", "-S", "-c", source], env={**os.environ, "PAPO_URL": URL, "PAPO_TOKEN": token})
    try:
        until("the bot listens", lambda: ping() and pongs())
        expected = [("pong", True, f"pong-{ping()}") for _ in range(3)]
        until("the bot answers each ping once", lambda: pongs()[-3:] == expected)
    finally:
        bot.kill()
        bot.wait()


def check_conversations(session, other):
    """Random requests rarely find messages, so these fill the replies with every kind of record."""
    for member in session, other:
        call("join", member, channel="geral")
    call("subject", session, channel="geral", subject="tudo")
    call("profile", other, display_name="Bia Lima")
    call("notify", session, channel="geral", level="all")
    call("set_status", session, text="de férias", until="2100-01-04T09:00:00Z")
    call("working_hours", session, time_zone="UTC", days=[1], start="09:00", end="18:00")
    call("channel", session, channel="sigilo", private=True)
    named = call("publish", session, channel="sigilo", message="@bia")["index"]
    call("invite", session, channel="sigilo", user="bia")
    call("mention", session, target=named, user="bia")
    call("remove", session, channel="sigilo", user="bia")
    call("rename", session, channel="sigilo", title="segredo")
    for service, to, where in ("publish", {"channel": "geral"}, {"channel": "geral"}), ("message", {"dst": "ana"}, {"with": "bia"}):
        root = call(service, other, **to, message="olá @ana e @ninguém", color="#ff0000")["index"]
        reply = call(service, other, **to, message="resposta", reply_to=root)["index"]
        call("edit", other, target=root, message="oi @ana")
        call("react", session, target=root, emoji="👍")
        call("pin", session, target=root)
        call("save", session, target=root, remind_at="2025-01-06T09:00:00Z")
        call("mark_unread", session, target=reply)
        call("arrange", session, **where, section=call("section", session, name=f"Obras {root}")["index"])
        for read in "unread", "activity", "threads", "saved", "sidebar", "people_changes", "people_updates":
            call(read, session)
        # A servidor that stalls cuts its page short.
        hits = until("a page has a hit", lambda: call("search", session, query="oi from:bia", limit=1)["messages"])
        assert hits[0]["index"] == root
        call("messages", session, **where, thread=root)
        call("full_messages", session, **where, thread=root)
        call("full_lookup", session, targets=[root])
        call("full_search", session, query="oi from:bia")
        call("ranked_search", session, query="oi from:bia")
        call("search", session, query="oi pessoal from:bia", order="relevance")
        for read in "full_activity", "full_threads", "full_saved":
            call(read, session)
        call("repliers", session, targets=[root])
        call("message_at", session, **where, at="2025-03-01T00:00:00Z")
        call("messages_by_time", session, **where, oldest="2025-03-01T00:00:00Z")
        call("delete", other, target=reply)
        call("read", session, **where, upto=root)
        call("messages", session, **where)
        call("history", session, **where)
    call("about", session, channel="geral")
    call("short_about", session, channel="geral", limit=1)
    call("find_people", session, query="an")
    call("find_channels", session, query="ger")
    call("changed_lists", session, known={"team": ""})
    call("sync", session, since=0, limit=200)
    call("full_presence", session, since=0)
    for service in "directory", "people", "preferences", "presence", "tokens", "second_factor", "login_rules", "notices", "team":
        call(service, session)


def check_files(session):
    """Fills the replies with files, and returns the id of one that was sent."""
    small, avatar = (transfer("post", "/api/v1/files?name=a.gif", session, PICTURE)["file"] for _ in range(2))
    file = call("upload", session, name="b.gif", size=len(PICTURE), thumbnail=small)["file"]
    assert transfer("put", "/api/v1/files/{id}?offset=0", session, PICTURE, id=file)["complete"]
    call("publish", session, channel="geral", files=[file])
    call("avatar", session, file=avatar)
    emoji = transfer("post", "/api/v1/files?name=c.gif", session, PICTURE)["file"]
    call("add_emoji", session, name="gato", file=emoji)
    call("custom_emoji", session)
    call("file", session, file=file)
    for service in "messages", "history":
        assert call(service, session, channel="geral", limit=1)["messages"][0]["files"][0]["thumbnail"] == small
    call("people", session)
    call("storage", session)
    call("own_messages", session)
    return file


def tomorrow() -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 86_400))


def check_writing(session: str) -> None:
    """Fills the replies about scheduled messages, handles and previews."""
    file = transfer("post", "/api/v1/files?name=d.gif", session, PICTURE)["file"]
    assert "warnings" not in call("schedule", session, channel="geral", files=[file], at=tomorrow())
    assert call("scheduled", session)["messages"][0]["files"]
    assert "warnings" not in call("handle", session, channel="geral", handle="equipe")
    assert call("handles", session)["handles"]
    assert not call("link_preview", session, text="")["enabled"]
    target = call("publish", session, channel="geral", message="@equipe", preview=False)["index"]
    call("previews", session, targets=[target])


def check_apps(session: str) -> str:
    """Fills the replies about commands and controls, and returns the token of their bot."""
    manifest = call("slack_manifest", session, manifest=MANIFEST)
    assert manifest["lacks"] == [{"kind": "shortcut", "name": "Undo"}]
    bot = manifest["name"]
    assert call("apply_manifest", session, manifest=MANIFEST)["created"]
    assert call("apps", session)["apps"]
    token = call("token", session, bot=bot, name="teste")["token"]
    call("join", token, channel="geral")
    stream = events(token)
    next(stream)
    since = call("listen", token, keep_position=True)["index"]
    target = call("publish", token, channel="geral", message="Publicar?")["index"]
    call("controls", token, target=target, controls=CONTROLS, caption="Onde?", blocks="{}")
    assert call("message_controls", session, targets=[target])["messages"]
    call("message_sources", token, targets=[target])
    call("sync_stream", token, target=target)
    call("publish", session, channel="geral", message=f"@{bot}", reply_to=target)
    call("react", session, target=target, emoji="👍")
    call("press", session, target=target, action_id="onde", option="1")
    interaction = call("run_command", session, channel="geral", name="deploy", text="api")["index"]
    trigger = call("run_command", session, channel="geral", name="deploy")["index"]
    layout = '[{"type": "divider"}]'
    view = call("show_view", token, action="open", interaction=trigger, title="Pedido", submit="Enviar", layout=layout)["index"]
    call("answer", token, interaction=call("interact", session, kind="submit", view=view)["index"], claim=True)
    assert call("views", session, view=view)["views"]
    assert call("bot_events", token, since=since)["events"]
    call("bot_status", session, bot=bot)
    call("interaction_state", session, interaction=interaction)
    call("ids", token, users=["ana"], channels=["geral"])
    call("describe", token, users=["ana"], channels=["geral"])
    missing = set(FOR_BOTS)
    while missing:
        missing.discard(next(stream)[1]["service"])
    call("commands", call("read_token", session, name="leitura")["token"])
    call("read_tokens", session)
    call("history", session, channel="geral")
    return token


def events(bearer, last_id=""):
    """Yields the id and the data of each event, once that is checked against its schemas."""
    headers = {"Authorization": f"Bearer {bearer}", "Last-Event-ID": last_id}
    request = urllib.request.Request(f"{URL}/api/v1/events?whole_messages=true", headers=headers)
    with urllib.request.urlopen(request, timeout=PATIENCE) as stream:
        deadline = time.monotonic() + 2 * PATIENCE
        for line in stream:
            assert time.monotonic() < deadline, "the awaited event does not come"
            field, _, value = line.decode().strip().partition(": ")
            if field == "id":
                last_id = value
            elif field == "data":
                event = json.loads(value)
                validate(event, {"$ref": components()["schemas"]["Event"]["discriminator"]["mapping"][event["service"]]})
                if "index" in event and event["service"] not in FOR_BOTS:
                    validate(event, {"$ref": "#/components/schemas/Record"})
                yield last_id, event


def check_events(session, other, bot, first_id):
    """Reads the records of the earlier checks, and causes all other kinds of events."""
    token = call("token", session, name="eventos")
    stream = (event for _, event in events(token["token"], first_id))
    # These need a restore, an outage, an operator, an administrator, or a message of yesterday.
    missing = set(components()["schemas"]["Event"]["discriminator"]["mapping"]) - {"restored", "waiting", "make_public", "expired"}
    missing -= {"team_changed", *FOR_BOTS}
    # Previews stay off here, because the random texts of `check_schema` could name any site.
    missing.remove("add_preview")
    # These need LiveKit.
    missing -= {"call_changed", "call_ended"}
    missing.remove(next(stream)["service"])
    file = transfer("post", "/api/v1/files?name=a.txt", session, b"a")["file"]
    target = call("publish", session, channel="sigilo", message="@all", files=[file], color="good")["index"]
    call("publish", session, channel="sigilo", message="também", thread=target, also_to_channel=True)
    call("detach", session, target=target, file=file)
    call("remove_preview", session, target=target)
    for color in "danger", "":
        call("edit", session, target=target, message="@all!", color=color)
    call("retention", session, channel="sigilo", days=30)
    call("announcements", session, channel="sigilo")
    call("tie", session, channel="sigilo", source="sso", group="sre")
    for service in "archive", "unarchive":
        call(service, session, channel="sigilo")
    for service in "invite", "transfer":
        call(service, session, channel="sigilo", user="bia")
    root = call("message", bot, dst="ana", message="Posso ajudar?")["index"]
    call("thread_title", bot, target=root, title="Ajuda")
    call("thread_context", session, target=root)
    # A signal may be lost. The message after it cannot, and ends the wait.
    for attempt in range(20):
        for service in "leave", "join", "typing":
            call(service, other, channel="geral")
        call("profile", other, display_name=f"Bia {attempt}")
        call("notify", session, channel="geral", level=["none", "all"][attempt % 2])
        call("presence", session)
        emoji = transfer("post", "/api/v1/files?name=c.gif", session, PICTURE)["file"]
        call("add_emoji", session, name="cao", file=emoji)
        call("remove_emoji", session, file=emoji)
        interaction = call("run_command", session, channel="geral", name="deploy")["index"]
        call("show_ephemeral", bot, interaction=interaction, message="Onde?", controls=CONTROLS)
        call("show_view", bot, action="publish", to="ana", layout="[]")
        call("acknowledge", bot, interaction=interaction)
        call("show_status", bot, thread=root, text="pensa…", **{"with": "ana"})
        call("show_prompts", bot, prompts=[{"title": "Sim", "message": "Pode."}], **{"with": "ana"})
        later = call("schedule", session, dst="bia", message="depois", at=tomorrow())["index"]
        call("unschedule", session, target=later)
        last = call("publish", other, channel="geral", message="fim")["index"]
        call("read", session, channel="geral", upto=last)
        call("save", session, target=last)
        while (event := next(stream)).get("index") != last:
            missing.discard(event["service"])
        if missing == {"closed", "notified_anyway"}:
            break
    # This works once a day, so it waits until signals are known to arrive.
    call("pause", session, seconds=60)
    call("notify_anyway", other, target=call("message", other, dst="ana", message="urgente")["index"], user="ana")
    while "notified_anyway" in missing:
        missing.discard(next(stream)["service"])
    call("pause", session, seconds=0)
    call("revoke_token", session, id=token["id"])
    missing -= {event["service"] for event in stream}
    assert not missing, f"these events did not come: {missing}"


def check_schema(session, file):
    index = call("publish", session, channel="geral", message="olá")["index"]
    hook = call("hook", session, channel="geral", name="alertas")["token"]
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "schemathesis.toml").write_text(SETTINGS.format(index=index, hook=hook, file=file))
        for selection in "--exclude-path-regex", "--include-path-regex":
            # A stream of events never ends.
            options = [selection, DESTRUCTIVE, "--exclude-operation-id=events", f"--checks={CHECKS}"]
            options += ["--phases=fuzzing", "--max-examples=10", "--seed=1", "--generation-database=none", "--no-color"]
            options += ["--suppress-health-check=all", f"--request-timeout={PATIENCE}", f"--header=Authorization: Bearer {session}"]
            command = [Path(sys.executable).with_name("schemathesis"), "run", f"{URL}/api/v1/openapi.json"]
            subprocess.run(command + options, cwd=folder, check=True)
            if selection == "--exclude-path-regex":
                call("users", session)


def main():
    session, other = log_in("ana"), log_in("bia")
    call("channel", session, channel="geral")
    call("join", session, channel="geral")
    first_id, _ = until("a stream opens", lambda: next(events(session)))
    check_bot(session)
    check_conversations(session, other)
    file = check_files(session)
    check_writing(session)
    check_events(session, other, check_apps(session), first_id)
    check_schema(session, file)


main()
