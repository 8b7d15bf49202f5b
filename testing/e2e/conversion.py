"""Compose on the volumes of release 3e71388 (testing/releases/3e71388), by the steps of CHANGELOG.md."""

import json
import tarfile
import tempfile
from pathlib import Path

from backups import texts
from checks import SHORT
from documented import documented
from stack import PATIENCE_S, until

FROZEN = Path(__file__).resolve().parents[1] / "releases" / "3e71388"
SAID = [json.loads(line)["message"] for line in (FROZEN / "backup" / "messages.jsonl").read_text().splitlines()]
OLDEST_SERVED = 5
"""The cluster version to which older disks are raised."""


def fill_volume(stack, service, folders):
    """Copies frozen folders into the volume of a service, each under its new name."""
    with tempfile.TemporaryFile() as packed:
        with tarfile.open(fileobj=packed, mode="w") as tar:
            for name, folder in folders.items():
                tar.add(FROZEN / folder, arcname=name)
        packed.seek(0)
        command = ["docker", "compose", "run", "--rm", "--no-deps", "-T", service, "tar", "-C", "/data", "-x"]
        stack.run(command, env=stack.env(), timeout=PATIENCE_S, stdin=packed)


def follow(stack, page, words):
    stack.run(["bash", "-ec", documented(page, words)], env=stack.env(), timeout=PATIENCE_S)


def holds(check, scene, when, expected):
    def versions():
        return {status.get("cluster_version", 0) for status, _ in scene.servidores.statuses().values()}

    scene.servidores.wait_until_whole()
    until(f"the chat has cluster version {OLDEST_SERVED} or a later one", lambda: min(versions(), default=0) >= OLDEST_SERVED, versions)
    digests = {status["digest"] for status in scene.servidores.wait_until_level()}
    stored = texts(scene.stack.compose("exec", "-T", "broker", "papo", "export", "-"))
    check.that(f"{when}: all servidores hold all {len(expected)} messages", len(digests) == 1 and stored == expected, (digests, stored))


def old_login_says(scene, text, missed=""):
    """Returns what the terminal of Zé shows."""
    terminal = scene.terminal("docker", "compose", "run", "--rm", "--no-deps", "cliente", "cliente", "--user=Zé", "--channel=geral")
    terminal.expect(missed)
    if "você está em #geral" not in terminal.shown:
        terminal.expect("você está em #geral")
    terminal.type(text)
    terminal.expect("✓")
    terminal.type("/sair")
    terminal.end()
    return terminal.shown


def old_disks_are_converted(check, scene):
    stack = scene.stack
    # That release had no keys.
    stack.compose("--profile=backup", "down", "-v")
    stack.key_file = None
    fill_volume(stack, "servidor", {slot: f"servidor-{slot}" for slot in "123"})
    fill_volume(stack, "cliente", {"users": "terminal/users"})
    stack.compose("up", "-d")
    holds(check, scene, "on the disks of 3e71388", SAID)
    state = json.loads(stack.compose("exec", "-T", "broker", "papo", "upgrade", "--json"))
    check.that("the chat has raised itself until it is served, and no further", state["cluster_version"] == OLDEST_SERVED, state)
    shown = old_login_says(scene, "de volta", missed="ainda não lida")
    check.that("an old login works, and is shown only what it missed", "já lida" not in shown, shown)
    if SHORT:
        return

    follow(stack, "../CHANGELOG.md", "for dir in /data/")
    stack.compose("up", "-d")
    holds(check, scene, "the originals are put back, and converted again", SAID)

    stack.compose("exec", "-T", "broker", "papo", "upgrade", "finish")
    follow(stack, "../CHANGELOG.md", "docker compose exec -T servidor")
    left = stack.compose("exec", "-T", "servidor", "find", "/data", "-name", "original-*")
    check.that("the originals are deleted", not left, left)
    client_keys = ("exec", "-T", "cliente", "sha256sum", "/keys/clients.yaml")
    before = stack.compose(*client_keys)
    follow(stack, "security.md", "PAPO_ROTATE_KEYS")
    stack.key_file = None
    replaced = stack.compose(*client_keys)
    check.that("the keys are replaced, also those of the clients", replaced != before)
    (keys,) = stack.compose("ps", "--all", "--quiet", "keys").split()
    stack.docker("start", "--attach", keys)
    check.that("starting the same container again does not replace them again", stack.compose(*client_keys) == replaced)
    old_login_says(scene, "com outras chaves")
    holds(check, scene, "with other keys", [*SAID, "com outras chaves"])
