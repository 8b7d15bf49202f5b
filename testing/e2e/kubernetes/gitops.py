"""The chart is applied as Argo CD and Flux apply it, with the values of their examples: twice, and while a servidor is down.

Neither tool runs here. E2E_TOOL=argo or E2E_TOOL=flux plays only one of them. E2E_TEAM=0 leaves out the value `team` and its webhook.
"""

import json
import os
import secrets
import signal
import sys
import urllib.request
from datetime import UTC, datetime
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / "testing" / "interop" / "python"), str(ROOT / "testing" / "e2e")]

from checks import Checks  # noqa: E402
from kubernetes import story  # noqa: E402
from kubernetes.argo import Argo  # noqa: E402
from kubernetes.cluster import PATIENCE_S, provide_image  # noqa: E402
from kubernetes.page import Page  # noqa: E402
from stack import CommandFailed, until  # noqa: E402

HAS_TEAM = os.environ.get("E2E_TEAM") != "0"
RESTART = "--set=servidor.podAnnotations.restart=now"
"""A change that restarts the servidores, and nothing else."""


class Scene(story.Scene):
    """A release with the values of an example. They lack the Ingress, and have the webhook's Secret among `extraObjects`."""

    def __init__(self, values):
        super().__init__()
        self.token = f"hook_{secrets.token_hex(20)}"
        name = values["team"]["webhooks"]["alertmanager"]["token"]["secret"]
        # With the newline that `echo` prints.
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "stringData": {"token": f"{self.token}\n"}}
        self.values = {**values, "gateway": {}, "extraObjects": [secret], "team": values["team"] if HAS_TEAM else None}

    def arguments(self, changes):
        return [f"--values={story.CHART}/examples/small.yaml", "--values=-", *story.values(self), *changes]

    def refusal(self, *changes):
        """Why a sync fails, or nothing if it applies the resources."""
        try:
            self.sync(*changes, waits=False)
        except CommandFailed as failure:
            return str(failure)
        return ""

    def generations(self):
        """Changes whenever the StatefulSet or a Deployment is changed."""
        return {it["metadata"]["name"]: it["metadata"]["generation"] for it in self.release.objects("statefulsets,deployments")}

    def wait_for_rollout(self):
        self.release.kubectl("rollout", "status", "statefulset/papo-servidor", timeout=2 * PATIENCE_S)
        until("the chat is healthy", lambda: self.release.status()["healthy"], self.release.status, PATIENCE_S)

    def wait_for_dns(self, service, count):
        """Hooks see the servidores through DNS. It asks several times, because each DNS server has a cache of its own."""
        script = f"for _ in $(seq 10); do getent ahosts papo-servidor-{service} | grep -c STREAM; done"

        def counts():
            return set(self.release.kubectl("exec", "deploy/papo-gateway", "--", "sh", "-c", script, check=False).stdout.split())

        until(f"DNS has {count} {service} servidores", lambda: counts() == {str(count)}, counts, PATIENCE_S)

    def stop(self, number):
        """A pod whose image cannot be had stays down, and its StatefulSet does not change."""
        self.release.kubectl("set", "image", f"pod/papo-servidor-{number}", "servidor=papo:nosuch")
        self.wait_for_dns("ready", 2)

    def start(self, number):
        self.release.kubectl("delete", f"pod/papo-servidor-{number}")
        self.wait_for_rollout()
        self.wait_for_dns("ready", 3)


class ArgoScene(Scene):
    def __init__(self):
        application = yaml.safe_load((ROOT / "k8s" / "argo-cd.yaml").read_text())
        super().__init__(application["spec"]["source"]["helm"]["valuesObject"])
        self.argo = Argo(self.release)

    def sync(self, *changes, waits=True):
        self.argo.sync(story.CHART, self.arguments(changes), json.dumps(self.values), waits)


class FluxScene(Scene):
    def __init__(self):
        _, helm_release = yaml.safe_load_all((ROOT / "k8s" / "flux.yaml").read_text())
        super().__init__(helm_release["spec"]["values"])

    def sync(self, *changes, waits=True):
        """Helm does not wait here, so the hooks must do so by themselves."""
        command = ["upgrade", "--install", self.release.name, story.CHART, "--reset-values", *self.arguments(changes)]
        self.release.helm(*command, stdin=json.dumps(self.values), timeout=4 * PATIENCE_S)
        if waits:
            self.release.kubectl("wait", "deployments", "--all", "--for=condition=Available", f"--timeout={PATIENCE_S}s")
            self.wait_for_rollout()


def install(check, scene):
    scene.release.create_namespace()
    scene.sync()
    scene.wait_for_rollout()
    jobs = [job["metadata"]["name"] for job in scene.release.objects("jobs", "members")]
    check.that("the first sync starts the chat, and leaves no hook behind", jobs == [], jobs)


def alert(check, scene):
    name = f"DiskFull{secrets.token_hex(4)}"
    labels = {"alertname": name, "severity": "critical"}
    annotations = {"summary": "The disk is full"}
    times = {"startsAt": datetime.now(UTC).isoformat(), "endsAt": "0001-01-01T00:00:00Z"}
    body = {
        "version": "4", "receiver": "papo", "status": "firing", "groupKey": f'{{}}:{{alertname="{name}"}}', "truncatedAlerts": 0,
        "groupLabels": {"alertname": name}, "commonLabels": labels, "commonAnnotations": annotations, "externalURL": "http://alertmanager:9093",
        "alerts": [{"status": "firing", "labels": labels, "annotations": annotations, "fingerprint": secrets.token_hex(8), **times}],
    }  # fmt: skip
    page = Page(scene.release)
    try:
        page.connect()
        request = urllib.request.Request(
            f"http://127.0.0.1:{page.port}/hooks/{scene.token}", json.dumps(body).encode(), {"Content-Type": "application/json"}
        )
        with urllib.request.urlopen(request, timeout=PATIENCE_S) as answer:
            said = answer.read().decode()
    finally:
        page.close()
    check.that("the declared webhook takes an alert of Alertmanager", said.strip() == "ok", said)
    stored = until("the alert is stored", lambda: [line for line in story.export(scene.release, "papo-servidor-0") if name in line] or None)
    check.that("and it is in the declared channel", any('"incidents"' in line for line in stored), stored)


def again(check, scene):
    before = scene.generations()
    scene.sync()
    check.that("a second sync with the same values changes no workload", scene.generations() == before, scene.generations())


def servidor_down(check, scene):
    scene.stop(0)
    before = scene.generations()
    refusal = scene.refusal(RESTART, "--set=broker.podAnnotations.restart=now")
    check.that("while a servidor is down, a restart of the others is refused", "would lose its majority" in refusal, refusal)
    refusal = scene.refusal("--set=servidor.replicas=1,members.timeoutSeconds=10")
    check.that("and so is their removal", "papo-members-upgrade" in refusal, refusal)
    check.that("neither has changed a workload", scene.generations() == before, scene.generations())
    refusal = scene.refusal("--set=broker.podAnnotations.restart=now")
    check.that("a change of the brokers passes", not refusal and scene.generations()["papo-broker"] > before["papo-broker"], refusal)
    scene.start(0)


def repair(check, scene):
    scene.sync("--set=servidor.extraArgs={--no-such-flag}", waits=False)
    scene.wait_for_dns("ready", 2)
    refusal = scene.refusal()
    check.that("a sync that takes back what has broken a servidor passes", not refusal, refusal)
    scene.wait_for_rollout()
    scene.wait_for_dns("ready", 3)


def repair_halfway(check, scene):
    def hold_rollout(partition):
        patch = {"spec": {"updateStrategy": {"rollingUpdate": {"partition": partition}}}}
        scene.release.kubectl("patch", "statefulset/papo-servidor", "--patch", json.dumps(patch))

    hold_rollout(2)
    scene.sync(RESTART, waits=False)
    scene.wait_for_dns("newest", 1)
    scene.wait_for_dns("ready", 3)
    scene.stop(1)
    refusal = scene.refusal()
    check.that("a sync into a rollout that is stuck halfway passes", not refusal, refusal)
    hold_rollout(0)
    scene.start(1)


def play(check, tool, scene):
    alerts = [alert] if HAS_TEAM else []
    try:
        for part in (install, *alerts, again, *alerts, servidor_down, repair, repair_halfway):
            check.part(f"{tool}: {part.__name__}", part, scene)
            if check.failed:
                story.show_state(scene)
                break
    finally:
        scene.release.delete_namespace()


def main():
    scenes = {"argo": ArgoScene, "flux": FluxScene}
    tools = os.environ.get("E2E_TOOL", "").split() or list(scenes)
    if not set(tools) <= set(scenes):
        sys.exit("E2E_TOOL must be argo or flux")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("told to stop"))
    os.chdir(ROOT)
    check = Checks()
    provide_image(story.IMAGE, ".", os.environ.get("E2E_IMAGE"))
    for tool in tools:
        if not check.failed:
            play(check, tool, scenes[tool]())
    check.exit("Argo CD and Flux")


if __name__ == "__main__":
    main()
