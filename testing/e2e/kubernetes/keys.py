"""Parts of the story in which the keys are replaced, on purpose and by accident."""

from checks import Checks
from stack import until

from kubernetes.cluster import Release
from kubernetes.operations import upgrade


def secret(release: Release) -> str:
    return str(release.kubectl("get", "secret/papo-keys", "--output=jsonpath={.data}"))


def await_rotation(release: Release) -> None:
    """Waits until the Job that replaces the keys has succeeded, and deletes it."""
    (job,) = [job["metadata"]["name"] for job in release.objects("jobs", "keys") if job["metadata"]["name"].startswith("rotate")]

    def ending() -> str | None:
        conditions = release.kubectl("get", f"job/{job}", "--output=jsonpath={.status.conditions[*].type}").split()
        return next((one for one in ("Complete", "Failed") if one in conditions), None)

    def log() -> str:
        return str(release.kubectl("logs", f"job/{job}", check=False))

    assert until("the keys are replaced", ending, log, 600) == "Complete", log()
    release.kubectl("delete", f"job/{job}")


def rotated(check: Checks, release: Release) -> None:
    release.kubectl("rollout", "status", "statefulset,deployment", "--timeout=5m", timeout=400)
    before, old = secret(release), {pod["metadata"]["uid"] for pod in release.pods()}
    release.kubectl("create", "job", "--from=cronjob/papo-rotate-keys", "rotate-keys")
    await_rotation(release)
    check.that("the Job replaces the keys", secret(release) != before)
    staying = [pod["metadata"] for pod in release.pods() if "deletionTimestamp" not in pod["metadata"]]
    kept = [pod["labels"]["app.kubernetes.io/component"] for pod in staying if pod["uid"] in old]
    check.that("and restarts every pod that has keys", sorted(kept) == ["backup-files", "repair"], kept)
    release.explained("a drill could start")


def lost(check: Checks, release: Release) -> None:
    release.kubectl("delete", "secret/papo-keys")
    said = release.explained("without the Secret with the keys")
    check.that("drill status misses the Secret", said.returncode == 3, said)
    notes = upgrade(release)
    check.that("helm upgrade warns that it creates new keys", "NEW KEYS" in notes, notes)
    said = release.explained("started before the Secret papo-keys")
    check.that("drill status names the pods with the old keys", said.returncode == 3, said)
    release.kubectl("delete", "pods", f"--selector=app.kubernetes.io/instance={release.name}")
    said = release.explained("a drill could start")
    check.that("restarting them heals the chat", "started before" not in said.stdout, said)
