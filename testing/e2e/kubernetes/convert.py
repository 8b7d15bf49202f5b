"""Release 3e71388, with its own chart and image, is converted, put back, and converted again (CHANGELOG.md).

One line a check; exit code 1 if any failed.
"""

import json
import os
import signal
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / "testing" / "interop" / "python"), str(ROOT / "testing" / "e2e")]

from checks import Checks  # noqa: E402
from documented import documented  # noqa: E402
from kubernetes import story  # noqa: E402
from kubernetes.cluster import provide_image  # noqa: E402
from kubernetes.keys import await_rotation  # noqa: E402
from kubernetes.operations import ready  # noqa: E402
from stack import until  # noqa: E402

FIRST = "3e71388"
OLDEST_SERVED = 5
OLD, NEW = "papo:e2e-first", story.IMAGE
SERVIDORES = [f"papo-servidor-{number}" for number in range(story.COMPONENTS["servidor"])]


class Scene(story.Scene):
    def __init__(self, folder):
        super().__init__()
        self.folder = folder
        self.said = []

    def follow(self, page, words):
        """Runs a block of the docs in the release's namespace."""
        script = documented(page, words).replace("REVISION", "1")
        tools = [f'{tool}() {{ command {tool} --namespace={self.release.namespace} "$@"; }}' for tool in ("kubectl", "helm")]
        self.release.run("bash", "-ec", "\n".join([f"cd {self.folder}", *tools, script]), timeout=600)

    def cliente(self, user, lines):
        """The name is taken at the first call, so later ones work only with its login."""
        return self.release.kubectl("exec", "-i", "deploy/papo-cliente", "--", "cliente", f"--user={user}", "--channel=cozinha", stdin=lines)

    def talk(self):
        for user in ("ana", "bia"):
            self.said.append(f"{user} diz {len(self.said)}")
            self.cliente(user, f"{self.said[-1]}\n")

    def papo(self, *arguments):
        return self.release.kubectl("exec", SERVIDORES[0], "--", "papo", *arguments)

    def stored(self, pod):
        """The messages of a servidor. The old `papo export` writes only directories."""
        script = "cd $(mktemp -d) && papo export . --from=127.0.0.1:5570 >&2 && cat messages.jsonl"
        return [json.loads(line)["message"] for line in self.release.kubectl("exec", pod, "--", "sh", "-c", script).splitlines()]

    def wait_for(self, image):
        def images():
            return {pod["spec"]["containers"][0]["image"] for pod in self.release.pods()}

        until(f"every pod runs {image}", lambda: images() == {image}, images, patience_s=300)
        until("all servidores answer", lambda: len(ready(self.release)) == len(SERVIDORES) and self.release.status()["healthy"])


def nothing_is_lost(check, scene, when):
    # This fails unless the logins of ana and bia still work.
    scene.talk()

    def stored():
        return [scene.stored(pod) for pod in SERVIDORES]

    until("all servidores have the last message", lambda: all(scene.said[-1] in one for one in stored()), stored)
    check.that(f"{when}: every servidor has all {len(scene.said)} messages, once", stored() == [scene.said] * len(SERVIDORES), stored())


def install(check, scene):
    release, source = scene.release, f"{scene.folder}/source"
    release.create_namespace()
    provide_image(NEW, ".", os.environ.get("E2E_IMAGE"))
    release.run("git", "archive", "--prefix=source/", f"--output={source}.tar", FIRST)
    release.run("tar", "-xf", f"{source}.tar", "-C", scene.folder)
    provide_image(OLD, source, os.environ.get("E2E_FIRST_IMAGE"))
    values = story.values(scene, **{"image.tag": OLD.split(":")[1], "drillHooks.enabled": "false"})
    if story.PREBUILT:
        # An unoptimised referencia maps more code than the limit of that chart could cache.
        values = [*values, "--set=referencia.resources.limits.memory=64Mi"]
    release.helm("install", release.name, f"{source}/{story.CHART}", *values, "--wait", "--timeout=5m", timeout=400)
    scene.wait_for(OLD)
    scene.talk()
    scene.said.append("só para bia")
    scene.cliente("ana", f"/msg bia {scene.said[-1]}\n")
    nothing_is_lost(check, scene, f"on {FIRST}")


def convert(check, scene):
    release = scene.release
    scene.follow("../CHANGELOG.md", "> logins.tar")
    notes = release.helm("upgrade", release.name, story.CHART, "--reset-then-reuse-values", f"--set=image.tag={NEW.split(':')[1]}")
    check.that("the notes of helm upgrade name the step that is left", "ONE STEP IS LEFT" in notes, notes)
    scene.follow("../CHANGELOG.md", "kubectl delete pods")
    scene.wait_for(NEW)
    until("the chat has raised its version by itself", lambda: release.status().get("cluster_version") == OLDEST_SERVED, release.status)
    nothing_is_lost(check, scene, "converted")


def go_back(check, scene):
    scene.follow("../CHANGELOG.md", "kubectl debug")
    scene.wait_for(OLD)
    # What was said since the conversion is gone.
    del scene.said[-2:]
    nothing_is_lost(check, scene, f"back on {FIRST}")


def finish(check, scene):
    state = json.loads(scene.papo("upgrade", "finish", "--json"))
    check.that("papo upgrade finish", state["finished"], state)
    scene.follow("../CHANGELOG.md", "rm -rf /data/original")
    left = [scene.release.kubectl("exec", pod, "--", "find", "/data", "-name", "original-*") for pod in SERVIDORES]
    check.that("the originals are deleted", not any(left), left)
    scene.follow("security.md", "cronjob/papo-rotate-keys")
    await_rotation(scene.release)
    scene.wait_for(NEW)
    nothing_is_lost(check, scene, "with other keys")


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("told to stop"))
    os.chdir(ROOT)
    parts = {"install": install, "convert": convert, "go back": go_back, "convert again": convert, "finish": finish}
    with tempfile.TemporaryDirectory() as folder:
        check, scene = Checks(), Scene(folder)
        try:
            for name, run in parts.items():
                check.part(name, run, scene)
                if check.failed:
                    story.show_state(scene)
                    break
        finally:
            check.part("down", story.nothing_stays, scene)
    check.exit(f"conversion of {FIRST} with Helm")


if __name__ == "__main__":
    main()
