"""Backups on Compose: the profile makes them, and one restores a chat whose disks are gone."""

import json
import subprocess

from stack import PATIENCE_S, until

OFTEN = {"COMPOSE_PROFILES": "backup", "PAPO_BACKUP_EVERY": "2s", "PAPO_BACKUP_KEEP": "2"}
RUN = ("run", "--rm", "--no-deps", "-T", "backup")


def texts(backup):
    """The messages of a backup, in order."""
    records = map(json.loads, backup.splitlines())
    return [record["message"] for record in records if record.get("service") in ("publish", "message")]


def back_up_and_restore(check, scene):
    stack = scene.stack
    ended = subprocess.run(["docker", "compose", *RUN], env=stack.env(), capture_output=True, text=True, timeout=PATIENCE_S)
    check.that("backups need a folder of the host or a bucket", ended.returncode != 0 and "PAPO_BACKUP_DIR" in ended.stderr, ended.stderr)
    with stack.host_folder() as folder:
        stack.environment["PAPO_BACKUP_DIR"] = str(folder)
        try:
            newest = story(check, scene)
        finally:
            del stack.environment["PAPO_BACKUP_DIR"]
        # Releases up to 0.5.0 wrote to this volume.
        volumes = (f"--volume={folder}:/folder", f"--volume={stack.project}_backups:/backups")
        stack.docker("run", "--rm", *volumes, stack.image, "sh", "-c", "cp /folder/*.jsonl /backups")
        for place, settings in (("/backups", {}), ("/old-backups", {"PAPO_BACKUP_DIR": str(folder)})):
            found = stack.compose(*RUN, "papo", "backup", place, "--latest", env=settings)
            check.that(f"the backups of an earlier release can be read in {place}", found == newest)


def story(check, scene):
    """Returns the newest backup."""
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
    backup = stack.compose(*RUN, "papo", "backup", "/backups", "--latest")
    stack.compose("up", "-d")
    scene.servidores.wait_until_whole()
    command = ["docker", "compose", "exec", "-T", "broker", "papo", "import", "-"]
    ended = subprocess.run(command, env=stack.env(), input=backup, capture_output=True, text=True, timeout=PATIENCE_S)
    check.that("the newest one is imported after the disks were deleted", ended.returncode == 0, ended.stderr)
    scene.servidores.wait_until_level()
    after = texts(stack.compose("exec", "-T", "broker", "papo", "export", "-"))
    check.that(f"and all {len(before)} messages are back", before and after == before, len(after))
    return backup
