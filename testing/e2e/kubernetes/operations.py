"""Parts of the story in which an operator has a bad day: a servidor is down before an upgrade, and all disks are lost."""

from backups import texts
from stack import until

CHART = "helm/papo"
WAIT = ("--wait", "--timeout=4m")


def upgrade(release, *flags, check=True):
    return release.helm("upgrade", release.name, CHART, "--reset-then-reuse-values", *flags, timeout=300, check=check)


def ready(release):
    """The servidores that are ready."""

    def is_ready(pod):
        return any((one["type"], one["status"]) == ("Ready", "True") for one in pod["status"].get("conditions", []))

    return {pod["metadata"]["name"] for pod in release.pods("servidor") if is_ready(pod)}


def refused_upgrade(check, scene):
    release = scene.release
    change = "--set=servidor.podAnnotations.changed=once"
    # The StatefulSet does not correct the image of a single pod, so this one stays down.
    release.kubectl("set", "image", "pod/papo-servidor-0", "servidor=papo.invalid/papo:nosuch")
    try:
        until("servidor 0 is down", lambda: "papo-servidor-0" not in ready(release))
        ended = upgrade(release, change, check=False)
        refused = ended.returncode != 0 and "papo-servidor-0 is not ready" in ended.stderr
        check.that("helm upgrade is refused while servidor 0 is down", refused, ended.stderr)
        check.that("and the other two go on", len(ready(release)) == 2, ready(release))
        ended = upgrade(release, change, "--set=upgrade.force=true", "--dry-run=server", check=False)
        check.that("upgrade.force lets it pass", ended.returncode == 0, ended.stderr)
        ended = upgrade(release, "--set=tests.patienceSeconds=90", check=False)
        check.that("an upgrade that restarts no servidor passes", ended.returncode == 0, ended.stderr)
        ended = release.helm("rollback", release.name, check=False)
        check.that("and so does a rollback", ended.returncode == 0, ended.stderr)
    finally:
        release.kubectl("delete", "pod", "papo-servidor-0")
        until("all servidores are ready", lambda: len(ready(release)) == 3)


def stuck_rollout(check, scene):
    release = scene.release
    upgrade(release, "--set=servidor.extraArgs={--no-such-flag}")
    until("the rollout is stuck", lambda: "papo-servidor-2" not in ready(release))
    said = release.explained("unexpected argument '--no-such-flag'")
    check.that("drill status shows why the servidor does not start", said.returncode == 3 and "exit code 64" in said.stdout, said)
    ended = upgrade(release, "--set-json=servidor.extraArgs=[]", *WAIT, check=False)
    check.that("an upgrade repairs a rollout that is stuck", ended.returncode == 0, ended.stderr)
    until("all servidores are ready", lambda: len(ready(release)) == 3)


def scaled_by_hand(check, scene):
    release = scene.release
    release.kubectl("scale", "deployment/papo-gateway", "--replicas=1")
    is_helm_3 = release.helm("version", "--short").startswith("v3")
    upgrade(release, *WAIT, *([] if is_helm_3 else ["--force-conflicts"]))
    replicas = release.objects("deployments", "gateway")[0]["spec"]["replicas"]
    check.that("helm upgrade takes back a kubectl scale", replicas == 2, replicas)


def back_up_and_restore(check, scene):
    """The commands of docs/backups.md."""
    release = scene.release
    files = ("exec", "deploy/papo-backup-files", "--")

    def said():
        return texts(release.kubectl("exec", "papo-servidor-0", "--", "papo", "export", "-"))

    before = said()
    # A leap day, so that the schedule adds no backup of its own.
    upgrade(release, "--set=backup.enabled=true,backup.keep=1,backup.schedule=0 3 29 2 *", *WAIT)
    kept = []
    for job in ("first", "second"):
        release.kubectl("create", "job", "--from=cronjob/papo-backup", job)
        release.kubectl("wait", "--for=condition=Complete", "--timeout=170s", f"job/{job}")
        kept += release.kubectl(*files, "find", "/backups", "-maxdepth", "1", "-type", "f").split()
    check.that("the CronJob's backup replaces the one before it", len(kept) == len(set(kept)) == 2, kept)
    until("the CronJob shows the time that the alert reads", lambda: "lastSuccessfulTime" in release.objects("cronjobs", "backup")[0]["status"])

    values = release.helm("get", "values", release.name, "--output=yaml")
    release.helm("uninstall", release.name)
    release.kubectl("delete", "pvc", f"--selector=app.kubernetes.io/instance={release.name}")
    until("no pod is left", lambda: not release.pods())
    release.helm("install", release.name, CHART, "--values=-", *WAIT, stdin=values, timeout=300)
    until("somebody coordinates", lambda: release.status()["healthy"])
    check.that("a new install on new disks is empty", said() == [])
    backup = release.kubectl(*files, "papo", "backup", "/backups", "--latest")
    release.kubectl("exec", "-i", "papo-servidor-0", "--", "papo", "import", "--check", "-", stdin=backup)
    release.kubectl("exec", "-i", "papo-servidor-0", "--", "papo", "import", "-", stdin=backup)
    after = said()
    check.that(f"the backup has outlived them, and restores all {len(before)} messages", before and after == before, len(after))
