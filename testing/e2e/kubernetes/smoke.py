"""The shortest story with Helm: install, attach, post, let a drill kill the coordinator, post, read, and open the page.

It installs the trial of docs/kubernetes.md, or with E2E_VALUES=defaults the chart's defaults.
It stops at the first part that fails, and deletes its namespace in any case.
"""

import http.client
import os
import shlex
import signal
import socket
import subprocess
import sys
import urllib.request
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / "testing" / "interop" / "python"), str(ROOT / "testing" / "e2e")]

from backups import texts  # noqa: E402
from checks import Checks  # noqa: E402
from conversation import AFTER, BEFORE, PATIENCE_S, enter, post, read_both  # noqa: E402
from documented import documented  # noqa: E402
from kubernetes import story  # noqa: E402
from kubernetes.cluster import provide_image  # noqa: E402
from stack import until  # noqa: E402

VALUES = os.environ.get("E2E_VALUES") or "trial"
POD_SECURITY = {"trial": "baseline", "defaults": "restricted"}

NO_VERDICT = (2, 3)
"""The exit codes of a drill that could not judge or start, as on a machine that stalls. A broken promise has code 1."""
DRILL_ATTEMPTS = 3


def trial_command(words):
    """The line of the documented trial that has these words."""
    (line,) = [line for line in documented("kubernetes.md", "kind create cluster").splitlines() if words in line]
    return line


def image(check, scene):
    provide_image(story.IMAGE, ".", os.environ.get("E2E_IMAGE"))


def install(check, scene):
    release = scene.release
    release.create_namespace(POD_SECURITY[VALUES])
    command = trial_command("helm install") if VALUES == "trial" else f"helm install papo {story.CHART} --wait"
    repository, tag = story.IMAGE.split(":")
    flags = [f"--set=image.repository={repository},image.tag={tag}", f"--timeout={PATIENCE_S}s"]
    flags += [f"--set={key}={value}" for key, value in story.UNOPTIMISED.items()]
    release.helm(*shlex.split(command)[1:], *flags, timeout=2 * PATIENCE_S)
    until("the chat is healthy", lambda: release.status()["healthy"], release.status, PATIENCE_S)
    policies = len(release.objects("networkpolicies"))
    check.that(f"{command}: the chat runs, with {policies} network policies", (policies > 0) == (VALUES == "defaults"))


def kill_coordinator(check, release):
    # The simulator judges how long a failover takes, so the drill may accept any pause here.
    limits = [f"--{name}={PATIENCE_S}s" for name in ("pause", "coordinator", "patience")]
    for _ in range(DRILL_ATTEMPTS):
        with story.Reports("leader-kill") as reports:
            code = story.drill(release, reports, "run", "leader-kill", "--seed=1", "--rate=30", *limits, timeout=3 * PATIENCE_S)
        if code not in NO_VERDICT:
            break
        print(f"      the drill came to no verdict (exit code {code})", flush=True)
    check.that("drill run leader-kill passes", code == 0, f"exit code {code}")


def failover(check, scene):
    release = scene.release
    ana = scene.terminal("kubectl", "--namespace", release.namespace, "attach", "-it", "deploy/papo-cliente")
    enter(ana, "login ana", "Nova senha para ana: ")
    enter(ana, story.SECRET, "A mesma, outra vez: ")
    enter(ana, story.SECRET, "você entrou como ana")
    enter(ana, "canal cozinha", "cozinha foi criado")
    post(check, ana, BEFORE)
    kill_coordinator(check, release)
    post(check, ana, AFTER)
    read_both(check, ana)


def stored(check, scene):
    def messages(pod):
        ended = scene.release.kubectl("exec", pod, "--", "papo", "export", "-", "--from=127.0.0.1:5570", check=False)
        found = [text for text in texts(ended.stdout) if text in (BEFORE, AFTER)] if ended.returncode == 0 else []
        return found if AFTER in found else None

    for number in range(story.COMPONENTS["servidor"]):
        pod = f"papo-servidor-{number}"
        found = until(f"{pod} has the last message", lambda pod=pod: messages(pod), patience_s=PATIENCE_S)
        check.that(f"{pod} has each message once", found == [BEFORE, AFTER], found)


def page(check, scene):
    release = scene.release
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]

    def answers():
        try:
            with urllib.request.urlopen(f"http://127.0.0.1:{port}", timeout=30) as answer:
                return b"<title>Papo</title>" in answer.read()
        except (OSError, http.client.HTTPException):
            return False

    loop = trial_command("port-forward").replace("kubectl", f"kubectl -n {release.namespace}")
    notes = release.helm("get", "notes", release.name)
    check.that("the notes have the port-forward of the manual", loop in notes, notes)
    command = ["sh", "-c", loop.replace(" 8080:", f" {port}:")]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True) as shell:
        try:
            until("the page answers", answers, patience_s=PATIENCE_S)
            release.kubectl("delete", "pods", "--selector=app.kubernetes.io/component=gateway", timeout=PATIENCE_S)
            until("the page answers again", answers, patience_s=PATIENCE_S)
            check.that("the page answers through it, also after all gateways were deleted", True)
        finally:
            os.killpg(shell.pid, signal.SIGKILL)


def down(check, scene):
    scene.release.kubectl("delete", "namespace", scene.release.namespace, "--ignore-not-found", timeout=PATIENCE_S)


def main():
    if VALUES not in POD_SECURITY:
        sys.exit(f"E2E_VALUES must be trial or defaults, not {VALUES}")
    # The namespace must also be deleted after a signal to stop.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("told to stop"))
    os.chdir(ROOT)
    check, scene = Checks(), story.Scene()
    try:
        for part in (image, install, failover, stored, page):
            check.part(part.__name__, part, scene)
            if check.failed:
                story.show_state(scene)
                print(scene.release.drill_status().stdout)
                break
    finally:
        scene.close()
        check.part("down", down, scene)
    check.exit(f"smoke test with Helm ({VALUES})")


if __name__ == "__main__":
    main()
