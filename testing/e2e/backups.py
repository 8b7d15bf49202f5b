"""Backups on Compose: the profile makes them, and one restores a chat whose disks are gone."""

import json
import subprocess

from stack import PATIENCE_S, until

OFTEN = {"COMPOSE_PROFILES": "backup", "PAPO_BACKUP_EVERY": "2s", "PAPO_BACKUP_KEEP": "2"}


def texts(backup):
    """The messages of a backup, in order."""
    records = map(json.loads, backup.splitlines())
    return [record["message"] for record in records if record.get("service") in ("publish", "message")]


def back_up_and_restore(check, scene):
    stack = scene.stack
    before = texts(stack.compose("exec", "-T", "broker", "papo", "export", "-"))
    stack.compose("up", "-d", "--no-deps", "backup", env=OFTEN)
    seen = set()

    def files():
        names = {name for name in stack.compose("exec", "-T", "backup", "ls", "/backups").split() if name.endswith(".jsonl")}
        seen.update(names)
        return names

    until("of three backups, two are kept", lambda: len(files()) == 2 and len(seen) > 2, lambda: stack.compose("logs", "backup"))
    # Docker itself asks only once a minute.
    _, *health_check = stack.containers("backup")[0].details["Config"]["Healthcheck"]["Test"]
    said = stack.compose("exec", "-T", "backup", *health_check)
    check.that("the profile backup keeps the newest backups, and passes its health check", "/backups/chat-" in said, said)

    stack.compose("down", env=OFTEN)
    stack.docker("volume", "rm", f"{stack.project}_servidor")
    backup = stack.compose("run", "--rm", "--no-deps", "-T", "backup", "papo", "backup", "/backups", "--latest")
    stack.compose("up", "-d")
    scene.servidores.wait_until_whole()
    command = ["docker", "compose", "exec", "-T", "broker", "papo", "import", "-"]
    ended = subprocess.run(command, env=stack.env(), input=backup, capture_output=True, text=True, timeout=PATIENCE_S)
    check.that("the newest one is imported after the disks were deleted", ended.returncode == 0, ended.stderr)
    scene.servidores.wait_until_level()
    after = texts(stack.compose("exec", "-T", "broker", "papo", "export", "-"))
    check.that(f"and all {len(before)} messages are back", before and after == before, len(after))
