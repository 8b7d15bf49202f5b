"""The part of the story in which a chat loses every disk, and comes back from its archive in a bucket."""

import json
import subprocess
from pathlib import Path

import jsonschema
from checks import Checks
from stack import until

from kubernetes import garage
from kubernetes.cluster import Release, drill_program
from kubernetes.operations import CHART, WAIT, upgrade

ALLOWED = ("--allow-majority-loss", "--allow-message-loss")
FIRST = "papo-servidor-0"


def story(check: Checks, image: str, values: list[str], reports: Path) -> None:
    if not garage.provide(image):
        print("skip  Garage cannot be installed here")
        return
    release = Release()
    release.create_namespace()
    try:
        release.helm("install", release.name, CHART, *values, *garage.start(release), "--set=cliente.replicas=0", *WAIT, timeout=300)
        key = release.kubectl("exec", FIRST, "--", "papo", "archive-key", "-")
        switch_on(check, release, key)
        missing_key(check, release, key)
        cluster_loss(check, release, reports / "files-on-disks")
        replaced_disk(check, release)
        # This restore also reads what was archived after the first one.
        upgrade(release, f"--set=files.bucket=s3://{garage.BUCKET}/files", *WAIT)
        cluster_loss(check, release, reports / "files-in-a-bucket")
    finally:
        release.delete_namespace()


def drill(release: Release, *arguments: str) -> subprocess.CompletedProcess[str]:
    command = [drill_program(), "run", f"--namespace={release.namespace}", *arguments]
    return subprocess.run(command, env=release.environment, timeout=1200, capture_output=True, text=True)


def disks(release: Release) -> set[str]:
    claims = [claim["metadata"] for claim in release.objects("persistentvolumeclaims", "servidor")]
    return {claim["uid"] for claim in claims if "deletionTimestamp" not in claim}


def refuses(check: Checks, release: Release, code: int, words: str, *flags: str) -> None:
    before = disks(release)
    ended = drill(release, "cluster-loss", "--yes", *flags)
    refused = ended.returncode == code and words in ended.stdout
    check.that(f"cluster-loss deletes no disk, and says: {words}", refused and disks(release) == before, ended)


def store_key(release: Release, key: str) -> None:
    release.kubectl("create", "secret", "generic", "archive-key", "--from-file=key=/dev/stdin", stdin=key)


def await_archive(release: Release) -> None:
    release.kubectl("rollout", "status", "statefulset,deployment", "--timeout=4m", timeout=300)
    until("the archive is current and verified", lambda: drill(release, "cluster-loss", *ALLOWED).returncode == 0, release.status)


def switch_on(check: Checks, release: Release, key: str) -> None:
    ended = drill(release, *ALLOWED)
    skipped = "cluster-loss: skipped: it needs archive.enabled" in ended.stdout
    check.that("without an archive, a run of all drills skips cluster-loss", ended.returncode == 0 and skipped, ended)
    store_key(release, key)
    upgrade(release, f"--set=archive.enabled=true,archive.keySecret=archive-key,archive.bucket=s3://{garage.BUCKET}/archive", *WAIT)
    refuses(check, release, 4, "it needs restore.enabled", *ALLOWED)
    upgrade(release, "--set=restore.enabled=true", *WAIT)
    await_archive(release)
    for given, missing in (ALLOWED, ALLOWED[::-1]):
        refuses(check, release, 4, f"it needs {missing}", given)


def missing_key(check: Checks, release: Release, key: str) -> None:
    """The running archiver still has the key, but a restore would not."""
    release.kubectl("delete", "secret/archive-key")
    refuses(check, release, 3, "a new archiver did not verify the archive", *ALLOWED, "--patience=15s")
    store_key(release, key)


def cluster_loss(check: Checks, release: Release, reports: Path) -> None:
    await_archive(release)
    before = disks(release)
    ended = drill(release, "cluster-loss", "--yes", *ALLOWED, "--rate=40", f"--report={reports}")
    print(ended.stdout)
    check.that(f"drill run cluster-loss passes ({reports.name})", ended.returncode == 0, ended)
    check.that("and no disk is an old one", len(before) == 3 and not before & disks(release), before)
    status = release.status()
    check.that("and the chat is restored and promoted", status["restored"] and not status["rehearsal"], status)
    (evidence,) = json.loads((reports / "report.json").read_text())["drills"]
    schema = json.loads(Path("crates/drill/evidence.schema.json").read_text())
    wrong = [error.message for error in jsonschema.Draft202012Validator(schema).iter_errors(evidence)]
    check.that("and the report has the time that was lost", evidence["figures"]["lost_ms"] is not None and not wrong, wrong)


def replaced_disk(check: Checks, release: Release) -> None:
    """Servidor 0 is the one that restores, and the values that made it do so are still set."""
    restored, before = release.status()["restored"], disks(release)
    release.kubectl("delete", f"persistentvolumeclaim/data-{FIRST}", "--wait=false")
    release.kubectl("delete", f"pod/{FIRST}")
    until("servidor 0 has a new disk", lambda: len(disks(release) - before) == 1)
    await_archive(release)
    said = release.kubectl("logs", FIRST, "--container=restore")
    check.that("a replaced disk of servidor 0 learns from its peers", "learns it from its peers" in said, said)
    status = release.status()
    check.that("and nothing is restored again", status["healthy"] and status["restored"] == restored and not status["rehearsal"], status)
