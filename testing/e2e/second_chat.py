"""A second chat on the same machine, from a copy of the Compose file in another folder, as docs/install.md says, or by mistake."""

import json
import shutil
import subprocess
import tempfile
from pathlib import Path

from archives import UP, ask, new_key, papo, status
from backups import texts
from checks import Checks
from documented import documented
from stack import PATIENCE_S, Stack, until

COMPOSE_FILE = Path(__file__).resolve().parents[2] / "docker-compose.yml"
EXPORT = ("exec", "-T", "broker", "papo", "export", "-")


def a_second_chat_leaves_the_first_alone(check: Checks, first: Stack) -> None:
    containers, messages = [container.id for container in first.containers()], texts(first.compose(*EXPORT))
    name = f"{first.project}-second"
    plain = {key: value for key, value in first.environment.items() if not key.startswith(("COMPOSE_", "PAPO_"))}
    # The image that is built already, and any free port.
    reused = {**plain, "PAPO_IMAGE": first.image, "PAPO_WEB": "127.0.0.1:"}

    with tempfile.TemporaryDirectory() as parent:
        folder = f"{parent}/{name}"
        Path(folder).mkdir()
        shutil.copy(COMPOSE_FILE, folder)

        def compose(*arguments: str, env: dict[str, str] = reused) -> str:
            return first.run(["docker", "compose", "--project-directory", folder, *arguments], env=env, timeout=PATIENCE_S)

        def claims(settings: dict[str, str]) -> set[str]:
            """The names and ports that the folder's chat would take on this machine."""
            config = json.loads(compose("config", "--format=json", env=plain | settings))
            gateway = config["services"]["gateway"]
            volumes = [volume["name"] for volume in config["volumes"].values()]
            return {f"project {config['name']}", f"image {gateway['image']}", f"port {gateway['ports'][0]['published']}", *volumes}

        usual = claims({"COMPOSE_PROJECT_NAME": "papo"})
        check.that("with COMPOSE_PROJECT_NAME=papo, any folder has the volumes of earlier releases", {"papo_servidor", "papo_keys"} <= usual, usual)
        (recipe,) = [line for line in documented("install.md", "PAPO_IMAGE").splitlines() if ".env" in line]
        first.run(["bash", "-ec", f'cd "$0"; {recipe.replace("papo2", name)}', folder], env=plain, timeout=PATIENCE_S)
        own = claims({})
        # Otherwise `down -v` below could delete a real chat of this machine.
        assert f"project {name}" in own, own
        check.that("with the documented .env, it shares no name, image, port or volume", not own & usual, own & usual)

        try:
            compose("up", "--no-build", "-d", "--wait")
            check.that("the second chat starts empty", messages and not texts(compose(*EXPORT)), len(messages))
        finally:
            compose("down", "-v")

    now = [container.id for container in first.containers()]
    check.that("after its down -v, the first has the same containers", now == containers, (containers, now))
    check.that("and all of its messages", texts(first.compose(*EXPORT)) == messages)


def forgetting_the_name_damages_nothing(check: Checks) -> None:
    """After an upgrade without COMPOSE_PROJECT_NAME, the same settings start another project."""
    real, other = Stack(), Stack()
    with real.host_folder() as data, real.host_folder() as archive:
        settings = {"COMPOSE_PROFILES": "archive", "PAPO_ARCHIVE_DIR": str(archive), "PAPO_SERVIDOR_DIR": str(data), "PAPO_ARCHIVE_TO": ""}
        try:
            settings["PAPO_ARCHIVE_KEY"] = new_key(real)
            for stack in (real, other):
                stack.environment |= settings
            start_another_project(check, real, other)
        finally:
            for stack in (other, real):
                # Compose removes only the volumes that its present settings use.
                stack.compose("down", "-v", env={"PAPO_SERVIDOR_DIR": ""})


def start_another_project(check: Checks, real: Stack, other: Stack) -> None:
    real.compose(*UP)
    session = ask(real, "login", user="ana", password="a long password")["session"]
    ask(real, "channel", session, channel="lobby")

    def say(text: str) -> None:
        index = ask(real, "publish", session, channel="lobby", message=text)["index"]
        until("the archive has the message", lambda: (status(real)["archive"] or {}).get("index", 0) >= index)

    say("before")
    real.compose(*UP)
    ended = subprocess.run(["docker", "compose", *UP], env=other.env(), capture_output=True, timeout=PATIENCE_S)
    said, states = other.compose("logs", "keys"), {container.state for container in other.containers()}
    refused = ended.returncode != 0 and states == {"created"} and "COMPOSE_PROJECT_NAME=papo" in said
    check.that("nothing starts on the PAPO_SERVIDOR_DIR of a running chat, and the log names the remedy", refused, (states, said))

    other.compose("up", "--no-build", "-d", env={"PAPO_SERVIDOR_DIR": ""})
    until("the archiver of the empty chat gives up", lambda: other.containers("archive")[0].restarts > 0)
    other.compose("down", "-v")

    real.compose("down")
    other.compose(*UP)
    found = texts(papo(other, "export", "-"))
    check.that("once the chat is down, the other project runs it from that folder", found == ["before"], found)
    other.compose("down", "-v")

    real.compose(*UP)
    say("after")
    found, checked = texts(papo(real, "export", "-")), real.compose("exec", "-T", "archive", "papo", "restore", "/archive", "--check")
    check.that("with its name, the chat is whole, and so is its archive", found == ["before", "after"] and "can be restored" in checked, found)
