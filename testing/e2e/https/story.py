"""From a machine and a domain to a team on HTTPS, with the commands of docs/install.md.

It stops at the first part that fails, and removes its containers, volumes and network in any case.
"""

import json
import random
import signal
import sys
import tempfile
import time
from collections.abc import Iterable
from itertools import takewhile
from pathlib import Path

sys.path[1:1] = [str(Path(__file__).resolve().parents[2] / folder) for folder in ("e2e", "interop/python")]

from checks import Checks  # noqa: E402
from documented import documented  # noqa: E402
from machine import CADDY_IMAGE, DOMAIN, HERE, HTTPS, WITH_PEBBLE, Machine  # noqa: E402
from stack import PATIENCE_S, PREBUILT, until  # noqa: E402

BUILD_PATIENCE_S = 3600
ANA = {"user": "ana", "password": "a long password"}
STRANGER = {"user": "eva", "password": "another long password"}
FROM_THE_PAGE = {"Origin": f"https://{DOMAIN}", "Content-Type": "application/json"}


def up(check: Checks, machine: Machine) -> None:
    images = {CADDY_IMAGE: str(HERE)}
    if not PREBUILT:
        images[machine.stack.image] = "."
    for image, context in images.items():
        machine.stack.run(["docker", "build", "--tag", image, context], env=machine.environment, timeout=BUILD_PATIENCE_S)

    refused = machine.attempt(f"{HTTPS} config")
    check.that("without a domain, Compose says what to set", refused.returncode != 0 and "PAPO_DOMAIN=" in refused.stderr, refused)

    commands = documented("install.md", "echo PAPO_DOMAIN=")
    commands = commands.replace("https.yml", "https.yml:pebble.yml")
    machine.run(commands.replace("chat.example.org", DOMAIN).replace("--build", "--no-build"))
    machine.trust_pebble()
    page = machine.request("/")
    check.that("the page has a certificate of the authority", b"<title>Papo</title>" in page.read(), page.status)
    check.that("browsers are told to keep to HTTPS", "Strict-Transport-Security" in page.headers, page.headers)
    target = machine.request("/", port=80).headers["Location"]
    check.that("plain HTTP leads there", target == f"https://{DOMAIN}/", target)
    check.that("no test bot runs", not machine.stack.containers("cliente_automatico"))


def settings(check: Checks, machine: Machine) -> None:
    alone = json.loads(machine.run(f"PAPO_WEB= {HTTPS} config --format=json"))["services"]
    on_top = json.loads(machine.run("PAPO_WEB= docker compose -f docker-compose.yml -f docker-compose.https.yml config --format=json"))
    check.that("the file means the same on top of docker-compose.yml", on_top["services"] == alone)
    public = [port["published"] for service in alone.values() for port in service.get("ports", []) if port.get("host_ip") != "127.0.0.1"]
    check.that("only ports 80 and 443 are open to other machines", public == ["80", "443"], public)

    for name, value, service in (
        ("PAPO_DOMAIN", f"https://{DOMAIN}/", "caddy"),
        ("PAPO_PAGE_URL", "http://192.0.2.1:8080", "caddy"),
        ("PAPO_WEB", "0.0.0.0:8080", "gateway"),
    ):
        ended = machine.attempt(f"{name}={value} {WITH_PEBBLE} run --rm --no-deps -T {service}")
        check.that(f"{name}={value} is refused by name", ended.returncode == 78 and name in ended.stderr, ended)


def refuses_strangers(check: Checks, machine: Machine) -> None:
    answer = machine.ask("login", **STRANGER)
    check.that("a login with a free name registers nobody", answer.get("reason") == "wrong_password", answer)


def administrator(check: Checks, machine: Machine) -> None:
    refuses_strangers(check, machine)
    printed = machine.run(documented("install.md", "papo setup"))
    start, _, invitation = next(word for word in printed.split() if "#convite=" in word).partition("#convite=")
    check.that("the setup link has the domain", start == f"https://{DOMAIN}/", start)
    login = machine.request("/session", json.dumps({**ANA, "invitation": invitation, "register": True, "request_id": "first"}).encode(), FROM_THE_PAGE)
    cookie = login.headers.get("Set-Cookie", "")
    check.that("the invitation lets its person in, with a secure cookie", "; Secure" in cookie, login.read())
    machine.request("/session/setup", json.dumps({"invitation": invitation}).encode(), {**FROM_THE_PAGE, "Cookie": cookie.split(";")[0]}).read()
    people = machine.run("docker compose exec broker papo people")
    check.that("that person is an administrator", any("ana" in line and "admin" in line for line in people.splitlines()), people)

    upgrade = {"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13", "Sec-WebSocket-Key": "A" * 22 + "=="}
    with machine.request("/chat", headers={**FROM_THE_PAGE, **upgrade, "Cookie": cookie.split(";")[0]}) as socket:
        check.that("the page gets its WebSocket", socket.status == 101, socket.status)


def brings(events: Iterable[bytes], words: bytes) -> bool:
    """Heartbeats keep the socket from timing out, so this has a deadline of its own."""
    deadline = time.monotonic() + PATIENCE_S
    return any(words in line for line in takewhile(lambda _: time.monotonic() < deadline, events))


def talk(check: Checks, machine: Machine) -> None:
    ana = {"Authorization": f"Bearer {machine.ask('login', **ANA)['session']}"}
    machine.ask("channel", ana, channel="lobby")
    machine.ask("join", ana, channel="lobby")
    content = random.Random(1).randbytes(12_000_000)
    file = json.load(machine.request("/api/v1/files?name=large.bin", content, ana))["file"]
    with machine.request("/api/v1/events", headers=ana) as events:
        check.that("an event stream begins", brings(events, b"ready"))
        sent = machine.ask("publish", ana, channel="lobby", message="Over HTTPS", files=[file])
        check.that("it brings a message while it is open", brings(events, b"Over HTTPS"))
    check.that("a large file comes back whole", machine.request(f"/api/v1/files/{file}", headers=ana).read() == content)
    links = [sent["url"], machine.ask("file", ana, file=file)["url"]]
    check.that("links to messages and files have the domain", all(link.startswith(f"https://{DOMAIN}/") for link in links), links)


def plain_commands(check: Checks, machine: Machine) -> None:
    """Somebody who has started the chat with `-f` has no COMPOSE_FILE."""
    machine.run("sed -i /^COMPOSE_FILE=/d .env")
    before = [container.id for container in machine.stack.containers()]
    machine.run("docker compose up --no-build -d --wait")
    check.that("a plain `up` replaces no container", [container.id for container in machine.stack.containers()] == before)

    machine.run("PAPO_DOMAIN= docker compose up --no-build --no-deps -d --wait gateway")
    answer = machine.request("/hooks/a-secret-token", b"{}")
    check.that("a gateway without the domain is not on the internet", answer.status == 502 and b"PAPO_DOMAIN" in answer.read(), answer.status)
    log = machine.run(f"{WITH_PEBBLE} logs caddy")
    check.that("Caddy logs no token", "a-secret-token" not in log, log)

    machine.run("echo PAPO_LOGINS_PER_ADDRESS=1 >> .env && docker compose up --no-build -d --wait")
    refuses_strangers(check, machine)


def visitors(check: Checks, machine: Machine) -> None:
    """With one login a second, a shared allowance would refuse the second visitor right after the first."""
    neighbour = machine.stack.containers("pebble")[0].id
    login = ["curl", "-sk", "-o/dev/null", "-w%{http_code}", "-d", json.dumps(STRANGER), f"https://{DOMAIN}/api/v1/login"]

    def status() -> int:
        return machine.request("/api/v1/login", json.dumps(STRANGER).encode()).status

    until("one visitor may log in", lambda: status() != 429)
    until("that visitor has used up their logins", lambda: status() == 429)
    other = machine.stack.docker("exec", neighbour, *login)
    check.that("another visitor is still answered", other == "401", other)


def certificate(check: Checks, machine: Machine) -> None:
    def served() -> bytes | None:
        try:
            with machine.connect() as connection:
                return connection.getpeercert(binary_form=True)
        except OSError:
            return None

    before = served()
    machine.run(f"{WITH_PEBBLE} rm --stop --force --volumes caddy && {WITH_PEBBLE} up --no-deps -d caddy")
    check.that("a new container of Caddy has the same certificate", until("Caddy answers", served) == before)


def main() -> None:
    # The containers must also be removed after a signal to stop.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("told to stop"))
    check = Checks()
    with tempfile.TemporaryDirectory() as folder:
        machine = Machine(folder)
        try:
            for part in (up, settings, administrator, talk, plain_commands, visitors, certificate):
                check.part(part.__name__, part, machine)
                if check.failed:
                    print(machine.attempt(f"{WITH_PEBBLE} logs --tail=30").stdout)
                    break
        finally:
            machine.run(f"PAPO_DOMAIN={DOMAIN} {WITH_PEBBLE} down --volumes --remove-orphans")
    check.exit("HTTPS on Compose")


if __name__ == "__main__":
    main()
