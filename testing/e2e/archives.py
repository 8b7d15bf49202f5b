"""The archive on Compose: a chat of its own loses every volume, is restored and promoted, and then loses them again."""

import json
import subprocess
import urllib.request
from typing import Any

from backups import texts
from checks import Checks
from stack import PATIENCE_S, Stack, until

UP = ("up", "--no-build", "-d", "--wait")


def papo(stack: Stack, *arguments: str) -> str:
    return stack.compose("exec", "-T", "broker", "papo", *arguments)


def status(stack: Stack) -> Any:
    return json.loads(papo(stack, "status", "--json"))


def ask(stack: Stack, service: str, session: str = "", **data: str) -> Any:
    url = f"http://127.0.0.1:{stack.containers('gateway')[0].host_port(8080)}/api/v1/{service}"
    request = urllib.request.Request(url, json.dumps(data).encode(), {"Authorization": f"Bearer {session}"} if session else {})
    with urllib.request.urlopen(request, timeout=PATIENCE_S) as answer:
        return json.load(answer)


def new_key(stack: Stack) -> str:
    file = stack.compose("run", "--rm", "-T", "keys", "papo", "archive-key", "-")
    (key,) = [line for line in file.splitlines() if line.startswith("AGE-")]
    return key


def lose_everything_up_to(stack: Stack, index: int) -> None:
    until("the archive has the last message", lambda: (status(stack)["archive"] or {}).get("index", 0) >= index, lambda: stack.compose("logs", "archive"))
    stack.compose("kill")
    stack.compose("down", "-v")


def story(check: Checks, stack: Stack) -> None:
    stack.environment["PAPO_ARCHIVE_KEY"] = new_key(stack)
    stack.compose(*UP)
    session = ask(stack, "login", user="ana", password="a long password")["session"]
    ask(stack, "channel", session, channel="lobby")
    lose_everything_up_to(stack, ask(stack, "publish", session, channel="lobby", message="before")["index"])

    stack.environment["PAPO_RESTORE"] = "true"
    for name, value, cause in (("PAPO_ARCHIVE_KEY", new_key(stack), "wrong key"), ("PAPO_RESTORE", "yes", "true or false")):
        ended = subprocess.run(["docker", "compose", *UP], env=stack.env(more={name: value}), capture_output=True, timeout=PATIENCE_S)
        said, states = stack.compose("logs", "restore"), {container.state for container in stack.containers("servidor")}
        check.that(f"with a wrong {name} no empty chat starts", ended.returncode != 0 and states == {"created"} and cause in said, (states, said))
    stack.compose("restart")
    until("a restart starts none either", lambda: "nothing is restored yet" in stack.compose("logs", "servidor"))

    stack.compose(*UP)
    found = texts(papo(stack, "export", "-")), status(stack)["rehearsal"]
    check.that("PAPO_RESTORE=true brings the chat back, as a rehearsal", found == (["before"], True), found)
    index = ask(stack, "publish", session, channel="lobby", message="after")["index"]
    stack.compose(*UP)
    stack.compose("down")
    stack.compose(*UP)
    found = texts(papo(stack, "export", "-"))
    check.that("the old session works, and later starts restore nothing", found == ["before", "after"], found)

    papo(stack, "promote")
    lose_everything_up_to(stack, index)
    stack.compose(*UP)
    found = texts(papo(stack, "export", "-"))
    check.that("after papo promote the same archive goes on, and survives the next loss", found == ["before", "after"], found)


def archive_and_restore(check: Checks) -> None:
    stack = Stack()
    with stack.host_folder() as folder:
        stack.environment |= {"COMPOSE_PROFILES": "archive", "PAPO_ARCHIVE_DIR": str(folder), "PAPO_ARCHIVE_TO": ""}
        try:
            story(check, stack)
        finally:
            stack.compose("down", "-v")
