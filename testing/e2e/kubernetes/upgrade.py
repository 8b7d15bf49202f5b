"""The previous release, with its own chart and image, is upgraded to this one, rolled back, upgraded and finished.

Its bots, its terminal client and its page talk all the while, and each release reads the threads, edits and files of the one before.
One line a check; exit code 1 if any failed.
"""

import json
import os
import signal
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / "testing" / "interop" / "python"), str(ROOT / "testing" / "e2e")]

from backups import texts  # noqa: E402
from checks import Checks  # noqa: E402
from kubernetes import story  # noqa: E402
from kubernetes.bots import Bots  # noqa: E402
from kubernetes.cluster import provide_image  # noqa: E402
from kubernetes.page import Page  # noqa: E402
from kubernetes.threads import Threads  # noqa: E402
from stack import until  # noqa: E402

PREVIOUS = "2339d91"
PREVIOUS_RELEASE, PREVIOUS_CLUSTER_VERSION = "0.5.0", 5
OLD, NEW = "papo:e2e-previous", story.IMAGE
CHANNEL = "cozinha"


class Scene(story.Scene):
    def __init__(self):
        super().__init__()
        self.page = Page(self.release)
        self.threads = Threads(self.page.port)
        self.bots = None
        self.ana = None
        self.said = []
        self.wrong_views = []

    def talk(self):
        """The terminal and the page each say something, and see what the other said."""
        question, answer = f"pergunta {len(self.said)}?", f"resposta {len(self.said)}!"
        self.said += [question, answer]
        self.ana.type(question)
        until(f"the page shows {question}", lambda: question in self.page.shown, lambda: self.page.shown[-3:])
        self.page.say(answer)
        self.ana.expect(f"bia: {answer}", within_s=120)
        until(f"the page shows {answer}", lambda: answer in self.page.shown, lambda: self.page.shown[-3:])
        # The page keeps elements only for the newest messages, so it is compared after each round.
        shown = self.page.shown
        if shown != self.said[-len(shown) :]:
            self.wrong_views.append(shown)

    def helm(self, *arguments):
        """Runs Helm while people talk, and returns what it printed."""
        with ThreadPoolExecutor() as pool:
            helm = pool.submit(self.release.helm, *arguments, "--wait", "--timeout=5m", timeout=400)
            while not wait([helm], timeout=2).done:
                self.talk()
        return helm.result()

    def papo(self, *arguments):
        return self.release.kubectl("exec", "papo-servidor-0", "--", "papo", *arguments)

    def wait_for(self, image):
        def images():
            return {pod["spec"]["containers"][0]["image"] for pod in self.release.pods() if pod["metadata"]["name"] != self.bots.name}

        until(f"every pod runs {image}", lambda: images() == {image}, images)
        self.talk()


def continue_threads(check, scene, when):
    scene.threads.write(when)
    found = scene.threads.read()
    check.that(f"{when}: all {len(found)} threads have their edit and their file", found == scene.threads.written, found)
    waiting = scene.threads.read_scheduled()
    check.that(f"{when}: all {len(waiting)} scheduled messages wait", waiting == sorted(scene.threads.scheduled), waiting)


def install(check, scene):
    release = scene.release
    release.create_namespace()
    provide_image(NEW, ".", os.environ.get("E2E_IMAGE"))
    with tempfile.TemporaryDirectory() as source:
        release.run("git", "archive", f"--output={source}/source.tar", PREVIOUS)
        release.run("tar", "-xf", f"{source}/source.tar", "-C", source)
        provide_image(OLD, source, os.environ.get("E2E_PREVIOUS_IMAGE"))
        # E2E_IMAGE and E2E_PREVIOUS_IMAGE may name the same image by mistake.
        images = release.run("docker", "image", "inspect", "--format={{.Id}}", OLD, NEW).split()
        check.that("the two releases have different images", len(set(images)) == 2, images)
        values = story.values(scene, **{"image.tag": OLD.split(":")[1], "gateway.settings.registration": "open"})
        release.helm("install", release.name, f"{source}/{story.CHART}", *values, "--wait", "--timeout=5m", timeout=400)
    until("somebody coordinates", lambda: release.status()["healthy"])
    version = scene.papo("--version")
    check.that(f"{PREVIOUS} runs", PREVIOUS_RELEASE in version, version)

    scene.bots = Bots(release, OLD, "bots", rate=100, users=10)
    # In the pod of the bots, which no upgrade replaces.
    client = "cliente --broker=papo-broker-headless:5557 --proxy=papo-proxy-headless:5556 --state=/tmp/ana --user=ana"
    script = f"echo '{story.SECRET}' > /tmp/senha && exec {client} --password-file=/tmp/senha"
    scene.ana = scene.terminal("kubectl", "--namespace", release.namespace, "exec", "-it", scene.bots.name, "--", "sh", "-c", script)
    scene.ana.expect("você entrou como ana")
    scene.ana.type(f"/canal {CHANNEL}")
    scene.ana.expect(f"{CHANNEL} foi criado")
    scene.page.open("bia", CHANNEL)
    scene.talk()
    scene.threads.open("caio", story.SECRET)
    continue_threads(check, scene, f"on {PREVIOUS}")


def upgrade(check, scene, reuse):
    notes = scene.helm("upgrade", scene.release.name, story.CHART, reuse, f"--set=image.tag={NEW.split(':')[1]}")
    scene.wait_for(NEW)
    state = json.loads(scene.papo("upgrade", "--json"))
    check.that(f"helm upgrade {reuse} leaves the cluster version as it was", state["cluster_version"] == PREVIOUS_CLUSTER_VERSION, state)
    has_same_formats = state["supported_version"] == PREVIOUS_CLUSTER_VERSION
    check.that("it counts as finished only if the formats are the same", state["finished"] == has_same_formats, state)
    check.that("and its notes say how to finish", "papo upgrade finish" in notes, notes)
    ended = scene.release.helm("test", scene.release.name, "--filter=name=papo-test-status", check=False)
    check.that("helm test passes before the finish", ended.returncode == 0, ended.stdout + ended.stderr)
    continue_threads(check, scene, f"after {reuse}")


def roll_back(check, scene):
    scene.helm("rollback", scene.release.name, "1")
    scene.wait_for(OLD)
    version = scene.papo("--version")
    check.that(f"helm rollback: {PREVIOUS} runs again, on the same disks", PREVIOUS_RELEASE in version, version)
    continue_threads(check, scene, "after the rollback")


def finish(check, scene):
    scene.helm("upgrade", scene.release.name, story.CHART, "--reset-then-reuse-values", "--set=upgrade.finish=true")
    state = json.loads(scene.papo("upgrade", "--json"))
    is_newest = state["cluster_version"] == state["supported_version"] and state["finished"]
    check.that("after upgrade.finish, the newest cluster version is in force", is_newest, state)
    scene.talk()
    continue_threads(check, scene, "after the finish")


def nothing_is_lost(check, scene):
    said = scene.said
    check.that(f"the page has shown all {len(said)} messages once, in order", not scene.wrong_views, scene.wrong_views)
    counts = {answer: scene.ana.shown.count(f"bia: {answer}") for answer in said[1::2]}
    check.that("the terminal has shown each answer once", set(counts.values()) == {1}, counts)
    story.conclude(check, "the bots", scene.bots)
    for number in range(story.COMPONENTS["servidor"]):
        export = "\n".join(story.export(scene.release, f"papo-servidor-{number}"))
        stored = [text for text in texts(export) if text in said]
        check.that(f"servidor {number}: 0 lost, 0 duplicated", stored == said, stored)


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("told to stop"))
    os.chdir(ROOT)
    check, scene = Checks(), Scene()
    parts = [
        ("install", install),
        ("upgrade", upgrade, "--reuse-values"),
        ("rollback", roll_back),
        ("upgrade again", upgrade, "--reset-then-reuse-values"),
        ("finish", finish),
        ("histories", nothing_is_lost),
    ]
    try:
        for name, run, *arguments in parts:
            check.part(name, run, scene, *arguments)
            if check.failed:
                story.show_state(scene)
                break
    finally:
        scene.close()
        check.part("down", story.nothing_stays, scene)
        scene.page.close()
    check.exit("upgrade with Helm")


if __name__ == "__main__":
    main()
