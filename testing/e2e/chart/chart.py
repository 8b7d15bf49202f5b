"""Renders the chart, and finds things in what comes out."""

import functools
import json
import os
import pathlib
import re
import shutil
import subprocess

import yaml

ROOT = pathlib.Path(__file__).resolve().parents[3]
CHART = ROOT / "helm" / "papo"
EXAMPLES = sorted((CHART / "examples").glob("*.yaml"))
COMPONENTS = ["broker", "proxy", "gateway", "referencia", "servidor", "cliente", "cliente-automatico", "drill", "test", "members", "repair", "keys", "backup", "archive"]
WORKLOADS = ("Deployment", "StatefulSet", "Job", "CronJob", "Pod")

ARCHIVE = "archive.enabled=true,archive.bucket=s3://archive/papo,archive.keySecret=archive-key,archive.s3.existingSecret=archive-s3"
"""The least that turns the archive on."""

CALLS = "calls.enabled=true,calls.address=203.0.113.7"
"""The least that turns calls on."""

EVERYTHING = [
    "drillHooks.enabled=true", "drill.enabled=true", "drill.nodes.enabled=true", "tests.stranger.enabled=true",
    "metrics.podMonitor.enabled=true", "metrics.prometheusRule.enabled=true", "metrics.dashboard.enabled=true",
    "clienteAutomatico.replicas=1", "backup.enabled=true", "upgrade.finish=true", ARCHIVE, "restore.enabled=true", CALLS,
    "networkPolicy.metrics[0].namespaceSelector.matchLabels.name=monitoring", "team.bots.deploybot.token.secret=token",
]
"""Every switch that adds something."""

OIDC = {"oidc.issuer": "https://login.example/realms/acme", "oidc.clientId": "papo", "oidc.group": "chat"}
"""The least that turns single sign-on on."""

MAIL = {"mail.smtpUrl": "smtp://mail.example", "mail.from": "Papo <papo@example.org>", "files.pageUrl": "https://chat.example"}
MAIL_OAUTH = {**MAIL, "mail.smtpUrl": "smtp://papo@example.org@mail.example", "mail.oauth.tokenUrl": "https://login.example/token",
              "mail.oauth.clientId": "app", "mail.oauth.existingSecret": "entra"}
"""The least that turns e-mail on."""

BUCKET = {"files.bucket": "s3://chat/files", "s3.existingSecret": "bucket"}
"""The least that puts files into a bucket."""


class Refused(Exception):
    """The chart refused its values; the text is its error message."""


def key(component):
    """What a component is called in the values."""
    return {"cliente-automatico": "clienteAutomatico", "test": "tests"}.get(component, component)


def run(*command, stdin=None):
    return subprocess.run([str(word) for word in command], input=stdin, capture_output=True, text=True, timeout=120)


def render(*settings, **where):
    """Every object that the chart makes; as `manifests`."""
    return Objects(parse(manifests(*settings, **where)))


SYNC = ("--api-versions", "apps/v1/StatefulSet")
"""As Argo CD renders: it knows what the cluster has, and runs hooks, but takes every sync for an install."""

KNOWS_KINDS = (*SYNC, "--is-upgrade")
"""As Helm itself renders an upgrade."""


def manifests(*settings, values=None, release="papo", namespace="papo", more=KNOWS_KINDS):
    """What the chart makes with these settings, as YAML; each is as `--set` takes it (`=` once), or a dict for `--set-json`."""
    arguments = ["helm", "template", release, CHART, "--namespace", namespace, "--kube-version", "1.34", *more]
    for setting in settings:
        arguments += ["--set", setting] if isinstance(setting, str) else json_setting(setting)
    if values:
        arguments += ["--values", values]
    ended = run(*arguments)
    if ended.returncode != 0:
        raise Refused(ended.stderr)
    return ended.stdout


def json_setting(setting):
    return [word for path, value in setting.items() for word in ("--set-json", f"{path}={json.dumps(value)}")]


def parse(text):
    """YAML documents as Python objects."""
    return [document for document in yaml.load_all(text, Loader=yaml.CSafeLoader) if document]


@functools.cache
def rendered(*settings, values=None):
    """The same, remembered: for tests that only look."""
    return render(*settings, values=values)


class Objects(list):
    """Objects of Kubernetes."""

    def of(self, kind, component=None):
        found = [o for o in self if o["kind"] == kind]
        return [o for o in found if component in (None, labels(o).get("app.kubernetes.io/component"))]

    def one(self, kind, name):
        found = [o for o in self if o["kind"] == kind and o["metadata"]["name"] == name]
        assert len(found) == 1, f"{len(found)} of {kind} {name}"
        return found[0]

    def settings(self):
        """The ConfigMaps with settings files."""
        return [o for o in self.of("ConfigMap") if "settings.yaml" in o["data"]]

    def pods(self):
        """The pod template of every workload (a pod itself is its own), by kind and name."""
        return {f"{o['kind']}/{o['metadata']['name']}": template(o) for o in self if o["kind"] in WORKLOADS}

    def pod(self, component):
        """The pod of a component. Suspended CronJobs are only templates for Jobs, and do not count."""
        running = [o for o in self if o["kind"] in WORKLOADS and not o["spec"].get("suspend")]
        found = [template(o) for o in running if labels(o).get("app.kubernetes.io/component") == component]
        assert len(found) == 1, f"{len(found)} workloads of {component}"
        return found[0]


def labels(thing):
    return thing["metadata"].get("labels") or {}


def template(workload):
    if workload["kind"] == "Pod":
        return workload
    if workload["kind"] == "CronJob":
        return workload["spec"]["jobTemplate"]["spec"]["template"]
    return workload["spec"]["template"]


def container(pod):
    (one,) = pod["spec"]["containers"]
    return one


def environment(pod):
    return {entry["name"]: entry.get("value") for entry in container(pod).get("env", [])}


def mebibytes(quantity):
    number, unit = re.fullmatch(r"(\d+)(Mi|Gi)", quantity).groups()
    return int(number) * {"Mi": 1, "Gi": 1024}[unit]


def installed(program):
    return shutil.which(program) is not None


def needs(test, program):
    """Skips the test where a program is missing, unless it must not be (CI is `true`, or E2E_TOOLS is `required`)."""
    if not installed(program):
        if os.environ.get("CI") == "true" or os.environ.get("E2E_TOOLS") == "required":
            test.fail(f"{program} is not installed")
        test.skipTest(f"{program} is not installed")
