"""Drills on an install that a team has set up: they run there, and leave nothing behind, also when one of them dies."""

import contextlib
import http.client
import json
import subprocess

from conversation import enter
from stack import until

from kubernetes.cluster import Release, drill_program
from kubernetes.page import Page

CHART = "helm/papo"
SECRET = "um bom segredo"


def papo(release: Release, *arguments: str) -> str:
    printed: str = release.kubectl("exec", "papo-servidor-0", "--", "papo", *arguments)
    return printed


def set_up(scene, release: Release) -> None:
    """Makes the first administrator with an invitation, in the chart's terminal."""
    invitation = papo(release, "invite", "--admin").strip().rsplit("#convite=")[-1]
    ana = scene.terminal("kubectl", "--namespace", release.namespace, "attach", "-it", "deploy/papo-cliente")
    ana.type(f"login {invitation}")
    ana.expect("Isso é um convite")
    ana.type("login ana")
    ana.expect("Nova senha para ana: ")
    ana.type(SECRET)
    ana.expect("A mesma, outra vez: ")
    ana.type(SECRET)
    ana.expect("você entrou como ana")
    ana.type("canal cozinha")
    ana.expect("cozinha foi criado")
    ana.close()


def closed(check, scene, release: Release) -> None:
    """The chat has closed by itself."""
    request = json.dumps({"user": "eva", "password": SECRET, "register": True})
    with contextlib.closing(Page(release)) as page:
        page.connect()
        connection = http.client.HTTPConnection("127.0.0.1", page.port, timeout=30)
        connection.request("POST", "/api/v1/login", request, {"content-type": "application/json"})
        refusal = json.load(connection.getresponse())
    check.that("a browser needs an invitation", refusal.get("reason") == "invitation_required", refusal)

    bia = scene.terminal("kubectl", "--namespace", release.namespace, "exec", "-it", "deploy/papo-cliente", "--", "cliente")
    bia.expect("login> ")
    enter(bia, "login bia", "Nova senha para bia: ")
    enter(bia, SECRET, "A mesma, outra vez: ")
    enter(bia, SECRET, "você entrou como bia")
    bia.close()


def helm_test(check, release: Release, where: str) -> None:
    before = contents(release)
    ended = release.helm("test", release.name, check=False)
    check.that(f"helm test passes {where}", ended.returncode == 0 and contents(release) == before, ended)


def contents(release: Release) -> tuple[str, list[str]]:
    """The people, and the names of all channels. A backup has the private ones too."""
    records = map(json.loads, papo(release, "export", "-").splitlines())
    return papo(release, "people"), [record["channel"] for record in records if record.get("service") == "channel"]


def journal(release: Release) -> str:
    stored: str = release.kubectl("get", "configmap/papo-drill-journal", "--ignore-not-found", "--output=jsonpath={.data.journal\\.json}")
    return stored


def drills(check, release: Release, lenient: list[str]) -> None:
    before = contents(release)

    def command(*arguments: str) -> list[str]:
        return [drill_program(), *arguments, "--yes", f"--namespace={release.namespace}"]

    def run(*arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(command(*arguments), env=release.environment, timeout=1200, capture_output=True, text=True)

    load = ("--rate=20", *lenient)
    ended = run("run", "leader-kill", "scale-bots", "--duration=2s", *load)
    check.that("drills pass in a team's chat", ended.returncode == 0, ended)
    check.that("and leave no bot, no channel and no journal", contents(release) == before and not journal(release), contents(release))

    for how, status in (("terminate", 2), ("kill", -9)):
        with subprocess.Popen(command("run", "control-none", "--duration=10m", *load), env=release.environment) as drill:
            try:
                until("the drill's bots talk", lambda: papo(release, "export", "-").count(" diz ") > 150)
            finally:
                getattr(drill, how)()
        check.that(f"{how}: the drill ends with {status}", drill.returncode == status, drill.returncode)
        if how == "kill":
            check.that("a dead drill leaves its journal, without tokens", "drill-" in journal(release) and "papo_" not in journal(release))
            ended = run("undo")
            check.that("drill undo names the bots, and succeeds", ended.returncode == 0 and "the bots drill-" in ended.stdout, ended)
        check.that(f"{how}: nothing is left", contents(release) == before and not journal(release), contents(release))
        until("the bots' private messages are erased", lambda: " diz " not in papo(release, "export", "-"))


def story(check, scene, values: list[str], lenient: list[str]) -> None:
    release = Release()
    release.create_namespace()
    try:
        release.helm("install", release.name, CHART, *values, "--wait", "--timeout=5m", timeout=400)
        until("somebody coordinates", lambda: release.status()["healthy"])
        set_up(scene, release)
        closed(check, scene, release)
        helm_test(check, release, "after the setup")
        invite = "--set=servidor.settings.registration=invite"
        release.helm("upgrade", release.name, CHART, *values, invite, "--wait", "--timeout=5m", timeout=400)
        until("somebody coordinates", lambda: release.status()["healthy"])
        helm_test(check, release, "where invitations are required")
        drills(check, release, lenient)
    finally:
        release.delete_namespace()
