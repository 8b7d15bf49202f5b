"""The cluster under test: kubectl and helm as people type them, in a namespace of its own."""

import json
import os
import secrets
import shlex
import subprocess
import time
from pathlib import Path

from stack import CommandFailed, until

PATIENCE_S = 180
"""How long a command may take. Generous: it only ends tests that fail."""


class Release:
    """A release of the chart in a namespace that refuses everything that Pod Security calls unsafe."""

    def __init__(self, name="papo", namespace=None):
        self.name = name
        self.namespace = namespace or f"papo-e2e-{secrets.token_hex(3)}"
        self.environment = dict(os.environ)

    def run(self, *command, timeout=PATIENCE_S, stdin=None, check=True):
        """Runs a command to its end, and returns what it printed on standard output."""
        ended = subprocess.run(command, env=self.environment, timeout=timeout, input=stdin, capture_output=True, text=True)
        if check and ended.returncode != 0:
            raise CommandFailed(f"{shlex.join(command)}: exit code {ended.returncode}\n{ended.stdout}{ended.stderr}")
        return ended.stdout if check else ended

    def kubectl(self, *arguments, **options):
        return self.run("kubectl", "--namespace", self.namespace, *arguments, **options)

    def helm(self, *arguments, **options):
        return self.run("helm", "--namespace", self.namespace, *arguments, **options)

    def create_namespace(self, standard="restricted"):
        self.kubectl("create", "namespace", self.namespace)
        self.kubectl("label", "namespace", self.namespace, f"pod-security.kubernetes.io/enforce={standard}")

    def delete_namespace(self):
        self.kubectl("delete", "namespace", self.namespace, "--ignore-not-found", "--wait=true")

    def timed(self, *command, **options):
        """The seconds that a command took."""
        began = time.monotonic()
        self.run(*command, **options)
        return time.monotonic() - began

    def objects(self, kind, component=None):
        """The release's objects of a kind, as the API shows them."""
        selector = f"app.kubernetes.io/instance={self.name}"
        if component:
            selector += f",app.kubernetes.io/component={component}"
        return json.loads(self.kubectl("get", kind, "--selector", selector, "--output=json"))["items"]

    def pods(self, component=None):
        """Pods that have not ended. The pods of Jobs end."""
        return [pod for pod in self.objects("pods", component) if pod["status"]["phase"] != "Succeeded"]

    def first_pod(self, component):
        return self.pods(component)[0]["metadata"]["name"]

    def drill_status(self) -> subprocess.CompletedProcess[str]:
        command = [drill_program(), "status", f"--namespace={self.namespace}"]
        return subprocess.run(command, env=self.environment, timeout=PATIENCE_S, capture_output=True, text=True)

    def explained(self, words: str) -> subprocess.CompletedProcess[str]:
        """Waits until `drill status` prints these words."""

        def attempt() -> subprocess.CompletedProcess[str] | None:
            ended = self.drill_status()
            return ended if words in ended.stdout else None

        ended: subprocess.CompletedProcess[str] = until(f"drill status says {words!r}", attempt, self.drill_status)
        return ended

    def status(self):
        """What `papo status` says, asked in the pod of a servidor that runs."""
        for pod in self.pods("servidor"):
            asked = self.kubectl("exec", pod["metadata"]["name"], "--", "papo", "status", "--json", check=False)
            if asked.stdout.startswith("{"):
                return json.loads(asked.stdout)
        return {"healthy": False, "servidores": []}


def drill_program():
    if named := os.environ.get("E2E_DRILL"):
        return named
    subprocess.run(["cargo", "build", "--quiet", "--workspace", "--bin", "drill"], check=True)
    return str(Path(os.environ.get("CARGO_TARGET_DIR", "target")) / "debug" / "drill")


def restarts(pod):
    return sum(status["restartCount"] for status in pod["status"].get("containerStatuses", []))


def provide_image(image, source, prebuilt):
    """Builds an image from a folder, unless a prebuilt one is named, and brings it to every node."""
    command = ("tag", prebuilt, image) if prebuilt else ("build", "--quiet", "--tag", image, source)
    Release().run("docker", *command, timeout=3600)
    load_image(image)


def load_image(image):
    """Brings an image from the Docker engine to every node, by the command that was named for that."""
    command = [*shlex.split(os.environ["E2E_LOAD"]), image]
    ended = subprocess.run(command, capture_output=True, text=True, timeout=600)
    if ended.returncode != 0:
        raise CommandFailed(f"{shlex.join(command)}: exit code {ended.returncode}\n{ended.stdout}{ended.stderr}")
