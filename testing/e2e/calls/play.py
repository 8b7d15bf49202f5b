"""Installs a chat with calls, and lets three browsers talk in it while its servers are killed, upgraded and restarted.

usage: play.py compose|helm

The browsers' story (testing/web/run calls-deployed) runs this program again for each fault, and adds the chat's name and the fault's.
"""

import os
import secrets
import shlex
import signal
import subprocess
import sys
from pathlib import Path

sys.path[1:1] = [str(Path(__file__).resolve().parents[2] / folder) for folder in ("e2e", "interop/python")]

import images  # noqa: E402
from checks import Checks  # noqa: E402
from on_compose import OnCompose  # noqa: E402
from on_helm import OnHelm  # noqa: E402

Chat = OnCompose | OnHelm
PLATFORMS = {"compose": OnCompose, "helm": OnHelm}


def upgrade(chat: Chat) -> None:
    started = chat.livekit_start()
    secret = chat.secret()
    chat.upgrade()
    assert chat.livekit_start() == started, "the upgrade has restarted LiveKit"
    assert chat.secret() == secret, "the upgrade has changed the secret"


def inject(platform: str, name: str, fault: str) -> None:
    chat = PLATFORMS[platform](name)
    actions = {
        # The link of `papo setup` makes no administrator by a login alone.
        "setup-link": lambda: print(f"{os.environ['E2E_URL']}/#convite={chat.invite_admin()}"),
        "kill-coordinator": chat.kill_coordinator,
        "kill-gateway": chat.kill_gateway,
        "restart-livekit": chat.restart_livekit,
        "upgrade": lambda: upgrade(chat),
    }
    actions[fault]()


def talk(check: Checks, chat: Chat, fault_command: str) -> None:
    settings = {"E2E_URL": chat.install(), "E2E_FAULT": fault_command}
    ended = subprocess.run(["testing/web/run", "calls-deployed"], env=os.environ | settings, check=False)
    check.that("the browsers' story passes", ended.returncode == 0, ended.returncode)


def play(platform: str) -> None:
    # The chat must also be removed after a signal to stop.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("told to stop"))
    check = Checks()
    images.build()
    name = f"papo-e2e-{secrets.token_hex(3)}"
    chat = PLATFORMS[platform](name)
    try:
        check.part("talk", talk, chat, shlex.join([sys.executable, __file__, platform, name]))
        if check.failed:
            print(chat.logs())
    finally:
        chat.remove()
    check.exit(f"calls with {platform}")


if __name__ == "__main__":
    if len(sys.argv) == 2:
        play(sys.argv[1])
    else:
        inject(*sys.argv[1:])
