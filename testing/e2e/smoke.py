"""The shortest story on Compose: start, post, kill the coordinator, post, read, open the page, and set up the chat.

It stops at the first part that fails, and removes its containers, volumes and network in any case.
"""

import json
import signal
import subprocess
import sys
import urllib.error
import urllib.request
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "interop" / "python"))

import story  # noqa: E402
from checks import Checks  # noqa: E402
from conversation import AFTER, BEFORE, PATIENCE_S, enter, post, read_both  # noqa: E402
from stack import until  # noqa: E402


def up(check, scene):
    scene.stack.compose("up", "--build" if story.BUILDS else "--no-build", "-d", "--wait", timeout=story.BUILD_PATIENCE_S)
    scene.servidores.wait_until_whole()
    services = {container.service for container in scene.stack.containers()}
    check.that("docker compose up -d --wait starts every service", services == set(story.SERVICES), services)


def log_in(scene, name):
    terminal = scene.terminal("docker", "compose", "exec", "cliente", "cliente")
    terminal.expect("login> ", PATIENCE_S)
    enter(terminal, f"login {name}", f"você entrou como {name}")
    return terminal


def failover(check, scene):
    ana = log_in(scene, "ana")
    enter(ana, "canal cozinha", "cozinha foi criado")
    post(check, ana, BEFORE)
    killed, container = scene.servidores.coordinator()
    scene.stack.kill(container)
    post(check, ana, AFTER)
    successor, _ = scene.servidores.coordinator()
    check.that(f"{successor} has taken over from {killed}", successor != killed)
    read_both(check, log_in(scene, "bia"))


def page(check, scene):
    port = scene.stack.containers("gateway")[0].host_port(8080)
    with urllib.request.urlopen(f"http://127.0.0.1:{port}", timeout=PATIENCE_S) as answer:
        text = answer.read().decode()
    check.that("the page answers", "<title>Papo</title>" in text, text)


def closed(check, scene):
    stack = scene.stack
    port = stack.containers("gateway")[0].host_port(8080)

    def call(service, keys, session="none"):
        headers = {"content-type": "application/json", "authorization": f"Bearer {session}"}
        request = urllib.request.Request(f"http://127.0.0.1:{port}/api/v1/{service}", json.dumps(keys).encode(), headers)
        try:
            return json.load(urllib.request.urlopen(request, timeout=PATIENCE_S))
        except urllib.error.HTTPError as refusal:
            return json.load(refusal)

    invitation = stack.compose("exec", "-T", "broker", "papo", "setup").strip().rsplit("#convite=")[-1]
    session = call("login", {"user": "chefe", "password": "um bom segredo", "invitation": invitation})["session"]
    call("setup", {"invitation": invitation}, session)
    refusal = call("login", {"user": "eva", "password": "um bom segredo", "register": True})
    check.that("after the setup, a browser needs an invitation", refusal.get("reason") == "invitation_required", refusal)

    command = "docker compose exec -T cliente env -u PAPO_KEYS -u PAPO_STATE cliente --user=eva --channel=cozinha".split()
    ended = subprocess.run(command, env=stack.env(), input="", capture_output=True, text=True, timeout=PATIENCE_S)
    is_refused = ended.returncode != 0 and BEFORE not in ended.stdout and "--keys" in ended.stdout + ended.stderr
    check.that("a client without a key is told the remedy, and reads nothing", is_refused, ended)

    caio = scene.terminal("docker", "compose", "run", "--rm", "--no-deps", "cliente")
    caio.expect("login> ", PATIENCE_S)
    enter(caio, "login caio", "você entrou como caio")
    read_both(check, caio)
    stack.compose("up", "-d", "--no-deps", "--scale=cliente_automatico=2", "cliente_automatico", env={"PAPO_RATE": "5"})
    until("the test bots talk", lambda: " diz " in json.dumps(call("history", {"channel": "geral"}, session)))


def main():
    # The containers must also be removed after a signal to stop.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("told to stop"))
    check, scene = Checks(), story.Scene()
    try:
        for part in (up, failover, page, closed):
            check.part(part.__name__, part, scene)
            if check.failed:
                story.show_logs(scene)
                break
    finally:
        scene.close()
        check.part("down", story.nothing_stays, scene)
    check.exit("smoke test on Compose")


if __name__ == "__main__":
    main()
