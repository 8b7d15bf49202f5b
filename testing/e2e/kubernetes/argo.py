"""Applies the chart in the steps of a sync of Argo CD, without Argo CD."""

import itertools
import json

import yaml
from stack import CommandFailed, until

from kubernetes.cluster import PATIENCE_S

PRE_SYNC, POST_SYNC = {"pre-install", "pre-upgrade"}, {"post-install", "post-upgrade"}
"""Argo CD knows no difference between an install and an upgrade, and ignores all other hooks."""


def annotation(thing, name):
    words = thing["metadata"].get("annotations", {}).get(f"helm.sh/{name}", "")
    return set(filter(None, words.split(",")))


def weight(hook):
    return int(next(iter(annotation(hook, "hook-weight")), 0))


def reference(thing):
    return f"{thing['kind']}/{thing['metadata']['name']}"


class Argo:
    def __init__(self, release):
        self.release = release
        self.applied = set()

    def sync(self, chart, arguments, stdin, waits=True):
        """Raises CommandFailed if a hook fails. Without `waits`, it ends once the resources are applied, as a sync that is terminated."""
        objects = self.render(chart, arguments, stdin)
        resources = [thing for thing in objects if not annotation(thing, "hook")]
        hooks = self.run_hooks(objects, PRE_SYNC)
        self.apply(resources)
        for gone in self.applied - set(map(reference, resources)):
            self.release.kubectl("delete", gone)
        self.applied = set(map(reference, resources))
        if not waits:
            return
        for resource in resources:
            self.wait_for_health(resource)
        hooks += self.run_hooks(objects, POST_SYNC)
        # Unlike Helm, it keeps them until the whole sync has succeeded.
        self.delete(hooks, "hook-succeeded")

    def render(self, chart, arguments, stdin):
        release = self.release
        rows = [line.split() for line in release.kubectl("api-resources", "--no-headers").splitlines()]
        known = {word for *_, group, _, kind in rows for word in (group, f"{group}/{kind}")}
        version = json.loads(release.kubectl("version", "--output=json"))["serverVersion"]["gitVersion"]
        cluster = [f"--kube-version={version}", *(f"--api-versions={word}" for word in known)]
        return list(filter(None, yaml.safe_load_all(release.helm("template", release.name, chart, *cluster, *arguments, stdin=stdin))))

    def apply(self, objects):
        self.release.kubectl("apply", "--filename=-", stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))

    def delete(self, hooks, policy):
        for hook in hooks:
            if policy in (annotation(hook, "hook-delete-policy") or {"before-hook-creation"}):
                self.release.kubectl("delete", reference(hook), "--ignore-not-found", "--cascade=foreground")

    def run_hooks(self, objects, events):
        hooks = sorted((thing for thing in objects if annotation(thing, "hook") & events), key=weight)
        for _, wave in itertools.groupby(hooks, weight):
            wave = list(wave)
            self.delete(wave, "before-hook-creation")
            self.apply(wave)
            for hook in wave:
                if self.ending(hook) == "Failed":
                    log = self.release.kubectl("logs", reference(hook), check=False).stdout
                    self.delete(hooks, "hook-failed")
                    raise CommandFailed(f"the hook {reference(hook)} has failed: {log}")
        return hooks

    def ending(self, job):
        def ended():
            types = self.release.kubectl("get", reference(job), '--output=jsonpath={.status.conditions[?(@.status=="True")].type}').split()
            return next((word for word in types if word in ("Complete", "Failed")), None)

        return until(f"{reference(job)} has ended", ended, patience_s=2 * PATIENCE_S)

    def wait_for_health(self, resource):
        if resource["kind"] in ("Deployment", "StatefulSet"):
            self.release.kubectl("rollout", "status", reference(resource), timeout=2 * PATIENCE_S)
        elif resource["kind"] == "Job" and self.ending(resource) == "Failed":
            raise CommandFailed(f"{reference(resource)} has failed")
